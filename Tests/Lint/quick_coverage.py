"""The rule that keeps every feature in the quick tier, which `make test` runs."""

import sys
from pathlib import Path

import catalogue
from builds import ROOT

# The suites that test the product through real processes.
SUITES = ("EndToEnd", "Console")
# The quick tier installs neither Firefox nor WebKit.
OTHER_BROWSERS = Path("Tests/Console/engines")


def problems(root: Path) -> list[str]:
    """Each feature's folder under Sources, and each folder of these suites, needs a quick test."""
    tests = [test for test in catalogue.python_tests(root) if test.suite in SUITES]
    quick = [test for test in tests if test.is_quick]
    features = {
        path.name: path.relative_to(root)
        for path in sorted(root.glob("Sources/*/Features/*")) if path.is_dir()}
    named = {feature: test for test in quick for feature in test.features}
    folders = {test.file.parent for test in tests} - {test.file.parent for test in quick}
    return [
        *(f"{place}: the tier of this test cannot be read; see docs/internals/testing.md"
          for place in catalogue.unreadable_places(root)),
        *(f"{path} has no quick test: mark an end-to-end test of its main path with "
          f'@pytest.mark.quick("{name}")' for name, path in features.items() if name not in named),
        *(f"{test.full_name} names the feature {name}, which has no folder in Sources/*/Features"
          for name, test in named.items() if name not in features),
        *(f"{folder} has no quick test: mark one with @pytest.mark.quick"
          for folder in sorted(folders - {OTHER_BROWSERS}))]


if __name__ == "__main__":
    sys.exit("\n".join(problems(ROOT)) or None)
