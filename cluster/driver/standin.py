"""The Bot API stand-in as a process, and its control interface."""

import json
import pathlib
import subprocess
import urllib.parse
import urllib.request

from .processes import binary, bound_to_parent
from .waiting import wait_until


class StandIn:
    """telegram-standin on one port; ends with the block."""

    def __init__(self, port, log, bots=(), demo=None, secure=None):
        """`secure` is (port, certificate file, key file) of a second listener, over TLS."""
        self.log = pathlib.Path(log)
        self.url = f"http://127.0.0.1:{port}"
        self.command = [binary("telegram-standin"), "--allow-http-webhooks"]
        if secure:
            self.command += [
                "--listen-plain", f"127.0.0.1:{port}", "--listen", f"127.0.0.1:{secure[0]}",
                "--tls-cert", str(secure[1]), "--tls-key", str(secure[2])]
        else:
            self.command += ["--listen", f"127.0.0.1:{port}"]
        for token, username in bots:
            self.command += ["--bot", f"{token}:{username}"]
        if demo:
            self.command += ["--demo", demo]
        self.process = None

    def __enter__(self):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                bound_to_parent(self.command), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                start_new_session=True)
        try:
            wait_until("telegram-standin responds", self._answers)
        except TimeoutError:
            self.__exit__()
            raise TimeoutError(f"telegram-standin is unresponsive: {self.log.read_text()[-800:]}")
        return self

    def _answers(self):
        if self.process.poll() is not None:
            raise RuntimeError(f"telegram-standin exited: {self.log.read_text()[-800:]}")
        return self.get("/standin/stats") is not None

    def __exit__(self, *_):
        self.process.terminate()
        try:
            self.process.wait(10)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()

    def get(self, path):
        """GETs JSON of the control interface."""
        with urllib.request.urlopen(self.url + path, timeout=10) as answer:
            return json.load(answer)

    def post(self, path, body):
        """POSTs JSON to the control interface or the Bot API."""
        request = urllib.request.Request(
            self.url + path, json.dumps(body).encode(), {"Content-Type": "application/json"})
        with urllib.request.urlopen(request, timeout=10) as answer:
            text = answer.read()
            return json.loads(text) if text else None

    def put(self, path, body):
        """PUTs JSON to the control interface."""
        request = urllib.request.Request(self.url + path, json.dumps(body).encode(), method="PUT")
        urllib.request.urlopen(request, timeout=10).close()

    def customer_writes(self, bot, customer, text):
        """A simulated customer sends a text to the bot."""
        return self.post(f"/standin/customers/{customer}/send", {"bot": bot, "text": text})

    def customer_opens(self, bot, customer):
        """Lets the bot write to a customer. No update is sent, so none can arrive late."""
        return self.customer_acts(bot, customer, "open")

    def customer_acts(self, bot, customer, action, **fields):
        """A simulated customer does `send`, `press`, `pay`, `inline_query`, `edit` and so on."""
        return self.post(f"/standin/customers/{customer}/{action}", {"bot": bot, **fields})

    def screen(self, bot, customer):
        """A chat's `messages`, reply `keyboard`, `force_reply` (a message ID) and `commands`."""
        return self.get(f"/standin/chats/{urllib.parse.quote(bot)}/{customer}")

    def set_language(self, customer, language):
        """Sets the language of a customer's app, which otherwise follows from their ID."""
        self.put(f"/standin/customers/{customer}", {"language_code": language})

    def button(self, bot, customer, label):
        """Waits for an inline button, and returns the newest one's `message_id` and `data`."""
        def find():
            for message in reversed(self.chat(bot, customer)):
                for row in message.get("reply_markup", {}).get("inline_keyboard", []):
                    for each in row:
                        if each["text"] == label and "callback_data" in each:
                            return {
                                "message_id": message["message_id"], "data": each["callback_data"]}
            return None
        return wait_until(f"customer {customer} sees the button {label!r}", find)

    def press(self, bot, customer, button):
        """Presses a label or a result of `button`. Returns the bot's notice, or "" for none."""
        if isinstance(button, str):
            button = self.button(bot, customer, button)
        query = self.customer_acts(bot, customer, "press", **button)["query_id"]
        return wait_until("the press is answered", lambda: self.answers(bot).get(query))["text"]

    def share_contact(self, bot, customer, phone_number, owner=None):
        """Sends the customer's own contact, or that of the Telegram ID `owner`."""
        contact = {"phone_number": phone_number, "first_name": "Ada", "user_id": owner or customer}
        return self.customer_acts(bot, customer, "send", kind="contact", value=contact)

    def reply(self, bot, customer, text, to=None):
        """Replies to the message ID `to`, or waits for a message that forces a reply."""
        to = to or wait_until(
            f"customer {customer} is asked to reply",
            lambda: self.screen(bot, customer)["force_reply"])
        return self.customer_acts(bot, customer, "send", text=text, reply_to=to)

    def configure(self, bot, **settings):
        """Sets a bot's `delay_milliseconds` (network round trip), `rate_limited`,
        `records_requests`, or BotFather's `privacy_mode`, `joins_groups` and `business_mode`."""
        self.post(f"/standin/bots/{bot}/configure", settings)

    def lose_data_centre(self, bot: str) -> None:
        """Holds the bot's new updates, and every call but `getMe`, `getUpdates` and those about
        the webhook, until `restore_data_centre`."""
        self.post(f"/standin/bots/{bot}/lose-data-centre", {})

    def restore_data_centre(self, bot: str) -> None:
        """Runs the held calls in order, including those whose caller has given up."""
        self.post(f"/standin/bots/{bot}/restore-data-centre", {})

    def slow_429(self, bot: str, count: int = 1, stored: bool = False) -> None:
        """The next calls that send or edit a message take 7 s and get `429 retry after 8`.
        With `stored`, they take effect all the same."""
        self.post(f"/standin/bots/{bot}/faults", {
            "method": "messages", "effect": "slow_429", "count": count, "stored": stored})

    def gateway_page(self, bot: str, status: int, method: str = "*", count: int = 100_000) -> None:
        """The next calls get a gateway's HTML page with this status, and have no effect."""
        self.post(f"/standin/bots/{bot}/faults", {
            "method": method, "effect": "gateway", "code": status, "count": count})

    def flood_wait(self, bot: str, seconds: int, chats: list[int] | None = None) -> None:
        """Refuses messages and edits in these chats, or in all, with 429. 0 seconds ends that."""
        self.post(f"/standin/bots/{bot}/flood-wait", {"seconds": seconds, "chats": chats})

    def set_dns(self, name: str, *addresses: str) -> None:
        """Replaces a name's A records. As in Telegram, a webhook uses only the first, and keeps it
        for half an hour."""
        self.post("/standin/dns", {"name": name, "addresses": addresses})

    def cut_webhook_route(self, bot: str, url: str, error: str = "Connection timed out") -> None:
        """Makes the host and port of a URL unreachable for the bot's updates. While some are
        pending, `getWebhookInfo` gets this error every 10 s."""
        self.post(f"/standin/bots/{bot}/webhook-route", {
            "address": urllib.parse.urlsplit(url).netloc, "error": error})

    def restore_webhook_route(self, bot: str, url: str) -> None:
        """Ends `cut_webhook_route`."""
        self.post(f"/standin/bots/{bot}/webhook-route", {
            "address": urllib.parse.urlsplit(url).netloc})

    def calls(self, bot):
        """The bot's calls that name a chat, including the refused ones."""
        return self.get(f"/standin/bots/{bot}/calls")

    def answers(self, bot):
        """The bot's answers to button presses, inline queries and checkouts, by query ID."""
        return self.get(f"/standin/bots/{bot}/answers")

    def chat(self, bot, customer):
        """The messages of a chat as its customer sees them."""
        answer = self.screen(bot, customer)
        return answer["messages"] if isinstance(answer, dict) else answer
