"""Runs `roundhouse init` and the nodes of its folders, on free ports."""

import json
import os
import pathlib
import pty
import re
import ssl
import subprocess
from typing import Self

from driver.processes import Node, binary, faked_clock
from driver.waiting import free_ports


def roundhouse(*words: object, code: int = 0, cwd: pathlib.Path | None = None,
               **variables: str) -> subprocess.CompletedProcess[str]:
    """Runs a command that must end with this exit code. No other program is on its PATH."""
    done = subprocess.run(
        [binary("roundhouse"), *map(str, words)],
        env={"PATH": "/nonexistent", **faked_clock(), **variables},
        cwd=cwd, capture_output=True, text=True, timeout=90, check=False)
    assert done.returncode == code, done
    return done


def on_terminal(*words: object, **variables: str) -> tuple[str, str]:
    """Runs a command with a terminal as standard error; returns its output and the terminal's."""
    reader, terminal = pty.openpty()
    with subprocess.Popen([binary("roundhouse"), *map(str, words)], env=variables, text=True,
                          stdout=subprocess.PIPE, stderr=terminal) as process:
        os.close(terminal)
        shown = b""
        try:
            while chunk := os.read(reader, 4096):
                shown += chunk
        except OSError:
            pass  # Linux reports the end of a terminal as an error.
        finally:
            os.close(reader)
        output = process.communicate(timeout=90)[0]
    assert process.returncode == 0, (output, shown)
    return output, shown.decode()


def contents(folder: pathlib.Path) -> dict[str, bytes]:
    return {str(path.relative_to(folder)): path.read_bytes()
            for path in folder.rglob("*") if path.is_file()}


def strict_trust(authority: pathlib.Path) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=authority)
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    return context


class Folders:
    """Makes nodes of the folders of one cluster, and kills them at the end of the block."""

    def __init__(self) -> None:
        self.ports: dict[str, int] = {}
        self.nodes: list[Node] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for node in self.nodes:
            node.kill()

    def localize(self, text: str) -> str:
        """Replaces the standard ports, which may be in use, with free ones."""
        def free(match: re.Match[str]) -> str:
            if match[1] not in self.ports:
                self.ports[match[1]] = free_ports(1)[0]
            return f":{self.ports[match[1]]}"

        return re.sub(r":(844\d|708\d|908\d)\b", free, text)

    def node(self, folder: pathlib.Path) -> Node:
        path = folder / "node.json"
        configuration = json.loads(self.localize(path.read_text()))
        configuration["limits"] = {"diskReserveMiB": 16, "passwordCost": 10}
        path.write_text(json.dumps(configuration))
        self.nodes.append(Node(path, bound=True))
        return self.nodes[-1]
