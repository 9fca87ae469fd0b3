"""An agent sees why the wallet rule kept an automatic message from a customer."""

from playwright.sync_api import expect
from steps import open_session, send

TRON = "TGvpyEEaJHQAoEc22FfE6fFFF4AWDGyi5x"


def test_a_blocked_welcome_shows_its_reason_and_can_be_sent_once_approved(inbox):
    project = f"/api/v1/projects/{inbox.project}"
    inbox.admin.put(f"{project}/desk", {"welcome": f"Pay to {TRON}"})
    inbox.admin.put(f"{project}/moderation", {"rules": [], "wallets": {"action": "block"}})
    inbox.customer_writes("Omar Haddad", "Hello")
    page = inbox.ana
    open_session(page, "Omar Haddad")
    reason = page.get_by_text("Not delivered: the message has a wallet address")
    expect(reason).to_be_visible()
    inbox.admin.put(f"{project}/moderation", {
        "rules": [], "wallets": {"action": "block", "approved": [TRON]}})
    page.get_by_role("button", name="Send again").click()
    expect(reason).to_be_hidden()


def test_a_blocked_edit_stays_in_its_dialog_with_the_reason(inbox):
    inbox.admin.put(f"/api/v1/projects/{inbox.project}/moderation",
                    {"rules": [], "wallets": {"action": "block"}})
    chat = inbox.open_chat()
    send(chat.page, "Pay here")
    expect(chat.page.locator(".message.ours .delivery")).to_have_text("Sent")
    chat.field.press("ArrowUp")
    words = chat.page.locator("dialog rich-text")
    words.fill(f"Pay to {TRON}")
    words.press("Enter")
    expect(chat.page.get_by_role("dialog")).to_contain_text("wallet address (TRON)")
    assert [each["text"] for each in chat.received(1)] == ["Pay here"]


def test_the_advice_fits_a_file_and_an_unconfirmed_reply(inbox):
    inbox.admin.put(f"/api/v1/projects/{inbox.project}/moderation",
                    {"rules": [], "wallets": {"action": "confirm"}})
    chat = inbox.open_chat()
    page = chat.page
    cancel = page.get_by_role("dialog").get_by_role("button", name="Cancel")
    send(page, f"Pay to {TRON}")
    expect(cancel).to_be_visible()
    expect(page.locator(".log")).to_contain_text("Change the text, or confirm to send it.")
    cancel.click()
    page.get_by_label("Files to send").set_input_files(
        {"name": f"{TRON}.txt", "mimeType": "text/plain", "buffer": b"bill"})
    send(page, "Your bill")
    expect(page.locator(".attached")).to_contain_text("in the caption or in a file's name")
    cancel.click()
