"""What is loaded into a node to break its disk (shim.c) and its wall clock (libfaketime), and the
storm's small C programs, compiled when needed."""

import mmap
import pathlib
import shutil
import struct
import subprocess

from driver.privileges import NeedsRoot

HERE = pathlib.Path(__file__).resolve().parent
_FATAL, _DELAY, _ERRORS, _SYNCS = 0, 8, 16, 24
_BYTES = 32


def compiler():
    """A C compiler, or None: the Swift toolchain brings clang."""
    return next(filter(None, map(shutil.which, ("cc", "gcc", "clang"))), None)


def faketime():
    """The path of libfaketime for programs with threads, or None."""
    return next(pathlib.Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None)


def build(source, directory):
    """Compiles one of the C files here, a library when it is the shim; gives the result's path."""
    made = pathlib.Path(directory) / pathlib.Path(source).stem
    shared = ["-shared", "-fPIC", "-ldl"] if source == "shim.c" else []
    subprocess.run(
        [compiler(), "-O2", "-Wall", "-Wextra", "-Werror", "-o", str(made), str(HERE / source),
         *shared], check=True)
    return made


class Shim:
    """What one node's shim is told; it holds over the node's restarts."""

    def __init__(self, library, path):
        if not faketime():
            raise NeedsRoot("to install libfaketime (cluster/prepare chaos)")
        pathlib.Path(path).write_bytes(bytes(_BYTES))
        with open(path, "r+b") as file:
            self._map = mmap.mmap(file.fileno(), _BYTES)
        self._clock = pathlib.Path(f"{path}.clock")
        self.set_clock(0)
        self.environment = {
            "LD_PRELOAD": f"{library} {faketime()}", "STORM_CONTROL": str(path),
            "FAKETIME_TIMESTAMP_FILE": str(self._clock), "FAKETIME_NO_CACHE": "1",
            # Neither the monotonic clock is touched, nor waits that go by it, nor files' times.
            "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
            "NO_FAKE_STAT": "1"}

    def _set(self, place, value):
        self._map[place:place + 8] = struct.pack("<q", value)

    def _get(self, place):
        return struct.unpack("<q", self._map[place:place + 8])[0]

    @property
    def syncs(self):
        """How many syncs the node has asked for."""
        return self._get(_SYNCS)

    def set_clock(self, seconds):
        """Puts the wall clock off by this much."""
        # It is read at each look at the clock, and so must never be half written.
        written = self._clock.with_suffix(".new")
        written.write_text(f"{seconds:+.3f}\n")
        written.replace(self._clock)

    def kill_at_sync(self, count):
        """Kills the process in place of its sync of this number, counted from now; 0 heals."""
        self._set(_FATAL, self.syncs + count if count else 0)

    def slow_syncs(self, seconds):
        """Makes each sync take this much longer; 0 heals."""
        self._set(_DELAY, int(seconds * 1e6))

    def fail_syncs(self, count):
        """Lets so many of the next syncs fail; 0 heals."""
        self._set(_ERRORS, count)
