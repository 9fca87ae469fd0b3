"""`make bench-compare`: the present build against another, in alternating rounds.

Prints each round, and then each ratio with its confidence interval and a verdict. Exits with 1 if
the present build is slower, and with 2 if a measurement fails. ROUNDHOUSE_BIN selects the present
build. docs/internals/benchmarks.md describes the method.
"""

import argparse
import contextlib
import dataclasses
import io
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cluster"))

import bench
import desk
import desk_load
import load
import machine
import paired
from driver.api import ApiError
from driver.processes import ROOT, Cluster

BASE = ROOT / ".build" / "bench-compare"
# The machine's speed drifts, so many short rounds tell more than a few long ones.
WARM_UP_SECONDS = 1
WEBHOOK_SECONDS = 3
REDIRECT_SECONDS = 2
DESK_SECONDS = 4
WEBHOOK_CONNECTIONS = 256
TELEGRAM_CONNECTIONS = 40
# Well below saturation, where larger batches would hide a higher cost.
CONVERSATIONS_PER_SECOND = 50


@dataclasses.dataclass(frozen=True)
class Metric:
    """A measured figure: a rate, or a cost, of which less is better."""

    name: str
    is_cost: bool = False


Sample = dict[Metric, float]


def webhooks() -> Sample:
    with (tempfile.TemporaryDirectory(dir=BASE) as directory,
          bench.running_cluster(Path(directory)) as (cluster, seeded),
          bench.webhook_load(cluster, seeded) as (source, _)):
        # The lighter load comes first, because the other leaves the indexers a backlog.
        machine.settle()
        figures = source.run(TELEGRAM_CONNECTIONS, WEBHOOK_SECONDS, warm_up=WARM_UP_SECONDS)
        if figures["bad_status"] or figures["broken"]:
            raise RuntimeError(f"{figures}\n{bench.log_tails(cluster.directory)}")
        return {
            Metric(f"webhooks/s at {TELEGRAM_CONNECTIONS}"): figures["rps"],
            Metric(f"p99 ms at {TELEGRAM_CONNECTIONS}", True): figures["p99_us"] / 1000,
            **saturate("webhook", cluster, source, WEBHOOK_CONNECTIONS, WEBHOOK_SECONDS)}


def redirects() -> Sample:
    with (tempfile.TemporaryDirectory(dir=BASE) as directory,
          bench.running_cluster(Path(directory)) as (cluster, _)):
        source = bench.redirect_load(bench.a_follower(cluster).public)
        return saturate("redirect", cluster, source, bench.REDIRECT_CONNECTIONS, REDIRECT_SECONDS)


def saturate(
    request: str, cluster: Cluster, source: load.Load, connections: int, seconds: int,
) -> Sample:
    """The highest request rate, and the CPU time that all nodes spend on one request. The
    indexers are left out, because a build that postpones their work would seem cheaper."""
    def cpu_seconds() -> float:
        return sum(
            machine.cpu_seconds(pid) - machine.thread_cpu_seconds(pid, machine.INDEXERS)
            for pid in (node.pid() for node in cluster.nodes))

    machine.settle()
    source.run(connections, WARM_UP_SECONDS, warm_up=0)
    before = cpu_seconds()
    figures = source.run(connections, seconds, warm_up=0)
    is_healthy = figures["requests"] and len(cluster.running()) == len(cluster.nodes)
    if figures["bad_status"] or figures["broken"] or not is_healthy:
        raise RuntimeError(f"{figures}\n{bench.log_tails(cluster.directory)}")
    cost = 1e6 * (cpu_seconds() - before) / figures["requests"]
    return {Metric(f"{request}s/s"): figures["rps"], Metric(f"CPU us/{request}", True): cost}


def conversations(generator: Path) -> Sample:
    """The CPU time that all nodes spend on one conversation of the desk benchmark."""
    offered = desk_load.full_conversations("desk", CONVERSATIONS_PER_SECOND, DESK_SECONDS)
    with contextlib.redirect_stdout(io.StringIO()):
        run = desk_load.run(offered, generator, BASE)
    # A build that does only part of the work would seem cheaper.
    if desk.delivered(run) < desk.MIN_DELIVERED or run.results["errors"]:
        raise RuntimeError(
            f"{desk.delivered(run):.0%} of the replies were delivered; faults: {desk.faults(run)}")
    return {Metric("CPU ms/conversation", True): 1e3 * sum(run.node_cpu) / CONVERSATIONS_PER_SECOND}


