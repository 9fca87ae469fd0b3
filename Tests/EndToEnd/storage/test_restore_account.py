"""`restore --until`: the account of what it undoes, unanswered requests, and its verdict."""

import contextlib
import json
import shutil
import stat

import pytest
from archives import Archive, metric
from connected_chats import client_group, new_person
from desk import Desk
from driver import menus, outcomes
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from hook_receiver import Receiver
from node_control import start_nodes
from setup_folders import roundhouse


@pytest.fixture
def archive(new_cluster, tmp_path):
    return Archive(new_cluster, tmp_path / "backups", limits={"evictionSeconds": 1},
                   hooks={"allowPrivate": True})


def account(archive):
    return json.loads((archive.node.data / "undone.json").read_text())


def verdict(output):
    return output.split("Verdict: ")[1]


def inbound(archive, user):
    history = archive.admin.history(archive.desk.session_of(user)["id"])
    return [item["text"] for item in history
            if (item["kind"], item["from"]) == ("message", "customer")]


def answer(archive, user, text):
    archive.act(user, "reply", text=text)
    archive.until("the reply", lambda: text in archive.received(user))


def test_the_account_lists_messages_sales_and_changes_but_no_erased_customer(archive):
    admin, desk = archive.admin, archive.desk
    outcomes.enable(admin, desk.id)
    group = client_group(desk)
    target = archive.moment()
    buyer, erased = archive.customer("Price?\x1b[2J"), archive.customer("Secret one")
    answer(archive, buyer, "999")
    outcomes.record(admin, desk.id, buyer, amount="999", currency="USD", transactionId="order-1")
    outcomes.record(admin, desk.id, erased, amount="5", currency="USD", transactionId="Secret two")
    group.write(erased, "Secret three")
    group.write(new_person(desk), "Invoice?")
    for number in range(20):
        admin.put(archive.project, {"name": f"Name {number}"})
    admin.send("DELETE", f"{archive.project}/customers/{erased}")

    archive.destroy()
    file = archive.node.data / "undone.json"
    assert f"lists all it undoes in {file}" in verdict(archive.run(target)) and not file.exists()
    said = verdict(archive.restore(target))
    assert said.startswith("the target was reached") and str(file) in said
    assert "2 customers, 1 outcome such as sales, and 21 audited changes" in said
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert "Secret" not in file.read_text() and str(erased) not in file.read_text()
    undone = account(archive)
    [sale], customer = undone["outcomes"], undone["customers"][0]
    assert (sale["user"], sale["amount"], sale["currency"], sale["transactionId"]) == (
        str(buyer), "999.00", "USD", "order-1")
    assert [(each["from"], each["text"]) for each in customer["messages"]] == [
        ("customer", "Price?\x1b[2J"), ("agent", "999")]
    assert [each["changes"][0]["after"] for each in undone["changes"][:20]] == [
        f"Name {number}" for number in range(20)]
    history = json.dumps(admin.history(group.session()["id"]))
    assert "Invoice?" in history and "Secret" not in history


def test_the_account_names_scopes_and_events(archive):
    target = archive.moment()
    archive.admin.post("/api/v1/tokens", {"name": "CRM", "scopes": ["read", "manage"]})
    archive.admin.post(f"{archive.project}/hooks", {
        "url": "http://127.0.0.1:9/", "events": ["session.assigned", "session.completed"]})
    said = archive.restore(target)
    values = {field["field"]: field.get("after")
              for change in account(archive)["changes"] for field in change["changes"]}
    assert (values["scopes"], values["events"]) == (
        "read manage", "session.assigned session.completed")
    assert 'scopes "read manage"' in said


def test_only_unanswered_requests_reach_the_agents_and_nobody_is_greeted_twice(archive):
    desk = archive.desk
    archive.admin.put(f"{archive.project}/desk", {"welcome": "Welcome"})
    returning = archive.served_customer()
    archive.until("the eviction", lambda: metric(archive.node, "sessions_evicted"))
    target = archive.moment()
    new, answered, followed_up, unsent = (archive.customer("First") for _ in range(4))
    closed = archive.served_customer()
    desk.write(new, "Second")
    desk.write(returning, "Again")
    answer(archive, answered, "Done")
    answer(archive, followed_up, "Done")
    desk.write(followed_up, "One more thing")
    archive.until("the welcomes", lambda: archive.received(unsent) and archive.received(new))
    archive.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 429, "retry_after": 600})
    archive.act(unsent, "reply", text="Never sent")
    archive.act(unsent, "complete")

    assert "Carried over: 4 unanswered requests" in verdict(archive.restore(target))
    assert [inbound(archive, user) for user in (new, followed_up, unsent)] == [
        ["First", "Second"], ["One more thing"], ["First"]]
    assert inbound(archive, returning)[-1] == "Again"
    for user in (new, followed_up, unsent, returning):
        assert desk.session_of(user)["state"] == "assigned"
    assert not desk.session_of(answered) and not desk.session_of(closed)
    answer(archive, new, "Hello")
    assert archive.received(new) == ["Welcome", "Hello"]
    waiting = [each["user"] for each in account(archive)["customers"] if each["isUnanswered"]]
    assert sorted(waiting) == sorted(map(str, (returning, new, followed_up, unsent)))


