"""`make bench-desk`: a whole support desk, from the customer's click to the delivered reply.

Prints each run's figures and `ratio NAME VALUE` lines with their targets, and updates the results
in docs/internals/benchmarks.md, which also describes the method. ROUNDHOUSE_BIN selects the folder
of the `roundhouse` binary, for example to measure an earlier release.
"""

import argparse
import dataclasses
import math
import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cluster"))

import desk_load
import machine
import page
from desk_cluster import AGENTS
from desk_load import BOTS, ROUNDS, WARM_UP_SECONDS, Load, Run
from driver.api import ApiError
from driver.processes import ROOT

# Telegram's limit in messages per second and bot, and the share of it that must be usable.
BOT_LIMIT = 30
USABLE_SHARE = 0.8
CONVERSATIONS_PER_BOT = BOT_LIMIT * USABLE_SHARE / (ROUNDS + 1)
MIN_DELIVERED = 0.95
MAX_NOTIFICATION = 3
MAX_MANAGER_MS = 250
MAX_AD_WAIT = 2
CONSOLES = 2000
REPLIES_DURING_ADS = 150
AD_RUNS = 3
MIN_SPEEDUP = 1.4
SEARCH_STEPS = 7
SEARCH_GROWTH = 1.5
# The search ends when the rates that held and failed differ by this share.
SEARCH_PRECISION = 0.06


@dataclasses.dataclass
class Target:
    """A result and its bound."""

    name: str
    meaning: str
    value: float
    bound: float
    is_minimum: bool = False

    @property
    def is_met(self) -> bool:
        return self.value >= self.bound if self.is_minimum else self.value <= self.bound

    @property
    def wording(self) -> str:
        return f"at {'least' if self.is_minimum else 'most'} {self.bound:g}"

    @property
    def result(self) -> str:
        return str(self.value) if isinstance(self.value, int) else f"{self.value:.2f}"


def delivered(run: Run) -> float:
    """Replies delivered, divided by replies offered."""
    return float(run.window["delivered"] / max(1, run.window["offered"]))


def notification(run: Run) -> float:
    """The median time to the agents' consoles, divided by that to the acknowledgement."""
    window = run.window
    return float(window["notification"]["p50"] / max(1e-6, window["acknowledgement"]["p50"]))


def manager_ms(run: Run) -> float:
    """The median time to the slowest manager's console."""
    return float(run.window["managerNotification"]["p50"])


def faults(run: Run) -> dict[str, int]:
    """What must never happen, with its counts."""
    counts = {
        "delivered twice": run.results["duplicates"],
        "delivered out of order": run.results["outOfOrder"],
        "429 from the Bot API": run.results["throttled"],
        "consoles disconnected": run.results["disconnected"], **run.results["errors"]}
    return {what: count for what, count in counts.items() if count}


def misses(run: Run) -> list[str]:
    """The targets that a step of the search misses."""
    checks = {
        "replies delivered": delivered(run) >= MIN_DELIVERED,
        "notification time": notification(run) <= MAX_NOTIFICATION,
        "managers' notification time": manager_ms(run) <= MAX_MANAGER_MS,
        "console reloads": run.results["reloads"] == 0}
    return [what for what, is_met in checks.items() if not is_met] + list(faults(run))


@dataclasses.dataclass
class Search:
    """The search for the highest conversation rate of one build."""

    name: str
    # None for the present build.
    build: Path | None
    # The rate of the next step.
    rate: float
    held: float = 0
    failed: tuple[float, Run] | None = None

    def record(self, run: Run) -> None:
        """Takes the result of the step at `rate`, and chooses the next rate."""
        if misses(run):
            self.failed = (self.rate, run)
        else:
            self.held = self.rate
        rate = (self.held + self.failed[0]) / 2 if self.failed else self.rate * SEARCH_GROWTH
        self.rate = max(1, round(rate))

    @property
    def is_done(self) -> bool:
        return self.failed is not None and self.failed[0] <= self.held * (1 + SEARCH_PRECISION)

    @property
    def summary(self) -> str:
        if not self.failed:
            return f"No step of {self.name} failed, so its ceiling is higher."
        rate, run = self.failed
        limit = ", where the generator was a limit" if run.is_generator_limited else ""
        return (f"The search for {self.name} ended at {rate:g} conversations per second{limit}. "
                f"Missed: {', '.join(misses(run))}.")


