"""Testing, saving, replacing and turning off the provider, and who may do so."""

import json

import pytest
from api_description import description
from company import PASSWORD, Company, is_signed_in, refusal, refused
from company_sign_in import API, Browser, set_up
from held_levels import outcome
from openid_provider import DISCOVERY, Provider, error, query_of

METHODS = f"{API}/sign-in/methods"


def test_a_provider_takes_effect_only_when_its_test_is_saved(new_cluster):
    with Company(new_cluster, is_on=False) as company:
        admin, provider, before = company.admin, company.provider, company.settings()
        assert (before["provider"], before["redirectUris"]) == (None, provider.redirect_uris)
        person = company.person(name="Ana")
        test = admin.test_provider(person)
        assert (test["subject"], test["login"], test["name"], test["warnings"]) == (
            person.subject, person.login, "Ana", [])
        assert test["claims"]["groups"] == ["staff", "support"]
        assert company.settings() == before and "sso" not in admin.get(f"{API}/me")
        assert company.browser().get(METHODS) == {"sso": None, "passwords": True}
        assert refused(company.employee) == "sso_off"
        assert refusal(company.change, name="Acme")["field"] == "proof"
        assert refused(company.change, proof=test["proof"][::-1]) == "sso_expired"

        saved = company.change(proof=test["proof"], name="Acme")
        assert saved["provider"] == test["provider"] == {
            "issuer": provider.issuer, "clientId": "roundhouse", "parameters": "",
            "scopes": "openid profile email offline_access"}
        assert company.browser().get(METHODS) == {"sso": {"name": "Acme"}, "passwords": True}
        assert refused(company.employee) == "sso_no_account"
        line = company.last_audit("changedSSO")
        assert (line["actor"]["id"], line["subject"]["kind"]) == (admin.id, "cluster")
        assert line["changes"]["issuer"]["after"] == provider.issuer
        assert line["changes"]["clientSecret"]["secret"]
        assert provider.client_secret not in json.dumps([test, saved, line])


def test_the_responses_that_need_a_provider_are_as_described(company):
    """test_api_fuzz.py sees only a cluster without one."""
    from jsonschema import Draft202012Validator

    admin, ana = company.admin, company.employee()
    company.provider.faults.tokens = {"refresh_token": None}
    tested = admin.finish(admin.begin(ana.person, "/sso/test", **company.provider.settings))
    wei = company.local()
    asked = wei.finish(wei.begin(company.person(), "/me/sso", password=PASSWORD, confirm=True))
    for name, body in [
            ("SSOResult", asked), ("AuditLines", admin.get(f"{API}/audit", log="signIns")),
            ("Problem", refusal(company.employee, company.provider.add(hasgroups=True))),
            ("SSOResult", tested), ("SSOResult", ana.finish(ana.begin(ana.person))),
            ("SSOSettings", company.settings()), ("SignInMethods", ana.get(METHODS)),
            ("Agent", company.account(ana)), ("Me", ana.get(f"{API}/me")),
            ("AuditLines", admin.get(f"{API}/audit"))]:
        schema = {**description(), "$ref": f"#/components/schemas/{name}"}
        Draft202012Validator(schema).validate(body)


def test_a_proof_works_only_for_the_administrator_who_tested(company):
    proof = company.local(isAdmin=True).test_provider()["proof"]
    assert refused(company.change, proof=proof) == "sso_expired"


def test_the_test_warns_if_people_cannot_be_checked(company):
    def warnings():
        return [warning["code"] for warning in company.admin.test_provider()["warnings"]]

    company.provider.faults.refusal = "invalid_request"
    assert warnings() == ["refusal_unclear"]
    company.provider.faults.refuses_refresh = True
    assert warnings() == ["refresh_failed"]
    company.provider.faults.tokens = {"refresh_token": None}
    assert warnings() == ["no_refresh_token"]


