"""A manager's console gets only what it displays, and is right when it displays more."""

import json

import pytest
from outages import Wire, online, until, wired
from playwright.sync_api import expect
from steps import open_session


class Tap(Wire):
    """Records the node's messages, and can hold the page's `watch` messages back."""

    def __init__(self, page):
        self.received = []
        self.held = None
        super().__init__(page)

    def _connect(self, socket):
        super()._connect(socket)
        if not self.is_cut:
            self.ends[1].on_message(lambda message: self._from_node(socket, message))
            socket.on_message(self._from_page)

    def _from_node(self, socket, message):
        self.received.append(json.loads(message))
        socket.send(message)

    def _from_page(self, message):
        if self.held is not None and json.loads(message)["type"] == "watch":
            self.held.append(message)
        else:
            self.ends[1].send(message)

    def release(self):
        held, self.held = self.held, None
        for message in held:
            self.ends[1].send(message)

    def wait_for_watch(self, shows_all):
        until(self.page, "the watch is in force", lambda: [
            each["all"] for each in self.received if each["type"] == "watching"
        ][-1:] == [shows_all])

    def has(self, text):
        return text in json.dumps(self.received)


@pytest.fixture
def mia(office):
    """Mia has seen Ana's session with Marta (user 77) under All, and now shows Mine."""
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "manage"))
    with online(office, "Ana"):
        tap = wired(office, "Mia", Tap, at="#/all")
        tap.wait_for_watch(shows_all=True)
        office.customer_writes("Marta Kowalska", "First question", 77)
        expect(row(tap)).to_contain_text("First question")
        show(tap, "mine")
        tap.wait_for_watch(shows_all=False)
        yield tap


def row(tap):
    return tap.page.locator(".session", has_text="Marta Kowalska")


def show(tap, area):
    tap.page.locator(f'.tabs a[href="#/{area}"]').click()


def write_unseen(office, tap, text):
    """Marta writes, and two later sessions take the page's position in the log past her message."""
    count = tap.page.locator('.tabs a[href="#/all"] .count')
    total = int(count.inner_text())
    office.customer_writes("Marta Kowalska", text, 77)
    for added in (1, 2):
        office.customer_writes("Jon Berg", "Hello")
        expect(count).to_have_text(str(total + added))
    assert not tap.has(text)


def test_the_list_of_all_sessions_catches_up_also_after_a_reconnection(office, mia):
    write_unseen(office, mia, "Second question")
    show(mia, "all")
    expect(row(mia)).to_contain_text("Second question")
    assert not mia.has('"type": "item"')

    show(mia, "mine")
    mia.wait_for_watch(shows_all=False)
    write_unseen(office, mia, "Third question")
    mia.cut()
    # The next node does not get `watch`.
    mia.held = []
    mia.mend()
    show(mia, "all")
    expect(row(mia)).to_contain_text("Third question")


def test_a_message_between_the_history_and_the_watch_is_shown(office, mia):
    page, messages = mia.page, mia.page.locator(".message.theirs")
    mia.held = []
    show(mia, "all")
    open_session(page, "Marta Kowalska")
    expect(messages).to_contain_text(["First question"])
    write_unseen(office, mia, "Second question")
    mia.release()
    expect(messages).to_contain_text(["First question", "Second question"])

    # A conversation in memory stays current while the page shows something else.
    page.evaluate("location.hash = '#/mine/no-such-id'")
    mia.wait_for_watch(shows_all=False)
    office.customer_writes("Marta Kowalska", "Third question", 77)
    until(page, "the item arrives", lambda: any(
        each.get("item", {}).get("text") == "Third question" for each in mia.received))
    assert len(mia.urls) == 1


def test_a_search_brings_colleagues_sessions_up_to_date(office, mia):
    write_unseen(office, mia, "Second question")
    mia.page.get_by_role("searchbox").fill(office.session_of(77)["id"])
    mia.wait_for_watch(shows_all=True)
    assert mia.has("Second question")


def test_an_alert_arrives_and_ends_while_colleagues_sessions_are_withheld(office, mia):
    office.admin.put(
        f"/api/v1/projects/{office.project}", {"firstReplySeconds": 1, "firstReplyMoves": 0})
    session = office.session_of(office.customer_writes("Jon Berg", "Anybody there?"))["id"]
    office.cluster.advance(1)
    show(mia, "alerted")
    alerted = mia.page.locator(".session", has_text="Jon Berg")
    expect(alerted).to_be_visible()
    office.api_of("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Yes"})
    expect(alerted).to_be_hidden()


def test_the_history_is_at_least_as_new_as_the_items_that_were_withheld(office, mia):
    """Behind a load balancer, a node that lags may answer the request."""
    show(mia, "all")
    office.customer_writes("Marta Kowalska", "Second question", 77)
    expect(row(mia)).to_contain_text("Second question")
    pushed = max(int(each["index"]) for each in mia.received if each["type"] == "session")
    with mia.page.expect_request("**/history?*") as history:
        open_session(mia.page, "Marta Kowalska")
    assert int(history.value.headers["roundhouse-at-least"]) >= pushed
