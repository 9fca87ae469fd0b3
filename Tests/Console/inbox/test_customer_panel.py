"""The customer panel: the reason for an assignment, source, earlier sessions and privacy."""

import accessibility
from driver.api import request
from playwright.sync_api import expect
from steps import open_session

BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0", "Accept": "text/html"}


def act(office, user, verb, **fields):
    path = f"/api/v1/sessions/{office.session_of(user)['id']}"
    return office.admin.act(office.admin.get(path), verb, **fields)


def test_an_agent_sees_reasons_source_and_earlier_sessions_within_their_rights(inbox):
    inbox.admin.put(f"/api/v1/projects/{inbox.project}", {"reopenSeconds": 0})
    wei = inbox.add_agent("Wei")
    page = inbox.ana
    user = inbox.customer_writes("Marta Kowalska", "First visit")
    act(inbox, user, "transfer", to=wei, confirm=True)
    hidden = act(inbox, user, "complete")["id"]
    inbox.customer_writes("Marta Kowalska", "Second visit", user)
    own = act(inbox, user, "complete")["id"]
    link = inbox.admin.post("/api/v1/links", {"name": "Spring sale", "project": inbox.project})
    click = request(inbox.url, "GET", f"/{link['code']}?utm_source=news&utm_campaign=may", BROWSER)
    inbox.customer_writes(
        "Marta Kowalska", "/start " + click.headers["Location"].split("start=")[1], user)
    current = inbox.session_of(user)["id"]
    page.goto(f"{inbox.url}/#/mine/{current}")

    panel = page.locator(".panel")
    decision = panel.locator(".decision")
    expect(decision).to_contain_text("Routing mode: Round robin")
    expect(decision.locator(".chosen")).to_contain_text("Ana (you)")
    expect(decision.locator(".refused", has_text="Wei")).to_contain_text("Never signed in")
    for fact in ("SourceSpring sale", "UTM sourcenews", "UTM campaignmay"):
        expect(panel).to_contain_text(fact)
    earlier = panel.locator(".panel-earlier")
    expect(earlier.locator("li")).to_contain_text(["Second visit", "First visit"])
    expect(earlier.get_by_role("link")).to_have_attribute("href", f"#/all/{own}")
    expect(panel.locator(".privacy-buttons button")).to_have_text(["Block"])
    ana = inbox.api_of("Ana")
    assert ana.attempt("GET", f"/api/v1/sessions/{hidden}/customer").status == 404
    summary = f"/api/v1/projects/{inbox.project}/customers/{user}/summary"
    assert ana.attempt("GET", summary).status == 403

    panel.get_by_role("button", name="Block").click()
    page.get_by_role("dialog").get_by_role("button", name="Block").click()
    expect(panel).to_contain_text("Blocked by the team")
    assert inbox.admin.get(summary)["isBarred"]


def test_a_manager_erases_a_customer_after_a_question(new_office):
    office = new_office(limits={"trailingEntries": 100, "erasureMinutes": 0})
    office.add_agent("Mia", permissions=("view", "reply", "manage"))
    page = office.desk_of("Mia")
    user = office.customer_writes("Marta Kowalska", "Forget me")
    open_session(page, "Marta Kowalska")
    page.get_by_role("button", name="Erase customer").click()
    dialog = page.get_by_role("dialog", name="Erase Marta Kowalska?")
    expect(dialog).to_contain_text("You cannot undo this.")
    assert accessibility.violations(page) == []
    assert office.session_of(user)["customer"]["name"] == "Marta Kowalska"
    dialog.get_by_role("button", name="Erase", exact=True).click()
    panel = page.locator(".panel")
    expect(panel).to_contain_text("Erased on every node", timeout=20_000)
    expect(panel).to_contain_text("Node 1: finished")
    expect(panel).not_to_contain_text("Marta")
    expect(page.locator(".composer .closed")).to_contain_text("erased")
