"""Runs LibreTranslate's own app and detector, with Apertium in place of its neural engine.

The arguments go to LibreTranslate. English and Spanish are translated into each other. The other
languages are there for the detector to choose from, and their texts come back unchanged.
"""

import importlib
import subprocess
import sys
from dataclasses import dataclass
from types import ModuleType, SimpleNamespace

CODES = ("en", "es", "bg", "de", "fr", "it", "nl", "pt", "ru", "uk")
MODES = {("en", "es"): "eng-spa", ("es", "en"): "spa-eng"}


@dataclass
class Translation:
    mode: str | None
    to_lang: "Language"

    def hypotheses(self, text: str, _count: int) -> list[SimpleNamespace]:
        if self.mode:
            text = subprocess.check_output(["apertium", "-u", self.mode], input=text, text=True)
        return [SimpleNamespace(value=text)]


@dataclass
class Language:
    code: str
    name: str

    @property
    def translations_from(self) -> list[Translation]:
        return [self.get_translation(each) for each in LANGUAGES]

    def get_translation(self, target: "Language") -> Translation:
        return Translation(MODES.get((self.code, target.code)), target)


LANGUAGES = [Language(code, code) for code in CODES]


def provide(name: str, **members: object) -> None:
    sys.modules[name] = ModuleType(name)
    vars(sys.modules[name]).update(members)


def main() -> None:
    # With models installed, LibreTranslate downloads nothing.
    provide("argostranslate", package=SimpleNamespace(get_installed_packages=lambda: list(MODES)),
            translate=SimpleNamespace(get_installed_languages=lambda: LANGUAGES))
    provide("argostranslatefiles", get_supported_formats=list)
    provide("argostranslatefiles.translatehtml", translate_html=None)
    provide("minisbd", download_models=None)
    importlib.import_module("libretranslate.main").main()


if __name__ == "__main__":
    main()
