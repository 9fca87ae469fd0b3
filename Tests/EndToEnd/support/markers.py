"""Unique words for customer data, and a search for them in every byte of a cluster's files."""

import contextlib
import itertools
import pathlib
import secrets
import string
from collections.abc import Iterable, Iterator, Mapping

from clusters import LocalCluster
from driver.processes import Cluster, Node
from setup_folders import roundhouse

_backups = itertools.count()


def new_marker() -> str:
    """A word that occurs nowhere else."""
    return "".join(secrets.choice(string.ascii_lowercase) for _ in range(18))


def user_bytes(user: int) -> bytes:
    """A Telegram user ID as commands and rows encode it."""
    rest, written = 2 * user, b""
    while rest > 127:
        written += bytes([rest & 127 | 128])
        rest >>= 7
    return written + bytes([rest])


def _matches(
        paths: Iterable[pathlib.Path], markers: Mapping[str, str | bytes]) -> Iterator[str]:
    # The search index omits the prefix that a word shares with the one before it.
    needles = {name: marker if isinstance(marker, bytes) else marker[5:].encode()
               for name, marker in markers.items()}
    for path in paths:
        try:
            content = path.read_bytes()
        except (FileNotFoundError, IsADirectoryError):
            continue
        # The disk reserve is megabytes of zeros.
        if content == bytes(len(content)):
            continue
        yield from (f"{name} in {path.parent.name}/{path.name}"
                    for name, needle in needles.items() if needle in content)


def search(paths: Iterable[pathlib.Path], markers: Mapping[str, str | bytes]) -> set[str]:
    """A line "NAME in FILE" for each marker that a file contains."""
    return set(_matches(paths, markers))


def _files(cluster: Cluster) -> Iterator[pathlib.Path]:
    return (path for node in cluster.nodes for path in node.data.rglob("*"))


def on_disk(cluster: Cluster, markers: Mapping[str, str | bytes]) -> set[str]:
    """Searches every file in every node's data directory."""
    return search(_files(cluster), markers)


def back_up(node: Node) -> pathlib.Path:
    """Makes a new backup of a node."""
    file: pathlib.Path = node.path.parent / f"backup-{next(_backups)}.db"
    roundhouse("backup", "--config", node.path, "--to", file)
    return file


def in_backups(cluster: Cluster, markers: Mapping[str, str | bytes]) -> set[str]:
    """Makes a backup of every node and searches it."""
    return search(map(back_up, cluster.nodes), markers)


def assert_removed(cluster: LocalCluster, markers: Mapping[str, str | bytes]) -> None:
    """Skips time until no node's files have a marker, and then checks new backups."""
    # The assertion below says more than the timeout.
    with contextlib.suppress(TimeoutError):
        cluster.advance_until(
            "no marker remains", lambda: not any(_matches(_files(cluster), markers)))
    found = on_disk(cluster, markers) | in_backups(cluster, markers)
    assert not found, f"{len(found)} markers remain: {sorted(found)[:30]}"
