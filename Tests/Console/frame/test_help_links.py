"""The console's Help links, and the manual's site as a node serves it."""

import re
import signal
import subprocess

import pytest
import yaml
from accessibility import violations
from driver.processes import ROOT
from driver.waiting import wait_until
from playwright.sync_api import expect

SECTIONS = "async () => (await import('/assets/state/help.js')).SECTIONS"
ADDRESSES = """async (project) => {
    const { LISTS } = await import('/assets/state/store.js');
    const { PAGES } = await import('/assets/admin/pages.js');
    const { tabsOf } = await import('/assets/admin/projects/layout.js');
    return [
        ...LISTS,
        ...Object.keys(PAGES).map((part) => `admin/${part}`),
        ...tabsOf({}).map((tab) => `admin/projects/${project}/${tab}`),
    ];
}"""
# A violation of the policy, also one that the page's script catches, becomes a page error.
REPORT_VIOLATIONS = """addEventListener('securitypolicyviolation', (event) => {
    throw new Error(`${event.violatedDirective} blocked ${event.blockedURI}`);
})"""


@pytest.fixture(scope="module")
def site():
    return subprocess.check_output([ROOT / "cluster/build-manual"], text=True).strip()


@pytest.fixture
def office(new_office, site):
    return new_office(manualDirectory=site)


def help_link(page):
    return page.locator("header.bar").get_by_role("link", name="Help")


def follow(link):
    with link.page.context.expect_page() as opened:
        link.click()
    return opened.value


def reader(office, **options):
    """A browser that is not signed in. A failed or foreign request fails the test."""
    page = office.blank_page(color_scheme="light", **options)
    page.add_init_script(REPORT_VIOLATIONS)
    page.context.on("request", lambda request: (
        request.url.startswith(f"{office.url}/assets/manual/")
        or office.errors.append(request.url)))
    page.context.on("response", lambda response: (
        response.status < 400 or office.errors.append(response.url)))
    return page


def test_every_page_and_check_links_to_a_section_that_exists(office):
    page = office.desk_of_admin()
    sections, manual = page.evaluate(SECTIONS), f"{office.url}/assets/manual/"
    description = yaml.load((ROOT / "docs/openapi.yaml").read_text(), yaml.CSafeLoader)
    checks = description["components"]["schemas"]["Check"]["properties"]["id"]["enum"]
    assert {topic for topic in sections if topic.startswith("check/")} == {
        f"check/{check}" for check in checks}

    link = office.admin.post("/api/v1/links", {"project": office.project, "name": "Spring"})["id"]
    addresses = [
        *page.evaluate(ADDRESSES, office.project), "admin/account/notifications",
        "admin/broadcasts/new", "admin/customers/import", "admin/links/compare",
        f"admin/links/{link}/report", "admin/links/spend", "admin/links/spend/import",
        f"admin/projects/{office.project}/menu/report"]
    topics = {re.sub(r"/\d+", "", address): address for address in addresses}
    assert set(topics) == {topic for topic in sections if not topic.startswith("check/")}
    for topic, address in topics.items():
        page.goto(f"{office.url}/#/{address}")
        expect(help_link(page)).to_have_attribute("href", manual + sections[topic])
    for address, section in [(f"admin/links/{link}/qr", sections["admin/links"]), ("admin/x", "")]:
        page.goto(f"{office.url}/#/{address}")
        expect(help_link(page)).to_have_attribute("href", manual + section)

    tab = reader(office)
    for section in sorted(set(sections.values())):
        tab.goto(manual + section)
        heading = tab.locator(":is(h2, h3):target" if "#" in section else "article h1")
        expect(heading, section).to_be_in_viewport()


def test_only_a_failed_check_has_a_link(office):
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/checkup")
    failed = page.locator("[data-check]:not([data-verdict=ok])")
    expect(page.locator("[data-check=roster]")).to_have_attribute("data-verdict", "problem")
    expect(page.locator("[data-check]").get_by_role("link", name="Help")).to_have_count(
        failed.count())
    for row in failed.all():
        title = row.locator("h3").evaluate("(heading) => heading.childNodes[1].textContent")
        tab = follow(row.get_by_role("link", name="Help"))
        expect(tab.locator("h2:target")).to_contain_text(title)
        tab.close()


def test_a_phone_has_the_link_in_chinese_and_the_service_worker_leaves_the_site_alone(office):
    page = office.desk_of_admin(width=360, height=740, locale="zh-CN")
    page.evaluate("async () => (await import('/assets/state/guest.js')).startRelay()")
    page.wait_for_function("() => navigator.serviceWorker.controller")
    page.locator(".who").click()
    link = page.get_by_role("link", name="帮助")
    expect(link).to_be_in_viewport(ratio=1)
    assert violations(page) == []
    tab = follow(link)
    expect(tab.locator("h2:target")).to_contain_text("Receive sessions")
    with tab.expect_response("**/manual.css") as styles:
        tab.reload()
    assert not styles.value.from_service_worker


def test_the_search_finds_guides_and_routes(office):
    page = reader(office)
    for words, address, heading in [
        ("snooze a session", "guides/agents.html", "Snooze a session"),
        ("phone-availability", "routes/sessions.html", "available on their phone"),
    ]:
        # On a page that is opened at a heading, the theme closes the search after 125 ms.
        page.goto(f"{office.url}/assets/manual/")
        page.get_by_role("textbox", name="Search").press_sequentially(words)
        page.locator(f".md-search-result__link[href*='{address}']", has_text=heading).first.click()
        expect(page.locator(":is(h2, h3):target")).to_contain_text(heading)


def test_the_search_puts_the_answer_to_a_common_question_first(office):
    page = reader(office)
    for words, address in [
        ("round robin", "concepts/routing.html"), ("forgot password", "guides/agents.html"),
    ]:
        page.goto(f"{office.url}/assets/manual/")
        page.get_by_role("textbox", name="Search").press_sequentially(words)
        expect(page.locator(".md-search-result__link").first).to_have_attribute(
            "href", re.compile(address))


def test_the_pages_with_the_widest_tables_fit_a_phone(office):
    page = reader(office, width=390)
    for path in ("index", "routes/sessions", "routes/schemas", "reference/node-configuration"):
        page.goto(f"{office.url}/assets/manual/{path}.html")
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), path


def test_after_its_node_has_stopped_a_page_links_to_the_node_in_use(new_office, site):
    office = new_office(3, manualDirectory=site)
    wait_until("the nodes know each other's URLs",
               lambda: len(office.admin.get("/api/v1/me")["nodes"]) == 3)
    page = office.desk_of_admin()
    wait_until("the page has a ticket", lambda: page.evaluate(
        "async () => (await import('/assets/lib/node.js')).currentTicket()"))
    office.cluster[1].signal(signal.SIGTERM)
    link = help_link(page)
    others = "|".join(re.escape(office.cluster[number].url) for number in (2, 3))
    expect(link).to_have_attribute("href", re.compile(f"^({others})/"), timeout=20_000)
    assert page.url.startswith(office.url)
    assert page.request.get(link.get_attribute("href")).ok


def test_without_the_site_there_is_no_link(new_office, tmp_path):
    office = new_office(manualDirectory=str(tmp_path))
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/checkup")
    expect(page.locator("[data-check=roster]")).to_have_attribute("data-verdict", "problem")
    page.locator(".who").click()
    expect(page.get_by_role("button", name="Sign out")).to_be_visible()
    expect(page.get_by_text("Help", exact=True).filter(visible=True)).to_have_count(0)
