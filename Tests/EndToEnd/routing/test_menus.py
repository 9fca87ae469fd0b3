"""Customers go through a menu in the fake Telegram, on real nodes."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.menus import buttons, end, handover, publish, question, store_picture
from driver.waiting import wait_until
from hurrying import button, hurry_until
from test_what_if import ask, with_journals

OUTDATED = "This button is out of date."
FIELDS = [{"key": key, "label": key, "type": kind}
          for key, kind in (("order", "number"), ("phone", "text"))]


def shop(desk, **changes):
    return {
        "start": "main", "commands": [{"command": "faq", "description": "FAQ", "step": "faq"}],
        "links": [{"linkId": link["id"], "step": "phone"} for link in desk.seeded.links],
        "steps": [
            buttons("main", {"default": "Hello", "zh": "你好"}, ("Order", "order"),
                    ("Questions", "faq"), ("Person", "person")),
            buttons("faq", "Topics", ("Shipping", "shipping"), ("Site", "https://example.com/")),
            end("shipping", "Two days"),
            question("order", "Number?", "number", "order", "phone", retry="Digits, please"),
            question("phone", "Phone?", "phone", "phone", "team"),
            handover("team", "One moment", tags=["order"]), handover("person")], **changes}


def with_menu(desk):
    desk.project = f"/api/v1/projects/{desk.id}"
    desk.standin.configure(desk.bot, rate_limited=False)
    desk.admin.put(desk.project, {"intake": "polling"})
    desk.admin.put(f"{desk.project}/customer-schema", {"fields": FIELDS})
    desk.admin.put(f"{desk.project}/desk", {"tags": ["order"]})
    publish(desk.admin, desk.id, shop(desk))
    return desk


@pytest.fixture(scope="module")
def cluster(module_cluster):
    return module_cluster(own_telegram=True)


@pytest.fixture
def desk(cluster):
    desk = with_menu(Desk(cluster, cluster.standin, ["Ana", "Wei"], links=["call"]))
    yield desk
    desk.close()


class Customer:
    """A customer's chat with the desk's bot."""

    def __init__(self, desk, first="/start", language="en"):
        self.desk, self.id = desk, new_user()
        self.chat = (desk.bot, self.id)
        desk.standin.set_language(self.id, language)
        desk.wait_known()
        self.writes(first)

    def writes(self, text):
        self.desk.standin.customer_writes(*self.chat, text)

    def button(self, label):
        return button(self.desk, self.id, label)

    def presses(self, pressed):
        """Takes a label or a result of `button`."""
        pressed = self.button(pressed) if isinstance(pressed, str) else pressed
        return self.desk.standin.press(*self.chat, pressed)

    def received(self):
        return [each["text"]
                for each in self.desk.standin.chat(*self.chat) if each["from"] == "bot"]

    def sees(self, text):
        hurry_until(
            self.desk, f"the customer sees {text!r}", lambda: self.received()[-1:] == [text])

    def handed_over(self):
        """The session and its history, once it has left the bot."""
        def find():
            sessions = self.desk.admin.sessions("all", project=self.desk.id, fresh=1)
            return next((each for each in sessions if each["customer"]["id"] == str(self.id)), None)
        session = hurry_until(self.desk, "the handover", find)
        return session, self.desk.admin.history(session["id"])

    def cause(self):
        _, items = self.handed_over()
        [cause] = [item["handover"]["cause"] for item in items if "handover" in item]
        return cause


def path_of(history):
    return [(item["menu"]["step"], item["menu"].get("text")) for item in history if "menu" in item]


def report(desk, node=1, **query):
    """The number of conversations, and each step's counts that are not zero."""
    desk.cluster.settle()
    admin = desk.admin.at(desk.cluster[node].url)
    found = admin.get(f"{desk.project}/menu/report", fresh=1, **query)
    return found["conversations"], {
        step.pop("step"): {name: count for name, count in step.items()
                           if count and name != "name"}
        for step in found["steps"]}


