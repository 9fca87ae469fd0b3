"""Conversations with a project's bot and their handover to agents, through the REST API."""

import json

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.waiting import wait_until
from held_levels import outcome

PROGRAM = {"enabled": True, "handoverCommands": ["/agent"]}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture
def desk(node):
    desk = Desk(node, None, ["Ana", "Wei"], project={"botProgram": PROGRAM})
    yield desk
    desk.close()


def with_bot(desk, api=None, **query):
    return (api or desk.admin).get(
        "/api/v1/sessions", state="bot", project=desk.id, fresh=1, **query)["items"]


def counts(desk):
    items = desk.admin.get("/api/v1/session-counts", fresh=1)["items"]
    return next(each for each in items if each["project"] == desk.id)


def act(api, session, verb):
    return api.act(session, verb)


@pytest.mark.parametrize(("change", "field"), [
    ({"handoverCommands": ["/ok", "agent"]}, "handoverCommands[1]"),
    ({"handoverCommands": ["/a"] * 21}, "handoverCommands"),
    ({"idleSeconds": 0}, "idleSeconds"), ({"unreachableSeconds": 86_401}, "unreachableSeconds"),
    ({"duringHandover": "drop"}, "duringHandover"), ({"enabled": "yes"}, "enabled")])
def test_a_bad_setting_is_named(node, change, field):
    desk = Desk(node, None, [])
    refusal = desk.admin.attempt("PUT", f"/api/v1/projects/{desk.id}", {"botProgram": change})
    assert (refusal.status, refusal.json()["field"]) == (422, f"botProgram.{field}")


def test_the_setting_is_merged_audited_exported_and_imported(node, desk, tmp_path):
    path = f"/api/v1/projects/{desk.id}"
    wanted = {**PROGRAM, "unreachableSeconds": 120, "duringHandover": "refuse", "idleSeconds": 3600}
    changed = desk.admin.put(path, {"botProgram": {"duringHandover": "refuse"}})
    assert changed["botProgram"] == wanted
    [entry] = desk.admin.get("/api/v1/audit", limit=1)["items"]
    assert [change["field"] for change in entry["changes"]] == ["duringHandover"]
    (tmp_path / "export.json").write_text(json.dumps(admin_json(node, "export")))
    desk.admin.put(path, {"botProgram": {"enabled": False, "handoverCommands": []}})
    admin_json(node, "import", tmp_path / "export.json")
    assert desk.admin.get(path)["botProgram"] == wanted


@pytest.mark.quick
def test_a_conversation_is_listed_apart_until_the_customer_asks_for_a_person(desk):
    desk.open_console("Ana")
    ana, user = desk.browser("Ana"), new_user()
    desk.write(user, "Two pizzas")
    [session] = with_bot(desk, ana)
    assert (session["state"], session["botOnly"], session["canClaim"]) == ("bot", True, True)
    assert desk.all_sessions() == [] and (counts(desk)["all"], counts(desk)["bot"]) == (0, 1)
    desk.cluster.settle()
    for status, found in (({}, 0), ({"status": "bot"}, 1)):
        assert len(ana.get("/api/v1/search", project=desk.id, **status)["items"]) == found
    for query in ("state=assigned", "state=bot&list=waiting"):
        assert outcome(ana, "GET", f"/sessions?{query}") == "invalid"

    desk.write(user, f"/Agent@{desk.bot} they are cold")
    assert with_bot(desk) == [] and "bot" not in counts(desk)
    mine = ana.get(f"/api/v1/sessions/{session['id']}")
    assert (mine["owner"]["name"], mine["decision"]["cause"]) == ("Ana", "handover")
    first, _, handover = ana.history(session["id"])
    assert (first["opening"], handover["handover"]) == ("bot", {"cause": "command"})


def test_an_agent_takes_a_conversation_and_returns_it(node, desk):
    ana, wei = desk.browser("Ana"), desk.browser("Wei")
    desk.write(new_user(), "Hello")
    [session] = with_bot(desk)
    taken = act(ana, session, "claim")
    returned = act(ana, taken, "return-to-bot")
    assert (returned["state"], returned["owner"], "botOnly" in returned) == ("bot", None, False)
    stale = {"version": taken["version"]}
    path = f"/sessions/{session['id']}"
    assert outcome(ana, "POST", f"{path}/complete", stale) == "version_conflict"
    assert outcome(wei, "POST", f"{path}/complete", {"version": returned["version"]}) == "forbidden"
    wei.post(f"/api/v1{path}/reply", {"text": "I will take this"})
    admin_json(node, "session", "return-to-bot", session["id"])
    assert [each["kind"] for each in desk.admin.history(session["id"])] == [
        "message", "handover", "claimed", "returnedToBot", "handover", "claimed", "message",
        "returnedToBot"]


def test_only_consoles_that_ask_get_the_bots_sessions(desk):
    plain, asking = desk.open_console("Ana"), desk.open_console("Wei", visible=False)
    asking.socket.send_json({"type": "watch", "sessions": [], "all": False, "bot": True})
    asking.wait_for("watching", lambda event: event["type"] == "watching")

    def state(wanted):
        return lambda event: event["type"] == "session" and event["session"]["state"] == wanted

    user = new_user()
    desk.write(user, "Hello")
    asking.wait_for("the bot's session", state("bot"))
    desk.write(user, "/agent")
    session = plain.wait_for("the handover", state("assigned"))["session"]
    asking.wait_for("its departure", lambda event: event["type"] == "gone")
    act(desk.browser("Ana"), session, "return-to-bot")
    plain.wait_for("its departure", lambda event: event["type"] == "gone")
    assert not any(map(state("bot"), plain.events))
    assert "Hello" not in [event["item"].get("text") for event in plain.events if "item" in event]


def test_an_idle_conversation_ends_and_can_be_erased(desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"botProgram": {"idleSeconds": 1}})
    user = new_user()
    desk.write(user, "My address")
    [session] = desk.cluster.advance_until("it is idle", lambda: with_bot(desk, list="completed"))
    assert desk.admin.history(session["id"])[-1]["kind"] == "botEnded"
    assert counts(desk)["completed"] == 0
    assert with_bot(desk, desk.browser("Ana"), list="completed") == []
    desk.admin.attempt("DELETE", f"/api/v1/projects/{desk.id}/customers/{user}")
    desk.cluster.advance_until(
        "it is erased", lambda: "address" not in str(desk.admin.history(session["id"])))


def test_switching_the_program_off_hands_its_conversations_over(desk):
    ana = desk.browser("Ana")
    desk.write(new_user(), "Hello")
    assert ana.get("/api/v1/me")["projects"][0]["hasBot"] is True
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"botProgram": {"enabled": False}})
    [session] = wait_until("it waits", lambda: ana.sessions("waiting"))
    assert ana.history(session["id"])[-1]["handover"] == {"cause": "disabled"}
    assert "hasBot" not in ana.get("/api/v1/me")["projects"][0]
