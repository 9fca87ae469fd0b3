"""Every restore keeps what stopped data from leaving, or protected a customer or the team."""

import contextlib
import os
import re
import shlex
import shutil

import pytest
from archives import Archive
from connected_chats import client_group
from driver.api import Api
from hook_receiver import Receiver
from node_control import start_nodes
from setup_folders import contents, roundhouse

PASSWORD = "hunter2hunter2"


@pytest.fixture
def archive(new_cluster, tmp_path):
    return Archive(new_cluster, tmp_path / "backups", hooks={"allowPrivate": True})


def customer(archive, user):
    return f"{archive.project}/customers/{user}"


def is_known(archive, user):
    return archive.admin.attempt("GET", customer(archive, user)).status == 200


def erase(archive, user):
    archive.admin.send("DELETE", customer(archive, user))
    wait_erased(archive)


def wait_erased(archive):
    archive.until("the erasures end", lambda: all(
        each["finishedAt"] for each in archive.admin.get(f"{archive.project}/erasures")["items"]))


def lose_segments(archive, kept):
    archive.flush()
    for segment in set(archive.segments()) - kept:
        segment.unlink()
    archive.until("a new backup", lambda: len(archive.backups()) == 2)


FLAGS = {"plain": [], "undo": ["--undo-revocations"], "gap": ["--accept-gaps"]}


@pytest.mark.parametrize("case", FLAGS)
def test_stopped_webhooks_get_no_messages(archive, case):
    admin, names = archive.admin, ("deleted", "disabled", "moved", "muted", "kept")
    with contextlib.closing(Receiver()) as receiver:
        hooks = {name: "/api/v1/hooks/" + admin.post(f"{archive.project}/hooks", {
            "url": f"{receiver.url}&name={name}", "events": ["message.received"],
            "includeContent": True})["id"] for name in names}
        target, kept = archive.moment(), set(archive.segments())
        admin.send("DELETE", hooks["deleted"])
        admin.put(hooks["disabled"], {"enabled": False})
        admin.put(hooks["moved"], {"url": f"{receiver.url}&name=elsewhere"})
        admin.put(hooks["muted"], {"includeContent": False})
        if case == "gap":
            lose_segments(archive, kept)
        archive.destroy()
        listed, is_undone = archive.run(target, *FLAGS[case]), case == "undo"
        for change in ("deleted, so it returns disabled", "disabled", "denied content"):
            assert f"was {change}: {'UNDONE' if is_undone else 'carried over'}" in listed
        archive.restore(target, *FLAGS[case])
        enabled = set(names) if is_undone else {"muted", "kept"}
        assert {name for name in names if admin.get(hooks[name])["enabled"]} == enabled
        archive.customer("Private")
        archive.until("the events", lambda: len(receiver.taken()) == len(enabled))
        told = {call.path.split("name=")[1]: b"Private" in call.body for call in receiver.calls}
        assert told == {name: is_undone or name == "kept" for name in enabled}


