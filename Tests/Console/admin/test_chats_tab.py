"""The Accounts and groups tab, and what those chats add to the other management pages."""

import re

from accessibility import check_both_themes
from connected_chats import business_account, client_group, enable_chats, new_person
from driver.waiting import wait_until
from office import Office
from playwright.sync_api import Locator, Page, expect
from steps import enable_program
from test_every_page import ALLOW_NOTIFICATIONS, OVERFLOW


def tab(office: Office, name: str = "chats", **options: object) -> Page:
    page: Page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/{name}", **options)
    return page


def card(page: Page, title: str) -> Locator:
    return page.locator(".card", has=page.get_by_role("heading", name=title, exact=True))


def row(page: Page, title: str, name: str) -> Locator:
    return card(page, title).get_by_role("group", name=name, exact=True)


def press(where: Locator, name: str) -> None:
    where.get_by_role("button", name=name, exact=True).click()


def test_a_manager_turns_both_kinds_on_and_approves_requests(office: Office) -> None:
    office.project = office.add_project("Bike shop")
    office.add_agent("Wei Chen", permissions=("reply", "manage"))
    page = office.desk_of(
        "Wei Chen", at=f"#/admin/projects/{office.project}/features", height=960,
        prepare=lambda page: page.add_init_script(ALLOW_NOTIFICATIONS))
    tabs = page.get_by_role("navigation", name="Project settings")
    page.get_by_role("checkbox", name="Accounts and groups").check()
    tabs.get_by_role("link", name="Accounts and groups").click()
    page.get_by_role("checkbox", name="Business accounts").check()
    page.get_by_role("checkbox", name="Client groups").check()
    press(page.locator("main"), "Save")
    expect(page.locator(".ps-savebar")).to_be_hidden()
    expect(page.get_by_text("Send /setprivacy to @BotFather")).to_be_visible()

    account = business_account(office, "Maria Lopez", approve=False, enable=False)
    group = client_group(office, "Northwind Traders", approve=False, enable=False)
    expect(tabs).to_contain_text("Accounts and groups 2 requests")
    press(row(page, "Requests", "Maria Lopez"), "Approve")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text(f"ID {account.owner}")
    expect(dialog.get_by_role("combobox")).to_have_count(0)
    press(dialog, "Approve")
    expect(row(page, "Approved", "Maria Lopez")).to_contain_text("The bot may: reply")
    page.reload()
    expect(row(page, "Requests", "Northwind Traders")).to_contain_text(f"ID {group.creator}")
    page.get_by_text("How to connect a group").click()
    check_both_themes(page, "accounts-and-groups")

    press(row(page, "Requests", "Northwind Traders"), "Approve")
    dialog.get_by_label("Show the agent's name").check()
    press(dialog, "Approve")
    approved = row(page, "Approved", "Northwind Traders")
    expect(approved).to_contain_text("Replies show the agent's name")
    office.admin.put(f"/api/v1/projects/{office.project}/customer-schema",
                     {"fields": [], "tags": [{"name": "Key account"}, {"name": "Trial"}]})
    press(approved, "Options")
    dialog.get_by_label("Key account").check()
    dialog.get_by_label("Anonymous administrators are").select_option(label="Colleagues")
    press(dialog, "Save")
    expect(approved).to_contain_text("Anonymous administrators are colleagues")
    assert group.listed()["signsReplies"]
    assert office.admin.get(f"{group.path}/tags")["tags"] == ["Key account"]
    account.disconnect()
    expect(row(page, "Approved", "Maria Lopez")).to_contain_text("Disconnected by its owner")

    group.write(new_person(office), "Hello")
    page.goto(f"{office.url}/#/mine/{group.session()['id']}")
    expect(page.locator(".profile")).to_contain_text("Tags of the account or group: Key account")
    page.goto(f"{office.url}/#/admin/audit")
    for text in ("Approved the account or group", "Changed the options of the account or group",
                 "Anonymous administrators: clients → colleagues",
                 "Accounts and groups: Business accounts, Client groups"):
        expect(page.locator(".auditlog")).to_contain_text(text)


def test_declining_revoking_and_turning_off(office: Office) -> None:
    kept = client_group(office, "Northwind Traders")
    kept.write(new_person(office), "Hello")
    spam = client_group(office, "<b>Casino</b>", approve=False)
    page = tab(office)
    press(row(page, "Requests", "<b>Casino</b>"), "Decline")
    press(row(page, "Declined", "<b>Casino</b>"), "Remove from the list")
    expect(card(page, "Declined")).to_have_count(0)
    assert spam.listed() is None

    page.get_by_role("checkbox", name="Client groups").uncheck()
    press(page.locator("main"), "Save")
    press(page.get_by_role("dialog"), "Turn off")
    expect(row(page, "Approved", "Northwind Traders")).to_contain_text("Turned off")
    press(row(page, "Approved", "Northwind Traders"), "Revoke")
    press(page.get_by_role("dialog"), "Revoke")
    declined = row(page, "Declined", "Northwind Traders")
    expect(declined.get_by_role("button")).to_have_text(["Approve"])
    assert kept.listed()["status"] == "declined"


