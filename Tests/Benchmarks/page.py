"""Maintains the marked result blocks of the manual, by default in its benchmarks page."""

import pathlib
import textwrap
from collections.abc import Sequence

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs" / "internals" / "benchmarks.md"
COLUMNS = 120


def paragraph(text: str) -> list[str]:
    """The lines of a wrapped paragraph, followed by an empty line."""
    return [*textwrap.wrap(text, COLUMNS, break_on_hyphens=False), ""]


def table(header: Sequence[str], rows: Sequence[Sequence[object]]) -> list[str]:
    """The lines of a table, followed by an empty line. All columns but the first align right."""
    heading, *body = (f"| {' | '.join(map(str, cells))} |" for cells in [header, *rows])
    return [heading, "|---|" + "--:|" * (len(header) - 1), *body, ""]


def rewrite(name: str, facts: list[str], lines: list[str], path: pathlib.Path = PAGE) -> None:
    """Replaces the block `name` with the facts about the machine and the given lines."""
    begin, end = f"<!-- begin results: {name} -->", f"<!-- end results: {name} -->"
    text = path.read_text().splitlines()
    if begin not in text or end not in text[text.index(begin):]:
        raise RuntimeError(f"{path} needs the line {begin} followed by the line {end}")
    block = ["", *paragraph(f"Measured on {'; '.join(facts)}."), *lines]
    text[text.index(begin) + 1:text.index(end)] = block
    path.write_text("\n".join(text) + "\n")
