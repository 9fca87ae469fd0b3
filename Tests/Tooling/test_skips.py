"""A test that needs root is skipped for an ordinary user. Any other skip is a failure."""

import os
import shutil

import pytest
import run

SAMPLE = """\
import os
import pytest
from driver.privileges import NeedsRoot

os.geteuid = lambda: {user}

@pytest.fixture
def disk():
    raise NeedsRoot("to mount")

def test_in_a_fixture(disk):
    pass

def test_in_the_body():
    raise NeedsRoot("to mount")

def test_for_everybody():
    pass
"""


@pytest.mark.parametrize("user, may_skip, counts", [
    (1000, True, "1 passed, 0 failed, 2 skipped"),
    (1000, False, "1 passed, 2 failed"),
    (0, True, "1 passed, 2 failed")])
def test_who_may_skip(tmp_path, monkeypatch, capsys, user, may_skip, counts):
    shutil.copy(run.ROOT / "Tests" / "conftest.py", tmp_path)
    (tmp_path / "test_sample.py").write_text(SAMPLE.format(user=user))
    for folder in ("Tests", "cluster", "chaos"):
        monkeypatch.setenv("PYTHONPATH", str(run.ROOT / folder), prepend=os.pathsep)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setattr(run, "ROOT", tmp_path)
    monkeypatch.setattr(run, "LOGS", tmp_path)
    monkeypatch.setattr(run, "MAY_SKIP", may_skip)
    stage = run.pytest_stage("sample", [], [str(tmp_path)])
    stage.run()
    assert run.summary([stage]) == counts
    assert ("2 skipped: needs root to mount" in capsys.readouterr().out) == ("skipped" in counts)


def test_a_skip_for_another_reason_fails(tmp_path, monkeypatch):
    report = tmp_path / "report.xml"
    monkeypatch.setattr(run, "ROOT", tmp_path)
    monkeypatch.setattr(run, "LOGS", tmp_path)
    monkeypatch.setattr(run, "MAY_SKIP", True)
    case = '<testcase name="a"><skipped message="slow"/></testcase>'
    stage = run.Stage("sample", ["sh", "-c", f"echo '{case}' >report.xml"], report)
    stage.run()
    assert run.summary([stage]) == "0 passed, 1 failed"
