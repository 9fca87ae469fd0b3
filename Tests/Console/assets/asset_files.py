"""The console's source files."""

import json
import pathlib
import re

FOLDER = pathlib.Path(__file__).resolve().parents[3] / "Sources" / "Console" / "Assets"
FILES = sorted(path for path in FOLDER.rglob("[!.]*") if path.is_file())
TEXT_FILES = [path for path in FILES if path.suffix != ".png"]
SCRIPTS = [path for path in FILES if path.suffix == ".js"]
LOCALES = FOLDER / "locales"
STATIC_IMPORT = re.compile(
    r"""^\s*(?:import\s*|(?:import|export)\b[\w\s{},*$]*?\bfrom\s*)['"]([^'"]+)['"]""",
    re.MULTILINE)


def static_imports(module: pathlib.Path) -> set[pathlib.Path]:
    """The modules that run before a module: its static imports, and theirs."""
    needed: set[pathlib.Path] = set()
    unread = [module]
    while unread:
        module = unread.pop()
        found = {(module.parent / s).resolve() for s in STATIC_IMPORT.findall(module.read_text())}
        unread += found - needed
        needed |= found
    return needed


def texts(language: str) -> dict[str, str | dict[str, str]]:
    """The entries of all of a language's catalogues."""
    paths = [LOCALES / f"{language}.json", *LOCALES.glob(f"{language}/*.json")]
    return {key: entry for path in paths for key, entry in json.loads(path.read_text()).items()}
