"""Menus, broadcast lists, ratings, snoozes, phones and the journal outlast a killed node."""

import pytest
from desk import Desk, new_user
from driver.api import ApiError
from driver.waiting import wait_until
from hurrying import hurry_until, log_time, press, prompt
from node_control import follower, lose_leader
from push_service import SETTINGS, PushService
from test_menus import Customer, path_of, with_menu
from test_phones import ALLOWED, codes, take_phone, write
from test_ratings import answered, complete, make_desk, steps
from test_snooze_and_mentions import own_session
from test_what_if import ask, with_journals


@pytest.fixture(scope="module")
def three(module_cluster):
    return module_cluster(nodes=3, own_telegram=True, changes=SETTINGS)


@pytest.fixture
def cluster(three):
    """Nodes that a test has killed run again."""
    three.start()
    return three


def assert_nodes_agree(cluster):
    assert len({status["digest"] for status in cluster.wait_level()}) == 1


def broadcast_with_reactions(desk):
    """Returns a sent broadcast's path, the customer who pressed and the one who unsubscribed."""
    presser, leaver = new_user(), new_user()
    for user in (presser, leaver):
        desk.standin.customer_opens(desk.bot, user)
        desk.admin.patch(f"{desk.project}/customers/{user}/profile", {"fields": {"order": 1}})
    made = desk.admin.post(f"{desk.project}/broadcasts", {
        "name": "Sale", "audience": "all", "text": "Sale", "buttons": [{"label": "Yes"}]})
    path = f"{desk.project}/broadcasts/{made['id']}"
    desk.admin.post(f"{path}/start")
    hurry_until(desk, "the broadcast is done", lambda: desk.admin.get(path)["state"] == "done")
    press(desk, presser, "Yes")
    desk.standin.customer_writes(desk.bot, leaver, "/stop")
    hurry_until(desk, "the /stop counts", lambda: desk.admin.get(path)["report"]["unsubscribed"])
    return path, presser, leaver


def listed(desk, broadcast, **query):
    page = desk.admin.get(f"{broadcast}/customers", **query)
    return [int(each["telegramId"]) for each in page["items"]]


def test_a_menu_goes_on_and_features_and_broadcast_lists_survive(cluster):
    desk = with_menu(Desk(cluster, cluster.standin, ["Ana"]))
    features = desk.admin.put(desk.project, {"features": ["broadcasts", "menu"]})["features"]
    assert sorted(features) == ["broadcasts", "menu"]
    broadcast, presser, leaver = broadcast_with_reactions(desk)
    customer = Customer(desk)
    customer.presses("Order")
    customer.sees("Number?")
    customer.writes("4711")
    customer.sees("Phone?")
    session = desk.admin.get(f"{desk.project}/customers/{customer.id}/summary", fresh=1)["session"]
    assert session["state"] == "bot"
    wait_until("the question is confirmed", lambda: desk.admin.history(
        session["id"])[-1]["delivery"] == "sent")
    # The answer races with the failover.
    desk.standin.share_contact(*customer.chat, "+12025550100")
    desk.admin = desk.admin.at(lose_leader(cluster).url)
    session, history = customer.handed_over()
    assert [step for step, _ in path_of(history)] == ["main", "order", "phone", "team"]
    assert session["tags"] == ["order"]
    customer.sees("One moment")
    assert len(set(customer.received())) == len(customer.received())
    assert desk.admin.get(desk.project, fresh=1)["features"] == features
    assert listed(desk, broadcast, list="sent") == [presser, leaver]
    assert listed(desk, broadcast, list="pressed", button=0) == [presser]
    assert listed(desk, broadcast, list="unsubscribed") == [leaver]
    assert_nodes_agree(cluster)


