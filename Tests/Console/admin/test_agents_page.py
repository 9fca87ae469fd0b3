"""The Agents page."""

import accessibility
from driver.api import Api
from playwright.sync_api import expect

AGENTS = "#/admin/agents"


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def choose(page, agent, action):
    press(page, f"More actions for {agent}")
    press(page, action)
    return page.get_by_role("dialog")


def row_of(page, name):
    return page.get_by_role("row").filter(has_text=name)


def test_agents_are_invited_found_and_given_passwords(office):
    office.add_agent("Ana")
    page = office.desk_of_admin(at=AGENTS)
    dialog = page.get_by_role("dialog")
    press(page, "Invite agent")
    dialog.get_by_label("Name").fill("Noor Émile")
    dialog.get_by_label("Login").fill(office.agents["Ana"])
    press(page, "Create account")
    expect(dialog.get_by_role("alert")).to_contain_text("is in use")
    assert accessibility.violations(page) == []
    dialog.get_by_label("Login").fill("noor")
    press(page, "Create account")
    first = page.get_by_role("textbox", name="One-time link").input_value()
    press(page, "Done")
    expect(row_of(page, "noor")).to_contain_text("Invited")
    expect(row_of(page, "noor")).to_contain_text(f"Desk {office.run}")

    page.get_by_label("Search by name or login").fill("emile")
    expect(page.locator("tbody tr")).to_have_count(1)
    page.get_by_role("main").get_by_label("Status").select_option("Archived")
    page.reload()
    expect(page.get_by_text("No matching agents")).to_be_visible()
    page.get_by_role("main").get_by_label("Status").select_option("Active")
    page.get_by_label("Search by name or login").clear()

    choose(page, "Noor Émile", "New link")
    press(page, "Create link")
    second = page.get_by_role("textbox", name="One-time link").input_value()
    press(page, "Done")
    noor = office.page(at=first[first.index("#"):])
    expect(noor.get_by_role("heading", name="This link is no longer valid")).to_be_visible()
    noor.goto(second)
    expect(noor.get_by_role("heading", name="Welcome, Noor Émile")).to_be_visible()

    expect(choose(page, "admin", "Set password")).to_contain_text("Your other browsers")
    press(page, "Cancel")
    expect(choose(page, "Noor Émile", "Set password")).to_contain_text("signed out everywhere")
    dialog.get_by_role("textbox", name="New password").fill("a-second-password")
    dialog.get_by_role("button", name="Set password").click()
    expect(row_of(page, "noor")).to_contain_text("Offline")
    assert Api(office.url).sign_in("noor", "a-second-password")["name"] == "Noor Émile"

    press(page, "Invite agent")
    dialog.get_by_label("Name").fill("Omar")
    dialog.get_by_label("Administrator").check()
    dialog.get_by_label("Set a password instead").check()
    dialog.get_by_label("New password").fill("a-first-password")
    press(page, "Create account")
    expect(row_of(page, "Omar")).to_contain_text("omar · Administrator")
    assert Api(office.url).sign_in("omar", "a-first-password")["name"] == "Omar"


def test_an_agent_is_edited_signed_out_and_replaced_by_a_successor(office):
    agent = f"/api/v1/agents/{office.add_agent('Ana')}"
    office.add_agent("Wei")
    office.api_of("Wei")
    ana = office.desk_of("Ana")
    office.customer_writes("Marta", "Hello")
    page = office.desk_of_admin(at=AGENTS)
    row, dialog = row_of(page, office.agents["Ana"]), page.get_by_role("dialog")
    expect(row).to_contain_text("Online")

    press(page, "Edit Ana")
    office.admin.put(agent, {"openLimit": 7})
    dialog.get_by_label("Maximum new sessions per minute").fill("3")
    press(page, "Save")
    dialog.get_by_role("alert").get_by_role("button").click()
    expect(row).to_contain_text("1 / 7")
    assert office.admin.get(agent)["newPerMinute"] == 6
    press(page, "Edit Ana")
    dialog.get_by_label("Maximum open sessions").fill("1")
    press(page, "Save")
    expect(row).to_contain_text("At capacity")

    choose(page, "Ana", "Sign out and set offline").get_by_role("button", name="Sign out").click()
    expect(ana.locator("#password")).to_be_visible()
    expect(row).to_contain_text("Offline")

    expect(choose(page, "Ana", "Archive")).to_contain_text("1 open session.")
    dialog.get_by_label("Hand open sessions over to").select_option(office.ids["Wei"])
    assert accessibility.violations(page) == []
    dialog.get_by_role("button", name="Archive").click()
    expect(row).to_have_count(0)
    status = page.get_by_role("main").get_by_label("Status")
    status.select_option("Archived")
    expect(row).to_contain_text("Archived")
    [session] = office.admin.sessions("all")
    assert session["owner"]["name"] == "Wei"
    choose(page, "Ana", "Restore")
    status.select_option("Active")
    expect(row).to_contain_text("Offline")


def test_the_last_sign_in_is_shown_on_a_desktop_and_a_phone(office):
    ana = office.add_agent("Ana")
    office.add_agent("Wei")
    office.api_of("Ana")
    page = office.desk_of_admin(at=AGENTS)
    expect(row_of(page, "Ana").locator("time")).to_have_attribute(
        "datetime", office.admin.get(f"/api/v1/agents/{ana}")["lastSignIn"])
    never = row_of(page, "Wei").get_by_text("Never signed in").filter(visible=True)
    expect(never).to_have_count(1)
    page.set_viewport_size({"width": 390, "height": 844})
    expect(row_of(page, "Ana").get_by_text("Last sign-in:")).to_be_visible()
    expect(never).to_have_count(1)
