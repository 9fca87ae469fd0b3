"""Ad spend and exchange rates in the console, and their figures in the link report."""

import accessibility
from chart_steps import chart, chart_csv, tile
from driver.api import request
from playwright.sync_api import expect

BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0"}


def open_page(office):
    office.add_agent("Ana", ("reply", "manage"))
    office.admin.post("/api/v1/links", {"name": "<b>Ad", "code": "ad-1", "project": office.project})
    return office.desk_of("Ana", at="#/admin/links/spend")


def test_a_manager_enters_spend_and_rates_and_sees_the_return(office):
    page, project = open_page(office), f"/api/v1/projects/{office.project}"
    office.admin.put(f"{project}/outcome-types",
                     {"types": [{"key": "sale", "name": "Order", "kind": "sale"}]})
    for source in ("Meta", "meta", "META", "Meta"):
        answer = request(office.url, "GET", f"/ad-1?utm_source={source}", BROWSER)
        token = answer.headers["Location"].partition("start=")[2]
        user = office.customer_writes("Tom Okafor", f"/start {token}")
    for _ in range(6):
        office.admin.post(f"{project}/customers/{user}/outcomes",
                          {"type": "sale", "amount": "1000", "currency": "XTR"})
    office.cluster.settle()

    dialog = page.get_by_role("dialog")
    page.get_by_role("button", name="Add spend").click()
    dialog.get_by_label("Amount").fill("1,500")
    dialog.get_by_label("Currency").fill("usd")
    dialog.get_by_role("button", name="Save").click()
    expect(dialog.get_by_role("alert")).to_contain_text("Enter an amount")
    dialog.get_by_label("Amount").fill("39,00")
    dialog.get_by_role("button", name="Save").click()
    expect(page.get_by_role("row").last).to_contain_text("<b>Ad39.00 USD")

    page.get_by_role("link", name="Report", exact=True).click()
    expect(tile(page, "Return").first).to_have_text("No rate")
    expect(tile(page, "Cost per sale").first).to_have_text("6.50 USD")
    expect(page.get_by_text("No exchange rate to USD is set for XTR.")).to_be_visible()
    assert chart_csv(page, "funnel")[-1][:3] == ["Order", "1", "0.25"]
    assert [row[:2] for row in chart_csv(page, "breakdown")[1:]] == [["Meta", "4"]]

    page.get_by_role("link", name="Set exchange rates").click()
    page.get_by_role("button", name="Edit exchange rates").click()
    dialog.get_by_label("Reporting currency").fill("USD")
    dialog.get_by_role("button", name="Add a rate").click()
    dialog.get_by_label("Currency", exact=True).fill("xtr")
    dialog.get_by_label("Value of one unit").fill("0,013")
    assert accessibility.violations(page) == []
    dialog.get_by_role("button", name="Save").click()
    expect(page.get_by_text("1 XTR = 0.013 USD")).to_be_visible()

    page.get_by_role("link", name="Report", exact=True).click()
    expect(tile(page, "Return").first).to_have_text("≈ 2.00×")
    expect(tile(page, "Net revenue")).to_have_text(["≈ 78.00 USD", "6,000 XTR"])
    head, row = chart_csv(page, "revenue-day-USD")
    assert row[head.index("returns.net")] == "78.00"
    expect(chart(page, "revenue-day-USD")).to_contain_text("Ad spend")
    assert accessibility.violations(page) == []
    page.set_viewport_size({"width": 360, "height": 740})
    assert page.locator(".returns").evaluate("(node) => node.scrollWidth <= node.clientWidth")


def test_an_import_asks_about_an_ambiguous_date_and_shows_a_preview(office):
    page = open_page(office)
    dialog = page.get_by_role("dialog")
    page.get_by_role("button", name="Import CSV").click()
    text = "sep=;\nDate;Campaign;Cost\n01/02/2026;AD-1;1.234,50 €\nTotal;;1.234,50 €\n"
    dialog.get_by_label("CSV file").set_input_files(
        {"name": "spend.csv", "mimeType": "text/csv", "buffer": text.encode("utf-16")})
    dialog.get_by_role("button", name="Preview").click()
    expect(dialog.get_by_role("alert")).to_contain_text('Line 3: "01/02/2026" can mean two dates')
    expect(dialog.get_by_label("Date order")).to_be_focused()
    dialog.get_by_label("Date order").select_option("dmy")
    dialog.get_by_role("button", name="Preview").click()
    expect(dialog.get_by_role("status")).to_contain_text("Entries: 1. New or changed: 1.")
    assert accessibility.violations(page) == []
    dialog.get_by_role("button", name="Import", exact=True).click()
    expect(dialog).to_have_count(0)
    expect(page.get_by_role("row").last).to_contain_text("1,234.50 EUR")

    page.get_by_role("button", name="Delete the spend of").click()
    dialog.get_by_role("button", name="Delete").click()
    expect(page.get_by_text("No ad spend yet")).to_be_visible()


def test_rates_are_not_carried_over_to_another_reporting_currency(office):
    office.admin.put(f"/api/v1/projects/{office.project}/outcome-types",
                     {"reportingCurrency": "USD", "rates": {"XTR": "0.013"}})
    page = open_page(office)
    page.get_by_role("button", name="Edit exchange rates").click()
    for currency, rate in (("RUB", ""), ("usd", "0.013")):
        page.get_by_label("Reporting currency").fill(currency)
        expect(page.get_by_label("Value of one unit")).to_have_value(rate)


def test_large_amounts_and_long_names_stay_readable_on_a_phone(office):
    page, project = open_page(office), f"/api/v1/projects/{office.project}"
    link = office.admin.post("/api/v1/links", {"name": "Spring sale " * 5 + "DE",
                                               "project": office.project})
    office.admin.put(f"{project}/outcome-types",
                     {"reportingCurrency": "USD", "rates": {"EUR": "2"}})
    day = page.evaluate("new Date(Date.now() - 864e5).toISOString().slice(0, 10)")
    office.admin.post(f"{project}/spend", {"items": [
        {"link": link["id"], "day": day, "amount": "123456", "currency": "EUR"}]})
    page.get_by_role("link", name="Report", exact=True).click()
    page.set_viewport_size({"width": 360, "height": 740})
    spend = tile(page, "Ad spend").first
    expect(spend).to_have_text("≈ 246,912.00 USD")
    assert spend.evaluate("""(node) => {
        const digits = new Range();
        digits.setStart(node.firstChild, 0);
        digits.setEnd(node.firstChild, node.textContent.indexOf(' USD'));
        return digits.getClientRects().length;
    }""") == 1
    assert page.locator(".returns td").first.bounding_box()["width"] < 180
