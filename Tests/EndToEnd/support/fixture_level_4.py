"""The part of a stored data directory that needs feature level 4. See make_fixture.py.

`use_level_4` returns the IDs of what it made, and `facts_since_level_4` reads that back.
"""

import contextlib
from datetime import UTC, datetime, timedelta

from ad_platform import AdPlatform
from desk import Desk, new_user
from driver import menus, outcomes
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.translation import FakeTranslator
from driver.waiting import wait_until
from push_service import PushService

ALL = ("view", "reply", "transfer", "manage")
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
FIELDS = [{"key": "order", "label": "Order", "type": "number"}]
# What is compared of each session, project and customer.
SESSION = ("state", "version", "tags", "snoozedUntil", "botOnly")
SETTINGS = ("botProgram", "ratings", "replyTargetSeconds", "pushNotifications",
            "phoneAvailabilitySeconds", "preferPreviousAgent", "clickIdParameter")


class Project(Desk):
    """A project whose customers, named after their roles, write through the stand-in."""

    def __init__(self, cluster, standin, agent, **settings):
        super().__init__(
            cluster, standin, [agent], permissions=ALL, limits=NO_LIMITS, links=["ad"], project={
                "intake": "polling", "assignOffline": {"afterSeconds": 0}, "goneSeconds": 0,
                "firstReplySeconds": 0, "autoCompleteSeconds": 0, **settings})
        standin.configure(self.bot, rate_limited=False)
        self.url = f"/api/v1/projects/{self.id}"
        self.agent = self.browser(agent)
        self.users = {}
        self.admin.put(f"{self.url}/customer-schema", {"fields": FIELDS})

    def chat(self, role):
        return self.bot, self.users[role]

    def session(self, role):
        return self.admin.get(f"{self.url}/customers/{self.users[role]}/summary")["session"]

    def arrives(self, role, text="Hello"):
        self.users[role] = new_user()
        self.standin.set_language(self.users[role], "en")
        self.writes(role, text)

    def writes(self, role, text):
        self.standin.customer_writes(*self.chat(role), text)
        self.wait_item(role, lambda item: item.get("text", "").startswith(text.split()[0]))

    def wait_item(self, role, matches):
        def find():
            session = self.session(role)
            return session and any(map(matches, self.admin.history(session["id"])))

        wait_until(f"the history of {role!r} has the item", find)

    def wait_delivery(self, role, text, delivery="sent"):
        self.wait_item(
            role, lambda item: (item.get("text"), item.get("delivery")) == (text, delivery))

    def act(self, role, verb, **body):
        return self.agent.post(f"/api/v1/sessions/{self.session(role)['id']}/{verb}", body)

    def change(self, role, verb, **body):
        self.agent.act(self.session(role), verb, **body)

    def serve(self, role):
        """The agent answers a customer and completes the session."""
        self.act(role, "reply", text="Solved")
        self.wait_delivery(role, "Solved")
        self.change(role, "complete")

    def made(self, *parts):
        """`parts` are the paths below the project whose responses are compared."""
        return {"id": self.id, "customers": self.users, "parts": ["customer-schema", *parts]}


def use_program(cluster, standin):
    """A bot program that has left updates in its backlog, and handovers in both directions."""
    project = Project(cluster, standin, "Pat", botProgram={
        "enabled": True, "handoverCommands": ["/agent"], "unreachableSeconds": 86_400,
        "idleSeconds": 604_800})
    project.arrives("with the program", "Pizza")
    program = BotApi(cluster[1].url + PROGRAM_PATH, project.token)
    wait_until("the program gets an update", program.poll)
    # The next poll confirms it.
    program.poll()
    program.call(
        "sendMessage", chat_id=project.users["with the program"], text="Which size?",
        reply_markup={"inline_keyboard": [[{"text": "Large", "callback_data": "large"}]]})
    chat = project.chat("with the program")
    standin.customer_acts(*chat, "press", **standin.button(*chat, "Large"))
    project.writes("with the program", "Olives")
    for role in ("handed over", "returned"):
        project.arrives(role)
        project.writes(role, "/agent")
    project.change("returned", "return-to-bot")
    return {**project.made(), "token": project.token}


