"""Two-factor sign-in against oathtool: enrolment, single use, limits, and every way around it."""

import base64
import concurrent.futures
import hashlib
import itertools
import json
import os
import pty
import subprocess
import urllib.parse

import pytest
import qrcode
from driver.api import Api, Seen, request
from driver.authenticator import Authenticator, code_at, current_step
from driver.processes import binary, get_json
from driver.waiting import wait_until
from driver.websocket import Closed, HandshakeError, LiveFeed

API = "/api/v1"
OWN = f"{API}/me/two-factor"
PASSWORD = "correct horse"
NUMBERS = itertools.count()
LIMITS = {"limits": {"signInsPerMinute": 600}}


class Team:
    """A cluster and its administrator."""

    def __init__(self, cluster):
        self.cluster, self.seen = cluster, Seen()
        self.admin = self.browser()
        wait_until("the first account", lambda: sign_in(
            self.admin, "admin", password=cluster.admin_password) == 200)

    def browser(self, node=1):
        return Api(self.cluster[node].url, seen=self.seen)

    def agent(self, login=None, **fields):
        """A signed-in browser of a new account, with its `login` and `id`."""
        api = self.browser()
        api.login = login or f"agent{next(NUMBERS)}"
        api.id = self.admin.post(f"{API}/agents", {
            "login": api.login, "name": "Ana", "password": PASSWORD, **fields})["id"]
        api.sign_in(api.login, PASSWORD)
        return api

    def enrolled(self, **fields):
        api = self.agent(**fields)
        return api, Authenticator(api).enrol(PASSWORD)

    def run(self, login, *words, code=0, stdin=subprocess.DEVNULL, **variables):
        done = subprocess.run(
            [binary("roundhouse"), *words], env=self.environment(login, **variables), stdin=stdin,
            capture_output=True, text=True, timeout=60, check=False)
        assert done.returncode == code, done
        return done.stderr if code else done.stdout

    def environment(self, login, **more):
        return {"ROUNDHOUSE_URL": self.cluster[1].url, "ROUNDHOUSE_LOGIN": login,
                "ROUNDHOUSE_PASSWORD": PASSWORD, **more}


def result(api, method, path, body=None):
    """The status of a success, or the error code."""
    answer = api.attempt(method, path, body)
    if "Set-Cookie" in answer.headers:
        assert answer.status == 200
        api.cookie = answer.headers["Set-Cookie"].split(";")[0]
    return answer.status if answer.status < 300 else answer.json()["code"]


def sign_in(api, login, code=None, password=PASSWORD):
    body = {"login": login, "password": password, "code": code}
    return result(api, "POST", f"{API}/sign-in", body)


def wrong_code(app, ahead=0):
    near = {code_at(app.secret, current_step(ahead) + offset) for offset in range(-1, 3)}
    return next(code for code in (str(digit) * 6 for digit in range(5)) if code not in near)


def open_feed(api):
    feed = LiveFeed(api)
    feed.wait_for("hello", lambda event: event["type"] == "hello")
    return feed


def wait_closed(feed):
    """Returns the types of the last events. It waits for less than a lease renewal takes."""
    with pytest.raises(Closed):
        feed.wait_for("the end", lambda _: False, seconds=5)
    return {event["type"] for event in feed.events}


@pytest.fixture(scope="module")
def team(module_cluster):
    return Team(module_cluster(nodes=3, changes=LIMITS))


@pytest.mark.parametrize("login", ["ana:b & c?", "客" * 21])
def test_the_qr_code_is_that_of_another_implementation(team, login):
    offer = Authenticator(team.agent(login)).offer
    uri = urllib.parse.urlsplit(offer["uri"])
    assert (uri.scheme, uri.netloc) == ("otpauth", "totp") and offer["uri"].isascii()
    assert urllib.parse.unquote(uri.path).startswith(f"/Roundhouse:{login.replace(':', '')}@")
    assert dict(urllib.parse.parse_qsl(uri.query)) == {
        "secret": offer["secret"], "issuer": "Roundhouse"}

    def symbol(mask):
        code = qrcode.QRCode(
            error_correction=qrcode.constants.ERROR_CORRECT_M, border=0, mask_pattern=mask)
        code.add_data(qrcode.util.QRData(offer["uri"].encode(), qrcode.util.MODE_8BIT_BYTE))
        return ["".join(str(int(dark)) for dark in row) for row in code.get_matrix()]

    assert offer["qr"] in map(symbol, range(8))


