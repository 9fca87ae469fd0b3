"""Measures the longest loop iteration of any node during an action, and enforces the memory cap."""

import pathlib
import re
import signal
import threading
from collections.abc import Callable, Container
from typing import Any, Self, TypeVar

from driver.processes import Cluster, Node, get_json
from driver.waiting import wait_until

MEMORY_CAP_MIB = 1024
POLL_SECONDS = 0.05
# Longer than the stalls that are to be measured.
TIMEOUT_SECONDS = 60

Result = TypeVar("Result")


def peak_mib(node: Node) -> int:
    """The kernel's high-water mark of resident memory, which misses no peak between two polls."""
    try:
        status = pathlib.Path(f"/proc/{node.pid()}/status").read_text()
    except OSError:
        return 0
    found = re.search(r"VmHWM:\s+(\d+)", status)
    return int(found[1]) >> 10 if found else 0


def reset_peak(node: Node) -> None:
    """Sets the high-water mark to the present size."""
    pathlib.Path(f"/proc/{node.pid()}/clear_refs").write_text("5")


def growth_mib(node: Node, action: Callable[[], Result]) -> tuple[Result, int]:
    """An action's result, and the most that it added to a node's resident memory."""
    reset_peak(node)
    before = peak_mib(node)
    result = action()
    return result, peak_mib(node) - before


def loop_cpu_ms(node: Node) -> float:
    """The CPU time of the main thread, which runs the loop."""
    return int(pathlib.Path(f"/proc/{node.pid()}/schedstat").read_text().split()[0]) / 1e6


def stalls(node: Node) -> dict[str, Any]:
    """The node's record of its longest iterations."""
    record: dict[str, Any] = get_json(node.operations, "/stalls", TIMEOUT_SECONDS)
    return record


def longest_stall_ms(node: Node, after: int) -> float:
    """The longest iteration since `stalls` reported this many."""
    return max(
        (float(record["microseconds"]) / 1000 for record in stalls(node)["longest"]
         if record["iteration"] > after), default=0)


class Meter:
    """Prints a line for each action and collects the failures."""

    def __init__(self, cluster: Cluster, target_ms: float) -> None:
        self.cluster = cluster
        self.target_ms = target_ms
        self.failures: list[str] = []
        self.count = 0
        self.longest_ms = 0.0
        self.peak_mib = 0
        self._ending = threading.Event()
        self._watcher = threading.Thread(target=self._enforce_cap)

    def __enter__(self) -> Self:
        self._watcher.start()
        print(f"{'operation':20}{'input':46}{'status':>7}{'stall ms':>10}{'CPU ms':>8}{'MiB':>6}")
        return self

    def __exit__(self, *_: object) -> None:
        self._ending.set()
        self._watcher.join()

    def _enforce_cap(self) -> None:
        while not self._ending.wait(POLL_SECONDS):
            for node in self.cluster.nodes:
                peak = peak_mib(node)
                self.peak_mib = max(self.peak_mib, peak)
                if peak > MEMORY_CAP_MIB:
                    print(f"FAILED node {node.number} used {peak} MiB and is killed", flush=True)
                    node.signal(signal.SIGKILL)

    def _settle(self) -> int:
        """Waits until every node has applied what is committed now; returns the term."""
        for node in self.cluster.nodes:
            if not node.pid():
                raise RuntimeError(f"node {node.number} has died:\n{node.log_tail()}")
        status = [get_json(n.operations, "/status", TIMEOUT_SECONDS) for n in self.cluster.nodes]
        commit = max(each["commit"] for each in status)
        for node in self.cluster.nodes:
            wait_until(
                f"node {node.number} applies {commit}",
                lambda node=node: node.status()["applied"] >= commit, TIMEOUT_SECONDS, 0.005)
        return max(int(each["term"]) for each in status)

    def measure(self, name: str, label: str, action: Callable[[], tuple[int, bytes]],
                expected: Container[int], may_elect: bool = False) -> bytes:
        """Runs an action that returns a status and a body; returns the body."""
        nodes = self.cluster.nodes
        term = self._settle()
        marks = [(stalls(node)["iterations"], loop_cpu_ms(node)) for node in nodes]
        status, body = action()
        has_elected = self._settle() != term
        stall_ms = max(longest_stall_ms(node, mark) for node, (mark, _) in zip(nodes, marks))
        cpu_ms = max(loop_cpu_ms(node) - before for node, (_, before) in zip(nodes, marks))
        print(f"{name:20}{label:46}{status:7}{stall_ms:10.1f}{cpu_ms:8.0f}{self.peak_mib:6}",
              flush=True)
        self.count += 1
        self.longest_ms = max(self.longest_ms, stall_ms)
        if status not in expected:
            self.failures.append(f"{name}, {label}: unexpected status {status}: {body[:300]!r}")
        if stall_ms > self.target_ms:
            self.failures.append(f"{name}, {label}: the loop stalled for {stall_ms:.0f} ms")
        if has_elected and not may_elect:
            self.failures.append(f"{name}, {label}: the leader lost its leadership")
        return body
