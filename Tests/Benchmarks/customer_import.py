"""`make bench-import`: how the time of a customer import grows, and how long it stalls a node.

See docs/internals/benchmarks.md. Exits with 1 if a target is missed.
"""

import argparse
import dataclasses
import json
import ssl
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

import machine
import page
from desk_cluster import running_desk
from driver.api import Api, request
from driver.seeding import administrator
from limit_cases.meter import Meter

MAX_STALL_MS = 50
# Ten times the rows may take this many times as long.
MAX_GROWTH = 12
TIMEOUT_SECONDS = 300


@dataclasses.dataclass
class Run:
    """One import. The stall and the memory are the highest of any node."""

    label: str
    rows: int
    seconds: float
    stall_ms: float
    peak_mib: int
    failures: list[str]


def customer_file(rows: int) -> bytes:
    """IDs in no order, each with a name, a language, two tags and three fields."""
    lines = [("telegramId,name,username,language,tags,fields.city,fields.email,fields.plan,"
              "unsubscribed")]
    for number in range(rows):
        user = 1_000_000 + number * 2_654_435_761 % 7_000_000_001
        lines.append(
            f'{user},Customer {number},customer{number},{("en", "de", "zh")[number % 3]},'
            f'"list, group{number % 20}",City {number % 500},c{number}@example.com,'
            f'plan{number % 4},{"no" if number % 10 else "yes"}')
    return "\n".join(lines).encode()


def send(admin: Api, project: str, file: bytes) -> tuple[int, bytes]:
    """Returns the status and the last line of an import."""
    headers = {"Cookie": admin.cookie, "Origin": admin.url, "Content-Type": "text/csv"}
    answer = request(admin.url, "POST", f"/api/v1/projects/{project}/customers/import", headers,
                     file, admin.tls, TIMEOUT_SECONDS)
    return answer.status, answer.body.splitlines()[-1]


def import_twice(directory: Path, rows: int) -> list[Run]:
    """Imports a file into a new cluster through a follower, and then once more."""
    directory.mkdir()
    file, runs = customer_file(rows), []
    with running_desk(directory, 1, agents=1, managers=0) as desk:
        cluster, project = desk.cluster, desk.plan["bots"][0]["project"]
        leader = cluster.wait_leader()
        follower = next(node for node in cluster.nodes if node is not leader)
        tls = ssl.create_default_context(cafile=desk.plan["caFile"])
        admin = administrator(follower.url, cluster.admin_password, tls)
        for label, result in [("new", "created"), ("repeated", "unchanged")]:
            with Meter(cluster, MAX_STALL_MS) as meter:
                begun = time.monotonic()
                last = json.loads(meter.measure(
                    "import", f"{rows:,} {label}", lambda: send(admin, project, file), [200]))
                seconds = time.monotonic() - begun
            if not last.get("done") or last[result] != rows:
                meter.failures.append(f"{rows:,} {label}: {last}")
            runs.append(Run(label, rows, seconds, meter.longest_ms, meter.peak_mib, meter.failures))
    return runs


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, default=100_000, help="of the larger file")
    parser.add_argument("--no-write", action="store_true", help="leave the manual unchanged")
    arguments = parser.parse_args()
    if not 10 <= arguments.rows <= 500_000:
        parser.error("--rows must be from 10 to 500000")
    with tempfile.TemporaryDirectory() as directory:
        facts = machine.brief_facts(Path(directory))
        small = import_twice(Path(directory, "small"), arguments.rows // 10)
        large = import_twice(Path(directory, "large"), arguments.rows)
    growth = large[0].seconds / small[0].seconds
    failures = [failure for run in small + large for failure in run.failures]
    if growth > MAX_GROWTH:
        failures.append(f"ten times the rows took {growth:.1f} times as long")
    header = ["Rows", "Seconds", "Rows per second", "Longest stall in ms", "Memory in MiB"]
    lines = [
        *page.table(header, [
            [f"{run.rows:,} {run.label}", f"{run.seconds:.2f}", f"{run.rows / run.seconds:,.0f}",
             f"{run.stall_ms:.1f}" + (": MISSED" if run.stall_ms > MAX_STALL_MS else ""),
             run.peak_mib] for run in small + large]),
        *page.paragraph(f"Ten times the new rows took {growth:.1f} times as long"
                        + (": MISSED." if growth > MAX_GROWTH else "."))]
    print("\n".join([*lines, *(f"FAILED {each}" for each in failures)]))
    if not arguments.no_write:
        page.rewrite("import", facts, lines)
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main())
