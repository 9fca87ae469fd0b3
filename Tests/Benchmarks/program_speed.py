"""`make bench-program`: an echo program through Roundhouse, and the same program without it.

Both copies get the same messages at the same time; see docs/internals/benchmarks.md.
"""

import argparse
import concurrent.futures
import contextlib
import dataclasses
import itertools
import pathlib
import random
import statistics
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

import machine
import page
from driver.bot_api import PROGRAM_PATH
from driver.configuration import make_cluster
from driver.processes import Cluster
from driver.programs import running_program
from driver.seeding import administrator, seed
from driver.standin import StandIn
from driver.waiting import free_ports, pause, wait_until

ECHO = pathlib.Path(__file__).with_name("echo_bot.py")
DELAY_MILLISECONDS = 150
# Messages per second. The higher rate is just within Telegram's limit of 30.
LIGHT_RATE, FULL_RATE = 8, 28
MAX_ROUND_TRIP, MIN_THROUGHPUT = 1.15, 0.95
WARM_UP_SECONDS, DRAIN_SECONDS = 2, 10

customers = itertools.count(1_000_000_000)
bot_ids = itertools.count(700_000_000)


@dataclasses.dataclass
class Result:
    median_milliseconds: float
    replies_per_second: float


class EchoBot:
    """A bot at the fake Telegram server. Each of its messages comes from a new customer."""

    def __init__(self, standin: StandIn) -> None:
        number = next(bot_ids)
        self.standin, self.name = standin, f"echo{number}_bot"
        self.token = f"{number}:AAFakeTokenOfTheEchoProgram"
        standin.post("/standin/bots", {"token": self.token, "username": self.name})
        standin.configure(self.name, delay_milliseconds=DELAY_MILLISECONDS)

    def write(self) -> tuple[int, int]:
        """Returns the customer, and the time of writing on the fake server's clock."""
        customer = next(customers)
        return customer, self.standin.customer_writes(self.name, customer, "Hello")["milliseconds"]

    def has_replied(self, customer: int) -> bool:
        return len(self.standin.chat(self.name, customer)) > 1

    def wait_running(self) -> None:
        customer, _ = self.write()
        wait_until(f"{self.name} replies", lambda: self.has_replied(customer), 60)

    def measure(self, moments: list[float]) -> Result:
        """Writes at these seconds from now. A reply counts from its arrival at Telegram."""
        begun, written = time.monotonic(), []
        for moment in moments:
            pause(begun + moment - time.monotonic())
            written.append(self.write())
        with contextlib.suppress(TimeoutError):  # A missing reply lowers the throughput.
            wait_until("the last reply", lambda: self.has_replied(written[-1][0]), DRAIN_SECONDS)
        pause(0.5)
        arrivals = {
            call["chat"]: call["milliseconds"]
            for call in self.standin.get(f"/standin/bots/{self.name}/calls")}
        replies = [(at, arrivals[chat]) for chat, at in written if self.has_replied(chat)]
        seconds = (max(end for _, end in replies) - written[0][1]) / 1000
        return Result(statistics.median(end - at for at, end in replies), len(replies) / seconds)


def start_pair(
        stack: contextlib.ExitStack, cluster: Cluster, standin: StandIn, mode: str,
) -> list[EchoBot]:
    """The direct program, and the one behind Roundhouse, which gets its updates the same way."""
    direct, through = EchoBot(standin), EchoBot(standin)
    leader = cluster.wait_leader()
    # A follower is the slower choice: it forwards each update and asks the leader before a read.
    follower = next(node for node in cluster.nodes if node is not leader)
    admin = administrator(follower.url, cluster.admin_password)
    seeded = seed(admin, [], {
        "name": mode, "botUsername": through.name, "token": through.token,
        "botProgram": {"enabled": True}})
    admin.post(f"/api/v1/projects/{seeded.project}/{mode}",
               {"url": follower.url + seeded.webhook_path} if mode == "webhook" else {})
    for bot, base in (direct, standin.url), (through, follower.url + PROGRAM_PATH):
        stack.enter_context(running_program(
            ECHO, base, bot.token, cluster.directory / f"{bot.name}.log",
            WEBHOOK_PORT=str(free_ports(1)[0] if mode == "webhook" else 0)))
    for bot in direct, through:
        bot.wait_running()
    return [direct, through]


def measure_together(bots: list[EchoBot], moments: list[float]) -> list[Result]:
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return list(pool.map(lambda bot: bot.measure(moments), bots))


def compare(bots: list[EchoBot], mode: str, seconds: float) -> list[list[str]]:
    """The table rows of one mode."""
    def evenly(seconds: float) -> list[float]:
        return [number / FULL_RATE for number in range(int(seconds * FULL_RATE))]

    def row(name: str, direct: float, through: float, target: str, is_met: bool) -> list[str]:
        return [f"{mode.capitalize()}: {name}", f"{direct:.1f}", f"{through:.1f}",
                f"{through / direct:.2f}", target if is_met else f"{target}: MISSED"]

    measure_together(bots, evenly(WARM_UP_SECONDS))
    # Random times, so that the messages do not fall into step with the polls.
    chance = random.Random(1)
    moments = sorted(chance.uniform(0, seconds) for _ in range(int(seconds * LIGHT_RATE)))
    direct, through = (each.median_milliseconds for each in measure_together(bots, moments))
    round_trip = row("median round trip (ms)", direct, through, f"at most {MAX_ROUND_TRIP}",
                     through / direct <= MAX_ROUND_TRIP)
    direct, through = (each.replies_per_second for each in measure_together(bots, evenly(seconds)))
    return [round_trip, row("replies per second", direct, through, f"at least {MIN_THROUGHPUT}",
                            through / direct >= MIN_THROUGHPUT)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=30, help="of each of the four phases")
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    rows = []
    with contextlib.ExitStack() as stack:
        directory = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        facts = machine.brief_facts(directory)
        standin = stack.enter_context(StandIn(free_ports(1)[0], directory / "standin.log"))
        make_cluster(directory, [free_ports(3) for _ in range(3)], telegram=standin.url, changes={
            "hooks": {"allowPrivate": True}, "limits": {"passwordCost": 10}})
        cluster = Cluster(directory, bound=True)
        stack.callback(cluster.kill)
        cluster.start()
        for mode in "polling", "webhook":
            with contextlib.ExitStack() as programs:
                rows += compare(start_pair(programs, cluster, standin, mode), mode,
                                arguments.seconds)
    table = page.table(["Measurement", "Direct", "Through Roundhouse", "Ratio", "Target"], rows)
    print("\n".join(table))
    if not arguments.no_write:
        page.rewrite("program", facts, table)
    return int(any("MISSED" in row[-1] for row in rows))


if __name__ == "__main__":
    sys.exit(main())
