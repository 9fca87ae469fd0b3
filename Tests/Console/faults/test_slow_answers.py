"""A late response finds the page as it is by then: nothing is undone, mixed up or lost."""

import re

import pytest
from outages import act, expect_no_change, go_away, lose, refuse, reply_box, until
from playwright.sync_api import expect
from steps import hold, open_note, open_session, send, tell_desk
from two_sessions import TwoSessions

HISTORY = re.compile(r"/history\?")
RELOAD_VIEW = "dispatchEvent(new HashChangeEvent('hashchange'))"


@pytest.fixture
def sessions(office):
    return TwoSessions(office)


@pytest.fixture
def desk(sessions):
    """Ana's page with two sessions, the first of them open."""
    return sessions.page


def delay_response(page, address):
    """Lets the node answer the next request, and returns the list that gets (route, response)."""
    held = []
    page.route(address, lambda route: held.append((route, route.fetch())), times=1)
    return held


def hold_first_of_two_replies(page):
    """Sends "One" and "Two", and returns the route of "One"."""
    held = []
    page.route("**/reply", lambda route: held.append(route), times=1)
    for text in ("One", "Two"):
        send(page, text)
    expect(page.locator(".message.pending .text")).to_have_text(["One", "Two"])
    until(page, "the first reply is held", lambda: held)
    return held[0]


def test_nothing_overtakes_a_slow_reply(desk, sessions):
    for following in sessions.cases("reply", "file", "Complete", "Sign out"):
        first = hold_first_of_two_replies(desk)
        if following == "file":
            desk.get_by_label("Files to send").set_input_files(
                {"name": "a.txt", "mimeType": "text/plain", "buffer": b"A file"})
        if following == "Sign out":
            desk.get_by_role("button", name="settings and sign-out").click()
        is_message = following in ("reply", "file")
        with expect_no_change(desk):
            if is_message:
                send(desk, "Three")
            else:
                desk.get_by_role("button", name=following, exact=True).click()
        first.continue_()
        texts = ["One", "Two", "Three"] if is_message else ["One", "Two"]
        assert sessions.wait_received(len(texts)) == texts
        if following == "Complete":
            until(desk, "it is completed", lambda: sessions.session()["state"] == "completed")
        if following == "Sign out":
            expect(desk.locator("#login")).to_be_visible()


def test_what_waits_for_a_failed_reply_fails_too(desk, sessions):
    for fail in sessions.cases(lose, refuse):
        first = hold_first_of_two_replies(desk)
        desk.get_by_role("button", name="Complete", exact=True).click()
        fail(first)
        expect(desk.locator(".message.pending").last).to_contain_text("An earlier reply")
        expect(desk.locator(".notice", has_text="not completed")).to_contain_text(
            "An earlier reply")
        for text in ("One", "Two"):
            desk.locator(".message.pending", has=desk.get_by_text(text, exact=True)).get_by_role(
                "button", name="Send again").click()
        assert sessions.wait_received(2) == ["One", "Two"]
        assert sessions.session()["state"] == "assigned"


def test_a_reply_does_not_wait_for_the_response_to_one_that_is_stored(desk, sessions):
    delay_response(desk, "**/reply")
    for text in ("One", "Two"):
        send(desk, text)
    assert sessions.wait_received(2) == ["One", "Two"]
    expect(desk.locator(".message.ours .delivery")).to_have_text(["Sent"] * 2)


def test_canned_replies_are_offered_for_the_session_that_asked(desk, office):
    tell_desk(office, cannedReplies=[{"name": "Thanks", "text": "Thank you {customer}"}])
    let_go = hold(desk, "**/canned")
    with desk.expect_request("**/canned"):
        desk.get_by_role("button", name="Canned").click()
    open_session(desk, "Second One")
    let_go()
    desk.get_by_role("button", name="Canned").click()
    desk.get_by_text("Thanks", exact=True).click()
    expect(reply_box(desk)).to_have_js_property("value", "Thank you Second One")


def test_of_two_searches_the_second_is_shown(desk, office):
    office.customer_writes("Third One", "Goodbye")
    office.cluster.settle()
    until(desk, "the message is indexed",
          lambda: office.admin.get("/api/v1/search", text="Goodbye")["items"])
    let_go = hold(desk, re.compile(r"/search\?"))
    for words in ("Hello", "Goodbye"):
        with desk.expect_request(lambda request, words=words: (
                request.headers.get("roundhouse-query") == f"text={words}")):
            desk.get_by_label("Search customers and messages").fill(words)
    let_go()
    expect(desk.locator(".search-results")).to_contain_text("Third One")
    expect(desk.locator(".search-results")).not_to_contain_text("First One")


def test_a_late_claim_does_not_lead_away_from_another_session(desk, office):
    go_away(desk)
    office.customer_writes("Tom Okafor", "Is anybody there?")
    desk.evaluate("location.hash = '#/waiting'")
    open_session(desk, "Tom Okafor")
    let_go = hold(desk, "**/claim")
    with desk.expect_request("**/claim"):
        desk.get_by_role("button", name="Claim", exact=True).first.click()
    desk.evaluate("location.hash = '#/mine'")
    open_session(desk, "First One")
    here = desk.evaluate("location.hash")
    let_go()
    expect(desk.locator(".notice")).to_contain_text("Tom Okafor")
    assert desk.evaluate("location.hash") == here


