"""Cases for the two unauthenticated entry points: Telegram's webhook and the redirect of a link."""

import functools
import json
import socket
from typing import Any

from .administration import moderation_rules
from .operation import Operation, case
from .world import HEAD_BYTES, World, links_in_text

WEBHOOK_BYTES = 1 << 20
HUGE = "h" * (WEBHOOK_BYTES - 1000)


@case("webhook")
def webhook(world: World, op: Operation) -> None:
    project = world.new_project()
    world.call("PUT", f"/projects/{project}/desk", dict.fromkeys(
        ["welcome", "privacyNotice", "nobodyAvailable", "outOfHours"], "{customer}" * 409))
    world.call("PUT", f"/projects/{project}/moderation", moderation_rules(200))

    def message(text: str = "Hello", **fields: Any) -> bytes:
        return world.update(next(world.numbers), text, **fields)

    def structured(**fields: Any) -> bytes:
        update = json.loads(message(**fields))
        del update["message"]["text"]
        return json.dumps(update).encode()

    def repeated(field: str) -> bytes:
        fields = field * (len(HUGE) // len(field))
        return b'{"update_id":%d,"message":{%s"":0}}' % (next(world.numbers), fields.encode())

    inputs = {
        "409 placeholders, a first_name of 1 MB": message(name=HUGE),
        "200 patterns, 4,096 digits": message("7" * 4096),
        "200 patterns, 1 MB of digits": message("7" * len(HUGE)),
        "a caption and a file name of 500 KB": message(
            "", caption=HUGE[:500_000], document={"file_id": "f", "file_name": HUGE[:500_000]}),
        "100 links of 2,048 bytes": message("a" * 4096, entities=links_in_text(100, 2048)),
        "25,000 entities": message(
            "a" * 4096, entities=[{"type": "bold", "offset": 0, "length": 1}] * 25_000),
        "35,000 sizes of a photo": message("", photo=[{"file_id": "f", "width": 1}] * 35_000),
        "500,000 values in an unknown field": message(unknown=[0] * 500_000),
        "200 patterns, 32 KiB of capitals, 16 links": message(
            "\u0130" * 16_384, entities=links_in_text(16, 2048)),
        "200 patterns, a rich message and a quote of 500 KB each": structured(
            rich_message={"blocks": [{"text": "7" * 500_000}]}, quote={"text": "7" * 500_000}),
        "30,000 rich spans": structured(
            rich_message={"blocks": [{"text": [{"type": "bold", "text": "a"}] * 30_000}]}),
        "50,000 poll options": structured(poll={"options": [{"text": "a"}] * 50_000}),
        "50,000 values in each origin and quote": message("Hello", **{
            field: {"x": [0] * 50_000}
            for field in ["forward_origin", "external_reply", "reply_to_story", "quote"]}),
        "95,000 fractions where an integer belongs": repeated('"date":0.1,'),
        "150,000 unknown fields with escapes": repeated('"\\n":0,'),
    }
    for label, body in inputs.items():
        op.measure(label, functools.partial(world.webhook, body, project))
    op.measure("over: 1 MiB + 1", lambda: world.webhook(b" " * (WEBHOOK_BYTES + 1), project), [413])
    op.measure("over: arrays nested 500,000 deep", lambda: world.webhook(
        b'{"update_id":1,"x":' + b"[" * 500_000 + b"]" * 500_000 + b"}", project), [200, 400])


@case("click")
def click(world: World, op: Operation) -> None:
    path = "/" + world.call("POST", "/links", world.link_body())["code"]
    inputs = {
        "6,000 parameters against 32 rules": (f"{path}?{'a&' * 6000}", {}),
        "a User-Agent of 15 KB": (path, {"User-Agent": "Mozilla " * 1900}),
        "an Accept-Language of 15 KB": (path, {"Accept-Language": "a;q=0.1," * 1900}),
    }
    for label, (target, headers) in inputs.items():
        op.measure(label, functools.partial(world.send, "GET", target, headers=headers), [302])
    op.measure("over: 16 KiB of headers",
               lambda: world.send("GET", path, headers={"Referer": "r" * HEAD_BYTES}), [431])

    def pipelined() -> tuple[int, bytes]:
        host, port = world.node.public.split(":")
        head = f"GET {path} HTTP/1.1\r\nHost: {host}\r\n"
        with socket.create_connection((host, int(port)), 120) as client:
            client.sendall((f"{head}\r\n" * 1999 + f"{head}Connection: close\r\n\r\n").encode())
            responses = client.makefile("rb").read()
        return 302 if responses.count(b"HTTP/1.1 302 ") == 2000 else 0, responses

    op.measure("2,000 pipelined clicks", pipelined, [302])
