"""The live board and assignment records."""

import csv

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until

UNLIMITED = {"openLimit": 0, "newPerMinute": 0}


def board(desk, **query):
    return desk.admin.get(f"/api/v1/projects/{desk.id}/board", fresh=1, **query)


def records(desk, **query):
    """All matching records, page by page."""
    found, cursor = [], {}
    while True:
        page = desk.admin.get(f"/api/v1/projects/{desk.id}/assignments", fresh=1, **query, **cursor)
        found += page["items"]
        if not page["next"]:
            return found
        cursor = {"cursor": page["next"]}


def exported(desk, query=""):
    answer = desk.admin.send("GET", f"/api/v1/projects/{desk.id}/assignments?format=csv{query}")
    return list(csv.DictReader(answer.body.decode().splitlines()))


def change(api, session, verb, **body):
    api.act(api.get(f"/api/v1/sessions/{session}", fresh=1), verb, **body)


@pytest.mark.parametrize("balance", ["roundRobin", "leastLoaded"])
def test_the_rotation_predicts_the_assignments(new_desk, balance):
    desk = new_desk("Ana", "Wei", "Noor", "Omar", project={
        "mode": "onlineFirst", "balance": balance, "openLimit": 3,
        "assignOffline": {"afterSeconds": 0}})
    assert [a["place"] for a in board(desk)["agents"]] == [1, 2, 3, 4]
    assert board(desk)["rule"] == "offline"
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"assignOffline": "never"})
    assert board(desk)["rule"] == "nobody"
    for name in ("Ana", "Noor", "Omar"):
        desk.open_console(name)
    desk.write(new_user(), "hello")
    placed = sorted((a["place"], a["agent"]["name"]) for a in board(desk)["agents"] if a["place"])
    assert placed == [(1, "Noor"), (2, "Omar"), (3, "Ana")]
    for _, name in placed:
        desk.write(user := new_user(), "hello")
        assert desk.session_of(user, name=name)["owner"]["name"] == name

    desk.admin.put(f"/api/v1/projects/{desk.id}", {"claimOnly": True})
    users = [new_user() for _ in range(3)]
    for user in users:
        desk.write(user, "hello")
    shown = board(desk, limit=2)
    assert (shown["rule"], shown["waiting"]) == ("claimOnly", 3)
    assert [s["customer"]["id"] for s in shown["sessions"]] == [str(user) for user in users[:2]]
    assert shown["waitingSince"] == shown["sessions"][0]["waitingSince"]
    assert [(a["load"], a["limit"], a["place"]) for a in shown["agents"]] == [
        (2, 3, None), (0, 3, None), (1, 3, None), (1, 3, None)]
    own = board(desk, agent=desk.ids["Ana"])["sessions"]
    assert [s["owner"]["name"] for s in own] == ["Ana", "Ana"]


@pytest.mark.quick
def test_records_name_each_cause_and_forget_an_erased_customer(new_desk):
    desk = new_desk("Ana", "Wei", project={"mode": "onlineFirst", "assignOffline": "never"},
                    permissions=("view", "reply", "transfer"))
    desk.write(user := new_user(), "hello")
    session = desk.session_of(user)["id"]
    desk.open_console("Ana")
    ana, wei = desk.browser("Ana"), desk.browser("Wei")
    change(ana, session, "transfer", to=desk.ids["Wei"], confirm=True)
    change(wei, session, "give-back")
    change(ana, session, "complete")
    change(ana, session, "reopen")
    assert len(records(desk)) == 3, "an undo is no assignment"
    change(ana, session, "transfer", to=desk.ids["Wei"], confirm=True)
    change(wei, session, "complete")
    change(ana, session, "reopen")

    def summary(record):
        names = [(record[key] or {}).get("name") for key in ("agent", "previous", "actor")]
        return (record["cause"], *names, record["mode"], record["override"])

    found = records(desk, limit=1)
    assert [summary(record) for record in found] == [
        ("reopenByHand", "Ana", None, "Ana", None, False),
        ("transfer", "Wei", "Ana", "Ana", None, True),
        ("giveBack", "Ana", "Wei", None, "onlineFirst", False),
        ("transfer", "Wei", "Ana", "Ana", None, True),
        ("drain", "Ana", None, None, "onlineFirst", False)]
    history = {item["ordinal"]: item for item in desk.admin.history(session)}
    assert all(history[r["ordinal"]]["decision"]["chosen"] == r["agent"] for r in found)
    assert records(desk, agent=desk.ids["Wei"]) == records(desk, cause="transfer") == found[1::2]
    assert records(desk, agent=desk.ids["Wei"], cause="drain") == []
    assert records(desk, **{"from": found[2]["at"], "to": found[0]["at"]}) == [
        record for record in found if found[2]["at"] <= record["at"] < found[0]["at"]]
    assert {row["customerId"] for row in exported(desk)} == {str(user)}

    desk.admin.send("DELETE", f"/api/v1/projects/{desk.id}/customers/{user}")
    assert records(desk) == [{**record, "customer": None} for record in found]
    assert {(row["customerId"], row["customer"]) for row in exported(desk)} == {("", "")}


def test_an_export_of_many_parts_is_complete_also_after_a_rebuild(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana", "Wei"], limits=UNLIMITED)
    desk.open_consoles()
    desk.write(user := new_user(), "hello")
    path = f"/api/v1/sessions/{desk.session_of(user)['id']}"
    version = desk.session_of(user)["version"]
    for number in range(1, 520):
        version = desk.admin.post(f"{path}/transfer", {
            "version": version, "to": "any"})["version"]
        if number % 250 == 0:
            assert len(records(desk, limit=500)) == number + 1
    rows = exported(desk)
    assert [row["agent"] for row in rows] == ["Wei", "Ana"] * 260
    assert len(exported(desk, f"&agent={desk.ids['Wei']}")) == 260
    desk.close()
    cluster[1].stop()
    for file in cluster[1].data.glob("reports.db*"):
        file.unlink()
    cluster.start()
    assert wait_until("the index is rebuilt", lambda: exported(desk)) == rows


def test_each_change_of_leader_is_on_one_page_between_its_records(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"], limits=UNLIMITED,
                project={"assignOffline": {"afterSeconds": 0}})
    for is_last in (False, False, True):
        desk.write(new_user(), "hello")
        cluster.settle()
        if not is_last:
            cluster.stop()
            cluster.start()
    pages, cursor = [], {}
    for _ in range(3):
        pages.append(desk.admin.get(f"/api/v1/projects/{desk.id}/assignments", limit=1, **cursor))
        cursor = {"cursor": pages[-1]["next"]}
    assert "leaderChanges" not in pages[0]
    [second], [first] = pages[1]["leaderChanges"], pages[2]["leaderChanges"][:1]
    times = [page["items"][0]["at"] for page in pages]
    assert times[0] >= second["at"] > times[1] >= first["at"] > times[2]
    assert second["term"] > first["term"]


def test_only_managers_may_ask_and_bad_parameters_are_refused(new_desk):
    desk, other = new_desk("Ana"), new_desk("Wei", permissions=("manage",))
    for name in ("board", "assignments", "fair-shares"):
        path = f"/api/v1/projects/{desk.id}/{name}"
        assert desk.browser("Ana").attempt("GET", path).status == 403
        assert other.browser("Wei").attempt("GET", path).status == 404
    for query in ("board?agent=x", "board?limit=201", "assignments?cause=question",
                  "assignments?cursor=1.2", "assignments?limit=501", "assignments?agent=0",
                  "assignments?from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z"):
        assert desk.admin.attempt("GET", f"/api/v1/projects/{desk.id}/{query}").status == 422
