"""Signing in, staying safe, and the live feed."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import new_user
from driver.api import Api, request
from driver.waiting import wait_until
from driver.websocket import Closed, HandshakeError, LiveFeed, WebSocket

JSON = {"Content-Type": "application/json"}


@pytest.fixture(scope="module")
def desk(shared_desk, three_nodes):
    """Two agents who reply; no test opens a console here."""
    return shared_desk("Ana", "Wei", on=three_nodes)


@pytest.fixture
def own_desk(new_desk):
    """Two agents for one test."""
    return new_desk("Ana", "Wei")


@pytest.fixture
def far_desk(new_desk, three_nodes):
    """The same for a test of what passes between nodes."""
    return new_desk("Ana", "Wei", on=three_nodes)


def login_of(desk, name):
    """An agent's login."""
    return next(agent for agent in desk.seeded.agents if agent["name"] == name)["login"]


def sign_in(desk, login, password, source=None):
    """The answer to a sign-in from an address."""
    body = json.dumps({"login": login, "password": password}).encode()
    return request(
        desk.cluster[1].url, "POST", "/api/v1/sign-in", JSON, body, source=source)


def test_the_cookie_is_for_this_site_and_not_for_scripts(desk):
    answer = sign_in(desk, login_of(desk, "Ana"), "password of Ana")
    assert answer.status == 200 and answer.json()["agent"]["name"] == "Ana"
    parts = [part.strip() for part in answer.headers["Set-Cookie"].split(";")]
    assert parts[0].startswith("roundhouse=") and len(parts[0]) > 40
    assert "HttpOnly" in parts and "SameSite=Strict" in parts and "Path=/" in parts


def test_a_sign_in_counts_at_every_node(desk):
    for node in (1, 2, 3):
        me = desk.browser("Ana", node).get("/api/v1/me")
        assert me["agent"]["name"] == "Ana" and me["node"] == str(node)


@pytest.mark.quick
def test_each_sign_in_has_a_cookie_of_its_own_and_sign_out_ends_it_everywhere(desk):
    other = Api(desk.cluster[2].url)
    other.sign_in(login_of(desk, "Ana"), "password of Ana")
    assert other.cookie != desk.browsers["Ana"].cookie
    other.post("/api/v1/sign-out")
    for node in (1, 2, 3):
        api = other.at(desk.cluster[node].url)
        wait_until("signed out", lambda: api.attempt("GET", "/api/v1/me").status == 401)
        assert desk.browser("Ana", node).attempt("GET", "/api/v1/me").status == 200


def test_a_new_password_of_ones_own_ends_every_other_sign_in(far_desk):
    login = login_of(far_desk, "Wei")
    thief = Api(far_desk.cluster[2].url)
    thief.sign_in(login, "password of Wei")
    far_desk.browsers["Wei"].put(
        f"/api/v1/agents/{far_desk.ids['Wei']}", {"password": "another password"})
    wait_until("the thief is out", lambda: thief.attempt("GET", "/api/v1/me").status == 401)
    for node in (1, 2, 3):
        assert far_desk.browser("Wei", node).attempt("GET", "/api/v1/me").status == 200
    assert sign_in(far_desk, login, "password of Wei", "127.0.0.7").status == 401


def test_a_ticket_to_move_is_for_pages_at_public_urls_alone(desk):
    ana = desk.browser("Ana")
    forged = {"Host": "elsewhere.example", "Origin": "http://elsewhere.example"}
    refused = ana.attempt("POST", "/api/v1/me/move", {}, forged)
    assert refused.status == 403 and refused.json()["code"] == "cross_site"
    # On one machine a cluster is tried out under either name.
    for url in (ana.url, ana.url.replace("127.0.0.1", "localhost")):
        assert ana.at(url).attempt("POST", "/api/v1/me/move").status == 200


