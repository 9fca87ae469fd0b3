"""A Chromium page that is subscribed at the fake push service.

Headless Chromium has no push service or notification centre, so those two are replaced. The node's
pushes, the console and its service worker are real. Firefox runs the rest, in `engines`.
"""

import json

from driver.waiting import wait_until
from playwright.sync_api import expect

# Hands out the prepared subscriptions in turn. A test can set `fake.permission`.
PAGE = """(subscriptions) => {
    Object.defineProperty(Notification, 'permission',
        { get: () => localStorage['fake.permission'] ?? 'default' });
    Notification.requestPermission = async () => {
        if (navigator.userActivation.isActive) localStorage['fake.permission'] ??= 'granted';
        return Notification.permission;
    };
    async function current() {
        const json = subscriptions[localStorage['fake.current']];
        const unsubscribe = async () => localStorage.removeItem('fake.current');
        return json ? { endpoint: json.endpoint, toJSON: () => json, unsubscribe } : null;
    }
    PushManager.prototype.getSubscription = current;
    PushManager.prototype.subscribe = ({ applicationServerKey }) => {
        localStorage['fake.key'] = applicationServerKey.toHex();
        localStorage['fake.current'] = localStorage['fake.next'] ?? 0;
        localStorage['fake.next'] = Number(localStorage['fake.current']) + 1;
        return current();
    };
    window.shown = [];
    ServiceWorkerRegistration.prototype.showNotification = async (title, { body, tag }) => {
        shown.push({ title, body, tag });
    };
}"""
WORKER = """() => {
    self.shown = [];
    registration.showNotification = async (title, options) => shown.push({ title, ...options });
    clients.openWindow = async (url) => { self.opened = url; };
    WindowClient.prototype.focus = async () => { self.opened = 'focused'; };
    self.fire = (type, fields) => new Promise((waitUntil) => {
        dispatchEvent(Object.assign(new Event(type), fields, { waitUntil }));
    });
}"""


class PushBrowser:
    """Ana's Account page, with push still off."""

    def __init__(self, office, service, **options):
        self.office, self.api = office, office.api_of("Ana")
        self.subscriptions = [service.subscribe() for _ in range(6)]
        self.page = office.blank_page(**options)
        self.page.context.add_init_script(
            f"({PAGE})({json.dumps([each.json for each in self.subscriptions])})")
        self.page.goto(f"{office.url}/#/admin/account/push")
        self.card = self.page.locator("section", has=self.page.locator(".pushcontrols"))
        self.sign_in()

    def sign_in(self, name="Ana"):
        login = self.office.agents[name]
        self.office.sign_in(self.page, login, f"{login}-password")
        expect(self.page.locator(".belief")).to_have_attribute("data-seen", "receiving")

    def turn_on(self):
        self.card.locator(".pushcontrols button.primary").click()
        expect(self.card.locator(".pushdevice .pill")).to_be_visible()
        [self.worker] = self.page.context.service_workers
        self.worker.evaluate(WORKER)

    def devices(self):
        return self.api.get("/api/v1/me/push")["devices"]

    def subscription(self):
        """The browser's present subscription, or None."""
        number = self.page.evaluate("localStorage['fake.current']")
        return number and self.subscriptions[int(number)]

    def deliver(self, data):
        """Gives the worker a decrypted push, and returns the notification that it shows."""
        self.worker.evaluate("shown.length = 0")
        session, found = self.page.context.new_cdp_session(self.page), []
        session.on("ServiceWorker.workerRegistrationUpdated",
                   lambda event: found.extend(event["registrations"]))
        session.send("ServiceWorker.enable")
        wait_until("the worker is listed", lambda: self.page.evaluate("true") and found)
        session.send("ServiceWorker.deliverPushMessage", {
            "origin": self.office.url, "registrationId": found[0]["registrationId"],
            "data": data if isinstance(data, str) else json.dumps(data)})
        session.detach()
        return wait_until("a notification", lambda: self.worker.evaluate("shown[0]"))

    def tap(self):
        """Taps the last notification. Returns "focused", or the URL of the window that opens."""
        return self.worker.evaluate("""async () => {
            await fire('notificationclick', { notification: { ...shown[0], close() {} } });
            return opened;
        }""")
