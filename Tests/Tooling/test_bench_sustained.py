"""The lag and the search of `make bench-sustained`."""

import sys

import builds
import pytest

sys.path.insert(0, str(builds.ROOT / "Tests" / "Benchmarks"))

import sustained


@pytest.mark.parametrize("indexed, seconds", [(0, 3), (10, 2), (19, 2), (20, 0), (30, 0)])
def test_the_lag_is_the_age_of_the_oldest_unindexed_entry(indexed, seconds):
    lag = sustained.Lag()
    for now, applied in enumerate([10, 20, 20, 30]):
        lag.note(now, applied)
    assert lag.seconds(indexed) == seconds


@pytest.mark.parametrize("brief, lasting", [(5_000, 5_000), (300, 300), (5_000, 2_000)])
def test_the_search_returns_a_rate_that_held_for_the_whole_time(brief, lasting):
    def holds(rate, seconds):
        return rate <= (lasting if seconds == 300 else brief)

    assert 0.8 * lasting <= sustained.search(holds, 1_000, 300) <= lasting


def test_the_search_ends_if_no_rate_holds():
    assert sustained.search(lambda rate, seconds: False, 1_000, 300) is None
