"""The shipped proxy configurations neither log nor repeat a bot program's calls, and log no
sign-in code and no customer's data.

Scripted servers take the nodes' places, because a node cannot be made to fail in each way.
"""

import contextlib
import http.server
import socketserver
import ssl
import threading

import pytest
from driver import telegram
from driver.api import request
from driver.seeding import SECRET, TOKEN
from driver.waiting import wait_until
from load_balancers import KINDS, issue_certificate

CALLS = f"/api/telegram/bot{TOKEN}"
CALLBACK = "/api/v1/sign-in/sso/callback"
CODE = "sign-in-code"


class ScriptedNode(http.server.BaseHTTPRequestHandler):
    """Responds as the query says: `drop` closes the connection, `busy` gives 503, and `keep` leaves
    the connection open for another request."""

    protocol_version = "HTTP/1.1"

    def respond(self):
        size = len(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        self.server.received.append((self.command, self.path, size))
        self.close_connection = True
        if not self.path.endswith(("?drop", "&drop")):
            is_unready = self.path == "/readyz" and not self.server.is_ready
            self.send_response(503 if is_unready or self.path.endswith("?busy") else 200)
            self.send_header("Content-Length", "0")
            self.send_header("Connection", "keep-alive" if self.path.endswith("?keep") else "close")
            self.end_headers()

    do_GET = do_POST = respond

    def log_message(self, *_):
        pass


def serve(balancer, node, received):
    host, port = node.public.split(":")
    server = http.server.ThreadingHTTPServer((host, int(port)), ScriptedNode)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    stem = balancer.folder / f"node{node.number}"
    tls.load_cert_chain(f"{stem}.pem", f"{stem}.key")
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    server.received, server.is_ready = received, True
    server.handle_error = lambda *_: None  # Health checks hang up early.
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    return server


def stop(server):
    server.shutdown()
    server.server_close()


@contextlib.contextmanager
def failing(server, before_closing=lambda: None):
    """Replaces a node with one that completes no TLS handshake. Yields its connections so far."""
    connections = []

    def handle(_connection, address, _server):
        connections.append(address)
        before_closing()

    class Listener(socketserver.ThreadingTCPServer):
        allow_reuse_address = True

    stop(server)
    listener = Listener(server.server_address, handle)
    threading.Thread(target=listener.serve_forever, args=(0.05,), daemon=True).start()
    try:
        yield connections
    finally:
        stop(listener)


@contextlib.contextmanager
def scripted_nodes(balancer):
    """Runs the load balancer and its nodes. Yields the nodes and a function for requests."""
    received = []

    def call(method, path, body=None, headers=None):
        """The status, and the body sizes of the copies that reached a node."""
        received.clear()
        status = request(balancer.url, method, path, headers, body, tls=balancer.tls).status
        return status, [size for *key, size in received if key == [method, path]]

    with contextlib.ExitStack() as stack:
        servers = [serve(balancer, node, received) for node in balancer.cluster.nodes]
        for server in servers:
            stack.callback(stop, server)
        stack.enter_context(balancer.running())
        yield servers, call


@pytest.mark.parametrize("kind", KINDS)
def test_calls_are_neither_logged_nor_repeated(new_cluster, kind):
    balancer = KINDS[kind](new_cluster(nodes=3, start=False))
    with scripted_nodes(balancer) as (servers, call):
        upload = bytes((50 << 20) + 1000)
        assert call("POST", f"{CALLS}/sendDocument", upload) == (200, [len(upload)])
        assert call("GET", f"/api/telegram/file/bot{TOKEN}/photos/1.jpg") == (200, [0])
        assert call("GET", f"/bot{TOKEN}/getMe") == (200, [0])
        assert call("GET", f"/bot{TOKEN}/sendMessage?busy") == (503, [0])
        for method in ("GET", "POST"):
            assert call(method, f"{CALLS}/sendMessage?busy") == (503, [0])

        # A node that refuses connections fails no call.
        stop(servers[0])
        for _ in range(12):
            assert call("POST", f"{CALLS}/sendMessage", b"text=Hello") == (200, [10])
            assert call("GET", f"{CALLS}/sendMessage") == (200, [0])
        for method in ("GET", "POST"):
            assert call(method, f"{CALLS}/sendMessage?drop") == (502, [0])
        assert call("GET", f"/bot{TOKEN}/sendMessage?drop") == (502, [0])

        # Other requests are still logged and, except by Caddy, repeated.
        assert (len(call("GET", "/api/v1/me?busy")[1]) > 1) == (kind != "caddy")
        wait_until("the request is logged", lambda: "/api/v1/me" in balancer.log.read_text())
    assert TOKEN.partition(":")[2] not in balancer.log.read_text()


@pytest.mark.parametrize("kind", KINDS)
def test_a_call_that_fails_on_a_reused_connection_is_not_repeated(new_cluster, kind):
    with scripted_nodes(KINDS[kind](new_cluster(nodes=3, start=False))) as (_, call):
        for _ in range(12):
            assert call("GET", f"{CALLS}/getMe?keep") == (200, [0])
        assert call("GET", f"{CALLS}/sendMessage?drop") == (502, [0])


@pytest.mark.parametrize("query", ["", "?drop"])
def test_nginx_sends_a_call_once_after_two_refused_connections(new_cluster, query):
    with scripted_nodes(KINDS["nginx"](new_cluster(nodes=3, start=False))) as (servers, call):
        # The first node has answered the readiness check, so the other two are next in turn.
        for server in servers[1:]:
            stop(server)
        assert call("POST", f"{CALLS}/sendMessage{query}", b"text=Hi") == (
            502 if query else 200, [7])


def test_nginx_does_not_repeat_a_call_that_its_second_attempt_sent(new_cluster):
    with scripted_nodes(KINDS["nginx"](new_cluster(nodes=3, start=False))) as (servers, call):
        stop(servers[1])
        assert call("GET", f"{CALLS}/sendMessage?drop") == (502, [0])


@pytest.mark.parametrize("path", [f"{CALLS}/sendMessage", "/api/v1/sessions"], ids=["bot", "api"])
def test_concurrent_calls_do_not_lead_nginx_back_to_a_dead_node(new_cluster, path):
    balancer = KINDS["nginx"](new_cluster(nodes=3, start=False))
    statuses = []
    turn = threading.Lock()

    def post():
        statuses.append(request(balancer.url, "POST", path, body=b"Hi", tls=balancer.tls).status)

    def call_the_other_nodes():
        # While one attempt waits, two more calls bring the round robin back to its node.
        if turn.acquire(blocking=False):
            post()
            post()
            turn.release()

    with scripted_nodes(balancer) as (servers, call):
        # Every node has now failed recently, so nginx uses the backup servers.
        assert call("GET", "/api/v1/me?busy")[0] == 503
        with failing(servers[0], call_the_other_nodes) as attempts:
            wait_until("a call tries the dead node", lambda: post() or attempts)
        assert set(statuses) == {200}
        assert servers[1].received.count(("POST", path, 2)) == len(statuses)


def test_nginx_tries_each_node_once(new_cluster):
    balancer = KINDS["nginx"](new_cluster(nodes=3, start=False))
    with scripted_nodes(balancer) as (servers, _), contextlib.ExitStack() as stack:
        attempts = [stack.enter_context(failing(server)) for server in servers]
        for calls in range(1, 7):
            answer = request(balancer.url, "GET", f"{CALLS}/sendMessage", tls=balancer.tls)
            assert (answer.status, answer.json()["error_code"]) == (502, 502)
            wait_until("each node is tried", lambda n=calls: min(map(len, attempts)) >= n)
            assert [len(each) for each in attempts] == [calls] * 3


def test_a_hung_node_costs_an_nginx_call_one_attempt(new_cluster):
    resumed = threading.Event()
    with (scripted_nodes(KINDS["nginx"](new_cluster(nodes=3, start=False))) as (servers, call),
          failing(servers[0], lambda: resumed.wait(30)) as attempts):

        def reaches_the_hung_node():
            assert call("GET", f"{CALLS}/sendMessage") == (200, [0])
            return attempts

        wait_until("a call tries the hung node", reaches_the_hung_node)
        resumed.set()
        assert len(attempts) == 1


def test_nginx_verifies_the_node_and_keeps_the_call_in_later_attempts(new_cluster):
    balancer = KINDS["nginx"](new_cluster(nodes=3, start=False))
    issue_certificate(balancer.folder, "node2", "Another node", "DNS:node1.example.com")
    with scripted_nodes(balancer) as (servers, call):
        stop(servers[0])
        upload = bytes(1 << 20)
        for _ in range(3):
            assert call("POST", f"{CALLS}/send%44ocument?caption=a%20%26+b", upload) == (
                200, [len(upload)])
        stop(servers[2])
        for _ in range(3):
            assert call("GET", f"{CALLS}/sendMessage") == (502, [])


@pytest.mark.parametrize("kind", KINDS)
def test_no_secret_is_logged(new_cluster, kind):
    balancer = KINDS[kind](new_cluster(nodes=3, start=False))
    with scripted_nodes(balancer) as (servers, call):
        assert call("GET", f"{CALLBACK}?code={CODE}&state=1")[0] == 200
        assert call("GET", f"{CALLBACK}?state=1&code={CODE}&drop")[0] == 502
        assert call("POST", "/telegram/1", b"{}", {telegram.SECRET_HEADER: SECRET})[0] == 200
        assert call("GET", f"/bot{TOKEN.replace(':', '%3a')}/getMe?drop") == (502, [0])
        assert call("GET", "/ad?promocode=spring")[0] == 200
        wait_until("the click is logged", lambda: "promocode=spring" in balancer.log.read_text())
        for server in servers:
            stop(server)
        for path in (f"{CALLS}/getMe", f"{CALLBACK}?code={CODE}"):
            assert call("GET", path)[0] in (502, 503)
    for secret in (CODE, SECRET, TOKEN.partition(":")[2]):
        assert secret not in balancer.log.read_text()


@pytest.mark.parametrize("kind", KINDS)
def test_no_customer_data_is_logged(new_cluster, kind):
    balancer, phone = KINDS[kind](new_cluster(nodes=3, start=False)), "4915123456789"
    headers = {"Roundhouse-Query": f"text={phone}",
               "Referer": f"{balancer.url}/api/v1/search?text={phone}"}
    requests = [
        ("GET", f"/api/v1/search?text={phone}"), ("GET", f"/api/v1/search?text={phone}&drop"),
        ("POST", f"/api/v1/sessions/7/files?caption={phone}"),
        ("POST", f"/api/v1/projects/1/customers/import?optOutValues={phone}"),
        ("GET", f"/api/v1/projects/1/customers/{phone}/summary?zone=UTC"),
        ("GET", f"/api/v1/projects/1/colleagues/{phone}")]
    with scripted_nodes(balancer) as (servers, call):
        for method, target in requests:
            # nginx logs a warning for a body that it buffers in a file.
            assert call(method, target, bytes(100_000) if method == "POST" else None, headers)[1]
        for server in servers:
            stop(server)
        for method, target in requests:
            assert call(method, target, None, headers)[0] in (502, 503)
        for path in ("/search", "/sessions/7/files", "/projects/1/customers/import",
                     "/projects/1/colleagues/"):
            wait_until("it is logged", lambda p=path: f"/api/v1{p}" in balancer.log.read_text())
    assert phone not in balancer.log.read_text()


def test_caddy_uses_unready_nodes_only_if_none_is_ready(new_cluster):
    balancer = KINDS["caddy"](new_cluster(nodes=3, start=False))

    def make_unready(*servers):
        for server in servers:
            server.is_ready = False
        # Two health checks run side by side, so a third line means that both have had their effect.
        wait_until("Caddy knows", lambda: all(balancer.log.read_text().count(
            f'"status_code":503,"host":"127.0.0.1:{each.server_port}"') > 2 for each in servers))

    with scripted_nodes(balancer) as (servers, call):
        make_unready(*servers[1:])
        assert {call("GET", "/readyz")[0] for _ in range(12)} == {200}
        make_unready(servers[0])
        for size in (10, 2 << 20):
            assert call("POST", f"{CALLS}/sendDocument", bytes(size)) == (200, [size])
        assert call("GET", f"{CALLS}/sendMessage?drop")[1] == [0]
    assert TOKEN.partition(":")[2] not in balancer.log.read_text()
