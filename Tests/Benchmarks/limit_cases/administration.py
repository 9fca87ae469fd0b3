"""Cases for the configuration: projects, members, pools, hooks, agents, tokens and links."""

import functools
import json
from datetime import date, timedelta

from driver.api import Api
from driver.seeding import TOKEN
from driver.waiting import pause, wait_until

from .operation import Operation, case
from .world import ESCAPED, LONG_TAGS, PASSWORD, Json, World, canned, hours, in_parallel

EVENTS = ["session.assigned", "session.completed", "link.clicked"]


def moderation_rules(count: int) -> Json:
    """Patterns of the greatest length that almost match any run of digits."""
    return {"rules": [
        {"text": "#" * 60 + f"x{n:03}", "match": "pattern", "direction": "both", "action": "flag"}
        for n in range(count)]}


def full_page(op: Operation, label: str, *ids: object) -> None:
    """The largest page of a list of configured things, and one item more."""
    op.worst(label, *ids, query={"limit": 1000})
    op.over("a limit of 1,001", *ids, query={"limit": 1001})


@case("listProjects")
def list_projects(world: World, op: Operation) -> None:
    full_page(op, f"{len(world.projects)} projects of 1,000 members")


@case("createProject", "updateProject")
def write_project(world: World, op: Operation) -> None:
    ids = [world.projects[1]] if op.name == "updateProject" else []
    op.worst("100 spans of opening hours", *ids, body=world.project_body())
    dates = {"holidays": [{"date": f"{date(2028, 1, 1) + timedelta(n)}", "yearly": True}
                          for n in range(366)],
             "closures": [{"from": f"{2000 + n}-01-01T00:00", "to": f"{2000 + n}-12-31T00:00"}
                          for n in range(100)]}
    op.worst("366 holidays and 100 closures", *ids,
             body={**world.project_body(), "hours": {**hours(100), **dates}})
    op.over("101 spans", *ids, body={**world.project_body(), "hours": hours(101)})
    op.over("a time zone of 250 KB", *ids,
            body={**world.project_body(), "hours": {"zone": "a/" * 125_000, "week": []}})


@case("project", "members", "getWebhook")
def read_project(world: World, op: Operation) -> None:
    op.worst("1,000 members with 48 tags each", world.project)


@case("setMembers")
def set_members(world: World, op: Operation) -> None:
    first, *rest = world.members
    for label, members in (("reversed", [first, *rest[::-1]]), ("restored", world.members)):
        op.worst(f"1,000 members with 48 tags each, {label}", world.project, body=members)
    op.over("1,001 members", world.project,
            body=[{**each, "tags": []} for each in (*world.members, first)])
    op.over("30,000 tags", world.project,
            body=[{**first, "tags": [f"{n:x}" for n in range(30_000)]}])


@case("startPolling")
def start_polling(world: World, op: Operation) -> None:
    op.worst("the largest project", world.project, body={"confirm": True})
    world.call("POST", f"/projects/{world.project}/webhook", {"url": world.node.url})


@case("dryRun")
def dry_run(world: World, op: Operation) -> None:
    query = {"method": "PUT", "path": f"/api/v1/projects/{world.project}/members", "agents": 1000,
             "projects": 100, "pools": ",".join([str(world.project)] * 100)}
    op.worst("1,000 members and the most planned objects", query=query, body=world.members[::-1])
    op.over("1,001 planned agents", query={**query, "agents": 1001}, body=[])


@case("setWebhook")
def set_webhook(world: World, op: Operation) -> None:
    # Telegram accepts one setWebhook a second, and building the project has just sent one.
    world.prepare("project")
    pause(1.1)
    op.worst("this node's URL", world.project, body={"url": world.node.url})
    op.over("a URL of 1,025 bytes", world.project,
            body={"url": f"{world.node.url}/".ljust(1025, "u")})


@case("updateModeration", "getModeration")
def moderation(world: World, op: Operation) -> None:
    world.call("PUT", f"/projects/{world.project}/moderation", moderation_rules(199))
    op.worst("200 patterns of 64 characters", world.project, body=moderation_rules(200))
    if op.name == "updateModeration":
        op.over("201 patterns", world.project, body=moderation_rules(201))


@case("updateDesk", "getDesk")
def desk(world: World, op: Operation) -> None:
    project = world.projects[1]
    body = {"tags": LONG_TAGS, "cannedReplies": canned(100, "c" * 2300), **dict.fromkeys(
        ["welcome", "privacyNotice", "nobodyAvailable", "outOfHours"], "{customer}" * 409)}
    if op.name == "getDesk":
        world.call("PUT", f"/projects/{project}/desk", body)
    op.worst("100 canned replies, 256 KiB", project, body=body)
    if op.name == "updateDesk":
        op.over("101 canned replies", project, body={"cannedReplies": canned(101, "c")})
        op.over("a welcome of 4,097 bytes", project, body={"welcome": "w" * 4097})
        op.over("a welcome in 21 languages", project, body={
            "translations": {"welcome": {f"de-{number}": "w" for number in range(21)}}})


