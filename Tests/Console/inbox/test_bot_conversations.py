"""Setting up a bot program, and reading, taking over and returning its conversations."""

import re

import pytest
from accessibility import check_both_themes
from chatting import silent_customer
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import enable_program, open_session, send

MARTA = "Marta Kowalska"
MARKUP = "<img src=x onerror=alert(1)>"


class Shop:
    """A project whose bot program the test plays. Ana is its agent."""

    def __init__(self, office):
        self.office = office
        self.path = f"/api/v1/projects/{office.project}"
        self.bot = office.bots[office.project]
        self.program = BotApi(office.url + PROGRAM_PATH, office.tokens[office.project])
        office.standin.configure(self.bot, rate_limited=False)

    def enable(self):
        enable_program(self.office, handoverCommands=["/agent"])

    def says(self, user, text, *rows):
        """The program sends a message with rows of buttons. Returns its Telegram ID."""
        return self.program.call(
            "sendMessage", chat_id=user, text=text,
            reply_markup={"inline_keyboard": rows})["message_id"]

    def presses(self, user, message, data):
        chat = {"id": user, "type": "private"}
        self.office.webhook({"callback_query": {
            "id": str(next(self.office.numbers)), "chat_instance": "1", "data": data,
            "from": {"id": user, "is_bot": False, "first_name": "Marta", "last_name": "Kowalska"},
            "message": {"message_id": message, "date": 1_770_000_000, "chat": chat}}})

    def reading(self, page):
        """Opens a new conversation of the bot in Ana's page. Returns the customer's ID."""
        self.enable()
        page.get_by_role("link", name="With the bot").click()
        user = self.office.customer_writes(MARTA, "Where is my order?")
        open_session(page, MARTA)
        return user


@pytest.fixture
def shop(office):
    office.add_agent("Ana")
    return Shop(office)


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def reply_box(page):
    return page.get_by_role("textbox", name="Reply", exact=True)


def test_a_manager_turns_the_program_on_and_off_and_only_then_agents_see_its_list(office, shop):
    agent = office.desk_of("Ana")
    office.customer_writes("Daniel Osei", "Hello", silent_customer(office))
    open_session(agent, "Daniel Osei")
    tab = agent.get_by_role("link", name="With the bot")
    expect(tab).to_have_count(0)
    expect(button(agent, "Return to bot")).to_have_count(0)
    loaded = agent.evaluate("performance.getEntriesByType('resource').map((each) => each.name)")
    assert [name for name in loaded if "/bot" in name] == []

    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/bot")
    expect(page.get_by_label("Base URL", exact=True)).to_have_value(
        f"{office.url}{PROGRAM_PATH}/bot")
    page.get_by_label("Use a bot program").check()
    page.get_by_label("Handover commands").fill("/agent, call me!")
    button(page, "Save").click()
    expect(page.locator(".ps-error")).to_contain_text("/me! is not a command")
    page.get_by_label("Handover commands").fill("/agent human")
    page.get_by_label("Program's messages during a handover").select_option("refuse")
    button(page, "Save").click()
    status = page.locator(".ps-facts")
    expect(status).to_contain_text("Not connected yet")
    assert office.admin.get(shop.path)["botProgram"] == {
        "enabled": True, "handoverCommands": ["/agent", "/human"], "unreachableSeconds": 120,
        "duringHandover": "refuse", "idleSeconds": 3600}
    expect(button(agent, "Return to bot")).to_be_visible()

    office.customer_writes(MARTA, "Where is my order?", silent_customer(office))
    expect(status).to_contain_text(re.compile(r"\d updates? \("))
    assert shop.program.poll() and not shop.program.poll()
    expect(status).to_contain_text(re.compile("Connected.*Long polling.*No updates are waiting"))
    check_both_themes(page, "bot-settings")
    expect(agent.locator(".session", has_text=MARTA)).to_have_count(0)
    tab.click()
    open_session(agent, MARTA)

    page.get_by_label("Use a bot program").uncheck()
    button(page, "Save").click()
    button(page, "Turn off").click()
    expect(status).to_have_count(0)
    expect(agent.get_by_role("log")).to_contain_text("the bot program or the menu was turned off")
    agent.get_by_role("link", name="Mine").click()
    expect(tab).to_have_count(0)
    page.goto(f"{office.url}/#/admin/audit")
    expect(page.locator(".auditfield", has_text="Handover commands").first).to_be_attached()


