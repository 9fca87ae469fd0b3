"""Leadership moves away from a node that cannot reach the Bot API, and only then."""

import contextlib
import itertools
import json
import socket
import ssl
import time

import pytest
from certificate_expiry import expire, self_signed
from driver.api import request
from driver.waiting import free_ports, wait_until
from intake import Intake
from node_control import lead, wait_connected
from proxies import SlowLink

TRANSFERS = "roundhouse_bot_api_leader_transfers_total"


class Route(SlowLink):
    """One node's way to the fake Telegram server. With `fault` set, new connections are closed
    at once (`b""`) or get these bytes as their response."""

    fault = None
    faults = 0
    hold = None

    def delay(self, cluster, *durations):
        """Holds new connections for each of these seconds in turn, by the cluster's clock."""
        turns = itertools.cycle(durations)

        def hold():
            seconds = next(turns)
            due = time.monotonic() + cluster.skipped + seconds
            wait_until("the delay ends", lambda: time.monotonic() + cluster.skipped >= due,
                       seconds + 30, every=0.002)

        self.hold = hold

    def _copy(self, source, sink, piece_bytes):
        if self.fault is None:
            if self.hold and source in self.sockets[1::2]:
                self.hold()
            return super()._copy(source, sink, piece_bytes)
        with contextlib.suppress(OSError):
            if source.getpeername() != self.target:
                source.recv(1 << 16)
                source.sendall(self.fault)
                source.shutdown(socket.SHUT_RDWR)
                self.faults += 1

    def fail(self, response=b""):
        self.fault = response
        for each in self.sockets[1:]:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)


def transfers(node):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return next(int(line.split()[1]) for line in text.splitlines() if line.startswith(TRANSFERS))


def configure(node, **telegram):
    node.configuration["telegram"] = telegram
    node.path.write_text(json.dumps(node.configuration))


@contextlib.contextmanager
def start_routed(cluster, standin, tls=None):
    """Starts the cluster, and gives a polled bot and each node's route."""
    with contextlib.ExitStack() as stack:
        routes = {}
        for node in cluster.nodes:
            routes[node] = stack.enter_context(Route(int(standin.url.rsplit(":", 1)[1])))
            configure(node, apiURL=routes[node].url)
        cluster.start()
        bot = Intake(cluster, standin, tls=tls, webhookSecret=None)
        bot.write()
        bot.expect_all()
        yield bot, routes


@pytest.fixture
def routed(new_cluster, standin):
    with start_routed(new_cluster(nodes=3, tls=True, start=False), standin) as started:
        yield started


def wait_only_route_leads(cluster, node):
    cluster.advance_until("leadership leaves and returns", lambda: node.is_ready() and all(
        other.status().get("reason") == "cannot reach Telegram"
        for other in cluster.nodes if other is not node), within=120)
    cluster.advance_until("the node leads", lambda: cluster.leader() is node)


def test_polling_moves_to_the_only_node_whose_packets_arrive(routed):
    bot, routes = routed
    leader = bot.cluster.wait_leader()
    refused, healthy = (node for node in bot.cluster.nodes if node is not leader)
    routes[leader].budget = 0
    routes[refused].fail()
    bot.write(3)
    bot.cluster.advance_until("leadership moves", lambda: bot.cluster.leader() is healthy)
    bot.expect_all()
    wait_until("the transfer is counted", lambda: transfers(leader) == 1)
    leader.wait_logged("transferred leadership to a node that reaches")


@pytest.mark.parametrize("delays", [(4,), (0, 4)], ids=["always", "every other time"])
def test_leadership_moves_to_a_node_whose_route_is_slow(routed, delays):
    bot, routes = routed
    leader = bot.cluster.wait_leader()
    refused, slow = (node for node in bot.cluster.nodes if node is not leader)
    routes[slow].delay(bot.cluster, *delays)
    routes[leader].fail()
    routes[refused].fail()
    bot.write(3)
    bot.cluster.advance_until("leadership moves", lambda: bot.cluster.leader() is slow)
    bot.expect_all()


@pytest.mark.parametrize("trouble", ["slow", "break"])
def test_the_only_node_that_reaches_telegram_leads_despite_an_expired_certificate(routed, trouble):
    bot, routes = routed
    cluster, leader = bot.cluster, bot.cluster.wait_leader()
    others = [node for node in cluster.nodes if node is not leader]
    for node in others:
        routes[node].fail()
    expire(cluster, [leader])
    wait_only_route_leads(cluster, leader)
    term = leader.status()["term"]
    # A node steps down at most once in 30 seconds.
    cluster.advance(30)
    if trouble == "slow":
        routes[leader].delay(cluster, 4)
    else:
        routes[leader].fail()
        cluster.advance(10)
        routes[leader].fault = None
    cluster.advance(40)
    assert leader.is_ready() and leader.status()["term"] == term