def use_menu(cluster, standin):
    """Conversations at each kind of step of a published menu, and a newer draft."""
    project = Project(cluster, standin, "Mel")
    picture = menus.store_picture(project.admin, project.id, "logo.png", 4, 4)
    menu = {"start": "main", "timeoutSeconds": 3600, "steps": [
        menus.buttons("main", {"default": "Choose", "zh": "请选择"}, ("Order", "order"),
                      ("Hours", "hours"), ("Person", "team"), picture=picture),
        menus.question("order", "Number?", "number", "order", "team"),
        menus.end("hours", "From 9 to 5"), menus.handover("team", "One moment")]}
    menus.publish(project.admin, project.id, menu)
    project.admin.put(f"{project.url}/menu/draft", {**menu, "start": "order"})
    for role, label, text in [
            ("at the buttons", None, "Choose"), ("at the question", "Order", "Number?"),
            ("at the end", "Hours", "From 9 to 5"), ("handed over", "Order", "Number?")]:
        project.arrives(role, "/start")
        if label:
            standin.press(*project.chat(role), label)
        project.wait_delivery(role, text)
    project.writes("handed over", "4711")
    project.wait_delivery("handed over", "One moment")
    button = standin.button(*project.chat("at the buttons"), "Person")
    return {**project.made("menu"), "button": button}


def use_ratings(cluster, standin):
    """Ratings at each step, in sessions that leave memory as soon as they can. A poor score and,
    from level 5, an open comment prompt keep a session in memory."""
    project = Project(
        cluster, standin, "Ray", reopenSeconds=0, ratings={"enabled": True, "delaySeconds": 0})
    for role in ("commented", "asked for a comment", "asked for a score", "silent"):
        project.arrives(role)
        project.serve(role)
    standin.press(*project.chat("commented"), "1 ★")
    standin.reply(*project.chat("commented"), "Too slow")
    project.wait_item("commented", lambda item: item.get("rating", {}).get("step") == "commented")
    standin.press(*project.chat("asked for a comment"), "5 ★")
    prompt = wait_until(
        "the prompt", lambda: standin.screen(*project.chat("asked for a comment"))["force_reply"])
    button = standin.button(*project.chat("asked for a score"), "4 ★")
    return {**project.made(), "prompt": prompt, "button": button}


def sell(project, platform):
    """A customer from a link, with a profile, a sale and its delivered conversion."""
    admin = project.admin
    outcomes.enable(admin, project.id)
    destination = admin.post(f"{project.url}/conversion-destinations", {
        "name": "Tracker", "type": "postback", "url": platform.url + "/sale?id={click_id}",
        "events": [{"on": "outcome", "outcome": "sale", "name": "sale"}]})["id"]
    click = request(project.cluster[1].url, "GET", f"/{project.links['ad']}?subid=c1",
                    {"User-Agent": "Firefox"})
    wait_until("the click is stored", lambda: project.cluster[1].status()["spooledClicks"] == 0)
    project.arrives("buyer", "/start " + click.headers["Location"].partition("start=")[2])
    user = project.users["buyer"]
    admin.patch(f"{project.url}/customers/{user}/profile", {"fields": {"order": 4512}})
    outcomes.record(admin, project.id, user, amount="19.90", currency="USD", transactionId="t1")
    deliveries = f"conversion-destinations/{destination}/deliveries"
    wait_until("the conversion", lambda: admin.get(f"{project.url}/{deliveries}")["items"])
    project.serve("buyer")
    return deliveries


def broadcast(project):
    """A finished broadcast to a segment, and a draft with a stored file."""
    admin, path = project.admin, f"{project.url}/broadcasts"
    segment = admin.post(f"{project.url}/segments", {"name": "All", "filter": {}})["id"]
    body = {"name": "Sale", "segmentId": segment, "text": {"default": "Sale", "zh": "促销"}}
    sent = f"{path}/{admin.post(path, body)['id']}"
    admin.post(f"{sent}/start")
    wait_until("the broadcast is done", lambda: admin.get(sent)["state"] == "done")
    admin.post(path, {**body, "fileId": menus.store_picture(admin, project.id, "ad.png", 2, 2)})


