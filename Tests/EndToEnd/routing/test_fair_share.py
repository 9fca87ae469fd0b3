"""The mode fairShare and its backlog, through the API."""

import csv
from collections import Counter

import pytest
from driver.seeding import wait_receiving
from driver.waiting import wait_until
from node_control import follower, lose_leader, restart
from sales_team import (
    act,
    agent_of,
    arrives,
    attempt,
    current,
    members,
    queue,
    sales_desk,
    user_of,
)
from test_what_if import ask, names, with_journals

TEAM = ("Ana", "Wei", "Joe")


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url)


def shared(desk, count, **details):
    """How many of some new leads each agent gets."""
    return Counter(agent_of(arrives(desk, **details)) for _ in range(count))


def report(desk, node=1, **query):
    admin = desk.admin.at(desk.cluster[node].url)
    items = admin.get(f"{desk.project}/fair-shares", fresh=1, **query)["items"]
    return {each["agent"]["name"]: (each["leads"], each["fairShare"]) for each in items}


def table(desk, name):
    body = desk.admin.send("GET", f"{desk.project}/{name}?format=csv&fresh=1").body
    return list(csv.DictReader(body.decode().splitlines()))


def with_backlog(new_desk, **settings):
    """Four leads arrive while Ana and Wei are offline, and then Ana comes."""
    desk = sales_desk(new_desk, "Ana", "Wei", mode="fairShare", **settings)
    leads = [arrives(desk) for _ in range(4)]
    assert queue(desk) == [lead["id"] for lead in leads]
    desk.open_console("Ana")
    wait_until("Ana has her share", lambda: queue(desk) == [lead["id"] for lead in leads[2:]])
    return desk, leads


@pytest.mark.quick
def test_leads_follow_the_weights_and_the_records_say_why(new_desk):
    desk = sales_desk(new_desk, *TEAM, mode="fairShare")
    desk.admin.put(f"{desk.project}/members", members(desk, Ana={"weight": 200}))
    desk.open_consoles()
    board = desk.admin.get(f"{desk.project}/board", fresh=1)
    assert (board["rule"], board["agents"][0]["place"]) == ("fairShare", 1)
    leads = [arrives(desk) for _ in range(8)]
    assert Counter(map(agent_of, leads)) == {"Ana": 4, "Wei": 2, "Joe": 2}

    # The third agent has earned a quarter of each of the first two leads.
    decision = current(desk, leads[2])["decision"]
    assert (decision["mode"], decision["method"]) == ("fairShare", "mode")
    assert agent_of(leads[2]) in decision["fairShare"].pop("text")
    assert decision["fairShare"] == {"weight": 100, "behind": 0.5, "backlog": False}

    assert report(desk) == {"Ana": (4, 4), "Wei": (2, 2), "Joe": (2, 2)}
    assert report(desk, to=leads[0]["openedAt"]) == {}
    assert table(desk, "fair-shares")[0] == {
        "agentId": desk.ids["Ana"], "agent": "Ana", "leads": "4", "fairShare": "4.0"}
    records = desk.admin.get(f"{desk.project}/assignments", fresh=1)["items"]
    assert [(each["mode"], each["isLead"]) for each in records] == [("fairShare", True)] * 8
    assert desk.browser("Ana").attempt("GET", f"{desk.project}/fair-shares").status == 403


def gaps(desk, **query):
    return desk.admin.get(f"{desk.project}/fair-shares", fresh=1, **query)["gaps"]


@pytest.mark.parametrize("is_claimed", [False, True])
def test_a_period_with_another_mode_has_a_gap(new_desk, is_claimed):
    desk = sales_desk(new_desk, "Ana", mode="roundRobin", claimOnly=is_claimed)
    desk.open_consoles()

    def serve():
        lead = arrives(desk)
        return act(desk, "Ana", lead, "claim") if is_claimed else lead

    serve()
    desk.admin.put(desk.project, {"mode": "fairShare"})
    lead = serve()
    assert (report(desk), gaps(desk)) == ({"Ana": (1, 1)}, ["otherMode"])
    assert gaps(desk, **{"from": lead["openedAt"]}) == []


def test_a_period_whose_leads_retention_has_deleted_has_a_gap(new_desk):
    desk = sales_desk(new_desk, "Ana", mode="fairShare")
    desk.open_consoles()
    lead = act(desk, "Ana", arrives(desk), "complete")
    assert (report(desk), gaps(desk)) == ({"Ana": (1, 1)}, [])
    desk.admin.put(desk.project, {"sessionRetentionSeconds": 1, "confirm": True})
    wait_until("the session is deleted", lambda: report(desk) == {})
    assert gaps(desk) == ["deleted"]
    assert gaps(desk, to=lead["openedAt"]) == []
    assert gaps(desk, **{"from": arrives(desk)["openedAt"]}) == []


def test_a_specialist_gets_their_own_leads_and_fewer_of_the_others(new_desk):
    desk = sales_desk(new_desk, *TEAM, mode="fairShare")
    desk.admin.put(f"{desk.project}/members", members(desk, Wei={"tags": ["lang:de"]}))
    desk.open_consoles()
    assert shared(desk, 3, language="de") == {"Wei": 3}
    assert shared(desk, 6) == {"Ana": 3, "Joe": 3}
    assert report(desk) == dict.fromkeys(TEAM, (3, 3))


def test_an_agent_who_comes_later_is_not_flooded(new_desk):
    desk = sales_desk(new_desk, "Ana", "Wei", mode="fairShare")
    desk.open_console("Ana")
    assert shared(desk, 4) == {"Ana": 4}
    desk.open_console("Wei")
    assert shared(desk, 4) == {"Ana": 2, "Wei": 2}
    assert report(desk) == {"Ana": (6, 6), "Wei": (2, 2)}