def alternate(
    measure: Callable[[], Sample], builds: tuple[Path, Path], seconds: float,
) -> tuple[list[Sample], list[Sample]]:
    """Measures both builds in rounds, for `seconds` or the minimum number of rounds. Rounds come in
    twos of opposite order, which cancels a steady drift and any advantage of going first."""
    samples: tuple[list[Sample], list[Sample]] = ([], [])
    deadline, longest = time.monotonic() + seconds, 0.0
    while len(samples[0]) < paired.MIN_ROUNDS or time.monotonic() + longest < deadline:
        begun = time.monotonic()
        for order in ((0, 1), (1, 0)):
            for side in order:
                os.environ["ROUNDHOUSE_BIN"] = str(builds[side])
                samples[side].append(measure())
            present, baseline = samples[0][-1], samples[1][-1]
            print(f"round {len(samples[0]):>2}: " + "; ".join(
                f"{metric.name} {present[metric]:,.1f} against {baseline[metric]:,.1f}"
                for metric in present), flush=True)
        longest = max(longest, time.monotonic() - begun)
    return samples


def report(results: list[tuple[list[Sample], list[Sample]]]) -> bool:
    """Prints one line per metric, and returns whether any shows a loss."""
    row = "{:<20} {:>6} {:>9} {:>9} {:>6}  {:<13} {}".format
    print("\n" + row("", "Rounds", "Present", "Baseline", "Ratio",
                     f"{paired.CONFIDENCE:.0%} interval", "Verdict"))
    has_loss = False
    for samples in results:
        for metric in samples[0][0]:
            present, baseline = ([sample[metric] for sample in side] for side in samples)
            ratio = paired.estimate(present, baseline)
            speed = ratio.inverse() if metric.is_cost else ratio
            has_loss |= paired.is_slower(speed)
            print(row(
                metric.name, len(present), f"{statistics.median(present):,.1f}",
                f"{statistics.median(baseline):,.1f}", f"{ratio.value:.2f}",
                f"{ratio.low:.2f} to {ratio.high:.2f}", paired.verdict(speed)))
    return has_loss


def main() -> int:
    # Each load, with its share of the time. The others adapt to what the desk's long rounds leave.
    loads: dict[str, tuple[Callable[[], Sample], int]] = {
        "desk": (lambda: conversations(arguments.generator.resolve()), 11),
        "webhooks": (webhooks, 9), "redirects": (redirects, 3)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("baseline", type=Path, help="the folder of the other build's binary")
    parser.add_argument("--minutes", type=desk.positive, default=9.5, help="the total time")
    parser.add_argument("--only", nargs="+", choices=list(loads), default=list(loads))
    parser.add_argument(
        "--generator", type=Path, default=desk.default_generator(), help="the path of desk-load")
    arguments = parser.parse_args()
    present = Path(os.environ.get("ROUNDHOUSE_BIN") or ROOT / ".build" / "release")
    builds = (present.absolute(), arguments.baseline.absolute())
    programs = [build / "roundhouse" for build in builds]
    for program in programs + [arguments.generator] * ("desk" in arguments.only):
        if not program.exists():
            parser.error(f"{program} does not exist; run make bench-compare")
    BASE.mkdir(parents=True, exist_ok=True)
    print(f"Present:  {builds[0]}\nBaseline: {builds[1]}", *machine.brief_facts(BASE), sep="\n",
          flush=True)
    deadline = time.monotonic() + 60 * arguments.minutes
    results = []
    for number, name in enumerate(arguments.only):
        measure, share = loads[name]
        remaining = sum(loads[later][1] for later in arguments.only[number:])
        try:
            results.append(
                alternate(measure, builds, (deadline - time.monotonic()) * share / remaining))
        except (ApiError, OSError, RuntimeError) as error:
            print(f"bench-compare: {name} with {os.environ['ROUNDHOUSE_BIN']}: {error}",
                  file=sys.stderr)
            report(results)
            return 2
    return 1 if report(results) else 0


if __name__ == "__main__":
    sys.exit(main())
