"""Click retention and the search filters."""

from driver.api import request
from playwright.sync_api import expect


def test_a_project_says_how_long_clicks_are_kept(office):
    office.add_agent("Ana")
    page = office.desk_of_admin()
    page.get_by_role("link", name="Manage").click()
    page.get_by_role("link", name=f"Desk {office.run}").click()
    days = page.get_by_label("Clicks on its links are kept for (days)")
    days.fill("30")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.locator(".notice", has_text="Project saved")).to_be_visible()
    page.reload()
    expect(days).to_have_value("30")


def test_a_search_is_narrowed_by_agent_and_date(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Tom Okafor", "Where is my order?")
    expect(page.locator(".session", has_text="Tom Okafor")).to_be_visible()
    page.get_by_label("Filter this list").fill("order")
    page.get_by_role("button", name="Search").click()
    dialog = page.get_by_role("dialog")
    found = dialog.get_by_label("Found").get_by_role("listitem")
    expect(found).to_have_count(1)
    expect(dialog.get_by_label("Link", exact=True)).to_be_hidden()
    for label, value in (("From", "2090-01-01"), ("To", "2020-01-01")):
        dialog.get_by_label(label, exact=True).fill(value)
        dialog.get_by_role("button", name="Search").click()
        expect(dialog).to_contain_text("Nothing was found")
        dialog.get_by_label(label, exact=True).fill("")
    dialog.get_by_label("Agent", exact=True).select_option("Ana")
    dialog.get_by_role("button", name="Search").click()
    expect(found).to_have_count(1)


def test_managers_search_by_link(office):
    office.add_agent("Ana", ("view", "reply", "manage"))
    office.admin.post("/api/v1/links", {"name": "Poster", "code": "p", "project": office.project})
    token = request(office.url, "GET", "/p").headers["Location"].partition("start=")[2]
    marta = office.customer_writes("Marta Kowalska", f"/start {token}")
    office.customer_writes("Marta Kowalska", "By the poster", user=marta)
    office.customer_writes("Tom Okafor", "By nothing")
    page = office.desk_of("Ana", at="#/all")
    page.get_by_label("Filter this list").fill("By")
    page.get_by_role("button", name="Search").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Link", exact=True).select_option("Poster")
    dialog.get_by_role("button", name="Search").click()
    found = dialog.get_by_label("Found").get_by_role("listitem")
    expect(found).to_have_count(1)
    expect(found).to_contain_text("Marta Kowalska")
