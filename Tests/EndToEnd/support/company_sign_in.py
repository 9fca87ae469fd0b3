"""Company sign-in through the API: a browser's round trip, and a cluster's set-up."""

import http.cookies
import time
from typing import Any

from clusters import LocalCluster
from driver.api import Answer, Api, Seen
from driver.waiting import wait_until
from openid_provider import Fields, Person, Provider, changed, query_of

API = "/api/v1"
# The node settings that allow a provider on this machine, and many sign-ins from one address.
SETTINGS = {"hooks": {"allowPrivate": True}, "limits": {"signInsPerMinute": 600}}


class Browser(Api):
    """An API client that keeps all its cookies, and visits the mock provider."""

    cookie: str | None

    def __init__(
        self, provider: Provider, url: str, seen: Seen | None = None, cookie: str | None = None,
    ) -> None:
        Api.__init__(self, url, cookie=cookie, seen=seen)
        self.provider = provider

    def attempt(self, method: str, path: str, body: Any = None, headers: Any = None) -> Answer:
        answer: Answer = Api.attempt(self, method, path, body, headers)
        jar = http.cookies.SimpleCookie(self.cookie or "")
        for header in answer.headers.get_all("Set-Cookie", []):
            jar.load(header)
        self.cookie = "; ".join(f"{name}={each.value}" for name, each in jar.items() if each.value)
        return answer

    def begin(self, person: Person | None, path: str = "/sign-in/sso", **body: object) -> Fields:
        """Starts an attempt and signs in at the provider, or cancels. Returns `finish`'s body."""
        url = Api.post(self, API + path, body)["url"]
        query = query_of(self.provider.approve(url, person))
        return changed(
            query, {"errorDescription": query.get("error_description"), "error_description": None})

    def finish(self, returned: Fields) -> Any:
        return Api.post(self, f"{API}/sign-in/sso/finish", returned)

    def confirm(self, link: Fields) -> Any:
        """Confirms the `link` that `finish` has returned, and returns the agent."""
        return Api.post(self, f"{API}/sign-in/sso/confirm", {"proof": link["proof"]})["agent"]

    def enter(self, person: Person | None, **body: object) -> Any:
        """Signs in, and returns the agent."""
        return self.finish(self.begin(person, "/sign-in/sso", **body))["agent"]

    def link(self, person: Person, password: str, **body: object) -> Any:
        """Links the signed-in account, and returns the agent."""
        return self.finish(self.begin(person, "/me/sso", password=password, **body))["agent"]

    def test_provider(self, person: Person | None = None, **changes: object) -> Any:
        """Runs the set-up test, and returns its result."""
        body = changed(self.provider.settings, changes)
        return self.finish(self.begin(person or self.provider.add(), "/sso/test", **body))["test"]


def register(cluster: LocalCluster, provider: Provider) -> Browser:
    """Gives the provider the cluster's redirect URIs and clock. Returns the administrator."""
    shared = getattr(cluster, "admin", None)
    admin = Browser(provider, cluster[1].url, shared.seen if shared else Seen())
    credentials = {"login": "admin", "password": cluster.admin_password}
    wait_until("the first account", lambda: admin.attempt(
        "POST", f"{API}/sign-in", credentials).status == 200)
    wait_until("feature level 5", lambda: admin.attempt("GET", f"{API}/sso").status == 200)
    provider.redirect_uris += [f"{node.url}{API}/sign-in/sso/callback" for node in cluster.nodes]
    provider.now = lambda: time.time() + cluster.skipped
    return admin


def set_up(cluster: LocalCluster, provider: Provider, **settings: object) -> Browser:
    """Turns company sign-in on, with these fields of `PUT /sso`. Returns the administrator."""
    admin = register(cluster, provider)
    proof = admin.test_provider()["proof"]
    Api.put(admin, f"{API}/sso", {"proof": proof, "name": "Acme", **settings})
    for node in cluster.running():
        node.wait_applied(admin.index)
    return admin