@pytest.mark.quick("Menus")
def test_answers_reach_the_profile_and_the_agent_sees_the_path(desk):
    desk.open_console("Ana")
    menu = shop(desk)
    menu["steps"][0]["picture"] = store_picture(desk.admin, desk.id, "logo.png")
    publish(desk.admin, desk.id, menu)
    customer = Customer(desk, language="zh-hans")
    customer.sees("你好")
    assert desk.standin.chat(*customer.chat)[-1]["kind"] == "photo"
    assert desk.all_sessions() == []
    assert customer.presses("Order") == ""
    for prompt, answer in (("Number?", "the blue one"), ("Digits, please", "4711")):
        customer.sees(prompt)
        customer.writes(answer)
    customer.sees("Phone?")
    desk.standin.share_contact(*customer.chat, "+12025550100")
    customer.sees("One moment")
    session, history = customer.handed_over()
    assert (session["owner"]["name"], session["tags"]) == ("Ana", ["order"])
    assert path_of(history) == [
        ("main", None), ("order", "Order"), ("phone", "4711"), ("team", "+12025550100")]
    profile = desk.admin.get(f"{desk.project}/customers/{customer.id}/profile")
    assert profile["fields"] == {"order": 4711, "phone": "+12025550100"}


def test_an_erased_customers_old_button_still_reaches_a_person(desk):
    customer = Customer(desk)
    person = customer.button("Person")
    desk.admin.send("DELETE", f"{desk.project}/customers/{customer.id}")
    assert customer.presses(person) == ""
    assert customer.cause() == "menu"
    assert customer.handed_over()[0]["customer"]["name"]


def test_the_button_of_a_replaced_program_still_reaches_a_person(desk):
    customer = Customer(desk)
    assert customer.presses({**customer.button("Order"), "data": "roundhouse:agent"}) == ""
    assert customer.cause() == "button"


def test_a_second_quick_message_answers_nothing_and_a_what_if_replays_it(desk):
    with_journals(desk).open_consoles()
    start = desk.admin.get("/api/v1/cluster")["logTime"]
    publish(desk.admin, desk.id, {"start": "name", "steps": [
        question("name", "Name?", "text", "phone", "order"),
        question("order", "Number?", "number", "order", "bye"), end("bye", "Thank you")]})
    customer = Customer(desk)
    customer.sees("Name?")
    # The next question reaches the chat only after both messages.
    desk.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "delay", "milliseconds": 5000})
    customer.writes("Zoë")
    customer.writes("17")
    customer.sees("Number?")
    customer.writes("4512")
    _, history = customer.handed_over()
    assert path_of(history) == [("name", None), ("order", "Zoë"), ("bye", "4512")]
    assert "17" in [item.get("text") for item in history]
    assert ask(desk, 2, start)["record"] == {"compared": 1, "different": 0}
    assert report(desk)[1]["bye"] == {"reached": 1, "handedOver": 1}


