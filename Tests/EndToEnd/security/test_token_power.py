"""No chain of requests lets an API token reset a second factor or lift the requirement."""

import itertools
import subprocess

import pytest
from driver.api import Api
from driver.authenticator import Authenticator
from driver.processes import binary
from held_levels import outcome, start_signed_in

API = "/api/v1"
PASSWORD = "known to the token"
NUMBERS = itertools.count()
REFUSED = ["token_managed"] * 2


class Office:
    """A cluster that requires two-factor sign-in, its owner, and the owner's `manage` token."""

    def __init__(self, make):
        self.cluster, self.owner = start_signed_in(make)
        self.owner_id = self.owner.get(f"{API}/me")["agent"]["id"]
        Authenticator(self.owner).enrol(self.cluster.admin_password)
        self.owner.put(f"{API}/two-factor", {"required": True})
        token = self.owner.post(f"{API}/tokens", {"name": "HR", "scopes": ["manage"]})["token"]
        self.bearer = {"Authorization": f"Bearer {token}"}

    def by_token(self, method, path, body=None, **headers):
        return Api(self.owner.url).attempt(method, API + path, body, {**self.bearer, **headers})

    def account(self, creator=None, **fields):
        return (creator or self.owner).post(f"{API}/agents", new_account(**fields))

    def enter(self, account, password=PASSWORD):
        api = Api(self.owner.url)
        api.sign_in(account["login"], password)
        Authenticator(api).enrol(password)
        return api

    def powers(self, api):
        return [outcome(api, "DELETE", f"/agents/{self.owner_id}/two-factor"),
                outcome(api, "PUT", "/two-factor", {"required": False})]


def new_account(**fields):
    return {"login": f"user{next(NUMBERS)}", "name": "U", "password": PASSWORD, **fields}


@pytest.fixture(scope="module")
def shared(module_cluster):
    return Office(module_cluster)


def created(office):
    return office.by_token("POST", "/agents", new_account(isAdmin=True)).json()


def promoted(office):
    path = f"/agents/{office.account()['id']}"
    return office.by_token("PUT", path, {"isAdmin": True}).json()


def promoted_by_the_owner(office):
    account = office.by_token("POST", "/agents", new_account()).json()
    return office.owner.put(f"{API}/agents/{account['id']}", {"isAdmin": True})


def given_a_password(office):
    path = f"/agents/{office.account(isAdmin=True, password='another one')['id']}"
    return office.by_token("PUT", path, {"password": PASSWORD}).json()


def invited(office):
    account = office.account(isAdmin=True)
    url = office.by_token("POST", f"/agents/{account['id']}/invitation").json()["url"]
    Api(office.owner.url).post(
        f"{API}/sign-in/link", {"token": url.split("/")[-1], "password": PASSWORD})
    return account


def restored(office):
    path = f"/agents/{office.account(isAdmin=True)['id']}"
    office.owner.post(f"{API}{path}/archive")
    return office.by_token("POST", f"{path}/restore").json()


def created_by_such_an_account(office):
    return office.account(office.enter(created(office)), isAdmin=True)


def given_a_password_by_such_an_account(office):
    path = f"{API}/agents/{office.account(isAdmin=True)['id']}"
    return office.enter(created(office)).put(path, {"password": PASSWORD})


@pytest.mark.parametrize("way", [
    created, promoted, promoted_by_the_owner, given_a_password, invited, restored,
    created_by_such_an_account, given_a_password_by_such_an_account])
def test_an_administrator_that_a_token_set_up_is_restricted(shared, way):
    account = way(shared)
    api = shared.enter(account)
    assert shared.powers(api) == REFUSED
    change = {"password": "a new password", "currentPassword": PASSWORD}
    assert api.put(f"{API}/agents/{account['id']}", change)["isTokenManaged"]
    assert shared.powers(api) == REFUSED


def test_a_retry_does_not_reveal_the_link_that_the_owner_issued(shared):
    path, key = f"/agents/{created(shared)['id']}/invitation", {"Idempotency-Key": "invite"}
    assert [shared.by_token("POST", path, **key).status for _ in range(2)] == [200, 200]
    shared.owner.post(API + path)
    assert shared.by_token("POST", path, **key).status == 403


def test_a_token_cannot_end_the_delay_after_wrong_codes(shared):
    account = shared.account(isAdmin=True)
    shared.enter(account)
    guess = {"login": account["login"], "password": PASSWORD, "code": "wrong"}
    for _ in range(5):
        assert outcome(Api(shared.owner.url), "POST", "/sign-in", guess) == "wrong_code"
    assert shared.by_token("PUT", f"/agents/{account['id']}", {"password": PASSWORD}).status == 200
    assert outcome(Api(shared.owner.url), "POST", "/sign-in", guess) == "too_many_codes"


def test_the_restriction_lasts_until_a_person_sets_the_password(new_cluster):
    office = Office(new_cluster)
    first, second, untouched = created(office), created(office), office.account(isAdmin=True)
    office.by_token("PUT", f"/agents/{untouched['id']}", {"isAdmin": True, "isActive": True})
    office.cluster.stop()
    office.cluster.start()

    def restricted():
        agents = office.owner.get(f"{API}/agents")["items"]
        return [each["id"] for each in agents if each.get("isTokenManaged")]

    assert restricted() == [first["id"], second["id"]]
    subprocess.run(
        [binary("roundhouse"), "reset-password", second["login"], "--config",
         office.cluster[1].path], check=True, capture_output=True, timeout=60)
    office.owner.put(f"{API}/agents/{first['id']}", {"password": "from the owner"})
    assert restricted() == []
    assert office.powers(office.enter(first, "from the owner")) == [204, 200]
