"""An action asks about drafts and waits for requests, so that no text is left behind unnoticed."""

import contextlib

import pytest
from accessibility import violations
from outages import expect_no_change, online, refuse, reply_box, until
from playwright.sync_api import expect
from steps import hold, note_box, read_session
from test_finishing import UNDO_OVER, button, finish, upload_slowly
from test_finishing_races import expect_open, notices
from two_sessions import TwoSessions


def write_note(page, text):
    page.keyboard.press("Alt+n")
    page.keyboard.type(text)


def notes(desk):
    history = desk.office.admin.history(desk.session()["id"])
    return [item["text"] for item in history if item["kind"] == "remarked"]


@pytest.mark.quick
def test_a_note_that_was_ended_with_enter_reaches_the_colleague(office):
    desk = TwoSessions(office)
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    write_note(page, "Owes money\n")
    expect(page.get_by_text("Ctrl+Enter to save")).to_be_visible()
    with online(office, "Wei"):
        button(page, "Transfer").click()
        expect(dialog).to_contain_text("Owes money")
        assert violations(page) == []
        button(dialog, "Save note and continue").click()
        dialog.get_by_role("radio", name="Wei").check()
        button(dialog, "Transfer").click()
        expect_open(page, "Second One")
    assert notes(desk) == ["Owes money"] and not desk.is_active()


def test_an_answer_in_the_note_field_can_be_moved_and_sent(office):
    desk = TwoSessions(office)
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    write_note(page, "It comes on Friday\n")
    button(page, "Complete").click()
    button(dialog, "Move to Reply").click()
    expect(reply_box(page)).to_be_focused()
    assert desk.is_active()
    page.keyboard.press("Alt+e")
    button(dialog, "Send and continue").click()
    assert desk.wait_received(1) == ["It comes on Friday"] and notes(desk) == []
    expect_open(page, "Second One")


def test_each_action_asks_and_a_bulk_action_skips_the_session(office):
    desk = TwoSessions(office, ("reply", "manage"))
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    desk.allow_snooze()
    page.keyboard.type("<b>Dear")
    write_note(page, "Rude")
    for key in "etbz":
        page.keyboard.press(f"Alt+{key}")
        expect(dialog.locator(".unsent p")).to_have_text(["<b>Dear", "Rude"])
        page.keyboard.press("Escape")
    read_session(page, "Second One")
    expect(page.locator(".session .draft")).to_have_text("Draft + Note draft:")
    finish(page, "Bulk")
    expect(dialog).to_contain_text("You have unsent text")
    assert desk.is_active()


def test_block_and_erase_ask_about_a_draft(office):
    desk = TwoSessions(office, ("reply", "manage"))
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    page.keyboard.type("Goodbye")
    page.get_by_role("button", name="Erase").click()
    expect(dialog.locator(".unsent p")).to_have_text("Goodbye")
    expect(dialog).to_contain_text("also deletes this text")
    button(dialog, "Cancel").click()
    button(page, "Block").click()
    button(dialog, "Send and continue").click()
    assert desk.wait_received(1) == ["Goodbye"] and desk.is_active()
    button(dialog, "Block").click()
    until(page, "it is blocked", lambda: desk.session()["state"] == "completed")


def test_a_message_that_arrives_behind_the_question_stops_complete(office):
    desk = TwoSessions(office)
    page = desk.page
    page.keyboard.type("Goodbye")
    page.keyboard.press("Alt+e")
    desk.writes("Wait!")
    expect(page.locator(".message.theirs")).to_have_count(2)
    button(page.get_by_role("dialog"), "Send and continue").click()
    expect(notices(page, "not completed")).to_contain_text("new message")
    assert desk.wait_received(1) == ["Goodbye"] and desk.is_active()


def test_the_transfer_note_outlasts_escape_and_a_reload(office):
    desk = TwoSessions(office)
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    page.keyboard.press("Alt+t")
    dialog.get_by_label("Team note").fill("Owes money")
    page.keyboard.press("Escape")
    read_session(page, "Second One")
    page.reload()
    expect(page.locator(".session", has_text="First")).to_contain_text("Transfer note: Owes money")
    read_session(page, "First One")
    with online(office, "Wei"):
        finish(page, "Transfer")
        expect_open(page, "Second One")
    assert office.admin.history(desk.session()["id"])[-1]["remark"] == "Owes money"
    page.reload()
    assert "Owes" not in page.evaluate("JSON.stringify(localStorage)")


def test_an_action_waits_for_a_note_and_stops_if_it_fails(office):
    desk = TwoSessions(office)
    page = desk.page
    for is_refused in desk.cases(True, False):
        let_go = hold(page, "**/remarks")
        write_note(page, "Owes money")
        with expect_no_change(page):
            page.keyboard.press("Control+Enter")
            page.keyboard.press("Alt+e")
        if is_refused:
            let_go(refuse)
            expect(notices(page, "not completed")).to_contain_text("A note was not saved")
            expect(note_box(page)).to_have_value("Owes money")
            assert desk.is_active()
        else:
            let_go()
            expect_open(page, "Second One")
            assert notes(desk) == ["Owes money"]


