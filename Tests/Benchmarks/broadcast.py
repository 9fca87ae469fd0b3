"""`make bench-broadcast`: the rate of a broadcast, and what it costs agents and nodes.

See docs/internals/benchmarks.md. Exits with 1 if a target is missed.
"""

import argparse
import collections
import concurrent.futures
import contextlib
import dataclasses
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

import desk_load
import machine
import page
from desk_cluster import CLUSTER, NODES, WELCOME, Desk, Json, running_desk
from driver.api import Api
from driver.processes import Node, binary, bound_to_parent
from driver.seeding import administrator
from driver.waiting import free_ports, pause
from limit_cases.meter import Meter, longest_stall_ms, peak_mib, reset_peak, stalls
from lockstep.cluster import Lockstep
from lockstep.world import World
from log_growth import LogGrowth

# Telegram's limit in messages per second, which the generator's Bot API enforces.
TELEGRAM_RATE = 30
MIN_SHARE, MAX_WAIT, MAX_MEMORY, MAX_STALL_MS = 0.8, 1.2, 1.5, 50
AGENTS, MANAGERS = 10, 2
# The languages by which `state-filler audience` tells its two groups apart.
FEW, MANY = "de", "pt"
TIMEOUT_SECONDS = 300
# The large broadcast's memory is compared with that for this share of its recipients.
EARLY_SHARE = 0.05
# Its times, on the nodes' clock. A tick is long enough for two messages, the most that go at once.
TICK_MS, LOOK_MS, ELECTION_MS = 72, 10_000, 3_000
# Until restored sessions have been evicted again.
EVICTION_MS = 90_000

# A measurement, its result, its target and whether that is met.
Figure = tuple[str, str, str, bool]


@dataclasses.dataclass
class Small:
    """The broadcast beside live traffic. Times are seconds from the start of the load."""

    recipients: int
    results: Json
    started_at: float
    stall_ms: float
    failures: list[str]


@dataclasses.dataclass
class Large:
    """The broadcast in lockstep. Stalls and peaks are the highest of any node."""

    recipients: int
    # Messages by chat.
    delivered: collections.Counter[int]
    stall_ms: float
    early_mib: int
    peak_mib: int
    log: LogGrowth


@contextlib.contextmanager
def filled_desk(directory: Path, few: int, many: int, evicts: bool) -> Iterator[Desk]:
    """Three stopped nodes with one bot, whose customers are all indexed."""
    with running_desk(directory, 1, founders=1, agents=AGENTS, managers=MANAGERS) as desk:
        cluster, first = desk.cluster, desk.cluster[1]
        admin = sign_in(desk)
        if evicts:
            # Without a reopen window, the filler's sessions are old enough for eviction at once.
            admin.put(project_path(desk), {"reopenSeconds": 0})
        # The filler's customers would each leave a welcome text in the outbox.
        admin.put(f"{project_path(desk)}/desk", {"welcome": ""})
        first.stop()
        fill(first, "audience", str(few), str(many))
        first.start()
        first.wait_ready(TIMEOUT_SECONDS)
        for number in range(2, NODES + 1):
            node = cluster.join(number, free_ports(3))
            subprocess.run(
                [binary("roundhouse"), "members", "add", str(number),
                 node.configuration["peer"]["listen"], "--wait", "--config", str(first.path)],
                check=True, stdout=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS)
            node.wait_ready(TIMEOUT_SECONDS)
        cluster.wait_level(TIMEOUT_SECONDS)
        cluster.stop()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: fill(node, "index"), cluster.nodes))
        desk.plan["nodes"] = [node.public for node in cluster.nodes]
        # The nodes would discard updates with the filler's IDs as duplicates.
        desk.plan["idOffset"] = few + many + 1_000_000
        yield desk


def fill(node: Node, *words: str) -> None:
    command = [binary("state-filler"), str(node.data), CLUSTER, str(node.number), *words]
    subprocess.run(bound_to_parent(command), check=True, stdout=subprocess.DEVNULL)


def sign_in(desk: Desk) -> Api:
    tls = ssl.create_default_context(cafile=desk.plan["caFile"])
    admin: Api = administrator(desk.cluster.wait_leader().url, desk.cluster.admin_password, tls)
    return admin


def project_path(desk: Desk) -> str:
    return f"/api/v1/projects/{desk.plan['bots'][0]['project']}"


