"""What the page does when the node, the network or Telegram fails."""

import re

import pytest
from outages import act, expect_no_change, go_away, reply_box, until, wired
from playwright.sync_api import expect
from steps import open_session, read_session, send

MARTA = 77
MANAGER = ("view", "reply", "manage")


@pytest.fixture
def desk(office):
    """Ana's page with one open session."""
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello", user=MARTA)
    open_session(page, "Marta Kowalska")
    return page


@pytest.fixture
def wire(office):
    """The live connection of such a page."""
    office.add_agent("Ana")
    wire = wired(office, "Ana")
    office.customer_writes("Marta Kowalska", "Hello", user=MARTA)
    open_session(wire.page, "Marta Kowalska")
    return wire


def telegram_fails(office, effect="fail", **fields):
    office.standin.post(f"/standin/bots/{office.bots[office.project]}/faults", {
        "method": "sendMessage", "effect": effect, **fields})


def copies(office, text):
    """How often the session's history has a text."""
    history = office.admin.history(office.session_of(MARTA)["id"])
    return sum(item.get("text") == text for item in history)


def test_a_failed_message_says_why_and_can_be_sent_again(desk, office):
    telegram_fails(office, code=401, description="Unauthorized")
    send(desk, "Are you there?")
    bubble = desk.locator(".message.ours")
    expect(bubble).to_contain_text(re.compile("Not delivered: .*Unauthorized.*Ask a manager"))
    again = bubble.get_by_role("button", name="Send again")
    desk.route("**/resend", lambda route: route.abort(), times=1)
    again.click()
    expect(desk.locator(".notice")).to_contain_text("Not sent again")
    # A node sends one message per second to a chat.
    office.cluster.advance(1)
    again.click()
    expect(bubble.locator(".delivery")).to_have_text("Sent")
    expect(bubble).not_to_contain_text("Ask a manager")
    assert str(office.chat(MARTA)).count("Are you there?") == 1


def test_unreachable_customers_are_told_apart(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    for name, code, description, says, is_open in [
        ("Bo One", 403, "Forbidden: bot was blocked by the user", "blocked the bot", False),
        ("Cy Two", 403, "Forbidden: user is deactivated", "account", False),
        ("Di Three", 400, "Bad Request: chat not found", "Start", True),
        ("Ed Four", 403, "Forbidden: bot can't send messages to bots", "manager", True),
    ]:
        office.customer_writes(name, "Hello")
        open_session(page, name)
        telegram_fails(office, code=code, description=description)
        send(page, "Are you there?")
        expect(page.locator(".message.ours")).to_contain_text("Not delivered")
        expect(page.locator(".composer .closed")).to_contain_text(says)
        expect(reply_box(page)).to_be_visible(visible=is_open)


def test_an_uncertain_message_is_repeated_only_by_a_person(desk, office):
    telegram_fails(office, "drop_afterwards")
    send(desk, "Your order is ready")
    bubble = desk.locator(".message.ours")
    expect(bubble).to_contain_text("It may or may not have arrived")
    assert str(office.chat(MARTA)).count("Your order is ready") == 1
    office.cluster.advance(1)
    bubble.get_by_role("button", name="Send again").click()
    expect(bubble.locator(".delivery")).to_have_text("Sent")
    expect(bubble.get_by_role("button", name="Send again")).to_have_count(0)


@pytest.mark.quick
def test_a_lost_connection_is_shown_and_everything_missed_arrives_once(wire, office):
    desk = wire.page
    reply_box(desk).fill("a draft")
    wire.cut()
    expect(desk.locator(".banner")).to_contain_text("Connection lost, read-only.")
    expect(desk.get_by_role("button", name="Complete", exact=True)).to_be_disabled()
    expect(desk.locator(".belief")).to_have_text("Offline")
    desk.get_by_label("Files to send").set_input_files(
        {"name": "a.txt", "mimeType": "text/plain", "buffer": b"A file"})
    expect(desk.get_by_role("list", name="Attached")).to_contain_text("a.txt")
    reply_box(desk).press("Enter")
    expect(desk.locator(".notice", has_text="Files need a connection")).to_be_visible()
    office.customer_writes("Marta Kowalska", "Said meanwhile", user=MARTA)
    office.customer_writes("Marta Kowalska", "And this", user=MARTA)
    wire.mend()
    expect(desk.locator(".message.theirs")).to_have_count(3)
    expect(desk.locator(".log").get_by_text("Said meanwhile", exact=True)).to_have_count(1)
    expect(reply_box(desk)).to_have_js_property("value", "a draft")


@pytest.mark.quick
def test_a_reply_with_an_unknown_outcome_is_looked_for_and_never_doubled(desk, office):
    sent, pending = desk.locator(".message.ours:not(.pending)"), desk.locator(".message.pending")
    keys = []
    desk.on("request", lambda request: keys.append(request.headers["idempotency-key"])
            if request.url.endswith("/reply") else None)

    desk.route("**/reply", lambda route: route.abort(), times=1)
    send(desk, "Lost on the way")
    expect(pending).to_contain_text("did not arrive")
    pending.get_by_role("button", name="Send again").click()
    expect(sent).to_contain_text("Lost on the way")
    assert len(keys) == 2 and len(set(keys)) == 1

    def lose_response(route):
        route.fetch()
        route.abort()
    desk.route("**/reply", lose_response, times=1)
    send(desk, "Said exactly once")
    expect(sent).to_have_count(2)
    expect(pending).to_have_count(0)
    assert copies(office, "Said exactly once") == 1

    desk.route("**/reply", lambda route: route.abort())
    send(desk, "Better late")
    expect(pending).to_contain_text("did not arrive")
    session = office.session_of(MARTA)["id"]
    office.api_of("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Better late"})
    expect(sent).to_have_count(3)
    expect(pending).to_have_count(0)