def test_a_lead_counts_once_for_each_agent_and_is_not_refunded(new_desk):
    desk = sales_desk(new_desk, "Ana", "Wei", mode="fairShare", claimOnly=True)
    desk.open_consoles()
    lead = act(desk, "Ana", arrives(desk), "claim")
    assert (lead["decision"]["method"], lead["decision"]["fairShare"]["behind"]) == ("manual", 0)
    desk.admin.put(desk.project, {"claimOnly": False})
    assert agent_of(act(desk, "Ana", lead, "give-back")) == "Wei"
    act(desk, "Wei", lead, "transfer", to=desk.ids["Ana"])
    act(desk, "Ana", lead, "complete")
    assert agent_of(arrives(desk, user=user_of(lead))) == "Ana"
    assert [row["isLead"] for row in table(desk, "assignments")] == [
        "false", "false", "true", "true"]
    assert {name: leads for name, (leads, _) in report(desk).items()} == {"Ana": 1, "Wei": 1}


def test_the_first_agent_gets_only_a_share_of_the_backlog_until_the_period_ends(new_desk):
    # After 60 seconds, a console that has not shown its new sessions would be stale.
    desk, leads = with_backlog(new_desk, backlogSeconds=45)
    assert current(desk, leads[0])["decision"]["fairShare"]["backlog"] is True
    held = current(desk, leads[2])
    assert {each["agent"]["name"]: [reason["code"] for reason in each["reasons"]]
            for each in held["blockers"]} == {"Ana": ["backlogShare"], "Wei": ["offline"]}
    assert ("time", held["waiting"]["backlogUntil"]) in [
        (each["code"], each.get("until")) for each in held["releases"]]
    problem = attempt(desk, desk.browser("Ana"), held, "claim").json()
    assert (problem["code"], [each["code"] for each in problem["reasons"]]) == (
        "refused", ["backlogShare"])
    assert agent_of(arrives(desk)) == "Ana", "a newer lead passes the backlog"
    assert len(queue(desk)) == 2
    desk.cluster.advance_until("the backlog is released", lambda: not queue(desk))
    assert [agent_of(current(desk, lead)) for lead in leads] == ["Ana"] * 4


def test_the_second_agent_gets_the_rest_of_the_backlog(new_desk):
    desk, _ = with_backlog(new_desk)
    desk.open_console("Wei")
    wait_until("Wei has the rest", lambda: not queue(desk))
    assert report(desk) == {"Ana": (2, 2), "Wei": (2, 2)}


def test_a_manager_can_assign_or_release_the_backlog(new_desk):
    desk, leads = with_backlog(new_desk)
    assert attempt(desk, desk.admin, leads[2], "transfer", to=desk.ids["Ana"]).status == 200
    assert queue(desk) == [leads[3]["id"]]
    desk.admin.put(desk.project, {"backlogSeconds": 0})
    wait_until("the backlog is released", lambda: not queue(desk))


def test_a_short_break_holds_nothing(new_desk):
    desk = sales_desk(new_desk, "Ana", "Wei", mode="fairShare")
    desk.open_console("Ana")
    desk.close_console("Ana")
    assert shared(desk, 4) == {None: 4}
    desk.open_console("Ana")
    wait_until("Ana has all leads", lambda: not queue(desk))


def test_the_shares_survive_the_leader(new_desk, new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk = sales_desk(new_desk, *TEAM, on=cluster, mode="fairShare")
    desk.admin.put(f"{desk.project}/members", members(desk, Wei={"tags": ["lang:de"]}))
    leader, node = cluster.wait_leader().number, follower(cluster).number
    for name in TEAM:
        desk.open_console(name, node)
    assert shared(desk, 3, language="de", node=node) == {"Wei": 3}
    lose_leader(cluster)
    wait_receiving(desk.seeded, [cluster[node].url])
    assert shared(desk, 4, node=node) == {"Ana": 2, "Joe": 2}
    # The old leader loads the balances from its disk.
    restart(cluster, leader)
    assert shared(desk, 2, node=node) == {"Ana": 1, "Joe": 1}
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    assert report(desk, leader) == dict.fromkeys(TEAM, (3, 3))


def test_what_if_replays_round_robin_as_fair_share(new_desk):
    desk = with_journals(sales_desk(new_desk, *TEAM))
    desk.open_consoles()
    leads = [arrives(desk) for _ in range(8)]
    assert "fairShare" not in current(desk, leads[0])["decision"]
    replay = ask(desk, 1, leads[0]["openedAt"], {
        "mode": "fairShare", "backlogSeconds": 600, "members": members(desk, Joe={"weight": 200})})
    assert names(replay["asItWas"]) == {"Ana": 3, "Wei": 3, "Joe": 2}
    assert names(replay["asAsked"]) == {"Ana": 2, "Wei": 2, "Joe": 4}
    assert report(desk) == {}


def test_a_weight_is_checked_and_kept_if_omitted(new_desk):
    desk = sales_desk(new_desk, "Ana", "Wei")
    path = f"{desk.project}/members"
    desk.admin.put(path, members(desk, Ana={"weight": 1000}))
    for weight in (-1, 0, 1001):
        response = desk.admin.attempt("PUT", path, members(desk, Wei={"weight": weight}))
        assert (response.status, response.json()["field"].endswith("weight")) == (422, True)
    assert [each["weight"] for each in desk.admin.put(path, members(desk))["members"]] == [
        1000, 100]
