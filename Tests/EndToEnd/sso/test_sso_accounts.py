"""Which account a person gets: links, invitations and rules."""

import pytest
from company import PASSWORD, is_signed_in, refused
from company_sign_in import API
from driver.authenticator import Authenticator
from held_levels import outcome


def permissions(browser):
    projects = browser.get(f"{API}/me")["projects"]
    return {permission for project in projects for permission in project["permissions"]}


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
