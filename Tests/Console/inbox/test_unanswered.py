"""Unanswered customers in the lists and on the board, edits, and the reply target."""

import re

from accessibility import violations
from chatting import Chat
from driver.waiting import wait_until
from playwright.sync_api import expect
from presence import stay_online
from steps import open_session, send, tell_desk


def expect_open(page, name):
    expect(page.get_by_role("heading", name=name, level=1)).to_be_visible()


def configure(office, **settings):
    office.admin.put(f"/api/v1/projects/{office.project}", settings)


def results(office, user):
    """Whether each of the customer's waits met the reply target."""
    history = office.admin.get(f"/api/v1/sessions/{office.session_of(user)['id']}/history")
    return [item["replyTarget"]["met"] for item in history["items"] if "replyTarget" in item]


def test_the_longest_wait_is_first_and_opens_after_an_answer(inbox):
    page = inbox.ana
    names = ["First", "Second", "Third", "Fourth"]
    users = [inbox.customer_writes(name, "Hello") for name in names]
    inbox.customer_writes("First", "hello??", user=users[0])
    expect(page.locator(".session").first).to_contain_text("hello??")
    expect(page.locator(".session strong")).to_have_text(names)

    open_session(page, "First")
    send(page, "Here I am")
    expect(page.locator(".session strong")).to_have_text([*names[1:], "First"])
    page.keyboard.press("Alt+j")
    expect_open(page, "Second")
    page.keyboard.press("Alt+j")
    expect_open(page, "Third")
    send(page, "Done")
    expect(page.locator(".session strong")).to_have_text(["Second", "Fourth", "Third", "First"])
    page.keyboard.press("Alt+e")
    expect_open(page, "Second")
    send(page, "Sorry for the wait")
    expect(page.locator(".session strong")).to_have_text(["Fourth", "Second", "First"])
    inbox.customer_writes("Second", "One more thing", user=users[1])
    expect(page.locator(".session").nth(1)).to_contain_text("One more thing")
    page.keyboard.press("Alt+j")
    expect_open(page, "Fourth")

    # A further reply in an answered session also leads to the longest wait.
    send(page, "Hello")
    expect(page.locator(".session strong")).to_have_text(["Second", "Fourth", "First"])
    open_session(page, "First")
    send(page, "Your parcel has left")
    expect(page.locator(".message.ours .delivery")).to_have_text(["Sent"] * 2)
    expect(page.locator(".session strong")).to_have_text(["Second", "First", "Fourth"])
    page.keyboard.press("Alt+j")
    expect_open(page, "Second")


def test_every_view_follows_edits_and_deletions(office):
    chat = Chat(office, "Send it to Main Street 1")
    other = chat.page.context.new_page()
    other.goto(office.url)
    manager = office.desk_of_admin(at="#/all")
    pages = (chat.page, other, manager)

    def expect_rows(text, unread):
        for page in pages:
            expect(page.locator(".session")).to_contain_text(text)
            expect(page.locator(".session .unread")).to_have_text(unread)
        for page in pages[:2]:
            expect(page).to_have_title("(1) Roundhouse" if unread else "Roundhouse")

    send(chat.page, "Will do")
    expect_rows("Will do", [])
    chat.page.evaluate("location.hash = '#/mine'")
    expect(chat.page.locator(".session[aria-current]")).to_have_count(0)
    chat.act("edit", message_id=chat.first, text="Send it to Main Street 7")
    expect(chat.page.locator(".toast")).to_contain_text("Message edited: Marta Kowalska")
    expect_rows("Main Street 7", ["1"])
    expect(other.locator(".session.fresh")).to_contain_text("Message edited")
    open_session(chat.page, "Marta Kowalska")
    expect(other.locator(".session.fresh")).to_have_count(0)

    ana, path = office.api_of("Ana"), f"/api/v1/sessions/{office.session_of(chat.user)['id']}"
    send(chat.page, "Number 8, noted")
    reply = wait_until("the reply is sent", lambda: [
        item for item in ana.get(f"{path}/history")["items"]
        if item.get("text") == "Number 8, noted" and item["delivery"] == "sent"])[0]
    ana.put(f"{path}/messages/{reply['ordinal']}", {"text": "Number 7, noted"})
    expect_rows("Number 7, noted", [])
    ana.send("DELETE", f"{path}/messages/{reply['ordinal']}")
    expect_rows("Message deleted", ["1"])
    chat.fail("sendMessage", "Bad Request: something is wrong")
    send(chat.page, "Again")
    expect_rows("Reply not delivered", ["1"])

    chat.page.keyboard.press("Alt+e")
    expect(other.locator(".session")).to_have_count(0)
    chat.page.evaluate("location.hash = '#/mine'")
    expect(chat.page.locator(".talk > .blank")).to_be_visible()
    # An edit reopens the completed session.
    chat.act("edit", message_id=chat.first, text="Send it to Main Street 9")
    expect(chat.page.locator(".session.fresh")).to_contain_text("Main Street 9")
    expect(chat.page.locator(".toast", has_text="Main Street 9")).to_be_visible()
    expect(other.locator(".tabs .calling")).to_have_text("1")
    assert office.session_of(chat.user)["state"] == "assigned"
    open_session(chat.page, "Marta Kowalska")
    expect(chat.page.locator(".log")).to_contain_text("Main Street 9")
    expect(other.locator(".session:not(.fresh)")).to_have_count(1)


