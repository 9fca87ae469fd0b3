"""The agent's status says whether the router would assign a session, and why not."""

from accessibility import violations
from playwright.sync_api import expect


def test_the_status_follows_the_agents_load(office):
    ana = office.add_agent("Ana", openLimit=6, newPerMinute=7)
    page = office.desk_of("Ana")
    status = page.locator(".statusbutton")
    expect(status).to_have_text("Online0 of 6 sessions")
    for number in range(6):
        office.customer_writes(f"Customer {number}", "Hello")
    expect(status).to_have_text("At capacity6 of 6 sessions")
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    assert office.session_of(office.customer_writes("One More", "Hello"))["owner"] is None
    office.admin.put(f"/api/v1/agents/{ana}", {"openLimit": 20})
    expect(status).to_contain_text("Rate limitedNew sessions resume at")
    page.get_by_role("switch", name="Available").click()
    expect(page.locator(".belief")).to_have_text("Away")


def test_each_project_gives_its_own_reason(office):
    wei = office.add_agent("Wei")
    ana = office.add_agent("Ana")
    closed = {"zone": "UTC", "week": [], "outside": "hold"}
    cases = {
        "No seat": {"seats": 1}, "Not in scope": {"scope": "specifiedAgents"},
        "Outside hours": {"hours": closed}, "Manual pickup": {"claimOnly": True}}
    for number, settings in enumerate(cases.values()):
        project = office.add_project(f"Shop {number}", **settings)
        office.admin.put(f"/api/v1/projects/{project}/members", [
            {"agent": wei, "permissions": ["reply"], "inScope": True},
            {"agent": ana, "permissions": ["reply"], "inScope": False}])
    office.add_project("Not hers")
    page = office.desk_of("Ana", at="#/admin/account")
    status, rows = page.locator(".statusbutton"), page.locator(".statusmenu li")
    expect(status).to_have_text("OnlineIn 1 of 5 projects")
    status.click()
    expect(rows).to_contain_text(["can be assigned to you", *cases])
    expect(rows).to_have_count(5)
    expect(rows.nth(3)).to_contain_text("while the project is closed")
    assert violations(page) == []
    office.admin.put(f"/api/v1/projects/{office.project}/members", office.members[:1])
    expect(page.locator(".belief")).to_have_text("Not assignable")
