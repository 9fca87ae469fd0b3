"""Runs every test of the project, or the quick tier, stage by stage, and counts them at the end.

Full output goes to .build/test-logs; the terminal shows one line per stage and, for a stage that
failed, its reasons. The linters and TidyTests are not run here but by `make lint`.
"""

import argparse
import collections
import concurrent.futures
import os
import pathlib
import re
import signal
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree

import builds
import catalogue
import durations
import quick_tier

ROOT = pathlib.Path(__file__).resolve().parent.parent
LOGS = ROOT / ".build" / "test-logs"
PROGRAMS = builds.OPTIMISED
PYTHON = ROOT / ".venv" / "bin" / "python"
# Without a place for it, each process of pytest spends ten seconds on rewriting assertions.
BYTECODE = {"PYTHONPYCACHEPREFIX": str(ROOT / ".build" / "pycache"), "PYTHONDONTWRITEBYTECODE": ""}
# The stages use the programs of the stage "build" and do not build them again.
NODE_PROGRAMS = ["roundhouse", "telegram-standin", "http-probe", "state-filler"]
BINARIES = {"ROUNDHOUSE_BIN": str(PROGRAMS), builds.BUILT: ",".join(NODE_PROGRAMS)}
# What `--midnight` adds to the environment of the stages after the build.
FAKED_CLOCK: dict[str, str] = {}
DAY_SECONDS = 86_400
# A command with this prefix gets only the processor time that the other stages leave.
# Linux first shares that time among sessions (autogroups), and each node and browser has its own.
# So the command needs a session with the least weight. Ctrl-C does not reach it there.
IDLE = ["setsid", "setpriv", "--pdeathsig", "INT", "chrt", "--idle", "0",
        "sh", "-c", 'echo 19 2>/dev/null >/proc/self/autogroup; exec "$@"', "sh"]
# .ci/run sets this variable: every skipped test then counts as failed.
MAY_SKIP = not os.environ.get("ROUNDHOUSE_NO_SKIPS")
END_TO_END = ["Tests/EndToEnd"]
CONFORMANCE = ["Tests/Conformance"]
OTHER_FOLDERS = ["Tests/Chaos", "Tests/Packaging"]
CONSOLE = ["Tests/Console"]
ENGINES = "Tests/Console/engines"
# The Swift tests that only compute: they pass however long they wait for a processor.
UNTIMED_SWIFT = r"^(Raft|Replica|Routing)Tests\.(?!ModeratorTests)"
QUICK_PROGRAMS = {"roundhouse", "telegram-standin", "state-filler", "roundhouse-sim"}
SHOWN_FAILURE_LINES = 60
RECAP_TESTS, RECAP_LINES = 5, 6
# `make test-long` adds the tests marked `long`, and more random cases.
IS_LONG = os.environ.get("ROUNDHOUSE_LONG") == "1"
# .ci/run sets this variable, because it also runs the quick tier.
LEAVES_OUT_QUICK = os.environ.get("ROUNDHOUSE_NO_QUICK") == "1"
SHARED, ALONE = (
    each + ("" if IS_LONG else " and not long") + (" and not quick" if LEAVES_OUT_QUICK else "")
    for each in ("not alone", "alone"))
# Short seeded runs. Long runs belong to `make sim` and `make chaos`.
SIMULATED_SEEDS, SIMULATED_SECONDS = 100 if IS_LONG else 30, 30
QUICK_SEEDS, QUICK_SECONDS = 6, 2
# This seed's minute has a killed leader, a transfer, an outage of Telegram and slow 429s.
CHAOS_SEED, CHAOS_MINUTES = 470, 1
# What is fair on a busy machine; safety knows no such bound.
CHAOS_RESUME_SECONDS = 45


