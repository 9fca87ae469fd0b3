"""The data directory of each feature level opens with this build, and its work goes on."""

import contextlib
import json
import re
import subprocess
import time
from datetime import datetime

import pytest
from desk import new_update_id, new_user
from driver import outcomes, telegram
from driver.api import Api, request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.processes import binary
from driver.seeding import SECRET
from driver.waiting import wait_until
from driver.websocket import LiveFeed
from fixture_level_4 import evicted_sessions, facts_since_level_4
from fixture_level_5 import facts_since_level_5
from fixture_level_6 import LONG_AGO, facts_since_level_6
from fixture_level_7 import (
    PERSONAL_REPLIES,
    TIMER_SECONDS,
    facts_since_level_7,
    leader_changes,
    problems_of,
    start_text,
)
from held_levels import NEWEST, OLDEST_SERVED
from make_fixture import FIXTURES, cluster_over, facts_of, facts_since_level_3, make
from node_control import new_joiner
from release_recordings import without_new_fields
from setup_folders import roundhouse

# Beyond the update ids and users of the fixture.
NEW = 10_000
DAY = 86_400
# 2026-01-01, in seconds since 1970.
BEFORE_ALL_RECORDINGS = 1_767_225_600
LATER = sorted(FIXTURES.glob("level-[2-9]"))
SINCE_LEVEL_4 = sorted(FIXTURES.glob("level-[4-9]"))
SINCE_LEVEL_5 = sorted(FIXTURES.glob("level-[5-9]"))
SINCE_LEVEL_7 = sorted(FIXTURES.glob("level-[7-9]"))
# `level-2` was written before release 0.1.0, which added fields to its rows.
REPLAYED = sorted(FIXTURES.glob("level-[13-9]"))
# The newest level, which may have no fixture yet: this build must open what it writes.
UNRELEASED = "newest"


def level(node, *words):
    """`roundhouse level` at a node."""
    return subprocess.run(
        [binary("roundhouse"), "level", *words, "--config", node.path], capture_output=True,
        text=True, timeout=60)


def force_offline(api, agent):
    """An administrator takes an agent offline."""
    return api.post(f"/api/v1/agents/{agent}/offline", {})


def name_of(directory):
    return getattr(directory, "name", directory)


def hello(node, user):
    """It is dated by log time, because today's date would confirm the node's clock."""
    date = datetime.fromisoformat(node.status()["logTime"]).timestamp()
    return telegram.message_update(new_update_id() + NEW, user, "Hello", date=date)


@pytest.fixture(scope="module")
def unreleased(tmp_path_factory):
    return make(tmp_path_factory.mktemp("made"), has_corner_cases=False)


@pytest.fixture
def old_cluster(new_cluster, request):
    """A node over a copy of a level's data directory: that of a release that knew no levels,
    another one's, or one that the present build writes first."""
    directory = getattr(request, "param", FIXTURES / "level-1")
    if directory is UNRELEASED:
        directory = request.getfixturevalue("unreleased")
    cluster = cluster_over(directory, new_cluster)
    # After so long a downtime, log time continues from the last entry, whatever today's date is.
    cluster[1].shim.set_clock(30 * DAY)
    return cluster


@pytest.fixture
def old_node(old_cluster):
    return old_cluster[1]


