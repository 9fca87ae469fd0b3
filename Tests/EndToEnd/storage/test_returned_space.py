"""Running nodes return the disk space of deleted sessions to the file system."""

import re

from bulk_writes import unindexed_text, write_many
from desk import Desk, new_user
from driver.api import request
from markers import back_up
from setup_folders import roundhouse

MIB = 1 << 20
LONG_TEXT = unindexed_text(16 << 10)


def on_disk(path):
    return path.stat().st_blocks * 512


def gauge(node, name):
    """A gauge's values by file."""
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    found = re.findall(rf'^roundhouse_disk_{name}_bytes{{file="(.*)"}} (\d+)$', text, re.MULTILINE)
    return {file: int(value) for file, value in found}


def test_retention_frees_disk_space_on_every_node_and_in_backups(new_cluster):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"], permissions=("view", "reply"))
    kept = new_user()
    desk.write(kept, "This session stays open")
    for _ in range(20):
        write_many(desk, 12, LONG_TEXT, user=new_user())
    for session in desk.all_sessions():
        if session["customer"]["id"] != str(kept):
            desk.admin.act(session, "complete")
    cluster.settle()
    # All sessions must expire together, because a node keeps a later remainder of under 1 MiB.
    cluster.advance(2)
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"sessionRetentionSeconds": 1, "confirm": True})

    def is_returned(node):
        # The file has had its full length since the checkpoint that precedes the holes.
        path = node.data / "state.db"
        return path.stat().st_size > 3 * MIB and on_disk(path) < 1.5 * MIB

    for node in cluster.nodes:
        cluster.advance_until("the space is returned", lambda n=node: is_returned(n))
        cluster.advance_until("the metrics agree", lambda n=node: (
            0 < gauge(n, "used")["state.db"] < 1.5 * MIB
            and gauge(n, "reclaimable")["state.db"] < MIB))
        assert set(gauge(node, "used")) == {"state.db", "search.db", "reports.db", "journal.db"}
    backup = back_up(cluster[1])
    assert on_disk(backup) < 1.5 * MIB
    roundhouse("backup", "verify", backup)

    # New rows fill the holes, also across a crash.
    write_many(desk, 10, LONG_TEXT, user=kept)
    cluster[2].kill()
    cluster[2].start()
    cluster[2].wait_ready()
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    history = desk.browser("Ana", 2).history(desk.session_of(kept)["id"])
    assert [item["text"] for item in history if item["from"] == "customer"] == [
        "This session stays open", *[LONG_TEXT] * 10]
    roundhouse("backup", "verify", back_up(cluster[2]))
