"""Cases for what agents do: sign in, read and change sessions, write, and send files."""

import base64
import select
from datetime import UTC, datetime, timedelta

from driver.api import Api
from driver.waiting import wait_until
from driver.websocket import Closed, WebSocket

from .operation import Operation, case
from .world import (
    API,
    ESCAPED,
    HEAD_BYTES,
    LONG_TAGS,
    PASSWORD,
    World,
    canned,
    links_in_text,
)

FILE_BYTES = 20 << 20
REPLY_BYTES = 65_536
SUGGESTION_BYTES = 16 << 10


@case("signIn")
def sign_in(world: World, op: Operation) -> None:
    login, nobody = world.new_agent()["login"], Api(world.node.url)
    op.worst("the longest password", body={"login": login, "password": PASSWORD}, caller=nobody)
    op.over("a password of 1,025 bytes", status=401, caller=nobody,
            body={"login": login, "password": PASSWORD + "p"})


@case("signOut", "moveTicket")
def own_sign_in(world: World, op: Operation) -> None:
    op.worst("no input", caller=world.browser())


@case("cancelRequest")
def cancel_request(_world: World, op: Operation) -> None:
    op.worst("the longest key", body={"key": "c" * 128})
    op.over("a key of 129 bytes", body={"key": "k" * 129})


@case("moveSignIn")
def move_sign_in(world: World, op: Operation) -> None:
    ticket, nobody = world.browser().post(f"{API}/me/move")["ticket"], Api(world.node.url)
    op.worst("a ticket", body={"ticket": ticket, "from": world.node.url}, caller=nobody)
    op.over("a ticket of 250 KB", status=401, caller=nobody,
            body={"ticket": "A" * 250_000, "from": world.node.url})


@case("live")
def live(world: World, op: Operation) -> None:
    def connect(message_bytes: int, toggles: int = 0) -> tuple[int, bytes]:
        socket = WebSocket(world.node.url, f"{API}/live?after=1", {"Cookie": world.admin.cookie})
        try:
            socket.send_json({"type": "page", "visible": False, "x": "x" * (message_bytes - 64)})
            for number in range(toggles):
                socket.send_json({"type": "away", "away": number % 2 == 0})
            # `read` also returns nothing for a part of a message, so silence is checked apart.
            while socket.read(0) or select.select([socket.socket], [], [], 0.3)[0]:
                pass
        except Closed:
            return 1009, b""
        finally:
            socket.close()
        return 101, b""

    # The waiting sessions are assigned to the console's agent, which is the costly part.
    world.prepare("projects", "sessions")
    op.ids = ()
    op.measure("a message of 16 KiB, 250 sessions assigned", lambda: connect(HEAD_BYTES), [101])
    op.measure("1,000 changes of availability at once", lambda: connect(64, 1000), [101])
    op.measure("over: a longer message", lambda: connect(HEAD_BYTES + 64), [1009])


@case("listPersonalReplies", "createPersonalReply", "updatePersonalReply", "deletePersonalReply")
def personal_replies(world: World, op: Operation) -> None:
    me, path = world.browser(), "/api/v1/me/canned-replies"
    body = {"name": "last", "text": "t" + ESCAPED * 4095}
    ids = [me.post(path, {**body, "name": f"{number}"})["id"] for number in range(49)]
    target = [] if op.name in ("listPersonalReplies", "createPersonalReply") else [ids[0]]
    has_body = op.name in ("createPersonalReply", "updatePersonalReply")
    op.worst("49 replies of 4,096 bytes", *target, body=body if has_body else None, caller=me)
    if has_body:
        op.over("4,097 bytes", *target, body={**body, "text": "t" * 4097}, caller=me)


@case("setPreferences")
def set_preferences(world: World, op: Operation) -> None:
    full = {f"{number:064}": "v" * 64 for number in range(64)}
    op.worst("64 preferences of 64 bytes", body={"preferences": full}, caller=world.browser())
    op.over("65 preferences", body={"preferences": {**full, "more": "v"}}, caller=world.browser())


