"""Opens every page on the demo's data, in both colour schemes, widths and languages.

With SCREENSHOTS=<folder>, it also saves a picture of each page.
"""

import contextlib
import json
import os
import pathlib
import re

import pytest
from accessibility import COLOUR_RULES, violations
from driver import history
from driver.api import Api, request
from driver.seeding import SECRET, TOKEN, wait_receiving
from driver.standin import StandIn
from driver.waiting import free_ports, wait_until
from driver.websocket import LiveFeed
from office import Office
from playwright.sync_api import expect

ADMIN = pathlib.Path(__file__).resolve().parents[2] / "Sources/Console/Assets/admin"
PARTS = re.findall(r"^    (\w+): \{$", (ADMIN / "pages.js").read_text(), re.MULTILINE)
PROJECT_TABS = ["general", "routing", "team", "pools", "hours", "automation", "messages",
                "customers", "moderation", "telegram", "bot", "webhooks", "privacy", "checkup",
                "ratings", "outcomes", "conversions", "translation", "features", "menu",
                "menu/report", "chats"]
CHATS = [
    ("Daniel Osei", ["Which child seat fits the Trail 3?"], "/shop"),
    ("Elif Demir", ["The gear lever is stuck again.", "Can I bring the bike in today?"], None),
    ("Yuki Tanaka", ["Is order 20388 ready for pickup?"], "/card"),
    ("Marta Kowalska", ["Hi! My rear brake has squealed since Tuesday's service.",
                        "It is the blue city bike, order 20417."],
     "/spring?utm_source=newsletter&utm_campaign=spring-sale")]
REPLIES = ["Sorry about that! It sounds like glazed pads. We fix those free of charge.",
           "Would 16:30 today suit you?"]
ALLOW_NOTIFICATIONS = "Object.defineProperty(Notification, 'permission', { value: 'granted' })"
# The page itself and its scrolling area must fit the window. Tables scroll in their own boxes.
OVERFLOW = """() => [document.documentElement, ...document.querySelectorAll('.content')]
    .some((node) => node.scrollWidth > node.clientWidth + 1)"""
# Within two frames, the page has handled a new address and the responses that have arrived.
IS_DRAWN = """async () => {
    const { t } = await import('/assets/lib/i18n.js');
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    return Boolean(document.querySelector('main h1'))
        && !document.querySelector('[aria-busy="true"]')
        && !document.querySelector('main').innerText.includes(t('common.loading'));
}"""
WIDE, NARROW = 1440, 390
each_window = pytest.mark.parametrize(("width", "locale"), [(WIDE, "en-GB"), (NARROW, "zh-CN")])


@pytest.fixture
def standin(tmp_path):
    """A separate fake Bot API, because other tests use the demo's bot token too."""
    with StandIn(*free_ports(1), tmp_path / "standin.log") as standin:
        yield standin


def chat(office, name, texts, link=None):
    """A new customer writes through the fake Bot API. Returns the customer's ID."""
    user, (first, last) = next(office.numbers), name.split()
    request(office.standin.url, "PUT", f"/standin/customers/{user}", body=json.dumps({
        "first_name": first, "last_name": last, "username": name.lower().replace(" ", "_"),
        "language_code": "en"}).encode())
    if link:
        target = request(office.url, "GET", link, {"User-Agent": "Mozilla/5.0 Firefox/133.0"})
        texts = [f"/start {target.headers['Location'].partition('start=')[2]}", *texts]
    for text in texts:
        office.standin.customer_writes(history.BOT, user, text)
    return user


def session_saying(office, text):
    """Waits until a session's last message is this text, and returns the session's ID."""
    return wait_until(text, lambda: next((
        each["id"] for each in office.admin.get("/api/v1/sessions", list="all")["items"]
        if each["lastMessage"]["text"] == text), None))


def start_shift(office, seeded, page, feeds):
    """Fills three agents to capacity. Returns a session of the first, and a waiting one."""
    you, *colleagues = seeded.agents[:3]
    office.admin.put(f"/api/v1/agents/{you['id']}", {"isAdmin": True, "openLimit": len(CHATS)})
    # The leader registers the new secret too, and Telegram allows one such call per second.
    wait_until("the webhook is set", lambda: office.standin.post(f"/bot{TOKEN}/setWebhook", {
        "url": office.url + seeded.webhook_path, "secret_token": SECRET}))
    office.sign_in(page, you["login"], you["password"])
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    for name, texts, link in CHATS:
        user = chat(office, name, texts, link)
        own = session_saying(office, texts[-1])
    for text in REPLIES:
        assert page.request.post(
            f"{office.url}/api/v1/sessions/{own}/reply", data={"text": text},
            headers={"Origin": office.url}).ok
    office.standin.customer_writes(history.BOT, user, "16:30 is perfect. Can I wait there?")
    for agent, name in zip(colleagues, ["Ines Duarte", "Tom Okafor"], strict=True):
        office.admin.put(f"/api/v1/agents/{agent['id']}", {"openLimit": 1})
        api = Api(office.url, seen=office.admin.seen)
        api.sign_in(agent["login"], agent["password"])
        feeds.enter_context(contextlib.closing(LiveFeed(api)))
        wait_receiving(seeded, [office.url], [agent["login"]])
        text = f"Hello, this is {name}."
        chat(office, name, [text])
        session_saying(office, text)
    chat(office, "Noor Haddad", ["Do you ship to Amman?"], "/social")
    return own, session_saying(office, "Do you ship to Amman?")


