"""No change of a project's settings silently stops its webhook."""

import os
import subprocess

import pytest
from desk import new_update_id, new_user
from driver import telegram
from driver.processes import binary
from driver.seeding import SECRET
from driver.waiting import wait_until
from hurrying import hurried
from intake import NEEDED, Intake


@pytest.fixture(scope="module")
def single(module_cluster):
    return module_cluster(nodes=1, own_telegram=True)


@pytest.fixture
def bot(single):
    return Intake(single, single.standin)


def status_with(bot, secret):
    update = telegram.message_update(new_update_id(), new_user(), "Hello")
    return bot.desk.post_update(update, bot.cluster.running()[-1].number, secret).status


def refuse_once(bot):
    bot.control("refuse-webhook")
    # The node waits for Telegram's limit of one `setWebhook` per second.
    response = hurried(bot.desk, lambda: bot.admin.attempt(
        "POST", f"{bot.path}/webhook", {"url": "http://127.0.0.1:9"}), within=3)
    assert (response.status, response.json()["code"]) == (502, "telegram")
    return response.json()["detail"]


def test_a_refused_url_restores_the_previous_one(bot):
    bot.register()
    assert refuse_once(bot).endswith(f"The previous webhook, {bot.url}, was restored.")
    bot.write()
    bot.expect_all()


def test_the_leader_finishes_a_restoration_that_failed(bot):
    bot.register()
    # The first call is late enough for the rate limit, and is refused. The second call fails.
    bot.control("faults", method="setWebhook", effect="delay", milliseconds=1100)
    bot.fail("setWebhook", 500, count=1)
    assert "keeps trying" in refuse_once(bot)
    bot.write()
    bot.expect_all()


def test_a_refused_url_restores_a_foreign_webhook(bot):
    url = "http://127.0.0.1:9/other-program"
    bot.telegram("setWebhook", url=url, allowed_updates=["poll"])
    assert "without any secret" in refuse_once(bot)
    assert (bot.info()["url"], bot.info()["allowed_updates"]) == (url, ["poll"])


def test_a_rate_limit_says_how_long_to_wait(bot):
    bot.fail("setWebhook", 429, retry_after=30)
    problem = bot.admin.attempt("POST", f"{bot.path}/webhook", {"url": bot.url}).json()
    assert problem["detail"] == "Too Many Requests: retry after 30."
    assert problem["hint"] == "Wait 30 seconds, then try again."


@pytest.mark.parametrize("by_hand", [False, True])
def test_a_new_token_gets_the_webhook(bot, by_hand):
    if by_hand:
        bot.telegram("setWebhook", url=bot.url, secret_token=SECRET)
    else:
        bot.register()
    bot.write()
    bot.expect_all()
    bot.revoke()
    assert bot.info()["url"] == ""
    bot.write()
    bot.admin.put(bot.path, {"token": bot.desk.token})
    bot.expect_all()


@pytest.mark.parametrize("url", ["", "http://127.0.0.1:9/other-program"])
def test_a_new_secret_takes_over_no_other_webhook(bot, url):
    bot.telegram("setWebhook", url=url)
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    bot.wait_synced()
    assert (bot.info()["url"], status_with(bot, SECRET)) == (url, 401)


def test_an_unknown_load_balancer_keeps_the_old_secret_until_it_is_registered(bot):
    bot.url = f"http://127.0.0.1:9{bot.desk.path}"
    bot.telegram("setWebhook", url=bot.url, secret_token=SECRET)
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    bot.wait_check("warning", "not known as a URL of this cluster")
    assert status_with(bot, SECRET) == 200
    bot.cluster.advance(1)
    bot.register()
    bot.wait_synced()
    assert status_with(bot, SECRET) == 401


@pytest.mark.parametrize("path", ["/rewritten", "{}"])
def test_the_old_secret_ends_when_telegram_sends_the_new_one(bot, path):
    assert status_with(bot, SECRET) == 200
    bot.telegram("setWebhook", url="http://127.0.0.1:9" + path.format(bot.desk.path))
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    wait_until("the sync has failed", lambda: bot.admin.get(f"{bot.path}/webhook")["syncError"])
    assert [status_with(bot, each) for each in (SECRET, "second")] == [200, 200]
    bot.wait_synced()
    assert status_with(bot, SECRET) == 401


def test_a_refused_url_does_not_adopt_a_webhook_on_an_unknown_host(bot):
    bot.telegram("setWebhook", url=f"http://127.0.0.1:9{bot.desk.path}")
    bot.control("faults", method="setWebhook", effect="delay", milliseconds=1100)
    bot.fail("setWebhook", 500, count=1)
    assert "could not be restored" in refuse_once(bot)
    assert bot.admin.get(f"{bot.path}/webhook")["pointed"] is None


def test_the_checkup_reports_and_restores_allowed_updates(bot):
    bot.telegram("setWebhook", url=bot.url, secret_token=SECRET, allowed_updates=["poll"])
    assert bot.wait_check("problem", "lacks message,")["registerURL"] == bot.url
    bot.cluster.advance(1)
    subprocess.run(
        [binary("roundhouse"), "checkup", bot.desk.id, "--fix"], check=True, timeout=60, env={
            "PATH": os.environ["PATH"], "ROUNDHOUSE_URL": bot.cluster[1].url,
            "ROUNDHOUSE_LOGIN": "admin", "ROUNDHOUSE_PASSWORD": bot.cluster.admin_password})
    assert set(bot.info()["allowed_updates"]) == NEEDED
    wait_until("the checkup is good", lambda: bot.check()["verdict"] == "ok")
