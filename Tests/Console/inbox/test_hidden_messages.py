"""Customers' messages that stay hidden until the agent reveals them."""

from chatting import set_rules
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.translation import FakeTranslator
from playwright.sync_api import expect

QUESTION, QUESTION_DE = "Where is my order?", "Wo ist meine Bestellung?"
THANKS, THANKS_DE = "Glad to help!", "Gern geschehen!"


def test_a_message_that_the_program_deletes_is_hidden_until_revealed(inbox):
    chat = inbox.open_chat()
    page, log = chat.page, chat.page.locator(".log")
    inbox.admin.put(f"/api/v1/projects/{inbox.project}", {"botProgram": {"enabled": True}})
    number = chat.send(text="My password is hunter2")
    message = log.locator(".message").last
    expect(page.locator(".session")).to_contain_text("hunter2")
    expect(message).to_contain_text("hunter2")
    message.hover()
    message.get_by_role("button", name="Reply").click()
    expect(page.locator(".answers")).to_contain_text("hunter2")

    program = BotApi(inbox.url + PROGRAM_PATH, inbox.tokens[inbox.project])
    program.call("deleteMessage", chat_id=chat.user, message_id=number)
    for is_reloaded in (False, True):
        if is_reloaded:
            page.reload()
        expect(log.get_by_text("Deleted by the bot")).to_have_count(2)
        expect(page.locator("body")).not_to_contain_text("hunter2", use_inner_text=True)
    log.get_by_text("Show message").click()
    expect(log.get_by_text("hunter2")).to_be_visible()


def test_a_hidden_message_goes_to_the_translation_service_when_it_is_revealed(inbox, standin):
    service = FakeTranslator(standin)
    inbox.admin.put(f"/api/v1/projects/{inbox.project}/translation", service.settings())
    set_rules(inbox, ("Bestellung", "in", "confirm"))
    chat = inbox.open_chat(QUESTION_DE)
    log = chat.page.locator(".log")
    chat.send(text=THANKS_DE)
    expect(log.locator(".translated")).to_have_text([THANKS])
    assert service.texts() == [THANKS_DE]
    log.get_by_text("Show message").click()
    expect(log.get_by_text(QUESTION)).to_be_visible()
