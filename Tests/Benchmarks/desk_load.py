"""Runs `desk-load` against a fresh cluster, and measures the CPU time of every process."""

import contextlib
import dataclasses
import json
import math
import os
import resource
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from unittest import mock

import machine
from desk_cluster import AGENTS, Desk, Json, running_desk
from driver.processes import bound_to_parent
from driver.waiting import pause

BOTS = 20
BOT_API_SECONDS = 0.15
# Replies in a full conversation. The welcome text and /start add one message each way.
ROUNDS = 3
# Between two messages of a customer. Telegram allows one message per second in a chat.
SPACING_SECONDS = 1.5
# Until the first conversations end, after which the load is steady.
WARM_UP_SECONDS = ROUNDS * SPACING_SECONDS + 1
# The run continues after the measurement, so that the last measured steps can finish.
DRAIN_SECONDS = 1.5
# Beyond either of these, the figures describe the generator rather than the cluster.
GENERATOR_CPU = 0.8
GENERATOR_LATE_P99_MS = 50


@dataclasses.dataclass
class Load:
    """The conversations of one run, and the periods to measure, in seconds from the start."""

    name: str
    streams: list[Json]
    windows: list[tuple[float, float]]
    bots: int = BOTS
    # If set, this many consoles all connect to one node.
    consoles_on_one_node: int | None = None
    # The folder of the binary to measure, instead of ROUNDHOUSE_BIN.
    build: Path | None = None


@dataclasses.dataclass
class Run:
    """The output of `desk-load`, and the CPU use during the measurement, in cores."""

    load: Load
    results: Json
    generator_cpu: float
    # The leader comes first.
    node_cpu: list[float]

    @property
    def window(self) -> Json:
        """The figures of the last measured period."""
        return dict(self.results["windows"][-1])

    @property
    def lateness_ms(self) -> float:
        """The 99th percentile of the delay of the generator's timers."""
        return float(max(window["lateness"]["p99"] for window in self.results["windows"]))

    @property
    def is_generator_limited(self) -> bool:
        return self.generator_cpu > GENERATOR_CPU or self.lateness_ms > GENERATOR_LATE_P99_MS


def stream(rate: float, seconds: float, rounds: int, start: float = 0, bots: int = BOTS) -> Json:
    """Conversations that begin at `rate` per second for `seconds`."""
    return {
        "start": start, "rate": rate, "count": round(rate * seconds), "rounds": rounds,
        "bots": bots}


def full_conversations(name: str, rate: float, seconds: float, bots: int = BOTS) -> Load:
    """`rate` conversations per second, each from the click to the completion."""
    end = WARM_UP_SECONDS + seconds
    return Load(name, [stream(rate, end, ROUNDS, bots=bots)], [(WARM_UP_SECONDS, end)], bots)


def long_conversations(replies: float, seconds: float) -> Json:
    """Conversations that begin during the warm-up and then offer `replies` per second.

    They begin at half that rate, so that welcome texts and replies together never exceed it.
    """
    rounds = math.ceil((WARM_UP_SECONDS + seconds) / SPACING_SECONDS)
    return stream(replies / 2, 2 * SPACING_SECONDS, rounds)


def run(load: Load, generator: Path, base: Path) -> Run:
    """Runs a load on a cluster of its own, so that no backlog carries over from another run."""
    _, descriptors = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors, descriptors))
    start, end = load.windows[0][0], load.windows[-1][1]
    with (tempfile.TemporaryDirectory(dir=base) as directory,
          mock.patch.dict(os.environ, {"ROUNDHOUSE_BIN": str(load.build)} if load.build else {}),
          running_desk(Path(directory), load.bots) as desk):
        leader = desk.cluster.wait_leader()
        nodes = [node.pid() for node in sorted(desk.cluster.nodes, key=lambda n: n is not leader)]
        with generating(load, desk, generator) as (pid, results):
            pause(start)
            print(f"{load.name}: measuring; leader's process ID {nodes[0]}, followers' "
                  f"{nodes[1]} and {nodes[2]}", flush=True)
            cpu = _cpu_use([pid, *nodes], end - start)
    return Run(load, results, cpu[0], cpu[1:])


@contextlib.contextmanager
def generating(load: Load, desk: Desk, generator: Path) -> Iterator[tuple[int, Json]]:
    """Begins the block at the load's time 0, and ends it when the load has ended.

    Yields the generator's process ID, and a dictionary that receives its results after the block.
    """
    end = max(last for _, last in load.windows)
    plan = {
        **desk.plan, "botAPIDelay": BOT_API_SECONDS, "spacing": SPACING_SECONDS,
        "streams": load.streams, "end": end + DRAIN_SECONDS,
        "windows": [{"start": first, "end": last} for first, last in load.windows]}
    if load.consoles_on_one_node:
        plan["consoles"] = _on_one_node(plan["consoles"], load.consoles_on_one_node)
    path = desk.cluster.directory / "plan.json"
    path.write_text(json.dumps(plan))
    machine.settle()
    results: Json = {}
    command = bound_to_parent([str(generator), str(path)])
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        _prioritise(process.pid)
        if not process.stdout.readline():
            log = desk.cluster.wait_leader().log_tail()
            raise RuntimeError(f"desk-load failed to start\n{log}")
        try:
            yield process.pid, results
        except BaseException:
            process.kill()
            raise
        output = process.stdout.read()
    if process.returncode != 0:
        raise RuntimeError(f"desk-load exited with {process.returncode}")
    for node in desk.cluster.nodes:
        if not node.pid():
            raise RuntimeError(f"node {node.number} exited\n{node.log_tail()}")
    results.update(json.loads(output))


def _prioritise(pid: int) -> None:
    """Lets the generator run ahead of the nodes, as it would on a machine of its own."""
    # Only root may do this. For other users, a late generator is flagged in the results.
    with contextlib.suppress(PermissionError):
        os.sched_setscheduler(pid, os.SCHED_RR, os.sched_param(1))


def _on_one_node(consoles: list[Json], count: int) -> list[Json]:
    """One console per account, and further tabs of the agents up to `count`."""
    tabs = consoles + [consoles[n % AGENTS] for n in range(count - len(consoles))]
    return [{**tab, "node": 0} for tab in tabs]


def _cpu_use(pids: list[int], seconds: float) -> list[float]:
    """How many cores each process uses during the next `seconds`."""
    begun, before = time.monotonic(), [machine.cpu_seconds(pid) for pid in pids]
    pause(seconds)
    elapsed = time.monotonic() - begun
    return [(machine.cpu_seconds(pid) - used) / elapsed for pid, used in zip(pids, before)]
