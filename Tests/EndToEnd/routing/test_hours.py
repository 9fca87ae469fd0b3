"""Business hours with spans across midnight, holidays and closures."""

import json
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from command import admin_json
from desk import Desk, new_user
from hurrying import log_time

DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
ALWAYS = [{"day": day, "from": "00:00", "to": "00:00"} for day in DAYS]
NIGHTS = [{"day": day, "from": "21:00", "to": "02:00"} for day in DAYS]
FULL = {
    "zone": "Europe/Vienna", "outside": "hold",
    "week": [{"day": "fri", "from": "21:00", "to": "02:00"},
             {"day": "sun", "from": "18:00", "to": "00:00"}],
    "holidays": [{"date": "2026-12-25", "yearly": True}, {"date": "2027-04-05", "yearly": False}],
    "closures": [{"from": "2027-08-02T12:00", "to": "2027-08-16T09:00"},
                 {"from": "2027-09-01T00:00:00+05:45", "to": "2027-09-02T00:00:00Z"}]}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture
def desk(node):
    made = Desk(node, None, ["Ana"], permissions=("view", "reply", "manage"))
    made.open_console("Ana")
    yield made
    made.close()


def put(desk, hours):
    return desk.admin.put(f"/api/v1/projects/{desk.id}", {"hours": hours})["hours"]


def new_session(desk):
    user = new_user()
    desk.write(user, "Hello")
    return desk.browser("Ana").get(f"/api/v1/sessions/{desk.session_of(user)['id']}")


def opening(desk, **hours):
    """Sets hours that hold sessions. Returns when a new session is due, or None if assigned."""
    put(desk, {"outside": "hold", "holidays": [], "closures": [], **hours})
    session = new_session(desk)
    if session["owner"]:
        return None
    releases = {each["code"]: each for each in session["releases"]}
    assert "routedOutsideHours" in releases
    return datetime.fromisoformat(releases["time"]["until"])


def zone_where_it_is(hour):
    """A time zone whose clocks show this hour now."""
    offset = (hour - datetime.now(UTC).hour + 12) % 24 - 12
    return ZoneInfo(f"Etc/GMT{-offset:+}")


def test_a_night_span_is_open_after_midnight_unless_that_day_is_a_holiday(desk):
    zone = zone_where_it_is(1)
    today = datetime.now(zone).replace(hour=0, minute=0, second=0, microsecond=0)
    week = [{"day": DAYS[today.weekday() - 1], "from": "21:00", "to": "04:00"}]
    assert opening(desk, zone=zone.key, week=week) is None
    next_span = today + timedelta(days=6, hours=21)
    holiday = {"date": f"{today:%Y-%m-%d}"}
    assert opening(desk, zone=zone.key, week=week, holidays=[holiday]) == next_span
    holiday = {"date": f"2000-{today:%m-%d}"}
    assert opening(desk, zone=zone.key, week=week, holidays=[holiday]) is None
    holiday["yearly"] = True
    assert opening(desk, zone=zone.key, week=week, holidays=[holiday]) == next_span


@pytest.mark.parametrize(("zone", "week", "until", "opens"), [
    ("Asia/Kathmandu", ALWAYS, "2090-06-01T09:30", "2090-06-01T03:45Z"),
    ("Asia/Kathmandu", NIGHTS, "2090-06-01T09:30", "2090-06-01T15:15Z"),
    ("UTC", NIGHTS[6:], "2090-01-02T01:00", "2090-01-02T01:00Z"),  # Sunday into Monday.
    ("UTC", NIGHTS[6:], "2090-01-02T02:00", "2090-01-08T21:00Z"),
    ("Europe/Vienna", ALWAYS, "2037-03-29T02:30", "2037-03-29T01:30Z"),  # Skipped.
    ("Europe/Vienna", ALWAYS, "2037-10-25T02:30", "2037-10-25T00:30Z"),  # Repeated.
    ("Europe/Vienna", ALWAYS, "2037-10-25T02:30:00+01:00", "2037-10-25T01:30Z"),
    ("Europe/Vienna", NIGHTS, "2037-03-29T03:00", "2037-03-29T19:00Z"),
    ("Europe/Vienna", NIGHTS, "2037-10-25T01:59", "2037-10-24T23:59Z"),
    ("America/Havana", ALWAYS, "2037-03-08T00:00", "2037-03-08T05:00Z"),  # No midnight.
])
def test_a_long_closure_names_the_true_opening(desk, zone, week, until, opens):
    closures = [{"from": "2020-01-01T00:00", "to": until}]
    assert opening(desk, zone=zone, week=week, closures=closures) == datetime.fromisoformat(opens)


