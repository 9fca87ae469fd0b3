"""The code flow against a mock provider: which responses and tokens sign a person in."""

import concurrent.futures
import hmac
from urllib.parse import urlencode

import pytest
from company import PASSWORD, is_signed_in, refusal, refused
from company_sign_in import API
from held_levels import outcome
from openid_provider import Key, error, query_of

START = f"{API}/sign-in/sso"


def assert_refused(company, code, /, **changes):
    """A sign-in, with these changes to its last request, fails, is logged and creates nothing."""
    browser, linked, log = company.browser(), company.settings()["linked"], company.cluster[1].log
    returned, logged = browser.begin(company.person()), len(log.read_text())
    assert refused(browser.finish, {**returned, **changes}) == code
    assert not is_signed_in(browser) and company.settings()["linked"] == linked
    company.cluster.settle()
    lines = log.read_text()[logged:]
    assert code in lines
    assert not [each for each in (*company.provider.issued, returned["state"]) if each in lines]


@pytest.mark.quick("SSO")
def test_a_round_trip_signs_in_and_returns_to_the_page(company):
    browser, person = company.browser(), company.person(name="Ana Díaz")
    started = browser.send("POST", START, {"returnTo": "#/admin/board?project=1"})
    assert "HttpOnly" in started.headers["Set-Cookie"]
    back = company.provider.approve(started.json()["url"], person).removeprefix(browser.url)
    redirect = company.browser().attempt("GET", back, headers={"Sec-Fetch-Site": "cross-site"})
    assert redirect.status == 303 and "Set-Cookie" not in redirect.headers
    assert redirect.headers["Location"] == f"/#/sso?{back.partition('?')[2]}"
    result = browser.finish(query_of(back))
    assert (result["agent"]["name"], result["returnTo"]) == ("Ana Díaz", "#/admin/board?project=1")
    assert browser.get(f"{API}/me")["agent"]["id"] == result["agent"]["id"]


def test_each_attempt_has_its_own_state_nonce_and_challenge(company):
    browser = company.browser()
    first, second = (query_of(browser.post(START)["url"]) for _ in range(2))
    assert {name for name in first if first[name] != second[name]} == {
        "state", "nonce", "code_challenge"}


@pytest.mark.quick
@pytest.mark.parametrize("claims", [
    {"iss": "https://other.example"}, {"iss": None},
    {"aud": "other"}, {"aud": ["other"]}, {"aud": []}, {"aud": None},
    {"aud": "other", "azp": "roundhouse"}, {"azp": "other"},
    {"aud": ["roundhouse", "other"], "azp": "other"}, {"aud": ["roundhouse", "other"]},
    {"nonce": "other"}, {"nonce": None}, {"sub": ""}, {"sub": None}, {"sub": "s" * 5000},
    {"exp": None}, {"exp": "never"}, {"exp": -1e300}, {"iat": None}, {"iat": "now"},
], ids=lambda claims: str(claims)[:50])
def test_a_wrong_claim_is_refused(company, claims):
    company.provider.faults.claims = claims
    assert_refused(company, "sso_invalid_token")


@pytest.mark.parametrize("claims", [
    {"aud": ["roundhouse"]}, {"aud": ["other", "roundhouse"], "azp": "roundhouse"}], ids=str)
def test_the_audience_may_be_a_list(company, claims):
    company.provider.faults.claims = claims
    assert is_signed_in(company.employee())


@pytest.mark.parametrize(("claim", "seconds"), [("exp", -600), ("nbf", 600)])
def test_a_token_outside_its_lifetime_is_refused(company, claim, seconds):
    company.provider.faults.claims = {claim: int(company.provider.now()) + seconds}
    assert_refused(company, "sso_invalid_token")


SIGNATURES = {
    "none": lambda provider, data: b"",
    "HS256 with the secret": lambda provider, data: hmac.digest(
        provider.client_secret.encode(), data, "sha256"),
    "HS256 with the public key": lambda provider, data: hmac.digest(
        provider.keys[0].public_pem, data, "sha256"),
    "ES256 with the RSA key": lambda provider, data: provider.keys[0].sign(data),
    "RS256 of other data": lambda provider, data: provider.keys[0].sign(data + b"x"),
    "RS256 with another key": lambda provider, data: Key("RS256").sign(data),
    "RS256 left out": lambda provider, data: b"",
}


