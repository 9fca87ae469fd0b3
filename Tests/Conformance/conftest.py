"""Builds the programs that the conformance tests run."""

import builds


def pytest_configure(config):
    if not (config.option.collectonly or config.option.help):
        builds.update("http-probe", "telegram-standin")
