"""After `restore` or `recover`, nothing that the outside world has seen means something else."""

import contextlib
import pathlib
import shutil
from datetime import datetime

import pytest
from ad_platform import AdPlatform
from connected_chats import client_group, new_person
from desk import Desk, new_user
from driver import outcomes
from driver.api import Api, request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.configuration import write_secret
from driver.seeding import SECRET
from driver.waiting import free_ports, wait_until
from held_levels import OLDEST_SERVED
from hook_receiver import Receiver
from make_fixture import cluster_over
from node_control import start_nodes
from setup_folders import roundhouse

FIXTURES = pathlib.Path(__file__).resolve().parents[2] / "Fixtures"


def back_up(cluster, file, way="restore"):
    """Makes a backup, or for `recover` a copy of the directory, as a lagging survivor would be."""
    if way == "restore":
        cluster.settle()
        roundhouse("backup", "--config", cluster[1].path, "--to", file)
    else:
        cluster.stop()
        shutil.copytree(cluster[1].data, file)
        cluster.start()
    return file


def go_back(cluster, file, way="restore", *flags):
    node = cluster[1]
    cluster.kill()
    shutil.rmtree(node.data)
    if way == "recover":
        shutil.copytree(file, node.data)
    words = ["restore", file] if way == "restore" else ["recover"]
    roundhouse(*words, "--config", node.path, "--force-new-cluster", *flags)
    start_nodes(cluster, node)


def test_an_upgraded_groups_message_waits_for_the_bots_token(new_cluster, standin, tmp_path):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"])
    group, ada = client_group(desk, supergroup=False), new_person(desk)
    backup = back_up(cluster, tmp_path / "backup")
    group.upgrade()
    write_secret(pathlib.Path(cluster[1].configuration["clusterKeyFile"]), "5a" * 32)
    go_back(cluster, backup, "restore", "--adopt-key")
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"webhookSecret": SECRET})
    with pytest.raises(AssertionError, match="503"):
        group.write(ada, "Refused")
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"token": desk.token})
    group.write(ada, "After")
    assert group.session()


@pytest.mark.parametrize("way", ["restore", "recover"])
def test_a_group_that_became_a_supergroup_stays_approved(new_cluster, standin, tmp_path, way):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"])
    unchanged, group, second = (client_group(desk, supergroup=False) for _ in range(3))
    ada = new_person(desk)
    group.write(ada, "Before")
    backup = back_up(cluster, tmp_path / "backup", way)
    for each in (group, second):
        each.upgrade()
    go_back(cluster, backup, way)

    # Until Telegram responds, it must deliver the update again.
    standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "getChatMemberCount", "count": 1, "effect": "fail", "code": 502})
    with pytest.raises(AssertionError, match="503"):
        group.write(ada, "Refused")
    group.write(ada, "After")
    assert group.listed()["telegramId"] == str(group.chat_id)
    history = desk.admin.get(f"/api/v1/sessions/{group.session()['id']}/history")["items"]
    assert [item["text"] for item in history if item.get("text")] == ["Before", "After"]
    assert client_group(desk, approve=False).listed()["status"] == "requested"
    second.write(ada, "Hello")
    assert second.session() and unchanged.listed()["telegramId"] == str(unchanged.chat_id)


@pytest.mark.parametrize(("way", "act"), [
    ("restore", "restoredCluster"), ("recover", "recoveredCluster")])
def test_one_audit_record_has_the_time_and_the_lost_members(new_cluster, tmp_path, way, act):
    cluster = new_cluster(nodes=3)
    admin = Desk(cluster, None, ["Ana"]).admin
    [last, *_] = admin.get("/api/v1/audit")["items"]
    go_back(cluster, back_up(cluster, tmp_path / "backup", way), way)
    admin = admin.at(cluster[1].url)
    admin.post("/api/v1/agents", {"login": "bo", "name": "Bo", "password": "hunter2hunter2"})
    _, record, earlier, *_ = admin.get("/api/v1/audit")["items"]
    assert (record["act"], record["actor"], earlier) == (act, None, last)
    changes = {change["field"]: change for change in record["changes"]}
    times = [last["at"], changes["restoredTo"]["after"], record["at"]]
    assert times == sorted(times, key=datetime.fromisoformat) and times[1] != times[2]
    for lost in (changes["node 2"], changes["node 3"]):
        assert lost["before"].startswith("voter") and lost["after"] is None