@pytest.mark.quick
@pytest.mark.parametrize("name", SIGNATURES)
def test_a_wrong_algorithm_or_signature_is_refused(company, name):
    company.provider.faults.header = {"alg": name.split()[0]}
    company.provider.faults.sign = lambda data: SIGNATURES[name](company.provider, data)
    assert_refused(company, "sso_invalid_token")


def test_a_key_in_the_token_is_not_trusted(company):
    key, faults = Key("ES256"), company.provider.faults
    faults.header, faults.sign = {"alg": "ES256", "kid": key.id, "jwk": key.jwk}, key.sign
    assert_refused(company, "sso_invalid_token")


@pytest.mark.parametrize("token", ["x", "..", "a.b.c", "e30.e30.e30.e30.e30"])
def test_a_malformed_token_is_refused(company, token):
    company.provider.faults.tokens = {"id_token": token}
    assert_refused(company, "sso_invalid_token")


def test_the_providers_key_rotation_is_followed(own):
    provider, person = own.provider, own.employee().person
    for algorithm in ("RS256", "ES256", "ES256"):
        [withdrawn] = provider.keys
        provider.rotate_key(algorithm)
        assert is_signed_in(own.employee(person))
    for sign in (withdrawn.sign, lambda _: bytes(64)):
        provider.faults.sign = sign
        assert_refused(own, "sso_invalid_token")
    provider.faults.header, provider.faults.sign = {"kid": withdrawn.id}, withdrawn.sign
    assert_refused(own, "sso_invalid_token")


def test_a_short_rsa_key_is_refused(own):
    own.provider.keys.append(Key("RS256", rsa_bits=1024))
    assert_refused(own, "sso_invalid_token")


def test_a_response_of_another_issuer_is_refused_before_its_code_is_sent(company):
    before = company.provider.requests.count("/token")
    assert_refused(company, "sso_invalid_token", iss="https://other.example")
    assert company.provider.requests.count("/token") == before


def test_the_code_of_another_attempt_is_refused(company):
    assert_refused(
        company, "sso_code_rejected", code=company.browser().begin(company.person())["code"])


@pytest.mark.quick
@pytest.mark.parametrize(("accepts_replays", "code"), [
    (False, "sso_code_rejected"), (True, "sso_expired")])
def test_a_replay_is_refused_even_after_a_sign_out(company, accepts_replays, code):
    company.provider.faults.accepts_replays = accepts_replays
    browser = company.browser()
    returned = browser.begin(company.person())
    copy = company.browser(cookie=browser.cookie)
    browser.finish(returned)
    browser.post(f"{API}/sign-out")
    assert refused(copy.finish, returned) == code
    assert not is_signed_in(copy)


def test_a_replay_is_refused_after_a_later_sign_in(company):
    company.provider.faults.accepts_replays = True
    browser, person = company.browser(), company.person()
    returned = browser.begin(person)
    browser.finish(returned)
    company.employee(person)
    assert refused(browser.finish, returned) == "sso_expired"


def test_concurrent_replays_make_one_sign_in(company):
    company.provider.faults.accepts_replays = True
    ana, browser = company.employee(), company.browser()
    returned = browser.begin(ana.person)
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        results = set(pool.map(
            lambda copy: outcome(copy, "POST", "/sign-in/sso/finish", returned),
            [company.browser(cookie=browser.cookie) for _ in range(4)]))
    assert results - {"sso_expired"} == {200}
    assert len(ana.get(f"{API}/me/sign-ins")["items"]) == 2


def test_only_the_browser_that_started_can_finish(company):
    browser, other = company.browser(), company.browser()
    returned = browser.begin(company.person())
    assert refused(other.finish, returned) == "sso_expired"
    other.post(START)
    assert refused(other.finish, returned) == "sso_expired"
    assert_refused(company, "sso_expired", state="made-up")
    assert browser.finish(returned)["agent"]


def test_an_attempt_and_a_proof_last_15_minutes(own):
    early, late, proof = own.browser(), own.browser(), own.admin.test_provider()["proof"]
    returned = [browser.begin(own.person()) for browser in (early, late)]
    own.cluster.advance(840, step=840)
    assert early.finish(returned[0])["agent"]
    own.cluster.advance(61, step=61)
    assert refused(late.finish, returned[1]) == refused(own.change, proof=proof) == "sso_expired"


@pytest.mark.parametrize("address", [
    "https://other.example/#/", "//other.example", "/\\other.example", "javascript:void(0)", "#x",
    "#/\r\nX: y", "#/é", "#/".ljust(257, "a")], ids=lambda address: address[:24])
