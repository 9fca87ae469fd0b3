"""An import names the data that it would delete, and the line and cause of an error."""

import copy
import json
import os
import subprocess

import pytest
from clicks import BROWSER
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.processes import binary
from driver.waiting import wait_until

SCHEMA = {
    "fields": [{"key": "plan", "type": "choice", "choices": ["Free", "Pro", "Team"]},
               {"key": "seats", "type": "number"}, {"key": "unused", "type": "text"}],
    "tags": [{"name": "VIP"}, {"name": "Late"}]}
PROFILES = [{"tags": ["VIP"], "fields": {"plan": "Pro", "seats": 3}},
            {"tags": ["VIP"], "fields": {"plan": "Pro"}}, {"fields": {"plan": "Free"}}]
MENU = {"start": "ask", "steps": [
    {"id": "ask", "type": "question", "text": "Seats?", "answer": "number", "field": "seats",
     "next": "person"},
    {"id": "person", "type": "handover", "text": "One moment", "tags": ["sales"]}]}


def run_import(cluster, document, *options, code=0, token=None):
    """Returns what the command prints."""
    file = cluster.directory / "import.json"
    file.write_text(json.dumps(document, indent=1))
    proof = {"ROUNDHOUSE_TOKEN": token} if token else {
        "ROUNDHOUSE_LOGIN": "admin", "ROUNDHOUSE_PASSWORD": cluster.admin_password}
    done = subprocess.run(
        [binary("roundhouse"), "import", file, *options], capture_output=True, text=True,
        env={"ROUNDHOUSE_URL": cluster[1].url, **proof}, timeout=90, check=False)
    assert done.returncode == code, done
    return done.stdout + done.stderr


def refusal(cluster, document, *options, **more):
    return run_import(cluster, document, *options, code=os.EX_DATAERR, **more)


def with_customers(cluster):
    """A project whose customers are all evicted."""
    desk = Desk(cluster, None, ["Ana"])
    desk.project = f"/api/v1/projects/{desk.id}"
    desk.admin.put(f"{desk.project}/customer-schema", SCHEMA)
    desk.admin.put(f"{desk.project}/desk", {"tags": ["sales"]})
    desk.profiles = [f"{desk.project}/customers/{new_user()}/profile" for _ in PROFILES]
    for path, profile in zip(desk.profiles, PROFILES, strict=True):
        desk.admin.patch(path, profile)
    cluster.advance_until(
        "the customers are evicted", lambda: "\nroundhouse_sessions_evicted 3\n" in request(
            f"http://{cluster[1].operations}", "GET", "/metrics").body.decode(), within=10)
    desk.document = admin_json(cluster, "export")
    return desk


SETTINGS = {"limits": {"evictionSeconds": 1, "signInsPerMinute": 1000}}


@pytest.fixture(scope="module")
def desk(module_cluster):
    """No test changes it."""
    return with_customers(module_cluster(nodes=1, changes=SETTINGS))


def changed(document, path, value):
    """A copy with another value at a path within the first project."""
    document = copy.deepcopy(document)
    parent = document["projects"][0]
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value
    return document


@pytest.mark.quick
@pytest.mark.parametrize(("path", "value", "expected"), [
    (("fields", 0, "key"), "Plan", "[0].key: replacing the field plan with Plan deletes 3 values"),
    (("fields", 1, "type"), "text", "[1].type: changing the type of the field seats deletes 1 "),
    (("fields", 0, "choices"), ["Free"], "removing the choice Pro of the field plan deletes 2 "),
    (("fields",), [], "fields: removing the field plan deletes 3 values"),
    (("tags",), [{"name": "Late"}], "tags: removing the tag VIP deletes 2 values"),
    (("tags",), [{"name": "VIP", "previousName": "Late"}], "removing the tag VIP deletes 2 values"),
], ids=["key", "type", "choice", "field", "tag", "displaced tag"])
def test_an_import_that_deletes_values_changes_nothing(desk, path, value, expected):
    document = changed(desk.document, ("customerSchema", *path), value)
    document["projects"][0]["name"] = "Renamed"
    document["agents"].append({"login": "new"})
    for options in ((), ("--dry-run",)):
        told = refusal(desk.cluster, document, *options)
        assert expected in told and "--allow-data-loss" in told
    assert admin_json(desk.cluster, "export") == desk.document


