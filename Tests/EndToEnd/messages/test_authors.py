"""Authors, messages of staff and deletions in Business chats and groups, as the API shows them."""

import json

import pytest
from connected_chats import business_account, client_group, new_person
from driver.waiting import wait_until
from hook_receiver import Receiver


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


def history(desk, session):
    return desk.admin.get(f"/api/v1/sessions/{session['id']}/history?fresh=1")["items"]


def item_with(desk, session, text):
    [item] = [each for each in history(desk, session) if each.get("text") == text]
    return item


def found(desk, words):
    page = desk.admin.get("/api/v1/search", project=desk.id, text=words)
    return [each["item"]["text"] for each in page["items"] if each["match"] == "text"]


def reply(desk, session, text, **more):
    desk.browser("Ana").post(f"/api/v1/sessions/{session['id']}/reply", {"text": text, **more})
    return wait_until("the reply is sent", lambda: next(
        (each for each in history(desk, session)
         if each.get("text") == text and each["delivery"] == "sent"), None))


def test_a_groups_messages_name_their_authors_everywhere(new_desk):
    desk = new_desk("Ana")
    group = client_group(desk)
    ada, bo = new_person(desk, "Ada Byron", username="ada"), new_person(desk, "Bo Chen")
    receiver = Receiver()
    try:
        desk.admin.post(f"/api/v1/projects/{desk.id}/hooks", {
            "url": receiver.url, "events": ["message.received", "message.sent"]})
        desk.admin.put(f"/api/v1/projects/{desk.id}/colleagues/{bo}", {"name": "Bo Chen"})
        desk.wait_known()
        question = group.write(ada, "Where is the invoice?")
        assert group.session()["lastMessage"]["author"] == "Ada Byron"
        group.write(bo, "It is on its way", reply_to=question)
        wait_until("both events arrive", lambda: len(receiver.taken()) == 2)
    finally:
        receiver.close()
    events = [json.loads(call.body)["data"]["message"] for call in receiver.taken()]
    assert [(each["from"], each["author"]) for each in events] == [
        ("customer", {"id": str(ada), "kind": "person"}),
        ("staff", {"id": str(bo), "kind": "person"})]

    session = group.session()
    assert session["unansweredSince"] is None
    asked = item_with(desk, session, "Where is the invoice?")
    assert asked["author"] == {
        "id": str(ada), "name": "Ada Byron", "username": "ada", "kind": "person"}
    answer = item_with(desk, session, "It is on its way")
    assert (answer["from"], answer["replyTo"]) == ("staff", asked["ordinal"])
    assert answer["staff"] == {"role": "colleague", "isAnswer": True}
    wait_until("the author is found", lambda: found(desk, "Chen") == ["It is on its way"])
    [exported] = desk.exported()
    assert [each["author"] for each in exported["events"] if "author" in each] == [
        str(ada), str(bo)]


def test_the_owners_file_can_be_downloaded_and_quoted(new_desk):
    desk = new_desk("Ana")
    desk.open_console("Ana")
    account, ada = business_account(desk), new_person(desk, "Ada")
    account.customer_writes(ada, "Prices?")
    number = account.owner_writes(ada, kind="document", caption="Our list", file_name="list.pdf")
    session = account.session(ada)
    item = item_with(desk, session, "Our list")
    assert (item["staff"]["role"], item["file"]["name"]) == ("owner", "list.pdf")
    file = desk.admin.send(
        "GET", f"/api/v1/sessions/{session['id']}/messages/{item['ordinal']}/file")
    assert (file.status, len(file.body)) == (200, item["file"]["size"])
    reply(desk, session, "See page 2", replyTo=item["ordinal"])
    assert account.wait_reply(ada, "See page 2")["reply_to"] == number


def test_deleted_messages_are_marked_and_leave_search(new_desk):
    desk = new_desk("Ana")
    desk.open_console("Ana")
    account, ada = business_account(desk), new_person(desk, "Ada")
    numbers = [account.customer_writes(ada, "zebra one"), account.owner_writes(ada, "zebra two")]
    account.customer_writes(ada, "zebra stays")
    session = account.session(ada)
    numbers.append(int(reply(desk, session, "zebra three")["number"]))
    wait_until("all are found", lambda: len(found(desk, "zebra")) == 4)
    account.delete(ada, *numbers)
    items = history(desk, session)
    assert [each["text"] for each in items if each.get("deleted")] == [
        "zebra one", "zebra two", "zebra three"]
    assert (items[-1]["kind"], items[-1]["numbers"]) == ("messagesDeleted", [*map(str, numbers)])
    assert account.session(ada)["lastMessage"]["kind"] == "deleted"
    assert found(desk, "zebra") == ["zebra stays"]


def test_numbers_from_before_an_upgrade_reach_no_other_message(new_desk):
    desk = new_desk("Ana")
    desk.open_console("Ana")
    group, ada = client_group(desk, supergroup=False), new_person(desk, "Ada")
    old = group.write(ada, "old")
    session = group.session()
    before = item_with(desk, session, "old")
    reply(desk, session, "quotes it", replyTo=before["ordinal"])
    assert group.wait_reply("quotes it")["reply_to"] == old
    group.upgrade()
    while group.write(ada, "new") < old:
        pass
    group.edit(old, "edited")
    items = history(desk, session)
    target = item_with(desk, session, "edited")["of"]
    assert [each["text"] for each in items if each["ordinal"] == target] == ["new"]
    reply(desk, session, "cannot quote it", replyTo=before["ordinal"])
    assert "reply_to" not in group.wait_reply("cannot quote it")
