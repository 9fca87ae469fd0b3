"""The part of a stored data directory that needs feature level 7. See make_fixture.py.

`use_level_7` returns the IDs of what it made, and `facts_since_level_7` reads that back. Every
console is closed at the end, so the reassignment timers stand still until a test opens one.
"""

import contextlib
from urllib.parse import parse_qs, urlsplit

from desk import Desk, new_user
from driver import menus, outcomes
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from fixture_level_4 import Project, only
from fixture_level_5 import facts_of_projects, import_file
from fixture_level_6 import LONG_AGO
from hook_receiver import Receiver
from push_service import PushService
from sales_team import SELLER, UNLIMITED, act, agent_of, arrives, current, members, queue, user_of

# What is compared of each session, in addition to the fields of level 4, and of each project.
SESSION = ("id", "pool", "headStartSeconds", "isAlerted", "spokenLanguage")
SETTINGS = ("mode", "backlogSeconds", "dedicatedAgents", "reassignWhenAway", "reassignOverdue",
            "hours", "members")
# The limit of the timers that are still running. It outlasts the rest of the recording.
TIMER_SECONDS = 600
DAY = 86_400
PERSONAL_REPLIES = "/api/v1/me/canned-replies"


class Team(Desk):
    """A project with several agents. Its customers, named after their roles, write by webhook."""

    def __init__(self, cluster, standin, *names, **settings):
        super().__init__(cluster, standin, names, permissions=SELLER, limits=UNLIMITED, project={
            "goneSeconds": 0, "firstReplySeconds": 0, "autoCompleteSeconds": 0, **settings})
        standin.configure(self.bot, rate_limited=False)
        self.url = f"/api/v1/projects/{self.id}"
        self.users, self.sessions = {}, {}

    def arrives(self, role, text="Hello"):
        self.sessions[role] = arrives(self, text, self.users.get(role))
        self.users[role] = user_of(self.sessions[role])

    def session(self, role):
        return current(self, self.sessions[role])

    def act(self, role, verb, **body):
        """The session's agent acts."""
        act(self, agent_of(self.session(role)), self.sessions[role], verb, **body)

    def replies(self, role):
        session = self.session(role)
        self.browser(agent_of(session)).post(
            f"/api/v1/sessions/{session['id']}/reply", {"text": "Good day"})

    def last_reply(self, role):
        history = self.admin.history(self.sessions[role]["id"])
        return [item for item in history if item.get("outbox")][-1]

    def answers(self, role):
        self.replies(role)
        wait_until("the reply is sent", lambda: self.last_reply(role)["delivery"] == "sent")

    def wait_agent(self, role, name):
        wait_until(f"{name} has {role!r}", lambda: agent_of(self.session(role)) == name)

    def leave(self, *parts):
        """Closes the consoles. `parts` are the paths below the project that are compared."""
        for name in list(self.feeds):
            self.close_console(name)
        return {"id": self.id, "customers": self.users, "parts": list(parts),
                "agents": {each["name"]: only(each, ("id", "login"))
                           for each in self.seeded.agents}}


def start_text(node, code, query=""):
    """What the bot gets after a click on a link."""
    click = request(node.url, "GET", f"/{code}{query}", {"User-Agent": "Firefox"})
    wait_until("the click is stored", lambda: node.status()["spooledClicks"] == 0)
    return "/start " + parse_qs(urlsplit(click.headers["Location"]).query)["start"][0]


def use_balances(cluster, standin):
    """Fair share with weights, in which a specialist has had all three leads."""
    team = Team(cluster, standin, "Fay", "Finn", mode="fairShare")
    team.admin.put(f"{team.url}/members", members(
        team, Fay={"weight": 200}, Finn={"tags": ["lang:de"]}))
    team.open_consoles()
    for number in range(3):
        team.users[f"German {number}"] = user_of(arrives(team, language="de"))
    return team.leave("fair-shares")


def use_backlog(cluster, standin):
    """A backlog of four leads, of which the first agent has had her share."""
    team = Team(cluster, standin, "Bea", "Ben", mode="fairShare", backlogSeconds=3600)
    for number in range(4):
        team.arrives(f"lead {number}")
    team.open_console("Bea")
    wait_until("Bea has her share", lambda: len(queue(team)) == 2)
    return team.leave("fair-shares")