@pytest.mark.parametrize("case", FLAGS)
def test_protections_stay_and_a_shorter_retention_does_not(archive, case):
    admin, project = archive.admin, archive.project
    abusive, forgiven, erased = (archive.customer() for _ in range(3))
    group = client_group(archive.desk)
    link = "/api/v1/links/" + admin.post(
        "/api/v1/links", {"code": "spring", "name": "Spring", "project": archive.desk.id})["id"]
    admin.post(f"{customer(archive, forgiven)}/block", {"blocked": True})
    target, kept = archive.moment(), set(archive.segments())
    for user in (abusive, forgiven, erased):
        admin.post(f"{customer(archive, user)}/block", {"blocked": user != forgiven})
    erase(archive, erased)
    admin.post(f"{group.path}/decline")
    admin.put(link, {"enabled": False})
    admin.put(f"{project}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "in", "action": "block"}]})
    admin.put(project, {"messagesPerMinute": 9, "sessionRetentionSeconds": 9999, "confirm": True})
    if case == "gap":
        lose_segments(archive, kept)
    listed, is_kept = archive.restore(target, *FLAGS[case]), case != "undo"
    wait_erased(archive)
    assert f"customer {abusive} of project" in listed and str(erased) not in listed
    assert [is_kept] * 6 == [
        admin.get(customer(archive, abusive))["isBarred"],
        not admin.get(customer(archive, forgiven))["isBarred"],
        group.listed()["status"] == "declined", not admin.get(link)["enabled"],
        len(admin.get(f"{project}/moderation")["rules"]) == 1,
        admin.get(project)["messagesPerMinute"] == 9]
    assert not admin.get(project).get("sessionRetentionSeconds") and not is_known(archive, erased)


def test_a_withdrawn_reply_is_not_sent_and_an_archived_project_is_named(archive):
    user = archive.customer()
    archive.standin.post(f"/standin/bots/{archive.desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 429, "retry_after": 30})
    archive.act(user, "reply", text="Wrong chat")
    session = archive.desk.session_of(user)["id"]
    archive.until("the refusal", lambda: archive.standin.calls(archive.desk.bot))
    archive.cluster.settle()
    target = archive.moment()
    [reply] = [each for each in archive.admin.history(session) if each.get("text") == "Wrong chat"]
    archive.desk.browser("Ana").send(
        "DELETE", f"/api/v1/sessions/{session}/messages/{reply['ordinal']}")
    archive.admin.post(f"{archive.project}/archive", {"confirm": True})
    said = archive.restore(target)
    assert "a queued message was withdrawn or edited: carried over" in said
    assert "was archived or deleted: UNDONE" in said.split("Verdict: ")[1]
    archive.act(user, "reply", text="Next")
    archive.until("the next reply", lambda: archive.received(user))
    assert archive.received(user) == ["Next"]


@pytest.mark.parametrize("place", ["beside the archive", "elsewhere"])
def test_the_restore_of_a_backup_reads_the_archive(archive, tmp_path, place):
    admin = archive.admin
    erased, stopped = archive.customer(), archive.customer()
    agent = admin.post("/api/v1/agents", {"login": "bo", "name": "Bo", "password": PASSWORD})
    backup = tmp_path / "manual.db"
    roundhouse("backup", "--config", archive.node.path, "--to", backup)
    erase(archive, erased)
    archive.desk.write(stopped, "/stop")
    admin.post(f"/api/v1/agents/{agent['id']}/archive")
    waiting, served = archive.customer("Help"), archive.served_customer()
    archive.destroy()
    if place == "beside the archive":
        # The node's own directory is then empty, as on another machine.
        copy = archive.folder.rename(tmp_path / "copy")
        backup = backup.rename(copy / backup.name)
    words = ("restore", backup, "--config", archive.node.path)
    listed = roundhouse(*words, code=75, **archive.node.environment).stdout
    assert '"bo" was deactivated: carried over' in listed and "--until latest instead" in listed
    undone = roundhouse(*words, "--undo-revocations", code=75, **archive.node.environment).stdout
    assert '"bo" was deactivated: UNDONE' in undone
    roundhouse(*words, "--force-new-cluster", **archive.node.environment)
    start_nodes(archive.cluster)
    wait_erased(archive)
    assert [is_known(archive, user) for user in (erased, served, waiting)] == [False, False, True]
    assert admin.get(f"{customer(archive, stopped)}/subscription")["isUnsubscribed"]
    sign_in = {"login": "bo", "password": PASSWORD}
    assert Api(archive.node.url).attempt("POST", "/api/v1/sign-in", sign_in).status == 401


def test_a_backup_without_an_archive_is_restored_with_a_warning(archive, tmp_path):
    user, backup = archive.customer(), tmp_path / "manual.db"
    roundhouse("backup", "--config", archive.node.path, "--to", backup)
    archive.destroy()
    shutil.rmtree(archive.folder)
    said = roundhouse("restore", backup, "--config", archive.node.path, "--force-new-cluster",
                      **archive.node.environment).stdout
    start_nodes(archive.cluster)
    assert "no log archive continues this backup" in said and is_known(archive, user)


@pytest.mark.parametrize("was_restored", [False, True])
def test_a_single_node_behind_its_archive_refuses_and_catches_up(archive, tmp_path, was_restored):
    node, users = archive.node, [archive.customer()]
    node.stop()
    yesterday = shutil.copytree(node.data, tmp_path / "yesterday")
    if was_restored:
        archive.restore("latest")
        archive.until("the new history's backup", lambda: len(archive.backups()) == 2)
    else:
        start_nodes(archive.cluster)
    users += [archive.served_customer() for _ in range(5)]
    archive.flush()
    archive.destroy()
    shutil.copytree(yesterday, node.data)
    files = contents(archive.folder)
    said = roundhouse("serve", "--config", node.path, code=os.EX_IOERR, **node.environment).stderr
    assert contents(archive.folder) == files
    [command] = re.findall(r"^  roundhouse (restore .*)$", said, re.MULTILINE)
    words = shlex.split(command)
    roundhouse(*words[:-1], "--rehearsal", code=os.EX_IOERR, **node.environment)
    done = roundhouse(*words, **node.environment).stdout
    [replaced] = node.data.glob("replaced-*")
    assert f"Delete {replaced}" in done and (replaced / "log.db").exists()
    start_nodes(archive.cluster)
    assert all(is_known(archive, user) for user in users)
    archive.flush()
    node.stop()
    start_nodes(archive.cluster)