def test_a_held_session_is_assigned_when_the_closure_ends(desk):
    end = log_time(desk, seconds=20).replace(microsecond=0)
    closures = [{"from": "2020-01-01T00:00", "to": f"{end:%Y-%m-%dT%H:%M:%S}"}]
    assert opening(desk, zone="UTC", week=ALWAYS, closures=closures) == end
    desk.cluster.advance_until("it is assigned", lambda: desk.all_sessions()[0]["owner"], within=20)
    assert log_time(desk) >= end


def test_a_project_that_never_opens_promises_no_time(desk):
    put(desk, {"zone": "UTC", "week": [], "outside": "hold"})
    assert [each["code"] for each in new_session(desk)["releases"]] == ["routedOutsideHours"]


def test_the_hours_of_a_new_project_apply_at_once(node):
    hours = {"zone": "UTC", "week": [], "outside": "hold"}
    desk = Desk(node, None, ["Ana"], project={"hours": hours})
    assert desk.admin.get(f"/api/v1/projects/{desk.id}")["hoursKnownUntil"]


def test_hours_read_back_as_entered_and_survive_an_older_client(desk):
    assert put(desk, FULL) == FULL
    changes = desk.admin.get("/api/v1/audit", project=desk.id)["items"][0]["changes"]
    assert {each["field"]: each["after"] for each in changes} == {
        "hours": "Europe/Vienna, hold, fri 21:00-02:00, sun 18:00-00:00",
        "holiday 2026-12-25 yearly": "closed", "holiday 2027-04-05": "closed",
        "closure 2027-08-02T12:00 to 2027-08-16T09:00": "closed",
        "closure 2027-09-01T00:00:00+05:45 to 2027-09-02T00:00:00Z": "closed"}
    released = {"zone": "UTC", "week": [], "outside": "route"}
    assert put(desk, released) == {**FULL, **released}
    assert put(desk, {**released, "holidays": []}) == {**released, "closures": FULL["closures"]}


def test_an_import_restores_and_removes_dates(new_cluster, tmp_path):
    cluster = new_cluster(nodes=1)
    desk = Desk(cluster, None, ["Ana"])
    plain = {"zone": "UTC", "week": NIGHTS, "outside": "route"}
    for name, hours in (("plain", plain), ("full", FULL)):
        put(desk, hours)
        (tmp_path / name).write_text(json.dumps(admin_json(cluster, "export")))
    for name, hours in (("plain", plain), ("full", FULL)):
        admin_json(cluster, "import", tmp_path / name)
        assert admin_json(cluster, "project", "show", desk.id)["hours"] == hours
        report = admin_json(cluster, "import", tmp_path / name)["report"]
        assert all(line.endswith("unchanged") for line in report)
    cluster[1].stop()
    cluster.start()
    assert admin_json(cluster, "project", "show", desk.id)["hours"] == FULL


def test_bad_hours_name_the_field_and_change_nothing(desk):
    put(desk, FULL)
    closure = {"from": "2027-01-01T00:00", "to": "2027-01-02T00:00"}
    for change, named in [
        ({"week": [{"day": "mon", "from": "09:00", "to": "09:00"}]}, "week"),
        ({"week": [{"day": "mon", "from": "24:00", "to": "02:00"}]}, "week"),
        ({"holidays": [{"date": "2027-02-29"}]}, "holidays[0].date"),
        ({"holidays": [{"date": "25.12.2026"}]}, "holidays[0].date"),
        ({"holidays": [{"date": "2027-01-01"}] * 367}, "holidays"),
        ({"closures": [closure, {**closure, "to": closure["from"]}]}, "closures[1].from"),
        ({"closures": [{**closure, "to": "9999-01-01T00:00"}]}, "closures[0].to"),
        ({"closures": [closure] * 101}, "closures"),
    ]:
        answer = desk.admin.attempt(
            "PUT", f"/api/v1/projects/{desk.id}", {"hours": {**FULL, **change}})
        assert answer.status == 422 and named in answer.json()["detail"], answer.body
    assert desk.admin.get(f"/api/v1/projects/{desk.id}")["hours"] == FULL
