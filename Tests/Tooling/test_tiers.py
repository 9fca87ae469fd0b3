"""Which tests are in the quick tier, what it installs, and which targets run everything."""

import os
import re
import shutil
import subprocess

import catalogue
import pytest
import run
from Lint import quick_coverage

FILES = {
    "Sources/Routing/Features/Menus/Menu.swift": "",
    "Sources/Routing/Features/Features.swift": "",
    "Tests/RaftTests/Cases.swift": """\
@Suite(
    .tags(.slow))
struct Seeded {
    @Test func many() {}
}
extension Seeded {
    @Test func more() {}
}
@Test func outside() {}
private struct Rules {
    @Test(
        .tags(.slow), arguments: 1...9)
    func random(seed: Int) {}
    @Test func example() {}
}
""",
    "Tests/EndToEnd/routing/test_menus.py": '''\
SAMPLE = """
def test_in_a_string(): pass
"""
@pytest.mark.quick("Menus")
@pytest.mark.parametrize("case", [1, 2])
def test_main_path(case): pass
# @pytest.mark.quick
def test_edge(): pass
@pytest.mark.parametrize("case", [1, pytest.param(2, marks=pytest.mark.quick)])
def test_one_case(case): pass
''',
    "Tests/Console/inbox/test_all.py": "pytestmark = pytest.mark.quick\ndef test_shift(): pass",
    "Tests/Console/engines/test_firefox.py": "def test_keys(): pass"}


def write(root, name, text):
    (root / name).parent.mkdir(parents=True, exist_ok=True)
    (root / name).write_text(text)


@pytest.fixture
def root(tmp_path):
    for name, text in FILES.items():
        write(tmp_path, name, text)
    return tmp_path


def test_tags_and_markers_decide_the_tier(root):
    tests = [*catalogue.swift_tests(root), *catalogue.python_tests(root)]
    assert [test.name for test in tests if test.is_quick] == [
        "outside", "Rules::example", "test_shift", "test_main_path", "test_one_case"]
    assert re.match("5 of 10 .*make test-all", run.left_out(tests))
    assert quick_coverage.problems(root) == []


@pytest.mark.parametrize("name, text, message", [
    ("Sources/Server/Features/Polls/Poll.swift", "", "Features/Polls has no quick test"),
    ("Tests/EndToEnd/polls/test_a.py", "def test_a(): pass", "EndToEnd/polls has no quick test"),
    ("Tests/Console/test_a.py", '@pytest.mark.quick("Menu")\ndef test_a(): pass', "feature Menu,")])
def test_lint_finds_a_gap_in_the_quick_tier(root, name, text, message):
    write(root, name, text)
    [problem] = quick_coverage.problems(root)
    assert message in problem


@pytest.mark.parametrize("name, text", [
    ("Console/inbox/test_b.py", "CASES = [pytest.param(1, marks=pytest.mark.quick)]"),
    ("Console/inbox/test_b.py", "@mark.quick\ndef test_a(): pass"),
    ("RaftTests/B.swift", "@MainActor @Test func a() {}"),
    ("RaftTests/B.swift", "@Suite(.tags(.slow, .net)) struct S {}"),
    ("RaftTests/B.swift", "    @Suite(.tags(.slow)) struct Nested {}")])
def test_lint_refuses_a_form_that_the_catalogue_would_overlook(root, name, text):
    write(root, f"Tests/{name}", text)
    [problem] = quick_coverage.problems(root)
    assert problem.startswith(f"Tests/{name}:1: ")


@pytest.mark.parametrize("words, arguments", [
    ("test", "--quick"), ("test-all", ""), ("test-long", ""),
    ("test OPTIMISED=1", "--quick --optimised"), ("test-all OPTIMISED=1", ""),
    ("test MIDNIGHT=5", "--midnight '5'"), ("test-all MIDNIGHT=5", "--midnight '5'")])
def test_only_a_plain_make_test_leaves_tests_out(words, arguments):
    commands = subprocess.check_output(
        ["make", "--dry-run", *words.split()], cwd=run.ROOT, env={"PATH": os.environ["PATH"]},
        text=True)
    assert re.findall(r"Tests/run.py *(.*)", commands) == [arguments]


def test_the_quick_tier_asks_for_one_browser_and_no_server(tmp_path):
    """An ordinary user without sudo is told what to install."""
    base_system = ["ld", "sh", "env", "cp", "sha256sum", "touch", "chrt", "setpriv", "setsid"]
    for name in ("swift", "python3", "pkg-config", "id", *base_system):
        (tmp_path / name).symlink_to(shutil.which("true"))
    done = subprocess.run(
        [shutil.which("bash"), run.ROOT / "cluster/prepare", "quick-test"],
        env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=False)
    assert done.stderr.partition("apt-get install")[2].split() == [
        "nodejs", "openssl", "oathtool", "chromium-headless-shell", "fonts-wqy-microhei"]
