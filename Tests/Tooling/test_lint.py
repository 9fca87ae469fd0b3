"""Which files `make lint` checks, and the rules of its exempt list."""

import subprocess
import sys

import pytest
from Lint import lint

FILES = {
    "cluster/old.py": "", "cluster/new.py": "", "cluster/script": "#!/usr/bin/env python3\n",
    "cluster/shell": "#!/bin/sh\npython3\n", "Sources/old.js": "", "Sources/pages/new.js": "",
    "Tests/Suite/topic/test_new.py": "", "Tests/Suite/support/helper.py": "",
    "Tests/Benchmarks/new.py": "", "Tests/tool.py": ""}
EXEMPT = ["cluster/old.py", "Sources/old.js"]


@pytest.fixture
def root(tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def test_new_files_and_scripts_are_checked(root):
    assert lint.new_files(root, EXEMPT, "javascript") == ["Sources/pages/new.js"]
    python = lint.new_files(root, EXEMPT, "python")
    tests = [file for file in python if lint.is_test(root, file)]
    assert tests == ["Tests/Suite/support/helper.py", "Tests/Suite/topic/test_new.py"]
    assert [file for file in python if file not in tests] == [
        "Tests/Benchmarks/new.py", "Tests/tool.py", "cluster/new.py", "cluster/script"]


def test_an_unchanged_exempt_list_passes(root):
    assert lint.exempt_list_problems(root, EXEMPT, 2) == []


@pytest.mark.parametrize("entries, message", [
    ([*EXEMPT, "cluster/new.py"], "grew"), (EXEMPT[:1], "set its count in lint.py to 1"),
    ([EXEMPT[0], "cluster/gone.py"], "does not exist"), (EXEMPT[:1] * 2, "twice")])
def test_the_exempt_list_only_shrinks(root, entries, message):
    [problem] = lint.exempt_list_problems(root, entries, 2)
    assert message in problem


def test_new_console_files_are_checked_against_the_api_and_old_ones_are_not(root):
    (root / "Sources/old.js").write_text("export const show = (text) => text.anything;\n")
    (root / "Sources/pages/new.js").write_text(
        "import { show } from '../old.js';\n"
        "/** @param {API.Session} session */\n"
        "export const draw = (session) => show([session.customer.name,\n"
        "    session.owner.name,\n"
        "    session.state === 'closed']);\n")
    result = subprocess.run(
        [sys.executable, lint.HERE / "console_types.py", "Sources/pages/new.js"], cwd=root,
        capture_output=True, text=True, check=False)
    assert result.returncode != 0
    assert [line.split(",")[0] for line in result.stdout.splitlines()] == [
        "Sources/pages/new.js(4", "Sources/pages/new.js(5"]
