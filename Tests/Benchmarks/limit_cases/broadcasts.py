"""Cases for broadcasts. `make bench-broadcast` measures the sending."""

import functools

from driver.waiting import wait_until

from . import customer_list
from .operation import Operation, case
from .world import Json, World


@functools.cache
def project(world: World) -> tuple[str, str]:
    """A project with 2,000 full profiles and the wallet rule, and a segment of them all."""
    made = customer_list.project(world)
    world.call("PUT", f"/projects/{made}/moderation", {
        "rules": [], "wallets": {"action": "block", "approved": []}})
    segments = world.get(f"/projects/{made}/segments")["items"]
    segment = segments[-1] if segments else world.call(
        "POST", f"/projects/{made}/segments", customer_list.segment_body(world))
    wait_until("the customers are indexed", lambda: world.send(
        "GET", f"/api/v1/projects/{made}/customers?limit=1", None, None, None)[0] == 200, 180)
    return made, segment["id"]


def largest(segment: str, characters: int = 4096) -> Json:
    """Nearly 128 KiB of texts, in 21 languages."""
    languages = ["default", *(f"a{letter}" for letter in "abcdefghijklmnopqrst")]
    label = dict.fromkeys(languages, "好" * 64)
    url = "https://example.com/".ljust(1024, "u")
    return {"name": "n" * 100, "segmentId": segment, "startAt": "2099-01-01T00:00:00Z",
            "text": dict.fromkeys(languages, "t" * characters), "unsubscribeLabel": label,
            "buttons": [{"label": label, "url": url}] * 7}


@case("listBroadcasts", "createBroadcast", "getBroadcast", "updateBroadcast", "removeBroadcast",
      "estimateBroadcast", "sendBroadcastTrial", "startBroadcast", "pauseBroadcast",
      "resumeBroadcast", "cancelBroadcast")
def broadcasts(world: World, op: Operation) -> None:
    made, segment = project(world)
    path, body = f"/projects/{made}/broadcasts", largest(segment)
    ids = [each["id"] for each in world.get(path)["items"]]
    while len(ids) < 100:
        ids.append(world.call("POST", path, body)["id"])
    if op.name == "listBroadcasts":
        op.worst("100 of the largest broadcasts", made)
        return
    if op.name == "createBroadcast":
        op.over("the 101st broadcast", made, body=body)
    world.call("DELETE", f"{path}/{ids[0]}")
    if op.name == "createBroadcast":
        op.over("4,097 characters", made, body=largest(segment, 4097))
        op.worst("the 100th broadcast", made, body=body)
        return
    is_begun = op.name == "resumeBroadcast"
    new = world.call("POST", path, {**body, "startAt": None} if is_begun else body)["id"]
    if op.name in ("pauseBroadcast", "resumeBroadcast", "cancelBroadcast"):
        world.call("POST", f"{path}/{new}/start", {})
    if is_begun:
        wait_until("the broadcast begins", lambda: world.get(f"{path}/{new}")["startedAt"])
        if world.get(f"{path}/{new}")["state"] == "sending":
            world.call("POST", f"{path}/{new}/pause", {})
    if op.name == "sendBroadcastTrial":
        # Other cases unsubscribe the project's existing customers.
        user = 900_000_000 + next(world.numbers)
        world.webhook(world.update(user, "Hello"), made)
        body = {"telegramId": str(user)}
    op.worst("one of 100 of the largest broadcasts", made, new, body=body)
    if op.name in ("startBroadcast", "resumeBroadcast"):
        world.call("POST", f"{path}/{new}/cancel", {})


@case("listBroadcastLinks")
def links(world: World, op: Operation) -> None:
    made, _ = project(world)
    op.over("a page of 1,001", made, query={"limit": 1001})
    op.worst("the largest page", made, query={"limit": 1000})


@case("listBroadcastCustomers")
def recipients(world: World, op: Operation) -> None:
    made = customer_list.project(world)
    path = f"/projects/{made}/broadcasts"
    for each in world.get(path)["items"]:
        if each["state"] == "draft":
            world.call("DELETE", f"{path}/{each['id']}")
            break
    # Skipped customers fill a list without any call to Telegram.
    world.call("POST", f"/projects/{made}/customer-actions",
               {"action": "unsubscribe", "filter": {}})
    wait_until("everybody is unsubscribed", lambda: world.get(
        f"/projects/{made}/customers?unsubscribed=false&limit=1")["total"] == 0, 180)
    new = world.call("POST", path, {"name": "n", "audience": "all", "text": "t"})["id"]
    world.call("POST", f"{path}/{new}/start", {})
    wait_until("it is done", lambda: world.get(f"{path}/{new}")["state"] == "done", 180)
    op.over("a page of 201", made, new, query={"list": "skipped", "limit": 201})
    op.worst("200 of 2,000 full profiles", made, new, query={"list": "skipped", "limit": 200})
    world.call("POST", f"/projects/{made}/customer-actions",
               {"action": "resubscribe", "filter": {}})
    wait_until("everybody is subscribed", lambda: world.get(
        f"/projects/{made}/customers?unsubscribed=true&limit=1")["total"] == 0, 180)
