"""`make scale` and `make sizing`: what a long history costs one node.

The node has 1,000 open sessions, and first a tenth of the completed sessions, then all of them.
Prints one line of JSON per size and one with the ratios, and updates the manual.
"""

import argparse
import dataclasses
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

import machine
import page
from driver.configuration import make_cluster
from driver.processes import Cluster, binary, bound_to_parent
from driver.seeding import NO_REASSIGNMENT, administrator, seed, sign_in_all
from driver.waiting import free_ports, pause, wait_until

CLUSTER = "scale"
AGENTS = [("ana", "Ana"), ("wei", "Wei"), ("lena", "Lena"), ("omar", "Omar"), ("ines", "Ines")]
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
OPEN = 1_000
MESSAGES = 5
# Restarts of each kind, and erasures, per size.
ROUNDS = 5
TARGET = 1.5
TIMEOUT_SECONDS = 3_600
# A node is idle while it uses less than this share of a core.
IDLE = 0.05
# A sixth of the filler's time otherwise goes to the allocator.
FILLER_TUNABLES = "glibc.malloc.tcache_count=4000:glibc.malloc.top_pad=67108864"
FILES = ("state", "search", "reports", "journal", "log")
EXTRAPOLATED = (10_000_000, 30_000_000, 100_000_000)
SIZING_PAGE = ROOT / "docs" / "operating" / "sizing.md"


@dataclasses.dataclass
class Size:
    """The measurements at one number of completed sessions."""

    sessions: int
    warm_seconds: list[float]
    cold_seconds: list[float]
    resident_mib: list[float]
    file_mib: dict[str, float]
    erasure_cpu_seconds: list[float]
    catch_up_seconds: float | None = None
    indexing_seconds: float | None = None

    def costs(self) -> dict[str, float]:
        """The medians that have a target, by their label and unit."""
        return {
            "Erasing one customer, CPU seconds": statistics.median(self.erasure_cpu_seconds),
            "Restart with a warm page cache, seconds": statistics.median(self.warm_seconds),
            "Restart with a cold page cache, seconds": statistics.median(self.cold_seconds),
            "Resident memory, MiB": statistics.median(self.resident_mib)}

    def needs(self) -> list[float]:
        """The columns of the sizing table."""
        return [
            statistics.median(self.resident_mib), sum(self.file_mib.values()) / 1024,
            statistics.median(self.cold_seconds), self.catch_up_seconds or 0,
            self.indexing_seconds or 0]


