"""Runs the checks of a release on the current commit: `make release-check`.

Each step that passes is recorded in .build/release-check/COMMIT, next to its output. Another run on
the same commit skips those steps, so it resumes after an interruption or a failure. Arguments
select steps, which then run in the given order.
"""

import os
import secrets
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# The quick steps come first, and the benchmark before the machine has run hot for hours.
STEPS = [
    "lint", "test-long", "bench-compare", "limits", "upgrade-test", "sim", "chaos", "lagging",
    "package-test", "tarball-test", "clone-test", "mutations"]
SHOWN_FAILURE_LINES = 30
# These would make a step test other programs, or less, than a release requires.
IGNORED_VARIABLES = {
    "ROUNDHOUSE_BIN", "ROUNDHOUSE_PREVIOUS_BIN", "ROUNDHOUSE_BUILT", "MAKEFLAGS", "MINUTES",
    "SECONDS", "FAULTS", "AGAINST"}


def git(*arguments: str) -> str:
    return subprocess.run(
        ["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def clean_commit() -> str:
    """The checked-out commit. Exits if files differ from it, as a pass would then prove nothing."""
    if changes := git("status", "--porcelain"):
        sys.exit(f"A release is a commit. Commit or remove these changes first:\n{changes}")
    return git("rev-parse", "HEAD")


def variables(step: str, folder: Path) -> list[str]:
    """The make variables of a step."""
    if step == "mutations":
        return [f"RECORD={folder / 'mutations.found'}"]
    if step == "sim":
        # New seeds for each commit, but the same ones again after a failure.
        first = folder / "sim.first"
        if not first.exists():
            first.write_text(str(secrets.randbelow(10**9)))
        return [f"FIRST={first.read_text()}", "SEEDS=1000"]
    return []


def run_step(step: str, folder: Path) -> bool:
    """Runs a step, and reports whether it passed."""
    log = folder / f"{step}.log"
    print(f"{step:<14} ", end="", flush=True)
    begun = time.monotonic()
    inherited = {name: os.environ[name] for name in os.environ.keys() - IGNORED_VARIABLES}
    with log.open("wb") as output:
        status = subprocess.run(
            ["make", "--no-print-directory", step, *variables(step, folder)], cwd=ROOT, check=False,
            env={**inherited, "ROUNDHOUSE_NO_SKIPS": "1"}, stdout=output, stderr=subprocess.STDOUT,
        ).returncode
    print(f"{'FAILED' if status else 'ok':<7} {(time.monotonic() - begun) / 60:4.0f} min")
    if status:
        for line in log.read_text(errors="replace").splitlines()[-SHOWN_FAILURE_LINES:]:
            print(f"  | {line}")
        print(f"  full output: {log.relative_to(ROOT)}")
    return status == 0


def main(wanted: list[str]) -> int:
    if unknown := [step for step in wanted if step not in STEPS]:
        sys.exit(f"Unknown step {unknown[0]}. The steps are: {' '.join(STEPS)}")
    commit = clean_commit()
    folder = ROOT / ".build" / "release-check" / commit
    folder.mkdir(parents=True, exist_ok=True)
    for step in wanted or STEPS:
        passed = folder / f"{step}.passed"
        if passed.exists():
            print(f"{step:<14} passed earlier")
            continue
        if not run_step(step, folder):
            return 1
        if clean_commit() != commit:
            sys.exit(f"The commit changed during `make {step}`, so its result does not count.")
        passed.touch()
    if left := [step for step in STEPS if not (folder / f"{step}.passed").exists()]:
        print(f"{commit[:8]} still needs: {' '.join(left)}")
    else:
        print(f"{commit[:8]} passed all {len(STEPS)} checks")
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit("interrupted; run `make release-check` again to resume")
