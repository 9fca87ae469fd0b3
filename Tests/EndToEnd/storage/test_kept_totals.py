"""Reports of past periods read the same after retention, and flag the periods that do not."""

import contextlib
import csv
import datetime
import shutil
import sqlite3
import subprocess

from clicks import clicks_on_disk
from desk import Desk, new_user
from driver.history import start_with_history
from driver.processes import binary
from driver.waiting import wait_until
from node_control import start_nodes

KEPT_TOTALS = "t142"
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}


def roundhouse(node, *words):
    subprocess.run([binary("roundhouse"), *words, "--config", node.path], check=True)


def kept_rows(node):
    [path] = node.data.glob("state*.db")
    with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as database:
        return database.execute(f"SELECT count(*) FROM {KEPT_TOTALS}").fetchone()[0]


def table(api, path):
    return list(csv.DictReader(api.attempt("GET", path).body.decode().splitlines()))


def act(api, session, verb, **body):
    path = f"/api/v1/sessions/{session['id']}"
    api.act(api.get(path), verb, **body)


def is_gone(desk, session):
    return desk.admin.attempt("GET", f"/api/v1/sessions/{session['id']}").status == 404


def begin(desk, user):
    desk.write(user, "Hello")
    return desk.admin.get(f"/api/v1/projects/{desk.id}/customers/{user}/summary")["session"]


def test_two_weeks_read_the_same_after_retention_and_a_restore(new_cluster, tmp_path):
    cluster = new_cluster(nodes=1, start=False, changes={"limits": {"clickSweepSeconds": 1}})
    seeded = start_with_history(cluster)
    admin, [node], project = seeded.admin, cluster.nodes, f"/api/v1/projects/{seeded.project}"
    today = datetime.datetime.now(datetime.UTC).date()
    span = {"from": f"{today - datetime.timedelta(9)}T00:00:00+05:45",
            "to": f"{today - datetime.timedelta(4)}T00:00:00+05:45", "zone": "Asia/Kathmandu"}

    def reports():
        numbers = admin.get(f"{project}/numbers", **span)
        links = admin.get(f"{project}/links/report", interval="day", **span)
        assert numbers["gaps"] == [] and set(links["gaps"]) <= {"visitorsDeleted"}
        return {
            "project": [numbers[key] for key in ("all", "before", "exactPercentiles")],
            "agents": [each["figures"] for each in numbers["agents"]],
            "hours": admin.get(f"{project}/numbers/series", interval="hour", **span)["periods"],
            "links": [(each["link"], each["clicks"]["total"], each["funnel"], each["attribution"])
                      for each in links["items"]],
            "clicks": [(each["clicks"]["total"], each["clicks"]["human"])
                       for each in links["periods"]],
        }

    cluster.settle()
    before, clicks = reports(), clicks_on_disk(node)
    assert before["project"][0]["completed"] > 50 and before["links"][0][2]["completed"] > 0
    admin.put(
        project, {"sessionRetentionSeconds": 2 * 86_400, "clickRetentionDays": 2, "confirm": True})

    def sources():
        report = admin.get(f"{project}/links/report", by="source", **span)
        return {group["value"] for group in report["groups"]}

    cluster.advance_until("the sessions are deleted", lambda: (
        admin.get(f"{project}/assignments", to=span["to"], limit=1)["items"] == []))
    cluster.advance_until("the clicks are deleted", lambda: sources() == {"(deleted)"})
    cluster.settle()
    assert clicks_on_disk(node) < clicks
    assert reports() == before

    roundhouse(node, "backup", "--to", tmp_path / "backup.db")
    node.kill()
    shutil.rmtree(node.data)
    roundhouse(node, "restore", tmp_path / "backup.db", "--force-new-cluster")
    start_nodes(cluster)
    assert reports() == before

    assert kept_rows(node) > 0
    admin.post(f"{project}/archive", {"confirm": True})
    assert admin.send("DELETE", f"{project}?confirm=true").status == 204
    cluster.advance_until("the totals go with the project", lambda: kept_rows(node) == 0)
    assert admin.get(f"{project}/numbers", **span)["gaps"] == ["deleted"]


def test_undo_and_reply_targets_before_and_after_retention(new_cluster, standin):
    desk = Desk(new_cluster(nodes=1, telegram=standin.url), standin, ["Ana", "Wei"],
                permissions=("view", "reply", "transfer"), limits=NO_LIMITS)
    project, user = f"/api/v1/projects/{desk.id}", new_user()
    assert "replyTarget" not in desk.admin.get(f"{project}/numbers")["all"]
    desk.admin.put(project, {"replyTargetSeconds": 3600})
    desk.open_console("Ana")
    session = begin(desk, user)
    start = session["openedAt"]
    ana, wei = desk.browser("Ana"), desk.browser("Wei")
    desk.standin.customer_opens(desk.bot, user)
    ana.post(f"/api/v1/sessions/{session['id']}/reply", {"text": "Hi"})
    desk.open_console("Wei")
    act(ana, session, "transfer", to=desk.ids["Wei"])
    for verb in ("complete", "reopen", "complete", "reopen", "complete"):
        act(wei, session, verb)
    desk.admin.put(project, {"replyTargetSeconds": 0})
    assert len(desk.admin.get(f"{project}/assignments")["items"]) == 2

    def figures():
        numbers = desk.admin.get(f"{project}/numbers", **{"from": start})
        assert numbers["gaps"] == []
        return [(each["assigned"], each["completed"], each["replyTarget"]["met"])
                for each in [numbers["all"], *(agent["figures"] for agent in numbers["agents"])]]

    assert figures() == [(2, 1, 1), (1, 0, 1), (1, 1, 0)]
    wait_until("the reply is sent", lambda: any(
        item.get("delivery") == "sent" for item in desk.admin.history(session["id"])))
    desk.admin.put(project, {"sessionRetentionSeconds": 1, "confirm": True})
    desk.cluster.advance_until("the session is deleted", lambda: is_gone(desk, session))
    assert figures() == [(2, 1, 1), (1, 0, 1), (1, 1, 0)]
    assert table(desk.admin, f"{project}/numbers?format=csv")[0]["targetShare"] == "1.0"
    days = table(desk.admin, f"{project}/numbers/series?format=csv")
    assert sum(int(day["targetsMet"]) for day in days) == 1
    desk.close()
