"""Cases for push devices. Their endpoints are at the stand-in, which refuses notifications."""

import functools

from driver.api import Api

from .operation import Operation, case
from .world import API, ESCAPED, Json, World

MAX_DEVICES = 10
# The browser's keys in RFC 8291's example.
KEYS = {
    "p256dh": "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkN"
              "toIAiw4",
    "auth": "BTBZMqHH6r4Tts7J_aSIgg"}


def body(world: World, endpoint_bytes: int = 2048) -> Json:
    endpoint = f"{world.standin.url}/{next(world.numbers)}".ljust(endpoint_bytes, "u")
    return {"endpoint": endpoint, "keys": KEYS, "name": ESCAPED * 256, "showText": True}


@functools.cache
def project(world: World) -> str:
    return world.new_project(pushNotifications=True)


def owner(world: World, devices: int) -> tuple[Api, list[str]]:
    """A member of a project with notifications, and the IDs of so many devices of theirs."""
    api = world.browser()
    member = {"agent": api.get(f"{API}/me")["agent"]["id"], "permissions": ["reply"]}
    world.call("PUT", f"/projects/{project(world)}/members", [*world.members[:-1], member])
    return api, [api.post(f"{API}/me/push/devices", body(world))["id"] for _ in range(devices)]


@case("ownPush")
def own(world: World, op: Operation) -> None:
    op.worst("10 devices", caller=owner(world, MAX_DEVICES)[0])


@case("registerPushDevice")
def register(world: World, op: Operation) -> None:
    api, _ = owner(world, MAX_DEVICES - 1)
    op.over("an endpoint of 2,049 bytes", body=body(world, 2049), caller=api)
    op.over("a key of 250 KB", caller=api,
            body={**body(world), "keys": {**KEYS, "p256dh": "A" * 250_000}})
    op.worst("the longest endpoint and name", body=body(world), caller=api)
    op.over("an 11th device", body=body(world), caller=api)


@case("removePushDevice", "testPushDevice")
def change(world: World, op: Operation) -> None:
    api, devices = owner(world, MAX_DEVICES)
    op.worst("one of 10 devices", devices[0], caller=api)
