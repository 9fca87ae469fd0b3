"""`make bench`: Roundhouse beside etcd, nginx and a small bot, in one run on this machine.

Each system runs alone with its load, under the same conditions, from the same generator. Prints a
table and `ratio NAME VALUE` lines, ours divided by theirs, and updates the results in
docs/internals/benchmarks.md.
"""

import argparse
import contextlib
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
sys.path.insert(0, str(ROOT / "cluster"))

import load  # noqa: E402
import machine  # noqa: E402
import page  # noqa: E402
import peers  # noqa: E402
from driver.configuration import make_cluster  # noqa: E402
from driver.consoles import Consoles  # noqa: E402
from driver.processes import Cluster, Node  # noqa: E402
from driver.seeding import (  # noqa: E402
    DEFAULT_TIMERS, SECRET, Seeded, administrator, seed, sign_in_all, wait_receiving)
from driver.waiting import free_ports, pause, wait_until  # noqa: E402

# 40 is Telegram's default for one bot's webhook.
CONNECTIONS = [1, 40, 64, 256]
REDIRECT_CONNECTIONS = 64
BOT_CONNECTIONS = 64
LINK = "bench"
AGENTS = [("ana", "Ana"), ("wei", "Wei"), ("lena", "Lena"), ("omar", "Omar"), ("ines", "Ines")]
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
# How far state.db may be behind when the load ends.
STATE_DATABASE_SECONDS = 1.0
# name: (floor in words, whether the ratio holds it)
FLOORS = {
    "webhook_rps_40": ("at least 2.0", lambda ratio: ratio >= 2.0),
    "webhook_p99_40": ("at most 0.6", lambda ratio: ratio <= 0.6),
    "webhook_rps_256": ("at least 3.0", lambda ratio: ratio >= 3.0),
    "webhook_p99_256": ("at most 0.5", lambda ratio: ratio <= 0.5),
    "webhook_p50_1": ("at most 0.7", lambda ratio: ratio <= 0.7),
    "redirect_rps": ("at least 0.5", lambda ratio: ratio >= 0.5),
    "bot_rps": ("none", lambda ratio: True),
}
MEANINGS = {
    "webhook_rps_40": "throughput relative to etcd, 40 connections",
    "webhook_p99_40": "p99 relative to etcd, 40 connections",
    "webhook_rps_256": "throughput relative to etcd, 256 connections",
    "webhook_p99_256": "p99 relative to etcd, 256 connections",
    "webhook_p50_1": "p50 relative to etcd, one connection",
    "redirect_rps": "throughput relative to nginx",
    "bot_rps": "throughput relative to the bot",
}
# Microseconds that one decision of the pure core may take, by how many agents.
DECISION_FLOORS = {5: 2.0, 500: 60.0}
# How much longer a decision among the most agents may take with fair share than with round robin.
FAIR_SHARE_LIMIT = 1.5
DECISION_COST = ROOT / ".build" / "release" / "decision-cost"
SYSTEMS = ["decisions", "etcd", "webhooks", "nginx", "redirects", "bot"]


