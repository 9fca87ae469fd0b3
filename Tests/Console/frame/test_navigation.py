"""The sidebar, the loading of pages and who may open them."""

from accessibility import violations
from playwright.sync_api import expect


def test_pages_are_loaded_when_opened_and_say_when_they_are_not(office):
    page = office.desk_of_admin()
    loaded = page.evaluate("performance.getEntriesByType('resource').map((each) => each.name)")
    modules = {name.split("/assets/")[1] for name in loaded if "/admin/" in name}
    assert modules - {"admin/certificates.js"} == {"admin/pages.js"}
    page.route("**/assets/admin/projects/projects.js", lambda route: route.abort(), times=1)
    page.get_by_role("navigation", name="Main").get_by_role("link", name="Projects").click()
    expect(page.locator(".trouble")).to_contain_text("This page did not load")
    page.get_by_role("button", name="Try again").click()
    expect(page.get_by_role("heading", name="Projects", level=1)).to_be_visible()
    expect(page).to_have_title("Projects · Roundhouse")
    page.evaluate("location.hash = '#/admin/constructor'")
    expect(page.get_by_role("heading", name="Page not found")).to_be_visible()


def test_a_pages_texts_are_loaded_with_it_in_the_current_language(office):
    page = office.desk_of_admin()
    loaded = page.evaluate("performance.getEntriesByType('resource').map((each) => each.name)")
    catalogues = {name.split("/locales/")[1] for name in loaded if "/locales/" in name}
    assert catalogues - {"en/certificates.json"} == {"en.json"}
    # A load balancer's response while the node is down.
    page.route("**/locales/en/tokens.json", lambda route: route.fulfill(status=502, json={}),
               times=1)
    page.evaluate("location.hash = '#/admin/tokens'")
    expect(page.locator(".trouble")).to_contain_text("This page did not load")
    page.get_by_role("button", name="Try again").click()
    expect(page.get_by_role("button", name="New token")).to_be_visible()
    page.evaluate("location.hash = '#/admin/account'")
    with page.expect_event("load"):
        page.get_by_label("Language", exact=True).select_option("zh")
    page.evaluate("location.hash = '#/admin/tokens'")
    expect(page.get_by_role("button", name="新建令牌")).to_be_visible()


def test_the_navigation_and_the_open_page_follow_permissions(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", at="#/admin/projects")
    links = page.get_by_role("navigation", name="Main").get_by_role("link")
    denied = page.get_by_role("heading", name="You do not have access to this page")
    expect(links).to_have_text(["Inbox0", "My notes"])
    expect(denied).to_be_visible()
    assert violations(page) == []

    def permit(*permissions):
        office.members[0]["permissions"] = permissions
        office.admin.put(f"/api/v1/projects/{office.project}/members", office.members)

    permit("reply", "manage")
    expect(page.get_by_role("heading", name="Projects", level=1)).to_be_visible()
    expect(links.filter(has_text="Live board")).to_be_visible()
    expect(links.filter(has_text="Cluster")).to_have_count(0)
    permit("reply")
    expect(denied).to_be_visible()
    expect(links).to_have_count(2)
    office.customer_writes("Marta Kowalska", "Hello")
    expect(links.first).to_have_accessible_name("Inbox 1")


def test_a_phone_has_a_drawer_and_shows_the_status(office):
    page = office.desk_of_admin(width=390, height=844, at="#/admin/account")
    drawer = page.get_by_role("navigation", name="Main")
    expect(drawer).to_be_hidden()
    page.get_by_role("button", name="Open navigation").click()
    assert violations(page) == []
    drawer.get_by_role("link", name="Agents").click()
    expect(drawer).to_be_hidden()
    expect(page.get_by_role("heading", name="Agents", level=1)).to_be_visible()
    expect(page.locator(".belief")).to_have_text("No project")
    expect(page.get_by_role("button", name="settings and sign-out")).to_be_in_viewport(ratio=1)


def test_the_inbox_names_an_icon_under_the_pointer_or_with_the_focus(office):
    page = office.desk_of_admin(height=420)
    sidebar = page.get_by_role("navigation", name="Main")

    def expect_named(item):
        name = item.locator(".navname")
        expect(name).to_have_css("clip-path", "none")
        expect(name).to_be_in_viewport(ratio=1)
        page.wait_for_function("""(name) => {
            const [own, icon] = [name, name.parentNode].map((each) => each.getBoundingClientRect());
            return own.left > icon.right && own.top >= icon.top && own.bottom <= icon.bottom;
        }""", arg=name.element_handle())

    notes = sidebar.get_by_role("link", name="My notes")
    notes.hover()
    expect_named(notes)
    page.mouse.move(600, 300)
    expect(notes.locator(".navname")).not_to_have_css("clip-path", "none")
    notes.focus()
    # The last icons are reached only by scrolling.
    for link in sidebar.get_by_role("link").all()[2:]:
        page.keyboard.press("Tab")
        expect_named(link)
    assert violations(page) == []


def test_a_tablet_lists_the_names_of_the_inboxs_icons(office):
    page = office.desk_of_admin(width=1024, height=768, has_touch=True)
    place = page.locator("main").bounding_box()
    page.get_by_role("button", name="Open navigation").tap()
    link = page.get_by_role("link", name="Assignment records")
    expect(link.locator(".navname")).to_have_css("clip-path", "none")
    assert page.locator("main").bounding_box() == place
    assert violations(page) == []
    link.tap()
    expect(page.get_by_role("heading", name="Assignment records", level=1)).to_be_visible()
