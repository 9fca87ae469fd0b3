"""The part of a stored data directory that needs feature level 5. See make_fixture.py.

`use_level_5` returns the IDs of what it made, and `facts_since_level_5` reads that back. The tests
replay the whole log, so there is no erasure, which compacts it. There is no parked update either,
because a node with its whole log repairs a damaged session at once.
"""

import contextlib
import sqlite3

from ad_platform import AdPlatform
from company_sign_in import Browser, set_up
from connected_chats import business_account, client_group, forum, new_person
from desk import new_user
from driver import menus, outcomes
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.translation import FakeTranslator
from driver.waiting import wait_until
from fixture_level_4 import FIELDS, Project, facts_of_customer, only, sell, without
from openid_provider import Provider

BOLD = {"default": {"entities": [{"type": "bold", "offset": 0, "length": 2}]}}
# What is compared of each session, in addition to the fields of level 4.
SESSION = ("id", "chat", "replyLanguage", "spokenLanguage", "undelivered")
EVICTED_SESSIONS = "t146"


def tagged_project(cluster, standin, agent, **settings):
    project = Project(cluster, standin, agent, **settings)
    project.admin.put(f"{project.url}/customer-schema", {
        "fields": [*FIELDS, {"key": "phone", "label": "Phone", "type": "text"}],
        "tags": [{"name": "VIP"}]})
    return project


def wait_evicted(project, role):
    query = f"SELECT 1 FROM {EVICTED_SESSIONS} WHERE major = {project.session(role)['id']}"
    with contextlib.closing(sqlite3.connect(project.cluster[1].data / "state.db")) as file:
        wait_until(f"{role!r} is evicted", lambda: file.execute(query).fetchall(), 60)


def import_file(project, target, text):
    headers = {**project.admin.browser_headers(), "Content-Type": "text/csv"}
    answer = request(project.admin.url, "POST", f"{project.url}/{target}", headers, text.encode())
    assert answer.status == 200, answer.body


def use_chats(cluster, standin):
    """A Business account, groups in each state, and the team's own Telegram accounts."""
    project = tagged_project(cluster, standin, "Cho")
    client, colleague, agent = (new_person(project, name) for name in ("Ada", "Bo", "Cho"))
    account = business_account(project)
    account.delete(client, account.customer_writes(client, "Wrong chat"))
    account.owner_writes(client, "Welcome")
    account.customer_writes(client, "Price?")

    def issue_link():
        url = project.agent.post("/api/v1/me/telegram-account/link", {})["url"]
        return "/start " + url.partition("start=")[2]

    standin.customer_opens(project.bot, agent)
    project.write(agent, issue_link())
    project.admin.put(f"{project.url}/colleagues/{colleague}", {"name": "Bo"})
    group = forum(project)
    project.admin.put(f"{group.path}/tags", {"tags": ["VIP"]})
    topic = group.create_topic("Billing")
    for person in (client, colleague, agent, client):
        group.write(person, "The invoice", topic=topic)
    former = client_group(project, "Former", supergroup=False)
    former.write(client, "Goodbye")
    former.upgrade()
    made = {"updates": {"account": account.updates[-1], "topic": group.updates[-1]},
            "pending": client_group(project, "Pending", approve=False).path, "link": issue_link()}

    former.remove_bot(announce=False)
    group.use_up_limit(1)
    for role, session, delivery in [
            ("account", account.session(client), "sent"), ("topic", group.session(topic), "sent"),
            ("removed", former.session(), "failed")]:
        project.users[role] = session["customer"]["id"]
        project.act(role, "reply", text="One moment")
        project.wait_delivery(role, "One moment", delivery)
    return {**project.made("chats", "colleagues", f"chats/{group.id}/tags"), **made}


