"""The part of a stored data directory that needs feature level 6. See make_fixture.py.

`use_level_6` returns the IDs of what it made, and `facts_since_level_6` reads that back. A changed
note or a removed tag compacts the log after an hour of log time, so a test that needs the whole log
starts earlier.
"""

import contextlib
import json
from urllib.parse import urlencode

from connected_chats import business_account, client_group, new_person
from desk import new_user
from driver import menus, outcomes
from driver.api import Api
from driver.chats import set_name
from driver.waiting import wait_until
from fixture_level_4 import Project, only
from fixture_level_5 import BOLD, facts_of_projects, import_file, tagged_project
from hook_receiver import Receiver

# What is compared of each session, in addition to the fields of level 4.
SESSION = ("id", "chat", "customer", "suggestion", "updatedAt")
LONG_AGO = "2025-03-01T12:00:00.000Z"


def use_inbox(cluster, standin):
    """Changed notes, a notice, a suggestion, and an agent's block whose event is still queued."""
    project = Project(cluster, standin, "Nia")
    admin, agent = project.admin, project.agent
    admin.put(f"{project.url}/members", [
        {"agent": project.ids["Nia"], "permissions": ["reply"], "inScope": True}])
    for role in ("served", "blocked"):
        project.arrives(role)
    session = project.session("served")["id"]
    for kind in ("remarks", "notes"):
        for method, body in [("PUT", {"text": "Edited"}), ("DELETE", None)]:
            project.act("served", kind, text="First")
            ordinal = agent.history(session)[-1]["ordinal"]
            agent.send(method, f"/api/v1/sessions/{session}/notes/{ordinal}", body)

    block = f"{project.url}/customers/{project.users['blocked']}/block"
    with contextlib.closing(Receiver()) as receiver:
        # The second response disables the webhook, so that no retry changes its queue.
        receiver.answers = [204, 410]
        hook = "/api/v1/hooks/" + admin.post(f"{project.url}/hooks", {
            "url": receiver.url, "events": ["message.sent", "customer.blocked"]})["id"]
        admin.post(
            f"{project.url}/customers/{project.users['served']}/notices", {"text": "Shipped"})
        project.wait_delivery("served", "Shipped")
        wait_until("the notice's event", lambda: receiver.calls and not admin.get(hook)["waiting"])
        agent.post(block, {"blocked": True})
        wait_until("the webhook is disabled", lambda: not admin.get(hook)["enabled"])
    admin.post(f"/api/v1/sessions/{session}/suggestions", {"text": "Tomorrow"})
    return {**project.made(), "hook": hook, "block": block,
            "login": project.seeded.agents[0]["login"]}


def use_group(cluster, standin):
    """A renamed group that needs mentions, a colleague's new username, a reply with a photo, and
    a Business chat that an edit has opened."""
    project = Project(cluster, standin, "Gus")
    group = client_group(project, mentionsOnly=True)
    client, colleague = new_person(project, "Ada"), new_person(project, "Bo", "bo_sales")
    project.admin.put(f"{project.url}/colleagues/{colleague}", {"name": "Bo"})
    aside = group.write(client, "Chairs")
    set_name(standin, colleague, "Bo", "bo_support")
    group.write(colleague, "Good morning")
    group.write(client, "Price, @bo_support?")
    group.write(client, kind="photo", caption="These", reply_to=aside)
    group.rename("Acme Ltd")
    project.users["group"] = group.session()["customer"]["id"]

    account = business_account(project, approve=False)
    original = account.customer_writes(client, "Hello")
    account.approve()
    account.edit(client, original, "Hello?")
    project.users["editor"] = account.session(client)["customer"]["id"]
    return project.made("chats", "colleagues")


