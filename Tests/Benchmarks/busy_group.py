"""`make bench-group`: what one busy client group costs as its session grows.

See docs/internals/benchmarks.md. Exits with 1 if a target is missed.
"""

import argparse
import concurrent.futures
import contextlib
import dataclasses
import http.server
import random
import re
import statistics
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

import machine
import page
from driver.api import Seen, request
from driver.chats import Group
from driver.configuration import make_cluster
from driver.consoles import Consoles
from driver.processes import Cluster, Node
from driver.seeding import TOKEN, administrator, seed, sign_in_all, wait_receiving
from driver.standin import StandIn
from driver.waiting import free_ports, pause, wait_until
from limit_cases.meter import longest_stall_ms, peak_mib, reset_peak, stalls

BOT = "acme_support_bot"
FIRST_AUTHOR = 1_000_000_000
# The first period is the warm-up.
PERIODS = 5
# 15 replies a minute, within Telegram's 20.
REPLY_SECONDS = 4
SAMPLE_SECONDS, DRAIN_SECONDS = 0.5, 30
MAX_STALL_MS, MAX_GROWTH = 50, 1.5
# A queue may hold the messages of this many seconds.
MAX_QUEUE_SECONDS = 5
TELEGRAM_QUEUE, OUTBOX = "Updates waiting at Telegram", "Replies waiting"
NODE_QUEUES = {
    "Requests waiting": "roundhouse_requests_waiting",
    "Unwritten rows": "roundhouse_state_pending_rows",
    "Webhook events waiting": "roundhouse_hook_deliveries_waiting",
    OUTBOX: "roundhouse_project_outbox_messages"}
MAX_OUTBOX = 3


@dataclasses.dataclass
class Period:
    """The measurements of one part of the run."""

    messages: int
    stall_ms: float
    # None of these may grow with the session.
    costs: dict[str, float]
    # The greatest length of each.
    queues: dict[str, float]


class Receiver(http.server.ThreadingHTTPServer):
    """The outgoing webhook. It keeps the IDs of the deliveries of customers' messages."""

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            assert isinstance(self.server, Receiver)
            if self.headers["Roundhouse-Event"] == "message.received":
                self.server.deliveries.add(self.headers["Roundhouse-Delivery"])
            self.send_response(204)
            self.end_headers()

        def log_message(self, format: str, *args: object) -> None:
            pass

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.deliveries: set[str] = set()
        threading.Thread(target=self.serve_forever, daemon=True).start()


def gauges(node: Node) -> dict[str, float]:
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return {name: max(map(float, re.findall(rf"^{metric}(?:{{.*}})? (\S+)$", text, re.MULTILINE)))
            for name, metric in NODE_QUEUES.items()}


def written_bytes(node: Node) -> int:
    """What the node has passed to write calls so far."""
    lines = Path(f"/proc/{node.pid()}/io").read_text().splitlines()
    return int(dict(line.split(": ") for line in lines)["wchar"])


def repeat(action: Callable[[], object], every: float, seconds: float) -> None:
    """Acts at a fixed rate, and catches up after a delay."""
    begun = time.monotonic()
    for number in range(max(1, round(seconds / every))):
        pause(begun + number * every - time.monotonic())
        action()


