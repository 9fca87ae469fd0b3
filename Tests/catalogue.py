"""The project's tests and their tiers.

Tests are found by reading their files, so nothing has to be built, installed or imported for a test
that does not run.
"""

import ast
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

# A top-level type or extension, from its `@Suite` attribute if it has one.
SWIFT_TYPE = re.compile(
    r"^(?:@Suite\b[^{]*?)?(?:@?\w+ )*?\b(?:struct|class|actor|enum|extension) (?P<name>\w+)",
    re.MULTILINE)
# From the attribute to the function: an optional display name, then the function's name.
SWIFT_TEST = re.compile(
    r'^[ ]*@Test\b(?:\(\s*"(?P<title>[^"]*)")?.*?\bfunc (?P<name>`[^`]+`|\w+)',
    re.MULTILINE | re.DOTALL)
SLOW_TAG = ".tags(.slow)"
# Whatever declares a test or its tier, outside comments and strings.
SWIFT_MARK = re.compile(r'//.*|"[^"\n]*"|(@Test\b|\.tags\([^()]*\bslow\b[^()]*\))')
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
    """A Swift test is quick unless it, or its suite in the same file, has the tag `slow`."""
    for path in sorted(root.glob("Tests/*Tests/**/*.swift")):
        text = path.read_text()
        types = list(SWIFT_TYPE.finditer(text))
        for test in SWIFT_TEST.finditer(text):
            names, attributes = [test["name"].strip("`"), test["title"]], test[0]
            above = [each for each in types if each.start() < test.start()]
            if above and test[0].startswith(" "):
                names.insert(0, above[-1]["name"])
                attributes += "".join(each[0] for each in types if each["name"] == names[0])
            yield Entry(
                path.relative_to(root), "::".join(filter(None, names)),
                is_quick=SLOW_TAG not in attributes, line=text.count("\n", 0, test.start()) + 1)


def python_tests(root: Path) -> Iterator[Entry]:
    """A Python test is quick if it, one of its cases or its file has the marker `quick`."""
    for path in sorted(root.glob("Tests/*/**/test_*.py")):
        module = ast.parse(path.read_text(), path).body
        for test, parts in _marked_tests(module):
            features = tuple(
                ast.unparse(name).strip("'") for part in parts
                if isinstance(part, ast.Call) and _is_quick(part.func) for name in part.args)
            yield Entry(path.relative_to(root), test, any(map(_is_quick, parts)), features=features)


def unreadable_places(root: Path) -> Iterator[str]:
    """Each FILE:LINE with an attribute or marker that the functions above would overlook."""
    for path in sorted(root.glob("Tests/*Tests/**/*.swift")):
        text = path.read_text()
        read = [each.span() for form in (SWIFT_TYPE, SWIFT_TEST) for each in form.finditer(text)]
        for word in SWIFT_MARK.finditer(text):
            is_inside = any(start <= word.start(1) < end for start, end in read)
            if word[1] and not (is_inside and word[1] in ("@Test", SLOW_TAG)):
                yield f"{path.relative_to(root)}:{len(text[:word.end()].splitlines())}"
    for path in sorted(root.glob("Tests/*/**/test_*.py")):
        tree = ast.parse(path.read_text(), path)
        known = {part for _, parts in _marked_tests(tree.body) for part in parts if _is_quick(part)}
        for node in (each for each in ast.walk(tree) if isinstance(each, ast.Attribute)):
            if node.attr == "quick" and "mark" in ast.unparse(node.value) and node not in known:
                yield f"{path.relative_to(root)}:{node.lineno}"


def _marked_tests(module: list[ast.stmt]) -> Iterator[tuple[str, list[ast.AST]]]:
    """Each test's name, with every node of its decorators and of its file's markers."""
    shared = [
        node.value for node in module
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == "pytestmark"]
    for node in module:
        if isinstance(node, DEFINITIONS) and node.name.startswith(("test", "Test")):
            marks = shared + node.decorator_list
            yield node.name, [part for each in marks for part in ast.walk(each)]


def _is_quick(node: ast.AST) -> bool:
    return isinstance(node, ast.Attribute) and ast.unparse(node) == QUICK_MARKER


def swift_filters(tests: Iterable[Entry]) -> list[str]:
    """Patterns for Swift Testing's `--filter` or `--skip`. A test's ID ends with its location."""
    lines: dict[tuple[str, str], list[str]] = {}
    for test in tests:
        lines.setdefault((test.suite, test.file.name), []).append(str(test.line))
    return [rf"^{target}\..*/{re.escape(file)}:({'|'.join(numbers)}):"
            for (target, file), numbers in lines.items()]
