"""The connection test: a round trip through Telegram, on three nodes."""

import json
import subprocess

import pytest
from desk import new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.menus import buttons, end, publish
from driver.processes import binary
from driver.waiting import free_ports, wait_until
from hurrying import hurry_until
from intake import Intake
from markers import on_disk, user_bytes
from node_control import follower, lose_leader

STEPS = ["connection", "start", "text", "picture", "edit", "delete", "download", "button", "press"]
LABEL = "Finish the test"
FOREIGN = "http://127.0.0.1:9/other-program/its-secret"


class Trip(Intake):
    """A connected project, and a person who tests it."""

    def __init__(self, cluster, intake="webhook", **project):
        super().__init__(cluster, cluster.standin, **project)
        self.bot, self.route, self.code = self.desk.bot, f"{self.path}/bot-test", ""
        self.standin.configure(self.bot, rate_limited=False)
        self.standin.set_language(self.user, "en")
        self.standin.customer_opens(self.bot, self.user)
        self.wait_synced()
        if intake == "polling":
            self.admin.post(f"{self.path}/polling", {})
        elif intake == "webhook":
            self.register()
        self.wait_synced()

    def begin(self):
        started = self.admin.post(self.route, {})
        self.code = started["url"] and started["url"].split("?start=")[1]
        return started["test"]

    def latest(self):
        return self.admin.get(self.route, fresh=1)["test"]

    def open(self):
        self.standin.customer_writes(self.bot, self.user, f"/start {self.code}")

    def reach(self, step):
        hurry_until(self.desk, f"the step {step}",
                    lambda: self.latest()["steps"][STEPS.index(step)]["state"] == "running")

    def button(self):
        self.reach("press")
        return self.standin.button(self.bot, self.user, LABEL)

    def press_at(self, node, user, data):
        query = {"id": "1", "from": {"id": user, "first_name": "Ada"}, "data": data}
        update = telegram.update(new_update_id(), "callback_query", query)
        assert self.desk.post_update(update, node).status == 200

    def finish(self):
        self.standin.press(self.bot, self.user, self.button())
        return self.latest()

    def failure(self, within=10):
        """The failed step and its cause."""
        test = hurry_until(
            self.desk, "the test fails", lambda: (t := self.latest())["failure"] and t, within)
        states = [step["state"] for step in test["steps"]]
        place = states.index("failed")
        assert set(states[:place]) <= {"passed"} and set(states[place + 1:]) <= {"skipped"}
        self.expect_private(test)
        return STEPS[place], test["failure"]["cause"]

    def expect_private(self, test):
        for secret in (self.desk.token.split(":")[1], str(self.user), "rh-test", "its-secret"):
            assert secret not in json.dumps(test)

    def sent_to(self, user):
        return [each for each in self.standin.chat(self.bot, user) if each["from"] == "bot"]


@pytest.fixture(scope="module")
def three(module_cluster):
    return module_cluster(nodes=3, own_telegram=True)


@pytest.fixture
def cluster(three):
    """Nodes that a test has killed run again."""
    three.start()
    return three


@pytest.mark.quick("BotTests")
@pytest.mark.parametrize("intake", ["polling", "webhook"])
def test_a_round_trip_passes_and_leaves_no_customer(cluster, intake):
    trip = Trip(cluster, intake)
    trip.desk.open_console("Ana")
    assert trip.latest() is None
    assert trip.begin()["steps"][1]["state"] == "running"
    trip.open()
    test = trip.finish()
    assert test["state"] == "passed"
    assert [(step["name"], step["state"]) for step in test["steps"]] == [
        (name, "passed") for name in STEPS]
    assert all(f"{step['milliseconds']} ms" in test["report"] for step in test["steps"])
    trip.expect_private(test)

    shown = json.dumps(trip.sent_to(trip.user))
    assert "added by an edit" in shown and '"bold"' in shown and '"photo"' in shown
    assert {"sendphoto", "editmessagetext", "deletemessage"} <= {
        call["method"] for call in trip.standin.calls(trip.bot)}
    assert trip.desk.all_sessions() == []
    assert trip.admin.get(f"{trip.path}/customers")["items"] == []
    assert trip.admin.get("/api/v1/audit")["items"][0]["act"] == "testedBot"
    assert not on_disk(cluster, {"tester": user_bytes(trip.user), "code": trip.code})
    trip.desk.close()