COLUMNS: dict[str, Callable[[Run], str]] = {
    "Delivered": lambda run: f"{delivered(run):.2f}" if run.window["offered"] else "-",
    "Reply ms": lambda run: (
        f"{run.window['replyWait']['p50']:.0f}" if run.window["offered"] else "-"),
    "Ack ms": lambda run: f"{run.window['acknowledgement']['p50']:.1f}",
    "Agent ms": lambda run: f"{run.window['notification']['p50']:.1f}",
    "Manager ms": lambda run: f"{manager_ms(run):.1f}",
    "Reloads": lambda run: str(run.results["reloads"]),
    "Node CPU": lambda run: " ".join(f"{cpu:.0%}" for cpu in run.node_cpu),
    "Generator CPU": lambda run: f"{run.generator_cpu:.0%}",
    "Late ms": lambda run: f"{run.lateness_ms:.1f}",
}


class Bench:
    """The phases. Each takes its rate, and adds its runs, targets and remarks."""

    def __init__(self, seconds: float, generator: Path, base: Path, baseline: Path | None) -> None:
        self.seconds, self.generator, self.base = seconds, generator, base
        self.baseline = baseline
        self.runs: list[Run] = []
        self.targets: list[Target] = []
        self.remarks: list[str] = []
        self.highest: float | None = None

    def run(self, load: Load) -> Run:
        run = desk_load.run(load, self.generator, self.base)
        self.runs.append(run)
        print("  " + "; ".join(f"{name} {cell(run)}" for name, cell in COLUMNS.items()))
        print("  in total: {completed} conversations completed, {welcomes} welcome texts, "
              "{frames} frames to {consoles} consoles, which opened in {openingSeconds:.1f} s"
              .format(**run.results), flush=True)
        for what, count in faults(run).items():
            self.remark(f"{load.name}: {what} ({count}).")
        if run.is_generator_limited:
            self.remark(
                f"{load.name}: THE GENERATOR WAS A LIMIT, at {run.generator_cpu:.0%} of a core and "
                f"{run.lateness_ms:.0f} ms late.")
        return run

    def remark(self, text: str) -> None:
        self.remarks.append(text)
        print(f"  {text}", flush=True)

    def replies(self, rate: float = 300) -> None:
        """Replies per second, in full conversations."""
        name = f"{rate:g} replies/s"
        self._add_delivered(rate, desk_load.full_conversations(name, rate / ROUNDS, self.seconds))

    def limit(self, rate: float = BOTS * BOT_LIMIT * USABLE_SHARE) -> None:
        """Replies per second, in long conversations, so that no welcome texts add to the rate."""
        self._add_delivered(rate, Load(
            f"{rate:g} replies/s, long", [desk_load.long_conversations(rate, self.seconds)],
            [(WARM_UP_SECONDS, WARM_UP_SECONDS + self.seconds)]))

    def _add_delivered(self, rate: float, load: Load) -> None:
        run = self.run(load)
        self.targets.append(Target(
            f"replies_{rate:g}", f"delivered / offered at {rate:g} replies/s, median wait "
            f"{run.window['replyWait']['p50']:.0f} ms", delivered(run), MIN_DELIVERED, True))

    def live(self, rate: float = 50) -> None:
        """Webhooks per second."""
        run = self.run(desk_load.full_conversations(
            f"{rate:g} webhooks/s", rate / (ROUNDS + 1), self.seconds))
        self.targets += [
            Target("notification", "median time to the agent's console / to the acknowledgement at "
                   f"{rate:g} webhooks/s", notification(run), MAX_NOTIFICATION),
            Target("manager_notification", "median ms to the slowest manager's console",
                   manager_ms(run), MAX_MANAGER_MS)]

    def burst(self, rate: float = 300) -> None:
        """Customers who start one bot within 10 ms."""
        run = self.run(Load(
            f"Burst of {rate:g}", [desk_load.stream(rate * 100, 0.01, 0, bots=1)],
            [(0, self.seconds)]))
        self.targets += [
            Target("burst_reloads", f"console reloads when {rate:g} sessions open at once",
                   run.results["reloads"], 0),
            Target("burst_unnotified", "sessions of that burst that no agent was shown",
                   run.window["unnotified"], 0)]

    def ads(self, rate: float = BOTS * BOT_LIMIT) -> None:
        """New customers per second during the second half, each of whom gets a welcome text."""
        middle, end = WARM_UP_SECONDS + self.seconds / 2, WARM_UP_SECONDS + self.seconds
        load = Load(
            f"Ads, {rate:g} customers/s",
            [desk_load.long_conversations(min(rate, REPLIES_DURING_ADS), self.seconds),
             desk_load.stream(rate, end - middle, 0, start=middle)],
            [(WARM_UP_SECONDS, middle), (middle, end)])
        for number in range(1, AD_RUNS + 1):
            windows = self.run(load).results["windows"]
            before, during = (window["replyWait"]["p50"] for window in windows)
            self.targets.append(Target(
                f"ad_reply_wait_{number}", "median reply wait during / before an ad burst, "
                f"{during:.0f} and {before:.0f} ms", during / max(1e-6, before), MAX_AD_WAIT))

    def consoles(self, rate: float = 25) -> None:
        """Conversations per second, for long enough that every agent gets one."""
        load = desk_load.full_conversations(
            f"{CONSOLES:,} consoles", rate, max(self.seconds, AGENTS / rate - WARM_UP_SECONDS + 1))
        run = self.run(dataclasses.replace(load, consoles_on_one_node=CONSOLES))
        self.targets.append(Target(
            "consoles", "consoles on one node that stayed connected and were notified",
            run.results["served"], CONSOLES, True))

    def conversations(self, rate: float = BOTS * CONVERSATIONS_PER_BOT) -> None:
        """Conversations per second: one step of the search."""
        missed = misses(self._step(rate))
        self.remark(f"Missed: {', '.join(missed)}." if missed else "The targets hold.")

    def _step(self, rate: float, search: Search | None = None) -> Run:
        bots = max(BOTS, math.ceil(rate / CONVERSATIONS_PER_BOT))
        if bots > AGENTS:
            raise RuntimeError(f"{rate:g} conversations/s need more bots than there are agents")
        load = desk_load.full_conversations(
            f"{rate:g} conversations/s, {bots} bots", rate, self.seconds, bots)
        if search and search.build:
            load = dataclasses.replace(load, name=f"Baseline, {load.name}", build=search.build)
        return self.run(load)

    def search(self, rate: float = BOTS * CONVERSATIONS_PER_BOT) -> None:
        """Conversations per second at the first step. Rises until a step fails, then bisects."""
        searches = [Search("this build", None, rate)]
        if self.baseline:
            searches.append(Search("the baseline", self.baseline, rate))
        # The builds take turns, because the machine's speed drifts.
        for _ in range(SEARCH_STEPS):
            for search in searches:
                if not search.is_done:
                    search.record(self._step(search.rate, search))
        self.highest = searches[0].held
        for search in searches:
            self.remark(search.summary)
        if self.baseline:
            present, baseline = (search.held for search in searches)
            version = subprocess.check_output(
                [self.baseline / "roundhouse", "--version"], text=True).split()[-1]
            self.targets.append(Target(
                "conversations", f"highest rate of this build / of {version}, {present:g} and "
                f"{baseline:g} per second", present / baseline if baseline else math.nan,
                MIN_SPEEDUP, True))