def test_a_read_only_token_gets_the_numbers_and_an_agent_does_not(desk):
    token = desk.admin.post("/api/v1/tokens", {"name": "CI", "scopes": ["read"]})["token"]
    document = changed(desk.document, ("customerSchema", "tags"), [])
    told = run_import(desk.cluster, document, "--dry-run", "--allow-data-loss", token=token)
    assert "VIP deletes 2 values" in told and f"customer tag Late of {desk.bot}: removed" in told
    assert desk.browser("Ana").attempt("POST", f"{desk.project}/data-loss", {}).status == 403


def test_only_a_loss_needs_the_option(new_cluster):
    desk = with_customers(new_cluster(nodes=1, changes=SETTINGS))
    plan = {**SCHEMA["fields"][0], "choices": ["Free", "Pro"]}
    schema = {"fields": [plan, SCHEMA["fields"][1]],
              "tags": [{"name": "Fid\u00e8le", "previousName": "VIP"}]}
    run_import(desk.cluster, changed(desk.document, ("customerSchema",), schema))
    # An editor saves the accent decomposed.
    schema["tags"] = [{"name": "Fide\u0300le"}]
    run_import(desk.cluster, changed(desk.document, ("customerSchema",), schema))
    assert desk.admin.get(desk.profiles[0])["tags"] == ["Fid\u00e8le"]
    schema["fields"] = [plan]
    told = run_import(
        desk.cluster, changed(desk.document, ("customerSchema",), schema), "--allow-data-loss")
    assert "seats deletes 1 value" in told
    assert desk.admin.get(desk.profiles[0])["fields"] == {"plan": "Pro"}


def test_expired_sessions_clicks_and_files_are_losses_too(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    node = cluster[1]
    node.shim.set_clock(-3 * 86_400)
    cluster.start()
    desk, user = Desk(cluster, None, ["Ana"], links=["ad"]), new_user()
    project = f"/api/v1/projects/{desk.id}"
    desk.write(user, "Hello")
    session = desk.admin.get(f"{project}/customers/{user}/summary")["session"]
    desk.admin.act(session, "complete")
    request(node.url, "GET", f"/{desk.links['ad']}", BROWSER)
    cluster.settle()
    headers = {"Cookie": desk.admin.cookie, "Origin": node.url, "Content-Type": "application/pdf"}
    file = request(node.url, "POST", f"{project}/files?name=a.pdf", headers, b"%PDF").json()
    desk.admin.put(f"{project}/desk",
                   {"cannedReplies": [{"name": "Prices", "text": "See", "files": [file]}]})
    document = admin_json(cluster, "export")
    assert f"Prices of {desk.bot} loses 1 stored file" in refusal(
        cluster, changed(document, ("desk", "cannedReplies"), []))
    node.shim.set_clock(0)
    wait_until("log time is set", lambda: subprocess.run(
        [binary("roundhouse"), "clock", "sync", "--config", node.path], check=False,
        capture_output=True).returncode == 0)

    for setting, day, noun in [("sessionRetentionSeconds", 86_400, "session"),
                               ("clickRetentionDays", 1, "click")]:
        assert f"{setting}: the shorter retention period deletes 1 {noun} of" in refusal(
            cluster, changed(document, (setting,), 2 * day))
        run_import(cluster, changed(document, (setting,), 4 * day))


@pytest.mark.parametrize(("path", "value", "cause"), [
    (("menu", "published", "steps", 1, "type"), "Handover", "must be one of buttons"),
    (("menu", "published", "steps", 0, "answer"), "Number", "must be one of text"),
    (("menu", "published", "steps", 0, "id"), 0.125, "must be a string"),
    (("customerSchema", "fields", 1, "type"), "Number", "must be one of: text"),
    (("customerSchema", "fields", 2, "key"), "not used", "must start with a letter"),
    (("members", 0, "permissions", 1), "Transfer", "can contain only view"),
    (("members", 0, "inScope"), "yes", "inScope"),
    (("desk", "cannedReplies", 1, "text"), "t" * 4097, "at most 4096 bytes"),
], ids=lambda each: ".".join(map(str, each)) if isinstance(each, tuple) else "")
def test_an_error_names_its_line_and_cause(desk, path, value, cause):
    document = changed(desk.document, ("menu",), {"published": MENU})
    # The import skips the first reply, so the node sees the second in its place.
    document["projects"][0]["desk"]["cannedReplies"] = [
        {"name": "files", "text": ""}, {"name": "hello", "text": "Hello"}]
    document = changed(document, path, value)
    lines = json.dumps(document, indent=1).splitlines()
    [line] = [number for number, text in enumerate(lines, 1) if json.dumps(value) in text]
    told = refusal(desk.cluster, document)
    assert f": line {line}: " in told and cause in told and "unknown" not in told
