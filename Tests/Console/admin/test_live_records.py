"""The assignment records update live, and mark changes of leader."""

import datetime
import re
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import pytest
from accessibility import check_both_themes
from driver.consoles import Consoles
from driver.seeding import administrator
from driver.waiting import wait_until
from inbox.presence import stay_online
from office import Office
from playwright.sync_api import Page, Route, expect

RECORDS = "#/admin/assignments"
ROWS = ".assignmentlog tbody tr"
NEW_LEADER = "The cluster elected a new leader"
SET_HIDDEN = """(hidden) => {
    Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
}"""
# Counts a request when it is made, so that a check cannot overtake it.
COUNT_REQUESTS = """{
    const send = fetch;
    window.requested = 0;
    window.fetch = (url, options) => {
        if (String(url).includes('/assignments?')) window.requested += 1;
        return send(url, options);
    };
}"""


def add_ana(office: Office) -> None:
    office.add_agent("Ana", openLimit=0, newPerMinute=0)
    stay_online(office, "Ana")


@pytest.mark.parametrize("width", [1440, 390])
def test_new_records_leave_the_reader_in_place(office: Office, width: int) -> None:
    add_ana(office)
    for number in range(102):
        office.customer_writes(f"Customer {number}", "Hello")
    page = office.desk_of_admin(at=f"{RECORDS}?cause=new", width=width)
    rows = page.locator(ROWS)
    page.get_by_role("button", name="Load more").click()
    expect(rows).to_have_count(102)
    # Safari has no scroll anchoring.
    if width == 390:
        page.evaluate("document.querySelector('.content').style.overflowAnchor = 'none'")
    details = page.get_by_role("button", name="Details for Customer 50")
    details.focus()
    place = details.bounding_box()["y"]

    office.customer_writes("Marta Kowalska", "Hello")
    expect(rows.first).to_contain_text("Marta Kowalska")
    expect(details).to_be_focused()
    assert details.bounding_box()["y"] == pytest.approx(place, abs=1)

    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("Chosen")
    office.customer_writes("Jon Berg", "Hello")
    expect(rows).to_have_count(104)
    expect(page.get_by_role("dialog")).to_contain_text("Customer 50")
    page.keyboard.press("Escape")
    expect(details).to_be_focused()
    expect(rows.last).to_contain_text("Customer 0")
    expect(page.get_by_role("button", name="Load more")).to_be_hidden()
    expect(page.get_by_label("Cause")).to_have_value("new")


def test_only_a_visible_current_period_is_polled_and_today_moves_on(office: Office) -> None:
    def prepare(page: Page) -> None:
        page.clock.install()
        page.add_init_script(COUNT_REQUESTS)

    def requests_in_ten_seconds() -> int:
        before = page.evaluate("requested")
        page.clock.run_for(10_000)
        return page.evaluate("requested") - before

    add_ana(office)
    page = office.desk_of_admin(at=f"{RECORDS}?range=today", prepare=prepare)
    rows = page.locator(ROWS)
    expect(page.get_by_text("No assignments found")).to_be_visible()
    page.evaluate(SET_HIDDEN, True)
    office.customer_writes("Marta Kowalska", "Hello")
    assert requests_in_ten_seconds() == 0
    page.evaluate(SET_HIDDEN, False)
    expect(rows).to_contain_text(["Marta Kowalska"])

    page.get_by_label("Period").select_option("yesterday")
    expect(page.get_by_text("No assignments found")).to_be_visible()
    assert requests_in_ten_seconds() == 0
    page.clock.set_system_time(datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=1))
    page.clock.run_for(3_000)
    expect(rows).to_contain_text(["Marta Kowalska"])


