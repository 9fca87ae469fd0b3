"""What comes late finds the page as it is by then: nothing is undone, mixed up or lost."""

import re

import pytest
from playwright.sync_api import expect
from steps import hold, open_session, tell_desk

pytestmark = pytest.mark.mock

HISTORY = re.compile(r"/history\?")


@pytest.fixture
def desk(office, node):
    """Ana's page with two sessions, the first of them open."""
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("First One", "Hello")
    office.customer_writes("Second One", "Hello")
    open_session(page, "First One")
    expect(page.locator(".message.theirs")).to_have_count(1)
    return page


def first(node):
    """The session of First One."""
    return next(each for each in node.desk.sessions.values()
                if each["customer"]["name"] == "First One")


def write_on(node, count=1):
    """First One writes again, so many times."""
    session = first(node)
    node.do(lambda state: [state.customer_writes(
        session["project"], int(session["customer"]["id"]), "", f"And {number}")
        for number in range(count)])


def come_back(page, node):
    """The page finds the node again."""
    node.mend()
    page.evaluate("dispatchEvent(new Event('online'))")
    expect(page.locator(".banner")).to_be_hidden()


def test_canned_replies_are_offered_for_the_session_that_asked(desk, office):
    tell_desk(office, cannedReplies=[{"name": "Thanks", "text": "Thank you {customer}"}])
    let_go = hold(desk, "**/canned")
    with desk.expect_request("**/canned"):
        desk.get_by_role("button", name="Canned").click()
    open_session(desk, "Second One")
    let_go()
    desk.get_by_role("button", name="Canned").click()
    desk.get_by_role("dialog").get_by_role("button", name="Thanks").click()
    expect(desk.get_by_role("textbox", name="Reply", exact=True)).to_have_value("Thank you Second One")


def test_of_two_searches_the_second_is_shown(desk, office):
    office.customer_writes("Third One", "Goodbye")
    desk.get_by_role("button", name="Search").click()
    dialog = desk.get_by_role("dialog")
    let_go = hold(desk, re.compile(r"/search\?"))
    for words in ("Hello", "Goodbye"):
        dialog.get_by_label("Words").fill(words)
        with desk.expect_request(re.compile(r"/search\?")):
            dialog.get_by_role("button", name="Search").click()
    let_go()
    found = dialog.get_by_label("Found").get_by_role("listitem")
    expect(found).to_contain_text(["Third One"])
    expect(found).to_have_count(1)


def test_a_late_claim_does_not_lead_away_from_another_session(desk, office):
    desk.get_by_role("switch", name="Available").click()
    expect(desk.locator(".belief")).to_have_text("Away")
    office.customer_writes("Tom Okafor", "Is anybody there?")
    desk.get_by_role("link", name="Waiting").click()
    open_session(desk, "Tom Okafor")
    let_go = hold(desk, "**/claim")
    with desk.expect_request("**/claim"):
        desk.get_by_role("button", name="Claim", exact=True).click()
    desk.get_by_role("link", name="Mine").click()
    open_session(desk, "First One")
    here = desk.evaluate("location.hash")
    let_go()
    expect(desk.locator(".notice")).to_contain_text("Tom Okafor is yours now")
    assert desk.evaluate("location.hash") == here


def test_what_is_written_while_a_note_is_saved_stays(desk):
    note = desk.get_by_role("textbox", name="About this session")
    let_go = hold(desk, "**/notes")
    note.fill("Likes tea")
    desk.get_by_role("button", name="Note for me").click()
    expect(note).to_have_value("")
    note.fill("Hates phones")
    let_go()
    expect(desk.locator(".remark.private")).to_contain_text("Likes tea")
    expect(note).to_have_value("Hates phones")