class Stage:
    """One command, its log, and the tests that it counted; `is_test`: it is one itself."""

    def __init__(self, name, command, report=None, is_test=False):
        self.name = name
        self.command = command
        self.report = report
        self.is_test = is_test
        self.passed = 0
        self.failed = 0
        self.failures = []
        self.problems = []
        self.skips = collections.Counter()
        self.output = ""

    def run(self):
        """Runs the command, counts its tests and prints the result. Returns the stage."""
        begun = time.monotonic()
        if self.report:
            self.report.unlink(missing_ok=True)
        log = LOGS / (self.name.replace(" ", "-") + ".log")
        environment = dict(os.environ, **BINARIES, **BYTECODE, **FAKED_CLOCK)
        with open(log, "wb") as sink:
            # Through env, so that a program that is missing is a failure like any other.
            process = subprocess.Popen(
                ["env", *self.command],
                cwd=ROOT, stdout=sink, stderr=subprocess.STDOUT, env=environment)
            _, ending, usage = os.wait4(process.pid, 0)
            status = process.returncode = os.waitstatus_to_exitcode(ending)
        self.output = log.read_text(errors="replace")
        if self.report:
            self._count()
        if status != 0 and self.failed == 0:
            # The command itself failed: it counts as one failed test.
            self.failed = 1
        elif self.is_test:
            self.passed = 1
        self._print(time.monotonic() - begun, usage.ru_utime + usage.ru_stime, status, log)
        return self

    def _count(self):
        if not self.report.exists():
            return
        try:
            cases = ElementTree.parse(self.report).iter("testcase")
        except ElementTree.ParseError:
            self.failed += 1
            self.failures.append("the report is incomplete: the tests crashed")
            return
        for case in cases:
            if problems := [*case.iterfind("failure"), *case.iterfind("error")]:
                self.failed += 1
                self.problems += problems
                self.failures.append(f"{case.get('classname')}: {case.get('name')}")
            elif (skip := case.find("skipped")) is not None:
                reason = skip.get("message", "")
                if MAY_SKIP and reason.startswith("needs root"):
                    self.skips[reason] += 1
                else:
                    self.failed += 1
                    self.failures.append(
                        f"{case.get('classname')}: {case.get('name')} (skipped: {reason})")
            else:
                self.passed += 1

    def _print(self, seconds, busy, status, log):
        verdict = "ok" if status == 0 and self.failed == 0 else "FAILED"
        counts = verdict
        if self.report or self.is_test:
            counts = summary([self])
        print(f"{self.name:<22} {counts:<34} {seconds:5.0f} s, {busy:4.0f} s of CPU", flush=True)
        for reason, count in self.skips.items():
            print(f"  {count} skipped: {reason}", flush=True)
        if verdict == "ok":
            return
        for failure in self.failures:
            print(f"  failed: {failure}")
        for line in self._reasons()[-SHOWN_FAILURE_LINES:]:
            print(f"  | {line}")
        print(f"  full output: {log.relative_to(ROOT)}", flush=True)

    def _reasons(self):
        lines = self.output.splitlines()
        telling = re.compile(r"error:|warning:|✘|^E  |^FAILED|^ERROR|Fatal error|crashed")
        return list(dict.fromkeys(line for line in lines if telling.search(line))) or lines


def summary(stages: list[Stage]) -> str:
    """The counts as "N passed, M failed", followed by the number of skipped tests if any."""
    passed = sum(stage.passed for stage in stages)
    failed = sum(stage.failed for stage in stages)
    skipped = sum(stage.skips.total() for stage in stages)
    return f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else "")


def recap(stages: list[Stage]) -> list[str]:
    """What failed, where and why, in few lines: a CI service may show only the end of a log."""
    lines = []
    for stage in (each for each in stages if each.failed):
        lines += [f"failed in {stage.name}: {name}" for name in stage.failures[:RECAP_TESTS]]
        if not stage.failures:
            lines.append(f"failed: {stage.name}")
        for problem in stage.problems[:1]:
            places = re.findall(r"^(\S+\.py:\d+):", problem.text or "", re.MULTILINE)
            reason = [*problem.get("message", "").splitlines()[:RECAP_LINES], ", ".join(places)]
            lines += [f"  | {line}"[:200] for line in reason if line]
    return lines


def pytest_stage(name, options, folders, python=PYTHON):
    """Some of the Python tests."""
    report = LOGS / (name.replace(" ", "-") + ".xml")
    return Stage(
        name,
        [python, "-m", "pytest", "-q", *options, "--junitxml", str(report), *folders],
        report)


def swift_stage(name, *options, prefix=(), build=PROGRAMS):
    """Some of the Swift tests, which must be built."""
    report = LOGS / (name.replace(" ", "-") + ".xml")
    return Stage(name, [*prefix, *builds.swift_tests_command(build, report), *options], report)


def simulation_stage(name: str, build: pathlib.Path, seeds: int, seconds: int) -> Stage:
    """Simulated clusters under random faults, at idle priority."""
    return Stage(
        name,
        [*builds.QUICK_MALLOC, *IDLE, build / "roundhouse-sim",
         "--seeds", str(seeds), "--seconds", str(seconds), "--jobs", "2"],
        is_test=True)


def collection_stage():
    """Lists the tests marked `alone`. It also fills the bytecode cache, which the workers of the
    later stages would otherwise all do at the same time."""
    return Stage("collection", [
        *IDLE, PYTHON, "-m", "pytest", "-q", "--collect-only", "-m", ALONE,
        *CONFORMANCE, *OTHER_FOLDERS, *END_TO_END, *CONSOLE])