def test_only_the_first_holder_of_the_link_counts_at_any_node(cluster):
    trip, stranger = Trip(cluster), new_user()
    trip.standin.customer_opens(trip.bot, stranger)
    trip.begin()
    replaced = trip.code
    trip.begin()
    for text in ("Hello", f"/start {replaced}", f"/start rh-test-{'0' * 32}"):
        trip.desk.write(stranger, text, node=2)
    trip.press_at(1, stranger, trip.code)
    assert trip.latest()["steps"][1]["state"] == "running"

    update = trip.desk.write(trip.user, f"/start {trip.code}", node=1)
    trip.desk.write(trip.user, f"/start {trip.code}", node=2, update_id=update)
    trip.desk.write(stranger, f"/start {trip.code}", node=3)
    data = trip.button()["data"]
    trip.press_at(2, stranger, data)
    trip.press_at(2, trip.user, trip.code)
    assert trip.latest()["state"] == "running"
    trip.press_at(2, trip.user, data)
    assert trip.latest()["state"] == "passed"
    assert trip.sent_to(stranger) == []
    assert [call["method"] for call in trip.standin.calls(trip.bot)].count("sendphoto") == 1
    [session] = trip.desk.all_sessions()
    assert session["lastMessage"]["text"] == "Hello"


def test_a_customer_in_a_menu_tests_without_a_change_to_their_session(cluster):
    trip = Trip(cluster, "polling")
    publish(trip.admin, trip.desk.id, {"start": "main", "steps": [
        buttons("main", "Welcome", ("More", "more")), end("more", "Goodbye")]})
    trip.standin.customer_writes(trip.bot, trip.user, "/start")
    hurry_until(trip.desk, "the menu", lambda: trip.sent_to(trip.user))
    [session] = trip.admin.all_items("/api/v1/sessions", state="bot", project=trip.desk.id, fresh=1)

    def history():
        return [(item["kind"], item.get("text")) for item in trip.admin.history(session["id"])]

    before = history()
    trip.begin()
    trip.open()
    assert trip.finish()["state"] == "passed"
    assert history() == before


def test_a_bot_program_gets_none_of_the_updates(cluster):
    trip = Trip(cluster, botProgram={"enabled": True})
    trip.begin()
    trip.open()
    assert trip.finish()["state"] == "passed"
    trip.desk.write(trip.user, "Hello")
    updates = request(cluster[1].url, "GET", f"/bot{trip.desk.token}/getUpdates?timeout=5").json()
    assert [update["message"]["text"] for update in updates["result"]] == ["Hello"]


def test_the_link_and_the_button_expire(cluster):
    trip = Trip(cluster)
    trip.begin()
    assert trip.failure(within=320) == ("start", "notOpened")
    trip.desk.write(trip.user, f"/start {trip.code}")
    assert trip.failure() == ("start", "notOpened") and trip.sent_to(trip.user) == []
    trip.begin()
    trip.open()
    button = trip.button()
    assert trip.failure(within=140) == ("press", "notPressed")
    assert trip.standin.press(trip.bot, trip.user, button) == "This test has ended."
    assert trip.desk.all_sessions() == []


def test_a_rival_poller_is_named(cluster):
    trip = Trip(cluster, "polling")
    trip.begin()
    trip.open()
    trip.reach("press")
    trip.telegram("getUpdates", timeout=1)
    assert trip.failure() == ("press", "otherPoller")
    trip.begin()
    assert trip.failure() == ("connection", "otherPoller") and trip.code is None


@pytest.mark.parametrize("intake", ["polling", "webhook"])
def test_a_foreign_webhook_is_named(cluster, intake):
    trip = Trip(cluster, intake)
    trip.begin()
    trip.telegram("setWebhook", url=FOREIGN)
    assert trip.failure() == ("start", "otherWebhook")
    trip.begin()
    assert trip.failure() == ("connection", "otherWebhook")


def test_other_faults_of_the_connection_are_named(cluster):
    trip = Trip(cluster, intake=None)
    trip.begin()
    assert trip.failure() == ("connection", "noWebhook")
    # The cluster would fall back from a webhook that it had registered itself.
    trip.telegram("setWebhook", url=f"http://127.0.0.1:{free_ports(1)[0]}{trip.desk.path}")
    trip.begin()
    trip.open()
    assert trip.failure(within=60) == ("start", "webhookFailing")
    trip.telegram("setWebhook", url=trip.url, allowed_updates=["message"])
    trip.begin()
    assert trip.failure() == ("connection", "missingUpdates")
    trip.fail("getMe", 502, description="Bad Gateway")
    trip.begin()
    assert trip.failure() == ("connection", "unreachable")
    trip.recover()
    trip.fail("getMe", 429, retry_after=30)
    trip.begin()
    assert trip.failure() == ("connection", "rateLimited")
    trip.recover()
    trip.revoke()
    trip.begin()
    assert trip.failure() == ("connection", "tokenRejected")


