"""Replies that do not arrive after the agent has finished with the session."""

import pytest
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import enable_program, open_session, read_session, send

MARTA = "Marta Kowalska"
REPLY = "Your refund is on its way"
CLEAR_NOTICES = "async () => (await import('/assets/lib/notice.js')).clearNotices()"


def telegram_fails(office):
    office.standin.post(f"/standin/bots/{office.bots[office.project]}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 502, "description": "Bad Gateway"})


def tab(page):
    return page.locator(".tabs a", has_text="Undelivered")


def test_the_agent_is_told_after_complete_and_resends_the_reply(inbox):
    page = inbox.ana
    user = inbox.customer_writes(MARTA, "Where is my refund?")
    read_session(page, MARTA)
    telegram_fails(inbox)
    send(page, REPLY)
    page.get_by_role("button", name="Complete", exact=True).click()
    expect(page.locator(".toast", has_text=f"Reply not delivered: {MARTA}").first).to_be_visible()
    wait_until("completed", lambda: inbox.session_of(user)["state"] == "completed")

    page.reload()
    expect(tab(page).locator(".count")).to_have_text("1")
    tab(page).click()
    expect(page.locator(".session")).to_contain_text("Reply not delivered")
    open_session(page, MARTA)
    page.get_by_role("button", name="Send again").click()
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    expect(page.locator(".session")).to_have_count(0)
    assert str(inbox.chat(user)).count(REPLY) == 1
    assert inbox.session_of(user)["state"] == "completed"


def test_a_reply_whose_resend_fails_can_be_sent_once_more(inbox):
    page = inbox.ana
    user = inbox.customer_writes(MARTA, "Where is my refund?")
    read_session(page, MARTA)
    telegram_fails(inbox)
    send(page, REPLY)
    page.keyboard.press("Alt+e")
    expect(tab(page).locator(".count")).to_have_text("1")
    telegram_fails(inbox)
    marked = inbox.session_of(user)["undelivered"]["index"]
    page.get_by_role("button", name="Send again").dblclick()
    wait_until("it fails again", lambda: (
        inbox.session_of(user).get("undelivered", {}).get("index", marked) != marked))
    page.get_by_role("button", name="Send again").click()
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    assert str(inbox.chat(user)).count(REPLY) == 1


def test_the_live_board_quotes_the_undelivered_reply_and_not_a_later_one(inbox):
    user = inbox.customer_writes(MARTA, "Where is my refund?")
    ana, path = inbox.api_of("Ana"), f"/api/v1/sessions/{inbox.session_of(user)['id']}"
    telegram_fails(inbox)
    ana.post(f"{path}/reply", {"text": REPLY})
    wait_until("the reply has failed", lambda: "undelivered" in ana.get(path))
    ana.post(f"{path}/reply", {"text": "Goodbye"})
    wait_until("the later reply arrives", lambda: "Goodbye" in str(inbox.chat(user)))
    ana.act(ana.get(path), "complete")
    page = inbox.desk_of_admin(at=f"#/admin/board?project={inbox.project}")
    expect(page.locator(".boardundelivered .hint")).to_have_text(REPLY)


@pytest.mark.parametrize("action", ["complete", "return-to-bot"])
def test_a_manager_dismisses_the_reply_from_the_live_board(inbox, action):
    desk = inbox.ana
    enable_program(inbox, handoverCommands=["/agent"])
    user = inbox.customer_writes(MARTA, "/agent")
    session = inbox.session_of(user)
    telegram_fails(inbox)
    ana, path = inbox.api_of("Ana"), f"/api/v1/sessions/{session['id']}"
    ana.post(f"{path}/reply", {"text": REPLY})
    # The failure usually arrives in the same burst of notifications as the assignment.
    toasts = desk.locator(".toast", has_text=f"Reply not delivered: {MARTA}")
    expect(toasts).to_be_visible()
    desk.evaluate(CLEAR_NOTICES)
    # It is announced once more when the session ends.
    ana.act(ana.get(path), action)
    expect(toasts).to_be_visible()
    tab(desk).click()
    expect(desk.locator(".session")).to_contain_text(MARTA)

    page = inbox.desk_of_admin(at=f"#/admin/board?project={inbox.project}")
    panel = page.locator(".card", has=page.locator(".boardundelivered"))
    expect(panel).to_contain_text(REPLY)
    panel.get_by_role("link", name=MARTA).click()
    page.get_by_role("button", name="Don't resend").click()
    expect(page.locator(".aftermath button")).to_have_count(0)
    expect(page.locator(".message.ours .delivery")).to_have_text("Uncertain")
    expect(desk.locator(".session")).to_have_count(0)
    assert inbox.admin.get(f"/api/v1/projects/{inbox.project}/board")["undelivered"] == 0
    assert REPLY not in str(inbox.chat(user))