PHASES = ["replies", "limit", "live", "burst", "ads", "consoles", "search"]


def report(bench: Bench, facts: list[str]) -> None:
    """Writes the results to the manual."""
    lines = page.paragraph(
        f"The highest rate at which the targets held was **{bench.highest:g} conversations per "
        f"second**. Each load was measured for {bench.seconds:g} s.")
    lines += page.table(["Measurement", "Result", "Target"], [
        [f"`{target.name}`: {target.meaning}", target.result, target.wording]
        for target in bench.targets])
    lines += page.table(["Load", *COLUMNS], [
        [run.load.name, *(cell(run) for cell in COLUMNS.values())] for run in bench.runs])
    lines += [f"- {remark}" for remark in bench.remarks] + [""]
    lines += page.paragraph(" ".join(
        f"`{target.name}` misses its target." for target in bench.targets if not target.is_met
    ) or "All targets are met.")
    page.rewrite("desk", facts, lines)


def default_generator() -> Path:
    """`desk-load` beside the measured binary if it is there, otherwise the release build's."""
    built = ROOT / ".build" / "release"
    beside = Path(os.environ.get("ROUNDHOUSE_BIN", built)) / "desk-load"
    return beside if beside.exists() else built / "desk-load"


def positive(text: str) -> float:
    if not 0 < float(text) < math.inf:
        raise argparse.ArgumentTypeError(f"{text} is not a positive number")
    return float(text)


