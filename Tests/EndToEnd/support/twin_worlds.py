"""Single-node clusters built from a seed, with or without data that a caller may not see."""

import datetime
import random
import time
import urllib.parse

from driver import telegram
from driver.api import Api, request
from driver.seeding import ALL_PERMISSIONS, SECRET, administrator

BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0"}
WORDS = ("refund", "parcel", "card", "4111", "退款")
# Texts that only hidden data has.
HIDDEN_WORDS = ("4111222233334444", "zebra")
# No log index of these clusters gets this far.
UNUSED_ID = "900000"
# Every id is at least this, and every count of visible things is less.
FIRST_ID = 100
# Every world begins at this time, so that all its data falls into the same hour and day.
BEGINNING = datetime.datetime(2026, 3, 4, 12, 5, tzinfo=datetime.UTC)


class World:
    """Project Home, with agents Ana and Wei (reply) and the manager Mia.

    Wei is online and takes every customer who comes without a link. The link `home` leads to a pool
    of Ana alone, who is away, so its customers wait until she claims them.
    """

    def __init__(self, new_cluster, standin, first_id=0):
        self.cluster = new_cluster(
            nodes=1, start=False, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})
        self.clock_offset = BEGINNING.timestamp() - time.time()
        self.cluster[1].shim.set_clock(self.clock_offset)
        self.cluster.start()
        self.url = self.cluster[1].url
        self.hook_url = f"{standin.url}/unused"
        self.admin = administrator(self.url, self.cluster.admin_password)
        while self.admin.index < first_id:
            self.admin.put("/api/v1/me/presence", {"away": True})
        self.updates = 0
        self.ids, self.browsers = {}, {}
        for name in ("Ana", "Wei", "Mia"):
            self.add_agent(name)
        for name in ("Ana", "Mia"):
            self.browsers[name].put("/api/v1/me/presence", {"away": True})
        self.home = self.add_project("home", {
            "Ana": ["reply", "transfer"], "Wei": ["reply", "transfer"], "Mia": ALL_PERMISSIONS,
        }, pool_of="Ana")
        self.other = None
        self.sessions, self.hidden_sessions = [], []

    def now(self):
        """The time on the node's clock."""
        seconds = time.time() + self.clock_offset + self.cluster.skipped
        return datetime.datetime.fromtimestamp(seconds, datetime.UTC)

    def add_agent(self, name):
        """An account without limits, signed in."""
        account = {"login": name.lower(), "name": name, "password": f"password of {name}"}
        self.ids[name] = self.admin.post("/api/v1/agents", account)["id"]
        self.admin.put(f"/api/v1/agents/{self.ids[name]}", {"openLimit": 0, "newPerMinute": 0})
        self.browsers[name] = Api(self.url)
        self.browsers[name].sign_in(account["login"], account["password"])

    def add_project(self, name, members, pool_of):
        """A project without a bot token, with a pool, a link and a hook that is off."""
        project = self.admin.post("/api/v1/projects", {
            "name": name, "botUsername": f"{name}_bot", "webhookSecret": SECRET,
            "messagesPerMinute": 0, "assignOffline": "never"})["id"]
        path = f"/api/v1/projects/{project}"
        self.admin.put(f"{path}/members", [
            {"agent": self.ids[agent], "permissions": permissions, "inScope": True}
            for agent, permissions in members.items()])
        pool = self.admin.post(f"{path}/pools", {
            "name": name, "only": {"agents": [self.ids[pool_of]]}, "untilSeconds": -1})["id"]
        link = self.admin.post(
            "/api/v1/links", {"code": name, "name": name, "project": project, "pool": pool})["id"]
        hook = self.admin.post(f"{path}/hooks", {
            "url": self.hook_url, "events": ["session.assigned"], "enabled": False})["id"]
        return {"projects": project, "pools": pool, "links": link, "hooks": hook, "code": name}

    def add_other_project(self, name="other"):
        """A project in which Wei works too, and which Ana and Mia do not see."""
        self.other = self.add_project(name, {"Wei": ["reply"]}, pool_of="Wei")

    def token_for(self, name):
        """The headers of an API token with every scope."""
        made = self.admin.post("/api/v1/tokens", {
            "name": name, "agent": self.ids[name], "scopes": ["read", "sessions", "manage"]})
        return {"Authorization": f"Bearer {made['token']}"}

    def click(self, project):
        """Clicks a project's link and returns the customer's first message."""
        location = request(self.url, "GET", f"/{project['code']}", BROWSER).headers["Location"]
        return "/start " + urllib.parse.parse_qs(urllib.parse.urlsplit(location).query)["start"][0]

    def write(self, project, user, text, message_id=1):
        """A customer writes."""
        self.updates += 1
        body = telegram.message_update(
            self.updates, telegram.FIRST_USER + user, text, message_id, name=f"Customer {user}")
        headers = {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET}
        answer = request(self.url, "POST", f"/telegram/{project['projects']}", headers, body)
        assert answer.status == 200, answer.body

    def open_session(self, project, user, first_text):
        """A new customer writes; returns the session's id."""
        self.write(project, user, first_text)
        page = self.admin.get("/api/v1/sessions", list="all", project=project["projects"], limit=1)
        return page["items"][0]["id"]

    def change(self, name, session, verb):
        """An agent claims or completes a session."""
        path = f"/api/v1/sessions/{session}"
        self.browsers[name].act(self.admin.get(path), verb)

    def add_visible_session(self, rng, user, note):
        """A session that waits, or is Ana's, or was. The administrator adds a private note."""
        session = self.open_session(self.home, user, self.click(self.home))
        for number in range(rng.randint(1, 3)):
            self.write(self.home, user, " ".join(rng.sample(WORDS, 2)), number + 2)
        self.admin.post(f"/api/v1/sessions/{session}/notes", {"text": note})
        for verb in ("claim", "complete")[:user % 3]:
            self.change("Ana", session, verb)
        self.sessions.append(session)

    def add_hidden_session(self, rng, project, user):
        """A session that goes straight to Wei."""
        first = self.click(project) if project is self.other else rng.choice(WORDS)
        session = self.open_session(project, user, first)
        self.write(project, user, " ".join([*rng.sample(WORDS, 3), *HIDDEN_WORDS]), 2)
        assert self.admin.get(f"/api/v1/sessions/{session}")["owner"]["name"] == "Wei"
        self.browsers["Wei"].post(f"/api/v1/sessions/{session}/notes", {"text": "refund zebra"})
        if user % 2:
            self.change("Wei", session, "complete")
        self.hidden_sessions.append(session)

    def fill(self, seed, hidden_from=None):
        """Adds the visible sessions of a seed, among data hidden from "Ana" or "Mia"."""
        visible, hidden = random.Random(seed), random.Random(f"hidden {seed}")
        if hidden_from:
            self.add_other_project()
        if hidden_from == "Ana":
            self.add_agent("Zoe")
        for user in range(6):
            for place in range(hidden.randint(2, 3) if hidden_from else 0):
                is_home = hidden_from == "Ana" and place > 0
                project = self.home if is_home else self.other
                self.add_hidden_session(hidden, project, 50 + 3 * user + place)
            self.add_visible_session(visible, user, "zebra card" if hidden_from else "nothing")
        self.cluster.settle()
