"""Fixtures of the end-to-end tests: real processes on free ports in temporary directories."""

import os
import pathlib
import subprocess
import sys

import pytest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT / "Tests" / "EndToEnd" / "support"))
sys.path.insert(0, str(ROOT / "chaos" / "failover"))

import builds  # noqa: E402
from clusters import cluster_maker  # noqa: E402
from desk import Desk, keep_consoles_open  # noqa: E402
from driver.standin import StandIn  # noqa: E402
from driver.waiting import free_ports  # noqa: E402


def pytest_configure(config):
    """A test that hangs fails by its name; one that measures time runs with none beside it."""
    if not (config.option.collectonly or config.option.help):
        builds.update("roundhouse", "telegram-standin", "state-filler")
    config.pluginmanager.import_plugin("browsers")
    # Parsing the system's CA bundle is a third of a node's start, and no test needs it.
    os.environ["SSL_CERT_FILE"] = os.devnull
    config.addinivalue_line("markers", "alone: what it measures is time, so nothing runs beside it")
    if config.pluginmanager.hasplugin("timeout"):
        config.option.timeout = config.option.timeout or 180


def pytest_runtest_setup():
    keep_consoles_open()


@pytest.fixture(scope="session")
def standin(tmp_path_factory):
    """One stand-in for all tests that don't disturb it; bots are added per desk."""
    [port] = free_ports(1)
    with StandIn(port, tmp_path_factory.mktemp("standin") / "standin.log") as standin:
        yield standin


@pytest.fixture
def new_cluster(tmp_path_factory):
    """Makes clusters for one test."""
    with cluster_maker(tmp_path_factory) as make:
        yield make


@pytest.fixture(scope="module")
def module_cluster(tmp_path_factory):
    """Makes clusters for a module."""
    with cluster_maker(tmp_path_factory) as make:
        yield make


def share_cluster(tmp_path_factory, standin, nodes):
    with cluster_maker(tmp_path_factory) as make:
        shared = make(nodes, telegram=standin.url)
        shared.before_step.append(lambda: pytest.fail("A shared clock must not move."))
        yield shared
        # Whatever the tests did: every node still runs, and all agree.
        assert shared.running() == shared.nodes
        assert len({status["digest"] for status in shared.wait_level()}) == 1


@pytest.fixture(scope="session")
def cluster(tmp_path_factory, standin):
    """One node, or three in `make lagging`, that every test may use and none may hurt."""
    yield from share_cluster(tmp_path_factory, standin, None)


@pytest.fixture(scope="session")
def three_nodes(tmp_path_factory, standin):
    """Like `cluster`, for tests of what passes between nodes."""
    yield from share_cluster(tmp_path_factory, standin, 3)


def make_desks(request, standin):
    """Makes desks on a shared cluster, by default `cluster`. Closes their consoles in the end."""
    desks = []

    def make(*names, on=None, **settings):
        on = on or request.getfixturevalue("cluster")
        desk = Desk(on, on.standin or standin, names, **settings)
        desks.append(desk)
        return desk

    yield make
    for desk in desks:
        desk.close()


@pytest.fixture
def new_desk(request, standin):
    """Makes desks (a project of its own, with agents) for one test."""
    yield from make_desks(request, standin)


@pytest.fixture(scope="module")
def shared_desk(request, standin):
    """Makes desks for a module whose tests differ by their customers alone: passwords take time."""
    yield from make_desks(request, standin)


@pytest.fixture(scope="session")
def certificates(tmp_path_factory):
    """An authority with a certificate for 127.0.0.1 and one for another host."""
    folder = tmp_path_factory.mktemp("certificates")

    def openssl(*arguments):
        subprocess.run(["openssl", *map(str, arguments)], cwd=folder, check=True,
                       capture_output=True)

    openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
            "-nodes", "-keyout", "ca.key", "-out", "ca.pem", "-days", "30",
            "-subj", "/CN=Test authority")
    # With an uploaded certificate, Telegram looks for an IP address among the DNS names.
    for name, alternative in [
            ("good", "IP:127.0.0.1,DNS:localhost,DNS:127.0.0.1"), ("other", "DNS:example.org")]:
        (folder / f"{name}.ext").write_text(f"subjectAltName={alternative}\n")
        openssl("req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                "-keyout", f"{name}.key", "-out", f"{name}.csr", "-subj", f"/CN={name}")
        openssl("x509", "-req", "-in", f"{name}.csr", "-CA", "ca.pem", "-CAkey", "ca.key",
                "-CAcreateserial", "-days", "30", "-out", f"{name}.pem",
                "-extfile", f"{name}.ext")
    return folder
