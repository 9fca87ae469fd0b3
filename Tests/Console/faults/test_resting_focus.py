"""After a click, typing goes to the open conversation's composer, and presses no button."""

from outages import act, reply_box
from playwright.sync_api import expect
from steps import hold, note_box, read_session
from test_finishing import button, stop_clock
from test_finishing_races import expect_open, notices, writes
from two_sessions import TwoSessions

SENTENCE = "Your refund comes on Friday"


def names(page):
    """The customers' names from the top of the list to its bottom."""
    return page.locator(".session .top strong")


def test_a_reply_after_a_refused_complete_reaches_that_customer(office):
    desk = TwoSessions(office)
    page = desk.page
    stop_clock(page)
    for refuser in desk.cases("page", "node", "page, dismissed"):
        let_go = hold(page, "**/complete")
        if refuser == "node":
            with page.expect_request("**/complete"):
                button(page, "Complete").click()
        writes(desk, "Wait!")
        if refuser != "node":
            button(page, "Complete").click()
        let_go()
        expect(notices(page, "not completed")).to_be_visible()
        if refuser.endswith("dismissed"):
            button(notices(page, "not completed"), "Dismiss").click()
        page.keyboard.type(f"{SENTENCE}\n")
        assert desk.wait_received(1) == [SENTENCE] and desk.is_active()


def test_typing_goes_on_at_the_caret_after_any_click(office):
    desk = TwoSessions(office)
    desk.allow_snooze()
    page = desk.page
    page.keyboard.type("ab")
    page.keyboard.press("ArrowLeft")
    for target in (".message.theirs .text", ".talk .scroll", ".head h1", ".panel summary",
                   ".panel dt", "[role=switch]"):
        page.locator(target).first.click()
        page.keyboard.type(" 1")
    for name in ("Transfer", "Snooze"):
        button(page, name).click()
        button(page.get_by_role("dialog"), "Cancel").click()
        page.keyboard.type(" 2")
    expect(reply_box(page)).to_have_js_property("value", "a 1 1 1 1 1 1 2 2b")


def test_text_can_still_be_selected_and_the_history_read_by_keyboard(office):
    desk = TwoSessions(office)
    page, text = desk.page, desk.page.locator(".message.theirs .text").last
    writes(desk, "Order 4711")
    box = text.bounding_box()
    start, end = ((box["x"] + x, box["y"] + box["height"] / 2) for x in (1, box["width"] - 1))
    for way in ("double click", "drag", "shift"):
        if way == "double click":
            page.mouse.dblclick(end[0] - 8, end[1])
        elif way == "drag":
            page.mouse.move(*start)
            page.mouse.down()
            page.mouse.move(*end, steps=3)
            page.mouse.up()
        else:
            page.mouse.click(*start)
            page.keyboard.down("Shift")
            page.mouse.click(*end)
            page.keyboard.up("Shift")
        assert page.evaluate("String(getSelection())") == (
            "4711" if way == "double click" else "Order 4711")
        text.click(position={"x": box["width"] - 15, "y": 5})
        expect(reply_box(page)).to_be_focused()
    page.locator(".talk .scroll").focus()
    page.keyboard.press("ArrowUp")
    expect(page.locator(".message.theirs").last).to_be_focused()


def test_a_tap_opens_no_keyboard_and_leaves_no_button_to_press(office):
    desk = TwoSessions(office, has_touch=True)
    page = desk.page
    stop_clock(page)
    page.locator(".message.theirs").tap()
    expect(page.locator(".message.theirs")).to_be_focused()
    writes(desk, "Wait!")
    button(page, "Complete").tap()
    expect(notices(page, "not completed")).to_be_visible()
    expect(page.locator(":is(button, rich-text, textarea):focus")).to_have_count(0)


def test_a_sentence_on_a_button_presses_nothing_or_ends_before_the_next_session(office):
    desk = TwoSessions(office)
    page = desk.page
    button(page, "Complete").focus()
    page.keyboard.type(f"{SENTENCE}\n")
    expect(button(page, "Complete")).to_be_focused()
    assert desk.is_active()
    page.keyboard.press("Space")
    expect_open(page, "Second One")
    page.keyboard.type("on Friday\n")
    expect(reply_box(page)).to_have_js_property("value", "")
    expect(note_box(page)).to_have_value("")
    expect(page.locator("dialog, .message.ours")).to_have_count(0)


def test_the_list_keeps_its_order_under_the_pointer(office):
    desk = TwoSessions(office)
    page, ana = desk.page, office.api_of("Ana")
    office.customer_writes("Third One", "Hello")
    third = page.locator(".session", has_text="Third One")
    third.hover()
    place = third.bounding_box()
    for user in (desk.first, desk.second):
        ana.post(f"/api/v1/sessions/{office.session_of(user)['id']}/reply", {"text": "Done"})
    tomorrow = page.evaluate("new Date(Date.now() + 86_400_000).toISOString()")
    act(ana, office.session_of(desk.second)["id"], "snooze", until=tomorrow)
    office.customer_writes("Fourth One", "Hello")
    expect(names(page)).to_have_text(["First One", "Third One", "Fourth One"])
    assert third.bounding_box() == place
    page.mouse.down()
    page.mouse.up()
    expect_open(page, "Third One")

    page.locator(".head h1").hover()
    expect(names(page)).to_have_text(["Third One", "Fourth One", "First One"])
    expect(page.get_by_role("link", name="Snoozed")).to_be_visible()
    read_session(page, "Third One")
    page.keyboard.type("Done\n")
    expect(names(page)).to_have_text(["Fourth One", "Third One", "First One"])
