"""A bot with a menu and ratings, its untidy customers, and the agent who races them."""

import asyncio
import itertools
import random
import time
from typing import Any

from driver.menus import buttons, end, handover, publish, question
from driver.telegram import update

from .client import Browser, NoAnswer, NotSent
from .customers import Bot, Customers
from .desk import attempt
from .history import History
from .telegram import BotAPI

Json = dict[str, Any]

TOKEN = "444444444:AAFakeTokenForTheStandInOfTelegram4"
RATINGS = {"enabled": True, "delaySeconds": 0}
PERSON = "Talk to a person"
# Each question's text, and a valid answer.
QUESTIONS = {
    "Order number?": "4512", "Your name?": "Ada", "Your email address?": "ada@example.com"}
ORDER, NAME, EMAIL = QUESTIONS
GREETING = "Hello"
ENDINGS = {
    "faq": "Nine to five", "noted": "Your order is on its way", "later": "We will write to you"}
MENU = {
    "start": "main", "timeoutSeconds": 3,
    "commands": [{"command": "order", "description": "Order", "step": "order"}],
    "steps": [
        buttons("main", GREETING,
                ("Opening hours", "faq"), ("Order", "order"), (PERSON, "person")),
        question("order", ORDER, "number", "order", "name"),
        question("name", NAME, "text", "given", "noted"),
        handover("person", "One moment", whenClosed="email"),
        question("email", EMAIL, "email", "email", "later"),
        *(end(step, text) for step, text in ENDINGS.items())]}
FIELDS = [{"key": key, "label": key, "type": "text"} for key in ("order", "given", "email")]
DAY, NIGHT = {"zone": "", "week": []}, {"zone": "UTC", "week": [], "outside": "route"}

CUSTOMERS_AT_ONCE, QUIET_CUSTOMERS_AT_ONCE = 4, 2
SECONDS_BETWEEN_QUIET_ACTIONS = (0.5, 1.5)
ACTIONS_PER_CUSTOMER = (4, 24)
SECONDS_BETWEEN_ACTIONS = 0.5
SECONDS_BETWEEN_LOOKS = 0.1
SECONDS_TO_READ = 0.15
SECONDS_OF_DAY, SECONDS_OF_NIGHT = 3.0, 7.0
# How often a customer who was asked nothing waits for the bot's next message.
PATIENCE = 0.7
# What a customer does next; the numbers are weights.
HABITS = {"obey": 50, "twice": 8, "text": 8, "photo": 4, "oldButton": 12, "oldReply": 8,
          "command": 10}


def set_up(admin: Any, project: str) -> None:
    """Gives a project the menu and the customer fields that its questions fill."""
    admin.put(f"/api/v1/projects/{project}/customer-schema", {"fields": FIELDS})
    publish(admin, project, MENU)


def buttons_of(message: Json) -> list[Json]:
    """The inline buttons of one of the bot's messages."""
    rows = message.get("reply_markup", {}).get("inline_keyboard", [])
    return [button for row in rows for button in row]


def forces_reply(message: Json) -> bool:
    """Whether one of the bot's messages is a prompt for a comment."""
    return bool(message.get("reply_markup", {}).get("force_reply"))


class MenuCustomer:
    """One customer after the other. Each knows only what Telegram shows in their chat."""

    def __init__(self, customers: Customers, bot: Bot, telegram: BotAPI, seed: str) -> None:
        self.customers = customers
        self.history: History = customers.history
        self.bot = bot
        self.telegram = telegram
        self.random = random.Random(f"{seed} menu customer")
        self.user = 0

    async def run(self) -> None:
        while not self.customers.stopping:
            self.user = self.bot.new_user()
            self.telegram.watch(self.user)
            await self._write(self.random.choice(["/start", "/start", "/order", "I need help"]))
            for _ in range(self.random.randint(*ACTIONS_PER_CUSTOMER)):
                await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_ACTIONS))
                if self.customers.stopping:
                    return
                await self._act()

    async def _act(self) -> None:
        chat: list[Json] = self.telegram.chats[self.user]
        last = chat[-1] if chat else {}
        keyboards = [each for each in chat if buttons_of(each)]
        prompts = [each for each in chat if forces_reply(each)]
        text = QUESTIONS.get(last.get("text", ""), "My refund never arrived")
        is_asked = last.get("text") in QUESTIONS or forces_reply(last) or buttons_of(last)
        if not is_asked and self.random.random() < PATIENCE:
            return
        [habit] = self.random.choices(list(HABITS), list(HABITS.values()))
        if habit == "obey" and buttons_of(last):
            await self._press(last)
        elif habit == "obey":
            # Telegram keeps a forced reply selected, whatever the bot has sent since.
            await self._write(text, reply_to=prompts[-1] if prompts else None)
        elif habit == "twice":
            await self._write(text, "Please hurry")
        elif habit == "photo":
            await self._write("")
        elif habit == "oldButton" and keyboards:
            await self._press(self.random.choice(keyboards))
        elif habit == "oldReply" and chat:
            await self._write(text, reply_to=self.random.choice(prompts or chat))
        elif habit == "command":
            await self._write(self.random.choice(["/start", "/order"]))
        else:
            await self._write("Where is my parcel?")

    async def _write(self, *texts: str, reply_to: Json | None = None) -> None:
        """Sends texts before the bot can answer the first. An empty text is a photo."""
        numbers = [self.telegram.next_message_id(self.user) for _ in texts]
        for number, text in zip(numbers, texts):
            message = self._message(number)
            if text:
                message["text"] = text
            else:
                message["photo"] = [
                    {"file_id": "photo", "file_unique_id": "p", "width": 90, "height": 90}]
            if text.startswith("/"):
                message["entities"] = [{"offset": 0, "length": len(text), "type": "bot_command"}]
            if reply_to:
                message["reply_to_message"] = reply_to
            call = self.history.invoke(
                "wrote", user=self.user, message=number, text=text,
                reply_to=reply_to["message_id"] if reply_to else None)
            await self._deliver(call, "message", message)

    async def _press(self, message: Json) -> None:
        button = self.random.choice(buttons_of(message))
        call = self.history.invoke(
            "pressed", user=self.user, data=button["callback_data"], label=button["text"])
        await self._deliver(call, "callback_query", {
            "id": str(self.bot.next_update), "from": self._sender(), "message": message,
            "chat_instance": "1", "data": button["callback_data"]})

    async def _deliver(self, call: Any, kind: str, content: Json) -> None:
        number, self.bot.next_update = self.bot.next_update, self.bot.next_update + 1
        await self.customers.deliver(call, self.bot, update(number, kind, content))

    def _sender(self) -> Json:
        return {"id": self.user, "is_bot": False, "first_name": "Customer", "language_code": "en"}

    def _message(self, number: int) -> Json:
        return {"message_id": number, "from": self._sender(), "date": int(time.time()),
                "chat": {"id": self.user, "first_name": "Customer", "type": "private"}}