@pytest.mark.quick
def test_enrolment_needs_the_password_and_a_code_within_one_step(team):
    ana, elsewhere = team.agent(), team.browser(2)
    elsewhere.sign_in(ana.login, PASSWORD)
    app = Authenticator(ana)

    def enrol(**changes):
        return result(ana, "POST", OWN, {
            "secret": app.secret, "password": "not the password",
            "code": code_at(app.secret, current_step()), **changes})

    def try_offsets():
        step = current_step()
        found = [enrol(code=code_at(app.secret, step + offset)) for offset in range(-2, 3)]
        return step == current_step() and found

    assert wait_until("five tries in one step", try_offsets) == [
        "wrong_code", *["wrong_current_password"] * 3, "wrong_code"]
    for secret in ("", "AAAAAAAA", "1" * 32, "A" * 100_000):
        assert enrol(secret=secret, password=PASSWORD) == "invalid"
    assert ana.get(OWN) == {"enabled": False, "required": False, "recoveryCodesLeft": 0}

    app.enrol(PASSWORD)
    assert ana.get(OWN) == {"enabled": True, "required": False, "recoveryCodesLeft": 10}
    assert result(elsewhere, "GET", f"{API}/me") == "not_signed_in"
    assert sign_in(elsewhere, ana.login) == sign_in(elsewhere, ana.login, "") == "code_required"
    assert sign_in(elsewhere, ana.login, code_at(app.secret, app.last_step)) == "wrong_code"
    assert sign_in(elsewhere, ana.login, "9" * 100_000) == "wrong_code"
    # As an input method for Chinese types it.
    full_width = [chr(ord(digit) + 0xFEE0) for digit in app.code()]
    assert sign_in(elsewhere, ana.login, " ".join(full_width)) == 200


def test_a_code_works_once_even_at_three_nodes_at_the_same_time(team):
    ana, app = team.enrolled()
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        for code in (app.code(), *app.recovery_codes[:3]):
            results = pool.map(
                lambda node, code=code: sign_in(team.browser(node), ana.login, code), (1, 2, 3))
            assert sorted(results, key=str) == [200, "wrong_code", "wrong_code"]
    assert ana.get(OWN)["recoveryCodesLeft"] == 7
    new = ana.post(f"{API}/me/recovery-codes", {"password": PASSWORD})["recoveryCodes"]
    assert sign_in(team.browser(2), ana.login, app.recovery_codes[9]) == "wrong_code"
    misread = new[0].upper().translate(str.maketrans("-OL", " 01"))
    assert sign_in(team.browser(3), ana.login, misread) == 200


def test_the_cluster_allows_five_guesses_and_only_with_the_password(team):
    ana, app = team.enrolled()
    guess = wrong_code(app)
    for _ in range(8):
        assert sign_in(team.browser(), ana.login, guess, "a stranger's") == "wrong_password"
    with concurrent.futures.ThreadPoolExecutor(9) as pool:
        results = pool.map(
            lambda node: sign_in(team.browser(node), ana.login, guess), [1, 2, 3] * 3)
        assert sorted(results) == ["too_many_codes"] * 4 + ["wrong_code"] * 5
    right = app.code()
    answer = team.browser(2).attempt(
        "POST", f"{API}/sign-in", {"login": ana.login, "password": PASSWORD, "code": right})
    assert answer.status == 429
    assert 1 < int(answer.headers["Retry-After"]) == answer.json()["retryAfter"] <= 31
    assert sign_in(team.browser(3), ana.login, app.recovery_codes[0]) == 200
    assert sign_in(team.browser(1), ana.login, right) == 200


