"""Records the range of the log in which a planned change of leader was the only event."""

import contextlib
import time
from collections.abc import Iterator
from typing import Any

# Long enough for the results of an earlier fault to be committed, and for a new leader to send.
SETTLE_SECONDS = 1.5
# A new leader has marked its predecessor's unfinished calls by this time.
TAKEOVER_SECONDS = 0.5


@contextlib.contextmanager
def planned_change(storm: Any, leader: int, text: str) -> Iterator[None]:
    """Surrounds an operator's action on the leader of a calm cluster. No other fault can begin
    meanwhile, because this blocks the storm's thread."""
    elections = election_count(storm)
    time.sleep(SETTLE_SECONDS)
    if storm.leader() != leader:
        yield
        return
    storm.mark_start()
    history = storm.history
    call = history.invoke("planned-change", text=text, first=history.seen_index)
    yield
    time.sleep(TAKEOVER_SECONDS)
    call.ok(last=history.seen_index, elections=election_count(storm) - elections)


def election_count(storm: Any) -> int:
    """How often a node has missed its leader. A transfer of leadership skips the pre-vote."""
    return sum(path.read_bytes().count(b'"role":"preCandidate"')
               for path in storm.cluster.directory.glob("node*.log"))
