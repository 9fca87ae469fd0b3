"""The Privacy tab of a project."""

import json

from playwright.sync_api import expect


def test_a_customer_is_found_blocked_exported_and_erased_on_every_node(new_office):
    office = new_office(3, limits={"trailingEntries": 100, "erasureMinutes": 0})
    office.cluster.wait_level()
    user = office.customer_writes("Marta Kowalska", "Forget me")
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/privacy")
    found, dialog = page.locator(".privacy-found"), page.get_by_role("dialog")

    def find(text):
        page.get_by_label("Telegram ID").fill(text)
        page.get_by_role("button", name="Find", exact=True).click()

    expect(page.get_by_text("No erasures")).to_be_visible()
    find("@marta")
    expect(found.get_by_role("alert")).to_contain_text("numeric Telegram ID")
    find("4242")
    expect(found).to_contain_text("no sessions with this user")
    expect(found.get_by_role("button")).to_have_text(["Block"])
    found.get_by_role("button", name="Block").click()
    dialog.get_by_role("button", name="Block").click()
    expect(found).to_contain_text("Blocked by the team")
    found.get_by_role("button", name="Unblock").click()
    expect(found.get_by_role("button")).to_have_text(["Block"])

    find(f" \u200f{user}. ".translate(str.maketrans("0123456789", "۰۱۲۳۴۵۶۷۸۹")))
    with page.expect_download() as download:
        found.get_by_role("button", name="Export data").click()
    [session] = json.loads(download.value.path().read_text())["sessions"]
    assert session["items"][0]["text"] == "Forget me"

    stopped = 2 if office.cluster.wait_leader() is office.cluster[3] else 3
    office.cluster[stopped].stop()
    found.get_by_role("button", name="Erase customer").click()
    dialog.get_by_role("button", name="Erase", exact=True).click()
    progress = page.locator(".privacy-progress")
    expect(progress).to_contain_text("2 of 3 nodes finished", timeout=20_000)
    expect(progress).to_contain_text(f"Node {stopped}: pending")
    expect(progress).to_contain_text("Removed from all conversations")
    expect(found).to_contain_text("no sessions with this user")
    office.cluster[stopped].start()
    expect(progress).to_contain_text("Erased on every node", timeout=20_000)
