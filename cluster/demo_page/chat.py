"""The visitor's side of a private chat at the fake Telegram server."""

import itertools
import urllib.error
import urllib.parse
import urllib.request

from driver.chats import Json, set_name
from driver.demo_chats import VISITOR
from driver.standin import StandIn

SHOWN_MESSAGES = 100
LATER_VISITORS = itertools.count(6_100_000_002)
PHONE_NUMBER = "+12025550142"


class Chat:
    def __init__(self, standin: StandIn, bot: str, token: str) -> None:
        self._standin, self._bot, self._token = standin, bot, token
        self._visitor = VISITOR

    def view(self) -> Json:
        try:
            screen = self._standin.screen(self._bot, self._visitor)
        except urllib.error.HTTPError:
            return {"messages": [], "keyboard": None, "force_reply": None}
        messages = [each for each in screen["messages"] if not each["deleted"]]
        return {"messages": messages[-SHOWN_MESSAGES:], "keyboard": screen["keyboard"],
                "force_reply": screen["force_reply"]}

    def act(self, action: Json) -> None:
        """Sends `start`, `text`, a `photo` in Base64 or the `contact`, or presses a button."""
        if "start" in action and self.view()["messages"]:
            # In a conversation that an agent has, a link would only be recorded.
            self._visitor = next(LATER_VISITORS)
            set_name(self._standin, self._visitor, f"Demo Visitor {self._visitor % 1000}")
            self._standin.set_language(self._visitor, "en")
        standin, bot, visitor = self._standin, self._bot, self._visitor
        if "data" in action:
            standin.customer_acts(
                bot, visitor, "press", message_id=action.get("message_id"), data=action["data"])
        elif "contact" in action:
            standin.share_contact(bot, visitor, PHONE_NUMBER)
        elif "photo" in action:
            standin.customer_acts(bot, visitor, "send", kind="photo", bytes=action["photo"])
        else:
            fields = {name: action[name] for name in action.keys() & {"start", "text", "reply_to"}}
            standin.customer_acts(bot, visitor, "send", **fields)

    def file(self, file_id: str) -> bytes:
        found = self._standin.post(f"/bot{self._token}/getFile", {"file_id": file_id})["result"]
        url = f"{self._standin.url}/file/bot{self._token}/{urllib.parse.quote(found['file_path'])}"
        with urllib.request.urlopen(url, timeout=10) as response:
            content: bytes = response.read()
            return content
