"""Cases that read much: the audit log, reports, exports, the checkup, what-if and erasure."""

import datetime
import functools
import json
import socket

from driver import telegram
from driver.api import request
from driver.waiting import wait_until

from .operation import Operation, case
from .world import API, BOT, ESCAPED, Json, World, canned, in_parallel

CLICKS = 2000
SALES = 1100
CURRENCIES = ["USD", "EUR", "GBP", "CNY", "JPY", "KWD", "XTR", "USDT", "TRX", "BTC", "TON"]


@case("listAudit")
def list_audit(world: World, op: Operation) -> None:
    project = world.call("POST", "/projects", world.project_body())["id"]
    in_parallel(
        lambda number: world.call("PUT", f"/projects/{project}/desk", {
            "cannedReplies": canned(64, f"{number}".ljust(400, "c"))}), range(750))
    op.worst("500 of the largest lines", query={"limit": 500})
    op.worst("a CSV of more than 45 MB", query={"format": "csv"})
    op.over("501 lines", query={"limit": 501})

    def without_reading() -> tuple[int, bytes]:
        host, port = world.node.public.split(":")
        head = (f"GET {API}/audit?format=csv HTTP/1.1\r\nHost: {host}\r\n"
                f"Cookie: {world.admin.cookie}\r\n\r\n").encode()
        clients = [socket.create_connection((host, int(port)), 120) for _ in range(30)]
        try:
            for client in clients:
                client.sendall(head)
            return max(int(client.recv(12)[9:]) for client in clients), b""
        finally:
            for client in clients:
                client.close()

    op.measure("30 clients that do not read the CSV", without_reading)


@case("timeZone")
def time_zone(world: World, op: Operation) -> None:
    op.worst("a zone with many changes", query={"zone": "Africa/Casablanca"})
    op.over("a name of 257 bytes", query={"zone": "a" * 257})


@functools.cache
def clicked_link(world: World) -> str:
    """A link whose clicks all have different, long values."""
    link = world.links[0]

    def click(number: int) -> None:
        value = f"{number}".ljust(500, "v")
        world.send("GET", f"/{link['code']}?utm_source={value}", headers={
            "Referer": f"https://{number}.example.org/{value}", "User-Agent": f"Mozilla/{value}"})

    in_parallel(click, range(CLICKS))
    wait_until("the clicks are stored", lambda: world.node.status()["spooledClicks"] == 0, 60)
    return str(link["id"])


@case("listClicks")
def list_clicks(world: World, op: Operation) -> None:
    op.worst("500 clicks", clicked_link(world), query={"limit": 500})
    op.over("501 clicks", clicked_link(world), query={"limit": 501})


@functools.cache
def earning_link(world: World) -> Json:
    """A link with sales of 50 types in many currencies, each from another long source."""
    project = world.call("POST", "/projects", world.project_body())["id"]
    link = world.call("POST", "/links", {"name": ESCAPED * 100, "project": project})
    keys = [f"sale{number}".ljust(32, "s") for number in range(50)]
    world.call("PUT", f"/projects/{project}/outcome-types", {
        "types": [{"key": key, "name": "n" * 64, "kind": "sale"} for key in keys]})

    def sell(number: int) -> None:
        user, source = next(world.numbers), f"{number}".ljust(500, "v")
        redirect = request(world.node.url, "GET", f"/{link['code']}?utm_source={source}")
        token = redirect.headers["Location"].partition("start=")[2]
        start = telegram.message_update(next(world.numbers), user, f"/start {token}")
        wait_until("the start", lambda: world.webhook(start, project)[0] == 200, 60)
        world.call("POST", f"/projects/{project}/customers/{user}/outcomes", {
            "type": keys[number % len(keys)], "amount": "999999",
            "currency": CURRENCIES[number % len(CURRENCIES)]})

    in_parallel(sell, range(SALES))
    return link


@case("reportLink", "compareLinks")
def link_reports(world: World, op: Operation) -> None:
    link = clicked_link(world)
    subject = link if op.name == "reportLink" else world.project
    for form in ("json", "csv"):
        op.worst(f"{CLICKS:,} clicks, 1,000 links, as {form}", subject,
                 query={"by": "source", "uniqueHours": 8784, "format": form})
    earning = earning_link(world)["id" if op.name == "reportLink" else "project"]
    for form in ("json", "csv"):
        op.worst(f"{SALES:,} sales from different sources, as {form}", earning,
                 query={"by": "source", "format": form, "what": "revenueGroups"})
    op.over("a window of 8,785 hours", subject, query={"uniqueHours": 8785})


@case("countNumbers")
def numbers(world: World, op: Operation) -> None:
    world.prepare("sessions", "long_session")
    for form in ("json", "csv"):
        op.worst(f"1,000 members over all time, as {form}", world.project,
                 query={"from": "1970-01-01T00:00:00Z", "format": form})


@case("countNumberSeries")
def number_series(world: World, op: Operation) -> None:
    world.prepare("sessions", "long_session")
    span = {"interval": "hour", "zone": "Asia/Kathmandu", "from": "2026-01-01T00:00:00Z"}
    for form in ("json", "csv"):
        op.worst(f"10,000 hours of 1,000 members, as {form}", world.project,
                 query={**span, "to": "2027-02-21T16:00:00Z", "format": form})
    op.over("10,001 hours", world.project, query={**span, "to": "2027-02-21T17:00:00Z"})


