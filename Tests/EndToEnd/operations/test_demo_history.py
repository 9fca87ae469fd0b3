"""The demo's made-up history."""

import datetime
import os
import time

from clusters import LIMITS, STEADY_LEADER, shim_library
from driver.api import Api
from driver.configuration import make_cluster
from driver.history import start_with_history
from driver.processes import Cluster
from driver.waiting import free_ports

# The history depends on the weekday and the hour, and is shortest just after midnight.
NOW = datetime.datetime(2026, 3, 4, 0, 30, tzinfo=datetime.UTC)


def test_every_node_reports_the_same_two_weeks(tmp_path, monkeypatch):
    # Through the environment, the clock also reaches `state-filler`.
    offset = int(os.environ.get("STORM_WALL_SECONDS", "0")) + NOW.timestamp() - time.time()
    monkeypatch.setenv("STORM_WALL_SECONDS", str(int(offset)))
    monkeypatch.setenv("LD_PRELOAD", str(shim_library()))
    monkeypatch.setenv("TZ", "UTC")
    make_cluster(tmp_path, [free_ports(3) for _ in range(3)], changes={
        "limits": {**LIMITS, **STEADY_LEADER}})
    cluster = Cluster(tmp_path, bound=True)
    try:
        seeded = start_with_history(cluster)
        assert len({status["digest"] for status in cluster.wait_level()}) == 1
        you = Api(cluster[1].url, seen=seeded.admin.seen)
        you.sign_in("you", seeded.agents[0]["password"])
        week = {"from": f"{NOW - datetime.timedelta(7):%FT%TZ}", "to": f"{NOW:%FT%TZ}"}
        project = f"/api/v1/projects/{seeded.project}"
        report, *others = [
            you.at(node.url).get(f"{project}/numbers", **week) for node in cluster.nodes]
        assert [other["all"] for other in others] == [report["all"]] * 2
        assert "demo" in report["project"]["name"]
        assert report["all"]["sessions"] > 200 and report["before"]["judged"] > 150
        assert 0.6 < report["all"]["successRate"] < 1
        assert report["all"]["handedOn"] > 0 and report["all"]["meanOpen"] > 0
        assert (report["unassignedNow"], report["all"]["openNow"]) == (0, 0)
        assert len({agent["onlineSeconds"] for agent in report["agents"]} - {0}) == 5
        links = you.at(cluster[3].url).get(f"{project}/links/report", by="source", **week)
        assert len(links["groups"]) > 4
        assert all(0 < x["funnel"]["starts"] < x["funnel"]["clicks"] for x in links["items"])
        earning = [row for row in links["outcomes"]["links"] if row["link"]
                   and {each["currency"] for each in row["figures"]["revenue"]} == {"EUR", "USD"}]
        assert len(earning) >= 3
        assert set(links["outcomes"]["total"]["counts"]) == {"lead", "sale", "refund"}
        [offer] = you.at(cluster[2].url).get(f"{project}/broadcasts")["items"]
        assert (offer["state"], offer["segmentName"]) == ("done", "Buyers")
        figures = offer["report"]
        assert figures["sent"] + figures["blocked"] == offer["recipients"] > 50
        assert all(figures[name] for name in ("blocked", "unsubscribed", "answered", "revenue"))
    finally:
        cluster.kill()
