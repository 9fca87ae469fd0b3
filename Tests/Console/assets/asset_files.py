"""The console's source files."""

import pathlib

FOLDER = pathlib.Path(__file__).resolve().parents[3] / "Sources" / "Console" / "Assets"
FILES = sorted(path for path in FOLDER.rglob("[!.]*") if path.is_file())
SCRIPTS = [path for path in FILES if path.suffix == ".js"]
