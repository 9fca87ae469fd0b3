"""Push notifications in the console: the Account card, the service worker and a device's end."""

import hashlib

import pytest
from accessibility import check_both_themes
from driver.waiting import wait_until
from EndToEnd.support.push_service import SETTINGS, PushService, decode
from playwright.sync_api import expect
from push_browser import PushBrowser

LOSE_FOCUS = "document.hasFocus = () => false; dispatchEvent(new Event('blur'))"
CHANGE_SUBSCRIPTION = """([endpoint, json]) => fire('pushsubscriptionchange', {
    oldSubscription: { endpoint }, newSubscription: { toJSON: () => json } })"""


@pytest.fixture
def service():
    with PushService() as service:
        yield service


@pytest.fixture
def office(new_office):
    office = new_office(**SETTINGS)
    office.add_agent("Ana", newPerMinute=0)
    office.admin.put(f"/api/v1/projects/{office.project}", {"pushNotifications": True})
    return office


def expect_registered(phone, subscription):
    """Waits until Ana's only device has this subscription, and returns the device."""
    wanted = [hashlib.sha256(subscription.endpoint.encode()).hexdigest()]
    wait_until("the device is registered",
               lambda: [each["endpointHash"] for each in phone.devices()] == wanted)
    return phone.devices()[0]


def test_a_push_shows_a_notification_that_opens_its_session(office, service):
    phone = PushBrowser(office, service, width=390, height=844)
    page, card, subscription = phone.page, phone.card, phone.subscriptions[0]
    expect(card.get_by_role("button", name="Turn on")).to_be_in_viewport()
    assert page.context.service_workers == []
    phone.turn_on()
    key = phone.api.get("/api/v1/me/push")["publicKey"]
    assert page.evaluate("localStorage['fake.key']") == decode(key).hex()
    card.get_by_role("button", name="Test Chrome on Linux").click()
    assert phone.deliver(subscription.wait(1)[0])["title"] == "Test notification"
    expect(card).to_contain_text("The push service accepted the last notification")
    check_both_themes(page, "push-devices")
    for unreadable in ("", "not JSON", "null"):
        assert phone.deliver(unreadable)["title"] == "Roundhouse"

    # The page's own notification has a push's tag, and leaves out the text as a push does.
    page.evaluate(LOSE_FOCUS)
    marta = office.customer_writes("Marta Kowalska", "Hello")
    session = office.session_of(marta)["id"]
    own = page.wait_for_function("() => shown[0]").json_value()
    assert "Marta" not in str(own) and "Hello" not in str(own)

    card.get_by_label("Show names and message text").check()
    expect(card).to_contain_text("With names and text")
    page.goto(f"{office.url}/healthz")
    wait_until("Ana is offline", lambda: office.admin.get(
        f"/api/v1/agents/{office.ids['Ana']}")["presence"] == "offline")
    office.customer_writes("Marta Kowalska", "<b>Still</b> there?", user=marta)
    shown = phone.deliver(subscription.wait(2)[1])
    assert (shown["title"], shown["body"], shown["tag"]) == (
        "New message: Marta Kowalska", "<b>Still</b> there?", own["tag"])

    # The tap leads through the sign-in page.
    page.context.clear_cookies()
    page.goto(office.url + phone.tap())
    phone.sign_in()
    heading = page.get_by_role("heading", name="Marta Kowalska", level=1)
    expect(heading).to_be_visible()

    # An open console is not loaded again.
    page.evaluate("window.isSamePage = true; location.hash = '#/completed'")
    expect(heading).to_be_hidden()
    assert phone.tap() == "focused"
    expect(heading).to_be_visible()
    assert page.url.endswith(f"/{session}") and page.evaluate("isSamePage")