def test_an_agent_reads_the_bots_messages_buttons_edits_and_deletions_live(inbox):
    shop, page = Shop(inbox), inbox.ana
    user = shop.reading(page)
    log, bubbles = page.get_by_role("log"), page.locator(".message.bot")
    menu = shop.says(
        user, f"Choose {MARKUP}", [{"text": MARKUP, "callback_data": "orders"}],
        [{"text": "Track", "url": "https://shop.example/track"},
         {"text": "Profile", "url": "tg://user?id=1"}])
    expect(bubbles).to_contain_text([f"Bot: Choose {MARKUP}"])
    expect(page.locator(".bot-buttons li")).to_have_text([MARKUP, "Trackshop.exampleProfile"])
    expect(log.get_by_role("link")).to_have_attribute("href", "https://shop.example/track")

    def edit(message, text):
        shop.program.call("editMessageText", chat_id=user, message_id=message, text=text)
        expect(bubbles.last).to_contain_text(text)

    # A menu's next page keeps its place after the press, which keeps the label that it had.
    shop.presses(user, menu, "orders")
    edit(menu, "Order 20417")
    expect(bubbles).to_contain_text(["Choose", "changed an earlier message"])
    expect(log).to_contain_text(f"pressed a button: {MARKUP}")
    shop.presses(user, menu, "from-last-year")
    expect(log).to_contain_text("pressed a button: from-last-year")

    # A streamed answer stays one message.
    answer = shop.says(user, "It ships")
    edit(answer, "It ships on")
    edit(answer, "It ships on Monday")
    expect(bubbles).to_have_count(3)
    expect(page.locator(".session")).to_contain_text("Bot: It ships on Monday")
    check_both_themes(page, "bot-messages")

    shop.program.call("deleteMessage", chat_id=user, message_id=menu)
    expect(log).to_contain_text("The bot deleted a message")
    expect(bubbles.filter(has_text="Deleted for the customer")).to_have_count(2)
    expect(page.locator(".bot-buttons")).to_have_count(0)
    expect(log.locator("img")).to_have_count(0)
    shown = log.inner_text()
    page.reload()
    expect(log).to_have_text(shown.replace("Unread messages", ""), use_inner_text=True)


def test_a_reply_takes_over_and_return_to_bot_can_be_undone(office, shop):
    page = office.desk_of("Ana")
    user = shop.reading(page)
    second = page.context.new_page()
    second.goto(page.url)
    expect(button(second, "Take over and send")).to_be_visible()
    send(page, "Let me look")
    expect(page).to_have_url(re.compile("#/mine/"))
    expect(second.get_by_role("log")).to_contain_text("Taken from the bot by you")
    expect(second.locator(".session")).to_have_count(0)
    wait_until("the reply arrives", lambda: office.chat(user)[-1]["text"] == "Let me look")

    reply_box(page).fill("half a sentence")
    button(page, "Return to bot").click()
    button(page, "Return anyway").click()
    page.locator(".composer").get_by_role("button", name="Undo").click()
    expect(reply_box(page)).to_have_js_property("value", "half a sentence")
    reply_box(page).fill("")

    # A message that arrives meanwhile would be answered by nobody.
    page.clock.install()
    button(page, "Return to bot").click()
    office.customer_writes(MARTA, "One more thing", user=user)
    expect(page.get_by_role("log")).to_contain_text("One more thing")
    page.clock.fast_forward(6_000)
    expect(page.locator(".notice", has_text="was not returned to the bot")).to_be_visible()
    assert office.session_of(user)["state"] == "assigned"

    button(page, "Return to bot").click()
    page.clock.fast_forward(6_000)
    expect(page.get_by_role("log")).to_contain_text("Returned to the bot by you")
    expect(page.locator(".session")).to_have_count(0)
    expect(second.locator(".session")).to_contain_text(MARTA)
    button(second, "Take over").click()
    expect(page.locator(".session")).to_contain_text(MARTA)


