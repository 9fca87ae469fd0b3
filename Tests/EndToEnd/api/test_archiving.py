"""Archiving, restoring and deleting projects, links and agents."""

import json
import urllib.parse
from datetime import UTC, datetime, timedelta

import pytest
from clicks import BROWSER
from command import admin_json
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import Api, request
from driver.waiting import wait_until
from hook_receiver import Receiver
from intake import Intake

V1 = "/api/v1"
EVERYTHING = ("view", "reply", "transfer", "manage")


@pytest.fixture(scope="module")
def node(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


@pytest.fixture
def desk(node, standin):
    made = Desk(node, standin, ["Ana", "Wei"], permissions=EVERYTHING, links=["ad"])
    yield made
    made.close()


def code(api, method, path, body=None):
    return api.attempt(method, path, body).json()["code"]


def delete(api, path):
    api.post(f"{path}/archive", {"confirm": True})
    assert api.send("DELETE", f"{path}?confirm=true").status == 204


def listed(api, kind, **query):
    return [each["id"] for each in api.get(f"{V1}/{kind}", **query)["items"]]


def click(desk, query=""):
    return request(desk.cluster[1].url, "GET", f"/{desk.links['ad']}{query}", BROWSER)


def second_ago():
    return (datetime.now(UTC) - timedelta(seconds=1)).isoformat()


def acts(api, subject):
    return [line["act"] for line in api.get(f"{V1}/audit")["items"]
            if line["subject"]["id"] == subject]


@pytest.mark.quick
def test_archiving_a_project_completes_its_sessions_and_restoring_resumes(desk, node):
    admin, path = desk.admin, f"{V1}/projects/{desk.id}"
    desk.open_console("Ana")
    wait_until("the new node has begun its routing journal", lambda: admin.attempt(
        "POST", f"{path}/what-if", {"from": second_ago()}).status == 200, every=0.2)
    users = [new_user() for _ in range(70)]
    for user in users:
        desk.write(user, "Hello")
    assert admin.get(path)["openSessions"] == 70
    assert code(desk.browser("Ana"), "POST", f"{path}/archive", {"confirm": True}) == "forbidden"
    assert code(admin, "POST", f"{path}/archive") == "needs_confirmation"
    assert code(admin, "DELETE", f"{path}?confirm=true") == "not_archived"
    assert click(desk).status == 302

    assert admin.post(f"{path}/archive", {"confirm": True})["status"] == "archived"
    wait_until("every session is completed", lambda: admin.get(path)["openSessions"] == 0)
    assert admin.get(f"{V1}/agents/{desk.ids['Ana']}")["openSessions"] == 0
    assert desk.browser("Ana").get(f"{V1}/me/status")["projects"] == []
    assert desk.id not in listed(admin, "projects")
    assert desk.id in listed(admin, "projects", status="archived")
    assert desk.seeded.links[0]["id"] not in listed(admin, "links")
    assert admin.attempt("GET", f"{V1}/projects?status=gone").status == 422
    assert click(desk).status == 410
    session = desk.session_of(users[0])
    assert desk.browser("Ana").history(session["id"])[-1]["kind"] == "completed"
    assert code(desk.browser("Ana"), "POST", f"{V1}/sessions/{session['id']}/reopen",
                {"version": session["version"]}) == "archived"
    assert code(admin, "POST", f"{path}/webhook", {"url": node[1].url}) == "archived"
    assert code(admin, "POST", f"{V1}/projects",
                {"name": "Twin", "botUsername": desk.bot}) == "already_exists"
    wait_until("no webhook is left to remove",
               lambda: not admin.get(f"{path}/webhook")["syncPending"])
    late = new_user()
    kept = telegram.message_update(new_update_id(), late, "Anybody there?")
    refused = desk.post_update(kept)
    assert refused.status == 409 and "Retry-After" not in refused.headers
    assert desk.session_of(late) is None

    assert admin.post(f"{path}/restore")["status"] == "active"
    assert desk.post_update(kept).status == 200
    assert desk.session_of(late)["state"] != "completed"
    assert click(desk).status == 302
    assert {"archivedProject", "restoredProject"} <= set(acts(admin, desk.id))
    index = admin.seen.index

    def replayed():
        report = admin.post(f"{path}/what-if", {"from": session["openedAt"], "changes": {}})
        return int(report["journal"]["index"]) >= index and report

    report = wait_until("the journal has caught up", replayed, every=0.2)
    assert report["record"]["compared"] > 0
    assert report["record"]["different"] == report["changed"] == 0


@pytest.mark.parametrize("intake", ["webhook", "polling"])
def test_telegram_keeps_updates_while_a_project_is_archived(node, standin, intake):
    bot = Intake(node, standin, intake=intake)
    if intake == "webhook":
        bot.register()
    bot.write()
    bot.expect_all()
    bot.admin.post(f"{bot.path}/archive", {"confirm": True})
    bot.wait_synced()
    assert bot.info()["url"] == ""
    bot.write(2)
    assert bot.info()["pending_update_count"] == 2
    bot.admin.post(f"{bot.path}/restore")
    bot.expect_all()
    delete(bot.admin, bot.path)
    assert bot.info()["url"] == ""


def test_a_reply_that_was_queued_is_sent_after_archiving(node, standin):
    bot = Intake(node, standin, intake="polling")
    bot.write()
    bot.expect_all()
    bot.fail("sendMessage", 429, retry_after=1)
    session = bot.desk.session_of(bot.user)["id"]
    bot.desk.browser("Ana").post(f"{V1}/sessions/{session}/reply", {"text": "Goodbye"})
    bot.admin.post(f"{bot.path}/archive", {"confirm": True})
    bot.recover()
    wait_until("the reply arrives", lambda: "Goodbye" in str(standin.chat(bot.desk.bot, bot.user)))


def test_a_deleted_project_loses_its_secrets_and_keeps_its_history(desk, node):
    admin, path, user = desk.admin, f"{V1}/projects/{desk.id}", new_user()
    receiver = Receiver()
    try:
        hook = {"url": receiver.url, "events": ["session.completed"]}
        admin.post(f"{path}/hooks", hook)
        desk.write(user, "Remember me")
        admin.post(f"{path}/archive", {"confirm": True})
        wait_until("the last event arrives", lambda: receiver.events() == ["session.completed"])
    finally:
        receiver.close()
    assert code(admin, "DELETE", path) == "needs_confirmation"
    delete(admin, path)

    project = admin.get(path)
    assert (project["status"], project["hasToken"]) == ("deleted", False)
    assert admin.get(f"{path}/hooks")["items"] == []
    for method, target, body in [
            ("POST", f"{path}/restore", None), ("PUT", path, {"token": desk.token}),
            ("POST", f"{path}/hooks", hook),
            ("POST", f"{V1}/links", {"name": "New", "project": desk.id})]:
        assert code(admin, method, target, body) == "deleted"
    assert admin.put(path, {"clickRetentionDays": 7})["clickRetentionDays"] == 7
    assert desk.post_update(telegram.message_update(1, user, "Hello?")).status == 200

    heir = admin.post(f"{V1}/projects", {"name": "Heir", "botUsername": desk.bot})["id"]
    assert admin_json(node, "project", "show", desk.bot)["id"] == heir != desk.id
    assert click(desk).status == 410
    assert code(admin, "POST", f"{V1}/links",
                {"name": "Ad", "project": heir, "code": desk.links["ad"]}) == "already_exists"

    customer = f"{path}/customers/{user}"
    assert "Remember me" in json.dumps(admin.get(customer))
    assert len(desk.exported()) == 1
    admin.send("DELETE", customer)
    wait_until("the erasure ends", lambda: admin.get(f"{path}/erasures")["items"][0]["finishedAt"])
    assert "Remember me" not in json.dumps(admin.history(desk.exported()[0]["id"]))


def test_a_link_stops_redirecting_and_earlier_clicks_still_attribute(desk, node, standin):
    ana, link = desk.browser("Ana"), desk.seeded.links[0]["id"]
    path, other = f"{V1}/links/{link}", Desk(node, standin, ["Joe"], permissions=EVERYTHING)
    desk.admin.put(path, {"rules": [{"name": "to", "value": "b", "project": other.id}]})
    assert other.bot in click(desk, "?to=b").headers["Location"]
    desk.admin.post(f"{V1}/projects/{other.id}/archive")
    location = click(desk, "?to=b").headers["Location"]
    assert desk.bot in location
    [token] = urllib.parse.parse_qs(urllib.parse.urlsplit(location).query)["start"]

    assert code(other.browser("Joe"), "POST", f"{path}/archive") == "not_found"
    ana.post(f"{path}/archive")
    assert click(desk).status == 410
    assert (listed(ana, "links"), listed(ana, "links", status="archived")) == ([], [link])
    ana.post(f"{path}/restore")
    assert click(desk).status == 302
    delete(ana, path)
    assert click(desk).status == 410
    assert code(ana, "PUT", path, {"name": "Back"}) == "deleted"
    desk.write(user := new_user(), f"/start {token}")
    assert desk.session_of(user)["source"].items() >= {
        "link": link, "name": "ad", "linkStatus": "deleted"}.items()
    [item] = ana.get(f"{V1}/projects/{desk.id}/links/report")["items"]
    assert (item["name"], item["status"]) == ("ad", "deleted")
    assert acts(ana, link)[:3] == ["deletedLink", "archivedLink", "restoredLink"]

    again = {"name": "Again", "code": desk.links["ad"]}
    assert code(desk.admin, "POST", f"{V1}/links", again | {"project": other.id}) == (
        "already_exists")
    assert ana.post(f"{V1}/links", again | {"project": desk.id})["id"] != link
    assert click(desk).status == 302


def test_a_deleted_agent_loses_access_and_keeps_the_name_in_history(desk, node):
    admin, ana, account = desk.admin, desk.ids["Ana"], desk.seeded.agents[0]
    path, project = f"{V1}/agents/{ana}", f"{V1}/projects/{desk.id}"
    admin.post(f"{V1}/tokens", {"name": "CRM", "agent": ana, "scopes": ["read"]})
    admin.post(f"{project}/pools", {"name": "Solo", "only": {"agents": [ana]}})
    admin.put(f"{V1}/links/{desk.seeded.links[0]['id']}", {"prefer": {"agents": [ana]}})
    desk.open_console("Ana")
    desk.write(user := new_user(), "Hello")
    own = f"{V1}/agents/{admin.get(f'{V1}/me')['agent']['id']}"
    assert code(admin, "POST", f"{own}/archive") == "invalid"
    assert code(admin, "DELETE", f"{own}?confirm=true") == "not_archived"
    assert code(desk.browser("Wei"), "POST", f"{path}/archive") == "forbidden"

    archived = admin_json(node, "agent", "archive", account["login"], "--hand-over",
                          desk.ids["Wei"])
    assert (archived["status"], archived["isActive"], archived["presence"]) == (
        "archived", False, "offline")
    assert desk.browser("Ana").attempt("GET", f"{V1}/me").status == 401
    session = desk.session_of(user, name="Wei")
    assert session["owner"]["name"] == "Wei"
    assert ana in listed(admin, "agents")
    admin_json(node, "agent", "delete", account["login"], "--confirm")

    assert ana not in listed(admin, "agents")
    assert [each["agent"]["name"] for each in admin.get(project)["members"]] == ["Wei"]
    assert ana not in [each["agent"]["id"] for each in admin.get(f"{V1}/tokens")["items"]]
    assert {"id": ana, "name": "Ana", "status": "deleted"} in [
        item.get("agent") for item in admin.history(session["id"])]
    for method, target, body in [
            ("POST", f"{path}/restore", None), ("PUT", path, {"isActive": True}),
            ("PUT", f"{project}/members", [{"agent": ana, "permissions": ["reply"]}]),
            ("POST", f"{V1}/tokens", {"name": "CRM", "agent": ana, "scopes": ["read"]})]:
        assert code(admin, method, target, body) == "deleted"
    credentials = {"login": account["login"], "password": account["password"]}
    assert Api(node[1].url).attempt("POST", f"{V1}/sign-in", credentials).status == 401
    heir = admin.post(f"{V1}/agents", credentials | {"name": "Another Ana"})["id"]
    assert Api(node[1].url).sign_in(**credentials)["id"] == heir != ana


def test_export_and_import_carry_what_is_archived(desk, node, new_cluster, tmp_path):
    admin_json(node, "link", "archive", desk.links["ad"])
    admin_json(node, "project", "archive", desk.bot)
    assert desk.id in [p["id"] for p in admin_json(node, "project", "list", "--status", "archived")]
    document = admin_json(node, "export")
    [link] = [each for each in document["links"] if each["code"] == desk.links["ad"]]
    [project] = [each for each in document["projects"] if each["botUsername"] == desk.bot]
    assert link["archived"] and project["archived"]
    file, copy = tmp_path / "export.json", new_cluster(nodes=1)
    file.write_text(json.dumps(document))
    admin_json(copy, "import", file)
    assert admin_json(copy, "export") == document

    link["archived"] = project["archived"] = False
    file.write_text(json.dumps(document))
    admin_json(node, "import", file)
    assert click(desk).status == 302


def test_tombstones_survive_a_restart(desk, node):
    delete(desk.admin, f"{V1}/agents/{desk.ids['Wei']}")
    delete(desk.admin, f"{V1}/links/{desk.seeded.links[0]['id']}")
    delete(desk.admin, f"{V1}/projects/{desk.id}")

    def statuses():
        return [(each["id"], each["status"]) for kind in ("agents", "links", "projects")
                for each in desk.admin.get(f"{V1}/{kind}", status="all")["items"]]

    before = statuses()
    node.stop()
    node.start()
    assert statuses() == before
    assert click(desk).status == 410
