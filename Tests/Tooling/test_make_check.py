"""`make check` selects tests by file, suite or name."""

import collections
import re
import subprocess

import builds
import catalogue
import check
import pytest

SWIFT = """\
@Test func `outside a suite`() {}

@Suite struct QueueTests {
    struct Helper {}
    @Test func `The oldest goes first`() {}
    @Test(
        "A display name", arguments: [1, 2])
    func limits(_ count: Int) {}
}
"""
PYTHON = "def test_redirect():\n    pass\n\n\ndef test_token():\n    pass\n"


@pytest.fixture
def root(tmp_path):
    for name, text in [
            ("RoutingTests/Waiting/Cases.swift", SWIFT), ("EndToEnd/links/test_qr.py", PYTHON)]:
        path = tmp_path / "Tests" / name
        path.parent.mkdir(parents=True)
        path.write_text(text)
    return tmp_path


def select(root, pattern):
    """The Swift filters and pytest's IDs."""
    swift, python = (check.matching(find(root), re.compile(pattern))
                     for find in (catalogue.swift_tests, catalogue.python_tests))
    return catalogue.swift_filters(swift), [test.full_name for test in python]


@pytest.mark.parametrize("pattern, lines", [
    ("Waiting/", "1|5|6"), ("Cases.swift", "1|5|6"), ("QueueTests", "5|6"), ("oldest goes", "5"),
    ("display name", "6"), ("limits|outside", "1|6")])
def test_swift_tests_are_selected_by_location(root, pattern, lines):
    assert select(root, pattern) == ([rf"^RoutingTests\..*/Cases\.swift:({lines}):"], [])


@pytest.mark.parametrize("pattern, names", [
    ("links", ["redirect", "token"]), ("qr", ["redirect", "token"]), ("token", ["token"])])
def test_python_tests_are_selected_without_swift_tests(root, pattern, names):
    assert select(root, pattern) == (
        [], [f"Tests/EndToEnd/links/test_qr.py::test_{name}" for name in names])


def test_every_swift_test_of_the_project_is_found():
    found = collections.Counter(test.file for test in catalogue.swift_tests(check.ROOT))
    for path in check.ROOT.glob("Tests/*Tests/**/*.swift"):
        attributes = re.findall(r"^(?!\s*//).*@Test\b", path.read_text(), re.MULTILINE)
        assert found[path.relative_to(check.ROOT)] == len(attributes), path


@pytest.mark.parametrize("arguments, message", [
    (["T="], "T is missing"), (["T=no such 'test' $$x"], "matches T=no such 'test' $x"),
    (["T=("], "not a regular expression")])
def test_an_unusable_pattern_is_an_error_and_builds_nothing(swift_calls, arguments, message):
    result = subprocess.run(
        ["make", "check", *arguments], cwd=check.ROOT, capture_output=True, text=True, check=False)
    assert result.returncode != 0 and message in result.stderr
    assert swift_calls() == []


def test_a_swift_run_without_any_test_fails(swift_calls, root, monkeypatch):
    monkeypatch.setitem(builds.ARGUMENTS, root, [])
    (root / "roundhousePackageTests.xctest").symlink_to(root / "swift")
    assert not check.run_swift(list(catalogue.swift_tests(root)), root)
    assert [call.split()[0] for call in swift_calls()] == ["build", "--testing-library"]


@pytest.mark.parametrize("optimised", [0, 1])
def test_only_the_targets_of_the_matching_tests_are_built(swift_calls, tmp_path, optimised):
    (tmp_path / "swift").write_text('#!/bin/sh\necho "[$ROUNDHOUSE_TARGETS] $*"\nexit 1\n')
    result = subprocess.run(
        ["make", "check", "T=Tests/(Wire|Raft)Tests/", f"OPTIMISED={optimised}"],
        cwd=check.ROOT, capture_output=True, text=True, check=False)
    assert "[RaftTests,WireTests] build" in result.stdout and "failed: Swift" in result.stderr
    assert ("-c release" in result.stdout) == optimised
