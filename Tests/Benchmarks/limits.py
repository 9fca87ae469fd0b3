"""`make limits`: the longest event-loop stall that each operation can cause.

Sends every operation of docs/openapi.yaml, the webhook, the redirect and the operations listener
their worst accepted input and inputs just past the limits. docs/internals/benchmarks.md describes
the method.
"""

import argparse
import json
import pathlib
import sys
import tempfile
from http.client import HTTPException

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT / "cluster"))
sys.path.append(str(ROOT / "Tests" / "EndToEnd" / "support"))

from driver.api import ApiError
from driver.configuration import make_cluster
from driver.processes import Cluster
from driver.standin import StandIn
from driver.waiting import free_ports
from limit_cases import (  # noqa: F401
    administration,
    broadcasts,
    chats,
    click_ids,
    conversions,
    customer_import,
    customer_list,
    intake,
    menus,
    operations,
    outcomes,
    phones,
    profiles,
    program_calls,
    push,
    reports,
    sessions,
    spend,
    sso,
    staff,
    translation,
    two_factor,
)
from limit_cases.meter import MEMORY_CAP_MIB, Meter
from limit_cases.operation import CASES, Operation, described, uncovered
from limit_cases.world import World

# A third of the shortest election timeout.
TARGET_MS = 50
# Hashing 1,000 passwords at the default cost would take most of the run, and never on the loop.
# Outgoing webhooks go to the stand-in, which is on loopback.
SETTINGS = {"limits": {"passwordCost": 10}, "hooks": {"allowPrivate": True}}


def run_cases(world: World, meter: Meter, only: list[str]) -> None:
    """Runs the cases in the order of their registration, those that disturb the cluster last."""
    routes = described()
    for name, case in sorted(CASES.items(), key=lambda item: item[1].is_last):
        if not only or name in only:
            operation = Operation(name, routes.get(name), world, meter)
            try:
                case.run(world, operation)
                operation.finish()
            except (OSError, RuntimeError, ValueError, HTTPException, ApiError) as error:
                meter.failures.append(f"{name}: {error!r}")
                if len(world.cluster.running()) < len(world.cluster.nodes):
                    return


def main() -> int:
    """Returns 1 if a case is missing, a response is unexpected, or a target is missed."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("only", nargs="*", help="run only these cases, such as reply or webhook")
    parser.add_argument("--nodes", type=int, default=3)
    parser.add_argument("--target", type=float, default=TARGET_MS, help="in milliseconds")
    options = parser.parse_args()
    if unknown := sorted(set(options.only) - set(CASES)):
        parser.error(f"no such case: {', '.join(unknown)}")
    if missing := uncovered():
        print(f"no case for {', '.join(missing)}; add one in Tests/Benchmarks/limit_cases")
        return 1
    port, *ports = free_ports(1 + 3 * options.nodes)
    with (tempfile.TemporaryDirectory(prefix="roundhouse-limits-") as directory,
          StandIn(port, pathlib.Path(directory) / "standin.log") as standin):
        make_cluster(
            directory, list(zip(*[iter(ports)] * 3)), telegram=standin.url, changes=SETTINGS)
        cluster = Cluster(directory, bound=True)
        try:
            cluster.start()
            with Meter(cluster, options.target) as meter:
                run_cases(World(cluster, standin), meter, options.only)
        finally:
            cluster.kill()
    for failure in meter.failures:
        print(f"FAILED {failure}")
    print(json.dumps({
        "inputs": meter.count, "longestStallMs": meter.longest_ms, "targetMs": options.target,
        "peakMiB": meter.peak_mib, "capMiB": MEMORY_CAP_MIB, "cap": "enforced peak RSS",
        "failures": len(meter.failures)}))
    return 1 if meter.failures else 0


if __name__ == "__main__":
    sys.exit(main())
