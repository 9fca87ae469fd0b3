"""Requests and approvals of Business accounts and client groups, and their checkup."""

import json

import pytest
from command import admin_json
from connected_chats import business_account, client_group, enable_chats, new_person
from desk import Desk


@pytest.fixture(scope="module")
def node(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url)


@pytest.fixture
def desk(node, standin):
    made = Desk(node, standin, ["Ana"])
    yield made
    made.close()


def own_project(api, desk):
    return next(each for each in api.get("/api/v1/me")["projects"] if each["id"] == desk.id)


def refusal(api, method, path, body=None):
    response = api.attempt(method, path, body)
    return response.status, response.json()["code"]


def test_a_manager_approves_changes_declines_and_removes_a_chat(desk):
    group = client_group(desk, approve=False)
    request = desk.admin.get(group.path)
    assert (request["kind"], request["status"], request["title"]) == ("group", "requested", "Acme")
    assert request["addedBy"]["telegramId"] == str(group.creator)
    assert own_project(desk.admin, desk)["chatRequests"] == 1

    approved = desk.admin.post(f"{group.path}/approve")
    assert (approved["status"], approved["addedBy"]) == ("approved", None)
    assert "chatRequests" not in own_project(desk.admin, desk)
    desk.admin.attempt("PATCH", group.path, {"signsReplies": True})
    changed = desk.admin.attempt("PATCH", group.path, {"answeredBy": "both"}).json()
    assert changed == {**approved, "signsReplies": True, "answeredBy": "both"}
    assert refusal(desk.admin, "PATCH", group.path, {"answeredBy": "program"}) == (422, "invalid")
    assert refusal(desk.admin, "DELETE", group.path) == (409, "chat_in_use")

    assert desk.admin.post(f"{group.path}/decline")["status"] == "declined"
    group.write(new_person(desk), "Anybody there?")
    assert group.session() is None
    assert desk.admin.attempt("DELETE", group.path).status == 204
    assert group.listed() is None
    lines = desk.admin.get(f"/api/v1/audit?project={desk.id}")["items"]
    assert [line["act"] for line in lines if line["subject"]["kind"] == "chat"] == [
        "removedChat", "declinedChat", "changedChat", "changedChat", "approvedChat"]


def test_only_the_projects_managers_see_and_decide(desk, node, standin):
    account, ana = business_account(desk, approve=False), desk.browser("Ana")
    assert refusal(ana, "GET", f"/api/v1/projects/{desk.id}/chats")[0] == 403
    assert refusal(ana, "POST", f"{account.path}/approve")[0] == 403
    seen = own_project(ana, desk)
    assert seen["hasChats"] and "chatRequests" not in seen
    other = Desk(node, standin, [])
    path = f"/api/v1/projects/{other.id}/chats/{account.id}/approve"
    assert refusal(desk.admin, "POST", path) == (404, "not_found")


def test_the_list_is_paged_and_filtered(desk):
    ids = [business_account(desk).id, client_group(desk, "Ромашка", approve=False).id,
           client_group(desk, "Initech").id]
    path = f"/api/v1/projects/{desk.id}/chats"

    def listed(query):
        return [each["id"] for each in desk.admin.get(f"{path}?{query}")["items"]]

    first = desk.admin.get(f"{path}?limit=2")
    assert first["counts"] == {"requested": 1, "approved": 2, "declined": 0}
    assert listed("limit=2") + listed(f"limit=2&cursor={first['next']}") == ids[::-1]
    assert desk.admin.get(f"{path}?limit=3")["next"] is None
    assert listed("kind=group&status=approved") == [ids[2]]
    assert listed("q=%D1%80%D0%BE%D0%BC") == [ids[1]]


def test_the_checkup_finds_privacy_mode_until_the_bot_is_an_administrator(desk):
    def check():
        return desk.admin.get(f"/api/v1/projects/{desk.id}/checkup").get("chats")

    assert check() is None
    group = client_group(desk, privacy=True)
    found = check()
    assert (found["verdict"], found["evidence"][0]["code"]) == ("problem", "privacyMode")
    assert found["evidence"][0]["chat"] == {"id": group.id, "name": "Acme"}
    assert "/setprivacy" in found["fix"] and "add it again" in found["fix"]
    group.promote_bot()
    assert check()["verdict"] == "ok"
    enable_chats(desk, business=True)
    assert check()["evidence"][0]["code"] == "businessModeOff"


def test_the_command_line_decides_and_carries_the_setting(desk, node, tmp_path):
    group = client_group(desk, approve=False)

    def chat(verb, *words):
        return admin_json(node, "chat", verb, desk.id, *words)

    assert chat("approve", "Acme", "signsReplies:=true")["signsReplies"]
    chat("set", group.id, "anonymousAdministrators=staff")
    assert chat("show", group.id)["anonymousAdministrators"] == "staff"
    assert chat("decline", group.id)["status"] == "declined"
    assert [each["id"] for each in chat("list")] == [group.id]
    chat("remove", group.id)
    assert group.listed() is None

    (tmp_path / "export.json").write_text(json.dumps(admin_json(node, "export")))
    enable_chats(desk, business=True, groups=False)
    admin_json(node, "import", tmp_path / "export.json")
    settings = desk.admin.get(f"/api/v1/projects/{desk.id}?fresh=1")
    assert settings["chats"] == {"business": False, "groups": True}


def test_a_managers_console_learns_of_a_request(desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}/members",
                   [{"agent": desk.ids["Ana"], "permissions": ["reply", "manage"]}])
    enable_chats(desk)
    feed = desk.open_console("Ana")
    client_group(desk, approve=False, enable=False)
    told = feed.wait_for(
        "the console is told", lambda event: "chatRequests" in event.get("project", {}))
    assert (told["type"], told["project"]["chatRequests"]) == ("project", 1)
