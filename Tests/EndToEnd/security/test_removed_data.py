"""What a removed field, an erased customer and a sent snapshot leave behind."""

import contextlib
import json

from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from hook_receiver import Receiver
from markers import assert_removed, in_backups, new_marker, on_disk
from node_control import next_leader
from test_customer_data import AT_ONCE, Customer, assert_stored, erase, make_desk
from test_eviction import EAGER, wait_evicted

FIELDS = [{"key": key, "type": "text"} for key in ("city", "passport")]


def test_the_values_of_a_removed_field_leave_every_file(new_cluster):
    cluster = new_cluster(nodes=1, changes=EAGER)
    desk = make_desk(cluster)
    customers = {name: Customer(desk) for name in ("open", "evicted", "restored", "imported")}
    schema = f"{customers['open'].project}/customer-schema"
    desk.admin.put(schema, {"fields": FIELDS})
    markers, city = {name: new_marker() for name in (*customers, "overwritten")}, new_marker()
    for name, customer in customers.items():
        if name != "imported":
            customer.sends(text="Hello")
        for value in (markers["overwritten"], markers[name]):
            desk.admin.patch(f"{customer.path}/profile",
                             {"fields": {"passport": value, "city": city}})
        if name in ("evicted", "restored"):
            customer.complete()
    wait_evicted(cluster, 3)
    customers["restored"].sends(text="Again")
    assert_stored(cluster, markers)

    # The node restarts before or during the purge, and must find the values by itself.
    desk.admin.put(schema, {"fields": FIELDS[:1], "confirm": True})
    cluster[1].kill()
    cluster[1].start()
    cluster[1].wait_ready()
    assert_removed(cluster, markers)
    for customer in customers.values():
        export = desk.admin.get(customer.path)
        assert export["profile"]["fields"] == {"city": city}
        assert "removedValues" not in export


def test_a_removed_tag_leaves_the_events_that_wait(new_cluster):
    cluster = new_cluster(nodes=1, changes={"hooks": {"allowPrivate": True}})
    desk, tag = make_desk(cluster), new_marker()
    customer = Customer(desk)
    schema = f"{customer.project}/customer-schema"
    desk.admin.put(schema, {"tags": [{"name": "vip"}, {"name": tag}]})
    with contextlib.closing(Receiver()) as receiver:
        receiver.answers = [500] * 1000
        desk.admin.post(f"{customer.project}/hooks",
                        {"url": receiver.url, "events": ["customer.updated"]})
        desk.admin.patch(f"{customer.path}/profile", {"tags": ["vip", tag]})
        desk.admin.put(schema, {"tags": [{"name": "vip"}], "confirm": True})
        # Less than the call's timeout is skipped.
        cluster.advance_until("the event is sent without the tag", lambda: any(
            json.loads(call.body)["data"]["tags"]["current"] == ["vip"]
            for call in receiver.calls), within=9)


def program_of(desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"botProgram": {"enabled": True}})
    desk.wait_known()
    return BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)


def test_the_bots_farewell_to_an_erased_customer_brings_no_broadcast(new_cluster, standin):
    desk = make_desk(new_cluster(nodes=1, telegram=standin.url), standin)
    program, gone, staying = program_of(desk), Customer(desk), Customer(desk)
    for customer in (gone, staying):
        standin.customer_opens(desk.bot, customer.user)
        customer.sends(text="Hello")
    gone.presses("roundhouse:u:0:1:0")
    erase(gone)
    for customer in (gone, staying):
        program.call("sendMessage", chat_id=customer.user, text="Your data has been deleted")
    wait_until("the farewell is recorded", lambda: b"has been deleted" in desk.admin.attempt(
        "GET", gone.path).body)

    segment = desk.admin.post(f"{gone.project}/segments", {"name": "All", "filter": {}})["id"]
    made = desk.admin.post(f"{gone.project}/broadcasts",
                           {"name": "Sale", "segmentId": segment, "text": "Sale"})
    path = f"{gone.project}/broadcasts/{made['id']}"
    assert desk.admin.get(f"{path}/estimate")["recipients"] == 1
    desk.admin.post(f"{path}/start")
    wait_until("the broadcast is done", lambda: desk.admin.get(path)["state"] == "done")
    assert [customer for customer in (gone, staying)
            if "Sale" in json.dumps(standin.chat(desk.bot, customer.user))] == [staying]

    gone.sends(text="I am back")
    assert desk.admin.get(f"{gone.path}/subscription")["isUnsubscribed"]
    gone.presses("roundhouse:u:0:0:0")
    made = desk.admin.post(f"{gone.project}/broadcasts",
                           {"name": "Next", "segmentId": segment, "text": "Sale"})
    assert desk.admin.get(f"{gone.project}/broadcasts/{made['id']}/estimate")["recipients"] == 2


def test_an_erased_person_leaves_the_updates_of_others(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=AT_ONCE)
    desk = make_desk(cluster, standin)
    program, named, sender = program_of(desk), Customer(desk), Customer(desk)
    markers = {"name": new_marker(), "words": new_marker(), "ID": str(named.user).encode()}
    person, group = named.person(first_name=markers["name"]), {"id": -5, "type": "group"}
    sender.sends(chat=group, new_chat_members=[person])
    sender.sends(chat=group, text="I agree", reply_to_message={
        "message_id": 1, "date": 1, "chat": group, "from": person, "text": markers["words"]})
    assert len(in_backups(cluster, markers)) == 3

    # The person has no session and no update of their own.
    erase(named)
    assert_removed(cluster, markers)
    joined, reply = (update["message"] for update in program.poll())
    assert joined["new_chat_members"] == [
        {"id": 0, "is_bot": False, "first_name": "Deleted Account"}]
    assert (reply["text"], reply["reply_to_message"]["text"]) == ("I agree", "[erased]")


def test_a_snapshot_that_was_sent_leaves_the_senders_disk(new_cluster):
    limits = {**AT_ONCE["limits"], "trailingEntries": 100}
    cluster = new_cluster(nodes=3, changes={"limits": limits})
    desk, markers = make_desk(cluster), {"message": new_marker()}
    customer = Customer(desk)
    customer.sends(text=markers["message"])
    cluster.wait_level()
    missed = int(cluster[3].status()["last"])
    cluster[3].kill()
    leader = next_leader(cluster)
    # Compaction begins a quarter above the trail.
    while int(leader.status()["last"]) <= missed + 140:
        for _ in range(10):
            Customer(desk).sends(text="Meanwhile")
    cluster.advance_until("the logs are compacted", lambda: all(
        int(node.status()["base"]) > missed + 10 for node in cluster.running()))
    cluster[3].start()
    cluster[3].wait_ready(60)
    cluster.wait_level()
    assert any(f"{cluster[3].data.name}/state-" in line for line in on_disk(cluster, markers))
    erase(customer)
    assert_removed(cluster, markers)