def test_an_expired_leader_waits_for_the_first_probe_of_a_restarted_peer(
        new_cluster, standin, tmp_path):
    short, lasting = self_signed(tmp_path, "short", 1), self_signed(tmp_path, "lasting", 90)
    cluster = new_cluster(nodes=3, start=False, certificate=lasting)
    leader = cluster[1]
    leader.configuration["public"].update(certificateFile=str(short[0]), keyFile=str(short[1]))
    tls = ssl.create_default_context(cadata=short[0].read_text() + lasting[0].read_text())
    with start_routed(cluster, standin, tls) as (_, routes):
        for node in cluster.nodes[1:]:
            routes[node].fail()
        for node in cluster.nodes:
            node.shim.set_clock(25 * 3600)
        wait_only_route_leads(cluster, leader)
        term = leader.status()["term"]
        cluster.advance(30)
        routes[cluster[2]].fault, routes[cluster[2]].budget = None, 0
        cluster[2].kill()
        cluster[2].start()
        wait_connected(cluster)
        cluster.advance(30)
        assert "certificateExpiresAt" in leader.status()["membership"][0]
        assert leader.is_ready() and leader.status()["term"] == term


def test_a_peers_brief_success_in_a_general_outage_changes_nothing(routed):
    bot, routes = routed
    cluster, leader = bot.cluster, bot.cluster.wait_leader()
    peer = routes[next(node for node in cluster.nodes if node is not leader)]
    for route in routes.values():
        route.fail()
    bot.write(3)
    cluster.advance(15)
    for _ in range(3):
        peer.fault = None
        cluster.advance(4.5)
        # Its packets are now dropped, so its last success shows until the next probe is overdue.
        peer.budget = 0
        cluster.advance(15)
        peer.fail()
        peer.budget = routes[leader].budget
    assert "the node is not ready" not in leader.log.read_text()


def test_a_firewall_page_with_status_200_moves_leadership(routed):
    bot, routes = routed
    leader = bot.cluster.wait_leader()
    routes[leader].fail(b"HTTP/1.1 200 OK\r\nContent-Length: 14\r\n\r\n<p>blocked</p>")
    bot.write(3)
    bot.cluster.advance_until("leadership moves", lambda: transfers(leader) == 1)
    bot.expect_all()


def test_trouble_that_every_node_would_have_moves_nothing(routed):
    bot, routes = routed
    leader = bot.cluster.wait_leader()
    term = leader.status()["term"]
    gateway = b"HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n"
    for route in routes.values():
        route.fail(gateway)
    bot.cluster.advance_until("the followers have probed for a while", lambda: all(
        route.faults >= 5 for route in routes.values()))
    # The outage ends, but the bot's own calls keep failing.
    for code in (500, 429, 401):
        bot.fail("getUpdates", code, count=1, retry_after=1 if code == 429 else None)
    for route in routes.values():
        route.fault = None
    wait_until("the leader notices", lambda: "the Bot API again" in leader.log.read_text())
    assert leader.status()["term"] == term
    assert [transfers(node) for node in bot.cluster.nodes] == [0, 0, 0]


@pytest.mark.parametrize("fault", ["tls", "proxy"])
def test_a_reply_and_a_new_secret_reach_telegram_through_another_leader(
        new_cluster, standin, fault):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    broken = cluster[1]
    if fault == "tls":
        configure(broken, apiURL=standin.url.replace("http:", "https:"), proxy="none")
    else:
        configure(broken, apiURL=standin.url, proxy=f"http://127.0.0.1:{free_ports(1)[0]}")
    cluster.start()
    lead(cluster, cluster[2])
    bot = Intake(cluster, standin)
    bot.register()
    bot.write()
    bot.expect_all()
    bot.wait_synced()
    lead(cluster, broken)
    session = bot.desk.session_of(bot.user)["id"]
    bot.desk.browser("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Welcome"})
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    cluster.advance_until("leadership moves", lambda: transfers(broken) == 1)
    wait_until("the reply", lambda: "Welcome" in json.dumps(standin.chat(bot.desk.bot, bot.user)))
    bot.wait_synced()
    assert cluster.wait_leader() is not broken and transfers(broken) == 1