@case("storeFile", "listStoredFiles", "getStoredFile", "deleteStoredFile")
def stored_files(world: World, op: Operation) -> None:
    project, content = world.projects[1], bytes(10 << 20)
    query = {"name": "n" * 255}
    headers = {"Content-Type": "application/octet-stream"}
    if op.name == "storeFile":
        op.worst("10 MiB with an idempotency key", project, query=query, body=content,
                 headers={**headers, "Idempotency-Key": "stored"})
        op.over("10 MiB + 1", project, status=413, query=query, body=b"",
                headers={**headers, "Content-Length": str(len(content) + 1)})
    elif op.name == "listStoredFiles":
        op.worst("the project's files", project)
    else:
        _, stored = world.send(
            "POST", f"/api/v1/projects/{project}/files?name=a", content, headers, None)
        op.worst("10 MiB", project, json.loads(stored)["id"])


def pool_body(world: World) -> Json:
    return {"name": f"{next(world.numbers)}".ljust(100, "p"), "only": world.member_rule(),
            "acceptsTransfers": True}


@functools.cache
def pools(world: World) -> list[str]:
    """One pool fewer than a project can have."""
    return [world.call("POST", f"/projects/{world.project}/pools", pool_body(world))["id"]
            for _ in range(47)]


@case("createPool")
def create_pool(world: World, op: Operation) -> None:
    pools(world)
    op.over("1,001 agents", world.project,
            body={"name": "p", "only": {"agents": [*world.agents, world.me]}})
    op.over("4,000 tags", world.project,
            body={"name": "p", "only": {"tags": [f"{n:060}" for n in range(4000)]}})
    op.worst("the 48th pool of 1,000 agents", world.project, body=pool_body(world))


@case("listPools")
def list_pools(world: World, op: Operation) -> None:
    pools(world)
    full_page(op, "48 pools of 1,000 agents", world.project)


@case("listTransferPools")
def list_transfer_pools(world: World, op: Operation) -> None:
    pools(world)
    op.worst("48 pools", world.project)


@case("pool", "updatePool", "removePool")
def one_pool(world: World, op: Operation) -> None:
    op.worst("a pool of 1,000 agents", pools(world)[0], body=pool_body(world))


def hook_body(world: World, url_bytes: int = 1024) -> Json:
    """A hook that the stand-in answers with an error, so that its deliveries wait."""
    return {"url": f"{world.standin.url}/".ljust(url_bytes, "h"), "events": EVENTS}


@functools.cache
def hooks(world: World) -> list[str]:
    """One hook fewer than a project can have; the first has a page of waiting deliveries."""
    made = [world.call("POST", f"/projects/{world.project}/hooks", hook_body(world))["id"]
            for _ in range(7)]
    in_parallel(lambda _: world.call("POST", f"/hooks/{made[0]}/ping"), range(1000))
    return made


@case("createHook", "updateHook")
def write_hook(world: World, op: Operation) -> None:
    first = hooks(world)[0]
    subject = world.project if op.name == "createHook" else first
    op.over("a URL of 1,025 bytes", subject, body=hook_body(world, 1025))
    op.worst("a URL of 1,024 bytes", subject, body=hook_body(world))


@case("listHooks")
def list_hooks(world: World, op: Operation) -> None:
    hooks(world)
    full_page(op, "8 hooks", world.project)


@case("listDeliveries")
def list_deliveries(world: World, op: Operation) -> None:
    full_page(op, "1,000 waiting deliveries", hooks(world)[0])


@case("listHookAttempts")
def list_attempts(world: World, op: Operation) -> None:
    path = f"/hooks/{hooks(world)[0]}"

    def is_full() -> bool:
        # An update ends the backoff, so the next attempt fails at once.
        world.call("PUT", path, {"enabled": True})
        return len(world.get(f"{path}/attempts")["items"]) >= 30

    wait_until("30 attempts have failed", is_full, 60)
    op.worst("30 failed attempts", hooks(world)[0])


@case("passOverDelivery")
def skip_delivery(world: World, op: Operation) -> None:
    hook = hooks(world)[0]
    [first] = wait_until(
        "a delivery waits", lambda: world.get(f"/hooks/{hook}/deliveries?limit=1")["items"])
    op.worst("the first of 1,000", hook, first["id"])


@case("hook", "renewHookSecret", "pingHook", "removeHook")
def one_hook(world: World, op: Operation) -> None:
    op.worst("a hook with 1,000 waiting deliveries", hooks(world)[0])


