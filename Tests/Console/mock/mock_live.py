"""The live feed of the mock: a WebSocket for every page."""

from __future__ import annotations

import asyncio
import json

from aiohttp import WSMsgType, web

import described
from mock_desk import Desk, Refused

# What a message carries that the description of the API has, too.
CARRIED = {"session": "Session", "item": "HistoryItem", "project": "OwnProject"}


async def live(node, request):
    """Everything that happens in the caller's sight, as it happens."""
    agent = node.desk.cookies.get(request.cookies.get("roundhouse", ""))
    if not agent:
        raise Refused(401, "not_signed_in", "Sign in")
    desk = node.desk
    socket = web.WebSocketResponse(heartbeat=10)
    await socket.prepare(request)
    key = next(desk.keys)
    node.connects.append(request.query["after"])
    queue: asyncio.Queue = asyncio.Queue()
    after = int(request.query["after"])
    for event in desk.journal:
        if event[0] > after and event[1] != "item":
            queue.put_nowait(event)
    desk.listeners.append(queue.put_nowait)
    node.sockets[key] = (agent, socket)
    desk.pages.setdefault(agent, {})[key] = "hidden" not in request.query
    node.hidden.append(request.query.get("hidden"))
    desk.agents[agent]["signedIn"] = True
    desk.moved(agent)
    await tell(node, socket, {"type": "hello", "index": str(desk.index), "node": "1"})
    sender = asyncio.create_task(pour(node, queue, socket, agent))
    try:
        async for message in socket:
            if message.type == WSMsgType.TEXT:
                heard(desk, agent, key, json.loads(message.data))
    finally:
        sender.cancel()
        desk.listeners.remove(queue.put_nowait)
        del node.sockets[key]
        desk.pages[agent].pop(key, None)
        desk.moved(agent)
    return socket


def heard(desk: Desk, agent: str, key: int, message: dict) -> None:
    """What a page says."""
    if message["type"] == "page" and desk.pages[agent].get(key) != message["visible"]:
        desk.pages[agent][key] = message["visible"]
        desk.moved(agent)


async def tell(node, socket, message: dict) -> None:
    """Sends a message; what it carries is held to the description."""
    for name, schema in CARRIED.items():
        if isinstance(message.get(name), dict):
            node.complaints += [f"live, {message['type']}: {each}" for each in
                                described.description().mismatches(
                                    name, {"$ref": f"#/components/schemas/{schema}"},
                                    message[name])]
    await socket.send_json(message)


async def pour(node, queue, socket, agent):
    """Sends events as this agent sees them. As a node does, it tells that a session is gone
    where this connection told it before, or the agent saw it when it changed hands."""
    desk = node.desk
    shown: set[str] = set()
    while True:
        index, kind, key, extra = await queue.get()
        session = desk.sessions.get(key)
        if kind == "agent":
            brief = desk.brief(key) | {
                "presence": desk.presence(key), "away": desk.agents[key]["away"]}
            await tell(node, socket, {"type": "agent", "agent": brief})
        elif kind == "project" and agent in extra["affected"]:
            await tell(node, socket, {"type": "refresh"})
        elif kind == "project" and desk.permissions(agent, key):
            await tell(node, socket, {"type": "project", "index": str(index),
                                      "project": desk.own_project(agent, key)})
        elif kind == "raw":
            await tell(node, socket, extra)
        elif kind in ("session", "item") and not desk.sees(agent, session):
            before = extra["before"] if kind == "session" else None
            saw = before == agent or (
                before == "everyone"
                and "reply" in desk.permissions(agent, session["project"]))
            if key in shown or saw:
                shown.discard(key)
                await tell(
                    node, socket, {"type": "gone", "index": str(index), "session": key})
        elif kind == "session":
            shown.add(key)
            await tell(node, socket, {"type": "session", "index": str(index),
                                      "session": desk.view(session, agent)})
        elif kind == "item":
            await tell(node, socket, {"type": "item", "index": str(index), "session": key,
                                      "item": desk.item_view(extra, agent)})
