"""Runs a bot program as a process, with the Bot API's URL and the token in its environment."""

import contextlib
import os
import pathlib
import subprocess
import sys
from collections.abc import Iterator

from .processes import ROOT, bound_to_parent

EXAMPLE = ROOT / "cluster" / "example_bot.py"


@contextlib.contextmanager
def running_program(
        script: pathlib.Path, base: str, token: str, log: pathlib.Path, **environment: str,
) -> Iterator[subprocess.Popen[bytes]]:
    """Appends the program's output to `log`, and kills the program when the block ends."""
    with log.open("ab") as output:
        process = subprocess.Popen(
            bound_to_parent([sys.executable, "-u", str(script)]), stdin=subprocess.DEVNULL,
            stdout=output, stderr=output, start_new_session=True,
            env={**os.environ, "BOT_API_URL": base, "BOT_TOKEN": token, **environment})
    try:
        yield process
    finally:
        process.kill()
        process.wait()
