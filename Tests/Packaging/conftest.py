"""Builds the programs that the packaging tests run, and shares the manual's parser."""

import sys

import builds

sys.path.insert(0, str(builds.ROOT / "Tests" / "EndToEnd" / "manual"))


def pytest_configure(config):
    if not (config.option.collectonly or config.option.help):
        builds.update("roundhouse", "telegram-standin")
