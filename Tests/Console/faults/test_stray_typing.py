"""What an agent types stays in the field and the session that it was meant for."""

import pytest
from outages import act, lose, reply_box
from playwright.sync_api import expect
from steps import hold, note_box, open_note, read_session, send, tell_desk, wait_indexed
from test_finishing import button, stop_clock
from test_finishing_races import expect_open, notices
from two_sessions import TwoSessions

PANEL = "**/details/details.js"


def begin_note(page, text="she is "):
    page.keyboard.press("Alt+n")
    page.keyboard.type(text)


def expect_only_in(page, field, text):
    expect(field).to_have_value(text)
    expect(page.locator(".composer rich-text")).to_have_js_property("value", "")


def with_slow(office, address):
    """Two sessions in a console that waits for a module, and the function that lets it load."""
    releases = []
    desk = TwoSessions(office, prepare=lambda page: releases.append(hold(page, address)))
    return desk, releases[0]


@pytest.mark.quick
def test_an_interrupted_note_never_becomes_a_reply(office):
    tell_desk(office, tags=["vip"])
    desk = TwoSessions(office)
    page = desk.page
    for cause in desk.cases("tag", "message", "save", "reload", "session", "width"):
        begin_note(page)
        if cause == "tag":
            button(page, "vip").click()
            expect(page.locator(".tag.set")).to_be_visible()
        elif cause == "message":
            page.get_by_role("log").get_by_text("Hello").click()
        elif cause == "save":
            button(page, "Save team note").click()
        elif cause == "reload":
            page.reload()
            expect(note_box(page)).to_be_focused()
        elif cause == "session":
            read_session(page, "Second One")
            read_session(page, "First One")
        else:
            page.set_viewport_size({"width": 720, "height": 900})
        page.keyboard.type("a fraud")
        expected = "a fraud" if cause == "save" else "she is a fraud"
        expect_only_in(page, note_box(page), expected)


def test_an_agent_can_leave_a_note_for_the_reply(office):
    desk = TwoSessions(office)
    page = desk.page
    for way in desk.cases("key", "tab", "quote", "session"):
        begin_note(page)
        if way == "key":
            page.keyboard.press("Alt+r")
        elif way == "tab":
            page.get_by_role("tab", name="Reply").click()
        elif way == "quote":
            page.locator(".message.theirs").hover()
            button(page.get_by_role("log"), "Reply").click()
        else:
            read_session(page, "Second One")
        page.keyboard.type("Good day")
        expect(reply_box(page)).to_have_js_property("value", "Good day")


def test_gaining_the_right_to_reply_changes_no_mode(office):
    desk = TwoSessions(office, ("view", "reply"))
    page = desk.page
    for mode in desk.cases("Reply", "Note"):
        page.get_by_role("tab", name=mode).click()
        page.keyboard.type("Begun")
        for agent, tabs in [("Wei", ["Note"]), ("Ana", ["Reply", "Note"])]:
            act(office.admin, desk.session()["id"], "transfer", to=office.ids[agent], confirm=True)
            expect(page.get_by_role("tab")).to_have_text(tabs)
            page.keyboard.type("!")
        expect(page.get_by_role("textbox", name=mode)).to_have_js_property(
            "value", "Begun" if mode == "Reply" else "Begun!!")


def test_a_late_response_moves_no_focus_into_the_next_session(office):
    page = TwoSessions(office).page
    stop_clock(page)
    begin_note(page)
    let_go = hold(page, "**/complete")
    with page.expect_request("**/complete"):
        page.keyboard.press("Alt+e")
        button(page, "Complete anyway").click()
    page.evaluate("window.now += 1001")
    let_go()
    expect_open(page, "Second One")
    page.keyboard.type("a fraud")
    expect_only_in(page, note_box(page), "")
    hint = notices(page, "Your typing was not entered")
    expect(hint).to_contain_text("Alt+R")
    page.keyboard.press("Alt+r")
    expect(hint).to_have_count(0)


def test_a_transfer_keeps_its_note_after_a_conflict_and_leaks_no_late_keys(office):
    desk = TwoSessions(office, ("view", "reply", "transfer"))
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    page.keyboard.press("Alt+t")
    dialog.get_by_text("Wei").click()
    dialog.get_by_label("Team note").fill("Owes money")
    for agent in ("Wei", "Ana"):
        act(office.admin, desk.session()["id"], "transfer", to=office.ids[agent], confirm=True)
    button(dialog, "Transfer").click()
    expect(dialog.locator(".said")).to_contain_text("The session has changed")
    button(dialog, "Transfer").click()
    expect(button(dialog, "Transfer anyway")).to_be_enabled()
    let_go = hold(page, "**/transfer")
    with page.expect_request("**/transfer"):
        button(dialog, "Transfer anyway").click()
    page.keyboard.type("and")
    let_go()
    expect(dialog).to_have_count(0)
    page.keyboard.type("lies")
    expect(page.locator(".remark")).to_have_text("Owes money")
    expect_only_in(page, note_box(page), "")


