"""Conversations of a client group, and a manager's actions on its members."""

import json
import time

from accessibility import check_both_themes
from connected_chats import business_account, client_group, forum, new_person
from office import Office
from playwright.sync_api import Page, expect
from shared_console import Inbox
from steps import read_session, send, wait_indexed
from test_attach import choose as attach
from test_attach import paper


def choose(page: Page, author: str, *buttons: str) -> None:
    page.locator(".log").get_by_role("button", name=author).first.click()
    for name in buttons:
        page.get_by_role("dialog").get_by_role("button", name=name, exact=True).click()


def test_each_author_is_named_and_a_closed_topic_is_explained(inbox: Inbox) -> None:
    page, group = inbox.ana, forum(inbox, "Northwind", signsReplies=True)
    topic = group.create_topic("Billing")
    ada, bob = new_person(inbox, "Ada Byron"), new_person(inbox, "<i>Bob</i>")
    group.write(ada, "The invoice is wrong.", topic=topic)
    group.write_anonymously("Please hurry.", signature="CFO", topic=topic)
    group.write(bob, "Hello", topic=topic)
    second = group.write(bob, "Mine too.", topic=topic)
    expect(page.locator(".session .text")).to_have_text("<i>Bob</i>: Mine too.")
    expect(page.locator(".session .tags")).to_contain_text("Group")
    read_session(page, "Northwind / Billing")
    expect(page.locator(".message .sender")).to_have_text(
        ["Ada Byron", "Anonymous administrator · CFO", "<i>Bob</i>"])
    expect(page.locator("button.sender")).to_have_count(0)
    expect(page.locator(".panel-facts").first).to_contain_text(f"Telegram ID{group.chat_id}")
    expect(page.locator(".reply-notes")).to_contain_text("sees your reply, with your name")
    group.edit(second, "Mine is right after all.")
    expect(page.locator(".log")).to_contain_text("<i>Bob</i> edited a message")

    send(page, "I will correct it.")
    assert group.wait_reply("I will correct it.")["topic"] == topic
    group.close_topic(topic)
    expect(page.locator(".reply-notes")).to_contain_text("This topic is closed.")
    check_both_themes(page, "group-conversation")
    group.reopen_topic(topic)
    expect(page.get_by_role("button", name="Send", exact=True)).to_be_enabled()


def test_a_late_message_does_not_backdate_the_opening_and_the_assignment(inbox: Inbox) -> None:
    page, group = inbox.ana, client_group(inbox, "Northwind")
    group.write(new_person(inbox), "Hello", date=int(time.time()) - 7200)
    read_session(page, "Northwind")
    item = inbox.admin.history(group.session()["id"])[0]
    for text, field in (("Session opened", "at"), ("Hello", "writtenAt"), ("Assigned to", "at")):
        row = page.locator(".log [data-row]", has_text=text)
        expect(row.locator("time:visible")).to_have_attribute("datetime", item[field])


def test_a_reply_that_waits_for_the_limit_says_so(inbox: Inbox) -> None:
    page, group = inbox.ana, client_group(inbox, "Northwind")
    inbox.standin.configure(inbox.bots[inbox.project], rate_limited=True)
    group.write(new_person(inbox), "Hello")
    read_session(page, "Northwind")
    group.use_up_limit(50)
    send(page, "One moment")
    expect(page.locator(".message.ours .aftermath")).to_contain_text("will be sent after")
    expect(page.get_by_role("button", name="Send", exact=True)).to_be_enabled()


