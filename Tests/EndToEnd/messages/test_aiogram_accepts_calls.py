"""aiogram's models accept every call that Roundhouse makes for Business accounts and groups."""

import pytest
from aiogram_models import parse_call
from connected_chats import business_account, forum, new_person
from hurrying import hurry_until
from test_albums_and_voice import MP4, OPUS, album, upload
from test_edits import ALL
from test_files import PNG

SENDING = {
    "sendmessage", "editmessagetext", "editmessagecaption", "sendphoto", "senddocument",
    "sendvideo", "sendvoice", "sendmediagroup", "sendchataction"}


@pytest.fixture(scope="module")
def own_cluster(module_cluster):
    return module_cluster(own_telegram=True)


@pytest.fixture
def desk(new_desk, own_cluster):
    desk = new_desk("Ana", on=own_cluster, permissions=ALL)
    desk.standin.configure(desk.bot, records_requests=True, rate_limited=False)
    desk.open_console("Ana")
    return desk


def answer_in_every_way(desk, session):
    """Types, replies with a text and each kind of file, edits and deletes."""
    ana, path = desk.browser("Ana"), f"/api/v1/sessions/{session['id']}"

    def delivered(outbox):
        return hurry_until(desk, "the message is sent", lambda: next(
            (each["ordinal"] for each in ana.history(session["id"])
             if each.get("outbox") == outbox and each["delivery"] == "sent"), None))

    [question] = [
        each["ordinal"] for each in ana.history(session["id"]) if each.get("text") == "Hi"]
    ana.post(f"{path}/typing")
    text = delivered(ana.post(f"{path}/reply", {
        "text": "Hello", "replyTo": question,
        "entities": [{"type": "bold", "offset": 0, "length": 5}]})["outbox"])
    for kind, content in [
            ("document", b"text"), ("video", MP4), ("voice", OPUS),
            ("album", album(("photo", PNG), ("video", MP4))), ("photo", PNG)]:
        response = upload(desk, session, content, kind, caption="Look", replyTo=question)
        assert response.status == 201, response.body
    for ordinal in text, delivered(response.json()["outbox"]):
        ana.put(f"{path}/messages/{ordinal}", {"text": "Changed"})
    ana.send("DELETE", f"{path}/messages/{ordinal}")


def parsed_calls(desk, expected):
    """The models of all calls by method, once each expected method has been called."""
    def requests():
        return desk.standin.get(f"/standin/bots/{desk.bot}/requests")

    desk.admin.get(f"/api/v1/projects/{desk.id}/checkup")
    hurry_until(desk, f"calls of {sorted(expected)}", lambda: expected <= {
        each["method"] for each in requests()})
    return [(each["method"], parse_call(each)) for each in requests()]


def test_calls_for_a_business_account(desk):
    account, ada = business_account(desk), new_person(desk)
    # The node has to ask for the connection of the next message.
    account.reconnect(announce=False)
    account.customer_writes(ada, "Hi")
    session = account.session(ada)
    desk.browser("Ana").post(f"/api/v1/sessions/{session['id']}/read")
    answer_in_every_way(desk, session)
    own = {"getbusinessconnection", "readbusinessmessage", "deletebusinessmessages"}
    for method, call in parsed_calls(desk, SENDING | own):
        if method in SENDING | own:
            assert call.business_connection_id == account.connection_id, method
            assert int(getattr(call, "chat_id", ada)) == ada, method


def test_calls_for_a_forum(desk):
    group = forum(desk, signsReplies=True)
    topic = group.create_topic("Billing")
    group.write(new_person(desk), "Hi", topic)
    answer_in_every_way(desk, group.session(topic))
    for method, call in parsed_calls(desk, SENDING | {"deletemessage"}):
        assert int(getattr(call, "chat_id", group.chat_id)) == group.chat_id, method
        if method.startswith("send"):
            assert (call.message_thread_id, call.business_connection_id) == (topic, None), method
