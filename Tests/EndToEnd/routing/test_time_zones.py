"""Nodes follow the time zone data in TZDIR, which the tests compile with zic."""

import itertools
import os
import pathlib
import subprocess
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from driver.waiting import wait_until
from held_levels import outcome, signed_in

ZONE = "America/Vancouver"
WEEK = [{"day": day, "from": "09:00", "to": "17:00"} for day in ("mon", "wed", "fri", "sun")]
# The machine's release, or another one to compare.
SOURCE = pathlib.Path(os.environ.get("TZDIR", "/usr/share/zoneinfo")) / "tzdata.zi"
# Forms of the footer that no real zone has today.
UNUSUAL = """
Rule J 2000 max - Mar 1 0:00 1:00 D
Rule J 2000 max - Oct 15 25:30 0 S
Zone Test/Julian -3:30:15 J X%sT
Rule N 2000 max - Apr 10 2:00 0:20 D
Rule N 2000 max - Dec 31 23:00 0 S
Zone Test/NewYear 13:00 N X%sT
"""


def zic(directory, source):
    """Slim files leave all current rules to the footer."""
    subprocess.run(["/usr/sbin/zic", "-b", "slim", "-d", directory, "-"], input=source, text=True,
                   check=True, capture_output=True, timeout=60)


def install(directory, offset, release=None):
    """Gives ZONE a fixed offset that it has in no real release."""
    zic(directory, f"Zone {ZONE} {offset} - ABC\n")
    if release:
        (directory / "tzdata.zi").write_text(f"# version {release}\n")


def start(make, *directories):
    cluster = make(nodes=len(directories), start=False)
    for node, directory in zip(cluster.nodes, directories):
        node.environment["TZDIR"] = str(directory)
    cluster.start()
    return cluster, signed_in(cluster)


def new_project(admin):
    return admin.post("/api/v1/projects", {
        "name": "P", "botUsername": "zone_bot", "hours": {"zone": ZONE, "week": WEEK}})["id"]


def midnight(admin, project):
    """The UTC time at which the stored calendar's days end."""
    return (admin.get(f"/api/v1/projects/{project}", fresh=1)["hoursKnownUntil"] or "")[11:16]


def wait_midnight(cluster, admin, project, time):
    """A node checks the calendars every five seconds."""
    cluster.advance_until(
        f"days end at {time}", lambda: midnight(admin, project) == time, within=10)


def test_offsets_agree_with_zoneinfo(new_cluster, tmp_path):
    """Checks one zone per footer, or with ALL_ZONES set, every zone."""
    zic(tmp_path, SOURCE.read_text() + UNUSUAL)
    _, admin = start(new_cluster, tmp_path)
    files = sorted(file for file in tmp_path.rglob("*") if file.is_file())
    if not os.environ.get("ALL_ZONES"):
        files = list({file.read_bytes().split(b"\n")[-2]: file for file in files}.values())
    assert len(files) > 50
    for file in files:
        name = str(file.relative_to(tmp_path))
        with file.open("rb") as data:
            zone = ZoneInfo.from_file(data)
        answer = admin.get("/api/v1/time-zone", zone=name)
        starts = [datetime.fromisoformat(each["from"]) for each in answer["periods"]]
        spans = itertools.pairwise([*starts, datetime.fromisoformat(answer["until"])])
        for period, (begin, end) in zip(answer["periods"], spans):
            moments = [begin + timedelta(days, 1) for days in range(0, (end - begin).days, 20)]
            for at in (*moments, end - timedelta(seconds=1)):
                offset = at.astimezone(zone).replace(tzinfo=UTC) - at
                assert offset.total_seconds() == period["offsetSeconds"], (name, at)


def test_reports_use_the_files_and_fall_back_to_the_built_in_data(new_cluster, tmp_path):
    zones = tmp_path / "zones"
    install(zones, "-6:20")
    zic(tmp_path, "Zone Outside 1:00 - ABC\n")
    _, admin = start(new_cluster, zones)

    def offset(zone):
        return admin.get("/api/v1/audit", zone=zone)["items"][0]["at"][-6:]

    new_project(admin)
    assert (offset(ZONE), offset("Asia/Kathmandu")) == ("-06:20", "+05:45")
    whole = (zones / ZONE).read_bytes()
    for length in range(0, len(whole), 3):
        (zones / "Broken").write_bytes(whole[:length])
        assert outcome(admin, "GET", "/audit?zone=Broken") == "invalid", length
    (zones / "localtime").write_bytes(whole)
    for name in ("../Outside", tmp_path / "Outside", "America", "America/", "localtime", ""):
        assert outcome(admin, "GET", f"/audit?zone={name}") == "invalid", name


def test_new_data_reaches_a_stored_calendar(new_cluster, tmp_path):
    """The node starts with the built-in data."""
    cluster, admin = start(new_cluster, tmp_path)
    project = new_project(admin)
    wait_until("the calendar", lambda: midnight(admin, project) in ("07:00", "08:00"))
    cluster.stop()
    install(tmp_path, "-6:20")
    cluster.start()
    wait_midnight(cluster, admin, project, "06:20")
    install(tmp_path, "-5:10")
    wait_midnight(cluster, admin, project, "05:10")


def test_an_alias_without_a_file_follows_its_zone(new_cluster, tmp_path):
    install(tmp_path, "-6:20")
    (tmp_path / "tzdata.zi").write_text(f"# version 2031a\nL {ZONE} Canada/Pacific\n")
    _, admin = start(new_cluster, tmp_path)
    [period] = admin.get("/api/v1/time-zone", zone="Canada/Pacific")["periods"]
    assert period["offsetSeconds"] == -(6 * 60 + 20) * 60


def test_the_newest_data_decides_whichever_node_leads(new_cluster, tmp_path):
    old, new = tmp_path / "old", tmp_path / "new"
    install(new, "-5:10", "2031b")
    install(old, "-6:20", "2031a")
    cluster, admin = start(new_cluster, old, old, new)
    project = new_project(admin)
    wait_midnight(cluster, admin, project, "05:10")
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    cluster[3].stop()
    wait_until("a leader", lambda: all(node.is_ready() for node in cluster.running()))
    # Another zone's update shows when a node with the older release has checked all calendars.
    other = admin.post("/api/v1/projects", {
        "name": "Q", "botUsername": "other_bot", "hours": {"zone": "Etc/UTC", "week": WEEK}})["id"]
    wait_until("the calendar", lambda: midnight(admin, other) == "00:00")
    zic(old, "Zone Etc/UTC -1:00 - ABC\n")
    wait_midnight(cluster, admin, other, "01:00")
    assert midnight(admin, project) == "05:10"
