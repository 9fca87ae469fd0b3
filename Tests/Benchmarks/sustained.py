"""`make bench-sustained`: the webhook rate that three nodes sustain with their indexes up to date.

Exits with 1 if no rate holds. docs/internals/benchmarks.md describes the method.
"""

import argparse
import bisect
import concurrent.futures
import dataclasses
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cluster"))

import bench
import catchup
import machine
import page
from driver.api import Api, request
from driver.processes import Node
from driver.seeding import SECRET, TOKEN, Seeded, seed
from driver.telegram import FIRST_USER, SECRET_HEADER, message_update
from driver.waiting import pause
from times import Times

INDEXES = ["search", "reports"]
MAX_LAG_SECONDS = 10
MAX_P99_MS = 250
# The generator may fall behind its schedule by this share of the webhooks.
MAX_UNSENT = 0.01
SAMPLE_SECONDS = 0.5
PROBE_SECONDS = 5
TRIAL_SECONDS = 30
# The search ends when a rate that fails is at most this many times one that holds.
RESOLUTION = 1.1
LOWEST_RATE = 50


class Lag:
    """How long one node's oldest unindexed entry has been waiting, to within one sample."""

    def __init__(self) -> None:
        self._times: list[float] = []
        self._applied: list[int] = []

    def note(self, now: float, applied: int) -> None:
        self._times.append(now)
        self._applied.append(applied)

    def seconds(self, indexed: int) -> float:
        first = bisect.bisect_right(self._applied, indexed)
        return self._times[-1] - self._times[first] if first < len(self._times) else 0


@dataclasses.dataclass
class Run:
    """One rate on a new cluster."""

    rate: int
    seconds: float = 0
    # The longest of any node, by index.
    lags: dict[str, float] = dataclasses.field(default_factory=lambda: dict.fromkeys(INDEXES, 0))
    # The longest time until a probe's message was found, and counted.
    waits: dict[str, float] = dataclasses.field(default_factory=lambda: dict.fromkeys(INDEXES, 0))
    p99_ms: float = 0
    # Of all nodes together, in cores.
    cpu: float = 0
    missed: list[str] = dataclasses.field(default_factory=list)

    def late_indexes(self) -> list[str]:
        return [
            name for name in INDEXES if max(self.lags[name], self.waits[name]) > MAX_LAG_SECONDS]

    def row(self) -> list[str]:
        return [
            f"{self.rate:,}", f"{self.seconds:.0f}",
            *(f"{each:.1f}" for each in [*self.waits.values(), *self.lags.values()]),
            f"{self.p99_ms:.1f}", f"{self.cpu:.0%}", ", ".join(self.missed) or "-"]


def watch(run: Run, nodes: list[Node], seconds: int) -> None:
    """Samples the nodes until the time is up or an index is too far behind."""
    begun, lags = time.monotonic(), {node: Lag() for node in nodes}
    used = sum(machine.cpu_seconds(node.pid()) for node in nodes)
    while run.seconds < seconds and not run.late_indexes():
        pause(SAMPLE_SECONDS)
        for node, lag in lags.items():
            status = node.status()
            if "indexed" not in status:
                raise RuntimeError("this benchmark needs release 0.4.0 or later")
            lag.note(time.monotonic(), int(status["applied"]))
            for name in INDEXES:
                run.lags[name] = max(run.lags[name], lag.seconds(int(status["indexed"][name])))
        run.seconds = time.monotonic() - begun
    run.cpu = (sum(machine.cpu_seconds(node.pid()) for node in nodes) - used) / run.seconds


