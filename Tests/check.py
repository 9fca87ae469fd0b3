"""`make check T=<pattern>`: runs the matching tests against an incremental debug build.

The pattern is a case-insensitive regular expression. It is searched in each test's full name:
`<path>::<suite>::<name>` for Swift and `<path>::<name>` for Python. Tests are found by reading
their files, so nothing is built or imported for tests that do not match.
"""

import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
USAGE = "Usage: make check T=<pattern>, for example T=QueueTests, T=test_links or T='qr|audit'."
# With more files than this, a folder's tests are spread over several processes.
SERIAL_FILES = 2
WORKERS = 4
# pytest's exit status when a marker has deselected every test.
NOTHING_SELECTED = 5

SWIFT_TYPE = re.compile(r"^(?:@Suite\b.* )?(?:final )?(?:struct|class|enum|extension) (\w+)")
# From the attribute to the function: an optional display name, then the function's name.
SWIFT_TEST = re.compile(
    r'^[ ]*@Test\b(?:\(\s*"(?P<title>[^"]*)")?.*?\bfunc (?P<name>`[^`]+`|\w+)',
    re.MULTILINE | re.DOTALL)
PYTHON_TEST = re.compile(r"^(?:(?:async )?def (test\w*)|class (Test\w*))", re.MULTILINE)


def swift_tests(text: str) -> Iterator[tuple[int, str]]:
    """The line of each test's attribute, and the test's suite and names."""
    for test in SWIFT_TEST.finditer(text):
        *above, _ = text[:test.start()].split("\n")
        suite = ""
        if test[0].startswith(" "):
            types = (SWIFT_TYPE.match(line) for line in reversed(above))
            suite = next((found[1] for found in types if found), "")
        names = [suite, test["name"].strip("`"), test["title"]]
        yield len(above) + 1, "::".join(filter(None, names))


def swift_filters(root: Path, pattern: re.Pattern[str]) -> list[str]:
    """Arguments for `swift test --filter`, one per file. A test's ID ends with its location."""
    filters = []
    for path in sorted(root.glob("Tests/*Tests/**/*.swift")):
        relative = path.relative_to(root)
        lines = [
            str(line) for line, name in swift_tests(path.read_text())
            if pattern.search(f"{relative}::{name}")]
        if lines:
            filters.append(rf"^{relative.parts[1]}\..*/{re.escape(path.name)}:({'|'.join(lines)}):")
    return filters


def python_tests(root: Path, pattern: re.Pattern[str]) -> dict[str, list[str]]:
    """pytest's IDs of the matching tests, by folder under Tests."""
    folders: dict[str, list[str]] = {}
    for path in sorted(root.glob("Tests/*/**/test_*.py")):
        relative = path.relative_to(root)
        tests = [f"{relative}::{found[1] or found[2]}"
                 for found in PYTHON_TEST.finditer(path.read_text())]
        if matching := [test for test in tests if pattern.search(test)]:
            selection = [str(relative)] if matching == tests else matching
            folders.setdefault(relative.parts[1], []).extend(selection)
    return folders


def run(*command: str) -> int:
    return subprocess.run(command, cwd=ROOT, check=False).returncode


def run_swift(filters: list[str]) -> bool:
    """Builds and runs the Swift tests; returns whether they passed."""
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder) / "report.xml"
        if run("swift", "test", "--disable-xctest", "--xunit-output", str(report),
               *(f"--filter={each}" for each in filters)):
            return False
        # `swift test` succeeds when its filters select nothing.
        return report.exists() and "<testcase" in report.read_text()


def run_python(tests: list[str]) -> bool:
    """Runs tests of one folder; returns whether they passed. Its conftest.py builds programs."""
    pytest = [str(ROOT / ".venv" / "bin" / "python"), "-m", "pytest", "-q", *tests]
    files = {ROOT / test.partition("::")[0] for test in tests}
    if len(files) <= SERIAL_FILES:
        return run(*pytest) == 0
    statuses = [run(*pytest, "-m", "not alone", "-n", str(WORKERS), "--dist", "loadfile")]
    if any("mark.alone" in path.read_text() for path in files):
        statuses.append(run(*pytest, "-m", "alone"))
    return set(statuses) - {NOTHING_SELECTED} == {0}


def main(text: str) -> str | None:
    """Returns an error message, or None if all matching tests passed."""
    if not text:
        return f"make check: T is missing. {USAGE}"
    try:
        pattern = re.compile(text, re.IGNORECASE)
    except re.error as error:
        return f"make check: T={text} is not a regular expression: {error}."
    filters, folders = swift_filters(ROOT, pattern), python_tests(ROOT, pattern)
    if not filters and not folders:
        return f"make check: no test file, suite or name matches T={text}. {USAGE}"
    if folders and run("make", "--silent", "venv"):
        return "make check: the Python packages could not be installed."
    # Always test the debug build of the current sources.
    os.environ.pop("ROUNDHOUSE_BIN", None)
    # Cache bytecode: without it, pytest rewrites its plugins' assertions at every start.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    os.environ["PYTHONPYCACHEPREFIX"] = str(ROOT / ".build" / "pycache")
    failed = ["Swift"] if filters and not run_swift(filters) else []
    failed += [folder for folder, tests in folders.items() if not run_python(tests)]
    return f"make check: failed: {', '.join(failed)}" if failed else None


if __name__ == "__main__":
    sys.exit(main(" ".join(sys.argv[1:])))
