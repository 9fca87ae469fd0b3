"""Hooks: events are posted to a receiver, signed, and again until it takes them."""

from datetime import datetime, timedelta

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver

BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"}
ALL = ["session.assigned", "session.completed", "link.clicked"]
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}


def house(make, standin, nodes=None):
    """A desk on a cluster that posts to private addresses, too."""
    cluster = make(nodes, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})
    desk = Desk(cluster, standin, ["Ana"], permissions=("view", "reply", "transfer"),
                limits=NO_LIMITS, links=["spring"])
    cluster.wait_level()
    return desk


@pytest.fixture(scope="module")
def usual_desk(module_cluster, standin):
    desk = house(module_cluster, standin)
    desk.open_console("Ana")
    yield desk
    desk.close()


@pytest.fixture(scope="module")
def desk_on_three_nodes(module_cluster, standin):
    return house(module_cluster, standin, nodes=3)


@pytest.fixture
def desk(request):
    return request.getfixturevalue(getattr(request, "param", "usual_desk"))


on_three_nodes = pytest.mark.parametrize("desk", ["desk_on_three_nodes"], indirect=True, ids=[""])


@pytest.fixture
def receiver():
    """A receiver for one test."""
    receiver = Receiver()
    yield receiver
    receiver.close()


@pytest.fixture
def add_hook(desk):
    """Makes hooks, and removes them in the end."""
    made = []

    def add(receiver, events=ALL, **more):
        hook = desk.admin.post(f"/api/v1/projects/{desk.id}/hooks", {
            "url": receiver.url, "events": events, **more})
        made.append(hook["id"])
        return hook

    yield add
    for each in made:
        desk.admin.attempt("DELETE", f"/api/v1/hooks/{each}")


def show(desk, hook):
    """A hook as it is now."""
    return desk.admin.get(f"/api/v1/hooks/{hook['id']}", fresh=1)


def click(desk, node=1):
    """Somebody clicks on the link at a node."""
    answer = request(desk.cluster[node].url, "GET", f"/{desk.links['spring']}", BROWSER)
    assert answer.status == 302


def complete(desk, session):
    """Ana ends a session."""
    desk.browsers["Ana"].act(session, "complete")


@pytest.mark.quick("Webhooks")
def test_a_session_is_told_when_it_is_given_and_when_it_ends(desk, receiver, add_hook):
    hook = add_hook(receiver)
    assert hook["secret"].startswith("rhs_") and hook["waiting"] == 0
    user = new_user()
    desk.write(user, "Hello", node=2)
    session = desk.session_of(user)
    complete(desk, session)
    wait_until("both came", lambda: receiver.events() == ALL[:2])
    for call in receiver.taken():
        assert call.is_signed(hook["secret"]) and not call.is_signed(hook["secret"] + "x")
        assert call.path == "/hooks?of=roundhouse"
        assert call.headers["Content-Type"] == "application/json"
        body = call.document
        assert body["id"] == call.delivery and body["event"] == call.event
        assert body["project"]["id"] == desk.id
        assert body["data"]["session"]["id"] == session["id"]
        assert body["data"]["session"]["customer"] == str(user)
        assert body["data"]["agent"] == {"id": desk.ids["Ana"], "name": "Ana"}
        assert "Hello" not in call.body.decode()
    versions = [call.document["data"]["session"]["version"] for call in receiver.taken()]
    assert versions == [session["version"], session["version"] + 1]
    wait_until("counted", lambda: show(desk, hook)["delivered"] == 2)
    assert show(desk, hook)["waiting"] == 0 and "secret" not in show(desk, hook)


@on_three_nodes
def test_a_click_is_told_at_whatever_node_it_came(desk, receiver, add_hook):
    add_hook(receiver, ["link.clicked"])
    for node in (1, 2, 3):
        click(desk, node)
    wait_until("all came", lambda: receiver.events() == ["link.clicked"] * 3)
    bodies = [call.document["data"] for call in receiver.taken()]
    assert {body["link"]["code"] for body in bodies} == {desk.links["spring"]}
    assert len({body["click"]["id"] for body in bodies}) == 3


