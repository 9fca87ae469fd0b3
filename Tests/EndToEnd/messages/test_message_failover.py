"""Messages keep coming and going when the leader is killed."""

import pytest
from desk import Desk
from driver.menus import buttons, end, store_picture
from driver.seeding import SECRET
from driver.waiting import wait_until
from hurrying import button, hurried, hurry_until
from intake import Intake
from node_control import follower, lose_leader, next_leader
from test_broadcast_sending import EVICTING, Mailing
from test_buttons import HELP, Shop, help_command
from test_edits import ALL, answer, begin, call_times, hold_back, item
from test_program_calls import Program, assert_error
from test_webhook_changes import status_with


@pytest.fixture(scope="module")
def three(module_cluster):
    return module_cluster(nodes=3, own_telegram=True, changes=EVICTING)


@pytest.fixture
def cluster(three):
    """Nodes that a test has killed run again."""
    three.start()
    # A new leader pauses for a second before it sends.
    three.advance(1)
    return three


@pytest.mark.quick
def test_a_broadcast_continues_and_repeats_nobody(cluster):
    desk = Desk(cluster, cluster.standin, ["Ana"])
    mailing = Mailing(desk, 70, fileId=store_picture(desk.admin, desk.id, "sale.png"))
    leader = cluster.wait_leader()
    mailing.admin = desk.admin.at(follower(cluster).url)
    # Slow responses keep several calls in progress.
    mailing.fault("sendPhoto", "delay_answer", count=70, milliseconds=300)
    mailing.do("start")
    mailing.wait_calls(20)
    leader.kill()
    next_leader(cluster)
    mailing.wait_state("done")
    report, copies = mailing.report(), mailing.copies()
    assert set(report) == {"sent", "uncertain"} and sum(report.values()) == 70
    assert report["uncertain"] <= 20
    assert set(copies) <= {0, 1} and copies[1] > report["sent"]


def test_a_new_leader_keeps_the_pause_that_telegram_asked_for(cluster):
    desk = Desk(cluster, cluster.standin, ["Ana"], permissions=ALL)
    _, session = begin(desk)
    hold_back(desk, 12)
    ordinal = answer(desk, session, "Patience", node=follower(cluster).number)
    wait_until("the refusal", lambda: call_times(desk, "sendMessage"))
    wait_until("it waits again", lambda: item(desk, session, ordinal)["delivery"] == "queued")
    lose_leader(cluster)
    hurry_until(desk, "the next call", lambda: len(call_times(desk, "sendMessage")) == 2, within=15)
    refused, sent = call_times(desk, "sendMessage")
    # By log time, which may run a tenth faster than the clock while it catches up.
    assert sent - refused >= 12_000 / 1.1


def test_a_new_leader_sends_pictures_and_removes_the_commands(cluster):
    shop = Shop(cluster, cluster.standin)
    picture = store_picture(shop.admin, shop.id, "shop.png")
    shop.publish(buttons("main", "Hello", ("More", "more")), end("more", "Map", picture=picture),
                 commands=help_command(HELP))
    user = shop.customer("zh")
    shop.wait_commands(user, help="帮助")
    more = button(shop, user, "More")
    shop.admin = shop.admin.at(lose_leader(cluster).url)
    assert cluster.standin.press(shop.bot, user, more) == ""
    sent = shop.received(user, 2)[1]
    assert (sent["kind"], sent["text"]) == ("photo", "Map")
    cluster.start()
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    shop.admin.post(f"{shop.project}/menu/unpublish")
    shop.wait_commands(user)


@pytest.mark.quick
def test_polling_loses_and_doubles_nothing(cluster):
    bot = Intake(cluster, cluster.standin)
    bot.admin.post(f"{bot.path}/polling", {})
    bot.fail("getUpdates", 502, description="Bad Gateway")
    bot.write(90)
    for node in cluster.nodes:
        api = bot.admin.at(node.url)
        hurry_until(bot.desk, "every node knows the cause",
                    lambda api=api: api.get(f"{bot.path}/webhook")["pollingError"], within=1)
    leader = cluster.leader()
    bot.recover()
    hurry_until(bot.desk, "a batch is under way", lambda: len(bot.received()) > 3)
    leader.kill()
    bot.write(10)
    next_leader(cluster)
    bot.expect_all()
    assert bot.info()["url"] == ""


def test_a_new_webhook_secret_survives_an_outage_and_a_new_leader(cluster):
    bot = Intake(cluster, cluster.standin)
    bot.url = follower(cluster).url + bot.desk.path
    bot.register()
    bot.fail("setWebhook", 502, description="Bad Gateway")
    bot.admin.put(bot.path, {"webhookSecret": "second"})
    bot.admin.put(bot.path, {"webhookSecret": "third"})
    bot.wait_check("warning", "Bad Gateway")
    lose_leader(cluster)
    bot.write()
    bot.expect_all()
    secrets = (SECRET, "second", "third", "wrong")
    assert [status_with(bot, each) for each in secrets] == [200, 200, 200, 401]
    bot.recover()
    bot.wait_synced()
    assert [status_with(bot, each) for each in secrets] == [401, 401, 200, 401]
    bot.write()
    bot.expect_all()


def test_a_programs_calls_and_their_history_outlast_the_leader(cluster):
    program = Program(cluster, cluster.standin)
    user, leader = program.customer(), cluster.wait_leader()
    cluster.wait_level()
    node, other = (each.number for each in cluster.nodes if each is not leader)
    leader.kill()
    texts = [f"Step {number}" for number in range(5)]
    for text in texts:
        program.api(node).call("sendMessage", chat_id=user, text=text)
    next_leader(cluster)
    assert [each["text"] for each in program.bot_items(user, 5, other)] == texts

    cluster[other].kill()
    program.api(node).call("sendMessage", chat_id=user, text="No quorum")
    assert program.texts(user) == [*texts, "No quorum"]
    assert_error(hurried(
        program.desk, lambda: program.api(node).attempt("requestAgent", chat_id=user), 10), 502)
