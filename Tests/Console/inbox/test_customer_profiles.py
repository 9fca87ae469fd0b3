"""Customer profiles: the settings, the card in the customer panel, and the Customers page."""

import csv
import re

import accessibility
from driver import outcomes
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session

SCHEMA = {
    "fields": [
        {"key": "company", "label": "Company", "type": "text"},
        {"key": "seats", "label": "Seats", "type": "number"},
        {"key": "plan", "label": "Plan", "type": "choice", "choices": ["Free", "Pro"]},
        {"key": "renewal", "label": "Renewal", "type": "date"},
        {"key": "trial", "label": "Trial", "type": "boolean"},
        {"key": "crm", "label": "CRM", "type": "link"}],
    "tags": [{"name": "VIP"}, {"name": "Reseller"}]}


def schema_path(office):
    return f"/api/v1/projects/{office.project}/customer-schema"


def profile_path(office, user):
    return f"/api/v1/projects/{office.project}/customers/{user}/profile"


def control(page, label):
    return page.locator(".profile").get_by_label(label, exact=True)


def enter(page, label, text):
    control(page, label).fill(text)
    control(page, label).press("Enter")


def test_two_agents_edit_a_profile_through_a_failover(new_office):
    office = new_office(3)
    office.cluster.wait_level()
    leader = office.cluster.wait_leader()
    office.url = next(node for node in office.cluster.running() if node is not leader).url
    office.admin = office.admin.at(office.url)
    office.add_agent("Ana")
    ana = office.desk_of("Ana")
    user = office.customer_writes("Marta Kowalska", "Hello")
    open_session(ana, "Marta Kowalska")
    expect(ana.locator(".panel-person")).to_be_visible()
    expect(ana.locator(".profile")).to_have_count(0)

    office.admin.put(schema_path(office), SCHEMA)
    boss = office.desk_of_admin(at=f"#/all/{office.session_of(user)['id']}")
    enter(ana, "Seats", "many")
    expect(ana.locator(".profile")).to_contain_text("Enter a number")
    enter(ana, "Seats", "-12,5")
    enter(ana, "Renewal", "2027-01-31")
    enter(ana, "CRM", "example.com/42")
    control(ana, "Plan").select_option("Pro")
    control(ana, "Trial").select_option("No")
    ana.get_by_role("button", name="Add tag").click()
    ana.get_by_role("button", name="VIP", exact=True).click()
    expect(boss.locator(".profile-chip")).to_have_text(["VIP"])
    assert office.admin.get(profile_path(office, user))["fields"] == {
        "seats": -12.5, "renewal": "2027-01-31", "crm": "https://example.com/42", "plan": "Pro",
        "trial": False}

    control(ana, "Company").press_sequentially("Kowalska Bi")
    enter(boss, "Company", "<b>Acme</b>")
    enter(boss, "Seats", "")
    expect(control(ana, "Seats")).to_have_value("")
    expect(ana.locator(".profile-overtaken")).to_contain_text("<b>Acme</b>")
    assert accessibility.violations(ana) == []
    leader.kill()
    office.cluster.wait_leader()
    ana.keyboard.type("kes")
    ana.keyboard.press("Enter")
    expect(control(boss, "Company")).to_have_value("Kowalska Bikes", timeout=20_000)
    expect(ana.locator(".profile-overtaken")).to_have_count(0)

    control(ana, "Company").fill("Mistake")
    ana.keyboard.press("Escape")
    expect(control(ana, "Company")).to_have_value("Kowalska Bikes")
    boss.get_by_role("button", name="Remove the tag VIP").click()
    expect(ana.locator(".profile-chip")).to_have_count(0)

    ana.route("**/profile", lambda route: route.abort(), times=1)
    enter(ana, "Seats", "7")
    ana.locator(".profile").get_by_role("button", name="Try again").click()
    expect(control(boss, "Seats")).to_have_value("7")


