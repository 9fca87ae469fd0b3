"""Statistics by hour and day, and the file that they come from."""

import contextlib
import csv
import datetime
import io
import sqlite3

from desk import Desk, new_user
from driver.waiting import wait_until
from pending_request import PendingRequest

ALL = ("view", "reply", "transfer")


def work(desk):
    """Ana gets three sessions, answers and completes one, and transfers one to Wei."""
    desk.open_console("Ana")
    users = [new_user() for _ in range(3)]
    for user in users:
        desk.write(user, "hello")
    ana = desk.browser("Ana")
    ana.post(f"/api/v1/sessions/{desk.session_of(users[0])['id']}/reply", {"text": "hello"})
    first, second = desk.session_of(users[0]), desk.session_of(users[1])
    ana.act(first, "complete")
    ana.post(f"/api/v1/sessions/{second['id']}/transfer",
             {"version": second["version"], "to": desk.ids["Wei"], "confirm": True})


def series(desk, **query):
    return desk.admin.get(f"/api/v1/projects/{desk.id}/numbers/series", fresh=1, **query)


def total(found, *fields):
    return [sum(int(period[field]) for period in found) for field in fields]


def totals(desk, node):
    """The project's figures, without those that change with time."""
    found = desk.admin.at(node.url).get(f"/api/v1/projects/{desk.id}/numbers", fresh=1)
    assert found["whole"] and found["exactPercentiles"]
    return {**found["all"], "meanOpen": None}


def test_a_series_adds_up_to_the_totals(new_desk):
    desk = new_desk("Ana", "Wei", permissions=ALL)
    work(desk)
    volume = ("opened", "assigned", "completed", "inTime")
    found = series(desk, interval="hour", zone="Asia/Kathmandu")
    assert found["whole"] and found["agent"] is None and len(found["periods"]) in (24, 25)
    assert all(period["from"].endswith(":00:00.000+05:45") for period in found["periods"][1:])
    everything = totals(desk, desk.cluster[2])
    assert total(found["periods"], *volume) == [everything[name] for name in volume] == [3, 4, 1, 3]
    assert sum(period["firstReply"]["count"] for period in found["periods"]) == 1
    assert total(series(desk, agent=desk.ids["Wei"])["periods"], *volume) == [0, 1, 0, 0]
    wait_until("online time", lambda: total(series(desk)["periods"], "onlineSeconds") >= [1])
    answer = desk.admin.attempt("GET", f"/api/v1/projects/{desk.id}/numbers/series?format=csv")
    assert answer.headers["Content-Type"].startswith("text/csv")
    assert total(list(csv.DictReader(io.StringIO(answer.body.decode()))), *volume) == [3, 4, 1, 3]


def test_days_follow_the_callers_clock(new_desk):
    span = {"from": "2026-03-28T00:00:00+01:00", "to": "2026-03-31T00:00:00+02:00"}
    periods = series(new_desk("Ana"), zone="Europe/Vienna", **span)["periods"]
    read = datetime.datetime.fromisoformat
    hours = [(read(each["to"]) - read(each["from"])).total_seconds() / 3600 for each in periods]
    assert hours == [24, 23, 24]
    assert [(each["opened"], each["successRate"]) for each in periods] == [(0, None)] * 3


def test_a_series_is_for_managers_and_refuses_bad_parameters(new_desk):
    desk = new_desk("Ana")
    path = f"/api/v1/projects/{desk.id}/numbers/series"
    assert desk.browser("Ana").attempt("GET", path).status == 403
    for query in ("interval=year", "agent=ana", "agent=-1", "zone=Mars",
                  "interval=hour&from=2020-01-01T00:00:00Z", "from=9999-01-01T00:00:00Z"):
        assert desk.admin.attempt("GET", f"{path}?{query}").status == 422, query


def test_statistics_survive_a_crash_and_a_lost_or_corrupt_file(new_cluster):
    desk = Desk(new_cluster(nodes=1), None, ["Ana", "Wei"], permissions=ALL)
    node = desk.cluster[1]
    work(desk)
    desk.close()
    for number, content in enumerate(["kept", None, b"no database" * 1000]):
        assert totals(desk, node)["opened"] == 3 + number
        desk.write(new_user(), "not indexed before the crash")
        node.kill()
        if content != "kept":
            for path in node.data.glob("reports.db*"):
                path.unlink()
        if isinstance(content, bytes):
            (node.data / "reports.db").write_bytes(content)
        node.start()
        node.wait_ready()
    found = totals(desk, node)
    assert (found["opened"], found["completed"], found["handedOn"]) == (6, 1, 1)
    reasons = [line for line in node.log.read_text().splitlines() if "building report" in line]
    assert "is new or incomplete" in reasons[-2] and "not a database" in reasons[-1]


def test_an_index_that_is_behind_is_never_passed_off_as_whole(new_cluster):
    desk = Desk(new_cluster(nodes=1), None, ["Ana"])
    node, path = desk.cluster[1], f"/api/v1/projects/{desk.id}/numbers"
    desk.write(new_user(), "indexed")
    assert totals(desk, node)["opened"] == 1
    with contextlib.closing(sqlite3.connect(node.data / "reports.db")) as database:
        database.execute("BEGIN IMMEDIATE")
        desk.write(new_user(), "cannot be indexed yet")
        # Each request waits until the indexer has given up twice.
        partial, table = (
            PendingRequest(desk.admin, "GET", target) for target in (path, f"{path}?format=csv"))
        found = partial.response().json()
        assert (found["whole"], found["all"]["opened"]) == (False, 1)
        answer = table.response()
        assert answer.status == 503 and b"reports_building" in answer.body
    assert totals(desk, node)["opened"] == 2


def test_statistics_are_right_after_a_snapshot(new_cluster):
    cluster = new_cluster(nodes=3, changes={"limits": {"trailingEntries": 100}})
    desk = Desk(cluster, None, ["Ana"], permissions=ALL)
    leader = cluster.wait_leader()
    away = next(node for node in cluster.nodes if node is not leader)
    desk.admin = desk.admin.at(leader.url)
    desk.write(new_user(), "before", leader.number)
    assert totals(desk, away)["opened"] == 1
    away.kill()
    last = int(leader.status()["last"])

    def is_compacted():
        for _ in range(40):
            desk.write(new_user(), "meanwhile", leader.number)
        cluster.settle()
        cluster.advance(1)
        return all(int(node.status()["base"]) > last for node in cluster.running())

    wait_until("the logs are compacted", is_compacted, 60)
    away.start()
    away.wait_ready(60)
    cluster.wait_level()
    away.wait_logged("snapshot installed")
    assert totals(desk, away)["opened"] == totals(desk, leader)["opened"] > 40
