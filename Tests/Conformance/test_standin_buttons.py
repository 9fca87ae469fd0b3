"""The stand-in's keyboards, presses and command lists, as aiogram's models read them."""

import pytest
from aiogram.types import Update
from standin_process import StandIn


@pytest.fixture(scope="module")
def standin():
    with StandIn() as standin:
        standin.send(7, text="Hello")
        yield standin


def send(standin, **markup):
    return standin.call("sendMessage", chat_id=7, text="Choose", reply_markup=markup)[1]


def test_an_inline_button_needs_an_action(standin):
    refusal = send(standin, inline_keyboard=[[{"text": "Tea", "callback_data": ""}]])
    assert refusal["description"].endswith("Text buttons are unallowed in the inline keyboard")


def test_a_press_on_a_deleted_message_has_an_inaccessible_message(standin):
    sent = send(standin, inline_keyboard=[[{"text": "Tea", "callback_data": "t"}]])["result"]
    standin.result("deleteMessage", chat_id=7, message_id=sent["message_id"])
    standin.control("POST", "customers/7/press", {"message_id": sent["message_id"], "data": "t"})
    query = Update.model_validate(standin.result("getUpdates", offset=-1)[0]).callback_query
    assert (query.data, type(query.message).__name__) == ("t", "InaccessibleMessage")


def test_a_forced_reply_lasts_until_the_customer_writes(standin):
    sent = send(standin, force_reply=True)["result"]
    assert standin.chat(7)["force_reply"] == sent["message_id"]
    standin.send(7, text="Fine", reply_to=sent["message_id"])
    assert standin.chat(7)["force_reply"] is None


def test_private_chat_commands_hide_the_default_list_until_they_are_deleted(standin):
    default, own = ([{"command": name, "description": "Go"}] for name in ("old", "help"))
    scope = {"type": "all_private_chats"}
    standin.result("setMyCommands", commands=default)
    standin.result("setMyCommands", commands=own, scope=scope)
    assert standin.chat(7)["commands"] == own
    standin.result("deleteMyCommands", scope=scope)
    assert standin.chat(7)["commands"] == default
    assert standin.call("setMyCommands", commands=own, language_code="pt-br")[0] == 400
