"""Starting a menu from a template, and how many clicks a whole menu takes."""

import pytest
from accessibility import violations
from playwright.sync_api import expect

MAX_CLICKS = 50
HOURS = {"zone": "UTC", "week": [{"day": "mon", "from": "09:00", "to": "17:00"}]}
ANSWERS = [
    (("Shipping", "配送"), ("Orders arrive in two days.", "订单两天内送达。")),
    (("Returns", "退货"), ("Returns are free for 30 days.", "30 天内免费退货。")),
    (("Payment", "付款"), ("We take cards and transfers.", "支持银行卡和转账。"))]


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def label(scope, name):
    return scope.get_by_label(name, exact=True)


def open_editor(office, **options):
    return office.desk_of_admin(at=f"#/admin/projects/{office.project}/menu", **options)


def both(english, chinese):
    return {"default": english, "zh": chinese}


class Manager:
    """Uses the page with a mouse, types only where the focus is, and counts the clicks."""

    def __init__(self, page):
        self.page, self.clicks = page, 0

    def click(self, target):
        self.clicks += 1
        target.click()

    def press(self, name):
        self.click(button(self.page, name))

    def choose(self, name, option):
        """One click opens the list, and another chooses."""
        self.clicks += 2
        label(self.page, name).select_option(label=option)

    def write(self, name, text):
        """Replaces the text of a field. Reaching one that lacks the focus costs a click."""
        field = self.page.get_by_role("textbox", name=name, exact=True)
        if not field.evaluate("(node) => node.matches(':focus-within')"):
            self.click(field)
        self.page.keyboard.press("ControlOrMeta+a")
        self.page.keyboard.insert_text(text)

    def write_both(self, name, texts):
        """Tab, from a text to its translation below, is the only key that moves the focus."""
        self.write(name, texts[0])
        self.page.keyboard.press("Tab")
        self.write(f"{name} (Chinese)", texts[1])

    def open(self, way):
        self.click(self.page.get_by_role("treeitem", name=way).first)

    def add_button(self, number, labels):
        """Adds a button that leads to a new step, and opens that step."""
        self.press("Add button")
        self.write_both(f"Button {number}: label", labels)
        self.press("New step")

    def make(self, kind, texts):
        radio = self.page.get_by_role("radio", name=kind, exact=True)
        if not radio.is_checked():
            self.click(radio)
        self.write_both("Message", texts)

    def ask(self, texts, answer, field):
        self.make("Question", texts)
        self.choose("Answer", answer)
        self.press("New field")
        self.write("Name", field)
        self.press("Create field")
        expect(self.page.get_by_role("dialog")).to_have_count(0)

    def publish(self):
        self.press("Publish")
        self.click(button(self.page.get_by_role("dialog"), "Publish"))
        expect(self.page.locator(".mn-status")).to_have_text("Version 1 is live")


def test_a_sample_that_was_replaced_in_only_one_language_is_a_warning(office):
    page = open_editor(office)
    manager = Manager(page)
    page.get_by_role("button", name="FAQ with handover").click()
    manager.write("Message", "Welcome to Acme!")
    manager.write("Button 2: label (Chinese)", "退货")
    manager.open("When do you reply?")
    manager.write("Message", "Orders arrive in two days.")
    problems = page.locator(".mn-problems li")
    expect(problems).to_contain_text([
        "Welcome, button 2 The “Default” version is still the template's sample",
        "When do you reply? The “Chinese” version is still the template's sample"])
    expect(problems).to_have_count(2)

    problems.first.get_by_role("button").click()
    expect(label(page, "Button 2: label")).to_be_focused()
    manager.write("Button 2: label", "Returns")
    expect(problems).to_have_count(1)
    manager.press("Publish")
    expect(page.get_by_role("dialog")).to_contain_text("warning")
    manager.press("Cancel")
    problems.get_by_role("button").click()
    expect(page.locator(".mn-error")).to_contain_text("“Chinese” version")
    manager.write("Message (Chinese)", "订单两天内送达。")
    expect(problems).to_have_count(0)


