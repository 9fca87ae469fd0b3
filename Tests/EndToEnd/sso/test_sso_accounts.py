"""Which account a person gets: links, invitations and rules."""

import pytest
from company import PASSWORD, is_signed_in, permissions, refusal, refused
from company_sign_in import API
from driver.authenticator import Authenticator
from held_levels import outcome
from node_log import logged


@pytest.mark.quick
def test_an_email_address_links_nothing(company):
    ana = company.local("ana@acme.example")
    person = company.provider.add("ana", preferred_username=None)
    assert refused(company.employee, person) == "sso_no_account"
    person.claims["groups"] = ["support"]
    assert refused(company.employee, person) == "sso_login_taken"
    person.claims["email"] = "ANA@acme.example"
    assert refused(company.employee, person) == "sso_login_taken"
    assert "sso" not in company.account(ana)


def test_a_person_is_their_subject(company):
    ana = company.employee()
    successor = company.person(**ana.person.claims)
    ana.person.claims.update(email="renamed@acme.example", preferred_username="renamed")
    assert company.employee(ana.person).id == ana.id
    assert refused(company.employee, successor) == "sso_login_taken"


@pytest.mark.quick
def test_an_owner_links_and_an_administrator_unlinks(company):
    ana, person = company.local(), company.provider.add()
    assert not ana.get(f"{API}/me")["sso"]["linked"]
    assert refused(ana.link, person, "not the password") == "wrong_current_password"
    assert ana.link(person, PASSWORD)["id"] == company.employee(person).id == ana.id
    assert ana.get(f"{API}/me")["sso"] == {
        "name": "Acme", "linked": True, "hasPassword": True, "mayUsePassword": True}
    assert company.account(ana)["sso"] == {
        "subject": person.subject, "label": person.claims["email"], "status": "checked"}
    line = company.last_audit("changedSSOAccount")
    assert line["subject"]["id"] == ana.id and line["changes"]["companyAccount"]["after"]

    assert outcome(company.admin, "DELETE", f"/agents/{ana.id}/sso") == 204
    assert not is_signed_in(ana) and refused(company.employee, person) == "sso_no_account"
    line = company.last_audit("changedSSOAccount")
    assert line["actor"]["id"] == company.admin.id
    assert not line["changes"]["companyAccount"]["after"]


def test_a_person_and_an_account_have_one_link_each(company):
    ana = company.linked()
    assert refused(company.local().link, ana.person, PASSWORD) == "sso_already_linked"
    assert refused(ana.link, company.person(), PASSWORD) == "sso_already_linked"


def test_a_password_reset_ends_an_attempt_to_link(company):
    ana = company.local()
    returned = ana.begin(company.person(), "/me/sso", password=PASSWORD)
    company.admin.put(f"{API}/agents/{ana.id}", {"password": "another password"})
    assert refused(ana.finish, returned) == "sso_expired"
    assert "sso" not in company.account(ana)


@pytest.mark.parametrize("is_invited", [False, True])
def test_a_confirmation_works_once_and_only_in_its_browser(company, is_invited):
    ana, person = company.local(), company.provider.add()
    other = company.browser(cookie=ana.cookie)
    returned = (ana.begin(person, invitation=company.invite(ana), confirm=True) if is_invited
                else ana.begin(person, "/me/sso", password=PASSWORD, confirm=True))
    link, copy = ana.finish(returned)["link"], company.browser(cookie=ana.cookie)
    assert refused(other.confirm, link) == "sso_expired"
    other.post(f"{API}/sign-in/sso")
    assert refused(other.confirm, link) == "sso_expired"
    assert refused(ana.confirm, {"proof": returned["state"]}) == "sso_expired"
    assert outcome(ana, "POST", "/sign-in/sso/confirm", {"proof": link["proof"]},
                   {"Origin": "https://other.example"}) == "cross_site"
    assert "sso" not in company.account(ana)
    assert ana.confirm(link)["id"] == ana.id
    used = "invalid_link" if is_invited else "sso_expired"
    assert refused(copy.confirm, link) == used
    company.admin.send("DELETE", f"{API}/agents/{ana.id}/sso")
    assert refused(copy.confirm, link) == used


def test_a_confirmation_ends_with_its_sign_in_or_after_15_minutes(own):
    ana, wei = own.local(), own.local()
    links = [each.finish(each.begin(own.person(), "/me/sso", password=PASSWORD, confirm=True))
             for each in (ana, wei)]
    own.admin.post(f"{API}/agents/{ana.id}/offline")
    assert refused(ana.confirm, links[0]["link"]) == "sso_expired"
    own.cluster.advance(901, step=901)
    assert refused(wei.confirm, links[1]["link"]) == "sso_expired"


def test_an_invitation_links_once(company):
    ana, person = company.local(), company.provider.add()
    invitation, late = company.invite(ana), company.browser()
    returned = late.begin(company.provider.add(), invitation=invitation)
    assert company.browser().enter(person, invitation=invitation)["id"] == ana.id
    assert refused(late.finish, returned) == "invalid_link"
    assert refused(late.enter, person, invitation=invitation) == "invalid_link"
    assert company.employee(person).id == ana.id


def test_an_invitation_does_not_bypass_a_second_factor(company):
    ana, person, enter = company.local(), company.provider.add(), company.browser().enter
    app = Authenticator(ana).enrol(PASSWORD)
    invitation = company.invite(ana)
    assert refused(enter, person, invitation=invitation) == "code_required"
    assert refused(enter, person, invitation=invitation, code="wrong") == "wrong_code"
    assert enter(person, invitation=invitation, code=app.code())["id"] == ana.id


