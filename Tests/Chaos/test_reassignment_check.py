"""The check `nobody_waits_too_long`, against correct and falsified histories."""

import datetime
from dataclasses import replace

import pytest
from little_cluster import a_day
from storm.checks import judge
from storm.reassignment import replay

AGENTS = "abc"


def item_of(step):
    """A step is `seconds kind [agent [reason [next agent [absent agents]]]]`."""
    seconds, kind, agent, reason, chosen, absent = (step.split() + [""] * 4)[:6]
    at = datetime.datetime.fromtimestamp(1_800_000_000 + float(seconds), datetime.UTC).isoformat()
    if kind in ("ask", "reply"):
        item = {"at": at, "kind": "message", "from": "customer" if kind == "ask" else "agent"}
        chosen = agent
    else:
        item = {"at": at, "kind": "rerouted", "from": "system", "agent": {"id": agent},
                "text": reason}
    if chosen:
        item["decision"] = {
            "chosen": {"id": chosen}, "method": "offline" if chosen in absent else "mode",
            "candidates": [
                {"agent": {"id": each}, "reasons": [{"code": "away"}] * (each in absent)}
                for each in AGENTS]}
    return item


def problems_in(steps):
    histories = {"absence": [item_of(step) for step in steps.split(", ")]}
    evidence = replace(a_day().evidence(), absence_histories=histories, remaining_agent="a")
    return judge(evidence)["nobody_waits_too_long"]


@pytest.mark.parametrize("steps", [
    "0 ask b, 1 reply", "0 ask b, 2 move b unanswered a",
    "0 ask a, 2 move a unanswered b, 4 move b unanswered c, 7 move c away a c",
    "0 ask a, 2 move a unanswered b, 4 move b unanswered a c",
    "0 ask b, 1 reply, 9 ask, 12 move b away a b"])
def test_a_timely_move_is_accepted(steps):
    assert problems_in(steps) == []


@pytest.mark.parametrize(("replied", "problems"), [(1, []), (2, ["after only 2.000 s"])])
def test_an_agent_is_idle_only_if_they_have_not_acted_in_any_session(replied, problems):
    other = [item_of("0 ask b"), {**item_of(f"{replied} reply"), "agent": {"id": "b"}}]
    moved = [item_of(step) for step in ("0 ask b", "4 move b idle a b")]
    assert replay({"1": moved, "2": other}, "a").problems == [
        f"session 1 moved as idle {each}" for each in problems]


def test_a_reply_in_doubt_does_not_end_the_wait():
    items = [item_of(step) for step in ("0 ask b", "1 reply", "3 move b unanswered a")]
    items[1]["delivery"] = "uncertain"
    assert replay({"absence": items}, "a").problems == []


@pytest.mark.parametrize("steps", ["0 ask b, 1 reply", "0 ask b, 1 reply, 3 move b unanswered a"])
def test_a_reply_that_is_confirmed_late_ends_the_wait_at_any_time(steps):
    items = [item_of(step) for step in steps.split(", ")]
    assert replay({"absence": items}, "a", {("absence", 1)}).problems == []


@pytest.mark.parametrize(("at", "problems"), [(3, 1), (5, 0)])
def test_an_agent_who_transfers_after_their_time_may_have_missed_the_customer(at, problems):
    items = [item_of(step) for step in (
        "0 ask a", "2 move a unanswered b", f"{at} ask c", "9 move c away a c")]
    items[2].update({"kind": "transferred", "from": "system"})
    items[2]["decision"]["method"] = "manual"
    assert len(replay({"absence": items}, "a").problems) == problems


@pytest.mark.parametrize(("steps", "problem"), [
    ("0 ask b", "still waits for agent b"),
    ("0 ask b, 1 reply, 2 ask", "still waits for agent b"),
    ("0 ask b, 1.9 move b unanswered a", "after only 1.900 s"),
    ("0 ask c, 2 move c unanswered b, 4 move b away a b", "after only 2.000 s"),
    ("0 ask b, 3 move b away a", "who was present"),
    ("0 ask b, 1 reply, 3 move b away a b", "although it was answered"),
    ("0 ask b, 3 move b away a abc", "from one absent agent to another"),
    ("0 ask a, 2 move a unanswered b, 4 move b unanswered a", "although c was free"),
    ("0 ask a, 2 move a unanswered b, 4 move b unanswered c, 6 move c unanswered a", "3 times")])
def test_a_broken_rule_is_found(steps, problem):
    [found] = problems_in(steps)
    assert problem in found
