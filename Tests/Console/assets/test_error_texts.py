"""The console has a title for every error code of the API, and never parses an error's text."""

import re

import pytest
from asset_files import FOLDER, SCRIPTS, texts

pytestmark = pytest.mark.quick

# The modules that build a Problem and that show it.
SHOW_DETAIL = {"lib/api.js", "lib/notice.js"}
READS_DETAIL = re.compile(r"\b(?:problem|error|failure|body)\??\.detail\b")
MATCHES_DETAIL = re.compile(
    r"\bdetail\??\.(?:includes|match\w*|\w+With|\w*[iI]ndexOf|search|split|slice|replace\w*)\("
    r"|\.(?:test|exec|includes)\([\w.?]*\bdetail\b|\bdetail [!=]==? ['\"`]")


def test_every_documented_error_code_has_a_title():
    manual = (FOLDER.parents[2] / "docs/reference/error-codes.md").read_text()
    documented = set(re.findall(r"^\| `(\w+)` \| \d{3}", manual, re.MULTILINE))
    keys = " ".join(texts("en"))
    assert "not_found" in documented
    assert set(re.findall(r"\berror\.(\w+)\.title", keys)) == documented


@pytest.mark.parametrize("source", [
    "/zone/.test(reason.detail)", "/\"(.*)\"/s.exec(detail)", "each.detail.includes('url')",
    "detail?.startsWith('The')", "detail === 'Wrong.'",
])
def test_matching_on_detail_is_recognised(source):
    assert MATCHES_DETAIL.search(source)


def test_no_script_matches_on_the_detail_of_an_error():
    sources = {str(path.relative_to(FOLDER)): path.read_text() for path in SCRIPTS}
    offenders = [
        name for name, source in sources.items()
        if MATCHES_DETAIL.search(source)
        or (READS_DETAIL.search(source) and name not in SHOW_DETAIL)]
    assert offenders == [], "use the problem's code, field or rule"
