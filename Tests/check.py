"""`make check T=<pattern>`: runs the matching tests against an incremental debug build.

The pattern is a case-insensitive regular expression. It is searched in each test's full name:
`<path>::<suite>::<name>` for Swift and `<path>::<name>` for Python.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path

import builds
import catalogue
import quick_tier
from builds import ROOT
from catalogue import Entry

USAGE = "Usage: make check T=<pattern>, for example T=QueueTests, T=test_links or T='qr|audit'."
# With more files than this, a folder's tests are spread over several processes.
SERIAL_FILES = 2
WORKERS = 4
# pytest's exit status when a marker has deselected every test.
NOTHING_SELECTED = 5


def matching(tests: Iterable[Entry], pattern: re.Pattern[str]) -> list[Entry]:
    return [test for test in tests if pattern.search(test.full_name)]


def run(*command: str) -> int:
    return subprocess.run(command, cwd=ROOT, check=False).returncode


def run_swift(tests: list[Entry], build: Path) -> bool:
    """Builds the targets of these tests and runs the tests; returns whether they passed."""
    if build == builds.DEBUG:
        print("Without OPTIMISED=1, random tests try few seeds and long simulations are slow.",
              flush=True)
    if run(*builds.build_command(build, {test.suite for test in tests})):
        return False
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder) / "report.xml"
        filters = (word for each in catalogue.swift_filters(tests) for word in ("--filter", each))
        if run(*builds.swift_tests_command(build, report), *filters):
            return False
        # Filters that select nothing must not pass.
        return report.exists() and "<testcase" in report.read_text()


def run_python(tests: list[Entry], interpreter: Path) -> bool:
    """Runs tests of one folder; returns whether they passed. Its conftest.py builds programs."""
    pytest = [str(interpreter), "-m", "pytest", "-q"]
    pytest += [test.full_name for test in tests]
    files = {ROOT / test.file for test in tests}
    if len(files) <= SERIAL_FILES:
        return run(*pytest) == 0
    statuses = [run(*pytest, "-m", "not alone", "-n", str(WORKERS), "--dist", "loadfile")]
    if any("mark.alone" in path.read_text() for path in files):
        statuses.append(run(*pytest, "-m", "alone"))
    return set(statuses) - {NOTHING_SELECTED} == {0}


def main(text: str, build: Path) -> str | None:
    """Returns an error message, or None if all matching tests passed."""
    if not text:
        return f"make check: T is missing. {USAGE}"
    try:
        pattern = re.compile(text, re.IGNORECASE)
    except re.error as error:
        return f"make check: T={text} is not a regular expression: {error}."
    swift = matching(catalogue.swift_tests(ROOT), pattern)
    python = matching(catalogue.python_tests(ROOT), pattern)
    if not swift and not python:
        return f"make check: no test file, suite or name matches T={text}. {USAGE}"
    packages, interpreter = "venv", ROOT / ".venv" / "bin" / "python"
    if all(test.is_quick for test in python):
        packages, interpreter = "venv-quick", quick_tier.PYTHON
    if python and run("make", "--silent", packages):
        return "make check: the tests' packages could not be installed."
    # Always test a build of the current sources.
    os.environ["ROUNDHOUSE_BIN"] = str(build)
    # Cache bytecode: without it, pytest rewrites its plugins' assertions at every start.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    os.environ["PYTHONPYCACHEPREFIX"] = str(ROOT / ".build" / "pycache")
    failed = ["Swift"] if swift and not run_swift(swift, build) else []
    for suite in sorted({test.suite for test in python}):
        if not run_python([test for test in python if test.suite == suite], interpreter):
            failed.append(suite)
    return f"make check: failed: {', '.join(failed)}" if failed else None


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--optimised", action="store_true", help="use the build of make test-all")
    parser.add_argument("pattern", nargs="*")
    options = parser.parse_args()
    chosen = builds.OPTIMISED if options.optimised else builds.DEBUG
    sys.exit(main(" ".join(options.pattern), chosen))