def test_a_new_password_does_not_get_around_the_second_factor(team):
    ana, app = team.enrolled(isAdmin=True)
    path, new = f"{API}/agents/{ana.id}", {"password": "another password"}
    assert result(ana, "PUT", path, new) == "current_password_required"
    assert result(ana, "PUT", path, {**new, "currentPassword": "x"}) == "wrong_current_password"
    assert result(ana, "POST", f"{path}/invitation") == "invalid"
    assert result(ana, "DELETE", f"{path}/two-factor") == "invalid"
    token = ana.post(f"{API}/tokens", {"name": "CRM", "scopes": ["read", "sessions", "manage"]})
    bearer = {"Authorization": f"Bearer {token['token']}"}
    for method, target in [("PUT", path), ("POST", f"{OWN}/disable"), ("POST", f"{OWN}/secret"),
                           ("GET", f"{API}/me/sign-ins"), ("DELETE", f"{API}/me/sign-ins"),
                           ("DELETE", f"{API}/agents/1/two-factor")]:
        body = None if method == "DELETE" or "secret" in target else {"password": PASSWORD}
        answer = team.browser().attempt(method, target, body, bearer)
        assert answer.json()["code"] == "needs_scope"
    assert result(ana, "PUT", path, {**new, "currentPassword": PASSWORD}) == 200

    team.admin.put(path, {"password": PASSWORD})
    assert sign_in(team.browser(), ana.login) == "code_required"

    link = {"token": team.admin.post(f"{path}/invitation")["url"].split("/")[-1]}
    visitor = team.browser(2)
    assert visitor.post(f"{API}/sign-in/link/check", link)["hasTwoFactor"]
    for code, expected in [(None, "code_required"), (wrong_code(app), "wrong_code"),
                           (app.code(), 200)]:
        assert visitor.cookie is None
        assert result(
            visitor, "POST", f"{API}/sign-in/link", {**link, **new, "code": code}) == expected

    plain = team.agent()
    assert result(plain, "PUT", f"{API}/agents/{plain.id}", new) == 200


def test_a_move_ticket_from_before_the_enrolment_signs_nobody_in(team):
    ana, thief = team.agent(), team.browser()
    thief.sign_in(ana.login, PASSWORD)
    stolen, own = ({"ticket": api.post(f"{API}/me/move")["ticket"], "from": api.url}
                   for api in (thief, ana))
    Authenticator(ana).enrol(PASSWORD)
    assert result(team.browser(2), "POST", f"{API}/sign-in/move", stolen) == "not_signed_in"
    moved = team.browser(2)
    assert result(moved, "POST", f"{API}/sign-in/move", own) == 200
    assert [each["address"] for each in moved.get(f"{API}/me/sign-ins")["items"]] == ["127.0.0.1"]


def test_a_required_second_factor_leaves_only_enrolment(team):
    policy = f"{API}/two-factor"
    ana, (chief, _) = team.agent(isAdmin=True), team.enrolled(isAdmin=True)
    assert result(team.agent(), "PUT", policy, {"required": False}) == "forbidden"
    assert result(ana, "PUT", policy, {"required": True}) == "not_enrolled"
    token = ana.post(f"{API}/tokens", {"name": "CRM", "scopes": ["read"]})["token"]
    ticket = {"ticket": ana.post(f"{API}/me/move")["ticket"], "from": ana.url}
    ana.at(team.cluster[3].url).get(f"{API}/me")
    feed, chiefs_feed = open_feed(ana.at(team.cluster[3].url)), open_feed(chief)
    try:
        assert chief.put(policy, {"required": True})["notEnrolled"] >= 2
        assert "signedOut" not in wait_closed(feed)
        with pytest.raises(HandshakeError) as refused:
            LiveFeed(ana.at(team.cluster[3].url))
        assert refused.value.status == 403
        chiefs_feed.socket.send_json({"type": "ping"})
        chiefs_feed.wait_for("pong", lambda event: event["type"] == "pong")

        allowed = (OWN, f"{OWN}/secret", f"{API}/me/sso", f"{API}/sign-out")
        for route in get_json(team.cluster[1].operations, "/routes"):
            method, path = route.replace("*", "1").split()
            if path.startswith(API) and path not in allowed and "/v1/sign-in" not in path:
                assert result(ana, method, path) == "enrolment_required", route
        upload = request(ana.url, "POST", f"{API}/sessions/1/files?kind=document&name=a", {
            "Cookie": ana.cookie, "Content-Length": str(1 << 20), "Expect": "100-continue"})
        assert upload.json()["code"] == "enrolment_required"
        bearer = {"Authorization": f"Bearer {token}"}
        assert team.browser().attempt("GET", f"{API}/agents", headers=bearer).status == 200
        assert "two-factor enable" in team.run(ana.login, "agent", "list", code=77)

        moved = team.browser(2)
        assert result(moved, "POST", f"{API}/sign-in/move", ticket) == 200
        assert result(moved, "GET", f"{API}/me") == "enrolment_required"
        Authenticator(moved).enrol(PASSWORD)
        assert result(moved, "GET", f"{API}/me") == 200
        assert result(
            moved, "POST", f"{OWN}/disable", {"password": PASSWORD}) == "two_factor_required"

        assert result(chief, "DELETE", f"{API}/agents/{ana.id}/two-factor") == 204
        assert result(moved, "GET", OWN) == "not_signed_in"
        assert sign_in(moved, ana.login) == 200
        assert result(moved, "GET", f"{API}/me") == "enrolment_required"
    finally:
        chief.put(policy, {"required": False})
        chiefs_feed.close()
    assert result(moved, "GET", f"{API}/me") == 200


