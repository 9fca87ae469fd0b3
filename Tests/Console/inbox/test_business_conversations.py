"""Conversations of a Telegram Business account."""

from accessibility import check_both_themes
from connected_chats import business_account, forum, new_person
from driver.api import request
from driver.waiting import wait_until
from office import Office
from playwright.sync_api import Locator, Page, expect
from shared_console import Inbox
from steps import enable_program, hold, read_session, send, tell_desk
from test_every_page import OVERFLOW


def message(page: Page, text: str) -> Locator:
    return page.locator(".message", has_text=text)


def test_an_agent_answers_as_the_account_and_sees_what_happens_in_telegram(inbox: Inbox) -> None:
    page, account = inbox.ana, business_account(inbox, "Maria Lopez")
    enable_program(inbox)
    inbox.admin.put(f"/api/v1/projects/{inbox.project}", {"features": ["broadcasts"]})
    ada = new_person(inbox, "Ada Byron")
    question = account.customer_writes(ada, "Is the blue one in stock?")
    account.greets(ada, "Thanks for writing!")
    expect(page.locator(".session")).to_contain_text("Via Maria Lopez")
    expect(page.locator(".session")).not_to_contain_text("Undelivered")
    read_session(page, "Ada Byron")
    expect(page.locator(".head")).to_contain_text("Via Maria Lopez")
    expect(page.locator(".reply-notes")).to_contain_text("You write as Maria Lopez")
    expect(page.locator(".panel-facts").first).to_contain_text(f"Telegram ID{ada}")
    expect(message(page, "Thanks for writing!")).to_contain_text("Automatic message from Telegram")
    for name in ("Return to bot", "Unsubscribe"):
        expect(page.get_by_role("button", name=name)).to_have_count(0)
    wait_until("the chat is read", lambda: account.screen(ada)["read_up_to"] >= question)

    send(page, "It is.")
    account.wait_reply(ada, "It is.")
    own = account.owner_writes(ada, "I will put it aside.")
    expect(page.locator(".message.ours", has_text="put it aside")).to_contain_text(
        "Maria Lopez · written in Telegram")
    account.edit(ada, own, "I will keep it until Friday.")
    expect(page.locator(".log")).to_contain_text("Maria Lopez edited a message")
    account.delete(ada, question)
    expect(message(page, "in stock")).to_contain_text("Deleted in Telegram")
    expect(page.locator(".log").get_by_text("Is the blue one in stock?")).to_be_hidden()
    check_both_themes(page, "business-conversation")


def test_an_obstacle_is_explained_at_once_and_keeps_the_draft(inbox: Inbox) -> None:
    page, account = inbox.ana, business_account(inbox)
    ada = new_person(inbox, "Ada Byron")
    account.customer_writes(ada, "Hello")
    read_session(page, "Ada Byron")
    send(page, "One moment")
    sent = message(page, "One moment")
    expect(sent.get_by_role("button", name="Delete")).to_have_count(1)
    reply, notes = page.get_by_role("textbox", name="Reply"), page.locator(".reply-notes")
    reply.fill("Half a sentence")

    account.connect(["can_read_messages"])
    expect(notes).to_contain_text("has not allowed the bot to reply")
    expect(sent.locator("button:not(:has(.icon))")).to_have_text(["Reply"])
    account.disconnect()
    expect(notes).to_contain_text("has disconnected the bot")
    expect(page.get_by_role("button", name="Send", exact=True)).to_be_disabled()
    expect(reply).to_be_focused()
    reply.press("Enter")
    expect(page.locator("#notices")).to_contain_text("has disconnected the bot")
    expect(reply).to_have_text("Half a sentence")

    account.reconnect()
    expect(notes).not_to_contain_text("disconnected")
    account.pause(ada)
    reply.press("Enter")
    expect(notes).to_contain_text("has paused the bot")
    account.resume(ada)
    message(page, "Half a sentence").get_by_role("button", name="Send again").press("Enter")
    account.wait_reply(ada, "Half a sentence")
    expect(reply).to_be_focused()
    expect(notes).not_to_contain_text("paused")


def test_the_window_runs_out_on_a_phone_in_chinese_whose_clock_is_wrong(office: Office) -> None:
    account = business_account(office)
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=390, height=844, locale="zh-CN",
                          prepare=lambda page: page.clock.install(time="2099-01-01"))
    account.customer_writes(new_person(office, "Ada Byron"), "你好")
    read_session(page, "Ada Byron")
    notes = page.locator(".reply-notes")
    expect(notes).to_contain_text("回复时限还剩 2")
    # The date of a response would take the page back to the node's time.
    hold(page, "**/api/v1/**")
    page.clock.fast_forward("23:30:00")
    expect(notes.locator(".soon")).to_contain_text("分钟")
    page.clock.fast_forward("31:00")
    expect(notes).to_contain_text("24 小时内回复")
    expect(page.locator(".composer .send")).to_be_disabled()
    assert not page.evaluate(OVERFLOW)
    check_both_themes(page, "business-window-phone")


def test_a_canned_file_goes_to_a_business_chat_and_to_a_topic(inbox: Inbox) -> None:
    headers = {"Cookie": inbox.admin.cookie, "Origin": inbox.url, "Content-Type": "application/pdf"}
    file = request(inbox.url, "POST", f"/api/v1/projects/{inbox.project}/files?name=list.pdf",
                   headers, b"Prices").json()
    tell_desk(inbox, cannedReplies=[{"name": "prices", "text": "Our prices", "files": [file]}])
    page, ada = inbox.ana, new_person(inbox, "Ada Byron")
    account, group = business_account(inbox), forum(inbox, "Northwind")
    topic = group.create_topic("Billing")
    account.customer_writes(ada, "How much?")

    def send_prices(name: str) -> None:
        read_session(page, name)
        reply = page.get_by_role("textbox", name="Reply", exact=True)
        reply.press_sequentially("/pri")
        expect(page.locator(".canned").get_by_role("option")).to_contain_text("list.pdf")
        reply.press("Tab")
        expect(page.get_by_role("list", name="Attached")).to_contain_text("list.pdf")
        reply.press("Enter")

    send_prices("Ada Byron")
    assert account.wait_reply(ada, "Our prices")["file_name"] == "list.pdf"
    group.write(ada, "And for us?", topic=topic)
    send_prices("Northwind / Billing")
    sent = group.wait_reply("Our prices")
    assert (sent["file_name"], sent["topic"]) == ("list.pdf", topic)