def test_a_long_list_is_paged_and_searched(office: Office) -> None:
    enable_chats(office)
    for number in range(26):
        client_group(office, f"Client {number}", approve=False, enable=False)
    page = tab(office)
    rows = card(page, "Requests").get_by_role("group")
    expect(rows).to_have_count(25)
    press(card(page, "Requests"), "Load more")
    expect(rows).to_have_count(26)
    page.get_by_label("Search by name, username or Telegram ID").fill("client 17")
    expect(rows.locator(".title")).to_have_text(["Client 17"])


def test_with_a_bot_program_the_manager_must_choose_on_a_phone_in_chinese(office: Office) -> None:
    group = client_group(office, "北风贸易", approve=False)
    enable_program(office)
    page = tab(office, width=390, height=844, locale="zh-CN")
    press(row(page, "申请", "北风贸易"), "批准")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("程序会继续收到此聊天的消息")
    press(dialog, "批准")
    expect(dialog).to_contain_text("请选择由谁在此聊天中回复")
    assert group.listed()["status"] == "requested"
    check_both_themes(page, "chat-approval-phone")
    dialog.get_by_label("由谁回复").select_option("both")
    press(dialog, "批准")
    expect(row(page, "已批准", "北风贸易")).to_contain_text("客服和机器人程序都回复")
    assert group.listed()["answeredBy"] == "both"
    assert not page.evaluate(OVERFLOW)


def test_the_checkup_explains_privacy_mode_and_leads_to_the_tab(office: Office) -> None:
    client_group(office, "Northwind Traders", privacy=True)
    page = tab(office, "checkup")
    check = page.locator("[data-check=chats]")
    expect(check).to_contain_text("Privacy mode is on, so in Northwind Traders")
    expect(check).to_contain_text("Send /setprivacy to @BotFather")
    check.get_by_role("link", name="Open accounts and groups").click()
    expect(row(page, "Approved", "Northwind Traders")).to_be_visible()


def test_reports_and_the_account_page_change_only_with_the_feature(office: Office) -> None:
    office.customer_writes("Marta Kowalska", "Hello")
    page = office.desk_of_admin(at="#/admin/numbers")
    opened = page.locator(".tiles > div", has_text="New sessions").locator("dd").first
    expect(opened).to_be_visible()
    expect(page.get_by_label("Kind of chat")).to_be_hidden()
    with page.expect_response("**/me/telegram-account"):
        page.goto(f"{office.url}/#/admin/account")
    expect(page.get_by_role("heading", name="Telegram account")).to_have_count(0)

    for title in ("Northwind Traders", "Contoso"):
        client_group(office, title).write(new_person(office), "Hello")
    page.goto(f"{office.url}/#/admin/numbers")
    expect(opened).to_have_text("3")
    page.get_by_label("Kind of chat").select_option(label="Group")
    expect(opened).to_have_text("2")
    assert "kind=group" in page.locator("[download='agents.csv']").evaluate("(link) => link.href")


def test_an_agent_links_and_unlinks_their_telegram_account(office: Office) -> None:
    enable_chats(office)
    office.add_agent("Ana")
    page = office.desk_of("Ana", at="#/admin/account", width=390, height=844)
    linking = card(page, "Telegram account")
    press(linking, "Link my Telegram account")
    url = linking.get_by_role("link", name="Open in Telegram").evaluate("(link) => link.href")
    assert url.startswith(f"https://t.me/{office.bots[office.project]}?start=")
    check_both_themes(page, "telegram-account-phone")
    assert not page.evaluate(OVERFLOW)
    office.customer_writes("Ana Silva", f"/start {url.partition('start=')[2]}")
    expect(linking).to_contain_text("Linked to Ana Silva")
    expect(row(tab(office), "Colleagues", "Ana Silva")).to_contain_text("Counts for Ana")

    press(linking, "Unlink")
    press(page.get_by_role("dialog"), "Unlink")
    expect(linking.get_by_role("button", name="Link my Telegram account")).to_be_visible()
    assert office.api_of("Ana").get("/api/v1/me/telegram-account")["account"] is None


def test_the_search_and_the_customer_list_show_the_kind_of_chat(office: Office) -> None:
    ada = office.customer_writes("Ada Byron", "Order from the bot")
    business_account(office, "Maria Lopez").customer_writes(ada, "Order from Maria")
    client_group(office, "Northwind").write(ada, "Order from the group")
    customers = f"/api/v1/projects/{office.project}/customers"
    wait_until("all are listed", lambda: office.admin.get(customers)["total"] == 3)
    wait_until("the index", lambda: office.admin.get("/api/v1/search", text="group")["items"])

    page = office.desk_of_admin(at="#/all")
    page.get_by_role("searchbox").fill("order")
    results = page.locator(".result")
    expect(results).to_have_count(3)
    page.get_by_role("button", name="Filters").click()
    for kind, place in (("Business account", "Maria"), ("Group", "the group"),
                        ("Chat with the bot", "the bot")):
        page.get_by_label("Kind of chat").select_option(label=kind)
        expect(results).to_have_text([re.compile(f"Order from {place}")])

    page.goto(f"{office.url}/#/admin/customers")
    people = page.locator(".customers-person")
    expect(people.filter(has_text="Northwind").locator(".hint").last).to_have_text("Group")
    expect(people.filter(has_text="Ada Byron")).to_have_count(2)
    expect(people.filter(has_text="Via Maria Lopez").get_by_role("link")).to_have_text("Ada Byron")
