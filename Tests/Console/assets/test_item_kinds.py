"""The console has a renderer for every kind of history item in the API, and for no other."""

import re

import pytest
import yaml
from asset_files import FOLDER

pytestmark = pytest.mark.quick


def test_the_table_of_renderers_has_exactly_the_kinds_of_the_api():
    description = yaml.load(
        (FOLDER.parents[2] / "docs/openapi.yaml").read_text(), Loader=yaml.CSafeLoader)
    item = description["components"]["schemas"]["HistoryItem"]["properties"]
    source = (FOLDER / "inbox/conversation/kinds.js").read_text()
    table = source.split("const RENDERERS = {\n")[1].split("\n};")[0]
    kinds = re.findall(r"^    (\w+)[:,]", table, re.MULTILINE)
    assert kinds == sorted({*item["kind"]["enum"], *item["opening"]["enum"]})
