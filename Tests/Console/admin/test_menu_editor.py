"""Editing, trying and publishing a menu, its report, and what an agent sees of it."""

import pytest
from accessibility import COLOUR_RULES, violations
from driver import menus
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session

MARTA = "Marta Kowalska"
MARKUP = "<img src=x onerror=alert(1)>"
MENU = {"start": "main", "steps": [
    menus.buttons(
        "main", {"default": "How can we help?", "zh": "需要什么帮助？"},
        ({"default": "Orders", "zh": "订单"}, "order"), ("Opening hours", "hours"),
        ("Website", "https://example.com")),
    menus.question("order", "Your order number?", "number", "order", "person"),
    menus.buttons("hours", MARKUP, ("Thanks", "bye")),
    menus.handover("person", "One moment, please.", whenClosed="bye"),
    menus.end("bye", "Goodbye")]}


@pytest.fixture
def path(office):
    """The API path of the project's menu, which is `MENU` and published."""
    project = f"/api/v1/projects/{office.project}"
    office.standin.configure(office.bots[office.project], rate_limited=False)
    office.admin.put(f"{project}/customer-schema", {
        "fields": [{"key": "order", "label": "Order number", "type": "number"}]})
    menus.publish(office.admin, office.project, MENU)
    return f"{project}/menu"


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def label(scope, name):
    return scope.get_by_label(name, exact=True)


def press(office, user, text):
    """The customer presses the newest button with this label."""
    message, data = wait_until(text, lambda: [
        (message["message_id"], each["callback_data"]) for message in office.chat(user)
        for row in (message.get("reply_markup") or {}).get("inline_keyboard", [])
        for each in row if each["text"] == text])[-1]
    office.webhook({"callback_query": {
        "id": str(next(office.numbers)), "chat_instance": "1", "data": data,
        "from": {"id": user, "is_bot": False, "first_name": "Marta", "last_name": "Kowalska"},
        "message": {"message_id": message, "date": 1_770_000_000,
                    "chat": {"id": user, "type": "private"}}}})


def test_a_manager_extends_the_example_fixes_its_problems_and_publishes(office):
    path = f"/api/v1/projects/{office.project}/menu"
    link = office.admin.post("/api/v1/links", {"project": office.project, "name": "Flyer"})["id"]
    page = office.desk_of_admin(at="#/admin/menus")
    button(page, "Start with an example").click()
    button(page, "Add button").click()
    page.keyboard.type("Call me")
    page.get_by_role("button", name="Move Button 3:").focus()
    for key in ("ArrowUp", "ArrowUp", "ArrowDown"):
        page.keyboard.press(key)
    button(page, "Publish").click()
    expect(page.locator(".mn-toolbar .said")).to_contain_text("Nothing was published")
    expect(label(page, "Button 2: target")).to_be_focused()
    expect(page.locator(".mn-error")).to_contain_text("Dead end")

    button(page, "New step").click()
    page.get_by_role("radio", name="Question").check()
    label(page, "Message").fill("Your number?")
    label(page, "Answer").select_option("phone")
    button(page, "New field").click()
    page.keyboard.type("Phone")
    button(page, "Create field").click()
    expect(label(page, "Store in field")).to_have_value("phone")
    label(page, "After the answer").select_option("person")
    label(page, "Step ID").fill("faq")
    expect(page.locator(".ps-error")).to_have_text("Another step has this ID.")
    label(page, "Step ID").fill("phone")
    page.locator(".mn-picture input").set_input_files(
        {"name": "a.png", "mimeType": "image/png", "buffer": b"\x89PNG\r\n\x1a\n"})
    expect(page.locator(".mn-chat img")).to_have_count(1)
    button(page, "Add language").click()
    label(page, "Language code").fill("DE")
    page.keyboard.press("Enter")
    expect(button(page, "German")).to_be_focused()
    label(page, "Message").fill("Ihre Nummer?")
    expect(page.locator(".mn-chat")).to_contain_text("Ihre Nummer?")

    button(page, "Delete step").click()
    button(page, "Undo").click()
    button(page, "Starts and settings").click()
    label(page, "Command 1").fill("/call me")
    button(page, "Save draft").click()
    expect(page.locator(".mn-error")).to_contain_text("Enter a unique command")
    label(page, "Command 1").fill("/Call")
    button(page, "Add link").click()
    label(page, "Link 1: target").select_option("faq")
    expect(page.get_by_role("treeitem", name="Link: Flyer")).to_contain_text("Goes to faq")
    button(page, "Default").click()
    button(page, "Add step").click()
    label(page, "Message").fill("Spare")
    expect(page.locator(".mn-problems li")).to_contain_text(["Step “step6” Unreachable"])
    button(page, "Publish").click()
    button(page.get_by_role("dialog"), "Publish").click()
    expect(page.locator(".mn-status")).to_have_text("Version 1 is live")
    published = office.admin.get(path)["published"]
    step = published["steps"][4]
    assert published["steps"][0]["buttons"][1] == {"label": "Call me", "step": "phone"}
    assert published["commands"][0]["command"] == "call"
    assert published["links"] == [{"linkId": link, "step": "faq"}]
    assert step["text"] == {"default": "Your number?", "de": "Ihre Nummer?"}
    assert step["picture"] and (step["field"], step["next"]) == ("phone", "person")

    button(page, "Unpublish").click()
    button(page.get_by_role("dialog"), "Unpublish").click()
    expect(page.locator(".mn-status")).to_have_text("Not published")
    assert not office.admin.get(path)["enabled"]