def test_the_return_address_must_be_a_console_page(company, address):
    for browser, path, body in [(company.browser(), START, {}),
                                (company.local(), f"{API}/me/sso", {"password": PASSWORD}),
                                (company.admin, f"{API}/sso/test", company.provider.settings)]:
        assert refusal(browser.post, path, {**body, "returnTo": address})["field"] == "returnTo"


@pytest.mark.parametrize("name", ["other.example", "localhost"])
def test_the_redirect_uri_is_always_a_nodes_own(company, name):
    browser = company.browser()
    assert refused(
        browser.send, "POST", START, {}, {"Origin": "https://other.example"}) == "cross_site"
    host = company.cluster[1].public.replace("127.0.0.1", name)
    problem = refusal(browser.send, "POST", START, {}, {"Origin": f"http://{host}", "Host": host})
    assert problem["code"] == "sso_wrong_address" and browser.url in problem["detail"]


def test_a_cancelled_sign_in_has_the_providers_reason(company):
    problem = refusal(company.browser().enter, None)
    assert problem["code"] == "sso_denied" and "Access was not granted" in problem["detail"]


@pytest.mark.parametrize(("response", "code"), [
    (error(400, "invalid_grant"), "sso_code_rejected"),
    (error(401, "invalid_client"), "sso_misconfigured"),
    (error(403, "unauthorized_client"), "sso_misconfigured"),
    (error(429, "slow_down"), "sso_unreachable"),
    ((503, "<h1>Maintenance</h1>", {}), "sso_unreachable")])
def test_a_failure_of_the_token_endpoint_is_named(company, response, code):
    company.provider.faults.responses = {"/token": response}
    assert_refused(company, code)


def test_user_information_is_required_only_for_the_claim_of_the_rules(company):
    company.provider.faults.responses = {"/userinfo": (401, "", {})}
    test = company.admin.test_provider(company.person())
    assert [warning["code"] for warning in test["warnings"]] == ["userinfo_failed"]
    assert test["refusal"] is None and is_signed_in(company.employee())
    company.provider.faults.claims = {"groups": None}
    test = company.admin.test_provider(company.person())
    assert refused(company.employee) == test["refusal"]["code"] == "sso_misconfigured"


def test_signed_user_information_is_verified(company):
    faults, sign = company.provider.faults, company.provider.keys[-1].sign
    faults.claims, faults.sign_userinfo = {"groups": None}, sign
    assert is_signed_in(company.employee())
    for claim in ("iss", "aud", "sub"):
        faults.userinfo = {claim: "other"}
        assert_refused(company, "sso_invalid_token")
    faults.userinfo, faults.sign_userinfo = {}, lambda data: sign(data + b"x")
    assert_refused(company, "sso_invalid_token")


@pytest.mark.parametrize("parameter", [
    {"acr_values": "key mfa"}, {"claims": '{"id_token":{"acr":{"values":["key","mfa"]}}}'},
    {"claims": '{"id_token":{"acr":{"value":"mfa"}}}'}, {"max_age": 300}, {"max_age": 0}], ids=str)
def test_the_id_token_must_show_the_sign_in_that_was_demanded(own, parameter):
    faults, now, query = own.provider.faults, int(own.provider.now()), urlencode(parameter)
    # Only the ID token is evidence, so the user information must not make up for it.
    faults.claims = faults.userinfo = {"acr": "mfa", "auth_time": now}
    own.change(proof=own.admin.test_provider(parameters=query)["proof"])
    assert is_signed_in(own.employee())
    for claims in ({}, {"acr": "password", "auth_time": now - 600}, {"auth_time": now * 1000}):
        faults.claims = claims
        assert_refused(own, "sso_weak_sign_in")
        assert refused(own.admin.test_provider, parameters=query) == "sso_weak_sign_in"
        assert refused(own.linked) == "sso_weak_sign_in"


def test_a_few_rejected_codes_do_not_block_an_office(company):
    company.provider.faults.responses = {"/token": (400, {"error": "invalid_grant"}, {})}
    assert {refused(company.employee) for _ in range(12)} == {"sso_code_rejected"}


def test_an_issuer_without_tls_is_refused_outside_loopback(company):
    settings = {**company.provider.settings, "issuer": "http://provider.invalid"}
    assert refused(company.admin.post, f"{API}/sso/test", settings) == "invalid"
