"""Routing chooses the agent whom a manager would expect, and the history names them."""

import pytest
from driver.waiting import wait_until
from fixture_level_4 import evicted_sessions
from sales_team import UNLIMITED, act, agent_of, attempt, members, queue
from waiting_office import DAY, FIRST_REPLY, HOUR, MINUTE, Office


@pytest.fixture
def cluster(new_cluster):
    return new_cluster(nodes=1, own_telegram=True, changes={"limits": {"evictionSeconds": 1}})


def covered(cluster, **settings):
    """Wei has a session of Ana's customer, who wrote while she was offline. Joe is next in turn."""
    office = Office(cluster, "Ana", "Wei", "Joe", dedicatedAgents=True, **settings)
    office.comes("Ana")
    first = office.acts(office.answers(office.writes()), "complete")
    office.goes_home("Ana")
    office.comes("Wei", "Joe")
    session = office.writes(first, "My xylophone is broken")
    assert agent_of(session) == "Wei"
    office.comes("Ana")
    return office, session


@pytest.mark.parametrize("cause", ["unassign", "transfer", "timer", "leaving"])
def test_the_dedicated_agent_comes_first_when_the_cover_ends(cluster, cause):
    office, session = covered(cluster, reopenSeconds=0)
    if cause == "unassign":
        office.acts(session, "give-back")
    elif cause == "transfer":
        office.acts(session, "transfer", to="any")
    elif cause == "timer":
        office.passes(FIRST_REPLY + MINUTE)
    else:
        office.admin.put(f"{office.project}/members", members(office)[::2])
    session = office.session(session)
    assert (agent_of(session), session["decision"]["method"]) == ("Ana", "dedicatedAgent")


@pytest.mark.quick
def test_a_dedicated_agent_who_gives_up_a_session_does_not_get_it_back(cluster):
    office, session = covered(cluster)
    assert agent_of(office.acts(session, "give-back")) == "Ana"
    assert agent_of(office.acts(session, "give-back")) in ("Wei", "Joe")


@pytest.mark.parametrize("is_evicted", [False, True])
def test_the_dedicated_agent_finds_reads_and_reopens_a_covered_session(cluster, is_evicted):
    office, session = covered(cluster, reopenSeconds=0 if is_evicted else DAY)
    office.admin.put(f"{office.project}/members", [
        {"agent": agent, "permissions": ["reply"]} for agent in office.ids.values()])
    ana, joe = office.browser("Ana"), office.browser("Joe")
    path = f"/api/v1/sessions/{session['id']}"
    assert ana.attempt("GET", path).status == 404, "an open session is only its agent's"
    office.acts(office.answers(session), "complete")
    if is_evicted:
        cluster.advance_until("the eviction", lambda: evicted_sessions(cluster[1]) == 2)
    cluster.settle()

    def finds(api):
        hits = api.get("/api/v1/search", text="xylophone", project=office.id)["items"]
        return [session["id"] in [each["id"] for each in api.sessions("completed")],
                [each["session"]["id"] for each in hits] == [session["id"]],
                api.attempt("GET", f"{path}/history").status == 200]

    assert (finds(ana), finds(joe)) == ([True] * 3, [False] * 3)
    assert agent_of(act(office, "Ana", session, "reopen")) == "Ana"


def with_billing(cluster, **settings):
    """Wei is the only member of the pool `office.billing`."""
    office = Office(cluster, "Ana", "Joe", "Wei", **settings)
    office.billing = office.admin.post(f"{office.project}/pools", {
        "name": "Billing", "only": {"agents": [office.ids["Wei"]]}, "acceptsTransfers": True})["id"]
    return office


def test_a_transfer_out_of_a_pool_ends_the_restriction(cluster):
    office = with_billing(cluster)
    office.comes("Ana", "Joe", "Wei")
    session = office.acts(office.writes(), "transfer", pool=office.billing)
    assert (agent_of(session), session["pool"]["name"]) == ("Wei", "Billing")
    session = office.acts(session, "transfer", to=office.ids["Ana"])
    assert session["pool"] is None
    assert agent_of(office.acts(session, "give-back")) == "Joe"


def test_a_pools_member_outside_the_scope_gets_its_transfers_and_no_leads(cluster):
    office = with_billing(cluster, scope="specifiedAgents")
    office.admin.put(f"{office.project}/members", members(
        office, Ana={"inScope": True}, Joe={"inScope": False}, Wei={"inScope": False}))
    office.comes("Ana")
    first, second = office.writes(), office.writes()
    assert agent_of(office.acts(first, "transfer", pool=office.billing)) is None
    assert agent_of(act(office, "Wei", first, "claim")) == "Wei"
    office.comes("Wei")
    assert agent_of(office.acts(second, "transfer", pool=office.billing)) == "Wei"
    office.goes_home("Ana")
    lead = office.writes()
    assert agent_of(lead) is None
    assert attempt(office, office.browser("Wei"), lead, "claim").json()["code"] == "refused"


def test_the_backlog_is_shared_among_those_who_usually_work_at_that_time(cluster):
    office = Office(cluster, "Ana", "Wei", "Joe", limits=UNLIMITED, mode="fairShare")
    for shift in (("Ana", "Wei"), ("Joe",)):
        office.comes(*shift)
        office.passes(HOUR)
        office.goes_home(*shift)
        office.stays_closed(7 * HOUR)
    leads = [office.writes() for _ in range(6)]
    office.stays_closed(8 * HOUR + 20 * MINUTE)
    office.comes("Ana")
    wait_until("Ana has half", lambda: len(queue(office)) == 3)
    office.comes("Wei")
    wait_until("nothing is held for Joe", lambda: not queue(office))
    assert [office.agent(lead) for lead in leads] == ["Ana"] * 3 + ["Wei"] * 3


def test_the_backlog_is_released_before_the_reply_target(cluster):
    office = Office(cluster, "Ana", "Wei", mode="fairShare", replyTargetSeconds=8 * MINUTE)
    leads = [office.writes() for _ in range(4)]
    office.comes("Ana")
    office.passes(3 * MINUTE)
    assert len(queue(office)) == 2
    office.until("the release", lambda: not queue(office), 2 * MINUTE)
    assert not any(office.session(lead).get("isOverdue") for lead in leads)


def test_the_history_names_the_new_agent(cluster):
    office = Office(cluster, "Ana", "Wei", "Joe")
    office.comes("Ana", "Wei", "Joe")
    session = office.writes()
    office.until("the move", lambda: office.agent(session) == "Wei", FIRST_REPLY + MINUTE)
    office.acts(session, "give-back")
    office.goes_home("Wei")
    office.admin.put(f"{office.project}/members", members(office)[:2])
    office.acts(session, "give-back")
    assert [(each["kind"], each["agent"]["name"], each.get("to", {}).get("name"))
            for each in office.admin.history(session["id"]) if each["kind"] != "message"] == [
        ("rerouted", "Ana", "Wei"), ("gaveBack", "Wei", "Joe"), ("requeued", "Joe", "Ana"),
        ("gaveBack", "Ana", None)]


def test_no_session_stays_overdue_after_the_target_is_turned_off(cluster):
    office = Office(cluster, "Ana", replyTargetSeconds=MINUTE, openLimit=1)
    office.comes("Ana")
    sessions = [office.writes(), office.writes()]

    def overdue():
        return [bool(office.session(each).get("isOverdue")) for each in sessions]

    office.until("both are overdue", lambda: all(overdue()), 2 * MINUTE)
    office.admin.put(office.project, {"replyTargetSeconds": 0})
    wait_until("neither is overdue", lambda: not any(overdue()))
