"""A node that is behind calls nobody a stranger, and nothing unknown, that another just made."""

import contextlib
import secrets
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import new_update_id, new_user
from driver import telegram
from driver.api import Api, request
from driver.seeding import SECRET, administrator, seed
from driver.waiting import wait_until
from driver.websocket import LiveFeed, WebSocket
from node_control import freeze, heal

# A node applies what its own disk has, so it is behind by this much or up to twice as much.
SYNC_SECONDS = 0.3
WAITING_STRANGERS = 256
PASSWORD = "a password for one test"


@pytest.fixture(scope="module")
def cluster(module_cluster):
    """Three nodes: `quick` leads, and `slow` has a slow disk."""
    cluster = module_cluster(nodes=3)
    cluster.quick = cluster.wait_leader()
    cluster.slow = next(node for node in cluster.nodes if node is not cluster.quick)
    cluster.admin = administrator(cluster.quick.url, cluster.admin_password)
    cluster.slow.shim.slow_syncs(SYNC_SECONDS)
    return cluster


def new_agent(cluster):
    """Makes an account at the quick node."""
    return cluster.admin.post("/api/v1/agents", {
        "login": secrets.token_hex(6), "name": "Ana", "password": PASSWORD, "isAdmin": False})


@pytest.fixture
def agent(cluster):
    """An account that was made a moment ago."""
    return new_agent(cluster)


@pytest.fixture
def browser(cluster, agent):
    """Signed in a moment ago, at the quick node."""
    api = Api(cluster.quick.url)
    api.sign_in(agent["login"], PASSWORD)
    return api


def at_slow(cluster, browser=None):
    """A client of the slow node that carries no log index."""
    return Api(cluster.slow.url, cookie=browser and browser.cookie)


def test_a_new_account_signs_in(cluster, agent):
    assert at_slow(cluster).sign_in(agent["login"], PASSWORD)["id"] == agent["id"]


def test_a_password_that_was_just_replaced_opens_nothing(cluster, agent):
    cluster.wait_level()
    cluster.admin.put(f"/api/v1/agents/{agent['id']}", {"password": "quite another password"})
    answer = at_slow(cluster).attempt(
        "POST", "/api/v1/sign-in", {"login": agent["login"], "password": PASSWORD})
    assert answer.status == 401


def test_a_new_cookie_counts(cluster, agent, browser):
    assert at_slow(cluster, browser).get("/api/v1/me")["agent"]["id"] == agent["id"]


def test_a_new_token_counts(cluster, agent):
    made = cluster.admin.post(
        "/api/v1/tokens", {"name": "CRM", "agent": agent["id"], "scopes": ["read"]})
    answer = at_slow(cluster).send(
        "GET", "/api/v1/me", headers={"Authorization": f"Bearer {made['token']}"})
    assert answer.json()["agent"]["id"] == agent["id"]


def test_a_new_sign_in_moves(cluster, agent, browser):
    ticket = browser.post("/api/v1/me/move")["ticket"]
    moved = at_slow(cluster).post("/api/v1/sign-in/move", {"ticket": ticket, "from": browser.url})
    assert moved["agent"]["id"] == agent["id"]


def test_what_was_just_made_is_found_and_changed(cluster):
    cluster.wait_level()
    slow = at_slow(cluster, cluster.admin)
    assert slow.get(f"/api/v1/projects/{seed(cluster.admin, []).project}")["name"] == "Support"
    assert slow.put(f"/api/v1/agents/{new_agent(cluster)['id']}", {"name": "Wei"})["name"] == "Wei"
    assert slow.attempt("GET", f"/api/v1/projects/{1 << 40}").status == 404


@pytest.mark.parametrize("method, path, body, status", [
    ("POST", "/notices", {"text": "Your order has shipped."}, 201), ("DELETE", "", None, 202)])
def test_a_customer_who_has_just_written_is_known(cluster, method, path, body, status):
    user = new_user()
    seeded = seed(cluster.admin, [], {
        "botUsername": f"shop{user}_bot", "token": f"{user}:AA{secrets.token_hex(16)}"})
    cluster.wait_level()
    slow = at_slow(cluster, cluster.admin)
    customers = f"/api/v1/projects/{seeded.project}/customers"
    assert request(
        cluster.quick.url, "POST", seeded.webhook_path, {telegram.SECRET_HEADER: SECRET},
        telegram.message_update(new_update_id(), user, "Hello")).status == 200
    assert slow.attempt(method, f"{customers}/{user}{path}", body).status == status
    assert slow.attempt(method, f"{customers}/{new_user()}{path}", body).status == 404


