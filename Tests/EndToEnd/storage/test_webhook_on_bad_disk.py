"""A Telegram webhook moves away from a connected node that cannot store updates."""

import json

from intake import Intake
from node_control import lead
from test_disk_full import disks  # noqa: F401


def register_at(bot, node):
    bot.cluster.advance_until("every URL is known", lambda: len(bot.view()["entrances"]) == 3)
    bot.url = node.url + bot.desk.path
    bot.register()


def wait_moved(bot):
    bot.cluster.advance_until("the webhook moves", lambda: bot.info()["url"] not in ("", bot.url))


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
    cluster.advance_until("the disk is full", lambda: full.status()["disk"] == "full")
    bot.write(3)
    wait_moved(bot)
    bot.expect_all()
    # A manager's choice of the same node is corrected too.
    bot.register()
    wait_moved(bot)
    bot.write()
    bot.expect_all()


def test_the_webhook_leaves_a_disk_that_hangs(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    slow = cluster[2]
    lead(cluster, cluster[1])
    bot = Intake(cluster, standin)
    register_at(bot, slow)
    cluster.hang_disk(slow)
    bot.write(3)
    wait_moved(bot)
    bot.expect_all()