def test_a_sign_in_does_not_undo_archiving(company):
    ana = company.employee()
    company.admin.post(f"{API}/agents/{ana.id}/archive")
    assert refused(company.employee, ana.person) == "sso_account_inactive"


@pytest.mark.parametrize("groups", ["support", ["admin", "support"]], ids=str)
def test_a_rule_creates_an_account_without_a_password(company, groups):
    ana = company.employee(company.person(groups=groups))
    account = company.account(ana)
    assert (account["login"], account["isAdmin"], account["hasChosenPassword"]) == (
        ana.person.login, False, False)
    assert permissions(ana) == {"reply"} and not ana.get(f"{API}/me")["sso"]["hasPassword"]
    assert company.try_password(account["login"], "") == "wrong_password"
    changes = company.last_audit("changedSSOAccount")["changes"]
    assert changes[f"project {company.desk.id}"]["after"] == "reply"


@pytest.mark.parametrize("groups", [None, [], ["Support"], "supporters"], ids=str)
def test_without_a_matching_value_there_is_no_account(company, groups):
    assert refused(company.employee, company.person(groups=groups)) == "sso_no_account"


def test_claims_from_userinfo_count_only_for_the_same_subject(company):
    company.provider.faults.claims = {"groups": None}
    assert permissions(company.employee()) == {"reply"}
    company.provider.faults.userinfo = {"sub": "another person"}
    assert refused(company.employee) == "sso_invalid_token"


def test_a_claim_that_the_provider_left_out_changes_no_permissions(company):
    person = company.employee().person
    del person.claims["groups"]
    person.claims["_claim_names"] = {"groups": "source1"}
    assert permissions(company.employee(person)) == {"reply"}


@pytest.mark.parametrize(
    "claims", [{"_claim_names": {"groups": "source1"}}, {"hasgroups": True}], ids=str)
def test_a_group_overage_is_named(company, claims):
    person = company.provider.add(**claims)
    problem = refusal(company.employee, person)
    assert (problem["code"], problem["omittedClaim"]) == ("sso_no_account", "groups")
    assert "group overage" in problem["detail"]
    company.cluster.settle()
    assert (person.claims["email"],) in logged(company.cluster[1], "group overage", "account")
    [warning] = company.admin.test_provider(person)["warnings"]
    assert warning["code"] == "group_overage"


def test_an_account_gets_the_name_and_login_that_the_test_found_in_userinfo(company):
    company.provider.faults.claims = {"name": None, "preferred_username": None}
    person = company.person(name="Ana Díaz")
    for shown in (company.admin.test_provider(person), company.account(company.employee(person))):
        assert (shown["login"], shown["name"]) == (person.login, "Ana Díaz")
    company.provider.faults.responses = {"/userinfo": (503, "", {})}
    assert refused(company.employee) == "sso_unreachable"


@pytest.mark.parametrize("claim", ["groups", ""])
def test_deleting_every_rule_takes_back_its_permissions_at_once(own, claim):
    ana, wei = own.employee(), own.employee()
    own.admin.put(f"{API}/projects/{own.desk.id}/members", [
        {"agent": ana.id, "permissions": ["reply"]},
        {"agent": wei.id, "permissions": ["reply", "view"]}])
    own.change(claim=claim, rules=[])
    assert (permissions(ana), permissions(wei)) == (set(), {"view"})
    lost = {field: (each["before"], each["after"])
            for field, each in own.last_audit("changedSSO")["changes"].items()
            if field.startswith("granted ")}
    assert lost == {f"granted {own.desk.id} reply 1": (f"{ana.id} {wei.id}", None)}


def test_a_member_whom_a_manager_adds_again_outlasts_the_rule(own):
    ana = own.employee()
    for members in ([], [{"agent": ana.id, "permissions": ["reply"]}]):
        own.admin.put(f"{API}/projects/{own.desk.id}/members", members)
    ana.person.claims["groups"] = []
    assert permissions(own.employee(ana.person)) == {"reply"}


def test_a_rule_matches_only_a_verified_email_address(own):
    own.change(claim="email", rules=[{**own.rule, "value": "ana@acme.example"}])
    assert refused(own.employee, own.provider.add("ana", email_verified=False)) == "sso_no_account"
    assert permissions(own.employee(own.provider.add("ana"))) == {"reply"}


@pytest.mark.quick
def test_rules_take_back_only_what_they_gave(own):
    own.change(claim="realm_access.roles", rules=[
        own.rule, {**own.rule, "value": "leads", "permissions": ["view", "manage"]}])
    assert set(own.last_audit("changedSSO")["changes"]) == {"claim", "rule leads"}
    ana = own.linked()

    def with_roles(*roles):
        ana.person.claims["realm_access"] = {"roles": roles}
        return permissions(own.employee(ana.person))

    assert [with_roles(), with_roles("support"), with_roles()] == [set(), {"reply"}, set()]
    own.admin.put(
        f"{API}/projects/{own.desk.id}/members", [{"agent": ana.id, "permissions": ["view"]}])
    assert with_roles("support", "leads") == {"view", "reply", "manage"}
    assert "sso" not in ana.get(f"{API}/agents/{ana.id}"), "only administrators see links"
    assert with_roles("support") == {"view", "reply"}
    assert with_roles() == {"view"}