def test_an_agent_lists_and_ends_sign_ins_on_every_node(team):
    ana, stranger = team.agent(), team.agent()
    path, others = f"{API}/me/sign-ins", [team.browser(node) for node in (2, 3)]
    for other, name in zip(others, ("Phone/1", "x" * 5000), strict=True):
        answer = other.send("POST", f"{API}/sign-in", {"login": ana.login, "password": PASSWORD},
                            {"User-Agent": name})
        other.cookie = answer.headers["Set-Cookie"].split(";")[0]
    feeds = [open_feed(other) for other in others]
    listed = ana.get(path)["items"]
    assert [(each["current"], each["userAgent"]) for each in listed] == [
        (True, ""), (False, "Phone/1"), (False, "x" * 256)]
    assert all(each["createdAt"] < each["expiresAt"] for each in listed)
    assert result(stranger, "DELETE", f"{path}/{listed[1]['id']}") == "not_found"
    assert result(ana, "DELETE", f"{path}/{listed[1]['id']}") == 204
    assert "signedOut" in wait_closed(feeds[0])
    assert [result(other, "GET", path) for other in others] == ["not_signed_in", 200]
    assert result(ana, "DELETE", path) == 204
    assert "signedOut" in wait_closed(feeds[1])
    assert ana.get(path)["items"][0]["id"] == listed[0]["id"] and len(ana.get(path)["items"]) == 1
    assert result(stranger, "GET", path) == 200


def test_changes_are_audited_and_no_secret_is_stored_or_shown(team):
    ana, app = team.enrolled()
    assert sign_in(team.browser(), ana.login, app.recovery_codes[0]) == 200
    assert sign_in(team.browser(), ana.login, app.recovery_codes[0]) == "wrong_code"
    codes = app.recovery_codes + ana.post(
        f"{API}/me/recovery-codes", {"password": PASSWORD})["recoveryCodes"]
    ana.send("DELETE", f"{API}/me/sign-ins")
    assert team.admin.get(f"{API}/agents/{ana.id}")["hasTwoFactor"]
    assert result(team.agent(), "DELETE", f"{API}/agents/{ana.id}/two-factor") == "forbidden"
    shown = team.run("admin", "export", ROUNDHOUSE_PASSWORD=team.cluster.admin_password)
    assert result(ana, "POST", f"{OWN}/disable", {"password": "x"}) == "wrong_current_password"
    ana.post(f"{OWN}/disable", {"password": PASSWORD})
    assert sign_in(team.browser(), ana.login) == 200

    lines = team.admin.get(f"{API}/audit", actor=ana.id)["items"]
    assert [line["act"] for line in reversed(lines)] == [
        "enabledTwoFactor", "usedRecoveryCode", "replacedRecoveryCodes", "endedSignIns",
        "removedTwoFactor"]
    values = {change[side] for line in lines for change in line["changes"]
              for side in ("before", "after")}
    assert values <= {None, "yes", "no", "1", "2", "9", "10"}
    bare = [code.replace("-", "").upper().encode() for code in codes]
    hashes = [hashlib.sha256(code).digest() for code in bare]
    secrets = [app.secret.encode(), base64.b32decode(app.secret), *bare, *map(str.encode, codes)]
    node = team.cluster[1]
    team.cluster.settle()
    data = node.path.parent / json.loads(node.path.read_text())["dataDirectory"]
    files = {file: file.read_bytes() for file in [node.log, *data.rglob("*")] if file.is_file()}
    assert any(hashes[0] in content for content in files.values())
    for file, content in [*files.items(), (data / "export", shown.encode())]:
        is_state = file.name.startswith(("log.db", "state.db"))
        hidden = secrets + ([] if is_state else hashes)
        assert not [each for each in hidden if each in content], file


