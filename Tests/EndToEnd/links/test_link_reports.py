"""Link reports come from reports.db: series, erasure and a lost file."""

import time
from datetime import UTC, datetime, timedelta

import pytest
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until

NOW = datetime(2026, 3, 4, 12, 30, tzinfo=UTC)


@pytest.fixture
def desk(new_cluster):
    """One node with two links, whose clock starts at `NOW`."""
    cluster = new_cluster(nodes=1, start=False, changes={
        "limits": {"trailingEntries": 100, "erasureMinutes": 0}})
    cluster[1].shim.set_clock(NOW.timestamp() - time.time())
    cluster.start()
    return Desk(cluster, None, ["Ana"], links=["ad", "mail"])


def click(desk, name, query="", headers=None):
    """Clicks a link and returns the start token."""
    answer = request(desk.cluster[1].url, "GET", f"/{desk.links[name]}{query}",
                     {**BROWSER, **(headers or {})}, tls=desk.tls)
    assert answer.status == 302
    return answer.headers["Location"].split("start=")[1]


def path_of(desk, name):
    [link] = [each for each in desk.admin.get("/api/v1/links")["items"]
              if each["code"] == desk.links[name]]
    return f"/api/v1/links/{link['id']}"


def all_links(desk, **query):
    return desk.admin.get(f"/api/v1/projects/{desk.id}/links/report", **query)


def counted(desk, total):
    desk.cluster.settle()
    assert all_links(desk)["clicks"]["total"] == total


def test_series_and_sources_for_one_link_and_for_all(desk):
    for name, source in (("ad", "a"), ("ad", "b"), ("mail", "a")):
        click(desk, name, f"?utm_source={source}")
    counted(desk, 3)
    start = NOW.replace(minute=15) - timedelta(hours=3)
    span = {"from": f"{start:%FT%TZ}", "to": f"{start + timedelta(hours=6):%FT%TZ}"}
    asked = {**span, "interval": "hour", "zone": "Asia/Kathmandu", "by": "source"}
    both = all_links(desk, **asked)
    one = desk.admin.get(path_of(desk, "ad") + "/report", **asked)
    assert [(each["value"], each["total"], each["unique"]) for each in both["groups"]] == [
        ("a", 2, 1), ("b", 1, 0)]
    for report, total in ((both, 3), (one, 2)):
        periods = report["periods"]
        assert report["interval"] == "hour" and report["whole"] and len(periods) == 6
        assert all(each["from"].endswith(":00:00.000+05:45") for each in periods)
        assert [each["to"] for each in periods[:-1]] == [each["from"] for each in periods[1:]]
        assert sum(each["clicks"]["total"] for each in periods) == total
        assert sum(each["clicks"]["unique"] for each in periods) == 1
        assert periods[0]["clicks"]["total"] == 0
    until_now = all_links(desk, **{"from": span["from"], "interval": "day"})["periods"]
    assert sum(each["clicks"]["total"] for each in until_now) == 3

    def table(what):
        query = "&".join(f"{name}={value}" for name, value in asked.items())
        answer = desk.admin.attempt(
            "GET", f"/api/v1/projects/{desk.id}/links/report?{query}&format=csv&what={what}")
        return answer.body.decode().splitlines()

    assert table("groups") == ["value,total,human,unique,unidentified", "a,2,2,1,0", "b,1,1,0,0"]
    head, *rows = table("periods")
    assert head == "from,to,total,human,other,unique,unidentified"
    assert [row.split(",")[:3] for row in rows] == [
        [each["from"], each["to"], str(each["clicks"]["total"])] for each in both["periods"]]
    for query in ("interval=day", "format=csv&what=periods", f"interval=year&from={span['from']}",
                  "interval=hour&from=2000-01-01T00:00:00Z"):
        assert desk.admin.attempt("GET", f"{path_of(desk, 'ad')}/report?{query}").status == 422


def test_a_lost_file_is_rebuilt(desk):
    desk.write(new_user(), "/start " + click(desk, "ad"))
    click(desk, "mail")
    counted(desk, 2)

    def figures():
        report = all_links(desk)
        return report["whole"], report["clicks"]["total"], report["funnel"]["starts"]

    assert figures() == (True, 2, 1)
    node = desk.cluster[1]
    node.stop()
    files = list(node.data.glob("reports.db*"))
    assert files
    for file in files:
        file.unlink()
    start = node.log.stat().st_size
    node.start()
    node.wait_ready()
    assert figures() == (True, 2, 1)
    wait_until("the end is logged", lambda: b"report index built" in node.log.read_bytes()[start:])
    assert node.log.read_bytes()[start:].count(b"building report index") == 1


def test_erasure_removes_the_visitor_from_reports_and_from_the_file(desk):
    user = new_user()
    token = click(desk, "ad", "?utm_source=kept", {"Referer": "https://private-host.example/a"})
    desk.write(user, f"/start {token}")
    counted(desk, 1)

    def stored():
        return b"".join(file.read_bytes() for file in desk.cluster[1].data.glob("reports.db*"))

    def values(by):
        return [each["value"] for each in all_links(desk, by=by)["groups"]]

    traces = (b"private-host.example", b"127.0.0.0", int(user).to_bytes(8).lstrip(b"\0"))
    assert all(trace in stored() for trace in traces)
    project = f"/api/v1/projects/{desk.id}"
    erasure = desk.admin.attempt("DELETE", f"{project}/customers/{user}").json()["id"]
    desk.cluster.advance_until(
        "erased", lambda: desk.admin.get(f"{project}/erasures/{erasure}")["done"])
    assert not any(trace in stored() for trace in traces)
    assert [values(by) for by in ("referrer", "network", "source")] == [[""], [""], ["kept"]]
    assert all_links(desk)["funnel"]["starts"] == 1
