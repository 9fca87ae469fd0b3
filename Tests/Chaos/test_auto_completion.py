"""The check `timers_wait`, against correct and falsified conversations."""

from dataclasses import replace

import pytest
from little_cluster import a_day
from little_timer import add_conversation
from storm.checks import judge


def evidence_of(steps):
    evidence = a_day().evidence()
    add_conversation(evidence, steps)
    return replace(evidence)


@pytest.mark.parametrize("steps", [
    "ask reply timer", "ask reply:unknown timer", "ask notice reply notice timer notice",
    "ask reply unassign claim timer", "ask reply unassign claim:unknown timer",
    "ask reply unassign route reply timer", "ask reply timer ask reply timer"])
def test_the_timer_may_complete_an_answered_session(steps):
    assert not any(judge(evidence_of(steps)).values())


@pytest.mark.parametrize(("steps", "problem"), [
    ("ask timer", "message 1 was unanswered"),
    ("ask reply ask notice timer", "message 3 was unanswered"),
    ("ask reply:fail timer", "unanswered"),
    ("ask unassign claim timer", "unanswered"),
    ("ask notice timer ask reply timer", "message 1 was unanswered"),
    ("ask reply unassign timer", "colleague"),
    ("ask reply unassign route notice timer", "colleague"),
    ("ask reply unassign claim:fail timer", "colleague"),
    ("ask reply unassign claim unassign timer", "colleague"),
    ("ask reply ask:lost timer", "in no session"),
    ("ask reply unassign:lost timer", "in no session"),
    ("ask reply notice:lost timer", "in no session"),
    ("ask reply timer ask", "needs a person")])
def test_a_lost_request_is_found(steps, problem):
    [found] = judge(evidence_of(steps))["timers_wait"]
    assert problem in found


def test_the_difficult_cases_are_counted():
    evidence = evidence_of("ask notice unassign reply unassign notice claim timer")
    assert evidence.timers.counts == {
        "notices": 2, "notices_while_unanswered": 1, "unassigned_after_reply": 1,
        "auto_completed": 1}
