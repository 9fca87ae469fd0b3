"""The browser of all tests that need one: a second one can't be driven from the same thread."""

import contextlib
import os
import shutil

import pytest
from driver.privileges import NeedsRoot
from playwright.sync_api import expect, sync_playwright

SYSTEM_CHROMIUM = "/usr/bin/chromium-headless-shell"
# These lists replace Playwright's own, so they repeat its entries that concern a page.
ENABLED_FEATURES = ["CDPScreenshotNewSurface", "NetworkServiceInProcess2"]
DISABLED_FEATURES = [
    "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync", "HttpsUpgrades",
    "PaintHolding", "ThirdPartyStoragePartitioning",
    # Each of these costs a process, a thread or time in the allocator.
    "AudioServiceOutOfProcess", "BackgroundResourceFetch", "PartitionAllocBackupRefPtr",
    "RenderDocument", "SpareRendererForSitePerProcess"]
ARGUMENTS = [
    "--no-sandbox", "--disable-gpu", "--in-process-gpu", "--num-raster-threads=1",
    "--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream",
    # After its first sound, a page keeps filling audio buffers until it closes.
    "--audio-buffer-size=4096",
    # Pages end before fully optimised code pays off, and axe-core makes much short-lived garbage.
    "--js-flags=--no-turbofan --min-semi-space-size=32",
    # All pages of a context share one renderer process.
    "--renderer-process-limit=1", "--disable-site-isolation-trials",
    f"--enable-features={','.join(ENABLED_FEATURES)}",
    f"--disable-features={','.join(DISABLED_FEATURES)}"]
# With the GPU in its process, Chromium sets this variable while other threads read the environment.
# Adding a variable moves the environment, which can crash them. Replacing one does not.
ENVIRONMENT = {"VK_ICD_FILENAMES": "/usr/lib/chromium/vk_swiftshader_icd.json"}

# Only a test that fails waits so long; four of them share two cores.
expect.set_options(timeout=15_000)


@contextlib.contextmanager
def batch_scheduling():
    """Processes that start in this block do not preempt others when their threads wake.

    A page load is thousands of messages among the browser's threads and Playwright's driver.
    On busy cores, handling them in batches saves processor time.
    """
    before = os.sched_getscheduler(0), os.sched_getparam(0)
    if before[0] == os.SCHED_OTHER:
        os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
    try:
        yield
    finally:
        os.sched_setscheduler(0, *before)


def has_shared_memory():
    """Whether /dev/shm is large enough for Chromium. A container's usually is not."""
    return os.path.isdir("/dev/shm") and shutil.disk_usage("/dev/shm").free > 2**30


@pytest.fixture(scope="session")
def chromium():
    """The system's Chromium without its windows, which would cost most of a short test's time."""
    if not os.environ.get("CHROMIUM") and not os.path.exists(SYSTEM_CHROMIUM):
        raise NeedsRoot("to install chromium-headless-shell (cluster/prepare quick-test)")
    with contextlib.ExitStack() as running:
        with batch_scheduling():
            playwright = running.enter_context(sync_playwright())
        browser = playwright.chromium.launch(
            executable_path=os.environ.get("CHROMIUM", SYSTEM_CHROMIUM), args=ARGUMENTS,
            env={**ENVIRONMENT, **os.environ},
            ignore_default_args=["--disable-dev-shm-usage"] if has_shared_memory() else [])
        yield browser
        browser.close()
