"""Checks Bot API objects and calls against aiogram's models.

Importing aiogram takes seconds, and every worker collects the tests, so the functions import it.
"""

import json
from typing import Any

# Telegram's server still sends these fields of earlier API versions, which aiogram has dropped.
RETIRED_FIELDS = {
    "Message": {"new_chat_participant", "new_chat_member", "left_chat_participant"},
    "Chat": {"all_members_are_administrators", "accepted_gift_types"},
    "ChatFullInfo": {"all_members_are_administrators"},
    "ChatMemberAdministrator": {"can_manage_voice_chats"},
    "ChatMemberRestricted": {"can_send_media_messages"},
    "ChatPermissions": {"can_send_media_messages"},
}
TEXT_ARGUMENTS = ("text", "caption")


def assert_known(value: Any, path: str = "value") -> None:
    """Fails when a model, or one anywhere inside it, has a field that aiogram does not know."""
    if hasattr(value, "model_extra"):
        unknown = set(value.model_extra or ()) - RETIRED_FIELDS.get(type(value).__name__, set())
        assert not unknown, f"{path} has {sorted(unknown)}"
        for name in type(value).model_fields:
            assert_known(getattr(value, name), f"{path}.{name}")
    elif isinstance(value, (list, tuple)):
        for index, element in enumerate(value):
            assert_known(element, f"{path}[{index}]")
    elif isinstance(value, dict):
        for name, element in value.items():
            assert_known(element, f"{path}[{name!r}]")


def parse_update(update: dict[str, Any]) -> Any:
    """Returns aiogram's model of an update, which may lack its ID."""
    from aiogram.types import Update

    model = Update.model_validate({"update_id": 1, **update})
    assert_known(model, "update")
    return model


def parse_call(request: dict[str, Any]) -> Any:
    """Returns aiogram's model of a call that the fake Telegram server has recorded."""
    from aiogram import methods
    from aiogram.types import BufferedInputFile

    [name] = [each for each in methods.__all__ if each.lower() == request["method"]]
    arguments = {
        key: json.loads(text) if key not in TEXT_ARGUMENTS and text[:1] in ("[", "{") else text
        for key, text in request["arguments"].items()}
    for field in request["uploads"]:
        if f"attach://{field}" not in json.dumps(request["arguments"]):
            arguments[field] = BufferedInputFile(b"", field)
    model = getattr(methods, name).model_validate(arguments)
    assert_known(model, name)
    return model
