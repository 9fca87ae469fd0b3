"""A change that the agent has given up never arrives late, and none arrives twice."""

import signal

import pytest
from driver import api
from driver.waiting import wait_until
from outages import console, expect_moved, reply_box, until, wait_received
from playwright.sync_api import expect
from steps import open_note, open_session, send

MARTA = 77


@pytest.fixture
def desk(office):
    return desk_at(office)


def desk_at(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello", user=MARTA)
    open_session(page, "Marta Kowalska")
    return page


def received(office):
    return [each.get("text") for each in office.chat(MARTA) if each["from"] == "bot"]


class Held:
    """The next request to an address. The page loses its connection, and `deliver` sends it."""

    def __init__(self, office, page, address, body=None):
        self.api, self.page, self.body, self.request = office.api_of("Ana"), page, body, None
        page.route(address, self._hold, times=1)

    def _hold(self, route):
        self.request = route.request
        route.abort()

    def deliver(self):
        """Returns the error code of the late request, or None if it succeeded."""
        until(self.page, "the page has made its request", lambda: self.request)
        request = self.request
        headers = {name.title(): request.headers[name]
                   for name in ("idempotency-key", "content-type", "roundhouse-query")
                   if name in request.headers}
        response = api.request(
            self.api.url, request.method, request.url.removeprefix(self.api.url),
            {**headers, "Cookie": self.api.cookie}, self.body or request.post_data_buffer)
        return response.json().get("code")


def test_discard_cancels_a_reply_that_a_frozen_node_holds(new_office):
    office = new_office(3)
    page = console(office)
    [(_, user)] = office.chats
    frozen = office.cluster[1]
    frozen.signal(signal.SIGSTOP)
    send(page, "We refund 500 euros")
    expect_moved(page, office)
    page.get_by_role("button", name="Discard").click()
    expect(page.locator(".message.pending")).to_have_count(0)
    send(page, "50")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")

    frozen.signal(signal.SIGCONT)
    frozen.wait_ready()
    # This reply follows whatever the node still had.
    session = office.session_of(user)["id"]
    office.api_of("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Goodbye"})
    assert wait_received(page, office, user, 2) == ["50", "Goodbye"]


def test_a_reply_is_cancelled_or_reported_as_sent(desk, office):
    pending = desk.locator(".message.pending")
    held = Held(office, desk, "**/reply")
    send(desk, "500")
    expect(pending).to_contain_text("may still")
    # Neither a similar message, a reload nor a rejected retry makes the page forget it.
    send(desk, "50")
    expect(desk.locator(".message.ours .delivery")).to_have_text("Sent")
    desk.reload()
    desk.route("**/reply", lambda route: route.fulfill(status=503, json={"code": "no_quorum"}),
               times=1)
    pending.get_by_role("button", name="Send again").click()
    expect(pending).to_contain_text("quorum")
    pending.get_by_role("button", name="Edit").click()
    expect(reply_box(desk)).to_have_js_property("value", "500")
    assert held.deliver() == "cancelled"

    held = Held(office, desk, "**/reply")
    send(desk, "Too late")
    cancellations = []
    desk.route("**/requests/cancel", lambda route: cancellations.append(route), times=1)
    pending.get_by_role("button", name="Discard").click()
    until(desk, "the page cancels", lambda: cancellations)
    assert held.deliver() is None
    cancellations[0].continue_()
    expect(desk.locator(".notice")).to_contain_text("The message was already sent")

    # A proxy's error says nothing about the request that it has passed on.
    held = Held(office, desk, "**/reply")
    send(desk, "Once")
    until(desk, "the request is held", lambda: held.request)
    desk.route("**/reply", lambda route: route.fulfill(status=502, body="Bad Gateway"), times=1)
    for _ in range(2):
        with desk.expect_response("**/reply"):
            pending.get_by_role("button", name="Send again").click()
    assert held.deliver() is None
    send(desk, "Goodbye")
    assert wait_received(desk, office, MARTA, 4) == ["50", "Too late", "Once", "Goodbye"]


def test_files_notes_and_edits_are_settled_at_once(desk, office):
    held = Held(office, desk, "**/files?*", body=b"A file")
    desk.get_by_label("Files to send").set_input_files(
        {"name": "a.txt", "mimeType": "text/plain", "buffer": b"A file"})
    desk.get_by_role("button", name="Send", exact=True).click()
    expect(desk.get_by_role("list", name="Attached")).to_contain_text("cannot arrive later")
    assert held.deliver() == "cancelled"
    desk.get_by_role("button", name="Remove a.txt").click()

    held = Held(office, desk, "**/remarks")
    note = open_note(desk)
    note.fill("Wrong")
    desk.get_by_role("button", name="Team note").click()
    expect(desk.locator(".notice", has_text="Note not saved")).to_be_visible()
    expect(note).to_have_value("Wrong")
    assert held.deliver() == "cancelled"

    # The page is reloaded before the response comes.
    desk.route("**/remarks", lambda route: route.fetch(), times=1)
    note.fill("Right")
    desk.get_by_role("button", name="Team note").click()
    expect(desk.locator(".log")).to_contain_text("Right")
    desk.reload()
    expect(desk.locator(".notice")).to_contain_text("An interrupted note did arrive")
    expect(note).to_have_value("")
    expect(desk.locator(".composer .unsaved")).to_be_empty()

    desk.keyboard.press("Alt+r")
    send(desk, "5")
    bubble = desk.locator(".message.ours", has_text="5").last
    expect(bubble.locator(".delivery")).to_have_text("Sent")
    # A node makes one call per second for a chat.
    office.cluster.advance(1)
    bubble.hover()
    bubble.get_by_role("button", name="Edit").click()
    held, dialog = Held(office, desk, "**/messages/*"), desk.get_by_role("dialog")
    for text in ("500", "50"):
        expect(dialog.get_by_role("button", name="Save")).to_be_enabled()
        dialog.get_by_label("Text").fill(text)
        dialog.get_by_role("button", name="Save").click()
    expect(dialog).to_have_count(0)
    assert held.deliver() == "cancelled"
    wait_until("the edit arrives", lambda: received(office) == ["50"])
