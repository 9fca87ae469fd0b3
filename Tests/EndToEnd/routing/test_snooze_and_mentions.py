"""Snoozed sessions and mentions, through the API."""

from datetime import UTC, datetime, timedelta

import pytest
from desk import new_user
from held_levels import outcome


def after(**delta):
    return (datetime.now(UTC) + timedelta(**delta)).isoformat(timespec="milliseconds")


def snooze(api, session, **delta):
    return api.act(session, "snooze", until=after(**delta))


def own_session(desk, name):
    user = new_user()
    desk.write(user, "Hello")
    return user, desk.session_of(user, name=name)


@pytest.mark.quick
def test_a_snooze_frees_capacity_until_the_customer_writes(new_desk):
    desk = new_desk("Ana", project={"openLimit": 1})
    desk.open_console("Ana")
    ana = desk.browser("Ana", 2)
    user, first = own_session(desk, "Ana")
    _, second = own_session(desk, "Ana")
    assert second["state"] == "unassigned"
    path = f"/sessions/{first['id']}"
    desk.standin.customer_opens(desk.bot, user)
    ana.post(f"/api/v1{path}/reply", {"text": "I will ask the warehouse"})
    for until in ("tomorrow", after(seconds=-5), after(days=367)):
        refusal = ana.attempt("POST", f"/api/v1{path}/snooze",
                              {"version": first["version"], "until": until})
        assert (refusal.status, refusal.json()["field"]) == (422, "until")
    assert outcome(ana, "POST", f"{path}/wake", {"version": first["version"]}) == "wrong_state"

    snoozed = snooze(ana, first, days=1)
    assert snoozed["state"] == "assigned" and snoozed["unansweredSince"] is None
    assert [each["id"] for each in ana.sessions("mine")] == [second["id"]]
    assert [each["id"] for each in ana.sessions("snoozed")] == [first["id"]]
    [counts] = ana.get("/api/v1/session-counts")["items"]
    assert (counts["mine"], counts["snoozed"], counts["all"]) == (1, 1, 2)
    [member] = desk.admin.get(f"/api/v1/projects/{desk.id}/board")["agents"]
    assert (member["load"], member["snoozedSessions"]) == (1, 1)

    desk.write(user, "One more thing")
    assert len(ana.sessions("mine", fresh=1)) == 2, "waking may exceed the limit"
    assert [each["snooze"] for each in ana.history(first["id"]) if "snooze" in each] == [
        {"until": snoozed["snoozedUntil"]}, {"wokenBy": "customer"}]


@pytest.mark.quick
def test_a_mention_needs_access_and_goes_when_read_or_erased(new_desk):
    desk = new_desk("Ana", "Wei")
    feed = desk.open_console("Ana")
    ana = desk.browser("Ana")
    user, session = own_session(desk, "Ana")
    remarks = f"/api/v1/sessions/{session['id']}/remarks"
    viewers = {each["id"] for each in ana.get(f"/api/v1/sessions/{session['id']}/viewers")["items"]}
    assert desk.ids["Ana"] in viewers and desk.ids["Wei"] not in viewers
    refusal = ana.attempt("POST", remarks, {"text": "@Wei", "mentions": [desk.ids["Wei"]]}).json()
    assert refusal["field"] == "mentions" and "Wei cannot see this session" in refusal["detail"]

    first, second = (
        desk.admin.post(remarks, {"text": text, "mentions": [desk.ids["Ana"]]})["index"]
        for text in ("one", "two"))
    feed.wait_for("both mentions", lambda event: event["type"] == "agent"
                  and event["agent"].get("mentions") == [second, first])
    assert outcome(ana, "DELETE", f"/me/mentions/{first}") == 204
    [mention] = ana.get("/api/v1/me/mentions")["items"]
    note = ana.history(session["id"])[int(mention["ordinal"])]
    assert mention["text"] == note["text"] == "two"
    assert note["mentions"] == [{"id": desk.ids["Ana"], "name": "Ana"}]

    desk.admin.send("DELETE", f"/api/v1/projects/{desk.id}/customers/{user}")
    assert ana.get("/api/v1/me/mentions")["items"] == []
    assert "mentions" not in ana.get("/api/v1/me")["agent"]