def test_what_fails_comes_again_under_the_same_name_before_what_is_behind(
        desk, receiver, add_hook):
    hook, user = add_hook(receiver, ["message.received"]), new_user()
    receiver.answers = [500]
    desk.write(user, "One")
    wait_until("told", lambda: show(desk, hook)["lastError"] == "the receiver answered 500")
    desk.write(user, "Two")
    desk.cluster.settle()
    assert show(desk, hook)["waiting"] == 2
    waiting = desk.admin.get(f"/api/v1/hooks/{hook['id']}/deliveries")["items"]
    assert [(each["event"], each["failures"]) for each in waiting] == [
        ("message.received", 1), ("message.received", 0)]
    assert show(desk, hook)["failures"] == 1 and show(desk, hook)["nextTry"]
    desk.cluster.advance(5, step=0.5)
    wait_until("both came", lambda: len(receiver.taken()) == 2)
    first, again, second = receiver.calls
    assert first.delivery == again.delivery == waiting[0]["id"]
    assert second.delivery == waiting[1]["id"]
    assert first.document == again.document and again.is_signed(hook["secret"])
    wait_until("counted", lambda: show(desk, hook)["delivered"] == 2)
    assert show(desk, hook)["failures"] == 0 and show(desk, hook)["nextTry"] is None
    _, retry, failure = desk.admin.get(f"/api/v1/hooks/{hook['id']}/attempts")["items"]
    due = datetime.fromisoformat(failure["nextTry"])
    assert due - datetime.fromisoformat(failure["at"]) == timedelta(seconds=5)
    assert datetime.fromisoformat(retry["at"]) >= due


def test_an_answer_of_any_length_counts_by_its_status(desk, receiver, add_hook):
    hook = add_hook(receiver, ["link.clicked"])
    receiver.answers, receiver.length = [200, 200], 300_000
    for _ in range(2):
        click(desk)
    wait_until("both counted", lambda: show(desk, hook)["delivered"] == 2)
    assert len(receiver.calls) == 2


def test_a_receiver_that_wants_no_more_is_asked_no_more(desk, receiver, add_hook):
    hook = add_hook(receiver, ["link.clicked"])
    receiver.answers = [410]
    click(desk)
    wait_until("off", lambda: not show(desk, hook)["enabled"])
    click(desk)
    desk.cluster.settle()
    assert show(desk, hook)["waiting"] == 1
    answer = desk.admin.attempt("POST", f"/api/v1/hooks/{hook['id']}/ping", {})
    assert answer.status == 409 and answer.json()["code"] == "hook_off"
    desk.admin.put(f"/api/v1/hooks/{hook['id']}", {"enabled": True})
    wait_until("what waited came", lambda: len(receiver.taken()) == 1)
    assert receiver.calls[0].delivery == receiver.taken()[0].delivery


def test_a_hook_is_tried_passed_over_renewed_and_removed(desk, receiver, add_hook):
    hook = add_hook(receiver, ["session.completed"])
    path = f"/api/v1/hooks/{hook['id']}"
    receiver.answers = [400]
    first = desk.admin.post(f"{path}/ping", {})["delivery"]
    wait_until("refused", lambda: show(desk, hook)["failures"] == 1)
    assert desk.admin.attempt("DELETE", f"{path}/deliveries/{first}").status == 204
    assert desk.admin.attempt("DELETE", f"{path}/deliveries/{first}").status == 404
    assert show(desk, hook)["givenUp"] == 1
    second = desk.admin.post(f"{path}/ping", {})["delivery"]
    wait_until("it came", lambda: [c.delivery for c in receiver.taken()] == [second])
    assert receiver.taken()[0].event == "ping" and receiver.taken()[0].document["data"] == {}
    renewed = desk.admin.post(f"{path}/secret", {})["secret"]
    assert renewed != hook["secret"]
    desk.admin.post(f"{path}/ping", {})
    wait_until("another came", lambda: len(receiver.taken()) == 2)
    assert receiver.taken()[1].is_signed(renewed)
    assert not receiver.taken()[1].is_signed(hook["secret"])
    listed = desk.admin.get(f"/api/v1/projects/{desk.id}/hooks")["items"]
    assert [each["id"] for each in listed] == [hook["id"]]
    assert desk.admin.attempt("DELETE", path).status == 204
    assert desk.admin.attempt("GET", path).status == 404