def test_replies_and_notes_wait_apart_for_the_connection(office):
    desk = TwoSessions(office, is_wired=True)
    page, waiting = desk.page, desk.page.locator(".message.waiting")
    desk.wire.cut()
    page.keyboard.type("One\nWrong\nTwo\n")
    begin_note(page, "Patient")
    page.keyboard.press("Control+Enter")
    expect(waiting).to_contain_text(["Waiting to be sent"] * 3)
    expect(page.locator(".composer .unsaved")).to_contain_text("Patient")
    button(waiting.nth(1), "Discard").click()
    desk.wire.mend()
    assert desk.wait_received(2) == ["One", "Two"]
    expect(page.locator(".remark")).to_have_text("Patient")


def test_discarding_a_waiting_reply_cancels_the_completion_behind_it(office):
    page = TwoSessions(office).page
    let_go = hold(page, "**/reply")
    page.keyboard.type("One\nWrong\n")
    page.keyboard.press("Alt+e")
    button(page.locator(".message.waiting"), "Discard").click()
    let_go()
    expect(page.get_by_text("An earlier reply was not confirmed")).to_be_visible()
    assert office.admin.sessions("completed", project=office.project) == []


def test_tab_stays_in_a_note_while_the_names_for_a_mention_load(office):
    page = TwoSessions(office).page
    hold(page, "**/viewers")
    open_note(page)
    page.keyboard.type("@Wei")
    expect(page.locator(".mention-picker")).to_contain_text("Loading")
    page.keyboard.press("Tab")
    page.keyboard.type(" she is a fraud")
    expect_only_in(page, note_box(page), "@Wei she is a fraud")


def test_a_note_stays_whole_while_its_session_is_with_a_colleague(office):
    desk = TwoSessions(office)
    page = desk.page
    begin_note(page)
    for agent, tabs, words in [("Wei", 1, "surely "), ("Ana", 2, "a fraud")]:
        act(office.admin, desk.session()["id"], "transfer", to=office.ids[agent], confirm=True)
        expect(page.get_by_role("tab")).to_have_count(tabs)
        page.keyboard.type(words)
    expect_only_in(page, note_box(page), "she is surely a fraud")


def test_notes_work_while_the_panel_loads_and_after_it_has_failed(office):
    desk, let_go = with_slow(office, PANEL)
    page = desk.page
    begin_note(page, "for me ")
    page.keyboard.insert_text("骗子")
    with page.expect_request("**/notes") as private:
        page.keyboard.press("Control+Shift+Enter")
    assert private.value.post_data_json == {"text": "for me 骗子"}
    page.keyboard.type("for the ")
    page.route(PANEL, lose)
    let_go(lose)
    expect(page.locator(".panel .trouble")).to_be_visible()
    page.keyboard.type("team")
    expect_only_in(page, note_box(page), "for the team")


def test_a_search_does_not_go_into_the_reply(office):
    desk, let_go = with_slow(office, "**/inbox/search.js")
    wait_indexed(office)
    page, search = desk.page, desk.page.get_by_role("searchbox")
    page.keyboard.press("Alt+s")
    page.keyboard.type("Sec")
    page.keyboard.press("ArrowDown")
    page.keyboard.type("ond")
    expect_only_in(page, search, "Second")
    let_go()
    page.locator("a.result").first.focus()
    page.keyboard.type("s")
    expect_only_in(page, search, "Second")

    page.keyboard.press("Alt+r")
    page.set_viewport_size({"width": 720, "height": 900})
    expect(search).to_be_hidden()
    page.keyboard.press("Alt+s")
    page.keyboard.type("refund")
    expect(search).to_have_value("refund")
    expect(page.locator(".composer")).to_have_count(0)


def test_escape_ends_a_search_that_is_still_loading(office):
    desk, let_go = with_slow(office, "**/inbox/search.js")
    page, search = desk.page, desk.page.get_by_role("searchbox")
    page.keyboard.press("Alt+s")
    page.keyboard.type("Second")
    page.keyboard.press("Escape")
    let_go()
    expect(page.locator(".search-results")).to_be_attached()
    expect(search).to_have_value("")
    expect(page.locator("a.session:visible")).to_have_count(2)


def test_a_reply_after_a_slow_undo_or_reopen_reaches_that_customer_whole(office):
    desk = TwoSessions(office)
    page = desk.page
    for way in desk.cases("complete", "snooze", "reopen"):
        let_go = hold(page, "**/{reopen,wake}")
        if way == "snooze":
            desk.allow_snooze()
        if way == "reopen":
            act(office.api_of("Ana"), desk.session()["id"], "complete")
            button(page, "Reopen").click()
        else:
            button(page, way.title()).click()
            if way == "snooze":
                expect(page.get_by_role("dialog")).to_be_visible()
                page.keyboard.press("Enter")
            expect_open(page, "Second One")
            button(notices(page, "First One"), "Undo").click()
        expect_open(page, "First One")
        page.keyboard.type("Do not pay again\n")
        let_go()
        assert desk.wait_received(1) == ["Do not pay again"]


