"""Checks the links between Markdown files, and the manual's paths in source files."""

import functools
import re
from pathlib import Path

import pytest
from manual_pages import DOCS, ROOT, anchors, prose, relative_links

pytestmark = pytest.mark.quick

FOLDERS = [".ci", "Sources", "Tests", "chaos", "cluster", "docs"]
SOURCE_SUFFIXES = {
    "", ".c", ".css", ".h", ".html", ".js", ".json", ".py", ".swift", ".txt", ".yaml"}


@functools.cache
def project_files() -> list[Path]:
    paths = [*ROOT.iterdir(), *(path for name in FOLDERS for path in (ROOT / name).rglob("*"))]
    return sorted(path for path in paths if path.is_file())


def is_valid(target: str, base: Path, page: Path | None = None) -> bool:
    """Whether a link's file exists and has the link's anchor. A bare anchor refers to `page`."""
    name, _, anchor = target.partition("#")
    path = base / name if name else page
    return path.exists() and (not anchor or anchor in anchors(path))


def test_every_relative_link_and_anchor_exists():
    links = [
        (page, target) for page in project_files() if page.suffix == ".md"
        for target in relative_links(prose(page))]
    assert len(links) > 100
    broken = [
        f"{page.relative_to(ROOT)}: {target}" for page, target in links
        if not is_valid(target, page.parent, page)]
    assert not broken, "\n".join(broken)


def test_every_page_named_in_a_source_file_exists():
    mentions = [
        (path, target) for path in project_files() if path.suffix in SOURCE_SUFFIXES
        for target in re.findall(
            r"doc(?<![\w/]doc)s/[\w./#-]*\w", path.read_text(errors="replace"))]
    assert len(mentions) > 10
    broken = [
        f"{path.relative_to(ROOT)}: {target}" for path, target in mentions
        if not is_valid(target, ROOT)]
    assert not broken, "\n".join(broken)


def test_the_index_lists_every_page():
    index = DOCS / "README.md"
    assert str(index.relative_to(ROOT)) in relative_links(prose(ROOT / "README.md"))
    listed = {index} | {DOCS / target for target in relative_links(prose(index))}
    missing = sorted(str(page.relative_to(ROOT)) for page in set(DOCS.rglob("*.md")) - listed)
    assert not missing, "\n".join(missing)
