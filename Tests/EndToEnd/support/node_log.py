"""Reads a node's log."""

import json
from typing import Any

from driver.processes import Node


def logged(node: Node, message: str, *fields: str) -> list[tuple[Any, ...]]:
    """These fields of each complete line whose message contains the text."""
    lines = [json.loads(line) for line in node.log.read_text().split("\n")[:-1] if line[:1] == "{"]
    return [tuple(line[name] for name in fields) for line in lines if message in line["message"]]