class Scene:
    """An approved group whose session is with an agent. Updates arrive at a follower."""

    def __init__(self, stack: contextlib.ExitStack, cluster: Cluster, standin: StandIn,
                 authors: int) -> None:
        self.cluster, self.standin, self.authors = cluster, standin, authors
        self.random = random.Random(1)
        self.sent = self.replies = self.newest = 0
        leader = cluster.wait_leader()
        door, desk = (node for node in cluster.nodes if node is not leader)
        admin = administrator(door.url, cluster.admin_password)
        admin.seen = Seen()
        seeded = seed(admin, [("ana", "Ana", "the password of Ana")], {
            "botUsername": BOT, "chats": {"groups": True}})
        project = f"/api/v1/projects/{seeded.project}"
        admin.post(f"{project}/webhook", {"url": door.url + seeded.webhook_path})
        self.receiver = stack.enter_context(Receiver())
        stack.callback(self.receiver.shutdown)
        admin.post(f"{project}/hooks", {
            "url": f"http://127.0.0.1:{self.receiver.server_port}/",
            "events": ["message.received", "message.sent"]})
        [self.agent] = sign_in_all(desk.url, seeded)
        self.console = stack.enter_context(Consoles([self.agent], [desk.url]))
        wait_receiving(seeded, [node.url for node in cluster.nodes])
        standin.configure(BOT, privacy_mode=False)
        self.group = Group(standin, BOT, "Busy client", FIRST_AUTHOR)
        self.group.add_bot()
        [chat] = wait_until("the request", lambda: admin.get(f"{project}/chats")["items"])
        admin.post(f"{project}/chats/{chat['id']}/approve", {"signsReplies": True})
        self.write()
        [session] = wait_until("the session", lambda: self.agent.sessions("mine"))
        self.session = f"/api/v1/sessions/{session['id']}"

    def write(self) -> None:
        """One message in five replies to the previous one."""
        self.sent += 1
        self.newest = self.group.write(
            FIRST_AUTHOR + self.random.randrange(self.authors),
            f"Is there any news about order {self.random.randrange(10**6)}? We need it this week.",
            reply_to=self.newest if self.sent % 5 == 0 else None)

    def read_history(self) -> float:
        """Loads the newest page, as a console does; returns the milliseconds."""
        begun = time.monotonic()
        self.agent.get(f"{self.session}/history")
        return (time.monotonic() - begun) * 1000

    def reply(self) -> None:
        self.agent.post(f"{self.session}/typing")
        self.agent.post(f"{self.session}/reply", {"text": "Let me check that for you."})
        self.replies += 1

    def queues(self) -> dict[str, float]:
        nodes = [gauges(node) for node in self.cluster.nodes]
        return {TELEGRAM_QUEUE: self.standin.get("/standin/bots")[0]["pending"],
                **{name: max(each[name] for each in nodes) for name in NODE_QUEUES}}

    def totals(self) -> dict[str, float]:
        nodes = self.cluster.nodes
        return {
            "CPU ms per message": sum(machine.cpu_seconds(node.pid()) for node in nodes) * 1000,
            "KiB written per message": sum(map(written_bytes, nodes)) / 1024,
            "Console bytes per message": self.console.bytes}

    def measure(self, rate: float, seconds: float) -> Period:
        nodes = self.cluster.nodes
        marks = [stalls(node)["iterations"] for node in nodes]
        for node in nodes:
            reset_peak(node)
        before, first = self.totals(), self.sent
        samples: list[dict[str, float]] = []
        reads: list[float] = []
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            for task in [
                    pool.submit(repeat, self.write, 1 / rate, seconds),
                    pool.submit(repeat, self.reply, REPLY_SECONDS, seconds),
                    pool.submit(repeat, lambda: reads.append(self.read_history()), 1, seconds),
                    pool.submit(
                        repeat, lambda: samples.append(self.queues()), SAMPLE_SECONDS, seconds)]:
                task.result()
        costs = {name: (total - before[name]) / (self.sent - first)
                 for name, total in self.totals().items()}
        costs["Median history page in ms"] = statistics.median(reads)
        costs["Memory in MiB"] = max(map(peak_mib, nodes))
        return Period(
            self.sent, max(map(longest_stall_ms, nodes, marks)), costs,
            {name: max(each[name] for each in samples) for name in samples[0]})

    def failures(self) -> Iterator[str]:
        """Checks that every message and reply has arrived."""
        with contextlib.suppress(TimeoutError):  # The counts below say what is missing.
            wait_until("empty queues", lambda: not any(self.queues().values()), DRAIN_SECONDS)
        history = self.agent.history(self.session.rpartition("/")[2])
        for what, found, expected in [
                ("messages in the history",
                 sum(each["from"] == "customer" for each in history), self.sent),
                ("messages at the webhook", len(self.receiver.deliveries), self.sent),
                ("replies delivered",
                 sum(each.get("delivery") == "sent" for each in history), self.replies),
                ("console reconnections", self.console.reopened, 0)]:
            if found != expected:
                yield f"{what}: {found:,} instead of {expected:,}"


def rows(periods: list[Period], rate: float) -> list[list[str]]:
    def row(name: str, values: list[float], digits: int, target: str, is_met: bool) -> list[str]:
        return [name, *(f"{value:,.{digits}f}" for value in values),
                target if is_met else f"{target}: MISSED"]

    longest = [each.stall_ms for each in periods]
    found = [row("Longest stall in ms", longest, 1, f"at most {MAX_STALL_MS}",
                 max(longest) <= MAX_STALL_MS)]
    for name in periods[0].costs:
        values = [each.costs[name] for each in periods]
        found.append(row(name, values, 1, f"last / first at most {MAX_GROWTH}",
                         values[-1] <= MAX_GROWTH * values[0]))
    for name in periods[0].queues:
        values = [each.queues[name] for each in periods]
        # A message writes several rows.
        limit = {OUTBOX: MAX_OUTBOX, "Unwritten rows": 4 * MAX_QUEUE_SECONDS * rate}.get(
            name, MAX_QUEUE_SECONDS * rate)
        found.append(row(name, values, 0, f"at most {limit:,.0f}", max(values) <= limit))
    return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=300, help="including the warm-up")
    parser.add_argument("--rate", type=float, default=50, help="messages per second")
    parser.add_argument("--authors", type=int, default=500)
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    if min(arguments.seconds, arguments.rate, arguments.authors) <= 0:
        parser.error("--seconds, --rate and --authors must be positive")
    with contextlib.ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        facts = machine.brief_facts(directory)
        standin = stack.enter_context(
            StandIn(free_ports(1)[0], directory / "standin.log", [(TOKEN, BOT)]))
        make_cluster(directory, [free_ports(3) for _ in range(3)], telegram=standin.url, changes={
            "hooks": {"allowPrivate": True}, "limits": {"passwordCost": 10}})
        cluster = Cluster(directory, bound=True)
        stack.callback(cluster.kill)
        cluster.start()
        scene = Scene(stack, cluster, standin, arguments.authors)
        begun = time.monotonic()
        periods = [scene.measure(arguments.rate, arguments.seconds / PERIODS)
                   for _ in range(PERIODS)][1:]
        rate = scene.sent / (time.monotonic() - begun)
        failures = list(scene.failures())
    if rate < 0.95 * arguments.rate:
        failures.append(f"the authors wrote only {rate:.1f} messages per second")
    found = rows(periods, arguments.rate)
    table = page.table(
        ["Messages in the session", *(f"{each.messages:,}" for each in periods), "Target"], found)
    print("\n".join([*table, *(f"FAILED {each}" for each in failures)]))
    if not (arguments.no_write or failures):
        page.rewrite("group", facts, table)
    return int(bool(failures) or any("MISSED" in row[-1] for row in found))


if __name__ == "__main__":
    sys.exit(main())
