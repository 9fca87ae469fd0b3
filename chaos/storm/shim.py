"""What is loaded into a node to break its disk and move its clocks (shim.c), and the storm's small
C programs, compiled when needed."""

import mmap
import pathlib
import shutil
import subprocess

HERE = pathlib.Path(__file__).resolve().parent
_FATAL, _DELAY, _ERRORS, _SYNCS, _WALL, _SKIPPED, _HURRIED, _ENDED, _HANGING = range(9)
_BYTES = 72


def compiler():
    """A C compiler, or None: the Swift toolchain brings clang."""
    return next(filter(None, map(shutil.which, ("cc", "gcc", "clang"))), None)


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
        pathlib.Path(path).write_bytes(bytes(_BYTES))
        with open(path, "r+b") as file:
            # Each field is read and written whole, so the node never sees half a change.
            self._fields = memoryview(mmap.mmap(file.fileno(), _BYTES)).cast("q")
        self.environment = {"LD_PRELOAD": str(library), "STORM_CONTROL": str(path)}

    def _set(self, place, value):
        self._fields[place] = value

    def _get(self, place):
        return self._fields[place]

    @property
    def syncs(self):
        """How many syncs the node has asked for."""
        return self._get(_SYNCS)

    @property
    def ended_syncs(self) -> int:
        """How many of `syncs` are no longer in progress."""
        return int(self._get(_ENDED))

    def set_clock(self, seconds):
        """Puts the wall clock off by this much."""
        self._set(_WALL, round(seconds * 1e9))

    def skip(self, seconds: float) -> None:
        """Moves both clocks forward, so that the timers of this period are due at once."""
        self._set(_SKIPPED, self._get(_SKIPPED) + round(seconds * 1e9))

    def hurry(self, seconds: float) -> None:
        """Like `skip`, but leaves the wall clock alone."""
        self._set(_HURRIED, self._get(_HURRIED) + round(seconds * 1e9))

    def kill_at_sync(self, count):
        """Kills the process in place of its sync of this number, counted from now; 0 heals."""
        self._set(_FATAL, self.syncs + count if count else 0)

    def slow_syncs(self, seconds):
        """Makes each sync take this much longer; 0 heals."""
        self._set(_DELAY, int(seconds * 1e6))

    def hang_syncs(self, is_hanging: bool) -> None:
        """Blocks every sync. False heals, and also releases the syncs that are waiting."""
        self._set(_HANGING, int(is_hanging))

    def fail_syncs(self, count):
        """Lets so many of the next syncs fail; 0 heals."""
        self._set(_ERRORS, count)