def test_twelve_steps_in_two_languages_take_at_most_fifty_clicks(office):
    project = f"/api/v1/projects/{office.project}"
    office.admin.put(project, {"hours": HOURS})
    pool = office.admin.post(f"{project}/pools", {"name": "Orders", "only": {"tags": ["orders"]}})
    page = open_editor(office)
    manager = Manager(page)
    manager.click(page.get_by_role("button", name="FAQ with handover"))
    expect(page.locator(".mn-form")).to_be_visible()
    manager.write_both("Message", ("Welcome to Acme!", "欢迎光临 Acme！"))

    for number, (labels, _) in enumerate(ANSWERS[:2], 1):
        manager.write_both(f"Button {number}: label", labels)
    manager.add_button(3, ANSWERS[2][0])
    manager.make("Buttons", ANSWERS[2][1])
    for labels, texts in ANSWERS[:2]:
        manager.open(labels[0])
        manager.write_both("Message", texts)
    manager.add_button(1, ("Start a return", "申请退货"))
    manager.make("Handover", ("What would you like to return?", "您想退哪件商品？"))
    manager.open("Shipping")
    manager.add_button(1, ("Thanks", "谢谢"))
    manager.make("End", ("You are welcome!", "不客气！"))

    manager.open("New conversation")
    manager.add_button(4, ("My order", "我的订单"))
    manager.ask(("Your order number?", "您的订单号？"), "Number", "Order number")
    manager.press("New step")
    manager.ask(("Your phone number?", "您的电话？"), "Phone number, shared or typed", "Phone")
    manager.press("New step")
    manager.make("Handover", ("One moment, please.", "请稍候。"))
    manager.choose("Pool", "Orders")
    manager.press("New step")
    manager.make("End", ("We will call you tomorrow.", "我们明天给您回电。"))
    manager.publish()
    assert manager.clicks <= MAX_CLICKS

    stored = office.admin.get(f"{project}/menu")
    steps = {step["id"]: step for step in stored["published"]["steps"]}
    assert (len(steps), stored["problems"]) == (12, [])
    for step in steps.values():
        for text in [step["text"], *(each["label"] for each in step.get("buttons", []))]:
            assert set(text) == {"default", "zh"} and all(text.values())
    *answers, order, person = (
        steps[each["step"]] for each in steps[stored["published"]["start"]]["buttons"])
    assert [(step["name"], step["text"], step["buttons"][-1]["step"]) for step in answers] == [
        (labels[0], both(*texts), person["id"]) for labels, texts in ANSWERS]
    phone = steps[order["next"]]
    assert [(step["answer"], step["field"], step["allowBack"]) for step in (order, phone)] == [
        ("number", "order_number", True), ("anyPhone", "phone", True)]
    team = steps[phone["next"]]
    assert (person["type"], team["type"], team["poolId"]) == ("handover", "handover", pool["id"])
    assert steps[team["whenClosed"]]["text"] == both("We will call you tomorrow.", "我们明天给您回电。")
    fields = office.admin.get(f"{project}/customer-schema")["fields"]
    assert [(each["key"], each["type"]) for each in fields] == [
        ("order_number", "text"), ("phone", "text")]


def test_the_lead_form_creates_the_fields_that_it_lacks(office):
    project = f"/api/v1/projects/{office.project}"
    office.admin.put(f"{project}/customer-schema", {"fields": [
        {"key": "email", "label": "Work email", "type": "text"},
        {"key": "phone", "label": "Has a phone", "type": "boolean"}]})
    page = open_editor(office)
    label(page, "Include texts in Chinese").uncheck()
    assert violations(page) == []
    page.get_by_role("button", name="Lead form").click()
    Manager(page).publish()
    stored = office.admin.get(f"{project}/menu")
    questions = [step for step in stored["published"]["steps"] if step["type"] == "question"]
    assert [step["field"] for step in questions] == ["contact_name", "phone2", "email"]
    assert (questions[0]["text"], stored["problems"]) == ("What is your name?", [])
    assert len(office.admin.get(f"{project}/customer-schema")["fields"]) == 4

    chat, write = page.get_by_role("log", name="Trial"), label(page, "Write as the customer")
    button(chat, "Leave my details").click()
    write.fill("Marta")
    write.press("Enter")
    expect(page.locator(".mn-keyboard button")).to_have_text(
        ["Share my phone number", "Skip", "‹ Back"])
    button(page.locator(".mn-keyboard"), "Skip").click()
    button(chat, "‹ Back").last.click()
    expect(chat.locator(".mn-bubble").last).to_have_text("What is your phone number?")

    button(page, "Starts and settings").click()
    button(page, "Start again from a template").click()
    page.get_by_role("button", name="Start from scratch").click()
    expect(page.locator(".mn-status")).to_contain_text("Unsaved changes")
    assert not office.admin.get(f"{project}/menu")["hasChanges"]


@pytest.mark.parametrize(("locale", "template", "publish", "versions"), [
    ("en-GB", "Language choice", "Publish", {"default", "zh"}),
    ("zh-CN", "选择语言", "发布", {"default", "en"})])
def test_the_language_choice_speaks_both_languages(office, locale, template, publish, versions):
    page = open_editor(office, locale=locale)
    page.get_by_role("button", name=template).click()
    for name, greeting in (("中文", "您好！"), ("English", "Hello!")):
        button(page.locator(".mn-chat"), name).last.click()
        expect(page.locator(".mn-bubble").last).to_contain_text(greeting)
        page.locator(".mn-keys button").last.click()
    button(page, publish).click()
    button(page.get_by_role("dialog"), publish).click()
    expect(page.locator(".mn-status .good")).to_be_visible()
    stored = office.admin.get(f"/api/v1/projects/{office.project}/menu")
    choice, welcome, _ = stored["published"]["steps"]
    assert [each["sets"] for each in choice["buttons"]] == [{"language": "en"}, {"language": "zh"}]
    assert (set(welcome["text"]), stored["problems"]) == (versions, [])
