"""The clusters of the end-to-end and console tests: real processes whose clocks a test can move."""

import contextlib
import functools
import hashlib
import os
import pathlib
import re
import shutil
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

from builds import ROOT
from driver.configuration import make_cluster
from driver.processes import START_SECONDS, Cluster, Node, get_json
from driver.standin import StandIn
from driver.waiting import free_ports, pause, wait_until
from storm import shim

if TYPE_CHECKING:
    from pytest import TempPathFactory

# `make lagging` names the node whose disk is slow. It applies what the others have long
# acknowledged, so a test that counts on luck there is likely to fail.
LAGGING_NODE = int(os.environ.get("LAGGING_NODE", "0"))
LAG_SECONDS = 0.06
# A run's data directories take gigabytes, and pytest would need minutes to delete them at once.
KEEP_DATA = bool(os.environ.get("ROUNDHOUSE_KEEP_DATA"))
# Every node allocates a quarter of the reserve. At their usual cost, passwords would be most of
# the tests' work.
LIMITS = {"diskReserveMiB": 16, "passwordCost": 10}
# One leader lasts through the stalls of a busy machine.
STEADY_LEADER = {"electionTimeoutMilliseconds": 1500}
# Time is skipped in steps. With peers, a step is short enough for heartbeats to keep the leader.
STEP_SECONDS, SINGLE_NODE_STEP_SECONDS = 0.5, 1
# The clusters that exist now. A failed test's report shows their logs.
live: list["LocalCluster"] = []


@functools.cache
def shim_library() -> pathlib.Path:
    """The compiled shim, which all test processes share."""
    digest = hashlib.sha256((shim.HERE / "shim.c").read_bytes()).hexdigest()[:16]
    library = ROOT / ".build" / "shim" / f"{digest}.so"
    if not library.exists():
        library.parent.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=library.parent) as folder:
            shim.build("shim.c", folder).replace(library)
    return library


class LocalCluster(Cluster):
    """A cluster whose nodes each have a `shim`, which breaks their disk and moves their clocks.

    If `is_any_size`, the test does not depend on the number of nodes. Every node number then means
    the only node, except in `make lagging`, where there are three.
    """

    def __init__(self, directory: pathlib.Path, is_any_size: bool = False) -> None:
        Cluster.__init__(self, directory, bound=True)
        self.is_any_size = is_any_size
        # The seconds skipped so far, and what to call before each step.
        self.skipped = 0.0
        self.before_step: list[Callable[[], object]] = []
        self._hung: list[Node] = []
        # The fake Telegram server that shares this cluster's clock, if there is one.
        self.standin: StandIn | None = None
        for node in self.nodes:
            self._add_shim(node)

    def _add_shim(self, node: Node) -> None:
        node.shim = shim.Shim(shim_library(), node.path.with_suffix(".shim"))
        node.shim.skip(self.skipped)
        node.environment = dict(node.shim.environment)
        # A backup's syncs would take the faults that are meant for the log. `"backup": {}` in
        # `changes` gives the default backups.
        node.backs_up_by_default = False

    def __getitem__(self, number: int) -> Any:
        if self.is_any_size and len(self.nodes) == 1:
            return self.nodes[0]
        return Cluster.__getitem__(self, number)

    def add(self, node: Node) -> None:
        self._add_shim(node)
        super().add(node)

    def start(self) -> None:
        """Starts every node and waits until all are ready. A new cluster's pauses are skipped."""
        is_new = not any(node.data.exists() for node in self.nodes)
        for node in self.nodes:
            node.start()
        if is_new:
            wait_until("an election", self._hurry_to_election, START_SECONDS, every=0.02)
        for node in self.nodes:
            node.wait_ready()

    def _hurry_to_election(self) -> bool:
        if any(not node.pid() for node in self.nodes):
            return True
        if max(int(node.status()["term"]) for node in self.nodes) > 0:
            return True
        for node in self.nodes:
            node.shim.hurry(STEP_SECONDS / 2)
        return False

    def hang_disk(self, node: Node) -> None:
        """Blocks the node's syncs for the rest of the test. `advance` does not wait for them."""
        node.shim.slow_syncs(3600)
        self._hung.append(node)

    def settle(self) -> None:
        """Waits until the running nodes have done everything that follows from earlier requests.

        Their clicks are in the Raft log, the log is applied, its changes are in `state.db`, the
        search index, the reports and the journal, and their log lines are written. Timers and
        calls to other services are not awaited.
        """
        nodes = self._responsive()
        assert nodes, f"no node is running:\n{self.nodes[0].log_tail()}"
        wait_until("the spools are empty", lambda: all(
            node.status()["spooledClicks"] == 0 for node in nodes))
        index = max(int(node.status()["commit"]) for node in nodes)
        for node in nodes:
            node.wait_settled(index)

    def advance(self, seconds: float, step: float | None = None) -> None:
        """Skips this much time on every node, and lets the timers that become due fire.

        A call that a node is making to another service meanwhile can time out, so wait for it
        first. A `step` longer than the default saves work, but the nodes see it as a stall.
        """
        step = step or self._step
        while seconds > 0:
            for prepare in self.before_step:
                prepare()
            taken = min(step, seconds)
            for node in self._responsive() if taken > STEP_SECONDS else ():
                _finish_writing(node)
            for node in self.nodes:
                node.shim.skip(taken)
            self.skipped += taken
            seconds -= taken
            for node in self._responsive():
                _finish_writing(node, seconds=0 if node in self._hung else 1)
            if self.standin:
                # Its due timers fire, and it responds to the calls that it has received.
                self.standin.get("/standin/stats")

    def advance_until(
        self, what: str, condition: Callable[[], object], within: float = 60,
        step: float | None = None,
    ) -> Any:
        """Like `wait_until`, but skips a step between polls, up to `within` seconds in all."""
        step = step or self._step
        end = self.skipped + within

        def poll() -> object:
            with contextlib.suppress(OSError):
                if value := condition():
                    return value
            if self.skipped < end:
                self.advance(min(step, end - self.skipped), step)
            else:
                pause(0.05)
            return None

        try:
            return wait_until(what, poll, 30 + within / step * 0.1, every=0.02)
        except TimeoutError as error:
            skipped = within - (end - self.skipped)
            raise TimeoutError(f"{error}, after skipping {skipped:g} of {within:g} s") from None

    @property
    def _step(self) -> float:
        return STEP_SECONDS if len(self.nodes) > 1 else SINGLE_NODE_STEP_SECONDS

    def _responsive(self) -> list[Node]:
        return [node for node in self.running() if not _is_frozen(node)]


