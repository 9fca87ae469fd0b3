"""When a ready node that refuses webhooks is a violation."""

import pytest
from little_faults import probes
from storm.readiness import ready_but_refusing


@pytest.mark.parametrize("seconds", ["arrrrrrrrrrrra", "aiiiiirrrrrrru", "urrrrrrrrrrrrrrrrrrrr"])
def test_a_long_refusal_is_reported_once(seconds: str) -> None:
    [problem] = ready_but_refusing(probes(seconds) + probes("a" * 20, "node 2"), [])
    assert problem.startswith("node 1 reported ready")


@pytest.mark.parametrize("seconds", [
    pytest.param("arrrrrrrrrruuuuura", id="unready in time"),
    pytest.param("arrrrrrrrarrrrrrrr", id="overloaded"),
    pytest.param("arrrrrrrrurrrrrrrr", id="unready in between"),
    pytest.param("arrrrrrr---rrrrrrr", id="starved prober"),
    pytest.param("aiiiiiiiiiiiiiiiii", id="no requests")])
def test_an_honest_node_passes(seconds: str) -> None:
    assert not list(ready_but_refusing(probes(seconds), []))


def test_each_fault_gives_the_node_its_own_ten_seconds() -> None:
    faults = [{"begin": 0}, {"begin": 4500}]
    assert not list(ready_but_refusing(probes("a" + "r" * 14), faults))
    assert list(ready_but_refusing(probes("a" + "r" * 18), faults))
