"""With untouched settings, no customer is left with an agent who has gone."""

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.waiting import wait_until
from node_control import follower, lose_leader, restart
from push_service import SETTINGS, PushService
from sales_team import SELLER, agent_of
from test_phones import ALLOWED, take_phone
from waiting_office import FIRST_REPLY, GONE, HOUR, MINUTE, Office


@pytest.fixture
def cluster(new_cluster):
    return new_cluster(nodes=1, own_telegram=True)


@pytest.fixture
def office(cluster):
    """Ana and Wei are at work, and Ana is next."""
    office = Office(cluster, "Ana", "Wei")
    office.comes("Ana", "Wei")
    return office


def waiting_again(office):
    """A session whose customer has written again after the first reply."""
    return office.writes(office.answers(office.writes()), "Are you there?")


def moves(office, session):
    return [(each["text"], each["agent"]["name"], each["to"]["name"])
            for each in office.items(session, "rerouted")]


@pytest.mark.quick
def test_a_new_project_has_the_timers_unless_they_are_turned_off(cluster):
    def timers(project):
        return project["reassignWhenAway"], project["firstReplySeconds"]

    office = Office(cluster, reassignWhenAway=False, firstReplySeconds=0)
    assert timers(office.admin.get(office.project)) == (False, None)
    assert timers(office.admin.get(Office(cluster).project)) == (True, FIRST_REPLY)
    made = admin_json(cluster, "project", "create", "Shop", "shop_bot")
    assert timers(made) == (True, FIRST_REPLY)


def test_a_customer_leaves_an_agent_who_has_locked_the_screen(office):
    session = waiting_again(office)
    office.locks_screen("Ana")
    office.passes(GONE - MINUTE)
    assert office.agent(session) == "Ana"
    office.until("the move", lambda: office.agent(session) == "Wei", 3 * MINUTE)
    assert moves(office, session) == [("away", "Ana", "Wei")]


def test_a_customer_leaves_an_unattended_console_before_the_first_reply(office):
    office.leaves_desk("Ana")
    session = office.writes()
    office.passes(FIRST_REPLY - MINUTE)
    assert office.agent(session) == "Ana"
    office.until("the move", lambda: office.agent(session) == "Wei", 2 * MINUTE)
    assert moves(office, session) == [("unanswered", "Ana", "Wei")]


@pytest.mark.quick
def test_an_idle_agent_is_warned_loses_the_customer_and_gets_nobody_until_they_return(office):
    office.leaves_desk("Ana")
    session, ana = waiting_again(office), office.browser("Ana")
    office.passes(GONE / 2 - MINUTE)
    assert "reassignAt" not in office.session(session)
    office.until("the warning", lambda: "reassignAt" in office.session(session), 2 * MINUTE)
    office.passes(GONE / 2 - 2 * MINUTE)
    # A program's reads do not count.
    assert [each["id"] for each in ana.sessions("mine")] == [session["id"]]
    assert ana.history(session["id"])
    office.until("the move", lambda: office.agent(session) == "Wei", 3 * MINUTE)
    assert (office.presence("Ana"), moves(office, session)) == ("idle", [("idle", "Ana", "Wei")])
    assert [each["reason"] for each in ana.get("/api/v1/me")["agent"]["lostSessions"]] == ["idle"]
    assert office.admin.get(f"{office.project}/assignments")["items"][0]["reason"] == "away"

    later = [office.session(office.writes()) for _ in range(2)]
    assert [agent_of(each) for each in later] == ["Wei", "Wei"]
    assert [reason["code"] for each in later[0]["decision"]["candidates"]
            for reason in each["reasons"]] == ["idle"]
    office.feeds["Ana"].touch()
    wait_until("Ana returns", lambda: office.presence("Ana") == "receiving")
    assert agent_of(office.writes()) == "Ana"


def test_an_agent_whose_sessions_the_first_reply_timer_keeps_taking_becomes_idle(office):
    office.leaves_desk("Ana")
    for _ in range(3):
        for session in (office.writes(), office.writes()):
            if agent_of(session) == "Wei":
                office.answers(session)
        office.passes(FIRST_REPLY + MINUTE)
    assert office.presence("Ana") == "idle"


def test_an_action_in_another_session_ends_the_warning(office):
    office.goes_home("Wei")
    office.leaves_desk("Ana")
    other, session = office.answers(office.writes()), waiting_again(office)
    office.comes("Wei")
    office.until("the warning", lambda: "reassignAt" in office.session(session), GONE)
    office.answers(other)
    assert "reassignAt" not in office.session(session)
    office.passes(GONE - MINUTE)
    assert (office.agent(session), office.presence("Ana")) == ("Ana", "receiving")


