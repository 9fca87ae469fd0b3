"""The shim in a process of its own: what it is told, that process meets."""

import concurrent.futures
import contextlib
import os
import subprocess
import sys
import time

import pytest
from clusters import shim_library
from driver.waiting import wait_until
from storm.shim import Shim


@pytest.fixture
def shim(tmp_path):
    return Shim(shim_library(), tmp_path / "control")


def run(shim, program, tmp_path, **variables):
    """What a Python program prints under the shim."""
    return subprocess.run(
        [sys.executable, "-I", "-S", "-c", f"import os, time\n{program}"], cwd=tmp_path, check=True,
        env={**os.environ, **shim.environment, **variables}, capture_output=True,
        text=True).stdout.split()


SYNC = """
file = os.open("data", os.O_CREAT | os.O_WRONLY)
for sync in (os.fsync, os.fdatasync):
    begun = time.monotonic()
    try:
        sync(file)
        print("done")
    except OSError as error:
        print(error.errno)
    print(time.monotonic() - begun)
"""


def test_syncs_are_counted_and_left_alone(shim, tmp_path):
    said = run(shim, SYNC, tmp_path)
    assert said[::2] == ["done", "done"]
    assert shim.syncs == 2


def test_so_many_syncs_fail_as_were_asked_for(shim, tmp_path):
    shim.fail_syncs(1)
    assert run(shim, SYNC, tmp_path)[::2] == ["5", "done"]
    shim.fail_syncs(1000)
    assert run(shim, SYNC, tmp_path)[::2] == ["5", "5"]
    shim.fail_syncs(0)
    assert run(shim, SYNC, tmp_path)[::2] == ["done", "done"]


def test_slow_syncs_take_longer(shim, tmp_path):
    shim.slow_syncs(0.15)
    assert all(float(took) >= 0.15 for took in run(shim, SYNC, tmp_path)[1::2])


def test_a_hung_sync_returns_only_when_it_is_healed(shim, tmp_path):
    shim.hang_syncs(True)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        said = pool.submit(run, shim, SYNC, tmp_path)
        try:
            wait_until("the first sync", lambda: shim.syncs)
            concurrent.futures.wait([said], timeout=0.15)
            assert (shim.syncs, shim.ended_syncs) == (1, 0)
        finally:
            shim.hang_syncs(False)
        assert said.result()[::2] == ["done", "done"]


CLOCKS = """
import ctypes
libc = ctypes.CDLL(None)
libc.time.restype = ctypes.c_long
day = (ctypes.c_long * 2)()
libc.gettimeofday(day, None)
print(time.monotonic(), time.time(), day[0] + day[1] / 1e6, libc.time(None))
"""


def expect_offsets(shim, tmp_path, wall, monotonic, **variables):
    """Checks by how much each clock of a process is ahead of the test's."""
    before = time.monotonic(), time.time()
    uptime, *walls, whole = map(float, run(shim, CLOCKS, tmp_path, **variables))
    after = time.monotonic(), time.time()
    assert before[0] <= uptime - monotonic <= after[0]
    assert all(before[1] <= each - wall <= after[1] for each in walls)
    assert int(before[1] + wall) <= whole <= after[1] + wall


def wall_seconds(offset):
    """The variable for a further offset: the test run itself may have one."""
    return {"STORM_WALL_SECONDS": str(int(os.environ.get("STORM_WALL_SECONDS", "0")) + offset)}


@pytest.mark.parametrize("offset", [86_400, -86_400, 0.75, -0.75])
def test_the_wall_clock_alone_jumps(shim, tmp_path, offset):
    shim.set_clock(offset)
    expect_offsets(shim, tmp_path, wall=offset, monotonic=0)


def test_skips_add_up_on_both_clocks(shim, tmp_path):
    shim.skip(3600)
    shim.skip(100.75)
    expect_offsets(shim, tmp_path, wall=3700.75, monotonic=3700.75)


