"""The REST interface of the mock: paths to answers."""

from __future__ import annotations

import mock_actions
import mock_checkup
import mock_hooks
import mock_links
import mock_reports
import mock_settings
from mock_desk import Desk, Refused
from mock_reports import moment

PAGE = 50


def answer(desk: Desk, request, agent: str | None, body, later):
    """Status and JSON of one call."""
    parts = request.match_info["path"].split("/")
    method = request.method
    if parts == ["sign-in"]:
        return 200, {"agent": sign_in(desk, body)}
    if not agent or not desk.agents[agent]["isActive"]:
        raise Refused(401, "not_signed_in", "Sign in")
    route = (method, parts[0])
    if parts == ["me"]:
        return 200, desk.me(agent)
    if parts == ["sign-out"]:
        desk.cookies.pop(request.cookies["roundhouse"], None)
        return 204, None
    if parts == ["me", "presence"]:
        desk.agents[agent]["away"] = body["away"]
        desk.moved(agent)
        return 200, desk.me(agent)
    if parts[0] == "sessions":
        return sessions(desk, request, agent, body, parts, later)
    if parts[0] == "outbox":
        mock_actions.resend(desk, parts[1], later)
        return 204, None
    if parts[0] == "search":
        return 200, search(desk, request, agent)
    if parts[0] == "cluster":
        return 200, mock_reports.cluster(desk)
    if parts == ["audit"] and request.query.get("limit") == "1":
        return 200, mock_settings.audit_line(desk, int(request.query["cursor"]) - 1)
    if parts == ["audit"]:
        return 200, mock_reports.audit(desk, request)
    if parts[0] == "links" and parts[2:] == ["report"]:
        return 200, mock_links.report(desk, parts[1], request)
    if parts[0] == "links" and parts[2:] == ["clicks"]:
        return 200, mock_links.clicks(desk, parts[1], request)
    if parts[2:] == ["links", "report"]:
        return 200, mock_links.comparison(desk, parts[1], request)
    if parts[2:] == ["pools"]:
        return 200, mock_links.pools(desk, parts[1])
    if parts[2:] == ["numbers"]:
        return 200, mock_reports.numbers(desk, parts[1], request)
    if parts[2:] == ["what-if"]:
        return 200, mock_settings.what_if(desk, parts[1], body)
    if route in ADMIN:
        mock_settings.check(desk, request, parts)
        status, data = ADMIN[route](desk, agent, parts, body)
        if method == "PUT":
            mock_settings.note(desk, agent, parts)
        return status, mock_settings.tagged(desk, parts, data)
    raise Refused(404, "not_found", "No such thing")


def page(desk: Desk, items: list[dict]) -> dict:
    """A list that is all on one page."""
    return {"index": str(desk.index), "items": items, "next": None}


def sign_in(desk: Desk, body: dict) -> dict:
    for agent in desk.agents.values():
        if agent["login"] == body["login"] and agent["password"] == body["password"]:
            if agent["isActive"]:
                return desk.brief(agent["id"])
    raise Refused(401, "wrong_password", "Sign-in failed")


def sessions(desk: Desk, request, agent: str, body, parts: list[str], later):
    if len(parts) == 1:
        return 200, listed(desk, request, agent)
    if parts[2:] == ["history"] and "from" in request.query:
        shown = mock_actions.found(desk, request.query["from"], agent)
        session = desk.sessions[parts[1]]
        if session["customer"]["id"] != shown["customer"]["id"]:
            raise Refused(404, "not_found", "No such session")
    else:
        session = mock_actions.found(desk, parts[1], agent)
    if len(parts) == 2:
        return 200, desk.detail(session, agent)
    if parts[2] == "canned":
        return 200, page(desk, mock_actions.canned(desk, session, agent))
    if parts[2] == "history":
        items = [desk.item_view(item, agent) for item in desk.history[session["id"]]]
        before = int(request.query.get("before", len(items)))
        start = max(0, before - int(request.query.get("limit", PAGE)))
        return 200, {"index": str(desk.index), "items": items[start:before],
                     "next": str(start) if start else None, "previous": session["previous"]}
    if parts[2] == "reply":
        item = mock_actions.reply(
            desk, session, agent, body, later, request.headers.get("If-Match"))
        return 201, {"outbox": item["outbox"]}
    if parts[2] == "typing":
        desk.typed += 1
        return 204, None
    if parts[2] == "messages":
        wanted = None if request.method == "DELETE" else body
        item = mock_actions.revise(desk, session, agent, parts[3], wanted, later)
        return 202, {"outbox": item["outbox"]}
    if parts[2] in mock_actions.WRITINGS:
        mock_actions.WRITINGS[parts[2]](desk, session, agent, body)
        return 201, {"index": str(desk.index)}
    mock_actions.ACTIONS[parts[2]](desk, session, agent, body)
    if not desk.sees(agent, session):
        return 204, None
    return 200, desk.view(session, agent)


