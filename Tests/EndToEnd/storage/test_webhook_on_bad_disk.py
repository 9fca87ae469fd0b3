"""A Telegram webhook moves away from a connected node that cannot store updates."""

import json

from driver.waiting import wait_until
from intake import Intake
from storm import shim
from test_disk_full import disks  # noqa: F401


def register_at(bot, node):
    wait_until("every URL is known", lambda: len(bot.view()["entrances"]) == 3)
    bot.url = node.url + bot.desk.path
    bot.register()


def wait_moved(bot):
    wait_until("the webhook moves", lambda: bot.info()["url"] not in ("", bot.url), 60, every=0.2)


def test_the_webhook_leaves_a_full_disk(disks, new_cluster, standin):  # noqa: F811
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    for node in cluster.nodes:
        node.configuration["dataDirectory"] = str(disks.data(node.number))
        node.path.write_text(json.dumps(node.configuration))
    cluster.start()
    bot = Intake(cluster, standin)
    full = next(node for node in cluster.nodes if node is not cluster.wait_leader())
    register_at(bot, full)
    disks.fill(full.number)
    wait_until("the disk is full", lambda: full.status()["disk"] == "full")
    bot.write(3)
    wait_moved(bot)
    bot.expect_all()
    # A manager's choice of the same node is corrected too.
    bot.register()
    wait_moved(bot)
    bot.write()
    bot.expect_all()


def test_the_webhook_leaves_a_disk_that_hangs(new_cluster, standin, tmp_path):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    slow = cluster[2]
    disk = shim.Shim(shim.build("shim.c", tmp_path), tmp_path / "disk.control")
    slow.environment = disk.environment
    cluster.start()
    bot = Intake(cluster, standin)
    if cluster.wait_leader() is slow:
        bot.admin.post("/api/v1/cluster/transfer", {"to": 1})
    register_at(bot, slow)
    disk.slow_syncs(120)
    bot.write(3)
    wait_moved(bot)
    bot.expect_all()
