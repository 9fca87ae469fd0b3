"""A bot program beside the agents, in Business accounts' chats and in groups."""

import pytest
from connected_chats import business_account, client_group, new_person
from driver import telegram
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until

REFUSAL = "Bad Request: agents answer this chat; a manager can let the bot program answer too"


@pytest.fixture
def desk(new_desk):
    desk = new_desk("Ana", permissions=("view", "reply"), project={
        "intake": "webhook",
        "botProgram": {"enabled": True, "handoverCommands": ["/agent"],
                       "duringHandover": "refuse"}})
    desk.standin.configure(desk.bot, rate_limited=False)
    return desk


@pytest.fixture
def program(desk):
    return BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)


def bot_texts(desk, session):
    return [item["text"] for item in desk.admin.history(session["id"]) if item["from"] == "bot"]


def test_the_program_gets_every_update_once_and_never_the_session(desk, program):
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "in", "action": "block"}]})
    account, group, ada = business_account(desk), client_group(desk), new_person(desk)
    assert len(program.poll()) == 3
    sent = []

    def relay_twice(update):
        account.relay(update)
        sent.append(update)
        [kind] = set(update) - {"update_id"}
        repeated = telegram.update(update["update_id"], kind, update[kind])
        assert desk.post_update(repeated).status == 200

    account.deliver = group.deliver = relay_twice
    group.write(ada, "casino")
    asked = account.customer_writes(ada, "Hello")
    account.customer_writes(ada, "/agent")
    account.owner_writes(ada, "Hi")
    account.edit(ada, asked, "Hello!")
    account.delete(ada, asked)
    group.edit(group.write(ada, "Help"), "Help!")
    group.write(ada, "casino")
    group.rename("Acme Ltd")
    assert len(sent) == 10 and program.poll() == sent
    assert [account.session(ada)["state"], group.session()["state"]] == ["unassigned"] * 2
    desk.write(account.owner, f"/start bizChat{ada}")
    assert [each["message"]["text"] for each in program.poll()] == [f"/start bizChat{ada}"]
    assert desk.session_of(account.owner) is None


@pytest.mark.parametrize("kind", ["business", "group"])
def test_the_manager_chooses_who_answers(desk, program, kind):
    ada = new_person(desk)
    if kind == "business":
        chat = business_account(desk)
        chat.customer_writes(ada, "Hello")
        session = chat.session(ada)
        address = {"chat_id": ada, "business_connection_id": chat.connection_id}
    else:
        chat = client_group(desk, supergroup=False)
        chat.write(ada, "Hello")
        session, address = chat.session(), {"chat_id": chat.chat_id}
    refused = program.attempt("sendMessage", text="No", **address)
    assert (refused.status, refused.json()["description"]) == (400, REFUSAL)

    desk.admin.patch(chat.path, {"answeredBy": "both"})
    desk.wait_known()
    # A handover in the person's chat with the bot does not concern this one.
    desk.write(ada, "/agent")
    program.call("sendMessage", text="Both", **address)
    wait_until("the history has it", lambda: bot_texts(desk, session) == ["Both"])
    assert bot_texts(desk, desk.session_of(ada)) == []

    desk.admin.post(f"{chat.path}/decline", {})
    desk.wait_known()
    program.call("sendMessage", text="Alone", **address)
    replies = chat.replies(ada) if kind == "business" else chat.replies()
    assert [each["text"] for each in replies] == ["Both", "Alone"]


def test_a_customer_number_is_no_chat(desk, program):
    group = client_group(desk, answeredBy="both")
    group.write(new_person(desk), "Hello")
    number = int(group.session()["customer"]["id"])
    for method in ("sendMessage", "requestAgent", "takeBackChat", "setCustomerProfile"):
        refused = program.attempt(method, chat_id=number, text="Hi")
        assert refused.json()["description"] == "Bad Request: chat not found"
    assert desk.standin.calls(desk.bot) == []


@pytest.mark.parametrize("approve", [True, False])
@pytest.mark.parametrize("data", ["buy", "roundhouse:agent"])
def test_a_press_in_a_business_chat_stays_out_of_the_chat_with_the_bot(
        desk, program, approve, data):
    account, ada = business_account(desk, approve=approve, answeredBy="both"), new_person(desk)
    account.customer_writes(ada, "Hello")
    menu = program.call(
        "sendMessage", chat_id=ada, business_connection_id=account.connection_id, text="Menu",
        reply_markup={"inline_keyboard": [[{"text": "Go", "callback_data": data}]]})
    program.poll()
    account.relay({"callback_query": {
        "id": "1", "from": {"id": ada, "is_bot": False, "first_name": "Ada"}, "message": menu,
        "chat_instance": "1", "data": data}})
    pressed = [each["callback_query"]["data"] for each in program.poll()]
    assert pressed == (["buy"] if data == "buy" else [])
    assert len(desk.exported()) == (1 if approve else 0)


def test_a_programs_message_that_is_deleted_in_telegram_is_marked(desk, program):
    account, ada = business_account(desk, answeredBy="both"), new_person(desk)
    account.customer_writes(ada, "How much?")
    session = account.session(ada)
    address = {"chat_id": ada, "business_connection_id": account.connection_id}
    wrong = program.call("sendMessage", text="Costs nothing", **address)
    program.call("sendMessage", text="Costs ten", **address)
    wait_until("the history has both", lambda: len(bot_texts(desk, session)) == 2)
    account.delete(ada, wrong["message_id"])
    history = desk.admin.history(session["id"])
    assert [item["text"] for item in history if item.get("deleted")] == ["Costs nothing"]
    desk.cluster.settle()
    assert desk.admin.get("/api/v1/search", text="nothing", project=desk.id)["items"] == []
