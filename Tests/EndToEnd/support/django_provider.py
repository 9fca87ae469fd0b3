"""django-oauth-toolkit, a real OpenID Connect provider that rotates its refresh tokens."""

import importlib
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from openid_provider import Fields, Person, Provider, Response

_thread = ThreadPoolExecutor(1)


def in_django(function: Callable[..., Any], *arguments: object) -> Any:
    return _thread.submit(function, *arguments).result()


class DjangoProvider(Provider):
    """The mock's listener serves as a reverse proxy in front of Django. `faults` has no effect."""

    def __init__(self) -> None:
        super().__init__()
        module = in_django(importlib.import_module, "django_site")
        self._site = module.Site(self.issuer.removeprefix("http://"))
        # Whether the next sign-in comes from the same browser as the last one.
        self.keeps_session = False
        # Whether the proxy responds with 504 after Django has processed a token request.
        self.loses_responses = False
        # The owner of each refresh token that was presented, valid or not.
        self.presented: list[Person] = []

    def add(self, login: str | None = None, **claims: object) -> Person:
        person = super().add(login, **claims)
        person.subject = in_django(
            self._site.add_user, person.login, person.claims["name"], person.claims["email"])
        self.set_groups(person, *person.claims.get("groups", []))
        return person

    def set_groups(self, person: Person, *names: str) -> None:
        in_django(self._site.set_groups, person.login, list(names))

    def deactivate(self, person: Person) -> None:
        in_django(self._site.deactivate, person.login)

    def revoke_tokens(self, person: Person) -> None:
        in_django(self._site.revoke_tokens, person.login)

    def approve(self, url: str, person: Person | None) -> str:
        assert person and url.startswith(self.issuer), url
        in_django(self._site.register, self.client_id, self.client_secret, self.redirect_uris)
        return str(in_django(
            self._site.authorize, url.removeprefix(self.issuer), person.login, self.keeps_session))

    def respond(self, target: str, authorization: str, form: Fields) -> Response:
        is_lost = self.loses_responses and "grant_type" in form
        login = in_django(self._site.owner, form.get("refresh_token"))
        response = in_django(
            self._site.respond, target, authorization, urllib.parse.urlencode(form))
        if person := self.people.get(login):
            person.refreshes += response.status_code == 200
            self.presented.append(person)
        self.requests.append(target)
        if is_lost:
            return 504, "<h1>Gateway Timeout</h1>", {}
        return response.status_code, response.text, {"Content-Type": response["Content-Type"]}
