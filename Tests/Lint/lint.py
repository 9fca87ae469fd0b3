"""`make lint`: runs every linter. The arguments are the paths for `swift format`.

ruff, mypy and Biome check the files that are not in exempt.txt. That list names the Python and
JavaScript files of release 0.1.0, at their current paths. tsc checks the console's files that are
not in untyped.txt, which names those that were written before the console had types.
"""

import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
FOLDERS = [".ci", "Sources", "Tests", "chaos", "cluster", "docs"]
# The lengths of the two lists. Lower one when you remove an entry; never raise it.
EXEMPT_COUNT = 194
UNTYPED_COUNT = 336
BIOME_VERSION = "2.4.10"


def exempt_list_problems(root: Path, entries: list[str], count: int) -> list[str]:
    """Checks that the list names existing files and has not grown. Needs no git history."""
    problems = [
        f"{entry} does not exist: correct the path or remove the entry"
        for entry in entries if not (root / entry).is_file()]
    if len(set(entries)) < len(entries):
        problems.append("an entry appears twice")
    if len(entries) > count:
        problems.append(f"the list grew from {count} to {len(entries)}: new files are not exempt")
    if len(entries) < count:
        problems.append(f"the list shrank: set its count in lint.py to {len(entries)}")
    return problems


def language(path: Path) -> str | None:
    """The language of a file, by its extension or, for a script, by its first line."""
    if path.suffix in (".js", ".mjs"):
        return "javascript"
    if path.suffix == ".py" or (not path.suffix and re.match(rb"#!.*python", path.read_bytes())):
        return "python"
    return None


def new_files(root: Path, exempt: list[str], wanted: str) -> list[str]:
    """The files of one language that are not exempt, including uncommitted ones."""
    paths = (path for folder in FOLDERS for path in (root / folder).rglob("*") if path.is_file())
    found = {str(path.relative_to(root)) for path in paths if language(path) == wanted}
    return sorted(found - set(exempt))


def is_test(root: Path, file: str) -> bool:
    """Whether the file is a conftest.py or belongs to a folder of pytest tests."""
    path = Path(file)
    in_suite = path.parts[0] == "Tests" and any(root.joinpath(*path.parts[:2]).glob("**/test_*.py"))
    return in_suite or path.name == "conftest.py"


def run(name: str, *command: str) -> bool:
    """Runs a command and prints one line, plus the output on failure. Returns whether it passed."""
    begun = time.monotonic()
    result = subprocess.run(
        command, cwd=ROOT, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, errors="replace")
    verdict = "FAILED" if result.returncode else "ok"
    print(f"{name:<22} {verdict:<8} {time.monotonic() - begun:5.0f} s", flush=True)
    if result.returncode:
        # Swift Testing also prints a line for each test that starts or passes.
        lines = result.stdout.splitlines()
        print(*(line for line in lines if not line.startswith(("◇", "✔"))), sep="\n", flush=True)
    return result.returncode == 0


def find_biome() -> str | None:
    """The pinned Biome: from PATH, or else installed from conda-forge into .build."""
    if found := shutil.which("biome"):
        version = subprocess.run([found, "--version"], capture_output=True, text=True, check=False)
        if BIOME_VERSION in version.stdout.split():
            return found
    prefix = ROOT / ".build" / f"biome-{BIOME_VERSION}"
    program = prefix / "bin" / "biome"
    if not program.exists() and shutil.which("micromamba"):
        run("install Biome", "micromamba", "create", "--yes", "--prefix", str(prefix),
            "--override-channels", "--channel", "conda-forge", f"biome=={BIOME_VERSION}")
    return str(program) if program.exists() else None


def lint_javascript(files: list[str]) -> bool:
    if not files:
        return True
    biome = find_biome()
    if biome is None:
        print(f"Biome {BIOME_VERSION} is missing. Install micromamba and run make lint again, "
              f"or run: npm install --global @biomejs/biome@{BIOME_VERSION}")
        return False
    return run("Biome", biome, "lint", "--error-on-warnings", "--diagnostic-level=warn",
               f"--config-path={HERE / 'biome.json'}", *files)


def main(swift_paths: list[str]) -> int:
    exempt = (HERE / "exempt.txt").read_text().splitlines()
    untyped = (HERE / "untyped.txt").read_text().splitlines()
    problems = [
        *(f"exempt.txt: {each}" for each in exempt_list_problems(ROOT, exempt, EXEMPT_COUNT)),
        *(f"untyped.txt: {each}" for each in exempt_list_problems(ROOT, untyped, UNTYPED_COUNT))]
    for problem in problems:
        print(f"Tests/Lint/{problem}")
    console = [
        file for file in new_files(ROOT, untyped, "javascript")
        if file.startswith(("Sources", "cluster"))]
    python = new_files(ROOT, exempt, "python")
    typed = [file for file in python if not is_test(ROOT, file)]
    passed = [
        not problems,
        run("quick tier", "env", "PYTHONPATH=Tests", sys.executable, f"{HERE}/quick_coverage.py"),
        run("ruff", sys.executable, "-m", "ruff", "check", f"--config={HERE}/ruff.toml", *python),
        run("mypy", sys.executable, "-m", "mypy", f"--config-file={HERE}/mypy.ini", *typed),
        lint_javascript(new_files(ROOT, exempt, "javascript")),
        run("tsc", sys.executable, f"{HERE}/console_types.py", *console),
        run("manual", str(ROOT / "cluster" / "build-manual")),
        run("swift format", "swift", "format", "lint", "--strict", "--recursive", "--parallel",
            *swift_paths),
        run("TidyTests", "swift", "test", "--disable-xctest", "--package-path", str(HERE),
            "--scratch-path", str(ROOT / ".build" / "lint")),
    ]
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
