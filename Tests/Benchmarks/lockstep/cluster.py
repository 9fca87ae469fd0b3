"""Starts nodes with shim.c, and decides when each of them runs and what time it is."""

import concurrent.futures
import contextlib
import itertools
import shutil
import socket
import struct
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TypeVar

from driver.processes import Cluster, Node
from driver.waiting import pause, wait_until

# The orders of shim.c.
RESET_COUNTS, DUMP_COUNTS = -1, -2
DAY_SECONDS = 86_400
# The longest real time of a start or a step, which callgrind makes slow.
TIMEOUT_SECONDS = 120

Result = TypeVar("Result")


class Lockstep:
    """Nodes that run only during `settle`, one after the other.

    With a frozen clock, only `skip` moves their time. Otherwise real time passes as well.
    """

    def __init__(self, cluster: Cluster, is_frozen: bool) -> None:
        self.cluster = cluster
        # In the order in which they run.
        self.nodes: list[Node] = list(cluster.nodes)
        self._links: dict[Node, socket.socket] = {}
        self._is_frozen = is_frozen
        self._skipped_ms = 0
        self._begun = time.monotonic()
        # Tomorrow noon, so that every run fills the reports' time buckets alike.
        self._frozen_wall = (int(time.time()) // DAY_SECONDS + 1) * DAY_SECONDS + DAY_SECONDS // 2

    @property
    def now_ms(self) -> int:
        """The nodes' time since the start."""
        real = 0 if self._is_frozen else time.monotonic() - self._begun
        return self._skipped_ms + int(1000 * real)

    @property
    def wall_seconds(self) -> int:
        """The nodes' Unix time."""
        return (self._frozen_wall if self._is_frozen else int(time.time())) + (
            self._skipped_ms // 1000)

    def skip(self, milliseconds: int) -> None:
        self._skipped_ms += milliseconds

    def settle(self) -> None:
        """Runs the nodes in turn until none has anything left to do at this time."""
        idle = 0
        for node in itertools.cycle(self.nodes):
            idle = 1 if self.order(node, self._skipped_ms * 1_000_000) else idle + 1
            if idle == len(self.nodes):
                return

    def call(self, action: Callable[[], Result]) -> Result:
        """Runs the nodes while an action waits for them. No time is skipped meanwhile."""
        future: concurrent.futures.Future[Result] = concurrent.futures.Future()

        def act() -> None:
            try:
                future.set_result(action())
            except Exception as error:  # noqa: BLE001 (the caller raises it)
                future.set_exception(error)

        # A daemon, because the action never ends once the nodes have stopped running.
        threading.Thread(target=act, daemon=True).start()
        while not future.done():
            self.settle()
            pause(0.002)
        self.settle()
        return future.result()

    def order(self, node: Node, order: int) -> bool:
        """Waits until a node has carried out an order. Returns whether its event loop ran."""
        self._links[node].send(struct.pack("q", order))
        return self._report(node)

    def _report(self, node: Node) -> bool:
        with contextlib.suppress(OSError):
            if report := self._links[node].recv(1):
                return bool(report[0])
        raise RuntimeError(f"node {node.number} has exited or hangs\n{node.log_tail()}")

    @contextlib.contextmanager
    def running(
        self, environment: Mapping[str, str],
        prefix: Callable[[Node], Sequence[str]] = lambda _: (),
    ) -> Iterator[None]:
        """Starts the nodes, each behind the command `prefix`, and kills them after the block.

        They have no leader until time passes.
        """
        with contextlib.ExitStack() as stack:
            directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
            stack.callback(self.cluster.kill)
            variables = {**environment, "LD_PRELOAD": str(_build_shim(directory))}
            if self._is_frozen:
                # The kernel would fire the timers of a clock that is behind its own without pause.
                monotonic = int(time.monotonic()) + DAY_SECONDS
                variables["LOCKSTEP_MONOTONIC"] = str(monotonic * 10**9)
                variables["LOCKSTEP_WALL"] = str(self._frozen_wall * 10**9)
            listeners = {}
            for node in self.nodes:
                path = str(directory / str(node.number))
                listener = stack.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET))
                listener.bind(path)
                listener.listen()
                listener.setblocking(False)
                listeners[node] = listener
                node.start({**variables, "LOCKSTEP_SOCKET": path}, prefix(node))
            for node, listener in listeners.items():
                self._links[node] = stack.enter_context(_accept(node, listener))
                self._report(node)
            self.call(lambda: [
                wait_until("a node starts", each.status, TIMEOUT_SECONDS) for each in self.nodes])
            yield

    def put_leader_first(self) -> None:
        """Waits until the nodes are ready. Elections are random, so roles decide the order."""
        for node in self.nodes:
            self.call(node.wait_ready)
        leader = self.call(self.cluster.wait_leader)
        self.nodes.sort(key=lambda node: node is not leader)


def _build_shim(directory: Path) -> Path:
    library = directory / "lockstep.so"
    subprocess.run(
        [shutil.which("cc") or "clang", "-O2", "-Wall", "-Wextra", "-Werror", "-shared", "-fPIC",
         "-o", library, Path(__file__).with_name("shim.c")], check=True)
    return library


def _accept(node: Node, listener: socket.socket) -> socket.socket:
    def attempt() -> socket.socket:
        if not node.pid():
            raise RuntimeError(f"node {node.number} has exited\n{node.log_tail()}")
        return listener.accept()[0]

    link: socket.socket = wait_until(f"node {node.number} starts", attempt, TIMEOUT_SECONDS)
    link.settimeout(TIMEOUT_SECONDS)
    return link
