"""Runs the demo's background loops."""

import contextlib
import http.client
import threading
import time
from collections.abc import Callable, Iterator

from driver.api import ApiError

# A request fails in these ways if its node is down, frozen or without a quorum.
REQUEST_FAILURES = (OSError, http.client.HTTPException, ApiError)
STOP_SECONDS = 5


@contextlib.contextmanager
def repeating(seconds: float, step: Callable[[], None]) -> Iterator[None]:
    """Calls `step` at this interval in a thread, also after one of its requests has failed."""
    stopping = threading.Event()

    def run() -> None:
        while not stopping.is_set():
            started = time.monotonic()
            with contextlib.suppress(*REQUEST_FAILURES):
                step()
            stopping.wait(started + seconds - time.monotonic())

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    try:
        yield
    finally:
        stopping.set()
        thread.join(STOP_SECONDS)
