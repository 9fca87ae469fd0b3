"""`make bench-archive`: what the log archive costs, and how the time to restore it grows.

Exits with 1 if a target is missed. docs/internals/benchmarks.md describes the method.
"""

import argparse
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cluster"))

import bench
import catchup
import machine
import page
from driver.processes import Node, binary
from driver.waiting import wait_until

# Just over one interval, so that each run writes a segment.
SECONDS = 22
MAX_SHARE = 0.03
MAX_RATIO = 12


def settings(folder: Path, archive: bool) -> dict[str, object]:
    return {"backup": {"directory": str(folder), "archive": archive}}


def wait_backups(folder: Path) -> None:
    wait_until("each node has a backup", lambda: len(list(folder.glob("*.db"))) == 3)


def archive_seconds(nodes: list[Node]) -> float:
    """The CPU time of the archive's threads."""
    return sum(machine.thread_cpu_seconds(node.pid(), {"archive"}) for node in nodes)


def cost(rate: int, archive: bool) -> tuple[float, float]:
    """The CPU seconds of the nodes under load, and those that archiving the same entries takes."""
    machine.settle()
    with tempfile.TemporaryDirectory() as directory:
        folder = Path(directory) / "backups"
        with catchup.running_cluster(Path(directory), settings(folder, archive)) as running:
            cluster, seeded = running
            wait_backups(folder)
            total = -sum(machine.cpu_seconds(node.pid()) for node in cluster.nodes)
            own = -archive_seconds(cluster.nodes)
            catchup.seconds_of(
                catchup.load(bench.a_follower(cluster), seeded, 0, rate=rate, seconds=SECONDS))
            total += sum(machine.cpu_seconds(node.pid()) for node in cluster.nodes)
            last = int(cluster.wait_leader().status()["applied"])
            if archive:
                wait_until("the last entries are archived", lambda: all(
                    int(Path(file.read_text()).stem.split("-")[-1]) >= last
                    for file in folder.glob("*/.newest")), 60)
            return total, own + archive_seconds(cluster.nodes)


def restore_seconds(webhooks: int) -> float:
    """The time to restore one node's archive of this many webhooks."""
    with tempfile.TemporaryDirectory() as directory:
        folder = Path(directory) / "backups"
        with catchup.running_cluster(Path(directory), settings(folder, True)) as (cluster, seeded):
            wait_backups(folder)
            node = cluster.wait_leader()
            catchup.seconds_of(catchup.load(node, seeded, 0, count=webhooks))
            if int(node.status()["applied"]) < webhooks:
                raise RuntimeError("the cluster did not accept every webhook")
            cluster.stop()
        base = min(folder.glob(f"*-node{node.number}-*.db"))
        [own] = folder.glob(f"archive-*-node{node.number}")
        times = []
        for _ in range(3):
            shutil.rmtree(node.data)
            machine.settle()
            begun = time.monotonic()
            subprocess.run(
                [binary("roundhouse"), "restore", base, own, "--until", "latest", "--config",
                 node.path, "--force-new-cluster"], check=True, stdout=subprocess.DEVNULL)
            times.append(time.monotonic() - begun)
        return min(times)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rate", type=int, default=2_000, help="webhooks per second")
    parser.add_argument("--webhooks", type=int, default=20_000, help="in the smaller archive")
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    runs = [(archive, *cost(arguments.rate, archive)) for archive in (False, True, True, False)]
    share = max(own / total for archive, total, own in runs if archive)
    count = arguments.webhooks
    small, large = restore_seconds(count), restore_seconds(10 * count)
    lines = page.paragraph(
        f"At {arguments.rate:,} webhooks per second, archiving took at most **{share:.1%}** of the "
        f"nodes' CPU time. Restoring {count:,} webhooks took {small:.2f} s, and {10 * count:,} "
        f"took {large:.2f} s: **{large / small:.1f} times** as long.")
    lines += page.table(
        ["Archive", "Nodes' CPU, s", "Archive threads' CPU, s"],
        [["on" if archive else "off", f"{total:.1f}", f"{own:.2f}"]
         for archive, total, own in runs])
    print("\n".join(lines))
    if not arguments.no_write:
        with tempfile.TemporaryDirectory() as directory:
            page.rewrite("archive", machine.brief_facts(Path(directory)), lines)
    return int(share > MAX_SHARE or large > MAX_RATIO * small)


if __name__ == "__main__":
    sys.exit(main())