def test_the_test_says_whether_checks_can_read_the_claim(company):
    person, faults = company.person(), company.provider.faults
    assert "groups" in company.admin.test_provider(person)["currentClaims"]
    faults.userinfo, faults.refreshes_id_token = {"groups": None}, False
    test = company.admin.test_provider(person)
    assert "groups" in test["claims"] and "groups" not in test["currentClaims"]
    assert [warning["code"] for warning in test["warnings"]] == ["no_current_claims"]
    faults.userinfo = {"groups": ["staff"]}
    [warning] = company.admin.test_provider(person)["warnings"]
    assert warning["code"] == "claims_differ"


def test_the_test_predicts_a_refusal_and_both_name_the_account(company):
    archived = company.employee()
    company.admin.post(f"{API}/agents/{archived.id}/archive")
    for code, person in [("sso_no_account", company.provider.add()),
                         ("sso_login_taken", company.person(preferred_username="admin")),
                         ("sso_account_inactive", archived.person)]:
        predicted = company.admin.test_provider(person)["refusal"]
        problem = refusal(company.employee, person)
        assert predicted == {"code": code, "detail": problem["detail"]}
        assert (problem["code"], problem["account"]) == (code, person.claims["email"])
        assert problem["account"] in problem["detail"]


def test_entras_discovery_url_keeps_its_application(own, monkeypatch):
    targets, respond = set(), own.provider.respond

    def record(target, *request):
        targets.add(target)
        return respond(target, *request)

    monkeypatch.setattr(own.provider, "respond", record)
    test = own.admin.test_provider(issuer=f"{own.provider.issuer}{DISCOVERY}?appid=1-a")
    saved = own.change(proof=test["proof"])["provider"]
    assert (saved["issuer"], saved["parameters"]) == (own.provider.issuer, "appid=1-a")
    own.check_passes(own.employee())
    assert {each for each in targets if DISCOVERY in each} == {f"{DISCOVERY}?appid=1-a"}


@pytest.mark.parametrize("changes", [
    {"issuer": "https://other.example"}, {"token_endpoint": None}, {"jwks_uri": None},
    {"authorization_endpoint": "javascript:void(0)"}], ids=str)
def test_a_bad_discovery_document_fails_the_test(company, changes):
    company.provider.faults.discovery = changes
    assert refused(company.admin.test_provider) == "sso_misconfigured"


def test_a_wrong_secret_or_address_fails_the_test(company):
    test, faults = company.admin.test_provider, company.provider.faults
    assert refused(test, clientSecret="wrong") == "sso_misconfigured"
    for response in (error(404, "not_found"), (200, "<h1>Welcome</h1>", {})):
        faults.responses = {DISCOVERY: response}
        assert refused(test) == "sso_misconfigured"
    faults.is_down = True
    assert refused(test) == "sso_unreachable"


@pytest.mark.parametrize("methods", [None, ["client_secret_post"]])
def test_the_secret_is_sent_as_the_provider_asks(company, methods):
    company.provider.faults.discovery = {"token_endpoint_auth_methods_supported": methods}
    assert company.admin.test_provider()["warnings"] == []


def test_the_stored_secret_goes_only_to_the_stored_provider(company):
    assert company.admin.test_provider(clientSecret=None)["proof"]
    for change in ({"issuer": f"{company.provider.issuer}/other"}, {"clientId": "other"}):
        problem = refusal(company.admin.test_provider, clientSecret=None, **change)
        assert problem["field"] == "clientSecret"


def test_scopes_and_parameters_reach_the_provider(own):
    own.provider.faults.discovery = {"scopes_supported": ["openid", "email", "phone"]}
    assert own.admin.test_provider()["provider"]["scopes"] == "openid email"
    for parameters in ("redirect_uri=x", "max_age=1h"):
        assert refusal(own.admin.test_provider, parameters=parameters)["field"] == "parameters"
    test = own.admin.test_provider(scopes="openid groups", parameters="prompt=consent")
    own.change(proof=test["proof"])
    query = query_of(own.browser().post(f"{API}/sign-in/sso")["url"])
    assert (query["scope"], query["prompt"]) == ("openid groups", "consent")
    url = own.browser().post(f"{API}/sign-in/sso", {"fresh": True})["url"]
    assert (url.count("prompt="), query_of(url)["prompt"]) == (1, "login consent")