@case("cluster", "clusterOverview", "rebuildSearch")
def without_input(world: World, op: Operation) -> None:
    op.worst("no input")


@case("transferLeadership", is_last=True)
def transfer_leadership(world: World, op: Operation) -> None:
    op.over("an unknown node", body={"to": 65_536})
    op.worst("to the measured node", body={"to": world.node.number})


@case("listAgents")
def list_agents(world: World, op: Operation) -> None:
    world.prepare("projects")
    full_page(op, "1,000 agents in 20 projects")


@case("createAgent")
def create_agent(world: World, op: Operation) -> None:
    op.worst("the longest fields", body=world.agent_body())
    op.over("a password of 1,025 bytes", body={**world.agent_body(), "password": PASSWORD + "p"})


@case("agent", "forceOffline")
def one_agent(world: World, op: Operation) -> None:
    world.prepare("projects")
    op.worst("a member of 20 projects", world.agents[1])


@case("updateAgent")
def update_agent(world: World, op: Operation) -> None:
    world.prepare("projects")
    op.worst("deactivate a member of 20 projects", world.agents[1],
             body={"name": "n" * 100, "password": PASSWORD, "isActive": False})
    op.over("a name of 101 bytes", world.agents[1], body={"name": "n" * 101})


TOKEN_BODY = {"name": ESCAPED * 100, "scopes": ["read", "sessions", "manage"]}


@functools.cache
def tokens(world: World) -> list[str]:
    """One API token fewer than a cluster can have."""
    return in_parallel(lambda _: world.call("POST", "/tokens", TOKEN_BODY)["id"], range(999))


@case("createToken")
def create_token(world: World, op: Operation) -> None:
    tokens(world)
    op.over("a name of 101 bytes", body={**TOKEN_BODY, "name": "n" * 101})
    op.worst("the 1,000th token", body=TOKEN_BODY)


@case("listTokens")
def list_tokens(world: World, op: Operation) -> None:
    tokens(world)
    full_page(op, "1,000 tokens")


@case("revokeToken")
def revoke_token(world: World, op: Operation) -> None:
    op.worst("one of 1,000 tokens", tokens(world)[0])


@case("createLink", "updateLink")
def write_link(world: World, op: Operation) -> None:
    ids = [world.links[-1]["id"]] if op.name == "updateLink" else []
    op.worst("32 rules, 1,000 preferred agents", *ids, body=world.link_body())
    op.over("33 rules", *ids, body=world.link_body(33))


@case("listLinks")
def list_links(world: World, op: Operation) -> None:
    full_page(op, f"{len(world.links):,} of the largest links")


@case("getLink", "drawLink")
def one_link(world: World, op: Operation) -> None:
    op.worst("the largest link", world.links[0]["id"])


@case("archiveProject", "restoreProject", "deleteProject", "archiveLink", "restoreLink",
      "deleteLink", "archiveAgent", "restoreAgent", "deleteAgent")
def change_lifecycle(world: World, op: Operation) -> None:
    if op.name.endswith("Link"):
        kind, label = "links", "the largest link"
        subject = world.call("POST", "/links", world.link_body())["id"]
    else:
        agent, project = world.new_agent()["id"], world.new_project()
        world.call("PUT", f"/projects/{project}/members",
                   [{**world.members[0], "agent": agent}, *world.members[1:]])
        kind, subject = ("agents", agent) if op.name.endswith("Agent") else ("projects", project)
        label = "a project of 1,000 members"
    if not op.name.startswith("archive"):
        world.call("POST", f"/{kind}/{subject}/archive")
    op.worst(label, subject, query={"confirm": "true"})


@case("checkBot")
def check_bot(_: World, op: Operation) -> None:
    op.worst("a token in 2,048 bytes of text", body={"token": TOKEN.rjust(2048, ".")})
    op.over("2,049 bytes of text", body={"token": TOKEN.rjust(2049, ".")})


@case("startBotTest", "getBotTest")
def bot_test(world: World, op: Operation) -> None:
    world.call("POST", f"/projects/{world.project}/bot-test", {})
    op.worst("no input", world.project, body={} if op.name == "startBotTest" else None)


@case("inviteAgent")
def invite_agent(world: World, op: Operation) -> None:
    op.worst("no input", world.new_agent()["id"])


@case("checkPasswordLink", "redeemPasswordLink")
def password_link(world: World, op: Operation) -> None:
    url = world.call("POST", f"/agents/{world.new_agent()['id']}/invitation")["url"]
    body, nobody = {"token": url.rsplit("/", 1)[1], "password": PASSWORD}, Api(world.node.url)
    op.over("a token of 250 KB", status=410, body={**body, "token": "t" * 250_000}, caller=nobody)
    op.worst("the longest password", body=body, caller=nobody)