def test_the_agent_can_cancel_each_request_and_keeps_its_text(office):
    desk = TwoSessions(office)
    page = desk.page
    for kind in desk.cases("reply", "note", "file"):
        if kind == "file":
            let_go = upload_slowly(page, "One\nTwo")
        elif kind == "note":
            let_go = hold(page, "**/remarks")
            write_note(page, "One\nTwo")
            page.keyboard.press("Control+Enter")
        else:
            let_go = hold(page, "**/reply")
            page.keyboard.type("One\nTwo\n")
        page.keyboard.press("Alt+e")
        button(notices(page, "Waiting until"), "Cancel sending").click()
        field = note_box(page) if kind == "note" else reply_box(page)
        expect(field).to_have_js_property("value", "One\nTwo")
        if kind == "reply":
            with page.expect_response("**/reply"):
                let_go()
        expect(page.locator(".attached li")).to_have_count(int(kind == "file"))
        expect(page.locator(".notice.bad, .message.ours, .remark")).to_have_count(0)
        assert desk.is_active() and notes(desk) == []


def test_what_is_typed_after_cancelling_is_for_that_customer(office):
    desk = TwoSessions(office)
    page = desk.page
    for has_left in desk.cases(False, True):
        upload_slowly(page)
        button(page, "Unassign").click()
        if has_left:
            read_session(page, "Second One")
        button(notices(page, "Waiting until"), "Cancel sending").click()
        expect_open(page, "First One")
        expect(reply_box(page)).to_have_js_property("value", "Your invoice")
        expect(reply_box(page)).to_be_focused()
        assert desk.is_active()


def test_the_agent_can_stop_waiting_or_cancel_an_upload_alone(office):
    desk = TwoSessions(office)
    page = desk.page
    let_go = upload_slowly(page)
    page.keyboard.press("Alt+e")
    button(notices(page, "Waiting until"), "Stop waiting").click()
    let_go()
    assert desk.wait_received(1) == ["Your invoice"] and desk.is_active()
    upload_slowly(page, "Wrong file")
    button(page, "Cancel upload").click()
    expect(reply_box(page)).to_have_js_property("value", "Wrong file")
    expect(button(page, "Remove a.txt")).to_be_enabled()


def test_a_dialog_shows_its_wait_and_leaks_nothing_that_is_typed_meanwhile(office):
    desk = TwoSessions(office)
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    for how in desk.cases("Transfer", "Snooze"):
        with online(office, "Wei") if how == "Transfer" else contextlib.nullcontext():
            let_go = upload_slowly(page)
            finish(page, how)
            button(dialog, "Stop waiting").click()
            expect(dialog.locator(".said")).to_contain_text("You stopped waiting")
            button(dialog, how).click()
            expect(button(dialog, "Cancel sending")).to_be_visible()
            page.keyboard.type("Care")
            let_go()
            expect(dialog).to_have_count(0)
            page.keyboard.type("ful, she is a fraud\n")
            expect(page.locator(".head h1", has_text="Second One")).to_have_count(0)
            assert desk.wait_received(1) == ["Your invoice"] and not desk.is_active()


def test_an_action_waits_for_an_edit(office):
    desk = TwoSessions(office)
    page = desk.page
    page.keyboard.type("Pay 100\n")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    let_go = hold(page, "**/messages/*")
    page.keyboard.press("ArrowUp")
    page.locator("dialog rich-text").fill("Pay 10")
    with page.expect_request("**/messages/*"):
        page.keyboard.press("Enter")
    page.keyboard.press("Escape")
    with expect_no_change(page):
        page.keyboard.press("Alt+e")
    let_go()
    expect_open(page, "Second One")
    until(page, "the edit arrives", lambda: office.chat(desk.first)[-1]["text"] == "Pay 10")


def test_a_note_that_is_begun_while_unassigning_keeps_the_session(office):
    desk = TwoSessions(office)
    page = desk.page
    page.clock.install()
    button(page, "Unassign").click()
    read_session(page, "First One")
    write_note(page, "For the next agent")
    page.clock.fast_forward(UNDO_OVER)
    expect(notices(page, "not unassigned")).to_contain_text("written more")
    assert desk.is_active()


def test_a_reply_that_begins_with_a_colleague_asks_first(office):
    office.add_agent("Lucia Romero")
    desk = TwoSessions(office, ("reply", "view"))
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    page.keyboard.type("Ask @Wei\n@shop_bot helps\n@lucia can you look?\n")
    expect(dialog).to_contain_text("@Lucia")
    button(dialog, "Move to Note").click()
    expect(note_box(page)).to_have_value("@lucia can you look?")
    page.keyboard.press("Control+Shift+Enter")
    expect(notices(page, "Lucia is not notified")).to_be_visible()
    page.get_by_role("checkbox", name="Private").click()
    expect(page.get_by_text("Notifies nobody")).to_be_visible()
    page.keyboard.press("Alt+r")
    page.keyboard.type("@Wei will call you\n")
    button(dialog, "Send to the customer").click()
    assert desk.wait_received(3) == ["Ask @Wei", "@shop_bot helps", "@Wei will call you"]
