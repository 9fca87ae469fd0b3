"""What an agent types stays in the field and the session that it was meant for."""

import pytest
from outages import act, lose, reply_box
from playwright.sync_api import expect
from steps import hold, read_session, send, tell_desk, wait_indexed
from test_finishing import button, stop_clock
from test_finishing_races import expect_open, notices
from two_sessions import TwoSessions

PANEL = "**/details/details.js"


def note_field(page):
    return page.get_by_label("About this session")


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
def test_a_note_that_has_lost_the_focus_gets_the_next_keys(office):
    tell_desk(office, tags=["vip"])
    desk = TwoSessions(office)
    page = desk.page
    for cause in desk.cases("tag", "message", "width"):
        begin_note(page)
        if cause == "tag":
            button(page, "vip").click()
            expect(page.locator(".tag.set")).to_be_visible()
        elif cause == "message":
            page.get_by_role("log").get_by_text("Hello").click()
        else:
            page.set_viewport_size({"width": 960, "height": 900})
            expect(page.locator(".panel")).to_have_css("position", "fixed")
            expect(note_field(page)).to_be_visible()
        page.keyboard.type("a fraud")
        expect_only_in(page, note_field(page), "she is a fraud")


def test_an_agent_can_leave_a_note_for_the_reply(office):
    tell_desk(office, tags=["vip"])
    desk = TwoSessions(office)
    page = desk.page
    keys = ["Alt+r", "Alt+i", "Escape"]
    for way in desk.cases(*keys, "hint", "save and tag", "quote", "save", "session"):
        begin_note(page)
        if way in keys:
            page.keyboard.press(way)
        elif way == "hint":
            page.locator("#composer-hint").click()
        elif way == "save and tag":
            page.get_by_role("log").get_by_text("Hello").click()
            page.keyboard.press("Control+Enter")
            expect(page.get_by_role("log")).to_contain_text("she is")
            button(page, "vip").click()
        elif way == "quote":
            page.locator(".message.theirs").hover()
            button(page.get_by_role("log"), "Reply").click()
        elif way == "save":
            button(page, "Team note").click()
        else:
            read_session(page, "Second One")
        page.keyboard.type("Good day")
        expect(reply_box(page)).to_have_js_property("value", "Good day")


def test_tab_stays_in_a_note_while_the_names_for_a_mention_load(office):
    page = TwoSessions(office).page
    hold(page, "**/viewers")
    note_field(page).click()
    page.keyboard.type("@Wei")
    expect(page.locator(".mention-picker")).to_contain_text("Loading")
    page.keyboard.press("Tab")
    page.keyboard.type(" she is a fraud")
    expect_only_in(page, note_field(page), "@Wei she is a fraud")


def test_a_note_stays_whole_while_its_session_is_with_a_colleague(office):
    desk = TwoSessions(office)
    page = desk.page
    begin_note(page)
    for agent, fields, words in [("Wei", 0, "surely "), ("Ana", 1, "a fraud")]:
        act(office.admin, desk.session()["id"], "transfer", to=office.ids[agent], confirm=True)
        expect(note_field(page)).to_have_count(fields)
        page.keyboard.type(words)
    expect_only_in(page, note_field(page), "she is surely a fraud")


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
    expect_only_in(page, note_field(page), "for the team")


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
    expect_only_in(page, search, "Seconds")

    page.keyboard.press("Alt+r")
    page.set_viewport_size({"width": 720, "height": 900})
    expect(search).to_be_hidden()
    page.keyboard.press("Alt+s")
    page.keyboard.type("refund")
    expect_only_in(page, search, "refund")


def test_a_reply_after_a_slow_undo_or_reopen_reaches_that_customer_whole(office):
    desk = TwoSessions(office)
    page = desk.page
    for way in desk.cases("complete", "snooze", "reopen"):
        let_go = hold(page, "**/{reopen,wake}")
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
    expect(reply_box(page)).to_have_js_property("value", "Do not pay again")


def test_text_that_may_be_for_a_loading_dialog_needs_a_second_enter(office):
    desk, _ = with_slow(office, "**/transfer.js")
    page = desk.page
    page.keyboard.press("Alt+t")
    page.keyboard.type("Wei\n")
    expect(notices(page, "A dialog is still loading")).to_be_visible()
    page.keyboard.type(" will help you\n")
    assert desk.wait_received(1) == ["Wei will help you"]


def test_a_late_dialog_does_not_interrupt_a_note(office):
    desk, let_go = with_slow(office, "**/snooze.js")
    page = desk.page
    stop_clock(page)
    page.keyboard.press("Alt+z")
    begin_note(page, "call")
    page.evaluate("window.now += 1001")
    let_go()
    expect(notices(page, "The dialog was not opened")).to_be_visible()
    page.keyboard.type(" her bank")
    expect_only_in(page, note_field(page), "call her bank")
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
    expect_only_in(page, note_field(page), "she never paid")
    button(page.get_by_role("log"), "Send again").click()
    expect(page.get_by_role("dialog")).to_be_visible()
