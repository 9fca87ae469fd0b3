"""The Features tab, and the tabs and pages that it adds."""

from accessibility import violations
from office import Office
from playwright.sync_api import Locator, Page, expect

PLAIN_PAGES = ["Inbox0", "My notes", "Live board", "Reports", "Assignment records", "Magic links",
               "What if", "Projects", "Agents", "API tokens", "Audit log", "Cluster"]
PLAIN_TABS = ["General", "Features", "Privacy", "Checkup", "Routing", "Team", "Pools",
              "Business hours", "Automation", "Messages", "Moderation", "Telegram", "Webhooks"]


def pages(page: Page) -> Locator:
    return page.get_by_role("navigation", name="Main").get_by_role("link")


def tabs(page: Page) -> Locator:
    return page.get_by_role("navigation", name="Project settings").get_by_role("link")


def switch(page: Page, name: str) -> Locator:
    return page.get_by_role("checkbox", name=name, exact=True)


def address(office: Office, tab: str = "features") -> str:
    return f"#/admin/projects/{office.project}/{tab}"


def test_switches_add_and_remove_tabs_and_pages_in_every_console(office: Office) -> None:
    path = f"/api/v1/projects/{office.project}"
    other = office.desk_of_admin(at=address(office, "routing"))
    page = office.desk_of_admin(at="#/admin/projects")
    page.get_by_role("link", name="Features: customer list").click()
    expect(pages(page)).to_have_text(PLAIN_PAGES)
    expect(tabs(page)).to_have_text(PLAIN_TABS)
    expect(page.get_by_role("checkbox")).to_have_count(8)
    for each in page.get_by_role("checkbox").all():
        each.check()
    for console in (page, other):
        expect(tabs(console)).to_have_count(len(PLAIN_TABS) + 8)
        expect(pages(console)).to_have_count(len(PLAIN_PAGES) + 3)
    assert violations(page) == []
    expect(page.get_by_role("link", name="Import customers")).to_be_visible()

    switch(page, "Customers").uncheck()
    expect(pages(other).filter(has_text="Customers")).to_have_count(0)
    expect(tabs(other).filter(has_text="Customer profiles")).to_have_count(0)
    assert office.admin.get(path)["features"] == [
        "broadcasts", "menu", "ratings", "translation", "revenue", "botProgram", "chats"]
    other.evaluate("location.hash = '#/admin/audit'")
    expect(other.locator(".changes").first).to_contain_text("Customers, Broadcasts, Menu")


def test_use_and_permissions_keep_a_feature_and_the_page_says_why(office: Office) -> None:
    path = f"/api/v1/projects/{office.project}"
    office.add_agent("Ana", permissions=("reply", "manage"))
    page = office.desk_of("Ana", at=address(office))
    switch(page, "Broadcasts").check()
    expect(page.get_by_text("you need the Broadcast permission")).to_be_visible()
    expect(pages(page).filter(has_text="Broadcasts")).to_have_count(0)
    switch(page, "Broadcasts").uncheck()
    expect(page.get_by_text("you need the Broadcast permission")).to_be_hidden()

    office.admin.put(f"{path}/menu/draft", {
        "start": "bye", "steps": [{"id": "bye", "type": "end", "text": "Bye"}]})
    office.admin.put(f"{path}/outcome-types",
                     {"types": [{"key": "sale", "name": "Sale", "kind": "sale"}]})
    office.admin.put(f"{path}/translation", {"dailyCharacters": 1234})
    office.members[0]["permissions"].append("broadcast")
    office.admin.put(f"{path}/members", office.members)
    for name, reason in [("Menu", "has a saved menu"), ("Revenue", "has outcome settings"),
                         ("Translation", "translation is set up"),
                         ("Broadcasts", "a member has the Broadcast permission")]:
        expect(page.locator(".ps-setting", has=switch(page, name))).to_contain_text(reason)
        expect(switch(page, name)).to_be_checked()
        expect(switch(page, name)).to_be_disabled()
    expect(tabs(page).filter(has_text="Menu")).to_be_visible()
    expect(pages(page).filter(has_text="Broadcasts")).to_be_visible()
    assert office.admin.get(path)["features"] == []


def test_a_switch_that_was_not_saved_goes_back(office: Office) -> None:
    page = office.desk_of_admin(at=address(office))
    expect(switch(page, "Menu")).to_be_enabled()
    page.route(f"**/api/v1/projects/{office.project}", lambda route: route.abort())
    switch(page, "Menu").click()
    expect(page.get_by_text("The feature was not changed")).to_be_visible()
    expect(switch(page, "Menu")).not_to_be_checked()


def test_a_phone_unfolds_the_tabs_under_their_headings(office: Office) -> None:
    page = office.desk_of_admin(width=390, height=844, at=address(office, "general"))
    nav = page.get_by_role("navigation", name="Project settings")
    nav.get_by_role("button", name="Project General").click()
    expect(tabs(page)).to_have_text(PLAIN_TABS)
    assert violations(page) == []
    nav.get_by_role("group", name="Team and routing").get_by_role("link", name="Pools").click()
    expect(nav.get_by_role("button", name="Team and routing Pools")).to_be_focused()
    expect(tabs(page)).to_have_count(0)
