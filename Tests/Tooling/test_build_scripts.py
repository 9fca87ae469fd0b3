"""cluster/build, build-previous and compile, in a small repository and with a stub compiler."""

import os
import shutil
import subprocess

import builds
import pytest


def run(folder, *command):
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)


def git(folder, *words):
    done = run(folder, "git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words)
    assert done.returncode == 0, done
    return done.stdout.strip()


def add_program(folder):
    folder.mkdir(parents=True)
    (folder / "roundhouse").touch(0o755)


@pytest.fixture
def checkout(tmp_path, swift_calls):
    """Three commits, of which the first is release 0.1.0."""
    root = tmp_path / "checkout"
    (root / "cluster").mkdir(parents=True)
    (root / "Sources").mkdir()
    for script in ("build", "build-previous", "compile"):
        shutil.copy(builds.ROOT / "cluster" / script, root / "cluster")
    git(root, "init")
    for text in ("first", "second", "third"):
        (root / "Package.swift").write_text(text)
        git(root, "add", ".")
        git(root, "commit", "-m", text)
        if text == "first":
            (root / "cluster/releases.txt").write_text(
                f"# Comment\n0.1.0 {git(root, 'rev-parse', 'HEAD')} 2\n")
    return root


@pytest.mark.parametrize("words", [[], ["0.1.0"], ["HEAD~2"]])
def test_a_release_is_built_once_under_either_name(checkout, swift_calls, words):
    assert run(checkout, "cluster/build-previous", "--list").stdout == "0.1.0\n"
    folder = checkout / ".build/release-0.1.0"
    assert run(checkout, "cluster/build-previous", *words).stdout == f"{folder}/.build/release\n"
    assert (folder / "Package.swift").read_text() == "first"
    add_program(folder / ".build/release")
    assert run(checkout, "cluster/build-previous", *words).stdout == f"{folder}/.build/release\n"
    assert len(swift_calls()) == 1


def test_any_commit_is_built_in_a_folder_of_its_own(checkout, swift_calls):
    folder = checkout / f".build/commit-{git(checkout, 'rev-parse', 'HEAD~')[:12]}"
    assert run(checkout, "cluster/build-previous", "HEAD~").stdout == f"{folder}/.build/release\n"
    assert (folder / "Package.swift").read_text() == "second"
    assert f"--package-path {folder} -c release" in swift_calls()[0]


@pytest.mark.parametrize("name", ["0.9.0", "deadbeef", "--all"])
def test_an_unknown_name_is_refused(checkout, name):
    done = run(checkout, "cluster/build-previous", name)
    assert (done.returncode, done.stdout) == (2, "")
    assert f"unknown release or commit {name}; the releases are 0.1.0" in done.stderr
    assert not (checkout / ".build").exists()


def test_a_shallow_clone_is_named_as_the_reason(checkout, tmp_path):
    git(tmp_path, "clone", "--depth", "1", f"file://{checkout}", "shallow")
    done = run(tmp_path / "shallow", "cluster/build-previous", "0.1.0")
    assert done.returncode == 2 and "git fetch --unshallow" in done.stderr


def test_the_demo_uses_the_release_build_only_while_it_is_current(checkout, swift_calls):
    def build():
        return run(checkout, "cluster/build", "--demo").stdout, "-c debug" in swift_calls()[-1]

    quick = (f"{checkout}/.build/debug\n", True)
    assert build() == quick
    add_program(checkout / ".build/release")
    assert build() == (f"{checkout}/.build/release\n", False)
    (checkout / "Sources/Node.swift").touch()
    os.utime(checkout / "Sources/Node.swift", (2**32, 2**32))
    assert build() == quick


@pytest.mark.parametrize("status", [0, 1])
def test_a_build_shows_progress_in_a_pipe_and_its_output_only_on_failure(
        checkout, tmp_path, status):
    (tmp_path / "swift").write_text(
        f"#!/bin/sh\necho '[3/9] Compiling Wire Text.swift'\necho 'a detail'\nexit {status}\n")
    done = run(checkout, "cluster/build", "--demo")
    assert done.returncode == status and "s  compiled Wire\n" in done.stderr
    assert ("a detail" in done.stderr, done.stdout == "") == (status == 1, status == 1)
