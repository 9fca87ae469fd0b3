"""Claiming, transferring, taking over, unassigning and completing sessions, and Undo."""

import pytest
from accessibility import violations
from chatting import reply_box
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session, prompt_responses, read_session, send

MANAGER = ("view", "reply", "manage")
MARTA, TOM = "Marta Kowalska", "Tom Okafor"
# Longer than an action can be undone, in milliseconds.
UNDO_OVER = 6_500


def action(page, name):
    return page.get_by_role("toolbar", name="Session actions").get_by_role(
        "button", name=name, exact=True)


def toast(page, text):
    return page.locator(".notice", has_text=text).last


def undo(page, text):
    toast(page, text).get_by_role("button", name="Undo").click()


def session_of(office, user):
    [session] = [s for s in office.admin.sessions("all") if s["customer"]["id"] == str(user)]
    return session


def owner(office, user):
    session = session_of(office, user)
    return session["owner"]["name"] if session["owner"] else session["state"]


def desk_with(office, *customers, page=None):
    """Ana's page with the first customer's session open, and the customers' IDs."""
    if not page:
        office.add_agent("Ana")
        page = office.desk_of("Ana")
    users = [office.customer_writes(name, "Hello") for name in customers]
    expect(page.locator(".session")).to_have_count(len(customers))
    read_session(page, customers[0])
    return page, users