def test_a_deleted_reply_is_no_answer_and_a_lifted_block_no_obstacle(archive):
    blocked = archive.customer()
    block = f"{archive.project}/customers/{blocked}/block"
    archive.admin.post(block, {"blocked": True})
    target = archive.moment()
    archive.admin.post(block, {"blocked": False})
    archive.desk.write(blocked, "Let me in")
    misled = archive.customer("Where is it?")
    answer(archive, misled, "Wrong chat")
    session = archive.desk.session_of(misled)["id"]
    reply = archive.admin.history(session)[-1]["ordinal"]
    archive.desk.browser("Ana").send("DELETE", f"/api/v1/sessions/{session}/messages/{reply}")
    archive.until("the deletion", lambda: archive.standin.chat(
        archive.desk.bot, misled)[-1]["deleted"])
    assert "Carried over: 2 unanswered requests" in verdict(archive.restore(target))
    assert (inbound(archive, blocked)[-1], inbound(archive, misled)) == (
        "Let me in", ["Where is it?"])
    assert account(archive)["customers"][1]["messages"][-1]["kind"] == "deletion"


def test_a_second_attempt_knows_what_became_of_groups_requests(archive):
    groups = answered, erased, waiting = [client_group(archive.desk) for _ in range(3)]
    target = archive.moment()
    for group, text in zip(groups, ("Answered", "Secret", "Waiting")):
        group.write(new_person(archive.desk), text)
    archive.restore(target)
    archive.until("its backup", lambda: len(archive.backups()) == 2)
    session = answered.session()
    archive.desk.browser("Ana").act(session, "complete")
    archive.admin.send(
        "DELETE", f"{archive.project}/customers/{erased.session()['customer']['id']}")
    assert "Carried over: 1 unanswered request," in verdict(archive.restore(target))
    assert waiting.session() and len(archive.desk.exported()) == 1
    assert [each["messages"][0]["text"] for each in account(archive)["customers"]] == [
        "Answered", "Waiting"]


def test_an_earlier_restores_repetition_does_not_erase_a_returning_customer(archive):
    user = archive.customer("Old")
    early = archive.moment()
    archive.admin.send("DELETE", f"{archive.project}/customers/{user}")
    archive.until("the erasure ends", lambda: archive.admin.get(
        f"{archive.project}/erasures")["items"][0]["finishedAt"])
    archive.desk.write(user, "New")
    late = archive.moment()
    archive.restore(early)
    archive.until("its backup", lambda: len(archive.backups()) == 2)
    assert "erasures: 0 " in archive.restore(late)
    assert inbound(archive, user) == ["New"]


def test_a_carried_message_is_not_announced_again(archive):
    with contextlib.closing(Receiver()) as hook:
        archive.admin.post(f"{archive.project}/hooks", {
            "url": hook.url, "events": ["session.opened", "message.received"]})
        target = archive.moment()
        user = archive.customer()
        archive.until("the events", lambda: len(hook.taken()) == 2)
        wait_until("the reports", lambda: not metric(archive.node, "hook_deliveries_waiting"))
        archive.restore(target)
        archive.desk.write(user, "Anybody?")
        archive.until("the next events", lambda: len(hook.taken()) >= 4)
        wait_until("the reports", lambda: not metric(archive.node, "hook_deliveries_waiting"))
        assert hook.events() == ["session.opened", "message.received"] * 2


def test_a_carried_message_is_announced_if_another_customers_overtook_it(archive) -> None:
    with contextlib.closing(Receiver()) as hook:
        archive.admin.post(f"{archive.project}/hooks", {
            "url": hook.url, "events": ["message.received"], "includeContent": True})
        target = archive.moment()
        hook.decide = lambda call: 500 if b"Overtaken" in call.body else 204
        archive.customer("Overtaken")
        archive.customer("Delivered")
        archive.until("the later event", hook.taken)
        wait_until("its report", lambda: metric(archive.node, "hook_deliveries_waiting") == 1)
        archive.restore(target)
        hook.decide = lambda call: 204
        archive.until("the queue is empty", lambda: not metric(
            archive.node, "hook_deliveries_waiting"))
        assert [call.document["data"]["message"]["text"] for call in hook.taken()] == [
            "Delivered", "Overtaken"]


def test_a_request_passes_the_menu_and_survives_a_mistaken_deletion(archive):
    menus.publish(archive.admin, archive.desk.id, {"start": "main", "steps": [
        menus.buttons("main", "Choose", ("Hours", "hours")), menus.end("hours", "9 to 5")]})
    in_menu = archive.customer("/start")
    target = archive.moment()
    new, browsing = archive.customer("My parcel is lost"), archive.customer("/start")
    archive.desk.write(in_menu, "A person, please")
    archive.until("the menus", lambda: all(map(archive.received, (in_menu, new, browsing))))
    archive.admin.post(f"{archive.project}/archive", {"confirm": True})
    archive.admin.send("DELETE", f"{archive.project}?confirm=true")
    archive.restore(target)
    for user in (in_menu, new):
        assert archive.desk.session_of(user)["state"] == "assigned"
        answer(archive, user, "Here")
        assert archive.received(user) == ["Choose", "Here"]
    assert not archive.desk.session_of(browsing)