def use_dedicated_agents(cluster, standin):
    """A dedicated agent from each source, a sale during cover, filters, and a queued event."""
    team = Team(cluster, standin, "Dan", "Dee", dedicatedAgents=True)
    admin, dan, dee = team.admin, team.ids["Dan"], team.ids["Dee"]
    team.open_console("Dan")
    for role in ("covered", "passed on", "waiting", "by an action", "cleared"):
        team.arrives(role)
        team.answers(role)
    team.open_console("Dee")
    team.act("passed on", "transfer", to=dee, passCustomer=True)
    team.act("covered", "transfer", to=dee)
    outcomes.enable(admin, team.id)
    outcomes.record(admin, team.id, team.users["covered"], amount="20", currency="USD")
    for role in ("covered", "waiting"):
        team.act(role, "complete")

    def profile(role):
        return f"{team.url}/customers/{team.users[role]}/profile"

    admin.put(f"{team.url}/customer-schema", {"tags": [{"name": "Set"}, {"name": "Clear"}]})
    for role, tag, action in [
            ("by an action", "Set", {"action": "setDedicatedAgent", "agent": dee}),
            ("cleared", "Clear", {"action": "clearDedicatedAgent"})]:
        admin.patch(profile(role), {"tags": [tag]})
        cluster.settle()
        path = f"{team.url}/customer-actions"
        path += "/" + admin.post(path, {**action, "filter": {"tags": [tag]}})["id"]
        wait_until("the action is done", lambda path=path: admin.get(path)["state"] == "done")
    team.users["imported"] = new_user()
    import_file(
        team, "customers/import", f"telegramId,dedicatedAgent\n{team.users['imported']},Dee\n")
    admin.post(f"{team.url}/segments", {"name": "Dan's", "filter": {"dedicatedAgent": dan}})
    admin.post(f"{team.url}/broadcasts", {
        "name": "Welcome", "filter": {"dedicatedAgent": "none"}, "text": {"default": "Welcome"}})

    with contextlib.closing(Receiver()) as receiver:
        # The response disables the webhook, so that no retry changes its queue.
        receiver.answers = [410]
        hook = "/api/v1/hooks/" + admin.post(
            f"{team.url}/hooks", {"url": receiver.url, "events": ["customer.updated"]})["id"]
        admin.patch(profile("waiting"), {"dedicatedAgent": dee})
        wait_until("the webhook is disabled", lambda: not admin.get(hook)["enabled"])
    made = team.leave("segments", "broadcasts", "customer-actions")
    team.arrives("waiting")
    return {**made, "hook": hook}


def use_head_starts(cluster, standin):
    """A queue with a head start from each source, and a link's rule that matches a language."""
    team = Team(cluster, standin, "Hal")
    admin = team.admin
    team.arrives("plain")
    link = admin.post("/api/v1/links", {
        "name": "ad", "project": team.id, "headStartSeconds": 600, "rules": [
            {"name": "lang", "value": "zh", "match": "language", "project": team.id,
             "language": "zh", "headStartSeconds": 1200}]})
    team.arrives("link", start_text(cluster[1], link["code"]))
    team.arrives("rule", start_text(cluster[1], link["code"], "?lang=zh-CN"))
    admin.put(f"{team.url}/customer-schema", {"tags": [{"name": "VIP", "headStartSeconds": 1800}]})
    team.arrives("tag")
    admin.patch(f"{team.url}/customers/{team.users['tag']}/profile", {"tags": ["VIP"]})

    admin.put(team.url, {"botProgram": {"enabled": True}})
    team.write(team.users.setdefault("program", new_user()), "Hello")
    BotApi(cluster[1].url + PROGRAM_PATH, team.token).call(
        "requestAgent", chat_id=team.users["program"], head_start=2400)
    admin.put(team.url, {"botProgram": {"enabled": False}})

    menus.publish(admin, team.id, {"start": "main", "timeoutSeconds": 3600, "steps": [
        menus.buttons("main", "Choose", ("Urgent", "urgent"), ("Other", "other")),
        menus.handover("urgent", keywords=["urgent"], headStartSeconds=3000),
        menus.handover("other", keywords=["other"])]})
    for role in ("menu", "in the menu"):
        standin.customer_opens(team.bot, team.users.setdefault(role, new_user()))
        team.write(team.users[role], "/start")
        team.sessions[role] = admin.get(
            f"{team.url}/customers/{team.users[role]}/summary")["session"]
        wait_until("the menu", lambda role=role: team.last_reply(role)["delivery"] == "sent")
    team.write(team.users["menu"], "urgent")
    return {**team.leave("customer-schema", "menu"), "link": f"/api/v1/links/{link['id']}"}


