"""Customer profiles: the schema, editing, placeholders, routing, events and failover."""

import json

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from hook_receiver import Receiver

FIELDS = [
    {"key": "city", "type": "text"}, {"key": "seats", "type": "number"},
    {"key": "since", "type": "date"}, {"key": "plan", "type": "choice", "choices": ["Free", "Pro"]},
    {"key": "trial", "type": "boolean"}, {"key": "crm", "type": "link"}]
VALUES = {"city": '<b>"Zürich"</b>', "seats": 12.5, "since": "2024-02-29", "plan": "Pro",
          "trial": False, "crm": "https://crm.example/7"}


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=3, telegram=standin.url, changes={
        "hooks": {"allowPrivate": True}, "limits": {"evictionSeconds": 1}})


@pytest.fixture(scope="module")
def desk(cluster, standin):
    """Ana and Wei see only their own sessions. VIPs go to Wei, and partners prefer Ana."""
    desk = Desk(cluster, standin, ["Ana", "Wei"], project={"reopenSeconds": 0},
                limits={"openLimit": 0, "newPerMinute": 0})
    desk.project = f"/api/v1/projects/{desk.id}"
    desk.schema = f"{desk.project}/customer-schema"
    pool = desk.admin.post(
        f"{desk.project}/pools", {"name": "Key accounts", "only": {"agents": [desk.ids["Wei"]]}})
    desk.admin.put(desk.schema, {"fields": FIELDS, "tags": [
        {"name": "VIP", "pool": pool["id"]},
        {"name": "Partner", "prefer": {"agents": [desk.ids["Ana"]]}}]})
    desk.open_consoles()
    yield desk
    desk.close()


def path(desk, user):
    return f"{desk.project}/customers/{user}/profile"


def writes(desk, user, node=1):
    """Returns the session that the customer's message went to."""
    desk.write(user, "Hello", node)
    admin = desk.admin.at(desk.cluster[node].url)
    return admin.get(f"{desk.project}/customers/{user}/summary", fresh=1)["session"]


@pytest.mark.quick("Profiles")
def test_values_of_every_type_are_set_and_cleared_one_by_one(desk):
    profile = path(desk, new_user())
    assert desk.admin.get(profile)["revision"] is None
    first = desk.admin.patch(profile, {"tags": ["Partner"], "fields": VALUES})
    assert (first["tags"], first["fields"]) == (["Partner"], VALUES)
    assert desk.admin.patch(profile, {"fields": VALUES}) == first
    second = desk.admin.patch(
        profile, {"addTags": ["VIP"], "fields": {"city": None, "crm": " ", "seats": "007"}})
    assert second["tags"] == ["VIP", "Partner"] and second["revision"] != first["revision"]
    assert second["fields"] == {"seats": 7, "since": "2024-02-29", "plan": "Pro", "trial": False}
    assert desk.admin.patch(profile, {"fields": {"seats": 0.00001}})["fields"]["seats"] == 0.00001


def test_bad_input_names_its_field_and_changes_nothing(desk):
    profile = path(desk, new_user())
    before = desk.admin.get(desk.schema), desk.admin.patch(profile, {"fields": {"city": "Oslo"}})
    values = [("seats", "many"), ("seats", 1e300), ("since", "2023-02-29"), ("plan", "pro"),
              ("trial", "yes"), ("crm", "javascript:alert(1)"), ("city", 5), ("city", ["a"]),
              ("city", "x" * 1025), ("town", "Oslo")]
    cases = [("PATCH", profile, {"addTags": ["VIP"], "fields": {key: value}}, f"fields.{key}")
             for key, value in values]
    cases += [
        ("PATCH", profile, {"addTags": ["VIP", "vip"]}, "addTags[1]"),
        ("PATCH", profile, {"tags": [], "removeTags": []}, "tags"),
        ("PUT", desk.schema, {"fields": [{"key": "a b", "type": "text"}]}, "fields[0].key"),
        ("PUT", desk.schema, {"fields": [FIELDS[0]] * 2}, "fields[1].key"),
        ("PUT", desk.schema, {"fields": [{"key": "a", "type": "choice"}]}, "fields[0].choices"),
        ("PUT", desk.schema, {"tags": [{"name": " "}]}, "tags[0].name"),
        ("PUT", desk.schema, {"tags": [{"name": "a", "pool": "1"}]}, "tags[0].pool")]
    for method, target, body, field in cases:
        answer = desk.admin.attempt(method, target, body)
        assert (answer.status, answer.json().get("field")) == (422, field), body
    assert desk.admin.attempt("PUT", desk.schema, {"tags": []}, {"If-Match": '"1"'}).status == 412
    assert (desk.admin.get(desk.schema), desk.admin.get(profile)) == before