def test_a_program_keeps_what_it_answered(archive):
    archive.admin.put(archive.project, {"botProgram": {"enabled": True}})
    program = BotApi(archive.node.url + PROGRAM_PATH, archive.desk.token)
    target = archive.moment()
    served, passed_on, ignored = (archive.customer("Help") for _ in range(3))
    for user in (served, passed_on):
        program.call("sendMessage", chat_id=user, text="Try again")
    program.call("requestAgent", chat_id=passed_on)
    archive.restore(target)
    assert [inbound(archive, user) for user in (passed_on, ignored)] == [["Help"], ["Help"]]
    assert {each["user"] for each in archive.desk.exported()} == {str(passed_on), str(ignored)}


def test_a_timers_event_is_not_delivered_twice(archive):
    with contextlib.closing(Receiver()) as hook:
        archive.admin.put(archive.project, {"autoCompleteSeconds": 20, "replyTargetSeconds": 10})
        archive.admin.post(f"{archive.project}/hooks", {
            "url": hook.url, "events": ["session.overdue", "session.completed"]})
        answered = archive.customer()
        answer(archive, answered, "Done")
        waiting = archive.customer()
        target = archive.moment()
        archive.until("the timers", lambda: len(hook.taken()) == 2)
        wait_until("the reports", lambda: not metric(archive.node, "hook_deliveries_waiting"))
        archive.restore(target)
        assert archive.desk.session_of(answered)["state"] == "completed"
        archive.act(waiting, "complete")
        archive.until("the next event", lambda: len(hook.taken()) > 2)
        assert hook.events() == ["session.overdue", "session.completed", "session.completed"]
        assert archive.desk.session_of(waiting)["id"] in hook.taken()[-1].body.decode()


def test_no_agent_misses_a_session_in_the_lost_time(archive):
    archive.desk = Desk(archive.cluster, archive.standin, ["Ana", "Wei"], {"firstReplySeconds": 10})
    archive.desk.open_consoles()
    user = archive.customer()
    target = archive.moment()
    answer(archive, user, "In time")
    archive.cluster.advance(15)
    archive.customer()
    archive.desk.close()
    archive.restore(target)
    session = archive.desk.session_of(user)
    assert session["owner"]["name"] == "Ana"
    assert "rerouted" not in [item["kind"] for item in archive.admin.history(session["id"])]


def test_a_second_attempt_on_a_copy_reads_the_nodes_own_archive(archive, tmp_path):
    erased = archive.customer()
    archive.destroy()
    fetched = tmp_path / "fetched"
    shutil.move(archive.folder, fetched)

    def restore():
        done = roundhouse("restore", fetched, "--until", "latest", "--config", archive.node.path,
                          "--force-new-cluster", **archive.node.environment)
        start_nodes(archive.cluster)
        return verdict(done.stdout)

    assert "add another node's directory" in restore()
    archive.until("its backup", archive.backups)
    later = archive.served_customer()
    archive.admin.send("DELETE", f"{archive.project}/customers/{erased}")
    archive.destroy()
    said = restore()
    assert said.startswith("the target was reached") and f"add {archive.folder} to" in said
    for user in (erased, later):
        assert archive.admin.attempt("GET", f"{archive.project}/customers/{user}").status == 404


def test_the_verdict_says_when_a_directory_ends_before_the_target(archive, tmp_path):
    archive.customer()
    archive.flush()
    stale = shutil.copytree(archive.folder, tmp_path / "stale")
    archive.customer()
    target, index = archive.moment(), archive.flush()
    archive.customer()
    archive.destroy()
    said = verdict(archive.run(f"entry:{index}"))
    assert said.startswith("the target was reached") and "If the cluster ran longer" in said
    for until in (target, f"entry:{index}"):
        lines = roundhouse(
            "restore", stale, "--until", until, "--config", archive.node.path, code=75,
            **archive.node.environment).stdout.split("\nVerdict: ")[1].splitlines()
        assert lines[0].startswith("the target was NOT reached") and len(lines) < 10
        assert str(archive.folder) in lines[1] and "1 session." in lines[2]


def test_status_says_how_far_back_a_restore_reaches(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, backup={"keep": 2, "intervalMinutes": 1})
    [first] = archive.backups()
    archive.until("the first backup expires", lambda: not first.exists(), within=300)
    oldest = json.loads(roundhouse("backup", "verify", archive.backups()[0], "--json").stdout)
    archive.until(
        "the survey", lambda: archive.node.status()["restorableSince"] == oldest["logTime"])
    said = roundhouse("status", "--config", archive.node.path).stderr
    assert f"any minute since {oldest['logTime']}" in said
    assert "restores through" in archive.run(oldest["logTime"])
