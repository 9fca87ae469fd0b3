"""Customers who wait too long for one agent, through the API."""

import csv
import json

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.waiting import wait_until
from node_control import follower, lose_leader
from test_rules import ALL, owner, start_text, write


def answered(desk, name):
    """A new customer whom an agent has answered. Returns the customer and the session's path."""
    desk.write(user := new_user(), "Hello")
    path = f"/api/v1/sessions/{desk.session_of(user)['id']}"
    desk.browser(name).post(f"{path}/reply", {"text": "How can I help?"})
    return user, path


@pytest.mark.quick
def test_a_session_leaves_an_agent_who_is_away_and_everybody_learns_why(new_desk):
    desk = new_desk(
        "Ana", "Wei", project={"goneSeconds": 1, "reassignWhenAway": False}, permissions=ALL)
    project = f"/api/v1/projects/{desk.id}"
    desk.open_consoles()
    user, path = answered(desk, "Ana")
    desk.browser("Ana").put("/api/v1/me/presence", {"away": True})
    desk.write(user, "Are you there?")
    wait_until("the alert", lambda: desk.admin.get(path)["isAlerted"])
    assert owner(desk, user) == "Ana"
    [advice] = desk.admin.get(f"{project}/checkup")["recommendations"]
    assert desk.admin.put(project, {advice["setting"]: True})["reassignWhenAway"]
    wait_until("the move", lambda: owner(desk, user) == "Wei")
    assert "recommendations" not in desk.admin.get(f"{project}/checkup")

    [lost] = desk.browser("Ana").get("/api/v1/me", fresh=1)["agent"]["lostSessions"]
    assert (path.endswith(f"/{lost['session']}"), lost["reason"]) == (True, "away")
    assert "lostSessions" not in desk.browser("Wei").get("/api/v1/me")["agent"]
    [record] = desk.admin.get(f"{project}/assignments", fresh=1, reason="away")["items"]
    assert (record["cause"], record["method"], record["previous"]["name"]) == (
        "gone", "mode", "Ana")
    lines = desk.admin.send("GET", f"{project}/assignments?format=csv").body.decode().splitlines()
    assert [(row["reason"], row["method"]) for row in csv.DictReader(lines)] == [
        ("away", "mode"), ("new", "mode")]


def test_a_warning_and_its_deadline_survive_the_leader(new_cluster):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana", "Wei"], permissions=ALL, project={"goneSeconds": 600})
    node = follower(cluster).number
    for name in ("Ana", "Wei"):
        desk.open_console(name, node)
    user, path = answered(desk, "Ana")
    desk.browser("Ana").put("/api/v1/me/presence", {"away": True})
    desk.write(user, "Are you there?")
    cluster.advance(305)
    due = wait_until("the warning", lambda: desk.admin.get(path, fresh=1).get("reassignAt"))
    lose_leader(cluster)
    admin = desk.admin.at(cluster[node].url)
    assert admin.get(path, fresh=1)["reassignAt"] == due
    cluster.advance(300)
    wait_until("the move", lambda: admin.get(path, fresh=1)["owner"]["name"] == "Wei")


def test_a_refused_transfer_to_any_agent_gives_the_routers_reasons(new_desk):
    desk = new_desk("Ana", "Noor", "Wei")
    for name in ("Ana", "Wei"):
        desk.open_console(name)
    pool = desk.admin.post(
        f"/api/v1/projects/{desk.id}/pools", {"name": "VIP", "only": {"agents": [desk.ids["Ana"]]}})
    link = desk.admin.post("/api/v1/links", {"name": "vip", "project": desk.id, "pool": pool["id"]})
    write(desk, user := new_user(), start_text(desk, link["code"]), "en")
    session = desk.session_of(user)
    problem = desk.browser("Ana").attempt(
        "POST", f"/api/v1/sessions/{session['id']}/transfer",
        {"to": "any", "version": session["version"]}).json()
    assert (problem["code"], problem["pool"]["name"]) == ("no_candidate", "VIP")
    assert [(each["agent"]["name"], [reason["code"] for reason in each["reasons"]])
            for each in problem["candidates"]] == [
        ("Wei", ["linkRestricted"]), ("Noor", ["linkRestricted", "offline"])]
    assert "Wei is not in the session's pool." in problem["detail"]


def test_a_rule_matches_the_variants_of_a_language_only_if_asked(new_desk):
    desk = new_desk("Ana", permissions=ALL)
    rule = {"name": "lang", "value": "zh", "project": desk.id, "language": "de"}
    for match, clicked, language in [
            ({}, "zh-CN", "zh-cn"), ({"match": "language"}, "zh-CN", "de"),
            ({"match": "language"}, "zha", "zha")]:
        link = desk.admin.post(
            "/api/v1/links", {"name": "ad", "project": desk.id, "rules": [rule | match]})
        assert link["rules"] == [rule | match]
        write(desk, user := new_user(), start_text(desk, link["code"], f"?lang={clicked}"), "en")
        assert desk.session_of(user)["spokenLanguage"] == language
    for wrong, field in [
            ({"match": "prefix"}, "match"), ({"match": "language", "value": "z h"}, "value")]:
        problem = desk.admin.attempt(
            "POST", "/api/v1/links", {"name": "ad", "project": desk.id, "rules": [rule | wrong]})
        assert (problem.status, problem.json()["field"]) == (422, f"rules[0].{field}")


def test_an_exported_rule_keeps_its_match(new_cluster, tmp_path):
    desk = Desk(new_cluster(nodes=1), None, ["Ana"])
    rule = {"name": "lang", "value": "zh", "project": desk.id}
    link = desk.admin.post("/api/v1/links", {
        "name": "ad", "project": desk.id, "rules": [rule | {"match": "language"}]})
    path = f"/api/v1/links/{link['id']}"
    (tmp_path / "export.json").write_text(json.dumps(admin_json(desk.cluster, "export")))
    desk.admin.put(path, {"rules": [rule]})
    admin_json(desk.cluster, "import", tmp_path / "export.json")
    assert desk.admin.get(path)["rules"] == link["rules"]