def use_customers(cluster, standin, waits_for_jobs):
    """An import, an action on a filter, unsubscribing, and a broadcast to an evicted session."""
    project = tagged_project(
        cluster, standin, "Cleo", reopenSeconds=0, features=["customers", "menu"])
    admin = project.admin
    project.users = {role: new_user() for role in ("imported", "unsubscribed")}
    standin.customer_opens(*project.chat("imported"))
    file = "telegramId,fields.order\n" + "".join(f"{user},7\n" for user in project.users.values())
    import_file(project, "customers/import", file)
    project.arrives("reader")
    project.arrives("stopped", "/stop please")
    subscriptions = [
        f"customers/{project.users[role]}/subscription" for role in ("unsubscribed", "stopped")]
    admin.put(f"{project.url}/{subscriptions[0]}", {"isUnsubscribed": True})
    cluster.settle()
    actions = f"{project.url}/customer-actions"
    admin.post(actions, {"action": "addTag", "tag": "VIP", "filter": {}})
    wait_until("the action is done", lambda: admin.get(actions)["items"][0]["state"] == "done")
    if waits_for_jobs:
        wait_evicted(project, "imported")

    sent = "broadcasts/" + admin.post(f"{project.url}/broadcasts", {
        "name": "Sale", "filter": {"tags": ["VIP"]}, "text": "Hi {customer|there}",
        "formatting": BOLD, "buttons": [{"label": "Yes"}]})["id"]
    path = f"{project.url}/{sent}"
    admin.post(f"{path}/start")
    wait_until("the broadcast is done", lambda: admin.get(path)["state"] == "done")
    standin.press(*project.chat("reader"), "Yes")
    wait_until("the press counts", lambda: admin.get(path)["presses"] == [1])
    return {
        **project.made("customer-actions", sent, f"{sent}/customers?list=sent", *subscriptions),
        "broadcast": path, "button": standin.button(*project.chat("imported"), "Yes")}


def use_revenue(cluster, standin):
    """Ad spend, an exchange rate, a conversion's record, and an order that is partly refunded."""
    project = Project(cluster, standin, "Rex", clickIdParameter="subid")
    admin = project.admin
    with contextlib.closing(AdPlatform()) as platform:
        deliveries = sell(project, platform)
    outcomes.enable(admin, project.id, reportingCurrency="USD", rates={"XTR": "0.013"})
    refund = outcomes.record(admin, project.id, project.users["buyer"], "refund",
                             amount="5", currency="USD", transactionId="t1", refundId="r1")
    admin.post(f"{project.url}/spend", {"items": [{
        "link": project.seeded.links[0]["id"], "day": refund["at"][:10], "amount": "10",
        "currency": "USD"}]})
    return project.made("outcome-types", "spend", deliveries)


def use_menu(cluster, standin):
    """A button's effects, a keyword, and conversations at a question with Back and Skip."""
    project = tagged_project(cluster, standin, "Mia")
    main = menus.buttons("main", "Hi {customer|there}", ("Deutsch", "order"), formatting=BOLD)
    main["buttons"][0]["sets"] = {"language": "de", "tag": "VIP"}
    menus.publish(project.admin, project.id, {"start": "main", "timeoutSeconds": 3600, "steps": [
        main, menus.question("order", "Number?", "number", "order", "phone", name="Order",
                             keywords=["order"], allowBack=True, allowSkip=True, skipLabel="Later"),
        menus.question("phone", "Phone?", "anyPhone", "phone", "team"), menus.handover("team")]})
    project.arrives("at the phone", "/start")
    standin.press(*project.chat("at the phone"), "Deutsch")
    project.wait_delivery("at the phone", "Number?")
    project.writes("at the phone", "4711")
    project.wait_delivery("at the phone", "Phone?")
    project.arrives("at the number", "order")
    project.wait_delivery("at the number", "Number?")
    return {
        **project.made("menu"), "button": standin.button(*project.chat("at the number"), "Later")}


def use_inbox(cluster, standin):
    """A reply language, and undelivered replies in sessions that were completed with `seen`."""
    project = Project(cluster, standin, "Ivy")
    project.admin.put(f"{project.url}/translation", FakeTranslator(standin).settings())
    project.arrives("translated", "Wo ist meine Bestellung?")
    project.act("translated", "translations", languages=["en"], ordinals=["0"])
    language = f"/api/v1/sessions/{project.session('translated')['id']}/translations/language"
    project.agent.get(language)
    project.agent.put(language, {"language": "fr"})
    outbox = {}
    for role in ("dismissed", "undelivered"):
        project.arrives(role)
        standin.post(f"/standin/bots/{project.bot}/faults",
                     {"method": "sendMessage", "effect": "drop_afterwards"})
        outbox[role] = project.act(role, "reply", text="Perhaps")["outbox"]
        project.wait_delivery(role, "Perhaps", "uncertain")
        project.change(role, "complete", seen=str(project.admin.seen.index))
    project.agent.post(f"/api/v1/outbox/{outbox['dismissed']}/dismiss")
    return {**project.made(), "outbox": outbox["undelivered"],
            "login": project.seeded.agents[0]["login"]}


