"""A support team for a test: a real cluster, one project, agents in browsers, and customers."""

import itertools
import json

from driver.api import Api, Seen, request
from driver.seeding import SECRET, administrator
from playwright.sync_api import Page, expect

# What the console logs when it shows a placeholder.
UNDRAWN = "could not be drawn"
# Console messages that fail a test, like any uncaught exception.
FAULTS = ("Content Security Policy", "missing translation", UNDRAWN)
WIDTH, HEIGHT = 1440, 900
# Every frame of an animation costs processor time, and a click waits for the last one.
CONTEXT_OPTIONS = {"viewport": {"width": WIDTH, "height": HEIGHT}, "reduced_motion": "reduce"}
# Typing a password activates a page. Otherwise the console starts its audio to test for a block.
ACTIVATE = "Object.defineProperty(navigator, 'userActivation', { value: { hasBeenActive: true } })"


def with_prompt_routes(page: Page) -> Page:
    """Makes `page.route` wait until the route applies.

    Chromium starts to intercept requests in a task of the page. A key or click has a higher
    priority, so on a busy page its request would escape the route and Playwright's events.
    """
    add_route = page.route

    def route(*arguments, **options):
        added = add_route(*arguments, **options)
        page.wait_for_function("() => scheduler.postTask(() => true)")
        return added

    page.route = route
    return page


class Office:
    """`admin` is the administrator's API client, `project` the first project's ID.

    With a `pool`, pages open in browser contexts that earlier tests have used.
    """

    def __init__(self, cluster, standin, chromium, run, project=None, pool=None):
        self.cluster, self.standin, self.chromium, self.run = cluster, standin, chromium, run
        self.url = cluster[1].url
        self.login, self.password = "admin", cluster.admin_password
        self.admin = administrator(self.url, self.password)
        self.admin.seen = Seen()
        self.numbers = itertools.count(7_000_000 + run * 100_000)
        self.pool, self.contexts = pool, []
        self.errors = []
        self.members = []
        # Logins and IDs by the agent's name, and the bots' usernames by project.
        self.agents, self.ids, self.bots = {}, {}, {}
        self.tokens = {}
        self.chats = set()
        self.project = project or self.add_project(f"Desk {run}")

    def add_project(self, name: str, **settings) -> str:
        number = next(self.numbers)
        bot, token = f"desk_{number}_bot", f"{number}:AAHfiqksKZ8WmR2zSjiQ7d5ZzTjIu0WkPqY"
        self.standin.post("/standin/bots", {"token": token, "username": bot})
        project = self.admin.post("/api/v1/projects", {
            "name": name, "botUsername": bot, "token": token, "webhookSecret": SECRET,
            "mode": "roundRobin", "scope": "allAgents", **settings})["id"]
        self.bots[project], self.tokens[project] = bot, token
        return project

    def add_agent(self, name: str, permissions=("reply", "transfer"), **changes) -> str:
        """Creates an account and makes it the project's last member. Returns its ID."""
        login = f"{name.lower().replace(' ', '-')}-{self.run}"
        agent = self.admin.post("/api/v1/agents", {
            "login": login, "name": name, "password": f"{login}-password", "isAdmin": False})["id"]
        if changes:
            self.admin.put(f"/api/v1/agents/{agent}", changes)
        self.members.append({"agent": agent, "permissions": list(permissions), "inScope": True})
        self.admin.put(f"/api/v1/projects/{self.project}/members", self.members)
        self.agents[name], self.ids[name] = login, agent
        return agent

    def api_of(self, name: str) -> Api:
        """An API client that is signed in as an agent."""
        api = Api(self.url, seen=self.admin.seen)
        api.sign_in(self.agents[name], f"{self.agents[name]}-password")
        return api

    def customer_writes(self, name: str, text, user=None, project=None, **fields) -> int:
        """Sends a customer's message by webhook, with any further Bot API `fields`.

        Returns the customer's Telegram ID. The fake Bot API accepts replies to the customer.
        """
        user, project = user or next(self.numbers), project or self.project
        first, _, last = name.partition(" ")
        if (project, user) not in self.chats:
            self.chats.add((project, user))
            request(self.standin.url, "PUT", f"/standin/customers/{user}",
                    body=json.dumps({"first_name": first, "last_name": last}).encode())
            self.standin.customer_opens(self.bots[project], user)
        self.webhook({"message": {
            "message_id": next(self.numbers), "date": 1_770_000_000,
            "chat": {"id": user, "type": "private", "first_name": first},
            "from": {"id": user, "is_bot": False, "first_name": first, "last_name": last,
                     "language_code": "en", "username": f"user_{user}"},
            **({} if text is None else {"text": text}), **fields}}, project)
        return user

    def webhook(self, update: dict, project=None) -> None:
        """Sends any Telegram update."""
        self.admin.send(
            "POST", f"/telegram/{project or self.project}",
            {"update_id": next(self.numbers), **update},
            {"X-Telegram-Bot-Api-Secret-Token": SECRET})

    def session_of(self, user: int) -> dict:
        """The customer's newest session, as the administrator sees it."""
        sessions = [s for s in self.admin.sessions("all") if s["customer"]["id"] == str(user)]
        return max(sessions, key=lambda session: int(session["id"]))

    def chat(self, user: int) -> list:
        """The messages that the customer sees in Telegram."""
        return self.standin.chat(self.bots[self.project], user)

    def page(self, width=WIDTH, height=HEIGHT, at="", **options) -> Page:
        """A fresh browser, not signed in, at an address such as `#/admin/board`."""
        page = self.blank_page(width, height, **options)
        page.goto(f"{self.url}/{at}")
        return page

    def blank_page(self, width=WIDTH, height=HEIGHT, **options) -> Page:
        """A fresh browser that has loaded nothing. `options` are those of its context."""
        viewport = {"width": width, "height": height}
        if self.pool and not options:
            page = self.pool.new_page()
            if page.viewport_size != viewport:
                page.set_viewport_size(viewport)
        else:
            page = self.chromium.new_context(
                **{**CONTEXT_OPTIONS, "viewport": viewport, **options}).new_page()
        self.contexts.append(page.context)
        page.on("pageerror", lambda error: self.errors.append(str(error)))
        page.on("console", lambda message: self.errors.extend(
            message.text for fault in FAULTS if fault in message.text))
        return with_prompt_routes(page)

    def sign_in(self, page: Page, login: str, password: str) -> None:
        """Fills in the form, in any language."""
        page.locator("#login").fill(login)
        page.locator("#password").fill(password)
        page.locator("#password").press("Enter")

    def desk_of(self, name: str, **options) -> Page:
        """The agent's console, signed in through the API and online.

        `options` are those of `page`, and `prepare`, which gets the page before the console loads.
        """
        return self._console(self.agents[name], f"{self.agents[name]}-password", **options)

    def desk_of_admin(self, **options) -> Page:
        return self._console(self.login, self.password, **options)

    def _console(self, login, password, at="", prepare=None, **options) -> Page:
        page = self.blank_page(**options)
        response = page.request.post(
            f"{self.url}/api/v1/sign-in", data={"login": login, "password": password},
            headers={"Origin": self.url})
        assert response.ok, response.text()
        page.add_init_script(ACTIVATE)
        if prepare:
            prepare(page)
        page.goto(f"{self.url}/{at}")
        expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
        return page

    def close(self) -> None:
        while self.contexts:
            context = self.contexts.pop()
            if self.pool:
                self.pool.give_back(context)
            else:
                context.close()
        assert self.errors == [], self.errors
