"""A minimal Debian system from debootstrap, booted by systemd-nspawn.

The system is cached in .build. Each boot discards its changes.
"""

import contextlib
import ctypes
import os
import shutil
import signal
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path

from driver.privileges import NeedsRoot
from driver.processes import ROOT, bound_to_parent
from driver.standin import StandIn
from driver.waiting import wait_until
from install_page import output_of
from manual_reader import BOT, BOT_TOKEN

SUITE = "bookworm"
CACHE = ROOT / ".build" / f"debian-{SUITE}"
# The ordinary user who follows the manual, with sudo.
USER, HOME = "reader", "/srv/reader"
NSPAWN = ["systemd-nspawn", "--quiet", "--register=no", "--link-journal=no", "--timezone=off"]
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", "LANG": "C.UTF-8"}


def mirror() -> list[str]:
    """The mirror that this machine's apt uses, or none for debootstrap's default."""
    return output_of(
        "apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian",
        f"Codename: {SUITE}").split()[:1]


def create() -> None:
    """Creates the system, unless it is cached."""
    if os.geteuid() != 0:
        raise NeedsRoot("to create and boot a Debian system")
    if not CACHE.exists():
        partial = CACHE.with_suffix(".partial")
        output_of("rm", "-rf", "--one-file-system", partial)
        output_of("debootstrap", "--variant=minbase", "--include=systemd,sudo", SUITE, partial,
                  *mirror())
        output_of("chroot", partial, "dpkg", "--purge", "tzdata")
        output_of("chroot", partial, "useradd", "--create-home", "--home-dir", HOME, USER)
        (partial / "etc/sudoers.d" / USER).write_text(f"{USER} ALL=(ALL) NOPASSWD: ALL\n")
        partial.rename(CACHE)
    shutil.copy("/etc/resolv.conf", CACHE / "etc")


def prepare(package: Path, others: list[str]) -> None:
    """Creates the system, and downloads what the tests will install in it without a network."""
    create()
    shutil.copy(package, CACHE / "tmp/package.deb")
    output_of("chroot", CACHE, "sh", "-ec", f"""
        apt-get update
        apt-get install --download-only -y /tmp/package.deb {' '.join(others)}
        rm /tmp/package.deb""")


@contextlib.contextmanager
def container_command() -> Iterator[list[str]]:
    """Yields the start of a systemd-nspawn command line for a disposable copy of the system."""
    command = [*NSPAWN, "--volatile=overlay", f"--directory={CACHE}"]
    if Path("/run/systemd/system").exists():
        yield command
        return
    # No systemd on this machine can give the container a control group, so create one.
    mounts = output_of("findmnt", "-rn", "-t", "cgroup,cgroup2", "-o", "TARGET,FSTYPE,OPTIONS")
    groups = [
        Path(line.split()[0]) / f"roundhouse-package-test-{os.getpid()}"
        for line in mounts.splitlines() if " cgroup2 " in line or "name=systemd" in line]
    for group in groups:
        group.mkdir()
    enter = "".join(f"echo $$ > {group}/cgroup.procs; " for group in groups)
    try:
        yield ["sh", "-ec", enter + 'exec "$@"', "sh", *command, "--keep-unit"]
    finally:
        for group in groups:
            for folder, _, _ in os.walk(group, topdown=False):
                os.rmdir(folder)


@contextlib.contextmanager
def network_of(pid: int) -> Iterator[None]:
    """Moves this thread, and the processes that it starts, into a process's network namespace."""
    libc = ctypes.CDLL(None, use_errno=True)
    with open("/proc/thread-self/ns/net") as outside, open(f"/proc/{pid}/ns/net") as inside:
        assert libc.setns(inside.fileno(), 0) == 0, os.strerror(ctypes.get_errno())
        try:
            yield
        finally:
            libc.setns(outside.fileno(), 0)


class System:
    """A booted system."""

    telegram: StandIn

    def __init__(self, pid: int):
        self.pid = pid
        self.root = Path(f"/proc/{pid}/root")
        self.home = self.root / HOME.lstrip("/")
        self.environment = dict(ENVIRONMENT)

    def as_user(self, command: str) -> list[str]:
        """The command line that runs a shell command in the system, as the ordinary user."""
        return ["nsenter", "--target", str(self.pid), "--all", "runuser", "-u", USER, "--",
                "bash", "-ec", f"set -o pipefail; cd; {command}"]

    def run(self, command: str, text: str = "") -> str:
        """Runs a command, which must succeed, as the ordinary user."""
        return output_of(*self.as_user(command), text=text, env=self.environment)

    def show(self, unit: str, name: str) -> str:
        """A property of a unit."""
        return self.run(f"sudo systemctl show --value --property {name} {unit}").strip()


def init_process(nspawn: subprocess.Popen) -> int | None:
    """The container's PID 1, once systemd there accepts commands."""
    assert nspawn.poll() is None, "systemd-nspawn exited"
    children = output_of("ps", "-o", "pid=", "--ppid", nspawn.pid, "--pid", nspawn.pid).split()
    return next((
        int(pid) for pid in children
        if int(pid) != nspawn.pid and Path(f"/proc/{pid}/comm").read_text() == "systemd\n"
        and (System(int(pid)).root / "run/systemd/private").exists()), None)


@contextlib.contextmanager
def boot(scratch: Path, *options: str) -> Iterator[System]:
    """Boots the system with these options of systemd-nspawn."""
    with contextlib.ExitStack() as cleanup:
        nspawn = cleanup.enter_context(subprocess.Popen(
            bound_to_parent([
                *cleanup.enter_context(container_command()), "--boot", "--console=read-only",
                *options]),
            stdin=subprocess.DEVNULL,
            stdout=cleanup.enter_context(open(scratch / "console.log", "w"))))
        cleanup.callback(nspawn.terminate)
        system = System(wait_until("systemd starts", lambda: init_process(nspawn), 60))
        cleanup.callback(os.kill, system.pid, signal.SIGKILL)
        (system.root / "etc/hosts").write_text(
            f"127.0.0.1 localhost {socket.gethostname()} api.telegram.org\n::1 localhost\n")
        assert system.run("sudo systemctl is-system-running --wait") == "running\n"
        yield system


@contextlib.contextmanager
def boot_with_telegram(scratch: Path) -> Iterator[System]:
    """Boots the system without a network. Prints the nodes' log at the end.

    Inside, api.telegram.org is the fake Telegram server, so the manual's commands run unchanged.
    """
    key, certificate = scratch / "telegram.key", scratch / "telegram.crt"
    output_of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
              "-nodes", "-keyout", key, "-out", certificate, "-subj", "/CN=Fake Telegram",
              "-addext", "subjectAltName=DNS:api.telegram.org")
    with contextlib.ExitStack() as cleanup:
        system = cleanup.enter_context(boot(scratch, "--private-network"))
        # The package ca-certificates trusts this file once it is installed.
        trusted = system.root / "usr/local/share/ca-certificates"
        trusted.mkdir(parents=True)
        shutil.copy(certificate, trusted)
        cleanup.callback(lambda: print(system.run("sudo journalctl -n 80 -u 'roundhouse*'")))
        cleanup.enter_context(network_of(system.pid))
        system.telegram = cleanup.enter_context(StandIn(
            8000, scratch / "telegram.log", bots=[(BOT_TOKEN, BOT)],
            secure=(443, certificate, key)))
        yield system
