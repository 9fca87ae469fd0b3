"""`make bench-console`: the console's first load and its script time, against release 0.1.0.

Prints `ratio NAME VALUE` lines and updates docs/internals/benchmarks.md, which has the method.
"""

import argparse
import concurrent.futures
import dataclasses
import os
import pathlib
import statistics
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cluster"))

import machine
import page as manual
from driver import telegram
from driver.api import request
from driver.configuration import make_cluster
from driver.processes import Cluster
from driver.seeding import NO_REASSIGNMENT, SECRET, administrator, seed, sign_in_all
from driver.waiting import free_ports
from playwright.sync_api import Browser, Page, sync_playwright
from scale import NO_LIMITS

CHROMIUM = os.environ.get("CHROMIUM", "/usr/bin/chromium-headless-shell")
SLOW_NETWORK = {
    "offline": False, "latency": 150, "downloadThroughput": 200_000, "uploadThroughput": 94_000}
FIRST_SESSIONS, SESSIONS = 20, 3_000
LOADS, MESSAGES = 5, 30
TIMEOUT_MS = 60_000
# Records the moment at which the first session row enters the page.
WATCH_ROWS = """new MutationObserver((_, observer) => {
    if (!document.querySelector('.session')) return;
    window.firstRows = performance.now();
    observer.disconnect();
}).observe(document, { childList: true, subtree: true });"""
TRANSFERS = """() => performance.getEntries()
    .filter((entry) => 'transferSize' in entry && entry.responseEnd <= window.firstRows)
    .map((entry) => entry.transferSize)"""


@dataclasses.dataclass
class Figures:
    """The results of one build."""

    first_rows_ms: float
    requests: float
    kilobytes: float
    script_ms: float
    task_ms: float


class Desk:
    """One node with one agent, who gets every session."""

    def __init__(self, cluster: Cluster, browser: Browser) -> None:
        self.url, self.browser = cluster[1].url, browser
        self.seeded = seed(
            administrator(self.url, cluster.admin_password),
            [("ana", "Ana", "password of Ana")], NO_REASSIGNMENT, limits=NO_LIMITS)
        self.cookie = sign_in_all(self.url, self.seeded)[0].cookie

    def write(self, update: int, customer: int, text: str) -> None:
        answer = request(
            self.url, "POST", self.seeded.webhook_path,
            {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
            telegram.message_update(update, telegram.FIRST_USER + customer, text))
        if answer.status != 200:
            raise RuntimeError(f"a webhook returned {answer.status}")

    def add_sessions(self, first: int, last: int) -> None:
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda n: self.write(n + 1, n, "Hello"), range(first, last)))

    def new_page(self) -> Page:
        """A signed-in browser with an empty cache."""
        context = self.browser.new_context(viewport={"width": 1440, "height": 900})
        name, value = self.cookie.split("=", 1)
        context.add_cookies([{"name": name, "value": value, "url": self.url}])
        context.add_init_script(WATCH_ROWS)
        context.set_default_timeout(TIMEOUT_MS)
        return context.new_page()

    def first_load(self) -> tuple[float, int, float]:
        """Milliseconds until the first rows, and the requests and kilobytes until then."""
        page = self.new_page()
        tools = page.context.new_cdp_session(page)
        tools.send("Network.enable")
        tools.send("Network.emulateNetworkConditions", SLOW_NETWORK)
        page.goto(self.url, wait_until="commit")
        page.locator(".session").first.wait_for()
        sizes = page.evaluate(TRANSFERS)
        milliseconds = page.evaluate("window.firstRows")
        page.context.close()
        return milliseconds, len(sizes), sum(sizes) / 1000

    def message_cost(self, page: Page, frames: list[str]) -> tuple[float, float]:
        """Milliseconds of script, and of all main-thread work, per incoming message."""
        tools = page.context.new_cdp_session(page)
        tools.send("Performance.enable", {"timeDomain": "threadTicks"})

        def spent() -> list[float]:
            found = {m["name"]: m["value"] for m in tools.send("Performance.getMetrics")["metrics"]}
            return [found["ScriptDuration"] * 1000, found["TaskDuration"] * 1000]

        costs = []
        for number in range(MESSAGES):
            before, text = spent(), f"Message number {number}."
            # The longest-waiting customers are at the top of the list, so the change is visible.
            self.write(SESSIONS + 1 + number, number, text)
            page.wait_for_timeout(400)
            costs.append([after - start for after, start in zip(spent(), before, strict=True)])
            if not any(text in frame for frame in frames):
                raise RuntimeError(f"the console did not receive {text!r} in time")
            frames.clear()
        script, task = (statistics.median(each) for each in zip(*costs, strict=True))
        return script, task


def measure(programs: pathlib.Path, browser: Browser) -> Figures:
    """Measures the console of the `roundhouse` binary in a folder."""
    os.environ["ROUNDHOUSE_BIN"] = str(programs)
    with tempfile.TemporaryDirectory() as directory:
        make_cluster(directory, [tuple(free_ports(3))], "console")
        cluster = Cluster(pathlib.Path(directory), bound=True)
        try:
            cluster.start()
            desk = Desk(cluster, browser)
            page = desk.new_page()
            frames: list[str] = []
            page.on("websocket", lambda socket: socket.on(
                "framereceived", lambda frame: frames.append(str(frame))))
            page.goto(desk.url)
            page.locator(".belief[data-seen=receiving]").wait_for()
            for number in range(FIRST_SESSIONS):
                desk.add_sessions(number, number + 1)
            loads = [desk.first_load() for _ in range(LOADS)]
            # The open console receives these sessions, so that it holds all of them.
            desk.add_sessions(FIRST_SESSIONS, SESSIONS)
            page.wait_for_function(
                "(count) => document.title.replace(',', '').includes(count)", arg=str(SESSIONS))
            page.wait_for_timeout(3_000)
            script, task = desk.message_cost(page, frames)
            page.context.close()
        finally:
            cluster.kill()
    rows, requests, size = (statistics.median(each) for each in zip(*loads, strict=True))
    return Figures(rows, requests, size, script, task)


def main() -> None:
    """A missed target is reported, and does not change the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("baseline", type=pathlib.Path, help="the folder of 0.1.0's binary")
    parser.add_argument("--no-page", action="store_true", help="do not update the manual")
    arguments = parser.parse_args()
    current = pathlib.Path(os.environ.get("ROUNDHOUSE_BIN", ROOT / ".build" / "release"))
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"])
        old, new = (measure(each.resolve(), browser) for each in (arguments.baseline, current))
    rows = []
    for field, meaning, digits, target in [
        ("first_rows_ms", "Time to the first rows, ms", 0, "at most 1"),
        ("requests", "Requests until then", 0, ""),
        ("kilobytes", "Kilobytes until then", 0, ""),
        ("script_ms", "Script time per message, ms", 1, "at most 0.1"),
        ("task_ms", "Main-thread time per message, with layout, ms", 1, ""),
    ]:
        before, now = getattr(old, field), getattr(new, field)
        rows.append(
            [meaning, f"{before:,.{digits}f}", f"{now:,.{digits}f}", f"{now / before:.2f}", target])
        print(f"ratio {field} {now / before:.2f} ({before:.1f} to {now:.1f}) {target}")
    if not arguments.no_page:
        manual.rewrite("console", machine.brief_facts(ROOT / ".build"), manual.table(
            ["Measurement", "0.1.0", "Now", "Ratio", "Target"], rows))


if __name__ == "__main__":
    main()