class Scale:
    """One node with one project, whose history grows. The node is stopped between two sizes."""

    def __init__(self, directory: pathlib.Path) -> None:
        make_cluster(directory, [tuple(free_ports(3))], CLUSTER)
        self.cluster = Cluster(directory, bound=True)
        self.node = self.cluster[1]
        self.completed = 0
        self.next_member = 2
        self.cluster.start()
        self.admin = administrator(self.node.url, self.cluster.admin_password)
        # Without a reopen window, the filler's sessions are old enough for eviction at once.
        seeded = seed(
            self.admin, [(login, name, f"password of {login}") for login, name in AGENTS],
            project={"reopenSeconds": 0, **NO_REASSIGNMENT}, limits=NO_LIMITS)
        sign_in_all(self.node.url, seeded)
        self.project = f"/api/v1/projects/{seeded.project}"
        self.node.stop()

    def measure(self, sessions: int, with_catch_up: bool) -> Size:
        """Grows the history to this many completed sessions, and measures."""
        self._fill(sessions)
        self._start()
        self._settle()
        self._check()
        self.node.stop()
        file_mib = {name: disk_mib(self.node.data.glob(f"{name}*.db*")) for name in FILES}
        cold, warm, resident = [], [], []
        for _ in range(ROUNDS):
            drop_page_cache(self.node.data)
            cold.append(self._start())
            self.node.stop()
            warm.append(self._start())
            self._settle()
            resident.append(resident_mib(self.node.pid()))
            self.node.stop()
        catch_up = self._catch_up() if with_catch_up else (None, None)
        size = Size(sessions, warm, cold, resident, file_mib, self._erasures(), *catch_up)
        print(json.dumps(dataclasses.asdict(size)), flush=True)
        return size

    def _fill(self, sessions: int) -> None:
        started = time.monotonic()
        opened = 0 if self.completed else OPEN
        for words in ([str(sessions - self.completed), str(opened)], ["index"]):
            subprocess.run(
                bound_to_parent(
                    [binary("state-filler"), str(self.node.data), CLUSTER, "1", *words]),
                check=True, stdout=subprocess.DEVNULL,
                env={**os.environ, "GLIBC_TUNABLES": FILLER_TUNABLES})
            done = "indexed" if words == ["index"] else "stored"
            print(f"{sessions:,} sessions {done} after {time.monotonic() - started:.0f} s",
                  file=sys.stderr, flush=True)
        self.completed = sessions

    def _start(self, environment: dict[str, str] | None = None) -> float:
        """Starts the node, and returns the seconds until it is ready."""
        started = time.monotonic()
        self.node.start(environment)
        wait_until("the node is ready", self.node.is_ready, TIMEOUT_SECONDS, every=0.005)
        return round(time.monotonic() - started, 3)

    def _settle(self) -> None:
        """Waits until search and reports are complete, and the node is idle."""
        applied = int(self.node.status()["applied"])

        def is_indexed() -> bool:
            searched = int(self.admin.get("/api/v1/search", text="nowhere")["searchIndex"])
            return searched >= applied and self.admin.get(f"{self.project}/numbers")["whole"]

        def is_idle() -> bool:
            before = cpu_seconds(self.node.pid())
            pause(1)
            return cpu_seconds(self.node.pid()) - before < IDLE

        wait_until("search and reports are complete", is_indexed, TIMEOUT_SECONDS, every=0.2)
        wait_until("the node is idle", is_idle, TIMEOUT_SECONDS)

    def _check(self) -> None:
        """Fails unless the node has all sessions, and the oldest ones have all their messages."""
        numbers = self.admin.get(f"{self.project}/numbers", **{"from": "2000-01-01T00:00:00Z"})
        if numbers["all"]["sessions"] != self.completed + OPEN:
            raise RuntimeError(f"the node has {numbers['all']['sessions']} sessions")
        for session in self.admin.get("/api/v1/export/sessions", after="0", limit=20)["items"]:
            items = self.admin.history(session["id"])
            count = sum(item["from"] in ("customer", "agent") for item in items)
            if count != MESSAGES:
                raise RuntimeError(f"session {session['id']} has {count} messages")

    def _erasures(self) -> list[float]:
        """The node's CPU seconds for each of some customers, from the oldest to the newest."""
        # By default, the node would confirm each erasure only after an hour.
        self._start({"ROUNDHOUSE_LIMITS_ERASURE_MINUTES": "0"})
        last = int(self.node.status()["applied"])
        spent = []
        for number in range(ROUNDS):
            sessions = self.admin.get(
                "/api/v1/export/sessions", after=str(last * number // ROUNDS), limit=300)
            user = next(
                each["user"] for each in sessions["items"]
                if each["state"] == "completed" and int(each["user"]) > 0)
            self._settle()
            spent.append(self._erase(user))
        self.node.stop()
        return spent

    def _erase(self, user: str) -> float:
        before = cpu_seconds(self.node.pid())
        erasure = self.admin.send("DELETE", f"{self.project}/customers/{user}").json()
        path = f"{self.project}/erasures/{erasure['id']}"
        wait_until("the erasure is done", lambda: self.admin.get(path)["done"], TIMEOUT_SECONDS,
                   every=0.25)
        spent = cpu_seconds(self.node.pid()) - before
        if self.admin.get(path)["sessions"] != 1:
            raise RuntimeError(f"the session of customer {user} was not erased")
        return round(spent, 3)

    def _catch_up(self) -> tuple[float, float]:
        """The seconds until an empty node has become a voter, and from then until its search and
        reports are complete. It is then removed again."""
        self._start()
        number, self.next_member = self.next_member, self.next_member + 1
        started = time.monotonic()
        joiner = self.cluster.join(number, free_ports(3))
        self._members("add", str(number), joiner.configuration["peer"]["listen"])
        wait_until("the new node is a ready voter", lambda: joiner.is_ready() and all(
            member["isVoter"] for member in self.node.status()["membership"]), TIMEOUT_SECONDS,
            every=0.1)
        seconds = time.monotonic() - started
        applied = int(joiner.status()["applied"])
        wait_until("the new node has its indexes", lambda: all(
            int(joiner.status()["indexed"][name]) >= applied for name in ("search", "reports")),
            TIMEOUT_SECONDS, every=0.2)
        indexing = time.monotonic() - started - seconds
        wait_until("the membership is committed",
                   lambda: self.node.status()["isMembershipCommitted"])
        self._members("remove", str(number))
        joiner.kill()
        shutil.rmtree(joiner.data)
        self.node.stop()
        return round(seconds, 1), round(indexing, 1)

    def _members(self, *words: str) -> None:
        subprocess.run(
            [binary("roundhouse"), "members", *words, "--config", str(self.node.path)],
            check=True, stdout=subprocess.DEVNULL)


def disk_mib(paths: Iterable[pathlib.Path]) -> float:
    return round(sum(path.stat().st_blocks for path in paths) / 2048, 2)


def drop_page_cache(directory: pathlib.Path) -> None:
    """Removes a directory's files from the page cache."""
    for path in directory.iterdir():
        descriptor = os.open(path, os.O_RDONLY)
        os.fsync(descriptor)
        os.posix_fadvise(descriptor, 0, 0, os.POSIX_FADV_DONTNEED)
        os.close(descriptor)


def cpu_seconds(pid: int) -> float:
    """A process's CPU time. /proc counts in steps of 10 ms, too coarse for one erasure."""
    # The clock ID that clock_getcpuclockid(3) returns on Linux.
    return time.clock_gettime(~pid << 3 | 2)


def resident_mib(pid: int) -> float:
    status = pathlib.Path(f"/proc/{pid}/status").read_text()
    return round(int(status.partition("VmRSS:")[2].split()[0]) / 1024, 1)


def figure(value: float) -> str:
    """Two decimals for small values, and fewer for large ones."""
    return f"{value:,.{0 if value >= 50 else 1 if value >= 5 else 2}f}"


def report_scale(small: Size, large: Size, facts: list[str]) -> None:
    """Writes the costs and their ratios to the benchmarks page."""
    def row(label: str, before: float, after: float, target: str = "") -> list[str]:
        return [label, figure(before), figure(after), f"{after / before:.2f}", target]

    rows = [row(label, cost, large.costs()[label], f"at most {TARGET}")
            for label, cost in small.costs().items()]
    rows.insert(1, row(
        "The most expensive erasure, CPU seconds", max(small.erasure_cpu_seconds),
        max(large.erasure_cpu_seconds)))
    rows += [row(f"`{name}.db`, MiB", small.file_mib[name], large.file_mib[name]) for name in FILES]
    header = ["Completed sessions", f"{small.sessions:,}", f"{large.sessions:,}", "Ratio", "Target"]
    page.rewrite("scale", facts, page.table(header, rows))


def report_sizing(small: Size, large: Size, facts: list[str]) -> None:
    """Writes both sizes to the sizing guide, and extends the line through them."""
    rows = [[f"{size.sessions:,}", *map(figure, size.needs()), "measured"]
            for size in (small, large)]
    for sessions in (each for each in EXTRAPOLATED if each > large.sessions):
        steps = (sessions - large.sessions) / (large.sessions - small.sessions)
        needs = [after + max(0, after - before) * steps
                 for before, after in zip(small.needs(), large.needs(), strict=True)]
        rounded = [f"{float(f'{need:.2g}'):,g}" for need in needs]
        rows.append([f"{sessions:,}", *rounded, "extrapolated"])
    header = ["Completed sessions", "Memory, MiB", "Disk, GiB", "Restart, s", "Catch-up, s",
              "Indexing, s", "Source"]
    page.rewrite("sizing", facts, page.table(header, rows), SIZING_PAGE)


def main() -> int:
    """Exits with 1 if a ratio misses its target. The sizing table has no targets."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sessions", type=int, default=1_000_000)
    parser.add_argument(
        "--sizing", action="store_true", help="time a catch-up too, and update the sizing guide")
    parser.add_argument("--no-report", action="store_true", help="do not update the manual")
    arguments = parser.parse_args()
    if arguments.sessions < 10 * OPEN:
        parser.error(f"--sessions must be at least {10 * OPEN}")
    base = ROOT / ".build" / "scale"
    shutil.rmtree(base, ignore_errors=True)
    base.mkdir(parents=True)
    facts = machine.brief_facts(base)
    with tempfile.TemporaryDirectory(dir=base) as directory:
        scale = Scale(pathlib.Path(directory))
        try:
            small = scale.measure(arguments.sessions // 10, arguments.sizing)
            large = scale.measure(arguments.sessions, arguments.sizing)
        finally:
            scale.cluster.kill()
    if not arguments.no_report:
        (report_sizing if arguments.sizing else report_scale)(small, large, facts)
    ratios = {label: large.costs()[label] / cost for label, cost in small.costs().items()}
    holds = max(ratios.values()) <= TARGET
    print(json.dumps({
        "ratios": {label: round(ratio, 2) for label, ratio in ratios.items()}, "holds": holds}))
    return 0 if holds or arguments.sizing else 1


if __name__ == "__main__":
    sys.exit(main())
