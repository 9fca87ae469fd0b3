"""The composer: focus, drafts, canned replies, moderation, and the history above it."""

import pytest
from accessibility import violations
from chatting import Chat, reply_box, set_rules
from playwright.sync_api import expect
from steps import hold, open_session, send, tell_desk

CANNED = [
    {"name": "Greeting", "text": "Hello {customer},\nhow can I help?"},
    {"name": "Refund", "text": "Thank you. Your refund is on its way."},
    {"name": "Thanks", "text": "You are welcome. {agent}"},
    {"name": "退款", "text": "退款将在三天内到账。"},
]


@pytest.mark.quick
def test_opening_a_session_focuses_the_composer_and_each_draft_is_kept(inbox):
    chat = inbox.open_chat()
    page = chat.page
    inbox.customer_writes("Tom Okafor", "Can you help?")
    release = hold(page, "**/history?*")
    open_session(page, "Tom Okafor")
    page.keyboard.type("Yes, sure")
    expect(page.get_by_text("Loading the conversation")).to_be_visible()
    release()
    expect(page.locator(".log")).to_contain_text("Can you help?")
    open_session(page, "Tom Okafor")
    page.keyboard.type("!")
    expect(chat.field).to_have_js_property("value", "Yes, sure!")
    page.locator(".session", has_text="Marta").press("Enter")
    expect(chat.field).to_have_js_property("value", "")
    expect(chat.field).to_be_focused()
    open_session(page, "Tom Okafor")
    expect(chat.field).to_have_js_property("value", "Yes, sure!")
    expect(page.locator(".head")).to_contain_text("Assigned to you")


def test_a_touch_screen_keeps_its_keyboard_down_and_shows_tools_on_tap(office):
    chat = Chat(office, width=390, height=800, has_touch=True, is_mobile=True)
    expect(chat.field).to_be_visible()
    expect(chat.field).not_to_be_focused()
    chat.page.locator(".bubble").tap()
    chat.page.locator(".tools").get_by_role("button", name="Reply").tap()
    expect(chat.page.locator(".composer .answers")).to_contain_text("Hello")


@pytest.mark.quick
def test_replies_are_shown_and_delivered_once_each(chat):
    texts = ["Good morning <b>Marta</b>", "ok", "ok"]
    for text in texts:
        send(chat.page, text)
    expect(chat.page.locator(".message.ours .delivery")).to_have_text(["Sent"] * 3)
    expect(chat.page.locator(".message.ours .text")).to_have_text(texts)
    expect(chat.page).to_have_title("Roundhouse")
    assert [each["text"] for each in chat.received(3)] == texts
    chat.send(text="Thank you")
    expect(chat.page.locator(".message.theirs").last).to_contain_text("Thank you")


def test_a_slash_searches_and_inserts_canned_replies(inbox):
    tell_desk(inbox, cannedReplies=CANNED)
    chat = inbox.open_chat()
    page, keys, field = chat.page, chat.page.keyboard, chat.field
    options = page.get_by_role("listbox", name="Canned replies").get_by_role("option")
    keys.type("/")
    expect(options).to_have_count(4)
    assert violations(page) == []
    keys.type("THANK")
    expect(options.locator("strong")).to_have_text(["Thanks", "Refund"])
    keys.press("ArrowDown")
    expect(page.get_by_role("note", name="Full text")).to_have_text(CANNED[1]["text"])
    expect(field).to_have_attribute("aria-activedescendant", options.last.get_attribute("id"))
    keys.press("ArrowDown")
    keys.press("Enter")
    expect(field).to_have_js_property("value", "You are welcome. Ana")
    keys.type(" /gr")
    expect(options).to_have_count(1)
    keys.press("Tab")
    expect(field).to_have_js_property(
        "value", "You are welcome. Ana Hello Marta Kowalska,\nhow can I help?")
    keys.press("Control+z")
    expect(field).to_have_js_property("value", "You are welcome. Ana /gr")

    field.clear()
    keys.type("/re")
    expect(options).not_to_have_count(0)
    keys.press("Escape")
    keys.type("fund and/or a / b")
    expect(page.locator(".canned")).to_be_hidden()
    keys.press("Enter")
    keys.type("/start")
    expect(page.locator(".canned")).to_contain_text("No canned reply matches")
    keys.press("Enter")
    page.get_by_role("button", name="Canned replies").click()
    keys.type("way")
    expect(options).to_have_count(1)
    options.click()
    keys.press("Enter")
    assert [each["text"] for each in chat.received(3)] == [
        "/refund and/or a / b", "/start", CANNED[1]["text"]]


