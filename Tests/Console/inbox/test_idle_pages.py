"""Idle agents and customers who wait too long, as agents and managers see them."""

from accessibility import violations
from office import Office
from playwright.sync_api import Page, expect
from presence import stay_online
from steps import open_session

MARTA = "Marta Kowalska"


def unattended_desk(office: Office) -> Page:
    """Ana's console, in which Marta waits and nobody has touched anything. Wei is online."""
    office.add_agent("Ana")
    office.add_agent("Wei")
    office.admin.put(f"/api/v1/projects/{office.project}", {"goneSeconds": 60})
    page = office.desk_of("Ana")
    office.customer_writes(MARTA, "Hello?")
    stay_online(office, "Wei")
    expect(page.locator(".session")).to_contain_text(MARTA)
    return page


def test_an_inactive_agent_is_warned_and_keeps_the_customer_by_moving_the_mouse(
        office: Office) -> None:
    page = unattended_desk(office)
    office.cluster.advance(40)
    expect(page.locator(".toast", has_text="Still there?")).to_contain_text(MARTA)
    expect(page.locator(".session")).to_contain_text("Will be reassigned at")
    page.mouse.move(700, 400)
    expect(page.locator(".session")).not_to_contain_text("Will be reassigned at")
    office.cluster.advance(25)
    assert office.admin.sessions("all")[0]["owner"]["name"] == "Ana"


def test_an_idle_agent_loses_the_customer_and_returns_only_with_real_input(office: Office) -> None:
    page = unattended_desk(office)
    office.cluster.advance(70)
    expect(page.locator(".statusbutton")).to_have_text(
        "IdleClick, tap or type to get sessions again")
    expect(page.locator(".notice.lasting")).to_contain_text("you did not use the console")
    page.dispatch_event("body", "keydown")
    assert violations(page) == []

    manager = office.desk_of_admin(at="#/admin/board")
    expect(manager.locator(".boardteam li", has_text="Ana").locator(".pill")).to_have_text("Idle")
    manager.evaluate("location.hash = '#/admin/agents'")
    expect(manager.locator("tbody tr", has_text="Ana").locator(".pill")).to_have_text("Idle")
    manager.evaluate("location.hash = '#/all'")
    open_session(manager, MARTA)
    expect(manager.locator(".log")).to_contain_text(
        "Reassigned to Wei because Ana did not use the console")
    page.keyboard.press("Shift")
    expect(page.locator(".belief")).to_have_text("Online")


def test_the_history_names_who_got_an_unassigned_session(office: Office) -> None:
    unattended_desk(office)
    [session] = office.admin.sessions("all")
    office.api_of("Ana").act(session, "give-back")
    manager = office.desk_of_admin(at=f"#/all/{session['id']}")
    expect(manager.locator(".log")).to_contain_text("Reassigned to Wei after Ana unassigned it")


def test_a_customer_who_waits_an_hour_in_the_queue_is_in_the_managers_list(office: Office) -> None:
    office.add_agent("Ana")
    office.admin.put(f"/api/v1/projects/{office.project}", {"claimOnly": True})
    stay_online(office, "Ana")
    office.customer_writes(MARTA, "Hello?")
    office.cluster.advance(3610)
    manager = office.desk_of_admin(at="#/alerted")
    expect(manager.locator(".session .tags > *")).to_have_text(["No reply", "Unassigned"])
    open_session(manager, MARTA)
    expect(manager.locator(".log")).to_contain_text("has waited too long in the queue")
