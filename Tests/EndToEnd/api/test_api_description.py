"""docs/openapi.yaml against what the node serves: the same paths, and every code of a problem."""

import functools
import pathlib
import re

import pytest
from api_description import METHODS, description, operation_names
from driver.api import request
from driver.processes import get_json

ROOT = pathlib.Path(__file__).resolve().parents[3]
# What only the operations listener says; it is no part of the API.
OTHER_LISTENER = {"OperatorHandlers.swift", "KeyRotationEndpoint.swift", "MemberAddresses.swift"}


def codes_in_sources():
    """Every code that an answer under /api/v1 can have."""
    codes = set()
    for path in (ROOT / "Sources").rglob("*.swift"):
        if path.name not in OTHER_LISTENER:
            text = path.read_text()
            codes |= set(re.findall(r'Problem\((?:[^"()]|\([^()]*\))*"(\w+)", "', text))
    errors = (ROOT / "Sources" / "HTTP" / "HTTPError.swift").read_text()
    return codes | set(re.findall(r': \("(\w+)", "', errors))


def test_the_description_is_a_valid_document_of_openapi_3_1():
    from openapi_spec_validator import validate

    assert description()["openapi"].startswith("3.1.")
    validate(description())


def test_every_route_is_described_and_every_described_path_is_served(cluster):
    served = {route for route in get_json(cluster[1].operations, "/routes") if " /api/" in route}
    described = [
        f"{method.upper()} {path}"
        for path, item in description()["paths"].items() for method in item if method in METHODS]
    assert served and served == {re.sub(r"{[^}]*}", "*", name) for name in described}
    assert operation_names() == described, "the fuzz test would miss an operation"


def defaults_in(part, place, seen):
    """The places of the `default` keywords in a part of the description and in its references."""
    if not isinstance(part, dict | list):
        return
    for key, value in part.items() if isinstance(part, dict) else enumerate(part):
        if key == "default" and not place.endswith("/properties"):
            yield place
        elif key == "$ref" and value not in seen:
            seen.add(value)
            target = functools.reduce(dict.get, value.split("/")[1:], description())
            yield from defaults_in(target, value, seen)
        else:
            yield from defaults_in(value, f"{place}/{key}", seen)


def test_no_request_body_has_a_default():
    """Generated clients send defaults, which overwrite the stored values in a partial update.
    The rule covers all bodies, because creations and updates share schemas."""
    bodies = {
        item[method]["operationId"]: item[method].get("requestBody")
        for item in description()["paths"].values() for method in METHODS if method in item}
    assert list(defaults_in(bodies, "", set())) == [], "state the default in `description`"


def test_every_code_of_a_problem_is_listed():
    listed = description()["components"]["schemas"]["Problem"]["properties"]["code"]["enum"]
    assert listed == sorted(set(listed))
    assert set(listed) == codes_in_sources()


def test_every_rule_of_a_problem_is_listed_and_explained():
    rule = description()["components"]["schemas"]["Problem"]["properties"]["rule"]
    source = (ROOT / "Sources" / "APIModels" / "Problem+Validation.swift").read_text()
    declared = re.findall(r"\w+", " ".join(re.findall(r"^ +case (.*)", source, re.MULTILINE)))
    assert rule["enum"] == sorted(declared)
    assert re.findall(r"^- `(\w+)`: ", rule["description"], re.MULTILINE) == rule["enum"]


def test_the_audit_acts_in_the_source_have_their_released_names():
    listed = description()["components"]["schemas"]["AuditLine"]["properties"]["act"]["enum"]
    source = (ROOT / "Sources" / "RoutingModel" / "Audit" / "AuditLine.swift").read_text()
    acts = source.split("enum Act:")[1].split("\n    }\n")[0]
    assert sorted(re.findall(r"^ +case (\w+) = ", acts, re.MULTILINE)) == sorted(listed)


@pytest.mark.parametrize("method, path, headers, status, code", [
    ("GET", "/api/v1/me", {}, 401, "not_signed_in"),
    ("GET", "/api/v1/nothing", {}, 404, "not_found"),
    ("DELETE", "/api/v1/me", {}, 405, "method_not_allowed"),
    ("GET", "/api/v1/live", {}, 403, "cross_site"),
    ("POST", "/api/v1/sign-in", {"Content-Type": "text/plain"}, 415, "not_json"),
    ("POST", "/api/v1/sign-in", {"Content-Type": "application/json"}, 422, "invalid"),
    ("GET", "/api/v1/me", {"Content-Length": "99999999999"}, 413, "too_large"),
    ("GET", "/api/v1/me", {"Content-Length": "x"}, 400, "malformed"),
    ("GET", "/api/v1/me?" + "x" * 20_000, {}, 414, "target_too_long"),
    ("GET", "/api/v1/me", {"Roundhouse-At-Least": "soon"}, 422, "invalid"),
], ids=lambda value: str(value)[:30])
def test_a_refusal_is_a_problem_with_code_and_hint(cluster, method, path, headers, status, code):
    body = b"x" if "Content-Type" in headers else None
    answer = request(cluster[1].url, method, path, headers, body)
    assert answer.status == status
    assert answer.headers["Content-Type"] == "application/problem+json"
    problem = answer.json()
    assert problem["status"] == status and problem["code"] == code
    assert problem["type"] and problem["title"] and problem["detail"] and problem["hint"]
