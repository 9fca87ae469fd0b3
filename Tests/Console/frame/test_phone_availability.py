"""An agent becomes available on their phone, and opens the sessions that arrive there."""

from accessibility import violations
from driver.waiting import wait_until
from playwright.sync_api import expect
from push_service import SETTINGS, PushService

HIDE = """hidden => {
    Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
}"""


def test_an_agent_takes_sessions_with_the_console_closed(new_office):
    office = new_office(**SETTINGS)
    ana = office.add_agent("Ana")
    project = f"/api/v1/projects/{office.project}"
    manager = office.desk_of_admin(at=f"#/admin/projects/{office.project}/routing")
    longest = manager.get_by_role("textbox", name="Longest availability on a phone")
    manager.get_by_label("Push notifications").check()
    manager.locator("select:has(option[value=off]:text('Not allowed'))").select_option("hours")
    longest.fill("2")
    manager.get_by_role("button", name="Save").click()
    wait_until("saved", lambda: office.admin.get(project)["phoneAvailabilitySeconds"] == 7200)

    page = office.desk_of("Ana", width=390, height=800)
    section = page.locator(".phonesection")
    page.locator(".statusbutton").click()
    expect(section.get_by_role("link")).to_have_attribute("href", "#/admin/account/push")
    page.keyboard.press("Escape")
    with PushService() as service:
        subscription = service.subscribe()
        office.api_of("Ana").post("/api/v1/me/push/devices", subscription.json)
        page.locator(".statusbutton").click()
        expect(section.get_by_role("button")).to_have_text(["For 30 min", "For 1 h", "For 2 h"])
        section.get_by_role("button", name="For 1 h").click()
        expect(section).to_contain_text("On until")
        assert violations(page) == []

        page.goto("about:blank")
        wait_until("Ana's console is closed", lambda: office.admin.get(
            f"/api/v1/agents/{ana}")["presence"] == "offline")
        manager.goto(f"{office.url}/#/admin/board")
        expect(manager.locator("main")).to_contain_text("On phone")
        expect(manager.locator("main")).to_contain_text("Available on their phone until")
        opened, other = (office.customer_writes(name, "Hello") for name in ("Olga", "Umar"))
        session = office.session_of(opened)["id"]
        subscription.wait(1)

        page.goto(f"{office.url}/#/mine")
        expect(page.get_by_text("Not opened; moves on at")).to_have_count(2)
        # A tapped notification can select the session before the page becomes visible.
        page.evaluate(HIDE, True)
        page.goto(f"{office.url}/#/mine/{session}")
        expect(page.locator(".message.theirs")).to_be_visible()
        assert office.session_of(opened)["isUnopened"]
        with page.expect_request("**/opened", timeout=5000):
            page.evaluate(HIDE, False)
        wait_until("opened", lambda: "isUnopened" not in office.session_of(opened))
        assert office.session_of(other)["isUnopened"]
        manager.goto(f"{office.url}/#/all/{session}")
        expect(manager.locator(".why-card summary")).to_contain_text("On phone")

        page.goto(f"{office.url}/#/mine")
        page.locator(".statusbutton").click()
        section.get_by_role("button", name="Stop").click()
        expect(section).not_to_contain_text("On until")
        assert "phoneUntil" not in office.admin.get(f"/api/v1/agents/{ana}")

        office.admin.put(project, {"phoneOpenSeconds": 1})
        page.goto(f"{office.url}/#/mine/{office.session_of(other)['id']}")
        wait_until("opened", lambda: "isUnopened" not in office.session_of(other))
        page.goto("about:blank")
        wait_until("Ana's console is closed", lambda: office.admin.get(
            f"/api/v1/agents/{ana}")["presence"] == "offline")
        office.api_of("Ana").put("/api/v1/me/phone-availability", {"seconds": 3600})
        missed, _ = (office.customer_writes(name, "Hello") for name in ("Vera", "Yuki"))
        office.cluster.advance(1)
        wait_until("two misses", lambda: "phoneUntil" not in office.admin.get(
            f"/api/v1/agents/{ana}"))
        page.goto(f"{office.url}/#/waiting/{office.session_of(missed)['id']}")
        expect(page.locator(".log")).to_contain_text("because you did not open it in time")
        expect(page.locator("#alerts")).to_contain_text("no longer available on your phone")
        page.reload()
        expect(section).to_contain_text("did not open two sessions")
        expect(page.locator("#alerts")).to_be_empty()


def test_an_open_console_warns_of_an_end_that_the_agent_did_not_choose(new_office):
    office = new_office(**SETTINGS)
    office.add_agent("Ana")
    project = f"/api/v1/projects/{office.project}"
    office.admin.put(project, {"pushNotifications": True, "phoneAvailabilitySeconds": 3600})
    with PushService() as service:
        office.api_of("Ana").post("/api/v1/me/push/devices", service.subscribe().json)
        page = office.desk_of("Ana")
        section, alerts = page.locator(".phonesection"), page.locator("#alerts")
        page.locator(".statusbutton").click()

        def turn_on():
            section.get_by_role("button", name="For 1 h").click()
            expect(section).to_contain_text("On until")

        turn_on()
        section.get_by_role("button", name="Stop").click()
        expect(section).not_to_contain_text("On until")
        expect(alerts).to_be_empty()
        turn_on()
        office.api_of("Ana").put("/api/v1/me/phone-availability", {"seconds": 1})
        office.cluster.advance(1)
        expect(alerts).to_contain_text("The period has ended.")
        turn_on()
        office.admin.put(project, {"phoneAvailabilitySeconds": 0})
        expect(alerts).to_contain_text("None of your projects allows it any more.")


def test_only_what_the_page_did_not_receive_is_pushed_when_it_is_hidden(new_office):
    office = new_office(**SETTINGS)
    office.add_agent("Ana")
    office.admin.put(f"/api/v1/projects/{office.project}", {
        "pushNotifications": True, "phoneAvailabilitySeconds": 3600})
    with PushService() as service:
        phone, ana, link = service.subscribe(), office.api_of("Ana"), {"receives": True}
        ana.post("/api/v1/me/push/devices", phone.json)
        ana.put("/api/v1/me/phone-availability", {"seconds": 3600})

        def relay(socket):
            socket.connect_to_server().on_message(
                lambda message: link["receives"] and socket.send(message))

        page = office.desk_of(
            "Ana", prepare=lambda page: page.route_web_socket("**/api/v1/live*", relay))
        seen = office.customer_writes("Olga", "Hello")
        expect(page.locator("main").get_by_text("Olga")).to_be_visible()
        link["receives"] = False
        unseen = office.customer_writes("Umar", "Hello")
        assert "isUnopened" not in office.session_of(unseen)
        page.evaluate(HIDE, True)
        # Playwright relays messages only while it is being called.
        wait_until("a push", lambda: page.title() and phone.payloads)
        assert [each["sessionId"] for each in phone.payloads] == [office.session_of(unseen)["id"]]
        assert office.session_of(unseen)["openDueAt"]
        assert "isUnopened" not in office.session_of(seen)