@pytest.mark.quick
def test_a_tag_routes_and_only_its_agent_and_scoped_tokens_edit_the_profile(desk):
    user = new_user()
    desk.admin.put(f"{desk.project}/desk", {
        "cannedReplies": [{"name": "plan", "text": "{customer.plan}, {customer.city}"}]})
    desk.admin.patch(path(desk, user), {"tags": ["VIP"], "fields": {"plan": "Pro"}})
    session = writes(desk, user)
    assert session["owner"]["name"] == "Wei"
    ana, wei, edit = desk.browser("Ana"), desk.browser("Wei"), {"fields": {"city": "Oslo"}}
    assert wei.history(session["id"])[0]["decision"]["customerTag"] == "VIP"
    assert wei.get(f"/api/v1/sessions/{session['id']}/customer")["earlier"] == []
    revision = wei.patch(path(desk, user), edit)["revision"]
    assert wei.get(f"/api/v1/sessions/{session['id']}")["profileRevision"] == revision
    assert wei.get(f"/api/v1/sessions/{session['id']}/canned")["items"][0]["text"] == "Pro, Oslo"
    assert ana.attempt("GET", path(desk, user)).status == 404
    assert ana.attempt("PATCH", path(desk, user), edit).status == 404
    assert ana.attempt("PATCH", path(desk, new_user()), edit).status == 404
    assert ana.attempt("PUT", desk.schema, {}).status == 403
    for scope, status in [("read", 403), ("sessions", 200), ("manage", 200)]:
        token = desk.admin.post("/api/v1/tokens", {"name": scope, "scopes": [scope]})["token"]
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        answer = request(ana.url, "PATCH", path(desk, user), headers, json.dumps(edit).encode())
        assert answer.status == status, scope


def test_a_bot_program_sets_a_profile_and_webhooks_hear_of_it(desk):
    user, plain, full = new_user(), Receiver(), Receiver()
    hooks = [desk.admin.post(f"{desk.project}/hooks", {
        "url": receiver.url, "events": ["customer.updated"], "includeContent": receiver is full})
        for receiver in (plain, full)]
    desk.admin.put(desk.project, {"botProgram": {"enabled": True}})
    try:
        bot = BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)
        assert bot.call("setCustomerProfile", chat_id=user, add_tags=["VIP"], fields={"seats": 3})
        refused = bot.attempt("setCustomerProfile", chat_id=user, fields={"seats": "x"})
        assert refused.status == 400 and "fields.seats" in refused.json()["description"]
        wait_until("the events arrive", lambda: plain.taken() and full.taken())
    finally:
        desk.admin.put(desk.project, {"botProgram": {"enabled": False}})
        for hook, receiver in zip(hooks, (plain, full), strict=True):
            desk.admin.attempt("DELETE", f"/api/v1/hooks/{hook['id']}")
            receiver.close()
    data = plain.taken()[0].document["data"]
    assert data["session"]["customer"] == str(user) and "fields" not in data
    assert (data["tags"]["added"], data["changedFields"]) == (["VIP"], ["seats"])
    assert full.taken()[0].document["data"]["fields"] == {"seats": 3}


def test_export_and_import_carry_the_schema(desk, tmp_path):
    document = admin_json(desk.cluster, "export")
    [project] = document["projects"]
    assert project["customerSchema"]["tags"][0]["pool"] == "Key accounts"
    project["botUsername"] = "copy_bot"
    project["pools"][0]["name"] = project["customerSchema"]["tags"][0]["pool"] = "Copied"
    file = tmp_path / "configuration.json"
    file.write_text(json.dumps(document))
    assert admin_json(desk.cluster, "import", file, "--dry-run")["dryRun"]
    admin_json(desk.cluster, "import", file)
    assert admin_json(desk.cluster, "export")["projects"][1] == project


def test_an_evicted_profile_and_the_previous_agent_survive_the_leader(desk):
    cluster, user = desk.cluster, new_user()
    desk.admin.put(desk.project, {"preferPreviousAgent": True})
    first = writes(desk, user)
    desk.admin.patch(path(desk, user), {"fields": VALUES})
    desk.admin.act(first, "complete")
    holder = new_user()
    desk.admin.patch(path(desk, holder), {"tags": ["VIP"]})
    completed = {s["id"] for s in desk.admin.sessions("completed", project=desk.id)}
    assert completed == {first["id"]}, "a profile alone is no session of the inbox"

    def evicted():
        metrics = request(f"http://{cluster[1].operations}", "GET", "/metrics").body.decode()
        return int(metrics.split("\nroundhouse_sessions_evicted ")[1].split()[0])

    def all_evicted():
        sessions = desk.admin.sessions("completed", project=desk.id, state="bot")
        return evicted() == len(sessions) + 1

    cluster.advance_until("the sessions are evicted", all_evicted, within=10)
    desk.close()
    leader = cluster.wait_leader()
    leader.kill()
    cluster.advance_until("a leader", cluster.leader)
    node = next(number for number in (1, 2, 3) if cluster[number] is not leader)
    admin = desk.admin.at(cluster[node].url)
    assert admin.get(path(desk, user))["fields"] == VALUES
    assert admin.patch(path(desk, holder), {"addTags": ["Partner"]})["tags"] == ["VIP", "Partner"]
    desk.open_console(first["owner"]["name"], node)
    second = writes(desk, user, node)
    assert second["id"] != first["id"] and second["owner"] == first["owner"]
    assert admin.history(second["id"])[0]["decision"]["method"] == "previousAgent"
    assert admin.get(f"{desk.project}/customers/{user}")["profile"]["fields"] == VALUES
    cluster.start()
