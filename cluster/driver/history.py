"""Starts a cluster with the demo's project, team, links and made-up history."""

import json
import subprocess

from .api import Seen
from .configuration import make_joiner
from .processes import START_SECONDS, Cluster, Node, binary, bound_to_parent
from .seeding import SECRET, TOKEN, Seeded, administrator

# These three must agree with Tests/Probes/state-filler/DemoCast.swift.
BOT = "acme_support_bot"
LINK_CODES = ("spring", "shop", "card", "social")
PASSWORDS = {
    "you": "roundhouse demo", "ana": "simulated ana", "wei": "simulated wei",
    "omar": "simulated omar", "lena": "simulated lena"}
DESK = {
    "tags": ["order", "refund", "repair"],
    "cannedReplies": [
        {"name": "Greeting", "text": "Hello {customer}, this is {agent}. How can I help?"},
        {"name": "Order number", "text": "Could you send me your order number?"},
        {"name": "Goodbye", "text": "Glad to help! Write again any time."}]}
FEATURES = ["customers", "broadcasts", "menu", "ratings", "translation", "revenue", "botProgram"]
TIMEOUT_SECONDS = 120


def start_with_history(cluster: Cluster) -> Seeded:
    """Starts a cluster that has never run, with the past two weeks filled in.

    `state-filler` writes the history on the first node alone, in this machine's time zone (`TZ`).
    The other nodes then join and replicate it. The first of the returned agents, `you`, manages
    the project. The project's bot is `BOT`, with the token and webhook secret of `seeding`.
    """
    first, *others = cluster.nodes
    alone = {**first.configuration, "members": first.configuration["members"][:1]}
    first.path.write_text(json.dumps(alone, indent=2) + "\n")
    first.start()
    first.wait_ready()
    admin = administrator(first.url, cluster.admin_password)
    admin.seen = Seen()
    first.stop()
    # It stops by itself if it stalls. Its duration depends on the build and the machine's load.
    _run("state-filler", str(first.data), alone["cluster"], str(first.number), "demo", seconds=None)
    first.start()
    first.wait_ready()
    for node in others:
        _start_joining(node, first)
    for node in others:
        _run("roundhouse", "members", "add", str(node.number),
             node.configuration["peer"]["listen"], "--wait", "--config", str(first.path))
        node.wait_ready(START_SECONDS)

    # Only a node can hash passwords and encrypt the bot's secrets. The first sign-in ended when
    # log time went back.
    admin.sign_in("admin", cluster.admin_password)
    [project] = admin.get("/api/v1/projects")["items"]
    admin.put(f"/api/v1/projects/{project['id']}",
              {"token": TOKEN, "webhookSecret": SECRET, "features": FEATURES})
    admin.put(f"/api/v1/projects/{project['id']}/desk", DESK)
    accounts = {each["login"]: each for each in admin.get("/api/v1/agents")["items"]}
    agents = [
        {"id": accounts[login]["id"], "login": login, "name": accounts[login]["name"],
         "password": password} for login, password in PASSWORDS.items()]
    for agent in agents:
        admin.put(f"/api/v1/agents/{agent['id']}", {"password": agent["password"]})
    return Seeded(admin, project["id"], agents, admin.get("/api/v1/links")["items"], cluster.nodes)


def _start_joining(node: Node, first: Node) -> None:
    addresses = (node.public, node.operations, node.configuration["peer"]["listen"])
    make_joiner(
        node.path.parent, node.number, [int(each.rpartition(":")[2]) for each in addresses],
        [first.configuration["peer"]["listen"]], like=first.number)
    node.start()


def _run(program: str, *arguments: str, seconds: float | None = TIMEOUT_SECONDS) -> None:
    done = subprocess.run(
        bound_to_parent([binary(program), *arguments]), capture_output=True, text=True,
        timeout=seconds, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"{program} exited with {done.returncode}: {done.stderr[:800]}")