@case("me", "setAway", "ownStatus")
def me(world: World, op: Operation) -> None:
    world.prepare("projects")
    op.worst("20 projects of 1,000 members", body={"away": False})


@case("listSessions")
def list_sessions(world: World, op: Operation) -> None:
    world.prepare("sessions")
    for which in ("mine", "snoozed", "waiting", "completed", "all", "alerted"):
        op.worst(f"200 of the list {which}", query={"list": which, "limit": 200})
    op.worst("200 changed sessions", query={"updatedSince": "2020-01-01T00:00:00Z", "limit": 200})
    op.worst("a customer's sessions in every project",
             query={"customer": world.own_session()["customer"]["id"], "limit": 200})
    op.over("201 sessions", query={"limit": 201})


@case("countSessions")
def count_sessions(world: World, op: Operation) -> None:
    world.prepare("sessions")
    op.worst("every project")


@case("session")
def session(world: World, op: Operation) -> None:
    op.worst("waiting, explained for 1,000 members", world.waiting_session()["id"])


@case("history")
def history(world: World, op: Operation) -> None:
    op.worst("200 of the largest messages", world.long_session["id"], query={"limit": 200})
    op.over("201 items", world.long_session["id"], query={"limit": 201})


@case("reply")
def reply(world: World, op: Operation) -> None:
    session = world.own_session()["id"]
    op.worst("64 KiB with 100 links", session,
             body={"text": "a" * REPLY_BYTES, "entities": links_in_text(100, 1800)})
    op.worst("64 KiB of combining marks", session, body={"text": "a" + "\u0301" * 32_767})
    for send, count, length in [(op.worst, 100, 8191), (op.over, 3, REPLY_BYTES)]:
        links = [{**link, "offset": 0, "length": length} for link in links_in_text(count, 1800)]
        send(f"{count} links over {length:,} characters each", session,
             body={"text": "a" * REPLY_BYTES, "entities": links})
    op.over("64 KiB + 1", session, body={"text": "a" * (REPLY_BYTES + 1)})
    op.over("101 entities", session, body={"text": "a" * 200, "entities": links_in_text(101, 30)})
    path = f"/projects/{world.project}/moderation"
    rules = world.get(path)["rules"]
    world.call("PUT", path, {"rules": rules, "wallets": {"action": "flag"}})
    for length in (4 << 10, REPLY_BYTES):
        op.worst(f"{length >> 10} KiB of near wallet addresses", session,
                 body={"text": ("TR" * length)[:length - 3] + "%41"})
    world.call("PUT", path, {"rules": rules, "wallets": {"action": "off"}})


@case("sendNotice")
def send_notice(world: World, op: Operation) -> None:
    ids = world.project, world.own_session()["customer"]["id"]
    op.worst("64 KiB with 100 links", *ids,
             body={"text": "a" * REPLY_BYTES, "entities": links_in_text(100, 1800)})
    op.over("64 KiB + 1", *ids, body={"text": "a" * (REPLY_BYTES + 1)})
    op.over("101 entities", *ids, body={"text": "a" * 200, "entities": links_in_text(101, 30)})


@case("suggestReply")
def suggest_reply(world: World, op: Operation) -> None:
    session = world.own_session()["id"]
    op.worst("16 KiB", session, body={"text": ("a" + ESCAPED * 1023) * (SUGGESTION_BYTES >> 10)})
    op.over("16 KiB + 1", session, body={"text": "a" * (SUGGESTION_BYTES + 1)})


def sent_message(world: World) -> tuple[str, str]:
    """The session and the ordinal of a reply that has reached Telegram."""
    session = world.own_session()["id"]
    world.call("POST", f"/sessions/{session}/reply", {"text": "Hello"})

    def ordinal() -> str | None:
        items = world.get(f"/sessions/{session}/history")["items"]
        return next((item["ordinal"] for item in items if item.get("delivery") == "sent"
                     and item.get("text") == "Hello"), None)

    return session, wait_until("the reply is sent", ordinal, 60)