def test_a_manager_marks_blocks_exports_and_erases_one_member(office: Office) -> None:
    group = client_group(office, "Northwind")
    office.add_agent("Wei", permissions=("reply", "manage"))
    page = office.desk_of("Wei")
    ada, tom = new_person(office, "Ada Byron", "ada"), new_person(office, "Tom Okafor")
    group.write(ada, "An earlier question about 4111.")
    earlier = group.session()
    office.admin.act(earlier, "complete")
    group.write(ada, "My card number is 4111.")
    group.write(tom, "Let me look.")
    read_session(page, "Northwind")
    dialog = page.get_by_role("dialog")

    choose(page, "Tom Okafor", "Mark as colleague", "Mark as colleague")
    expect(page.locator("#notices")).to_contain_text("Tom Okafor is a colleague")
    group.write(tom, "It is fixed.")
    expect(page.locator(".message.ours")).to_contain_text("Tom Okafor · written in Telegram")

    choose(page, "Ada Byron", "Block", "Block")
    expect(page.locator("#notices")).to_contain_text("Ada Byron is blocked")
    choose(page, "Ada Byron")
    expect(dialog).to_contain_text(f"@adaTelegram ID{ada}StatusClient · Blocked by the team")
    check_both_themes(page, "group-author")
    with page.expect_download() as download:
        dialog.get_by_role("button", name="Export data").click()
    exported = json.dumps(json.loads(download.value.path().read_text())["sessions"])
    assert "4111" in exported
    assert "Let me look." not in exported

    other = office.desk_of_admin(at=f"#/all/{group.session()['id']}")
    expect(other.locator(".log")).to_contain_text("An earlier question")
    choose(other, "Ada Byron", "Mark as colleague")
    choose(page, "Ada Byron", "Erase person", "Erase")
    expect(other.get_by_role("dialog")).to_have_count(0)
    for log in (page.locator(".log"), other.locator(".log")):
        expect(log).to_contain_text("Erased member")
        expect(log).not_to_contain_text("4111")
        expect(log).to_contain_text("Let me look.")

    page.goto(f"{office.url}/#/admin/projects/{office.project}/chats")
    colleague = page.get_by_role("group", name="Tom Okafor")
    colleague.get_by_role("button", name="Remove").click()
    dialog.get_by_role("button", name="Remove").click()
    expect(colleague).to_have_count(0)
    assert office.admin.get(f"/api/v1/projects/{office.project}/colleagues")["items"] == []


def test_search_results_name_the_author_and_the_kind_of_chat(inbox: Inbox) -> None:
    page, ada = inbox.ana, new_person(inbox, "Ada Byron")
    client_group(inbox, "Northwind").write(ada, "The invoice is wrong.")
    business_account(inbox, "Maria Lopez").customer_writes(ada, "Hello")
    expect(page.locator(".session")).to_have_count(2)
    wait_indexed(inbox)
    page.get_by_role("searchbox").fill("Byron")
    results = page.locator(".result")
    expect(results.locator(".about-result")).to_contain_text(["Via Maria Lopez", "Group"])
    expect(results.last.locator(".excerpt")).to_have_text("Ada Byron: The invoice is wrong.")
    page.get_by_role("searchbox").fill("")


def test_approving_names_who_added_the_bot_and_revoking_says_so(office: Office) -> None:
    group = client_group(office, "Northwind", approve=False)
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/chats")
    row, dialog = page.get_by_role("group", name="Northwind"), page.get_by_role("dialog")
    row.get_by_role("button", name="Approve").click()
    expect(dialog).to_contain_text(f"ID {group.creator}")
    dialog.get_by_role("button", name="Approve").click()
    row.get_by_role("button", name="Revoke").click()
    dialog.get_by_role("button", name="Revoke").click()
    expect(page.locator("#notices")).to_contain_text("Northwind is no longer approved")


def test_a_phone_shows_the_whole_name_of_the_topic(office: Office) -> None:
    group, name = forum(office, "Northwind Traders International"), "Invoices for December"
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=360, height=740)
    group.write(new_person(office), "Hello", topic=group.create_topic(name))
    read_session(page, f"Northwind Traders International / {name}")
    topic = page.locator(".head").get_by_text(name, exact=True)
    expect(topic).to_be_in_viewport(ratio=1)
    assert topic.evaluate(
        "node => node.scrollWidth <= node.clientWidth && node.scrollHeight <= node.clientHeight")
    check_both_themes(page, "topic-phone")


def test_a_reply_from_before_an_upgrade_cannot_be_changed(inbox: Inbox) -> None:
    page, group = inbox.ana, client_group(inbox, "Northwind", supergroup=False)
    group.write(new_person(inbox), "Hello")
    read_session(page, "Northwind")
    send(page, "Before")
    buttons = page.locator(".message.ours button:not(:has(.icon))")
    expect(buttons).to_have_text(["Reply", "Edit", "Delete"])
    group.upgrade()
    expect(buttons).to_have_text(["Reply"])
    page.get_by_role("textbox", name="Reply", exact=True).press("ArrowUp")
    send(page, "After")
    expect(buttons).to_have_text(["Reply", "Reply", "Edit", "Delete"])
    expect(page.get_by_role("dialog")).to_have_count(0)


