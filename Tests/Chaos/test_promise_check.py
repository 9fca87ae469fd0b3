"""The check `nobody_is_left_waiting`, against correct and falsified histories."""

import datetime

import pytest
from storm.promise import judge

ITEMS = {"ask": {"kind": "message", "from": "customer"},
         "reply": {"kind": "message", "from": "agent"},
         "fail": {"kind": "message", "from": "agent", "delivery": "failed"},
         "notice": {"kind": "message", "from": "bot"},
         "move": {"kind": "rerouted", "from": "system"},
         "alert": {"kind": "alerted", "from": "system"}}


def findings_in(steps, is_listed=False, free=(0, 180)):
    """A step is `minute kind [next agent]`. A colleague is free between the minutes in `free`."""
    items = []
    for step in steps.split(", "):
        minute, kind, *agent = step.split()
        at = datetime.datetime.fromtimestamp(60 * int(minute), datetime.UTC).isoformat()
        items.append({"at": at, **ITEMS[kind], "decision": {"chosen": agent and {"id": agent[0]}}})
    return judge({"1": items}, ["1"] * is_listed, *(60 * minute for minute in free))


@pytest.mark.parametrize("steps", [
    "0 ask a, 60 reply", "0 ask a, 15 move b, 70 reply", "0 ask, 50 move a, 100 reply",
    "0 ask a, 60 alert, 170 reply", "0 ask a, 1 reply, 100 ask, 115 move b, 116 reply"])
def test_a_kept_promise_is_accepted(steps):
    findings = findings_in(steps)
    assert (findings.problems, findings.counts["undecided"]) == ([], 0)


@pytest.mark.parametrize("steps", [
    "0 ask a", "0 ask", "0 ask a, 63 reply", "0 ask a, 1 reply, 2 ask", "0 ask a, 40 ask, 80 reply",
    "0 ask a, 5 fail", "0 ask a, 5 notice", "0 ask a, 15 move b", "0 ask a, 40 move, 80 reply",
    "0 ask a, 40 move a, 80 reply", "0 ask a, 70 alert, 71 reply"])
def test_a_customer_who_is_left_waiting_is_found(steps):
    [problem] = findings_in(steps).problems
    assert "while a colleague was free" in problem


@pytest.mark.parametrize(("minute", "is_listed", "problems"), [
    (60, True, 0), (60, False, 1), (70, True, 1)])
def test_an_alert_counts_if_it_is_timely_and_in_the_list(minute, is_listed, problems):
    assert len(findings_in(f"0 ask a, {minute} alert", is_listed).problems) == problems


def test_the_hour_starts_when_a_colleague_is_free():
    assert findings_in("0 ask a, 150 reply", free=(100, 180)).problems == []


def test_a_shorter_wait_is_reported_as_undecided():
    findings = findings_in("0 ask a", free=(0, 30))
    assert (findings.problems, findings.counts["undecided"]) == ([], 1)