def use_pool(cluster, standin):
    """Transfers to a pool: one that its member has received, and one that waits for him. The
    project held its sessions at first, until its business hours changed."""
    team = Team(cluster, standin, "Pam", "Paul", "Pete",
                hours={"zone": "UTC", "week": [], "outside": "hold"})
    pool = team.admin.post(f"{team.url}/pools", {
        "name": "Billing", "only": {"agents": [team.ids["Paul"]]}, "acceptsTransfers": True})["id"]
    team.open_console("Pam")
    team.arrives("transferred")
    team.admin.put(team.url, {"hours": {
        "zone": "UTC", "outside": "hold", "week": [
            {"day": day, "from": "00:00", "to": "24:00"}
            for day in ("mon", "tue", "wed", "thu", "fri", "sat", "sun")]}})
    team.wait_agent("transferred", "Pam")
    team.answers("transferred")
    team.arrives("waiting")
    team.open_console("Paul")
    team.act("transferred", "transfer", pool=pool, remark="A refund")
    team.close_console("Paul")
    team.act("waiting", "transfer", pool=pool)
    return team.leave("pools", "transfer-pools")


def use_absence(cluster, standin):
    """An agent who is away has lost one session and is warned of another. A third session was
    transferred to her meanwhile, and is on hold."""
    team = Team(cluster, standin, "Abe", "Amy", reassignWhenAway=True, pushNotifications=True)
    amy = team.browser("Amy")
    team.open_console("Amy")
    for role in ("lost", "warned"):
        team.arrives(role)
        team.answers(role)
    team.open_console("Abe")
    with PushService() as push:
        amy.post("/api/v1/me/push/devices", push.subscribe().json)
        amy.put("/api/v1/me/presence", {"away": True})
        team.admin.put(team.url, {"goneSeconds": 1})
        team.arrives("lost", "Are you there?")
        team.wait_agent("lost", "Abe")
        # Without an answer, he would be idle under so short a limit.
        team.answers("lost")
        # The warning comes halfway, which leaves five seconds to raise the limit.
        team.admin.put(team.url, {"goneSeconds": 10})
        team.arrives("warned", "Are you there?")
        wait_until("the warning", lambda: team.session("warned").get("reassignAt"))
        team.admin.put(team.url, {"goneSeconds": TIMER_SECONDS})
    team.arrives("on hold")
    team.act("on hold", "transfer", to=team.ids["Amy"], confirm=True)
    return team.leave()


def use_reply_timers(cluster, standin):
    """A session that moved after its reply target and has no move left, one whose first-reply
    timer ran out with no colleague present, and one whose timer runs."""
    team = Team(cluster, standin, "Tia", "Tom", reassignOverdue=True, firstReplyMoves=1)
    team.open_console("Tia")
    team.arrives("out of moves")
    team.open_console("Tom")
    team.admin.put(team.url, {"replyTargetSeconds": 1})
    team.wait_agent("out of moves", "Tom")
    wait_until("the alert", lambda: team.session("out of moves").get("isAlerted"))
    team.close_console("Tom")
    team.admin.put(team.url, {"replyTargetSeconds": DAY, "firstReplySeconds": 1})
    team.arrives("expired")
    wait_until("the alert", lambda: team.session("expired").get("isAlerted"))
    team.admin.put(team.url, {"firstReplySeconds": TIMER_SECONDS})
    team.arrives("running")
    return team.leave()


def problems_of(admin, project, cause):
    [found] = [each for each in admin.get("/api/v1/me")["projects"] if each["id"] == project]
    return [each for each in found.get("botProblems", []) if each["cause"] == cause]