def test_typed_answers_captions_and_edits_are_stored_and_a_what_if_replays_them(desk):
    with_journals(desk).open_consoles()
    start = desk.admin.get("/api/v1/cluster")["logTime"]
    code = {"key": "code", "label": "Code", "type": "text"}
    desk.admin.put(f"{desk.project}/customer-schema", {"fields": [*FIELDS, code]})
    publish(desk.admin, desk.id, {"start": "code", "steps": [
        question("code", "Code?", "number", "code", "order"),
        question("order", "Number?", "number", "order", "phone"),
        question("phone", "Phone?", "anyPhone", "phone", "bye"), end("bye", "Thank you")]})
    customer = Customer(desk)

    def does(action, **content):
        return desk.standin.customer_acts(*customer.chat, action, **content).get("message_id")

    customer.sees("Code?")
    does("send", kind="photo", bytes="cGljdHVyZQ", caption="4.510")
    customer.sees("Number?")
    ambiguous = does("send", text="1.000")
    customer.sees("This number can be read in two ways. Please send 1000 or 1.\n\nNumber?")
    does("edit", message_id=ambiguous, text="۱۰۰۰")
    customer.sees("Phone?")
    phone = does("send", text="+1 202 555 0100")
    session, history = customer.handed_over()
    assert "photo" in str(history)
    does("edit", message_id=phone, text="+1 202 555 0199")
    wait_until("the correction", lambda: path_of(desk.admin.history(session["id"]))[-1] == (
        "phone", "+12025550199"))
    profile = desk.admin.get(f"{desk.project}/customers/{customer.id}/profile")
    assert profile["fields"] == {"code": "4.510", "order": 1000, "phone": "+12025550199"}
    assert ask(desk, 2, start)["record"] == {"compared": 1, "different": 0}
    assert report(desk)[0] == 1


def test_effects_keywords_back_and_skip_work_and_a_what_if_replays_them(desk):
    with_journals(desk).open_consoles()
    start = desk.admin.get("/api/v1/cluster")["logTime"]
    pool = desk.admin.post(
        f"{desk.project}/pools", {"name": "Gold", "only": {"agents": [desk.ids["Wei"]]}})
    desk.admin.put(f"{desk.project}/customer-schema", {
        "fields": FIELDS, "tags": [{"name": "Gold", "pool": pool["id"]}]})
    choice = buttons("step1", "Language?", ("English", "step2"), ("中文", "step2"))
    choice["buttons"][1]["sets"] = {"language": "zh", "tag": "Gold", "field": "order", "value": "7"}
    publish(desk.admin, desk.id, {"start": "step1", "steps": [
        choice,
        question("step2", {"default": "Number?", "zh": "订单号？"}, "number", "order", "step3",
                 name="Order number", keywords=["my order"], allowSkip=True),
        question("step3", "Phone?", "phone", "phone", "step4", allowBack=True, allowSkip=True),
        handover("step4", {"default": "One moment", "zh": "请稍候"})]})
    customer = Customer(desk)
    customer.presses("中文")
    customer.presses("跳过")
    customer.sees("Phone?")
    keyboard = desk.standin.screen(*customer.chat)["keyboard"]
    assert all(label in str(keyboard) for label in ("分享我的手机号", "跳过", "‹ 返回"))
    for text in ("‹ 返回", "My order?!"):
        count = len(customer.received())
        customer.writes(text)
        hurry_until(desk, "the step", lambda count=count: customer.received()[count:] == ["订单号？"])
    customer.presses("跳过")
    customer.sees("Phone?")
    customer.writes("跳过")
    customer.sees("请稍候")
    session, history = customer.handed_over()
    assert (session["owner"]["name"], session["spokenLanguage"]) == ("Wei", "zh")
    assert [(item["menu"]["via"], item["menu"]["name"]) for item in history if "menu" in item] == [
        ("start", "Language?"), ("button", "Order number"), ("skip", "Phone?"),
        ("back", "Order number"), ("keyword", "Order number"), ("skip", "Phone?"),
        ("skip", "One moment")]
    profile = desk.admin.get(f"{desk.project}/customers/{customer.id}/profile")
    assert (profile["tags"], profile["fields"]) == (["Gold"], {"order": 7})
    assert ask(desk, 2, start)["record"] == {"compared": 1, "different": 0}
    names = {step["step"]: step["name"]
             for step in desk.admin.get(f"{desk.project}/menu/report", fresh=1)["steps"]}
    assert names == desk.admin.get(f"{desk.project}/broadcasts")["menuStepNames"]
    assert (names["step1"], names["step2"]) == ("Language?", "Order number")