class Bench:
    """One run over all systems; `results` maps (system, what, connections) to figures."""

    def __init__(self, seconds, warm_up):
        self.seconds = seconds
        self.warm_up = warm_up
        self.results = {}
        self.decision_us = {}
        self.fair_share_ratio = None
        self.remarks = []

    def measure(self, system, what, source, connections):
        """Runs one load and keeps its figures; an answer that is no success ends the bench."""
        figures = source.run(connections, self.seconds, self.warm_up)
        if figures["bad_status"] or figures["broken"]:
            raise RuntimeError(f"{system}, {what}: {figures}")
        self.results[system, what, connections] = figures
        print(row(system, what, figures), flush=True)
        return figures

    def decisions(self, directory):
        """What one decision costs in the pure core, nothing around it."""
        done = subprocess.run([DECISION_COST], capture_output=True, text=True, check=False)
        (directory / "decisions.log").write_text(done.stderr)
        if done.returncode != 0:
            raise RuntimeError(f"{DECISION_COST} ended with {done.returncode}")
        for line in done.stdout.splitlines():
            figures = json.loads(line)
            self.decision_us[figures["agents"]] = figures["us"]
            if figures["agents"] == max(DECISION_FLOORS):
                self.fair_share_ratio = figures["fairShareUs"] / figures["us"]
            print(f"decision    {figures['agents']:>3} agents {figures['us']:.2f} us", flush=True)
        if set(self.decision_us) != set(DECISION_FLOORS):
            raise RuntimeError(f"decisions of {list(self.decision_us)} agents were measured")

    def etcd(self, directory):
        """Puts over HTTP JSON at a follower of three nodes."""
        with peers.etcd(directory) as follower:
            source = load.Load(follower, "put.lua")
            for connections in CONNECTIONS:
                self.measure("etcd", "put", source, connections)

    def nginx(self, directory):
        """A redirect for every request, with the access log."""
        with peers.nginx(directory) as address:
            self.measure("nginx", "redirect", redirect_load(address), REDIRECT_CONNECTIONS)

    def bot(self, directory):
        """Webhooks into one process with Redis."""
        with peers.bot(directory) as address:
            source = load.Load(address, "webhook.lua", ["/webhook", "bench-secret"])
            self.measure("bot", "webhook", source, BOT_CONNECTIONS)

    def webhooks(self, directory):
        """Webhooks into a follower of three nodes, five agents' consoles open."""
        with running_cluster(directory) as (cluster, seeded):
            with webhook_load(cluster, seeded) as (source, consoles):
                for connections in CONNECTIONS:
                    self.measure("roundhouse", "webhook", source, connections)
                    self._check_state_database(cluster, connections)
                    self._wait_for_search(cluster, seeded.admin)
                if consoles.reopened:
                    self.remarks.append(f"{consoles.reopened} consoles had to reconnect.")
            digests = {status["digest"] for status in cluster.wait_level()}
            if len(digests) != 1:
                raise RuntimeError(f"the nodes' digests differ: {digests}")

    def _check_state_database(self, cluster, connections):
        applied = {node.number: int(node.status()["applied"]) for node in cluster.nodes}
        begun = time.monotonic()
        wait_until("state.db follows", lambda: all(
            int(node.status()["stateWritten"]) >= applied[node.number]
            for node in cluster.nodes))
        behind = time.monotonic() - begun
        limit = STATE_DATABASE_SECONDS
        verdict = "" if behind < limit else f" (OVER THE {limit:g} s LIMIT)"
        self.remarks.append(
            f"After the webhook benchmark with {connections} connections, state.db held all"
            " committed changes within"
            f" {behind * 1000:.0f} ms{verdict}.")

    def _wait_for_search(self, cluster, admin):
        """search.db gives way to the load; what it has left is not the next load's to bear."""
        applied = int(cluster.wait_leader().status()["applied"])
        begun = time.monotonic()
        wait_until("search.db follows", lambda: all(
            int(admin.at(node.url).get("/api/v1/search", text="nowhere")["searchIndex"]) >= applied
            for node in cluster.nodes), 300, every=0.2)
        self.remarks[-1] += f" Indexing took another {time.monotonic() - begun:.1f} s."

    def redirects(self, directory):
        """Clicks at one node of three, and how long their spool takes to drain."""
        with running_cluster(directory) as (cluster, _):
            follower = a_follower(cluster)
            source = redirect_load(follower.public)
            self.measure("roundhouse", "redirect", source, REDIRECT_CONNECTIONS)
            left = spooled(follower)
            if not stored_all_detail(follower):
                raise RuntimeError("some clicks were over their budget and not stored in full")
            begun = time.monotonic()
            wait_until("the spool drains", lambda: spooled(follower) == 0, 600, every=0.2)
            took = time.monotonic() - begun
            self.remarks.append(
                f"After the redirect load, replicating the {left:,} spooled clicks took"
                f" {took:.1f} s.")

    def ratios(self):
        """Ours divided by theirs."""
        def of(system, what, connections, figure):
            return self.results[system, what, connections][figure]

        def ratio(figure, connections):
            return of("roundhouse", "webhook", connections, figure) / of(
                "etcd", "put", connections, figure)

        return {
            "webhook_rps_40": ratio("rps", 40),
            "webhook_p99_40": ratio("p99_us", 40),
            "webhook_rps_256": ratio("rps", 256),
            "webhook_p99_256": ratio("p99_us", 256),
            "webhook_p50_1": ratio("p50_us", 1),
            "redirect_rps": of("roundhouse", "redirect", REDIRECT_CONNECTIONS, "rps") / of(
                "nginx", "redirect", REDIRECT_CONNECTIONS, "rps"),
            "bot_rps": of("roundhouse", "webhook", BOT_CONNECTIONS, "rps") / of(
                "bot", "webhook", BOT_CONNECTIONS, "rps"),
        }


def row(system, what, figures):
    """One line of the table on the terminal."""
    return (
        f"{system:<11} {what:<9} {figures['connections']:>4} connections"
        f" {figures['rps']:>9,.0f}/s   p50 {figures['p50_us'] / 1000:>7.2f} ms"
        f"   p99 {figures['p99_us'] / 1000:>7.2f} ms   stolen {figures['stolen']:>3.0%}")


@contextlib.contextmanager
def running_cluster(directory: pathlib.Path) -> Iterator[tuple[Cluster, Seeded]]:
    """Three nodes with a project, five agents without limits and a link."""
    ports = free_ports(9)
    # The low password cost only shortens the setup.
    make_cluster(directory, list(zip(ports[:3], ports[3:6], ports[6:])), "bench",
                 changes={"trustedProxies": ["127.0.0.1"], "limits": {"passwordCost": 10}})
    cluster = Cluster(directory, bound=True, own_sessions=False)
    try:
        cluster.start()
        agents = [(login, name, f"password of {login}") for login, name in AGENTS]
        admin = administrator(cluster.wait_leader().url, cluster.admin_password)
        yield cluster, seed(admin, agents, DEFAULT_TIMERS, [(LINK, "Bench")], limits=NO_LIMITS)
    finally:
        cluster.kill()