def test_a_slow_or_lost_note_costs_no_text_and_is_written_once(desk):
    keys = []
    desk.on("request", lambda request: keys.append(request.headers["idempotency-key"])
            if request.url.endswith("/notes") else None)
    note = open_note(desk)
    desk.get_by_label("Private").check()
    save = desk.get_by_role("button", name="Save private note")
    desk.route("**/notes", lambda route: route.abort(), times=1)
    note.fill("Likes tea")
    save.click()
    expect(desk.locator(".notice.bad")).to_be_visible()
    expect(note).to_have_value("Likes tea")
    let_go = hold(desk, "**/notes")
    save.click()
    expect(note).to_have_value("")
    note.fill("Hates phones")
    let_go()
    expect(desk.locator(".remark.private")).to_contain_text("Likes tea")
    expect(note).to_have_value("Hates phones")
    # The first key was cancelled.
    assert len(keys) == len(set(keys)) == 2


def test_an_old_page_of_a_history_undoes_no_later_event(desk, office):
    office.standin.post(f"/standin/bots/{office.bots[office.project]}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 401, "description": "Unauthorized"})
    send(desk, "One moment")
    again = desk.get_by_role("button", name="Send again")
    expect(again).to_be_visible()
    held = delay_response(desk, HISTORY)
    desk.evaluate(RELOAD_VIEW)
    until(desk, "the history is read", lambda: held)
    again.click()
    expect(desk.locator(".message.ours .delivery")).to_have_text("Sent")
    [(route, response)] = held
    page = response.json()
    page["items"].append({
        "ordinal": "9", "at": page["items"][0]["at"], "kind": "message", "from": "customer",
        "messageKind": "text", "text": "Came with the response"})
    # The node had applied more when it responded than when it read.
    route.fulfill(json=page, headers={"Roundhouse-Index": office.admin.get("/api/v1/me")["index"]})
    expect(desk.locator(".log")).to_contain_text("Came with the response")
    expect(desk.locator(".message.ours .delivery")).to_have_text("Sent")


def test_a_long_outage_leaves_no_hole_in_a_conversation(office):
    sessions = TwoSessions(office, is_wired=True)
    desk, wire = sessions.page, sessions.wire
    shown = desk.locator(".message.theirs")
    wire.cut()
    for number in range(60):
        sessions.writes(f"And {number}")
    wire.mend()
    expect(shown.last).to_contain_text("And 59")
    scroll = "node => { node.scrollTop = 0; }"
    until(desk, "all messages are shown", lambda: (
        desk.locator(".middle > .scroll").evaluate(scroll) or shown.count() == 61))


def test_a_conversation_is_read_again_if_the_page_reconnects_during_a_read(office):
    sessions = TwoSessions(office, is_wired=True)
    desk, wire = sessions.page, sessions.wire
    let_go = hold(desk, HISTORY)
    with desk.expect_request(HISTORY):
        desk.evaluate(RELOAD_VIEW)
    wire.cut()
    sessions.writes("And more")
    wire.mend()
    let_go(lambda route: route.abort())
    expect(desk.locator(".message.theirs")).to_have_count(2)


def test_what_one_agent_asked_for_is_not_shown_to_the_next(desk, office, sessions):
    act(office.api_of("Ana"), sessions.session()["id"], "complete")
    held = delay_response(desk, re.compile("list=completed"))
    desk.evaluate("location.hash = '#/completed'")
    until(desk, "the list is read", lambda: held)
    desk.get_by_role("button", name="settings and sign-out").click()
    desk.get_by_role("button", name="Sign out").click()
    office.sign_in(desk, office.agents["Wei"], f"{office.agents['Wei']}-password")
    expect(desk.get_by_text("Nothing completed yet")).to_be_visible()
    [(route, response)] = held
    with desk.expect_request_finished(lambda request: "list=completed" in request.url):
        route.fulfill(response=response)
    expect(desk.locator(".belief")).to_have_text("Online")
    expect(desk.locator(".session")).to_have_count(0)


def test_a_late_moderation_question_does_not_interrupt_another_reply(office, desk):
    office.admin.put(f"/api/v1/projects/{office.project}/moderation", {"rules": [
        {"text": "refund", "match": "word", "direction": "out", "action": "confirm"}]})
    let_go = hold(desk, "**/reply")
    with desk.expect_request("**/reply"):
        send(desk, "Your refund")
    open_session(desk, "Second One")
    let_go()
    expect(desk.locator(".notice", has_text="not sent")).to_contain_text("First One")
    expect(reply_box(desk)).to_be_focused()
    open_session(desk, "First One")
    expect(reply_box(desk)).to_have_js_property("value", "Your refund")
    reply_box(desk).press("Enter")
    expect(desk.get_by_role("dialog", name="Send this message?")).to_be_visible()
