"""Every text that the scripts use exists in every language and is loaded, and there is no other."""

import json
import re

import pytest
from asset_files import FOLDER, LOCALES, SCRIPTS, static_imports, texts

pytestmark = pytest.mark.quick

CATALOGUES = sorted(LOCALES.rglob("*.json"))
LANGUAGES = sorted(path.stem for path in LOCALES.glob("*.json"))
FEATURES = {path.stem for path in LOCALES.glob("*/*.json")}
ENGLISH = texts("en")
SOURCES = {path: path.read_text() for path in SCRIPTS}
# Only a top-level await holds back the module and its importers.
TOP_LEVEL_AWAIT = re.compile(r"^await [^;]*;", re.MULTILINE)


def placeholders(entry):
    forms = [entry] if isinstance(entry, str) else entry.values()
    return {name for form in forms for name in re.findall(r"\{(\w+)\}", form)}


def feature_of(key):
    """The feature whose catalogue holds a key, or None for the catalogue of the first load."""
    prefix = key.split(".")[0]
    return prefix if prefix in FEATURES else None


def keys_used(source):
    literals = set(re.findall(r"'([\w.]+)'", source))
    # A key that is completed at run time, such as `range.preset.${name}`.
    prefixes = tuple(re.findall(r"`([a-z]\w*\.(?:\w+\.)*)\$\{", source))
    return {key for key in ENGLISH if key in literals or key.startswith(prefixes)}


def features_loaded(module):
    """The features whose texts have arrived when the code of a module runs."""
    return {
        feature for each in {module, *static_imports(module)}
        for statement in TOP_LEVEL_AWAIT.findall(SOURCES[each])
        for feature in re.findall(r"\bloadTexts\('(\w+)'\)", statement)}


@pytest.mark.parametrize("language", [each for each in LANGUAGES if each != "en"])
def test_a_translation_has_the_english_keys_and_placeholders(language):
    catalogue = texts(language)
    assert set(catalogue) == set(ENGLISH)
    differing = [k for k in ENGLISH if placeholders(catalogue[k]) != placeholders(ENGLISH[k])]
    assert differing == []


@pytest.mark.parametrize("path", CATALOGUES, ids=lambda path: str(path.relative_to(LOCALES)))
def test_keys_are_sorted_unique_and_in_the_catalogue_of_their_prefix(path):
    keys = [key for key, _ in json.loads(path.read_text(), object_pairs_hook=list)]
    assert keys and keys == sorted(set(keys))
    feature = None if path.parent == LOCALES else path.stem
    assert [key for key in keys if feature_of(key) != feature] == []


@pytest.mark.parametrize("language", LANGUAGES)
def test_plurals_have_a_general_form(language):
    assert all(isinstance(entry, str) or "other" in entry for entry in texts(language).values())


def test_every_key_that_a_script_uses_exists():
    used = set(re.findall(r"\b(?:t|parts)\(\s*'([\w.]+)'", "\n".join(SOURCES.values())))
    assert sorted(used - set(ENGLISH)) == []


def test_every_key_is_used():
    assert sorted(set(ENGLISH) - keys_used("\n".join(SOURCES.values()))) == []


def test_every_module_loads_the_catalogues_that_it_uses():
    missing = [
        f"{module.relative_to(FOLDER)} needs: await loadTexts('{feature}');"
        for module, source in SOURCES.items()
        for feature in {feature_of(key) for key in keys_used(source)} - {None}
        if feature not in features_loaded(module)]
    assert missing == []


def test_a_module_loads_only_catalogues_that_exist_and_that_it_uses():
    needless = [
        f"{module.relative_to(FOLDER)} loads {feature}"
        for module, source in SOURCES.items()
        for feature in re.findall(r"\bloadTexts\('(\w+)'\)", source)
        if feature not in {feature_of(key) for key in keys_used(source)}]
    assert needless == []


def test_the_first_load_needs_no_feature_catalogue():
    assert features_loaded(FOLDER / "app.js") == set()
