"""Debian's Glewlwyd, a real OpenID Connect provider, on loopback with its own SQLite file."""

import contextlib
import json
import pathlib
import secrets
import shutil
import sqlite3
import subprocess
from collections.abc import Iterator

from cryptography.hazmat.primitives import serialization
from driver.api import Api
from driver.processes import bound_to_parent
from driver.waiting import free_ports, wait_until
from openid_provider import Fields, first_key

SCHEMA = pathlib.Path("/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3")
SHARE, MODULES = pathlib.Path("/usr/share/glewlwyd"), "/usr/lib/glewlwyd"
# The schema creates this administrator.
ADMIN = {"username": "admin", "password": "password"}
PASSWORD = "a company password"
MEDIA_TYPES = {
    ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".json": "application/json"}


class Glewlwyd:
    """Administers a running server. Its host is `localhost`, so nodes are on another site."""

    def __init__(self, port: int) -> None:
        self.url = f"http://localhost:{port}"
        self.issuer = f"{self.url}/api/oidc"
        self.client_id, self.client_secret = "roundhouse", secrets.token_urlsafe(24)
        self.admin = Api(self.url)

    def enable_openid(self) -> None:
        """Adds the OpenID Connect plugin, with PKCE, refresh tokens and the claim `groups`."""
        cookie = self.admin.send("POST", "/api/auth/", ADMIN).headers["Set-Cookie"]
        self.admin.cookie = cookie.split(";")[0]
        users = self.admin.get("/api/mod/user/database")
        users["parameters"]["data-format"]["groups"] = {
            "multiple": True, "read": True, "write": True}
        self.admin.put("/api/mod/user/database", users)
        self.admin.put("/api/mod/user/database/reset", {})
        self._change("/api/scope/openid", {"password_required": True})
        key = first_key("RS256")
        private = key.private.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption())
        self.admin.post("/api/mod/plugin/", {"module": "oidc", "name": "oidc", "parameters": {
            "iss": self.issuer, "jwt-type": "rsa", "jwt-key-size": "256", "jwks-show": True,
            "key": private.decode(), "cert": key.public_pem.decode(), "subject-type": "public",
            "access-token-duration": 3600, "refresh-token-duration": 86400, "code-duration": 600,
            "refresh-token-rolling": True, "allow-non-oidc": False, "allowed-scope": ["openid"],
            **{f"auth-type-{kind}-enabled": kind in ("code", "refresh")
               for kind in ("code", "refresh", "token", "id-token", "none", "password", "client")},
            "pkce-allowed": True, "pkce-required": True,
            "name-claim": "mandatory", "email-claim": "mandatory",
            "claims": [{"name": "groups", "user-property": "groups", "type": "string",
                        "mandatory": True}]}})

    def add_client(self, redirect_uris: list[str]) -> None:
        self.admin.post("/api/client/", {
            "client_id": self.client_id, "name": "Roundhouse", "enabled": True, "scope": [],
            "confidential": True, "client_secret": self.client_secret,
            "redirect_uri": redirect_uris, "authorization_type": ["code", "refresh_token"],
            "token_endpoint_auth_method": ["client_secret_basic"]})

    def change_client(self, **changes: object) -> None:
        self._change(f"/api/client/{self.client_id}", changes)

    def add_user(self, login: str, *groups: str) -> None:
        self.admin.post("/api/user/", {
            "username": login, "name": login.title(), "email": f"{login}@acme.example",
            "password": PASSWORD, "enabled": True, "scope": ["openid", "g_profile"],
            "groups": groups})

    def delete_user(self, login: str) -> None:
        self.admin.send("DELETE", f"/api/user/{login}")

    def _change(self, path: str, changes: Fields) -> None:
        self.admin.put(path, {**self.admin.get(path), **changes})


def write_files(folder: pathlib.Path, port: int, url: str) -> pathlib.Path:
    """Writes the database, the web pages and the configuration file, whose path it returns."""
    database, pages, path = folder / "glewlwyd.db", folder / "pages", folder / "glewlwyd.conf"
    with contextlib.closing(sqlite3.connect(database)) as connection:
        connection.executescript(f"PRAGMA synchronous = OFF; {SCHEMA.read_text()}")
    # Glewlwyd follows no links out of this folder, and Debian's config.json links to a directory.
    shutil.copytree(
        SHARE / "webapp", pages, ignore=shutil.ignore_patterns("config.json", "*.map", "fonts"))
    shutil.copy(SHARE / "templates" / "config.json", pages)
    settings = {
        "port": port, "bind_address": "127.0.0.1", "external_url": url, "api_prefix": "api",
        "login_url": "login.html", "static_files_path": f"{pages}/", "cookie_secure": 0,
        "log_mode": "file", "log_file": str(folder / "glewlwyd.log"), "log_level": "DEBUG",
        "admin_scope": "g_admin", "profile_scope": "g_profile", "hash_algorithm": "SHA512",
        "user_module_path": f"{MODULES}/user", "client_module_path": f"{MODULES}/client",
        "user_auth_scheme_module_path": f"{MODULES}/scheme",
        "plugin_module_path": f"{MODULES}/plugin"}
    types = ", ".join(
        f'{{extension = "{extension}"; mime_type = "{kind}"; compress = 0}}'
        for extension, kind in MEDIA_TYPES.items())
    path.write_text("\n".join([
        *(f"{name} = {json.dumps(value)}" for name, value in settings.items()),
        f'database = {{type = "sqlite3"; path = "{database}"}}',
        f"static_files_mime_types = ({types})\n"]))
    return path


@contextlib.contextmanager
def running_glewlwyd(folder: pathlib.Path) -> Iterator[Glewlwyd]:
    """Runs a server that has no client and no users yet. Its log is `glewlwyd.log`."""
    [port] = free_ports(1)
    server = Glewlwyd(port)
    command = ["glewlwyd", f"--config-file={write_files(folder, port, server.url)}"]
    with subprocess.Popen(bound_to_parent(command), stdin=subprocess.DEVNULL) as process:
        def is_serving() -> object:
            assert process.poll() is None, f"Glewlwyd has exited; see {folder}"
            return server.admin.get("/config")

        try:
            wait_until("Glewlwyd serves", is_serving)
            server.enable_openid()
            yield server
        finally:
            process.kill()
