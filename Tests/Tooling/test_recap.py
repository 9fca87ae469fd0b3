"""The last lines of a test run say what failed, where and why."""

import pytest
import run

SAMPLE = """\
def check_total(total):
    assert total == 3, "the total is wrong"

def test_adding():
    check_total(2)

def test_other():
    pass
"""


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setattr(run, "ROOT", tmp_path)
    monkeypatch.setattr(run, "LOGS", tmp_path)


def test_a_failed_test_is_named_with_its_reason_and_place(tmp_path):
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    stage = run.pytest_stage("sample", [], [str(tmp_path)]).run()
    assert run.recap([stage]) == [
        "failed in sample: test_sample: test_adding",
        "  | AssertionError: the total is wrong",
        "  | assert 2 == 3",
        "  | test_sample.py:5, test_sample.py:2"]


def test_only_failed_commands_are_named():
    stages = [run.Stage("build", ["false"]).run(), run.Stage("packages", ["true"]).run()]
    assert run.recap(stages) == ["failed: build"]
