"""An agent sees why the wallet rule kept an automatic message from a customer."""

from playwright.sync_api import expect
from steps import open_session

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
