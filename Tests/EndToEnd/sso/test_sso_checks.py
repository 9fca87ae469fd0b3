"""The leader's checks of refresh tokens: who loses access, and who must not."""

import json

import pytest
from command import admin_json
from company import PASSWORD, RETRY_SECONDS, is_signed_in, permissions, refused
from company_sign_in import API
from desk import new_user
from driver.api import request
from driver.websocket import Closed, LiveFeed
from node_log import logged
from openid_provider import Faults, error
from push_service import PushService


def assignees(company):
    sessions = company.admin.sessions("all", project=company.desk.id)
    return [(session["owner"] or {}).get("id") for session in sessions]


@pytest.mark.quick
@pytest.mark.parametrize("mode", ["roundRobin", "onlineFirst"])
def test_a_disabled_person_loses_everything_until_they_sign_in_again(own, mode):
    # Being signed out is then not enough to get no sessions.
    own.admin.put(
        f"{API}/projects/{own.desk.id}", {"mode": mode, "assignOffline": {"afterSeconds": 0}})
    ana, wei = own.employee(), own.employee()
    by_token = own.token_of(ana, "read")
    for _ in range(2):
        own.desk.write(new_user(), "Hello")
    assert set(assignees(own)) == {ana.id, wei.id}
    with PushService() as service:
        ana.post(f"{API}/me/push/devices", service.subscribe().json)
        own.check("a first check", lambda: ana.person.refreshes and wei.person.refreshes)
        # The console opens shortly before the next check, because a long skip would close it.
        own.cluster.advance(280, step=280)
        feed = own.desk.feeds["Ana"] = LiveFeed(ana)
        feed.wait_for("hello", lambda event: event["type"] == "hello")
        own.check_signs_out(ana, seconds=20)
    feed.wait_for("the sign-out", lambda event: event["type"] == "signedOut")
    with pytest.raises(Closed):
        feed.wait_for("the end", lambda _: False)
    for _ in range(2):
        own.desk.write(new_user(), "Hello")
    assert assignees(own) == [wei.id] * 4 and is_signed_in(wei)
    assert by_token("GET", "/me") == "not_signed_in"
    assert own.account(ana)["sso"]["status"] == "suspended"
    line = own.last_audit("suspendedAgent")
    assert (line["actor"], line["subject"]["id"]) == (None, ana.id)
    assert {"isActive", "signIns"} <= set(line["changes"])
    assert refused(own.employee, ana.person) == "sso_denied"

    ana.person.is_enabled = True
    back = own.employee(ana.person)
    assert back.id == ana.id and not is_signed_in(ana)
    assert back.get(f"{API}/me/push")["devices"] == []
    assert [project["id"] for project in back.get(f"{API}/me")["projects"]] == [own.desk.id]


@pytest.mark.parametrize("keeps_tokens", [False, True])
def test_checks_repeat_and_a_password_does_not_avoid_them(own, keeps_tokens):
    own.provider.faults.keeps_refresh_tokens = keeps_tokens
    ana = own.linked()
    ana.sign_in(ana.login, PASSWORD)
    for _ in range(2):
        own.check_passes(ana)
    assert ana.person.refreshes == 2
    own.check_signs_out(ana)
    own.admin.put(f"{API}/agents/{ana.id}", {"password": PASSWORD})
    assert own.try_password(ana.login) == "wrong_password"


def token_endpoint(response):
    return Faults(responses={"/token": response})


OUTAGES = {
    "no response": Faults(is_down=True),
    "server error": token_endpoint(error(500, "invalid_grant")),
    "rate limit": token_endpoint(error(429, "slow_down")),
    "rejected secret": token_endpoint(error(401, "invalid_client")),
    "empty rejection": token_endpoint((400, "", {})),
    "firewall page": token_endpoint((403, "<h1>Blocked</h1>", {})),
    "maintenance page": token_endpoint((200, "<h1>Back soon</h1>", {})),
}


@pytest.mark.parametrize("name", OUTAGES)
def test_a_failing_provider_signs_nobody_out(own, name):
    ana = own.employee()
    own.provider.faults = OUTAGES[name]
    failure = own.check("a failure", lambda: own.settings()["checkFailure"], seconds=3600)
    assert failure["detail"] and is_signed_in(ana)
    metrics = request(f"http://{own.cluster[1].operations}", "GET", "/metrics").body
    assert b"\nroundhouse_sso_checks_failing 1\n" in metrics
    own.provider.faults = Faults()
    own.check("the retry", lambda: not own.settings()["checkFailure"], RETRY_SECONDS)
    assert ana.person.refreshes == 1 and is_signed_in(ana)


