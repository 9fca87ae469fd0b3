"""A change that deletes stored data says what it deletes, and needs confirmation."""

import contextlib
import http.server
import json
import os
import subprocess
import threading

import pytest
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import request
from driver.processes import binary
from driver.waiting import wait_until
from setup_folders import roundhouse

HOUR, DAY = 3600, 86_400


class Project:
    """A project on a single node whose clock starts ten days ago."""

    def __init__(self, new_cluster):
        self.cluster = new_cluster(nodes=1, start=False, changes={"limits": {"evictionSeconds": 1}})
        self.node = self.cluster[1]
        self.node.shim.set_clock(-10 * DAY)
        self.cluster.start()
        self.desk = Desk(self.cluster, None, ["Ana"], links=["ad"])
        self.admin, self.path = self.desk.admin, f"/api/v1/projects/{self.desk.id}"
        self.token = self.admin.post(
            "/api/v1/tokens", {"name": "CLI", "scopes": ["read", "manage"]})["token"]

    def move_clock(self, seconds):
        self.node.shim.set_clock(seconds)
        wait_until("log time is set", lambda: subprocess.run(
            [binary("roundhouse"), "clock", "sync", "--config", self.node.path], check=False,
            capture_output=True).returncode == 0)
        self.admin.sign_in("admin", self.cluster.admin_password)

    def completed(self, user):
        self.desk.write(user, "Hello")
        session = self.admin.get(f"{self.path}/customers/{user}/summary")["session"]
        path = f"/api/v1/sessions/{session['id']}"
        self.admin.act(session, "complete")
        return path

    def remaining(self, sessions):
        return [path for path in sessions if self.admin.attempt("GET", path).status != 404]

    def run(self, *words, url=None, code=0):
        return roundhouse(
            *words, code=code, ROUNDHOUSE_URL=url or self.node.url, ROUNDHOUSE_TOKEN=self.token)

    def set(self, *fields, **options):
        return self.run("project", "set", self.desk.id, *fields, "--json", **options)

    def import_period(self, seconds, *words, **options):
        document = json.loads(self.run("export").stdout)
        document["projects"][0]["sessionRetentionSeconds"] = seconds
        file = self.cluster.directory / "import.json"
        file.write_text(json.dumps(document))
        return self.run("import", file, *words, **options)


@pytest.fixture
def project(new_cluster):
    return Project(new_cluster)


@pytest.mark.quick
def test_seconds_that_were_meant_as_days_are_named_with_the_evicted_sessions(project):
    sessions = [project.completed(new_user()) for _ in range(20)]
    project.desk.write(new_user(), "Still open")
    project.cluster.advance(8)
    project.cluster.advance_until(
        "the sessions are evicted", lambda: b"\nroundhouse_sessions_evicted 20\n" in request(
            f"http://{project.node.operations}", "GET", "/metrics").body, within=10)
    refusal = project.set("sessionRetentionSeconds:=90", code=os.EX_DATAERR).stderr
    assert ("deletes 20 sessions, because sessionRetentionSeconds keeps completed sessions for "
            "only 90 seconds") in refusal and "--confirm" in refusal
    assert project.admin.get(project.path)["sessionRetentionSeconds"] is None
    done = project.set("sessionRetentionSeconds:=7", "--confirm")
    assert json.loads(done.stdout)["sessionRetentionSeconds"] == 7
    project.cluster.advance_until("all are deleted", lambda: not project.remaining(sessions))

    for harmless in (7, 3600, 0):
        assert project.set(f"sessionRetentionSeconds:={harmless}").stderr == ""
    for invalid in ("=7", ":=1.5", ":=1e30", ":=999999999999"):
        refused = project.set(f"sessionRetentionSeconds{invalid}", code=os.EX_DATAERR)
        assert "--confirm" not in refused.stderr


def test_the_numbers_are_those_that_retention_deletes(project):
    admin, path = project.admin, project.path
    admin.put(f"{path}/customer-schema", {"tags": [{"name": "VIP"}]})
    admin.put(f"{path}/outcome-types", {"types": [{"key": "sale", "kind": "sale"}]})
    request(project.node.url, "GET", f"/{project.desk.links['ad']}", BROWSER)
    wait_until("the click has left the spool", lambda: project.node.status()["spooledClicks"] == 0)
    buyer, tagged_soon, tagged_late = new_user(), new_user(), new_user()
    kept = [project.completed(buyer)]
    project.move_clock(-3 * DAY)
    kept += [project.completed(buyer), project.completed(tagged_soon)]
    assert len(set(kept)) == 3
    deleted = [project.completed(tagged_late), project.completed(new_user())]
    project.move_clock(-3 * DAY + 12 * HOUR)
    admin.patch(f"{path}/customers/{tagged_soon}/profile", {"tags": ["VIP"]})
    project.move_clock(0)
    admin.patch(f"{path}/customers/{tagged_late}/profile", {"tags": ["VIP"]})
    admin.post(f"{kept[0]}/outcomes", {"type": "sale", "amount": "5", "currency": "USD"})

    refusal = project.set("clickRetentionDays:=1", code=os.EX_DATAERR).stderr
    assert "clicks for only 1 day." in refusal and "deletes 1 click," in refusal
    project.set("clickRetentionDays:=1", "--confirm")
    assert "older than 66 hours" in project.import_period(66 * HOUR, code=os.EX_DATAERR).stderr
    warning = project.import_period(66 * HOUR, "--allow-data-loss").stderr
    assert "only 66 hours" in warning and "deletes 2 sessions" in warning
    project.cluster.advance_until("two are deleted", lambda: not project.remaining(deleted))
    assert project.remaining(kept) == kept


