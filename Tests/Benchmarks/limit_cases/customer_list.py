"""Cases for the list of customers and for segments."""

import functools
import json

from driver.waiting import wait_until

from .operation import Operation, case
from .world import LONG_TAGS, Json, World, in_parallel

CUSTOMERS = 2000
KEYS = [f"f{n:02}".ljust(32, "k") for n in range(50)]
# Twelve words, the most that a search looks at. Every customer has them in the last field.
WORDS = " ".join(f"word{n:02}" for n in range(12))


@functools.cache
def project(world: World) -> str:
    """A project whose customers all have the largest profile."""
    made = world.new_project()
    world.call("PUT", f"/projects/{made}/customer-schema", {
        "fields": [{"key": key, "label": key, "type": "text"} for key in KEYS],
        "tags": [{"name": name} for name in LONG_TAGS]})
    profile = {"tags": LONG_TAGS[10:],
               "fields": {**dict.fromkeys(KEYS, "v" * 160), KEYS[-1]: WORDS}}
    in_parallel(
        lambda user: world.call("PATCH", f"/projects/{made}/customers/{user}/profile", profile),
        range(1, CUSTOMERS + 1))
    return made


def largest_filter(conditions: int = 10) -> Json:
    """Every customer passes, so no condition is skipped."""
    return {"tags": LONG_TAGS[10:20], "withoutTags": LONG_TAGS[:10], "inactiveForDays": 3660,
            "fields": [{"key": key, "op": "contains", "value": "V" * 160}
                       for key in KEYS[:conditions]]}


@case("listCustomers")
def list_customers(world: World, op: Operation) -> None:
    query = {"filter": json.dumps(largest_filter()), "text": WORDS}
    op.worst("200 full profiles, 30 conditions and 12 words", project(world),
             query={**query, "limit": 200})
    op.worst("2,000 full profiles as CSV", project(world), query={**query, "format": "csv"})
    op.over("201 customers", project(world), query={"limit": 201})
    op.over("11 conditions", project(world), query={"filter": json.dumps(largest_filter(11))})


@case("startCustomerAction", "listCustomerActions", "getCustomerAction", "cancelCustomerAction")
def customer_actions(world: World, op: Operation) -> None:
    path = f"/projects/{project(world)}/customer-actions"
    body = {"action": "addTag", "tag": LONG_TAGS[-1], "filter": largest_filter(), "text": WORDS}

    def finish() -> None:
        wait_until("it ends", lambda: world.get(path)["items"][0]["state"] != "running", 120)

    if op.name == "startCustomerAction":
        for action in ("removeTag", "addTag"):
            op.worst(f"{action} on 2,000 full profiles", project(world),
                     body={**body, "action": action}, then=finish)
        op.over("11 conditions", project(world), body={**body, "filter": largest_filter(11)})
        return
    made = world.call("POST", path, body)["id"]
    op.worst("an action on 2,000 full profiles", project(world), made, then=finish)


@case("getSubscription", "setSubscription")
def subscription(world: World, op: Operation) -> None:
    op.worst("a customer with a full profile", project(world), 1, body={"isUnsubscribed": True})


def segment_body(world: World) -> Json:
    return {"name": f"{next(world.numbers)}".ljust(100, "s"), "filter": largest_filter()}


@case("listSegments", "createSegment", "getSegment", "updateSegment", "removeSegment")
def segments(world: World, op: Operation) -> None:
    path = f"/projects/{project(world)}/segments"
    ids = [each["id"] for each in world.get(path)["items"]]
    while len(ids) < 100:
        ids.append(world.call("POST", path, segment_body(world))["id"])
    if op.name == "listSegments":
        op.worst("100 of the largest segments", project(world))
    elif op.name == "createSegment":
        op.over("the 101st segment", project(world), body=segment_body(world))
        world.call("DELETE", f"{path}/{ids[0]}")
        op.worst("the 100th segment", project(world), body=segment_body(world))
    else:
        op.worst("one of 100 segments", project(world), ids[0], body=segment_body(world))
