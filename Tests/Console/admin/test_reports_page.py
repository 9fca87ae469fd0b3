"""The reports on sessions, and their charts."""

import datetime
import re

import accessibility
import pytest
from chart_steps import chart, chart_csv, downloaded, tile
from driver.history import BOT, start_with_history
from driver.seeding import TOKEN
from office import Office
from playwright.sync_api import expect
from reopening import reopen

NUMBERS = re.compile(r"/numbers\?")


def test_charts_tables_and_files_agree_with_the_api(new_cluster, standin, chromium):
    cluster = new_cluster()
    standin.post("/standin/bots", {"token": TOKEN, "username": BOT})
    seeded = start_with_history(cluster)
    you, ana = seeded.agents[:2]
    last = datetime.datetime.now(datetime.UTC).date() - datetime.timedelta(days=1)
    first = last - datetime.timedelta(days=4)

    def series(back=0, **query):
        start = first - datetime.timedelta(days=back)
        span = {"from": f"{start}T00:00:00Z", "to": f"{start + datetime.timedelta(5)}T00:00:00Z"}
        path = f"/api/v1/projects/{seeded.project}/numbers/series"
        return seeded.admin.get(path, **span, **query)["periods"]

    office = Office(cluster, standin, chromium, 0)
    page = office.page(at=f"#/admin/numbers?from={first}&to={last}", timezone_id="UTC")
    office.sign_in(page, you["login"], you["password"])
    days, before = series(), series(back=5)
    total, earlier = (sum(day["opened"] for day in each) for each in (days, before))
    expect(tile(page, "New sessions").first).to_have_text(str(total))
    change = int(abs(total / earlier - 1) * 100 + 0.5)
    expect(tile(page, "New sessions").last).to_contain_text(
        f"{'↑' if total > earlier else '↓'} {change}% from {earlier}"
        if change else f"Previous period: {earlier}")
    assert chart_csv(page, "volume")[1:] == [
        [day["from"], str(day["opened"]), str(day["completed"]), str(old["opened"])]
        for day, old in zip(days, before, strict=True)]
    head, *rows = chart_csv(page, "firstReply")
    assert head[1:3] == ["Median (seconds)", "90th percentile (p90) (seconds)"]
    assert [float(row[2]) for row in rows] == [day["firstReply"]["p90"] for day in days]

    volume = chart(page, "volume")
    plot, tip = volume.get_by_role("group"), volume.get_by_role("status")
    plot.press("ArrowRight")
    expect(tip).to_contain_text(f"New sessions {days[1]['opened']}")
    assert accessibility.violations(page) == []
    plot.press("Escape")
    expect(tip).to_be_empty()
    plot.hover(position={"x": plot.bounding_box()["width"] - 20, "y": 100})
    expect(tip).to_contain_text(f"New sessions {days[-1]['opened']}")
    volume.get_by_role("button", name="Table").click()
    expect(volume.locator("td:nth-child(2)")).to_have_text([str(day["opened"]) for day in days])
    assert accessibility.violations(page) == []

    page.get_by_label("Group by").select_option("Hour")
    expect(volume.locator("tbody tr")).to_have_count(120)
    page.get_by_label("Agent", exact=True).select_option(ana["name"])
    hours = series(interval="hour", agent=ana["id"])
    expect(tile(page, "Sessions assigned").first).to_have_text(
        str(sum(hour["assigned"] for hour in hours)))
    page.reload()
    assert [row[1] for row in chart_csv(page, "online-time")[1:]] == [
        str(hour["onlineSeconds"]) for hour in hours]
    # The line is interrupted wherever nothing was measured.
    measured = "".join(" " if hour["successRate"] is None else "x" for hour in hours)
    line = chart(page, "success-rate").locator(".chart-plot .chart-line path")
    assert line.get_attribute("d").count("M") == len(measured.split()) > 1

    agents = page.get_by_role("region", name="Workload by agent", exact=True)
    expect(agents.locator("td:first-child")).to_have_text([each["name"] for each in seeded.agents])
    file = downloaded(page, page.get_by_role("link", name="Download CSV"))
    assert file[1][:4] == ["project", seeded.project, "Acme (demo data)", str(total)]
    # The demo's history covers the whole period before the default range.
    page.goto(f"{office.url}/#/admin/numbers")
    page.reload()
    expect(tile(page, "New sessions").last).to_contain_text(
        re.compile("% from|Previous period: [1-9]"))
    office.close()


