"""An erasure reaches a console that can no longer see the session."""

import pytest
from connected_chats import client_group, new_person
from driver.waiting import wait_until
from office import Office
from outages import wired
from playwright.sync_api import Page, expect
from steps import open_session, read_session

WARN = """async (id) => (await import('/assets/lib/notice.js'))
    .warn('Marta Kowalska: reply not sent', '', id)"""
STORED = "JSON.stringify(localStorage)"


def transfer_away(office: Office, page: Page, session: str) -> None:
    path, agent = f"/api/v1/sessions/{session}", office.add_agent("Wei")
    office.admin.post(f"{path}/transfer", {
        "version": office.admin.get(path)["version"], "to": agent, "confirm": True})
    expect(page.get_by_text("This session is not available")).to_be_visible()


def work_on_session(office: Office, page: Page) -> tuple[int, str]:
    """Leaves a message, a draft and a warning in the page. Returns the customer and the session."""
    user = office.customer_writes("Marta Kowalska", "I am Ms Kowalska")
    open_session(page, "Marta Kowalska")
    page.get_by_role("textbox", name="Reply", exact=True).fill("Dear Ms Kowalska")
    wait_until("the draft is stored", lambda: "Kowalska" in page.evaluate(STORED))
    session: str = office.session_of(user)["id"]
    page.evaluate(WARN, session)
    return user, session


@pytest.mark.parametrize("is_connected", [True, False])
def test_nothing_of_a_transferred_session_stays(office: Office, is_connected: bool) -> None:
    office.add_agent("Ana")
    wire = wired(office, "Ana")
    page = wire.page
    user, session = work_on_session(office, page)
    page.get_by_role("button", name="Block", exact=True).click()
    transfer_away(office, page, session)
    for part in (".log", ".notice", "dialog"):
        expect(page.locator(part, has_text="Kowalska")).to_have_count(1)
    if not is_connected:
        wire.cut()
    office.admin.send("DELETE", f"/api/v1/projects/{office.project}/customers/{user}")
    if not is_connected:
        # After a change of permissions, the node replays nothing.
        office.members[0]["permissions"] = ["reply"]
        office.admin.put(f"/api/v1/projects/{office.project}/members", office.members)
        wire.mend()
    expect(page.locator("body")).not_to_contain_text("Kowalska")
    wait_until("the draft is deleted", lambda: "Kowalska" not in page.evaluate(STORED))


def test_a_warning_goes_in_a_console_that_never_saw_the_session(office: Office) -> None:
    office.add_agent("Wei")
    office.desk_of("Wei")
    user = office.customer_writes("Marta Kowalska", "Hello")
    wait_until("Wei has the session", lambda: office.session_of(user)["owner"])
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    page.evaluate(WARN, office.session_of(user)["id"])
    expect(page.locator("body")).to_contain_text("Kowalska")
    office.admin.send("DELETE", f"/api/v1/projects/{office.project}/customers/{user}")
    expect(page.locator("body")).not_to_contain_text("Kowalska")


def test_leaving_the_project_removes_messages_and_warnings(office: Office) -> None:
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    work_on_session(office, page)
    office.admin.put(f"/api/v1/projects/{office.project}/members", [])
    expect(page.locator(":is(.log, .notice)", has_text="Kowalska")).to_have_count(0)


def test_a_hidden_group_keeps_no_messages_of_its_members(office: Office) -> None:
    group = client_group(office, "Northwind")
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    group.write(new_person(office), "My card number is 4111.")
    read_session(page, "Northwind")
    expect(page.locator(".log")).to_contain_text("4111")
    transfer_away(office, page, group.session()["id"])
    expect(page.locator(".log")).not_to_contain_text("4111")