def test_a_note_that_may_have_been_written_comes_back_and_is_written_once(desk):
    keys = []
    desk.on("request", lambda request: keys.append(request.headers["idempotency-key"])
            if request.url.endswith("/notes") else None)
    note = desk.get_by_role("textbox", name="About this session")
    let_go = hold(desk, "**/notes")
    note.fill("Likes tea")
    desk.get_by_role("button", name="Note for me").click()
    expect(note).to_have_value("")
    let_go(lambda route: route.abort())
    expect(desk.locator(".notice")).to_contain_text("Perhaps not written")
    expect(note).to_have_value("Likes tea")
    desk.get_by_role("button", name="Note for me").click()
    expect(desk.locator(".remark.private")).to_contain_text("Likes tea")
    expect(note).to_have_value("")
    assert len(keys) == 2 and len(set(keys)) == 1


def test_an_old_page_of_a_history_undoes_nothing_that_was_told_since(desk, node):
    held = []
    desk.route(HISTORY, lambda route: held.append((route, route.fetch())))
    desk.evaluate("dispatchEvent(new HashChangeEvent('hashchange'))")
    while not held:
        desk.wait_for_timeout(10)
    key = first(node)["id"]

    def change(state):
        item = state.history[key][0]
        item["text"] = "Hello from Oslo"
        state.entry("item", key, item)
    node.do(change)
    log = desk.locator(".log")
    expect(log).to_contain_text("Hello from Oslo")
    [(route, answer)] = held
    page = answer.json()
    page["items"].append({
        "ordinal": "9", "at": page["items"][0]["at"], "kind": "message", "from": "customer",
        "messageKind": "text", "text": "Came with the answer"})
    # The node had applied more when it answered than it had when it read.
    route.fulfill(json=page, headers={"Roundhouse-Index": str(node.desk.index)})
    expect(log).to_contain_text("Came with the answer")
    expect(log).to_contain_text("Hello from Oslo")


def test_what_was_missed_for_long_leaves_no_hole_in_a_conversation(desk, node):
    node.cut()
    expect(desk.locator(".banner")).to_be_visible()
    write_on(node, 60)
    let_go = hold(desk, HISTORY)
    come_back(desk, node)
    write_on(node)
    shown = desk.locator(".message.theirs")
    expect(shown).to_have_count(2)
    let_go()
    expect(shown).to_have_count(50)
    desk.locator(".middle > .scroll").evaluate("node => { node.scrollTop = 0; }")
    expect(shown).to_have_count(62)


def test_a_conversation_is_read_again_if_it_was_being_read_when_the_page_came_back(desk, node):
    let_go = hold(desk, HISTORY)
    with desk.expect_response(re.compile(r"/sessions/\d+$")), desk.expect_request(HISTORY):
        desk.evaluate("dispatchEvent(new HashChangeEvent('hashchange'))")
    node.cut()
    expect(desk.locator(".banner")).to_be_visible()
    write_on(node)
    come_back(desk, node)
    let_go(lambda route: route.abort())
    expect(desk.locator(".message.theirs")).to_have_count(2)


def test_what_one_agent_asked_for_is_not_shown_to_the_next(desk, node, office):
    office.add_agent("Wei")
    held = []

    def take(route):
        if held:
            route.continue_()
        else:
            held.append((route, route.fetch()))
    desk.get_by_role("button", name="Complete", exact=True).click()
    expect(desk.locator(".composer")).to_contain_text("This session is completed")
    desk.route(re.compile("list=completed"), take)
    desk.get_by_role("link", name="Completed").click()
    while not held:
        desk.wait_for_timeout(10)
    desk.get_by_role("button", name="settings and sign-out").click()
    desk.get_by_role("button", name="Sign out").click()
    office.sign_in(desk, office.agents["Wei"], f"{office.agents['Wei']}-password")
    expect(desk.get_by_text("Nothing completed yet")).to_be_visible()
    [(route, answer)] = held
    route.fulfill(response=answer)
    desk.wait_for_timeout(100)
    expect(desk.locator(".session")).to_have_count(0)
