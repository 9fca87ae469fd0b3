"""The checkup of a project, in its tab."""

import re

from driver.waiting import wait_until
from playwright.sync_api import expect


def hold_replies(office):
    """Ana writes replies that wait, because the Bot API is unavailable."""
    ana = office.api_of("Ana")
    faults = f"/standin/bots/{office.bots[office.project]}/faults"
    office.standin.post(faults, {"effect": "fail", "code": 502, "count": 1000})
    session = office.session_of(office.customer_writes("Marta", "Hello"))
    if session["state"] == "unassigned":
        ana.post(f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})
    for number in range(10):
        ana.post(f"/api/v1/sessions/{session['id']}/reply", {"text": f"Reply {number}"})
    path = f"/api/v1/projects/{office.project}/checkup"
    wait_until("the checkup finds the replies", lambda: (
        office.admin.get(path).get("deliveries") or {}).get("verdict") == "problem")


def expect_held_replies(page, finding, fix):
    row = page.locator("[data-check=deliveries]")
    expect(row).to_have_attribute("data-verdict", "problem")
    expect(row).to_contain_text(finding)
    expect(row.locator(".fix").first).to_contain_text(fix)


def test_findings_lead_to_their_fix_and_a_failed_checkup_can_be_run_again(office):
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/checkup")
    region = page.get_by_role("region", name="Checkup")
    rows = region.locator("[data-check]")
    expect(rows).to_have_count(11)
    for row in rows.all():
        expect(row.locator(".pill")).not_to_be_empty()
        expect(row.locator("ul > li").first).not_to_be_empty()
    expect(region.get_by_role("status")).to_contain_text("of 11 checks passed")
    expect(rows.first).to_have_attribute("data-verdict", "problem")
    roster = page.locator("[data-check=roster]")
    expect(roster).to_contain_text("No active member has the Reply permission.")
    expect(roster.locator(".fix")).to_have_text(
        "Add an active member who has the Reply permission.")
    expect(roster.get_by_role("link")).to_have_attribute(
        "href", f"#/admin/projects/{office.project}/team")

    page.route("**/checkup", lambda route: route.fulfill(status=503, body="{}"))
    region.get_by_role("button", name="Run again").click()
    expect(region.get_by_role("alert")).to_be_visible()
    page.unroute("**/checkup")
    office.add_agent("Ana")
    region.get_by_role("button", name="Run again").click()
    expect(roster).to_have_attribute("data-verdict", "ok")
    expect(roster.locator(".fix")).to_have_count(0)

    hold_replies(office)
    region.get_by_role("button", name="Run again").click()
    expect_held_replies(
        page, "cannot be sent because the Bot API is unavailable", "Ask an operator")


def test_the_checkup_is_in_chinese_with_its_values(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    office.admin.put(f"/api/v1/projects/{office.project}", {"seats": 1})
    link = office.admin.post(
        "/api/v1/links", {"name": "Ad", "project": office.project, "enabled": False})
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/checkup", locale="zh-CN")
    expect(page.locator("[data-check=seats]")).to_contain_text("Wei 有回复权限但没有坐席，项目共有 1 个坐席")
    expect(page.locator("[data-check=links]").get_by_role("link", name="Ad")).to_have_attribute(
        "href", f"#/admin/links/{link['id']}")
    expect(page.get_by_role("region", name="健康检查")).not_to_contain_text(
        re.compile(r"[a-z]+ [a-z]+ [a-z]+"))

    hold_replies(office)
    page.get_by_role("button", name="重新检查").click()
    expect_held_replies(page, "条消息无法发送", "请运维人员")
