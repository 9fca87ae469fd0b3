"""The quick tier sees only what it declares, although this machine has much more."""

import os
import shutil
import subprocess
import sys

import pytest
import quick_tier
import run

SAMPLE = """\
import os
import subprocess

def test_declared():
    import qrcode
    subprocess.run(["env", "openssl", "version"], check=True)

def test_import():
    import openpyxl

def test_import_in_a_script():
    subprocess.run(["python3", "-c", "import openpyxl"], check=True)

def test_program():
    subprocess.run(["jq", "--version"], check=True)

def test_program_in_a_shell():
    subprocess.run("jq --version", shell=True, check=True)

def test_program_by_its_path():
    subprocess.run(["env", "/usr/bin/jq", "--version"], check=True)

def test_path_in_a_shell():
    assert os.system("/usr/bin/jq --version") == 0

def test_other_environment():
    subprocess.run(["jq", "--version"], env={"LANG": "C"}, check=True)
"""


@pytest.fixture
def run_sample(tmp_path, monkeypatch):
    """Runs the sample with an interpreter, and returns the names of the tests that failed."""
    shutil.copy(run.ROOT / "Tests" / "conftest.py", tmp_path)
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    folders = " ".join(str(run.ROOT / folder) for folder in ("Tests", "cluster", "chaos"))
    (tmp_path / "pytest.ini").write_text(f"[pytest]\npythonpath = {folders}\n")
    subprocess.run(["make", "--silent", "venv-quick"], cwd=run.ROOT, check=True)
    monkeypatch.setattr(run, "ROOT", tmp_path)
    monkeypatch.setattr(run, "LOGS", tmp_path)
    monkeypatch.setattr(quick_tier, "LINKS", tmp_path / "programs")
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv(quick_tier.IS_QUICK, "")
    # Like a developer's shell with the full environment activated, and its packages exported.
    monkeypatch.setenv("PATH", os.path.dirname(sys.executable), prepend=os.pathsep)
    monkeypatch.setenv("PYTHONPATH", os.path.dirname(os.path.dirname(pytest.__file__)))

    def failures(python):
        stage = run.pytest_stage("sample", [], [str(tmp_path)], python).run()
        assert stage.passed + stage.failed == SAMPLE.count("def test_")
        return [name.partition(": test_")[2] for name in stage.failures]

    return failures


def test_an_undeclared_import_or_program_fails(run_sample):
    assert run_sample(sys.executable) == []
    quick_tier.enter()
    assert run_sample(quick_tier.PYTHON) == [
        "import", "import_in_a_script", "program", "program_in_a_shell", "program_by_its_path",
        "path_in_a_shell", "other_environment"]


def test_ci_begins_with_the_readmes_command():
    lines = (run.ROOT / ".ci" / "run").read_text().splitlines()
    commands = [line for line in lines if line and not line.startswith(("#", "set ", "cd "))]
    assert commands[:2] == ["status=0", "make test || status=1"]