def test_hurrying_adds_up_on_the_monotonic_clock_alone(shim, tmp_path):
    shim.hurry(3600)
    shim.hurry(100.75)
    expect_offsets(shim, tmp_path, wall=0, monotonic=3700.75)


@pytest.mark.parametrize("offset", [86_400, -86_400])
def test_the_variable_moves_the_wall_clock_without_a_control_file(shim, tmp_path, offset):
    del shim.environment["STORM_CONTROL"]
    expect_offsets(shim, tmp_path, wall=offset, monotonic=0, **wall_seconds(offset))


def test_all_offsets_add_up(shim, tmp_path):
    shim.set_clock(-100)
    shim.skip(1000)
    shim.hurry(10_000)
    expect_offsets(shim, tmp_path, wall=100_900, monotonic=11_000, **wall_seconds(100_000))


# Waits on a condition that nobody signals, or on a semaphore, as a careful C program does.
TIMED_WAIT = """
import ctypes, errno, sys, time
kind, clock, seconds = sys.argv[1], int(sys.argv[2]), float(sys.argv[3])
libc = ctypes.CDLL(None, use_errno=True)
attributes, condition, mutex, semaphore = ((ctypes.c_long * 16)() for _ in range(4))
libc.pthread_condattr_setclock(attributes, clock)
libc.pthread_cond_init(condition, attributes)
libc.pthread_mutex_lock(mutex)
libc.sem_init(semaphore, 0, 0)
end = time.clock_gettime_ns(clock) + int(seconds * 1e9)
deadline = (ctypes.c_long * 2)(*divmod(end, 10**9))
print("waiting", flush=True)
if kind == "semaphore":
    libc.sem_timedwait(semaphore, deadline)
    result = ctypes.get_errno()
else:
    while (result := libc.pthread_cond_timedwait(condition, mutex, deadline)) == 0:
        pass
print(errno.errorcode[result], "due" if time.clock_gettime_ns(clock) >= end else "early")
"""
CLOCK_IDS = {"monotonic": time.CLOCK_MONOTONIC, "wall": time.CLOCK_REALTIME}
TIMED_OUT = "ETIMEDOUT due\n"


@contextlib.contextmanager
def timed_wait(shim, kind, clock, seconds):
    """A process that has taken its deadline and is about to wait."""
    with subprocess.Popen(
            [sys.executable, "-I", "-S", "-c", TIMED_WAIT, kind, str(CLOCK_IDS[clock]),
             str(seconds)],
            env={**os.environ, **shim.environment}, stdout=subprocess.PIPE, bufsize=0) as process:
        try:
            assert process.stdout.readline() == b"waiting\n"
            yield process
        finally:
            process.kill()


def outcome(process):
    return process.communicate(timeout=20)[0].decode()


@pytest.mark.parametrize(("clock", "move"), [
    ("monotonic", Shim.skip), ("monotonic", Shim.hurry), ("wall", Shim.skip),
    ("wall", Shim.set_clock)])
def test_a_timed_wait_ends_when_its_time_is_skipped(shim, clock, move):
    with timed_wait(shim, "condition", clock, 3600) as process:
        move(shim, 3000)
        # The wait looks at the clock every 50 ms.
        with pytest.raises(subprocess.TimeoutExpired):
            process.wait(0.15)
        move(shim, 3600)
        assert outcome(process) == TIMED_OUT


@pytest.mark.parametrize("offset", [86_400, -86_400])
@pytest.mark.parametrize(("kind", "clock"), [
    ("condition", "monotonic"), ("condition", "wall"), ("semaphore", "wall")])
def test_earlier_offsets_do_not_change_the_length_of_a_timed_wait(shim, kind, clock, offset):
    shim.skip(3600)
    shim.set_clock(offset)
    with timed_wait(shim, kind, clock, 0.08) as process:
        assert outcome(process) == TIMED_OUT
