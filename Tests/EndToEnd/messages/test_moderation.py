"""What a project does not want said: by customers, and to them."""

import pytest
from desk import new_user

RULES = [
    {"text": "casino", "match": "word", "direction": "in", "action": "flag"},
    {"text": "t.me/*bot", "match": "pattern", "direction": "both", "action": "block"},
    {"text": "price", "match": "word", "direction": "out", "action": "confirm"},
]


@pytest.fixture
def desk(new_desk):
    """A desk whose project has rules."""
    return with_rules(new_desk("Ana"))


@pytest.fixture
def desk_on_three(new_desk, three_nodes):
    return with_rules(new_desk("Ana", on=three_nodes))


def with_rules(desk):
    desk.version = set_rules(desk, RULES)
    return desk


def set_rules(desk, rules):
    """Replaces the rules at every node; gives their version."""
    told = desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": rules})
    assert told["rules"] == rules and int(told["version"]) > 0
    for node in desk.cluster.nodes:
        assert desk.admin.at(node.url).get(f"/api/v1/projects/{desk.id}/moderation") == told
    return told["version"]


def marks(desk, session, node=1):
    """What rules said in a session, in order."""
    return [(i["moderation"]["action"], i["moderation"]["rule"], i.get("agent", {}).get("name"))
            for i in desk.browser("Ana", node).history(session["id"])
            if i["kind"] == "moderated"]


def texts(desk, session, who, node=1):
    return [i["text"] for i in desk.browser("Ana", node).history(session["id"])
            if i["kind"] == "message" and i["from"] == who]


@pytest.mark.quick("Moderation")
def test_customers_texts_are_flagged_or_blocked_at_every_node(desk_on_three):
    desk, user = desk_on_three, new_user()
    desk.write(user, "see T.me/evil_BOT", node=2)
    assert desk.session_of(user) is None
    desk.write(user, "A Casino for you", node=3)
    desk.write(user, "or t.me/good_bot", node=1)
    session = desk.session_of(user)
    assert texts(desk, session, "customer") == ["A Casino for you"]
    assert marks(desk, session) == [
        ("flag", "casino", None), ("block", "t.me/*bot", None)]
    assert session["unread"] == 1
    history = desk.browser("Ana").history(session["id"])
    assert {i["moderation"]["version"] for i in history if "moderation" in i} == {desk.version}


@pytest.mark.quick
def test_an_agents_text_is_confirmed_or_not_sent(desk):
    user = new_user()
    desk.write(user, "Hello")
    session = desk.session_of(user)
    api = desk.browser("Ana", 2)
    path = f"/api/v1/sessions/{session['id']}/reply"
    asked = api.attempt("POST", path, {"text": "The price is 5"})
    assert asked.status == 422 and asked.json()["code"] == "confirm_text"
    assert "price" in asked.json()["detail"]
    blocked = api.attempt("POST", path, {"text": "t.me/mybot", "confirm": True})
    assert blocked.status == 422 and blocked.json()["code"] == "text_blocked"
    assert texts(desk, session, "agent", 2) == []
    api.post(path, {"text": "The price is 5", "confirm": True})
    api.post(path, {"text": "Anything else?"})
    assert texts(desk, session, "agent", 2) == ["The price is 5", "Anything else?"]
    assert marks(desk, session, 2) == [
        ("block", "t.me/*bot", "Ana"), ("confirm", "price", "Ana")]


def test_rules_apply_to_the_end_of_a_long_reply(desk):
    user = new_user()
    desk.write(user, "Hello")
    path = f"/api/v1/sessions/{desk.session_of(user)['id']}/reply"
    api, filler = desk.browser("Ana"), "word " * 6000
    for ending, code in [("price", "confirm_text"), ("t.me/mybot", "text_blocked")]:
        assert api.attempt("POST", path, {"text": filler + ending}).json()["code"] == code
    assert api.attempt("POST", path, {"text": filler + "price", "confirm": True}).status == 201


def test_a_text_that_is_repeated_under_its_key_is_answered_as_it_was_whatever_rules_say(
        desk_on_three):
    desk, user = desk_on_three, new_user()
    desk.write(user, "Hello")
    session = desk.session_of(user)

    def send(text, node):
        return desk.browser("Ana", node).attempt(
            "POST", f"/api/v1/sessions/{session['id']}/reply", {"text": text},
            {"Idempotency-Key": f"{text} {user}"})

    sent = {text: send(text, 1) for text in ("A bargain", "A deal")}
    assert {each.status for each in sent.values()} == {201}
    assert send("t.me/mybot", 1).json()["code"] == "text_blocked"
    set_rules(desk, [
        {"text": "bargain", "match": "word", "direction": "out", "action": "block"},
        {"text": "deal", "match": "word", "direction": "out", "action": "confirm"}])
    for node, (text, first) in enumerate(sent.items(), 2):
        again = send(text, node)
        assert (again.status, again.json()) == (201, first.json())
    assert send("t.me/mybot", 2).json()["code"] == "text_blocked"
    assert texts(desk, session, "agent") == ["A bargain", "A deal"]
    assert send("Another deal", 3).json()["code"] == "confirm_text"


@pytest.mark.parametrize("rule, said", [
    ({"text": "*", "match": "pattern", "direction": "in", "action": "flag"},
     "almost every message"),
    ({"text": "x", "match": "regex", "direction": "in", "action": "flag"}, "rules.match"),
    ({"text": "x", "match": "word", "direction": "up", "action": "flag"}, "rules.direction"),
    ({"text": "x", "match": "word", "direction": "in", "action": "kill"}, "rules.action"),
    ({"text": "x" * 65, "match": "word", "direction": "in", "action": "flag"}, "1 to 64 bytes"),
    ({"text": "", "match": "word", "direction": "in", "action": "flag"}, "1 to 64 bytes"),
])
def test_a_rule_that_can_not_be_is_named(desk, rule, said):
    refused = desk.admin.attempt(
        "PUT", f"/api/v1/projects/{desk.id}/moderation", {"rules": [rule]})
    assert refused.status == 422 and said in refused.json()["detail"]
    kept = desk.admin.get(f"/api/v1/projects/{desk.id}/moderation")
    assert kept["rules"] == RULES


def test_there_are_200_rules_at_most_and_managers_alone_write_them(desk):
    path = f"/api/v1/projects/{desk.id}/moderation"
    rule = {"text": "x", "match": "word", "direction": "in", "action": "flag"}
    assert desk.admin.attempt("PUT", path, {"rules": [rule] * 201}).status == 422
    assert len(desk.admin.put(path, {"rules": [rule] * 200})["rules"]) == 200
    assert desk.browser("Ana").attempt("GET", path).status == 403
    assert desk.browser("Ana").attempt("PUT", path, {"rules": []}).status == 403
