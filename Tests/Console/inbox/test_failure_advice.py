"""What an agent reads under a message that Telegram refuses."""

import re

from chatting import Chat
from office import Office
from playwright.sync_api import expect


def test_a_refused_voice_message_is_explained_in_both_languages(office: Office) -> None:
    chat = Chat(office)
    page = chat.page
    chat.fail("sendVoice", "Bad Request: VOICE_MESSAGES_FORBIDDEN")
    page.get_by_role("button", name="Record a voice message").click()
    expect(page.get_by_role("timer")).to_have_text(re.compile("0:(0[1-9]|[1-5].)"))
    page.get_by_role("button", name="Send", exact=True).click()
    note = page.locator(".message.ours .aftermath")
    advice = ("The customer's privacy settings do not allow voice messages. "
              "Write your reply as text.")
    expect(note.get_by_title("Bad Request: VOICE_MESSAGES_FORBIDDEN")).to_have_text(advice)
    expect(note).not_to_contain_text("VOICE")
    session = office.session_of(chat.user)["id"]
    [item] = [each for each in office.admin.history(session) if each.get("delivery") == "failed"]
    assert (item["failureCode"], item["failureCause"], item["advice"]) == (
        "refused", "voiceForbidden", advice)

    phone = office.desk_of("Ana", at=f"#/mine/{session}", width=360, height=740, locale="zh-CN")
    chinese = "客户的隐私设置不允许接收语音消息。请改用文字回复。"
    expect(phone.locator(".aftermath")).to_contain_text(chinese)
    checkup = office.desk_of_admin(at=f"#/admin/projects/{office.project}/checkup", locale="zh-CN")
    row = checkup.locator("[data-check=deliveries]")
    expect(row.locator(".fix")).to_have_text(chinese)
    expect(row.locator("code")).to_have_text("Bad Request: VOICE_MESSAGES_FORBIDDEN")


def test_an_unknown_error_is_shown_with_general_advice(chat: Chat) -> None:
    chat.fail("sendMessage", "Bad Request: SOMETHING_NEW")
    chat.field.fill("Hello")
    chat.field.press("Enter")
    expect(chat.page.locator(".message.ours .aftermath")).to_contain_text(
        "Not delivered: Bad Request: SOMETHING_NEW. Try again. If that fails too, send a new")
