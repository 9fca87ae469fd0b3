"""A project with some weeks of random clicks, sessions, ratings, sales and ad spend."""

import random
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from clicks import BROWSER
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from hurrying import button, log_time

ZONE = "Asia/Kolkata"
OPENS, CLOSES = time(9), time(17, 30)
WEEKDAYS = ["mon", "tue", "wed", "thu", "fri"]
TYPES = [{"key": key, "name": key.title(), "kind": key} for key in ("lead", "sale", "refund")]
STEPS = 60


def open_seconds(start, end):
    """The business hours between two moments, computed without the product."""
    zone = ZoneInfo(ZONE)
    first = start.astimezone(zone).date()
    days = [first + timedelta(count) for count in range((end - start).days + 2)]
    return sum(
        max(0, (min(end, datetime.combine(day, CLOSES, zone))
                - max(start, datetime.combine(day, OPENS, zone))).total_seconds())
        for day in days if day.weekday() < len(WEEKDAYS))


class RandomWeeks:
    """It skips time, so `cluster` must be a single node with its own fake Telegram server."""

    def __init__(self, cluster, seed, rates=None):
        self.cluster, self.dice = cluster, random.Random(seed)
        week = [{"day": day, "from": f"{OPENS:%H:%M}", "to": f"{CLOSES:%H:%M}"} for day in WEEKDAYS]
        self.desk = Desk(
            cluster, cluster.standin, ["Ana", "Wei", "Omar"], links=["ad", "video", "mail"],
            project={"hours": {"zone": ZONE, "week": week}, "assignOffline": {"afterSeconds": 0},
                     "ratings": {"enabled": True, "delaySeconds": 0}})
        cluster.standin.configure(self.desk.bot, rate_limited=False)
        self.admin, self.path = self.desk.admin, f"/api/v1/projects/{self.desk.id}"
        self.admin.put(f"{self.path}/outcome-types", {"types": TYPES, **(rates or {})})
        self.users, self.waiting = [], []
        self.skip_to_tuesday()
        self.start = log_time(self.desk)
        for _ in range(STEPS):
            for act in (self.visit, self.answer, self.rate, self.sell, self.spend):
                if self.dice.random() < 0.6:
                    act()
            cluster.settle()
            pause = self.dice.choice([90, 600, 7_200, 30_000, 50_000]) + self.dice.randrange(60)
            cluster.advance(pause, step=pause)
            self.renew_sign_ins()
        self.end = log_time(self.desk)

    def skip_to_tuesday(self):
        """A seed then gives the same weeks whenever the test runs."""
        now = log_time(self.desk).astimezone(ZoneInfo(ZONE))
        day = now.date() + timedelta(7 - (now.weekday() - 1) % 7)
        pause = int((datetime.combine(day, time(12), now.tzinfo) - now).total_seconds())
        self.cluster.advance(pause, step=pause)
        self.renew_sign_ins()

    def renew_sign_ins(self):
        accounts = [("admin", self.cluster.admin_password)] + [
            (each["login"], each["password"]) for each in self.desk.seeded.agents]
        for api, account in zip([self.admin, *self.desk.browsers.values()], accounts, strict=True):
            if api.attempt("GET", "/api/v1/me").status == 401:
                api.sign_in(*account)

    def get(self, report, **query):
        return self.admin.get(f"{self.path}/{report}", zone=ZONE, **query)

    def visit(self):
        """Few visitors click, so that they return across the ends of periods."""
        code = self.dice.choice(list(self.desk.links.values()))
        headers = {**BROWSER, "Accept-Language": self.dice.choice(["en", "de", "zh"])}
        answer = request(self.cluster[1].url, "GET", f"/{code}", headers)
        self.users.append(new_user())
        self.waiting.append(self.users[-1])
        self.cluster.standin.customer_opens(self.desk.bot, self.users[-1])
        self.desk.write(self.users[-1], "/start " + answer.headers["Location"].split("start=")[1])

    def serve(self, user):
        """The customer's agent, or one who claims them, replies and completes the session."""
        [session] = [each for each in self.admin.sessions("all", project=self.desk.id, fresh=1)
                     if each["customer"]["id"] == str(user)]
        path = f"/api/v1/sessions/{session['id']}"
        owner = session["owner"] or self.dice.choice(self.desk.seeded.agents)
        agent = self.desk.browser(owner["name"])
        if not session["owner"]:
            agent.post(f"{path}/claim", {"version": session["version"]})
        agent.post(f"{path}/reply", {"text": "Solved"})
        agent.act(agent.get(path), "complete")

    def answer(self):
        if self.waiting:
            self.serve(self.waiting.pop(self.dice.randrange(len(self.waiting))))

    def rate(self):
        user = new_user()
        self.cluster.standin.customer_opens(self.desk.bot, user)
        self.desk.write(user, "Help")
        self.serve(user)
        pressed = button(self.desk, user, f"{self.dice.randint(1, 5)} ★")
        sender = {"id": user, "is_bot": False, "first_name": "Customer"}
        self.desk.post_update(telegram.update(new_update_id(), "callback_query", {
            "id": str(user), "from": sender, "chat_instance": "1", "data": pressed["data"],
            "message": {"message_id": pressed["message_id"], "date": 1,
                        "chat": {"id": user, "type": "private"}}}))

    def money(self):
        return {"amount": f"{self.dice.randint(100, 90_000) / 100:.2f}",
                "currency": self.dice.choice(["USD", "USD", "USD", "EUR"])}

    def sell(self):
        if self.users:
            kind = self.dice.choice(["lead", "sale", "sale", "refund"])
            self.admin.post(f"{self.path}/customers/{self.dice.choice(self.users)}/outcomes",
                            {"type": kind, **self.money()})

    def spend(self):
        """The link `mail` is free."""
        link = self.dice.choice(self.desk.seeded.links[:2])["id"]
        day = log_time(self.desk).astimezone(ZoneInfo(ZONE)).date().isoformat()
        item = {"link": link, "day": day, **self.money()}
        self.admin.post(f"{self.path}/spend", {"items": [item]})