@pytest.mark.parametrize("way", ["restore", "recover"])
def test_sessions_events_and_updates_get_unused_ids(new_cluster, standin, tmp_path, way):
    settings = {"hooks": {"allowPrivate": True}}
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=settings)
    desk = Desk(cluster, standin, ["Ana"], {"botProgram": {"enabled": True}})
    program = BotApi(cluster[1].url + PROGRAM_PATH, desk.token)
    events, sessions, updates = [], [], []
    telegram_ids = iter(range(500_000, 600_000, 3))

    def serve_customers():
        """Updates that arrive out of order put the program's IDs ahead of Telegram's."""
        numbers, users = [next(telegram_ids) for _ in range(6)], [new_user() for _ in range(6)]
        for number, user in zip(numbers[::-1], users, strict=True):
            desk.write(user, f"order {user}", update_id=number)
        got = program.poll()
        assert [each["message"]["from"]["id"] for each in got] == users
        updates.extend(each["update_id"] for each in got)

        def opened():
            found = [call.document for call in receiver.taken()
                     if int(call.document["data"]["session"]["customer"]) in users]
            return len(found) == len(users) and found

        for event in wait_until("the receiver has every event", opened):
            events.append(event["id"])
            sessions.append(event["data"]["session"]["id"])

    with contextlib.closing(Receiver()) as receiver:
        desk.admin.post(f"/api/v1/projects/{desk.id}/hooks",
                        {"url": receiver.url, "events": ["session.opened"]})
        first = back_up(cluster, tmp_path / "first", way)
        serve_customers()
        for _ in range(2):
            go_back(cluster, first, way)
            serve_customers()
        second = back_up(cluster, tmp_path / "second", way)
        serve_customers()
        go_back(cluster, second, way)
        serve_customers()
    assert len(set(events)) == len(set(sessions)) == len(set(updates)) == 30
    assert updates == sorted(updates) and updates[-1] < 2**31


def test_a_transaction_keeps_its_event_id(new_cluster, standin, tmp_path):
    with contextlib.closing(AdPlatform()) as platform:
        cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
        desk = Desk(cluster, standin, ["Ana"], {"clickIdParameter": "subid"}, links=["ad"])
        outcomes.enable(desk.admin, desk.id)
        desk.admin.post(f"/api/v1/projects/{desk.id}/conversion-destinations", {
            "name": "Tracker", "type": "postback",
            "url": platform.url + "/sold?subid={click_id}&id={event_id}&order={transaction_id}",
            "events": [{"on": "outcome", "outcome": "sale", "name": "sale"}]})
        click = request(cluster[1].url, "GET", f"/{desk.links['ad']}?subid=a",
                        {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0"})
        user = new_user()
        desk.write(user, "/start " + click.headers["Location"].split("start=")[1])
        wait_until("the click is stored", lambda: cluster[1].status()["spooledClicks"] == 0)
        backup = back_up(cluster, tmp_path / "backup")
        outcomes.record(desk.admin, desk.id, user, transactionId="A")
        platform.wait("/sold", 1)
        go_back(cluster, backup)
        for order in "BA":
            outcomes.record(desk.admin, desk.id, user, transactionId=order)
        lost, other, again = (call.query for call in platform.wait("/sold", 3))
    assert again == lost and other["id"] != lost["id"]


@pytest.mark.parametrize("level", [1, 4, 5])
def test_a_released_backup_reaches_a_new_member(new_cluster, tmp_path, level):
    cluster = cluster_over(FIXTURES / f"level-{level}", new_cluster)
    cluster.start()
    go_back(cluster, back_up(cluster, tmp_path / "backup"))
    one, two = cluster[1], cluster.join(2, free_ports(3))
    roundhouse("members", "add", "2", two.configuration["peer"]["listen"], "--wait",
               "--config", one.path)
    two.wait_ready()
    cluster.wait_level()
    assert two.status()["level"] == OLDEST_SERVED and two.status()["applied"] > 2**34
    admin = Api(two.url)
    admin.sign_in("admin", "password of admin")
    if level >= 4:
        unfinished = [
            each for project in admin.get("/api/v1/projects")["items"]
            for each in admin.get(f"/api/v1/projects/{project['id']}/broadcasts")["items"]
            if each["state"] not in ("done", "cancelled")]
        assert {each["problem"] for each in unfinished} == {"backupRestored"}
