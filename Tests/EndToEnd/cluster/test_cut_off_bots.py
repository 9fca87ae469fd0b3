"""The leader finds out why a bot cannot receive or send, and every node reports it."""

import json
import time

import pytest
from driver.waiting import free_ports, wait_until
from held_levels import NEWEST
from intake import Intake
from node_control import lose_leader
from setup_folders import roundhouse


@pytest.fixture
def new_bot(new_cluster):
    def make(nodes=1, level=NEWEST, **project):
        cluster = new_cluster(nodes=nodes, own_telegram=True, changes={"newestLevel": level})
        bot = Intake(cluster, cluster.standin, **project)
        if not project:
            cluster.advance_until(
                "the public URLs are known", lambda: len(bot.view()["entrances"]) == nodes)
            bot.register()
        bot.write()
        bot.expect_all()
        return bot

    return make


def problems(bot, api=None):
    projects = (api or bot.admin).get("/api/v1/me")["projects"]
    return next(each for each in projects if each["id"] == bot.desk.id).get("botProblems", [])


def wait_causes(bot, *causes, within=40):
    bot.cluster.advance_until(f"the causes are {causes}", lambda: [
        each["cause"] for each in problems(bot)] == list(causes), within)
    return problems(bot)


def test_a_revoked_token_is_reported_across_a_failover_until_it_is_replaced(new_bot):
    bot = new_bot(nodes=3)
    bot.revoke()
    [problem] = wait_causes(bot, "tokenRejected", within=15)
    bot.cluster.settle()
    assert problems(bot, bot.desk.browser("Ana")) == [
        {"stopsReceiving": True, "stopsSending": True, "since": problem["since"]}]
    lose_leader(bot.cluster)
    bot.cluster.advance(15)
    assert problems(bot) == [problem]
    bot.admin.put(bot.path, {"token": bot.desk.token})
    wait_causes(bot, within=3)


@pytest.mark.parametrize("taker", ["a program", "a staging copy", "a poller"])
def test_a_webhook_that_another_program_took_is_reported(new_bot, taker):
    bot = new_bot()
    path = {"a program": "/other", "a staging copy": bot.desk.path}.get(taker)
    url, cause = (bot.standin.url + path, "otherWebhook") if path else ("", "noWebhook")
    assert bot.telegram("setWebhook", url=url)["ok"]
    [problem] = wait_causes(bot, cause)
    assert (problem["stopsReceiving"], problem["stopsSending"]) == (True, False)
    bot.cluster.advance(1)
    bot.register()
    wait_causes(bot, within=15)


@pytest.mark.parametrize("project", [{}, {"intake": "polling"}], ids=["webhook", "polling"])
def test_a_bot_that_was_logged_out_is_reported(new_bot, project):
    bot = new_bot(**project)
    assert bot.telegram("logOut")["ok"]
    [problem] = wait_causes(bot, "loggedOut")
    assert (problem["stopsReceiving"], problem["stopsSending"]) == (True, True)
    checkup = json.dumps(bot.admin.get(f"{bot.path}/checkup"))
    assert "botLoggedOut" in checkup and "tokenRefused" not in checkup


@pytest.mark.parametrize("status", [200, 401, 404])
def test_a_gateways_page_is_reported_as_an_outage(new_bot, status):
    bot = new_bot()
    bot.standin.gateway_page(bot.desk.bot, status)
    wait_causes(bot, "outage")
    assert "tokenRefused" not in json.dumps(bot.admin.get(f"{bot.path}/checkup"))
    bot.recover()
    wait_causes(bot)


def test_a_rival_poller_is_reported(new_bot):
    bot = new_bot(intake="polling")

    def is_reported():
        bot.telegram("getUpdates", timeout=0)
        return problems(bot)

    [problem] = bot.cluster.advance_until("the report", is_reported, 30)
    assert problem["cause"] == "otherPoller"
    wait_causes(bot, within=90)


def test_a_frozen_bot_is_reported_until_a_message_is_accepted(new_bot):
    bot = new_bot()
    ana, session = bot.desk.browser("Ana"), bot.desk.session_of(bot.user)
    path = f"/api/v1/sessions/{session['id']}"
    ana.post(f"{path}/claim", {"version": session["version"]})
    bot.fail("sendMessage", 400, description="Bad Request: FROZEN_METHOD_INVALID")
    ana.post(f"{path}/reply", {"text": "Hello"})
    [problem] = wait_causes(bot, "frozen")
    assert (problem["stopsReceiving"], problem["stopsSending"]) == (False, True)
    assert "botFrozen" in json.dumps(bot.admin.get(f"{bot.path}/checkup"))
    bot.recover()
    ana.post(f"{path}/reply", {"text": "Hello again"})
    wait_causes(bot)
    assert "botFrozen" not in json.dumps(bot.admin.get(f"{bot.path}/checkup"))


