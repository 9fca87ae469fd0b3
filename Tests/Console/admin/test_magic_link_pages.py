"""Magic links: the list, a link's settings, QR code and clicks, and the reports."""

import re

import accessibility
import pytest
from chart_steps import chart, chart_csv, downloaded, tile
from driver.api import request
from driver.waiting import wait_until
from playwright.sync_api import expect
from reopening import reopen

BROWSER = "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0"


@pytest.fixture
def link(office):
    """The API path of a new link."""
    office.add_agent("Ana", ("reply", "manage"))
    made = office.admin.post(
        "/api/v1/links", {"name": "Poster", "code": "poster", "project": office.project})
    return f"/api/v1/links/{made['id']}"


def open_link(office, link, tab=""):
    return office.desk_of("Ana", at=link.replace("/api/v1", "#/admin") + tab)


def click(office, query, agent=BROWSER):
    """Opens the link, and returns its start token."""
    headers = {"User-Agent": agent, "Referer": "https://news.invalid/"}
    answer = request(office.url, "GET", f"/poster?{query}", headers)
    return answer.headers["Location"].partition("start=")[2]


def save(page):
    with page.expect_response(lambda response: response.request.method == "PUT") as saved:
        page.get_by_role("button", name="Save", exact=True).click()
    assert saved.value.ok
    page.locator(".notice.good").get_by_role("button", name="Dismiss").click()
    reopen(page)


@pytest.mark.quick
def test_a_link_is_created_disabled_and_printed(office, link):
    page = office.desk_of("Ana", at="#/admin/links")
    page.get_by_role("button", name="New link").click()
    form = page.get_by_role("dialog", name="New magic link")
    form.get_by_label("Name").fill("Flyer")
    form.get_by_label("Code").fill("poster")
    form.get_by_role("button", name="Create").click()
    expect(form.get_by_role("alert")).to_contain_text("Another link already uses this code")
    assert accessibility.violations(page) == []
    form.get_by_label("Code").fill("flyer")
    form.get_by_role("button", name="Create").click()
    row = page.get_by_role("row").filter(has_text="Flyer")
    expect(row.locator("code")).to_contain_text("/flyer")
    page.get_by_role("button", name="Disable Flyer").click()
    expect(row).to_contain_text("Disabled")
    expect(page.get_by_role("button", name="Enable Flyer")).to_be_focused()
    assert request(office.url, "GET", "/flyer").status == 410

    row.get_by_role("link", name="Flyer", exact=True).click()
    page.get_by_role("link", name="QR code").click()
    picture = page.get_by_role("img", name="QR code of ")
    assert picture.evaluate("(node) => node.decode().then(() => node.naturalWidth > 0)")
    with page.expect_download() as download:
        page.get_by_role("link", name="Download SVG").click()
    assert download.value.suggested_filename == "flyer.svg"
    assert b"<svg" in download.value.path().read_bytes()
    page.get_by_role("link", name="Telegram ads").click()
    expect(page.locator(".link-start code")).to_have_text(
        re.compile(r"^https://t\.me/\w+\?start=flyer$"))


def test_settings_and_rules_are_saved(office, link):
    pools = f"/api/v1/projects/{office.project}/pools"
    pool = office.admin.post(pools, {"name": "Night shift", "only": {"tags": ["night"]}})["id"]
    page = open_link(office, link, "/settings")
    values = {"Source": "print", "Campaign": "may",
              "Expires": "2090-01-01T10:30", "Preferred agent tags": "billing"}
    for label, value in values.items():
        page.get_by_label(label, exact=True).fill(value)
    page.get_by_label("Language", exact=True).select_option(label="Brazilian Portuguese")
    page.get_by_role("button", name="Add language").click()
    page.get_by_role("dialog").get_by_role("combobox").select_option(label="German")
    page.get_by_role("dialog").get_by_role("button", name="Add language").click()
    expect(page.get_by_role("group", name="Languages")).to_contain_text("German")
    page.get_by_label("Visitors' IP addresses").select_option("truncated")
    page.get_by_role("checkbox", name="Ana").check()
    page.get_by_role("button", name="Add rule").press("Enter")
    rule = page.locator(".link-rules li")
    expect(rule.get_by_label("Parameter")).to_be_focused()
    rule.get_by_label("Value").fill("zh")
    rule.get_by_label("Language", exact=True).select_option(label="Chinese")
    rule.get_by_label("Pool").select_option("Night shift")
    assert accessibility.violations(page) == []
    save(page)
    for label, value in values.items():
        expect(page.get_by_label(label, exact=True).first).to_have_value(value)
    expect(page.get_by_role("checkbox", name="Ana")).to_be_checked()
    stored = office.admin.get(link)
    assert (stored["addresses"], stored["language"]) == ("truncated", "pt-br")
    assert set(stored["prefer"]["tags"]) == {"billing", "lang:de"}
    assert stored["rules"] == [{
        "name": "lang", "value": "zh", "project": office.project, "pool": pool, "language": "zh",
        "match": "language"}]

    # A rule keeps a pool that the form cannot list.
    page.route(f"**{pools}", lambda route: route.fulfill(json={"items": []}))
    reopen(page)
    expect(rule.get_by_role("option", name=f"Unavailable pool ({pool})")).to_have_count(1)
    page.unroute(f"**{pools}")
    save(page)
    assert office.admin.get(link)["rules"] == stored["rules"]

    rule.get_by_role("button", name="Remove rule").press("Enter")
    page.get_by_label("Pool", exact=True).select_option("Night shift")
    expect(page.get_by_role("checkbox", name="Ana")).to_be_disabled()
    save(page)
    stored = office.admin.get(link)
    assert (stored["pool"], stored["rules"]) == (pool, [])
    assert stored["prefer"] == {"agents": [], "tags": []}

    page.get_by_label("Source", exact=True).fill("mine")
    office.admin.put(link, {"name": "Renamed"})
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.locator(".link-form").get_by_role("alert").get_by_role("button")).to_be_visible()
    expect(page.get_by_label("Source", exact=True)).to_have_value("mine")
    assert office.admin.get(link)["utm"]["source"] == "print"