def test_the_preview_and_outline_follow_the_menu_and_edits_are_protected(office, path):
    page = office.desk_of_admin(at="#/admin/menus")
    chat, write = page.get_by_role("log", name="Trial"), label(page, "Write as the customer")
    button(chat, "Opening hours").click()
    expect(chat).to_contain_text(MARKUP)
    expect(label(page, "Step ID")).to_have_value("hours")
    button(chat, "‹ Back").click()
    button(page, "Chinese").click()
    button(chat, "订单").last.click()
    label(page, "Try it outside business hours").check()
    for answer in ("soon", "1042"):
        write.fill(answer)
        write.press("Enter")
    expect(chat.get_by_text("Your order number?")).to_have_count(2)
    expect(chat.locator(".mn-note")).to_have_text(
        ["Outside business hours", "Handed over to a person"])
    for scheme, rules in (("light", None), ("dark", COLOUR_RULES)):
        page.emulate_media(color_scheme=scheme)
        assert violations(page, rules) == []

    button(page, "Default").click()
    page.get_by_role("treeitem").first.focus()
    for key in ("ArrowDown", "ArrowLeft", "ArrowDown", "Enter"):
        page.keyboard.press(key)
    expect(label(page, "Message")).to_be_focused()
    expect(label(page, "Step ID")).to_have_value("hours")
    label(page, "Message").fill("Mine")
    page.get_by_role("link", name="Report", exact=True).click()
    button(page.get_by_role("dialog"), "Cancel").click()

    office.admin.put(f"{path}/draft", {**MENU, "timeoutSeconds": 60})
    button(page, "Save draft").click()
    expect(button(page, "Load the current version")).to_be_visible()
    expect(page.locator(".said .changes")).to_have_text("Menu draft: changed")
    assert office.admin.get(path)["draft"]["timeoutSeconds"] == 60
    button(page, "Save my version instead").click()
    expect(page.locator(".mn-status")).to_contain_text("Unpublished changes")
    assert office.admin.get(path)["draft"]["steps"][2]["text"] == "Mine"
    button(page, "Revert").click()
    button(page.get_by_role("dialog"), "Revert").click()
    expect(page.locator(".mn-status")).to_have_text("Version 1 is live")
    assert not office.admin.get(path)["hasChanges"]


def test_the_preview_says_why_it_asks_again(office, path):
    office.admin.put(f"{path}/draft", {"start": "order", "steps": [
        menus.question("order", "Amount?", "number", "order", "phone"),
        menus.question("phone", "Phone?", "phone", "order", "site"),
        menus.buttons("site", "Visit us", ("Wiki", "https://wiki"))]})
    page = office.desk_of_admin(at="#/admin/menus")
    chat, write = page.get_by_role("log", name="Trial"), label(page, "Write as the customer")
    for answer, response in (("1.500", "Please send 1500 or 1.5."), ("١٥٠٠", "Phone?"),
                             ("+1 202 555 0100", "press the button “Share my phone number”")):
        write.fill(answer)
        write.press("Enter")
        expect(chat).to_contain_text(response)
    label(page, "Answer").select_option("anyPhone")
    write.fill("+1 202 555 0100")
    write.press("Enter")
    expect(chat).to_contain_text("Visit us")
    expect(page.locator(".mn-error")).to_contain_text("Telegram would refuse this URL")


def test_publishing_opens_the_text_with_an_unapproved_wallet_address(office, path):
    address = "TGvpyEEaJHQAoEc22FfE6fFFF4AWDGyi5x"
    office.admin.put(f"/api/v1/projects/{office.project}/moderation",
                     {"rules": [], "wallets": {"action": "block"}})
    office.admin.put(f"{path}/draft", {**MENU, "steps": [
        *MENU["steps"][:-1], menus.end("bye", {"default": "Goodbye", "zh": address})]})
    page = office.desk_of_admin(at="#/admin/menus")
    button(page, "Publish").click()
    button(page.get_by_role("dialog"), "Publish").click()
    expect(page.locator(".mn-toolbar")).to_contain_text("Not published: Unapproved TRON address.")
    expect(page.locator(".mn-form :focus")).to_have_value(address)


def test_the_agent_sees_the_path_and_answers_and_the_report_counts_them(office, path):
    office.add_agent("Ana")
    agent = office.desk_of("Ana")
    user = office.customer_writes(MARTA, "/start")
    for text in ("Opening hours", "‹ Back"):
        press(office, user, text)
    wait_until("the first step again", lambda: [
        each.get("text") for each in office.chat(user)].count("How can we help?") == 2)
    press(office, user, "Orders")
    wait_until("the question", lambda: office.chat(user)[-1].get("text") == "Your order number?")
    office.customer_writes(MARTA, "1042", user=user)
    open_session(agent, MARTA)
    expect(agent.locator(".menu-path dd")).to_have_text(["main › Orders › person", "1042"])
    expect(agent.locator(".menu-path dt")).to_have_text(["Menu path", "Order number"])
    expect(agent.get_by_text("The menu handed over to a person")).to_be_visible()
    expect(agent.get_by_text("The customer chose “Opening hours”")).to_be_visible()
    expect(button(agent, "Return to bot")).to_be_visible()

    wait_until("the report", lambda: len(office.admin.get(f"{path}/report")["steps"]) == 4)
    page = office.desk_of_admin(at="#/admin/menus/report")
    expect(page.locator("tbody .mn-name")).to_have_text(["main", "order", "person", "hours", "bye"])
    expect(page.locator("tbody tr").nth(2).locator("td.numeric")).to_have_text(
        ["1 100%", "0", "1 100%", "0", "0"], use_inner_text=True)
    page.set_viewport_size({"width": 390, "height": 1200})
    expect(page.locator("tbody td").nth(5)).to_be_in_viewport(ratio=1)
    page.goto(f"{office.url}/#/admin/audit")
    expect(page.get_by_text("Published the menu of")).to_be_visible()
