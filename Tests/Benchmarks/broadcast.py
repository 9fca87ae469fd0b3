"""`make bench-broadcast`: the rate of a broadcast, and what it costs agents and nodes.

See docs/internals/benchmarks.md. Exits with 1 if a target is missed.
"""

import argparse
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
from limit_cases.meter import Meter, peak_mib

# Telegram's limit in messages per second, which the generator's Bot API enforces.
TELEGRAM_RATE = 30
MIN_SHARE, MAX_WAIT, MAX_MEMORY, MAX_STALL_MS = 0.8, 1.2, 1.0, 50
AGENTS, MANAGERS = 10, 2
# The languages by which `state-filler audience` tells its two groups apart.
FEW, MANY = "de", "pt"
TIMEOUT_SECONDS = 300


@dataclasses.dataclass
class Phase:
    """One broadcast beside live traffic. Times are seconds from the start of the load."""

    results: Json
    started_at: float
    stall_ms: float
    # By node.
    peak_mib: list[int]
    failures: list[str]


@contextlib.contextmanager
def filled_desk(directory: Path, few: int, many: int) -> Iterator[Desk]:
    """Three stopped nodes with one bot, whose customers are all evicted and indexed."""
    with running_desk(directory, 1, founders=1, agents=AGENTS, managers=MANAGERS) as desk:
        cluster, first = desk.cluster, desk.cluster[1]
        # Without a reopen window, the filler's sessions are old enough for eviction at once.
        admin = sign_in(desk)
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


def run(desk: Desk, generator: Path, language: str, recipients: int, live: float,
        windows: list[tuple[float, float]]) -> Phase:
    """Starts the nodes, and the broadcast when the first window ends. Cancels what is left."""
    start, end = windows[0][1], windows[-1][1]
    rate = live / (desk_load.ROUNDS + 1)
    # Every conversation ends within its phase.
    stream = desk_load.stream(rate, end - desk_load.WARM_UP_SECONDS, desk_load.ROUNDS, bots=1)
    load = desk_load.Load(language, [stream], windows, bots=1)
    nodes = desk.cluster.nodes
    desk.cluster.start()
    admin = sign_in(desk)
    admin.put(f"{project_path(desk)}/desk", {"welcome": WELCOME})
    path = draft(admin, project_path(desk), language)
    with desk_load.generating(load, desk, generator) as (_, results):
        begun = time.monotonic()
        pause(start)
        for node in nodes:
            # Resets the peak of the resident memory.
            Path(f"/proc/{node.pid()}/clear_refs").write_text("5")
        started_at = 0.0

        def broadcast() -> tuple[int, bytes]:
            nonlocal started_at
            estimate = admin.get(f"{path}/estimate")
            if estimate["recipients"] != recipients:
                raise RuntimeError(f"expected {recipients} recipients: {estimate}")
            started_at = time.monotonic() - begun
            admin.post(f"{path}/start", {})
            pause(begun + end - time.monotonic())
            if admin.get(path)["state"] != "done":
                admin.post(f"{path}/cancel", {})
            return 200, b""

        with Meter(desk.cluster, MAX_STALL_MS) as meter:
            meter.measure("broadcast", f"{recipients:,} recipients", broadcast, [200])
        peaks = [peak_mib(node) for node in nodes]
    desk.cluster.stop()
    errors = [f"{count} times: {error}" for error, count in results["errors"].items()]
    return Phase(results, started_at, meter.longest_ms, peaks, meter.failures + errors)


def figures(small: Phase, large: Phase, few: int, many: int) -> list[tuple[str, str, str, bool]]:
    """Each measurement with its result, its target and whether that is met."""
    tally = small.results["broadcast"]
    seconds = max(tally["last"] - small.started_at, 1e-3)
    live = sum(small.started_at <= at <= tally["last"] for at in tally["liveTimes"])
    rate, free = tally["recipients"] / seconds, max(TELEGRAM_RATE - live / seconds, 1e-3)
    before, during = (each["replyWait"]["p50"] for each in small.results["windows"][:2])
    both = [small.results, large.results]
    throttled = sum(each["throttled"] for each in both)
    missed = few - tally["recipients"]
    repeated = sum(each["duplicates"] + each["broadcast"]["duplicates"] for each in both)
    reached = large.results["broadcast"]["recipients"]
    most, reference = max(large.peak_mib), max(small.peak_mib)
    return [
        (f"Rate to {few:,} recipients / free rate, {rate:.1f} and {free:.1f} per second",
         f"{rate / free:.2f}", f"at least {MIN_SHARE}", rate / free >= MIN_SHARE),
        (f"Median reply wait with / without it, {during:.0f} and {before:.0f} ms",
         f"{during / before:.2f}", f"at most {MAX_WAIT}", during / before <= MAX_WAIT),
        ("Responses with status 429", str(throttled), "0", throttled == 0),
        ("Recipients missed", str(missed), "0", missed == 0),
        ("Messages repeated", str(repeated), "0", repeated == 0),
        (f"Longest stall in ms while sending to the first {reached:,} of {many:,}",
         f"{large.stall_ms:.1f}", f"at most {MAX_STALL_MS}",
         reached > 0 and large.stall_ms <= MAX_STALL_MS),
        (f"Peak memory for {many:,} / for {few:,}, {most} and {reference} MiB",
         f"{most / reference:.2f}", f"at most {MAX_MEMORY:g}", most / reference <= MAX_MEMORY)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--recipients", type=int, default=5_000, help="of the whole broadcast")
    parser.add_argument("--large", type=int, default=100_000, help="recipients of the other one")
    parser.add_argument("--large-seconds", type=float, default=30, help="until it is cancelled")
    parser.add_argument("--baseline-seconds", type=float, default=20, help="without a broadcast")
    parser.add_argument("--live", type=float, default=6, help="live messages per second")
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    few, many, live = arguments.recipients, arguments.large, arguments.live
    if min(few, many, arguments.baseline_seconds) <= 0 or not 0 < live < TELEGRAM_RATE:
        parser.error(f"sizes must be positive, and --live below {TELEGRAM_RATE}")
    generator = Path(binary("desk-load"))
    warm = desk_load.WARM_UP_SECONDS
    start = warm + arguments.baseline_seconds
    # No broadcast can end sooner, and one that takes longer than `longest` has missed its target.
    shortest = few / (TELEGRAM_RATE - live)
    longest = shortest / MIN_SHARE + 2
    begun = time.monotonic()
    with (tempfile.TemporaryDirectory() as directory,
          filled_desk(Path(directory), few, many) as desk):
        facts = machine.brief_facts(Path(directory))
        print(f"{few + many:,} customers stored after {time.monotonic() - begun:.0f} s", flush=True)
        large = run(desk, generator, MANY, many, live,
                    [(0, warm), (warm, warm + arguments.large_seconds)])
        # The generator's update IDs and customers would repeat those of the first phase.
        desk.plan["idOffset"] = 1_000_000
        small = run(desk, generator, FEW, few, live,
                    [(warm, start), (start, start + shortest), (start, start + longest)])
    found = figures(small, large, few, many)
    table = page.table(["Measurement", "Result", "Target"], [
        [name, result, target if is_met else f"{target}: MISSED"]
        for name, result, target, is_met in found])
    failures = small.failures + large.failures
    print("\n".join([*table, *(f"FAILED {each}" for each in failures)]))
    if not arguments.no_write:
        page.rewrite("broadcast", facts, table)
    return int(bool(failures) or not all(is_met for *_, is_met in found))


if __name__ == "__main__":
    sys.exit(main())
