"""Finishing a session loses neither the agent's file nor the customer's message."""

import contextlib

import pytest
from outages import expect_no_change, lose, online, refuse, reply_box, until
from playwright.sync_api import expect
from steps import enable_program, hold, open_session, send
from two_sessions import TwoSessions

UPLOAD = "**/files?*"
# Longer than an action can be undone, in milliseconds.
UNDO_OVER = 6_500


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def upload_slowly(page, caption="Your invoice"):
    """Sends a file whose request is held. Returns the function that lets it go on."""
    let_go = hold(page, UPLOAD)
    page.get_by_label("Files to send").set_input_files(
        {"name": "a.txt", "mimeType": "text/plain", "buffer": b"A file"})
    with page.expect_request(UPLOAD):
        send(page, caption)
    return let_go


def transfer_to_wei(page):
    button(page, "Transfer").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("radio", name="Wei").check()
    button(dialog, "Transfer").click()


def finish(page, how):
    if how == "Alt+e":
        page.keyboard.press(how)
    elif how == "Transfer":
        transfer_to_wei(page)
    elif how == "Snooze":
        button(page, how).click()
        page.get_by_role("dialog").get_by_role("button", name="Tomorrow").click()
    elif how == "Sign out":
        page.get_by_role("button", name="settings and sign-out").click()
        button(page, how).click()
    elif how == "Bulk":
        button(page, "Select sessions").click()
        page.get_by_role("checkbox", name="First One").click()
        page.locator(".list").get_by_role("button", name="Complete").click()
        button(page.get_by_role("dialog"), "Complete").click()
    else:
        page.clock.install()
        button(page, how).click()
        page.clock.fast_forward(UNDO_OVER)


def stop_clock(page):
    """Stops the page's clock, so that a slow machine cannot use up a second."""
    page.evaluate("() => { window.now = performance.now(); performance.now = () => window.now; }")


@pytest.mark.parametrize(("permission", "ways"), [
    ("transfer", ["Alt+e", "Transfer", "Snooze", "Unassign", "Sign out"]), ("manage", ["Bulk"])])
def test_an_action_waits_for_an_upload_and_for_the_text_after_it(office, permission, ways):
    desk = TwoSessions(office, ("reply", permission))
    page = desk.page
    for how in desk.cases(*ways):
        with online(office, "Wei") if how == "Transfer" else contextlib.nullcontext():
            let_go = upload_slowly(page, "Too long for a caption. " * 50)
            with expect_no_change(page):
                finish(page, how)
            assert desk.is_active()
            let_go()
            assert len(desk.wait_received(2)) == 2
            if how == "Sign out":
                expect(page.locator("#login")).to_be_visible()
            else:
                until(page, "the action is done", lambda: not desk.is_active())
            expect(page.locator("dialog[open]:has([aria-busy=true]), .notice.bad")).to_have_count(0)


def test_a_failed_upload_stops_the_action_and_both_errors_name_the_customer(office):
    desk = TwoSessions(office)
    page = desk.page
    for verb, words in desk.cases(("Complete", "not completed"), ("Unassign", "not unassigned")):
        let_go = upload_slowly(page)
        button(page, verb).click()
        open_session(page, "Second One")
        let_go(refuse)
        for text in ("The file was not sent", words):
            expect(page.locator(".notice.bad", has_text=text).first).to_contain_text("First One")
        open_session(page, "First One")
        expect(reply_box(page)).to_have_js_property("value", "Your invoice")
        expect(page.locator(".attached li")).to_have_count(1)
        assert desk.is_active()


def test_a_late_error_of_a_reply_names_the_customer(office):
    desk = TwoSessions(office)
    page = desk.page
    for fail in desk.cases(refuse, lose):
        let_go = hold(page, "**/reply")
        with page.expect_request("**/reply"):
            send(page, "Goodbye")
        open_session(page, "Second One")
        let_go(fail)
        expect(page.locator(".notice.bad")).to_contain_text("First One")


@pytest.mark.quick
def test_a_message_that_overtakes_complete_keeps_the_session_open(office):
    desk = TwoSessions(office, is_wired=True)
    page = desk.page
    for held in desk.cases("complete", "reply"):
        desk.wire.is_muted = True
        let_go = hold(page, f"**/{held}")
        with page.expect_request(f"**/{held}"):
            send(page, "Goodbye")
            button(page, "Complete").click()
        desk.writes("Wait!")
        let_go()
        expect(page.locator(".notice", has_text="not completed")).to_contain_text("First One")
        expect(page.locator(".message.theirs", has_text="Wait!")).to_be_visible()
        kinds = [item["kind"] for item in office.admin.history(desk.session()["id"])]
        assert desk.is_active() and "completed" not in kinds
        button(page, "Complete").click()
        expect(page.locator(".head h1")).to_have_text("Second One")
        desk.wire.is_muted = False


def test_the_api_needs_a_current_seen_to_end_an_unanswered_session(office):
    office.add_agent("Ana")
    with online(office, "Ana"):
        first = office.customer_writes("First One", "Hello")
    enable_program(office)
    ana, session = office.api_of("Ana"), office.session_of(first)
    path = f"/api/v1/sessions/{session['id']}"
    ana.post(f"{path}/reply", {"text": "Goodbye"})
    old = str(ana.index)
    office.customer_writes("First One", "Wait!", user=first)
    body = {"version": session["version"]}
    for verb, more in [("complete", {}), ("return-to-bot", {}),
                       ("snooze", {"until": "2000-01-01T00:00:00Z"})]:
        for seen in ({"seen": old}, {}):
            answer = ana.attempt("POST", f"{path}/{verb}", {**body, **seen, **more})
            assert (answer.status, answer.json()["code"]) == (409, "customer_wrote")
    assert ana.attempt("POST", f"{path}/complete", {**body, "seen": "-1"}).json()["field"] == "seen"
    assert ana.act(session, "complete")["state"] == "completed"


def test_complete_is_ignored_for_a_second_after_a_session_opens_by_itself(office):
    desk = TwoSessions(office)
    page, requests = desk.page, []
    page.on("request", lambda sent: sent.url.endswith("/complete") and requests.append(sent.url))
    stop_clock(page)
    for width in desk.cases(1440, 390):
        page.set_viewport_size({"width": width, "height": 900})
        requests.clear()
        let_go = hold(page, "**/complete")
        for _ in range(2):
            page.keyboard.press("Alt+e")
        until(page, "the request is held", lambda: requests)
        let_go()
        expect(page.locator(".head h1")).to_have_text("Second One")
        expect(page.locator(".message.theirs")).to_have_count(1)
        page.evaluate("window.now += 900")
        page.keyboard.press("Alt+e")
        button(page, "Complete").click()
        page.keyboard.press("Alt+b")
        send(page, "Still here")
        expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
        assert len(requests) == 1
        page.evaluate("window.now += 200")
        page.keyboard.press("Alt+e")
        expect(page.locator(".head")).to_contain_text("Completed")


def test_a_transfer_opens_the_next_session_and_then_the_list(office):
    page = TwoSessions(office).page
    stop_clock(page)
    with online(office, "Wei"):
        transfer_to_wei(page)
        expect(page.locator(".head h1")).to_have_text("Second One")
        expect(reply_box(page)).to_be_focused()
        transfer_to_wei(page)
        expect(page.locator(".talk > .blank")).to_be_visible()
        expect(page.get_by_text("This session is not available")).to_be_hidden()
