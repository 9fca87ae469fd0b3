"""A cluster with company sign-in, a mock provider and a project, as the API tests use them."""

import secrets

import pytest
from company_sign_in import API, SETTINGS, Browser, register, set_up
from desk import Desk
from driver.api import ApiError
from driver.waiting import wait_until
from held_levels import outcome
from openid_provider import Provider

PASSWORD = "correct horse"
CHECK_SECONDS, RETRY_SECONDS = 300, 60


class Company:
    """A rule lets the group `support` reply in the project. Use it in a `with` statement."""

    def __init__(self, make_cluster, nodes=1, is_on=True, provider=Provider, **changes):
        self.cluster = make_cluster(nodes, changes={**SETTINGS, "logLevel": "debug", **changes})
        self.provider = provider()
        self.desk = Desk(self.cluster, None, [], {"scope": "allAgents", "pushNotifications": True})
        self.rule = {"value": "support", "project": self.desk.id, "permissions": ["reply"]}
        self.admin = (set_up(self.cluster, self.provider, claim="groups", rules=[self.rule])
                      if is_on else register(self.cluster, self.provider))
        self.admin.id = self.admin.get(f"{API}/me")["agent"]["id"]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.desk.close()
        self.provider.close()

    def browser(self, node=1, cookie=None):
        return Browser(self.provider, self.cluster[node].url, self.admin.seen, cookie)

    def person(self, **claims):
        """A person at the provider whom the rule matches."""
        return self.provider.add(**{"groups": ["staff", "support"], **claims})

    def employee(self, person=None):
        """A browser after a company sign-in, with its `person` and account `id`."""
        browser = self.browser()
        browser.person = person or self.person()
        browser.id = browser.enter(browser.person)["id"]
        return browser

    def local(self, login=None, **fields):
        """A browser after a password sign-in to a new account, with its `login` and `id`."""
        browser = self.browser()
        browser.login = login or f"local-{secrets.token_hex(4)}"
        browser.id = self.admin.post(f"{API}/agents", {
            "login": browser.login, "name": "Ana", "password": PASSWORD, **fields})["id"]
        browser.sign_in(browser.login, PASSWORD)
        return browser

    def linked(self, **fields):
        """Like `local`, but linked to a `person` whom no rule matches."""
        browser = self.local(**fields)
        browser.person = self.provider.add()
        browser.link(browser.person, PASSWORD)
        return browser

    def settings(self):
        return self.admin.get(f"{API}/sso")

    def change(self, **fields):
        return self.admin.put(f"{API}/sso", fields)

    def account(self, browser):
        return self.admin.get(f"{API}/agents/{browser.id}")

    def invite(self, browser):
        return self.admin.post(f"{API}/agents/{browser.id}/invitation")["url"].rpartition("/")[2]

    def try_password(self, login, password=PASSWORD):
        return outcome(self.browser(), "POST", "/sign-in", {"login": login, "password": password})

    def token_of(self, browser, *scopes):
        """A function like `outcome` that sends requests with a new API token of the account."""
        token = self.admin.post(
            f"{API}/tokens", {"name": "CRM", "scopes": scopes, "agent": browser.id})["token"]
        return lambda method, path, body=None: outcome(
            self.browser(), method, path, body, {"Authorization": f"Bearer {token}"})

    def last_audit(self, act):
        """The newest entry of an act, with its `changes` by field."""
        line = next(line for line in self.admin.all_items(f"{API}/audit") if line["act"] == act)
        return {**line, "changes": {each["field"]: each for each in line["changes"]}}

    def check(self, what, condition, seconds=CHECK_SECONDS):
        """Skips to the next check in one step, because a later step could time its calls out."""
        self.cluster.advance(seconds + 1, step=seconds + 1)
        return self.wait_checked(what, condition)

    def wait_checked(self, what, condition):
        """Waits for a condition, and until the leader has stored the provider's responses."""
        result = wait_until(what, condition)

        def is_idle():
            before = len(self.provider.requests)
            wait_until("the responses are read", self.provider.is_idle)
            # This write enters the log after them. A stored token leads to further requests.
            self.change()
            return self.provider.is_idle() and len(self.provider.requests) == before

        wait_until("the check ends", lambda: is_idle() and is_idle())
        return result

    def check_passes(self, browser, seconds=CHECK_SECONDS):
        """Skips to the next check, in which the account's refresh token must work."""
        before = browser.person.refreshes
        self.check("a refresh", lambda: browser.person.refreshes > before, seconds)
        assert is_signed_in(browser)

    def check_signs_out(self, browser, seconds=CHECK_SECONDS):
        """Disables the person, and skips to the check that signs them out."""
        browser.person.is_enabled = False
        self.check("the sign-in ends", lambda: not is_signed_in(browser), seconds)


def permissions(browser):
    projects = browser.get(f"{API}/me")["projects"]
    return {permission for project in projects for permission in project["permissions"]}


def is_signed_in(browser):
    return {200: True, "not_signed_in": False}[outcome(browser, "GET", "/me")]


def refusal(action, *arguments, **fields):
    """The problem with which an action fails. Every refusal must say what to do."""
    with pytest.raises(ApiError) as caught:
        action(*arguments, **fields)
    problem = caught.value.problem
    assert problem["detail"] and problem["hint"], problem
    return problem


def refused(action, *arguments, **fields):
    """The error code with which an action fails."""
    return refusal(action, *arguments, **fields)["code"]
