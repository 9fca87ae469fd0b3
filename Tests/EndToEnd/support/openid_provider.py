"""A mock OpenID Connect provider on loopback, with a sign-in page and switches for faults.

It requires PKCE, the client secret and a registered redirect URI. Codes and refresh tokens work
once. `company_sign_in.py` connects a cluster to it.
"""

import base64
import contextlib
import dataclasses
import functools
import hashlib
import hmac
import html
import http.server
import json
import secrets
import select
import socket
import threading
import time
import urllib.parse
from collections.abc import Callable
from typing import Any, Self

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa, utils

DISCOVERY = "/.well-known/openid-configuration"
TOKEN_SECONDS = 300
Fields = dict[str, Any]
# The status, the body (JSON unless it is a string) and further headers.
Response = tuple[int, object, dict[str, str]]


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def query_of(url: str) -> dict[str, str]:
    return dict(urllib.parse.parse_qsl(url.partition("?")[2]))


def changed(fields: Fields, changes: Fields) -> Fields:
    """The fields with the changes applied. None removes a field."""
    return {name: value for name, value in {**fields, **changes}.items() if value is not None}


def error(status: int, code: str) -> Response:
    return status, {"error": code}, {}


class Key:
    """A signing key for RS256 or ES256."""

    def __init__(self, algorithm: str, rsa_bits: int = 2048) -> None:
        self.algorithm, self.id = algorithm, secrets.token_hex(6)
        self.private: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey = (
            rsa.generate_private_key(65537, rsa_bits) if algorithm == "RS256"
            else ec.generate_private_key(ec.SECP256R1()))

    def sign(self, data: bytes) -> bytes:
        if isinstance(self.private, rsa.RSAPrivateKey):
            return self.private.sign(data, padding.PKCS1v15(), hashes.SHA256())
        r, s = utils.decode_dss_signature(self.private.sign(data, ec.ECDSA(hashes.SHA256())))
        return r.to_bytes(32) + s.to_bytes(32)

    @property
    def jwk(self) -> Fields:
        common = {"kid": self.id, "alg": self.algorithm, "use": "sig"}
        numbers = self.private.public_key().public_numbers()
        if isinstance(numbers, rsa.RSAPublicNumbers):
            modulus = numbers.n.to_bytes(self.private.key_size // 8)
            return {**common, "kty": "RSA", "n": encode(modulus), "e": "AQAB"}
        return {**common, "kty": "EC", "crv": "P-256", "x": encode(numbers.x.to_bytes(32)),
                "y": encode(numbers.y.to_bytes(32))}

    @property
    def public_pem(self) -> bytes:
        return self.private.public_key().public_bytes(
            serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo)


# An RSA key takes a while to generate, so providers start with the same one.
first_key = functools.cache(Key)


@dataclasses.dataclass
class Person:
    """An account at the provider. `refreshes` counts the successful refresh grants."""

    login: str
    subject: str
    claims: Fields
    is_enabled: bool = True
    refreshes: int = 0


@dataclasses.dataclass
class Faults:
    """Faults, and ways in which real providers differ. In the changes, None removes a field."""

    # Changes to the discovery document, an ID token's header and claims, and the responses of the
    # token and userinfo endpoints.
    discovery: Fields = dataclasses.field(default_factory=dict)
    header: Fields = dataclasses.field(default_factory=dict)
    claims: Fields = dataclasses.field(default_factory=dict)
    tokens: Fields = dataclasses.field(default_factory=dict)
    userinfo: Fields = dataclasses.field(default_factory=dict)
    # Fixed responses by path, such as {"/token": error(503, "temporarily_unavailable")}.
    responses: dict[str, Response] = dataclasses.field(default_factory=dict)
    # Replaces the signing of ID tokens.
    sign: Callable[[bytes], bytes] | None = None
    # Makes the user information a JWT with this signature.
    sign_userinfo: Callable[[bytes], bytes] | None = None
    # Closes every connection without a response.
    is_down: bool = False
    accepts_replays: bool = False
    refuses_refresh: bool = False
    keeps_refresh_tokens: bool = False
    refreshes_id_token: bool = True
    # Like Glewlwyd, responds to every failed refresh with an empty 400.
    hides_refresh_errors: bool = False
    # Like Dex, revokes a person's refresh token when they sign in again.
    has_one_token_per_person: bool = False
    # The error for an unknown code or a refused refresh token.
    refusal: str = "invalid_grant"


class Provider:
    """Serves one client until it is closed. Its page has a button for each login, and Cancel."""

    def __init__(self, algorithm: str = "RS256") -> None:
        # The secret has characters that both ways of client authentication must escape.
        self.client_id, self.client_secret = "roundhouse", f"{secrets.token_hex(12)}+/:%&="
        self.redirect_uris: list[str] = []
        self.people: dict[str, Person] = {}
        # The published keys. The last one signs.
        self.keys = [first_key(algorithm)]
        self.faults = Faults()
        self.now: Callable[[], float] = time.time
        # The path of each request, and every code, verifier and token so far.
        self.requests: list[str] = []
        self.issued: list[str] = []
        self._codes: dict[str, tuple[Person, Fields]] = {}
        self._refresh_tokens: dict[str, Person] = {}
        self._access_tokens: dict[str, Person] = {}
        self._lock = threading.Lock()
        self._server = Server(("127.0.0.1", 0), functools.partial(Handler, self))
        threading.Thread(target=self._server.serve_forever, daemon=True).start()
        self.issuer = f"http://127.0.0.1:{self._server.server_address[1]}"

    @property
    def settings(self) -> Fields:
        """What an administrator enters."""
        return {
            "issuer": self.issuer, "clientId": self.client_id, "clientSecret": self.client_secret}

    def add(self, login: str | None = None, **claims: object) -> Person:
        login = login or f"person-{secrets.token_hex(4)}"
        self.people[login] = Person(login, secrets.token_hex(10), changed({
            "preferred_username": login, "name": login.title(), "email": f"{login}@acme.example",
            "email_verified": True}, claims))
        return self.people[login]

    def is_idle(self) -> bool:
        """Whether no connection is open or waits to be accepted."""
        return self._server.is_idle()

    def rotate_key(self, algorithm: str = "ES256") -> None:
        """Signs with a new key, and withdraws the others."""
        self.keys = [Key(algorithm)]

    def approve(self, url: str, person: Person | None) -> str:
        """Signs in on the page at `url`, or cancels. Returns where the browser is sent."""
        assert url.startswith(f"{self.issuer}/authorize?"), url
        with self._lock:
            status, body, headers = self._authorize(
                query_of(url), {"login": person.login if person else ""})
        assert status == 303, body
        return headers["Location"]

    def respond(self, target: str, authorization: str, form: Fields) -> Response | None:
        path = target.partition("?")[0]
        routes: dict[str, Callable[[], Response]] = {
            DISCOVERY: lambda: (200, self._discovery(), {}),
            "/keys": lambda: (200, {"keys": [key.jwk for key in self.keys]}, {}),
            "/authorize": lambda: self._authorize(query_of(target), form),
            "/token": lambda: self._token(authorization, form),
            "/userinfo": lambda: self._userinfo(authorization)}
        with self._lock:
            self.requests.append(path)
            if self.faults.is_down:
                return None
            if path in self.faults.responses:
                return self.faults.responses[path]
            response = routes[path]() if path in routes else error(404, "not_found")
            is_hidden = self.faults.hides_refresh_errors and "refresh_token" in form
            return (400, "", {}) if is_hidden and response[0] != 200 else response

    def _discovery(self) -> Fields:
        return changed({
            "issuer": self.issuer,
            "authorization_endpoint": f"{self.issuer}/authorize",
            "token_endpoint": f"{self.issuer}/token",
            "userinfo_endpoint": f"{self.issuer}/userinfo",
            "jwks_uri": f"{self.issuer}/keys",
            "scopes_supported": ["openid", "profile", "email", "offline_access", "groups"],
            "response_types_supported": ["code"],
            "grant_types_supported": ["authorization_code", "refresh_token"],
            "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": ["RS256", "ES256"],
            "token_endpoint_auth_methods_supported": ["client_secret_basic"],
            "code_challenge_methods_supported": ["S256"]}, self.faults.discovery)

    def _authorize(self, query: Fields, form: Fields) -> Response:
        checks = {
            "client_id": query.get("client_id") == self.client_id,
            "redirect_uri": query.get("redirect_uri") in self.redirect_uris,
            "response_type": query.get("response_type") == "code",
            "scope": "openid" in query.get("scope", "").split(),
            "code_challenge_method": query.get("code_challenge_method") == "S256",
            **{name: name in query for name in ("code_challenge", "state", "nonce")}}
        if wrong := [name for name, is_right in checks.items() if not is_right]:
            return 400, f"Missing or wrong: {', '.join(wrong)}", {}
        if "login" not in form:
            buttons = "".join(
                f'<button name="login" value="{login}">{login or "Cancel"}</button>'
                for login in map(html.escape, [*self.people, ""]))
            return 200, f'<title>Acme</title><form method="post">{buttons}</form>', {}
        person = self.people.get(form["login"])
        if person and person.is_enabled:
            result = {"code": self._issue()}
            self._codes[result["code"]] = person, query
        else:
            result = {"error": "access_denied", "error_description": "Access was not granted."}
        fields = urllib.parse.urlencode({**result, "state": query["state"], "iss": self.issuer})
        return 303, "", {"Location": f"{query['redirect_uri']}?{fields}"}

    def _is_client(self, authorization: str, form: Fields) -> bool:
        method, given = "client_secret_post", [form.get("client_id"), form.get("client_secret")]
        if authorization.startswith("Basic "):
            if "client_secret" in form:
                return False
            parts = base64.b64decode(authorization.removeprefix("Basic ")).decode().split(":")
            method, given = "client_secret_basic", list(map(urllib.parse.unquote_plus, parts))
        methods = self._discovery().get(
            "token_endpoint_auth_methods_supported", ["client_secret_basic"])
        return method in methods and given == [self.client_id, self.client_secret]

    def _token(self, authorization: str, form: Fields) -> Response:
        if not self._is_client(authorization, form):
            return error(401, "invalid_client")
        if form.get("grant_type") == "authorization_code":
            return self._redeem(form)
        if form.get("grant_type") == "refresh_token":
            return self._refresh(form.get("refresh_token", ""))
        return error(400, "unsupported_grant_type")

    def _redeem(self, form: Fields) -> Response:
        if form.get("code") not in self._codes:
            return error(400, self.faults.refusal)
        person, query = self._codes[form["code"]]
        if not self.faults.accepts_replays:
            del self._codes[form["code"]]
        verifier = form.get("code_verifier", "")
        challenge = encode(hashlib.sha256(verifier.encode()).digest())
        if not (43 <= len(verifier) <= 128 and form.get("redirect_uri") == query["redirect_uri"]
                and hmac.compare_digest(challenge, query["code_challenge"])):
            return error(400, self.faults.refusal)
        self.issued.append(verifier)
        if self.faults.has_one_token_per_person:
            self._refresh_tokens = {
                token: owner for token, owner in self._refresh_tokens.items() if owner != person}
        return self._grant(person, query["nonce"], with_refresh_token=True)

    def _refresh(self, token: str) -> Response:
        person, faults = self._refresh_tokens.get(token), self.faults
        if not person or not person.is_enabled or faults.refuses_refresh:
            return error(400, self.faults.refusal)
        if not faults.keeps_refresh_tokens:
            del self._refresh_tokens[token]
        person.refreshes += 1
        return self._grant(person, None, with_refresh_token=not faults.keeps_refresh_tokens)

    def _grant(self, person: Person, nonce: str | None, with_refresh_token: bool) -> Response:
        tokens: Fields = {"token_type": "Bearer", "expires_in": TOKEN_SECONDS,
                          "access_token": self._issue(), "id_token": self._id_token(person, nonce)}
        self._access_tokens[tokens["access_token"]] = person
        if nonce is None and not self.faults.refreshes_id_token:
            del tokens["id_token"]
        if with_refresh_token:
            tokens["refresh_token"] = self._issue()
            self._refresh_tokens[tokens["refresh_token"]] = person
        return 200, changed(tokens, self.faults.tokens), {}

    def _id_token(self, person: Person, nonce: str | None) -> str:
        now = int(self.now())
        claims = changed({
            "iss": self.issuer, "sub": person.subject, "aud": self.client_id, "iat": now,
            "exp": now + TOKEN_SECONDS, "nonce": nonce, **person.claims}, self.faults.claims)
        return self._jwt(claims, self.faults.sign)

    def _jwt(self, claims: Fields, sign: Callable[[bytes], bytes] | None) -> str:
        key = self.keys[-1]
        header = changed({"alg": key.algorithm, "kid": key.id, "typ": "JWT"}, self.faults.header)
        signed = ".".join(encode(json.dumps(part).encode()) for part in (header, claims))
        return self._issue(f"{signed}.{encode((sign or key.sign)(signed.encode()))}")

    def _userinfo(self, authorization: str) -> Response:
        person = self._access_tokens.get(authorization.removeprefix("Bearer "))
        if not person or not person.is_enabled:
            return error(401, "invalid_token")
        claims = changed({"sub": person.subject, **person.claims}, self.faults.userinfo)
        if sign := self.faults.sign_userinfo:
            token = self._jwt({"iss": self.issuer, "aud": self.client_id, **claims}, sign)
            return 200, token, {"Content-Type": "application/jwt"}
        return 200, claims, {}

    def _issue(self, token: str | None = None) -> str:
        self.issued.append(token or secrets.token_urlsafe(24))
        return self.issued[-1]

    def close(self) -> None:
        # This wakes the server's thread, which would notice the end only at its next poll.
        with contextlib.suppress(OSError):
            self._server.socket.shutdown(socket.SHUT_RDWR)
        self._server.shutdown()
        self._server.server_close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class Server(http.server.ThreadingHTTPServer):
    """Knows of each connection from before it is accepted until its client has closed it."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._connections: set[object] = set()
        self._accepting = threading.Lock()

    def get_request(self) -> tuple[socket.socket, Any]:
        with self._accepting:
            connection, address = super().get_request()
            self._connections.add(connection)
        return connection, address

    def close_request(self, request: Any) -> None:
        super().close_request(request)
        self._connections.discard(request)

    def is_idle(self) -> bool:
        listener = select.poll()
        listener.register(self.socket, select.POLLIN)
        with self._accepting:
            return not listener.poll(0) and not self._connections


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def __init__(self, provider: Provider, *arguments: Any) -> None:
        self.provider = provider
        super().__init__(*arguments)

    def do_GET(self) -> None:
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        form = dict(urllib.parse.parse_qsl(sent, keep_blank_values=True))
        response = self.provider.respond(self.path, self.headers.get("Authorization", ""), form)
        self.close_connection = True
        if not response:
            return
        status, body, headers = response
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        kind = "text/html; charset=utf-8" if isinstance(body, str) else "application/json"
        self.send_response(status)
        for name, value in {"Content-Type": kind, "Content-Length": str(len(data)),
                            "Connection": "close", **headers}.items():
            self.send_header(name, value)
        # A node may have given up on the call.
        with contextlib.suppress(ConnectionError):
            self.end_headers()
            self.wfile.write(data)
            self.rfile.read()

    do_POST = do_GET

    def log_message(self, *_: Any) -> None:
        pass
