"""Faults between a browser and its real node, and steps that the fault tests share."""

import json
import re

from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session


class Wire:
    """A page's live connection, which a test can cut, mute or add a message to."""

    def __init__(self, page):
        self.page = page
        self.is_cut = self.is_muted = False
        # The URL of each connection that was let through, and the latest one's two ends.
        self.urls, self.ends = [], ()
        page.route_web_socket("**/api/v1/live*", self._connect)
        page.reload()
        expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")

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


def reply_box(page):
    return page.get_by_role("textbox", name="Reply", exact=True)


def act(api, session, verb, **body):
    """Changes a session at its current version."""
    version = api.get(f"/api/v1/sessions/{session}")["version"]
    return api.post(f"/api/v1/sessions/{session}/{verb}", {"version": version, **body})


def go_away(page):
    page.get_by_role("switch", name="Available").click()
    expect(page.locator(".belief")).to_have_text("Away")


def until(page, what, condition):
    """Waits for a condition while the page's routes are served."""
    wait_until(what, lambda: page.evaluate("true") and condition())


def console(office):
    """Ana's page at node 1, with a ticket and an open session."""
    office.add_agent("Ana")
    wait_until("the nodes know each other's URLs",
               lambda: len(office.admin.get("/api/v1/me")["nodes"]) == 3)
    page = office.page()
    with page.expect_response("**/api/v1/me/move") as response:
        office.sign_in(page, office.agents["Ana"], f"{office.agents['Ana']}-password")
    page.ticket = response.value.json()["ticket"]
    expect(page.locator(".belief")).to_have_text("Online")
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    return page


def expect_moved(page, office):
    expect(page).not_to_have_url(re.compile(f"^{office.url}/"), timeout=20_000)
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
