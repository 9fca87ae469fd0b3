"""Cases for the calls that a bot program makes through a node."""

import functools
import json
from collections.abc import Iterator

from driver.api import request
from driver.bot_api import PROGRAM_PATH
from driver.seeding import TOKEN

from .meter import growth_mib
from .operation import Operation, case
from .world import World, encode, in_parallel

MIB = 1 << 20
MULTIPART = "multipart/form-data; boundary=Edge"
# One bot's quota for uploads, which docs/reference/limits.md states, and room for buffers.
UPLOADS_MIB = 192 + 32


@case("program call")
def program_call(world: World, op: Operation) -> None:
    user = next(world.numbers)
    token, bot = f"{600_000_000 + user}:{TOKEN.partition(':')[2]}", f"program{user}_bot"
    world.standin.post("/standin/bots", {"token": token, "username": bot})
    world.standin.configure(bot, rate_limited=False)
    world.standin.customer_writes(bot, user, "Hello")
    world.call("POST", "/projects", {
        "name": bot, "botUsername": bot, "token": token, "botProgram": {"enabled": True}})

    def call(method: str, body: bytes | Iterator[bytes],
             content_type: str = "application/json") -> tuple[int, bytes]:
        answer = request(world.node.url, "POST", f"{PROGRAM_PATH}/bot{token}/{method}",
                         {"Content-Type": content_type}, body, timeout=120)
        return answer.status, answer.body

    def upload(size: int, is_chunked: bool = False) -> tuple[int, bytes]:
        parts = [b'--Edge\r\nContent-Disposition: form-data; name="document"; filename="a"\r\n\r\n',
                 *[b"\r" * MIB] * size, b"\r\n--Edge--\r\n"]
        body = iter(parts) if is_chunked else b"".join(parts)
        return call(f"sendDocument?chat_id={user}", body, MULTIPART)

    def upload_texts(count: int, size: int) -> tuple[int, bytes]:
        body = b"".join(
            b'--Edge\r\nContent-Disposition: form-data; name="a%d"\r\n\r\n%b\r\n'
            % (number, b"a" * MIB) for number in range(size)) + b"--Edge--\r\n"
        answers, grown = growth_mib(world.node, lambda: in_parallel(
            lambda _: call("getMe", body, MULTIPART), range(count)))
        if grown > UPLOADS_MIB:
            raise RuntimeError(f"the uploads took {grown} MiB, more than {UPLOADS_MIB}")
        return max(answers)

    # The stand-in refuses this size, and may close the connection before it has read the body.
    op.measure("three uploads of 63 MiB of text fields", lambda: upload_texts(3, 63), [413, 502])
    op.measure("four uploads of 47 MiB of text fields", lambda: upload_texts(4, 47))
    op.measure("a file of 50 MiB", functools.partial(upload, 50))
    op.measure("the same in chunks", functools.partial(upload, 50, is_chunked=True))
    op.measure("32,000 arguments in the query", lambda: call(f"getMe?{'a&' * 32_000}", b""))
    op.measure("500,000 arguments in a form", lambda: call(
        "getMe", b"a&" * 500_000, "application/x-www-form-urlencoded"))
    op.measure("30,000 buttons", lambda: call("sendMessage", encode(
        {"chat_id": user, "text": "a", "reply_markup": {"keyboard": [["a"] * 30_000]}})),
        [200, 400])
    op.measure("over: 250,000 tags", lambda: call(
        "requestAgent", encode({"chat_id": user, "tags": ["a"] * 250_000})), [400])
    op.measure("a take-back", lambda: call("takeBackChat", encode({"chat_id": user})), [200, 400])
    op.measure("over: 250,000 customer tags", lambda: call(
        "setCustomerProfile", encode({"chat_id": user, "tags": ["a"] * 250_000})), [400])
    file_id = json.loads(upload(19)[1])["result"]["document"]["file_id"]
    path = json.loads(call("getFile", encode({"file_id": file_id}))[1])["result"]["file_path"]
    op.measure("a download of 19 MiB",
               lambda: world.send("GET", f"{PROGRAM_PATH}/file/bot{token}/{path}"))
