"""Reads what a running node appends to its Raft log, which compaction hides from the metrics.

The layouts are those of `LogRow`, `EntryPayload` and `EvictionCommand`, which are released formats.
"""

import contextlib
import io
import sqlite3

from driver.processes import Node

COMMAND_ENTRY = 1
CARRIES_KEY, KEY_BYTES = 2, 24
RESTORE_COMMAND = 186


class LogGrowth:
    """The entries since this was created. Call `read` before the node can compact them."""

    def __init__(self, node: Node) -> None:
        self.bytes = 0
        self.restored_sessions = 0
        self._uri = f"{(node.data / 'log.db').as_uri()}?mode=ro"
        self._next = int(node.status()["durable"]) + 1

    def read(self) -> None:
        with contextlib.closing(sqlite3.connect(self._uri, uri=True)) as log:
            rows = log.execute(
                "SELECT first, body FROM batches WHERE first >= ? ORDER BY first", [self._next])
            for first, body in rows:
                if first != self._next:
                    raise RuntimeError(f"entry {self._next} was compacted before it was read")
                self.bytes += len(body)
                entries = io.BytesIO(body)
                while kind := entries.read(1):
                    _term, length = varint(entries), varint(entries)
                    payload = entries.read(length)
                    self._next += 1
                    if kind[0] == COMMAND_ENTRY:
                        self.restored_sessions += restored_sessions(payload)


def restored_sessions(payload: bytes) -> int:
    """The number of sessions in a `restore` command, and 0 for any other."""
    reader = io.BytesIO(payload)
    _version, flags = reader.read(2)
    _time, _client = varint(reader), reader.read(8)
    _sequence, _settled = varint(reader), varint(reader)
    if flags & CARRIES_KEY:
        reader.read(KEY_BYTES)
    return varint(reader) if reader.read(1) == bytes([RESTORE_COMMAND]) else 0


def varint(reader: io.BytesIO) -> int:
    value, shift = 0, 0
    while (byte := reader.read(1)[0]) & 0x80:
        value |= (byte & 0x7F) << shift
        shift += 7
    return value | byte << shift
