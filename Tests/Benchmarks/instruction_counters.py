"""Counts the user-space instructions of each thread of a cluster in lockstep."""

import collections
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
# The symbols of Swift's "outlined init with copy" of `RoutingState` and `Replica`.
STATE_COPY = r"\$s7(?:Routing0A5State|ReplicaAA)VWOc\S*"


def calls(profile: str, symbol: str) -> int:
    """The calls of some functions. A profile spells each name once, and then uses its number."""
    numbers = set(re.findall(rf"^c?fn=\((\d+)\) {symbol}$", profile, re.MULTILINE))
    found = re.findall(r"^cfn=\((\d+)\).*\ncalls=(\d+)", profile, re.MULTILINE)
    return sum(int(count) for number, count in found if number in numbers)


class Callgrind:
    """Counts by emulation. Copies each thread's profile into `profiles`, if that is given."""

    def __init__(self, profiles: Path | None = None) -> None:
        self.profiles = profiles
        # The copies of the whole state that the event loops made during the last `count`.
        self.state_copies = 0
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
        counts, self.state_copies = Counts(), 0
        for role, node in zip(ROLES, lockstep.nodes, strict=True):
            lockstep.order(node, DUMP_COUNTS)
            for path in node.path.parent.glob(f"{node.path.stem}.callgrind.*"):
                text = path.read_text(errors="replace")
                thread = re.search(r"^desc: Trigger: Client Request: (.*)", text, re.MULTILINE)
                total = re.search(r"^totals: (\d+)", text, re.MULTILINE)
                if thread and total:
                    counts[role, thread[1]] += int(total[1])
                    if thread[1] == LOOP:
                        self.state_copies += calls(text, STATE_COPY)
                    if self.profiles:
                        shutil.copy(path, self.profiles / f"{label}.{role}.{thread[1]}")
                path.unlink()
        return counts
