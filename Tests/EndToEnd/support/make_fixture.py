"""Writes the data directory of the present release's newest feature level to Tests/Fixtures.

    make build venv && .venv/bin/python Tests/EndToEnd/support/make_fixture.py

Run it with the last build before a level is released. It replaces an earlier recording, unless
cluster/releases.txt lists the level. test_levels.py opens what is there.
"""

import json
import pathlib
import shutil
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
sys.path[:0] = [str(HERE), *(str(ROOT / name) for name in ("Tests", "cluster", "chaos"))]

from clusters import LocalCluster  # noqa: E402
from desk import Desk  # noqa: E402
from driver import telegram  # noqa: E402
from driver.authenticator import Authenticator  # noqa: E402
from driver.configuration import make_cluster, write_secret  # noqa: E402
from driver.processes import Cluster  # noqa: E402
from driver.standin import StandIn  # noqa: E402
from driver.waiting import free_ports, wait_until  # noqa: E402
from fixture_corner_cases import add_corner_cases  # noqa: E402
from fixture_level_4 import facts_since_level_4, use_level_4  # noqa: E402
from fixture_level_5 import facts_since_level_5, use_level_5  # noqa: E402
from fixture_level_6 import facts_since_level_6, use_level_6  # noqa: E402
from fixture_level_7 import facts_since_level_7, leader_changes, use_level_7  # noqa: E402

# The cluster's key of every fixture.
KEY = "6c6576656c2d312d666978747572652d6f662d74686520726f757465722121ab"
FIXTURES = HERE.parents[1] / "Fixtures"
FILES = ["log.db", "members", "spool.db", "state.db"]
SETTINGS = {"limits": {"diskReserveMiB": 16, "passwordCost": 10, "signInsPerMinute": 600}}
ALL = ("view", "reply", "transfer", "manage")


def cluster_over(directory, new_cluster):
    """An unstarted node, made by the fixture `new_cluster`, with a copy of a level's directory."""
    cluster = new_cluster(nodes=1, start=False, name="fixture")
    write_secret(cluster.directory / "cluster.key", KEY)
    write_secret(cluster.directory / "admin.password", "password of admin")
    shutil.copytree(directory, cluster[1].data)
    return cluster


def facts_of(admin, project):
    """What a later release must find: whose each session is and what was decided, and settings."""
    sessions = {}
    for each in admin.export_sessions():
        if each["project"] == project:
            sessions[each["id"]] = {
                name: each[name] for name in ("user", "state", "owner", "version", "decisions")}
    path = f"/api/v1/projects/{project}"
    texts = admin.get(f"{path}/desk")
    # Releases before level 4 lack this field.
    assert not texts.pop("translations", None)
    members = admin.get(path)["members"]
    # Releases before level 7 lack this field.
    assert {member.pop("weight", 100) for member in members} == {100}
    return {
        "sessions": sessions,
        "members": members,
        "pools": [each["only"] for each in admin.get(f"{path}/pools")["items"]],
        "texts": texts,
        "rules": admin.get(f"{path}/moderation"),
        "agents": [[each["name"], each["away"]] for each in admin.get("/api/v1/agents")["items"]],
    }