def test_a_chosen_language_outranks_a_links_and_decides_a_broadcasts_version(desk):
    choice = buttons("main", "Language?", ("中文", "done"))
    choice["buttons"][0]["sets"] = {"language": "zh"}
    publish(desk.admin, desk.id, {
        "start": "main", "links": [{"linkId": desk.seeded.links[0]["id"], "step": "team"}],
        "steps": [choice, end("done", "Saved"),
                  handover("team", {"default": "One moment", "de": "Moment", "zh": "请稍候"})]})
    chooser = Customer(desk)
    chooser.presses("中文")
    chooser.sees("Saved")
    latest = f"{desk.project}/customers/{chooser.id}/summary"
    first = desk.admin.get(latest, fresh=1)["session"]
    assert first["state"] == "completed"
    desk.admin.put(desk.project, {"reopenSeconds": 0})

    def german_start():
        click = request(desk.cluster[1].url, "GET", f"/{desk.links['call']}?lang=de",
                        {"User-Agent": "Mozilla/5.0"})
        return "/start " + click.headers["Location"].split("start=")[1]

    chooser.writes(german_start())
    chooser.sees("请稍候")
    assert chooser.handed_over()[0]["id"] != first["id"]
    newcomer = Customer(desk, german_start())
    newcomer.sees("Moment")
    broadcast = desk.admin.post(f"{desk.project}/broadcasts", {
        "name": "Sale", "audience": "all",
        "text": {"default": "Sale", "de": "Angebot", "zh": "促销"}})
    desk.admin.post(f"{desk.project}/broadcasts/{broadcast['id']}/start")
    chooser.sees("促销")
    newcomer.sees("Angebot")


@pytest.mark.parametrize("kind", ["text", "file"])
def test_an_agents_first_reply_removes_the_contact_button(desk, kind):
    desk.open_console("Ana")
    publish(desk.admin, desk.id, shop(desk, start="phone"))
    customer = Customer(desk)
    for count in (1, 2):
        hurry_until(desk, "the question", lambda count=count: len(customer.received()) == count)
        customer.writes("I would rather not")
    session = f"/api/v1/sessions/{customer.handed_over()[0]['id']}"
    assert desk.standin.screen(*customer.chat)["keyboard"]
    ana = desk.browser("Ana")
    if kind == "text":
        ana.post(f"{session}/reply", {"text": "No need"})
    else:
        headers = {**ana.browser_headers(), "Content-Type": "text/plain"}
        path = f"{session}/files?kind=document&name=a.txt"
        assert request(ana.url, "POST", path, headers, b"a").status == 201
    hurry_until(desk, "it is removed", lambda: not desk.standin.screen(*customer.chat)["keyboard"])


def test_commands_and_links_start_at_their_steps_until_the_menu_is_off(desk):
    asking = Customer(desk, "/faq")
    target = request(desk.cluster[1].url, "GET", f"/{desk.links['call']}").headers["Location"]
    calling = Customer(desk, f"/start {target.rpartition('start=')[2]}")
    asking.sees("Topics")
    calling.sees("Phone?")

    def commands():
        return [each["command"] for each in desk.standin.screen(*asking.chat)["commands"]]

    hurry_until(desk, "the command is registered", lambda: commands() == ["faq"])
    desk.admin.post(f"{desk.project}/menu/unpublish")
    assert (asking.cause(), calling.cause()) == ("disabled", "disabled")
    assert asking.presses("Shipping") == OUTDATED
    hurry_until(desk, "the command is removed", lambda: commands() == [])


