"""`make check` selects tests by file, suite or name."""

import re
import subprocess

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


@pytest.mark.parametrize("pattern, lines", [
    ("Waiting/", "1|5|6"), ("Cases.swift", "1|5|6"), ("QueueTests", "5|6"), ("oldest goes", "5"),
    ("display name", "6"), ("limits|outside", "1|6")])
def test_swift_tests_are_selected_by_location(root, pattern, lines):
    assert check.swift_filters(root, re.compile(pattern)) == [
        rf"^RoutingTests\..*/Cases\.swift:({lines}):"]
    assert check.python_tests(root, re.compile(pattern)) == {}


@pytest.mark.parametrize("pattern, suffix", [("links", ""), ("qr", ""), ("token", "::test_token")])
def test_python_tests_are_selected_without_swift_tests(root, pattern, suffix):
    assert check.python_tests(root, re.compile(pattern)) == {
        "EndToEnd": [f"Tests/EndToEnd/links/test_qr.py{suffix}"]}
    assert check.swift_filters(root, re.compile(pattern)) == []


def test_every_swift_test_of_the_project_is_found():
    for path in check.ROOT.glob("Tests/*Tests/**/*.swift"):
        text = path.read_text()
        attributes = re.findall(r"^(?!\s*//).*@Test\b", text, re.MULTILINE)
        assert len(list(check.swift_tests(text))) == len(attributes), path


@pytest.mark.parametrize("arguments, message", [
    (["T="], "T is missing"), (["T=no such 'test' $$x"], "matches T=no such 'test' $x"),
    (["T=("], "not a regular expression")])
def test_an_unusable_pattern_is_an_error_and_builds_nothing(swift_calls, arguments, message):
    result = subprocess.run(
        ["make", "check", *arguments], cwd=check.ROOT, capture_output=True, text=True, check=False)
    assert result.returncode != 0 and message in result.stderr
    assert swift_calls() == []


def test_a_swift_run_without_any_test_fails(swift_calls):
    assert not check.run_swift(["nothing"])
    assert len(swift_calls()) == 1
