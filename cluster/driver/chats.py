"""Business accounts and groups at the fake Telegram server.

Methods that write a message return its ID. Their `content` is that of the control API's `send`:
`kind`, `caption`, `bytes`, `media_group_id`, `reply_to`, `quote`, `date`, `fields` and so on.
With `announce=False`, the change happens but its updates are lost.
"""

import json
import urllib.error
from collections.abc import Callable, Sequence
from typing import Any

from .standin import StandIn
from .waiting import wait_until

Json = dict[str, Any]
Deliver = Callable[[Json], object]

ALL_RIGHTS = (
    "can_reply", "can_read_messages", "can_delete_sent_messages", "can_delete_all_messages")
SEND_PERMISSIONS = (
    "can_send_messages", "can_send_audios", "can_send_documents", "can_send_photos",
    "can_send_videos", "can_send_video_notes", "can_send_voice_notes", "can_send_polls",
    "can_send_other_messages")


class ControlError(Exception):
    """The fake Telegram server refused an action."""


def set_name(standin: StandIn, person: int, name: str, username: str = "") -> None:
    """Replaces the name that the fake server makes up for a person."""
    first, _, last = name.partition(" ")
    standin.put(f"/standin/customers/{person}",
                {"first_name": first, "last_name": last, "username": username})


class _Chats:
    """If `deliver` is set, it gets each update, without an ID, in place of the bot's queue."""

    def __init__(self, standin: StandIn, bot: str, deliver: Deliver | None) -> None:
        self.standin, self.bot, self.deliver = standin, bot, deliver
        # The updates of the last action.
        self.updates: list[Json] = []

    def _post(self, path: str, announce: bool, fields: Json) -> Json:
        body = {**fields, "intercept": self.deliver is not None or not announce}
        try:
            result: Json = self.standin.post(path, body)
        except urllib.error.HTTPError as error:
            raise ControlError(f"{path}: {json.load(error)['error']}") from None
        self.updates = result.get("updates", []) if announce else []
        if self.deliver:
            for update in self.updates:
                self.deliver(update)
        return result

    @staticmethod
    def _replies(messages: list[Json]) -> list[Json]:
        return [each for each in messages if each["from"] == "bot" and not each["deleted"]]

    @staticmethod
    def _wait_reply(replies: Callable[[], list[Json]], text: str) -> Json:
        found: Json = wait_until(f"the bot writes {text!r}", lambda: next(
            (each for each in replies() if text in each["text"]), None))
        return found


class BusinessAccount(_Chats):
    """The account of `owner`, and its chats with each `person`. Call `connect` first."""

    def __init__(
            self, standin: StandIn, bot: str, owner: int, deliver: Deliver | None = None) -> None:
        super().__init__(standin, bot, deliver)
        self.owner = owner
        self.connection_id = ""
        self._path = f"/standin/accounts/{bot}/{owner}"

    def _act(self, action: str, announce: bool = True, **fields: Any) -> Json:
        return self._post(f"{self._path}/{action}", announce, fields)

    def _connect(self, action: str, rights: Sequence[str], announce: bool) -> None:
        self.standin.configure(self.bot, business_mode=True)
        self.connection_id = self._act(action, announce, rights=list(rights))["connection_id"]

    def connect(self, rights: Sequence[str] = ALL_RIGHTS, announce: bool = True) -> None:
        """Connects the bot, or changes or enables the existing connection."""
        self._connect("connect", rights, announce)

    def reconnect(self, rights: Sequence[str] = ALL_RIGHTS, announce: bool = True) -> None:
        """Replaces the connection with one that has a new ID."""
        self._connect("reconnect", rights, announce)

    def disconnect(self, announce: bool = True) -> None:
        self._act("disconnect", announce)

    def customer_writes(self, person: int, text: str | None = None, **content: Any) -> int:
        return int(self._act("send", person=person, text=text, **content)["message_id"])

    def owner_writes(self, person: int, text: str | None = None, **content: Any) -> int:
        return int(self._act("owner_sends", person=person, text=text, **content)["message_id"])

    def greets(self, person: int, text: str) -> int:
        """Telegram sends the owner's automatic greeting or away message."""
        return int(self._act("greet", person=person, text=text)["message_id"])

    def edit(self, person: int, message_id: int, text: str) -> None:
        self._act("edit", person=person, message_id=message_id, text=text)

    def delete(self, person: int, *message_ids: int) -> None:
        self._act("delete", person=person, message_ids=message_ids)

    def echo(self, person: int, message_id: int) -> None:
        """Sends the bot an update with a message that it wrote itself."""
        self._act("echo", person=person, message_id=message_id)

    def pause(self, person: int) -> None:
        self._act("pause", person=person)

    def resume(self, person: int) -> None:
        self._act("resume", person=person)

    def age(self, person: int, seconds: int) -> None:
        """Moves the start of the 24-hour window into the past."""
        self._act("age", person=person, seconds=seconds)

    def screen(self, person: int) -> Json:
        """The chat's `messages`, `actions`, `read_up_to` and `paused`."""
        screen: Json = self.standin.get(f"{self._path}/{person}")
        return screen

    def chat(self, person: int) -> list[Json]:
        return list(self.screen(person)["messages"])

    def replies(self, person: int) -> list[Json]:
        return self._replies(self.chat(person))

    def wait_reply(self, person: int, text: str) -> Json:
        """Waits for a message of the bot that contains the text."""
        return self._wait_reply(lambda: self.replies(person), text)