def test_a_private_provider_needs_the_setting(new_cluster):
    with Company(new_cluster, is_on=False, sso={"allowPrivate": False}) as company:
        assert refused(company.admin.test_provider) == "private_address"
        assert company.provider.requests == []


def test_changes_need_an_administrators_own_sign_in(company):
    ana, by_token = company.employee(), company.token_of(company.admin, "read", "manage")
    by_token("POST", "/agents", {"login": "hr", "name": "H", "password": PASSWORD, "isAdmin": True})
    managed = company.browser()
    managed.sign_in("hr", PASSWORD)
    for request in [("POST", "/sso/test", company.provider.settings), ("DELETE", "/sso"),
                    ("PUT", "/sso", {"name": "Other"})]:
        results = [outcome(each, *request) for each in (company.browser(), ana, managed)]
        assert [*results, by_token(*request)] == [
            "not_signed_in", "forbidden", "token_managed", "needs_scope"], request
    unlink = ("DELETE", f"/agents/{ana.id}/sso")
    assert (outcome(ana, *unlink), by_token(*unlink)) == ("forbidden", "needs_scope")
    assert (outcome(ana, "GET", "/sso"), by_token("GET", "/sso")) == ("forbidden", 200)
    assert by_token("POST", "/me/sso", {"password": PASSWORD}) == "needs_scope"


def test_invalid_settings_name_their_field(company):
    before, rule = company.settings(), company.rule
    for field, value in [
            ("name", "n" * 65), ("claim", "c" * 257), ("claim", ""),
            ("emergencyAdmins", [str(number) for number in range(1, 12)]),
            ("rules", [{**rule, "value": str(number)} for number in range(201)]),
            ("rules", [{**rule, "value": "v" * 257}]), ("rules", [{**rule, "project": "999"}]),
            ("rules", [{**rule, "permissions": ["admin"]}])]:
        assert refusal(company.change, **{field: value})["field"].startswith(field)
    assert company.settings() == before


def test_a_change_keeps_other_fields_and_respects_the_etag(company):
    read = company.admin.send("GET", f"{API}/sso")
    request = ("PUT", "/sso", {"name": "Renamed"}, {"If-Match": read.headers["ETag"]})
    assert [outcome(company.admin, *request) for _ in range(2)] == [200, "version_conflict"]
    assert company.settings() == {**read.json(), "name": "Renamed"}
    assert set(company.last_audit("changedSSO")["changes"]) == {"buttonName"}


def test_a_new_secret_keeps_sign_ins_and_a_new_client_ends_them(own):
    ana, pending = own.employee(), own.browser()
    own.provider.client_secret = "a new secret"
    own.change(proof=own.admin.test_provider()["proof"])
    assert is_signed_in(ana)
    returned = pending.begin(ana.person)
    own.provider.client_id = "helpdesk"
    own.change(proof=own.admin.test_provider()["proof"])
    assert not is_signed_in(ana) and refused(pending.finish, returned) == "sso_expired"
    assert own.employee(ana.person).id == ana.id


def test_the_same_subject_at_another_issuer_is_another_person(own):
    ana = own.employee(own.linked().person)
    with Provider("ES256") as other:
        set_up(own.cluster, other)
        other.people = own.provider.people
        assert not is_signed_in(ana)
        assert refused(Browser(other, ana.url).enter, ana.person) == "sso_no_account"


def test_turning_it_off_restores_passwords_and_keeps_links_and_rules(own):
    ana, wei = own.employee(), own.local()
    own.change(passwords=False, emergencyAdmins=[own.admin.id])
    assert outcome(own.admin, "DELETE", "/sso") == 204
    assert not is_signed_in(ana) and own.try_password(wei.login) == 200
    assert refused(own.employee) == "sso_off"
    assert own.change(proof=own.admin.test_provider()["proof"])["rules"] == [own.rule]
    assert own.employee(ana.person).id == ana.id