def use_cut_off_bot(cluster, standin):
    """Replies that a rate limit holds, and then a revoked token and a failed connection test."""
    team = Team(cluster, standin, "Cal", assignOffline={"afterSeconds": 0})
    standin.flood_wait(team.bot, 3600)

    def wait_problem(cause):
        wait_until(f"the problem {cause}", lambda: problems_of(team.admin, team.id, cause), 40)

    # The refusals in three chats show that the whole bot is limited.
    for role in ("held 0", "held 1", "held 2"):
        team.arrives(role)
        team.replies(role)
        wait_until("the refusal", lambda role=role: team.last_reply(role).get("hold"))
    wait_problem("rateLimit")
    token = team.token + "x"
    standin.post(f"/standin/bots/{team.bot}/revoke", {"token": token})
    team.admin.post(f"{team.url}/bot-test", {})
    wait_until("the test fails", lambda: team.admin.get(f"{team.url}/bot-test")["test"]["failure"])
    wait_problem("tokenRejected")
    return {**team.leave("bot-test"), "token": token}


def use_inbox(cluster, standin):
    """A connection test that has passed, and personal replies: edited, deleted and untouched."""
    project = Project(cluster, standin, "Ida")
    admin, agent, route = project.admin, project.agent, f"{project.url}/bot-test"
    project.arrives("served")
    tester = new_user()
    standin.set_language(tester, "en")
    code = admin.post(route, {})["url"].partition("start=")[2]
    standin.customer_writes(project.bot, tester, f"/start {code}")
    wait_until("the button", lambda: admin.get(route)["test"]["steps"][-1]["state"] == "running")
    standin.press(project.bot, tester, "Finish the test")
    wait_until("the test passes", lambda: admin.get(route)["test"]["state"] == "passed")

    edited, deleted, _ = (
        f"{PERSONAL_REPLIES}/" + agent.post(PERSONAL_REPLIES, {"name": name, "text": name})["id"]
        for name in ("Hi", "Old", "Bye"))
    agent.put(edited, {"name": "Hi", "text": "I am {agent}"})
    agent.send("DELETE", deleted)
    return {**project.made("bot-test"),
            "agents": {"Ida": only(project.seeded.agents[0], ("id", "login"))}}


def use_level_7(cluster, standin):
    """Makes nine projects. The node must use the stand-in and allow private addresses."""
    uses = {"cut off": use_cut_off_bot, "inbox": use_inbox, "balances": use_balances,
            "backlog": use_backlog, "dedicated": use_dedicated_agents,
            "head starts": use_head_starts, "pool": use_pool, "absence": use_absence,
            "timers": use_reply_timers}
    return {name: use(cluster, standin) for name, use in uses.items()}


def assignments(admin, project):
    return admin.get(f"/api/v1/projects/{project['id']}/assignments", **{"from": LONG_AGO})


def leader_changes(admin, made):
    """The changes of leader since the first assignment. Every start of the node adds one."""
    return assignments(admin, made["inbox"])["leaderChanges"]


def facts_since_level_7(admin, made):
    """What a later release must find of `use_level_7`."""
    facts = facts_of_projects(admin, made, SESSION)
    for name, project in made.items():
        url = f"/api/v1/projects/{project['id']}"
        facts[name]["settings"] = only(admin.get(url), SETTINGS)
        facts[name]["assignments"] = assignments(admin, project)["items"]
        facts[name]["queue"] = [
            each["id"] for each in admin.sessions("waiting", project=project["id"])]
    dedicated, pool = (f"/api/v1/projects/{made[name]['id']}" for name in ("dedicated", "pool"))
    revenue = admin.get(f"{dedicated}/links/report", agentCredit="dedicated")["outcomes"]
    return {
        **facts,
        "dedicatedAgents": {
            role: admin.get(f"{dedicated}/customers/{user}/profile")["dedicatedAgent"]
            for role, user in made["dedicated"]["customers"].items()},
        "revenue": [[row["agent"], row["figures"]["revenue"]] for row in revenue["agents"]],
        "events": admin.all_items(f"{made['dedicated']['hook']}/deliveries"),
        "link": only(admin.get(made["head starts"]["link"]), ("code", "headStartSeconds", "rules")),
        "businessHours": admin.get(f"{pool}/numbers")["all"]["businessHours"],
        # Each leader judges the other causes again, and finds an outage without the stand-in.
        "problems": problems_of(admin, made["cut off"]["id"], "tokenRejected"),
    }