def listed_files(collection):
    """The files of the tests that the collection stage listed."""
    names = re.findall(r"^(\S+\.py)::", collection.output, re.MULTILINE)
    return [f"Tests/{name}" for name in dict.fromkeys(names)]


def node_stages() -> list[Stage]:
    """The tests of the programs that need no browser and do not measure time."""
    return [
        pytest_stage("end to end", ["-m", SHARED, "-n", "6", "--dist", "loadfile"], END_TO_END),
        pytest_stage("conformance", ["-m", SHARED], CONFORMANCE),
        pytest_stage("checkers and packaging", ["-m", SHARED], OTHER_FOLDERS)]


def stages_beside_build() -> list[Stage]:
    """The stages that need no build, in order. The last two only prepare later ones."""
    return [
        Stage("packages", ["make", "venv"]), pytest_stage("tooling", [], ["Tests/Tooling"]),
        collection_stage(),
        Stage("API fuzz cases", [
            "PYTHONPATH=cluster:Tests/EndToEnd/support", *IDLE, PYTHON,
            "Tests/EndToEnd/api/fuzz_cases.py"])]


def rounds_after_build(timed_files):
    """The stages that need the programs. The lanes of a round run side by side: what computes,
    and what mostly waits for processes and timers."""
    chaos_report = LOGS / "chaos.xml"
    untimed = swift_stage("swift state machines", "--filter", UNTIMED_SWIFT, prefix=IDLE)
    units = swift_stage("swift test", "--skip", r"^TidyTests\.", "--skip", UNTIMED_SWIFT)
    chaos = Stage(
        "chaos",
        [PYTHON, "chaos/run", "--seed", str(CHAOS_SEED), "--minutes", str(CHAOS_MINUTES),
         "--resume", str(CHAOS_RESUME_SECONDS), "--junit", chaos_report],
        chaos_report)
    end_to_end, conformance, others = node_stages()
    console = pytest_stage(
        "console", ["-m", SHARED, "-n", "3", "--dist", "worksteal", "--ignore", ENGINES],
        CONSOLE)
    engines = pytest_stage("firefox and webkit", ["-n", "2", "--dist", "loadgroup"], [ENGINES])
    alone = pytest_stage("one by one", ["-m", ALONE], timed_files)
    simulation = simulation_stage("simulation", PROGRAMS, SIMULATED_SEEDS, SIMULATED_SECONDS)
    # The end-to-end tests depend on timing, so only stages of idle priority run beside them.
    yield [[end_to_end, console, engines, alone], [untimed, simulation]]
    yield [[chaos], [conformance], [others], [units]]


def run_side_by_side(lanes):
    """Runs the lanes at once, the stages of each in turn; gives all when the last has ended."""
    with concurrent.futures.ThreadPoolExecutor() as threads:
        done = list(threads.map(lambda lane: [stage.run() for stage in lane], lanes))
    return [stage for lane in done for stage in lane]


def fake_midnight(minutes: float) -> None:
    """Moves the wall clock of later stages forward, so that midnight UTC is this far away."""
    sys.path += [str(ROOT / "cluster"), str(ROOT / "chaos")]
    from clusters import shim_library

    ahead = int(-time.time() - minutes * 60) % DAY_SECONDS
    FAKED_CLOCK.update(LD_PRELOAD=str(shim_library()), STORM_WALL_SECONDS=str(ahead))
    print(time.strftime("the faked clock reads %F %T UTC", time.gmtime(time.time() + ahead)))


def run_everything(midnight):
    """Runs every stage that can run, and gives them."""
    # The programs and the Swift tests are built at once: the programs alone leave a core idle.
    build = Stage("build", builds.build_command(PROGRAMS))
    # No search, which would not be the same twice: the fuzzer builds, and its first inputs pass.
    fuzzer = Stage(
        "fuzzer", [*IDLE, "chaos/fuzz/run", "-runs=0", ".build/fuzz/seeds"], is_test=True)
    # The largest rooms are compiled on one core.
    beside = packages, _, collection, _ = stages_beside_build()
    done = run_side_by_side([[build], beside, [fuzzer]])
    if not build.failed and not packages.failed:
        if midnight is not None:
            fake_midnight(midnight)
        for lanes in rounds_after_build(listed_files(collection) or END_TO_END):
            done += run_side_by_side(lanes)
    return done


def run_node_tests() -> list[Stage]:
    """Runs `node_stages` on an optimised build of the programs alone."""
    build = Stage("build", builds.build_command(PROGRAMS, NODE_PROGRAMS))
    beside = stages_beside_build()
    done = run_side_by_side([[build], beside])
    if build.failed or beside[0].failed:
        return done
    end_to_end, *others = node_stages()
    return [*done, end_to_end.run(), *run_side_by_side([[stage] for stage in others])]


