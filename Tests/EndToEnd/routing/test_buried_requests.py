"""With untouched settings, every request and every reminder reaches a person."""

import pytest
from command import admin_json
from desk import new_user
from driver.waiting import wait_until
from hurrying import log_time
from sales_team import agent_of
from waiting_office import DAY, GONE, HOUR, MINUTE, Office


@pytest.fixture
def cluster(new_cluster):
    return new_cluster(nodes=1, own_telegram=True)


@pytest.fixture
def office(cluster):
    """Only Ana is at work."""
    office = Office(cluster, "Ana", "Wei")
    office.comes("Ana")
    return office


def outcome(office, session, verb, **body):
    """The status of Ana's action with exactly this body, and the error code."""
    response = office.browser("Ana").attempt(
        "POST", f"/api/v1/sessions/{session['id']}/{verb}", {"version": session["version"], **body})
    return response.status, response.json().get("code")


def tomorrow(office):
    return log_time(office, days=1).isoformat(timespec="seconds")


@pytest.mark.quick
@pytest.mark.parametrize(("settings", "reopens"), [({}, True), ({"reopenSeconds": 0}, False)])
def test_an_edit_in_a_completed_session_counts_as_a_message(cluster, settings, reopens):
    office, user = Office(cluster, "Ana", intake="polling", **settings), new_user()
    office.comes("Ana")
    chat = office.bot, user
    number = office.standin.customer_acts(*chat, "send", text="Two chairs")["message_id"]
    session = office.answers(wait_until("the session opens", lambda: office.session_of(user)))
    office.acts(session, "complete")
    office.standin.customer_acts(*chat, "edit", message_id=number, text="CANCEL the order")
    [mine] = wait_until("Ana has it", lambda: office.browser("Ana").sessions("mine"))
    assert (mine["id"] == session["id"], bool(mine["unansweredSince"])) == (reopens, True)
    assert "CANCEL the order" in [each.get("text") for each in office.admin.history(mine["id"])]


@pytest.mark.quick
@pytest.mark.parametrize("verb", ["complete", "return-to-bot", "snooze"])
def test_only_a_current_seen_ends_an_unanswered_session(office, verb):
    answered, session = (office.answers(office.writes()) for _ in range(2))
    office.admin.put(office.project, {"botProgram": {"enabled": verb == "return-to-bot"}})
    ana, body = office.browser("Ana"), {"until": tomorrow(office)} if verb == "snooze" else {}
    assert outcome(office, answered, verb, **body) == (200, None)
    outdated = ana.seen_field(session["id"])
    office.writes(session, "Wait!")
    for seen in ({}, outdated):
        assert outcome(office, session, verb, **body, **seen) == (409, "customer_wrote")
    assert outcome(office, session, verb, **body, **ana.seen_field(session["id"])) == (200, None)


def test_the_command_line_completes_an_unanswered_session_only_if_confirmed(office):
    command = office.cluster, "session", "complete", office.writes()["id"]
    with pytest.raises(AssertionError, match="is unanswered"):
        admin_json(*command)
    assert admin_json(*command, "--confirm")["state"] == "completed"


@pytest.mark.parametrize("has_failed_reply", [False, True])
def test_a_customer_who_has_never_been_answered_cannot_be_snoozed(office, has_failed_reply):
    session, ana = office.writes(), office.browser("Ana")
    path = f"/api/v1/sessions/{session['id']}"
    if has_failed_reply:
        office.standin.post(f"/standin/bots/{office.bot}/faults", {
            "method": "sendMessage", "effect": "fail", "code": 400, "count": 1,
            "description": "Bad Request: message is too long"})
        ana.post(f"{path}/reply", {"text": "Lost"})
        wait_until("it fails", lambda: office.items(session, "message")[-1]["delivery"] == "failed")
    body = {"until": tomorrow(office), **ana.seen_field(session["id"])}
    assert office.session(session)["awaitsFirstAnswer"] is True
    assert outcome(office, session, "snooze", **body) == (409, "not_answered")
    ana.post(f"{path}/reply", {"text": "I will call tomorrow"})
    assert "awaitsFirstAnswer" not in office.session(session)
    assert outcome(office, session, "snooze", **body) == (200, None)


@pytest.mark.parametrize("leaves_project", [False, True])
def test_a_reminder_lasts_over_a_weekend_until_a_person_opens_it(office, leaves_project):
    session = office.snoozes(office.answers(office.writes()), 15 * HOUR)
    office.goes_home("Ana")
    if leaves_project:
        office.admin.put(f"{office.project}/members", [
            {"agent": office.ids["Wei"], "permissions": ["reply"]}])
    office.stays_closed(3 * DAY)
    assert office.session(session)["state"] != "completed"
    office.comes("Wei")
    office.until("Wei has it", lambda: office.agent(session) == "Wei", GONE + MINUTE)
    assert office.session(session)["isUnopened"] is True
    opened = office.browser("Wei").post(f"/api/v1/sessions/{session['id']}/opened")
    assert "isUnopened" not in opened
    office.goes_home("Wei")
    office.stays_closed(DAY + HOUR)
    wait_until("auto-complete", lambda: office.session(session)["state"] == "completed")


@pytest.mark.parametrize(("late", "agent"), [(5 * MINUTE, "Ana"), (GONE + MINUTE, "Wei")])
def test_a_reminder_waits_for_its_agent_like_any_session(office, late, agent):
    session = office.snoozes(office.answers(office.writes()), GONE + 5 * MINUTE)
    office.goes_home("Ana")
    office.comes("Wei")
    office.passes(GONE + 5 * MINUTE + late)
    office.comes("Ana")
    session = office.session(session)
    assert (agent_of(session), session["isUnopened"]) == (agent, True)


@pytest.mark.parametrize(
    ("settings", "state"), [({}, "assigned"), ({"handoverCommands": []}, "bot")])
def test_agent_is_the_default_handover_command(cluster, settings, state):
    office, user = Office(cluster, "Ana", botProgram={"enabled": True, **settings}), new_user()
    office.comes("Ana")
    for text in ("Two pizzas", "/agent"):
        office.write(user, text)
    summary = office.admin.get(f"{office.project}/customers/{user}/summary", fresh=1)
    assert summary["session"]["state"] == state
