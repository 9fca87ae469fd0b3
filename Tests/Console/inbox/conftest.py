"""Fixtures that save a test the start of a node and the loading of a page."""

import itertools

import pytest
from clusters import cluster_maker
from driver.translation import NODE_SETTINGS
from office import Office
from shared_console import Inbox, SharedConsole

# Apart from the numbers of the other offices, which share the fake Bot API with these.
RUNS = itertools.count(3000)


@pytest.fixture(scope="session")
def shared_console(tmp_path_factory, standin, chromium):
    with cluster_maker(tmp_path_factory) as make:
        cluster = make(1, changes=NODE_SETTINGS, telegram=standin.url)
        office = Office(cluster, standin, chromium, next(RUNS))
        yield SharedConsole(office)
        office.close()


@pytest.fixture
def inbox(shared_console, request):
    """A new project, whose agent Ana is online in a console that earlier tests have used.

    Take `office` instead to change Ana's account, the node's time, or the page's size, clock or
    globals, to use the search box, or to test what a page does when it loads.
    """
    made, failures = Inbox(shared_console, next(RUNS)), request.session.testsfailed
    yield made
    try:
        made.close()
    finally:
        shared_console.leave(has_failed=request.session.testsfailed > failures)


@pytest.fixture
def chat(inbox):
    """A session of `inbox` that Ana has open."""
    return inbox.open_chat()