def test_only_managers_see_hooks_and_what_is_wrong_is_named(desk, receiver, add_hook):
    hook = add_hook(receiver)
    ana = desk.browsers["Ana"]
    for path in (f"/api/v1/hooks/{hook['id']}", f"/api/v1/projects/{desk.id}/hooks"):
        assert ana.attempt("GET", path).json()["code"] == "forbidden"
    for change in ({"url": "ftp://crm.example"}, {"url": "https://me@crm.example"},
                   {"events": []}, {"events": ["session.vanished"]}, {"enabled": "yes"}):
        answer = desk.admin.attempt("PUT", f"/api/v1/hooks/{hook['id']}", change)
        assert answer.status == 422 and answer.json()["code"] == "invalid", change
    for _ in range(7):
        add_hook(receiver)
    answer = desk.admin.attempt("POST", f"/api/v1/projects/{desk.id}/hooks", {
        "url": receiver.url, "events": ALL})
    assert answer.status == 422 and "8 outgoing webhooks" in answer.json()["detail"]


def test_the_last_hook_that_may_be_is_told_again_under_its_key(desk, receiver, add_hook):
    for _ in range(7):
        add_hook(receiver)
    path, body = f"/api/v1/projects/{desk.id}/hooks", {"url": receiver.url, "events": ALL}
    made = [desk.admin.attempt("POST", path, body, {"Idempotency-Key": "the eighth"})
            for _ in range(2)]
    ids = {each.json().get("id") for each in made}
    for each in ids:
        desk.admin.attempt("DELETE", f"/api/v1/hooks/{each}")
    assert [each.status for each in made] == [201, 201] and len(ids) == 1


def test_without_leave_nothing_is_posted_to_private_addresses(new_desk, receiver):
    # HookPostTests has the other kinds of private addresses.
    desk = new_desk("Ana")
    for url in (receiver.url, receiver.url.replace("127.0.0.1", "localhost")):
        answer = desk.admin.attempt("POST", f"/api/v1/projects/{desk.id}/hooks", {
            "url": url, "events": ["session.assigned"]})
        assert answer.status == 422 and answer.json()["code"] == "private_address"


@on_three_nodes
def test_what_waits_is_told_in_the_metrics_of_every_node(desk, receiver, add_hook):
    hook = add_hook(receiver, ["link.clicked"])
    receiver.answers = [500]
    click(desk)
    wait_until("refused", lambda: show(desk, hook)["failures"] == 1)
    desk.cluster.wait_level()
    for node in desk.cluster.running():
        text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
        assert "\nroundhouse_hook_deliveries_waiting 1\n" in text
        assert "\nroundhouse_hook_tries_failed_total " in text


@on_three_nodes
def test_a_leader_that_dies_takes_no_event_with_it(desk, receiver, add_hook):
    cluster, hook = desk.cluster, add_hook(receiver, ["message.received"])
    users = [new_user() for _ in range(4)]
    desk.wait_known()
    leader = cluster.wait_leader()
    others = [node.number for node in cluster.nodes if node is not leader]
    # The leader dies in the middle of the queue.
    receiver.pause = 0.6
    for number in range(40):
        desk.write(users[number % 4], "Hello", node=others[number % 2])
    wait_until("some came", lambda: len(receiver.taken()) >= 5)
    leader.kill()
    try:
        receiver.pause = 0
        cluster.advance_until("a leader", cluster.leader)
        wait_until("all came", lambda: len(receiver.taken()) == 40)
    finally:
        cluster.start()
    wait_until("nothing waits", lambda: show(desk, hook)["waiting"] == 0)
    taken = receiver.taken()
    for user in users:
        names = [tuple(map(int, call.delivery.split("-"))) for call in taken
                 if call.document["data"]["session"]["customer"] == str(user)]
        assert len(names) == 10 and names == sorted(names), "in the order of the log"
    assert all(call.is_signed(hook["secret"]) for call in taken)
    assert show(desk, hook)["delivered"] == 40
