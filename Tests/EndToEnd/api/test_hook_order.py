"""An outgoing webhook keeps each customer's events in order, and sends the rest side by side."""

import contextlib
import threading
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until
from hook_receiver import Call, Receiver

REQUESTS = 64


class Hook:
    """A project whose webhook gets customers' messages and erasures."""

    def __init__(self, desk: Desk, receiver: Receiver) -> None:
        self.desk, self.receiver, self.project = desk, receiver, f"/api/v1/projects/{desk.id}"
        self.path = "/api/v1/hooks/" + desk.admin.post(f"{self.project}/hooks", {
            "url": receiver.url, "events": ["message.received", "customer.erased"],
            "includeContent": True})["id"]

    def pending(self) -> list[dict[str, Any]]:
        return list(self.desk.admin.get(f"{self.path}/deliveries", fresh=1)["items"])

    def refuse(self, text: str) -> None:
        self.receiver.decide = lambda call: 400 if text_of(call) == text else 204

    def wait_texts(self, *texts: str) -> None:
        wait_until(f"{texts} arrive", lambda: tuple(map(text_of, self.receiver.taken())) == texts)


def text_of(call: Call) -> str:
    return str(call.document["data"].get("message", {}).get("text", call.event))


@pytest.fixture(scope="module")
def cluster(module_cluster: Callable[..., Any], standin: Any) -> Any:
    return module_cluster(telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


@pytest.fixture
def hook(cluster: Any, standin: Any) -> Iterator[Hook]:
    with contextlib.closing(Receiver()) as receiver:
        made = Hook(Desk(cluster, standin, ["Ana"]), receiver)
        made.desk.wait_known()
        yield made
        made.desk.admin.send("DELETE", made.path)


def test_customers_are_served_side_by_side_up_to_the_limit(hook: Hook) -> None:
    users, begun, release = [new_user() for _ in range(REQUESTS + 6)], [], threading.Event()

    def hold(call: Call) -> int:
        begun.append(call)
        release.wait(30)
        return 204

    hook.receiver.decide = hold
    hook.desk.write(users[0], "First")
    hook.desk.write(users[0], "Second")
    for user in users[1:]:
        hook.desk.write(user, "Hello")
    wait_until("the limit is reached", lambda: len(begun) >= REQUESTS)
    hook.pending()
    assert len(begun) == REQUESTS and "Second" not in map(text_of, begun)
    release.set()
    wait_until("all arrive", lambda: len(hook.receiver.taken()) == len(users) + 1)


def test_a_rejected_event_holds_up_only_its_customer_until_it_is_skipped(hook: Hook) -> None:
    unlucky, other = new_user(), new_user()
    hook.refuse("Rejected")
    hook.desk.write(unlucky, "Rejected")
    hook.desk.write(unlucky, "Behind")
    rejected = wait_until("the failure", lambda: [e for e in hook.pending() if e["failures"]])[0]
    for text in ("One", "Two"):
        hook.desk.write(other, text)
    hook.wait_texts("One", "Two")
    assert len(hook.receiver.calls) <= 2 + 2, "another customer's success starts no retry"
    hook.desk.admin.send("DELETE", f"{hook.path}/deliveries/{rejected['id']}")
    hook.wait_texts("One", "Two", "Behind")


def test_an_erasure_waits_for_all_earlier_events(hook: Hook) -> None:
    erased, unlucky, later = new_user(), new_user(), new_user()
    hook.refuse("Rejected")
    hook.desk.write(erased, "Forget me")
    hook.wait_texts("Forget me")
    hook.desk.write(unlucky, "Rejected")
    hook.desk.admin.send("DELETE", f"{hook.project}/customers/{erased}")
    wait_until("the erasure", lambda: "customer.erased" in [e["event"] for e in hook.pending()])
    hook.desk.write(later, "Later")
    hook.wait_texts("Forget me", "Later")
    hook.refuse("")
    hook.desk.admin.put(hook.path, {})
    hook.wait_texts("Forget me", "Later", "Rejected", "customer.erased")


def test_many_rejected_events_do_not_make_the_receiver_count_as_down(hook: Hook) -> None:
    together = threading.Barrier(2, timeout=8)

    def decide(call: Call) -> int:
        if text_of(call) == "Rejected":
            return 400
        together.wait()
        return 204

    hook.receiver.decide = decide
    for _ in range(REQUESTS + 6):
        hook.desk.write(new_user(), "Rejected")
    wait_until("all are rejected", lambda: hook.desk.admin.get(hook.path)["failures"] > REQUESTS)
    for _ in range(2):
        hook.desk.write(new_user(), "Hello")
    hook.wait_texts("Hello", "Hello")