def main() -> None:
    """Runs the phases. A missed target is reported, and does not change the exit code."""
    single = [*PHASES, "conversations"]
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
        epilog="phases, and the meaning of --rate:\n" + "\n".join(
            f"  {name:<14} {getattr(Bench, name).__doc__}" for name in single))
    parser.add_argument("--seconds", type=positive, default=8, help="measured time of each run")
    parser.add_argument(
        "--only", nargs="+", choices=single, metavar="PHASE", help="implies --no-page")
    parser.add_argument("--rate", type=positive, help="the rate of the one phase in --only")
    parser.add_argument(
        "--baseline", type=Path, help="the folder of another build's binary, for the search")
    parser.add_argument("--no-page", action="store_true", help="do not update the manual")
    parser.add_argument(
        "--generator", type=Path, default=default_generator(), help="the path of desk-load")
    arguments = parser.parse_args()
    if arguments.rate and len(arguments.only or []) != 1:
        parser.error("--rate needs --only with one phase")
    if not arguments.generator.exists():
        parser.error(f"{arguments.generator} does not exist; run make bench-desk")
    baseline = arguments.baseline and arguments.baseline.absolute()
    if baseline and not (baseline / "roundhouse").exists():
        parser.error(f"{baseline / 'roundhouse'} does not exist; run make bench-desk")
    base = ROOT / ".build" / "bench-desk"
    base.mkdir(parents=True, exist_ok=True)
    facts = machine.brief_facts(base)
    print("\n".join(facts), flush=True)
    bench = Bench(arguments.seconds, arguments.generator.resolve(), base, baseline)
    for name in arguments.only or PHASES:
        try:
            getattr(bench, name)(*([arguments.rate] if arguments.rate else []))
        except (ApiError, OSError, RuntimeError) as error:
            sys.exit(f"bench-desk: {name}: {error}")
    bench.targets.append(Target(
        "delivery_faults", "messages sent twice, out of order or refused with 429 by this build",
        sum(run.results[count] for run in bench.runs if not run.load.build
            for count in ("duplicates", "outOfOrder", "throttled")), 0))
    for target in bench.targets:
        print(f"ratio {target.name} {target.result} ({target.wording}"
              f"{'' if target.is_met else ', MISSED'}): {target.meaning}")
    if bench.highest is not None:
        print(f"conversations_per_second {bench.highest:g}")
    if not (arguments.only or arguments.no_page):
        report(bench, facts)


if __name__ == "__main__":
    main()