@pytest.mark.quick
def test_a_new_project_long_ranges_and_failures(office):
    office.add_agent("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    office.cluster.settle()
    page = office.desk_of_admin(at="#/admin/numbers?range=today")
    expect(tile(page, "Waiting now").first).to_have_text("1")
    expect(page.get_by_label("Group by")).to_have_value("hour")
    expect(chart(page, "resolution")).to_contain_text("No data in this period")
    expect(page.get_by_role("row").filter(has_text="Ana").last).to_contain_text("Never Inactive")

    page.get_by_label("Group by").select_option("Hour")
    page.get_by_label("Period", exact=True).select_option("Last 90 days")
    expect(page.get_by_text("Showing days, because")).to_be_visible()
    assert len(chart_csv(page, "volume")) == 91
    page.get_by_label("From", exact=True).fill("1980-01-01")
    expect(page.get_by_text("The date range is too long")).to_be_visible()

    page.route(NUMBERS, lambda route: route.abort())
    page.get_by_label("Period", exact=True).select_option("Last 7 days")
    expect(page.locator(".trouble")).to_be_visible()
    page.unroute(NUMBERS)
    page.get_by_role("button", name="Try again").click()
    expect(tile(page, "New sessions").first).to_have_text("1")


def test_the_alert_and_an_incomplete_index_are_reported_in_chinese(office):
    def alarming(route):
        report = route.fetch().json()
        report["all"]["successRate"], report["before"]["successRate"] = 0.5, 0.95
        alert = {"code": "successRateFell", "text": "English"}
        route.fulfill(json={**report, "whole": False, "alert": alert})

    page = office.page(at="#/admin/numbers", locale="zh-CN")
    page.route(NUMBERS, alarming)
    office.sign_in(page, office.login, office.password)
    expect(page.locator(".alarm")).to_contain_text("从上期的 95% 降至 50%")
    expect(page.locator(".report-note")).to_contain_text("数据尚不完整")
    assert accessibility.violations(page) == []
    page.unroute(NUMBERS)
    page.locator(".report-note button").click()
    expect(page.locator(".report-note, .alarm")).to_have_count(0)


def test_incomplete_periods_are_not_compared_and_targets_appear(office):
    def with_gaps(gaps):
        def respond(route):
            report = route.fetch().json()
            is_previous = report["all"]["sessions"] == 0
            if is_previous:
                report["all"]["sessions"] = 4
            route.fulfill(json={**report, "gaps": gaps if is_previous else ["running"]})

        page.unroute(NUMBERS)
        page.route(NUMBERS, respond)
        reopen(page)

    office.add_agent("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    office.cluster.settle()
    page = office.desk_of_admin(at="#/admin/numbers")
    change = tile(page, "New sessions").last
    expect(change).to_contain_text("Not compared: too little history")
    expect(page.get_by_text("Reply target met")).to_have_count(0)

    office.admin.put(f"/api/v1/projects/{office.project}", {"replyTargetSeconds": 600})
    with_gaps([])
    expect(change).to_contain_text("↓ 75% from 4")
    expect(page.get_by_text("This period is still running")).to_be_visible()
    expect(tile(page, "Reply target met").last).to_contain_text("0 met, 0 missed")
    expect(chart(page, "reply-target")).to_be_visible()
    expect(page.get_by_role("columnheader", name="Reply target met")).to_be_visible()

    with_gaps(["deleted"])
    expect(change).to_contain_text("Not compared: data was deleted")
    expect(page.locator(".report-note")).to_contain_text("so it is not compared")
    assert accessibility.violations(page) == []
