"""Waiting for conditions, and ports to listen on."""

import contextlib
import http.client
import itertools
import os
import secrets
import socket
import threading
import time

# Polls without being a sleep that hopes: the condition ends the wait.
_POLL_SECONDS = 0.02
# A wait that goes on polls less and less often, down to this interval. The tests raise it; the
# benchmarks, which time their waits, do not.
longest_poll_seconds = _POLL_SECONDS
_never = threading.Event()


def pause(seconds):
    """Lets time pass where time itself is the point (a paced load, a period of calm)."""
    _never.wait(max(0.0, seconds))


def wait_until(what, condition, seconds=20.0, every=None):
    """Polls until the condition gives something true, and gives it. Connection errors and answers
    that can't be read mean not yet; past the deadline a TimeoutError says what was awaited."""
    begun = time.monotonic()
    deadline = begun + seconds
    last = None
    while True:
        try:
            value = condition()
            if value:
                return value
            last = value
        except (OSError, ValueError, KeyError, http.client.HTTPException) as error:
            last = repr(error)
        if time.monotonic() >= deadline:
            raise TimeoutError(f"{what}: not within {seconds} s (last: {last})")
        interval = min(max(_POLL_SECONDS, (time.monotonic() - begun) / 10), longest_poll_seconds)
        _never.wait(interval if every is None else every)


# Below the range that the kernel gives to outgoing connections, so that none of those takes a
# port between our asking and the listener's start. Browsers refuse port 10080.
_first_port = 10_100
_last_port = 32_000
_given = set()


def _own_ports():
    """The ports of this process: tests that run beside each other have a part of them each."""
    parts = int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1"))
    part = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    size = (_last_port - _first_port) // parts
    return range(_first_port + part * size, _first_port + (part + 1) * size)


def free_ports(count):
    """Ports of 127.0.0.1 that nobody listens on now, never the same twice in one process."""
    return [free_base([0]) for _ in range(count)]


def free_base(offsets):
    """A number that gives such a port with each of the offsets added to it."""
    own = _own_ports()
    start = secrets.randbelow(len(own))
    for base in itertools.chain(own[start:], own[:start]):
        ports = [base + offset for offset in offsets]
        if all(port in own and port not in _given and _is_free(port) for port in ports):
            _given.update(ports)
            return base
    raise OSError("no free ports on 127.0.0.1")


def _is_free(port):
    with contextlib.closing(socket.socket()) as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
