"""Watches the demo's nodes, and kills, freezes and restarts them."""

import concurrent.futures
import contextlib
import functools
import pathlib
import signal
from collections.abc import Iterator

from driver.chats import Json
from driver.processes import Cluster, Node, get_json

from .repeating import REQUEST_FAILURES, repeating

SECONDS_BETWEEN_CHECKS = 0.1
ACTIONS = ("kill", "freeze", "resume", "restart")


class Nodes:
    def __init__(self, cluster: Cluster) -> None:
        self.all: list[Node] = cluster.nodes
        self._views: dict[int, Json] = {}
        # The node that was seen to lead in each term.
        self.leaders: dict[int, int] = {}
        # The URLs of the frozen nodes, which a console would leave for their silence.
        self.frozen: set[str] = set()
        # A node ends with the thread that started it, so one thread starts them all.
        self._operator = concurrent.futures.ThreadPoolExecutor(max_workers=1)
        for node in self.all:
            self._check(node)

    @contextlib.contextmanager
    def watched(self) -> Iterator[None]:
        with contextlib.ExitStack() as stack:
            for node in self.all:
                # A frozen node could not shut down.
                stack.callback(node.signal, signal.SIGCONT)
                stack.enter_context(
                    repeating(SECONDS_BETWEEN_CHECKS, functools.partial(self._check, node)))
            yield

    def views(self) -> list[Json]:
        """Each node's `state` is leader, follower, candidate, starting, frozen or down."""
        return [self._views[node.number] for node in self.all]

    def answering(self) -> list[Node]:
        """The nodes that can respond, the leader first."""
        return [node for state in ("leader", "follower", "candidate") for node in self.all
                if self._views[node.number]["state"] == state]

    def act(self, node: Node, action: str) -> None:
        """Carries out one of `ACTIONS`."""
        self._operator.submit(self._act, node, action).result()

    def _act(self, node: Node, action: str) -> None:
        if action in ("kill", "restart"):
            node.kill()
        else:
            node.signal(signal.SIGSTOP if action == "freeze" else signal.SIGCONT)
        if action == "restart":
            node.start()

    def _check(self, node: Node) -> None:
        view: Json = {"number": node.number, "url": node.url, "state": _process_state(node)}
        if view["state"] == "frozen":
            self.frozen.add(node.url)
        else:
            self.frozen.discard(node.url)
        if view["state"] == "starting":
            try:
                status = get_json(node.operations, "/status", timeout=0.5)
            except TimeoutError:
                # It is busy, or has just been frozen. The next check tells which.
                view = self._views.get(node.number, view)
            except REQUEST_FAILURES:
                view["state"] = _process_state(node)
            else:
                role, term = status["role"], int(status["term"])
                view |= {"state": role if role in ("leader", "follower") else "candidate",
                         "term": term, "applied": int(status["applied"])}
                if role == "leader":
                    self.leaders[term] = node.number
        self._views[node.number] = view


def _process_state(node: Node) -> str:
    try:
        stat = pathlib.Path(f"/proc/{node.pid()}/stat").read_text()
    except OSError:
        return "down"
    return {"T": "frozen", "Z": "down"}.get(stat.rpartition(")")[2].split()[0], "starting")
