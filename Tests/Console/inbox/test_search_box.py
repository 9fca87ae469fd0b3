"""The search box above the session list."""

import pytest
from accessibility import violations
from driver.api import request
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import tell_desk


@pytest.mark.quick
def test_a_search_finds_customers_and_messages_and_leads_to_their_session(office):
    office.add_agent("Ana")
    tell_desk(office, tags=["vip"])
    page = office.desk_of("Ana")
    for name, text in [("Marta Kowalska", "我想申请退款"), ("Tiền Okafor", "Hello"),
                       ("Li Na", "退款还没有到"), ("Zoe Maar", "退款? " + "so " * 60 + "ask TIEN")]:
        office.customer_writes(name, text)
    wait_until("the index", lambda: office.admin.get("/api/v1/search", text="ask")["items"])
    box, results = page.get_by_role("searchbox"), page.locator(".result")
    page.keyboard.press("/")
    expect(box).to_be_focused()
    box.fill("tien")
    expect(page.locator(".search-results h2")).to_have_text(["Customers", "Messages"])
    expect(results.locator("mark")).to_have_text(["Tiền", "TIEN"])
    expect(results.last.locator("mark")).to_be_in_viewport()
    expect(page.locator(".rows")).to_be_hidden()

    box.fill("退款")
    expect(results.locator("mark")).to_have_text(["退款"] * 3)
    page.get_by_role("button", name="Filters").click()
    filters = page.get_by_role("group", name="Filters")
    expect(results).to_have_count(3)
    assert violations(page) == []
    filters.get_by_label("Tag").select_option("vip")
    expect(page.get_by_text("No results")).to_be_visible()
    page.get_by_role("button", name="Filters").click()
    expect(results).to_have_count(3)
    box.press("ArrowDown")
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="Li Na", level=1)).to_be_visible()
    expect(page.get_by_role("textbox", name="Reply", exact=True)).to_be_focused()

    page.route("**/search?*", lambda route: route.abort(), times=1)
    page.keyboard.press("Alt+s")
    page.keyboard.insert_text("hello")
    page.locator(".list").get_by_role("button", name="Try again").click()
    expect(results).to_contain_text("Tiền Okafor")
    box.fill("?!")
    expect(page.get_by_text("No results")).to_be_visible()
    box.press("Escape")
    expect(box).to_have_value("")
    expect(page.locator(".session").first).to_be_visible()


def test_a_manager_narrows_a_search_by_date_agent_and_link(office):
    office.add_agent("Ana", ("view", "reply", "manage"))
    office.admin.post("/api/v1/links", {"name": "Poster", "code": "p", "project": office.project})
    page = office.desk_of("Ana", at="#/all")
    token = request(office.url, "GET", "/p").headers["Location"].partition("start=")[2]
    marta = office.customer_writes("Marta Kowalska", f"/start {token}")
    office.customer_writes("Marta Kowalska", "Order by the poster", user=marta)
    office.customer_writes("Tom Okafor", "Order by nothing")
    wait_until("the index", lambda: office.admin.get("/api/v1/search", text="nothing")["items"])
    page.get_by_role("searchbox").fill("order")
    results, filters = page.locator(".result"), page.get_by_role("group", name="Filters")
    expect(results).to_have_count(2)
    page.get_by_role("button", name="Filters").click()
    for label, value in (("From", "2090-01-01"), ("To", "2020-01-01")):
        filters.get_by_label(label, exact=True).fill(value)
        expect(page.get_by_text("No results")).to_be_visible()
        filters.get_by_label(label, exact=True).fill("")
        expect(results).to_have_count(2)
    filters.get_by_label("Agent", exact=True).select_option("Ana")
    filters.get_by_label("Magic link", exact=True).select_option("Poster")
    expect(results).to_have_count(1)
    expect(results).to_contain_text("Marta Kowalska")


def test_the_shortcut_of_a_list_ends_the_search(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    box, result = page.get_by_role("searchbox"), page.locator(".result")
    for key, area in (("Alt+1", "mine"), ("Alt+2", "waiting"), ("1", "mine")):
        box.fill("marta")
        result.focus()
        page.keyboard.press(key)
        expect(page.locator(".search-results")).to_be_hidden()
        expect(page.locator(".rows")).to_have_js_property("hidden", False)
        expect(box).to_have_value("")
        assert page.url.endswith(f"#/{area}")
    box.fill("marta")
    expect(result).to_be_visible()
    box.press("Alt+1")
    expect(page.locator(".session")).to_be_focused()
