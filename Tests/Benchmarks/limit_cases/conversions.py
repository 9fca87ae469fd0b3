"""Cases for conversion destinations. Their postbacks go to the stand-in, which refuses them."""

import functools

from driver import outcomes
from driver.waiting import wait_until

from .operation import Operation, case
from .world import Json, World

KEYS = [f"o{n:02}".ljust(32, "k") for n in range(32)]


def body(world: World, url_bytes: int = 2048) -> Json:
    return {
        "name": f"{next(world.numbers)}".ljust(100, "d"), "type": "postback",
        "url": (f"{world.standin.url}/?" + "{event}" * 280).ljust(url_bytes, "u"),
        "events": [{"on": "outcome", "outcome": key, "name": "n" * 100} for key in KEYS]}


@functools.cache
def project(world: World) -> str:
    made = world.new_project()
    world.call("PUT", f"/projects/{made}/outcome-types",
               {"types": [{"key": key, "kind": "sale"} for key in KEYS]})
    return made


@case("listConversionDestinations", "createConversionDestination", "getConversionDestination",
      "updateConversionDestination", "removeConversionDestination", "testConversionDestination",
      "listConversionAttempts")
def destinations(world: World, op: Operation) -> None:
    path = f"/projects/{project(world)}/conversion-destinations"
    ids = [each["id"] for each in world.get(path)["items"]]
    while len(ids) < 8:
        ids.append(world.call("POST", path, body(world))["id"])
    if op.name == "listConversionDestinations":
        op.worst("8 of the largest destinations", project(world))
    elif op.name == "createConversionDestination":
        op.over("the ninth destination", project(world), body=body(world))
        world.call("DELETE", f"{path}/{ids[0]}")
        op.over("a URL of 2,049 bytes", project(world), body=body(world, 2049))
        op.worst("32 events and a URL of 2,048 bytes", project(world), body=body(world))
    elif op.name == "listConversionAttempts":
        def is_full() -> bool:
            world.call("POST", f"{path}/{ids[0]}/test")
            return len(world.get(f"{path}/{ids[0]}/deliveries")["items"]) >= 30

        wait_until("30 tests have failed", is_full, 60)
        op.worst("30 failed attempts", project(world), ids[0])
    else:
        op.worst("the largest destination", project(world), ids[0], body=body(world))


@case("resendConversion")
def resend(world: World, op: Operation) -> None:
    made = world.new_project()
    path, code = f"/projects/{made}", f"resend{made}"
    world.call("PUT", f"{path}/outcome-types", {"types": outcomes.TYPES})
    destination = world.call("POST", f"{path}/conversion-destinations", {
        "name": "Tracker", "type": "postback", "url": world.standin.url + "/?{click_net_amount}",
        "events": [{"on": "outcome", "outcome": "sale", "name": "sale"}]})["id"]
    target = f"{path}/conversion-destinations/{destination}"
    world.call("POST", "/links", {"project": made, "code": code, "name": code})
    update = world.update(1, f"/start {code}")
    wait_until("it is acknowledged", lambda: world.webhook(update, made)[0] == 200, 60)
    # Two currencies without a rate are skipped. The change ends the first sale's backoff.
    for currency in ("USD", "EUR"):
        world.call("POST", f"{path}/customers/1/outcomes",
                   {"type": "sale", "amount": "1", "currency": currency})
    world.call("PUT", target)

    def resendable() -> list[str]:
        items = world.get(f"{target}/deliveries")["items"]
        return [each["delivery"] for each in items if each["canResend"]]

    delivery = wait_until("a conversion is skipped", resendable, 60)[0]
    op.worst("a skipped conversion", made, destination, delivery)
    op.over("the same one again", made, destination, delivery, status=409)