def _finish_writing(node: Node, seconds: float = 1) -> None:
    """Gives the node time to sync its log: skipped time would make the disk look stuck.

    The request also ends the event loop's wait, so that the due timers fire.
    """
    syncs, begun = node.shim.syncs, time.monotonic()

    def is_durable() -> bool:
        try:
            status = get_json(node.operations, "/status", timeout=20)
            # The count of syncs covers the test writes by which a node checks its disk.
            if int(status["durable"]) < int(status["last"]) or node.shim.ended_syncs < syncs:
                return False
            # A write without entries, such as that of the directory's counter, moves no index.
            return _oldest_write_seconds(node) <= time.monotonic() - begun
        except OSError:
            return True

    # A test may have made the disk hang.
    with contextlib.suppress(TimeoutError):
        wait_until("the log is synced", is_durable, seconds, every=0.002)


def _oldest_write_seconds(node: Node) -> float:
    """How long the oldest unfinished write of the log has waited, by the node's clock."""
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=20) as answer:
        [value] = re.findall(rb"\nroundhouse_log_oldest_write_ms (\d+)", answer.read())
    return int(value) / 1000


def _is_frozen(node: Node) -> bool:
    with contextlib.suppress(OSError):
        return pathlib.Path(f"/proc/{node.pid()}/stat").read_text().rsplit(") ")[-1][0] == "T"
    return True


def _standin_on_clock_of(node: Node, port: int) -> StandIn:
    standin = StandIn(port, node.path.with_name("standin.log"))
    standin.command[:0] = ["env", *map("=".join, node.shim.environment.items())]
    return standin


@contextlib.contextmanager
def cluster_maker(
    tmp_path_factory: "TempPathFactory",
) -> Iterator[Callable[..., LocalCluster]]:
    """Yields a function that makes clusters. Afterwards it kills them and deletes their data."""
    made, standins = [], contextlib.ExitStack()

    def make(
        nodes: int | None = None, start: bool = True, quick_elections: bool = False,
        changes: dict[str, Any] | None = None, own_telegram: bool = False, **settings: Any,
    ) -> LocalCluster:
        """Leave out `nodes` unless the cluster is the subject. `quick_elections` keeps the
        production election timeout. `own_telegram` starts `cluster.standin`, whose time is skipped
        with the nodes'. The other arguments are those of `make_cluster`."""
        if own_telegram:
            [port] = free_ports(1)
            settings.setdefault("telegram", f"http://127.0.0.1:{port}")
        count = nodes or (3 if LAGGING_NODE else 1)
        changes = dict(changes or {})
        changes["limits"] = {
            **LIMITS, **({} if quick_elections else STEADY_LEADER), **changes.get("limits", {})}
        directory = tmp_path_factory.mktemp("cluster")
        make_cluster(directory, [free_ports(3) for _ in range(count)], changes=changes, **settings)
        cluster = LocalCluster(directory, is_any_size=nodes is None)
        made.append(cluster)
        live.append(cluster)
        if own_telegram:
            cluster.standin = standins.enter_context(_standin_on_clock_of(cluster[1], port))
        if LAGGING_NODE and count >= 3:
            cluster[LAGGING_NODE].shim.slow_syncs(LAG_SECONDS)
        if start:
            cluster.start()
        return cluster

    try:
        yield make
    finally:
        for cluster in made:
            live.remove(cluster)
            cluster.kill()
        standins.close()
        for cluster in () if KEEP_DATA else made:
            for folder in cluster.directory.glob("node*/"):
                shutil.rmtree(folder, ignore_errors=True)