def settle(desk):
    """Settings that the first level does not know."""
    path = f"/api/v1/projects/{desk.id}"
    members = [
        {"agent": desk.ids[name], "permissions": list(ALL), "inScope": True, "tags": tags}
        for name, tags in [("Ana", ["lang:de", "vip"]), ("Wei", [])]]
    desk.admin.put(f"{path}/members", members)
    # Nothing that happens by itself: the files are opened months later.
    desk.admin.put(path, {
        "autoCompleteSeconds": 0, "firstReplySeconds": 600, "reopenSeconds": 0})
    desk.admin.post(f"{path}/pools", {"name": "vip", "only": {"tags": ["vip"]}})
    desk.admin.put(f"{path}/desk", {"tags": ["refund"], "welcome": "Hello {customer}"})
    desk.admin.put(f"{path}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "both", "action": "flag"}]})


def work(desk):
    """Sessions in every state, with what agents write of them."""
    users = [telegram.FIRST_USER + number for number in range(1, 7)]
    desk.open_consoles()
    for user in users:
        desk.write(user, "Hello from the casino")
    ana = desk.browser("Ana")

    def act(user, verb, **body):
        session = desk.session_of(user)
        desk.browser(session["owner"]["name"]).act(session, verb, **body)

    first = f"/api/v1/sessions/{desk.session_of(users[0])['id']}"
    for verb, body in [
            ("reply", {"text": "Good day"}), ("notes", {"text": "A note"}),
            ("remarks", {"text": "A remark"}), ("tags", {"add": ["refund"]})]:
        ana.post(f"{first}/{verb}", body)
    act(users[1], "complete")
    desk.write(users[1], "Once more")
    act(users[2], "transfer", to="any")
    act(users[3], "give-back")
    desk.admin.post(
        f"/api/v1/projects/{desk.id}/customers/{users[4]}/block", {"blocked": True})
    desk.browser("Wei").put("/api/v1/me/presence", {"away": True})
    desk.close()
    wait_until("nobody is there", lambda: desk.presence("Ana") == "offline")
    desk.write(users[5] + 1, "Anybody?")


def use_level_3(desk):
    """Rows that need level 3, apart from the project whose sessions `facts_of` lists."""
    admin = desk.admin
    admin.put("/api/v1/me/preferences", {"preferences": {"theme": "dark"}})
    other = Desk(desk.cluster, desk.standin, ["Joe", "Kim"], links=["old"])
    path = f"/api/v1/projects/{other.id}"
    admin.put(path, {"sessionRetentionSeconds": 7_776_000, "hours": {
        "zone": "Europe/Vienna", "week": [{"day": "fri", "from": "21:00", "to": "02:00"}],
        "holidays": [{"date": "2026-12-25", "yearly": True}]}})
    Authenticator(other.browser("Joe")).enrol("password of Joe")
    admin.post(f"/api/v1/links/{other.seeded.links[0]['id']}/archive", {"confirm": True})
    admin.post(f"/api/v1/agents/{other.ids['Kim']}/archive", {"confirm": True})
    admin.post(f"{path}/archive", {"confirm": True})


def facts_since_level_3(admin):
    """What a later release must find of `use_level_3`."""
    def listed(kind, *fields):
        return [[each.get(field) for field in fields]
                for each in admin.get(f"/api/v1/{kind}", status="archived")["items"]]

    return {
        "preferences": admin.get("/api/v1/me")["preferences"],
        "projects": listed("projects", "id", "status", "sessionRetentionSeconds", "hours"),
        "links": listed("links", "code", "status"),
        "agents": [[each["name"], each["status"], each["hasTwoFactor"]]
                   for each in admin.get("/api/v1/agents")["items"]],
    }


def run_with_standin(directory, ports, has_corner_cases):
    """Runs the node while Telegram responds, and returns the IDs made for levels 4 to 7."""
    [port] = free_ports(1)
    with StandIn(port, directory / "standin.log") as standin:
        make_cluster(directory, ports, name="fixture", telegram=standin.url,
                     changes={**SETTINGS, "hooks": {"allowPrivate": True}})
        cluster = LocalCluster(directory)
        try:
            cluster.start()
            if has_corner_cases:
                add_corner_cases(cluster, standin)
            made4 = use_level_4(cluster, standin)
            made5 = use_level_5(cluster, standin, has_corner_cases)
            made6 = use_level_6(cluster, standin, made4["ratings"]["id"])
            made7 = use_level_7(cluster, standin)
            cluster.stop()
            return made4, made5, made6, made7
        finally:
            cluster.kill()


def is_released(level):
    lines = (ROOT / "cluster/releases.txt").read_text().splitlines()
    return any(level <= int(line.split()[2]) for line in lines if line[:1].isdigit())


def make(base, has_corner_cases=True):
    """Runs one node, lets people work, and keeps its files in a directory named by its level."""
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        write_secret(directory / "cluster.key", KEY)
        write_secret(directory / "admin.password", "password of admin")
        ports = [tuple(free_ports(3))]
        made4, made5, made6, made7 = run_with_standin(directory, ports, has_corner_cases)
        # Telegram is unreachable from here on, so replies stay in the outbox.
        make_cluster(directory, ports, name="fixture", changes=SETTINGS)
        cluster = Cluster(directory, bound=True)
        try:
            cluster.start()
            desk = Desk(cluster, None, ["Ana", "Wei"], permissions=ALL)
            settle(desk)
            work(desk)
            use_level_3(desk)
            node = cluster.nodes[0]
            level = node.status()["level"]
            kept = {"level": level, "project": desk.id, "facts": facts_of(desk.admin, desk.id)}
            kept["since3"] = facts_since_level_3(desk.admin)
            kept["made4"], kept["since4"] = made4, facts_since_level_4(desk.admin, made4)
            kept["made5"], kept["since5"] = made5, facts_since_level_5(desk.admin, made5)
            node.wait_settled(int(node.status()["commit"]))
            kept["made6"], kept["since6"] = made6, facts_since_level_6(desk.admin, made6)
            kept["made7"], kept["since7"] = made7, facts_since_level_7(desk.admin, made7)
            kept["leaderChanges"] = leader_changes(desk.admin, made7)
            node.stop()
            kept["time"] = int(time.time()) + 1
            target = base / f"level-{level}"
            if target.exists() and is_released(level):
                sys.exit(f"{target} is there already; what is released is never made anew")
            target.mkdir(exist_ok=True)
            for file in FILES:
                left = node.data / f"{file}-wal"
                if left.exists() and left.stat().st_size:
                    sys.exit(f"{left} is not empty after the node's end")
                shutil.copy(node.data / file, target / file)
            (target / "expected.json").write_text(json.dumps(kept, indent=1) + "\n")
            return target
        finally:
            cluster.kill()


if __name__ == "__main__":
    print(make(FIXTURES))
