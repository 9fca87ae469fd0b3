"""Builds the programs that the conformance tests run, and has their shared fixtures."""

import builds
import pytest
from chat_fixtures import Bot
from driver.standin import StandIn
from driver.waiting import free_ports


def pytest_configure(config):
    if not (config.option.collectonly or config.option.help):
        builds.update("http-probe", "telegram-standin")


@pytest.fixture(scope="session")
def shared_standin(tmp_path_factory):
    with StandIn(free_ports(1)[0], tmp_path_factory.mktemp("standin") / "log") as standin:
        yield standin


@pytest.fixture
def bot(shared_standin):
    return Bot(shared_standin)
