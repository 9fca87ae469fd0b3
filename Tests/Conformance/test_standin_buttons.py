"""The stand-in's keyboards and command lists."""

import pytest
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


def test_a_web_app_needs_https(standin):
    button = {"text": "Shop", "web_app": {"url": "http://example.com"}}
    reason = "Web App URL 'http://example.com' is invalid: Only HTTPS links are allowed"
    for field, subject in (("inline_keyboard", "inline keyboard"), ("keyboard", "keyboard")):
        refusal = send(standin, **{field: [[button]]})
        assert refusal["description"] == f"Bad Request: {subject} button {reason}"


def test_unlabelled_and_surplus_buttons_are_dropped(standin):
    def rows(*labels):
        return [[{"text": label, "callback_data": "x"} for label in row] for row in labels]

    sent = send(standin, inline_keyboard=rows([""], ["a\tb", ""], "c" * 13))["result"]
    assert sent["reply_markup"]["inline_keyboard"] == rows(["a b"], "c" * 12)
