"""Archive, Restore and Delete in the console, and the link form's unsaved edits."""

import accessibility
from playwright.sync_api import expect


def press(scope, name):
    scope.get_by_role("button", name=name, exact=True).click()


def confirm(page, verb, words, checks_accessibility=False):
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text(words)
    if verb == "Delete":
        dialog.get_by_label("cannot be undone").check()
    if checks_accessibility:
        assert accessibility.violations(page) == []
    press(dialog, verb)
    expect(dialog).to_have_count(0)


def test_a_project_and_its_agent_are_archived_and_deleted(office):
    agent, name = office.add_agent("Ana"), f"Desk {office.run}"
    office.add_project("Other")
    user = office.customer_writes("Mia", "Hello")
    session = office.session_of(user)["id"]
    office.api_of("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Hi"})
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}")
    main = page.get_by_role("main")
    press(main, "Archive")
    confirm(page, "Archive", "1 open session will be completed.")
    press(main, "Restore")
    press(main, "Archive")
    confirm(page, "Archive", "You can restore")

    main.get_by_role("link", name="All projects").click()
    expect(main.get_by_role("heading", level=2)).to_have_text(["Other"])
    main.get_by_label("Show").select_option("Archived")
    main.get_by_role("link", name=name).click()
    press(main, "Delete")
    confirm(page, "Delete", "another project can use the bot", checks_accessibility=True)
    expect(main.locator(".pagehead")).to_contain_text("Deleted")

    office.admin.post(f"/api/v1/agents/{agent}/archive")
    page.goto(f"{office.url}/#/admin/agents?status=deactivated")
    press(main, "More actions for Ana")
    press(main, "Delete")
    confirm(page, "Delete", "the login becomes available")
    main.get_by_label("Status").select_option("Deleted")
    expect(main.locator("tbody tr")).to_contain_text(["Ana"])

    page.goto(f"{office.url}/#/admin/audit")
    expect(main).to_contain_text(f"Archived the project {name} (deleted)")
    page.goto(f"{office.url}/#/all/{session}")
    expect(page.locator(".log")).to_contain_text("Ana (deleted)")
    expect(page.locator("select.project")).to_have_count(0)


def test_a_link_warns_of_unsaved_edits_and_is_archived_and_deleted(office):
    link = office.admin.post("/api/v1/links", {"name": "Poster", "project": office.project})["id"]
    page = office.desk_of_admin(at=f"#/admin/links/{link}/settings")
    main, dialog = page.get_by_role("main"), page.get_by_role("dialog")
    main.get_by_label("Name", exact=True).fill("Flyer")
    main.get_by_role("link", name="All links").click()
    press(dialog, "Cancel")
    expect(main.get_by_label("Name", exact=True)).to_have_value("Flyer")
    press(main, "Save")
    expect(main.get_by_role("heading", level=1)).to_have_text("Flyer")

    press(main, "Archive")
    confirm(page, "Archive", "stops working")
    expect(main.locator(".pagehead")).to_contain_text("Archived")
    main.get_by_role("link", name="All links").click()
    expect(main.locator(".empty")).to_be_visible()
    main.get_by_label("Show").select_option("Archived")
    main.get_by_role("link", name="Flyer").click()
    press(main, "Delete")
    confirm(page, "Delete", "never works again")
    expect(main.locator(".pagehead")).to_contain_text("Deleted")
    expect(main.get_by_role("link", name="Settings")).to_have_count(0)
