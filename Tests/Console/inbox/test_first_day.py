"""Personal canned replies, Mark as unread, and the conversation on a phone."""

import pytest
from accessibility import violations
from chatting import Chat
from playwright.sync_api import expect
from steps import give_first_answer, open_session, send, tell_desk

# What iOS reports while its keyboard is open. The layout's height stays the same.
OPEN_KEYBOARD = """() => {
    Object.defineProperty(visualViewport, 'height', { value: 420 });
    visualViewport.dispatchEvent(new Event('resize'));
}"""


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def test_a_sent_reply_is_saved_and_offered_beside_the_teams(office):
    tell_desk(office, cannedReplies=[{"name": "Refund policy", "text": "Thirty days"}])
    chat = Chat(office)
    page, dialog = chat.page, chat.page.get_by_role("dialog")
    send(page, "Marta, your <b>refund</b> from Martasco comes on Friday")
    chat.received(1)
    page.locator(".message.ours:not(.pending)").hover()
    button(page, "Save as a canned reply").click()
    saved = "{customer}, your <b>refund</b> from Martasco comes on Friday"
    expect(dialog.get_by_label("Text")).to_have_value(saved)
    assert violations(page) == []
    page.keyboard.type("Refund date\n")
    expect(dialog).to_have_count(0)

    other = Chat(office, name="Tom", page=page)
    page.keyboard.type("/refund")
    expect(page.get_by_role("option").locator("strong")).to_have_text(
        ["Refund date Personal", "Refund policy"])
    page.keyboard.type("\n\n")
    assert other.received(1)[0]["text"] == saved.replace("{customer}", "Tom")


def test_a_saved_reply_keeps_the_addresses_of_its_links(office):
    chat = Chat(office)
    page, url = chat.page, "https://example.com/Marta"
    links = [{"type": "text_link", "offset": at, "length": 4, "url": url} for at in (11, 19)]
    office.api_of("Ana").post(f"/api/v1/sessions/{office.session_of(chat.user)['id']}/reply",
                              {"text": "Marta, see this or that吧", "entities": links})
    page.locator(".message.ours").hover()
    button(page, "Save as a canned reply").click()
    expect(page.get_by_role("dialog").get_by_label("Text")).to_have_value(
        f"{{customer}}, see this: {url} or that: {url} 吧")


@pytest.mark.parametrize(("locale", "add", "edit", "delete", "taken"), [
    ("en-GB", "Add a canned reply", "Edit", "Delete", "already have"),
    ("zh-CN", "添加快捷回复", "编辑", "删除", "已有同名")])
def test_the_account_page_adds_edits_and_deletes_them(office, locale, add, edit, delete, taken):
    office.add_agent("Ana")
    office.api_of("Ana").post("/api/v1/me/canned-replies", {"name": "Hi", "text": "Hello " * 90})
    page = office.desk_of("Ana", at="#/admin/account", width=360, height=740, locale=locale)
    rows, dialog = page.locator(".accountreplies li"), page.get_by_role("dialog")
    button(page, add).click()
    dialog.locator("textarea").fill("Goodbye")
    dialog.locator("input").fill("Hi")
    dialog.locator("input").press("Enter")
    expect(dialog.locator(".said")).to_contain_text(taken)
    dialog.locator("input").fill("Bye")
    dialog.locator("input").press("Enter")
    button(rows.nth(1), edit).click()
    dialog.locator("textarea").fill("See you")
    dialog.locator("input").press("Enter")
    expect(rows.nth(1)).to_contain_text("See you")
    assert violations(page) == []
    assert page.evaluate("document.documentElement.scrollWidth") == 360
    button(rows.first, delete).click()
    button(dialog, delete).click()
    expect(rows.locator("strong")).to_have_text(["Bye"])


def test_a_session_stays_unread_until_it_is_opened_again(office):
    chat = Chat(office)
    page, unread = chat.page, chat.page.locator(".session.fresh")
    send(page, "Done")
    chat.received(1)
    second_tab = page.context.new_page()
    second_tab.goto(page.url)
    expect(second_tab.locator(".message.ours")).to_be_visible()
    button(page, "Mark as unread").click()
    expect(unread).to_contain_text("Marked as unread")
    chat.send(text="Thanks")
    expect(second_tab.locator(".message.theirs")).to_have_count(2)
    second_tab.close()
    page.reload()
    expect(unread).to_contain_text("Thanks")
    open_session(page, "Marta Kowalska")
    expect(unread).to_have_count(0)
    page.keyboard.press("Alt+x")
    expect(unread).to_have_count(1)


def test_a_phone_names_the_actions_and_gives_a_suggestion_one_line(office):
    chat = Chat(office, width=375, height=740, has_touch=True, is_mobile=True)
    page, menu = chat.page, chat.page.locator(".more-actions")
    expect(page.locator(".head .actions button")).to_have_text(["Complete"])
    button(page, "More").tap()
    expect(menu.get_by_role("button")).to_have_text(
        ["Transfer", "Unassign", "SnoozeAnswer the customer before you snooze.", "Mark as unread"])
    expect(menu.get_by_role("button", name="Snooze")).to_be_disabled()
    assert violations(page) == []
    page.keyboard.press("Escape")
    give_first_answer(office, page, chat.user)
    button(page, "More").tap()
    button(menu, "Snooze").tap()
    button(page.get_by_role("dialog"), "Cancel").tap()

    path = f"/api/v1/sessions/{office.session_of(chat.user)['id']}/suggestions"
    office.admin.post(path, {"text": "It comes tomorrow. " * 30})
    chat.send(text="Or today?")
    expect(page.locator(".suggestion")).to_contain_text("Outdated")
    page.evaluate(OPEN_KEYBOARD)
    assert page.locator(".suggestion").bounding_box()["height"] < 30
    expect(button(page.locator(".suggestion"), "Use")).to_be_in_viewport(ratio=1)
