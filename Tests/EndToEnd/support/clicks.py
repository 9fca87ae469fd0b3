"""Shared by the tests of click retention: a browser's headers, and a count of stored clicks."""

import sqlite3

BROWSER = {
    "User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
    "Accept": "text/html"}
CLICKS = "t8"


def clicks_on_disk(node):
    """How many rows of clicks a running node has in state.db."""
    [path] = [*node.data.glob("state.db"), *node.data.glob("state-*.db")]
    database = sqlite3.connect(f"file:{path}?mode=ro", uri=True)
    try:
        return database.execute(f"SELECT count(*) FROM {CLICKS}").fetchone()[0]
    finally:
        database.close()
