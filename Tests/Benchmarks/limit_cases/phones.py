"""Availability on a phone."""

import base64

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from .operation import Operation, case
from .world import World

DAY = 86_400


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


@case("setPhoneAvailability", is_last=True)
def set_availability(world: World, op: Operation) -> None:
    world.prepare("sessions")
    for project in world.projects:
        world.call("PUT", f"/projects/{project}",
                   {"pushNotifications": True, "phoneAvailabilitySeconds": DAY})
    key = ec.generate_private_key(ec.SECP256R1()).public_key().public_bytes(
        Encoding.X962, PublicFormat.UncompressedPoint)
    for device in world.call("GET", "/me/push")["devices"]:
        world.call("DELETE", f"/me/push/devices/{device['id']}")
    # The stand-in refuses the first notification, which ends the device and the availability.
    world.call("POST", "/me/push/devices", {
        "endpoint": f"{world.standin.url}/phone",
        "keys": {"p256dh": encoded(key), "auth": encoded(bytes(16))}})
    op.over("a day and a second", body={"seconds": DAY + 1})
    op.worst("20 projects of 1,000 members, and a queue", body={"seconds": DAY})


@case("markOpened")
def mark_opened(world: World, op: Operation) -> None:
    op.worst("among 1,000 members", world.own_session()["id"])
