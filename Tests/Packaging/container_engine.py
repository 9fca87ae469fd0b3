"""Runs the Containerfile's image as plain processes, in place of a container engine.

A container has its own network address, process IDs and read-only root (from bubblewrap), and runs
as the image's user. The caller must be root of a new network namespace.
"""

import contextlib
import dataclasses
import functools
import itertools
import json
import re
import subprocess
from pathlib import Path

from containerfile import last_stage
from driver.processes import binary
from install_page import output_of

IMAGE = last_stage()
IMAGE_VARIABLES = dict(line.split("=", 1) for line in IMAGE["ENV"])
ENTRYPOINT = json.loads(IMAGE["ENTRYPOINT"][0])
NETWORK = "10.88.0"
GATEWAY = f"{NETWORK}.1"


@functools.cache
def swift_libraries(program: str) -> list[str]:
    """The Swift libraries that a program loads. Only the release build contains the runtime."""
    return re.findall(r"=> (/\S*swift\S*)", output_of("ldd", program))


@dataclasses.dataclass
class Container:
    """What a Compose service or a pod asks of the engine."""

    host: str
    arguments: list[str]
    environment: dict[str, str]
    # Source, target and whether the mount is read-only.
    mounts: list[tuple[Path, str, bool]]
    address: str = ""
    process: subprocess.Popen | None = None

    @property
    def pid(self) -> int:
        """The ID, outside the container, of its first process."""
        return int(output_of("pgrep", "--parent", self.process.pid))


class Engine:
    """A bridge, a hosts file that stands for the engine's DNS, and containers."""

    def __init__(self, folder: Path, cleanup: contextlib.ExitStack):
        self.cleanup = cleanup
        self.etc = folder / "etc"
        self.etc.mkdir()
        self.addresses = {"localhost": "127.0.0.1"}
        self.numbers = itertools.count(2)
        self.write_hosts()
        (self.etc / "nsswitch.conf").write_text("hosts: files\n")
        output_of("sh", "-ec", f"""
            ip link set lo up
            ip link add name engine up type bridge
            ip address add {GATEWAY}/24 dev engine""")

    def write_hosts(self) -> None:
        (self.etc / "hosts").write_text(
            "".join(f"{address} {host}\n" for host, address in self.addresses.items()))

    def sandbox(self, container: Container) -> list[str]:
        """The start of a command line that runs a program in the container's file system."""
        user, group = IMAGE["USER"][0].split(":")
        program = binary("roundhouse")
        command = [
            "bwrap", "--unshare-user", "--uid", user, "--gid", group, "--cap-drop", "ALL",
            "--unshare-pid", "--as-pid-1", "--die-with-parent", "--proc", "/proc", "--dev", "/dev",
            "--ro-bind", "/usr", "/usr", "--symlink", "usr/lib", "/lib",
            "--symlink", "usr/lib64", "/lib64", "--tmpfs", "/usr/local",
            "--ro-bind", program, IMAGE["COPY"][0].split()[-1], "--dir", IMAGE["WORKDIR"][0]]
        for library in swift_libraries(program):
            command += ["--ro-bind", library, library]
        files = [(path, f"/etc/{path.name}", True) for path in self.etc.iterdir()]
        for source, target, is_read_only in files + container.mounts:
            command += ["--ro-bind" if is_read_only else "--bind", str(source), target]
        command += ["--remount-ro", "/", "--chdir", IMAGE["WORKDIR"][0], "--clearenv"]
        variables = {"PATH": "/usr/local/bin:/usr/bin", **IMAGE_VARIABLES, **container.environment}
        for name, value in variables.items():
            command += ["--setenv", name, value]
        return command

    def run(self, container: Container) -> None:
        """Runs a container to its end."""
        output_of(*self.sandbox(container), *ENTRYPOINT, *container.arguments)

    def start(self, container: Container) -> None:
        """Starts a container, each time at a new address."""
        number = next(self.numbers)
        container.address = self.addresses[container.host] = f"{NETWORK}.{number}"
        self.write_hosts()
        connect = f"""
            echo; read connected
            ip link set lo up; ip link set eth0 up
            ip address add {container.address}/24 dev eth0
            exec "$@" >&2"""
        process = container.process = self.cleanup.enter_context(subprocess.Popen(
            ["unshare", "--net", "sh", "-ec", connect, "sh", *self.sandbox(container),
             *ENTRYPOINT, *container.arguments],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0))
        self.cleanup.callback(process.kill)
        process.stdout.readline()
        output_of("ip", "link", "add", f"veth{number}", "up", "master", "engine", "type", "veth",
                  "peer", "name", "eth0", "netns", process.pid)
        process.stdin.write(b"\n")

    def command_in(self, container: Container) -> list[str]:
        """The start of a command line that runs a program in a running container."""
        assert container.process.poll() is None, f"{container.host} exited"
        return ["nsenter", f"--target={container.process.pid}", "--net", *self.sandbox(container)]

    def is_healthy(self, container: Container) -> bool:
        """Runs the image's health check."""
        check = json.loads(IMAGE["HEALTHCHECK"][0].partition("CMD")[2])
        return subprocess.run(
            [*self.command_in(container), *check], capture_output=True, check=False).returncode == 0
