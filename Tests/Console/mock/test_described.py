"""The check that holds console and mock to docs/openapi.yaml finds what is not described."""

import json

import pytest
from described import Exchange, description

JSON = {"Content-Type": "application/json"}
ANA = {"id": "5", "name": "Ana"}
SIGN_IN = {"login": "ana", "password": "ana-password"}


def exchange(method, target, body=None, status=200, answer=None, headers=None, sent=JSON):
    """A request and its answer, both in JSON."""
    return Exchange(
        method, target, {**JSON, **(headers or {})}, b"" if body is None else
        json.dumps(body).encode(), status, sent, b"" if answer is None else
        json.dumps(answer).encode())


def complaints(*parts, **more):
    return description().complaints(exchange(*parts, **more))


def sign_in(body=None, **more):
    """What is wrong with a sign-in that is like the one that is described but for this."""
    return complaints("POST", "/api/v1/sign-in", body or SIGN_IN,
                      **{"answer": {"agent": ANA}, **more})


def problem(status, code):
    return {"status": status, "sent": {"Content-Type": "application/problem+json"}, "answer": {
        "type": "about:blank", "title": "No", "status": status, "code": code, "detail": "No.",
        "hint": "Stop."}}


def test_what_is_described_passes():
    assert sign_in() == []
    assert sign_in(**problem(401, "wrong_password")) == []
    assert complaints("POST", "/api/v1/sign-out", {}, status=204) == []
    assert complaints("GET", "/api/v1/notes?limit=5&cursor=9", answer={
        "index": "9", "items": [], "next": None}) == []


@pytest.mark.parametrize("method, target", [
    ("GET", "/api/v1/nothing"), ("GET", "/api/v1/links/5/report/more"), ("PATCH", "/api/v1/me")])
def test_an_unknown_path_or_method_is_found(method, target):
    assert complaints(method, target) == [f"{method} {target} is not described"]


def test_the_more_literal_path_counts():
    picture = {"Content-Type": "image/svg+xml"}
    assert complaints("GET", "/api/v1/links/5/qr.svg", sent=picture) == []
    template, _ = description().template("/api/v1/projects/5/links/report")
    assert template == "/api/v1/projects/{id}/links/report"


@pytest.mark.parametrize("target, told", [
    ("/api/v1/notes?page=2", "the query parameter page is not described"),
    ("/api/v1/notes?limit=0", "the query parameter limit: 0 is less than the minimum of 1"),
    ("/api/v1/notes?limit=all", 'the query parameter limit: "all" is not of type "integer"'),
    ("/api/v1/sessions/undefined/canned", 'the path parameter id: "undefined" does not match'),
])
def test_parameters_are_checked(target, told):
    [found] = complaints("GET", target, answer={"index": "9", "items": [], "next": None})
    assert found.startswith(told)


def test_a_missing_parameter_is_found():
    raw = {"Content-Type": "application/octet-stream"}
    found = complaints("POST", "/api/v1/sessions/5/files?kind=photo", "bytes", status=201,
                       answer={"outbox": "7"}, headers=raw)
    assert found == ["the query parameter name is missing"]


def test_what_may_be_null_is_told_by_what_is_wrong_with_it():
    owner = {"$ref": "#/components/schemas/MaybeNamed"}
    assert description().mismatches("owner", owner, None) == []
    assert description().mismatches("owner", owner, {"id": "5", "name": 5}) == [
        'owner: name: 5 is not of type "string"']


def test_a_header_that_would_be_passed_over_is_found():
    found = complaints("POST", "/api/v1/outbox/5/resend", {}, status=204,
                       headers={"If-Match": '"5"'})
    assert found == ["the header If-Match is not described"]


@pytest.mark.parametrize("body, told", [
    ({"login": "ana"}, 'the request: "password" is a required property'),
    ({**SIGN_IN, "password": 5}, 'the request: password: 5 is not of type "string"'),
    ({**SIGN_IN, "remember": True}, "'remember' was unexpected"),
])
def test_a_wrong_request_is_found(body, told):
    [found] = sign_in(body)
    assert told in found


def test_a_request_without_its_type_or_with_a_needless_body_is_found():
    assert sign_in(headers={"Content-Type": "text/plain"}) == [
        "the request is text/plain, described is application/json"]
    assert complaints("POST", "/api/v1/sign-out", {"all": True}, status=204) == [
        "the request has a body, and none is described"]


def test_names_of_all_parts_count_and_no_others():
    """A new link has the fields of a changed one and some more."""
    link = {"name": "Poster", "project": "5", "utm": {"source": "print"}}
    refused = problem(403, "forbidden")
    assert complaints("POST", "/api/v1/links", link, **refused) == []
    [found] = complaints("POST", "/api/v1/links", {**link, "colour": "red"}, **refused)
    assert "'colour' was unexpected" in found
    [found] = complaints("POST", "/api/v1/links", {**link, "utm": {"colour": "red"}}, **refused)
    assert found.startswith("the request: utm: ") and "'colour' was unexpected" in found


@pytest.mark.parametrize("more, told", [
    ({"status": 418}, "the status 418 is not described"),
    ({"answer": {}}, 'the answer: "agent" is a required property'),
    ({"answer": {"agent": {"id": "5"}}}, 'the answer: agent: "name" is a required property'),
    ({"answer": {"agent": {**ANA, "login": "ana"}}}, "'login' was unexpected"),
    ({"sent": {"Content-Type": "text/html"}}, "the answer is text/html"),
    (problem(401, "bad_luck"), 'the answer: code: "bad_luck" is not one of'),
])
def test_a_wrong_answer_is_found(more, told):
    [found] = sign_in(**more)
    assert told in found