def test_a_scheduled_rating_question_and_a_comment_survive(cluster):
    desk = make_desk(cluster, cluster.standin)
    (user, session), (later, scheduled) = answered(desk), answered(desk)
    complete(desk, session)
    press(desk, user, "4 ★")
    prompt(desk, user)
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"ratings": {"delaySeconds": 5}})
    complete(desk, scheduled)
    api = desk.admin.at(lose_leader(cluster).url)
    desk.standin.reply(desk.bot, user, "Fine")
    press(desk, later, "5 ★")
    wait_until("the comment", lambda: len(steps(api, session)) == 3)
    assert api.get(f"/api/v1/sessions/{session['id']}")["state"] == "completed"
    assert [each["step"] for each in steps(api, scheduled)] == ["asked", "scored"]
    cluster.settle()
    assert api.get(f"/api/v1/projects/{desk.id}/ratings")["all"]["scores"] == [0, 0, 0, 1, 1]


def test_a_snooze_and_a_mention_survive(cluster):
    desk = Desk(cluster, cluster.standin, ["Ana", "Wei"], permissions=("view", "reply"))
    other = follower(cluster).number
    desk.open_console("Ana", other)
    user, session = own_session(desk, "Ana")
    ana, wei = desk.browser("Ana", other), desk.browser("Wei", other)
    path = f"/api/v1/sessions/{session['id']}"

    def snooze(**period):
        until = log_time(desk, **period).isoformat(timespec="milliseconds")
        ana.act(session, "snooze", until=until)

    cluster.standin.customer_opens(desk.bot, user)
    ana.post(f"{path}/reply", {"text": "I will call you"})
    hurry_until(desk, "the reply is sent", lambda: any(
        each.get("delivery") == "sent" for each in ana.history(session["id"])))
    ana.post(f"{path}/remarks", {"text": "@Wei please look", "mentions": [desk.ids["Wei"]]})
    desk.open_console("Wei", other)
    snooze(hours=1)
    desk.close_console("Ana")
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"goneSeconds": 2})
    snooze(seconds=6)
    lose_leader(cluster)
    [woken] = hurry_until(desk, "Wei has the session", lambda: wei.sessions("mine"), within=15)
    assert woken["id"] == session["id"] and "wokeAt" in woken and woken["isUnopened"]
    assert [each["kind"] for each in wei.history(session["id"])][-2:] == ["woke", "rerouted"]
    assert len(wei.get("/api/v1/me/mentions")["items"]) == 1
    desk.close()


def test_a_phone_is_notified_and_keeps_its_sessions(cluster):
    desk = Desk(cluster, None, ["Ana"], project=ALLOWED)
    with PushService() as service:
        subscription = take_phone(desk.browser("Ana"), service)
        first, _, third = write(desk), write(desk), write(desk)
        assert (first["decision"]["method"], first["isUnopened"]) == ("phone", True)
        assert codes(third["blockers"][0]) == ["unopened", "offline", "onPhone"]
        assert (subscription.wait(1)[0]["kind"], third["owner"]) == ("assigned", None)

        ana = desk.browsers["Ana"].at(lose_leader(cluster).url)
        path = f"/api/v1/sessions/{first['id']}"
        wait_until("a later deadline", lambda: ana.get(path)["openDueAt"] > first["openDueAt"])
        assert "isUnopened" not in ana.post(f"{path}/opened", {})
        assert len(ana.sessions("mine")) == 3
    cluster.start()
    assert_nodes_agree(cluster)


def test_a_journal_goes_on_after_a_crash_and_begins_anew_when_it_is_lost(cluster):
    desk = with_journals(Desk(cluster, None, ["Ana", "Wei"]))
    crashing = follower(cluster)
    for name in desk.browsers:
        desk.open_console(name)
    users = [new_user() for _ in range(4)]
    for user in users[:2]:
        desk.write(user, "Hello")
    start = desk.session_of(users[0])["openedAt"]
    crashing.kill()
    for user in users[2:]:
        desk.write(user, "Hello")
    cluster.start()
    report = ask(desk, crashing.number, start)
    assert report["asItWas"]["assigned"] == 4
    assert report["record"] == {"compared": 4, "different": 0} and report["changed"] == 0
    crashing.kill()
    for path in crashing.data.glob("journal.db*"):
        path.unlink()
    cluster.start()
    with pytest.raises(ApiError) as refused:
        ask(desk, crashing.number, start)
    assert refused.value.code == "journal_begins_later"
    assert ask(desk, 1, start)["asItWas"]["assigned"] == 4
    desk.close()