def test_reports_and_the_click_list_show_real_clicks(office, link):
    page = open_link(office, link)
    expect(chart(page, "funnel")).to_contain_text("No data in this period")
    tokens = [click(office, "utm_source=news") for _ in range(49)]
    click(office, "utm_source=%3D1%2B1")
    click(office, "utm_source=news", "Googlebot/2.1")
    wait_until("clicks are stored", lambda: office.admin.get(link)["otherClicks"] == 1)
    for token in tokens[:5]:
        office.customer_writes("Tom Okafor", f"/start {token}")
    ana = office.api_of("Ana")
    ana.post(f"/api/v1/sessions/{ana.sessions('mine')[0]['id']}/reply", {"text": "Hello"})
    office.cluster.settle()

    page.get_by_label("Unique within (hours)").fill("48")
    with page.expect_request(re.compile("uniqueHours=48")):
        page.get_by_label("Unique within (hours)").press("Enter")
    for name, value in (("Clicks by people", "50"), ("Unique visitors", "1"),
                        ("Bots and previews", "1"), ("Conversion rate", "10%")):
        expect(tile(page, name).first).to_have_text(value)
    assert sum(int(row[1]) for row in chart_csv(page, "clicks")[1:]) == 50
    assert [row[1:] for row in chart_csv(page, "funnel")[1:]] == [
        ["50", "1", ""], ["5", "0.1", "0.1"], ["5", "0.1", "1"], ["1", "0.02", "0.2"],
        ["0", "0", "0"]]
    expect(chart(page, "breakdown").get_by_role("listitem")).to_have_text(["news4998%", "=1+112%"])
    assert [row[0] for row in chart_csv(page, "breakdown")] == ["Source", "news", "'=1+1"]
    page.get_by_label("Break down by").focus()
    page.get_by_label("Break down by").select_option("Browser")
    expect(chart(page, "breakdown")).to_contain_text("Firefox")
    expect(page.get_by_label("Break down by")).to_be_focused()

    page.get_by_role("link", name="Clicks", exact=True).click()
    rows = page.get_by_role("region", name="Clicks").locator("tbody tr")
    expect(rows).to_have_count(50)
    expect(rows.first).to_contain_text("news.invalid")
    page.get_by_role("button", name="Load more").click()
    expect(rows).to_have_count(51)
    expect(rows.last).to_contain_text("Bot")
    expect(page.get_by_role("button", name="Load more")).to_be_hidden()

    page.get_by_role("link", name="All links").click()
    expect(page.get_by_role("heading", name="Magic links")).to_be_visible()
    page.get_by_role("link", name="Report", exact=True).click()
    expect(chart(page, "breakdown")).to_contain_text("news")
    row = page.get_by_role("region", name="Links compared").locator("tbody tr")
    expect(row.locator("td")).to_have_text(
        ["Poster", "51", "50", "1", "5", "5", "1", "0", "5", "5"])
    assert downloaded(page, page.get_by_role("link", name="Download CSV"))[1][1:4] == [
        "Poster", "poster", "51"]
    row.get_by_role("link").click()
    expect(page.get_by_role("heading", name="Poster", level=1)).to_be_visible()
