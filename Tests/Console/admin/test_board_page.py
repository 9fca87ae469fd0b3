"""The live board and the assignment records, as a manager who is no administrator."""

import csv
import pathlib

import accessibility
from inbox.presence import stay_online
from playwright.sync_api import expect


def test_the_board_follows_the_team_and_reassigns(office):
    office.admin.put(f"/api/v1/projects/{office.project}", {"mode": "onlineFirst"})
    office.add_agent("Ana", openLimit=1)
    office.add_agent("Wei")
    office.add_agent("Mia", permissions=("manage",))
    stay_online(office, "Ana")
    page = office.desk_of("Mia", at="#/admin/board")
    ana, wei = (page.locator(".boardteam > li", has_text=name) for name in ("Ana", "Wei"))
    expect(ana.locator(".pill")).to_have_text(["Online", "Next"])
    expect(wei.locator(".pill")).to_have_text(["Offline"])
    expect(wei).to_contain_text("signed in")
    expect(page.get_by_text("Nobody is waiting")).to_be_visible()

    office.customer_writes("Marta Kowalska", "Hello")
    jon = office.customer_writes("Jon Berg", "Anyone there?")
    expect(ana.locator(".pill")).to_have_text(["At capacity"])
    expect(ana.locator(".boardload")).to_have_text("1 of 1")
    expect(page.locator(".tiles")).to_contain_text("In the queue1Longest wait")
    expect(page.get_by_role("link", name="Jon Berg")).to_have_attribute(
        "href", f"#/waiting/{office.session_of(jon)['id']}")

    assign = page.get_by_role("button", name="Assign Jon Berg")
    assign.focus()
    office.customer_writes("Jon Berg", "Still waiting", user=jon)
    expect(page.locator(".boardsessions")).to_contain_text("Still waiting")
    expect(assign).to_be_focused()
    assign.press("Enter")
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Assign").click()
    expect(dialog).to_contain_text("No agent is eligible now")
    dialog.get_by_role("radio", name="Wei").check()
    office.customer_writes("Lena Vogel", "Hi")
    expect(page.locator(".boardsessions > li")).to_have_count(2)
    dialog.get_by_role("button", name="Assign").click()
    expect(dialog).to_contain_text("This agent is not available")
    assert accessibility.violations(page) == []
    dialog.get_by_role("button", name="Assign anyway").click()
    expect(page.locator(".notice", has_text="Jon Berg assigned to Wei")).to_be_visible()
    expect(page.get_by_role("heading", name="Waiting sessions")).to_be_focused()

    wei.get_by_role("button", name="1 session of Wei").click()
    page.get_by_role("button", name="Transfer Jon Berg").click()
    session = office.session_of(jon)
    office.admin.post(f"/api/v1/sessions/{session['id']}/transfer", {
        "version": session["version"], "to": office.ids["Ana"], "confirm": True})
    dialog.get_by_role("button", name="Transfer").click()
    expect(page.locator(".notice", has_text="The session was not reassigned")).to_be_visible()
    expect(ana.locator(".boardload")).to_have_text("2 of 1")

    page.route("**/board?*", lambda route: route.abort())
    expect(page.locator(".alarm")).to_contain_text("Updates are interrupted")
    page.unroute("**/board?*")
    expect(page.locator(".alarm")).to_be_hidden()


def test_assignment_records_are_paged_filtered_explained_and_exported(office):
    office.add_agent("Ana", openLimit=0, newPerMinute=0)
    office.add_agent("Wei")
    office.add_agent("Mia", permissions=("manage",))
    stay_online(office, "Ana")
    users = [office.customer_writes(f"Customer {number}", "Hello") for number in range(100)]
    session = office.session_of(users[0])
    office.api_of("Mia").post(f"/api/v1/sessions/{session['id']}/transfer", {
        "version": session["version"], "to": office.ids["Wei"], "confirm": True})
    page = office.desk_of("Mia", at="#/admin/assignments")
    rows = page.locator("tbody tr")
    expect(rows).to_have_count(100)
    expect(rows.first).to_contain_text("Customer 0Weifrom AnaTransfer")
    expect(rows.first).to_contain_text("Mia (manual) Override")
    page.get_by_role("button", name="Load more").click()
    expect(rows).to_have_count(101)
    expect(page.get_by_role("button", name="Load more")).to_be_hidden()

    page.get_by_label("Agent", exact=True).select_option("Ana")
    expect(rows.first).to_contain_text("Customer 99")
    with page.expect_download() as download:
        page.get_by_role("link", name="Download CSV").click()
    text = pathlib.Path(download.value.path()).read_text("utf-8-sig")
    assert [row["agent"] for row in csv.DictReader(text.splitlines())] == ["Ana"] * 100
    page.get_by_role("button", name="Details for Customer 99").click()
    expect(page.get_by_role("dialog").locator(".pill")).to_have_text(
        ["Chosen", "Not eligible", "Not eligible"])
    assert accessibility.violations(page) == []
    page.keyboard.press("Escape")
    page.get_by_label("Cause").select_option("transfer")
    page.reload()
    expect(page.get_by_text("No assignments found")).to_be_visible()


def test_an_erasure_closes_the_dialog_that_names_the_customer(office):
    user = office.customer_writes("Jon Berg", "Hello")
    page = office.desk_of_admin(at="#/admin/board")
    page.get_by_role("button", name="Assign Jon Berg").click()
    expect(page.get_by_role("dialog")).to_contain_text("Jon Berg")
    office.admin.send("DELETE", f"/api/v1/projects/{office.project}/customers/{user}")
    expect(page.get_by_role("dialog")).to_have_count(0)
