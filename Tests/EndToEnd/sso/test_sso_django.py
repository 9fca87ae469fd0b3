"""An account's life cycle against django-oauth-toolkit, with its sessions and token rotation."""

import pytest
from company import PASSWORD, RETRY_SECONDS, Company, is_signed_in, permissions, refusal, refused
from django_provider import DjangoProvider
from driver.api import request
from held_levels import outcome


@pytest.fixture
def own(new_cluster):
    with Company(new_cluster, provider=DjangoProvider) as company:
        yield company


@pytest.mark.parametrize("is_invited", [False, True])
def test_linking_asks_for_a_new_sign_in_and_waits_for_confirmation(own, is_invited):
    ana, tester, person = own.local(isAdmin=True), own.provider.add(), own.provider.add(name="Ana")
    ana.test_provider(tester)
    own.provider.keeps_session = True
    returned = (ana.begin(person, invitation=own.invite(ana), confirm=True) if is_invited
                else ana.begin(person, "/me/sso", password=PASSWORD, confirm=True))
    link = ana.finish(returned)["link"]
    assert (link["name"], link["account"], link["login"]) == (
        "Ana", person.claims["email"], ana.login)
    assert "sso" not in own.account(ana)
    own.provider.keeps_session = False
    assert ana.confirm(link)["id"] == own.employee(person).id == ana.id
    assert refused(own.employee, tester) == "sso_no_account"


def test_a_refusal_names_the_account_and_a_fresh_sign_in_takes_another(own):
    wrong, right, browser = own.provider.add(), own.person(), own.browser()
    assert refused(browser.enter, wrong) == "sso_no_account"
    own.provider.keeps_session = True
    assert refusal(browser.enter, right)["account"] == wrong.claims["email"]
    assert browser.enter(right, fresh=True)["id"] == own.employee(right).id
    assert own.admin.test_provider(wrong, fresh=True)["subject"] == wrong.subject


def test_the_test_finds_current_groups_and_an_ignored_acr(own):
    test = own.admin.test_provider(own.person(), parameters="max_age=300")
    assert test["warnings"] == [] and test["refusal"] is None and "groups" in test["currentClaims"]
    assert refused(own.admin.test_provider, parameters="acr_values=mfa") == "sso_weak_sign_in"


def test_each_check_follows_the_groups(own):
    own.change(rules=[own.rule, {**own.rule, "value": "leads", "permissions": ["view", "manage"]}])
    ana = own.employee(own.person(groups=["support", "leads"]))
    customers = ("GET", f"/projects/{own.desk.id}/customers?format=csv")
    assert outcome(ana, *customers) == 200
    for groups, left in [(["support"], {"reply"}), ([], set()), (["support"], {"reply"})]:
        own.provider.set_groups(ana.person, *groups)
        own.check("the permissions change", lambda left=left: permissions(ana) == left)
        assert outcome(ana, *customers) in ("forbidden", "not_found")
    line = own.last_audit("changedSSOAccount")
    assert (line["actor"], line["subject"]["id"]) == (None, ana.id)


def test_lost_responses_cost_one_token_and_raise_the_alert(own):
    staff, provider = [own.employee() for _ in range(6)], own.provider
    provider.presented.clear()
    provider.loses_responses = True
    assert "504" in own.check("a failure", lambda: own.settings()["checkFailure"])["detail"]
    [lost] = provider.presented
    metrics = request(f"http://{own.cluster[1].operations}", "GET", "/metrics").body
    assert b"\nroundhouse_sso_checks_failing 1\n" in metrics

    provider.requests.clear()
    own.check("another round", lambda: "/token/" in provider.requests, RETRY_SECONDS)
    assert provider.presented == [lost] and own.settings()["checkFailure"]
    assert all(map(is_signed_in, staff))

    provider.loses_responses = False
    own.check("the alert ends", lambda: not own.settings()["checkFailure"], RETRY_SECONDS)
    assert provider.presented[1] != lost
    assert [each.person.refreshes for each in staff] == [1] * 6
    assert [each.person for each in staff if not is_signed_in(each)] == [lost]
    assert permissions(own.employee(lost)) == {"reply"}


def test_a_deactivated_user_keeps_access_until_their_tokens_are_revoked(own):
    """The guide warns of providers that behave like this."""
    ana = own.employee()
    own.provider.deactivate(ana.person)
    own.check_passes(ana)
    own.provider.revoke_tokens(ana.person)
    own.check("the sign-in ends", lambda: not is_signed_in(ana))
    assert own.account(ana)["sso"]["status"] == "suspended"
