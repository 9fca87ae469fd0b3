"""For random data, a period's row equals the report of that period alone, in JSON and in CSV."""

import csv
import math
import os
from datetime import datetime, time, timedelta
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

import pytest
from random_weeks import ZONE, RandomWeeks, open_seconds

RATES = {"reportingCurrency": "USD", "rates": {"EUR": "1.08"}}
SEEDS = range(10 if os.environ.get("ROUNDHOUSE_LONG") == "1" else 2)
UNITS = ["day", "week", "month"]
PERIOD_NAMES = {"day": "%F", "week": "%G-W%V", "month": "%Y-%m"}


@pytest.fixture(scope="module", params=SEEDS)
def weeks(request, module_cluster):
    """Every second project has no exchange rates."""
    cluster = module_cluster(nodes=1, own_telegram=True)
    return RandomWeeks(cluster, request.param, None if request.param % 2 else RATES)


def whole(weeks, unit):
    first, last = (each.astimezone(ZoneInfo(ZONE)).date() for each in (weeks.start, weeks.end))
    start, end = (datetime.combine(day, time(), ZoneInfo(ZONE))
                  for day in (first, last + timedelta(1)))
    return {"from": start.isoformat(), "to": end.isoformat(), "interval": unit}


def span(row):
    return {"from": row["from"], "to": row["to"]}


def table(weeks, report, **query):
    query = urlencode({**query, "zone": ZONE, "format": "csv"})
    body = weeks.admin.send("GET", f"{weeks.path}/{report}?{query}").body
    return list(csv.DictReader(body.decode().splitlines()))


def assert_shared_fields_equal(row, alone, least):
    shared = (row.keys() & alone.keys()) - {"gaps"}
    assert len(shared) >= least
    assert {key: row[key] for key in shared} == {key: alone[key] for key in shared}


@pytest.mark.parametrize("unit", UNITS)
def test_statistics(weeks, unit):
    ana, asked = weeks.desk.ids["Ana"], whole(weeks, unit)
    for row, own, line in zip(
            weeks.get("numbers/series", **asked)["periods"],
            weeks.get("numbers/series", agent=ana, **asked)["periods"],
            table(weeks, "numbers/series", **asked), strict=True):
        alone = weeks.get("numbers", **span(row))
        online = sum(each["onlineSeconds"] for each in alone["agents"])
        assert_shared_fields_equal(row, {**alone["all"], "onlineSeconds": online}, 16)
        assert_shared_fields_equal(own, alone["agents"][0]["figures"], 15)
        project = table(weeks, "numbers", **span(row))[0]
        assert_shared_fields_equal(line, {**project, "onlineSeconds": str(online)}, 23)


@pytest.mark.parametrize("unit", UNITS)
def test_ratings(weeks, unit):
    report = weeks.get("ratings", **whole(weeks, unit))
    assert report["all"]["rated"] > 10
    lines = [each for each in table(weeks, "ratings", **whole(weeks, unit))
             if each["group"] == "period"]
    for row, line in zip(report["periods"], lines, strict=True):
        assert row["figures"] == weeks.get("ratings", **span(row))["all"]
        assert {**line, "group": "all"} == table(weeks, "ratings", **span(row))[0]


@pytest.mark.parametrize("unit", UNITS)
def test_clicks_revenue_and_returns(weeks, unit):
    asked = {**whole(weeks, unit), "by": unit}
    report = weeks.get("links/report", **asked)
    outcomes = report["outcomes"]
    rows = {each[unit]: each["figures"] for each in outcomes[f"{unit}s"]}
    assert rows == {each["value"]: each["figures"] for each in outcomes["groups"]}
    what = f"revenue{unit.title()}s"
    lines = {each[unit]: each for each in table(weeks, "links/report", what=what, **asked)}
    for row, clicks in zip(
            report["periods"], table(weeks, "links/report", what="periods", **asked), strict=True):
        alone = weeks.get("links/report", **span(row))
        assert row["clicks"] == alone["clicks"]
        [totals] = table(weeks, "links/report", what="totals", **span(row))
        assert_shared_fields_equal(clicks, totals, 5)
        name = datetime.fromisoformat(row["from"]).strftime(PERIOD_NAMES[unit])
        if name not in rows:
            assert not alone["outcomes"]["days"]
            continue
        # Without rates, a report that has no spend has no currency for `returns`.
        assert_shared_fields_equal(
            by_currency(rows[name]), by_currency(alone["outcomes"]["total"]), 2)
        if paid := alone["outcomes"].get("paid"):
            # This is what the page shows as the period's return.
            for figure in ("spend", "roas", "costPerLead", "costPerSale"):
                assert rows[name]["returns"][figure] == paid["returns"][figure]
                assert lines[name][f"returns.{figure}"] == (paid["returns"][figure] or "")
        assert_shared_fields_equal(
            lines[name], table(weeks, "links/report", what=what, **span(row))[0], 4)


def by_currency(figures):
    return {**figures, "revenue": {each["currency"]: each for each in figures["revenue"]}}


def test_reply_times_equal_those_of_the_histories_in_business_hours(weeks):
    waits = []
    for session in weeks.admin.sessions("completed", project=weeks.desk.id):
        items = weeks.admin.history(session["id"])
        start, end = (datetime.fromisoformat(next(x["at"] for x in items if x.get("from") == side))
                      for side in ("customer", "agent"))
        waits.append(round(open_seconds(start, end), 3))
    inside = sorted(each for each in waits if each)
    found = weeks.get("numbers", **whole(weeks, "day"))["all"]
    assert found["businessHours"]["firstReply"] == {
        "count": len(inside), "outside": waits.count(0), "unrecorded": 0,
        "median": inside[math.ceil(len(inside) / 2) - 1],
        "p90": inside[math.ceil(len(inside) * 9 / 10) - 1]}
    assert len(inside) > 10 and found["firstReply"]["p90"] > inside[0]
