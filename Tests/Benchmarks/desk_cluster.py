"""The cluster that `make bench-desk` measures, with its bots, agents and managers."""

import concurrent.futures
import contextlib
import dataclasses
import ssl
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from driver.api import Api
from driver.configuration import make_cluster
from driver.processes import Cluster
from driver.seeding import DEFAULT_TIMERS, SECRET, administrator
from driver.waiting import free_ports

Json = dict[str, Any]

CLUSTER = "desk"
NODES = 3
AGENTS = 200
MANAGERS = 10
WELCOME = "Welcome! How can we help?"
PASSWORD = "password of the benchmark"
# The only node setting that is not the default. It affects nothing after the sign-ins.
QUICK_SIGN_IN = {"limits": {"passwordCost": 10}}
# An agent's default limits suit a person's pace; they would queue most of the load.
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
SETUP_THREADS = 8


@dataclasses.dataclass
class Desk:
    """A running cluster, and the part of a plan for `desk-load` that describes it."""

    cluster: Cluster
    plan: Json


@contextlib.contextmanager
def running_desk(
        directory: Path, bots: int, founders: int = NODES, agents: int = AGENTS,
        managers: int = MANAGERS) -> Iterator[Desk]:
    """Starts and fills a cluster. Each agent serves one bot, and managers see all sessions.

    With fewer `founders` than `NODES`, the caller adds the other nodes to the cluster and the plan.
    """
    certificate, key = _make_certificate(directory)
    bot_api, *ports = free_ports(1 + 3 * founders)
    make_cluster(
        directory, [ports[n::founders] for n in range(founders)], CLUSTER,
        telegram=f"https://127.0.0.1:{bot_api}", certificate=(certificate, key),
        ca_file=certificate, changes=QUICK_SIGN_IN, tls=True)
    cluster = Cluster(directory, bound=True, own_sessions=False)
    try:
        cluster.start()
        tls = ssl.create_default_context(cafile=certificate)
        admin = administrator(cluster.wait_leader().url, cluster.admin_password, tls)
        projects, consoles = populate(admin, bots, agents, managers)
        cluster.wait_level()
        yield Desk(cluster, {
            "nodes": [node.public for node in cluster.nodes], "caFile": str(certificate),
            "certificateFile": str(certificate), "keyFile": str(key), "botAPIPort": bot_api,
            "webhookSecret": SECRET, "bots": projects, "consoles": consoles})
    finally:
        cluster.kill()


def populate(admin: Api, bots: int, agents: int, managers: int) -> tuple[list[Json], list[Json]]:
    """Creates the accounts and projects, and returns the plan's bots and consoles."""
    with concurrent.futures.ThreadPoolExecutor(SETUP_THREADS) as pool:
        accounts = list(pool.map(
            lambda n: _add_account(admin, n, n >= agents), range(agents + managers)))
    # One at a time: release 0.1.0 counts sign-ins in progress as failures.
    consoles = [_sign_in(admin, n, account) for n, account in enumerate(accounts)]
    projects = [
        _add_bot(admin, n, consoles[n:agents:bots] + consoles[agents:]) for n in range(bots)]
    return projects, consoles


def _make_certificate(directory: Path) -> tuple[Path, Path]:
    """A self-signed certificate for the public listeners and the Bot API."""
    certificate, key = directory / "public.pem", directory / "public.key"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
         "-nodes", "-keyout", key, "-out", certificate, "-days", "90", "-subj", "/CN=desk",
         "-addext", "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
    return certificate, key


def _add_account(admin: Api, number: int, is_manager: bool) -> Json:
    """Creates an agent or a manager."""
    login = f"{'manager' if is_manager else 'agent'}{number}"
    agent = admin.post("/api/v1/agents", {
        "login": login, "name": login.title(), "password": PASSWORD, "isAdmin": False})["id"]
    admin.put(f"/api/v1/agents/{agent}", NO_LIMITS)
    return {"id": agent, "login": login, "isManager": is_manager}


def _sign_in(admin: Api, number: int, account: Json) -> Json:
    """Signs an account in, and returns its console."""
    browser = Api(admin.url, admin.tls)
    browser.sign_in(account["login"], PASSWORD)
    return {
        "agent": account["id"], "cookie": browser.cookie, "node": number % NODES,
        "isManager": account["isManager"]}


def _add_bot(admin: Api, number: int, members: list[Json]) -> Json:
    """Creates a project with its members, a welcome text and a link."""
    token, link = f"{100_000_000 + number}:{'A' * 35}", f"ads{number}"
    project = admin.post("/api/v1/projects", {
        "name": f"Support {number}", "botUsername": f"support_{number}_bot", "token": token,
        "webhookSecret": SECRET, **DEFAULT_TIMERS})["id"]
    admin.put(f"/api/v1/projects/{project}/members", [
        {"agent": member["agent"], "inScope": not member["isManager"],
         "permissions": ["view", "manage"] if member["isManager"] else ["reply", "transfer"]}
        for member in members])
    admin.put(f"/api/v1/projects/{project}/desk", {"welcome": WELCOME})
    admin.post("/api/v1/links", {
        "code": link, "name": f"Ads {number}", "project": project, "enabled": True, "open": "web"})
    return {"project": project, "token": token, "link": link, "node": number % NODES}