def test_a_manager_defines_fields_and_tags_that_route(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/customers")
    page.get_by_role("button", name="Add field").click()
    page.get_by_label("Label", exact=True).fill("Price plan")
    expect(page.get_by_label("Key", exact=True)).to_have_value("price_plan")
    page.get_by_label("Type", exact=True).select_option("Choice")
    page.get_by_label("Choices").fill("Free\nPro")
    page.get_by_role("button", name="Add tag").click()
    page.get_by_label("Tag name").fill("VIP")
    page.get_by_label("Routing", exact=True).select_option("Prefer certain agents")
    page.get_by_label("Wei", exact=True).check()
    assert accessibility.violations(page) == []
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    expect(page.get_by_label("Wei", exact=True)).to_be_checked()

    office.admin.patch(profile_path(office, 77), {"tags": ["VIP"], "fields": {"price_plan": "Pro"}})
    page.get_by_label("Tag name").fill("Gold")
    page.get_by_label("Choices").fill("Pro")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(page.get_by_role("dialog")).to_contain_text("loses the choice “Free” of “Price plan”.")
    page.get_by_role("button", name="Remove and save").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    page.get_by_role("link", name="Messages").click()
    expect(page.locator(".ps-placeholders").last).to_contain_text("{customer.price_plan}")

    wei = office.desk_of("Wei")
    office.customer_writes("Marta Kowalska", "Hello", 77)
    open_session(wei, "Marta Kowalska")
    expect(control(wei, "Price plan")).to_have_value("Pro")
    expect(wei.locator(".panel")).to_contain_text("Routed by the customer's tag Gold.")
    expect(wei.locator(".log")).not_to_contain_text("End of session")


def test_a_manager_filters_customers_and_keeps_segments(office):
    office.admin.put(schema_path(office), SCHEMA)
    marta = office.customer_writes("Marta Kowalska", "Hello")
    office.admin.patch(profile_path(office, marta), {"tags": ["VIP"], "fields": {"seats": 90}})
    for user in range(1, 52):
        office.admin.patch(profile_path(office, user), {"fields": {"seats": user}})
    wait_until("all are listed", lambda: office.admin.get(
        f"/api/v1/projects/{office.project}/customers")["total"] == 52)
    page = office.desk_of_admin(at="#/admin/customers")
    count = page.locator(".customers-count")
    page.get_by_role("button", name="Load more").click()
    expect(page.locator("tbody tr")).to_have_count(52)

    def add_filter(name):
        page.get_by_role("button", name="Add filter").click()
        page.get_by_role("button", name=name, exact=True).click()

    def submit(button, name=None):
        page.get_by_role("button", name=button).click()
        if name:
            page.get_by_role("dialog").get_by_label("Name").fill(name)
        page.locator("dialog [type=submit]").click()
        expect(page.get_by_role("dialog")).to_have_count(0)

    add_filter("Seats")
    page.get_by_label("Seats: comparison").select_option("is at least")
    page.get_by_label("Seats: value").fill("50")
    expect(count).to_have_text("3 customers")
    page.reload()
    expect(count).to_have_text("3 customers")
    with page.expect_download() as download:
        page.get_by_role("link", name="Download CSV").click()
    assert len(list(csv.DictReader(download.value.path().read_text().splitlines()))) == 3
    submit("Save as segment", "Large")
    add_filter("Tag")
    page.get_by_label("Tag: value").select_option("VIP")
    expect(count).to_have_text("1 customer")
    assert accessibility.violations(page) == []
    submit("Update segment")
    submit("Rename segment", "Large VIPs")
    [segment] = office.admin.get(f"/api/v1/projects/{office.project}/segments")["items"]
    assert (segment["name"], segment["filter"]) == ("Large VIPs", {
        "tags": ["VIP"], "fields": [{"key": "seats", "op": "atLeast", "value": 50}]})
    page.get_by_role("link", name="Marta Kowalska").click()
    expect(control(page, "Seats")).to_have_value("90")

    office.admin.put(schema_path(office), {"tags": [], "confirm": True})
    page.go_back()
    expect(page.locator(".alarm")).to_contain_text("“VIP” no longer exists")
    submit("Delete segment")
    expect(count).to_have_text("52 customers")
    expect(page).not_to_have_url(re.compile("segment="))
    page.get_by_role("link", name="Telegram user").first.click()
    expect(page.get_by_role("heading", name="Telegram user", level=1)).to_be_visible()
    expect(page.get_by_text("There is no conversation with this customer.")).to_be_visible()
    page.get_by_role("searchbox").fill("51")
    expect(page.locator(".result", has_text="user 51")).to_contain_text("No conversation")
    page.goto(f"{office.url}/#/admin/audit")
    expect(page.locator("tbody tr").first).to_contain_text("tagged “VIP” · seats is at least 50")


def test_a_manager_filters_customers_by_outcome(office):
    outcomes.enable(office.admin, office.project)
    for user, key in enumerate(["lead", "sale", "refund"], 1):
        outcomes.record(office.admin, office.project, user, key)
    page = office.desk_of_admin(at="#/admin/customers")
    count = page.locator(".customers-count")
    page.get_by_role("button", name="Add filter").click()
    page.get_by_role("button", name="Has any of these outcomes").click()
    page.get_by_role("checkbox", name="Sale").check()
    expect(count).to_have_text("1 customer")
    page.get_by_role("checkbox", name="Lead").check()
    expect(count).to_have_text("2 customers")
    assert accessibility.violations(page) == []

    office.admin.put(f"/api/v1/projects/{office.project}/outcome-types",
                     {"types": [each for each in outcomes.TYPES if each["key"] != "lead"]})
    page.reload()
    expect(page.locator(".alarm")).to_contain_text("“lead” no longer exists")
    page.get_by_role("checkbox", name="lead").uncheck()
    expect(count).to_have_text("1 customer")
