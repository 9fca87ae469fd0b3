"""Changing the customers of a filter, and one customer's subscription."""

import os

from accessibility import violations
from driver.waiting import wait_until
from office import Office
from playwright.sync_api import Page, expect
from steps import open_session


def check(page: Page, name: str) -> None:
    assert violations(page) == []
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    if folder := os.environ.get("SCREENSHOTS"):
        page.screenshot(path=f"{folder}/customer-action-{name}.png")


def test_a_manager_changes_the_listed_customers(office: Office) -> None:
    project = f"/api/v1/projects/{office.project}"
    office.admin.put(f"{project}/customer-schema", {"tags": [{"name": "<b>VIP</b>"}]})
    for name in ("Marta Kowalska", "Marta Nowak", "Tom Okafor"):
        office.customer_writes(name, "Hello")
    wait_until("all are listed", lambda: office.admin.get(f"{project}/customers")["total"] == 3)
    page = office.desk_of_admin(at="#/admin/customers?text=marta")
    dialog, status = page.get_by_role("dialog"), page.locator(".customers-action")

    page.get_by_role("button", name="Change these customers").click()
    dialog.get_by_label("Action").select_option("Add tag")
    dialog.get_by_label("Tag").select_option("<b>VIP</b>")
    check(page, "dialog")
    dialog.get_by_role("button", name="Apply to 2 customers").click()
    expect(status).to_contain_text("Done: 2 customers changed.")
    expect(page.locator(".customers-tags")).to_have_text(["<b>VIP</b>"] * 2)

    page.get_by_role("button", name="Change these customers").click()
    dialog.get_by_label("Action").select_option("Unsubscribe from broadcasts")
    dialog.get_by_role("button", name="Apply to 2 customers").click()
    expect(page.locator("tbody").get_by_text("Unsubscribed")).to_have_count(2)
    check(page, "done")
    page.get_by_label("Search", exact=True).fill("")
    page.get_by_label("Broadcasts", exact=True).select_option("Subscribed")
    page.reload()
    expect(page.locator(".customers-person a")).to_have_text(["Tom Okafor"])


def test_a_running_action_can_be_stopped_on_a_phone(office: Office) -> None:
    office.customer_writes("Marta Kowalska", "Hello")
    running = {"id": "9", "action": "unsubscribe", "tag": None, "state": "running",
               "total": 500_000, "examined": 120_000, "changed": 119_000}
    page = office.page(width=390, locale="zh-CN", at="#/admin/customers")
    page.route("**/customer-actions", lambda route: route.fulfill(json={"items": [running]}))
    page.route("**/customer-actions/9", lambda route: route.fulfill(json=running))
    page.route("**/customer-actions/9/cancel",
               lambda route: route.fulfill(json={**running, "state": "cancelled"}))
    office.sign_in(page, office.login, office.password)
    expect(page.locator(".customers-action")).to_contain_text("120,000 / 500,000")
    check(page, "phone")
    page.get_by_role("button", name="停止").click()
    expect(page.locator(".customers-action")).to_contain_text("此前修改了 119,000 位客户")


def test_an_agent_unsubscribes_and_cannot_undo_the_customers_choice(office: Office) -> None:
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    user = office.customer_writes("Marta Kowalska", "No more offers, please")
    open_session(page, "Marta Kowalska")
    facts = page.locator(".panel-facts").first
    expect(facts).to_contain_text("Telegram ID")
    expect(facts).not_to_contain_text("Broadcasts")
    office.admin.put(f"/api/v1/projects/{office.project}", {"features": ["broadcasts"]})

    steps = {"Unsubscribe": "Unsubscribed by staff", "Subscribe again": "Subscribed"}
    for label, state in steps.items():
        facts.get_by_role("button", name=label).click()
        page.get_by_role("dialog").get_by_role("button", name=label).click()
        expect(facts.get_by_text(state, exact=True)).to_be_visible()
    expect(page.locator(".event", has_text="Unsubscribed from broadcasts by you")).to_be_visible()
    check(page, "panel")
    office.customer_writes("Marta Kowalska", "/stop", user=user)
    expect(facts).to_contain_text("Unsubscribed by the customer")
    expect(facts.get_by_role("button")).to_have_count(0)
    check(page, "stop")