def listed(desk: Desk, request, agent: str) -> dict:
    name = request.query["list"]
    wanted = {
        "mine": lambda each: each["state"] == "assigned" and each["owner"] == agent,
        "waiting": lambda each: each["state"] == "unassigned",
        "completed": lambda each: each["state"] == "completed",
        "all": lambda each: True,
        "alerted": lambda each: each["isAlerted"] and each["state"] != "completed",
    }[name]
    project = request.query.get("project")
    found = [each for each in desk.sessions.values() if wanted(each) and desk.sees(agent, each)
             and (not project or each["project"] == project)]
    found.sort(key=lambda each: each["waitingSince"] or "" if name == "waiting"
               else (each["lastMessage"] or {}).get("at", ""), reverse=name != "waiting")
    start = int(request.query.get("cursor", 0))
    page = found[start:start + PAGE]
    more = start + PAGE < len(found)
    return {"index": str(desk.index), "items": [desk.view(each, agent) for each in page],
            "next": str(start + PAGE) if more else None}


def search(desk: Desk, request, agent: str) -> dict:
    """What contains the words, newest first; a page has two."""
    words = request.query.get("text", "").lower()
    hits = []
    for session in desk.sessions.values():
        isWanted = desk.sees(agent, session) and all(
            request.query.get(name, value) == value for name, value in
            [("status", session["state"]), ("project", session["project"]),
             ("agent", session["owner"]), ("link", (session["source"] or {}).get("link"))])
        opened = moment(session["openedAt"])
        isWanted = isWanted and all(
            name not in request.query or isIn(moment(request.query[name]))
            for name, isIn in [("from", opened.__ge__), ("to", opened.__lt__)])
        if not isWanted or request.query.get("tag", "") not in ["", *session["tags"]]:
            continue
        view = desk.view(session, agent)
        if not words:
            hits.append({"session": view})
        hits += [{"session": view, "item": item} for item in desk.history[session["id"]]
                 if words and item["kind"] != "noted" and words in item.get("text", "").lower()]
    hits.reverse()
    start = int(request.query.get("cursor", 0))
    more = start + 2 < len(hits)
    return {"index": str(desk.index), "items": hits[start:start + 2],
            "next": str(start + 2) if more else None}


def projects(desk: Desk, agent, parts, body):
    if parts[2:] == ["hooks"]:
        return 200, mock_hooks.listed(desk, parts[1])
    if parts[2:] == ["checkup"]:
        return 200, mock_checkup.checkup(desk, parts[1])
    if parts[2:] == ["webhook"]:
        return 200, {"url": "https://b.example" + desk.project_view(parts[1])["webhookPath"],
                     "nodes": [2], "pending": 3, "lastError": None, "lastErrorAt": None,
                     "intake": "webhook", "foreign": False, "missingUpdates": [],
                     "pollingError": None, "syncPending": False, "syncError": None,
                     "problem": None, "entrances": [], "pointed": {
                         "url": "", "node": 2, "gone": 1, "by": None, "confirmed": True,
                         "at": "2026-01-01T00:00:00.000Z"}}
    if len(parts) == 3:
        kept = desk.rules if parts[2] == "moderation" else desk.books
        return 200, kept[parts[1]]
    if len(parts) == 2:
        return 200, desk.project_view(parts[1])
    return 200, page(desk, [desk.project_view(key) for key in desk.projects])


def put_project(desk: Desk, agent, parts, body):
    if parts[2:] == ["desk"]:
        desk.books[parts[1]].update(body)
        desk.entry("project", parts[1])
        return 200, desk.books[parts[1]]
    if parts[2:] == ["moderation"]:
        desk.rules[parts[1]] = {"version": str(desk.index), "rules": body["rules"]}
        return 200, desk.rules[parts[1]]
    if len(parts) == 3:
        tags = {each["agent"]: each.get("tags", []) for each in desk.projects[parts[1]]["members"]}
        desk.projects[parts[1]]["members"] = [
            {"inScope": True, "tags": tags.get(each["agent"], []), **each} for each in body]
        desk.entry("project", parts[1])
        for member in body:
            desk.moved(member["agent"])
        return 200, desk.project_view(parts[1])
    return 200, desk.set_project(parts[1], body)


def post_project(desk: Desk, agent, parts, body):
    if parts[2:] == ["hooks"]:
        return 201, mock_hooks.made(desk, parts[1], body)
    if len(parts) == 3:
        if not body["url"].startswith("https://"):
            raise Refused(502, "telegram", "Telegram request failed",
                          detail="Bad Request: bad webhook: An HTTPS URL must be provided.",
                          hint="Use the public HTTPS address.")
        return 200, {"url": body["url"], "description": "Webhook was set"}
    return 201, desk.set_project(None, body)


def put_agent(desk: Desk, agent, parts, body):
    desk.agents[parts[1]].update(body)
    desk.moved(parts[1])
    return 200, desk.agent_view(parts[1])


ADMIN = {
    ("GET", "projects"): projects,
    ("PUT", "projects"): put_project,
    ("POST", "projects"): post_project,
    ("DELETE", "projects"): mock_actions.erase,
    ("PUT", "hooks"): mock_hooks.change,
    ("POST", "hooks"): mock_hooks.act,
    ("DELETE", "hooks"): mock_hooks.remove,
    ("GET", "agents"): lambda desk, agent, parts, body: (
        200, page(desk, [desk.agent_view(key) for key in desk.agents])),
    ("POST", "agents"): lambda desk, agent, parts, body: (
        201, desk.add_agent(body["login"], body["name"], body["password"], body["isAdmin"])),
    ("PUT", "agents"): put_agent,
    ("GET", "links"): mock_links.read,
    ("POST", "links"): mock_links.make,
    ("PUT", "links"): mock_links.change,
    **mock_settings.ROUTES,
}
