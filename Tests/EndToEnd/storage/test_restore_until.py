"""`restore --until`: what it undoes, what it carries over, and what it says about gaps."""

import contextlib
import json
import os
import pathlib
import shutil
from datetime import UTC, datetime

import pytest
from ad_platform import AdPlatform
from archives import Archive, configure, last_entry, metric
from clicks import BROWSER
from connected_chats import client_group
from desk import new_user
from driver import outcomes
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.configuration import write_secret
from driver.waiting import wait_until
from held_levels import NEWEST
from hook_receiver import Receiver
from node_control import new_joiner, start_nodes
from setup_folders import contents, roundhouse


@pytest.fixture
def archive(new_cluster, tmp_path):
    limits = {"evictionSeconds": 1, "clickSweepSeconds": 1}
    return Archive(new_cluster, tmp_path / "backups", limits=limits)


def customer_path(archive, user):
    return f"{archive.project}/customers/{user}"


def is_known(archive, user):
    return archive.admin.attempt("GET", customer_path(archive, user)).status == 200


def wait_erased(archive):
    archive.until("the erasures end", lambda: all(
        each["finishedAt"] for each in archive.admin.get(f"{archive.project}/erasures")["items"]))


def erase(archive, user):
    archive.admin.send("DELETE", customer_path(archive, user))
    wait_erased(archive)


def unsubscribe(archive, user, flag=True):
    archive.admin.put(f"{customer_path(archive, user)}/subscription", {"isUnsubscribed": flag})


def is_unsubscribed(archive, user):
    return archive.admin.get(f"{customer_path(archive, user)}/subscription")["isUnsubscribed"]


