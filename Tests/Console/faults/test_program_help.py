"""What the console shows of programs: suggestions and notices."""

from accessibility import check_both_themes
from playwright.sync_api import expect
from steps import shows
from two_sessions import TwoSessions


def test_a_suggestion_is_only_sent_by_the_agent(office):
    desk = TwoSessions(office)
    page, bar = desk.page, desk.page.locator(".suggestion")
    path = f"/api/v1/sessions/{desk.session()['id']}/suggestions"
    office.admin.post(path, {"text": "No."})
    bar.get_by_role("button", name="Dismiss").click()
    expect(bar).to_have_count(0)

    page.keyboard.type("Hi")
    office.admin.post(path, {"text": "<b>Tomorrow</b>"})
    expect(bar.locator("p")).to_have_text("<b>Tomorrow</b>")
    expect(bar).not_to_contain_text("Outdated")
    desk.writes("Or today?")
    expect(bar).to_contain_text("Outdated")
    check_both_themes(page, "suggestion")
    page.keyboard.press("Alt+n")
    page.keyboard.press("Alt+g")
    expect(bar).to_have_count(0)
    page.keyboard.type(".\n")
    assert desk.wait_received(1) == ["Hi\n<b>Tomorrow</b>."]


def test_inserting_a_suggestion_is_one_undo_step(office):
    desk = TwoSessions(office)
    page, field = desk.page, desk.page.locator(".composer rich-text")
    field.press_sequentially("Hi")
    office.admin.post(f"/api/v1/sessions/{desk.session()['id']}/suggestions", {"text": "Tomorrow"})
    expect(page.locator(".suggestion")).to_be_visible()
    for key, text in (("Alt+g", "Hi\nTomorrow"), ("Control+z", "Hi"), ("Control+z", ""),
                      ("Control+y", "Hi"), ("Control+y", "Hi\nTomorrow"), ("Control+z", "Hi")):
        page.keyboard.press(key)
        expect(field).to_have_js_property("value", text)
        expect(page.locator(".suggestion")).to_have_count(0)
    page.keyboard.type("!\n")
    assert desk.wait_received(1) == ["Hi!"]


def test_a_used_suggestion_does_not_return_after_a_reload(office):
    desk = TwoSessions(office)
    page, bar = desk.page, desk.page.locator(".suggestion")
    page.set_viewport_size({"width": 640, "height": 400})
    office.admin.post(
        f"/api/v1/sessions/{desk.session()['id']}/suggestions", {"text": "Tomorrow. " * 80})
    assert bar.bounding_box()["height"] < 30
    page.keyboard.press("Alt+g")
    page.reload()
    expect(page.locator(".composer rich-text")).to_contain_text("Tomorrow.")
    expect(bar).to_have_count(0)


def test_a_notice_names_its_sender(office):
    desk = TwoSessions(office)
    office.admin.post(
        f"/api/v1/projects/{office.project}/customers/{desk.first}/notices", {"text": "Shipped"})
    expect(desk.page.locator(".message.system .sender")).to_contain_text("Notice from")


def test_an_outdated_suggestion_is_readable_on_a_small_phone(office):
    page = shows(office, "Hello")
    page.set_viewport_size({"width": 375, "height": 560})
    office.admin.post(
        f"/api/v1/sessions/{office.session_of(77)['id']}/suggestions", {"text": "Tomorrow"})
    office.customer_writes("Marta Kowalska", "Or today?", user=77)
    expect(page.locator(".suggestion")).to_contain_text("Outdated")
    expect(page.get_by_text("Tomorrow", exact=True)).to_be_in_viewport(ratio=1)
    assert page.locator(".suggestion p").bounding_box()["width"] > 100
