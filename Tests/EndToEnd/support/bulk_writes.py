"""Fills a node's log with many messages, at little cost."""

import contextlib
import http.client

from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import Answer
from driver.seeding import SECRET

# Webhooks that arrive together share their disk syncs.
CONNECTIONS = 16
# The lowest `trailingEntries`. A log is compacted when it is a quarter longer.
TRAIL = 100
SHORT_LOG = {"limits": {"trailingEntries": TRAIL}}


def unindexed_text(size: int) -> str:
    """A text of this many bytes that costs the search index no work."""
    return "\N{PARTY POPPER}" * (size // 4)


def write_many(desk: Desk, count: int, text: str = "Meanwhile", node: int = 1,
               user: int | None = None) -> list[int]:
    """Like so many calls of `Desk.write`, each for a new customer unless `user` is given."""
    updates = [new_update_id() for _ in range(count)]
    headers = {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET}
    with contextlib.ExitStack() as stack:
        connections = [
            stack.enter_context(contextlib.closing(
                http.client.HTTPConnection(desk.cluster[node].public, timeout=30)))
            for _ in range(CONNECTIONS)]
        for first in range(0, count, CONNECTIONS):
            batch = list(zip(connections, updates[first:first + CONNECTIONS]))
            for connection, update in batch:
                body = telegram.message_update(update, user or new_user(), text)
                connection.request("POST", desk.path, body, headers)
            for connection, _ in batch:
                answer = Answer(connection.getresponse())
                assert answer.status == 200, (answer.status, answer.body)
    return updates


def compact_logs(desk: Desk, node: int = 1, user: int | None = None) -> None:
    """Writes at a node until every running node has compacted away all the present entries.

    The cluster needs `SHORT_LOG`. Some of its time is skipped.
    """
    cluster, user = desk.cluster, user or new_user()
    nodes = cluster.running()
    last = max(int(each.status()["last"]) for each in nodes)
    write_many(desk, TRAIL + TRAIL // 4, node=node, user=user)

    def is_compacted() -> bool:
        # Entries that were stored together are removed together, so more may be needed.
        write_many(desk, 2, node=node, user=user)
        return all(int(each.status()["base"]) > last for each in nodes)

    cluster.advance_until("the logs are compacted", is_compacted)
