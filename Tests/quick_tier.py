"""The environment of the quick tier, which holds only the packages and programs that it declares.

A test that uses anything else therefore fails on every machine, and not only on a new one.
"""

import os
import re
import shutil
import sys
from pathlib import Path
from typing import Any

from builds import ROOT

DECLARATION = ROOT / "Tests" / "programs-quick.txt"
# `make venv-quick` installs Tests/requirements-quick.txt here, and nothing else.
PYTHON = ROOT / ".build" / "quick" / "venv" / "bin" / "python"
LINKS = ROOT / ".build" / "quick" / "programs"
# This variable is set in every process of the tier.
IS_QUICK = "ROUNDHOUSE_QUICK"
SYSTEM_PATH = re.compile(r"(?<![\w./-])/(?:usr|s?bin|opt)/[\w.+/-]+")
HINT = ("`make test` hides the Python packages that are not in Tests/requirements-quick.txt, and\n"
        "the programs that are not in Tests/programs-quick.txt. Add one that a quick test needs.")


def declared_programs() -> list[str]:
    lines = DECLARATION.read_text().splitlines()
    return [line.split()[0] for line in lines if line.strip() and not line.startswith("#")]


def enter() -> None:
    """Hides other programs and Python packages from the processes that start after this call."""
    shutil.rmtree(LINKS, ignore_errors=True)
    LINKS.mkdir(parents=True)
    for name in declared_programs():
        found = shutil.which(name) or sys.exit(f"{name} is not on PATH, but `make test` needs it.")
        (LINKS / name).symlink_to(Path(found).absolute())
    os.environ.update({"PATH": f"{PYTHON.parent}{os.pathsep}{LINKS}", IS_QUICK: "1"})
    os.environ.pop("PYTHONPATH", None)


def refuse_undeclared_programs() -> None:
    """In the quick tier, fails a command that bypasses its PATH, as `/usr/sbin/nginx` does."""
    if not os.environ.get(IS_QUICK):
        return
    declared = declared_programs()

    def check(event: str, details: tuple[Any, ...]) -> None:
        if event == "subprocess.Popen":
            program, arguments, _, environment = details
            search = os.pathsep.join(os.get_exec_path(environment))
            # An argument can be a program too, which `env` or a shell starts.
            words = [shutil.which(program, path=search) or "", *arguments]
        elif event == "os.system":
            words = list(details)
        else:
            return
        for path in map(Path, SYSTEM_PATH.findall(" ".join(map(os.fsdecode, words)))):
            if shutil.which(path) and path.name not in declared and ROOT not in path.parents:
                raise RuntimeError(f"{path} is not declared in {DECLARATION.relative_to(ROOT)}")

    sys.addaudithook(check)
