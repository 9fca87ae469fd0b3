"""Customers, agents and a bot program that use every feature in a seeded random order."""

import random
from collections import Counter
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any

from chatting import PNG
from connected_chats import business_account, client_group, new_person
from driver import menus, outcomes
from driver.api import Api, ApiError, request
from driver.bot_api import PROGRAM_PATH, BotApi, BotApiError
from driver.translation import FakeTranslator
from office import Office

Json = dict[str, Any]
NAMES = ["Marta Kowalska", "陈 伟", "نور حداد", "<b>Tom</b> Okafor", "🙂"]
TEXTS = ["Hello", "Wo ist meine Bestellung?", "Line one\nline two", "<img src=x>", "a secret"]
FILE = {"file_id": "unknown", "file_unique_id": "unknown"}
CONTENTS: list[Json] = [
    {"photo": [{**FILE, "width": 9, "height": 9}]}, {"document": FILE, "caption": "My order"},
    {"voice": {**FILE, "duration": 2}}, {"sticker": {**FILE, "width": 9, "height": 9}},
    {"location": {"latitude": 0, "longitude": 0}}, {"dice": {"emoji": "🎲", "value": 3}},
    {"contact": {"phone_number": "+48 1", "first_name": ""}}, {"not_invented_yet": {}},
    {"text": "See this", "forward_origin": {"type": "hidden_user", "date": 1}},
    {"web_app_data": {"data": "{}", "button_text": "Order"}},
    {"successful_payment": {"currency": "XTR", "total_amount": 5, "invoice_payload": "a",
                            "telegram_payment_charge_id": "a", "provider_payment_charge_id": ""}}]
MENU = {"start": "main", "steps": [
    menus.buttons("main", "Hello", ("Order", "ask"), ("Person", "team"), ("Bye", "bye")),
    menus.question("ask", "Order number?", "text", "order", "team"),
    menus.handover("team", "One moment"), menus.end("bye", "Goodbye")]}
CUSTOMERS_PER_PROJECT = 4
# How often a step is tried on other customers before the round goes on without it.
ATTEMPTS = 12