def test_wrong_passwords_and_unknown_logins_get_the_same_answer(desk):
    wrong = sign_in(desk, login_of(desk, "Ana"), "not her password", source="127.0.0.2")
    unknown = sign_in(desk, "nobody-of-that-name", "not her password", source="127.0.0.3")
    endless = sign_in(desk, "x" * 100_000, "not her password", source="127.0.0.3")
    assert wrong.status == unknown.status == endless.status == 401
    assert wrong.json() == unknown.json() == endless.json()


def test_failed_sign_ins_are_throttled_by_login_and_address_together(own_desk):
    login = login_of(own_desk, "Wei")
    statuses = [sign_in(own_desk, login, "wrong", "127.0.0.4").status for _ in range(14)]
    assert statuses[0] == 401 and statuses[-1] == 429
    assert sign_in(own_desk, login, "password of Wei", "127.0.0.4").status == 429
    assert sign_in(own_desk, login, "password of Wei", "127.0.0.5").status == 200
    other = login_of(own_desk, "Ana")
    assert sign_in(own_desk, other, "password of Ana", "127.0.0.4").status == 200


@pytest.mark.quick
@pytest.mark.parametrize("method, path", [
    ("GET", "/api/v1/me"), ("GET", "/api/v1/sessions?list=mine"), ("GET", "/api/v1/sessions/1"),
    ("GET", "/api/v1/projects"), ("POST", "/api/v1/projects"), ("GET", "/api/v1/agents"),
    ("POST", "/api/v1/agents"), ("GET", "/api/v1/links"), ("PUT", "/api/v1/me/presence"),
    ("POST", "/api/v1/sessions/1/claim"), ("GET", "/api/v1/export/sessions"),
    ("POST", "/api/v1/outbox/1/resend"),
])
def test_nothing_is_told_without_a_sign_in(desk, method, path):
    for headers in (JSON, {**JSON, "Cookie": "roundhouse=" + "A" * 43}):
        answer = request(desk.cluster[1].url, method, path, headers, b"{}")
        assert answer.status == 401
        assert answer.headers["Content-Type"].startswith("application/problem+json")


@pytest.mark.quick
def test_agents_may_not_administer(desk):
    ana = desk.browser("Ana")
    assert ana.attempt("POST", "/api/v1/projects", {"name": "x"}).status == 403
    assert ana.attempt("POST", "/api/v1/agents", {"login": "x"}).status == 403
    assert ana.attempt("PUT", f"/api/v1/projects/{desk.id}/members", []).status == 403
    assert ana.attempt("GET", "/api/v1/export/sessions").status == 403


@pytest.mark.quick
def test_other_sites_may_not_act_for_a_signed_in_agent(desk):
    ana = desk.browser("Ana")
    for headers in ({"Origin": "https://evil.example"}, {"Sec-Fetch-Site": "cross-site"},
                    {"Origin": "null"}):
        answer = ana.attempt("PUT", "/api/v1/me/presence", {"away": True}, headers)
        assert answer.status == 403, headers
    form = ana.attempt("PUT", "/api/v1/me/presence", {"away": True}, {
        "Content-Type": "text/plain"})
    assert form.status == 415
    assert ana.get("/api/v1/me")["agent"]["away"] is False


@pytest.mark.quick
def test_secrets_of_a_project_are_never_shown(desk):
    answer = desk.admin.attempt("GET", f"/api/v1/projects/{desk.id}")
    assert answer.json()["hasToken"] is True
    assert desk.token.split(":")[1].encode() not in answer.body
    assert b"webhook-secret" not in answer.body


def test_the_page_carries_its_policy(desk):
    answer = request(desk.cluster[2].url, "GET", "/")
    assert answer.status == 200 and answer.headers["Content-Type"].startswith("text/html")
    policy = answer.headers["Content-Security-Policy"]
    assert "default-src 'none'" in policy and "frame-ancestors 'none'" in policy
    assert "unsafe" not in policy
    assert answer.headers["X-Content-Type-Options"] == "nosniff"
    assert answer.headers["Referrer-Policy"] == "no-referrer"


