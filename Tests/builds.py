"""The builds of this checkout, and the rule that keeps tests from running a stale program.

The build system decides what is out of date: a test run first builds the programs that it needs.
"""

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
DEBUG = ROOT / ".build" / "debug"
RELEASE = ROOT / ".build" / "release"
# The build of `make test`. It has its own scratch path because its flags would
# invalidate the release build.
OPTIMISED = ROOT / ".build" / "tests" / "release"
LOCATION_OF_OPTIMISED = ["-c", "release", "--scratch-path", str(OPTIMISED.parent)]
# The arguments of `swift build` for each folder of programs.
ARGUMENTS: dict[Path, list[str]] = {
    DEBUG: [],
    RELEASE: ["-c", "release", "--static-swift-stdlib"],
    OPTIMISED: [
        *LOCATION_OF_OPTIMISED, "-debug-info-format", "none", "-Xswiftc", "-enable-testing",
        "-Xswiftc", "-enforce-exclusivity=checked"],
}
# The programs that this test run has already built, separated by commas. Child processes, such as
# pytest's workers, inherit the variable and do not build again.
BUILT = "ROUNDHOUSE_BUILT"


def update(*programs: str) -> None:
    """Brings the programs up to date and points ROUNDHOUSE_BIN at them; exits if a build fails.

    Without ROUNDHOUSE_BIN the debug build is used. A folder that is not a build of this checkout,
    such as an old release, is used as it is.
    """
    folder = Path(os.environ.get("ROUNDHOUSE_BIN") or DEBUG).absolute()
    os.environ["ROUNDHOUSE_BIN"] = str(folder)
    built = set(os.environ.get(BUILT, "").split(","))
    wanted = [program for program in programs if program not in built]
    if not wanted:
        return
    build = next((each for each in ARGUMENTS if each.resolve() == folder.resolve()), None)
    if build is None:
        print(f"Testing the programs in {folder} (ROUNDHOUSE_BIN) as they are.", file=sys.stderr)
    else:
        for program in wanted:
            command = ["swift", "build", *ARGUMENTS[build], "--product", program]
            # Through env, so that a missing compiler is reported like any other failure.
            if subprocess.run(["env", *command], cwd=ROOT, check=False).returncode:
                sys.exit(f"No test was run: `{' '.join(command)}` failed.")
    os.environ[BUILT] = ",".join(sorted(built.union(wanted) - {""}))
