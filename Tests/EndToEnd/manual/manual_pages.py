"""Parses the manual's Markdown: code blocks, tables, headings and links."""

import dataclasses
import functools
import re
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
DOCS = ROOT / "docs"
FENCE = re.compile(r"^( *)```(\w*)\n(.*?)^\1```$", re.MULTILINE | re.DOTALL)


@dataclasses.dataclass
class Block:
    """A fenced code block, and the output that the page shows for it."""

    language: str
    text: str
    output: "Block | None" = None


def code_blocks(page: Path) -> list[Block]:
    """The page's blocks. A `text` or `json` block directly after a `sh` block is its output."""
    source, blocks, end = page.read_text(), [], 0
    for match in FENCE.finditer(source):
        block = Block(match[2], match[3])
        follows_command = blocks and blocks[-1].language == "sh" and not blocks[-1].output
        is_adjacent = not source[end:match.start()].strip()
        if block.language in ("text", "json") and follows_command and is_adjacent:
            blocks[-1].output = block
        else:
            blocks.append(block)
        end = match.end()
    return blocks


def prose(page: Path) -> str:
    """The page without its code blocks."""
    return FENCE.sub("", page.read_text())


def table_rows(page: Path, first_heading: str) -> list[dict[str, str]]:
    """The rows of all tables whose first column has this heading."""
    rows = []
    for table in re.findall(r"(?:^\|.*\n)+", prose(page), re.MULTILINE):
        heads, _, *body = (
            [cell.strip() for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
            for line in table.splitlines())
        if heads[0] == first_heading:
            rows += [dict(zip(heads, cells, strict=True)) for cells in body]
    return rows


@functools.cache
def anchors(page: Path) -> set[str]:
    """The anchors that GitHub generates for the page's headings."""
    found, uses = set(), Counter()
    for heading in re.findall(r"^#+ +(.*)$", prose(page), re.MULTILINE):
        name = re.sub(r"[^\w\- ]", "", heading.strip().lower()).replace(" ", "-")
        found.add(f"{name}-{uses[name]}" if uses[name] else name)
        uses[name] += 1
    return found


def relative_links(text: str) -> list[str]:
    """The targets of inline links, images and link definitions, except for absolute URLs."""
    text = re.sub(r"(`+)[^\n]+?\1", "code", text)
    targets = re.findall(r"\]\(([^)\s]+)[^)]*\)", text)
    targets += re.findall(r"^\[[^\]]+\]: +(\S+)", text, re.MULTILINE)
    return [target for target in targets if not re.match(r"[a-z]+:", target)]
