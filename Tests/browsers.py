"""The browser of all tests that need one: a second one can't be driven from the same thread."""

import os

import pytest
from driver.privileges import NeedsRoot
from playwright.sync_api import expect, sync_playwright

SYSTEM_CHROMIUM = "/usr/bin/chromium-headless-shell"

# Only a test that fails waits so long; four of them share two cores.
expect.set_options(timeout=15_000)


@pytest.fixture(scope="session")
def chromium():
    """The system's Chromium without its windows, which would cost most of a short test's time."""
    if not os.environ.get("CHROMIUM") and not os.path.exists(SYSTEM_CHROMIUM):
        raise NeedsRoot("to install chromium-headless-shell (cluster/prepare test)")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=os.environ.get("CHROMIUM", SYSTEM_CHROMIUM),
            args=["--no-sandbox", "--disable-gpu", "--use-fake-device-for-media-stream",
                  "--use-fake-ui-for-media-stream"])
        yield browser
        browser.close()