def test_a_refresh_brings_missed_sessions_and_does_not_interrupt_typing(wire, office):
    desk = wire.page
    wire.is_muted = True
    office.customer_writes("Missed One", "You did not see me")
    reply_box(desk).press_sequentially("The ")
    expect(desk.locator(".session")).to_have_count(1)
    wire.refresh()
    desk.keyboard.type("bee came back", delay=30)
    expect(desk.locator(".session")).to_have_count(2)
    expect(reply_box(desk)).to_have_js_property("value", "The bee came back")
    assert office.session_of(MARTA)["state"] == "assigned"


def test_letters_for_a_reply_box_that_went_away_are_no_commands(office):
    office.add_agent("Mia", permissions=MANAGER)
    wei = office.add_agent("Wei")
    page = office.desk_of("Mia")
    office.api_of("Wei")
    office.customer_writes("Marta Kowalska", "Hello", user=MARTA)
    open_session(page, "Marta Kowalska")
    page.clock.set_fixed_time(1_800_000_000)
    reply_box(page).press_sequentially("We ")
    act(office.admin, office.session_of(MARTA)["id"], "transfer", to=wei, confirm=True)
    expect(page.locator(".composer .closed")).to_contain_text("Wei")
    with expect_no_change(page):
        page.keyboard.type("see")
    expect(page.locator(".notice")).to_have_count(0)
    assert office.session_of(MARTA)["owner"]["id"] == wei


def test_a_transfer_takes_nothing_from_an_agent_who_got_the_session_meanwhile(office):
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=MANAGER)
    wei = office.add_agent("Wei")
    office.api_of("Wei")
    page = office.desk_of("Mia", at="#/waiting")
    go_away(page)
    office.customer_writes("Marta Kowalska", "Hello", user=MARTA)
    open_session(page, "Marta Kowalska")
    page.get_by_role("button", name="Assign", exact=True).first.click()
    expect(page.get_by_role("dialog")).to_be_visible()
    act(office.admin, office.session_of(MARTA)["id"], "transfer", to=wei, confirm=True)
    expect(page.locator(".head")).to_contain_text("Wei")
    page.get_by_role("dialog").get_by_role("button", name="Assign").click()
    expect(page.get_by_role("dialog")).to_contain_text("Wei has this session now.")
    assert office.session_of(MARTA)["owner"]["id"] == wei


