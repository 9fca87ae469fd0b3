"""Outcomes and revenue on the pages of link reports."""

import accessibility
from chart_steps import chart, chart_csv, tile
from driver.api import request
from driver.waiting import wait_until
from playwright.sync_api import expect
from reopening import reopen

BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0"}
TYPES = [{"key": "refund", "name": "Refund", "kind": "refund"},
         {"key": "sale", "name": "Order", "kind": "sale"},
         {"key": "lead", "name": "Trial", "kind": "lead"}]


def sell(office, visits, *outcomes):
    user = None
    for code, source in visits:
        answer = request(office.url, "GET", f"/{code}?utm_source={source}", BROWSER)
        token = answer.headers["Location"].partition("start=")[2]
        user = office.customer_writes("Tom Okafor", f"/start {token}", user)
    for kind, amount, currency in outcomes:
        office.admin.post(f"/api/v1/projects/{office.project}/customers/{user or 77}/outcomes",
                          {"type": kind, "amount": amount, "currency": currency})


def bars(page, name):
    return chart(page, f"revenue-{name}").get_by_role("listitem")


def test_the_report_shows_which_link_earned_money(office):
    office.add_agent("Ana", ("reply", "manage"))
    project = f"/api/v1/projects/{office.project}"
    for name in ("Poster", "Mail"):
        office.admin.post(
            "/api/v1/links", {"name": name, "code": f"{name.lower()}-1", "project": office.project})
    page = office.desk_of("Ana", at="#/admin/links/compare")
    expect(chart(page, "funnel")).to_be_visible()
    expect(page.locator(".revenue")).to_have_count(0)

    office.admin.put(f"{project}/outcome-types", {"types": TYPES})
    sell(office, [("poster-1", "print"), ("mail-1", "%3Cb%3Enews")],
         ("lead", None, None), ("sale", "1200.10", "USD"), ("refund", "200", "USD"))
    sell(office, [("poster-1", "print")], ("sale", "19.90", "USD"), ("sale", "250", "XTR"))
    sell(office, [], ("refund", "5", "USD"))
    wait_until("the clicks are stored",
               lambda: office.admin.get(f"{project}/links/report")["clicks"]["total"] == 3)
    office.cluster.settle()
    reopen(page)
    expect(bars(page, "link")).to_have_text(
        ["Mail1,000.10 USD", "Poster19.90 USD", "(no link)−5.00 USD", "Poster250 XTR"])
    expect(tile(page, "Net revenue, USD").first).to_have_text("1,015.00 USD")
    expect(tile(page, "Net revenue, USD").last).to_contain_text("After refunds of 205.00 USD")
    expect(bars(page, "value").first).to_have_text("<b>news1,000.10 USD")
    expect(bars(page, "agent").first).to_have_text("Ana1,020.00 USD")
    assert [row[:2] for row in chart_csv(page, "funnel")[-2:]] == [["Trial", "1"], ["Order", "2"]]
    assert accessibility.violations(page) == []

    page.get_by_label("Link that gets the credit").select_option("first")
    expect(bars(page, "link").first).to_have_text("Poster1,020.00 USD")
    head, first, *_ = chart_csv(page, "revenue-link")
    assert (first[1], first[head.index("net.USD")]) == ("Poster", "1020.00")
    page.get_by_label("Group revenue by").select_option("campaign")
    expect(bars(page, "value").first).to_have_text("(not set)1,020.00 USD")
    page.reload()
    row = page.get_by_role("row").filter(has_text="Poster")
    expect(row.get_by_role("cell").nth(1)).to_have_text("1,020.00 USD")

    row.get_by_role("link").click()
    expect(tile(page, "Net revenue, USD").first).to_have_text("19.90 USD")
    expect(chart(page, "revenue-link")).to_have_count(0)
    page.set_viewport_size({"width": 360, "height": 740})
    assert page.locator(".revenue").evaluate("(node) => node.scrollWidth <= node.clientWidth")