def test_a_draft_stays_in_view_if_undo_is_too_late(office):
    office.admin.put(f"/api/v1/projects/{office.project}", {"reopenSeconds": 0})
    desk = TwoSessions(office)
    page = desk.page
    let_go = hold(page, "**/reopen")
    button(page, "Complete").click()
    expect_open(page, "Second One")
    button(notices(page, "First One"), "Undo").click()
    expect_open(page, "First One")
    page.keyboard.type("Do not ")
    office.cluster.advance(2)
    desk.writes("Something new")
    let_go()
    expect(page.locator(".composer .closed")).to_be_visible()
    page.keyboard.type("pay again")
    expect(page.locator(".composer .kept")).to_have_text("Your unsent reply is kept: Do not")
    expect(note_box(page)).to_have_value("")


def test_text_for_a_loading_dialog_reaches_no_other_field(office):
    desk, _ = with_slow(office, "**/transfer.js")
    page = desk.page
    page.keyboard.press("Alt+t")
    page.keyboard.type("Wei\n")
    page.keyboard.press("Alt+r")
    page.keyboard.type("One moment\n")
    assert desk.wait_received(1) == ["One moment"]


def test_a_late_dialog_does_not_interrupt_a_note(office):
    desk, let_go = with_slow(office, "**/snooze.js")
    desk.allow_snooze()
    page = desk.page
    stop_clock(page)
    page.keyboard.press("Alt+z")
    begin_note(page, "call")
    page.evaluate("window.now += 1001")
    let_go()
    expect(notices(page, "The dialog was not opened")).to_be_visible()
    page.keyboard.type(" her bank")
    expect_only_in(page, note_box(page), "call her bank")
    page.keyboard.press("Alt+z")
    expect(page.get_by_role("dialog")).to_be_visible()


def test_a_late_moderation_question_does_not_interrupt_a_note(office):
    office.admin.put(f"/api/v1/projects/{office.project}/moderation", {"rules": [
        {"text": "price", "match": "word", "direction": "out", "action": "confirm"}]})
    page = TwoSessions(office).page
    stop_clock(page)
    let_go = hold(page, "**/reply")
    send(page, "Our price")
    begin_note(page, "she ")
    page.evaluate("window.now += 1001")
    let_go()
    expect(notices(page, "not sent")).to_be_visible()
    page.keyboard.type("never paid")
    expect_only_in(page, note_box(page), "she never paid")
    button(page.get_by_role("log"), "Send again").click()
    expect(page.get_by_role("dialog")).to_be_visible()


def test_prose_after_escape_or_an_ignored_shortcut_reaches_no_customer(office):
    desk = TwoSessions(office)
    page = desk.page
    page.keyboard.type("First\n")
    desk.wait_received(1)
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    page.keyboard.press("ArrowUp")
    expect(page.locator("dialog rich-text")).to_be_focused()
    begin_note(page, "secret")
    expect(page.locator("dialog rich-text")).to_have_js_property("value", "First")
    page.keyboard.press("Escape")

    page.keyboard.press("Alt+r")
    page.keyboard.press("Control+e")
    expect(page.locator(".emoji-picker")).to_be_visible()
    begin_note(page, "angry")
    for word in ("just", "ask"):
        page.keyboard.press("Escape")
        page.keyboard.press("End")
        page.keyboard.type(f"{word}\n")
        expect_open(page, "First One")
        begin_note(page, "!")
    expect_only_in(page, note_box(page), "angry!!")
    page.keyboard.press("Alt+r")
    expect(page.locator(".modes .drafted")).to_have_text("Note")


def test_a_note_that_begins_in_a_dialog_or_without_a_session_is_no_reply(office):
    desk = TwoSessions(office)
    page = desk.page
    desk.allow_snooze()
    for opener in ("Alt+/", "Alt+z"):
        page.keyboard.press("Alt+r")
        page.keyboard.press(opener)
        expect(page.get_by_role("dialog")).to_be_visible()
        begin_note(page, "x y\n")
        expect(page.get_by_role("dialog")).to_be_visible()
        page.keyboard.press("Escape")
        expect(note_box(page)).to_be_visible()
        assert desk.is_active()
    page.keyboard.press("Alt+u")
    begin_note(page, "just check\nsecret")
    expect(page.locator(".composer")).to_have_count(0)


@pytest.mark.parametrize("shortcut", ["Alt+r", "Alt+s", "Alt+t"])
def test_escape_leads_to_no_other_field_or_session(office, shortcut):
    page = TwoSessions(office).page
    page.keyboard.press("Alt+r")
    page.keyboard.press(shortcut)
    if shortcut == "Alt+t":
        page.locator("dialog textarea").fill("she is ")
    for key in ("End", "Home"):
        page.keyboard.press("Escape")
        page.keyboard.press(key)
        page.keyboard.type("very\nangry")
        expect_open(page, "First One")
        expect(page.locator(".composer rich-text")).to_have_js_property("value", "")


def test_a_shortcut_says_why_it_does_nothing_without_a_connection(office):
    desk = TwoSessions(office, is_wired=True)
    desk.wire.cut()
    desk.page.keyboard.press("Alt+e")
    expect(notices(desk.page, "was not completed")).to_contain_text("read-only")
    assert desk.is_active()
