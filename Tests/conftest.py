"""The only way to skip a test: it raises NeedsRoot while an ordinary user runs it.

Tests talk only to this machine, so the developer's proxy variables are removed.
"""

import gc
import os

import clusters
import pytest
import quick_tier
from driver import waiting
from driver.privileges import NeedsRoot

for variable in ("http_proxy", "https_proxy", "all_proxy", "no_proxy"):
    os.environ.pop(variable, None)
    os.environ.pop(variable.upper(), None)

quick_tier.refuse_undeclared_programs()

# Each poll costs the test and the node over 2 ms: a tenth of a core at the default interval.
waiting.longest_poll_seconds = 0.1
gc.set_threshold(10_000)


def pytest_collection_finish():
    """Keeps the garbage collector from walking the imported modules again and again."""
    gc.freeze()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.excinfo and call.excinfo.errisinstance(NeedsRoot) and os.geteuid() != 0:
        report.outcome = "skipped"
        report.longrepr = (str(item.path), item.location[1] + 1, f"needs root {call.excinfo.value}")
    if report.failed:
        for node in (node for cluster in clusters.live for node in cluster.nodes):
            state = "running" if node.pid() else "not running"
            report.sections.append((f"{node.log} ({state})", node.log_tail()))
    return report
