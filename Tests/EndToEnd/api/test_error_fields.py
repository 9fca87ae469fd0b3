"""A validation error names the offending field and the kind of check that failed."""

import json
import pathlib
import re

import pytest
from desk import new_user
from driver.api import request
from driver.seeding import ALL_PERMISSIONS

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "Sources"
PROJECT, LINK, SESSION = "projects/{project}", "links/{link}", "sessions/{session}"
MONDAY = {"day": "mon", "from": "09:00", "to": "17:00"}
BOLD = {"type": "bold", "offset": 0, "length": 1}
WORD = {"text": "price", "match": "word", "direction": "out", "action": "confirm"}
MEMBER = {"agent": "1", "permissions": ["reply"]}


@pytest.fixture(scope="module")
def desk(shared_desk):
    return shared_desk("Ana", permissions=ALL_PERMISSIONS, links=["spring"])


@pytest.fixture(scope="module")
def refusal(desk):
    """Sends a request that must get a 422, and returns the problem."""
    user = new_user()
    desk.write(user, "Hello")
    ids = {
        "project": desk.id, "link": desk.seeded.links[0]["id"],
        "session": desk.session_of(user)["id"]}

    def send(method, path, body=None, headers=None):
        caller = desk.browsers["Ana"] if path.startswith(SESSION) else desk.admin
        answer = request(
            desk.admin.url, method, "/api/v1/" + path.format(**ids),
            {"Cookie": caller.cookie, "Content-Type": "application/json", **(headers or {})},
            None if body is None else json.dumps(body).encode())
        assert answer.status == 422, answer.body
        return answer.json()

    return send


@pytest.mark.parametrize(("method", "path", "body", "field", "rule"), [
    ("POST", "projects", {"name": "P"}, "botUsername", "required"),
    ("POST", "agents", {"login": "x", "name": "X"}, "password", "required"),
    ("PUT", PROJECT, [], None, "type"),
    ("PUT", PROJECT, {"name": 5}, "name", "type"),
    ("PUT", PROJECT, {"name": ""}, "name", "length"),
    ("PUT", PROJECT, {"botUsername": "no"}, "botUsername", "format"),
    ("PUT", PROJECT, {"mode": "zone"}, "mode", "choice"),
    ("PUT", PROJECT, {"openLimit": -1}, "openLimit", "range"),
    ("PUT", PROJECT, {"hours": {"zone": "Mars", "week": []}}, "hours.zone", "format"),
    ("PUT", PROJECT, {"hours": {"zone": "UTC", "week": [{}]}}, "hours.week[0].day", "required"),
    ("PUT", PROJECT, {"hours": {"zone": "UTC", "week": [MONDAY, {**MONDAY, "to": "09:00"}]}},
     "hours.week[1]", "order"),
    ("PUT", PROJECT, {"hours": {"zone": "UTC", "week": [], "holidays": [{"date": "x"}]}},
     "hours.holidays[0].date", "format"),
    ("PUT", f"{PROJECT}/members", [MEMBER, {**MEMBER, "tags": ["a", "b c"]}],
     "[1].tags[1]", "format"),
    ("PUT", f"{PROJECT}/members", [MEMBER, MEMBER], None, "unique"),
    ("PUT", f"{PROJECT}/moderation", {"rules": [WORD, {**WORD, "action": "x"}]},
     "rules[1].action", "choice"),
    ("PUT", f"{PROJECT}/desk", {"cannedReplies": [{"name": "a", "text": "b"}] * 2},
     "cannedReplies[1].name", "unique"),
    ("POST", f"{PROJECT}/pools", {"name": "P", "only": {"agents": ["1", "x"]}},
     "only.agents[1]", "format"),
    ("POST", f"{PROJECT}/pools", {"name": "P", "only": {}}, "only", "count"),
    ("POST", f"{PROJECT}/hooks", {"url": "ftp://x", "events": []}, "url", "format"),
    ("POST", f"{PROJECT}/what-if",
     {"from": "2020-01-01T00:00:00Z", "changes": {"members": [{**MEMBER, "agent": "x"}]}},
     "changes.members[0].agent", "format"),
    ("PUT", LINK, {"pool": "999999999"}, "pool", "reference"),
    ("PUT", LINK, {"rules": [{"name": "", "value": "", "project": "1"}]},
     "rules[0].name", "length"),
    ("POST", f"{SESSION}/reply", {"text": "Hi", "entities": [BOLD, {**BOLD, "length": -1}]},
     "entities[1].length", "range"),
    ("POST", f"{SESSION}/tags", {"add": ["nothing"]}, "add", "reference"),
    ("GET", "sessions?limit=0", None, "limit", "range"),
    ("GET", "sessions?list=none", None, "list", "choice"),
])
def test_the_problem_names_the_field_and_the_rule(refusal, method, path, body, field, rule):
    problem = refusal(method, path, body)
    assert (problem["code"], problem.get("field"), problem["rule"]) == ("invalid", field, rule)


@pytest.mark.parametrize(("body", "headers", "field", "rule"), [
    ({"name": "P"}, {"If-Match": "1, 2"}, "If-Match", "format"),
    ({"nmae": "P"}, {}, "nmae", "unknown"),
])
def test_headers_and_unknown_fields_are_named(refusal, body, headers, field, rule):
    problem = refusal("PUT", PROJECT, body, headers)
    assert (problem["field"], problem["rule"]) == (field, rule)


@pytest.mark.parametrize(("action", "code"), [
    ("confirm", "confirm_text"), ("block", "text_blocked")])
def test_a_moderation_refusal_has_the_matching_rule(desk, refusal, action, code):
    rules = desk.admin.put(
        f"/api/v1/projects/{desk.id}/moderation", {"rules": [{**WORD, "action": action}]})
    problem = refusal("POST", f"{SESSION}/reply", {"text": "Our price is 5"})
    assert (problem["code"], problem["rule"]) == (code, "moderation")
    assert problem["moderation"] == {"action": action, "rule": "price", "version": rules["version"]}


def test_no_validation_error_in_the_source_lacks_a_rule_or_hides_its_field():
    # `Routing` and `Replica` have an `invalid` of their own, which `InvalidRefusal` translates.
    paths = [path for path in SOURCES.rglob("*.swift")
             if "APIModels" in path.parts or "import APIModels" in path.read_text()]
    text = r'"(?:\\\((?:[^()]|\([^()]*\))*\)|\\.|[^"\\])*"'
    call = re.compile(rf"(?<!== )\.invalid\(\s*({text}(?:\s*\+\s*{text})*)(,\s*\.\w+)?")
    calls = [found for path in paths for found in call.findall(path.read_text())]
    assert calls
    assert [detail for detail, rule in calls if not rule] == [], "pass a rule"
    assert [detail for detail, _ in calls if re.match(r'"The (field|parameter) ', detail)] == [], (
        "use invalidField or invalidParameter")