def test_a_waiting_session_is_claimed_by_button_or_by_reply(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    ana, wei = office.desk_of("Ana", at="#/waiting"), office.desk_of("Wei", at="#/waiting")
    for name in ("Ana", "Wei"):
        office.api_of(name).put("/api/v1/me/presence", {"away": True})
    for name in (TOM, MARTA):
        office.customer_writes(name, "Hello?")
    wei.reload()
    for page in (ana, wei):
        open_session(page, TOM)
    action(ana, "Claim").click()
    expect(ana.locator(".head")).to_contain_text("Assigned to you")
    expect(ana.get_by_role("link", name="Mine")).to_have_attribute("aria-current", "page")
    expect(reply_box(ana)).to_be_focused()
    expect(wei.get_by_text("This session is not available")).to_be_visible()
    expect(wei.locator(".session", has_text=TOM)).to_have_count(0)
    open_session(wei, MARTA)
    expect(wei.locator(".log .event", has_text="Unassigned")).to_be_visible()
    send(wei, "I am here now")
    expect(wei.locator(".message.ours")).to_contain_text("I am here now")
    expect(wei.locator(".head")).to_contain_text("Assigned to you")
    expect(wei.get_by_role("link", name="Mine")).to_have_attribute("aria-current", "page")


@pytest.mark.quick
def test_transfers_to_nobody_to_an_absent_agent_and_with_a_note(inbox):
    inbox.add_agent("Wei")
    page, (marta, tom) = desk_with(inbox, MARTA, TOM, page=inbox.ana)
    action(page, "Transfer").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Transfer").click()
    expect(dialog.locator(".said")).to_contain_text("No other agent is eligible")
    dialog.get_by_role("radio", name="Wei").check()
    dialog.get_by_role("button", name="Transfer").click()
    expect(dialog.locator(".confirm")).to_contain_text("Wei is not available")
    expect(dialog.locator(".confirm li")).not_to_have_count(0)
    assert violations(page) == []
    assert owner(inbox, marta) == "Ana"
    dialog.get_by_role("button", name="Transfer anyway").click()
    expect(page.locator(".head h1")).to_have_text(TOM)
    wei = inbox.desk_of("Wei")
    action(page, "Transfer").click()
    dialog.get_by_role("radio", name="Wei").check()
    dialog.get_by_label("Team note").fill("Knows invoices")
    dialog.get_by_role("button", name="Transfer").click()
    expect(page.locator(".session")).to_have_count(0)
    open_session(wei, TOM)
    expect(wei.locator(".remark")).to_contain_text("Knows invoices")
    expect(wei.locator(".log")).to_contain_text("Transferred by Ana to you")
    assert [owner(inbox, user) for user in (marta, tom)] == ["Wei", "Wei"]


@pytest.mark.quick
def test_completing_moves_on_and_undo_restores_the_session_and_its_draft(inbox):
    page, (marta, _) = desk_with(inbox, MARTA, TOM, page=inbox.ana)
    reply_box(page).fill("half a thought")
    with prompt_responses(page):
        action(page, "Complete").click()
        page.get_by_role("button", name="Complete anyway").click()
        expect(page.locator(".head h1")).to_have_text(TOM)
        expect(reply_box(page)).to_be_focused()
    assert owner(inbox, marta) == "completed"
    expect(toast(page, "Completed")).to_contain_text("It has unsent text")
    undo(page, "Completed")
    expect(page.locator(".head h1")).to_have_text(MARTA)
    expect(reply_box(page)).to_have_js_property("value", "half a thought")
    assert owner(inbox, marta) == "Ana"

    reply_box(page).fill("")
    action(page, "Complete").click()
    toast(page, "Completed").hover()
    inbox.add_agent("Mia", permissions=MANAGER)
    path = f"/api/v1/sessions/{session_of(inbox, marta)['id']}"
    inbox.api_of("Mia").post(f"{path}/reopen", {"version": inbox.admin.get(path)["version"]})
    undo(page, "Completed")
    expect(toast(page, "Too late to undo")).to_contain_text("reopened")
    assert owner(inbox, marta) == "Mia"


def test_the_last_session_stays_open_when_completed_and_can_be_reopened(inbox):
    page, [marta] = desk_with(inbox, MARTA, page=inbox.ana)
    action(page, "Complete").click()
    expect(page.locator(".composer")).to_contain_text("This session is completed")
    action(page, "Reopen").click()
    expect(reply_box(page)).to_be_focused()
    action(page, "Complete").click()
    expect(page.locator(".session")).to_have_count(0)
    inbox.customer_writes(MARTA, "One more thing", marta)
    expect(page.locator(".session")).to_contain_text("One more thing")


def test_unassigning_can_be_undone_although_a_colleague_is_free(office):
    page, (marta, _) = desk_with(office, MARTA, TOM)
    office.add_agent("Wei")
    wei = office.desk_of("Wei")
    page.clock.install()
    reply_box(page).fill("half a thought")
    action(page, "Unassign").click()
    page.get_by_role("button", name="Unassign anyway").click()
    expect(page.locator(".head h1")).to_have_text(TOM)
    undo(page, "Unassigning")
    expect(reply_box(page)).to_have_js_property("value", "half a thought")
    page.clock.fast_forward(UNDO_OVER)
    send(page, "Still here")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    assert owner(office, marta) == "Ana"

    action(page, "Unassign").click()
    toast(page, "Unassigning").hover()
    page.clock.fast_forward(UNDO_OVER)
    expect(wei.locator(".session")).to_contain_text(MARTA)
    undo(page, "Unassigning")
    expect(toast(page, "Too late to undo")).to_contain_text("already unassigned")


def test_closing_the_page_or_signing_out_unassigns_at_once(office):
    page, (marta, tom) = desk_with(office, MARTA, TOM)
    action(page, "Unassign").click()
    expect(toast(page, "Unassigning")).to_be_visible()
    page.reload()
    wait_until("the session waits", lambda: owner(office, marta) == "unassigned")
    open_session(page, TOM)
    action(page, "Unassign").click()
    expect(page.locator(".composer").get_by_role("button", name="Undo")).to_be_visible()
    page.locator("button[popovertarget=menu]").click()
    page.get_by_role("button", name="Sign out").click()
    expect(page.locator("#login")).to_be_visible()
    assert owner(office, tom) == "unassigned"


def test_a_manager_steps_in_completes_and_takes_over(office):
    ana, (marta, tom) = desk_with(office, MARTA, TOM)
    office.add_agent("Mia", permissions=MANAGER)
    mia = office.desk_of("Mia", at="#/all")
    read_session(mia, MARTA)
    expect(mia.locator(".composer .closed")).to_contain_text("assigned to Ana.")
    mia.get_by_role("button", name="Step in").click()
    expect(reply_box(mia)).to_be_focused()
    send(mia, "Let me add something")
    expect(ana.locator(".message.ours .sender")).to_have_text("Mia")
    expect(action(ana, "Take over")).to_have_count(0)

    mia.clock.install()
    action(mia, "Complete").click()
    expect(mia.locator(".head h1")).to_have_text(TOM)
    undo(mia, "Completing")
    expect(mia.locator(".head h1")).to_have_text(MARTA)
    action(mia, "Complete").click()
    office.customer_writes(MARTA, "Wait!", marta)
    expect(mia.locator(".session", has_text="Wait!")).to_be_visible()
    mia.clock.fast_forward(UNDO_OVER)
    expect(toast(mia, "not completed")).to_contain_text("new message")
    assert owner(office, marta) == "Ana"

    action(mia, "Take over").click()
    expect(mia.get_by_role("dialog")).to_contain_text("Ana is online")
    mia.get_by_role("button", name="Cancel").click()
    office.api_of("Ana").put("/api/v1/me/presence", {"away": True})
    expect(mia.locator(".composer .closed")).to_contain_text("assigned to Ana (Away)")
    with prompt_responses(mia):
        action(mia, "Take over").click()
        expect(mia.locator(".log")).to_contain_text("Taken over by you from Ana")
        expect(reply_box(mia)).to_be_focused()
    assert owner(office, tom) == "Mia"


def test_a_session_that_becomes_available_while_it_is_open_shows_its_history(office):
    office.add_agent("Ana")
    wei = office.add_agent("Wei")
    office.desk_of("Ana")
    user = office.customer_writes(MARTA, "Where is my parcel?")
    session = wait_until("Ana has it", lambda: (each := office.session_of(user))["owner"] and each)
    page = office.desk_of("Wei", at=f"#/mine/{session['id']}")
    expect(page.get_by_text("This session is not available")).to_be_visible()
    office.api_of("Ana").post(f"/api/v1/sessions/{session['id']}/transfer",
                              {"version": session["version"], "to": wei})
    expect(page.locator(".message.theirs")).to_contain_text("Where is my parcel?")
    expect(page.locator(".log")).not_to_contain_text("Not found")
