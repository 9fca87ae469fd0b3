"""Every text that the scripts use exists in every language, and no other."""

import json
import re

import pytest
from asset_files import FOLDER, SCRIPTS

CATALOGUES = {path.stem: json.loads(path.read_text()) for path in FOLDER.glob("locales/*.json")}
ENGLISH = CATALOGUES["en"]
SOURCE = "\n".join(path.read_text() for path in SCRIPTS)
# A key that is completed at run time, such as `range.preset.${name}`.
PREFIXES = tuple(re.findall(r"`([a-z]\w*\.(?:\w+\.)*)\$\{", SOURCE))


def placeholders(entry):
    forms = [entry] if isinstance(entry, str) else entry.values()
    return {name for form in forms for name in re.findall(r"\{(\w+)\}", form)}


@pytest.mark.parametrize("language", sorted(set(CATALOGUES) - {"en"}))
def test_a_translation_has_the_english_keys_and_placeholders(language):
    catalogue = CATALOGUES[language]
    assert set(catalogue) == set(ENGLISH)
    differing = [k for k in ENGLISH if placeholders(catalogue[k]) != placeholders(ENGLISH[k])]
    assert differing == []


@pytest.mark.parametrize("language", sorted(CATALOGUES))
def test_keys_are_sorted_and_plurals_have_a_general_form(language):
    catalogue = CATALOGUES[language]
    assert list(catalogue) == sorted(catalogue)
    assert all(isinstance(entry, str) or "other" in entry for entry in catalogue.values())


def test_every_key_that_a_script_uses_exists():
    used = set(re.findall(r"\b(?:t|parts)\(\s*'([\w.]+)'", SOURCE))
    assert sorted(used - set(ENGLISH)) == []


def test_every_key_is_used():
    literals = set(re.findall(r"'([\w.]+)'", SOURCE))
    assert [key for key in ENGLISH if key not in literals and not key.startswith(PREFIXES)] == []