@pytest.mark.parametrize("method, code, more, expected", [
    ("sendMessage", 429, {"retry_after": 60}, ("text", "rateLimited")),
    ("sendPhoto", 502, {}, ("picture", "unreachable")),
    ("editMessageText", 400, {}, ("edit", "refused")),
    ("deleteMessage", 403, {}, ("delete", "refused")),
    ("getFile", 400, {}, ("download", "downloadFailed")),
])
def test_a_failed_call_is_named_without_secrets(cluster, method, code, more, expected):
    trip = Trip(cluster)
    trip.fail(method, code, description=f"No {trip.user} at /bot{trip.desk.token}", **more)
    trip.begin()
    trip.open()
    assert trip.failure() == expected
    detail = "Too Many Requests: retry after 60" if code == 429 else "No *** at /bot***"
    assert trip.latest()["report"].endswith(f"Detail: {detail}")


def test_a_frozen_bot_is_named_and_fails_the_checkup_until_a_test_passes(cluster):
    def is_reported():
        return "botFrozen" in json.dumps(trip.admin.get(f"{trip.path}/checkup"))

    trip = Trip(cluster)
    # The leader looks for new bots once a second.
    cluster.advance(2)
    trip.fail("sendMessage", 400, description="Bad Request: FROZEN_METHOD_INVALID")
    trip.begin()
    trip.open()
    assert trip.failure() == ("text", "frozen")
    trip.begin()
    hurry_until(trip.desk, "the report outlasts the replaced test", is_reported)
    trip.recover()
    trip.open()
    assert trip.finish()["state"] == "passed"
    hurry_until(trip.desk, "the report ends", lambda: not is_reported())


def test_a_short_rate_limit_is_waited_for_and_a_silent_telegram_is_not(cluster):
    trip = Trip(cluster)
    trip.fail("sendPhoto", 429, count=1, retry_after=2, description="Too Many Requests")
    trip.control("faults", method="editMessageText", effect="delay", milliseconds=50_000, count=1)
    trip.begin()
    trip.open()
    assert trip.failure(within=40) == ("edit", "unreachable")


@pytest.mark.parametrize("step", ["start", "press"])
def test_a_waiting_test_survives_the_leader(cluster, step):
    trip = Trip(cluster, "polling")
    trip.begin()
    if step == "press":
        trip.open()
        trip.reach("press")
    lose_leader(cluster)
    if step == "start":
        trip.open()
    assert trip.finish()["state"] == "passed"


def test_the_death_of_the_calling_node_ends_the_test(cluster):
    trip, node = Trip(cluster), follower(cluster)
    trip.control("faults", method="sendPhoto", effect="delay", milliseconds=15_000, count=1)
    trip.begin()
    trip.desk.write(trip.user, f"/start {trip.code}", node=node.number)
    wait_until("the picture", lambda: trip.latest()["steps"][3]["state"] == "running")
    node.kill()
    assert trip.failure(within=45) == ("picture", "interrupted")


def test_only_managers_test_and_an_archived_project_has_no_test(cluster):
    trip = Trip(cluster)
    trip.begin()
    ana = trip.desk.browser("Ana")
    assert ana.attempt("GET", trip.route).status == 403
    assert ana.attempt("POST", trip.route, {}).status == 403
    trip.admin.post(f"{trip.path}/archive", {})
    assert trip.latest() is None
    assert trip.admin.attempt("POST", trip.route, {}).status == 409


def start_command(trip, node):
    environment = {"ROUNDHOUSE_URL": node.url, "ROUNDHOUSE_LOGIN": "admin",
                   "ROUNDHOUSE_PASSWORD": trip.cluster.admin_password}
    return subprocess.Popen(
        [binary("roundhouse"), "project", "test", trip.bot], env=environment, text=True,
        stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def test_the_command_follows_the_test_to_another_node(cluster):
    trip, node = Trip(cluster, "polling"), follower(cluster)
    with start_command(trip, node) as command:
        trip.code = command.stderr.readline().split("?start=")[1].strip()
        node.kill()
        trip.open()
        assert "press the button" in command.stderr.readline()
        test = trip.finish()
        assert command.communicate(timeout=60) == (test["report"] + "\n", "")
    assert command.returncode == 0


def test_the_command_fails_with_the_cause(cluster):
    with start_command(Trip(cluster, intake=None), cluster[1]) as command:
        output, _ = command.communicate(timeout=60)
    assert command.returncode == 69 and "Cause (noWebhook): The bot has no webhook" in output
