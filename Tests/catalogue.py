"""The project's tests and their tiers.

Tests are found by reading their files, so nothing has to be built, installed or imported for a test
that does not run.
"""

import ast
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

SWIFT_TYPE = re.compile(
    r"^(?P<suite>@Suite\b.*\s)?(?:final )?(?:struct|class|enum|extension) (?P<name>\w+)",
    re.MULTILINE)
# From the attribute to the function: an optional display name, then the function's name.
SWIFT_TEST = re.compile(
    r'^[ ]*@Test\b(?:\(\s*"(?P<title>[^"]*)")?.*?\bfunc (?P<name>`[^`]+`|\w+)',
    re.MULTILINE | re.DOTALL)
SLOW_TAG = ".tags(.slow)"
QUICK_MARKER = "pytest.mark.quick"
DEFINITIONS = (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)


class Entry(NamedTuple):
    """One test function, with all its cases."""

    file: Path
    name: str
    is_quick: bool
    # The line of a Swift test's attribute.
    line: int = 0
    # The features whose main path a quick Python test follows.
    features: tuple[str, ...] = ()

    @property
    def full_name(self) -> str:
        return f"{self.file}::{self.name}"

    @property
    def suite(self) -> str:
        """The folder under Tests. For a Swift test, it is also the target."""
        return self.file.parts[1]


def swift_tests(root: Path) -> Iterator[Entry]:
    """A Swift test is quick unless it or its suite has the tag `slow`."""
    for path in sorted(root.glob("Tests/*Tests/**/*.swift")):
        text = path.read_text()
        types = list(SWIFT_TYPE.finditer(text))
        for test in SWIFT_TEST.finditer(text):
            names, attributes = [test["name"].strip("`"), test["title"]], test[0]
            above = [each for each in types if each.start() < test.start()]
            if above and test[0].startswith(" "):
                names.insert(0, above[-1]["name"])
                attributes += above[-1][0]
            yield Entry(
                path.relative_to(root), "::".join(filter(None, names)),
                is_quick=SLOW_TAG not in attributes, line=text.count("\n", 0, test.start()) + 1)


def python_tests(root: Path) -> Iterator[Entry]:
    """A Python test is quick if it or its file's `pytestmark` has the marker `quick`."""
    for path in sorted(root.glob("Tests/*/**/test_*.py")):
        module = ast.parse(path.read_text(), path).body
        shared = [
            marker for node in module
            if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "pytestmark"
            for marker in getattr(node.value, "elts", [node.value])]
        for node in module:
            if isinstance(node, DEFINITIONS) and node.name.startswith(("test", "Test")):
                quick = [
                    marker for marker in [*shared, *node.decorator_list]
                    if ast.unparse(getattr(marker, "func", marker)) == QUICK_MARKER]
                features = tuple(
                    ast.literal_eval(name) for each in quick for name in getattr(each, "args", []))
                yield Entry(path.relative_to(root), node.name, bool(quick), features=features)


def swift_filters(tests: Iterable[Entry]) -> list[str]:
    """Patterns for Swift Testing's `--filter` or `--skip`. A test's ID ends with its location."""
    lines: dict[tuple[str, str], list[str]] = {}
    for test in tests:
        lines.setdefault((test.suite, test.file.name), []).append(str(test.line))
    return [rf"^{target}\..*/{re.escape(file)}:({'|'.join(numbers)}):"
            for (target, file), numbers in lines.items()]