@pytest.mark.quick
def test_two_agents_at_two_nodes_see_what_happens_at_a_third(far_desk):
    ana, wei = far_desk.open_console("Ana", node=1), far_desk.open_console("Wei", node=2)
    user = new_user()
    far_desk.write(user, "Hello", node=3)
    event = ana.wait_for(
        "the session", lambda e: e["type"] == "session"
        and e["session"]["customer"]["id"] == str(user))
    assert event["session"]["owner"]["name"] == "Ana"
    item = ana.wait_for(
        "the message", lambda e: e["type"] == "item" and e["item"]["kind"] == "message")
    assert item["item"]["text"] == "Hello" and item["session"] == event["session"]["id"]
    # It is not Wei's, who may only reply: no word of it until it is given to him.
    path = f"/api/v1/sessions/{event['session']['id']}/transfer"
    far_desk.browser("Ana", 3).post(
        path, {"version": event["session"]["version"], "to": far_desk.ids["Wei"]})
    wei.wait_for(
        "the session", lambda e: e["type"] == "session"
        and e["session"]["owner"] and e["session"]["owner"]["name"] == "Wei")
    assert not [
        e for e in wei.events if e["type"] == "session" and e["session"]["owner"]
        and e["session"]["owner"]["name"] == "Ana"]
    ana.wait_for("gone", lambda e: e["type"] == "gone" and e["session"] == item["session"])


def waiting_row(desk, name, node):
    """A session that waits, as an agent's list of waiting sessions at a node shows it."""
    user = new_user()
    desk.write(user, "Is anybody there?")
    return wait_until("listed", lambda: next((
        each for each in desk.browser(name, node).sessions("waiting", project=desk.id, fresh=1)
        if each["customer"]["id"] == str(user)), None))


def claim(desk, name, session, node=1):
    """An agent takes a waiting session."""
    return desk.browser(name, node).post(
        f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})


def all_away(desk):
    """Nobody is given sessions, whoever has a console."""
    for name in desk.browsers:
        desk.browser(name).put("/api/v1/me/presence", {"away": True})


@pytest.mark.parametrize("node", [1, 2])
def test_a_listed_session_that_another_agent_takes_is_gone(far_desk, node):
    all_away(far_desk)
    session = waiting_row(far_desk, "Wei", node)
    # The feed begins after the list: this connection never told of the session.
    index = far_desk.browser("Wei", node).get("/api/v1/me")["index"]
    wei = far_desk.feeds["Wei"] = LiveFeed(far_desk.browser("Wei", node), after=index)
    wei.wait_for("hello", lambda e: e["type"] == "hello")
    claim(far_desk, "Ana", session)
    wei.wait_for("gone", lambda e: e["type"] == "gone" and e["session"] == session["id"])


def test_what_was_taken_while_a_console_was_away_is_gone_when_it_comes_back(far_desk):
    all_away(far_desk)
    wei = far_desk.open_console("Wei", node=2, visible=False)
    hello = wei.wait_for("hello", lambda e: e["type"] == "hello")
    session = waiting_row(far_desk, "Wei", 2)
    later = waiting_row(far_desk, "Wei", 2)
    index = far_desk.browser("Wei", 2).get("/api/v1/me")["index"]
    assert int(index) >= int(hello["index"])
    wei.close()
    claim(far_desk, "Ana", session)
    again = far_desk.feeds["Wei"] = LiveFeed(far_desk.browser("Wei", 2), after=index)
    again.wait_for("gone", lambda e: e["type"] == "gone" and e["session"] == session["id"])
    # What this connection never told of, and what goes only now.
    claim(far_desk, "Ana", later)
    again.wait_for("gone", lambda e: e["type"] == "gone" and e["session"] == later["id"])