def test_a_limited_authorisation_is_reported_without_any_traffic(new_bot):
    bot = new_bot()
    bot.fail("getWebhookInfo", 429, description="Too Many Requests: retry after 30", retry_after=30)
    wait_causes(bot, "updatesFailing")
    bot.recover()
    wait_causes(bot)


def test_a_lost_data_centre_is_reported_without_any_traffic(new_bot):
    bot = new_bot()
    bot.standin.lose_data_centre(bot.desk.bot)
    [problem] = wait_causes(bot, "outage")
    bot.cluster.advance(60)
    assert problems(bot) == [problem]
    bot.standin.restore_data_centre(bot.desk.bot)
    wait_causes(bot, within=15)


def test_a_quiet_bot_and_an_unconnected_one_have_no_problems(new_bot):
    bot = new_bot()
    unconnected = Intake(bot.cluster, bot.standin)
    unconnected.write()
    for _ in range(12):
        bot.cluster.advance(5)
        assert problems(bot) == problems(unconnected) == []


def test_an_archived_project_has_no_problems(new_bot):
    bot = new_bot()
    bot.revoke()
    wait_causes(bot, "tokenRejected")
    bot.admin.post(f"{bot.path}/archive", {"confirm": True})
    bot.cluster.advance(15)
    assert problems(bot) == []


def test_the_webhook_leaves_a_node_that_telegram_cannot_reach_and_stays_away(new_bot):
    bot = new_bot(nodes=3)
    bot.standin.cut_webhook_route(bot.desk.bot, bot.url)
    bot.write(2)
    bot.cluster.advance_until(
        "the webhook moves", lambda: bot.info()["url"] not in (bot.url, ""), 60)
    bot.expect_all()
    moved = bot.info()["url"]
    bot.standin.restore_webhook_route(bot.desk.bot, bot.url)
    wait_causes(bot)
    bot.cluster.advance(45)
    assert bot.info()["url"] == moved


def test_the_webhook_leaves_an_unreachable_node_that_has_a_removed_nodes_url(new_bot):
    bot = new_bot(nodes=3)
    cluster, (first, _, old) = bot.cluster, bot.cluster.nodes
    roundhouse("members", "remove", old.number, "--config", first.path)
    old.child.wait(20)
    cluster.nodes.remove(old)
    new = cluster.join(4, [int(old.public.rpartition(":")[2]), *free_ports(2)])
    roundhouse(
        "members", "add", 4, new.configuration["peer"]["listen"], "--wait", "--config", first.path)
    cluster.advance_until("its URL is known", lambda: any(
        str(each["node"]) == "4" for each in bot.view()["entrances"]))
    url = new.url + bot.desk.path
    bot.admin.post(f"{bot.path}/webhook", {"url": url})
    bot.standin.cut_webhook_route(bot.desk.bot, url)
    bot.write(2)
    cluster.advance_until("the webhook moves", lambda: bot.info()["url"] not in (url, ""), 60)
    bot.expect_all()


def test_without_a_fallback_the_webhook_tries_each_node_once_and_later_again(new_bot):
    bot = new_bot(nodes=3, level=NEWEST - 1)
    for node in bot.cluster.nodes:
        bot.standin.cut_webhook_route(bot.desk.bot, node.url)
    bot.write()
    visited = [bot.url]
    # The nodes' clocks also count the real time that the test takes.
    end = time.monotonic() + bot.cluster.skipped + 100
    while time.monotonic() + bot.cluster.skipped < end:
        bot.cluster.advance(5)
        if (url := wait_until("a webhook", lambda: bot.info()["url"])) != visited[-1]:
            visited.append(url)
    assert sorted(visited) == sorted(node.url + bot.desk.path for node in bot.cluster.nodes)
    wait_causes(bot, "updatesFailing")
    bot.standin.restore_webhook_route(bot.desk.bot, bot.url)
    bot.cluster.advance_until("the webhook returns", lambda: bot.info()["url"] == bot.url, 100)
    bot.expect_all()
