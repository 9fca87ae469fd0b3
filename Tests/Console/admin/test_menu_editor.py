"""Editing, trying and publishing a menu, its report, and what an agent sees of it."""

import pytest
from accessibility import COLOUR_RULES, violations
from driver import menus
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session, style

MARTA = "Marta Kowalska"
MARKUP = "<img src=x onerror=alert(1)>"
MENU = {"start": "main", "steps": [
    menus.buttons(
        "main", {"default": "How can we help?", "zh": "需要什么帮助？"},
        ({"default": "Orders", "zh": "订单"}, "order"), ("Opening hours", "hours"),
        ("Website", "https://example.com"), name="Welcome"),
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


def open_editor(office, tab=""):
    return office.desk_of_admin(at=f"#/admin/projects/{office.project}/menu{tab}")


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


@pytest.mark.quick
def test_a_manager_extends_a_template_fixes_its_problems_and_publishes(office):
    path = f"/api/v1/projects/{office.project}/menu"
    link = office.admin.post("/api/v1/links", {"project": office.project, "name": "Flyer"})["id"]
    page = open_editor(office)
    label(page, "Include texts in Chinese").uncheck()
    page.get_by_role("button", name="FAQ with handover").click()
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
    page.keyboard.type("Your number?")
    label(page, "Answer").select_option("phone")
    button(page, "New field").click()
    button(page, "Create field").click()
    expect(label(page, "Store in field")).to_have_value("phone")
    label(page, "After the answer").select_option("person")
    page.get_by_text("More options").click()
    label(page, "Step ID").fill("welcome")
    expect(page.locator(".ps-error")).to_have_text("Another step has this ID.")
    label(page, "Step ID").fill("phone")
    page.locator(".mn-picture input").set_input_files(
        {"name": "a.png", "mimeType": "image/png", "buffer": b"\x89PNG\r\n\x1a\n"})
    expect(page.locator(".mn-chat img")).to_have_count(1)
    button(page, "Add language").click()
    label(page, "Language").select_option(label="German")
    button(page.get_by_role("dialog"), "Add language").click()
    expect(button(page, "German")).to_be_focused()
    label(page, "Message (German)").fill("Ihre Nummer?")
    expect(page.locator(".mn-chat")).to_contain_text("Ihre Nummer?")

    button(page, "Delete step").click()
    button(page, "Undo").click()
    button(page, "Starts and settings").click()
    label(page, "Command 1").fill("/call me")
    button(page, "Save draft").click()
    expect(page.locator(".mn-error")).to_contain_text("Enter a unique command")
    label(page, "Command 1").fill("/Call")
    button(page, "Add link").click()
    label(page, "Link 1: target").select_option(label="When do you reply?")
    expect(page.get_by_role("treeitem", name="Link: Flyer")).to_contain_text("Goes to “When do")
    button(page, "Default").click()
    button(page, "Add step").click()
    label(page, "Message").fill("Spare")
    expect(page.locator(".mn-problems li")).to_contain_text(["Spare Unreachable"])
    button(page, "Publish").click()
    button(page.get_by_role("dialog"), "Publish").click()
    expect(page.locator(".mn-status")).to_have_text("Version 1 is live")
    published = office.admin.get(path)["published"]
    step = published["steps"][4]
    assert published["steps"][0]["buttons"][1] == {"label": "Call me", "step": "phone"}
    assert published["commands"][0]["command"] == "call"
    assert published["links"] == [{"linkId": link, "step": "first-answer"}]
    assert step["text"] == {"default": "Your number?", "de": "Ihre Nummer?"}
    assert step["picture"] and (step["field"], step["next"]) == ("phone", "person")

    button(page, "Unpublish").click()
    button(page.get_by_role("dialog"), "Unpublish").click()
    expect(page.locator(".mn-status")).to_have_text("Not published")
    assert not office.admin.get(path)["enabled"]


def test_the_preview_and_outline_follow_the_menu_and_edits_are_protected(office, path):
    page = open_editor(office)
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
    page = open_editor(office)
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


def test_effects_keywords_and_formatting_are_edited_tried_and_checked(office, path):
    office.admin.put(f"/api/v1/projects/{office.project}/customer-schema",
                     {"tags": [{"name": "VIP"}]})
    page = open_editor(office)
    chat, write = page.get_by_role("log", name="Trial"), label(page, "Write as the customer")
    style(label(page, "Message"), "help", "Control+b")
    expect(chat.locator("b, strong")).to_have_text("help")
    button(page, "Button 2: set a tag, field or language").click()
    label(page, "Add customer tag").select_option("VIP")
    label(page, "Set language").select_option(label="Chinese")
    label(page, "Set field").select_option("Order number")
    label(page, "Value").fill("many")
    expect(page.locator(".mn-problems li")).to_contain_text(["Welcome, button 2 Enter a value"])
    label(page, "Value").fill("1,5")
    page.get_by_text("More options").click()
    label(page, "Keywords").fill("menu，Hours")
    assert violations(page) == []
    button(chat, "Opening hours").click()
    expect(chat.locator(".mn-note")).to_have_text(
        "Tag: VIP · Order number: 1.5 · Language: Chinese")
    expect(button(chat, "‹ 返回")).to_be_visible()

    page.get_by_text("More options").click()
    label(page, "Keywords").fill("hours?")
    expect(page.locator(".mn-error")).to_contain_text("already has the keyword “hours?”")
    label(page, "Keywords").fill("open")
    write.fill("ＭＥＮＵ!")
    write.press("Enter")
    button(chat, "订单").last.click()
    label(page, "Offer Skip").check()
    page.get_by_text("More options").click()
    label(page, "Label of the Skip button").fill("I have none")
    button(chat, "I have none").click()
    expect(chat.locator(".mn-note").last).to_have_text("Handed over to a person")

    button(page, "Save draft").click()
    expect(page.locator(".mn-status")).to_contain_text("Unpublished changes")
    main, order, hours, *_ = office.admin.get(path)["draft"]["steps"]
    assert main["buttons"][1]["sets"] == {
        "tag": "VIP", "field": "order", "value": "1.5", "language": "zh"}
    assert main["formatting"]["default"]["entities"] == [
        {"type": "bold", "offset": 11, "length": 4}]
    assert (main["keywords"], hours["keywords"]) == (["menu", "Hours"], ["open"])
    assert (order["allowSkip"], order["skipLabel"]) == (True, "I have none")
    page.reload()
    expect(label(page, "Value")).to_have_value("1.5")
    expect(button(page, "Save draft")).to_be_disabled()


def test_a_pool_that_is_created_elsewhere_appears_while_the_manager_types(office, path):
    page = open_editor(office)
    page.get_by_role("treeitem", name="After the answer").click()
    label(page, "Step name").fill("Sup")
    office.admin.post(f"/api/v1/projects/{office.project}/pools",
                      {"name": "Night shift", "only": {"tags": ["night"]}})
    expect(label(page, "Pool").get_by_role("option")).to_have_text(["No change", "Night shift"])
    page.keyboard.type("port")
    expect(label(page, "Step name")).to_have_value("Support")


def test_publishing_opens_the_text_with_an_unapproved_wallet_address(office, path):
    address = "TGvpyEEaJHQAoEc22FfE6fFFF4AWDGyi5x"
    office.admin.put(f"/api/v1/projects/{office.project}/moderation",
                     {"rules": [], "wallets": {"action": "block"}})
    office.admin.put(f"{path}/draft", {**MENU, "steps": [
        *MENU["steps"][:-1], menus.end("bye", {"default": "Goodbye", "zh": address})]})
    page = open_editor(office)
    button(page, "Publish").click()
    button(page.get_by_role("dialog"), "Publish").click()
    expect(page.locator(".mn-toolbar")).to_contain_text("Not published: Unapproved TRON address.")
    expect(label(page, "Message (Chinese)")).to_be_focused()
    expect(label(page, "Message (Chinese)")).to_have_text(address)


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
    expect(agent.locator(".menu-path dd")).to_have_text(
        ["Welcome › Orders › One moment, please.", "1042"])
    expect(agent.locator(".menu-path dt")).to_have_text(["Menu path", "Order number"])
    expect(agent.get_by_text("The menu handed over to a person")).to_be_visible()
    expect(agent.get_by_text("The customer chose “Opening hours”")).to_be_visible()
    expect(button(agent, "Return to bot")).to_be_visible()

    wait_until("the report", lambda: len(office.admin.get(f"{path}/report")["steps"]) == 4)
    page = open_editor(office, "/report")
    expect(page.locator("tbody .mn-name")).to_have_text(
        ["Welcome", "Your order number?", "One moment, please.", MARKUP, "Goodbye"])
    expect(page.locator("tbody tr").nth(2).locator("td.numeric")).to_have_text(
        ["1 100%", "0", "1 100%", "0", "0"], use_inner_text=True)
    page.set_viewport_size({"width": 390, "height": 1200})
    expect(page.locator("tbody td").nth(5)).to_be_in_viewport(ratio=1)
    page.goto(f"{office.url}/#/admin/audit")
    expect(page.get_by_text("Published the menu of")).to_be_visible()