def probe(run: Run, nodes: list[Node], loaded: Seeded, own: Seeded, stop: threading.Event) -> None:
    """Writes as a new customer of the project `own`, and waits until every node's search finds the
    message and its report counts it. Also asks for the report of the project under load."""
    admins = [own.admin.at(node.url).without_index() for node in nodes]
    written = 0

    def has(admin: Api, index: str) -> bool:
        if index == "search":
            return bool(admin.get("/api/v1/search", text=f"probe{written}x")["items"])
        counted = admin.get(f"/api/v1/projects/{own.project}/numbers")["all"]["sessions"]
        is_whole = admin.get(f"/api/v1/projects/{loaded.project}/numbers")["whole"]
        return bool(is_whole and counted == written)

    def seconds_until(admin: Api, index: str) -> float:
        while not has(admin, index) and time.monotonic() - begun <= MAX_LAG_SECONDS:
            pause(SAMPLE_SECONDS)
        return time.monotonic() - begun

    with concurrent.futures.ThreadPoolExecutor(len(nodes) * len(INDEXES)) as pool:
        while not stop.wait(PROBE_SECONDS):
            written, begun = written + 1, time.monotonic()
            request(nodes[written % len(nodes)].url, "POST", own.webhook_path,
                    {SECRET_HEADER: SECRET, "Content-Type": "application/json"},
                    message_update(written, FIRST_USER + written, f"probe{written}x"))
            waits = [(index, pool.submit(seconds_until, admin, index))
                     for admin in admins for index in INDEXES]
            for index, wait in waits:
                run.waits[index] = max(run.waits[index], wait.result())


def attempt(rate: int, seconds: int) -> Run:
    run, times, stop = Run(rate), Times(), threading.Event()
    machine.settle()
    with (tempfile.TemporaryDirectory() as directory,
          catchup.running_cluster(Path(directory)) as (cluster, seeded),
          concurrent.futures.ThreadPoolExecutor(1) as pool):
        own = seed(seeded.admin, [], {
            "name": "Probe", "botUsername": "probe_bot", "token": f"9{TOKEN}"})
        traffic = catchup.load(bench.a_follower(cluster), seeded, 0, rate=rate, seconds=seconds)
        probing = pool.submit(probe, run, cluster.nodes, seeded, own, stop)
        try:
            watch(run, cluster.nodes, seconds)
        finally:
            stop.set()
            traffic.send_signal(signal.SIGTERM)
            for second in catchup.seconds_of(traffic):
                times.add(second)
        probing.result()
    run.missed = run.late_indexes()
    run.p99_ms = times.milliseconds(0.99)
    if run.p99_ms > MAX_P99_MS:
        run.missed.append("p99")
    if times.lost or times.acknowledged < (1 - MAX_UNSENT) * rate * min(run.seconds, seconds):
        run.missed.append("acknowledgements")
    print(" | ".join(run.row()), flush=True)
    return run


def search(holds: Callable[[int, int], bool], first: int, seconds: int) -> int | None:
    """The highest rate that holds for `seconds`. Short trials find the rate to try first."""
    good, bad, rate = 0, 0, first
    while rate >= LOWEST_RATE and not (good and bad and bad <= RESOLUTION * good):
        if holds(rate, min(TRIAL_SECONDS, seconds)):
            good = rate
        else:
            bad = rate
        rate = (good + bad) // 2 if bad else 2 * rate
    while good >= LOWEST_RATE:
        if holds(good, seconds):
            return good
        # Indexing becomes more expensive as the files grow.
        good = round(good / RESOLUTION**2)
    return None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=300, help="for which a rate must hold")
    parser.add_argument("--first", type=int, default=1_000, help="the search's first rate")
    parser.add_argument("--rate", type=int, help="try only this rate, and write nothing")
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    seconds = arguments.seconds
    rates = [arguments.first, arguments.first if arguments.rate is None else arguments.rate]
    if seconds <= 0 or min(rates) < LOWEST_RATE:
        parser.error(f"--seconds must be positive, and rates at least {LOWEST_RATE}")
    header = [
        "Webhooks/s", "Seconds", "Found, s", "Counted, s", "Search lag, s", "Reports lag, s",
        "p99 ms", "Node CPU", "Missed"]
    print(" | ".join(header), flush=True)
    if arguments.rate:
        return int(bool(attempt(arguments.rate, seconds).missed))
    with tempfile.TemporaryDirectory() as directory:
        facts = machine.brief_facts(Path(directory))
    runs: list[Run] = []

    def holds(rate: int, seconds: int) -> bool:
        runs.append(attempt(rate, seconds))
        return not runs[-1].missed

    rate = search(holds, arguments.first, seconds)
    if rate is None:
        print(f"No rate of at least {LOWEST_RATE} per second held.")
        return 1
    verdict = f"The cluster sustained **{rate:,} webhooks per second** for {seconds} s."
    print(verdict)
    if not arguments.no_write:
        table = page.table(header, [run.row() for run in runs])
        page.rewrite("sustained", facts, page.paragraph(verdict) + table)
    return 0


if __name__ == "__main__":
    sys.exit(main())
