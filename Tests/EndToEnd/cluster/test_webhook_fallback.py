"""Long polling stands in for a webhook that has stopped delivering."""

import contextlib
import json
import socket
import threading
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from driver.api import request
from driver.waiting import wait_until
from held_levels import NEWEST
from intake import Intake
from node_control import lose_leader
from setup_folders import roundhouse

NAME = "support.example.test"
# Nothing listens at the first address.
DEAD, LIVE = "127.0.0.2", "127.0.0.1"
NewBot = Callable[..., Intake]


@pytest.fixture
def new_bot(new_cluster: Callable[..., Any]) -> NewBot:
    def make(nodes: int = 1, **changes: object) -> Intake:
        cluster = new_cluster(nodes=nodes, own_telegram=True, changes=changes)
        bot = Intake(cluster, cluster.standin)
        cluster.advance_until(
            "the public URLs are known", lambda: len(bot.view()["entrances"]) == nodes)
        return bot

    return make


@contextlib.contextmanager
def closing_proxy() -> Iterator[str]:
    """The URL of a server that closes every connection without a response."""
    def serve() -> None:
        with contextlib.suppress(OSError):
            while True:
                with listener.accept()[0] as client, contextlib.suppress(OSError):
                    client.shutdown(socket.SHUT_WR)
                    while client.recv(4096):
                        pass

    with socket.create_server((LIVE, 0)) as listener:
        threading.Thread(target=serve, daemon=True).start()
        yield f"http://{LIVE}:{listener.getsockname()[1]}"
        listener.shutdown(socket.SHUT_RDWR)


def use_name(bot: Intake, *addresses: str) -> None:
    bot.standin.set_dns(NAME, *addresses)
    bot.url = bot.url.replace(LIVE, NAME)


def wait_polled(bot: Intake) -> Any:
    """Waits until the messages arrive without the webhook, and returns the fallback."""
    bot.cluster.advance_until("the webhook is removed", lambda: not bot.info()["url"], 100)
    bot.expect_all()
    return bot.view()["fallback"]


def wait_registered(bot: Intake, within: int) -> None:
    bot.cluster.advance_until("the webhook is back", lambda: bot.info()["url"], within)
    bot.wait_synced()


def problems(api: Any) -> Any:
    return api.get("/api/v1/me")["projects"][0].get("botProblems", [])


def test_a_dead_address_is_survived_until_telegram_forgets_it(new_bot: NewBot) -> None:
    bot = new_bot()
    use_name(bot, DEAD, LIVE)
    bot.register()
    bot.standin.set_dns(NAME, LIVE)
    bot.write(3)
    first = wait_polled(bot)
    assert first["polling"] and first["error"] == "Connection refused"
    assert bot.view()["intake"] == "webhook"
    bot.wait_check("warning", "Connection refused")
    bot.cluster.advance_until("only the fallback is reported", lambda: problems(bot.admin) == [{
        "stopsReceiving": False, "stopsSending": False, "since": first["since"],
        "cause": "webhookBroken", "error": "Connection refused"}], 15)
    assert problems(bot.desk.browser("Ana")) == []
    test = bot.admin.post(f"{bot.path}/bot-test", {})["test"]
    assert test["failure"]["cause"] == "webhookFailing"

    # The next attempt gets the cached address again.
    wait_registered(bot, 80)
    assert bot.view()["ipAddress"] == DEAD
    bot.write(2)
    second = wait_polled(bot)
    assert second["since"] == first["since"] and second["retryAt"] > first["retryAt"]

    bot.cluster.advance(30 * 60, step=60)
    wait_registered(bot, 30)
    bot.cluster.advance_until(
        "Telegram forgets the address", lambda: bot.info()["ip_address"] == LIVE, 600, step=60)
    bot.write()
    bot.expect_all()
    bot.cluster.advance_until("the fallback ends", lambda: not problems(bot.admin), 25)
    assert bot.view()["fallback"] is None and bot.info()["url"] == bot.url


