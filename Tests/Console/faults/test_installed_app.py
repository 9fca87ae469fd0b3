"""The console as an installed app: its manifest, an upgrade, outages and a phone's screen."""

import http.server
import json
import struct
import threading

import pytest
from accessibility import violations
from driver.api import request
from outages import console, until
from playwright.sync_api import expect
from steps import send

# What iOS sets in an installed app. Headless Chromium cannot install one.
INSTALLED = "navigator.standalone = true"
HAS_WORKER = "() => navigator.serviceWorker.controller !== null"
UPDATE_WORKER = """async () => {
    navigator.serviceWorker.oncontrollerchange = () => { window.hasNewWorker = true; };
    await (await navigator.serviceWorker.ready).update();
}"""

# The page answers late, as a busy one does, when the worker asks it which node it uses.
OPEN_ACCOUNT_AND_STALL = """() => {
    const { postMessage } = MessagePort.prototype;
    let stall = null;
    MessagePort.prototype.postMessage = function (...values) {
        stall ??= new Promise((done) => { setTimeout(done, 1500); });
        stall.then(() => postMessage.apply(this, values));
    };
    location.hash = '#/admin/account';
}"""


class Proxy(http.server.BaseHTTPRequestHandler):
    """A load balancer whose node can be down, or can have a newer version of every script."""

    def do_GET(self):
        version, known = self.server.version, self.headers["If-None-Match"]
        if version is None:
            return self.send_error(502)
        if self.path == "/assets/worker.js":
            version = self.server.worker_version
        response = request(self.server.node, "GET", self.path)
        etag, body = f'"{version}"', response.body
        if self.path.endswith(".js"):
            body += f"\n(globalThis.versions ??= new Set()).add({version});".encode()
        self.send_response(304 if known == etag and response.status == 200 else response.status)
        for name, value in response.headers.items():
            if name not in ("ETag", "Content-Length", "Connection", "Date"):
                self.send_header(name, value)
        self.send_header("ETag", etag)
        self.end_headers()
        if known != etag:
            self.wfile.write(body)

    def log_message(self, *arguments):
        pass


@pytest.fixture
def proxy(office):
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy, False) as server:
        server.node, server.version, server.request_queue_size = office.url, 1, 64
        server.worker_version = 1
        server.server_bind()
        server.server_activate()
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.shutdown()


def test_the_app_waits_for_its_node_and_starts_the_upgraded_version(office, proxy):
    page = office.blank_page()
    page.add_init_script(INSTALLED)
    url = f"http://127.0.0.1:{proxy.server_port}/#/mine/7"
    page.goto(url)
    page.wait_for_function(HAS_WORKER)
    page.reload()
    expect(page.locator("#login")).to_be_visible()
    assert page.evaluate("[...versions]") == [1]

    proxy.version = None
    page.reload()
    expect(page.get_by_role("heading")).to_have_text("Roundhouse is unreachable")
    assert violations(page) == []
    proxy.version = 2
    expect(page.locator("#login")).to_be_visible()
    assert (page.url, page.evaluate("[...versions]")) == (url, [2])
    assert page.evaluate("caches.keys()") == []

    # A new worker takes over without waiting for the page to close. It comes once the page is idle,
    # because under a debugger such as Playwright, Chromium can hang while it replaces a busy one.
    page.wait_for_load_state("networkidle")
    proxy.worker_version = 2
    page.evaluate(UPDATE_WORKER)
    page.wait_for_function("() => window.hasNewWorker")

    manifest = page.context.new_cdp_session(page).send("Page.getAppManifest")
    assert manifest["errors"] == []
    assert manifest["manifest"]["display"] == "kStandalone"
    assert manifest["manifest"]["startUrl"] == manifest["manifest"]["scope"] == url.split("#")[0]
    icons = json.loads(manifest["data"])["icons"]
    assert {"192x192", "512x512"} <= {icon["sizes"] for icon in icons}
    for icon in icons:
        width, height = struct.unpack(">II", request(office.url, "GET", icon["src"]).body[16:24])
        assert icon["sizes"] == f"{width}x{height}"


def test_the_app_fits_a_phone_and_stays_on_its_origin_when_its_node_dies(new_office):
    office = new_office(3)
    page = console(office, prepare=lambda page: page.add_init_script(INSTALLED))
    page.set_viewport_size({"width": 390, "height": 844})
    browser = page.context.new_cdp_session(page)
    browser.send("Emulation.setSafeAreaInsetsOverride", {"insets": {"top": 47, "bottom": 34}})
    page.wait_for_function(HAS_WORKER)
    # A forced reload bypasses the worker, which must take the page over again.
    with page.expect_response("**/api/v1/me/move"), page.expect_event("load"):
        browser.send("Page.reload", {"ignoreCache": True})
    page.wait_for_function(HAS_WORKER)
    composer = page.locator(".composer").bounding_box()
    assert page.locator("button.who").bounding_box()["y"] >= 47
    assert composer["y"] + composer["height"] <= 844 - 34

    office.cluster[1].kill()
    expect(page.locator(".notice")).to_contain_text("Connected through another node")
    expect(page.locator(".banner")).to_be_hidden()
    send(page, "Still here")
    page.get_by_role("button", name="Send", exact=True).click()
    until(page, "the reply arrives", lambda: any(
        each.get("text") == "Still here" for _, user in office.chats for each in office.chat(user)))
    # This page's modules are not loaded yet.
    page.evaluate(OPEN_ACCOUNT_AND_STALL)
    expect(page.get_by_role("heading", name="Account", level=1)).to_be_visible()
    assert page.url.startswith(office.url)

    page.evaluate("localStorage.language = 'zh'")
    page.reload()
    expect(page.get_by_role("heading")).to_have_text("无法连接 Roundhouse")
