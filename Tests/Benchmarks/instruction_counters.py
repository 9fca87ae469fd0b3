"""Counts the user-space instructions of each thread of a cluster in lockstep."""

import collections
import contextlib
import re
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

from driver.processes import Node, binary
from lockstep.cluster import DUMP_COUNTS, RESET_COUNTS, Lockstep

# The nodes of a `Lockstep`, in order. The first follower receives the webhooks and clicks.
ROLES = ["leader", "follower1", "follower2"]
LOOP = "loop"

# Instructions by role and thread name.
Counts = collections.Counter[tuple[str, str]]


class Callgrind:
    """Counts by emulation. Copies each thread's profile into `profiles`, if that is given."""

    name = "callgrind"

    def __init__(self, profiles: Path | None = None) -> None:
        self.profiles = profiles
        if profiles:
            profiles.mkdir(parents=True, exist_ok=True)

    def prepare(self, build: Path, scratch: Path) -> Path:
        """Returns the folder to run. Valgrind 3.19 fails on Swift's debug information."""
        subprocess.run(
            ["objcopy", "--strip-debug", build / "roundhouse", scratch / "roundhouse"], check=True)
        return scratch

    def prefix(self, node: Node) -> list[str]:
        # Without this variable, the node would set it and execute itself again, outside valgrind.
        tunables = re.search(rb"glibc\.malloc\.[\w.=:]+", Path(binary("roundhouse")).read_bytes())
        return [
            "env", f"GLIBC_TUNABLES={tunables[0].decode() if tunables else ''}", "valgrind",
            "--quiet", "--tool=callgrind", "--vgdb=no", "--instr-atstart=no",
            "--separate-threads=yes",
            f"--callgrind-out-file={node.path.with_suffix('.callgrind')}"]

    def count(self, lockstep: Lockstep, label: str, action: Callable[[], None]) -> Counts:
        for node in lockstep.nodes:
            lockstep.order(node, RESET_COUNTS)
        action()
        counts = Counts()
        for role, node in zip(ROLES, lockstep.nodes, strict=True):
            lockstep.order(node, DUMP_COUNTS)
            for path in node.path.parent.glob(f"{node.path.stem}.callgrind.*"):
                text = path.read_text(errors="replace")
                thread = re.search(r"^desc: Trigger: Client Request: (.*)", text, re.MULTILINE)
                total = re.search(r"^totals: (\d+)", text, re.MULTILINE)
                if thread and total:
                    counts[role, thread[1]] += int(total[1])
                    if self.profiles:
                        shutil.copy(path, self.profiles / f"{label}.{role}.{thread[1]}")
                path.unlink()
        return counts


class Perf:
    """Counts with the processor's counters."""

    name = "perf stat"
    event = "instructions:u"

    @classmethod
    def is_available(cls) -> bool:
        """False without perf, the permission to use it, or hardware counters."""
        if not shutil.which("perf"):
            return False
        trial = subprocess.run(
            ["perf", "stat", "-x,", "-e", cls.event, "true"],
            capture_output=True, text=True, check=False)
        return bool(re.search(r"^[1-9][\d.]*,", trial.stderr, re.MULTILINE))

    def prepare(self, build: Path, scratch: Path) -> Path:
        return build

    def prefix(self, node: Node) -> list[str]:
        return []

    def count(self, lockstep: Lockstep, label: str, action: Callable[[], None]) -> Counts:
        counts = Counts()
        with contextlib.ExitStack() as stack:
            watchers = [stack.enter_context(self._attach(node)) for node in lockstep.nodes]
            action()
            for role, node, perf in zip(ROLES, lockstep.nodes, watchers, strict=True):
                _, output = perf.communicate()
                threads = re.findall(r"^(.+)-(\d+),([\d.]+),", output, re.MULTILINE)
                for name, thread, value in threads:
                    counts[role, LOOP if int(thread) == node.pid() else name] += int(float(value))
        return counts

    def _attach(self, node: Node) -> subprocess.Popen[str]:
        """Returns once perf counts, which it does until its standard input is closed."""
        perf = subprocess.Popen(
            ["perf", "stat", "-x,", "--per-thread", "-e", self.event, "-p", str(node.pid()), "--",
             "sh", "-c", "echo; exec cat"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        assert perf.stdout is not None
        if not perf.stdout.readline():
            raise RuntimeError(f"perf stat failed: {perf.communicate()[1]}")
        return perf
