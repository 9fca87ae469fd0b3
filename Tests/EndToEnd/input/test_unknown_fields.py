"""A body with an unknown field changes nothing, and a response can be sent back as it is."""

import re

import pytest
from api_description import description, operation_names
from desk import Desk, new_user
from driver import menus, outcomes

V1 = "/api/v1"
WEEK = [{"day": "mon", "from": "09:00", "to": "17:00"}]


@pytest.fixture(scope="module")
def desk(module_cluster):
    """A project with one of everything that can be changed."""
    cluster = module_cluster(nodes=1, own_telegram=True, changes={"hooks": {"allowPrivate": True}})
    desk = Desk(cluster, cluster.standin, ["Ana"], links=["ad"], project={
        "dedicatedAgents": True, "assignOffline": {"afterSeconds": 0}})
    admin, user, url = desk.admin, new_user(), cluster.standin.url
    desk.project = project = f"{V1}/projects/{desk.id}"
    admin.put(f"{project}/customer-schema", {
        "fields": [{"key": "plan", "type": "choice", "choices": ["Pro"]}],
        "tags": [{"name": "VIP", "prefer": {"agents": [desk.ids["Ana"]]}}]})
    admin.put(f"{project}/outcome-types", {"types": outcomes.TYPES})
    admin.put(f"{project}/desk", {"cannedReplies": [{"name": "Hi", "text": "Hello"}]})
    desk.write(user, "Hello")
    desk.session = f"{V1}/sessions/{desk.session_of(user)['id']}"
    customer = f"{project}/customers/{user}"
    admin.patch(f"{customer}/profile", {
        "fields": {"plan": "Pro"}, "tags": ["VIP"], "dedicatedAgent": desk.ids["Ana"]})
    admin.put(project, {"hours": {"zone": "UTC", "week": WEEK}})

    def made(part, body, under=None):
        return f"{under or f'{project}/{part}'}/{admin.post(f'{project}/{part}', body)['id']}"

    desk.resources = [
        project, f"{V1}/agents/{desk.ids['Ana']}", f"{V1}/links/{desk.seeded.links[0]['id']}",
        f"{V1}/two-factor", f"{customer}/profile", f"{customer}/subscription",
        *(f"{project}/{part}" for part in (
            "members", "desk", "moderation", "customer-schema", "outcome-types", "translation")),
        made("pools", {"name": "vip", "only": {"tags": ["vip"]}}, f"{V1}/pools"),
        made("hooks", {"url": url, "events": ["link.clicked"]}, f"{V1}/hooks"),
        made("segments", {"name": "Best", "filter": {"tags": ["VIP"]}}),
        made("broadcasts", {"name": "Spring", "text": "Hi", "audience": "all"}),
        made("conversion-destinations", {
            "name": "Tracker", "type": "postback", "url": f"{url}/?id={{click_id}}",
            "events": [{"on": "outcome", "outcome": outcomes.TYPES[0]["key"], "name": "sale"}]})]
    return desk


def refusal(desk, method, path, body):
    problem = desk.admin.attempt(method, path, body).json()
    assert (problem.get("status"), problem.get("rule")) == (422, "unknown"), (path, problem)
    return problem


@pytest.mark.quick
def test_a_token_with_misspelt_fields_is_not_created(desk):
    problem = refusal(desk, "POST", f"{V1}/tokens", {
        "name": "CRM", "scopes": ["read"], "agentId": desk.ids["Ana"],
        "expires": "2099-01-01T00:00:00Z"})
    assert (problem["field"], problem["detail"]) == ("agentId", (
        "The field agentId is unknown; did you mean agent? "
        "The field expires is unknown; did you mean expiresAt?"))
    assert desk.admin.get(f"{V1}/tokens")["items"] == []


def test_nested_fields_are_named_by_their_path(desk):
    before = desk.admin.get(desk.project)
    member = {"agent": desk.ids["Ana"], "permissions": [], "inscope": False}
    hours = {"zone": "UTC", "week": [{**WEEK[0], "note": 1}]}
    for part, body, field, advice in [
            ("", {"seats": 9, "mdoe": None}, "mdoe", "did you mean mode?"),
            ("", {**before, "seets": 9}, "seets", "did you mean seats?"),
            ("", {"hours": hours}, "hours.week[0].note", "Use one of: day, from, to."),
            ("", {"ratings": {"enable": True}}, "ratings.enable", "did you mean enabled?"),
            ("", {"status": "archived"}, "status", "cannot be set"),
            ("/members", [member], "[0].inscope", "did you mean inScope?")]:
        problem = refusal(desk, "PUT", desk.project + part, body)
        assert problem["field"] == field and advice in problem["detail"] + problem["hint"]
    many = refusal(desk, "PUT", desk.project, {f"{n}{'é' * 200}": 1 for n in range(150)})
    assert many["detail"].count("is unknown") == 10 and len(many["detail"]) < 1000
    assert desk.admin.get(desk.project) == before


def test_every_response_can_be_sent_back_but_not_with_another_field(desk):
    def settings(path):
        found = desk.admin.get(path)
        volatile = ("etag", "membersETag", "version", "revision", "updatedAt", "onlineSeconds")
        return found if isinstance(found, list) else {
            name: value for name, value in found.items() if name not in volatile}

    for path in desk.resources:
        method = "PATCH" if path.endswith("/profile") else "PUT"
        before, found = settings(path), desk.admin.get(path)
        wrong = [{**found[0], "typo": 1}] if isinstance(found, list) else {**found, "typo": 1}
        assert refusal(desk, method, path, wrong)["detail"].count("The field") == 1
        desk.admin.send(method, path, found)
        assert settings(path) == before, path
    draft = f"{desk.project}/menu/draft"
    saved = desk.admin.put(draft, {"start": "bye", "steps": [menus.end("bye", "Thanks")]})["draft"]
    assert desk.admin.put(draft, saved)["draft"] == saved


def test_an_operation_without_fields_refuses_any(desk):
    checked = 0
    for method, path in map(str.split, operation_names()):
        if method == "GET" or not path.startswith(V1):
            continue
        if "requestBody" in description()["paths"][path][method.lower()]:
            continue
        target = re.sub(r"{\w+}", "999999", path)
        assert refusal(desk, method, target, {"typo": 1})["field"] == "typo"
        checked += 1
    assert checked > 40


def test_a_session_action_refuses_a_misspelt_field(desk):
    problem = refusal(desk, "POST", f"{desk.session}/reply", {"text": "Hi", "replyto": "0"})
    assert "did you mean replyTo?" in problem["detail"]


@pytest.mark.parametrize("kind", ["customers", "spend"])
def test_a_misspelt_preview_imports_nothing(desk, kind):
    path = f"{desk.project}/{kind}/import?preveiw=1"
    assert "did you mean preview?" in refusal(desk, "POST", path, {})["detail"]
