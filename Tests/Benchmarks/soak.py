"""`make soak`: with retention on and constant traffic, disk and memory level off.

A three-node cluster with retention and a single node without it get the same conversations. The
run compares the peaks of its last third with those of its middle third; see
docs/internals/benchmarks.md.
"""

import argparse
import concurrent.futures
import contextlib
import pathlib
import secrets
import sqlite3
import sys
import tempfile
import time
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

from driver import telegram
from driver.api import Seen, request
from driver.configuration import make_cluster
from driver.consoles import Consoles
from driver.processes import Cluster, Node
from driver.seeding import SECRET, administrator, seed, sign_in_all, wait_receiving
from driver.standin import StandIn
from driver.waiting import free_ports, pause

MIB = 1 << 20
JOURNAL_MIB = 8
# The most that a peak may grow from the middle third to the last.
RATIOS = {"memory": 1.1, "state.db": 1.1, "reports.db": 1.1, "search.db": 1.25, "log.db": 1.25}
# These have fixed limits, which a short run does not reach early enough for a ratio.
CEILINGS = {"journal.db": JOURNAL_MIB * MIB, "largest WAL": 32 * MIB}
# In the control these must exceed their ratios, or the run was too short to show anything.
CONTROL_GROWS = ("state.db", "search.db", "reports.db")
# The nodes may fall this many seconds behind the traffic.
BACKLOG_SECONDS = 15

Sample = dict[str, int]


class Team:
    """A project with one agent, on a cluster of its own."""

    def __init__(self, cluster: Cluster, standin: StandIn, retention: int) -> None:
        self.cluster, self.standin = cluster, standin
        self.bot = f"soak{retention}_bot"
        token = f"{700_000_000 + retention}:AA{secrets.token_hex(16)}"
        standin.post("/standin/bots", {"token": token, "username": self.bot})
        self.urls = [node.url for node in cluster.nodes]
        self.admin = administrator(self.urls[0], cluster.admin_password)
        self.admin.seen = Seen()
        self.seeded = seed(
            self.admin, [("ana", "Ana", "password of Ana")],
            project={"botUsername": self.bot, "token": token, "sessionRetentionSeconds": retention},
            limits={"openLimit": 0, "newPerMinute": 0})
        self.project = f"/api/v1/projects/{self.seeded.project}"
        self.admin.put(f"{self.project}/desk", {"tags": ["vip"]})
        [self.agent] = sign_in_all(self.urls[0], self.seeded)

    def converse(self, number: int) -> None:
        """A new customer writes twice, and the agent replies, files and completes the session."""
        user, url = telegram.FIRST_USER + number, self.urls[number % len(self.urls)]
        self.standin.customer_opens(self.bot, user)
        headers = {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET}
        for part, text in enumerate(("Hello", f"Where is my order {secrets.token_hex(6)}?")):
            body = telegram.message_update(1 + 2 * number + part, user, text, name=f"C{user}")
            answer = request(url, "POST", self.seeded.webhook_path, headers, body)
            if answer.status != 200:
                raise RuntimeError(f"a webhook was answered with {answer.status}")
        session = self.admin.at(url).get(f"{self.project}/customers/{user}/summary")["session"]
        agent, path = self.agent.at(url), f"/api/v1/sessions/{session['id']}"
        agent.post(f"{path}/reply", {"text": f"It ships today as parcel {secrets.token_hex(6)}."})
        agent.post(f"{path}/notes", {"text": "Asked the warehouse."})
        agent.post(f"{path}/tags", {"add": ["vip"]})
        agent.act(session, "complete")


@contextlib.contextmanager
def running_team(
    directory: pathlib.Path, standin: StandIn, nodes: int, retention: int, trail: int,
) -> Iterator[Team]:
    ports = free_ports(3 * nodes)
    limits = {"trailingEntries": trail, "journalMiB": JOURNAL_MIB, "passwordCost": 10}
    make_cluster(
        directory, [ports[n::nodes] for n in range(nodes)], telegram=standin.url,
        changes={"limits": limits})
    cluster = Cluster(directory, bound=True)
    try:
        cluster.start()
        team = Team(cluster, standin, retention)
        with Consoles([team.agent] * nodes, team.urls):
            wait_receiving(team.seeded, team.urls)
            yield team
    finally:
        cluster.kill()


