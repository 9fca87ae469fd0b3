"""What the machine is, as far as it explains the figures."""

import os
import pathlib
import platform
import re
import statistics
import subprocess
import time

SYNCS = 200
# The names of a node's threads for search, reports and the journal.
INDEXERS = {"search", "reports", "journal"}


def facts(directory):
    """Sentences about processor, disk and versions."""
    return brief_facts(directory) + [
        "; ".join([
            version("swift", "Swift", "--version"), version("etcd", "etcd", "--version"),
            version("nginx", "nginx", "-v"), version("redis-server", "Redis", "--version"),
            version("wrk", "wrk", "-v"), f"Python {platform.python_version()}"]),
    ]


def brief_facts(directory: pathlib.Path) -> list[str]:
    """Sentences about processor and disk alone."""
    processor = re.search(r"model name\s*: (.*)", pathlib.Path("/proc/cpuinfo").read_text())
    return [
        f"{os.cpu_count()} cores, {processor[1] if processor else platform.machine()},"
        f" Linux {platform.release().split('-')[0]}",
        f"median fdatasync of 600 bytes: {sync_microseconds(directory):.0f} microseconds",
    ]


def version(command, name, argument):
    """A program's name and version."""
    done = subprocess.run([command, argument], capture_output=True, text=True)
    found = re.search(r"\d+\.\d+[\w.]*", done.stdout + done.stderr)
    return f"{name} {found[0] if found else '?'}"


def sync_microseconds(directory):
    """How long an appended record takes to be durable."""
    path = directory / "sync"
    times = []
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT, 0o600)
    try:
        for _ in range(SYNCS):
            os.write(descriptor, b"x" * 600)
            begun = time.perf_counter()
            os.fdatasync(descriptor)
            times.append(time.perf_counter() - begun)
    finally:
        os.close(descriptor)
        path.unlink()
    return statistics.median(times) * 1e6


def ticks():
    """How long all processors have been there so far, and how long of it a virtual machine's host
    gave them to others though they had work (steal time)."""
    fields = [int(each) for each in pathlib.Path("/proc/stat").read_text().split()[1:9]]
    return sum(fields), fields[7]


def cpu_seconds(pid: int) -> float:
    """The user and system time that a process has used so far."""
    return _cpu_seconds(pathlib.Path(f"/proc/{pid}"))


def thread_cpu_seconds(pid: int, names: set[str]) -> float:
    """The same for those of its threads that have one of these names."""
    threads = [
        task for task in pathlib.Path(f"/proc/{pid}/task").iterdir()
        if (task / "comm").read_text().strip() in names]
    if not threads:
        raise RuntimeError(f"process {pid} has no thread named {' or '.join(sorted(names))}")
    return sum(map(_cpu_seconds, threads))


def _cpu_seconds(folder: pathlib.Path) -> float:
    fields = (folder / "stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def settle() -> None:
    """Waits until the kernel has written what it holds back."""
    os.sync()
