"""No test run uses a program that is older than the sources."""

import os
import subprocess
import sys

import builds
import pytest
from driver import processes


def test_the_debug_build_is_updated_once_and_then_used(swift_calls):
    builds.update("roundhouse", "telegram-standin")
    builds.update("http-probe", "telegram-standin")
    assert swift_calls() == [
        f"build --product {name}" for name in ("roundhouse", "telegram-standin", "http-probe")]
    assert os.environ["ROUNDHOUSE_BIN"] == str(builds.DEBUG)


@pytest.mark.parametrize("folder", [builds.RELEASE, builds.OPTIMISED], ids=["release", "optimised"])
def test_a_named_build_of_this_checkout_is_updated(swift_calls, monkeypatch, folder):
    monkeypatch.setenv("ROUNDHOUSE_BIN", os.path.relpath(folder))
    builds.update("roundhouse")
    assert swift_calls() == [f"build {' '.join(builds.ARGUMENTS[folder])} --product roundhouse"]


def test_an_old_release_is_used_as_it_is(swift_calls, monkeypatch, tmp_path):
    (tmp_path / "roundhouse").touch()
    monkeypatch.setenv("ROUNDHOUSE_BIN", str(tmp_path))
    builds.update("roundhouse")
    assert swift_calls() == []
    assert processes.binary("roundhouse") == str(tmp_path / "roundhouse")


def test_a_missing_program_is_not_taken_from_another_build(monkeypatch, tmp_path):
    (tmp_path / "roundhouse").touch()
    monkeypatch.setattr(processes, "BUILDS", [tmp_path])
    monkeypatch.setenv("ROUNDHOUSE_BIN", str(tmp_path / "empty"))
    with pytest.raises(FileNotFoundError, match="ROUNDHOUSE_BIN"):
        processes.binary("roundhouse")


@pytest.mark.parametrize("folder", ["EndToEnd/links", "Conformance"])
def test_a_bare_pytest_runs_nothing_after_a_failed_build(swift_calls, monkeypatch, folder):
    monkeypatch.setenv("SWIFT_STATUS", "1")
    result = subprocess.run(
        [sys.executable, "-m", "pytest"], cwd=builds.ROOT / "Tests" / folder,
        capture_output=True, text=True, check=False)
    assert result.returncode != 0 and "No test was run: `swift build" in result.stderr
    assert len(swift_calls()) == 1


@pytest.mark.parametrize("edited, warns", [(1000, False), (3000, True)])
def test_other_commands_warn_of_a_stale_program(monkeypatch, tmp_path, capsys, edited, warns):
    program, source = tmp_path / "roundhouse", tmp_path / "Sources" / "Node.swift"
    source.parent.mkdir()
    for path, time in [(program, 2000), (source, edited)]:
        path.touch()
        os.utime(path, (time, time))
    monkeypatch.delenv("ROUNDHOUSE_BIN", raising=False)
    monkeypatch.setattr(processes, "ROOT", tmp_path)
    monkeypatch.setattr(processes, "BUILDS", [tmp_path])
    assert processes.binary("roundhouse") == str(program)
    assert ("run make build" in capsys.readouterr().err) == warns