def test_a_session_that_is_handed_on_is_gone_for_who_listed_it_as_theirs(far_desk):
    all_away(far_desk)
    session = claim(far_desk, "Wei", waiting_row(far_desk, "Wei", 1))
    index = far_desk.browser("Wei", 3).get("/api/v1/me?fresh=1")["index"]
    wei = far_desk.feeds["Wei"] = LiveFeed(far_desk.browser("Wei", 3), after=index)
    wei.wait_for("hello", lambda e: e["type"] == "hello")
    far_desk.browser("Wei", 1).post(
        f"/api/v1/sessions/{session['id']}/transfer",
        {"version": session["version"], "to": far_desk.ids["Ana"], "confirm": True})
    wei.wait_for("gone", lambda e: e["type"] == "gone" and e["session"] == session["id"])


@pytest.mark.parametrize("node", [1, 2])
def test_a_console_that_comes_back_hears_what_it_missed(far_desk, node):
    # Who watches the other node has it remember; nobody is given what both may see.
    far_desk.open_console("Wei", node=2)
    feed = far_desk.open_console("Ana", node=1)
    hello = feed.wait_for("hello", lambda e: e["type"] == "hello")
    assert hello["node"] == "1"
    all_away(far_desk)
    index = far_desk.browser("Ana", 1).get("/api/v1/me?fresh=1")["index"]
    feed.close()
    user = new_user()
    far_desk.write(user, "While you were away", node=2)
    again = far_desk.feeds["Ana"] = LiveFeed(far_desk.browser("Ana", node), after=index)
    event = again.wait_for(
        "what was missed", lambda e: e["type"] == "session"
        and e["session"]["customer"]["id"] == str(user))
    assert event["session"]["lastMessage"]["text"] == "While you were away"
    assert not [e for e in again.events if e["type"] == "refresh"], "nothing was read anew"


def set_members(desk, *names):
    """These alone are in the project's list."""
    desk.admin.put(f"/api/v1/projects/{desk.id}/members", [
        {"agent": desk.ids[name], "permissions": ["reply", "transfer"], "inScope": True}
        for name in names])


def test_whose_permissions_change_reads_anew_and_the_others_are_told_the_project(far_desk):
    ana, wei = far_desk.open_console("Ana", node=1), far_desk.open_console("Wei", node=2)
    set_members(far_desk, "Ana")
    wei.wait_for("refresh", lambda e: e["type"] == "refresh")
    ana.wait_for("the list", lambda e: e["type"] == "project" and [
        each["name"] for each in e["project"]["members"]] == ["Ana"])
    far_desk.admin.put(f"/api/v1/projects/{far_desk.id}/desk", {"tags": ["vip"]})
    event = ana.wait_for(
        "the tags", lambda e: e["type"] == "project" and e["project"]["tags"] == ["vip"])
    [project] = far_desk.browser("Ana").get("/api/v1/me")["projects"]
    assert event["project"] == project
    set_members(far_desk, "Ana", "Wei")
    wei.wait_for("refresh", lambda e: [each["type"] for each in wei.events].count("refresh") == 2)
    assert not [e for e in ana.events if e["type"] == "refresh"], "she may do what she did"


def test_whose_permissions_changed_while_they_were_away_reads_anew(far_desk):
    wei = far_desk.open_console("Wei", node=2)
    index = far_desk.browser("Wei", 2).get("/api/v1/me?fresh=1")["index"]
    wei.close()
    set_members(far_desk, "Ana")
    again = far_desk.feeds["Wei"] = LiveFeed(far_desk.browser("Wei", 2), after=index)
    again.wait_for("refresh", lambda e: e["type"] == "refresh")


def test_a_page_of_a_list_has_what_its_reader_sees_of_it(own_desk):
    all_away(own_desk)
    completed = []
    for name in ("Wei", "Ana", "Ana", "Ana"):
        session = claim(own_desk, name, waiting_row(own_desk, name, 1))
        own_desk.browser(name).act(session, "complete")
        completed.append(session["id"])
    page = own_desk.browser("Wei").get(
        "/api/v1/sessions", list="completed", project=own_desk.id, limit=2)
    assert [each["id"] for each in page["items"]] == completed[:1]
    assert page["next"] is None