def test_a_device_is_repaired_but_never_revived(office, service):
    office.add_agent("Ben")
    phone = PushBrowser(office, service)
    page, card, subscriptions = phone.page, phone.card, phone.subscriptions
    card.get_by_label("Show names and message text").check()
    phone.turn_on()

    # The browser replaces its subscription, first with an event and then without.
    phone.worker.evaluate(CHANGE_SUBSCRIPTION, [subscriptions[0].endpoint, subscriptions[4].json])
    assert expect_registered(phone, subscriptions[4])["showText"]
    page.evaluate("localStorage['fake.current'] = 4")
    with page.expect_response("**/me/push/devices"):
        page.reload()
    page.evaluate("localStorage.removeItem('fake.current')")
    page.reload()
    assert expect_registered(phone, subscriptions[1])["showText"]
    expect(card.locator(".pushdevice .pill")).to_be_visible()

    # The subscription was made for another server key.
    page.evaluate("""localStorage['push.device'] = JSON.stringify(
        { ...JSON.parse(localStorage['push.device']), publicKey: 'other' })""")
    page.reload()
    device = expect_registered(phone, subscriptions[2])
    expect(card.locator(".pushdevice .pill")).to_be_visible()

    phone.api.send("DELETE", f"/api/v1/me/push/devices/{device['id']}")
    phone.worker.evaluate(CHANGE_SUBSCRIPTION, [subscriptions[2].endpoint, subscriptions[4].json])
    page.reload()
    expect(page.get_by_text("Push notifications are off on this device")).to_be_visible()
    wait_until("the browser unsubscribes", lambda: not phone.subscription())
    assert phone.devices() == []

    # A second tab follows a change, and learns from a test that the service dropped the device.
    phone.turn_on()
    tab = page.context.new_page()
    tab.goto(page.url)
    expect(tab.locator(".pushdevice")).to_contain_text("Without names")
    card.get_by_label("Show names and message text").check()
    expect(tab.locator(".pushdevice")).to_contain_text("With names")
    phone.subscription().answer(410)
    tab.get_by_role("button", name="Test Chrome on Linux").click()
    expect(tab.get_by_text("Push notifications are off on this device")).to_be_visible()
    expect(card.get_by_role("button", name="Turn on")).to_be_visible()
    tab.close()

    # Ben must not get Ana's pushes after her cookie expired.
    phone.turn_on()
    page.context.clear_cookies()
    page.reload()
    phone.sign_in("Ben")
    wait_until("the browser unsubscribes", lambda: not phone.subscription())

    phone.turn_on()
    page.locator("button.who").click()
    page.get_by_role("button", name="Sign out").click()
    wait_until("the browser unsubscribes", lambda: not phone.subscription())
    assert office.api_of("Ben").get("/api/v1/me/push")["devices"] == []


def test_the_card_explains_why_push_cannot_be_turned_on(office, service):
    phone = PushBrowser(office, service)
    page, card = phone.page, phone.card
    for number in range(10):
        phone.api.post("/api/v1/me/push/devices", {
            **service.subscribe().json, "name": f"<i>Phone {number}"})
    card.get_by_role("button", name="Turn on").click()
    expect(page.locator("#alerts")).to_contain_text("at most 10 devices")
    card.get_by_role("button", name="Remove <i>Phone 3").click()
    expect(card.locator(".pushdevice")).to_have_count(9)
    phone.turn_on()
    card.get_by_role("button", name="Turn off").click()
    expect(card.locator(".pushdevice")).to_have_count(9)
    assert not phone.subscription()

    phone.turn_on()
    page.evaluate("localStorage['fake.permission'] = 'denied'")
    page.reload()
    expect(card).to_contain_text("Notifications are blocked")
    expect(card.locator(".pushcontrols")).to_be_hidden()
    assert len(phone.devices()) == 9

    # A tab in Safari on iOS.
    page.add_init_script("delete window.PushManager; navigator.standalone = false")
    page.reload()
    expect(card).to_contain_text("Add to Home Screen")

    for device in phone.devices():
        phone.api.send("DELETE", f"/api/v1/me/push/devices/{device['id']}")
    office.admin.put(f"/api/v1/projects/{office.project}", {"pushNotifications": False})
    with page.expect_response("**/me/push"):
        page.reload()
    expect(page.locator(".security-signins li").first).to_be_visible()
    expect(card).to_be_hidden()
