"""The shipped proxy configurations neither log nor repeat a bot program's calls.

Scripted servers take the nodes' places, because a node cannot be made to fail in each way.
"""

import contextlib
import http.server
import ssl
import threading

import pytest
from driver.api import request
from driver.seeding import TOKEN
from driver.waiting import wait_until
from load_balancers import KINDS

CALLS = f"/api/telegram/bot{TOKEN}"


class ScriptedNode(http.server.BaseHTTPRequestHandler):
    """Responds as the query says: `drop` closes the connection, and `busy` gives 503."""

    protocol_version = "HTTP/1.1"

    def respond(self):
        size = len(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        self.server.received.append((self.command, self.path, size))
        self.close_connection = True
        if not self.path.endswith("?drop"):
            self.send_response(503 if self.path.endswith("?busy") else 200)
            self.send_header("Content-Length", "0")
            self.send_header("Connection", "close")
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
    server.received = received
    server.handle_error = lambda *_: None  # Health checks hang up early.
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    return server


def stop(server):
    server.shutdown()
    server.server_close()


@pytest.mark.parametrize("kind", KINDS)
def test_calls_are_neither_logged_nor_repeated(new_cluster, kind):
    balancer = KINDS[kind](new_cluster(nodes=3, start=False))
    received = []

    def call(method, path, body=None):
        """The status, and the body sizes of the copies that reached a node."""
        received.clear()
        status = request(balancer.url, method, path, body=body, tls=balancer.tls).status
        return status, [size for *key, size in received if key == [method, path]]

    with contextlib.ExitStack() as stack:
        servers = [serve(balancer, node, received) for node in balancer.cluster.nodes]
        for server in servers:
            stack.callback(stop, server)
        stack.enter_context(balancer.running())

        upload = bytes((50 << 20) + 1000)
        assert call("POST", f"{CALLS}/sendDocument", upload) == (200, [len(upload)])
        assert call("GET", f"/api/telegram/file/bot{TOKEN}/photos/1.jpg") == (200, [0])
        assert call("GET", f"/bot{TOKEN}/getMe") == (200, [0])
        assert call("GET", f"/bot{TOKEN}/sendMessage?busy") == (503, [0])
        for method in ("GET", "POST"):
            assert call(method, f"{CALLS}/sendMessage?busy") == (503, [0])

        # A node that refuses connections fails no call.
        stop(servers[0])
        for _ in range(3):
            assert call("POST", f"{CALLS}/sendMessage", b"text=Hello") == (200, [10])
            assert call("GET", f"{CALLS}/sendMessage") == (200, [0])
        for method in ("GET", "POST"):
            assert call(method, f"{CALLS}/sendMessage?drop") == (502, [0])
        assert call("GET", f"/bot{TOKEN}/sendMessage?drop") == (502, [0])

        # Other requests are still repeated and logged.
        assert len(call("GET", "/api/v1/me?busy")[1]) > 1
        wait_until("the request is logged", lambda: "/api/v1/me?busy" in balancer.log.read_text())
    assert TOKEN.partition(":")[2] not in balancer.log.read_text()