def use_program(cluster, standin):
    """A chat that a program has taken back, with an edited and a deleted message."""
    project = Project(cluster, standin, "Pam", assignOffline="never", botProgram={
        "enabled": True, "handoverCommands": ["/agent"], "unreachableSeconds": 86_400,
        "idleSeconds": 604_800})
    project.arrives("taken back", "My PIN is 1234")
    program = BotApi(cluster[1].url + PROGRAM_PATH, project.token)
    chat = project.users["taken back"]
    [update] = wait_until("the program gets an update", program.poll)
    # The next poll confirms it. Otherwise the handover would leave it to an agent.
    program.poll()
    program.call("deleteMessage", chat_id=chat, message_id=update["message"]["message_id"])
    sent = program.call("sendMessage", chat_id=chat, text="Keep it")["message_id"]
    program.call("editMessageText", chat_id=chat, message_id=sent, text="Keep it secret")
    project.wait_item("taken back", lambda item: item.get("text") == "Keep it secret")
    project.writes("taken back", "/agent")
    program.call("takeBackChat", chat_id=chat)
    return project.made()


def use_company_sign_in(cluster, project, waits_for_jobs):
    """An account that a rule has created. The leader's checks, which are 15 seconds apart, add a
    renewed token, a permission (level 6), a suspended account and a failure. Returns the first
    account's cookie."""
    with contextlib.closing(Provider()) as provider:
        admin = set_up(cluster, provider, claim="groups", rules=[
            {"value": "support", "project": project, "permissions": ["view"]},
            {"value": "senior", "project": project, "permissions": ["transfer"]}])
        # A sign-in prefers the ID token's groups, and a check prefers these.
        provider.faults.userinfo = {"groups": ["support", "senior"]}

        def enter(login):
            browser = Browser(provider, cluster[1].url, admin.seen)
            browser.enter(provider.add(login, groups=["support"]))
            return browser

        cookie = enter("eve").cookie
        if waits_for_jobs:
            leaver = enter("leo")
            provider.people["leo"].is_enabled = False
            wait_until("the first checks", lambda: provider.people["eve"].refreshes
                       and leaver.attempt("GET", "/api/v1/me").status == 401, 60)
            eve = Browser(provider, cluster[1].url, cookie=cookie)
            wait_until("the second rule applies", lambda: (
                "transfer" in eve.get("/api/v1/me")["projects"][0]["permissions"]))
            enter("una")
            provider.faults.is_down = True
            wait_until("a check fails", lambda: admin.get("/api/v1/sso")["checkFailure"], 60)
    return cookie


def use_level_5(cluster, standin, waits_for_jobs):
    """Makes six projects. The node must use the stand-in and allow private addresses.

    `waits_for_jobs` adds an eviction and the sign-in checks, which take up to a minute.
    """
    projects = {
        "chats": use_chats(cluster, standin), "revenue": use_revenue(cluster, standin),
        "customers": use_customers(cluster, standin, waits_for_jobs),
        "menu": use_menu(cluster, standin), "inbox": use_inbox(cluster, standin),
        "program": use_program(cluster, standin)}
    cookie = use_company_sign_in(cluster, projects["inbox"]["id"], waits_for_jobs)
    return {"projects": projects, "cookie": cookie}


def facts_of_projects(admin, projects, session_fields):
    def customer(url):
        return {**facts_of_customer(admin, url),
                **only(admin.get(f"{url}/summary")["session"], session_fields),
                "customerTags": admin.get(f"{url}/profile")["tags"]}

    facts = {}
    for name, project in projects.items():
        url = f"/api/v1/projects/{project['id']}"
        facts[name] = {
            "settings": only(admin.get(url), ("chats", "features")),
            **{part: without(admin.get(f"{url}/{part}"), "index", "problems")
               for part in project["parts"]},
            "customers": {role: customer(f"{url}/customers/{user}")
                          for role, user in project["customers"].items()}}
    return facts


def facts_since_level_5(admin, made):
    """What a later release must find of `use_level_5`."""
    return {
        **facts_of_projects(admin, made["projects"], SESSION),
        # The node has a new address, and its next check replaces the failure.
        "sso": without(admin.get("/api/v1/sso"), "index", "redirectUris", "checkFailure"),
        "linked": {each["login"]: each["sso"] for each in admin.get("/api/v1/agents")["items"]
                   if each.get("sso")},
    }
