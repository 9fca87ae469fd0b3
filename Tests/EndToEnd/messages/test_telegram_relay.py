"""Sending through a Bot API that is a relay, with its own queue, retries and flood waits."""

from datetime import datetime

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.bot_api import PROGRAM_PATH
from driver.waiting import wait_until
from hurrying import hurried, log_time
from node_control import lose_leader

HOUR = 3600


class Shop:
    """One agent with open sessions. Requests go to a running node."""

    def __init__(self, cluster, customers, **project):
        cluster.advance(1)
        self.cluster, self.standin = cluster, cluster.standin
        self.desk = Desk(cluster, self.standin, ["Ana"], project, ("view", "reply"),
                         limits={"openLimit": 0, "newPerMinute": 0})
        self.bot, self.users = self.desk.bot, [new_user() for _ in range(customers)]
        self.standin.configure(self.bot, rate_limited=False)
        for user in self.users:
            self.standin.customer_opens(self.bot, user)
            self.desk.write(user, "Hello")
        self.sessions = {
            int(each["customer"]["id"]): each["id"] for each in self.desk.all_sessions()}

    @property
    def admin(self):
        return self.desk.admin.at(self.cluster.running()[-1].url)

    def reply(self, *users):
        for user in users:
            self.admin.post(f"/api/v1/sessions/{self.sessions[user]}/reply", {"text": "Hi"})

    def replies(self, *users):
        return [item for user in users for item in self.admin.history(self.sessions[user])
                if item.get("outbox")]

    def states(self, *users):
        return [item["delivery"] for item in self.replies(*users)]

    def copies(self, *users):
        return [sum(each["from"] == "bot" for each in self.standin.chat(self.bot, user))
                for user in users]

    def wait_states(self, users, state, within=10):
        self.cluster.advance_until(
            f"the replies are {state}", lambda: set(self.states(*users)) == {state}, within)

    def wait_holds(self, *users, within=10):
        def holds():
            found = [item.get("hold") for item in self.replies(*users)]
            return all(found) and found

        return self.cluster.advance_until("the replies say why they wait", holds, within)

    def seconds_left(self, hold):
        return (datetime.fromisoformat(hold["until"]) - log_time(self)).total_seconds()

    def calls(self):
        return [each for each in self.standin.calls(self.bot) if each["method"] == "sendmessage"]


@pytest.fixture
def new_shop(new_cluster):
    return lambda customers, nodes=1, **project: Shop(
        new_cluster(nodes=nodes, own_telegram=True), customers, **project)


@pytest.mark.parametrize(("is_burst", "most_in_doubt"), [(False, 3), (True, 15)])
def test_replies_stay_queued_while_the_data_centre_is_lost(new_shop, is_burst, most_in_doubt):
    shop = new_shop(40)
    shop.standin.lose_data_centre(shop.bot)
    for user in shop.users:
        shop.reply(user)
        if not is_burst:
            shop.cluster.advance(1)
    shop.cluster.advance(50 if is_burst else 10)
    held = [user for user in shop.users if shop.states(user) == ["queued"]]
    assert len(held) >= 40 - most_in_doubt
    assert shop.wait_holds(*held) == [{"reason": "outage"}] * len(held)
    checkup = hurried(
        shop.desk, lambda: shop.admin.get(f"/api/v1/projects/{shop.desk.id}/checkup"), 10)
    assert checkup["checks"][0]["verdict"] != "ok"

    shop.standin.restore_data_centre(shop.bot)
    shop.wait_states(held, "sent")
    assert shop.copies(*shop.users) == [1] * 40


def test_a_quiet_bots_first_reply_is_not_sent_into_a_reported_outage(new_shop):
    shop = new_shop(1)
    shop.standin.lose_data_centre(shop.bot)
    shop.cluster.advance_until("the report", lambda: any(
        project.get("botProblems") for project in shop.admin.get("/api/v1/me")["projects"]), 40)
    shop.reply(*shop.users)
    shop.cluster.advance(40)
    assert shop.states(*shop.users) == ["queued"]
    shop.standin.restore_data_centre(shop.bot)
    shop.wait_states(shop.users, "sent")
    assert shop.copies(*shop.users) == [1]


def test_a_new_leader_sends_nothing_into_a_known_outage(new_shop):
    shop = new_shop(4, nodes=3)
    first, *others = shop.users
    shop.standin.lose_data_centre(shop.bot)
    shop.reply(first)
    shop.wait_states([first], "sending")
    shop.cluster.advance(3)
    shop.reply(*others)
    shop.wait_holds(*others)
    lose_leader(shop.cluster)
    shop.cluster.advance(15)
    assert shop.states(*others) == ["queued"] * 3
    shop.standin.restore_data_centre(shop.bot)
    shop.wait_states(others, "sent")
    assert shop.copies(*shop.users) == [1] * 4


@pytest.mark.parametrize("kind", ["text", "file"])
def test_a_slow_429_is_a_server_error_and_repeats_nothing(new_shop, kind):
    shop = new_shop(1)
    [user] = shop.users
    shop.standin.slow_429(shop.bot, stored=True)
    if kind == "text":
        shop.reply(user)
    else:
        path = f"/api/v1/sessions/{shop.sessions[user]}/files?kind=document&name=a.bin"
        headers = {**shop.admin.browser_headers(), "Content-Type": "application/octet-stream"}
        assert request(shop.cluster[1].url, "POST", path, headers, bytes(10)).status == 201
    shop.wait_states([user], "uncertain")
    shop.cluster.advance(20)
    assert (shop.states(user), shop.copies(user)) == (["uncertain"], [1])


