"""Links, codes and numbers with the punctuation, escapes and digits that people add."""

import json
import subprocess
import urllib.parse

import pytest
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import Api, request
from driver.authenticator import Authenticator
from driver.processes import binary

PERSIAN = str.maketrans("0123456789", "۰۱۲۳۴۵۶۷۸۹")
DEVANAGARI = str.maketrans("0123456789", "०१२३४५६७८९")
PASSWORD = "a chosen password"
MAIL = {"source": "mail", "campaign": "x"}


@pytest.fixture(scope="module")
def desk(module_cluster):
    cluster = module_cluster(nodes=1, changes={"limits": {"signInsPerMinute": 600}})
    return Desk(cluster, None, ["Ana"], permissions=("view", "reply"))


def get(desk, target):
    return request(desk.cluster[1].url, "GET", target, BROWSER)


def new_link(desk, code, **fields):
    return desk.admin.post(
        "/api/v1/links", {"code": code, "name": code, "project": desk.id, **fields})["id"]


def new_account(desk, login):
    return desk.admin.post("/api/v1/agents", {"login": login, "name": "A", "password": PASSWORD})


def test_an_altered_query_keeps_its_campaign(desk):
    link = new_link(desk, "mail7")
    cases = {
        **{f"?utm_source=mail{separator}utm_campaign=x": MAIL for separator in (
            "&amp;", "&amp;amp;", "&AMP;", "&amp%3B", "&%2338;", "%26", "%26amp%3B", "%2526", "?",
            ";", "\\u0026", "%EF%BC%86", "&%E2%80%8E")},
        **{f"?utm_source=mail&utm_campaign=x{end}": MAIL for end in (
            ".", ").", ",", "%22", "%3E", "%20", "%E3%80%82", "%E2%80%8F", "%D8%9F")},
        "?utm_source%3Dmail%26utm_campaign%3Dx": MAIL,
        "?utm_source%253Dmail%2526utm_campaign%253Dx": MAIL,
        "??UTM_Source=mail&utm_Campaign=x": MAIL,
        "?ref=a?utm_source=mail&utm_campaign=x": MAIL,
        "%3Futm_source%3Dmail%26utm_campaign%3Dx": MAIL,
        "&utm_source=mail?utm_campaign=x": MAIL,
        "?utm_campaign=big%2520sale": {"campaign": "big sale"},
        # These are meant as they are.
        "?utm_campaign=R%26D": {"campaign": "R&D"},
        "?utm_campaign=100%25cashback": {"campaign": "100%cashback"},
        "?utm_campaign=sale(EU)": {"campaign": "sale(EU)"},
        "?utm_campaign=sale%21": {"campaign": "sale!"},
        "?utm_campaign=v1.&a=b": {"campaign": "v1."},
        "?utm_term=a&next=https%3A%2F%2Fa.example%3Futm_source%3Db": {"term": "a"}}
    for ending in cases:
        assert get(desk, f"/mail7{ending}").status == 302, ending
    desk.cluster.settle()
    found = [{name: value for name, value in click["utm"].items() if value}
             for click in desk.admin.get(f"/api/v1/links/{link}/clicks", limit=200)["items"]]
    assert dict(zip(cases, found, strict=True)) == cases
    assert get(desk, "/mail" + urllib.parse.quote("۷")).status == 302


def test_an_altered_query_meets_its_rule_and_a_pasted_start_value_counts(desk):
    other = Desk(desk.cluster, None, [])
    link = new_link(desk, "ruled", rules=[{"name": "to", "value": "sales", "project": other.id}])
    for query in ("a=b&amp;to=sales", "to=sales).", "a%3Db%26to%3Dsales"):
        assert f"/{other.bot}?" in get(desk, f"/ruled?{query}").headers["Location"], query
    location = get(desk, "/ruled?to=salesman").headers["Location"]
    assert f"/{desk.bot}?" in location
    user = new_user()
    desk.write(user, f"/start “{location.split('start=')[1]}”.\u200f")
    assert desk.session_of(user)["source"]["link"] == link


def test_an_invitation_survives_forwarding_but_must_be_complete(desk):
    agent = new_account(desk, "invited")["id"]
    token = desk.admin.post(f"/api/v1/agents/{agent}/invitation")["url"].split("/")[-1]
    visitor = Api(desk.cluster[1].url)

    def check(text):
        return visitor.attempt("POST", "/api/v1/sign-in/link/check", {"token": text}).status
    for text in (
            *(token + end for end in (".", ").", "_", "。请", "%E2%80%8F", "%252E", "👍", " Thanks")),
            f"<{token}>", f"{token[:9]}\r\n {token[9:20]}\u00ad{token[20:]}",
            token.replace("-", "\u2011")):
        assert check(text) == 200, text
    for text in (token[:-1], token[:-1] + ".", token + "A", token.swapcase(), ""):
        assert check(text) == 410, text
    assert get(desk, f"/%23/invite/{token}").headers["Location"] == f"/#/invite/{token}"
    visitor.post("/api/v1/sign-in/link", {"token": token + ".", "password": " ۱۲۳۴۵۶۷۸. "})
    for password, status in ((" ۱۲۳۴۵۶۷۸. ", 200), ("12345678", 401)):
        body = {"login": "invited", "password": password}
        assert visitor.attempt("POST", "/api/v1/sign-in", body).status == status
    assert check(token + ".") == 410


def test_two_factor_codes_are_read_in_any_script(desk):
    new_account(desk, "careful")
    api = Api(desk.cluster[1].url)
    api.sign_in("careful", PASSWORD)
    app = Authenticator(api).enrol(PASSWORD)
    recovery = app.recovery_codes[0].replace("-", "\u2013").translate(DEVANAGARI)
    for code, status in (
            (f"\u202b{app.code().translate(PERSIAN)}\u202c.", 200), (f"«{recovery}»", 200),
            (recovery, 403), ("...", 403)):
        body = {"login": "careful", "password": PASSWORD, "code": code}
        assert api.attempt("POST", "/api/v1/sign-in", body).status == status, code


def test_ids_and_numbers_are_read_in_any_script(desk):
    user = new_user()
    desk.write(user, "Hello")
    session = desk.session_of(user)["id"]
    typed = urllib.parse.quote(f"\u200e{user:,}".translate(PERSIAN))
    customers = f"/api/v1/projects/{desk.id}/customers"
    assert desk.admin.get(f"{customers}/{typed}/summary") == desk.admin.get(
        f"{customers}/{user}/summary")

    def run(*words):
        return subprocess.run(
            [binary("roundhouse"), *words, "--json"], capture_output=True, text=True, timeout=60,
            check=False, env={
                "ROUNDHOUSE_URL": desk.cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
                "ROUNDHOUSE_PASSWORD": desk.cluster.admin_password})
    shown = run("session", "show", f"#{session}.".translate(DEVANAGARI))
    assert json.loads(shown.stdout)["id"] == session
    for word in (f"{session}.5", f".{session}", f"{session},5", f"{session}²"):
        assert "not a session ID" in run("session", "show", word).stderr
    for name in (desk.id.translate(PERSIAN), f"(＠{desk.bot})."):
        assert json.loads(run("project", "set", name, "openLimit:=۱۲").stdout)["openLimit"] == 12