@functools.cache
def rated_project(world: World) -> str:
    """A project with a page of the longest comments."""
    path = f"/projects/{world.project}"
    world.call("PUT", path, {"ratings": {"enabled": True, "delaySeconds": 0}})

    def rate(session: Json) -> None:
        user = int(session["customer"]["id"])
        world.call("POST", f"/sessions/{session['id']}/reply", {"text": "Solved"})
        world.act("complete", session)
        world.standin.press(BOT, user, "1 ★")
        prompt = wait_until("the prompt", lambda: world.standin.screen(BOT, user)["force_reply"])
        for _ in range(5):
            world.deliver(
                world.update(user, ESCAPED * 4096, reply_to_message={"message_id": prompt}))

    in_parallel(rate, [world.own_session() for _ in range(20)])
    world.call("PUT", path, {"ratings": {"enabled": False}})
    return world.project


@case("reportRatings")
def rating_report(world: World, op: Operation) -> None:
    span = {"interval": "hour", "zone": "Asia/Kathmandu", "from": "2026-01-01T00:00:00Z"}
    for form in ("json", "csv"):
        op.worst(f"10,000 hours, as {form}", rated_project(world),
                 query={**span, "to": "2027-02-21T16:00:00Z", "format": form})
    op.over("10,001 hours", world.project, query={**span, "to": "2027-02-21T17:00:00Z"})


@case("listRatingComments")
def rating_comments(world: World, op: Operation) -> None:
    op.worst("100 of the longest comments", rated_project(world), query={"limit": 100})
    op.over("101 comments", world.project, query={"limit": 101})


@case("showBoard")
def board(world: World, op: Operation) -> None:
    world.prepare("sessions")
    op.worst("1,000 members, 200 sessions", world.project, query={"limit": 200})
    op.over("201 sessions", world.project, query={"limit": 201})


@case("listAssignments")
def assignments(world: World, op: Operation) -> None:
    world.prepare("sessions", "long_session")
    op.worst("500 records", world.project, query={"limit": 500})
    op.worst("all records as CSV", world.project, query={"format": "csv"})
    op.over("501 records", world.project, query={"limit": 501})


@case("listFairShares")
def fair_shares(world: World, op: Operation) -> None:
    project = world.new_project(
        mode="fairShare", assignOffline={"afterSeconds": 0}, backlogSeconds=0)
    for _ in range(250):
        update = world.update(next(world.numbers), "Hello")
        assert world.webhook(update, project)[0] == 200
    op.worst("250 leads among 1,000 members", project)
    op.worst("the same as CSV", project, query={"format": "csv"})


@case("exportSessions")
def export_sessions(world: World, op: Operation) -> None:
    world.prepare("sessions", "long_session")
    op.worst("decisions among 1,000 members", query={"limit": 1000})
    op.over("1,001 sessions", query={"limit": 1001})


@case("exportCustomer")
def export_customer(world: World, op: Operation) -> None:
    op.worst("200 of the largest messages", world.project, world.long_session["customer"]["id"])


@case("customerSummary")
def customer_summary(world: World, op: Operation) -> None:
    op.worst("a customer", world.project, world.long_session["customer"]["id"])


@case("customerContext")
def customer_context(world: World, op: Operation) -> None:
    op.worst("a session", world.long_session["id"])


@case("checkup")
def checkup(world: World, op: Operation) -> None:
    world.prepare("sessions", "links")
    op.worst("1,000 members, 1,000 links", world.project)


@case("getBotProgram")
def get_bot_program(world: World, op: Operation) -> None:
    op.worst("a project", world.project)


@case("whatIf")
def what_if(world: World, op: Operation) -> None:
    project = world.project
    start = datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds")
    for _ in range(20):
        world.waiting_session()
    body = {"from": start.replace("+00:00", "Z"), "changes": {"members": world.members}}
    wait_until("the journal has the project", lambda: world.send(
        "POST", f"{API}/projects/{project}/what-if", json.dumps({"from": body["from"]}).encode()
    )[0] == 200, 120, 0.5)
    op.worst("1,000 members with 48 tags each", project, body=body)
    members = [{**each, "tags": []} for each in (*world.members, world.members[0])]
    op.over("1,001 members", project, body={**body, "changes": {"members": members}})


@case("eraseCustomer", is_last=True)
def erase_customer(world: World, op: Operation) -> None:
    def finished() -> None:
        wait_until("the erasure is finished", lambda: all(
            each["finishedAt"]
            for each in world.get(f"/projects/{world.project}/erasures")["items"]), 120, 0.1)

    op.worst("200 of the largest messages", world.project, world.long_session["customer"]["id"],
             then=finished)


@case("listErasures", "showErasure", is_last=True)
def erasures(world: World, op: Operation) -> None:
    user = world.waiting_session()["customer"]["id"]
    erasure = world.call("DELETE", f"/projects/{world.project}/customers/{user}")["id"]
    op.worst("an erasure", world.project, *([erasure] if op.name == "showErasure" else []))