@case("changeMessage")
def change_message(world: World, op: Operation) -> None:
    message = sent_message(world)
    op.worst("4,096 characters with 100 links", *message,
             body={"text": "a" * 4096, "entities": links_in_text(100, 2048)})
    op.over("4,097 characters", *message, body={"text": "a" * 4097})


@case("deleteMessage")
def delete_message(world: World, op: Operation) -> None:
    op.worst("a sent message", *sent_message(world))


def failed_reply(world: World) -> str:
    user = next(world.numbers)
    # The stand-in does not know this customer, so the reply fails.
    world.deliver(world.update(user, "Hello"))
    session = world.get(f"/sessions?list=all&project={world.project}&limit=1")["items"][0]
    world.act("transfer", session, to=world.me, confirm=True)
    outbox = world.call("POST", f"/sessions/{session['id']}/reply", {"text": "a" * 4096})["outbox"]
    wait_until("the reply fails", lambda: any(
        item.get("delivery") == "failed"
        for item in world.get(f"/sessions/{session['id']}/history")["items"]), 60)
    return str(outbox)


@case("resend")
def resend(world: World, op: Operation) -> None:
    op.worst("a failed message", failed_reply(world))


@case("dismiss")
def dismiss(world: World, op: Operation) -> None:
    op.worst("a failed message", failed_reply(world))


@case("tellTyping")
def typing(world: World, op: Operation) -> None:
    op.worst("no input", world.own_session()["id"])


@case("markSessionRead")
def mark_read(world: World, op: Operation) -> None:
    op.worst("no input", world.own_session()["id"])


@case("file")
def file(world: World, op: Operation) -> None:
    content = base64.urlsafe_b64encode(bytes(FILE_BYTES)).decode().rstrip("=")
    for size, fields in ((FILE_BYTES, {"bytes": content}), (FILE_BYTES + 1, {})):
        session = world.waiting_session(kind="document", size=size, **fields)["id"]
        items = world.get(f"/sessions/{session}/history")["items"]
        ordinal = next(item["ordinal"] for item in items if "file" in item)
        if fields:
            op.worst("20 MiB", session, ordinal)
        else:
            op.over("20 MiB + 1", session, ordinal)


@case("sendFile")
def send_file(world: World, op: Operation) -> None:
    session = world.own_session()["id"]
    query = {"kind": "document", "name": "n" * 255, "caption": "😀" * 1024}
    headers = {"Content-Type": "application/octet-stream", "Idempotency-Key": "k" * 128}

    def delivered() -> None:
        wait_until("the file is sent", lambda: any(
            "file" in item and item.get("delivery") == "sent"
            for item in world.get(f"/sessions/{session}/history?limit=1")["items"]), 60)

    op.worst("20 MiB with an idempotency key", session, query=query, headers=headers,
             body=bytes(FILE_BYTES), then=delivered)
    op.over("20 MiB + 1", session, status=413, query=query, body=b"",
            headers={**headers, "Content-Length": str(FILE_BYTES + 1)})


@case("addNote", "addRemark")
def add_note(world: World, op: Operation) -> None:
    session = world.own_session()["id"]
    op.worst("4,096 bytes", session, body={"text": "a" + ESCAPED * 4095})
    op.over("4,097 bytes", session, body={"text": "a" * 4097})


@case("changeNote", "deleteNote")
def change_note(world: World, op: Operation) -> None:
    session, longest = world.own_session()["id"], {"text": "a" + ESCAPED * 4095}
    world.call("POST", f"/sessions/{session}/remarks", longest)
    ordinal = world.admin.history(session)[-1]["ordinal"]
    op.worst("4,096 bytes", session, ordinal, body=longest if op.name == "changeNote" else None)
    if op.name == "changeNote":
        op.over("4,097 bytes", session, ordinal, body={"text": "a" * 4097})


@case("listViewers")
def list_viewers(world: World, op: Operation) -> None:
    op.worst("1,000 members", world.waiting_session()["id"])