class Tour:
    """A browser at the demo's sign-in page. `faults` has what `check` and `visit` have found."""

    def __init__(self, office, seeded, width, locale):
        self.office, self.seeded, self.width = office, seeded, width
        self.faults, self.feeds = [], contextlib.ExitStack()
        self._schemes = ["light", "dark"]
        self._pending, self._sent = set(), 0
        self.page = page = office.blank_page(width=width, locale=locale)
        if width == WIDE:
            # Headless Chromium always denies notifications, and the narrow run covers that warning.
            page.add_init_script(ALLOW_NOTIFICATIONS)
        page.on("request", self._note_request)
        for event in ("requestfinished", "requestfailed"):
            page.on(event, lambda request: self._pending.discard(request))
        page.goto(office.url)

    def _note_request(self, request):
        self._pending.add(request)
        self._sent += 1

    def _is_loaded(self):
        before = self._sent, bool(self._pending)
        return self.page.evaluate(IS_DRAWN) and before == (self._sent, False)

    def sign_in(self):
        """Returns a session of the agent, and a waiting one."""
        return start_shift(self.office, self.seeded, self.page, self.feeds)

    def visit(self, *addresses):
        for address in addresses:
            self.page.goto(f"{self.office.url}/#/{address}")
            self.check(address)

    def check(self, name):
        page = self.page
        wait_until(f"{name} has loaded", self._is_loaded, 30)
        if page.locator(".trouble").count() or page.evaluate(OVERFLOW):
            self.faults.append(f"{name} shows an error or is too wide")
        for scheme, rules in zip(self._schemes, (None, COLOUR_RULES), strict=True):
            page.emulate_media(color_scheme=scheme)
            self.faults.extend(f"{name}, {scheme}: {found}" for found in violations(page, rules))
            if folder := os.environ.get("SCREENSHOTS"):
                page.screenshot(path=f"{folder}/{self.width}-{scheme}-{name.replace('/', '-')}.png")
        # The next page starts in the scheme that this one ends in.
        self._schemes.reverse()


@pytest.fixture
def new_tour(new_cluster, standin, chromium, width, locale):
    """Starts the demo on a number of nodes, and returns a `Tour` of it."""
    with contextlib.ExitStack() as cleanup:
        def make(nodes=1):
            cluster = new_cluster(nodes)
            standin.post("/standin/bots", {"token": TOKEN, "username": history.BOT})
            seeded = history.start_with_history(cluster)
            office = Office(cluster, standin, chromium, 0, project=seeded.project)
            cleanup.callback(office.close)
            tour = Tour(office, seeded, width, locale)
            cleanup.enter_context(tour.feeds)
            return tour

        yield make


@each_window
def test_the_inbox_and_every_admin_page_load_fit_and_are_accessible(new_tour, width):
    tour = new_tour(3 if width == WIDE else 1)
    expect(tour.page.locator("#login")).to_be_visible()
    tour.check("sign-in")
    own, waiting = tour.sign_in()
    tour.visit("mine", f"mine/{own}", f"waiting/{waiting}", "completed", "all", "alerted",
               *(f"admin/{part}" for part in PARTS), "admin/links/compare",
               "admin/links/spend")
    assert tour.faults == [], "\n".join(tour.faults)


@each_window
def test_the_pages_of_a_project_broadcast_and_link_load_fit_and_are_accessible(new_tour):
    tour = new_tour()
    tour.sign_in()
    project, link = tour.seeded.project, tour.seeded.links[0]["id"]
    [broadcast] = tour.seeded.admin.get(f"/api/v1/projects/{project}/broadcasts")["items"]
    tour.visit(
        *(f"admin/projects/{project}/{tab}" for tab in PROJECT_TABS),
        *(f"admin/setup/{project}/{step}" for step in ("connect", "team", "mode", "test")),
        "admin/broadcasts/new", f"admin/broadcasts/{broadcast['id']}",
        *(f"admin/links/{link}/{tab}"
          for tab in ("report", "settings", "qr", "telegram", "clicks")))
    tour.page.goto(f"{tour.office.url}/#/admin/projects/{project}/menu")
    tour.page.locator(".mn-templates button").first.click()
    tour.page.locator(".mn-toolbar .primary").click()
    tour.page.locator("dialog .primary").click()
    expect(tour.page.locator(".mn-status .good")).to_be_visible()
    tour.page.reload()
    tour.check("menu-editor")
    tour.page.goto(f"{tour.office.url}/#/admin/projects/{project}/hours")
    tour.page.locator("main").get_by_role("checkbox").check()
    tour.check("hours-grid")
    tour.page.keyboard.press("Control+k")
    expect(tour.page.get_by_role("dialog")).to_be_visible()
    tour.check("finder")
    assert tour.faults == [], "\n".join(tour.faults)
