"""POST /api/v1/bots/check."""

import pytest
from driver.api import Api
from driver.seeding import administrator

TOKEN = "880011:AAHfiqksKZ8WmR2zSjiQ7d5ZzTjIu0WkPqY"
CHECK = "/api/v1/bots/check"


def test_telegram_names_the_bot_or_rejects_the_token(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    admin = administrator(cluster[1].url, cluster.admin_password)
    standin.post("/standin/bots", {"token": TOKEN, "username": "checked_bot", "name": "Checked"})
    bot = {"id": "880011", "username": "checked_bot", "name": "Checked"}
    for pasted in (TOKEN, f"Use this token to access the HTTP API:\n{TOKEN}\nKeep it secure."):
        assert admin.post(CHECK, {"token": pasted}) == bot
    for wrong in (TOKEN[:-1] + "Z", "no token", ""):
        answer = admin.attempt("POST", CHECK, {"token": wrong})
        assert (answer.status, answer.json()["code"]) == (422, "invalid_token")
    assert admin.get("/api/v1/projects")["items"] == []

    own, other = (admin.post("/api/v1/projects", {"name": name, "botUsername": name})["id"]
                  for name in ("own_bot", "other_bot"))
    mia = admin.post("/api/v1/agents", {"login": "mia", "name": "Mia", "password": "password"})
    admin.put(f"/api/v1/projects/{own}/members", [{"agent": mia["id"], "permissions": ["manage"]}])
    manager = Api(cluster[1].url)
    manager.sign_in("mia", "password")
    assert manager.post(CHECK, {"token": TOKEN, "project": own}) == bot
    for more in ({}, {"project": other}, {"project": "999999"}):
        assert manager.attempt("POST", CHECK, {"token": TOKEN, **more}).status == 403


@pytest.mark.parametrize("fault, wait, hint", [
    ({"code": 429, "retry_after": 90}, 90, "Wait 90 seconds, then try again."),
    ({"code": 400}, None, "Check the node's connection to Telegram, then try again."),
])
def test_a_refused_check_has_its_own_remedy(new_cluster, fault, wait, hint):
    cluster = new_cluster(nodes=1, own_telegram=True)
    cluster.standin.post("/standin/bots", {"token": TOKEN, "username": "limited_bot"})
    cluster.standin.post("/standin/bots/limited_bot/faults", {
        "method": "getMe", "effect": "fail", **fault})
    answer = administrator(cluster[1].url, cluster.admin_password).attempt(
        "POST", CHECK, {"token": TOKEN})
    problem = answer.json()
    assert (answer.status, problem["code"]) == (502, "telegram")
    assert (problem.get("retryAfter"), problem["hint"]) == (wait, hint)


def test_an_unreachable_telegram_is_no_verdict_on_the_token(new_cluster):
    cluster = new_cluster(nodes=1)
    answer = administrator(cluster[1].url, cluster.admin_password).attempt(
        "POST", CHECK, {"token": TOKEN})
    assert (answer.status, answer.json()["code"]) == (502, "telegram")
    cluster.settle()
    assert TOKEN not in answer.body.decode() + cluster[1].log.read_text()