def unconfirmed(admin, path, body):
    """The reason for which a change is refused. It must have changed nothing."""
    before = admin.get(path)
    for method, target in [("PUT", path), ("POST", f"/api/v1/dry-run?method=PUT&path={path}")]:
        problem = admin.attempt(method, target, body).json()
        assert (problem["status"], problem["code"]) == (422, "needs_confirmation")
    assert admin.get(path) == before
    return problem["detail"]


def test_the_api_asks_only_if_something_would_be_deleted(project):
    admin, path = project.admin, project.path
    for seconds in (90, 0):
        admin.put(path, {"sessionRetentionSeconds": seconds})
    project.completed(new_user())
    admin.put(path, {"sessionRetentionSeconds": 90 * DAY, "clickRetentionDays": 1})
    # The session is younger than the period, but would be gone within minutes.
    for more in ({}, {"confirm": False}):
        assert "only 90 seconds" in unconfirmed(
            admin, path, {"sessionRetentionSeconds": 90, "name": "Renamed", **more})
    saved = admin.put(path, {"sessionRetentionSeconds": 90, "confirm": True})
    assert saved["sessionRetentionSeconds"] == 90
    assert admin.put(path, saved)["sessionRetentionSeconds"] == 90


def test_the_values_and_profiles_of_customers_who_never_wrote_count(project):
    admin, path = project.admin, f"{project.path}/customer-schema"
    plan = {"key": "plan", "type": "choice", "choices": ["Free", "Pro"]}
    admin.put(path, {"fields": [plan], "tags": [{"name": "VIP"}, {"name": "Unused"}]})
    profile = f"{project.path}/customers/{new_user()}/profile"
    admin.patch(profile, {"fields": {"plan": "Pro"}, "tags": ["VIP"]})
    for body, loss in [
            ({"fields": [{**plan, "key": "Plan"}]}, "field plan"),
            ({"fields": [{**plan, "choices": ["Free"]}]}, "choice Pro of the field plan"),
            ({"tags": [{"name": "Vip"}]}, "tag VIP")]:
        assert f"deletes 1 value of the customer {loss}." in unconfirmed(admin, path, body)
    assert "1 session," in unconfirmed(admin, project.path, {"sessionRetentionSeconds": 90})
    assert admin.attempt("PUT", path, {"tags": []}, {"If-Match": '"1"'}).status == 412
    admin.put(path, {"tags": [{"name": "Gold", "previousName": "VIP"}]})
    admin.put(path, {"fields": [], "confirm": True})
    assert [admin.get(profile)[part] for part in ("fields", "tags")] == [{}, ["Gold"]]


def test_a_canned_reply_takes_its_files_along_only_if_confirmed(project):
    admin, path = project.admin, f"{project.path}/desk"
    headers = {**admin.browser_headers(), "Content-Type": "application/pdf"}
    file = request(admin.url, "POST", f"{project.path}/files?name=a.pdf", headers, b"%PDF").json()
    for name in ("Costs", "Prices"):
        admin.put(path, {"cannedReplies": [{"name": name, "text": "See", "files": [file]}]})
    misspelt = {"cannedReplies": [{"name": "Pirces", "text": "See"}]}
    assert "the files of the canned reply Prices" in unconfirmed(admin, path, misspelt)
    assert admin.put(path, {**misspelt, "confirm": True})["cannedReplies"] == misspelt[
        "cannedReplies"]


@contextlib.contextmanager
def without_counting(node, status):
    """A proxy that answers requests to count with a status, or without one by hanging up."""
    class Proxy(http.server.BaseHTTPRequestHandler):
        def relay(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            if self.path.endswith("/data-loss"):
                if status:
                    self.send_error(status)
                return
            answer = request(node.url, self.command, self.path, dict(self.headers), body or None)
            self.send_response(answer.status)
            self.send_header("Content-Length", str(len(answer.body)))
            self.end_headers()
            self.wfile.write(answer.body)

    for method in ("GET", "POST", "PUT"):
        setattr(Proxy, f"do_{method}", Proxy.relay)
    with http.server.HTTPServer(("127.0.0.1", 0), Proxy) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


@pytest.mark.parametrize("status", [503, None], ids=["busy", "no response"])
def test_an_import_needs_its_option_if_the_node_cannot_count(project, status):
    with without_counting(project.node, status) as url:
        project.set("sessionRetentionSeconds:=5400", url=url)
        project.import_period(60, url=url, code=os.EX_TEMPFAIL if status else os.EX_PROTOCOL)
        assert project.admin.get(project.path)["sessionRetentionSeconds"] == 5400
        done = project.import_period(60, "--allow-data-loss", url=url)
        assert "only 1 minute " in done.stderr and "could not count" in done.stderr
    assert project.admin.get(project.path)["sessionRetentionSeconds"] == 60