@pytest.mark.quick
@pytest.mark.parametrize("rows", ["its rows", "its log alone"])
def test_data_of_level_1_is_opened_served_raised_and_goes_on(old_node, rows):
    if rows == "its log alone":
        (old_node.data / "state.db").unlink()
    old_node.start()
    old_node.wait_ready()
    status = old_node.status()
    assert (status["level"], status["newestLevel"]) == (OLDEST_SERVED, NEWEST)
    admin = Api(old_node.url)
    admin.sign_in("admin", "password of admin")

    def sessions():
        return {
            s["customer"]["id"]: (s["state"], s["owner"]["name"] if s["owner"] else None)
            for s in admin.sessions("all", project="7") + admin.sessions("completed", project="7")}

    expected = {
        str(telegram.FIRST_USER + n): ("assigned", "Ana" if n % 2 else "Wei")
        for n in range(1, 8)}
    expected[str(telegram.FIRST_USER + 2)] = ("completed", None)
    assert sessions() == expected
    assert request(old_node.url, "GET", "/lvl1").status == 302

    def write(user):
        answer = request(
            old_node.url, "POST", "/telegram/7",
            {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
            hello(old_node, user))
        assert answer.status == 200
        expected[str(user)] = ("unassigned", None)
        assert sessions() == expected

    write(new_user() + NEW)
    assert force_offline(admin, "5")["onlineSeconds"] == 0

    raised = level(old_node, "raise")
    assert (raised.returncode, raised.stdout) == (0, f"the cluster is at feature level {NEWEST}\n")
    write(new_user() + NEW)
    old_node.stop()
    old_node.start()
    old_node.wait_ready()
    assert old_node.status()["level"] == NEWEST and sessions() == expected
    project = admin.get("/api/v1/projects/7")
    assert (project["reassignWhenAway"], project["firstReplySeconds"]) == (True, None)
    assert project["botProgram"]["handoverCommands"] == ["/agent"]
    write(new_user() + NEW)


@pytest.mark.parametrize(
    "old_cluster", [*(pytest.param(each, marks=pytest.mark.quick) for each in LATER), UNRELEASED],
    ids=name_of, indirect=True)
@pytest.mark.parametrize("rows", ["its rows", "its log alone"])
def test_data_of_a_later_level_is_opened_served_and_goes_on(old_node, rows):
    kept = json.loads((old_node.data / "expected.json").read_text())
    (old_node.data / "expected.json").unlink()
    if "time" in kept:
        old_node.shim.set_clock(kept["time"] + DAY - time.time())
    if rows == "its log alone":
        (old_node.data / "state.db").unlink()
    old_node.start()
    old_node.wait_ready()
    assert old_node.status()["level"] == max(kept["level"], OLDEST_SERVED)
    admin = Api(old_node.url)
    admin.sign_in("admin", "password of admin")
    assert facts_of(admin, kept["project"]) == kept["facts"]
    assert level(old_node, "raise").returncode == 0
    assert facts_of(admin, kept["project"]) == kept["facts"]
    if "since3" in kept:
        assert facts_since_level_3(admin) == kept["since3"]
    answer = request(
        old_node.url, "POST", f"/telegram/{kept['project']}",
        {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
        hello(old_node, new_user() + NEW))
    assert answer.status == 200
    old_node.stop()
    old_node.start()
    old_node.wait_ready()
    assert len(facts_of(admin, kept["project"])["sessions"]) == len(kept["facts"]["sessions"]) + 1


@pytest.mark.quick
@pytest.mark.parametrize("old_cluster", REPLAYED, ids=name_of, indirect=True)
def test_a_released_log_gives_the_rows_that_its_release_wrote(old_cluster):
    """Node 1 continues the release's digest of every row change. Node 2 computes its own."""
    # Log time then continues from the last entry. With today's date, the privacy sweep would find
    # expired entries and compact the log.
    node, offset = old_cluster[1], BEFORE_ALL_RECORDINGS - int(time.time())
    node.shim.set_clock(offset)
    old_cluster.start()
    assert level(node, "raise").returncode == 0
    roundhouse("members", "update", 1, node.configuration["peer"]["listen"], "--config", node.path)
    joiner = new_joiner(old_cluster, 2, node.configuration["peer"]["listen"])
    roundhouse("members", "add", 2, joiner.configuration["peer"]["listen"], "--config", node.path)
    joiner.shim.set_clock(offset)
    joiner.start()
    joiner.wait_ready()
    statuses = old_cluster.wait_level()
    assert [status["base"] for status in statuses] == [0, 0], "no snapshot replaced the log"
    assert len({status["digest"] for status in statuses}) == 1


def start_when_recorded(node):
    """Starts the node with its clock at the end of the recording, so that no timer has run out.

    Returns the expected facts and the administrator.
    """
    recorded = (node.data / "expected.json").read_text()
    (node.data / "expected.json").unlink()
    node.shim.set_clock(json.loads(recorded)["time"] - int(time.time()))
    node.start()
    node.wait_ready()
    admin = Api(node.url)
    admin.sign_in("admin", "password of admin")
    # A connection test's report names the release that serves it, which is not stored.
    current = re.sub(r"[\d.]+(?= connection test, )", node.status()["version"], recorded)
    return json.loads(current), admin


def post_update(node, project, kind, content):
    answer = request(
        node.url, "POST", f"/telegram/{project['id']}",
        {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
        telegram.update(new_update_id() + NEW, kind, content))
    assert answer.status == 200


def customer_acts(node, project, role, date, button=None, **message):
    """A customer of a recorded project presses a button or writes."""
    user, number = project["customers"][role], new_update_id() + NEW
    sender = {"id": user, "is_bot": False, "first_name": "Customer"}
    common = {"chat": {"id": user, "type": "private"}, "date": date}
    if button:
        post_update(node, project, "callback_query", {
            "id": str(number), "from": sender, "data": button["data"],
            "message": {"message_id": button["message_id"], **common}})
    else:
        post_update(
            node, project, "message", {"message_id": number, "from": sender, **common, **message})


@pytest.mark.parametrize("old_cluster", [*SINCE_LEVEL_4, UNRELEASED], ids=name_of, indirect=True)
@pytest.mark.parametrize("rows", ["its rows", "its log alone"])
def test_the_features_since_level_4_are_found_before_and_after_the_raise(old_node, rows):
    if rows == "its log alone":
        (old_node.data / "state.db").unlink()
    kept, admin = start_when_recorded(old_node)
    assert evicted_sessions(old_node) >= 2
    for _ in range(2):
        found = facts_since_level_4(admin, kept["made4"])
        assert without_new_fields(found, kept["since4"]) == kept["since4"]
        if "since5" in kept:
            old_node.wait_settled(int(old_node.status()["commit"]))
            found = facts_since_level_5(admin, kept["made5"])
            assert without_new_fields(found, kept["since5"]) == kept["since5"]
        if "since6" in kept:
            found = facts_since_level_6(admin, kept["made6"])
            assert without_new_fields(found, kept["since6"]) == kept["since6"]
        if "since7" in kept:
            found = facts_since_level_7(admin, kept["made7"])
            assert without_new_fields(found, kept["since7"]) == kept["since7"]
        was_below_8 = old_node.status()["level"] < 8
        assert level(old_node, "raise").returncode == 0
        if was_below_8:
            expect_level_8(admin, kept)
    if "since6" in kept:
        check_level_6(old_node, admin, kept)
    if "since7" in kept:
        check_level_7(old_node, admin, kept)


def expect_level_8(admin, kept):
    """The raise turns `reassignWhenAway` on, fills every empty list of handover commands, and
    updates the sessions whose customers wait."""
    for name in kept["made6"]["projects"] if "made6" in kept else ():
        for customer in kept["since6"][name]["customers"].values():
            if admin.get(f"/api/v1/sessions/{customer['id']}")["unansweredSince"]:
                del customer["updatedAt"]
    for name in kept["made4"]:
        program = kept["since4"][name]["settings"]["botProgram"]
        program["handoverCommands"] = program["handoverCommands"] or ["/agent"]
    for name in kept.get("made7", ()):
        kept["since7"][name]["settings"]["reassignWhenAway"] = True


def check_level_6(node, admin, kept):
    """The recording has the level's features, including those that only an agent can see."""
    made, facts = kept["made6"]["projects"], kept["since6"]
    assert facts["inbox"]["customers"]["served"]["suggestion"]["text"] == "Tomorrow"
    group = facts["group"]["customers"]["group"]
    assert group["owner"] == facts["group"]["customers"]["editor"]["owner"] == "Gus"
    assert "Chairs" in [each.get("repliedText") for each in group["history"]]
    assert len(facts["revenue"]["spend/campaigns"]["items"]) == len(facts["events"]) == 1
    assert LONG_AGO in facts["activity"]
    assert len(facts["changed"]) == 4
    assert {each["act"] for each in facts["signIns"]} == {"signedIn", "signedOut", "failedSignIns"}

    assert facts["menu"]["segments"]["items"][0]["problem"]
    customer_acts(node, made["menu"], "notified", kept["time"], text="Shipped where?")
    notified = facts_since_level_6(admin, kept["made6"])["menu"]["customers"]["notified"]
    assert notified["profile"] == {}
    questions = [each for each in notified["history"] if each.get("text") == "Phone?"]
    assert ["entities" in each for each in questions] == [False, True]

    nia = Api(node.url)
    nia.sign_in(made["inbox"]["login"], "password of Nia")
    assert [each["text"] for each in nia.get("/api/v1/notes")["items"]] == ["Edited"]
    blocked = facts["inbox"]["customers"]["blocked"]
    nia.post(f"/api/v1/sessions/{blocked['id']}/reopen", {"version": blocked["version"]})
    # She is no manager, so this succeeds only if the block is still hers.
    nia.post(made["inbox"]["block"], {"blocked": False})


def agent_browser(node, project, name):
    """An agent of a project that was recorded for level 7, signed in."""
    browser = Api(node.url)
    browser.sign_in(project["agents"][name]["login"], f"password of {name}")
    return browser


def check_level_7(node, admin, kept):
    """The recording has the level's features, including those that only an agent can see."""
    made, facts = kept["made7"], kept["since7"]
    assert {each["agent"]["name"]: (each["leads"], each["fairShare"])
            for each in facts["balances"]["fair-shares"]["items"]} == {
        "Fay": (0, 2), "Finn": (3, 1)}
    assert {role: agent and agent["name"] for role, agent in facts["dedicatedAgents"].items()} == {
        "covered": "Dan", "passed on": "Dee", "waiting": "Dee", "by an action": "Dee",
        "cleared": None, "imported": "Dee"}
    assert [agent["name"] for agent, _ in facts["revenue"]] == ["Dan"]
    assert [each["data"]["previousDedicatedAgent"]["name"] for each in facts["events"]] == ["Dan"]
    head_starts = {each["id"]: each.get("headStartSeconds")
                   for each in facts["head starts"]["customers"].values()}
    assert [head_starts[each] for each in facts["head starts"]["queue"]] == [
        3000, 2400, 1800, 1200, 600, None]
    assert facts["pool"]["customers"]["transferred"]["history"][-1]["kind"] == "transferredToPool"
    assert facts["businessHours"]["firstReply"]["count"] == 1
    assert "overdue" in [each["reason"] for each in facts["timers"]["assignments"]]
    assert [facts[name]["bot-test"]["test"]["state"] for name in ("inbox", "cut off")] == [
        "passed", "failed"]
    assert len(facts["problems"]) == 1
    assert {each["history"][-1]["hold"]["reason"]
            for each in facts["cut off"]["customers"].values()} == {"rateLimit"}

    changes = sorted(leader_changes(admin, made), key=lambda each: each["term"])
    assert kept["leaderChanges"] and changes[:-1] == kept["leaderChanges"]

    ida = agent_browser(node, made["inbox"], "Ida")
    offered = ida.get(f"/api/v1/sessions/{facts['inbox']['customers']['served']['id']}/canned")
    assert [(each["text"], each["isPersonal"]) for each in offered["items"]] == [
        ("I am Ida", True), ("Bye", True)]
    lost = agent_browser(node, made["absence"], "Amy").get("/api/v1/me")["agent"]["lostSessions"]
    assert [(each["session"], each["reason"]) for each in lost] == [
        (facts["absence"]["customers"]["lost"]["id"], "away")]


@pytest.mark.quick
@pytest.mark.parametrize("old_cluster", SINCE_LEVEL_4, ids=name_of, indirect=True)
def test_conversations_in_progress_go_on(old_node):
    kept, admin = start_when_recorded(old_node)
    made = kept["made4"]

    def act(name, role, button=None, **message):
        """A customer presses a button or writes. Returns the facts about the customer."""
        customer_acts(old_node, made[name], role, kept["time"], button, **message)
        return facts_since_level_4(admin, made)[name]["customers"][role]

    def ratings(customer):
        return [item["rating"] for item in customer["history"] if item["kind"] == "rating"]

    assert act("menu", "at the buttons", made["menu"]["button"])["owner"] == "Mel"
    customer = act("menu", "at the question", text="4512")
    assert (customer["profile"], customer["owner"]) == ({"order": 4512}, "Mel")

    customer = act("ratings", "asked for a score", made["ratings"]["button"])
    assert 4 in [rating.get("score") for rating in ratings(customer)]
    customer = act("ratings", "asked for a comment", text="Quick",
                   reply_to_message={"message_id": made["ratings"]["prompt"]})
    assert customer["state"] == "completed"
    assert "commented" in [rating["step"] for rating in ratings(customer)]

    assert "snoozedUntil" in kept["since4"]["shop"]["customers"]["snoozed"]
    assert "snoozedUntil" not in act("shop", "snoozed", text="Any news?")

    updates = BotApi(old_node.url + PROGRAM_PATH, made["program"]["token"]).poll()
    assert len(updates) == kept["since4"]["backlog"]
    assert [each["callback_query"]["data"] for each in updates if "callback_query" in each] == [
        "large"]
    assert act("program", "with the program", text="/agent")["owner"] == "Pat"


@pytest.mark.quick
@pytest.mark.parametrize("old_cluster", SINCE_LEVEL_5, ids=name_of, indirect=True)
def test_the_work_of_level_5_goes_on(old_node):
    kept, admin = start_when_recorded(old_node)
    made = kept["made5"]["projects"]

    def facts(name):
        return facts_since_level_5(admin, kept["made5"])[name]

    def act(name, role, button=None, **message):
        customer_acts(old_node, made[name], role, kept["time"], button, **message)
        return facts(name)["customers"][role]

    chats = made["chats"]
    for role, kind in [("account", "business_message"), ("topic", "message")]:
        post_update(old_node, chats, kind, {
            **chats["updates"][role][kind], "message_id": NEW, "text": "Any news?"})
        customer = facts("chats")["customers"][role]
        assert customer["id"] == kept["since5"]["chats"]["customers"][role]["id"]
        assert customer["history"][-1]["text"] == "Any news?"
    assert admin.post(f"{chats['pending']}/approve", {})["status"] == "approved"
    agent = new_user() + NEW
    customer_acts(
        old_node, {**chats, "customers": {"Cho": agent}}, "Cho", kept["time"], text=chats["link"])
    assert str(agent) in [each["telegramId"] for each in facts("chats")["colleagues"]["items"]]

    assert act("customers", "imported", made["customers"]["button"])["owner"] == "Cleo"
    assert admin.get(made["customers"]["broadcast"])["presses"] == [2]

    customer = act("menu", "at the number", made["menu"]["button"])
    assert (customer["profile"], customer["history"][-1]["text"]) == ({}, "Phone?")
    customer = act("menu", "at the phone", text="+12025550100")
    assert (customer["profile"]["phone"], customer["owner"]) == ("+12025550100", "Mia")

    # The fixture already has the sale and the first refund.
    for refund, count in [("r1", 2), ("r2", 3)]:
        outcomes.record(admin, made["revenue"]["id"], made["revenue"]["customers"]["buyer"],
                        "refund", amount="5", currency="USD", transactionId="t1", refundId=refund)
        history = facts("revenue")["customers"]["buyer"]["history"]
        assert [item["kind"] for item in history].count("outcome") == count

    assert "undelivered" in facts("inbox")["customers"]["undelivered"]
    ivy = Api(old_node.url)
    ivy.sign_in(made["inbox"]["login"], "password of Ivy")
    ivy.post(f"/api/v1/outbox/{made['inbox']['outbox']}/dismiss")
    assert "undelivered" not in facts("inbox")["customers"]["undelivered"]

    assert act("program", "taken back", text="Hello")["state"] == "bot"

    eve = Api(old_node.url, cookie=kept["made5"]["cookie"])
    assert [each["id"] for each in eve.get("/api/v1/me")["projects"]] == [made["inbox"]["id"]]
    assert admin.get("/api/v1/sso")["checkFailure"]


class Reopened:
    """The projects that were recorded for level 7, on a node that has opened their data."""

    def __init__(self, cluster, stack):
        self.cluster, self.node, self.stack = cluster, cluster[1], stack
        self.kept, self.admin = start_when_recorded(self.node)
        self.made = self.kept["made7"]

    def open_console(self, project, name):
        feed = LiveFeed(agent_browser(self.node, self.made[project], name))
        self.stack.callback(feed.close)
        path = f"/api/v1/agents/{self.made[project]['agents'][name]['id']}"
        wait_until(f"{name} receives", lambda: self.admin.get(path)["presence"] == "receiving")

        def stay_present():
            """A console that does not show its new sessions would become stale, and an agent who
            does not touch it would become idle."""
            feed.socket.keep_alive()
            feed.touch()
            feed.socket.send_json({"type": "page", "visible": True, "notifications": "granted",
                                   "shown": str(self.node.status()["commit"])})

        self.cluster.before_step.append(stay_present)

    def writes(self, project, role, text="Hello"):
        """A customer writes, a new one if the role is new. Returns their session."""
        self.made[project]["customers"].setdefault(role, new_user() + NEW)
        customer_acts(self.node, self.made[project], role, self.kept["time"], text=text)
        return self.session(project, role)

    def session(self, project, role):
        made = self.made[project]
        path = f"/api/v1/projects/{made['id']}/customers/{made['customers'][role]}/summary"
        return self.admin.get(f"/api/v1/sessions/{self.admin.get(path)['session']['id']}")

    def agent(self, project, role):
        owner = self.session(project, role)["owner"]
        return owner and owner["name"]

    def wait_agent(self, project, role, name):
        wait_until(f"{name} has {role!r}", lambda: self.agent(project, role) == name)


@pytest.fixture(params=[False, True], ids=["at its level", "raised"])
def reopened(old_cluster, request):
    with contextlib.ExitStack() as stack:
        opened = Reopened(old_cluster, stack)
        if request.param:
            assert level(opened.node, "raise").returncode == 0
        yield opened


@pytest.mark.quick
@pytest.mark.parametrize("old_cluster", SINCE_LEVEL_7, ids=name_of, indirect=True)
def test_the_work_of_level_7_goes_on(reopened):
    admin, made = reopened.admin, reopened.made

    # Without the stored balances, Finn would get every third lead.
    for name in ("Fay", "Finn"):
        reopened.open_console("balances", name)
    assert [reopened.writes("balances", f"lead {number}")["owner"]["name"]
            for number in range(5)] == ["Fay"] * 5

    reopened.open_console("backlog", "Bea")
    assert reopened.writes("backlog", "newer")["owner"]["name"] == "Bea"
    assert reopened.session("backlog", "lead 2")["waiting"]["backlogUntil"]
    reopened.open_console("backlog", "Ben")
    for role in ("lead 2", "lead 3"):
        reopened.wait_agent("backlog", role, "Ben")

    reopened.open_console("dedicated", "Dee")
    reopened.wait_agent("dedicated", "waiting", "Dee")
    reopened.open_console("dedicated", "Dan")
    sessions = [reopened.session("dedicated", "waiting"), reopened.writes("dedicated", "covered"),
                reopened.writes("dedicated", "imported")]
    assert [(each["owner"]["name"], each["decision"]["method"]) for each in sessions] == [
        (name, "dedicatedAgent") for name in ("Dee", "Dan", "Dee")]

    admin.put(f"/api/v1/agents/{made['head starts']['agents']['Hal']['id']}", {"openLimit": 1})
    reopened.open_console("head starts", "Hal")
    reopened.wait_agent("head starts", "menu", "Hal")
    assert reopened.writes("head starts", "in the menu", "urgent")["headStartSeconds"] == 3000
    code = reopened.kept["since7"]["link"]["code"]
    reopened.writes("head starts", "new", start_text(reopened.node, code, "?lang=zh-TW"))
    assert reopened.writes("head starts", "new", "other")["headStartSeconds"] == 1200

    reopened.open_console("pool", "Pete")
    assert reopened.agent("pool", "waiting") is None
    reopened.open_console("pool", "Paul")
    reopened.wait_agent("pool", "waiting", "Paul")

    ida = agent_browser(reopened.node, made["inbox"], "Ida")
    ida.post(PERSONAL_REPLIES, {"name": "New", "text": "New"})
    assert [each["name"] for each in ida.get(PERSONAL_REPLIES)["items"]] == ["Hi", "Bye", "New"]

    cut_off = made["cut off"]["id"]
    # The new leader cannot reach Telegram, so the stored problem stands until the token changes.
    reopened.cluster.advance_until(
        "the leader has examined the bot", lambda: problems_of(admin, cut_off, "outage"), 20)
    assert problems_of(admin, cut_off, "tokenRejected") == reopened.kept["since7"]["problems"]
    admin.put(f"/api/v1/projects/{cut_off}", {"token": made["cut off"]["token"]})
    wait_until("the problem ends", lambda: not problems_of(admin, cut_off, "tokenRejected"))


@pytest.mark.parametrize("old_cluster", SINCE_LEVEL_7, ids=name_of, indirect=True)
def test_the_reassignment_timers_of_level_7_go_on(reopened):
    def wait_move(project, role, name, within):
        reopened.cluster.advance_until(
            f"{role!r} moves", lambda: reopened.agent(project, role) == name, within, step=5)

    reopened.open_console("timers", "Tom")
    reopened.wait_agent("timers", "expired", "Tom")
    reopened.open_console("absence", "Abe")
    assert reopened.session("absence", "warned")["reassignAt"]

    reopened.cluster.advance(TIMER_SECONDS / 3, step=5)
    assert (reopened.agent("timers", "running"), reopened.agent("absence", "warned")) == (
        "Tia", "Amy")
    wait_move("timers", "running", "Tom", TIMER_SECONDS * 2 / 3 + 10)
    wait_move("absence", "warned", "Abe", 10)

    reopened.open_console("timers", "Tia")
    reopened.cluster.advance(10, step=5)
    assert (reopened.agent("timers", "out of moves"), reopened.agent("absence", "on hold")) == (
        "Tom", "Amy")