class QuietCustomer(MenuCustomer):
    """Opens the menu, presses a button if it has arrived, and then waits for ever. Having written
    nothing, they are not handed over by the menu's timeout."""

    async def run(self) -> None:
        while not self.customers.stopping:
            self.user = self.bot.new_user()
            self.telegram.watch(self.user)
            await self._write("/start")
            await asyncio.sleep(self.random.uniform(*SECONDS_BETWEEN_QUIET_ACTIONS))
            if keyboard := next(filter(buttons_of, self.telegram.chats[self.user]), None):
                await self._press(keyboard)
            await asyncio.sleep(self.random.uniform(*SECONDS_BETWEEN_QUIET_ACTIONS))


class HastyAgent:
    """Reads a conversation, and ends it a moment later without looking again."""

    def __init__(self, history: History, browser: Browser, seed: str) -> None:
        self.history = history
        self.browser = browser
        self.random = random.Random(f"{seed} hasty agent")
        self.stopping = False

    async def run(self) -> None:
        while not self.stopping:
            await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_LOOKS))
            which = self.random.choice(["mine", "mine", "waiting"])
            sessions = (await self._get(f"/api/v1/sessions?list={which}")).get("items")
            if not sessions:
                continue
            session = self.random.choice(sessions)
            # A reply claims a waiting session, and lets the customer rate it.
            if which == "waiting" or self.random.random() < 0.7:
                await self._post("answered", session, "reply", {"text": "Solved"})
            if which == "mine":
                await self._finish(session)

    async def _finish(self, session: Json) -> None:
        page = await self._get(f"/api/v1/sessions/{session['id']}/history")
        if not page.get("items"):
            return
        await asyncio.sleep(self.random.expovariate(1 / SECONDS_TO_READ))
        await self._post(
            "finished", session, "complete" if self.random.random() < 0.85 else "return-to-bot",
            {"version": session["version"], "seen": page["index"]},
            seen=int(page["index"]), read_through=int(page["items"][-1]["ordinal"]))

    async def _get(self, path: str) -> Json:
        """The response's body; empty after any failure."""
        try:
            answer = await self.browser.call(self._node(), "GET", path)
        except (NotSent, NoAnswer):
            return {}
        return dict(answer.json()) if answer.status == 200 else {}

    async def _post(self, op: str, session: Json, verb: str, body: Json, **what: int) -> None:
        call = self.history.invoke(op, session=session["id"], **what)
        await attempt(call, self.browser.call(
            self._node(), "POST", f"/api/v1/sessions/{session['id']}/{verb}", body))

    def _node(self) -> int:
        return self.random.randrange(len(self.browser.clients))


async def turn_day_and_night(customers: Customers, admin: Browser, project: str) -> None:
    """Closes and opens the project in turn, until the customers stop."""
    nodes = itertools.cycle(range(len(admin.clients)))
    for hours, seconds in itertools.cycle([(NIGHT, SECONDS_OF_NIGHT), (DAY, SECONDS_OF_DAY)]):
        while not customers.stopping and not await attempt(
                customers.history.invoke("hours", zone=hours["zone"]),
                admin.call(next(nodes), "PUT", f"/api/v1/projects/{project}", {"hours": hours})):
            await asyncio.sleep(SECONDS_BETWEEN_ACTIONS)
        if customers.stopping:
            return
        await asyncio.sleep(seconds)
