"""The only way to skip a test: it raises NeedsRoot while an ordinary user runs it."""

import os

import pytest
from driver.privileges import NeedsRoot


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.excinfo and call.excinfo.errisinstance(NeedsRoot) and os.geteuid() != 0:
        report.outcome = "skipped"
        report.longrepr = (str(item.path), item.location[1] + 1, f"needs root {call.excinfo.value}")
    return report
