"""`restore --until` and people who were erased after its target."""

import time

import pytest
from archives import Archive
from connected_chats import client_group, new_person
from desk import new_update_id, new_user
from driver import telegram
from driver.bot_api import PROGRAM_PATH, BotApi


@pytest.fixture
def archive(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "backups")
    archive.admin.put(
        archive.project, {"botProgram": {"enabled": True, "handoverCommands": ["/agent"]}})
    return archive


def write(archive, user, text, **more):
    number = new_update_id()
    message = {
        "message_id": number, "date": int(time.time()), "text": text,
        "chat": {"id": user, "type": "private"},
        "from": {"id": user, "is_bot": False, "first_name": "Kim", "username": "kim_lee"}, **more}
    assert archive.desk.post_update(telegram.update(number, "message", message)).status == 200
    return message


def wait_erased(archive):
    archive.until("the erasures end", lambda: all(
        each["finishedAt"] for each in archive.admin.get(f"{archive.project}/erasures")["items"]))


def erase(archive, user):
    archive.admin.send("DELETE", f"{archive.project}/customers/{user}")
    wait_erased(archive)
    archive.flush()


@pytest.mark.parametrize("is_in_gap", [False, True])
def test_a_lost_handover_does_not_bring_an_erased_customer_back(archive, is_in_gap):
    user, target = new_user(), archive.moment()
    write(archive, user, "/agent")
    archive.flush()
    kept = set(archive.segments())
    erase(archive, user)
    if is_in_gap:
        for segment in set(archive.segments()) - kept:
            segment.unlink()
        archive.until("a new backup", lambda: len(archive.backups()) == 2)
    archive.restore(target, "--accept-gaps")
    assert archive.admin.attempt("GET", f"{archive.project}/customers/{user}").status == 404
    assert not archive.admin.get(f"{archive.project}/erasures")["items"]


def test_a_handover_after_an_erasure_stays_hidden(archive):
    user = archive.customer()
    target = archive.moment()
    erase(archive, user)
    write(archive, user, "/agent")
    secret = write(archive, user, "secret")
    for count in (2, 3):
        archive.flush()
        archive.restore(target)
        archive.until("its backup", lambda count=count: len(archive.backups()) == count)
    archive.act(user, "complete")
    write(archive, user, "This", reply_to_message=secret)
    [update] = BotApi(archive.node.url + PROGRAM_PATH, archive.desk.token).poll()
    assert "text" not in update["message"]["reply_to_message"]


def test_groups_lose_names_that_were_unknown_at_the_target(archive):
    group = client_group(archive.desk)
    group.write(new_person(archive.desk, "Bob"), "Ask @kim_lee or @ada_king")
    target = archive.moment()
    private, member = new_user(), new_person(archive.desk, "Ada", "ada_king")
    write(archive, private, "Hello")
    group.write(member, "Hello")
    for user in (private, member):
        erase(archive, user)
    archive.restore(target)
    wait_erased(archive)
    texts = [item.get("text") for item in archive.admin.history(group.session()["id"])]
    assert "Ask @******* or @********" in texts
