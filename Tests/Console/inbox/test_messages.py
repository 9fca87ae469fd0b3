"""What messages carry: files, formatting, and changes of what was sent, through the page."""

import re

from chatting import PHOTO, reply_box, requested_urls
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session, send, style


def test_a_photo_is_a_thumbnail_that_opens_large(chat):
    page = chat.page

    def fetched():
        return [query for url in urls if "/messages/" in url for query in url.split("/file")[1:]]

    with requested_urls(page) as urls:
        chat.send(**PHOTO, caption="Look", size=1_500_000)
        bubble = page.locator(".message.theirs").last
        expect(bubble).to_contain_text("Look")
        expect(bubble.locator("img")).to_have_js_property("naturalWidth", 1)
        assert fetched() == ["?size=thumbnail"]
        bubble.get_by_role("button", name="Enlarge Photo").click()
        dialog = page.get_by_role("dialog", name="Photo")
        expect(dialog.locator("img")).to_have_js_property("naturalWidth", 1)
        save = dialog.get_by_role("link", name="Save Photo (1.4 MB)")
        expect(save).to_have_attribute("download", "Photo")
        assert fetched()[1:] == [""]


def test_what_a_customer_formats_is_shown_so_and_leads_nowhere_but_the_web(inbox):
    text = "bold code link evil <b>x</b>"
    page = inbox.ana
    inbox.customer_writes("Marta Kowalska", text, entities=[
        {"type": "bold", "offset": 0, "length": 4},
        {"type": "code", "offset": 5, "length": 4},
        {"type": "text_link", "offset": 10, "length": 4, "url": "https://a.example/"},
        {"type": "text_link", "offset": 15, "length": 4, "url": "javascript:alert(1)"}])
    open_session(page, "Marta Kowalska")
    bubble = page.locator(".message.theirs .text")
    expect(bubble).to_have_text(text)
    expect(bubble.locator("strong")).to_have_text("bold")
    expect(bubble.locator("code")).to_have_text("code")
    expect(bubble.locator("a")).to_have_count(1)
    expect(bubble.locator("a")).to_have_attribute("href", "https://a.example/")
    expect(bubble.locator("a")).to_have_attribute("rel", "noopener noreferrer")


def test_a_message_is_changed_and_deleted_and_the_desk_keeps_its_words(chat):
    page = chat.page
    send(page, "The old words")
    bubble = page.locator(".message.ours")
    expect(bubble.locator(".delivery")).to_have_text("Sent")
    bubble.hover()
    bubble.get_by_role("button", name="Edit").click()
    dialog = page.get_by_role("dialog", name="Edit message")
    expect(dialog.get_by_label("Text")).to_have_js_property("value", "The old words")
    dialog.get_by_label("Text").fill("The new words")
    style(dialog.get_by_label("Text"), "new", "Control+i")
    dialog.get_by_role("button", name="Save").click()
    expect(bubble.locator(".text")).to_have_text("The new words")
    expect(bubble.locator(".text em")).to_have_text("new")
    expect(bubble.locator(".before")).to_contain_text("The old words")
    expect(page.locator(".log")).to_contain_text("Message edited by you")
    bubble.hover()
    bubble.get_by_role("button", name="Delete").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(bubble).to_contain_text("Deleted for the customer")
    expect(bubble.locator(".tools")).to_have_count(0)
    expect(page.locator(".log")).to_contain_text("Message deleted by you")


def test_a_change_that_telegram_refuses_says_why(chat):
    page = chat.page
    send(page, "words")
    bubble = page.locator(".message.ours")
    expect(bubble.locator(".delivery")).to_have_text("Sent")
    chat.fail("editMessageText", "Bad Request: message to edit not found")
    bubble.hover()
    bubble.get_by_role("button", name="Edit").click()
    page.get_by_role("dialog").get_by_label("Text").fill("other words")
    page.get_by_role("dialog").get_by_role("button", name="Save").click()
    expect(page.locator(".event .aftermath").get_by_title("message to edit not found")
           ).to_contain_text("The message is no longer in the chat")
    expect(page.locator(".event").get_by_role("button", name="Try again")).to_be_visible()
    expect(bubble.locator(".text")).to_have_text("words")


def test_a_message_that_failed_is_taken_back(chat):
    page = chat.page
    chat.fail("sendMessage", "Bad Request: message is invalid")
    send(page, "words")
    bubble = page.locator(".message.ours")
    expect(bubble.locator(".delivery")).to_have_text("Not delivered")
    bubble.hover()
    bubble.get_by_role("button", name="Withdraw").click()
    page.get_by_role("dialog").get_by_role("button", name="Withdraw").click()
    expect(bubble.locator(".delivery")).to_have_text("Withdrawn")


def test_each_customer_is_told_that_somebody_types_now_and_then(chat):
    page, other = chat.page, chat.office.customer_writes("Omar Haddad", "Hello")
    expect(page.locator(".session", has_text="Omar Haddad")).to_be_visible()
    with page.expect_response("**/typing"):
        reply_box(page).press_sequentially("typing away")
    open_session(page, "Omar Haddad")
    with page.expect_response("**/typing"):
        reply_box(page).press_sequentially("at once")
    for user in (chat.user, other):
        path = f"/standin/chats/{chat.bot}/{user}"
        actions = wait_until("the indicator", lambda: chat.standin.get(path)["actions"])
        assert actions == ["typing"]


def test_kinds_of_items_from_a_newer_node_are_shown_as_plain_lines(inbox):
    def add_items(route):
        history = route.fetch().json()
        last = max(history["items"], key=lambda item: int(item["ordinal"]))
        history["items"] += [
            {"ordinal": str(int(last["ordinal"]) + step), "at": last["at"], "from": "system", **new}
            for step, new in enumerate([
                {"kind": "rated", "text": "<b>5</b>", "rating": {"score": 5}},
                {"kind": "constructor"}], 1)]
        route.fulfill(json=history)

    inbox.customer_writes("Marta Kowalska", "Hello")
    page = inbox.ana
    page.route(re.compile(r"/sessions/\d+/history"), add_items)
    open_session(page, "Marta Kowalska")
    expect(page.locator(".log .event")).to_contain_text(["Rated: <b>5</b>", "Constructor"])
    expect(page.locator(".message.theirs")).to_contain_text("Hello")


def test_a_screen_reader_names_a_sender_once(inbox, chat):
    inbox.admin.post(
        f"/api/v1/projects/{inbox.project}/customers/{chat.user}/notices", {"text": "Shipped"})
    log = chat.page.locator(".log")
    expect(log.locator(".delivery")).to_have_text("Sent")
    assert log.aria_snapshot().count("Notice from") == 1
