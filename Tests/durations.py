"""Where the time of a test run went, from its JUnit reports."""

import collections
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

SHOWN = 10


class Duration(NamedTuple):
    """A test's wall time, including the fixtures that it was the first or last to use."""

    seconds: float
    file: str
    name: str


def read(report: Path) -> list[Duration]:
    """The tests of one of pytest's reports; none if a crash left the report incomplete."""
    try:
        cases = ElementTree.parse(report).iter("testcase")
    except (OSError, ElementTree.ParseError):
        return []
    return [
        Duration(float(case.get("time", "0")), case.get("classname", "").replace(".", "/"),
                 case.get("name", ""))
        for case in cases]


def record(reports: Iterable[Path], table: Path) -> list[str]:
    """Writes every test to a table, slowest first. Returns a summary of the slowest."""
    tests = sorted((test for report in reports for test in read(report)), reverse=True)
    table.write_text("".join(f"{test.seconds:.3f}\t{test.file}\t{test.name}\n" for test in tests))
    files: dict[str, float] = collections.defaultdict(float)
    for test in tests:
        files[test.file] += test.seconds
    slowest_files = sorted(files, key=files.__getitem__, reverse=True)
    return [
        "slowest tests",
        *(f"{test.seconds:5.0f} s  {test.file}: {test.name}"[:100] for test in tests[:SHOWN]),
        "slowest files",
        *(f"{files[file]:5.0f} s  {file}" for file in slowest_files[:SHOWN])]