def test_nobody_gets_stuck_and_a_what_if_replays_it(desk):
    with_journals(desk).open_consoles()
    start = desk.admin.get("/api/v1/cluster")["logTime"]
    typing, wrong, reading = Customer(desk), Customer(desk), Customer(desk, "/faq")
    typing.sees("Hello")
    typing.writes("Where is my parcel?")
    wrong.presses("Order")
    wrong.sees("Number?")
    wrong.writes("4711")
    wrong.sees("Phone?")
    for _ in range(2):
        desk.standin.share_contact(*wrong.chat, "+12025550199", owner=typing.id)
    reading.presses("Shipping")
    assert (typing.cause(), wrong.cause()) == ("freeText", "invalidAnswer")
    publish(desk.admin, desk.id, shop(desk, timeoutSeconds=1))
    idle, silent = Customer(desk), Customer(desk, "My parcel is late")
    assert silent.cause() == "timeout"
    idle.presses("Person")
    assert idle.cause() == "menu"

    replay = ask(desk, 2, start)
    assert (replay["record"], replay["notRepeated"]) == ({"compared": 4, "different": 0}, 0)
    only_wei = {"members": [{"agent": desk.ids["Wei"], "permissions": ["reply"]}]}
    [wei] = ask(desk, 2, start, only_wei)["asAsked"]["agents"]
    assert (wei["agent"]["name"], wei["assigned"]) == ("Wei", 4)


def test_the_report_outlasts_eviction_erasure_and_a_rebuild_but_not_retention(new_cluster):
    limits = {"erasureMinutes": 0, "evictionSeconds": 1, "clickSweepSeconds": 1}
    cluster = new_cluster(nodes=1, own_telegram=True, changes={"limits": limits})
    desk, node = with_menu(Desk(cluster, cluster.standin, [])), cluster[1]
    reading, typing, leaving = (Customer(desk, first) for first in ("/start", "/faq", "/start"))
    Customer(desk).sees("Hello")
    reading.presses("Questions")
    reading.presses("Shipping")
    typing.writes("Is it free?")
    typing.handed_over()
    leaving.presses("Order")
    desk.standin.customer_acts(*leaving.chat, "block")
    expected = (4, {
        "main": {"reached": 3, "continued": 2},
        "faq": {"reached": 2, "continued": 1, "handedOver": 1},
        "order": {"reached": 1, "left": 1}, "shipping": {"reached": 1, "ended": 1}})
    wait_until("the report", lambda: report(desk) == expected)
    period = {"from": "2020-01-01T00:00:00Z", "to": "2100-01-01T00:00:00Z"}
    assert report(desk, **period) == expected
    assert report(desk, to="2020-01-01T00:00:00Z") == (0, {})

    cluster.advance_until("the eviction", lambda: b"roundhouse_sessions_evicted 2" in request(
        f"http://{node.operations}", "GET", "/metrics").body)
    desk.admin.send("DELETE", f"{desk.project}/customers/{reading.id}")
    assert report(desk) == expected
    node.stop()
    for file in node.data.glob("reports.db*"):
        file.unlink()
    cluster.start()
    assert report(desk) == expected

    desk.admin.put(desk.project, {"sessionRetentionSeconds": 1, "confirm": True})
    cluster.advance_until("the open conversations remain", lambda: report(desk) == (
        2, {"main": {"reached": 1}, "faq": {"reached": 1, "handedOver": 1}}))


def test_messages_around_a_publication_are_accepted_and_read_with_its_commands(cluster):
    desk, users = Desk(cluster, cluster.standin, ["Ana"]), []

    def write(text):
        for node in (1, 2, 3):
            user = new_user()
            desk.write(user, text, node)
            users.append(str(user))

    with ThreadPoolExecutor(1) as pool:
        for version in range(1, 6):
            meanwhile = pool.submit(write, "/help0")
            publish(desk.admin, desk.id, {
                "start": "main",
                "commands": [{"command": f"help{number}", "description": "Help", "step": "person"}
                             for number in (0, version)],
                "steps": [buttons("main", "Hello", ("Person", "person")), handover("person")]})
            write(f"/help{version}")
            meanwhile.result()
    sessions = desk.admin.sessions("all", project=desk.id, fresh=1)
    assert {each["customer"]["id"]: each["state"] for each in sessions} == dict.fromkeys(
        users, "unassigned")