@pytest.mark.parametrize(("key", "is_composing"), [("Tab", False), ("Enter", False), ("Tab", True)])
def test_a_canned_reply_can_be_chosen_before_the_list_has_loaded(inbox, key, is_composing):
    tell_desk(inbox, cannedReplies=CANNED)
    chat = inbox.open_chat()
    page, keys = chat.page, chat.page.keyboard
    release = hold(page, "**/canned")
    with page.expect_request("**/canned"):
        chat.field.press_sequentially("/ref")
    keys.press(key)
    keys.type(" Bye")
    if is_composing:
        page.context.new_cdp_session(page).send(
            "Input.imeSetComposition", {"text": "hao", "selectionStart": 3, "selectionEnd": 3})
    with page.expect_request_finished(lambda request: request.url.endswith("/canned")):
        release()
    keys.insert_text("好")
    text = f"{CANNED[1]['text']} Bye好"
    expect(chat.field).to_have_js_property("value", text)
    keys.type("!")
    keys.press("Enter")
    assert chat.received(1)[0]["text"] == f"{text}!"


def test_canned_replies_with_an_input_method_and_a_slow_or_failed_request(inbox):
    tell_desk(inbox, cannedReplies=CANNED)
    chat = inbox.open_chat()
    page, keys = chat.page, chat.page.keyboard
    release = hold(page, "**/canned")
    with page.expect_request("**/canned"):
        chat.field.press_sequentially("/th")
    keys.press("Enter")
    expect(chat.field).to_have_js_property("value", "/th")
    release(lambda route: route.abort())
    expect(page.locator(".canned")).to_contain_text("could not be loaded")
    chat.field.clear()
    keys.insert_text("、")
    options = page.locator(".canned").get_by_role("option")
    expect(options).to_have_count(4)
    browser = page.context.new_cdp_session(page)
    browser.send(
        "Input.imeSetComposition", {"text": "tui kuan", "selectionStart": 8, "selectionEnd": 8})
    for key in ("Escape", "Enter"):
        for kind in ("rawKeyDown", "keyUp"):
            browser.send("Input.dispatchKeyEvent", {
                "type": kind, "key": key, "code": key, "windowsVirtualKeyCode": 229})
    browser.send("Input.insertText", {"text": "退款"})
    expect(options).to_have_count(1)
    expect(chat.field).to_have_js_property("value", "、退款")
    keys.press("Enter")
    expect(chat.field).to_have_js_property("value", CANNED[3]["text"])


def test_moderation_rules_confirm_block_and_hide(inbox):
    set_rules(
        inbox, ("price", "out", "confirm"), ("bribe", "out", "block"), ("hell", "in", "confirm"))
    chat = inbox.open_chat("What the hell")
    page, log = chat.page, chat.page.locator(".log")
    text = page.locator(".message.theirs .text")
    expect(log).to_contain_text('Flagged by rule "hell"')
    expect(text).to_be_hidden()
    log.get_by_text("Hidden by a moderation rule").click()
    expect(text).to_be_visible()
    send(page, "The price is 5")
    dialog = page.get_by_role("dialog", name="Send this message?")
    expect(dialog).to_contain_text('rule "price"')
    dialog.get_by_role("button", name="Send anyway").click()
    expect(log).to_contain_text('Sent by you despite rule "price"')
    send(page, "The *price* is 6")
    dialog.get_by_role("button", name="Cancel").click()
    expect(chat.field).to_have_js_property("value", "The *price* is 6")
    expect(page.locator(".message.pending")).to_have_count(0)
    send(page, "Take a bribe")
    expect(log).to_contain_text('A reply from you was blocked by rule "bribe"')
    page.locator(".message.pending").get_by_role("button", name="Edit").click()
    expect(chat.field).to_have_js_property("value", "Take a bribe")
    assert [each["text"] for each in chat.received(1)] == ["The price is 5"]


def test_long_histories_load_in_pages_without_jumping(office):
    office.add_agent("Ana")
    user = office.customer_writes("Marta Kowalska", "message 1")
    for number in range(2, 121):
        office.customer_writes("Marta Kowalska", f"message {number}", user)
    office.api_of("Ana").post(
        f"/api/v1/sessions/{office.session_of(user)['id']}/reply", {"text": "Answered"})
    page = office.desk_of("Ana")
    open_session(page, "Marta Kowalska")
    log = page.locator(".log")
    expect(log.get_by_text("message 120", exact=True)).to_be_in_viewport()
    expect(log.get_by_text("message 1", exact=True)).to_have_count(0)
    shown = page.locator(".message.theirs")
    while (count := shown.count()) < 120:
        first = shown.first.locator(".text").inner_text()
        page.locator(".middle > .scroll").evaluate("node => { node.scrollTop = 0; }")
        expect(shown).not_to_have_count(count)
        expect(log.get_by_text(first, exact=True)).to_be_in_viewport()
    expect(shown).to_have_count(120)
    expect(reply_box(page)).to_be_focused()
    page.get_by_role("button", name="Newest").click()
    expect(log.get_by_text("message 120", exact=True)).to_be_in_viewport()