def presence(cluster, agent):
    """What the leader says of an agent."""
    items = cluster.admin.get("/api/v1/agents", fresh=1)["items"]
    return next(each["presence"] for each in items if each["id"] == agent["id"])


def test_a_new_cookie_opens_the_feed_and_who_left_meanwhile_is_no_ghost(cluster, agent, browser):
    with contextlib.suppress(TimeoutError):
        WebSocket(
            cluster.slow.url, "/api/v1/live", {"Cookie": browser.cookie}, timeout=0.02).abort()
    feed = LiveFeed(at_slow(cluster, browser))
    feed.wait_for("hello", lambda event: event["type"] == "hello")
    wait_until("Ana receives", lambda: presence(cluster, agent) == "receiving")
    feed.close()
    wait_until("Ana is offline", lambda: presence(cluster, agent) == "offline")


@pytest.fixture(scope="module")
def patient_cluster(module_cluster):
    """Three nodes whose requests wait long for a quorum."""
    cluster = module_cluster(nodes=3, changes={"limits": {"commandSeconds": 30}})
    cluster.admin = administrator(cluster[1].url, cluster.admin_password)
    return cluster


@pytest.fixture
def cut_off(patient_cluster):
    """The cluster with nodes 2 and 3 frozen, and a known and an unknown client of node 1."""
    cluster = patient_cluster
    heal(cluster)
    unknown = Api(cluster[1].url, cookie=f"roundhouse={secrets.token_urlsafe(32)}")
    assert unknown.attempt("GET", "/api/v1/me").status == 401
    for number in (2, 3):
        freeze(cluster[number])
    return cluster, cluster.admin, unknown


def test_a_node_that_is_cut_off_says_that_it_cannot_tell(cut_off):
    cluster, known, unknown = cut_off
    with ThreadPoolExecutor() as clients:
        calls = [clients.submit(unknown.attempt, "GET", "/api/v1/me"),
                 clients.submit(known.attempt, "GET", f"/api/v1/projects/{1 << 40}")]
        wait_until("both wait", lambda: cluster[1].status()["waitingRequests"] >= len(calls))
        cluster.advance(30, step=10)
    assert [each.result().json()["code"] for each in calls] == ["no_quorum"] * 2
    assert known.attempt("GET", "/api/v1/me").status == 200
    for never_given in (None, "roundhouse=short"):
        assert Api(cluster[1].url, cookie=never_given).attempt("GET", "/api/v1/me").status == 401


def test_only_so_many_strangers_wait_and_they_keep_no_agent_from_it(cut_off):
    cluster, known, unknown = cut_off
    with ThreadPoolExecutor(WAITING_STRANGERS + 2) as clients:
        strangers = [clients.submit(unknown.attempt, "GET", "/api/v1/me")
                     for _ in range(WAITING_STRANGERS + 1)]
        wait_until("one is refused", lambda: any(each.done() for each in strangers))
        agent = clients.submit(known.attempt, "GET", "/api/v1/me?fresh=1")
        wait_until("the agent waits, too", lambda: (
            cluster[1].status()["waitingRequests"] > WAITING_STRANGERS))
        cluster[2].signal(signal.SIGCONT)
    codes = sorted(each.result().json()["code"] for each in strangers)
    assert codes == ["not_signed_in"] * WAITING_STRANGERS + ["overloaded"]
    assert agent.result().status == 200
    assert unknown.attempt("GET", "/api/v1/me").status == 401


def test_skipped_time_does_not_depose_a_leader_with_a_slow_disk(new_cluster):
    cluster = new_cluster(nodes=3)
    leader = cluster.wait_leader()
    cluster.admin = administrator(leader.url, cluster.admin_password)
    term = leader.status()["term"]
    leader.shim.slow_syncs(SYNC_SECONDS)
    new_agent(cluster)
    cluster.advance(5)
    assert (leader.status()["role"], leader.status()["term"]) == ("leader", term)
