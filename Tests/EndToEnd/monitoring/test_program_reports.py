"""Reports, the export, the checkup and metrics of a project with a bot program."""

import csv
from urllib.parse import urlencode

import pytest
from clicks import BROWSER
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from test_metric_values import check_format, series, wait_series

PROGRAM = {"botProgram": {"enabled": True, "handoverCommands": ["/agent"]}}
COUNTS = {"alone": 2, "reachedPerson": 1}


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    """Not the shared cluster, which may have more projects than metric labels."""
    return module_cluster(1, telegram=standin.url)


@pytest.fixture(scope="module")
def desk(cluster, standin):
    """Three customers came by a link, and one of them asked for a person."""
    made = Desk(cluster, standin, ["Ana"], PROGRAM, links=["ad", "mail"])
    for user in [new_user() for _ in range(3)]:
        redirect = request(cluster[1].url, "GET", f"/{made.links['ad']}", BROWSER)
        made.write(user, "/start " + redirect.headers["Location"].split("start=")[1])
    made.write(user, "/agent")
    wait_until("the clicks are counted", lambda: all_links(made)["clicks"]["total"] == 3)
    return made


def all_links(desk):
    return desk.admin.get(f"/api/v1/projects/{desk.id}/links/report")


def table(desk, path, **query):
    answer = desk.admin.send("GET", f"{path}?format=csv&{urlencode(query)}")
    return list(csv.DictReader(answer.body.decode("utf-8-sig").splitlines()))


def bot_cells(rows):
    return [(row["botAlone"], row["botReachedPerson"]) for row in rows]


@pytest.mark.quick
def test_statistics_count_the_bots_conversations_apart(desk):
    path = f"/api/v1/projects/{desk.id}/numbers"
    numbers = desk.admin.get(path)
    assert (numbers["all"]["bot"], numbers["all"]["sessions"]) == (COUNTS, 1)
    assert "bot" not in numbers["agents"][0]["figures"]
    assert bot_cells(table(desk, path)) == [("2", "1"), ("", "")]
    periods = desk.admin.get(path + "/series", interval="day")["periods"]
    assert {key: sum(each["bot"][key] for each in periods) for key in COUNTS} == COUNTS
    assert sum(int(row["botAlone"]) for row in table(desk, path + "/series", interval="day")) == 2
    own = desk.admin.get(path + "/series", interval="day", agent=desk.ids["Ana"])
    assert "bot" not in own["periods"][0]


def test_the_funnel_splits_the_starts(desk):
    path = f"/api/v1/links/{all_links(desk)['items'][0]['link']}/report"
    funnel = desk.admin.get(path)["funnel"]
    assert (funnel["starts"], funnel["assigned"], funnel["bot"]) == (3, 0, COUNTS)
    assert bot_cells(table(desk, path, what="funnel")) == [("2", "1")]
    assert bot_cells(table(desk, f"/api/v1/projects/{desk.id}/links/report")) == [
        ("2", "1"), ("0", "0")]


def test_the_export_has_the_handover_and_its_cause(desk):
    sessions = desk.exported()
    assert [each["state"] for each in sessions] == ["bot", "bot", "unassigned"]
    assert [each["cause"] for each in sessions[2]["events"] if "cause" in each] == ["command"]
    assert [each["cause"] for each in sessions[2]["decisions"]] == ["handover"]


def test_the_checkup_and_the_metrics_follow_the_program(cluster, desk):
    def codes():
        check = admin_json(cluster, "checkup", desk.id)["botProgram"]
        return [each["code"] for each in check["evidence"]]

    node, project = cluster[1], {"project": desk.id, "bot": desk.bot}
    assert "programNeverConnected" in codes()
    for name, value in {
        "program_connected": 0, "program_backlog_updates": 2, "sessions_with_bot": 2,
        "program_updates_dropped_total": 0, "sessions_waiting": 1, "sessions_assigned": 0,
    }.items():
        assert series(node, f"project_{name}", **project) == [value], name
    assert series(node, "project_handovers_total", cause="command", **project) == [1]
    assert sum(series(node, "project_handovers_total", **project)) == 1
    check_format(node)

    program = BotApi(node.url + PROGRAM_PATH, desk.token)
    assert len(program.poll()) == 2 and program.poll() == []
    wait_series(node, "project_program_backlog_updates", [0], **project)
    assert series(node, "project_program_connected", **project) == [1]
    assert codes() == ["programConnected"]


def test_a_project_without_a_program_shows_none_of_this(cluster, standin):
    plain = Desk(cluster, standin, [], links=["ad"])
    path = f"/api/v1/projects/{plain.id}"
    assert "bot" not in plain.admin.get(path + "/numbers")["all"]
    assert "botAlone" not in table(plain, path + "/numbers")[0]
    assert "bot" not in all_links(plain)["funnel"]
    assert "botProgram" not in plain.admin.get(path + "/checkup")
    assert series(cluster[1], "project_program_connected", project=plain.id) == []
