"""Everybody who uses the cluster during a storm, in a thread of their own."""

import asyncio
import threading

from driver.seeding import SECRET, seed, sign_in_all

from . import (
    absence_bot, default_bot, menu_bot, program, readiness, timer_bot, undelivered, webhook_bot)
from .client import Browser, NodeClient
from .customers import Bot, Customers
from .desk import Agent, Manager
from .telegram import BotAPI

AGENTS = [("ana", "Ana"), ("wei", "Wei"), ("lena", "Lena"), ("omar", "Omar"), ("ines", "Ines"),
          ("juri", "Juri")]
OPEN_LIMIT = 15
PERMISSIONS = ("view", "reply", "transfer")
LINKS = 2
TURN, CLAIM = 0, 1
"""The projects: sessions given in turn, and sessions that wait to be claimed."""


class Workload:
    """Two projects with six agents and a manager, one with a program, one with a menu, one with a
    short auto-complete time, one with absent agents, one with untouched settings, two with a
    registered webhook, and the customers of all nine."""

    def __init__(self, history, seed_number, rate, click_rate):
        self.history = history
        self.seed = seed_number
        self.rate = rate
        self.click_rate = click_rate
        self.admin = None
        self.seeded = []
        self.bots = []
        self.agents = []
        self.customers = None
        self.bot_api = None
        self._error = None
        self._thread = threading.Thread(target=self._run, name="workload", daemon=True)
        self._done = threading.Event()

    def prepare(self, admin, urls, hub, bot_port):
        """Fills the empty cluster; gives the agents' signed-in browsers."""
        self.admin = admin
        people = [(login, name, f"password of {login}") for login, name in AGENTS]
        limits = {"openLimit": OPEN_LIMIT, "newPerMinute": 0}
        first = seed(
            admin, people, {"name": "Turn", "botUsername": "turn_bot"}, _links("turn"), limits,
            PERMISSIONS)
        second = seed(
            admin, [], {"name": "Claim", "botUsername": "claim_bot", "claimOnly": True,
                        "token": "987654321:AAFakeTokenForTheStandInOfTelegram2"},
            _links("claim"))
        admin.put(f"/api/v1/projects/{second.project}/members", [
            {"agent": agent["id"], "permissions": list(PERMISSIONS), "inScope": True}
            for agent in first.agents])
        third = seed(
            admin, [("bea", "Bea", "password of bea")],
            {"name": "Program", "botUsername": "program_bot", "token": program.TOKEN,
             "botProgram": program.SETTINGS}, (), limits, PERMISSIONS)
        self.seeded = [first, second]
        self.program_project = third.project
        browsers = sign_in_all(admin.url, first) + sign_in_all(admin.url, third)
        clients = [NodeClient(url) for url in urls]
        self.bots = [
            Bot(each.project, place, share, each.links)
            for place, (each, share) in enumerate(zip(self.seeded, (0.6, 0.2)))]
        self.bots.append(Bot(third.project, len(self.bots), 0.2, [], program.HANDOVER_COMMAND))
        self.program = program.Program(self.history, clients, self.seed)
        self.partner = program.Partner(
            self.history, Browser(clients, browsers[-1].cookie), third.agents[0]["id"], self.seed)
        self.customers = Customers(
            self.history, clients, SECRET, self.bots, self.rate, self.click_rate, self.seed)
        everybody = [agent["id"] for agent in first.agents]
        self.agents = [
            Agent(self.history, Browser(clients, api.cookie), agent["id"], everybody, self.seed)
            for agent, api in zip(first.agents, browsers)]
        self.manager = Manager(
            self.history, Browser(clients, admin.cookie), first.project, lists_of(everybody),
            self.seed)
        self.lists = {each.project: everybody for each in self.seeded}
        self.bot_api = BotAPI(hub, bot_port, self.history)
        browsers += [self._prepare_menu(clients, limits), *self._prepare_timer(clients)]
        browsers += self._prepare_absences(clients) + self._prepare_defaults(clients)
        self.deliveries = [
            webhook_bot.Deliveries(
                self.customers,
                Bot(seed(admin, [], webhook_bot.settings(bot)).project,
                    len(self.bots) + place, 0, []),
                self.bot_api.webhooks[bot], self.manager.browser, shared_url)
            for bot, place, shared_url in [
                (webhook_bot.BOT, 3, None), (webhook_bot.BALANCED_BOT, 5, webhook_bot.SHARED_URL)]]
        for project in (*self.lists, self.program_project, self.menu_project, self.timer_project,
                        self.absence_project, self.default_project):
            admin.post(f"/api/v1/projects/{project}/hooks", {
                "url": f"http://{hub}:{bot_port}{undelivered.HOOK_PATH}",
                "events": ["message.failed"]})
        return browsers

    def _prepare_menu(self, clients, limits):
        """Makes the project with the menu; gives its agent's signed-in browser."""
        seeded = seed(
            self.admin, [("mia", "Mia", "password of mia")],
            {"name": "Menu", "botUsername": "menu_bot", "token": menu_bot.TOKEN,
             "ratings": menu_bot.RATINGS}, (), limits, PERMISSIONS)
        menu_bot.set_up(self.admin, seeded.project)
        self.menu_project = seeded.project
        [self.menu_browser] = sign_in_all(self.admin.url, seeded)
        bot = Bot(seeded.project, len(self.bots), 0, [])
        self.menu_customers = [
            menu_bot.MenuCustomer(self.customers, bot, self.bot_api, f"{self.seed} {number}")
            for number in range(menu_bot.CUSTOMERS_AT_ONCE)]
        self.menu_customers += [
            menu_bot.QuietCustomer(self.customers, bot, self.bot_api, f"{self.seed} quiet {number}")
            for number in range(menu_bot.QUIET_CUSTOMERS_AT_ONCE)]
        self.hasty = menu_bot.HastyAgent(
            self.history, Browser(clients, self.menu_browser.cookie), str(self.seed))
        return self.menu_browser

    def _prepare_timer(self, clients):
        """Makes the project with the short auto-complete time; returns its agents' browsers."""
        seeded = seed(
            self.admin, timer_bot.AGENTS, timer_bot.SETTINGS, (), timer_bot.LIMITS, PERMISSIONS)
        self.timer_project = seeded.project
        browsers = sign_in_all(self.admin.url, seeded)
        agents = {
            agent["id"]: Browser(clients, api.cookie)
            for agent, api in zip(seeded.agents, browsers)}
        bot = Bot(seeded.project, len(self.bots) + 1, 0, [])
        self.conversations = [
            timer_bot.Conversations(
                self.customers, bot, self.bot_api, agents, f"{self.seed} {number}")
            for number in range(timer_bot.CONVERSATIONS_AT_ONCE)]
        return browsers

    def _prepare_absences(self, clients):
        """Makes the project with the short reassignment timers; returns its agents' browsers."""
        seeded = seed(
            self.admin, absence_bot.AGENTS, absence_bot.SETTINGS, (), absence_bot.LIMITS,
            PERMISSIONS)
        self.absence_project = seeded.project
        browsers = sign_in_all(self.admin.url, seeded)
        agents = {
            agent["id"]: Browser(clients, api.cookie)
            for agent, api in zip(seeded.agents, browsers)}
        self.absent_team = absence_bot.Team(
            self.customers, Bot(seeded.project, len(self.bots) + 2, 0, []), self.bot_api, agents,
            str(self.seed))
        self.remaining_browser = browsers[0]
        return browsers

    def _prepare_defaults(self, clients):
        """Makes the project with untouched settings; returns its agents' browsers."""
        seeded = seed(self.admin, default_bot.AGENTS, default_bot.SETTINGS, (), None, PERMISSIONS)
        self.default_project = seeded.project
        self.default_browsers = sign_in_all(self.admin.url, seeded)
        agents = {
            agent["id"]: Browser(clients, api.cookie)
            for agent, api in zip(seeded.agents, self.default_browsers)}
        self.default_team = default_bot.Team(
            self.customers, Bot(seeded.project, len(self.bots) + 4, 0, []), self.bot_api, agents,
            f"{self.seed} defaults")
        return self.default_browsers

    def listed(self, url):
        """The sessions in the lists of the menu's agent. The queue is read twice, because a session
        may move between the lists meanwhile."""
        api = self.menu_browser.at(url)
        return sorted({
            session["id"] for which in ("waiting", "mine", "waiting")
            for session in api.sessions(which, fresh=1)})

    def start(self):
        """Begins."""
        self._thread.start()

    def check(self):
        """Raises what ended the workload early, if anything did."""
        if self._error:
            raise self._error

    def finish(self, seconds):
        """Makes nothing new, and waits until every webhook is acknowledged and every agent is
        away. False when that takes longer."""
        for each in (self.customers, self.manager, self.partner, self.hasty, *self.agents):
            each.stopping = True
        self._done.wait(seconds)
        self.check()
        return self._done.is_set()

    def _run(self):
        try:
            asyncio.run(self._everybody())
        except BaseException as error:
            self._error = error
            self._done.set()

    async def _everybody(self):
        await self.bot_api.start()
        customers = asyncio.create_task(self.customers.run())
        await asyncio.gather(
            customers, self.program.run(customers), self.partner.run(), self.manager.run(),
            self.hasty.run(), self.absent_team.run(), self.default_team.run(),
            *(each.run() for each in self.deliveries),
            menu_bot.turn_day_and_night(self.customers, self.manager.browser, self.menu_project),
            timer_bot.alternate_modes(self.customers, self.manager.browser, self.timer_project),
            *(readiness.probe(self.customers, each.url) for each in self.customers.clients),
            *(each.run() for each in (*self.agents, *self.menu_customers, *self.conversations)))
        self._done.set()
        # The Bot API stays for what the outbox still holds; the process ends it.
        await asyncio.Event().wait()


def _links(name):
    return [(f"{name}{number}", f"{name} {number}") for number in range(1, LINKS + 1)]


def lists_of(everybody):
    """The lists that the manager chooses among: all in some order, and all but one."""
    return [list(everybody), list(reversed(everybody)), everybody[3:] + everybody[:3],
            *(everybody[:n] + everybody[n + 1:] for n in range(len(everybody)))]
