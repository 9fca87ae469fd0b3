"""Signing in, and how sessions reach the desk."""

import re

import pytest
from playwright.sync_api import expect
from steps import hold, open_session


def test_only_the_right_password_signs_in_and_signing_out_ends_it(office):
    office.add_agent("Ana")
    page = office.page()
    office.sign_in(page, office.agents["Ana"], "not this one")
    expect(page.get_by_role("alert").filter(has_text="do not match")).to_be_visible()
    office.sign_in(page, office.agents["Ana"], f"{office.agents['Ana']}-password")
    expect(page.get_by_text("No open sessions")).to_be_visible()
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    page.get_by_role("button", name="settings and sign-out").click()
    page.get_by_role("button", name="Sign out").click()
    expect(page.get_by_role("heading", name="Sign in to Roundhouse")).to_be_visible()
    page.reload()
    expect(page.get_by_role("heading", name="Sign in to Roundhouse")).to_be_visible()


def test_sessions_go_in_turn_and_only_to_their_agent(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    ana, wei = office.desk_of("Ana"), office.desk_of("Wei")
    for name in ("First One", "Second One", "Third One"):
        office.customer_writes(name, f"I am the {name}")
    expect(ana.locator(".session")).to_have_count(2)
    expect(wei.locator(".session")).to_have_count(1)
    expect(wei.locator(".session")).to_contain_text("Second One")


@pytest.mark.quick
def test_what_customers_write_stays_text(inbox):
    page = inbox.ana
    name = "<img src=x onerror=document.title='broken'>"
    inbox.customer_writes(name, "<script>document.title = 'broken'</script>")
    page.locator(".session").click()
    expect(page.locator(".head h1")).to_have_text(name)
    expect(page.locator(".message.theirs")).to_contain_text("<script>")
    expect(page.locator("img[src=x]")).to_have_count(0)
    expect(page).to_have_title("(1) Roundhouse")


def test_the_project_switch_narrows_the_lists(office):
    agent = office.add_agent("Ana")
    other = office.add_project(f"Other {office.run}")
    office.admin.put(f"/api/v1/projects/{other}/members", [
        {"agent": agent, "permissions": ["reply"], "inScope": True}])
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    expect(page.locator(".session")).to_contain_text(f"Desk {office.run}")
    page.locator("select.project").select_option(f"Other {office.run}")
    expect(page.get_by_text("No open sessions")).to_be_visible()
    expect(page).to_have_title("(1) Roundhouse")
    page.locator("select.project").select_option("All projects")
    expect(page.locator(".session")).to_have_count(1)


def test_a_claimed_session_leaves_a_page_that_was_loaded_after_it_arrived(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    office.admin.put(f"/api/v1/projects/{office.project}", {"claimOnly": True})
    session = office.session_of(office.customer_writes("Tom Okafor", "Hello?"))
    page, ana = office.desk_of("Wei", at="#/waiting"), office.api_of("Ana")
    expect(page.locator(".session")).to_contain_text("Tom Okafor")
    ana.post(f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})
    expect(page.locator(".session")).to_have_count(0)
    expect(page.locator(".tabs .count")).to_have_count(0)


def test_the_first_rows_need_one_round_trip_and_none_of_the_other_modules(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    expect(page.locator(".session")).to_have_count(1)
    load_modules = hold(page, re.compile(r"/inbox/(conversation/.*|panel|actions|search)\.js"))
    answer = hold(page, re.compile(r"/api/v1/(sessions\?|session-counts)"))
    with page.expect_request("**/session-counts"), page.expect_request(re.compile("list=mine")):
        page.reload(wait_until="commit")
    answer()
    page.locator(".session").click()
    expect(page.locator(".talk")).to_have_count(0)
    load_modules()
    expect(page.get_by_role("textbox", name="Reply", exact=True)).to_be_focused()


def test_modules_that_fail_to_load_are_reported_beside_the_list(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", prepare=lambda page: page.route(
        "**/inbox/panel.js", lambda route: route.abort()))
    office.customer_writes("Marta Kowalska", "Hello")
    expect(page.get_by_text("The conversation view could not be loaded")).to_be_visible()
    expect(page.locator(".session")).to_have_count(1)
    page.unroute("**/inbox/panel.js")
    page.get_by_role("button", name="Try again").click()
    expect(page.locator(".talk")).to_be_visible()
    open_session(page, "Marta Kowalska")
