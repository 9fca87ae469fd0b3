"""schemathesis at a real node: whatever it sends gets an answer that is described."""

import re

import fuzz_cases
import pytest
from api_description import operation_names
from desk import Desk, new_user
from driver.seeding import ALL_PERMISSIONS


class Office:
    """A cluster of one with a project, agents, links and sessions of every state."""

    def __init__(self, cluster, standin):
        self.desk = Desk(
            cluster, standin, ["Ana", "Wei"], permissions=ALL_PERMISSIONS, links=["spring"])
        self.url = cluster[1].url
        self.admin = self.desk.admin
        me = self.admin.get("/api/v1/me")["agent"]["id"]
        self.admin.put(f"/api/v1/projects/{self.desk.id}/members", [
            {"agent": agent, "permissions": ALL_PERMISSIONS}
            for agent in [me, *self.desk.ids.values()]])
        self.tokens = [self.admin.post("/api/v1/tokens", {
            "name": "CRM", "scopes": ["read"]})["id"] for _ in range(2)]
        self.pools = [self.admin.post(f"/api/v1/projects/{self.desk.id}/pools", {
            "name": name, "only": {"tags": [name]}})["id"] for name in ("vip", "lang:de")]
        self.hooks = [self.admin.post(f"/api/v1/projects/{self.desk.id}/hooks", {
            "url": standin.url, "events": ["session.assigned"]})["id"]
            for _ in range(2)]
        users = [new_user() for _ in range(6)]
        for user in users:
            self.desk.write(user, "Hello")
        self.sessions = [self.desk.session_of(user)["id"] for user in users]
        for session in self.sessions[:4]:
            self.admin.post(f"/api/v1/sessions/{session}/reply", {"text": "Welcome"})
        for session in self.sessions[:2]:
            self.admin.act({"id": session, "version": self.version(session)}, "complete")

    def version(self, session):
        """A session's version now."""
        return self.admin.get(f"/api/v1/sessions/{session}")["version"]

    def ids(self, path):
        """Ids that a path may name; never the administrator's own."""
        return {
            "sessions": self.sessions, "projects": [self.desk.id],
            "agents": list(self.desk.ids.values()), "outbox": ["1", "2", "3"],
            "links": [self.desk.seeded.links[0]["id"]], "tokens": self.tokens,
            "pools": self.pools, "hooks": self.hooks, "me": ["1"],
        }[path.split("/")[3]]

    def make_sensible(self, case):
        """Lets most requests get past the first look: ids that exist, versions that are."""
        given = str((case.path_parameters or {}).get("id", ""))
        if re.fullmatch("[1-9][0-9]{0,17}", given):
            ids = self.ids(case.operation.path)
            case.path_parameters["id"] = ids[int(given) % len(ids)]
            body = case.body
            if isinstance(body, dict) and isinstance(body.get("version"), int):
                if body["version"] % 2 == 0 and "/sessions/" in case.operation.path:
                    body["version"] = self.version(case.path_parameters["id"])
        # No generated URL may get a postback, an event or an update.
        if isinstance(case.body, dict) and "://" in str(case.body.get("url")):
            case.body["url"] = self.desk.standin.url
        # Nor may a text go to one, or to DeepL's own host, which an empty URL selects.
        if case.operation.path.endswith("/translation") and isinstance(case.body, dict):
            case.body["url"] = self.desk.standin.url
        # No generated issuer may be asked for its discovery document.
        if isinstance(case.body, dict) and isinstance(case.body.get("issuer"), str):
            case.body["issuer"] = self.desk.standin.url
        # No generated URL may get a push notification.
        if "/me/push/" in case.operation.path and isinstance(case.body, dict):
            if "://" in str(case.body.get("endpoint")):
                case.body["endpoint"] = self.desk.standin.url
        # A version that is ahead of the node is waited for elsewhere; there is a test of that.
        tag = (case.headers or {}).get("If-Match")
        if tag not in (None, "*") and "/sessions/" not in case.operation.path:
            case.headers["If-Match"] = '"1"'
        # An index that is far ahead is waited for; there is a test of that.
        if case.headers and "Roundhouse-At-Least" in case.headers:
            if case.headers["Roundhouse-At-Least"].isdecimal():
                case.headers["Roundhouse-At-Least"] = "1"

    def browser(self, case, number):
        """Who sends a request: an administrator, and every third time an agent who is none. Who
        signs out is not needed any more."""
        if case.operation.path == "/api/v1/sign-out":
            return self.desk.browsers["Ana"]
        return self.desk.browsers["Wei"] if number % 3 == 0 else self.admin


@pytest.fixture(scope="module")
def office(module_cluster, standin):
    """The node under test."""
    hooks = {"metaURL": standin.url, "allowPrivate": True}
    return Office(module_cluster(nodes=1, telegram=standin.url, changes={"hooks": hooks}), standin)


@pytest.mark.parametrize("operation", operation_names())
def test_no_server_error_and_no_undocumented_answer(office, operation):
    from schemathesis.specs.openapi import checks

    cases = fuzz_cases.cases(operation)
    assert cases
    # The seed also decides which of the requests are the agent's.
    for number, case in enumerate(cases, fuzz_cases.seed_of(operation)):
        office.make_sensible(case)
        cookie = office.browser(case, number).cookie
        response = case.call(base_url=office.url, headers={"Cookie": cookie}, allow_redirects=False)
        if response.status_code >= 500:
            # The fuzz sets bot tokens and addresses of its own, which the Bot API refuses.
            assert response.json()["code"] in (
                "telegram", "translation_failed", "sso_misconfigured"), response.text
        case.validate_response(response, checks=[
            checks.status_code_conformance, checks.content_type_conformance,
            checks.response_headers_conformance, checks.response_schema_conformance])
