"""How the leader sends a broadcast: its rate, and what it does when Telegram refuses."""

import collections
import datetime
import shutil

import pytest
from desk import Desk, new_update_id, new_user
from driver.api import request
from driver.menus import store_picture
from driver.telegram import message_update
from driver.waiting import wait_until
from hurrying import button, hurry_until, log_time
from setup_folders import roundhouse

EVICTING = {"limits": {"evictionSeconds": 1}}


class Mailing:
    """Customers with a tag, the segment of that tag, and a draft for it."""

    def __init__(self, desk, customers, **content):
        self.desk, self.standin, self.admin = desk, desk.standin, desk.admin
        self.project = f"/api/v1/projects/{desk.id}"
        self.admin.put(f"{self.project}/customer-schema", {"tags": [{"name": "buyer"}]})
        self.users = [new_user() for _ in range(customers)]
        for user in self.users:
            self.standin.set_language(user, "en")
            self.standin.customer_opens(desk.bot, user)
            self.admin.patch(f"{self.project}/customers/{user}/profile", {"tags": ["buyer"]})
        self.segment = self.admin.post(f"{self.project}/segments", {
            "name": "Buyers", "filter": {"tags": ["buyer"]}})["id"]
        self.draft(**content)

    def draft(self, **content):
        made = self.admin.post(f"{self.project}/broadcasts", {
            "name": "Sale", "segmentId": self.segment, "text": "Sale", **content})
        self.path = f"{self.project}/broadcasts/{made['id']}"

    def do(self, action):
        return self.admin.post(f"{self.path}/{action}")

    def wait_state(self, state):
        def find():
            broadcast = self.admin.get(self.path)
            return broadcast["state"] == state and broadcast
        return hurry_until(self.desk, f"the broadcast is {state}", find)

    def report(self):
        """The counters that are not zero."""
        return {name: count for name, count in self.admin.get(self.path)["report"].items() if count}

    def calls(self):
        return self.standin.get(f"/standin/bots/{self.desk.bot}/calls")

    def wait_calls(self, count):
        wait_until(f"{count} calls", lambda: len(self.calls()) >= count, 30, every=0.02)

    def copies(self):
        """How many customers have how many messages from the bot."""
        return collections.Counter(
            sum(each["from"] == "bot" for each in self.standin.chat(self.desk.bot, user))
            for user in self.users)

    def fault(self, method, effect="fail", **more):
        self.standin.post(f"/standin/bots/{self.desk.bot}/faults", {
            "method": method, "effect": effect, **more})


@pytest.fixture(scope="module")
def evicting(module_cluster):
    cluster = module_cluster(own_telegram=True, changes=EVICTING)
    # A new leader pauses for a second before it sends.
    cluster.advance(1)
    return cluster


@pytest.fixture
def desk(evicting):
    return Desk(evicting, evicting.standin, ["Ana"], project={"assignOffline": {"afterSeconds": 0}})


def test_a_gateways_refusal_makes_no_customer_unreachable(desk):
    mailing = Mailing(desk, 20)
    # If another call met the gateway first, the broadcast would wait without trying.
    desk.standin.gateway_page(desk.bot, 403, method="sendMessage", count=3)
    mailing.do("start")
    hurry_until(desk, "the first call", mailing.calls)
    desk.standin.gateway_page(desk.bot, 403)
    desk.cluster.advance(8)
    request(desk.standin.url, "DELETE", f"/standin/bots/{desk.bot}/faults")
    hurry_until(desk, "the broadcast ends", lambda: sum(
        mailing.report().get(name, 0) for name in ("sent", "uncertain")) == 20)
    assert 10 <= mailing.report()["sent"] < 20
    mailing.draft(text="Second sale")
    mailing.do("start")
    hurry_until(desk, "everybody gets the next one", lambda: mailing.report().get("sent") == 20)


