"""Telegram decides whether a bot token is valid, and what the bot's username is."""

import pytest
from clicks import BROWSER
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.seeding import administrator
from hurrying import hurried

PROJECTS = "/api/v1/projects"


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1, own_telegram=True)


@pytest.fixture
def desk(node):
    made = Desk(node, node.standin, [], links=["ad"])
    made.project = f"{PROJECTS}/{made.id}"
    return made


def new_bot(node):
    number = new_user()
    token, username = f"{number}:{'A' * 35}", f"real{number}_bot"
    node.standin.post("/standin/bots", {"token": token, "username": username})
    return token, username


def disturb(node, bot, **fault):
    node.standin.post(f"/standin/bots/{bot}/faults", {"method": "getMe", "count": 1000, **fault})


def code(admin, method, path, body):
    problem = admin.attempt(method, path, body).json()
    return problem["status"], problem.get("code"), problem.get("field")


@pytest.mark.quick
def test_a_token_that_telegram_rejects_is_refused(node, desk):
    before, rejected = desk.admin.get(desk.project), (422, "invalid_token", "token")
    for token in (desk.token[:-1], desk.token[:-1] + "Z"):
        assert code(desk.admin, "PUT", desk.project, {"token": token, "name": "New"}) == rejected
    assert desk.admin.get(desk.project) == before
    token, username = new_bot(node)
    body = {"name": "P", "botUsername": username, "token": token[:-1]}
    for path in (PROJECTS, f"/api/v1/dry-run?method=POST&path={PROJECTS}"):
        assert code(desk.admin, "POST", path, body) == rejected


@pytest.mark.parametrize("typed", [{}, {"botUsername": "misspelt_bot"}])
def test_the_username_comes_from_telegram(node, desk, typed):
    token, username = new_bot(node)
    made = desk.admin.post(PROJECTS, {"name": "P", "token": token, **typed})
    assert made["botUsername"] == username
    assert desk.admin.put(desk.project, {"botUsername": "misspelt_bot"})["botUsername"] == desk.bot


def test_a_first_token_corrects_the_username(node, desk, tmp_path):
    token, username = new_bot(node)
    made = desk.admin.post(PROJECTS, {"name": "P", "botUsername": "tokenless_bot"})
    assert desk.admin.put(f"{PROJECTS}/{made['id']}", {"token": token})["botUsername"] == username
    token, username = new_bot(node)
    (tmp_path / "token").write_text(token)
    made = admin_json(
        node, "project", "create", "Shop", "seats:=2", "--bot-token-file", tmp_path / "token")
    assert (made["botUsername"], made["seats"]) == (username, 2)


@pytest.mark.parametrize("fault", [
    {"effect": "fail", "code": 502}, {"effect": "fail", "code": 429, "retry_after": 1},
    {"effect": "drop"}, {"effect": "delay", "milliseconds": 20_000}], ids=str)
def test_an_outage_blocks_no_new_token(node, desk, fault):
    disturb(node, desk.bot, **fault)
    token = desk.token[:-1] + "Z"
    node.standin.post(f"/standin/bots/{desk.bot}/revoke", {"token": token})
    saved = hurried(desk, lambda: desk.admin.put(desk.project, {"token": token}), 10)
    assert saved["botUsername"] == desk.bot


def test_without_telegram_a_username_is_needed_and_a_cut_token_is_refused(new_cluster):
    cluster, token = new_cluster(nodes=1), f"12345:{'A' * 35}"
    admin, body = administrator(cluster[1].url, cluster.admin_password), {"name": "P"}
    assert code(admin, "POST", PROJECTS, {**body, "token": token}) == (
        422, "invalid", "botUsername")
    made = admin.post(PROJECTS, {**body, "token": token, "botUsername": "typed_bot"})
    assert code(admin, "PUT", f"{PROJECTS}/{made['id']}", {"token": token[:-1]}) == (
        422, "invalid_token", "token")


def test_the_leader_corrects_a_username_that_was_typed_during_an_outage(node, desk):
    def opened():
        return request(node[1].url, "GET", f"/{desk.links['ad']}", BROWSER).headers["Location"]

    disturb(node, desk.bot, effect="fail", code=502)
    desk.admin.put(desk.project, {"botUsername": "somebody_elses_bot", "seats": 3})
    assert "/somebody_elses_bot?" in opened()
    request(node.standin.url, "DELETE", f"/standin/bots/{desk.bot}/faults")
    node.advance_until("links open the right bot", lambda: f"/{desk.bot}?" in opened(), within=30)
    assert desk.admin.get(desk.project)["seats"] == 3
