"""Fixtures for the console's tests: real nodes, the fake Bot API and browser pages."""

import itertools
import os
import pathlib
import sys

import pytest

HERE = pathlib.Path(__file__).parent
sys.path[:0] = [str(HERE), str(HERE.parent)]
sys.path.append(str(HERE.parent / "EndToEnd" / "support"))

import builds  # noqa: E402
from clusters import cluster_maker  # noqa: E402
from context_pool import ContextPool  # noqa: E402
from driver.standin import StandIn  # noqa: E402
from driver.waiting import free_ports  # noqa: E402
from office import CONTEXT_OPTIONS, Office  # noqa: E402

RUNS = itertools.count(1)


def pytest_configure(config):
    config.addinivalue_line("markers", "alone: measures time, so nothing runs beside it")
    if not (config.option.collectonly or config.option.help):
        builds.update("roundhouse", "telegram-standin", "state-filler")
    config.pluginmanager.import_plugin("browsers")
    # Parsing the system's CA bundle is a third of a node's start, and no test needs it.
    os.environ["SSL_CERT_FILE"] = os.devnull


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    """Puts the longest tests first in the workers' shares, so that none of them runs last.

    With `--dist worksteal`, each worker starts with an equal run of consecutive tests.
    """
    workers = int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1"))
    longest = [item for item in items if item.path.name == "test_every_page.py"]
    others = iter([item for item in items if item.path.name != "test_every_page.py"])
    ordered = []
    for worker in range(workers):
        share = (len(items) - len(ordered)) // (workers - worker)
        own = longest[worker::workers]
        ordered += [*own, *itertools.islice(others, max(0, share - len(own)))]
    items[:] = [*ordered, *others]


@pytest.fixture(scope="session")
def standin(tmp_path_factory):
    """The fake Bot API. Each project has its own bot."""
    [port] = free_ports(1)
    with StandIn(port, tmp_path_factory.mktemp("standin") / "standin.log") as standin:
        yield standin


@pytest.fixture
def new_cluster(tmp_path_factory, standin):
    """Makes clusters that are not started yet. `changes` is merged into their configuration."""
    with cluster_maker(tmp_path_factory) as make:
        yield lambda nodes=1, quick_elections=False, tls=False, **changes: make(
            nodes, start=False, quick_elections=quick_elections, changes=changes,
            telegram=standin.url, tls=tls)


@pytest.fixture(scope="session")
def context_pool(chromium):
    return ContextPool(chromium, **CONTEXT_OPTIONS)


@pytest.fixture
def new_office(new_cluster, standin, chromium, context_pool):
    """Makes offices, each on a running cluster of its own."""
    made = []

    def make(nodes=1, **changes):
        cluster = new_cluster(nodes, **changes)
        cluster.start()
        made.append(Office(cluster, standin, chromium, next(RUNS), pool=context_pool))
        return made[-1]

    yield make
    for office in made:
        office.close()


@pytest.fixture
def office(new_office):
    """One node with one project."""
    return new_office()
