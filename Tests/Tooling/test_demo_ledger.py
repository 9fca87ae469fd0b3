"""The counters of the demo's page."""

import sys

import pytest
from builds import ROOT

sys.path.insert(0, str(ROOT / "cluster"))

from demo_page.ledger import Ledger

TEAM = ["a", "b", "c"]


@pytest.fixture
def ledger():
    made = Ledger(TEAM, 0.2)
    made.sent_at = [100.0, 100.2, 100.4, 200.0]
    return made


def test_only_an_acknowledged_message_can_be_lost(ledger):
    ledger.note_sessions({"s1": (1, 1), "s3": (3, 1)}, acknowledged=1)
    assert ledger.counts()["lost"] == 0
    ledger.note_sessions({}, acknowledged=3)
    assert ledger.counts()["lost"] == 1


def test_a_duplicate_is_found_in_the_same_session_and_in_another(ledger):
    for _ in range(2):
        ledger.note_sessions({"s1": (1, 1), "s2": (2, 1), "s3": (3, 1)}, acknowledged=3)
    assert ledger.counts()["duplicated"] == 0
    ledger.note_sessions({"s1": (1, 2), "s4": (2, 1)}, acknowledged=3)
    assert ledger.counts()["duplicated"] == 2


def test_only_an_agent_who_is_offline_may_be_skipped(ledger):
    ledger.note_assignment(1, "a", TEAM, 100)
    ledger.note_assignment(2, "c", ["a", "c"], 100.2)
    ledger.note_assignment(3, "b", TEAM, 100.4)
    assert [each.is_in_turn for each in ledger.assignments] == [True, True, False]
    assert ledger.counts()["outOfTurn"] == 1


def test_a_gap_is_measured_only_while_messages_flow(ledger):
    ledger.note_assignment(1, "a", TEAM, 100)
    ledger.note_assignment(2, "b", TEAM, 101.5)
    ledger.note_election(2, 101.4)
    ledger.note_election(3, 150)
    ledger.note_assignment(4, "c", TEAM, 200)
    assert [(each.first_number, each.gap_seconds) for each in ledger.elections] == [
        (2, pytest.approx(1.5)), (4, None)]