def test_a_prompt_429_of_8_seconds_is_a_rate_limit(new_shop):
    shop = new_shop(1)
    shop.standin.post(f"/standin/bots/{shop.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 429, "retry_after": 8})
    shop.reply(*shop.users)
    wait_until("the refusal", lambda: shop.replies(*shop.users)[0].get("hold"))
    shop.wait_states(shop.users, "sent")
    assert shop.copies(*shop.users) == [1]


@pytest.mark.parametrize("status", [200, 302, 400, 401, 403, 404, 409, 413, 429])
def test_a_gateways_page_is_a_fault_of_the_connection(new_shop, status):
    shop = new_shop(2)
    first, second = shop.users
    shop.standin.gateway_page(shop.bot, status)
    shop.reply(first)
    shop.wait_states([first], "uncertain")
    shop.reply(second)
    assert shop.wait_holds(second) == [{"reason": "outage"}]
    request(shop.standin.url, "DELETE", f"/standin/bots/{shop.bot}/faults")
    shop.wait_states([second], "sent")
    shop.reply(first)
    shop.cluster.advance_until("the next reply", lambda: shop.copies(first, second) == [1, 1])


def test_a_bot_program_gets_a_502_for_a_gateways_page(new_shop):
    shop = new_shop(1, botProgram={"enabled": True})
    shop.standin.gateway_page(shop.bot, 403, "sendMessage")
    target = f"{PROGRAM_PATH}/bot{shop.desk.token}/sendMessage?chat_id={shop.users[0]}&text=Hi"
    response = request(shop.cluster[1].url, "GET", target)
    assert (response.status, response.json()["error_code"]) == (502, 502)
    assert "HTTP status 403" in response.json()["description"]


def test_a_bot_program_gets_the_slow_429_unchanged(new_shop):
    shop = new_shop(1, botProgram={"enabled": True})
    shop.standin.slow_429(shop.bot)
    target = f"{PROGRAM_PATH}/bot{shop.desk.token}/sendMessage?chat_id={shop.users[0]}&text=Hi"
    response = hurried(shop.desk, lambda: request(shop.cluster[1].url, "GET", target), 10)
    assert (response.status, response.json()["parameters"]) == (429, {"retry_after": 8})


@pytest.mark.parametrize(("count", "within"), [(2, 2), (3, 4), (4, 5), (8, 5), (20, 5)])
def test_limited_chats_hold_up_no_others_and_say_until_when(new_shop, count, within):
    shop = new_shop(count + 2)
    limited, others = shop.users[:count], shop.users[count:]
    shop.standin.flood_wait(shop.bot, HOUR, limited)
    for place, user in enumerate(limited):
        shop.reply(user)
        shop.cluster.advance_until("the refusal", lambda n=place: len(shop.calls()) > n, 15)
    shop.reply(*others, limited[0])
    shop.wait_states(others, "sent", within)
    for hold in shop.wait_holds(*limited):
        assert hold["reason"] == "rateLimit" and HOUR - 60 < shop.seconds_left(hold) <= HOUR + 2
    assert len(shop.calls()) == count + 2


def test_a_new_reply_passes_the_backlog_of_many_limited_chats(new_shop):
    shop = new_shop(15)
    *limited, healthy = shop.users
    shop.standin.flood_wait(shop.bot, HOUR, limited)
    for user in limited[:3]:
        shop.reply(user)
        wait_until("the refusal", lambda each=user: shop.replies(each)[0].get("hold"))
    shop.reply(*limited[3:], healthy)
    shop.wait_states([healthy], "sent", 10)


def test_a_reply_in_the_middle_of_twenty_limited_chats_goes_at_once(new_shop) -> None:
    shop = new_shop(21)
    healthy = shop.users[10]
    shop.standin.flood_wait(shop.bot, HOUR, [user for user in shop.users if user != healthy])
    shop.reply(*shop.users[:10], *shop.users[11:13], healthy, *shop.users[13:])
    shop.wait_states([healthy], "sent", 5)
    shop.wait_holds(*shop.users[:10], *shop.users[11:])
    assert len(shop.calls()) <= 21


def test_a_limited_bot_gets_few_calls(new_shop) -> None:
    shop = new_shop(90)
    shop.standin.flood_wait(shop.bot, HOUR)
    started = log_time(shop)
    shop.reply(*shop.users)
    shop.cluster.advance(30)
    calls = len(shop.calls())
    # Those that were refused together, the quick trials, and one every two seconds.
    assert calls <= 10 + 30 + (log_time(shop) - started).total_seconds() / 2


def test_a_limited_bot_is_held_also_by_the_next_leader(new_shop):
    shop = new_shop(20, nodes=3)
    shop.standin.flood_wait(shop.bot, 100)
    for user in shop.users[:3]:
        shop.reply(user)
        wait_until("the refusal", lambda each=user: shop.replies(each)[0].get("hold"))
    shop.reply(*shop.users[3:])
    shop.cluster.advance_until("each chat is tried", lambda: len(shop.calls()) == 20, 5)
    assert all(80 < shop.seconds_left(each) <= 102 for each in shop.wait_holds(*shop.users))
    shop.wait_states(shop.users, "queued")
    lose_leader(shop.cluster)
    shop.cluster.advance(40)
    assert len(shop.calls()) == 20
    assert {each["reason"] for each in shop.wait_holds(*shop.users)} == {"rateLimit"}
    shop.wait_states(shop.users, "sent", 70)
    assert shop.copies(*shop.users) == [1] * 20
