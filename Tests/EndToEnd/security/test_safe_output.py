"""Users' texts in terminals and spreadsheets, and the headers that 401 and 405 require."""

import csv
import io
import json
import os
import subprocess

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.processes import binary

CONTROLS = "\x1b\x07\x7f\x9b\u202e\u2066\u2028"
NAME = f"Eve{CONTROLS}[2J\nforged"
FORMULAS = 'a;=1+1\t@b; -2;"+3\n=4'


@pytest.fixture(scope="module")
def desk(module_cluster, standin):
    """A single node with one agent."""
    cluster = module_cluster(nodes=1, telegram=standin.url)
    return Desk(cluster, standin, ["Ana"], permissions=("view", "reply"), links=["ad"])


def command(desk, *words):
    """Everything that a command prints."""
    done = subprocess.run(
        [binary("roundhouse"), *words], capture_output=True, check=False, timeout=90, env={
            **os.environ, "ROUNDHOUSE_URL": desk.cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
            "ROUNDHOUSE_PASSWORD": desk.cluster.admin_password})
    return (done.stdout + done.stderr).decode()


def test_commands_print_no_control_characters(desk):
    ana, user = desk.browser("Ana"), new_user()
    ana.put(f"/api/v1/agents/{desk.ids['Ana']}", {"name": NAME})
    desk.write(user, "Hello")
    session = desk.session_of(user)
    ana.post(f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})
    for words in (["session", "give-back", session["id"]], ["agent", "list"], ["export"],
                  ["agent", "list", "--json"], ["session", "show", session["id"]],
                  ["agent", "show", NAME + "x"], [f"Eve{CONTROLS}"]):
        printed = command(desk, *words)
        assert "Eve" in printed, words
        assert not set(printed) & set(CONTROLS) and "\nforged" not in printed, words
    assert NAME in [each["name"] for each in json.loads(command(desk, "agent", "list", "--json"))]
    assert NAME in [each["name"] for each in json.loads(command(desk, "export"))["agents"]]


@pytest.mark.parametrize("separator", [",", ";", "\t"])
@pytest.mark.parametrize(
    "path", ["/audit", "/projects/{}/numbers", "/projects/{}/links/report"])
def test_no_cell_is_a_formula_with_any_separator(desk, path, separator):
    desk.admin.put(f"/api/v1/agents/{desk.ids['Ana']}", {"name": FORMULAS})
    desk.admin.put(f"/api/v1/links/{desk.seeded.links[0]['id']}", {"name": FORMULAS})
    table = desk.admin.send("GET", f"/api/v1{path.format(desk.id)}?format=csv").body.decode()
    assert "=1+1" in table
    rows = csv.reader(io.StringIO(table, newline=""), delimiter=separator)
    assert not [cell for row in rows for cell in row if cell.lstrip(' "').startswith(tuple("=+-@"))]


def test_every_401_names_a_scheme_that_opens_no_login_dialog(desk):
    node = desk.cluster[1]
    headers = {"Content-Type": "application/json", "Origin": node.url}
    wrong = json.dumps({"login": "nobody", "password": "not the password"})
    for url, method, path, body, scheme in [
            (node.url, "GET", "/api/v1/me", None, "Bearer"),
            (node.url, "GET", "/api/v1/live", None, "Bearer"),
            (node.url, "POST", "/api/v1/sign-in", wrong, "Bearer"),
            (node.url, "POST", desk.path, "{}", "Telegram-Secret-Token"),
            (f"http://{node.operations}", "POST", "/level", "{}", "Roundhouse")]:
        answer = request(url, method, path, headers, body)
        assert answer.status == 401, path
        assert answer.headers.get("WWW-Authenticate", "").startswith(f"{scheme} realm="), path


def test_every_405_lists_the_allowed_methods(desk):
    node = desk.cluster[1]
    headers = {"Origin": node.url, "Cookie": desk.admin.cookie, "Upgrade": "websocket",
               "Connection": "Upgrade"}
    for url, method, path, allowed in [
            (f"http://{node.operations}", "DELETE", "/metrics", "GET, HEAD"),
            (f"http://{node.operations}", "PUT", "/members", "POST"),
            (node.url, "DELETE", "/api/v1/me", "GET"),
            (node.url, "HEAD", "/api/v1/live", "GET"),
            (node.url, "GET", desk.path, "POST")]:
        answer = request(url, method, path, headers)
        assert (answer.status, answer.headers.get("Allow")) == (405, allowed), path