def test_a_proxy_that_closes_connections_raises_the_alert(new_bot: NewBot) -> None:
    bot = new_bot()
    with closing_proxy() as url:
        bot.admin.post(f"{bot.path}/webhook", {"url": url})
        bot.write(2)
        assert wait_polled(bot)["error"] is None
    bot.cluster.advance(15)
    metrics = request(f"http://{bot.cluster[1].operations}", "GET", "/metrics").body.decode()
    assert any(line.startswith("roundhouse_project_webhook_failing{") and line.endswith(" 1")
               for line in metrics.splitlines())
    # A manager's registration ends the fallback at once.
    bot.register()
    assert bot.view()["fallback"] is None
    bot.wait_synced()
    bot.write()
    bot.expect_all()
    assert bot.info()["url"] == bot.url


def test_the_webhook_tries_each_node_and_a_new_leader_continues(new_bot: NewBot) -> None:
    bot = new_bot(nodes=3)
    nodes = bot.cluster.nodes
    bot.register()
    for node in nodes:
        bot.standin.cut_webhook_route(bot.desk.bot, node.url)
    bot.write(2)
    visited = set()

    def falls_back() -> object:
        view = bot.view()
        visited.add(view["url"])
        return view["fallback"]

    bot.cluster.advance_until("the fallback", falls_back, 100)
    assert visited - {""} == {node.url + bot.desk.path for node in nodes}
    fallback = wait_polled(bot)
    lose_leader(bot.cluster)
    bot.write(2)
    bot.expect_all()
    assert bot.view()["fallback"]["since"] == fallback["since"]
    for node in nodes:
        bot.standin.restore_webhook_route(bot.desk.bot, node.url)
    wait_registered(bot, 80)
    bot.write()
    bot.expect_all()
    bot.cluster.advance_until("the fallback ends", lambda: not bot.view()["fallback"], 25)


def test_a_refused_registration_leaves_the_bot_polled(new_bot: NewBot) -> None:
    bot = new_bot()
    use_name(bot, DEAD)
    bot.register()
    bot.write()
    wait_polled(bot)
    bot.fail("setWebhook", 400, description="Bad Request: bad webhook: Failed to resolve host")
    bot.cluster.advance_until(
        "the refusal", lambda: "resolve" in bot.view()["fallback"]["error"], 100)
    bot.write()
    assert wait_polled(bot)["polling"]


@pytest.mark.parametrize("obstacle", ["another registration", "the previous level"])
def test_a_webhook_that_cannot_fall_back_is_reported(new_bot: NewBot, obstacle: str) -> None:
    if obstacle == "another registration":
        bot = new_bot()
        assert bot.telegram("setWebhook", url=bot.url)["ok"]
    else:
        bot = new_bot(newestLevel=NEWEST - 1)
        refused = bot.admin.attempt("POST", f"{bot.path}/webhook", {"ipAddress": LIVE})
        assert refused.status == 409 and not bot.info()["url"]
        bot.register()
    bot.standin.cut_webhook_route(bot.desk.bot, bot.url)
    bot.write()
    bot.cluster.advance(120)
    assert [each["cause"] for each in problems(bot.admin)] == ["updatesFailing"]
    assert bot.info()["url"] == bot.url and bot.view()["fallback"] is None


def test_a_fixed_address_bypasses_the_cache_and_outlasts_new_registrations(new_bot: NewBot) -> None:
    bot = new_bot()
    use_name(bot, DEAD, LIVE)
    refused = bot.admin.attempt("POST", f"{bot.path}/webhook", {"url": bot.url, "ipAddress": NAME})
    assert refused.status == 422 and not bot.info()["url"]

    def register(address: str) -> None:
        bot.cluster.advance(1)
        roundhouse("project", "webhook", bot.desk.id, bot.url, "--ip-address", address,
                   "--config", bot.cluster[1].path)

    register(LIVE)
    assert bot.view()["pointed"]["ipAddress"] == LIVE
    assert "webhookAddress" in json.dumps(bot.admin.get("/api/v1/audit"))
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    bot.wait_synced()
    bot.cluster.advance(1)
    bot.register()
    bot.write()
    bot.expect_all()
    assert bot.info()["ip_address"] == LIVE
    register("none")
    wait_until("Telegram uses DNS", lambda: bot.info()["ip_address"] == DEAD)
    assert bot.view()["pointed"]["ipAddress"] is None