class Group(_Chats):
    """A new group, or the one with `chat_id`. Call `add_bot` first. The topic None is General."""

    def __init__(
            self, standin: StandIn, bot: str, title: str, creator: int, supergroup: bool = True,
            forum: bool = False, deliver: Deliver | None = None, chat_id: int | None = None,
    ) -> None:
        super().__init__(standin, bot, deliver)
        self.creator = creator
        self.former_id: int | None = None
        self.chat_id: int = self._post(f"/standin/groups/{bot}", True, {
            "title": title, "creator": creator, "supergroup": supergroup, "forum": forum,
            "chat_id": chat_id})["chat_id"]

    def _act(self, action: str, announce: bool = True, **fields: Any) -> Json:
        return self._post(f"/standin/groups/{self.bot}/{self.chat_id}/{action}", announce, fields)

    def _write(self, action: str, **fields: Any) -> int:
        return int(self._act(action, **fields)["message_id"])

    def add_bot(self, by: int | None = None, announce: bool = True) -> None:
        """The group keeps the privacy mode that the bot has now."""
        self._act("add_bot", announce, person=by)

    def promote_bot(self, announce: bool = True) -> None:
        self._act("promote_bot", announce)

    def demote_bot(self, announce: bool = True) -> None:
        """Makes the bot an ordinary member, which also lifts a restriction."""
        self._act("demote_bot", announce)

    def restrict_bot(self, announce: bool = True, **permissions: bool) -> None:
        """Removes the permissions that are False; by default, all that allow sending."""
        denied = [name for name, is_granted in permissions.items() if not is_granted]
        self._act("restrict_bot", announce, denied=denied if permissions else SEND_PERMISSIONS)

    def remove_bot(self, announce: bool = True) -> None:
        self._act("remove_bot", announce)

    def join(self, person: int) -> None:
        self._act("join", person=person)

    def leave(self, person: int) -> None:
        self._act("leave", person=person)

    def promote(self, person: int) -> None:
        self._act("promote", person=person)

    def rename(self, title: str) -> None:
        self._act("rename", title=title)

    def pin(self, message_id: int) -> None:
        self._act("pin", message_id=message_id)

    def write(self, person: int, text: str | None = None, topic: int | None = None,
              **content: Any) -> int:
        return self._write("send", person=person, text=text, topic=topic, **content)

    def write_anonymously(
            self, text: str | None = None, signature: str | None = None, **content: Any) -> int:
        """An administrator writes in the name of the group."""
        return self._write("send_anonymously", text=text, signature=signature, **content)

    def write_as_channel(
            self, text: str | None = None, channel: str = "Acme News", **content: Any) -> int:
        return self._write("send_as_channel", text=text, channel=channel, **content)

    def channel_posts(
            self, text: str | None = None, channel: str = "Acme News", **content: Any) -> int:
        """Telegram forwards a post of the linked channel to the group."""
        return self._write("channel_posts", text=text, channel=channel, **content)

    def edit(self, message_id: int, text: str) -> None:
        self._act("edit", message_id=message_id, text=text)

    def delete(self, message_id: int) -> None:
        """Telegram does not notify the bot."""
        self._act("delete", message_id=message_id)

    def make_forum(self) -> None:
        self._act("make_forum")

    def create_topic(self, name: str, announce: bool = True) -> int:
        return self._write("create_topic", name=name, announce=announce)

    def rename_topic(self, topic: int | None, name: str) -> None:
        self._act("rename_topic", topic=topic, name=name)

    def close_topic(self, topic: int | None, announce: bool = True) -> None:
        self._act("close_topic", announce, topic=topic)

    def reopen_topic(self, topic: int | None, announce: bool = True) -> None:
        self._act("reopen_topic", announce, topic=topic)

    def delete_topic(self, topic: int) -> None:
        """Telegram does not notify the bot."""
        self._act("delete_topic", topic=topic)

    def upgrade(
            self, announce: bool = True, order: Sequence[str] = ("member", "to", "from")) -> int:
        """Makes a basic group a supergroup, and returns its new ID.

        `order` is that of `my_chat_member`, `migrate_to_chat_id` and `migrate_from_chat_id`.
        """
        new = self._act("upgrade", announce, order=list(order))["chat_id"]
        self.former_id, self.chat_id = self.chat_id, new
        return self.chat_id

    def use_up_limit(self, seconds: int) -> None:
        """Refuses the bot's messages with 429 for this long, as slow mode also does."""
        self._act("use_up_limit", seconds=seconds)

    def screen(self) -> Json:
        """The group's `messages`, `actions` and `action_topic`."""
        screen: Json = self.standin.screen(self.bot, self.chat_id)
        return screen

    def chat(self, topic: int | None = None) -> list[Json]:
        """The messages of one topic, or of the whole group."""
        return [each for each in self.screen()["messages"] if topic in (None, each.get("topic"))]

    def replies(self) -> list[Json]:
        return self._replies(self.chat())

    def wait_reply(self, text: str) -> Json:
        """Waits for a message of the bot that contains the text."""
        return self._wait_reply(self.replies, text)
