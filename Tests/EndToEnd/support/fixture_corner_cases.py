"""Inputs for a stored data directory whose results depend on the feature level.

Nothing here expects a result. The stored log and digest pin what the release did, so a later
release fails test_levels.py if it changes one of these cases at a released level.
"""

import time

from desk import new_update_id
from driver import menus, telegram
from driver.waiting import wait_until
from fixture_level_4 import FIELDS, Project
from push_service import PushService

# Above the IDs that the stand-in gives to updates and messages.
LATER = 5000
ALWAYS_CLOSED = {
    "zone": "UTC", "week": [{"day": "mon", "from": "09:00", "to": "17:00"}],
    "closures": [{"from": "2020-01-01T00:00", "to": "2100-01-01T00:00"}]}


class Driven(Project):
    """A project whose updates come by webhook, so each has been applied when its call returns."""

    def __init__(self, cluster, standin, agent, **settings):
        super().__init__(cluster, standin, agent, **settings)
        self.admin.put(f"{self.url}/customer-schema", {"fields": [
            *FIELDS, *({"key": key, "label": key, "type": "text"} for key in ("mail", "phone"))]})

    def post(self, role, kind, content):
        sender = {"id": self.users[role], "is_bot": False, "first_name": "Customer"}
        body = telegram.update(LATER + new_update_id(), kind, {"from": sender, **content})
        assert self.post_update(body).status == 200
        self.wait_outbox(role)

    def message(self, role, **fields):
        return {"message_id": LATER + new_update_id(), "date": int(time.time()),
                "chat": {"id": self.users[role], "type": "private"}, **fields}

    def sends(self, role, **fields):
        self.post(role, "message", self.message(role, **fields))

    def button(self, role, label):
        return self.standin.button(*self.chat(role), label)

    def presses(self, role, button):
        self.post(role, "callback_query", {
            "id": str(new_update_id()), "data": button["data"],
            "message": self.message(role, message_id=button["message_id"])})

    def chooses(self, role, label):
        """A new customer starts the menu and presses a button."""
        self.arrives(role, "/start")
        self.wait_outbox(role)
        self.presses(role, self.button(role, label))

    def wait_outbox(self, role):
        wait_until(f"{role!r} has no unsent message", lambda: all(
            item.get("delivery") in (None, "sent", "uncertain", "failed")
            for item in self.admin.history(self.session(role)["id"])))


def misuse_menu(cluster, standin):
    project = Driven(cluster, standin, "Max", hours=ALWAYS_CLOSED)
    pool = project.admin.post(f"{project.url}/pools", {"name": "Sales", "only": {"tags": ["s"]}})
    menus.publish(project.admin, project.id, {"start": "main", "steps": [
        menus.buttons("main", "Choose", ("FAQ", "faq"), ("Buy", "order"), ("Person", "person")),
        menus.end("faq", "Two days"),
        menus.question("order", "Number?", "number", "order", "phone"),
        menus.question("phone", "Phone?", "phone", "phone", "sales"),
        menus.handover("sales", "One moment", poolId=pool["id"]),
        menus.handover("person", whenClosed="mail"),
        menus.question("mail", "Email?", "email", "mail", "bye"), menus.end("bye", "Bye")]})

    project.chooses("old button", "FAQ")
    project.presses("old button", project.button("old button", "Person"))
    project.chooses("at night", "Person")
    project.sends("at night", text="ada@example.com")
    project.chooses("quick", "Buy")
    project.sends("quick", text="1")
    project.sends("quick", text="+12025550100", message_id=1)
    project.chooses("contact", "Buy")
    project.sends("contact", text="2")
    project.sends("contact", contact={
        "phone_number": "+12025550101", "first_name": "Ada", "user_id": project.users["contact"]})
    project.chooses("wrong twice", "Buy")
    for text in ("blue", "red"):
        project.sends("wrong twice", text=text)
    project.admin.put(project.url, {"messagesPerMinute": 1})
    project.chooses("over the rate", "Buy")
    project.presses("over the rate", project.button("over the rate", "FAQ"))


def misuse_ratings(cluster, standin):
    project = Driven(
        cluster, standin, "Rob", reopenSeconds=0, ratings={"enabled": True, "delaySeconds": 0})
    prompts = {}
    for role in ("twice", "in the menu"):
        project.arrives(role)
        project.serve(role)
        project.presses(role, project.button(role, "5 ★"))
        prompts[role] = {"message_id": standin.screen(*project.chat(role))["force_reply"]}
    for text in ("Good", "My refund never arrived"):
        project.sends("twice", text=text, reply_to_message=prompts["twice"])
    menus.publish(project.admin, project.id, {"start": "order", "steps": [
        menus.question("order", "Number?", "number", "order", "team"), menus.handover("team")]})
    project.sends("in the menu", text="Hello")
    project.sends("in the menu", text="4512", reply_to_message=prompts["in the menu"])


def fail_after_complete(cluster, standin):
    project = Driven(cluster, standin, "Flo")
    project.arrives("unserved")
    standin.configure(project.bot, rate_limited=False, delay_milliseconds=500)
    standin.post(f"/standin/bots/{project.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 502, "description": "Bad Gateway"})
    project.act("unserved", "reply", text="Perhaps")
    project.change("unserved", "complete")
    project.wait_outbox("unserved")


def interrupt_program(cluster, standin):
    project = Driven(cluster, standin, "Pia", botProgram={
        "enabled": True, "handoverCommands": ["/agent"], "duringHandover": "refuse",
        "unreachableSeconds": 1})
    project.arrives("unanswered")
    project.arrives("handed over", "/agent")
    project.presses("handed over", {"message_id": 1, "data": "buy"})
    project.sends("handed over", web_app_data={"button_text": "Order", "data": '{"pizzas":2}'})
    project.sends("handed over", successful_payment={
        "currency": "XTR", "total_amount": 5, "telegram_payment_charge_id": "c1"})
    wait_until("the program is unreachable", lambda: project.session("unanswered")["owner"])


def leave_phone(cluster, standin):
    project = Driven(
        cluster, standin, "Phil", pushNotifications=True, phoneAvailabilitySeconds=3600,
        phoneOpenSeconds=1, assignOffline="never")
    with PushService() as push:
        project.agent.post("/api/v1/me/push/devices", push.subscribe().json)
        project.open_console("Phil")
        project.agent.put("/api/v1/me/phone-availability", {"seconds": 2})
        project.arrives("at the console")
        project.close_console("Phil")
        project.arrives("on the phone")
        project.sends("at the console", text="Still there?")
        wait_until("the availability ends",
                   lambda: "phoneUntil" not in project.agent.get("/api/v1/me")["agent"])


def add_corner_cases(cluster, standin):
    """Makes five projects. The node must use the stand-in and allow private addresses."""
    for add in (misuse_menu, misuse_ratings, fail_after_complete, interrupt_program, leave_phone):
        add(cluster, standin)
