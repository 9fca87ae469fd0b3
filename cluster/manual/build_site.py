"""build_site.py FOLDER: builds the manual's site. cluster/build-manual calls this script.

The pages are written for GitHub, so MkDocs gets adapted copies of them. The manual's index decides
which pages the site has, and gives the navigation.
"""

import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import route_reference
import yaml

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
DOCS = ROOT / "docs"
INDEX = DOCS / "README.md"
OPENAPI = DOCS / "openapi.yaml"
LEFT_OUT_SECTION = re.compile(r"^## For contributors\n.*?(?=^## |\Z)", re.MULTILINE | re.DOTALL)
# Code comes first, so that no link is found inside it.
CODE_OR_LINK = re.compile(
    r"(?P<ticks>`+).+?(?P=ticks)|\[(?P<text>[^\[\]]*)\]\((?P<target>[^)\s]+)\)", re.DOTALL)
LIST_MARKER = re.compile(r"(?:[-*]|\d+\.) +")
INLINE_SCRIPT = re.compile(r"<script>(.*?)</script>", re.DOTALL)
UNUSED = ["404.html", "sitemap.xml*", "**/*.map", "assets/images", "assets/javascripts/lunr"]

Navigation = list[dict[str, "str | Navigation"]]


def place_of(source: Path) -> str:
    """The path of a repository's file among the site's sources."""
    if source.is_relative_to(DOCS):
        return str(source.relative_to(DOCS))
    # A browser shows an example as text, whatever its own extension.
    return source.name.lower() if source.suffix == ".md" else f"examples/{source.name}.txt"


def relative(place: str, page: str) -> str:
    return os.path.relpath(place, Path(page).parent)


def indent_lists(markdown: str) -> str:
    """Unlike GitHub, MkDocs needs an item's content indented by four spaces, and an empty line
    between a paragraph and the next item."""
    lines = []
    # The column at which the content of each open list item begins.
    columns: list[int] = []
    is_code = follows_marker = False
    for line in markdown.splitlines():
        text = line.lstrip(" ")
        if not text:
            lines.append("")
            follows_marker = False
            continue
        column = len(line) - len(text)
        while columns and column < columns[-1]:
            columns.pop()
        line = "    " * len(columns) + line[columns[-1] if columns else 0:]
        if text.startswith("```"):
            is_code = not is_code
        elif not is_code and (marker := LIST_MARKER.match(text)):
            if not follows_marker:
                lines.append("")
            follows_marker = True
            columns.append(column + marker.end())
        lines.append(line)
    return "\n".join(lines) + "\n"


class Sources:
    """The folder of pages and files from which MkDocs builds the site."""

    def __init__(self, folder: Path):
        self.folder = folder
        self.pages = {INDEX: LEFT_OUT_SECTION.sub("", INDEX.read_text())}
        for _, target in re.findall(r"\[(.+?)\]\((\S+?\.md)\)", self.pages[INDEX]):
            page = (DOCS / target).resolve()
            self.pages[page] = page.read_text()

    def add(self, place: str, content: bytes) -> None:
        (self.folder / place).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / place).write_bytes(content)

    def add_page(self, page: Path) -> None:
        text = CODE_OR_LINK.sub(lambda found: self.link(page, found), self.pages[page])
        self.add(place_of(page), indent_lists(text).encode())

    def link(self, page: Path, found: re.Match[str]) -> str:
        """The link as the site has it. Adds the picture or example that it names."""
        if not found["target"] or re.match(r"#|[a-z]+:", found["target"]):
            return found[0]
        name, mark, anchor = found["target"].partition("#")
        target = (page.parent / name).resolve()
        if not target.exists():
            sys.exit(f"{page.relative_to(ROOT)} links to {name}, which does not exist")
        place = route_reference.OVERVIEW if target == OPENAPI else place_of(target)
        is_example = target.is_relative_to(ROOT / "cluster") and target.suffix != ".md"
        if target.is_file() and (is_example or target.suffix == ".png"):
            self.add(place, target.read_bytes())
        elif target != OPENAPI and target not in self.pages:
            hint = f"See {target.relative_to(ROOT)} in the source code"
            return f'<abbr title="{hint}">{found["text"]}</abbr>'
        return f"[{found['text']}]({relative(place, place_of(page))}{mark}{anchor})"

    def navigation(self, routes: Navigation) -> Navigation:
        """One section for each heading of the index, with the pages in its table."""
        opening, *sections = self.pages[INDEX].split("\n## ")

        def entries(text: str) -> Navigation:
            links = re.findall(r"\[(.+?)\]\((\S+?)\)", text)
            files = ((title, (DOCS / target).resolve()) for title, target in links)
            return [
                {"Route reference": routes} if file == OPENAPI
                else {title[0].upper() + title[1:]: place_of(file)} for title, file in files]

        roles: Navigation = [{each.partition("\n")[0]: entries(each)} for each in sections]
        return [{"Start": [{"Contents": place_of(INDEX)}, *entries(opening)]}, *roles]


def move_inline_scripts(site: Path) -> None:
    """The site shares the console's origin, where no inline script may run."""
    for page in site.rglob("*.html"):
        html = page.read_text()
        for script in set(INLINE_SCRIPT.findall(html)):
            digest = hashlib.sha256(script.encode()).hexdigest()[:8]
            place = f"assets/javascripts/inline.{digest}.js"
            (site / place).write_text(script)
            address = relative(place, str(page.relative_to(site)))
            html = html.replace(f"<script>{script}</script>", f'<script src="{address}"></script>')
        page.write_text(html)


def main(site: Path) -> int:
    release = (ROOT / "Sources/Base/Release.swift").read_text()
    [version] = re.findall(r'let version = "(.+)"', release)
    with tempfile.TemporaryDirectory() as scratch:
        sources = Sources(Path(scratch, "pages"))
        for page in sources.pages:
            sources.add_page(page)
        routes: Navigation = []
        description = yaml.load(OPENAPI.read_text(), yaml.CSafeLoader)
        for title, place, text in route_reference.pages(description):
            sources.add(place, indent_lists(text).encode())
            routes.append({title: place})
        for file in (OPENAPI, HERE / "manual.css", ROOT / "Sources/Console/Assets/icon.svg"):
            sources.add(file.name, file.read_bytes())
        sources.add("version.txt", f"{version}\n".encode())

        settings = Path(scratch, "mkdocs.yml")
        settings.write_text((HERE / "mkdocs.yml").read_text() + yaml.safe_dump({
            "docs_dir": "pages", "site_dir": str(site), "copyright": f"Roundhouse {version}",
            "nav": sources.navigation(routes)}))
        # --quiet would also hide the warnings that fail a strict build.
        built = subprocess.run(
            [sys.executable, "-m", "mkdocs", "build", "--config-file", settings], check=False,
            capture_output=True, text=True, env=dict(os.environ, NO_MKDOCS_2_WARNING="1"))
    if built.returncode:
        print(built.stdout + built.stderr, file=sys.stderr)
        return 1
    for path in [path for pattern in UNUSED for path in site.glob(pattern)]:
        if path.is_dir():
            shutil.rmtree(path)
        else:
            path.unlink()
    move_inline_scripts(site)
    return 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