@case("listMentions", "readMention")
def mentions(world: World, op: Operation) -> None:
    session, colleague = world.own_session()["id"], world.new_agent()
    world.call("PUT", f"/agents/{colleague['id']}", {"isAdmin": True})
    note = {"text": "a" + ESCAPED * 4095, "mentions": [colleague["id"]]}
    notes = [world.call("POST", f"/sessions/{session}/remarks", note) for _ in range(50)]
    reader = Api(world.node.url)
    reader.sign_in(colleague["login"], PASSWORD)
    ids = [notes[0]["index"]] if op.name == "readMention" else []
    op.worst("50 of the longest notes", *ids, caller=reader)


@case("snooze", "wake")
def snooze(world: World, op: Operation) -> None:
    session = world.own_session()
    world.call("POST", f"/sessions/{session['id']}/reply", {"text": "I will write next year"})
    now = datetime.now(UTC).replace(microsecond=0)
    body = world.as_read(session, "snooze")
    until = (now + timedelta(days=365)).isoformat()
    if op.name == "wake":
        world.act("snooze", session, until=until)
    else:
        op.over("367 days", session["id"],
                body={**body, "until": (now + timedelta(days=367)).isoformat()})
        body["until"] = until
    op.worst("among 1,000 members", session["id"], body=body)


@case("listNotes")
def list_notes(world: World, op: Operation) -> None:
    session = world.own_session()["id"]
    for _ in range(200):
        world.call("POST", f"/sessions/{session}/notes", {"text": "a" + ESCAPED * 4095})
    op.worst("200 of the longest notes", query={"limit": 200})
    op.over("201 notes", query={"limit": 201})


@case("setTags")
def set_tags(world: World, op: Operation) -> None:
    world.call("PUT", f"/projects/{world.project}/desk", {"tags": LONG_TAGS})
    session = world.own_session()["id"]
    op.worst("16 added, 48 removed", session,
             body={"add": LONG_TAGS[:16], "remove": LONG_TAGS[16:]})
    op.over("17 added", session, body={"add": LONG_TAGS[:17]})
    op.over("85,000 removed", session, body={"remove": [""] * 85_000})


@case("cannedReplies")
def canned_replies(world: World, op: Operation) -> None:
    world.call("PUT", f"/projects/{world.project}/desk",
               {"cannedReplies": canned(100, "{agent}" * 350)})
    world.call("PUT", f"/agents/{world.me}", {"name": ESCAPED * 100})
    op.worst("100 replies full of placeholders", world.own_session()["id"])


@case("search")
def search(world: World, op: Operation) -> None:
    world.prepare("sessions")
    op.worst("200 hits in the longest texts", query={"text": "word", "limit": 200})
    op.worst("100 words", query={"text": "w " * 100, "limit": 200})
    op.worst("200 sessions by filter", query={"status": "unassigned", "limit": 200})
    op.over("a text of 201 bytes", query={"text": "w" * 201})


@case("transfer")
def transfer(world: World, op: Operation) -> None:
    session = world.own_session()
    body = {"version": session["version"], "to": world.agents[-1], "confirm": True}
    op.over("a remark of 4,097 bytes", session["id"], body={**body, "remark": "r" * 4097})
    op.worst("a remark of 4,096 bytes", session["id"], body={**body, "remark": "r" * 4096})


@case("claim", "takeOver", "giveBack", "complete", "reopen")
def change_state(world: World, op: Operation) -> None:
    session = world.waiting_session() if op.name == "claim" else world.own_session()
    if op.name == "takeOver":
        session = world.act("transfer", session, to=world.agents[-1], confirm=True)
    elif op.name == "reopen":
        session = world.act("complete", session)
    op.worst("among 1,000 members", session["id"], body=world.as_read(session, op.name))


@case("returnToBot")
def return_to_bot(world: World, op: Operation) -> None:
    session, path = world.own_session(), f"/projects/{world.project}"
    world.call("PUT", path, {"botProgram": {"enabled": True}})
    op.worst("among 1,000 members", session["id"], body=world.as_read(session, "return-to-bot"))
    world.call("PUT", path, {"botProgram": {"enabled": False}})


@case("blockCustomer")
def block_customer(world: World, op: Operation) -> None:
    op.worst("a customer", world.project, world.own_session()["customer"]["id"],
             body={"blocked": True})