def test_a_handover_while_reading_keeps_the_draft_and_explains_itself(office, shop):
    page = office.desk_of("Ana", width=390, height=800)
    user = shop.reading(page)
    shop.says(user, "One moment")
    expect(page.locator(".message.bot")).to_be_visible()
    reply_box(page).fill("half a sentence")
    shop.program.call("requestAgent", chat_id=user, note=f"Wants a refund {MARKUP}")
    line = page.locator(".event", has_text="The bot asked for a person · Assigned to you")
    expect(line.locator(".remark")).to_have_text(f"Wants a refund {MARKUP}")
    line.locator("summary").click()
    expect(line.locator(".cause")).to_have_text("Handed over by the bot")
    expect(reply_box(page)).to_have_js_property("value", "half a sentence")
    expect(button(page, "Send")).to_be_visible()
    button(page, "More").click()
    expect(button(page, "Return to bot")).to_be_in_viewport(ratio=1)
    page.keyboard.press("Escape")
    check_both_themes(page, "bot-handover")
    # Another browser has read nothing, and opens at the handover and not at the bot's dialogue.
    other = office.desk_of("Ana")
    open_session(other, MARTA)
    expect(other.locator(".first-unread + li")).to_contain_text("The bot asked for a person")


def test_an_agent_reads_an_order_and_the_answer_that_was_refused(inbox):
    shop, page = Shop(inbox), inbox.ana
    user = shop.reading(page)
    inbox.admin.put(shop.path, {"botProgram": {"duringHandover": "refuse"}})
    button(page, "Take over").click()
    expect(button(page, "Return to bot")).to_be_visible()
    data = '{"order": 12345678901234567890, "items": [{"name": "%s", "count": 2}]}'
    inbox.webhook({"message": {
        "message_id": next(inbox.numbers), "date": 1_770_000_000,
        "from": {"id": user, "first_name": "Marta"}, "chat": {"id": user, "type": "private"},
        "web_app_data": {"button_text": "Order", "data": data.replace("%s", MARKUP)}}})
    expect(page.locator(".message .summary")).to_contain_text(
        f"order: 12345678901234567890 items: 1. name: {MARKUP} count: 2")

    assert shop.program.attempt("sendMessage", chat_id=user, text=MARKUP, reply_markup={
        "inline_keyboard": [[{"text": "Download", "url": "https://example.com/"}]]}).status == 400
    refusal = page.locator(".event", has_text="did not get this message from the bot")
    expect(refusal).to_contain_text(MARKUP)
    expect(refusal.get_by_role("link", name="Download")).to_be_visible()
    check_both_themes(page, "bot-refusal")


def test_an_idle_conversation_leaves_the_list_and_its_reader_is_told(inbox):
    shop, page = Shop(inbox), inbox.ana
    shop.reading(page)
    inbox.admin.put(shop.path, {"botProgram": {"idleSeconds": 1}})
    expect(page.locator(".trouble")).to_contain_text("The conversation with the bot has ended")
    expect(page.locator(".list")).to_contain_text("Nobody is talking to the bot")


def test_a_links_start_value_reaches_the_program_and_reports_count_the_outcomes(office, shop):
    shop.enable()
    link = office.admin.post(
        "/api/v1/links", {"project": office.project, "name": "Spring", "code": "spring"})["id"]
    page = office.desk_of_admin(at=f"#/admin/links/{link}/settings")
    page.get_by_label("Start value for the bot program").fill("sale-7")
    button(page, "Save").click()
    expect(page.locator(".notice.good")).to_be_visible()
    for name in (MARTA, "Daniel Osei", "Elif Demir"):
        target = page.request.get(f"{office.url}/spring", max_redirects=0, headers={
            "User-Agent": "Mozilla/5.0 Firefox/133.0"}).headers["location"]
        user = office.customer_writes(name, f"/start {target.partition('start=')[2]}")
    assert [each["message"]["text"] for each in shop.program.poll()].count("/start sale-7") == 3
    office.customer_writes("Elif Demir", "/agent", user=user)
    office.cluster.settle()

    def shows(address, selector, texts):
        page.goto(f"{office.url}/#/admin/{address}")
        expect(page.locator(selector).filter(has_text=re.compile(
            "^(Handled by the bot alone|Reached a person)"))).to_contain_text(texts)
        check_both_themes(page, f"bot-{address.rpartition('/')[2]}")

    shows(f"links/{link}/report", ".chart-bars li", ["alone2", "person1"])
    shows("numbers", ".tiles > div", ["alone2", "person1"])
