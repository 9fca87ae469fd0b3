"""One account or address cannot use up a resource that everybody shares."""

import contextlib
import http.client
import json
import re
import select
import socket
import urllib.request
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import Desk, new_user
from driver.api import Api, request
from driver.waiting import wait_until
from driver.websocket import HandshakeError, LiveFeed
from hook_receiver import Receiver
from pending_request import PendingRequest

BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"}
JSON = {"Content-Type": "application/json"}
NAMES = ["Ana", "Bo", "Cy", "Di", "Ed", "Flo", "Gus", "Hal"]
# The tests play a trusted proxy, so X-Forwarded-For gives a request any client address.
PROXIED = {"trustedProxies": ["127.0.0.1"], "hooks": {"allowPrivate": True}}


@pytest.fixture(scope="module")
def office(module_cluster):
    """Eight agents on three nodes, with password hashes slow enough to overlap."""
    cluster = module_cluster(nodes=3, changes={**PROXIED, "limits": {"passwordCost": 12}})
    return Desk(cluster, None, NAMES)


@pytest.fixture
def new_desk(new_cluster):
    """Makes two agents and a link on a single node with the given limits."""
    desks = []

    def make(**limits):
        changes = {**PROXIED, "limits": limits}
        desks.append(Desk(
            new_cluster(nodes=1, changes=changes), None, NAMES[:2], links=["ad"],
            permissions=("view", "reply"), limits={"openLimit": 0, "newPerMinute": 0}))
        return desks[-1]

    yield make
    for desk in desks:
        desk.close()


def begin_sign_in(desk, name, address, password=None, node=1):
    """Sends a sign-in, with the right password unless one is given."""
    login = next((a["login"] for a in desk.seeded.agents if a["name"] == name), name)
    right = desk.cluster.admin_password if name == "admin" else f"password of {name}"
    return PendingRequest(
        Api(desk.cluster[node].url), "POST", "/api/v1/sign-in",
        {"login": login, "password": password or right}, {"X-Forwarded-For": address})


def sign_in(*arguments, **options):
    return begin_sign_in(*arguments, **options).response().status


def statuses_of(requests):
    """Sends all requests before it reads a response, and counts the statuses."""
    return Counter(each.response().status for each in list(requests))


def flood(node, count, make, connections=32):
    """Sends `make(number)` over kept-alive connections; counts the statuses."""
    def send(first):
        with contextlib.closing(http.client.HTTPConnection(node.public, timeout=60)) as connection:
            statuses = Counter()
            for number in range(first, count, connections):
                connection.request(*make(number))
                answer = connection.getresponse()
                answer.read()
                statuses[answer.status] += 1
            return statuses

    with ThreadPoolExecutor(connections) as pool:
        return sum(pool.map(send, range(connections)), Counter())


def metric(node, name):
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=5) as answer:
        return int(re.search(rf"^{name} (\d+)", answer.read().decode(), re.MULTILINE)[1])


def connect(node, source="127.0.0.1"):
    host, port = node.public.split(":")
    return socket.create_connection((host, int(port)), 10, (source, 0))


# Sign-ins.

@pytest.mark.parametrize("names", [NAMES, ["Ana"] * 8])
def test_parallel_correct_sign_ins_from_one_address_all_succeed(office, names):
    assert statuses_of(begin_sign_in(office, name, "192.0.2.1") for name in names) == {200: 8}


def test_typos_slow_only_that_login_at_that_address(office):
    assert [sign_in(office, "Bo", "192.0.2.2", "typo") for _ in range(4)] == [401] * 3 + [429]
    assert sign_in(office, "Cy", "192.0.2.2") == 200
    assert sign_in(office, "Bo", "192.0.2.3") == 200


def test_a_stranger_does_not_lock_out_the_administrator(office):
    for node in (1, 2, 3):
        guesses = [begin_sign_in(office, "admin", "192.0.2.4", "guess", node) for _ in range(8)]
        assert statuses_of(guesses) == {401: 3, 429: 5}
        assert sign_in(office, "admin", f"192.0.2.{10 + node}", node=node) == 200


def test_guessing_from_many_addresses_is_slow_and_the_owner_gets_in_at_any_node(office):
    assert sign_in(office, "Di", "192.0.2.5", node=1) == 200
    statuses = [sign_in(office, "Di", f"198.51.100.{n}", "guess", 2) for n in range(40)]
    assert statuses.count(401) <= 11 and statuses[-1] == 429
    assert sign_in(office, "Di", "192.0.2.5", node=2) == 200


def test_guessing_many_logins_is_slow_and_colleagues_at_that_address_get_in(office):
    assert sign_in(office, "Ed", "192.0.2.6") == 200
    statuses = [sign_in(office, f"nobody{n}", "192.0.2.6", "guess") for n in range(40)]
    assert statuses.count(401) <= 11 and statuses[-1] == 429
    assert sign_in(office, "Ed", "192.0.2.6") == 200