def database_bytes(path: pathlib.Path) -> int:
    """The size that the file will have after its next checkpoint; 0 while it is being rebuilt."""
    try:
        with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as database:
            query = "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"
            return int(database.execute(query).fetchone()[0])
    except sqlite3.OperationalError:
        return 0


def measure(node: Node) -> Sample:
    status = pathlib.Path(f"/proc/{node.pid()}/status").read_text()
    sample = {"memory": 1024 * int(status.partition("VmRSS:")[2].split()[0])}
    for name in ("state", "search", "reports", "log", "journal"):
        sample[f"{name}.db"] = sum(map(database_bytes, node.data.glob(f"{name}*.db")))
    sample["largest WAL"] = 0
    for wal in node.data.glob("*-wal"):
        with contextlib.suppress(FileNotFoundError):
            sample["largest WAL"] = max(sample["largest WAL"], wal.stat().st_size)
    return sample


def drive(
    teams: list[Team], nodes: dict[str, Node], seconds: int, rate: int,
) -> dict[str, list[Sample]]:
    """Starts `rate` conversations per second in each team, and samples each node every second."""
    samples: dict[str, list[Sample]] = {name: [] for name in nodes}
    pending: set[concurrent.futures.Future[None]] = set()
    start = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        for number in range(seconds * rate):
            pause(max(0, start + number / rate - time.monotonic()))
            pending |= {pool.submit(team.converse, number) for team in teams}
            if number % rate:
                continue
            done, pending = concurrent.futures.wait(pending, timeout=0)
            for future in done:
                future.result()
            if len(pending) > BACKLOG_SECONDS * rate * len(teams):
                pool.shutdown(cancel_futures=True)
                sys.exit(f"The nodes cannot keep up with {rate} conversations per second.")
            for name, node in nodes.items():
                samples[name].append(measure(node))
        for future in pending:
            future.result()
    return samples


def judge(name: str, samples: list[Sample]) -> bool:
    """Prints a node's peaks, and returns whether they are as expected."""
    third = len(samples) // 3
    passed = True
    for what in (*RATIOS, *CEILINGS):
        middle = max(sample[what] for sample in samples[third:2 * third])
        last = max(sample[what] for sample in samples[2 * third:])
        ratio = last / middle
        if name == "control":
            holds = what not in CONTROL_GROWS or ratio > RATIOS[what]
        else:
            holds = ratio <= RATIOS[what] if what in RATIOS else last <= CEILINGS[what]
        passed = passed and holds
        print(f"{name:8} {what:12} {middle / MIB:10.2f} {last / MIB:10.2f} {ratio:6.2f}"
              f"{'' if holds else '  FAILED'}")
    return passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, default=10)
    parser.add_argument("--rate", type=int, default=20, help="conversations per second, up to 25")
    options = parser.parse_args()
    seconds = round(options.minutes * 60)
    if seconds < 30 or not 1 <= options.rate <= 25:
        parser.error("use at least 0.5 minutes, and a rate from 1 to Telegram's limit of 25")
    retention = seconds // 20
    trail = max(100, retention * options.rate * 10)
    with contextlib.ExitStack() as stack:
        directory = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="soak-")))
        standin = stack.enter_context(StandIn(free_ports(1)[0], directory / "standin.log"))
        team = stack.enter_context(running_team(directory / "on", standin, 3, retention, trail))
        control = stack.enter_context(running_team(directory / "off", standin, 1, 0, trail))
        nodes = {f"node {n}": team.cluster[n] for n in (1, 2, 3)} | {"control": control.cluster[1]}
        print(f"{seconds * options.rate} conversations in {seconds} s, kept for {retention} s",
              flush=True)
        samples = drive([team, control], nodes, seconds, options.rate)
    print(f"{'':21} {'middle MiB':>10} {'last MiB':>10} {'ratio':>6}")
    verdicts = [judge(name, each) for name, each in samples.items()]
    print("passed" if all(verdicts) else "failed")
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
