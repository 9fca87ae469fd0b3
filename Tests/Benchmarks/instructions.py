"""`make bench-instructions`: the instructions that three nodes execute for fixed workloads.

Exits with 1 if an operation costs more than with the baseline or copies the routing state, and with
2 if a measurement fails. ROUNDHOUSE_BIN selects the present build. docs/internals/benchmarks.md
describes the method.
"""

import argparse
import concurrent.futures
import functools
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cluster"))

import desk
import page
from driver.api import ApiError
from driver.configuration import make_cluster
from driver.processes import ROOT, Cluster
from driver.waiting import free_ports
from instruction_counters import LOOP, ROLES, Callgrind
from instruction_loads import SETTLE_MS, Loads
from lockstep.cluster import Lockstep
from lockstep.world import World
from machine import INDEXERS

LOADS = {"conversations": Loads.conversations, "clicks": Loads.clicks, "webhooks": Loads.webhooks}
# A higher total than this, relative to the baseline, is a loss.
TOLERATED = 1.01
# Entries that may be missing from a settled node's files, because consoles renew their leases.
MAX_UNSETTLED = 10
TOTAL = "Total"
COPIES = "Copies of the state"
# Per operation, beyond those of an idle cluster. One new copy on any path exceeds this.
MAX_COPIES = 0.9
# The rows of the report. Each selects threads by role and name.
GROUPS: dict[str, Callable[[str, str], bool]] = {
    "Leader's loop": lambda role, thread: (role, thread) == (ROLES[0], LOOP),
    "Followers' loops": lambda role, thread: role != ROLES[0] and thread == LOOP,
    "Writers": lambda _, thread: thread != LOOP and thread not in INDEXERS,
    "Indexers": lambda _, thread: thread in INDEXERS,
    TOTAL: lambda _, thread: True}

# Instructions per operation, by operation and group.
Costs = dict[tuple[str, str], float]


def measure(build: Path, counter: Callgrind, loads: list[str], scale: float) -> Costs:
    """Runs in a process of its own."""
    try:
        with tempfile.TemporaryDirectory() as scratch:
            os.environ["ROUNDHOUSE_BIN"] = str(counter.prepare(build.absolute(), Path(scratch)))
            return run_loads(counter, loads, scale)
    except (ApiError, OSError, RuntimeError, subprocess.CalledProcessError) as error:
        raise RuntimeError(f"{build}: {error}") from error


def run_loads(counter: Callgrind, loads: list[str], scale: float) -> Costs:
    costs: Costs = {}
    bot_api, *ports = free_ports(10)
    with tempfile.TemporaryDirectory() as directory:
        make_cluster(
            directory, [ports[n::3] for n in range(3)], "instructions",
            telegram=f"http://127.0.0.1:{bot_api}",
            changes={"trustedProxies": ["127.0.0.1"], "limits": {"passwordCost": 10}})
        lockstep = Lockstep(Cluster(directory, bound=True), is_frozen=True)
        with (World(lockstep, bot_api) as world,
              lockstep.running({"SWIFT_DETERMINISTIC_HASHING": "1"}, counter.prefix)):
            world.rest(SETTLE_MS)
            lockstep.put_leader_first()
            prepared = Loads(world)
            for part in (part for name in loads for part in LOADS[name](prepared, scale)):
                begun = lockstep.now_ms
                counts = counter.count(lockstep, part.operation, part.run)
                copies, elapsed_ms = counter.state_copies, lockstep.now_ms - begun
                if not all(counts[role, LOOP] for role in ROLES):
                    raise RuntimeError("callgrind counted nothing for an event loop")
                lockstep.call(lambda: check_settled(lockstep))
                for group, selects in GROUPS.items():
                    total = sum(count for key, count in counts.items() if selects(*key))
                    costs[part.operation, group] = total / part.size
                counter.count(lockstep, "idle", functools.partial(world.rest, elapsed_ms))
                if not counter.state_copies:
                    raise RuntimeError("not even a timer copied the state; check STATE_COPY")
                costs[part.operation, COPIES] = max(0, copies - counter.state_copies) / part.size
                print(f"Counted {part.operation}", flush=True)
    return costs


def check_settled(lockstep: Lockstep) -> None:
    """A build that put off part of the work would seem cheaper."""
    for node in lockstep.nodes:
        status = node.status()
        # Releases before 0.4.0 do not report their indexes.
        done = min(map(int, [status["stateWritten"], *status.get("indexed", {}).values()]))
        if status["spooledClicks"] or int(status["applied"]) - done > MAX_UNSETTLED:
            raise RuntimeError(f"node {node.number} had not finished its work: {status}")


def report(present: Costs, baseline: Costs | None) -> list[str]:
    """Prints the table, and returns the operations that have become more expensive."""
    rows = []
    for (operation, group), cost in present.items():
        form = ".1f" if group == COPIES else ",.0f"
        rows.append([f"{operation}: {group}", f"{cost:{form}}"])
        if baseline:
            other = baseline[operation, group]
            rows[-1] += [f"{other:{form}}", "" if group == COPIES else f"{cost / other:.3f}"]
    header = ["Instructions per operation", "Present", *(["Baseline", "Ratio"] if baseline else [])]
    print("", *page.table(header, rows), sep="\n")
    return [
        operation for (operation, group), cost in present.items()
        if baseline and group == TOTAL and cost > TOLERATED * baseline[operation, group]]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("baseline", type=Path, nargs="?", help="the folder of another binary")
    parser.add_argument("--only", nargs="+", choices=list(LOADS), default=list(LOADS))
    parser.add_argument("--scale", type=desk.positive, default=1, help="multiplies each load")
    parser.add_argument("--profiles", type=Path, help="keep callgrind's profiles in this folder")
    arguments = parser.parse_args()
    builds = {"present": Path(os.environ.get("ROUNDHOUSE_BIN") or ROOT / ".build" / "release")}
    if arguments.baseline:
        builds["baseline"] = arguments.baseline
    for build in builds.values():
        if not (build / "roundhouse").exists():
            parser.error(f"{build / 'roundhouse'} does not exist; run make bench-instructions")
    # A cluster in lockstep uses one core, and other load does not change its counts.
    with concurrent.futures.ProcessPoolExecutor(len(builds)) as pool:
        runs = {}
        for side, build in builds.items():
            profiles = arguments.profiles and arguments.profiles / side
            counter = Callgrind(profiles)
            print(f"Counting the {side} build, {build}", flush=True)
            runs[side] = pool.submit(measure, build, counter, arguments.only, arguments.scale)
        try:
            costs = {side: run.result() for side, run in runs.items()}
        except RuntimeError as error:
            print(f"bench-instructions: {error}", file=sys.stderr)
            return 2
    losses = report(costs["present"], costs.get("baseline"))
    if losses:
        print(f"MORE instructions than the baseline: {', '.join(losses)}")
    copying = [
        operation for (operation, group), count in costs["present"].items()
        if group == COPIES and count > MAX_COPIES]
    if copying:
        print(f"COPIES the routing state; use `read` instead of `state`: {', '.join(copying)}")
    return int(bool(losses or copying))


if __name__ == "__main__":
    sys.exit(main())