def test_an_ipv6_subnet_counts_as_one_address(office):
    statuses = [sign_in(office, f"other{n}", f"2001:db8:0:1::{n:x}", "guess") for n in range(40)]
    assert statuses.count(401) <= 11
    assert sign_in(office, "Flo", "2001:db8:0:2::1") == 200


def test_a_loop_of_password_changes_is_limited_and_others_sign_in(new_desk):
    desk = new_desk(passwordCost=12)
    ana, path = desk.browser("Ana"), f"/api/v1/agents/{desk.ids['Ana']}"
    changes = [
        PendingRequest(ana, "PUT", path, {"password": f"new password {n}"}) for n in range(100)]
    assert sign_in(desk, "Bo", "192.0.2.7") == 200
    statuses = statuses_of(changes)
    assert set(statuses) == {200, 429} and 10 <= statuses[200] <= 12
    desk.browser("Bo").put(f"/api/v1/agents/{desk.ids['Bo']}", {"password": "a new password"})


# Consoles, connections and requests.

@pytest.mark.parametrize("limits, share", [
    ({}, 32), ({"consoles": 10}, 5), ({"consolesPerAccount": 3}, 3)])
def test_one_account_gets_only_its_share_of_consoles(new_desk, limits, share):
    desk = new_desk(**limits)
    for number in range(share):
        desk.feeds[number] = LiveFeed(desk.browser("Ana"))
    with pytest.raises(HandshakeError) as refusal:
        LiveFeed(desk.browser("Ana"))
    assert refusal.value.status == 429
    desk.open_console("Bo")
    desk.feeds.pop(0).close()
    wait_until("the console is gone", lambda: desk.cluster[1].status()["consoles"] == share)
    desk.open_console("Ana")


def test_one_address_does_not_take_all_connections(new_cluster):
    node = new_cluster(nodes=1, changes={
        "limits": {"connections": 400, "connectionsPerAddress": 300}})[1]
    with contextlib.ExitStack() as stack:
        held = [stack.enter_context(connect(node, "127.0.0.2")) for _ in range(400)]
        wait_until("the address has its share", lambda: node.status()["connections"] >= 300)
        assert request(node.url, "GET", "/healthz").status == 200
        assert held[-1].recv(1) == b""
    wait_until("its connections are gone", lambda: node.status()["connections"] == 0)
    assert request(node.url, "GET", "/healthz", source="127.0.0.2").status == 200


def test_incomplete_bodies_of_one_address_have_a_memory_budget(new_desk):
    desk = new_desk(requestSeconds=120)
    node = desk.cluster[1]
    head = f"POST {desk.path} HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n".encode()
    with contextlib.ExitStack() as stack:
        held = [stack.enter_context(connect(node, "127.0.0.2")) for _ in range(120)]
        for connection in held:
            with contextlib.suppress(OSError):
                connection.sendall(head + b" " * 999_000)
        wait_until("the surplus is refused", lambda: len(select.select(held, [], [], 0)[0]) >= 15)
        desk.write(new_user(), "a" * 200_000)
    wait_until("the budget is free again", lambda: request(
        node.url, "POST", desk.path, JSON, b" " * 999_000, source="127.0.0.2").status == 401)


def test_anonymous_requests_do_not_fill_the_wait_for_a_log_index(new_desk):
    desk = new_desk()
    node = desk.cluster[1]
    with contextlib.ExitStack() as stack:
        held = [stack.enter_context(connect(node)) for _ in range(300)]
        for connection in held:
            connection.sendall(
                b"GET /api/v1/me HTTP/1.1\r\nHost: x\r\nRoundhouse-At-Least: 999999999\r\n\r\n")
        # Those beyond the address's share are refused at once; the others wait for two seconds.
        refused, _, _ = select.select(held, [], [], 1.5)
        assert 0 < len(refused) <= 300 - 256


def test_one_account_does_not_take_all_memory_for_uploads(new_desk):
    desk = new_desk()
    node = desk.cluster[1]
    with contextlib.ExitStack() as stack:
        def begin_upload(name, session):
            connection = stack.enter_context(connect(node))
            connection.sendall((
                f"POST /api/v1/sessions/{session}/files?kind=document&name=a HTTP/1.1\r\n"
                f"Host: x\r\nCookie: {desk.browser(name).cookie}\r\n"
                f"Content-Length: {20 << 20}\r\nExpect: 100-continue\r\n\r\n").encode())
            return int(connection.recv(100).split()[1])

        desk.open_consoles()
        for _ in range(2):
            desk.write(new_user(), "hello")
        [ana], [bo] = (desk.browser(name).sessions("mine", fresh=1) for name in ("Ana", "Bo"))
        assert [begin_upload("Ana", ana["id"]) for _ in range(7)] == [100] * 6 + [503]
        assert begin_upload("Bo", bo["id"]) == 100


# The audit log and idempotency keys.