def use_shop(cluster, standin, platform, push):
    """Sales, broadcasts and the inbox's features."""
    project = Project(
        cluster, standin, "Sam", clickIdParameter="subid", replyTargetSeconds=86_400,
        preferPreviousAgent=True, pushNotifications=True, phoneAvailabilitySeconds=3600)
    admin = project.admin
    deliveries = sell(project, platform)
    broadcast(project)

    file = menus.store_picture(admin, project.id, "map.png", 3, 3)
    admin.put(f"{project.url}/desk", {
        "cannedReplies": [{"name": "map", "text": "Here", "files": [{"id": file}]}]})

    project.arrives("translated", "Wo ist meine Bestellung?")
    admin.put(f"{project.url}/translation", FakeTranslator(standin).settings())
    project.act("translated", "translations", languages=["en"], ordinals=["0"])
    project.act("translated", "reply", text="Bald", original={"text": "Soon", "language": "en"})
    project.wait_delivery("translated", "Bald")
    project.act("translated", "remarks", text="@admin",
                mentions=[admin.get("/api/v1/me")["agent"]["id"]])

    project.arrives("snoozed")
    project.act("snoozed", "reply", text="I will write next year")
    project.wait_delivery("snoozed", "I will write next year")
    until = datetime.now(UTC) + timedelta(days=365)
    project.change("snoozed", "snooze", until=until.isoformat(timespec="seconds"))

    project.arrives("uncertain")
    standin.post(f"/standin/bots/{project.bot}/faults",
                 {"method": "sendMessage", "effect": "drop_afterwards"})
    project.act("uncertain", "reply", text="Perhaps")
    project.wait_delivery("uncertain", "Perhaps", "uncertain")
    project.change("uncertain", "complete")

    admin.post("/api/v1/me/push/devices", push.subscribe().json)
    return project.made(
        "desk", "segments", "broadcasts", "outcome-types", "conversion-destinations", deliveries)


def evicted_sessions(node):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    [line] = [line for line in text.splitlines() if line.startswith("roundhouse_sessions_evicted")]
    return int(line.split()[1])


def use_level_4(cluster, standin):
    """Makes four projects. The node must use the stand-in and allow private addresses."""
    with contextlib.closing(AdPlatform()) as platform, PushService() as push:
        made = {
            "ratings": use_ratings(cluster, standin), "program": use_program(cluster, standin),
            "menu": use_menu(cluster, standin), "shop": use_shop(cluster, standin, platform, push)}
    wait_until("sessions are evicted", lambda: evicted_sessions(cluster[1]) >= 2)
    return made


def only(record, fields):
    return {name: record[name] for name in fields if name in record}


def without(record, *fields):
    return {name: value for name, value in record.items() if name not in fields}


def facts_of_customer(admin, url):
    session = admin.get(f"{url}/summary")["session"]
    return {
        **only(session, SESSION),
        "owner": session["owner"] and session["owner"]["name"],
        "profile": admin.get(f"{url}/profile")["fields"],
        "history": [without(item, "decision") for item in admin.history(session["id"])],
    }


def facts_since_level_4(admin, made):
    """What a later release must find of `use_level_4`."""
    facts = {}
    for name, project in made.items():
        url = f"/api/v1/projects/{project['id']}"
        facts[name] = {
            "settings": only(admin.get(url), SETTINGS),
            # The log index grows, and a menu's problems are computed by the release that reads it.
            **{part: without(admin.get(f"{url}/{part}"), "index", "problems")
               for part in project["parts"]},
            "customers": {role: facts_of_customer(admin, f"{url}/customers/{user}")
                          for role, user in project["customers"].items()}}
    program, shop = (f"/api/v1/projects/{made[name]['id']}" for name in ("program", "shop"))
    return {
        **facts,
        "backlog": admin.get(f"{program}/bot-program")["backlog"]["updates"],
        "translation": only(admin.get(f"{shop}/translation"), ("enabled", "service", "url")),
        "mentions": [each["session"] for each in admin.get("/api/v1/me/mentions")["items"]],
        "devices": [each["id"] for each in admin.get("/api/v1/me/push")["devices"]],
    }