def draft(admin: Api, project: str, language: str) -> str:
    """Creates a broadcast to the customers with a language, and returns its path."""
    segment = admin.post(f"{project}/segments", {
        "name": language, "filter": {"language": language}})
    made = admin.post(f"{project}/broadcasts", {
        "name": language, "segmentId": segment["id"],
        "text": "Hello {customer}, our winter sale begins today. " * 5,
        "buttons": [{"label": "Shop", "url": "https://shop.example/sale"}, {"label": "Tell me"}]})
    return f"{project}/broadcasts/{made['id']}"


def begin(admin: Api, path: str, recipients: int) -> None:
    estimate = admin.get(f"{path}/estimate")
    if estimate["recipients"] != recipients:
        raise RuntimeError(f"expected {recipients} recipients: {estimate}")
    admin.post(f"{path}/start", {})


def run_small(desk: Desk, generator: Path, recipients: int, live: float,
              windows: list[tuple[float, float]]) -> Small:
    """Starts the nodes, and the broadcast when the first window ends. Cancels what is left."""
    start, end = windows[0][1], windows[-1][1]
    rate = live / (desk_load.ROUNDS + 1)
    # Every conversation ends within the run.
    stream = desk_load.stream(rate, end - desk_load.WARM_UP_SECONDS, desk_load.ROUNDS, bots=1)
    load = desk_load.Load(FEW, [stream], windows, bots=1)
    desk.cluster.start()
    admin = sign_in(desk)
    admin.put(f"{project_path(desk)}/desk", {"welcome": WELCOME})
    path = draft(admin, project_path(desk), FEW)
    with desk_load.generating(load, desk, generator) as (_, results):
        begun = time.monotonic()
        pause(start)
        started_at = 0.0

        def broadcast() -> tuple[int, bytes]:
            nonlocal started_at
            begin(admin, path, recipients)
            started_at = time.monotonic() - begun
            pause(begun + end - time.monotonic())
            if admin.get(path)["state"] != "done":
                admin.post(f"{path}/cancel", {})
            return 200, b""

        with Meter(desk.cluster, MAX_STALL_MS) as meter:
            meter.measure("broadcast", f"{recipients:,} recipients", broadcast, [200])
    desk.cluster.stop()
    errors = [f"{count} times: {error}" for error, count in results["errors"].items()]
    if not results["completed"]:
        errors.append("no live conversation was completed")
    return Small(recipients, results, started_at, meter.longest_ms, meter.failures + errors)


def run_large(desk: Desk, recipients: int) -> Large:
    """Sends a whole broadcast in lockstep, and skips the time in which the nodes only wait.

    Afterwards the cluster's time is ahead of the machine's.
    """
    lockstep, nodes = Lockstep(desk.cluster, is_frozen=False), desk.cluster.nodes
    port = desk.plan["botAPIPort"]
    # A node that waits for its turn sends no heartbeats.
    settings = {
        "ROUNDHOUSE_TELEGRAM_API_URL": f"http://127.0.0.1:{port}",
        "ROUNDHOUSE_LIMITS_ELECTION_TIMEOUT_MILLISECONDS": str(ELECTION_MS)}
    with World(lockstep, port) as world, lockstep.running(settings):
        world.rest(4 * ELECTION_MS)
        lockstep.put_leader_first()
        admin = lockstep.call(lambda: sign_in(desk))
        path = lockstep.call(lambda: draft(admin, project_path(desk), MANY))
        log = lockstep.call(lambda: LogGrowth(lockstep.nodes[0]))
        marks = lockstep.call(lambda: [stalls(node)["iterations"] for node in nodes])
        for node in nodes:
            reset_peak(node)
        lockstep.call(lambda: begin(admin, path, recipients))
        early_mib, is_done = 0, False
        while not is_done:
            before = len(world.delivered)
            world.rest(LOOK_MS, TICK_MS)
            log.read()
            if before < EARLY_SHARE * recipients:
                early_mib = max(map(peak_mib, nodes))
            broadcast = lockstep.call(lambda: admin.get(path))
            is_done = broadcast["state"] == "done"
            if not is_done and len(world.delivered) == before:
                raise RuntimeError(f"the broadcast has stopped: {broadcast}")
            if 10 * len(world.delivered) // recipients > 10 * before // recipients:
                print(f"{len(world.delivered):,} recipients reached", flush=True)
        world.rest(EVICTION_MS, TICK_MS)
        log.read()
        stall_ms = lockstep.call(lambda: max(map(longest_stall_ms, nodes, marks)))
        return Large(
            recipients, world.delivered, stall_ms, early_mib, max(map(peak_mib, nodes)), log)