def a_follower(cluster: Cluster) -> Node:
    """A node that does not lead."""
    return next(node for node in cluster.nodes if node is not cluster.wait_leader())


@contextlib.contextmanager
def webhook_load(cluster: Cluster, seeded: Seeded) -> Iterator[tuple[load.Load, Consoles]]:
    """Webhooks into a follower, while the agents' consoles are open."""
    follower, urls = a_follower(cluster), [node.url for node in cluster.nodes]
    with Consoles(sign_in_all(follower.url, seeded), urls) as consoles:
        wait_receiving(seeded, urls)
        yield load.Load(follower.public, "webhook.lua", [seeded.webhook_path, SECRET]), consoles


def redirect_load(address: str) -> load.Load:
    """Clicks on the benchmark's link."""
    return load.Load(address, "redirect.lua", [f"/{LINK}"], numbered=False)


def spooled(node):
    """Clicks acknowledged and not yet replicated."""
    return node.status()["spooledClicks"]


def stored_all_detail(node: Node) -> bool:
    """Whether the node has stored every click in full."""
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=10) as answer:
        return b"\nroundhouse_clicks_without_detail_total 0\n" in answer.read()


def log_tails(directory: pathlib.Path, lines: int = 5) -> str:
    """The last words of every log of a system that failed."""
    tails = []
    for log in sorted(directory.glob("*.log")):
        if log.name != "nginx-access.log":
            tails += [f"{log.name}: {line}" for line in log.read_text().splitlines()[-lines:]]
    return "\n".join(tails)


def report(bench, facts):
    """Writes the results to the manual."""
    lines = page.paragraph(
        f"Each load ran for {bench.seconds} s after a warm-up of {bench.warm_up} s.")
    lines += page.table(
        ["Load", "Connections", "Requests/s", "p50 ms", "p99 ms", "Steal"],
        [[f"{system} {what}", connections, f"{figures['rps']:,.0f}",
          f"{figures['p50_us'] / 1000:.2f}", f"{figures['p99_us'] / 1000:.2f}",
          f"{figures['stolen']:.0%}"]
         for (system, what, connections), figures in bench.results.items()])
    # Each target is (name, meaning, result, target, whether it is met).
    targets = [
        (name, MEANINGS[name], value, FLOORS[name][0], FLOORS[name][1](value))
        for name, value in bench.ratios().items()]
    targets += [
        (f"decision_us_{agents}", f"microseconds per decision, {agents} agents", value,
         f"at most {DECISION_FLOORS[agents]:g}", value <= DECISION_FLOORS[agents])
        for agents, value in bench.decision_us.items()]
    if ratio := bench.fair_share_ratio:
        targets.append(("fair_share_ratio", "fair share's decision over round robin's, 500 agents",
                        ratio, f"at most {FAIR_SHARE_LIMIT:g}", ratio <= FAIR_SHARE_LIMIT))
    lines += page.table(
        ["Measurement", "Result", "Target"],
        [[f"`{name}`: {meaning}", f"{value:.2f}", target]
         for name, meaning, value, target, _ in targets])
    lines += [f"- {remark}" for remark in bench.remarks] + [""]
    missed = [
        f"`{name}` misses its target: the result is {value:.2f} and should be {target}."
        for name, _, value, target, is_met in targets if not is_met]
    lines += page.paragraph(" ".join(missed) or "All targets are met.")
    page.rewrite("bench", facts, lines)


def main():
    """Runs the systems one after the other; below a floor is news, not a failure."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=load.MEASURE_SECONDS)
    parser.add_argument("--warm-up", type=int, default=load.WARM_UP_SECONDS)
    parser.add_argument(
        "--only", nargs="+", choices=SYSTEMS,
        help="only these systems; no ratios, no report")
    arguments = parser.parse_args()
    base = ROOT / ".build" / "bench"
    shutil.rmtree(base, ignore_errors=True)
    base.mkdir(parents=True)
    facts = machine.facts(base)
    print("\n".join(facts), flush=True)
    bench = Bench(arguments.seconds, arguments.warm_up)
    for name in arguments.only or SYSTEMS:
        with tempfile.TemporaryDirectory(dir=base, prefix=name) as directory:
            try:
                getattr(bench, name)(pathlib.Path(directory))
            except (RuntimeError, TimeoutError) as error:
                sys.exit(f"bench: {name}: {error}\n{log_tails(pathlib.Path(directory))}")
        # Writes still under way in the kernel belong to the system that made them.
        machine.settle()
        pause(2)
    print("\n".join(bench.remarks))
    if arguments.only:
        return
    report(bench, facts)
    for name, value in bench.ratios().items():
        print(f"ratio {name} {value:.2f}", flush=True)
    for agents, value in bench.decision_us.items():
        verdict = "" if value <= DECISION_FLOORS[agents] else ", MORE THAN ALLOWED"
        print(f"decision_us_{agents} {value:.2f}{verdict}", flush=True)
    if bench.fair_share_ratio:
        print(f"ratio fair_share_ratio {bench.fair_share_ratio:.2f}", flush=True)


if __name__ == "__main__":
    main()
