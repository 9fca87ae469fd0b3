"""A small bot program that answers common questions and passes the others to an agent.

It is an ordinary Bot API client. To run it through Roundhouse, set BOT_TOKEN, and BOT_API_URL to
a URL such as https://support.example.com/api/telegram. See docs/guides/bot-program.md.
"""

import http.client
import json
import os
import time
import urllib.request
from typing import Any

BASE_URL = os.environ.get("BOT_API_URL", "https://api.telegram.org")
TOKEN = os.environ["BOT_TOKEN"]
POLL_SECONDS = 30
RETRY_SECONDS = 1

ANSWERS = {
    "delivery": "Orders arrive within three working days.",
    "refund": "An agent will look at your refund in a moment.",
}
MENU = {"inline_keyboard": [
    [{"text": "Delivery times", "callback_data": "delivery"}],
    [{"text": "Ask for a refund", "callback_data": "refund"}],
    # Roundhouse handles this button: it hands the conversation to an agent.
    [{"text": "Talk to a person", "callback_data": "roundhouse:agent"}],
]}


def call(method: str, **arguments: Any) -> Any:
    request = urllib.request.Request(
        f"{BASE_URL}/bot{TOKEN}/{method}", json.dumps(arguments).encode(),
        {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=POLL_SECONDS + 10) as response:
        return json.load(response)["result"]


def handle(update: dict[str, Any]) -> None:
    if message := update.get("message"):
        call("sendMessage", chat_id=message["chat"]["id"], reply_markup=MENU,
             text="I am the shop's bot. What do you need?")
    elif (press := update.get("callback_query")) and press.get("data") in ANSWERS:
        chat, choice = press["from"]["id"], press["data"]
        call("answerCallbackQuery", callback_query_id=press["id"])
        call("sendMessage", chat_id=chat, text=ANSWERS[choice])
        if choice == "refund":
            # The one method that Roundhouse adds to the Bot API.
            call("requestAgent", chat_id=chat, note="The customer asks for a refund.")


def main() -> None:
    offset = 0
    while True:
        try:
            for update in call("getUpdates", offset=offset, timeout=POLL_SECONDS):
                # Moving on first keeps one failing update from blocking all later ones.
                offset = update["update_id"] + 1
                handle(update)
        except (OSError, http.client.HTTPException) as error:
            print(f"Bot API call failed: {error}", flush=True)
            time.sleep(RETRY_SECONDS)


if __name__ == "__main__":
    main()
