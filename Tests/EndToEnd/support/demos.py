"""Runs cluster/demo for a test."""

import contextlib
import dataclasses
import math
import pathlib
import re
import shlex
import signal
import subprocess

from clusters import shim_library
from driver.configuration import PAGE_OFFSET, STANDIN_OFFSET, node_ports
from driver.processes import ROOT, binary
from driver.waiting import free_base, wait_until
from storm.shim import Shim


@dataclasses.dataclass
class RunningDemo:
    process: subprocess.Popen
    directory: pathlib.Path
    base: int
    output: pathlib.Path

    @property
    def url(self):
        """The only address that the demo has printed."""
        [url] = re.findall(r"http://\S+", self.output.read_text())
        return url


def base_port():
    """A base from which the ports of three nodes, the page and the fake Telegram are free."""
    nodes = (port for node in node_ports(3, base=0) for port in node)
    return free_base([PAGE_OFFSET, STANDIN_OFFSET, *nodes])


def use_test_limits(monkeypatch):
    """Gives the nodes the limits of the other tests' clusters."""
    monkeypatch.setenv("ROUNDHOUSE_LIMITS_DISK_RESERVE_MIB", "16")
    monkeypatch.setenv("ROUNDHOUSE_LIMITS_PASSWORD_COST", "10")
    monkeypatch.setenv("ROUNDHOUSE_LIMITS_ELECTION_TIMEOUT_MILLISECONDS", "1500")


def prepender(tmp_path, monkeypatch):
    """A function that makes one of the demo's programs run a line of shell first."""
    folder, built = tmp_path / "bin", pathlib.Path(binary("roundhouse")).resolve().parent
    folder.mkdir()
    for name in ("roundhouse", "state-filler", "telegram-standin"):
        (folder / name).symlink_to(built / name)
    monkeypatch.setenv("ROUNDHOUSE_BIN", str(folder))

    def prepend(name, line):
        (folder / name).unlink()
        program = shlex.quote(str(built / name))
        (folder / name).write_text(f'#!/bin/sh\n{line}\nexec {program} "$@"\n')
        (folder / name).chmod(0o755)

    return prepend


def customers_clock(tmp_path, prepend):
    """Controls the fake Telegram server's timers, which pace the simulated customers."""
    clock = Shim(shim_library(), tmp_path / "shim")
    prepend("telegram-standin", shlex.join(["export", *map("=".join, clock.environment.items())]))
    return clock


def wait_for_start(process, condition):
    """Waits until the condition holds or the demo has ended.

    The start is a long computation, whose time says nothing about the demo. The demo limits each
    step itself, and exits if one hangs.
    """
    wait_until("the demo starts", lambda: process.poll() is not None or condition(), math.inf)


@contextlib.contextmanager
def running_demo(tmp_path):
    directory, base, output = tmp_path / "demo", base_port(), tmp_path / "output"
    with output.open("wb") as sink:
        process = subprocess.Popen(
            [ROOT / "cluster" / "demo", "--directory", directory, "--ports", str(base),
             "--no-manual"], stdout=sink, stderr=sink, start_new_session=True)
    try:
        wait_for_start(process, lambda: "Ctrl-C" in output.read_text())
        assert process.poll() is None, output.read_text()
        yield RunningDemo(process, directory, base, output)
    finally:
        process.send_signal(signal.SIGINT)
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(40)
        process.kill()
        process.wait()
