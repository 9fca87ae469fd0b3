"""Business accounts and client groups."""

import functools

from .operation import Operation, case
from .world import ESCAPED, World, encode, in_parallel

REQUESTS = 500


@functools.cache
def project(world: World) -> str:
    """A project whose list of requests is full of groups with the longest titles."""
    made = world.new_project(chats={"groups": True})

    def invite(number: int) -> None:
        chat = {"id": -10**12 - number, "type": "supergroup", "title": ESCAPED * 512}
        status, _ = world.webhook(encode({"update_id": number, "message": {
            "message_id": 1, "date": 1, "chat": chat, "text": "Hello",
            "from": {"id": 7, "is_bot": False, "first_name": "Ada"}}}), made)
        if status != 200:
            raise RuntimeError(f"a group's first message got {status}")

    in_parallel(invite, [next(world.numbers) for _ in range(REQUESTS + 1)])
    return made


@case("listChats")
def list_chats(world: World, op: Operation) -> None:
    op.over("201 on a page", project(world), query={"limit": 201})
    op.worst("a search that finds nothing", project(world), query={"q": ESCAPED * 256 + "x"})
    op.worst("200 of the longest titles", project(world), query={"limit": 200})


@case("getChat", "updateChat", "approveChat", "declineChat", "removeChat")
def one_chat(world: World, op: Operation) -> None:
    made = project(world)
    chat = world.get(f"/projects/{made}/chats?status=requested&limit=1")["items"][0]
    op.worst("one of 500 requests", made, chat["id"], body={"signsReplies": True})
