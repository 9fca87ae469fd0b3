"""Calendar ranges, and rows by week and month, compared with Python's calendar and zoneinfo."""

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest
from command import admin_json
from driver.history import start_with_history

# Asuncion skipped the midnight of 1 October 2023, and Tehran that of Monday 22 March 2021. Havana
# repeated that of 1 November 2020. Almaty's 2024 was an hour longer than 366 days.
ZONES = ["UTC", "Europe/Berlin", "America/Asuncion", "Asia/Tehran", "America/Havana", "Asia/Almaty",
         "Australia/Lord_Howe", "Asia/Kathmandu", "Pacific/Kiritimati", "America/St_Johns"]
DAY = timedelta(days=1)


class History:
    def __init__(self, cluster):
        seeded = start_with_history(cluster)
        self.cluster, self.admin, self.project = cluster, seeded.admin, seeded.project
        self.path = f"/api/v1/projects/{seeded.project}"

    def get(self, report, **query):
        return self.admin.get(f"{self.path}/{report}", **query)

    def today(self, zone):
        end = datetime.fromisoformat(self.get("menu/report")["to"])
        return (end - timedelta(milliseconds=1)).astimezone(ZoneInfo(zone)).date()


@pytest.fixture(scope="module")
def history(module_cluster):
    return History(module_cluster(nodes=1))


def midnight(day, zone):
    start = datetime.combine(day, time(), ZoneInfo(zone)).astimezone(UTC)
    return start.astimezone(ZoneInfo(zone)).isoformat(timespec="milliseconds").replace(
        "+00:00", "Z")


def first_day(unit, day):
    return {"week": day - day.weekday() * DAY, "month": day.replace(day=1),
            "year": day.replace(month=1, day=1)}[unit]


def calendar_span(unit, today, back, zone):
    first = first_day(unit, today)
    for _ in range(back):
        first = first_day(unit, first - DAY)
    end = first_day(unit, first + {"week": 7, "month": 31, "year": 366}[unit] * DAY)
    return {"from": midnight(first, zone), "to": midnight(end, zone)}


def span_of(found):
    return {"from": found["from"], "to": found["to"]}


@pytest.mark.parametrize("zone", ZONES)
def test_rows_start_at_the_local_start_of_weeks_and_months(history, zone):
    first, end = date(2020, 2, 12), date(2025, 1, 15)
    days = [first + count * DAY for count in range((end - first).days)]
    span = {"from": midnight(first, zone), "to": midnight(end, zone), "zone": zone}
    for unit in ("week", "month"):
        starts = [midnight(day, zone) for day in days if day in (first, first_day(unit, day))]
        for report in ("numbers/series", "ratings", "links/report"):
            rows = history.get(report, interval=unit, **span)["periods"]
            assert [row["from"] for row in rows] == starts
            assert [row["to"] for row in rows] == [*starts[1:], span["to"]]


@pytest.mark.parametrize("zone", ZONES)
def test_calendar_ranges(history, zone):
    for unit in ("week", "month", "year"):
        for back, word in enumerate(("this", "last")):
            started = history.today(zone)
            found = history.get("ratings", calendarRange=word + unit.title(), zone=zone)
            assert span_of(found) in [
                calendar_span(unit, day, back, zone) for day in (started, history.today(zone))]


@pytest.mark.parametrize("unit", ["week", "month"])
def test_a_row_equals_the_report_on_its_period(history, unit):
    zone = "Asia/Kolkata"
    end = history.today(zone) - DAY
    span = {"from": midnight(end - 40 * DAY, zone), "to": midnight(end, zone), "zone": zone}
    rows = history.get("numbers/series", interval=unit, **span)["periods"]
    assert sum(row["firstReply"]["count"] for row in rows) > 100
    for row in rows:
        whole = history.get("numbers", **span_of(row))["all"]
        for name in ("opened", "successRate", "assignment", "firstReply", "resolution"):
            assert row[name] == whole[name]

    report = history.get("links/report", interval=unit, by=unit, **span)
    clicks, revenue = {}, {}
    for row in report["periods"]:
        name = datetime.fromisoformat(row["from"]).strftime("%G-W%V" if unit == "week" else "%Y-%m")
        whole = history.get("links/report", zone=zone, **span_of(row))
        assert row["clicks"]["total"] == whole["clicks"]["total"]
        if row["clicks"]["total"]:
            clicks[name] = row["clicks"]["total"]
        if whole["outcomes"]["days"]:
            revenue[name] = net(whole["outcomes"]["total"])
    assert clicks and {each["value"]: each["total"] for each in report["groups"]} == clicks
    assert revenue and revenue == {
        each[unit]: net(each["figures"]) for each in report["outcomes"][f"{unit}s"]}


def net(figures):
    return {each["currency"]: each["net"] for each in figures["revenue"]}, figures["counts"]


def test_the_previous_period_can_have_another_length(history):
    today = history.today("UTC")
    start, middle, end = (midnight(today - back * DAY, "UTC") for back in (6, 2, 1))
    found = history.get("numbers", previousFrom=start, to=end, **{"from": middle})
    expected = history.get("numbers", to=middle, **{"from": start})
    assert found["before"]["judged"] == expected["all"]["judged"] > 0


def test_a_leap_year_fits_by_hour(history):
    span = calendar_span("year", date(2024, 1, 1), 0, "Asia/Almaty")
    assert len(history.get("links/report", interval="hour", **span)["periods"]) == 366 * 24 + 1


def test_the_command_line_takes_a_calendar_range(history):
    def clicks():
        return history.get("links/report", calendarRange="lastWeek", zone="Asia/Tokyo")["clicks"]

    before = clicks()
    found = admin_json(history.cluster, "link", "report", history.project, "--range", "lastWeek",
                       "--zone", "Asia/Tokyo")["clicks"]
    assert found in (before, clicks())
    assert 0 < found["total"] < history.get("links/report")["clicks"]["total"]


def test_range_is_ignored_and_bad_parameters_are_refused(history):
    for name in ("week", "month", "lastWeek"):
        found = history.get("numbers", range=name, to="2026-03-02T00:00:00Z")
        assert found["from"] == "2026-03-01T00:00:00.000Z"
    for query, field, rule in [
            ("numbers?calendarRange=week", "calendarRange", "choice"),
            ("assignments?calendarRange=lastWeek&to=2026-01-01T00:00:00Z", "calendarRange",
             "conflict"),
            ("spend?calendarRange=lastWeek&firstDay=2026-01-01", "calendarRange", "conflict"),
            ("menu/report?calendarRange=lastWeek&zone=Mars", "zone", "format"),
            ("numbers?previousFrom=9999-01-01T00:00:00Z", "previousFrom", "order"),
            ("numbers/series?interval=month&from=1900-01-01T00:00:00Z", "from", "range")]:
        answer = history.admin.attempt("GET", f"{history.path}/{query}")
        assert (answer.status, answer.json()["field"], answer.json()["rule"]) == (422, field, rule)
