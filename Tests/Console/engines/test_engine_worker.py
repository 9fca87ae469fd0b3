"""The service worker in Firefox and WebKitGTK."""

import pytest
from driver.waiting import wait_until

NOTIFICATIONS = """async () => {
    const notes = await (await navigator.serviceWorker.getRegistration()).getNotifications();
    return notes.map(({ title, body, data }) => [title, body, data.hash]);
}"""


@pytest.fixture
def desk(desk):
    """Leaves no worker behind for the other tests, which share the browser."""
    yield desk
    desk.tab.evaluate("async () => (await navigator.serviceWorker.getRegistration())?.unregister()")


def test_the_console_starts_under_the_worker(desk):
    tab = desk.tab
    tab.evaluate("""async () => {
        await (await import(`${location.origin}/assets/state/serviceworker.js`)).startWorker();
    }""")
    # `ready` resolves while the worker is still activating, and in WebKit a page that begins to
    # load then can keep reporting that state.
    tab.wait("async () => (await navigator.serviceWorker.ready).active.state === 'activated'")
    tab.goto(f"{desk.office.url}/?again")
    desk.write_as("Marta Kowalska", "Hello")
    desk.open("Marta Kowalska")
    assert tab.evaluate("() => navigator.serviceWorker.controller.state") == "activated"


# WebKitGTK has no Push API.
@pytest.mark.xdist_group("firefox")
@pytest.mark.parametrize("engine", ["firefox"], indirect=True, scope="package")
def test_firefox_decrypts_and_shows_a_push_while_the_console_is_closed(desk):
    office, tab = desk.office, desk.tab
    office.admin.put(f"/api/v1/projects/{office.project}", {"pushNotifications": True})
    tab.evaluate("() => { location.hash = '#/admin/account/push'; }")
    tab.click(".pushcontrols input")
    tab.click(".pushcontrols button")
    tab.expect(".pushdevice .pill", ["This device"])

    tab.goto(f"{office.url}/assets/icon.svg")
    wait_until("Ana is offline", lambda: office.admin.get(
        f"/api/v1/agents/{office.ids['Ana']}")["presence"] == "offline")
    session = office.session_of(office.customer_writes("Marta Kowalska", "Zażółć 你好", desk.user))
    office.admin.post(f"/api/v1/sessions/{session['id']}/transfer", {
        "version": session["version"], "to": office.ids["Ana"], "confirm": True})
    shown = [["New session: Marta Kowalska", "Zażółć 你好", f"#/mine/{session['id']}"]]
    assert wait_until("a notification", lambda: tab.evaluate(NOTIFICATIONS)) == shown

    tab.goto(f"{office.url}/#/mine/{session['id']}")
    wait_until("reading the session closes it", lambda: tab.evaluate(NOTIFICATIONS) == [])