def test_a_long_burst_leaves_no_gap_and_a_bounded_table(office: Office) -> None:
    start = datetime.datetime.now(datetime.UTC).replace(microsecond=0)
    count = 1

    def time_of(number: int) -> datetime.datetime:
        return start + datetime.timedelta(milliseconds=10 * number)

    def record(number: int) -> dict[str, Any]:
        return {
            "at": time_of(number).isoformat(timespec="milliseconds"), "session": str(number),
            "ordinal": "1", "customer": {"id": "1", "name": f"Customer {number}"}, "cause": "new",
            "reason": "new", "agent": {"id": "2", "name": "Ana"}, "mode": "roundRobin"}

    def respond(route: Route) -> None:
        query = dict(parse_qsl(urlsplit(route.request.url).query))
        first, last = (datetime.datetime.fromisoformat(query[key]) for key in ("from", "to"))
        found = [each for each in reversed(range(int(query.get("cursor", count))))
                 if first <= time_of(each) < last]
        items = found[:int(query.get("limit", 100))]
        route.fulfill(json={"items": [record(each) for each in items],
                            "next": str(items[-1]) if items != found else None})

    def expect_rows(newest: int, oldest: int) -> None:
        expect(rows.last.locator("a")).to_have_text(f"Customer {oldest}", timeout=15_000)
        expect(rows.first.locator("a")).to_have_text(f"Customer {newest}", timeout=15_000)
        expect(rows).to_have_count(newest - oldest + 1)

    page = office.desk_of_admin(
        at=f"{RECORDS}?range=thisYear",
        prepare=lambda page: page.route("**/assignments?*", respond))
    rows, more = page.locator(ROWS), page.locator(".assignmentlog .actions button")
    expect_rows(0, 0)
    count = 700
    expect_rows(699, 200)
    more.click()
    expect_rows(699, 100)
    count = 1100
    expect_rows(1099, 100)
    count = 1500
    expect_rows(1499, 399)
    more.click()
    expect_rows(1499, 300)


def test_fair_shares_follow_new_leads(office: Office) -> None:
    office.admin.put(f"/api/v1/projects/{office.project}", {"mode": "fairShare"})
    add_ana(office)
    office.customer_writes("Marta Kowalska", "Hello")
    page = office.desk_of_admin(at=RECORDS)
    cells = page.locator(".fairshares td")
    expect(cells).to_have_text(["Ana", "1", "1"])
    office.customer_writes("Jon Berg", "Hello")
    expect(cells).to_have_text(["Ana", "2", "2"], timeout=15_000)


@pytest.mark.parametrize("leader", [2, 1], ids=["another node", "the node of the page"])
def test_the_records_go_on_and_mark_the_election_when_the_leader_is_killed(
        new_office: Any, leader: int) -> None:
    office = new_office(3)
    cluster = office.cluster
    office.add_agent("Ana", newPerMinute=0)
    wait_until("the nodes know each other's URLs",
               lambda: len(office.admin.get("/api/v1/me")["nodes"]) == 3)
    office.admin.post("/api/v1/cluster/transfer", {"to": leader})
    wait_until(f"node {leader} leads", lambda: cluster.leader() is cluster[leader])
    with Consoles([office.api_of("Ana")], [cluster[3].url]):
        wait_until("Ana is online", lambda: office.admin.get(
            f"/api/v1/agents/{office.ids['Ana']}")["presence"] == "receiving")
        page = office.desk_of_admin(at=f"{RECORDS}?agent={office.ids['Ana']}")
        rows = page.locator(ROWS)
        expect(page.get_by_text("No assignments found")).to_be_visible()
        office.customer_writes("Marta Kowalska", "Hello")
        expect(rows).to_contain_text(["Marta Kowalska"])
        expect(rows).to_have_count(1)

        cluster[leader].kill()
        expect(rows.first).to_contain_text(NEW_LEADER, timeout=30_000)
        office.admin = administrator(cluster[3].url, office.password)
        office.customer_writes("Jon Berg", "Hello")
        term = cluster[3].status()["term"]
        expected = [re.compile(re.escape(text)) for text in
                    ("Jon Berg", f"{NEW_LEADER} (term {term})", "Marta Kowalska")]
        expect(rows).to_have_text(expected, timeout=15_000)
        expect(page.locator(".alarm")).to_be_hidden()
        expect(page.get_by_label("Agent", exact=True)).to_have_value(office.ids["Ana"])
        check_both_themes(page, "leader-change")
        page.reload()
        expect(rows).to_have_text(expected)
