"""Runs the unit tests of the console's pure modules in Node.js."""

import pathlib
import shutil
import subprocess

import pytest

HERE = pathlib.Path(__file__).parent
ASSETS = HERE.parents[2] / "Sources" / "Console" / "Assets"


@pytest.mark.quick
@pytest.mark.parametrize("name", sorted(path.name for path in HERE.glob("*.test.js")))
def test_pure_modules(name, tmp_path):
    # Node.js takes a .js file for a module only below such a package.json.
    (tmp_path / "package.json").write_text('{"type": "module"}')
    shutil.copytree(ASSETS, tmp_path / "assets")
    result = subprocess.run(
        ["node", shutil.copy(HERE / name, tmp_path)], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