class Workload:
    """Three projects: one with ratings and translation, one with a program, one with a menu.

    The office needs the agents Ana and Mia, who is a manager. `done` counts the steps that the
    node accepted.
    """

    def __init__(self, office: Office, seed: int) -> None:
        self.office, self.admin, self.dice = office, office.admin, random.Random(seed)
        self.agents: dict[str, Api] = {name: office.api_of(name) for name in office.agents}
        self.plain = office.project
        self.shop = office.add_project("Shop", botProgram={"enabled": True})
        self.guided = office.add_project("Menu")
        self.projects = [self.plain, self.shop, self.guided]
        self.program = BotApi(office.url + PROGRAM_PATH, office.tokens[self.shop])
        for project in self.projects:
            self._configure(project)
        self.admin.put(f"/api/v1/projects/{self.plain}/translation",
                       FakeTranslator(office.standin).settings())
        menus.publish(self.admin, self.guided, MENU)
        self.account, self.group = business_account(office), client_group(office)
        self.project_of: dict[int, str] = {}
        self.chats = [self._new_chat(project) for project in self.projects * CUSTOMERS_PER_PROJECT]
        self.done: Counter[str] = Counter()
        self.steps: list[Callable[[str, int], object]] = [
            getattr(self, name) for name in dir(self)
            if name.startswith(("customer_", "agent_", "program_", "manager_"))]

    def _configure(self, project: str) -> None:
        path = f"/api/v1/projects/{project}"
        self.office.standin.configure(self.office.bots[project], rate_limited=False)
        self.admin.put(f"{path}/members", self.office.members)
        self.admin.put(path, {"ratings": {"enabled": True, "delaySeconds": 0}})
        self.admin.put(f"{path}/desk", {"tags": ["order"]})
        self.admin.put(f"{path}/customer-schema", {"fields": [{"key": "order", "type": "text"}]})
        self.admin.put(f"{path}/moderation", {"rules": [
            {"text": "secret", "match": "word", "direction": "in", "action": "confirm"}]})
        outcomes.enable(self.admin, project)

    def run(self, rounds: int) -> None:
        """Takes every step once per round."""
        for _ in range(rounds):
            for step in self.dice.sample(self.steps, len(self.steps)):
                self.done[step.__name__] += any(self._try(step) for _ in range(ATTEMPTS))

    def _try(self, step: Callable[[str, int], object]) -> bool:
        """A step returns False, or is refused, if the customer's state does not allow it."""
        try:
            return step(*self.dice.choice(self.chats)) is not False
        except (ApiError, BotApiError) as error:
            if error.status >= 500:
                raise
            return False

    def _new_chat(self, project: str) -> tuple[str, int]:
        user = self.office.customer_writes(self.dice.choice(NAMES), "Hi", project=project)
        self.project_of[user] = project
        return project, user

    def _session(self, user: int) -> Json:
        path = f"/api/v1/projects/{self.project_of[user]}/customers/{user}/summary"
        session: Json = self.admin.get(path)["session"]
        return session

    def _owner(self, user: int) -> tuple[Api, str]:
        """The client of the session's agent, or of the manager, and the session's path."""
        session = self._session(user)
        name = session["owner"]["name"] if session["owner"] else "Mia"
        return self.agents[name], f"/api/v1/sessions/{session['id']}"

    def _act(self, user: int, verb: str, by: str | None = None, **body: object) -> None:
        api, path = self._owner(user)
        (self.agents[by] if by else api).act(self.admin.get(path), verb, **body)

    def _update(self, project: str, user: int, kind: str, **content: object) -> None:
        sender = {"id": user, "is_bot": False, "first_name": "Marta"}
        self.office.webhook({kind: {
            "from": sender, "user": sender, "chat": {"id": user, "type": "private"},
            "date": 1_770_000_000, **content}}, project)

    def _press(self, project: str, user: int, data: str, message: int = 1) -> None:
        self._update(
            project, user, "callback_query", id=str(next(self.office.numbers)), chat_instance="1",
            data=data,
            message={"message_id": message, "date": 1, "chat": {"id": user, "type": "private"}})

    def _last(self, user: int, sender: str) -> Json | None:
        items = self.admin.history(self._session(user)["id"])
        return next((item for item in reversed(items) if item["kind"] == "message"
                     and item["from"] == sender and item.get("number")), None)

    def customer_writes(self, project: str, user: int) -> None:
        self.office.customer_writes(self.dice.choice(NAMES), self.dice.choice(TEXTS), user, project)

    def customer_sends_everything(self, project: str, user: int) -> None:
        for content in self.dice.sample(CONTENTS, len(CONTENTS)):
            self._update(project, user, "message", message_id=next(self.office.numbers), **content)

    def customer_stops(self, project: str, user: int) -> None:
        self.office.customer_writes("Marta", self.dice.choice(["/stop", "/stop it"]), user, project)

    def manager_changes_a_subscription(self, project: str, user: int) -> None:
        for is_unsubscribed in (True, False):
            self.agents["Mia"].put(f"/api/v1/projects/{project}/customers/{user}/subscription",
                                   {"isUnsubscribed": is_unsubscribed})

    def customer_edits(self, project: str, user: int) -> None:
        number = int((self._last(user, "customer") or {"number": 1})["number"])
        self._update(project, user, "edited_message", message_id=number, text="No secret",
                     edit_date=1_770_000_001)

    def customer_reacts(self, project: str, user: int) -> None:
        self._update(project, user, "message_reaction", message_id=1, old_reaction=[],
                     new_reaction=[{"type": "emoji", "emoji": "👍"}])

    def customer_presses(self, project: str, user: int) -> bool:
        """Any button of a menu, a rating, a broadcast or the program, however old."""
        buttons = [
            (each["callback_data"], message["message_id"])
            for message in self.office.standin.chat(self.office.bots[project], user)
            for row in message.get("reply_markup", {}).get("inline_keyboard", [])
            for each in row if "callback_data" in each]
        if buttons:
            self._press(project, user, *self.dice.choice(buttons))
        return bool(buttons)

    def customer_walks_the_menu(self, _project: str, _user: int) -> None:
        project, user = chat = self._new_chat(self.guided)
        self.chats.append(chat)
        button = self.office.standin.button(self.office.bots[project], user, "Order")
        self._press(project, user, button["data"], button["message_id"])
        self.office.customer_writes("Marta", "4512", user, project)

    def customer_rates(self, _project: str, _user: int) -> None:
        project, user = chat = self._new_chat(self.plain)
        self.chats.append(chat)
        self.agent_replies(project, user)
        self._act(user, "complete")
        label = f"{self.dice.randint(1, 5)} ★"
        button = self.office.standin.button(self.office.bots[project], user, label)
        self._press(project, user, button["data"], button["message_id"])

    def customer_asks_again_after_completion(self, _project: str, _user: int) -> None:
        """The second press opens a session without a message."""
        project, user = self._new_chat(self.shop)
        self._press(project, user, "roundhouse:agent")
        self._act(user, "complete")
        self._press(project, user, "roundhouse:agent")

    def customer_blocks_or_unblocks(self, project: str, user: int) -> None:
        for status in ["kicked", "member"][:self.dice.randint(1, 2)]:
            self._update(project, user, "my_chat_member", new_chat_member={"status": status})

    def program_talks(self, project: str, user: int) -> bool:
        if project != self.shop:
            return False
        rows = [[{"text": "Buy", "callback_data": "buy"}, {"text": "Web", "url": "https://t.me/a"}]]
        sent = [self.program.call("sendMessage", chat_id=user, text=text,
                                  reply_markup={"inline_keyboard": rows}) for text in TEXTS[:2]]
        self.program.call("editMessageText", chat_id=user, message_id=sent[0]["message_id"],
                          text="Sold out")
        self.program.call("deleteMessage", chat_id=user, message_id=sent[1]["message_id"])
        return True

    def program_hands_over(self, project: str, user: int) -> object:
        return project == self.shop and self.program.call("requestAgent", chat_id=user, note="VIP")

    def agent_replies(self, _project: str, user: int) -> None:
        api, path = self._owner(user)
        api.post(f"{path}/reply", {"text": self.dice.choice(TEXTS)})

    def agent_is_refused_by_telegram(self, project: str, user: int) -> None:
        api, path = self._owner(user)
        self.office.standin.post(f"/standin/bots/{self.office.bots[project]}/faults", {
            "method": "sendDocument", "effect": "fail", "code": self.dice.choice([400, 502]),
            "description": "Something is wrong"})
        self._upload(api, path, "document")

    def agent_completes_an_undelivered_reply(self, _project: str, _user: int) -> None:
        project, user = self._new_chat(self.plain)
        self.agent_is_refused_by_telegram(project, user)
        self._act(user, "complete")

    def agent_translates(self, _project: str, _user: int) -> None:
        project, user = self._new_chat(self.plain)
        self.office.customer_writes("Marta", TEXTS[1], user, project)
        api, path = self._owner(user)
        ordinal = (self._last(user, "customer") or {})["ordinal"]
        api.post(f"{path}/translations", {"languages": ["en"], "ordinals": [ordinal]})

    def agent_sends_a_photo(self, _project: str, user: int) -> None:
        self._upload(*self._owner(user), "photo")

    def _upload(self, api: Api, path: str, kind: str) -> None:
        headers = {"Cookie": api.cookie, "Origin": api.url, "Content-Type": "image/png"}
        answer = request(api.url, "POST", f"{path}/files?kind={kind}&name=a.png", headers, PNG)
        if answer.status != 201:
            raise ApiError("POST", path, answer.status, answer.headers, answer.body)

    def agent_revises(self, project: str, user: int) -> None:
        self.agent_replies(project, user)
        api, path = self._owner(user)
        reply = [item for item in self.admin.history(path.rpartition("/")[2])
                 if item["kind"] == "message" and item["from"] == "agent"][-1]
        method, body = self.dice.choice([("PUT", {"text": "Corrected"}), ("DELETE", None)])
        api.send(method, f"{path}/messages/{reply['ordinal']}", body)

    def agent_takes_notes(self, _project: str, user: int) -> None:
        api, path = self._owner(user)
        api.post(f"{path}/notes", {"text": "Call back"})
        api.post(f"{path}/remarks", {"text": "@Mia look", "mentions": [self.office.ids["Mia"]]})
        api.post(f"{path}/tags", {"add": ["order"]})
        items = api.get(f"{path}/history")["items"]
        private, team = [each for each in items if each["kind"] in ("noted", "remarked")][-2:]
        api.send("DELETE", f"{path}/notes/{private['ordinal']}")
        api.send("PUT", f"{path}/notes/{team['ordinal']}", {"text": "@Mia look again"})

    def agent_transfers(self, _project: str, user: int) -> None:
        to = self.office.ids[self.dice.choice(sorted(self.agents))]
        self._act(user, "transfer", to=to, remark="Yours", confirm=True)

    def agent_unassigns(self, _project: str, user: int) -> None:
        self._act(user, "give-back")

    def agent_snoozes(self, project: str, user: int) -> None:
        self.agent_replies(project, user)
        self._act(user, "snooze", until=(datetime.now(UTC) + timedelta(hours=1)).isoformat())

    def agent_returns_to_bot(self, _project: str, user: int) -> None:
        self._act(user, "return-to-bot")

    def agent_completes(self, _project: str, user: int) -> None:
        self._act(user, "complete")

    def customer_writes_to_the_account(self, _project: str, _user: int) -> None:
        person = new_person(self.office, self.dice.choice(NAMES))
        first = self.account.customer_writes(person, self.dice.choice(TEXTS))
        self.account.greets(person, "Away")
        answer = self.account.owner_writes(person, kind="photo", caption="This one?")
        self.account.delete(person, self.dice.choice([first, answer]))

    def customer_writes_in_the_group(self, _project: str, _user: int) -> None:
        person = new_person(self.office, self.dice.choice(NAMES))
        first = self.group.write(person, self.dice.choice(TEXTS))
        self.group.write_anonymously("Agreed", reply_to=first)
        self.group.channel_posts("News")
        self.group.edit(first, "Corrected")
        if self.dice.randint(0, 1):
            self.admin.send("DELETE", f"/api/v1/projects/{self.plain}/customers/{person}")

    def manager_reopens(self, _project: str, user: int) -> None:
        self._act(user, "reopen")

    def manager_takes_over(self, _project: str, user: int) -> None:
        self._act(user, "take-over", by="Mia")

    def manager_blocks(self, project: str, user: int) -> None:
        for is_blocked in [True, False][:self.dice.randint(1, 2)]:
            self.admin.post(f"/api/v1/projects/{project}/customers/{user}/block",
                            {"blocked": is_blocked})

    def manager_records_outcomes(self, project: str, user: int) -> None:
        outcomes.record(self.admin, project, user, "lead")
        outcomes.record(self.admin, project, user, amount="19.90", currency="EUR")

    def manager_adds_a_customer_by_id(self, project: str, _user: int) -> None:
        user = next(self.office.numbers)
        self.admin.patch(f"/api/v1/projects/{project}/customers/{user}/profile",
                         {"fields": {"order": "1"}})
        self._press(project, user, "roundhouse:agent")

    def manager_broadcasts(self, project: str, _user: int) -> None:
        path = f"/api/v1/projects/{project}"
        name = f"Offer {next(self.office.numbers)}"
        broadcast = self.admin.post(f"{path}/broadcasts", {
            "name": name, "audience": "all", "text": "Sale", "buttons": [{"label": "Yes"}]})
        self.admin.post(f"{path}/broadcasts/{broadcast['id']}/start")
        # A customer without a session answers, so the history gets a copy of the broadcast.
        self._press(project, next(self.office.numbers), f"roundhouse:b:{broadcast['id']}:0")

    def manager_erases(self, project: str, user: int) -> None:
        self.admin.send("DELETE", f"/api/v1/projects/{project}/customers/{user}")
        self.chats[self.chats.index((project, user))] = self._new_chat(project)