def test_an_erasure_reaches_an_earlier_session_in_an_open_console(inbox: Inbox) -> None:
    page, group, ada = inbox.ana, client_group(inbox, "Northwind"), new_person(inbox)
    group.write(ada, "My card number is 4111.")
    earlier = group.session()
    inbox.admin.act(earlier, "complete")
    expect(page.locator(".session")).to_have_count(0)
    group.write(new_person(inbox), "Hello")
    read_session(page, "Northwind")
    expect(page.locator(".log")).to_contain_text("4111")
    inbox.admin.send("DELETE", f"/api/v1/projects/{inbox.project}/customers/{ada}")
    expect(page.locator(".log")).to_contain_text("Erased member")
    expect(page.locator(".log")).not_to_contain_text("4111")


def test_a_busy_group_does_not_grow_the_page_without_bound(inbox: Inbox) -> None:
    page, group, ada = inbox.ana, client_group(inbox, "Northwind"), new_person(inbox)
    group.write(ada, "The first message")
    read_session(page, "Northwind")
    reply, log = page.get_by_role("textbox", name="Reply", exact=True), page.locator(".log")
    reply.fill("Half a sentence")
    for number in range(410):
        group.write(ada, f"Message {number}.")
    expect(log).to_contain_text("Message 409.")
    expect(log).not_to_contain_text("The first message")
    expect(reply).to_have_text("Half a sentence")
    oldest = int(log.locator(".message .text").first.inner_text().split()[1].rstrip("."))
    page.locator(".talk .scroll").evaluate("node => { node.scrollTop = 0; }")
    expect(log).to_contain_text(f"Message {oldest - 1}.")


def test_a_reply_shows_the_offer_from_before_the_session(inbox: Inbox) -> None:
    page, group = inbox.ana, client_group(inbox, "Northwind", approve=False)
    offer = group.write(new_person(inbox), "Forty <i>chairs</i> at 25")
    group.approve()
    group.write(new_person(inbox), "We take this one", reply_to=offer)
    read_session(page, "Northwind")
    expect(page.locator(".message .quote")).to_contain_text("Forty <i>chairs</i> at 25")


def test_the_block_dialog_warns_that_group_messages_are_discarded(inbox: Inbox) -> None:
    business_account(inbox).customer_writes(new_person(inbox, "Ada Byron"), "Hello")
    read_session(inbox.ana, "Ada Byron")
    inbox.ana.get_by_role("button", name="Block", exact=True).click()
    expect(inbox.ana.get_by_role("dialog")).to_contain_text("in groups is discarded")
    inbox.ana.keyboard.press("Escape")


def test_an_open_panel_follows_the_tags_of_its_group(inbox: Inbox) -> None:
    project = f"/api/v1/projects/{inbox.project}"
    inbox.admin.put(f"{project}/customer-schema", {"fields": [], "tags": [{"name": "VIP"}]})
    page, group = inbox.ana, client_group(inbox, "Northwind")
    group.write(new_person(inbox), "Hello")
    read_session(page, "Northwind")
    expect(page.locator(".profile")).to_have_attribute("aria-busy", "false")
    inbox.admin.put(f"{project}/chats/{group.id}/tags", {"tags": ["VIP"]})
    expect(page.get_by_text("Tags of the account or group: VIP")).to_be_visible()


def test_a_small_phone_shows_the_preview_and_send(office: Office) -> None:
    name = "Northwind Traders International Purchasing Department"
    group = client_group(office, name)
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=320, height=568)
    group.write(new_person(office, name), "Hello")
    preview = page.locator(".session .text")
    expect(preview).to_contain_text("Hello")
    assert preview.evaluate("(node) => node.scrollWidth <= node.clientWidth")
    read_session(page, name)
    attach(page, paper())
    page.get_by_role("textbox", name="Reply").fill("A long draft. " * 60)
    # The keyboard opens.
    page.set_viewport_size({"width": 320, "height": 340})
    expect(page.locator(".attached li")).to_be_in_viewport(ratio=0.3)
    expect(page.locator(".composer .send")).to_be_in_viewport(ratio=1)