def queue_reply(archive, user):
    """Telegram asks the node to wait for half a minute."""
    archive.standin.post(f"/standin/bots/{archive.desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 429, "retry_after": 30})
    archive.act(user, "reply", text="Once")
    archive.until("the refusal", lambda: archive.standin.calls(archive.desk.bot))


def assert_not_sent_again(archive, user, state):
    session = archive.desk.session_of(user)["id"]
    history = archive.admin.get(f"/api/v1/sessions/{session}/history")
    assert f'"{state}"' in json.dumps(history)
    archive.act(user, "reply", text="Next")
    archive.until("the next reply", lambda: "Next" in archive.received(user))
    assert archive.received(user) == ["Once", "Next"]


def test_a_retention_mistake_is_undone(archive):
    for _ in range(20):
        archive.served_customer()
    target = archive.moment()
    before = archive.desk.exported()
    archive.admin.put(archive.project, {"sessionRetentionSeconds": 7, "confirm": True})
    archive.until("the sessions are deleted", lambda: not archive.desk.exported())
    lost = [archive.desk.session_of(archive.served_customer())["id"] for _ in range(3)]
    archive.destroy()
    files = contents(archive.folder)
    output = archive.run(target)
    kept, undone = output.split("the restore stops here")
    assert "customers' messages: 3 " in kept and "createdProject" in kept
    assert "sessionRetentionSeconds" in undone and "-> 7 seconds" in undone
    assert "restored projects: 1 restored sessions: 20 " in kept
    assert not archive.node.data.exists()

    archive.restore(target, "--rehearsal")
    archive.cluster.advance(15)
    assert archive.node.status()["isRehearsal"] and archive.desk.exported() == before
    archive.destroy()
    assert contents(archive.folder) == files

    archive.restore(target)
    archive.cluster.advance(15)
    assert archive.desk.exported() == before and len(before) == 20
    assert int(archive.desk.session_of(archive.customer())["id"]) > max(map(int, lost))


@pytest.mark.parametrize("flags", [(), ("--undo-erasures",), ("--undo-unsubscribes",)])
def test_later_erasures_unsubscribes_and_sends_are_carried_over(archive, flags):
    erased, stopped, returned, answered = (archive.customer(text) for text in ["Secret", *"abc"])
    archive.act(erased, "complete")
    archive.until("the eviction", lambda: metric(archive.node, "sessions_evicted"))
    queue_reply(archive, answered)
    target = archive.moment()
    archive.until("the reply", lambda: archive.received(answered))
    unsubscribe(archive, erased)
    erase(archive, erased)
    erase(archive, archive.customer())
    archive.desk.write(stopped, "/stop")
    for flag in (True, False):
        unsubscribe(archive, returned, flag)
    output = archive.restore(target, *flags)
    assert "erasures: 2 " in output and "unsubscribes: 2 " in output and "uncertain: 1 " in output
    wait_erased(archive)
    is_back = "--undo-erasures" in flags
    assert is_known(archive, erased) == is_back
    assert not is_back or is_unsubscribed(archive, erased)
    assert is_unsubscribed(archive, stopped) != ("--undo-unsubscribes" in flags)
    assert not is_unsubscribed(archive, returned)
    assert_not_sent_again(archive, answered, "sent")
    copy = archive.folder.parent / "copy"
    roundhouse("backup", "--config", archive.node.path, "--to", copy)
    assert (b"\x06Secret" in copy.read_bytes()) == is_back


def keyed(archive, path, text):
    return archive.desk.browser("Ana").attempt(
        "POST", path, {"text": text}, {"Idempotency-Key": text})


def test_repeated_requests_send_only_what_was_not_sent(archive):
    user = archive.customer()
    session = f"/api/v1/sessions/{archive.desk.session_of(user)['id']}"
    notices, reply = f"{customer_path(archive, user)}/notices", f"{session}/reply"
    target = archive.moment()
    archive.standin.post(f"/standin/bots/{archive.desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 400})
    assert keyed(archive, notices, "Failed").status == 201
    first = keyed(archive, notices, "Paid").json()
    assert keyed(archive, reply, "Answer").status == 201
    assert keyed(archive, f"{session}/remarks", "Undone").status < 300
    archive.until("the messages", lambda: archive.received(user) == ["Paid", "Answer"])
    archive.flush()
    archive.restore(target)
    assert keyed(archive, notices, "Paid").json() == first
    cancellation = archive.desk.browser("Ana").attempt(
        "POST", "/api/v1/me/requests/cancel", {"key": "Answer"})
    for answer in (keyed(archive, reply, "Answer"), cancellation):
        assert (answer.status, answer.json()["code"]) == (409, "sent_before_restore")
    keyed(archive, f"{session}/remarks", "Undone")
    assert json.dumps(archive.admin.get(f"{session}/history")).count('"Undone"') == 1
    keyed(archive, notices, "Failed")
    archive.until("the last notice", lambda: "Failed" in archive.received(user))
    assert archive.received(user) == ["Paid", "Answer", "Failed"]


def test_an_upgrade_to_a_supergroup_is_carried_over_and_the_restore_is_audited(archive):
    group = client_group(archive.desk, supergroup=False)
    target = archive.moment()
    group.upgrade()
    archive.flush()
    archive.restore(target, "--undo-erasures")
    assert (group.listed()["telegramId"], group.listed()["status"]) == (
        str(group.chat_id), "approved")
    [record, *_] = archive.admin.get("/api/v1/audit")["items"]
    changes = {change["field"]: change["after"] for change in record["changes"]}
    assert (record["act"], changes["commandOptions"]) == ("restoredCluster", "--undo-erasures")


def test_an_adopted_key_serves_restores_and_retries(archive):
    def create():
        account = {"login": "bo", "name": "Bo", "password": "hunter2hunter2"}
        return archive.admin.attempt("POST", "/api/v1/agents", account, {"Idempotency-Key": "k"})

    first = create().json()["id"]
    before = archive.moment()
    archive.node.stop()
    write_secret(pathlib.Path(archive.node.configuration["clusterKeyFile"]), "5a" * 32)
    roundhouse("key", "adopt", "--force", "--config", archive.node.path)
    start_nodes(archive.cluster)
    assert create().json().get("id") == first
    other = archive.admin.attempt("PUT", archive.project, {"name": "x"}, {"Idempotency-Key": "k"})
    assert other.status == 422
    archive.flush()
    assert len(archive.backups()) == 1
    assert "--adopt-key" in archive.run(before, code=os.EX_CONFIG)
    archive.restore("latest")
    assert create().json().get("id") == first


def test_entries_that_a_crash_left_unarchived_keep_their_key(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "archive", backup={"archiveIntervalSeconds": 20})
    key_file = pathlib.Path(archive.node.configuration["clusterKeyFile"])
    old_key = key_file.read_text().strip()
    archive.flush()
    archive.customer()
    before = archive.admin.get("/api/v1/cluster")["logTime"]
    archive.cluster.advance(0.1)
    archive.node.kill()
    write_secret(key_file, "5a" * 32)
    roundhouse("key", "adopt", "--force", "--config", archive.node.path)
    start_nodes(archive.cluster)
    archive.flush()
    assert "--adopt-key" in archive.run(before, code=os.EX_CONFIG)
    write_secret(key_file, old_key)
    archive.restore(before)


def test_a_later_backup_tells_what_happened_in_a_gap(archive):
    erased, stopped, answered = (archive.customer() for _ in range(3))
    queue_reply(archive, answered)
    target = archive.moment()
    kept = set(archive.segments())
    archive.until("the reply", lambda: archive.received(answered))
    notices = f"{customer_path(archive, stopped)}/notices"
    assert keyed(archive, notices, "Paid").status == 201
    erase(archive, erased)
    erase(archive, archive.customer())
    unsubscribe(archive, stopped)
    archive.flush()
    for segment in set(archive.segments()) - kept:
        segment.unlink()
    archive.until("a new backup", lambda: len(archive.backups()) == 2)
    assert metric(archive.node, "archive_gaps_total") >= 1
    archive.destroy()
    assert "--accept-gaps" in archive.run(target, "--force-new-cluster", code=os.EX_IOERR)
    output = archive.restore(target, "--accept-gaps")
    assert f"taken from {archive.backups()[1]}" in output and output.count("NOT issued again") == 1
    wait_erased(archive)
    assert not is_known(archive, erased) and is_unsubscribed(archive, stopped)
    assert_not_sent_again(archive, answered, "uncertain")
    assert keyed(archive, notices, "Paid").json()["code"] == "sent_before_restore"


def test_damaged_and_missing_segments_are_named(archive):
    erased, stopped, removed = (archive.customer() for _ in range(3))
    archive.flush()
    lost = archive.customer("In the gap")
    archive.flush()
    archive.desk.write(stopped, "/stop")
    unsubscribe(archive, removed)
    erase(archive, erased)
    archive.destroy()
    segments = archive.segments()
    [middle] = [each for each in segments if b"In the gap" in each.read_bytes()]
    segments[-1].rename(archive.folder / "away")
    assert f"{segments[-1]}: is missing" in archive.run("latest")
    (archive.folder / "away").rename(segments[-1])
    intact, reach = middle.read_bytes(), last_entry(segments[segments.index(middle) - 1])
    for damaged in (intact.replace(b"gap", b"gip"), intact[:-1], b"", segments[0].read_bytes()):
        middle.write_bytes(damaged)
        output = archive.run("latest")
        assert f"{middle}: is damaged" in output and f"further than entry {reach}." in output
    middle.unlink()
    output = archive.restore("latest", "--accept-gaps")
    first, last = reach + 1, last_entry(middle)
    assert (f"entry {last}," if first == last else f"entries {first} to {last},") in output
    assert "UNKNOWN" in output
    assert is_unsubscribed(archive, stopped) and is_unsubscribed(archive, removed)
    wait_erased(archive)
    assert not is_known(archive, erased) and not is_known(archive, lost)


@pytest.mark.parametrize("is_deleted", [True, False])
def test_queues_lose_what_was_delivered_but_not_what_was_deleted(new_cluster, tmp_path, is_deleted):
    with contextlib.closing(Receiver()) as hook, contextlib.closing(AdPlatform()) as platform:
        archive = Archive(new_cluster, tmp_path, **platform.settings)
        admin, desk, project = archive.admin, archive.desk, archive.project
        admin.put(project, {"botProgram": {"enabled": True}, "clickIdParameter": "subid"})
        outcomes.enable(admin, desk.id)
        admin.post(f"{project}/hooks", {"url": hook.url, "events": ["outcome.recorded"]})
        admin.post(f"{project}/conversion-destinations", {
            "name": "Tracker", "type": "postback", "url": platform.url + "/sold?id={click_id}",
            "events": [{"on": "outcome", "outcome": "sale", "name": "sale"}]})
        click = request(archive.node.url, "GET", f"/{desk.links[desk.add_link()]}?subid=a", BROWSER)
        user = archive.customer("/start " + click.headers["Location"].split("start=")[1])
        archive.cluster.settle()
        if is_deleted:
            hook.answers = [500] * 100
            platform.answer = lambda target: (500, {})
        outcomes.record(admin, desk.id, user)
        target = f"entry:{admin.seen.index}"
        wait_until("the attempts", lambda: hook.calls and platform.calls)
        unsubscribe(archive, user)
        if is_deleted:
            admin.post(f"{project}/archive")
            admin.send("DELETE", f"{project}?confirm=true")
        else:
            program = BotApi(archive.node.url + PROGRAM_PATH, desk.token)
            assert program.poll() and not program.poll()
        archive.flush()
        archive.destroy()
        hook.answers, hook.calls, platform.calls = [], [], []
        platform.answer = lambda target: (200, {})
        archive.restore(target)
        assert is_unsubscribed(archive, user)
        assert bool(BotApi(archive.node.url + PROGRAM_PATH, desk.token).poll()) == is_deleted
        archive.until("the queues are empty", lambda: not any(
            metric(archive.node, f"{name}_waiting") for name in ("hook_deliveries", "conversions")))
        assert len(hook.calls) == len(platform.calls) == is_deleted


def test_a_message_that_a_lost_handover_kept_from_the_program_reaches_a_person(archive):
    archive.admin.put(archive.project, {"botProgram": {"enabled": True}})
    program = BotApi(archive.node.url + PROGRAM_PATH, archive.desk.token)
    missed, served = archive.customer(), archive.customer()
    target = archive.moment()
    program.call("requestAgent", chat_id=missed)
    assert len(program.poll()) == 1 and not program.poll()
    archive.flush()
    archive.restore(target)

    def state(user):
        return archive.admin.get(f"{archive.project}/customers/{user}/summary")["session"]["state"]

    assert not program.poll()
    archive.until("the handover", lambda: state(missed) == "assigned", within=30)
    assert state(served) == "bot"


@pytest.mark.parametrize("is_known", [True, False])
def test_the_messages_of_a_lost_handover_stay_hidden(archive, is_known):
    archive.admin.put(archive.project, {"botProgram": {"enabled": True}})
    program, user = BotApi(archive.node.url + PROGRAM_PATH, archive.desk.token), new_user()
    archive.standin.customer_opens(archive.desk.bot, user)

    def write(number, text, **more):
        message = {
            "message_id": number, "date": int(datetime.now(UTC).timestamp()), "text": text,
            "chat": {"id": user, "type": "private"},
            "from": {"id": user, "is_bot": False, "first_name": "Kim"}, **more}
        update = json.dumps({"update_id": number, "message": message}).encode()
        assert archive.desk.post_update(update).status == 200
        return message

    if is_known:
        write(1, "Hello")
    target = archive.moment()
    earlier = [write(2, "public")]
    assert program.poll() and not program.poll()
    program.call("requestAgent", chat_id=user)
    earlier.append(write(3, "secret"))
    archive.flush()
    archive.restore(target)
    archive.act(user, "complete")
    for number, quoted in enumerate(earlier, 4):
        write(number, "This", reply_to_message=quoted)
    copies = [update["message"]["reply_to_message"] for update in program.poll()]
    assert [copy.get("text") for copy in copies] == ["public", None]
    edit = earlier[1] | {"text": "corrected", "edit_date": earlier[1]["date"]}
    update = json.dumps({"update_id": 6, "edited_message": edit}).encode()
    assert archive.desk.post_update(update).status == 200
    assert not program.poll()


def test_a_session_that_is_completed_again_asks_for_no_second_rating(archive):
    archive.admin.put(archive.project, {"ratings": {"enabled": True}})
    asked, other = archive.customer(), archive.customer()
    for user in (asked, other):
        archive.act(user, "reply", text="Done")
    archive.until("the replies", lambda: archive.received(asked) and archive.received(other))
    target = archive.moment()
    archive.act(asked, "complete")
    archive.until("the question", lambda: len(archive.received(asked)) == 2)
    archive.restore(target)
    for user in (asked, other):
        archive.act(user, "complete")
        archive.cluster.advance(2)
    archive.until("the other question", lambda: len(archive.received(other)) == 2)
    assert len(archive.received(asked)) == 2


def test_a_held_broadcast_skips_those_whom_it_reached(archive):
    users = [archive.customer() for _ in range(3)]
    made = archive.admin.post(
        f"{archive.project}/broadcasts", {"name": "Sale", "audience": "all", "text": "Sale"})
    path = f"{archive.project}/broadcasts/{made['id']}"

    def send():
        archive.cluster.settle()
        archive.admin.post(f"{path}/start")
        archive.until("the end", lambda: archive.admin.get(path)["state"] == "done")

    target = archive.moment()
    send()
    archive.restore(target)
    assert archive.admin.get(path)["problem"] == "backupRestored"
    users.append(archive.customer())
    send()
    assert [archive.received(user) for user in users] == [["Sale"]] * 4


def test_the_histories_before_and_after_a_restore_share_a_directory(archive):
    first, erased = archive.customer(), archive.customer()
    early = archive.moment()
    abandoned = archive.served_customer()
    late = archive.moment()
    archive.restore(early)
    archive.until("the new history's backup", lambda: len(archive.backups()) == 2)
    new = archive.served_customer()
    erase(archive, erased)
    unsubscribe(archive, first)
    archive.restore("latest", "--rehearsal")
    assert is_known(archive, new) and not is_known(archive, abandoned)
    assert "that is undone too" in archive.restore(late)
    wait_erased(archive)
    assert [is_known(archive, user) for user in (abandoned, new, erased)] == [True, False, False]
    assert is_unsubscribed(archive, first)


def restore_and_back_up(archive, target):
    known = set(archive.backups())
    output = archive.restore(target)
    archive.until("the new history's backup", lambda: set(archive.backups()) - known)
    return output


def test_repeated_restores_keep_every_history(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, backup={"keep": 1})
    erased, returned = archive.customer(), archive.customer()
    target = archive.moment()
    erase(archive, erased)
    unsubscribe(archive, returned)
    restore_and_back_up(archive, target)
    unsubscribe(archive, returned, False)
    archive.customer()
    between = archive.moment()
    for _ in range(2):
        output = restore_and_back_up(archive, target)
        assert "messages: 1 " in output and "erasures: 1 " in output and "NOT" not in output
        wait_erased(archive)
        assert not is_known(archive, erased) and not is_unsubscribed(archive, returned)
        archive.moment()
    output = archive.run(between)
    assert "restored sessions: 3 " in output and "NOT issued" not in output
    archive.backups()[1].unlink()
    output = archive.run(between)
    assert "EARLIER history" in output and "no usable backup" in output and "missing" not in output
    archive.node.shim.set_clock(3 * 86_400)
    archive.until("the old histories expire", lambda: len(archive.backups()) == 1)


def test_a_reply_is_sent_once_through_several_restores(archive):
    user = archive.customer()
    queue_reply(archive, user)
    target = archive.moment()
    restore_and_back_up(archive, target)
    assert not archive.received(user)
    assert "uncertain: 0 " in restore_and_back_up(archive, target)
    archive.until("the reply", lambda: archive.received(user))
    archive.moment()
    archive.restore(target)
    assert_not_sent_again(archive, user, "sent")


def test_a_backup_without_segments_knows_nothing_later(archive):
    archive.destroy()
    shutil.rmtree(archive.segments()[0].parents[1])
    output = archive.run("latest", "--force-new-cluster", code=os.EX_IOERR)
    assert "Nothing is known about later" in output and "messages: 0" not in output
    assert "is EMPTY" in output and "--accept-gaps" in output


@pytest.mark.parametrize("has_backup", [True, False])
def test_a_cluster_that_started_empty_is_set_aside(archive, has_backup):
    user = archive.customer()
    restore_and_back_up(archive, "latest")
    archive.moment()
    archive.destroy()
    # The node would refuse to start beside its own backups.
    folder = archive.folder / "empty"
    folder.mkdir()
    configure(archive.node, directory=str(folder))
    recent = folder / archive.backups()[-1].name
    if not has_backup:
        recent.touch()
    start_nodes(archive.cluster)
    archive.until("its first files", lambda: list(folder.rglob("*.segment")) and metric(
        archive.node, "backup_last_success_timestamp_seconds"))
    if not has_backup:
        archive.node.stop()
        recent.unlink()
        assert not list(folder.glob("backup-*"))
    assert "never had a project" in archive.restore("latest")
    assert is_known(archive, user)


def test_a_node_that_joins_a_restored_cluster_archives_the_same_history(archive):
    archive.restore("latest")
    archive.until("the new history's backup", lambda: len(archive.backups()) == 2)
    target, settings = archive.moment(), archive.node.configuration
    two = new_joiner(archive.cluster, 2, settings["peer"]["listen"])
    configure(two, **settings["backup"])
    two.start()
    roundhouse("members", "add", "2", two.configuration["peer"]["listen"], "--wait",
               "--config", archive.node.path)
    archive.until("its backup", lambda: archive.backups(2))
    user = archive.customer()
    archive.flush()
    assert metric(two, "archive_gaps_total") == 0
    assert "IDs above 2" in archive.restore(target, "--rehearsal")
    for segment in archive.segments():
        segment.unlink()
    archive.restore("latest")
    assert is_known(archive, user)


def test_another_cluster_of_the_same_name_is_not_mixed_in(archive, new_cluster, tmp_path):
    user = archive.customer()
    target = archive.moment()
    archive.destroy()
    [own] = archive.backups()
    wait_until("the target is past", lambda: datetime.now(UTC) > datetime.fromisoformat(target))
    other = Archive(new_cluster, tmp_path / "other")
    other.cluster.advance(archive.cluster.skipped + 2)
    for _ in range(5):
        other.customer()
    other.destroy()
    shutil.move(other.folder, archive.folder)
    assert "not of the same history" in archive.run("latest", code=os.EX_IOERR)
    assert "begin after the target" in archive.run(target)
    assert "leaves out newer files" in archive.restore("latest", own, "--accept-gaps")
    assert is_known(archive, user)


def test_the_key_and_level_are_those_of_the_target(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, newestLevel=NEWEST - 1)
    node, user = archive.node, archive.customer()
    early = archive.moment()
    file = pathlib.Path(node.configuration["clusterKeyFile"])
    old, new = file.read_text().strip(), "5a" * 32
    node.stop()
    write_secret(file, f"{old}\n{new}")
    node.path.write_text(json.dumps(node.configuration | {"newestLevel": None}))
    start_nodes(archive.cluster)
    for command in (("level", "raise"), ("key", "rotate")):
        roundhouse(*command, "--config", node.path)
    unsubscribe(archive, user)
    archive.destroy()
    write_secret(file, old)
    archive.run("latest", code=os.EX_CONFIG)
    archive.restore(early, "--rehearsal")
    assert is_unsubscribed(archive, user)
    archive.destroy()
    write_secret(file, new)
    archive.run(early, code=os.EX_CONFIG)
    archive.restore("latest")
    archive.act(user, "reply", text="With the new key")
    archive.until("the reply", lambda: archive.received(user))


def test_a_target_after_log_time_was_set_back(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, backup={"intervalMinutes": 525_600})
    users = []
    for seconds in (7200, 0):
        archive.node.stop()
        archive.node.shim.set_clock(seconds)
        start_nodes(archive.cluster)
        roundhouse("clock", "sync", "--config", archive.node.path)
        users.append(archive.customer())
    target = archive.moment()
    users.append(archive.served_customer())
    archive.restore(target)
    assert [is_known(archive, user) for user in users] == [True, True, False]


def test_bad_arguments_change_nothing(archive):
    assert "empty data directory" in archive.run("latest", "--rehearsal", code=os.EX_IOERR)
    assert "Nothing was changed" in archive.run("latest")
    archive.destroy()
    for time in ("2026-11-21T10:00:00", "2026-11-21", "yesterday", "entry:x", "7"):
        assert "with its zone" in archive.run(time, code=os.EX_USAGE)
    assert "the oldest is of" in archive.run("2020-01-01T08:00+08:00", code=os.EX_IOERR)
    assert "target was NOT reached" in archive.run("2100-01-01T00:00Z")
    assert "cannot read" in archive.run("latest", archive.folder / "none", code=os.EX_NOINPUT)
    assert "--until" in roundhouse(
        "restore", archive.folder, "--config", archive.node.path, code=os.EX_IOERR).stderr
    [backup] = archive.backups()
    backup.write_bytes(backup.read_bytes() + b"x")
    assert "checksum mismatch" in archive.run("latest", "--force-new-cluster", code=os.EX_IOERR)
    assert not archive.node.data.exists()


def test_a_dry_run_shows_no_id_for_a_change_of_the_cluster(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "backups", nodes=2)
    archive.flush()
    port = archive.cluster[2].configuration["peer"]["listen"].split(":")[1]
    roundhouse("members", "update", 2, f"localhost:{port}", "--config", archive.node.path)
    archive.until("the change is archived",
                  lambda: "changedClusterMembers" in archive.run("latest"))
    assert "changedClusterMembers by the cluster: node 2" in archive.run("latest")
