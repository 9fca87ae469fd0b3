"""The audit log and API tokens."""

import re

import accessibility
from driver.api import request
from playwright.sync_api import expect


def test_an_administrator_ends_a_sign_in_and_finds_it_in_the_log(new_office):
    office = new_office()
    office.add_agent("Ana")
    ana = office.api_of("Ana")
    page = office.desk_of_admin(at="#/admin/agents")
    page.get_by_role("button", name="More actions for Ana").click()
    page.get_by_role("button", name="Sign-ins", exact=True).click()
    dialog = page.get_by_role("dialog", name="Sign-ins of Ana")
    expect(dialog).to_contain_text("127.0.0.1")
    assert accessibility.violations(page) == []
    dialog.get_by_role("button", name="End the sign-in").click()
    expect(dialog).to_contain_text("Not signed in anywhere")
    assert ana.attempt("GET", "/api/v1/me").status == 401
    dialog.get_by_role("button", name="Close").click()

    page.get_by_role("link", name="Audit log").click()
    page.get_by_label("Show", exact=True).select_option("signIns")
    rows = page.locator("tbody tr")
    expect(rows.filter(has_text="Ana signed in").get_by_text("Method: Password")).to_be_visible()
    expect(page.get_by_role("link", name="CSV")).to_have_attribute(
        "href", re.compile("log=signIns"))
    page.reload()
    expect(rows.filter(has_text="Ended sign-ins of Ana")).to_contain_text("IP address: 127.0.0.1")


def test_the_audit_log_says_who_changed_what(office):
    office.add_agent("Ana")
    token = office.admin.post("/api/v1/tokens", {"name": "CRM", "scopes": ["read", "manage"]})
    office.admin.at(office.url).send(
        "PUT", f"/api/v1/agents/{office.ids['Ana']}", {"openLimit": 0},
        {"Authorization": f"Bearer {token['token']}"})
    path = f"/api/v1/projects/{office.project}"
    for seats in range(1, 100):
        office.admin.put(path, {"seats": seats})
    office.admin.put(f"{path}/desk", {
        "cannedReplies": [{"name": f"r{n}", "text": "Hi"} for n in range(64)], "tags": ["vip"]})
    office.admin.put(path, {
        "mode": "onlineFirst", "firstReplySeconds": 120, "webhookSecret": "another-secret-of-ours"})
    page = office.desk_of_admin(at="#/admin/audit")
    rows = page.locator("tbody tr")
    for words in ("admin", f"Changed the project Desk {office.run}", "→ 2 min",
                  "Routing mode: Round robin → Online first", "secret: changed (not shown)"):
        expect(rows.first).to_contain_text(words)
    rows.nth(1).get_by_text("65 fields").click()
    expect(rows.nth(1).get_by_text("and 1 more")).to_be_visible()

    page.get_by_role("button", name="Load more").click()
    changed = rows.filter(has_text="Changed the account Ana")
    expect(changed).to_contain_text("with the API token CRM")
    expect(changed).to_contain_text("Open session limit: 20 → No limit")
    expect(rows.filter(has_text="Created the API token")).to_contain_text("Scopes: Read, Manage")
    expect(rows.filter(has_text="Changed the members")).to_contain_text(
        "Member Ana: Reply, Transfer, In agent scope")
    expect(page.get_by_role("button", name="Load more")).to_be_hidden()

    page.locator(".filters").get_by_label("Project").select_option(office.project)
    page.get_by_role("button", name="Load more").click()
    expect(rows.last).to_contain_text("Created the project")
    expect(changed).to_have_count(0)


def test_a_token_is_shown_once_and_revoked(office):
    page = office.desk_of_admin(at="#/admin/tokens")
    page.get_by_role("button", name="New token").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Name").fill("Billing")
    dialog.get_by_label("Read: ").uncheck()
    dialog.get_by_role("button", name="Create token").click()
    expect(dialog.get_by_role("alert")).to_contain_text("Choose at least one scope.")
    assert accessibility.violations(page) == []
    dialog.get_by_label("Read: ").check()
    dialog.get_by_label("Expires").fill("2020-01-31T12:00")
    dialog.get_by_role("button", name="Create token").click()
    expect(dialog.get_by_role("alert")).to_contain_text("in the future")
    dialog.get_by_label("Expires").fill("2090-01-31T12:00")
    dialog.get_by_role("button", name="Create token").click()
    token = page.get_by_role("textbox", name="Token", exact=True)
    expect(token).to_have_value(re.compile("^rh_"))
    header = {"Authorization": f"Bearer {token.input_value()}"}
    assert request(office.url, "GET", "/api/v1/me", header).status == 200
    page.get_by_role("button", name="Done").click()
    row = page.get_by_role("row").filter(has_text="Billing")
    expect(row).to_contain_text("Read")
    expect(row).to_contain_text("31 Jan 2090")
    expect(page.get_by_text("rh_")).to_have_count(0)
    page.get_by_role("button", name="Revoke Billing").click()
    dialog.get_by_role("button", name="Revoke").click()
    expect(page.get_by_text("No tokens yet")).to_be_visible()
    assert request(office.url, "GET", "/api/v1/me", header).status == 401