def quick_pytest_stage(name: str, tests: list[catalogue.Entry], *options: str) -> Stage:
    """Collects only the files of these tests, because the others need more packages."""
    files = sorted({str(test.file) for test in tests if test.is_quick})
    return pytest_stage(name, ["-m", "quick", *options], files, quick_tier.PYTHON)


def run_quick_tier(
        swift: list[catalogue.Entry], python: list[catalogue.Entry], build: pathlib.Path,
) -> list[Stage]:
    """Runs the quick ones of these tests, and returns the stages."""
    BINARIES.update({"ROUNDHOUSE_BIN": str(build), builds.BUILT: ",".join(QUICK_PROGRAMS)})
    # Leaving targets out of the optimised build would make it link the Swift tests again.
    targets = QUICK_PROGRAMS | {test.suite for test in swift} if build == builds.DEBUG else ()
    done = run_side_by_side([
        [Stage("quick build", builds.build_command(build, targets))],
        [Stage("quick packages", ["make", "venv-quick"])]])
    if any(stage.failed for stage in done):
        return done
    quick_tier.enter()
    slow = catalogue.swift_filters(test for test in swift if not test.is_quick)
    # The optimised build also contains the tests of `make lint`.
    skips = [word for each in [*slow, r"^TidyTests\."] for word in ("--skip", each)]
    units = swift_stage("quick swift", *skips, "--skip", UNTIMED_SWIFT, build=build)
    untimed = swift_stage(
        "quick state machines", *skips, "--filter", UNTIMED_SWIFT, prefix=IDLE, build=build)
    simulation = simulation_stage("quick simulation", build, QUICK_SEEDS, QUICK_SECONDS)
    end_to_end = quick_pytest_stage(
        "quick end to end", [test for test in python if test.suite != "Console"],
        "-n", "4", "--dist", "loadfile")
    console = quick_pytest_stage(
        "quick console", [test for test in python if test.suite == "Console"],
        "-n", "3", "--dist", "worksteal")
    return done + run_side_by_side([[units, end_to_end, console], [untimed, simulation]])


def left_out(tests: list[catalogue.Entry]) -> str:
    """Counts functions, because the cases of a test are unknown until its file is imported."""
    count = sum(not test.is_quick for test in tests)
    return f"{count} of {len(tests)} test functions were left out; for more, run `make test-all`"


def main():
    """Runs the stages and gives the exit status."""
    # Ctrl-C ends the runner at once, and with it the stages of idle priority.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    parser = argparse.ArgumentParser(description="Runs every test of the project.")
    tier = parser.add_mutually_exclusive_group()
    tier.add_argument("--quick", action="store_true", help="run only the quick tier")
    tier.add_argument(
        "--nodes", action="store_true",
        help="run only the end-to-end, conformance, packaging and tooling tests")
    tier.add_argument(
        "--midnight", type=float, metavar="MINUTES",
        help="fake the clock, so that midnight UTC passes this long after the build")
    parser.add_argument(
        "--optimised", action="store_true", help="run the quick tier on the build of the full one")
    options = parser.parse_args()
    LOGS.mkdir(parents=True, exist_ok=True)
    begun = time.monotonic()
    print(f"Building and testing. Each stage writes a log in {LOGS.relative_to(ROOT)}.", flush=True)
    if options.quick:
        swift = [test for test in catalogue.swift_tests(ROOT) if test.suite != "TidyTests"]
        python = list(catalogue.python_tests(ROOT))
        build = builds.OPTIMISED if options.optimised else builds.DEBUG
        done, notes = run_quick_tier(swift, python, build), [left_out(swift + python)]
        if any(stage.failures for stage in done):
            notes.append(quick_tier.HINT)
    elif options.nodes:
        done, notes = run_node_tests(), ["this is a part of the full tier, `make test-all`"]
    else:
        done, notes = run_everything(options.midnight), []
    # Swift starts all its tests at once, so their wall times say nothing.
    reports = [stage.report for stage in done if "pytest" in stage.command and stage.report]
    table = LOGS / "durations.tsv"
    print(*durations.record(reports, table), f"all durations: {table.relative_to(ROOT)}", sep="\n")
    minutes, seconds = divmod(int(time.monotonic() - begun), 60)
    print(f"took {minutes} min {seconds} s")
    print(*notes, *recap(done), summary(done), sep="\n", flush=True)
    return 1 if any(stage.failed for stage in done) else 0


if __name__ == "__main__":
    sys.exit(main())
