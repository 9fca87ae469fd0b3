"""Dedicated agents in the customer's panel, the list, imports and reports, and when one leaves."""

import pytest
from accessibility import violations
from chart_steps import chart
from driver.waiting import wait_until
from office import Office
from playwright.sync_api import expect
from steps import open_session, send

MARTA, TOM = "Marta Kowalska", "Tom Okafor"


@pytest.fixture
def project(office: Office) -> str:
    """The API path of a project with dedicated agents, and with Ana and Wei as its members."""
    path = f"/api/v1/projects/{office.project}"
    office.admin.put(path, {"dedicatedAgents": True})
    office.add_agent("Ana")
    office.add_agent("Wei")
    return path


def customer_of(office: Office, project: str, name: str, agent: str) -> int:
    user = office.customer_writes(name, "Hello")
    office.admin.patch(
        f"{project}/customers/{user}/profile", {"dedicatedAgent": office.ids[agent]})
    wait_until("the list has the agent", lambda: any(
        each["name"] == name and each["dedicatedAgent"]
        for each in office.admin.get(f"{project}/customers")["items"]))
    return user


def wait_for_agent(office: Office, project: str, user: int, name: str | None) -> None:
    def stored() -> str | None:
        agent = office.admin.get(f"{project}/customers/{user}/profile")["dedicatedAgent"]
        return agent and agent["name"]
    wait_until(f"the dedicated agent is {name}", lambda: stored() == name)


def test_the_panel_shows_the_agent_and_only_a_manager_changes_it(
        office: Office, project: str) -> None:
    ana = office.desk_of("Ana")
    user = office.customer_writes(MARTA, "Hello")
    open_session(ana, MARTA)
    shown = ana.get_by_label("Dedicated agent", exact=True)
    expect(shown).to_be_disabled()
    expect(shown).to_have_value("")
    send(ana, "Welcome")
    expect(shown).to_have_value(office.ids["Ana"])

    page = office.desk_of_admin(at=f"#/all/{office.session_of(user)['id']}")
    control = page.get_by_label("Dedicated agent", exact=True)
    control.select_option("Wei")
    expect(shown).to_have_value(office.ids["Wei"])
    assert violations(page) == []
    control.select_option("Nobody")
    wait_for_agent(office, project, user, None)


def test_the_list_filters_by_agent_and_hands_customers_over(office: Office, project: str) -> None:
    marta = customer_of(office, project, MARTA, "Ana")
    tom = customer_of(office, project, TOM, "Wei")
    page = office.desk_of_admin(at="#/admin/customers")
    dialog = page.get_by_role("dialog")
    expect(page.get_by_role("row", name=MARTA)).to_contain_text("Ana")
    page.locator(".customers-add").click()
    page.get_by_role("button", name="Dedicated agent", exact=True).click()
    page.get_by_label("Dedicated agent: value").select_option("Ana")
    expect(page.locator(".customers-person a")).to_have_text([MARTA])
    page.reload()
    expect(page.locator(".customers-person a")).to_have_text([MARTA])

    page.get_by_role("button", name="Change these customers").click()
    dialog.get_by_label("Action").select_option("Set dedicated agent")
    dialog.get_by_label("Agent", exact=True).select_option("Wei")
    assert violations(page) == []
    dialog.get_by_role("button", name="Apply to 1 customer").click()
    expect(page.locator(".customers-action")).to_contain_text("Done")
    wait_for_agent(office, project, marta, "Wei")

    page.get_by_label("Dedicated agent: value").select_option("Wei")
    expect(page.locator(".customers-person a")).to_have_count(2)
    page.get_by_role("button", name="Change these customers").click()
    dialog.get_by_label("Action").select_option("Clear dedicated agent")
    dialog.get_by_role("button", name="Apply to 2 customers").click()
    wait_for_agent(office, project, tom, None)


def test_the_customers_of_leaving_agents_are_handed_over_or_released(
        office: Office, project: str) -> None:
    office.add_agent("Noor")
    marta = customer_of(office, project, MARTA, "Ana")
    tom = customer_of(office, project, TOM, "Noor")
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/team")
    for name in ("Ana", "Noor"):
        page.get_by_role("button", name=f"Remove {name}").click()
    page.get_by_label("Hand their customers to").select_option("Wei")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    for user in (marta, tom):
        wait_for_agent(office, project, user, "Wei")
    wait_until("the action has ended", lambda: office.admin.get(
        f"{project}/customer-actions")["items"][0]["state"] == "done")

    page.goto(f"{office.url}/#/admin/agents")
    page.get_by_role("button", name="More actions for Wei").click()
    page.get_by_role("button", name="Archive", exact=True).click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Hand their customers in").select_option("Nobody: release them")
    dialog.get_by_role("button", name="Archive").click()
    wait_for_agent(office, project, marta, None)


def test_an_import_sets_agents_and_rejects_unknown_ones(office: Office, project: str) -> None:
    page = office.desk_of_admin(at=f"#/admin/customers/import?project={office.project}")
    content = b"User ID,Rep\n584123456,Ana\n612009871,Nobody we know\n"
    page.locator("main [type=file]").set_input_files(
        {"name": "customers.csv", "mimeType": "text/csv", "buffer": content})
    page.get_by_label("Import Rep as").select_option(label="Dedicated agent")
    expect(page.locator(".import-rejected")).to_contain_text("not a member who can reply")
    page.get_by_label("Which column marks an opt-out?").select_option(
        label="None: nobody has opted out")
    page.get_by_role("button", name="Import 1 customer").click()
    expect(page.get_by_role("heading", name="Import finished")).to_be_visible()
    wait_for_agent(office, project, 584123456, "Ana")


def test_revenue_can_be_credited_to_the_dedicated_agent(office: Office, project: str) -> None:
    office.admin.put(
        f"{project}/outcome-types", {"types": [{"key": "sale", "name": "Order", "kind": "sale"}]})
    user = customer_of(office, project, MARTA, "Wei")
    office.admin.post(f"{project}/customers/{user}/outcomes",
                      {"type": "sale", "amount": "10", "currency": "USD"})
    office.cluster.settle()
    page = office.desk_of_admin(at="#/admin/links/compare")
    credit = page.get_by_label("Agent who gets the credit")
    credit.select_option("Dedicated agent")
    expect(chart(page, "revenue-agent").get_by_role("listitem")).to_have_text(["Wei10.00 USD"])

    office.admin.put(project, {"dedicatedAgents": False})
    page.reload()
    expect(chart(page, "revenue-agent")).to_be_visible()
    expect(credit).to_have_count(0)
