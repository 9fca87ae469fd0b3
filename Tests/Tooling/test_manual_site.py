"""The manual's site says what the Markdown says on GitHub, and a broken link fails its build."""

import json
import re
import shutil
import subprocess
from importlib.metadata import PathDistribution
from pathlib import Path

import pytest
import yaml
from builds import ROOT
from markdown_it import MarkdownIt
from packaging.specifiers import SpecifierSet

BLOCK = re.compile(r"</?(?:h[1-6]|[ou]l|li|pre|table|tr|t[dh]|blockquote|strong|em)\b")


@pytest.fixture(scope="module")
def site() -> Path:
    return Path(subprocess.check_output([ROOT / "cluster/build-manual"], text=True).strip())


def article(page: Path) -> str:
    return page.read_text().partition("<article")[2].partition("</article>")[0]


def test_pages_have_the_structure_and_anchors_that_github_gives_them(site):
    sources = [
        page for page in (ROOT / "docs").glob("*/*.md") if page.parent.name != "internals"]
    for source in [*sources, ROOT / "docs/getting-started.md"]:
        html = article(site / source.relative_to(ROOT / "docs").with_suffix(".html"))
        expected = MarkdownIt("commonmark").enable("table").render(source.read_text())
        assert BLOCK.findall(html) == BLOCK.findall(expected), source
        for anchor, heading in re.findall(r'<h\d id="(.*?)">(.*?)<a class="headerlink"', html):
            words = re.sub(r"<.*?>|&\w+;|[^\w\- ]", "", heading.lower())
            assert re.sub(r"_\d+$", "", anchor) == words.replace(" ", "-"), source


def test_every_link_leads_to_a_file_of_the_site(site):
    for page in site.rglob("*.html"):
        for target in set(re.findall(r'(?:href|src)="(?!\w+:)([^"#]+)', page.read_text())):
            path = (page.parent / target).resolve()
            assert path.exists() and path.is_relative_to(site.resolve()), (page, target)
    index = json.loads((site / "search/search_index.json").read_text())
    assert not [each for each in index["docs"] if re.match("internals|ARCH", each["location"])]


def test_no_page_has_an_inline_script_or_loads_a_file_from_the_network(site):
    forbidden = re.compile(r'<script>|<[^>]* on\w+="|<(?:script|link|img)[^>]*="(?:https?:)?//')
    assert [page for page in site.rglob("*.html") if forbidden.search(page.read_text())] == []


def test_the_reference_has_every_route_and_schema(site):
    description = yaml.load((ROOT / "docs/openapi.yaml").read_text(), yaml.CSafeLoader)
    html = "".join(map(article, site.glob("routes/*.html")))
    assert set(re.findall(r"<strong><code>([A-Z]+ /\S*)</code></strong>", html)) == {
        f"{method.upper()} {path}" for path, item in description["paths"].items()
        for method in item if method != "parameters"}
    assert all(f'id="{name.lower()}"' in html for name in description["components"]["schemas"])
    assert "|---" not in html


@pytest.mark.parametrize("target", ["agents.md#nowhere", "nowhere.md", "../internals/nowhere.md"])
def test_a_broken_link_fails_the_build_and_keeps_the_earlier_site(site, tmp_path, target):
    for name in ("docs", "cluster", "Sources"):
        shutil.copytree(ROOT / name, tmp_path / name)
    for name in ("CHANGELOG.md", "SECURITY.md"):
        shutil.copy(ROOT / name, tmp_path / name)
    shutil.copytree(site, tmp_path / ".build/manual")
    (tmp_path / ".build/manual-build").mkdir()
    (tmp_path / ".build/manual-build/venv").symlink_to(ROOT / ".build/manual-build/venv")
    with (tmp_path / "docs/guides/phones.md").open("a") as page:
        page.write(f"\n[Broken]({target})\n")
    built = subprocess.run(
        [tmp_path / "cluster/build-manual", "--no-install"], capture_output=True, text=True,
        check=False)
    assert (built.returncode, built.stdout) == (1, "") and "nowhere" in built.stderr
    assert (tmp_path / ".build/manual/version.txt").exists()


def test_the_packages_that_build_it_accept_the_python_of_debian_12(site):
    packages = ROOT.glob(".build/manual-build/venv/lib/*/site-packages/*.dist-info")
    needs = {
        each.name: PathDistribution(each).metadata.get("Requires-Python", "") for each in packages}
    assert len(needs) > 10
    assert not {name: need for name, need in needs.items() if "3.11.2" not in SpecifierSet(need)}