def test_an_unexplained_refusal_counts_only_if_the_client_is_accepted(own):
    ana, provider = own.employee(), own.provider
    provider.faults.hides_refresh_errors = True
    secret, provider.client_secret = provider.client_secret, "replaced"
    own.check("a failure", lambda: own.settings()["checkFailure"])
    assert is_signed_in(ana)
    provider.client_secret = secret
    own.check_signs_out(ana, RETRY_SECONDS)


def test_an_account_without_a_refresh_token_is_shown_as_unchecked(own):
    wei = own.employee()
    own.provider.faults.tokens = {"refresh_token": None}
    ana = own.employee()
    assert (own.account(ana)["sso"]["status"], own.settings()["unchecked"]) == ("unchecked", 1)
    own.check_signs_out(wei)
    assert is_signed_in(ana)


def test_a_refresh_token_that_is_too_long_is_logged(own):
    ana, token = own.employee(), "t" * 6000
    own.provider.faults.tokens = {"refresh_token": token}
    wei = own.employee()
    own.check("both are unchecked", lambda: own.settings()["unchecked"] == 2)
    own.cluster.settle()
    assert logged(own.cluster[1], "too long to keep", "account", "bytes") == [
        (wei.person.claims["email"], 6000), (ana.person.login, 6000)]
    assert token[:50] not in own.cluster[1].log.read_text() and is_signed_in(ana)
    assert [each["code"] for each in own.admin.test_provider()["warnings"]] == ["no_refresh_token"]


def test_an_absent_claim_changes_nothing_at_a_check(own):
    ana = own.employee()
    del ana.person.claims["groups"]
    own.check_passes(ana)
    assert permissions(ana) == {"reply"} and not own.settings()["checkFailure"]


@pytest.mark.parametrize("faults", [
    Faults(claims={"groups": ["support"]}), Faults(refreshes_id_token=False),
    Faults(responses={"/userinfo": (403, "", {})}), Faults(keeps_refresh_tokens=True),
], ids=["stale ID token", "no ID token", "no user information", "no rotation"])
def test_a_check_finds_the_current_claim(own, faults):
    ana = own.employee()
    own.provider.faults, ana.person.claims["groups"] = faults, []
    own.check("the permission goes", lambda: not permissions(ana))


def test_a_stale_id_token_gives_no_permission_back(own):
    ana = own.employee()
    own.provider.faults.claims, ana.person.claims["groups"] = {"groups": ["support"]}, ["other"]
    own.check("the permission goes", lambda: not permissions(ana))
    del ana.person.claims["groups"]
    # The second check begins only after the first one's result is stored.
    for _ in range(2):
        own.check_passes(ana)
    assert not permissions(ana)


def test_an_emergency_administrator_is_only_signed_out(own):
    chief, other = own.linked(isAdmin=True), own.linked(isAdmin=True)
    own.change(emergencyAdmins=[chief.id])
    chief.person.is_enabled = other.person.is_enabled = False
    own.check("both are signed out", lambda: not is_signed_in(chief) and not is_signed_in(other))
    assert [own.try_password(each.login) for each in (chief, other)] == [200, "wrong_password"]


def test_the_last_administrator_is_only_signed_out(own):
    person = own.provider.add()
    own.admin.link(person, own.cluster.admin_password)
    person.is_enabled = False
    own.cluster.advance_until("the sign-in ends", lambda: not is_signed_in(own.admin))
    assert own.try_password("admin", own.cluster.admin_password) == 200


def test_a_configuration_import_neither_ends_nor_repeats_a_suspension(own, tmp_path):
    def apply(agents):
        (file := tmp_path / "export.json").write_text(json.dumps(
            {"roundhouse": 1, "agents": agents, "projects": [], "links": []}))
        admin_json(own.cluster, "import", file)

    ana = own.employee()
    before = admin_json(own.cluster, "export")["agents"]
    own.check_signs_out(ana)
    during = admin_json(own.cluster, "export")["agents"]
    apply(before)
    assert own.account(ana)["sso"]["status"] == "suspended"
    ana.person.is_enabled = True
    back = own.employee(ana.person)
    apply(during)
    assert is_signed_in(back)


def test_testing_the_settings_again_does_not_suspend_the_tester(own):
    own.provider.faults.has_one_token_per_person = True
    chief = own.linked(isAdmin=True)
    chief.test_provider(chief.person)
    own.change()
    own.check_passes(chief)
