"""Faults between a browser and its real node, and steps that the fault tests share."""

import contextlib
import json
import re

from driver.consoles import Consoles
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session

# The requests that send something to a customer, or end the agent's right to do so.
CHANGE = re.compile(r"/(reply|files|complete|transfer|snooze|give-back|block|sign-out)(\?|$)")
# Lets the page draw, and then make a request, which follows those that it has already made.
ROUND_TRIP = """async () => {
    await new Promise(requestAnimationFrame);
    await fetch('/healthz');
}"""
# The console counts an agent as typing for three seconds after a key.
STOP_TYPING = """() => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + 3000;
}"""


class Wire:
    """A page's live connection, which a test can cut, mute or add a message to.

    It must be made before the console loads.
    """

    def __init__(self, page):
        self.page = page
        self.is_cut = self.is_muted = False
        # The URL of each connection that was let through, and the latest one's two ends.
        self.urls, self.ends = [], ()
        page.route_web_socket("**/api/v1/live*", self._connect)

    def _connect(self, socket):
        if self.is_cut:
            return
        server = socket.connect_to_server()
        server.on_message(lambda message: None if self.is_muted else socket.send(message))
        self.urls.append(socket.url)
        self.ends = (socket, server)

    def drop(self):
        """Closes the connection. The page may open another."""
        for end in self.ends:
            end.close()

    def cut(self):
        self.is_cut = True
        self.drop()
        expect(self.page.locator(".banner")).to_be_visible()

    def mend(self):
        # Going offline would also abort the modules that the page is still loading.
        expect(self.page.locator(".desk-loading")).to_have_count(0)
        self.is_cut = False
        # The page gives up a connection that is pending, and opens another at once.
        self.page.context.set_offline(True)
        self.page.context.set_offline(False)
        expect(self.page.locator(".banner")).to_be_hidden()

    def refresh(self):
        """Tells the page to reload its data, as a node does that cannot replay the changes."""
        self.ends[0].send(json.dumps({"type": "refresh"}))


def wired(office, name, kind=Wire, **options):
    """Opens an agent's console and returns its `Wire`."""
    wires = []
    office.desk_of(name, prepare=lambda page: wires.append(kind(page)), **options)
    return wires[0]


@contextlib.contextmanager
def online(office, name):
    """Keeps an agent online without a browser."""
    def presence():
        return office.admin.get(f"/api/v1/agents/{office.ids[name]}")["presence"]

    with Consoles([office.api_of(name)], [office.url]):
        wait_until(f"{name} is online", lambda: presence() == "receiving")
        yield
    wait_until(f"{name} is offline", lambda: presence() == "offline")


@contextlib.contextmanager
def expect_no_change(page):
    """Fails if the steps in the block make the page send a message or finish a session."""
    sent = []

    def note(request):
        if CHANGE.search(request.url):
            sent.append(request.url)

    page.on("request", note)
    yield
    page.evaluate(ROUND_TRIP)
    page.remove_listener("request", note)
    assert sent == []


def refuse(route):
    """Answers a request as a node without a quorum does."""
    route.fulfill(status=503, json={"code": "no_quorum"})


def lose(route):
    """Drops a request without a response."""
    route.abort()


def reply_box(page):
    return page.get_by_role("textbox", name="Reply", exact=True)


def act(api, session, verb, **body):
    """Changes a session at its current version."""
    return api.act(api.get(f"/api/v1/sessions/{session}"), verb, **body)


def go_away(page):
    page.get_by_role("switch", name="Available").click()
    expect(page.locator(".belief")).to_have_text("Away")


def until(page, what, condition):
    """Waits for a condition while the page's routes are served."""
    wait_until(what, lambda: page.evaluate("true") and condition())


def wait_received(page, office, user, count):
    """Waits until a customer has this many messages from the bot. Returns the texts of all."""
    def texts():
        return [each.get("text") for each in office.chat(user) if each["from"] == "bot"]

    until(page, "a message arrives", texts)
    while (arrived := len(texts())) < count:
        # A node sends one message per second to a chat.
        office.cluster.advance(1)
        until(page, f"message {arrived + 1} arrives", lambda: len(texts()) > arrived)
    return texts()


def stop_typing(page):
    """Skips the time in which a page whose node fails would stay loaded for the agent's typing."""
    page.evaluate(STOP_TYPING)


def console(office, leader=2, prepare=None):
    """Ana's page at node 1 of three, with a ticket and an open session.

    `leader` is the node that leads. `prepare` is called with the page before the console loads.
    """
    office.add_agent("Ana")
    wait_until("the nodes know each other's URLs",
               lambda: len(office.admin.get("/api/v1/me")["nodes"]) == 3)
    office.admin.post("/api/v1/cluster/transfer", {"to": leader})
    wait_until(f"node {leader} leads", lambda: office.cluster.leader() is office.cluster[leader])
    tickets = []

    def watch_tickets(page):
        page.on("requestfinished", lambda each: each.url.endswith("/me/move")
                and each.response().ok and tickets.append(each))
        if prepare:
            prepare(page)

    page = office.desk_of("Ana", prepare=watch_tickets)
    until(page, "the page has a ticket", lambda: tickets)
    expect(page.locator(".belief")).to_have_text("Online")
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    return page


def expect_moved(page, office):
    expect(page).not_to_have_url(re.compile(f"^{office.url}/"), timeout=20_000)
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