def test_the_last_agent_keeps_the_customer_when_idle_and_managers_are_alerted(office):
    office.goes_home("Wei")
    office.leaves_desk("Ana")
    session = waiting_again(office)
    office.until("the alert", lambda: office.listed("alerted") == [session["id"]], GONE + MINUTE)
    assert (office.agent(session), office.presence("Ana")) == ("Ana", "idle")


def test_an_agent_on_a_phone_never_becomes_idle(new_cluster):
    cluster = new_cluster(nodes=1, own_telegram=True, changes=SETTINGS)
    office = Office(cluster, "Ana", **ALLOWED)
    with PushService() as service:
        take_phone(office.browser("Ana"), service)
        office.open_console("Ana")
        session = waiting_again(office)
        office.passes(GONE + MINUTE)
        assert (office.agent(session), office.presence("Ana")) == ("Ana", "receiving")


def test_touches_add_no_log_entries(office):
    def entries_in_a_minute(touches):
        office.cluster.settle()
        before = int(office.cluster[1].status()["commit"])
        for _ in range(20):
            for _ in range(touches):
                office.feeds["Ana"].touch()
            office.cluster.advance(3, step=3)
        office.cluster.settle()
        return int(office.cluster[1].status()["commit"]) - before

    office.working.clear()
    waiting_again(office)
    # The periodic entries, such as the renewals of the leases, can shift by one between minutes.
    assert entries_in_a_minute(touches=1) <= entries_in_a_minute(touches=0) + 1


def test_an_agent_who_touches_the_console_keeps_the_customer_but_is_reported_after_an_hour(office):
    session = waiting_again(office)
    office.passes(HOUR - MINUTE)
    assert office.listed("alerted") == []
    office.until("the alert", lambda: office.listed("alerted") == [session["id"]], 2 * MINUTE)
    assert (office.agent(session), office.presence("Ana")) == ("Ana", "receiving")
    assert [each["agent"]["name"] for each in office.items(session, "alerted")] == ["Ana"]
    office.answers(session)
    assert office.listed("alerted") == []


def test_the_hour_in_the_queue_counts_while_agents_are_present_unless_there_is_a_target(cluster):
    office = Office(cluster, "Ana", claimOnly=True)
    targeted = Office(cluster, "Wei", claimOnly=True, replyTargetSeconds=5 * HOUR)
    session, _ = office.writes(), targeted.writes()
    office.stays_closed(2 * HOUR)
    office.comes("Ana")
    targeted.comes("Wei")
    office.passes(HOUR - MINUTE)
    assert office.listed("alerted") == []
    office.until("the alert", lambda: office.listed("alerted") == [session["id"]], 2 * MINUTE)
    assert ["agent" in each for each in office.items(session, "alerted")] == [False]
    office.passes(MINUTE)
    assert targeted.listed("alerted") == []


@pytest.mark.quick
def test_an_answered_session_stops_counting_after_ten_minutes_until_the_customer_writes(cluster):
    office = Office(cluster, "Ana", limits={"openLimit": 1})
    office.comes("Ana")

    def counts():
        [member] = office.admin.get(f"{office.project}/board", fresh=1)["agents"]
        ana = office.browser("Ana")
        return member["load"], ana.get("/api/v1/me/status")["open"], len(ana.sessions("mine"))

    first, second = office.answers(office.writes()), office.writes()
    office.passes(9 * MINUTE)
    assert office.agent(second) is None
    office.until("Ana has the next customer", lambda: office.agent(second), 2 * MINUTE)
    assert counts() == (1, 1, 2)
    assert agent_of(office.writes(first, "One more thing")) == "Ana"
    assert counts() == (2, 2, 2)


def test_an_agent_stays_idle_after_the_leaders_death(new_cluster):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"], {"goneSeconds": 2}, SELLER)
    leader, node = cluster.wait_leader().number, follower(cluster).number
    desk.admin = desk.admin.at(cluster[node].url)
    feed = desk.open_console("Ana", node)
    desk.write(new_user(), "Hello", node)
    cluster.advance_until("Ana is idle", lambda: desk.presence("Ana") == "idle")
    lose_leader(cluster)
    desk.write(user := new_user(), "Hello", node)
    assert (desk.presence("Ana"), agent_of(desk.session_of(user, node))) == ("idle", None)
    # The old leader loads her state from its disk.
    restart(cluster, leader)
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    agent = desk.admin.at(cluster[leader].url).get(f"/api/v1/agents/{desk.ids['Ana']}")
    assert agent["presence"] == "idle"
    feed.touch()
    wait_until("Ana has the customer", lambda: agent_of(desk.session_of(user, node)) == "Ana")