def use_revenue(cluster, standin):
    """Dated and corrected outcomes, a campaign's link, and a customer's imported activity."""
    project = Project(cluster, standin, "Roy")
    admin = project.admin
    outcomes.enable(admin, project.id)
    project.arrives("buyer")
    for kind, order, change in [
            ("sale", "t1", {"happenedAt": "2025-04-01T12:00:00Z"}),
            ("sale", "t2", {"type": "lead"}), ("refund", "no sale", {"amount": "4"})]:
        outcome = outcomes.record(admin, project.id, project.users["buyer"], kind, amount="5",
                                  currency="USD", transactionId=order, happenedAt=LONG_AGO)
        admin.patch(f"/api/v1/sessions/{outcome['sessionId']}/outcomes/{outcome['id']}", change)
    query = urlencode({"campaignLinks": json.dumps({"#2": project.seeded.links[0]["id"]})})
    import_file(project, f"spend/import?{query}",
                f"day,campaign,cost (USD)\n{outcome['at'][:10]},Spring,20\n")
    user = project.users["imported"] = new_user()
    import_file(project, "customers/import", f"telegramId,Last seen\n{user},{LONG_AGO}\n")
    return project.made("spend", "spend/campaigns")


def use_menu(cluster, standin):
    """A question that lost its formatting and is followed by a notice, and an outdated segment."""
    project = tagged_project(cluster, standin, "Max")
    admin, schema = project.admin, f"{project.url}/customer-schema"
    menus.publish(admin, project.id, {"start": "ask", "timeoutSeconds": 3600, "steps": [
        menus.question("ask", "Phone?", "text", "phone", "team", formatting=BOLD),
        menus.handover("team")]})
    standin.post(f"/standin/bots/{project.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "count": 1, "code": 400,
        "description": "Bad Request: ENTITIES_TOO_LONG"})
    project.arrives("notified", "/start")
    project.wait_delivery("notified", "Phone?")
    admin.post(f"{project.url}/customers/{project.users['notified']}/notices", {"text": "Shipped"})
    project.wait_delivery("notified", "Shipped")

    admin.post(f"{project.url}/segments", {"name": "VIPs", "filter": {"tags": ["VIP"]}})
    fields = [only(each, ("key", "label", "type")) for each in admin.get(schema)["fields"]]
    for tags in ([], [{"name": "VIP"}]):
        admin.put(schema, {"fields": fields, "tags": tags, "confirm": True})
    return project.made("segments")


def sign_in_log(admin):
    return admin.all_items("/api/v1/audit", log="signIns")[::-1]


def use_sign_ins(admin):
    """A sign-in by link that an administrator ends, and a burst of failures. Returns the length
    of the sign-in log."""
    browser = Api(admin.url)
    agent = "/api/v1/agents/" + admin.post(
        "/api/v1/agents", {"login": "lin", "name": "Lin", "password": "password of Lin"})["id"]
    token = admin.post(f"{agent}/invitation")["url"].rpartition("/")[2]
    browser.post("/api/v1/sign-in/link", {"token": token, "password": "another password"})
    [sign_in] = admin.all_items(f"{agent}/sign-ins")
    admin.send("DELETE", f"{agent}/sign-ins/{sign_in['id']}")
    for number in range(5):
        browser.attempt("POST", "/api/v1/sign-in", {"login": f"nobody{number}", "password": "x"})
    # A node reports one burst in ten minutes, and the wait for its first account can be that one.
    wait_until("the burst", lambda: "failedSignIns" in [each["act"] for each in sign_in_log(admin)])
    return len(sign_in_log(admin))


def use_level_6(cluster, standin, evicting):
    """Makes four projects. `evicting` is the ID of an earlier one that has evicted sessions."""
    projects = {"inbox": use_inbox(cluster, standin), "group": use_group(cluster, standin),
                "revenue": use_revenue(cluster, standin), "menu": use_menu(cluster, standin)}
    return {"projects": projects, "evicting": evicting, "signIns": use_sign_ins(cluster.admin)}


def facts_since_level_6(admin, made):
    """What a later release must find of `use_level_6`."""
    changed = admin.all_items("/api/v1/sessions", project=made["evicting"], updatedSince=LONG_AGO)
    customers = admin.get(f"/api/v1/projects/{made['projects']['revenue']['id']}/customers")
    return {
        **facts_of_projects(admin, made["projects"], SESSION),
        "activity": [each["lastActiveAt"] for each in customers["items"]],
        "changed": [only(each, ("id", "updatedAt")) for each in changed],
        "events": admin.all_items(f"{made['projects']['inbox']['hook']}/deliveries"),
        "signIns": sign_in_log(admin)[:made["signIns"]],
    }
