"""Each group of routes works at a follower, which must forward writes to the leader.

Most other tests run on one node. Here one follower takes the write, and the other one reads it.
"""

import urllib.parse

import pytest
from api_description import METHODS, description
from clicks import BROWSER
from desk import new_user
from driver.api import Api, request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.processes import get_json
from driver.waiting import wait_until

# The groups are the tags of docs/openapi.yaml and these, which no route table lists.
OTHER_GROUPS = {"webhooks", "clicks", "bot program"}
CASES = {}


def covers(group):
    """Registers a test as the case of a group."""
    def register(test):
        CASES[group] = test
        return test
    return register


@pytest.fixture
def desk(new_desk, three_nodes):
    """A project whose `writer` and `reader` are the numbers of the two followers."""
    desk = new_desk("Ana", on=three_nodes, permissions=("view", "reply"), links=["ad"])
    leader = three_nodes.wait_leader()
    desk.writer, desk.reader = (node.number for node in three_nodes.nodes if node is not leader)
    return desk


def admin_at(desk, node):
    return desk.admin.at(desk.cluster[node].url)


@covers("signing in")
def test_a_sign_in_and_a_sign_out(desk):
    [account] = desk.seeded.agents
    writer = Api(desk.cluster[desk.writer].url, seen=desk.admin.seen)
    writer.sign_in(account["login"], account["password"])
    reader = writer.at(desk.cluster[desk.reader].url)
    assert reader.get("/api/v1/me")["agent"]["id"] == account["id"]
    writer.post("/api/v1/sign-out")
    assert reader.attempt("GET", "/api/v1/me").status == 401


@covers("sessions")
def test_a_reply_reaches_the_history_and_telegram(desk, standin):
    user = new_user()
    standin.customer_opens(desk.bot, user)
    desk.write(user, "Hello")
    session = desk.session_of(user)["id"]
    desk.browser("Ana", desk.writer).post(f"/api/v1/sessions/{session}/reply", {"text": "Welcome"})
    history = desk.browser("Ana", desk.reader).history(session)
    assert [item["text"] for item in history if item["kind"] == "message"] == ["Hello", "Welcome"]
    wait_until("Telegram has the reply",
               lambda: standin.chat(desk.bot, user)[-1]["text"] == "Welcome")


@covers("administration")
@pytest.mark.parametrize(("path", "body", "field"), [
    ("{project}", {"name": "Renamed"}, "name"),
    ("{project}/desk", {"welcome": "Hello"}, "welcome"),
    ("{project}/moderation", {"rules": [
        {"text": "price", "match": "word", "direction": "out", "action": "block"}]}, "rules"),
    ("{project}/outcome-types", {"attributionDays": 7}, "attributionDays"),
    ("{project}/translation", {"dailyCharacters": 5}, "dailyCharacters"),
    ("agents/{agent}", {"openLimit": 7}, "openLimit"),
    ("links/{link}", {"language": "de"}, "language"),
], ids=lambda value: value if isinstance(value, str) else "")
def test_a_changed_setting(desk, path, body, field):
    path = "/api/v1/" + path.format(
        project=f"projects/{desk.id}", agent=desk.ids["Ana"], link=desk.seeded.links[0]["id"])
    admin_at(desk, desk.writer).put(path, body)
    assert admin_at(desk, desk.reader).get(path)[field] == body[field]


@pytest.mark.parametrize(("collection", "body"), [
    ("pools", {"name": "Billing", "only": {"tags": ["billing"]}}),
    ("segments", {"name": "All", "filter": {}}),
    ("conversion-destinations", {
        "name": "Ads", "type": "google", "enabled": False,
        "events": [{"on": "started", "name": "lead"}]}),
], ids=lambda value: value if isinstance(value, str) else "")
def test_a_created_object(desk, collection, body):
    path = f"/api/v1/projects/{desk.id}/{collection}"
    made = admin_at(desk, desk.writer).post(path, body)
    assert [(each["id"], each["name"]) for each in admin_at(desk, desk.reader).get(path)["items"]
            ] == [(made["id"], body["name"])]


@covers("live")
def test_a_console_reports_its_presence_and_gets_a_session(desk):
    feed = desk.open_console("Ana", desk.writer)
    agent = admin_at(desk, desk.reader).get(f"/api/v1/agents/{desk.ids['Ana']}")
    assert agent["presence"] == "receiving"
    desk.write(user := new_user(), "Hello", desk.reader)
    session = feed.wait_for("the session", lambda event: event["type"] == "session")["session"]
    assert (session["customer"]["id"], session["owner"]["name"]) == (str(user), "Ana")


@covers("webhooks")
def test_an_update_is_stored_once_although_two_nodes_get_it(desk):
    user = new_user()
    update = desk.write(user, "Hello", desk.writer)
    session = desk.session_of(user, desk.reader)["id"]
    desk.write(user, "Hello", desk.reader, update)
    history = desk.browser("Ana", desk.reader).history(session)
    assert [item["text"] for item in history if item["kind"] == "message"] == ["Hello"]


@covers("clicks")
def test_a_click_is_counted_and_attributes_a_session(desk):
    link = desk.seeded.links[0]["id"]
    redirect = request(desk.cluster[desk.writer].url, "GET", f"/{desk.links['ad']}", BROWSER)
    assert redirect.status == 302
    desk.cluster.settle()
    assert admin_at(desk, desk.reader).get(f"/api/v1/links/{link}")["humanClicks"] == 1
    query = urllib.parse.parse_qs(urllib.parse.urlsplit(redirect.headers["Location"]).query)
    desk.write(user := new_user(), f"/start {query['start'][0]}", desk.reader)
    assert desk.session_of(user, desk.writer)["source"]["link"] == link


@covers("bot program")
def test_a_bot_program_gets_an_update_and_replies(desk, standin):
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"botProgram": {"enabled": True}})
    desk.wait_known()
    user = new_user()
    standin.customer_opens(desk.bot, user)
    desk.write(user, "Hello", desk.reader)
    bot = BotApi(desk.cluster[desk.writer].url + PROGRAM_PATH, desk.token)
    assert [update["message"]["text"] for update in bot.poll(timeout=20)] == ["Hello"]
    bot.call("sendMessage", chat_id=user, text="One moment")
    assert standin.chat(desk.bot, user)[-1]["text"] == "One moment"
    reader = admin_at(desk, desk.reader)
    [session] = reader.get("/api/v1/sessions", state="bot", project=desk.id, fresh=1)["items"]
    wait_until("the history has the reply", lambda: ("bot", "One moment") in [
        (item.get("from"), item.get("text")) for item in reader.history(session["id"])])


def test_every_group_of_routes_has_a_case():
    tags = {
        tag for item in description()["paths"].values() for method in METHODS if method in item
        for tag in item[method].get("tags", ["no tag"])}
    assert tags | OTHER_GROUPS == set(CASES)


def test_only_the_console_and_the_health_checks_are_outside_the_groups(three_nodes):
    """test_api_description.py checks that each route of the API is described."""
    outside = {
        route for route in get_json(three_nodes[1].operations, "/routes")
        if " /api/v1/" not in route and not route.startswith("GET /assets/")}
    assert outside == {"GET /", "GET /healthz", "GET /readyz"}