def test_the_command_line_enrols_and_takes_a_code_in_three_ways(team, tmp_path):
    ana = team.agent(isAdmin=True)
    assert "no code" in team.run(ana.login, "two-factor", "enable", code=66)
    with subprocess.Popen(
        [binary("roundhouse"), "two-factor", "enable"], env=team.environment(ana.login), text=True,
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
    ) as enable:
        secret, step = enable.stderr.readline().split()[-1], current_step()
        codes = enable.communicate(code_at(secret, step) + "\n", timeout=60)[0].splitlines()[1:]
    assert enable.returncode == 0 and len(codes) == 10

    def run(*words):
        return team.run(ana.login, *words, ROUNDHOUSE_OTP=codes.pop())

    assert "--otp" in team.run(ana.login, "agent", "list", code=77)
    assert "wrong_code" in team.run(ana.login, "agent", "list", "--otp", "x", code=77)
    assert "roundhouse/" in team.run(
        ana.login, "sign-in", "list", "--otp", code_at(secret, step + 1))
    keyboard, terminal = pty.openpty()
    os.write(keyboard, f"{codes.pop()}\n".encode())
    status = team.run(ana.login, "two-factor", "status", "--json", stdin=terminal)
    os.close(keyboard)
    os.close(terminal)
    assert json.loads(status)["recoveryCodesLeft"] == 9

    (tmp_path / "new").write_text(PASSWORD)
    assert "changed" in run("password", "reset", ana.login, "--new-password-file", tmp_path / "new")
    codes = json.loads(run("two-factor", "recovery-codes", "--json"))["recoveryCodes"]
    assert json.loads(run("two-factor", "require", "--json"))["required"]
    assert not json.loads(run("two-factor", "make-optional", "--json"))["required"]
    wei, _ = team.enrolled()
    run("two-factor", "reset", wei.login)
    assert sign_in(wei, wei.login) == 200
    run("two-factor", "disable")
    assert sign_in(ana, ana.login) == 200
    team.run(ana.login, "sign-in", "end", ana.get(f"{API}/me/sign-ins")["items"][0]["id"])
    team.run(wei.login, "sign-in", "end-others")
    assert [result(api, "GET", f"{API}/me?fresh=1") for api in (ana, wei)] == ["not_signed_in"] * 2


def operate(node, *words):
    return subprocess.check_output(
        [binary("roundhouse"), *words, "--config", node.path], text=True, timeout=60)


def test_later_changes_need_a_code_and_an_operator_helps_after_a_lost_key(new_cluster, tmp_path):
    cluster = new_cluster(nodes=1, changes=LIMITS)
    node, team = cluster[1], Team(cluster)
    ana, app = team.enrolled(isAdmin=True)
    ana.put(f"{API}/two-factor", {"required": True})
    guess = wrong_code(app)
    assert [sign_in(team.browser(), ana.login, guess) for _ in range(6)][-1] == "too_many_codes"

    node.stop()
    node.shim.set_clock(600)
    cluster.start()
    assert result(team.admin, "GET", f"{API}/me") == "enrolment_required"
    assert result(
        ana, "POST", f"{API}/me/recovery-codes", {"password": PASSWORD}) == "code_required"
    new = Authenticator(ana)
    assert result(ana, "POST", OWN, {
        "password": PASSWORD, "secret": new.secret, "code": new.code(600)}) == "code_required"
    new.last_step = 0
    new.enrol(PASSWORD, 600, currentCode=app.code(600))
    assert sign_in(team.browser(), ana.login, app.code(600)) == "wrong_code"

    node.stop()
    key = node.path.parent / json.loads(node.path.read_text())["clusterKeyFile"]
    key.write_text("ab" * 32 + "\n")
    operate(node, "key", "adopt", "--force")
    cluster.start()
    assert sign_in(team.browser(), ana.login, new.code(600)) == "secret_unreadable"
    assert sign_in(team.browser(), ana.login, new.recovery_codes[0]) == 200

    (tmp_path / "password").write_text(PASSWORD)
    reset = ["reset-password", ana.login, "--new-password-file", tmp_path / "password"]
    assert "--reset-two-factor" in operate(node, *reset)
    assert sign_in(ana, ana.login) == "code_required"
    assert "--reset-two-factor" not in operate(node, *reset, "--reset-two-factor")
    assert sign_in(ana, ana.login) == 200
    Authenticator(ana).enrol(PASSWORD, 600)
    line = ana.get(f"{API}/audit")["items"][1]
    assert (line["act"], line["actor"]) == ("removedTwoFactor", None)