def test_a_session_is_as_new_as_the_index_of_its_answer(own_desk):
    own_desk.admin.put(f"/api/v1/projects/{own_desk.id}/desk", {"tags": ["vip"]})
    own_desk.open_console("Ana")
    user = new_user()
    own_desk.write(user, "Hello")
    ana = own_desk.browser("Ana")
    path = f"/api/v1/sessions/{own_desk.session_of(user)['id']}"
    with ThreadPoolExecutor(1) as reader:
        for change in ("add", "remove") * 5:
            read = reader.submit(ana.send, "GET", path)
            written = ana.send("POST", f"{path}/tags", {change: ["vip"]})
            answer = read.result()
            # It may also have come before.
            if int(answer.headers["Roundhouse-Index"]) >= int(written.headers["Roundhouse-Index"]):
                assert answer.json()["tags"] == (["vip"] if change == "add" else [])


def test_an_index_too_old_asks_for_a_refresh(own_desk):
    feed = own_desk.feeds["Ana"] = LiveFeed(own_desk.browser("Ana", 2), after=0)
    feed.wait_for("refresh", lambda e: e["type"] == "refresh")


def test_a_console_that_missed_hundreds_of_sessions_gets_them_all(own_desk):
    feed = own_desk.open_console("Ana", node=2)
    feed.wait_for("hello", lambda e: e["type"] == "hello")
    all_away(own_desk)
    index = own_desk.browser("Ana", 2).get("/api/v1/me?fresh=1")["index"]
    feed.close()
    users = [str(new_user()) for _ in range(420)]
    for user in users:
        own_desk.write(int(user), "While you were away", node=2)
    again = own_desk.feeds["Ana"] = LiveFeed(own_desk.browser("Ana", 2), after=index)
    again.wait_for(
        "the last", lambda e: e["type"] == "session"
        and e["session"]["customer"]["id"] == users[-1])
    assert [e["session"]["customer"]["id"] for e in again.events if e["type"] == "session"] == users
    assert not [e for e in again.events if e["type"] == "refresh"]


def test_signing_out_ends_the_feed(desk):
    api = Api(desk.cluster[3].url)
    api.sign_in(login_of(desk, "Ana"), "password of Ana")
    feed = LiveFeed(api)
    feed.wait_for("hello", lambda e: e["type"] == "hello")
    api.at(desk.cluster[1].url).post("/api/v1/sign-out")
    with pytest.raises(Closed):
        feed.wait_for("the end", lambda e: False)
    assert feed.events[-1]["type"] == "signedOut"


def test_the_feed_opens_for_signed_in_pages_of_this_site_only(desk):
    url = desk.cluster[1].url
    with pytest.raises(HandshakeError) as nobody:
        WebSocket(url, "/api/v1/live")
    assert nobody.value.status == 401
    with pytest.raises(HandshakeError) as stranger:
        WebSocket(url, "/api/v1/live", {
            "Cookie": desk.browsers["Ana"].cookie, "Origin": "https://evil.example"})
    assert stranger.value.status == 403


def test_an_agent_reads_its_own_writes_at_the_same_node(far_desk):
    far_desk.open_console("Ana", node=2)
    user = new_user()
    far_desk.write(user, "Hello", node=2)
    session = far_desk.session_of(user, node=2)
    ana = far_desk.browser("Ana", 2)
    for number in range(5):
        ana.post(f"/api/v1/sessions/{session['id']}/reply", {"text": f"Answer {number}"})
        texts = [i.get("text") for i in ana.history(session["id"]) if i["from"] == "agent"]
        assert texts[-1] == f"Answer {number}"