def test_a_reply_does_not_claim_a_session_that_changed_hands_meanwhile(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    wire = wired(office, "Ana", at="#/waiting")
    page = wire.page
    go_away(page)
    office.customer_writes("Marta Kowalska", "Is anybody there?", user=MARTA)
    open_session(page, "Marta Kowalska")
    expect(page.locator(".message.theirs")).to_have_count(1)
    wire.is_muted = True
    wei, session = office.api_of("Wei"), office.session_of(MARTA)["id"]
    act(wei, session, "claim")
    act(wei, session, "give-back")
    send(page, "I can help")
    pending = page.locator(".message.pending")
    expect(pending).to_contain_text("Version conflict")
    assert office.session_of(MARTA)["owner"] is None
    wire.is_muted = False
    with page.expect_response(re.compile(r"/history\?")):
        wire.refresh()
    pending.get_by_role("button", name="Send again").click()
    expect(page.locator(".message.ours:not(.pending)")).to_contain_text("I can help")
    assert office.session_of(MARTA)["owner"]["name"] == "Ana"


def test_a_conflict_names_the_owner(office):
    office.add_agent("Ana", permissions=("view", "reply"))
    wei = office.add_agent("Wei")
    office.api_of("Wei")
    wire = wired(office, "Ana")
    page = wire.page
    office.customer_writes("Marta Kowalska", "Hello", user=MARTA)
    read_session(page, "Marta Kowalska")
    held = []
    page.route("**/complete", lambda route: held.append(route))
    page.get_by_role("button", name="Complete", exact=True).click()
    until(page, "the page sends its request", lambda: held)
    wire.is_muted = True
    act(office.admin, office.session_of(MARTA)["id"], "transfer", to=wei, confirm=True)
    held[0].continue_()
    expect(page.locator(".notice", has_text="Wei has this session now.")).to_be_visible()


def test_an_ended_sign_in_is_noticed_when_the_connection_is_refused(wire):
    desk = wire.page
    desk.context.clear_cookies()
    wire.drop()
    expect(desk.get_by_role("alert").filter(has_text="Your sign-in has ended")).to_be_visible()


def test_a_node_that_is_down_at_the_start_can_be_tried_again(office):
    page = office.blank_page()
    page.route("**/api/v1/me", lambda route: route.abort())
    page.goto(office.url)
    expect(page.get_by_text("The node did not respond.")).to_be_visible()
    page.unroute("**/api/v1/me")
    page.get_by_role("button", name="Try again").click()
    expect(page.locator(".trouble")).to_have_count(0)
    expect(page.get_by_role("heading", name="Sign in to Roundhouse")).to_be_visible()


def test_a_hidden_tab_is_reported_and_stays_hidden_when_it_reconnects(wire, office):
    desk, belief = wire.page, wire.page.locator(".belief")
    show = """hidden => {
        Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
    }"""
    office.admin.put(f"/api/v1/projects/{office.project}", {"hiddenGraceSeconds": 5})
    desk.clock.set_fixed_time(1_800_000_000)
    desk.evaluate(show, True)
    office.cluster.advance_until(
        "the grace period ends", lambda: belief.inner_text() == "Tab hidden", within=10)
    desk.clock.set_fixed_time(1_800_000_007)
    wire.drop()
    until(desk, "the page reconnects", lambda: len(wire.urls) == 2)
    expect(belief).to_have_text("Tab hidden")
    assert "hidden=" not in wire.urls[0] and wire.urls[1].endswith("&hidden=7")
    tom = office.customer_writes("Tom Okafor", "Is anybody there?")
    assert office.session_of(tom)["state"] == "unassigned"
    desk.evaluate(show, False)
    expect(belief).to_have_text("Online")
