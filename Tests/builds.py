"""The builds of this checkout, and the rule that keeps tests from running a stale program.

The build system decides what is out of date: a test run first builds the programs that it needs.
"""

import os
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
# The unoptimised build that `make run`, `make check` and `make test` share.
DEBUG = ROOT / ".build" / "debug"
RELEASE = ROOT / ".build" / "release"
# The build of `make test-all`. It has its own scratch path because its flags would
# invalidate the release build.
OPTIMISED = ROOT / ".build" / "tests" / "release"
# The arguments of `swift build` for each folder of programs.
ARGUMENTS: dict[Path, list[str]] = {
    DEBUG: [],
    RELEASE: ["-c", "release", "--static-swift-stdlib"],
    OPTIMISED: [
        "-c", "release", "--scratch-path", str(OPTIMISED.parent), "-debug-info-format", "none",
        "-Xswiftc", "-enable-testing", "-Xswiftc", "-enforce-exclusivity=checked"],
}
# The programs that this test run has already built, separated by commas. Child processes, such as
# pytest's workers, inherit the variable and do not build again.
BUILT = "ROUNDHOUSE_BUILT"
# The compiler and the simulation spend a tenth of their time in malloc. Nodes have their own.
MALLOC_OPTIONS = ["hugetlb=1", "tcache_count=4000", "top_pad=67108864"]
QUICK_MALLOC = ["GLIBC_TUNABLES=" + ":".join(f"glibc.malloc.{each}" for each in MALLOC_OPTIONS)]


def build_command(build: Path, targets: Iterable[str] = ()) -> list[str]:
    """The command that builds these programs and test targets, or by default everything."""
    # The tests' index for editors costs time but must stay: the package manager finds tests by it.
    return ["env", *QUICK_MALLOC, f"ROUNDHOUSE_TARGETS={','.join(sorted(targets))}",
            "swift", "build", *ARGUMENTS[build], "--build-tests"]


def swift_tests_command(build: Path, report: Path) -> list[str]:
    """The command that runs the Swift tests that were built last, and writes a JUnit report."""
    return ["env", *QUICK_MALLOC, str(build / "roundhousePackageTests.xctest"),
            "--testing-library", "swift-testing", "--xunit-output", str(report)]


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
            if subprocess.run(["env", *QUICK_MALLOC, *command], cwd=ROOT, check=False).returncode:
                sys.exit(f"No test was run: `{' '.join(command)}` failed.")
    os.environ[BUILT] = ",".join(sorted(built.union(wanted) - {""}))