@pytest.mark.alone
def test_a_reply_overtakes_a_broadcast_that_keeps_the_rate_and_can_be_stopped(desk):
    mailing = Mailing(desk, 130)
    assert desk.admin.get(f"{mailing.path}/estimate") == {
        "recipients": 130, "excluded": 0, "seconds": 6}
    asker = new_user()
    desk.standin.customer_opens(desk.bot, asker)
    desk.write(asker, "Hello")
    session = desk.session_of(asker)["id"]
    mailing.do("start")
    mailing.wait_calls(35)
    desk.browser("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "At once"})
    before = len(mailing.calls())
    wait_until("the reply", lambda: any(call["chat"] == asker for call in mailing.calls()))
    mailing.do("pause")
    # More than 40 messages of the broadcast were queued before it.
    assert [call["chat"] for call in mailing.calls()].index(asker) < before + 10

    def settled():
        sent = mailing.report()["sent"]
        return sent == len(mailing.calls()) - 1 and sent
    sent = wait_until("the calls in progress end", settled)
    # The trial waits a second for its chat, during which the broadcast must stand still.
    paused = mailing.path
    mailing.draft(text="Trial")
    desk.admin.post(f"{mailing.path}/trial", {"telegramId": str(asker)})
    wait_until("the trial", lambda: sum(call["chat"] == asker for call in mailing.calls()) == 2)
    mailing.path = paused
    assert mailing.report()["sent"] <= sent + 3

    mailing.do("resume")
    mailing.wait_calls(sent + 12)
    mailing.do("cancel")
    wait_until("the report is final", lambda: sum(mailing.report().values()) == 130)
    report = mailing.report()
    assert set(report) == {"sent", "skipped"} and report["sent"] == len(mailing.calls()) - 2
    assert mailing.copies() == {1: report["sent"], 0: 130 - report["sent"]}
    times = sorted(call["milliseconds"] for call in mailing.calls())
    assert all(later - earlier >= 1000 for earlier, later in zip(times, times[30:]))


def test_a_429_and_an_outage_lose_only_the_call_in_doubt(desk):
    mailing = Mailing(desk, 6)
    desk.standin.customer_acts(desk.bot, mailing.users[3], "block")
    # After the leader's regular probe, the next is 20 s away, so a message finds the outage.
    mailing.fault("getMyCommands", "delay", milliseconds=1)
    hurry_until(desk, "the regular probe", lambda: not any(
        bot["faults"] for bot in desk.standin.get("/standin/bots") if bot["username"] == desk.bot
    ), 40)
    mailing.fault("sendMessage", code=429, description="Too Many Requests", retry_after=1)
    mailing.fault("sendMessage", code=502, description="Bad Gateway")
    mailing.fault("getMyCommands", code=502, description="Bad Gateway", count=1000)
    mailing.do("start")
    hurry_until(desk, "the outage", lambda: len(mailing.calls()) == 2)
    desk.cluster.advance(5)
    assert len(mailing.calls()) == 2
    assert request(desk.standin.url, "DELETE", f"/standin/bots/{desk.bot}/faults").status == 200
    assert mailing.wait_state("done")["recipients"] == 6
    assert mailing.report() == {"sent": 4, "uncertain": 1, "blocked": 1}
    assert mailing.copies() == {1: 4, 0: 2}
    refused, lost = (call["milliseconds"] for call in mailing.calls()[:2])
    assert lost - refused >= 1000
    mailing.draft()
    assert desk.admin.get(f"{mailing.path}/estimate") == {
        "recipients": 5, "excluded": 1, "seconds": 1}


def test_recipients_that_are_limited_for_an_hour_hold_up_no_others_and_no_later_broadcast(desk):
    mailing = Mailing(desk, 20)
    desk.standin.flood_wait(desk.bot, 3600, mailing.users[4::5])
    for sent in (1, 2):
        mailing.do("start")
        mailing.wait_state("done")
        assert mailing.report() == {"sent": 16, "failed": 4}
        assert mailing.copies() == {sent: 16, 0: 4}
        mailing.draft()
    assert len(mailing.calls()) == 20 + 16


def test_a_recipient_whose_short_limit_never_ends_is_given_up(desk) -> None:
    mailing = Mailing(desk, 1)
    mailing.fault("sendMessage", code=429, retry_after=2, count=1000)
    mailing.do("start")
    hurry_until(desk, "it is given up", lambda: mailing.report() == {"failed": 1}, 30)
    mailing.wait_state("done")


@pytest.mark.parametrize("count", [2, 6])
def test_a_limit_of_the_whole_bot_loses_no_recipient(desk, count) -> None:
    mailing = Mailing(desk, count)
    desk.standin.flood_wait(desk.bot, 90)
    mailing.do("start")
    hurry_until(desk, "each is refused", lambda: len(mailing.calls()) == count, 10)
    desk.cluster.advance(20)
    assert mailing.report() == {}
    hurry_until(desk, "the limit ends", lambda: mailing.report() == {"sent": count}, 90)
    mailing.wait_state("done")


def test_no_session_is_restored_until_its_customer_answers_or_sends_stop(new_cluster):
    cluster = new_cluster(nodes=1, own_telegram=True, changes=EVICTING)
    cluster.advance(1)
    desk = Desk(cluster, cluster.standin, ["Ana"], project={"reopenSeconds": 0})
    mailing = Mailing(desk, 3)
    customers = [f"{mailing.project}/customers/{user}" for user in mailing.users]

    def latest(customer):
        return desk.admin.get(f"{customer}/summary")["session"]

    def in_memory():
        lines = request(f"http://{cluster[1].operations}", "GET", "/metrics").body.splitlines()
        [line] = [line for line in lines if line.startswith(b"roundhouse_sessions_in_memory")]
        return int(line.split()[1])

    for user, customer in zip(mailing.users, customers):
        desk.write(user, "Hello")
        session = latest(customer)
        desk.admin.act(session, "complete")
    cluster.advance_until("every session is evicted", lambda: in_memory() == 0, within=30)
    histories = [desk.admin.history(latest(customer)["id"]) for customer in customers]
    mailing.do("start")
    broadcast = mailing.wait_state("done")
    assert mailing.copies() == {1: 3} and in_memory() == 0
    assert [desk.admin.history(latest(customer)["id"]) for customer in customers] == histories
    assert desk.admin.get(customers[0])["lastBroadcast"]["broadcast"] == {
        "id": broadcast["id"], "name": "Sale"}

    evicted = latest(customers[1])["id"]
    assert in_memory() == 0
    desk.write(mailing.users[1], "/stop")
    button(desk, mailing.users[1], "Subscribe again")
    assert desk.admin.get(f"{customers[1]}/subscription")["unsubscribedBy"] == "customer"
    assert mailing.report() == {"sent": 3, "unsubscribed": 1}
    session = latest(customers[1])
    assert (session["id"], session["state"]) == (evicted, "completed")

    desk.write(mailing.users[0], "How much?")
    assert mailing.report() == {"sent": 3, "answered": 1, "unsubscribed": 1}
    items = desk.admin.history(latest(customers[0])["id"])
    above, below = sorted(items, key=lambda item: int(item["ordinal"]))[:2]
    assert (above["kind"], above["text"], below["text"]) == ("broadcast", "Sale", "How much?")


@pytest.mark.parametrize("limit", [1024, 4096])
def test_a_long_text_loses_only_the_name_or_fails(desk, limit):
    rest = "é" * (limit - 40) + " Ends today"
    picture = {"fileId": store_picture(desk.admin, desk.id, "sale.png")} if limit == 1024 else {}
    mailing = Mailing(desk, 4, text="{customer|Hi}{customer.code} " + rest, **picture)
    desk.admin.put(f"{mailing.project}/customer-schema", {
        "tags": [{"name": "buyer"}], "fields": [{"key": "code", "type": "text"}]})
    for user, name in zip(mailing.users, ["Ada Byron", "Ada " + "B" * 50, "A" * 50], strict=False):
        update = message_update(new_update_id(), user, "Hello", name=name)
        assert desk.post_update(update).status == 200
    desk.admin.patch(f"{mailing.project}/customers/{mailing.users[3]}/profile",
                     {"fields": {"code": "7" * 50}})
    mailing.do("start")
    mailing.wait_state("done")
    assert mailing.report() == {"sent": 3, "failed": 1}
    assert [each["text"] for user in mailing.users for each in desk.standin.chat(desk.bot, user)
            if each["from"] == "bot"] == [f"{name} {rest}" for name in ("Ada Byron", "Ada", "Hi")]


def test_what_only_a_person_can_repair_pauses_it(desk):
    mailing = Mailing(desk, 8, fileId=store_picture(desk.admin, desk.id, "sale.png"))
    for problem, count, code, description in [
            ("botUnavailable", 1, 401, "Unauthorized"),
            ("fileRejected", 1, 400, "Bad Request: PHOTO_INVALID_DIMENSIONS"),
            ("messageRejected", 5, 400, "Bad Request: BUTTON_URL_INVALID")]:
        mailing.fault("sendPhoto", count=count, code=code, description=description)
        mailing.do("start" if code == 401 else "resume")
        assert mailing.wait_state("paused")["problem"] == problem
    mailing.do("resume")
    mailing.wait_state("done")
    assert mailing.report() == {"sent": 3, "failed": 5}
    assert {call["method"] for call in mailing.calls()} == {"sendphoto"}


def test_it_begins_at_its_time_and_stops_for_an_outdated_segment(desk):
    mailing = Mailing(desk, 50)
    # Keeps the last customers out of the outbox.
    mailing.fault("sendMessage", code=429, description="Too Many Requests", retry_after=60)
    soon = log_time(desk, seconds=8)
    mailing.draft(startAt=soon.isoformat(timespec="milliseconds"))
    mailing.do("start")
    assert datetime.datetime.fromisoformat(mailing.wait_state("sending")["startedAt"]) >= soon
    mailing.wait_calls(1)
    desk.admin.put(f"{mailing.project}/customer-schema", {"tags": [], "confirm": True})
    assert mailing.wait_state("paused")["problem"] == "segmentOutdated"
    assert len(mailing.calls()) == 1


@pytest.mark.parametrize("way", ["restore", "recover"])
def test_broadcasts_that_a_lost_history_may_have_sent_are_held(new_cluster, tmp_path, way):
    cluster = new_cluster(nodes=1, own_telegram=True)
    cluster.advance(1)
    mailing, node = Mailing(Desk(cluster, cluster.standin, ["Ana"]), 3), cluster[1]
    mailing.fault("sendMessage", code=429, description="Too Many Requests", retry_after=60)
    mailing.do("start")
    mailing.wait_calls(1)
    assert "warning" not in mailing.do("pause")
    held = {mailing.path: "paused"}
    for state in ("paused", "draft"):
        mailing.draft()
        mailing.do("start")
        mailing.wait_state("sending" if state == "paused" else "scheduled")
        held[mailing.path] = state
    mailing.draft()
    held[mailing.path] = "draft"
    cluster.stop()
    words = [way]
    if way == "restore":
        words.append(tmp_path / "backup")
        roundhouse("backup", "--config", node.path, "--to", words[1])
        shutil.rmtree(node.data)
    output = roundhouse(*words, "--config", node.path, "--force-new-cluster").stdout
    cluster.start()
    for path, state in held.items():
        broadcast = mailing.admin.get(path)
        assert (broadcast["state"], broadcast["problem"]) == (state, "backupRestored")
        assert "who has unsubscribed" in broadcast["warning"] and broadcast["warning"] in output
        assert f"broadcast {broadcast['id']} of project {mailing.desk.id} ({state})" in output
    assert mailing.copies() == {0: 3}
    mailing.path = next(iter(held))
    resumed = mailing.do("resume")
    assert (resumed["state"], resumed["problem"], resumed.get("warning")) == ("sending", None, None)


def test_a_reply_to_an_earlier_broadcast_shows_that_one_with_its_picture(evicting):
    desk = Desk(evicting, evicting.standin, ["Ana"], project={"intake": "polling"})
    picture = store_picture(desk.admin, desk.id, "shoes.png")
    mailing = Mailing(desk, 1, name="Shoes", text="Like these?", fileId=picture)
    [user] = mailing.users
    mailing.do("start")
    mailing.wait_state("done")
    mailing.draft(name="Hats")
    mailing.do("start")
    mailing.wait_state("done")
    shoes, _ = [each for each in desk.standin.chat(desk.bot, user) if each["from"] == "bot"]
    desk.standin.reply(desk.bot, user, "I take these", to=shoes["message_id"])

    def copies():
        session = desk.admin.get(f"{mailing.project}/customers/{user}/summary")["session"]
        return [item for item in desk.admin.history(session["id"]) if item["kind"] == "broadcast"]

    [copy] = wait_until("the copy", copies)
    assert (copy["broadcast"]["name"], copy["text"]) == ("Shoes", "📎 shoes.png\nLike these?")
    assert mailing.report() == {"sent": 1}
