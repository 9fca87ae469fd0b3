"""`make release-check` in a small repository whose targets only record that they ran."""

import re
import shutil
import subprocess
import sys

import pytest
import release_check
from release_check import STEPS

MAKEFILE = """\
%:
\t@echo $@ $(FIRST) >>.build/ran
\t@if [ -e .build/$@.sh ]; then . .build/$@.sh; fi
"""


class Checkout:
    def __init__(self, root):
        self.root = root
        (root / "Tests").mkdir()
        (root / ".build").mkdir()
        shutil.copy(release_check.__file__, root / "Tests")
        (root / "Makefile").write_text("Makefile: ;\n" + MAKEFILE)
        (root / ".gitignore").write_text(".build\n")
        self.git("init")
        self.commit()

    def git(self, *arguments):
        subprocess.run(
            ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments],
            cwd=self.root, check=True, capture_output=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "--allow-empty", "--no-gpg-sign", "-m", "A change")

    def during(self, step, script):
        (self.root / ".build" / f"{step}.sh").write_text(script)

    def check(self, *steps):
        """The result, and the steps that ran."""
        ran = self.root / ".build" / "ran"
        ran.write_text("")
        done = subprocess.run(
            [sys.executable, "Tests/release_check.py", *steps], cwd=self.root, check=False,
            capture_output=True, text=True, start_new_session=True)
        self.lines = ran.read_text().splitlines()
        return done, [line.split()[0] for line in self.lines]


@pytest.fixture
def checkout(tmp_path):
    return Checkout(tmp_path)


def test_every_step_is_a_target_of_the_project():
    targets = re.findall(r"^([\w-]+):", (release_check.ROOT / "Makefile").read_text(), re.MULTILINE)
    assert {"test-long", "mutations"} <= set(STEPS) <= set(targets)


def test_no_step_is_given_other_programs(checkout, monkeypatch):
    monkeypatch.setenv("ROUNDHOUSE_BIN", "elsewhere")
    checkout.during("chaos", '[ -z "$ROUNDHOUSE_BIN" ]')
    done, ran = checkout.check()
    assert (done.returncode, ran) == (0, STEPS)


@pytest.mark.parametrize("trouble", ["echo broken; exit 1", "kill -KILL 0"])
def test_it_resumes_at_the_step_that_did_not_pass(checkout, trouble):
    at = STEPS.index("sim")
    checkout.during("sim", trouble)
    done, ran = checkout.check()
    assert done.returncode != 0 and ran == STEPS[:at + 1]
    assert ("| broken" in done.stdout) == ("broken" in trouble)
    seeds = checkout.lines[-1]
    checkout.during("sim", "")
    done, ran = checkout.check()
    assert done.returncode == 0 and ran == STEPS[at:]
    assert checkout.lines[0] == seeds
    assert checkout.check()[1] == []


def test_selected_steps_count_towards_the_whole_check(checkout):
    done, ran = checkout.check("mutations", "lint")
    assert (done.returncode, ran) == (0, ["mutations", "lint"])
    assert f"still needs: {' '.join(STEPS[1:-1])}\n" in done.stdout
    assert "passed all" not in done.stdout
    done, ran = checkout.check()
    assert ran == STEPS[1:-1]
    assert "passed all" in done.stdout


def test_an_unknown_step_is_refused(checkout):
    done, ran = checkout.check("lint", "clean")
    assert (done.returncode, ran) == (1, [])
    assert "Unknown step clean" in done.stderr


def test_another_commit_starts_again(checkout):
    assert checkout.check()[1] == STEPS
    checkout.commit()
    assert checkout.check()[1] == STEPS


def test_uncommitted_changes_are_refused(checkout):
    (checkout.root / "new.swift").touch()
    done, ran = checkout.check()
    assert (done.returncode, ran) == (1, [])
    assert "new.swift" in done.stderr


def test_a_step_during_which_files_changed_does_not_count(checkout):
    checkout.during("lint", "touch new.swift")
    assert checkout.check()[0].returncode == 1
    checkout.during("lint", "")
    (checkout.root / "new.swift").unlink()
    assert checkout.check()[1] == STEPS