def rename_in_a_loop(desk, count):
    """Ana renames herself, each time under a new idempotency key."""
    headers = {**JSON, "Cookie": desk.browser("Ana").cookie}
    return flood(desk.cluster[1], count, lambda number: (
        "PUT", f"/api/v1/agents/{desk.ids['Ana']}", json.dumps({"name": f"Ana {number}"}),
        {**headers, "Idempotency-Key": str(number)}))


def administrators_lines(desk):
    me = desk.admin.get("/api/v1/me")["agent"]["id"]
    return [line["index"] for line in desk.admin.get("/api/v1/audit", actor=me)["items"]]


@pytest.mark.long
def test_renames_evict_no_audit_line_or_idempotency_key_of_another_account(new_desk):
    desk = new_desk()
    link = {"code": "once", "name": "Once", "project": desk.id}
    first = desk.admin.send("POST", "/api/v1/links", link, {"Idempotency-Key": "a"}).json()
    before = administrators_lines(desk)
    assert rename_in_a_loop(desk, 20_160) == {200: 20_160}
    assert before and administrators_lines(desk) == before
    again = desk.admin.send("POST", "/api/v1/links", link, {"Idempotency-Key": "a"}).json()
    assert again["id"] == first["id"]


# Clicks.

def the_link(desk):
    return desk.admin.get("/api/v1/links")["items"][0]


@pytest.mark.parametrize("address", ["192.0.2.8", "2001:db8::{:x}"])
def test_clicks_over_the_budget_redirect_count_and_attribute_without_detail(new_desk, address):
    desk = new_desk(clickDetailKiBPerDay=128)
    node, path, count = desk.cluster[1], f"/{desk.links['ad']}", 64
    padding = "x" * 900
    target = f"{path}?utm_source=mail&pad={padding}"

    def headers(number):
        return {"User-Agent": BROWSER["User-Agent"] + padding, "Referer": padding,
                "Accept-Language": padding, "X-Forwarded-For": address.format(number)}

    assert flood(node, count, lambda n: ("GET", target, None, headers(n)), 4) == {302: count}
    over_budget = request(node.url, "GET", target, headers(1))
    assert request(
        node.url, "GET", target, {**headers(1), "X-Forwarded-For": "192.0.2.9"}).status == 302
    desk.write(new_user(), "/start " + over_budget.headers["Location"].split("start=")[1])
    desk.cluster.settle()
    link = the_link(desk)
    assert (link["humanClicks"], link["starts"]) == (count + 2, 1)
    report = desk.admin.get(f"/api/v1/links/{link['id']}/report", by="source")
    assert report["clicks"]["human"] == count + 2 and report["funnel"]["starts"] == 1
    assert [(each["value"], each["human"]) for each in report["items"]] == [("mail", count + 2)]

    clicks, cursor = [], {}
    while cursor is not None:
        page = desk.admin.get(f"/api/v1/links/{link['id']}/clicks", limit=50, **cursor)
        clicks += page["items"]
        cursor = {"cursor": page["next"]} if page["next"] else None
    detailed = [click for click in clicks if click["referrer"]]
    assert len(clicks) == count + 2 and 32 <= len(detailed) <= 38
    assert any(click["address"].startswith("192.0.2.9") for click in detailed)
    assert metric(node, "roundhouse_clicks_without_detail_total") == len(clicks) - len(detailed)


def click_in_bulk(desk, count):
    """Pipelines the clicks, 100 at a time."""
    head = f"GET /{desk.links['ad']} HTTP/1.1\r\nHost: x\r\nUser-Agent: {BROWSER['User-Agent']}"
    with connect(desk.cluster[1]) as connection, connection.makefile("rb") as lines:
        statuses = (line.split()[1] for line in lines if line.startswith(b"HTTP/1.1 "))
        for _ in range(count // 100):
            connection.sendall(f"{head}\r\n\r\n".encode() * 100)
            assert [next(statuses) for _ in range(100)] == [b"302"] * 100


def test_clicks_do_not_displace_session_events_of_a_busy_outgoing_webhook(new_desk):
    desk = new_desk()
    desk.open_console("Ana")
    with contextlib.closing(Receiver()) as receiver:
        receiver.decide = lambda call: 503
        hook = desk.admin.post(f"/api/v1/projects/{desk.id}/hooks", {
            "url": receiver.url, "events": ["session.assigned", "link.clicked"]})
        for _ in range(10):
            desk.write(new_user(), "hello")
        click_in_bulk(desk, 10_000)
        # Not `settle`, which would also wait for the reports to index every click.
        wait_until("all are counted", lambda: the_link(desk)["humanClicks"] == 10_000)
        receiver.decide = lambda call: 204
        # A change of the hook retries at once.
        assert desk.admin.put(f"/api/v1/hooks/{hook['id']}", {"url": receiver.url})["dropped"] == 10
        wait_until("events arrive", lambda: receiver.events().count("session.assigned") == 10, 60)
        wait_until("clicks arrive", lambda: "link.clicked" in receiver.events(), 30)
        desk.admin.send("DELETE", f"/api/v1/hooks/{hook['id']}")
