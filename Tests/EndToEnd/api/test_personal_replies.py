"""An agent's own canned replies."""

import pytest
from desk import Desk, new_user
from driver.api import Api
from node_control import follower, lose_leader

PATH = "/api/v1/me/canned-replies"


def names(api, path=PATH):
    return [each["name"] for each in api.get(path, fresh=1)["items"]]


def test_only_their_owner_gets_them_with_the_placeholders_filled(new_desk):
    desk = new_desk("Ana", "Wei")
    ana, wei = desk.browser("Ana"), desk.browser("Wei")
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk",
                   {"cannedReplies": [{"name": "Hi", "text": "From the team"}]})
    made = ana.post(PATH, {"name": " Hi ", "text": "I am {agent}"})
    assert made["name"] == "Hi" and names(wei) == []
    desk.write(user := new_user(), "Hello")
    offered = f"/api/v1/sessions/{desk.session_of(user)['id']}/canned"
    assert ana.get(offered)["items"] == [
        {"name": "Hi", "text": "I am Ana", "isPersonal": True},
        {"name": "Hi", "text": "From the team"}]
    assert names(wei, offered) == ["Hi"]

    one = f"{PATH}/{made['id']}"
    assert wei.attempt("PUT", one, {"name": "Mine", "text": "Now"}).status == 404
    wei.send("DELETE", one)
    assert ana.put(one, {"name": "Bye", "text": "Goodbye"})["id"] == made["id"]
    assert names(ana) == ["Bye"]
    ana.send("DELETE", one)
    assert names(ana) == []


def test_an_api_token_has_none(new_desk):
    desk = new_desk("Ana")
    made = desk.admin.post("/api/v1/tokens", {"name": "crm", "scopes": ["read", "sessions"]})
    program, bearer = Api(desk.cluster[1].url), {"Authorization": f"Bearer {made['token']}"}
    assert program.attempt("GET", PATH, None, bearer).status == 403
    assert program.attempt("POST", PATH, {"name": "Hi", "text": "Hello"}, bearer).status == 403


@pytest.mark.parametrize(("body", "field", "rule"), [
    ({"name": "Hi"}, "name", "unique"), ({"name": " "}, "name", "length"),
    ({"name": "字" * 22}, "name", "length"), ({"text": " \n"}, "text", "length"),
    ({"text": "\u200b"}, "text", "length"), ({"text": "t" * 4097}, "text", "length")])
def test_bad_input_names_its_field(new_desk, body, field, rule):
    ana = new_desk("Ana").browser("Ana")
    ana.post(PATH, {"name": "Hi", "text": "Hello"})
    problem = ana.attempt("POST", PATH, {"name": "Bye", "text": "Goodbye", **body}).json()
    assert (problem["field"], problem["rule"]) == (field, rule)
    assert names(ana) == ["Hi"]


def test_a_full_list_survives_the_leader(new_cluster):
    cluster = new_cluster(nodes=3, own_telegram=True)
    desk = Desk(cluster, cluster.standin, ["Ana"])
    ana = desk.browser("Ana", follower(cluster).number)
    wanted = [f"{number}" for number in range(ana.get("/api/v1/me")["maxCannedReplies"])]
    for name in wanted:
        ana.post(PATH, {"name": name, "text": "Hello"})
    lose_leader(cluster)
    assert names(ana) == wanted
    assert ana.attempt("POST", PATH, {"name": "More", "text": "Hello"}).json()["rule"] == "limit"
