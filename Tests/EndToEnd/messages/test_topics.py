"""Replies go to the private-chat topic that the customer wrote in."""

import pytest
from desk import Desk, new_user
from driver.seeding import SECRET
from driver.waiting import wait_until
from hurrying import hurry_until
from node_control import follower
from test_agent_files import sends
from test_inbound import ALL, answer, arrive, does, of_kind, sent


@pytest.fixture(scope="module")
def desk(module_cluster):
    """On three nodes, because the node that has a file sends it and must know the topic."""
    cluster = module_cluster(nodes=3, own_telegram=True)
    desk = Desk(cluster, cluster.standin, ["Ana"], permissions=ALL)
    desk.open_console("Ana")
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"welcome": "Welcome"})
    desk.standin.post(f"/bot{desk.token}/setWebhook", {
        "url": desk.cluster[2].url + desk.path, "secret_token": SECRET,
        "allowed_updates": ["message", "message_reaction"]})
    yield desk
    desk.close()


def write_in_new_topic(desk, user):
    topic = does(desk, user, "create_topic", name="Order")["message_id"]
    does(desk, user, "send", text="Hello", topic=topic)
    return topic


def topics(desk, user, count):
    """The topics of the bot's messages, once there are so many."""
    hurry_until(desk, "the replies", lambda: len(sent(desk, user)) == count)
    return [message.get("topic") for message in sent(desk, user)]


def typing_topic(desk, user):
    desk.browser("Ana").post(f"/api/v1/sessions/{desk.session_of(user)['id']}/typing", {})
    path = f"/standin/chats/{desk.bot}/{user}"
    wait_until("typing", lambda: desk.standin.get(path)["actions"])
    return desk.standin.get(path)["action_topic"]


def test_everything_goes_to_the_customers_topic(desk):
    user = new_user()
    first = write_in_new_topic(desk, user)
    [message] = arrive(desk, user, 1)
    assert message["topic"] == str(first) and "replyToNumber" not in message
    assert typing_topic(desk, user) == first
    sends(desk, desk.session_of(user), b"a file", node=follower(desk.cluster).number)
    second = write_in_new_topic(desk, user)
    arrive(desk, user, 2)
    answer(desk, user, "To the latest topic")
    answer(desk, user, "To the quoted message's topic", replyTo=message["ordinal"])
    does(desk, user, "send", text="Outside topics")
    arrive(desk, user, 3)
    answer(desk, user, "Outside too")
    assert topics(desk, user, 5) == [first, first, second, first, None]


def test_replies_survive_a_deleted_topic(desk):
    user = new_user()
    topic = write_in_new_topic(desk, user)
    assert topics(desk, user, 1) == [topic]
    does(desk, user, "delete_topic", topic=topic)
    assert typing_topic(desk, user) is None
    answer(desk, user, "Still there?")
    sends(desk, desk.session_of(user), b"a file", node=follower(desk.cluster).number)
    assert topics(desk, user, 3) == [topic, None, None]


def test_a_reaction_names_the_reply_that_it_is_on(desk):
    user = new_user()
    does(desk, user, "send", text="Hello")
    hurry_until(desk, "the welcome", lambda: any(
        item.get("delivery") == "sent" for item in of_kind(desk, user, "message")))
    does(desk, user, "react", message_id=sent(desk, user)[0]["message_id"], emoji=["🔥"])
    [reaction] = wait_until("the reaction", lambda: of_kind(desk, user, "reaction"))
    assert reaction["text"] == "Reacted with 🔥"
    assert reaction["of"] == of_kind(desk, user, "message")[1]["ordinal"]
