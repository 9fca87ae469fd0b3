"""Runs each test in Firefox and in WebKitGTK, with one browser and one node per engine."""

import itertools
import pathlib
import sys

import pytest

sys.path.append(str(pathlib.Path(__file__).parent.parent / "inbox"))

from driver.configuration import make_cluster
from driver.processes import Cluster
from driver.waiting import free_ports
from EndToEnd.support.push_service import SETTINGS
from engine_desk import Desk
from office import Office
from remote_browsers import ENGINES
from tabs import Tab

# Above the numbers of the Chromium tests, which may share the fake Bot API with these.
RUNS = itertools.count(5000)


@pytest.fixture(scope="package", params=[
    pytest.param(name, marks=pytest.mark.xdist_group(name)) for name in ENGINES])
def engine(request, tmp_path_factory, standin):
    """A tab and a running cluster."""
    directory = tmp_path_factory.mktemp("cluster")
    make_cluster(
        directory, [free_ports(3)], telegram=standin.url,
        changes={"limits": {"diskReserveMiB": 16, "passwordCost": 10}, **SETTINGS})
    cluster = Cluster(directory, bound=True)
    try:
        cluster.start()
        with ENGINES[request.param](tmp_path_factory.mktemp(request.param)) as command:
            yield Tab(request.param, command), cluster
    finally:
        cluster.kill()


@pytest.fixture
def desk(engine, standin):
    """Ana's console in a new project, signed in and online. An uncaught error fails the test."""
    tab, cluster = engine
    desk = Desk(Office(cluster, standin, None, next(RUNS)), tab)
    try:
        desk.sign_in()
        yield desk
    finally:
        errors = tab.reset()
    assert errors == []
