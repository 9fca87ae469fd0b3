"""Agents who are available on their phones, through the API."""

import pathlib
import sys

import pytest
from desk import Desk, new_user
from push_service import SETTINGS, PushService
from test_what_if import ask, with_journals

sys.path.append(str(pathlib.Path(__file__).parents[3] / "chaos"))

from storm import turn

AVAILABILITY = "/api/v1/me/phone-availability"
ALLOWED = {"pushNotifications": True, "phoneAvailabilitySeconds": 3600}


@pytest.fixture(scope="module")
def phones(module_cluster, standin):
    """A cluster, and a push service that it may call."""
    with PushService() as service:
        yield module_cluster(telegram=standin.url, changes=SETTINGS), service


def take_phone(api, service):
    subscription = service.subscribe()
    api.post("/api/v1/me/push/devices", subscription.json)
    assert api.put(AVAILABILITY, {"seconds": 3600})["agent"]["phoneUntil"]
    return subscription


def write(desk):
    user = new_user()
    desk.write(user, "Hello")
    [session] = [each for each in desk.admin.sessions("all", project=desk.id, fresh=1)
                 if each["customer"]["id"] == str(user)]
    return desk.admin.get(f"/api/v1/sessions/{session['id']}")


def codes(candidate):
    return [reason["code"] for reason in candidate["reasons"]]


def test_a_refusal_says_what_is_missing(phones, standin):
    desk = Desk(phones[0], standin, ["Ana"])
    ana = desk.browser("Ana")

    def refusal(seconds):
        response = ana.attempt("PUT", AVAILABILITY, {"seconds": seconds})
        assert response.status == 422
        return response.json()

    assert "phone" not in ana.get("/api/v1/me/status")
    assert "phoneAvailabilitySeconds" in refusal(60)["hint"]
    desk.admin.put(f"/api/v1/projects/{desk.id}", ALLOWED)
    assert ana.get("/api/v1/me/status")["phone"] == {"maxSeconds": 3600, "hasDevice": False}
    assert "push notifications" in refusal(60)["detail"]
    assert {refusal(seconds)["field"] for seconds in (-1, 3601, 2**40, "soon")} == {"seconds"}
    assert "phoneUntil" not in ana.put(AVAILABILITY, {"seconds": 0})["agent"]


@pytest.mark.quick
def test_unopened_sessions_move_on_and_everything_explains_it(phones, standin):
    cluster, service = phones
    desk = Desk(cluster, standin, ["Ana", "Wei"], project={**ALLOWED, "phoneOpenSeconds": 8})
    ana, project = desk.browser("Ana", 2), f"/api/v1/projects/{desk.id}"
    take_phone(ana, service)
    board = desk.admin.get(f"{project}/board")
    assert (board["rule"], board["agents"][0]["place"]) == ("phone", 1)
    assert board["agents"][0]["agent"]["phoneUntil"]
    assert ana.get("/api/v1/me/status")["projects"][0]["reasons"] == ["offline", "onPhone"]

    with_journals(desk)
    missed = [write(desk)["id"], write(desk)["id"]]
    cluster.advance_until(
        "two misses", lambda: "stoppedAt" in ana.get("/api/v1/me/status")["phone"], within=8)
    assert "phoneUntil" not in ana.get("/api/v1/me")["agent"]
    last = desk.admin.history(missed[0])[-1]
    assert (last["kind"], last["text"], last["agent"]["name"]) == ("rerouted", "unopened", "Ana")
    waiting = desk.admin.get(f"/api/v1/sessions/{missed[0]}")
    assert waiting["decision"]["cause"] == "unopened"
    assert codes(waiting["blockers"][0]) == ["excluded", "offline"]

    desk.open_console("Wei")
    ana.put(AVAILABILITY, {"seconds": 60})
    assert write(desk)["owner"]["name"] == "Wei"
    desk.close()
    decisions = [{**decision, "session": session["id"]}
                 for session in desk.exported() for decision in session["decisions"]]
    assert turn.judge(decisions, []) == []
    on_phone = next(each for each in decisions if each["way"] == "phone")
    for falsified in ({"candidates": [desk.ids["Wei"]]}, {"onPhone": []}):
        assert turn.judge([{**on_phone, **falsified}], [])

    cluster.settle()
    items = desk.admin.get(f"{project}/assignments")["items"]
    assert [each.get("onPhone", False) for each in items] == [False, False, False, True, True]
    report = ask(desk, 1, waiting["openedAt"])
    assert report["record"]["compared"] >= 3
    assert report["record"]["different"] == report["changed"] == 0