def delivery_figures(size: str, missed: int, repeated: int, stall_ms: float) -> list[Figure]:
    return [
        (f"{size}: recipients missed", str(missed), "0", missed == 0),
        (f"{size}: messages repeated", str(repeated), "0", repeated == 0),
        (f"{size}: longest stall in ms", f"{stall_ms:.1f}", f"at most {MAX_STALL_MS}",
         stall_ms <= MAX_STALL_MS)]


def small_figures(small: Small) -> list[Figure]:
    size, tally = f"{small.recipients:,}", small.results["broadcast"]
    seconds = max(tally["last"] - small.started_at, 1e-3)
    live = sum(small.started_at <= at <= tally["last"] for at in tally["liveTimes"])
    rate, free = tally["recipients"] / seconds, max(TELEGRAM_RATE - live / seconds, 1e-3)
    before, during = (each["replyWait"]["p50"] for each in small.results["windows"][:2])
    throttled = small.results["throttled"]
    return [
        (f"{size}: rate / free rate, {rate:.1f} and {free:.1f} per second",
         f"{rate / free:.2f}", f"at least {MIN_SHARE}", rate / free >= MIN_SHARE),
        (f"{size}: median reply wait with / without it, {during:.0f} and {before:.0f} ms",
         f"{during / before:.2f}", f"at most {MAX_WAIT}", during / before <= MAX_WAIT),
        (f"{size}: responses with status 429", str(throttled), "0", throttled == 0),
        *delivery_figures(
            size, small.recipients - tally["recipients"],
            small.results["duplicates"] + tally["duplicates"], small.stall_ms)]


def large_figures(large: Large) -> list[Figure]:
    size, reached = f"{large.recipients:,}", len(large.delivered)
    growth, restored = large.peak_mib / large.early_mib, large.log.restored_sessions
    peaks = f"{large.peak_mib} and {large.early_mib} MiB"
    return [
        *delivery_figures(
            size, large.recipients - reached, large.delivered.total() - reached, large.stall_ms),
        (f"{size}: peak memory / that of the first {EARLY_SHARE:.0%}, {peaks}",
         f"{growth:.2f}", f"at most {MAX_MEMORY}", growth <= MAX_MEMORY),
        (f"{size}: log bytes per recipient", f"{large.log.bytes / large.recipients:,.0f}", "none",
         True),
        (f"{size}: sessions restored", f"{restored:,}", "0", restored == 0)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--recipients", type=int, default=5_000, help="of the small broadcast")
    parser.add_argument("--large", type=int, default=100_000, help="recipients of the large one")
    parser.add_argument("--baseline-seconds", type=float, default=20, help="without a broadcast")
    parser.add_argument("--live", type=float, default=6, help="live messages per second")
    parser.add_argument("--only-large", action="store_true", help="implies --no-write")
    parser.add_argument(
        "--in-memory", action="store_true", help="evict no session; implies --no-write")
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    few, many, live = arguments.recipients, arguments.large, arguments.live
    if min(few, many, arguments.baseline_seconds) <= 0 or not 0 < live < TELEGRAM_RATE:
        parser.error(f"sizes must be positive, and --live below {TELEGRAM_RATE}")
    generator = None if arguments.only_large else Path(binary("desk-load"))
    warm = desk_load.WARM_UP_SECONDS
    start = warm + arguments.baseline_seconds
    # No broadcast can end sooner, and one that takes longer than `longest` has missed its target.
    shortest = few / (TELEGRAM_RATE - live)
    longest = shortest / MIN_SHARE + 2
    begun = time.monotonic()
    found, failures = [], []
    with (tempfile.TemporaryDirectory() as directory,
          filled_desk(Path(directory), few, many, not arguments.in_memory) as desk):
        facts = machine.brief_facts(Path(directory))
        print(f"{few + many:,} customers stored after {time.monotonic() - begun:.0f} s", flush=True)
        if generator:
            small = run_small(desk, generator, few, live,
                              [(warm, start), (start, start + shortest), (start, start + longest)])
            found, failures = small_figures(small), small.failures
        found += large_figures(run_large(desk, many))
    table = page.table(["Recipients: measurement", "Result", "Target"], [
        [name, result, target if is_met else f"{target}: MISSED"]
        for name, result, target, is_met in found])
    print("\n".join([*table, *(f"FAILED {each}" for each in failures)]))
    if not (arguments.no_write or arguments.only_large or arguments.in_memory):
        page.rewrite("broadcast", facts, table)
    return int(bool(failures) or not all(is_met for *_, is_met in found))


if __name__ == "__main__":
    sys.exit(main())