def test_the_board_shows_assigned_customers_who_wait_and_the_target_runs_out(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=1280)
    marta, tom = (office.customer_writes(name, "Hello") for name in ("Marta", "Tom"))
    manager = office.desk_of_admin(at="#/admin/board")
    expect(manager.locator(".boardassigned a")).to_have_text(["Marta", "Tom"])
    expect(manager.locator(".boardteam")).to_contain_text("2 unanswered, longest wait")
    expect(manager.get_by_text("Nobody is waiting")).to_have_count(0)

    configure(office, replyTargetSeconds=7200)
    expect(page.locator(".session .target")).to_have_text(["Due in 2 h"] * 2)
    open_session(page, "Tom")
    send(page, "Hello Tom")
    expect(page.locator(".head .target")).to_have_count(0)
    open_session(page, "Marta")
    expect(page.locator(".head .target")).to_have_text("Due in 2 h")
    expect(page.locator(".head .target")).to_be_in_viewport(ratio=0.9)

    configure(office, replyTargetSeconds=1)
    expect(page.locator(".target")).to_have_text(["Overdue"] * 2)
    expect(page.locator(".log")).to_contain_text("Reply target missed")
    expect(manager.locator(".toast")).to_contain_text("Reply overdue: Marta")
    expect(manager.locator(".boardassigned li")).to_have_text([re.compile("Marta.*AnaOverdue")])
    assert violations(page) == violations(manager) == []
    manager.evaluate("location.hash = '#/alerted'")
    expect(manager.locator(".tabs .alerted")).to_have_text("Overdue1")
    send(page, "Sorry")
    expect(manager.get_by_text("No overdue replies")).to_be_visible()
    assert (results(office, marta), results(office, tom)) == ([False], [True])


def test_an_open_session_gets_one_out_of_hours_message_and_its_target_waits(office):
    office.add_agent("Ana")
    stay_online(office, "Ana")
    tell_desk(office, outOfHours="We are closed")
    user = office.customer_writes("Marta", "Hello")
    path = f"/api/v1/sessions/{office.session_of(user)['id']}"
    configure(office, hours={"zone": "UTC", "week": []}, replyTargetSeconds=1)
    wait_until("the hours are resolved", lambda: "replyDueAt" in office.admin.get(path))
    for text in ("Anybody there?", "hello??"):
        office.customer_writes("Marta", text, user=user)
    assert [item["text"] for item in office.admin.get(f"{path}/history")["items"]] == [
        "Hello", "Anybody there?", "We are closed", "hello??"]
    session = office.admin.get(path)
    assert session["unansweredSince"] == session["openedAt"]
    assert session["replyDueAt"][:10] > session["openedAt"][:10]
