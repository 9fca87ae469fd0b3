"""Logins, bot tokens, field names and import documents as people type them."""

import concurrent.futures
import json
import os
import subprocess

import pytest
from driver.api import Api
from driver.processes import binary

PASSWORD = "a long password"
SECRET = "AAH" + "x" * 32


def signed_in(cluster, node=1):
    api = Api(cluster[node].url)
    api.sign_in("admin", cluster.admin_password)
    return api


def create(api, login):
    return api.attempt(
        "POST", "/api/v1/agents", {"login": login, "name": "N", "password": PASSWORD})


def sign_in(cluster, login, password=PASSWORD):
    body = {"login": login, "password": password}
    return Api(cluster[1].url).attempt("POST", "/api/v1/sign-in", body)


@pytest.fixture(scope="module")
def single(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture(scope="module")
def api(single):
    return signed_in(single)


@pytest.fixture(scope="module")
def cli(single):
    def run(*words, code=0, stdin=""):
        environment = {"ROUNDHOUSE_URL": single[1].url.upper() + "/", "ROUNDHOUSE_LOGIN": "admin",
                       "ROUNDHOUSE_PASSWORD": single.admin_password}
        done = subprocess.run([binary("roundhouse"), *words], env=environment, input=stdin,
                              capture_output=True, text=True, timeout=60, check=False)
        assert done.returncode == code, (words, done.stdout, done.stderr)
        return done.stdout + done.stderr
    return run


@pytest.mark.parametrize(("login", "variants"), [
    ("ann", ["Ann", "ann ", "\u00a0ANN\n", "\uff41nn", "a\u200bnn"]),
    ("José", ["JOSE\u0301", "jose\u0301"]), ("Ирина", ["ирина"]), ("straße", ["STRASSE"]),
])
def test_spellings_of_a_login_are_one_account(single, api, cli, login, variants):
    made = create(api, f" {login} ").json()
    assert made["login"] == login
    for variant in variants:
        assert sign_in(single, variant).json()["agent"]["id"] == made["id"]
        assert create(api, variant).json()["code"] == "already_exists"
        assert json.loads(cli("agent", "show", variant, "--json"))["id"] == made["id"]


@pytest.mark.parametrize("exists", [True, False])
def test_spellings_of_a_login_share_the_sign_in_limit(new_cluster, exists):
    cluster = new_cluster(nodes=1, changes={"limits": {"signInsPerMinute": 3}})
    if exists:
        create(signed_in(cluster), "eve")
    statuses = [sign_in(cluster, login, "wrong").status for login in ("eve", "Eve", "EVE ", "eVe")]
    assert statuses == [401, 401, 401, 429]


def test_nodes_that_race_create_one_of_several_look_alikes(three_nodes):
    admins = [signed_in(three_nodes, node) for node in (1, 2, 3)]
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        for n in range(8):
            answers = pool.map(create, admins, [f"racer{n}", f"Racer{n}", f"RACER{n}"])
            assert sorted(answer.status for answer in answers) == [201, 409, 409]


@pytest.mark.quick
def test_pasted_tokens_and_bot_names(api):
    body = {"name": "P", "botUsername": "pasted_bot", "webhookSecret": " s\n"}
    made = api.post("/api/v1/projects", {**body, "token": f"12345:{SECRET}"})
    path = f"/api/v1/projects/{made['id']}"
    for form in (" {}:{}\r\n", "bot{}:{}", "Bot {} : {}", '"{}:{}"', "\u200e{}:{}",
                 "https://api.telegram.org/bot{}:{}/getMe",
                 "Use this token to access the HTTP API:\n{}:{}\nKeep your token secure"):
        assert api.put(path, {"token": form.format(12345, SECRET)})["hasToken"]
        other = api.attempt("PUT", path, {"token": form.format(777, SECRET)})
        assert other.json()["code"] == "other_bot"
    for token in ("12345:short and more", f"12345:{SECRET} 12345:{SECRET[::-1]}", "bot"):
        assert api.attempt("PUT", path, {"token": token}).status == 422
    for name in (" @pasted_bot ", "t.me/pasted_bot", "HTTPS://T.me/pasted_bot/?start=x",
                 "tg://resolve?domain=pasted_bot&start=1", "https://pasted_bot.t.me/"):
        assert api.put(path, {"botUsername": name})["botUsername"] == "pasted_bot"
    for name in ("t.me/joinchat/abcdef", "example.com/pasted_bot", "t.me/+abcdef"):
        assert api.attempt("PUT", path, {"botUsername": name}).status == 422


def test_the_cli_refuses_what_would_do_nothing(api, cli):
    bob = create(api, "bob").json()
    for line, code, expected in [
        ("agent set bob name=X isactive:=false", 65, "did you mean isActive?"),
        ("agent set bob login=robert", 65, "login cannot be set"),
        ("agent set bob status=archived", 65, "status cannot be set"),
        ("agent set bob openLimit:=null", 64, "would change nothing"),
        ("agent set bob name=X --dry-run", 64, "does not take --dry-run"),
        ("agent set bob password=x", 64, "password reset LOGIN --new-password-file"),
        ("agent list --jsno", 64, "did you mean --json?"), ("agnet", 64, "did you mean agent?"),
        ("agent lsit", 64, "did you mean list?"), ("level rasie", 64, "did you mean raise?"),
    ]:
        assert expected in cli(*line.split(), code=code)
    assert api.get(f"/api/v1/agents/{bob['id']}")["name"] == "N"


def test_setting_members_keeps_their_scope(api, cli):
    agent = create(api, "outsider").json()["id"]
    project = json.loads(cli("project", "create", "Scoped", "scoped_bot", "--json"))["id"]
    path = f"/api/v1/projects/{project}/members"
    api.put(path, [{"agent": agent, "permissions": ["reply"], "inScope": False}])
    cli("project", "members", project, "admin", "Outsider")
    assert [member["inScope"] for member in api.get(path)] == [True, False]


def document(**project):
    return {
        "roundhouse": 1, "agents": [{"login": "Wei ", "name": "Wei"}],
        "projects": [{
            "botUsername": "t.me/import_bot", "name": "Import",
            "members": [{"login": "wei", "permissions": ["reply"]}],
            "pools": [{"name": "vip", "only": {"logins": ["WEI"]}}], **project}],
        "links": [{"code": "imported", "name": "L", "project": "@import_bot", "pool": "vip"}]}


HOOK = {"url": "https://crm.invalid/h", "events": ["link.clicked"]}


@pytest.mark.parametrize(("wrong", "expected"), [
    (document(mode="onlinefirst"), "$.projects[0].mode: Invalid request"),
    (document(seets=3), "did you mean seats?"),
    (document(member=[]), "did you mean members?"),
    (document(members="wei"), "$.projects[0].members: must be an array"),
    (document(members=[{"login": "wie", "permissions": []}]), "did you mean Wei?"),
    (document(members=[{"login": "wei", "permissions": ["fly"]}]), "permissions can contain"),
    (document(desk={"welcom": "Hi"}), "$.projects[0].desk.welcom"),
    (document(desk={"cannedReplies": [{"name": "a", "text": " "}]}), "blank"),
    (document(pools=[]), "has no pool vip"),
    (document(pools=[{"name": f"p{n}", "only": {"tags": ["a"]}} for n in range(49)]),
     "$.projects[0].pools[48]"),
    (document(hooks=[HOOK] * 30), "outgoing webhooks"),
    (document(hooks=[{**HOOK, "url": "http://localhost/h"}]), "[private_address]"),
    ({**document(), "link": []}, "did you mean links?"),
    ({**document(), "agents": [{"login": "wei"}, {"login": "Wei"}]}, "listed twice"),
    ({**document(), "agents": [{"login": "wei", "openLimit": -1}]}, "$.agents[0].openLimit"),
    ({**document(), "links": [{"code": "api", "name": "L", "project": "import_bot"}]}, "reserved"),
])
def test_a_dry_run_refuses_what_an_import_refuses_and_neither_changes_anything(
        cli, wrong, expected):
    before, text = cli("export"), json.dumps(wrong, indent=1)
    refusal = cli("import", "-", "--dry-run", stdin=text, code=os.EX_DATAERR)
    assert expected in refusal and "-: line " in refusal
    assert cli("import", "-", stdin=text, code=os.EX_DATAERR) == refusal
    assert cli("export") == before


def test_an_import_does_what_its_dry_run_reports(cli):
    before, text = cli("export"), json.dumps(document(hooks=[HOOK]))
    text = text.replace("import_bot", "second_bot").replace("imported", "second")
    text = text.replace("Wei", "Kim").replace("wei", "kim").replace("WEI", "KIM")
    planned = cli("import", "-", "--dry-run", stdin=text)
    assert cli("export") == before
    assert cli("import", "-", stdin=text) + "dry run: nothing was changed\n" == planned
    assert all(line.endswith("unchanged") for line in cli("import", "-", stdin=text).splitlines())


def test_only_changes_of_the_configuration_can_be_tried(api):
    me = api.get("/api/v1/me")["agent"]["id"]
    target = f"/api/v1/dry-run?method=POST&path=/api/v1/agents/{me}/offline"
    assert api.attempt("POST", target).status == 422
    assert api.get("/api/v1/me")["agent"]["id"] == me


def test_a_read_only_token_can_try_a_change(api):
    me = api.get("/api/v1/me")["agent"]["id"]
    token = api.post("/api/v1/tokens", {"name": "drift", "agent": me, "scopes": ["read"]})["token"]
    target, reader = f"/api/v1/agents/{me}", Api(api.url)
    request = ({"openLimit": 3}, {"Authorization": f"Bearer {token}"})
    tried = reader.attempt("POST", f"/api/v1/dry-run?method=PUT&path={target}", *request)
    assert tried.status == 204
    assert reader.attempt("PUT", target, *request).status == 403
