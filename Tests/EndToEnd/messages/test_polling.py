"""Long polling: order, back-off, and switching to and from a webhook."""

import pytest
from intake import NEEDED, Intake

FOREIGN = "http://127.0.0.1:9/other-program"


@pytest.fixture(scope="module")
def single(module_cluster):
    return module_cluster(nodes=1, own_telegram=True)


@pytest.fixture
def standin(single):
    return single.standin


@pytest.fixture
def bot(single, standin):
    bot = Intake(single, standin)
    assert bot.admin.post(f"{bot.path}/polling", {}) == {"removed": None}
    return bot


def test_a_project_without_a_webhook_secret_polls(single, standin):
    bot = Intake(single, standin, webhookSecret=None)
    assert bot.admin.get(bot.path)["intake"] == "polling"
    bot.write(120)
    bot.expect_all()
    assert set(bot.info()["allowed_updates"]) == NEEDED
    bot.wait_check("ok", "long polling")


def test_update_ids_may_restart_lower(bot):
    bot.write()
    bot.expect_all()
    bot.control("renumber", **{"from": 1000})
    bot.write(3)
    bot.expect_all()


@pytest.mark.parametrize("code, more, verdict, fix", [
    (502, {"description": "Bad Gateway"}, "problem", "connection"),
    (429, {"description": "Too Many Requests", "retry_after": 2}, "warning", "rate limit"),
])
def test_a_failure_is_shown_until_polling_recovers(bot, code, more, verdict, fix):
    bot.fail("getUpdates", code, **more)
    bot.write()
    assert fix in bot.wait_check(verdict, more["description"])["fix"]
    assert more["description"] in bot.view()["pollingError"]
    bot.recover()
    bot.write()
    bot.expect_all()
    bot.wait_check("ok")
    assert bot.view()["pollingError"] is None


def test_a_second_poller_is_named(bot):
    bot.write()
    bot.expect_all()
    bot.telegram("getUpdates", timeout=1)
    assert "other program" in bot.wait_check("problem", "other getUpdates")["fix"]


def test_polling_resumes_with_a_new_token(bot):
    bot.revoke()
    bot.wait_check("problem", "Unauthorized")
    bot.write()
    bot.admin.put(bot.path, {"token": bot.desk.token})
    bot.expect_all()
    assert bot.info()["url"] == ""


def test_switching_back_and_forth_loses_nothing(bot):
    switches = [
        (bot.register, bot.url),
        (lambda: bot.admin.post(f"{bot.path}/polling", {}), ""),
        (lambda: bot.admin.put(bot.path, {"intake": "webhook"}), bot.url),
        (lambda: bot.admin.put(bot.path, {"intake": "polling"}), "")]
    for switch, url in switches:
        bot.write(10)
        switch()
        bot.write(10)
        bot.wait_synced()
        bot.expect_all()
        assert (bot.info()["url"], bot.view()["intake"]) == (url, "webhook" if url else "polling")


def test_polling_continues_until_the_webhook_is_registered(bot):
    bot.fail("setWebhook", 400, description="Bad Request: bad webhook: Failed to resolve host")
    bot.admin.put(bot.path, {"intake": "webhook"})
    bot.wait_check("warning", "Failed to resolve host")
    bot.write()
    bot.expect_all()


def test_a_foreign_webhook_is_removed_only_on_confirmation(single, standin):
    bot = Intake(single, standin)
    bot.telegram("setWebhook", url=FOREIGN)
    bot.write()
    refused = bot.admin.attempt("POST", f"{bot.path}/polling", {})
    assert (refused.status, refused.json()["code"]) == (409, "foreign_webhook")
    assert bot.view()["intake"] == "webhook" and bot.view()["foreign"]
    bot.admin.put(bot.path, {"intake": "polling"})
    bot.wait_synced()
    bot.wait_check("problem", FOREIGN)
    assert bot.admin.post(f"{bot.path}/polling", {"confirm": True}) == {"removed": FOREIGN}
    bot.expect_all()
