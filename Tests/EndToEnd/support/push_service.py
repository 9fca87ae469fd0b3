"""A Web Push service on this machine, which also plays the subscribed browsers.

It verifies each request's VAPID token with `cryptography` and decrypts its body with `http-ece`.
"""

import base64
import contextlib
import dataclasses
import http.server
import json
import secrets
import socket
import threading
import time

import http_ece
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils
from driver.waiting import wait_until

# The node settings that allow pushes to this machine.
SETTINGS = {"hooks": {"allowPrivate": True}}


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def decode(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def verify(authorization):
    """The claims and the public key of a `vapid` header. Raises if its signature is wrong."""
    scheme, parameters = authorization.split(" ", 1)
    fields = dict(part.strip().split("=", 1) for part in parameters.split(","))
    header, claims, signature = fields["t"].split(".")
    raw = decode(signature)
    assert (scheme, json.loads(decode(header))["alg"], len(raw)) == ("vapid", "ES256", 64)
    key = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), decode(fields["k"]))
    numbers = (int.from_bytes(half, "big") for half in (raw[:32], raw[32:]))
    key.verify(
        utils.encode_dss_signature(*numbers), f"{header}.{claims}".encode(),
        ec.ECDSA(hashes.SHA256()))
    return json.loads(decode(claims)), fields["k"]


@dataclasses.dataclass
class Push:
    """One request, and the status of its response."""

    headers: dict
    body: bytes
    payload: dict
    claims: dict
    server_key: str
    status: int
    at: float


class Subscription:
    """One browser's subscription. `json` is what its `PushSubscription.toJSON()` returns."""

    def __init__(self, origin):
        self.path = f"/push/{secrets.token_urlsafe(24)}"
        self.endpoint = origin + self.path
        self.key, self.auth = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)
        point = self.key.public_key().public_bytes(
            serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)
        self.json = {"endpoint": self.endpoint, "expirationTime": None,
                     "keys": {"p256dh": encode(point), "auth": encode(self.auth)}}
        self.pushes = []
        self.answer(201)

    def answer(self, status, headers=None):
        """Sets the response to further requests."""
        self.response = (status, headers or {})

    @property
    def payloads(self):
        """The decrypted payloads of the accepted pushes."""
        return [push.payload for push in self.pushes if push.status == 201]

    def wait(self, count, seconds=20):
        """Waits for so many accepted pushes, and returns the payloads of all."""
        wait_until(f"{count} pushes", lambda: len(self.payloads) >= count, seconds)
        return self.payloads

    def receive(self, headers, body):
        """Records a request, and returns the response's status and headers."""
        status, extra = self.response
        plain = http_ece.decrypt(body, private_key=self.key, auth_secret=self.auth)
        claims, key = verify(headers["Authorization"])
        self.pushes.append(
            Push(dict(headers), body, json.loads(plain), claims, key, status, time.monotonic()))
        return status, extra


class PushService:
    """Serves subscriptions until it is closed. With an `ssl.SSLContext` it uses HTTPS."""

    def __init__(self, tls=None):
        self.subscriptions = subscriptions = {}

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"]))
                known = subscriptions.get(self.path)
                status, headers = known.receive(self.headers, body) if known else (404, {})
                self.send_response(status)
                for name, value in {**headers, "Content-Length": "0"}.items():
                    self.send_header(name, value)
                self.end_headers()

            def log_message(self, *arguments):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        if tls:
            self.server.socket = tls.wrap_socket(self.server.socket, server_side=True)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.origin = f"{'https' if tls else 'http'}://127.0.0.1:{self.server.server_address[1]}"

    def subscribe(self):
        subscription = Subscription(self.origin)
        self.subscriptions[subscription.path] = subscription
        return subscription

    def close(self):
        # This wakes the server's thread, which would notice the end only at its next poll.
        with contextlib.suppress(OSError):
            socket.socket.shutdown(self.server.socket, socket.SHUT_RDWR)
        self.server.shutdown()
        self.server.server_close()

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.close()
