"""Ad spend and exchange rates in the console, and their figures in the link report."""

import re
from datetime import UTC, datetime, timedelta

import accessibility
import openpyxl
import pytest
from chart_steps import chart, chart_csv, tile
from driver.api import request
from playwright.sync_api import expect
from test_customer_import_page import button, choose
from test_every_page import ALLOW_NOTIFICATIONS
from workbooks import libreoffice, saved, workbook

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
    expect(tile(page, "Net revenue")).to_have_text(
        ["≈ 78.00 USD", "Not compared: too little history6,000 XTR"])
    head, row = chart_csv(page, "revenue-day-USD")
    assert row[head.index("returns.net")] == "78.00"
    expect(chart(page, "revenue-day-USD")).to_contain_text("Ad spend")
    assert accessibility.violations(page) == []
    page.set_viewport_size({"width": 360, "height": 740})
    assert page.locator(".returns").evaluate("(node) => node.scrollWidth <= node.clientWidth")


def test_an_import_asks_about_an_ambiguous_date_and_shows_a_preview(office):
    page = open_page(office)
    dialog = page.get_by_role("dialog")
    page.get_by_role("button", name="Import spend").click()
    text = "sep=;\nDate;Campaign;Cost\n01/02/2024;AD-1;1.234,50 €\nTotal;;1.234,50 €\n"
    choose(page, text.encode("utf-16"))
    expect(page.locator("main .said")).to_contain_text('Line 3: "01/02/2024" can mean two dates')
    expect(page.get_by_label("Date order")).to_be_focused()
    page.get_by_label("Date order").select_option("dmy")
    expect(page.get_by_text("Entries: 1. New or changed: 1.")).to_be_visible()
    button(page, "Import").click()
    expect(dialog).to_contain_text("more than a year ago")
    assert accessibility.violations(page) == []
    button(page, "Import anyway").click()
    expect(dialog).to_have_count(0)
    expect(page.get_by_role("row").last).to_contain_text("1,234.50 EUR")

    page.get_by_role("button", name="Delete the spend of").click()
    dialog.get_by_role("button", name="Delete").click()
    expect(page.get_by_text("No ad spend yet")).to_be_visible()


def test_a_row_without_a_campaign_is_called_that(office):
    page = open_page(office)
    page.get_by_role("button", name="Import spend").click()
    choose(page, b"day,campaign,ad,cost (USD)\n2024-02-13,ad-1,A,20\n2024-02-13,,B,35\n")
    expect(page.get_by_text("Line 3 has no campaign, so it is left out.")).to_be_visible()


def test_a_manager_maps_columns_and_campaigns(office):
    office.admin.post("/api/v1/links", {"name": "Winter bikes", "project": office.project})
    page = office.desk_of_admin(
        width=1440, height=1100, prepare=lambda page: page.add_init_script(ALLOW_NOTIFICATIONS))
    page.goto(f"{office.url}/#/admin/links/spend/import?project={office.project}")
    day = (datetime.now(UTC) - timedelta(30)).replace(day=14)
    choose(page, (f"Date,Campaign,Paid (USD)\n{day:%y/%m/%d},Winter | Broad,120.00\n"
                  f"{day:%y/%m/%d},Hiring,35.50\n").encode(), "report.csv")
    expect(page.locator("main .said")).to_contain_text("choose the column for Amount.")
    page.get_by_label("Import Date as").select_option("ignore")
    expect(page.locator("main .said")).to_contain_text("choose the columns for Day and Amount")
    page.get_by_label("Import Paid (USD) as").select_option("amount")
    expect(page.locator("main .said")).to_contain_text("choose the column for Day.")
    page.get_by_label("Import Date as").select_option("day")
    page.get_by_label("Link of Winter | Broad").select_option(label="Winter bikes")
    button(page, "Import").click()
    expect(page.get_by_label("Date order")).to_be_focused()
    page.get_by_label("Date order").select_option("ymd")
    expect(page.get_by_role("list", name="Warnings")).to_have_text(
        'Line 3: the campaign "Hiring" has no link, so its spend is left out.')
    page.get_by_role("heading", name="Import spend").click()
    accessibility.check_both_themes(page, "spend-import")
    page.set_viewport_size({"width": 360, "height": 740})
    assert page.evaluate("document.querySelector('.content').scrollWidth") <= 360
    button(page, "Import").click()
    button(page, "Import anyway").click()

    button(page, "Edit the campaign Winter | Broad").click()
    page.get_by_role("dialog").get_by_label("Link").select_option("")
    button(page, "Save").click()
    expect(page.get_by_role("heading", name="Remembered campaigns")).to_have_count(0)
    expect(page.get_by_role("row").last).to_contain_text("Winter bikes120.00 USD")


def pivot_table():
    day = datetime.now(UTC).date() - timedelta(2)
    audiences = {"Women": 20, "Men": 30, "All": 50, "Subtotal": 100}
    return saved(workbook([
        ["Date", "Campaign", "Audience", "Row", "Cost (USD)"],
        *([day, "ad-1", name, f"r{cost}", cost] for name, cost in audiences.items())]))


def test_an_import_waits_until_each_possible_total_is_decided(office):
    page = open_page(office)
    button(page, "Import spend").click()
    choose(page, pivot_table())
    expect(page.get_by_text("2 rows may be totals")).to_be_visible()
    page.get_by_label("Decision for line 5").select_option("skip")
    expect(page.get_by_text("1 row may be a total")).to_be_visible()
    expect(button(page, "Import")).to_be_disabled()
    button(page, "Import").scroll_into_view_if_needed()
    accessibility.check_both_themes(page, "spend-totals")
    button(page, "Count all as spend").click()
    expect(page.get_by_text("200.00 USD from")).to_be_visible()

    # A decision about all rows does not cover those that another setting adds to the list.
    page.get_by_label("Import Row as").select_option("link")
    expect(page.get_by_label("Decision for line 4")).to_have_count(0)
    page.get_by_label("Import Campaign as").select_option("link")
    expect(page.get_by_text("2 rows may be totals")).to_be_visible()

    button(page, "Skip all as totals").click()
    page.get_by_label("Decision for line 4").select_option("count")
    expect(page.get_by_text("100.00 USD from")).to_be_visible()
    button(page, "Import").click()
    expect(page.get_by_role("heading", name="Spend by link and day")).to_be_visible()
    expect(page.get_by_role("row").last).to_contain_text("100.00 USD")


def test_possible_totals_fit_a_phone_in_chinese(office):
    office.add_agent("Ana", ("reply", "manage"))
    office.admin.post("/api/v1/links", {"name": "Ad", "code": "ad-1", "project": office.project})
    page = office.desk_of("Ana", at="#/admin/links/spend/import", locale="zh-CN", width=375,
                          height=740)
    page.locator("input[type=file]").set_input_files(
        {"name": "pivot.xlsx", "mimeType": "application/octet-stream", "buffer": pivot_table()})
    page.get_by_label("第 5 行的处理方式").select_option(label="合计：跳过")
    page.get_by_text("有 1 行可能是合计").scroll_into_view_if_needed()
    accessibility.check_both_themes(page, "spend-totals-phone")
    assert page.evaluate("document.querySelector('.content').scrollWidth") <= 375


@pytest.mark.parametrize(("locale", "form"), [
    ("de_DE", "csv"), ("ja_JP", "csv"), ("ru_RU", "csv"), ("de_DE", "xlsx")])
def test_a_report_that_libreoffice_saved_keeps_its_day_and_amount(office, tmp_path, locale, form):
    day = (datetime.now(UTC) - timedelta(30)).replace(day=14).date()
    amount = 1.234 if form == "xlsx" else 1234.5
    book = openpyxl.Workbook()
    book.active.append(["Date", "Campaign", "Spent budget, TON"])
    book.active.append([day, "ad-1", amount])
    # This built-in format stands for the locale's short date.
    book.active["A2"].number_format = "mm-dd-yy"
    book.save(tmp_path / "report.xlsx")
    page = open_page(office)
    button(page, "Import spend").click()
    file = libreoffice(tmp_path / "report.xlsx", form, locale=locale)
    with page.expect_response("**/spend/import?*") as response:
        choose(page, file)
    [entry] = response.value.json()["sample"]
    assert (entry["day"], float(entry["amount"])) == (str(day), amount)


def test_a_workbook_keeps_its_currencies_and_warns_of_rounding_and_hidden_rows(office):
    cells = [(12.4987, "#,##0.00 [$€-407]", "12.50 EUR"), (30.25, '"$"#,##0', "30.25 USD"),
             (100 / 3, "[$-407]0.00 _€", "33.33 USD"), (1.234, '0.00 "TON"', "1.234000000 TON")]
    book = workbook([["Date", "Campaign", "Cost"]])
    for row, (amount, shown, _) in enumerate(cells, 2):
        book.active.append([datetime.now(UTC).date() - timedelta(row), "ad-1", amount])
        book.active.cell(row, 3).number_format = shown
    book.active.append(["Total", None, 77])
    book.active.row_dimensions[3].hidden = True
    page = open_page(office)
    button(page, "Import spend").click()
    choose(page, saved(book))
    with page.expect_response("**/spend/import?*currency=USD*") as response:
        page.get_by_label("Currency, if not in the file").fill("USD")
    assert [f"{each['amount']} {each['currency']}" for each in response.value.json()["sample"]] == [
        expected for _, _, expected in cells]
    expect(page.get_by_text("1 row is skipped")).to_contain_text("line 6")
    button(page, "Import").click()
    expect(page.get_by_role("dialog").get_by_role("listitem")).to_contain_text(
        ["Row 3 is hidden", "is rounded"])


def test_a_merged_campaign_has_all_its_days_and_a_merged_amount_counts_once(office):
    days = [datetime.now(UTC).date() - timedelta(back) for back in range(7, 0, -1)]
    book = workbook([["Date", "Campaign", "Cost (USD)"], *([day, "XMAS 2026", 10] for day in days),
                     [days[0], (1, '"ad-"0'), "US$ 5.00"], [days[1]]])
    for cells in ("B2:B8", "B9:B10", "C9:C10"):
        book.active.merge_cells(cells)
    page = open_page(office)
    button(page, "Import spend").click()
    choose(page, saved(book))
    page.get_by_label("Link of XMAS 2026").select_option(label="<b>Ad")
    expect(page.get_by_text("75.00 USD from")).to_contain_text("Entries: 7")
    expect(page.locator(".import-warnings li")).to_have_text(
        [re.compile("Row 9: the amount is merged across several days")])


def monthly_report(code):
    month = (datetime.now(UTC) - timedelta(40)).date().replace(day=1)
    return month, saved(workbook([
        ["Date", "Campaign", "Cost (USD)"], [(month, code), "ad-1", 3100],
        [month + timedelta(4), "ad-1", 20], [(month, code), "ad-1"]]))


def test_an_import_asks_about_dates_that_show_no_day(office):
    page = open_page(office)
    button(page, "Import spend").click()
    question = page.get_by_label("Dates without a day")
    for code, shown in (('yyyy"年"m"月"', "{0.year}年{0.month}月"), ("yyyy-mm", "{:%Y-%m}"),
                        ("yyyy", "{:%Y}"), ("mmm-yy", "{:%b-%y}")):
        month, file = monthly_report(code)
        choose(page, file, f"{len(code)}.xlsx")
        expect(page.get_by_text(f'Row 2 shows "{shown.format(month)}"')).to_be_visible()
        expect(button(page, "Import")).to_be_disabled()
    accessibility.check_both_themes(page, "spend-periods")
    question.select_option("count")
    expect(page.get_by_text("3,120.00 USD from")).to_be_visible()
    question.select_option("skip")
    expect(page.get_by_text("2 rows are skipped")).to_contain_text("lines 2, 4")
    button(page, "Import").click()
    expect(page.get_by_role("heading", name="Spend by link and day")).to_be_visible()
    listed = office.admin.get(f"/api/v1/projects/{office.project}/spend")["items"]
    assert [each["amount"] for each in listed] == ["20.00"]


def test_the_question_about_dates_without_a_day_fits_a_phone_in_chinese(office):
    office.add_agent("Ana", ("reply", "manage"))
    office.admin.post("/api/v1/links", {"name": "Ad", "code": "ad-1", "project": office.project})
    page = office.desk_of("Ana", at="#/admin/links/spend/import", locale="zh-CN", width=375,
                          height=740)
    choose(page, monthly_report('yyyy"年"m"月"')[1])
    page.get_by_text("有些日期只显示月份或年份").scroll_into_view_if_needed()
    accessibility.check_both_themes(page, "spend-periods-phone")
    assert page.evaluate("document.querySelector('.content').scrollWidth") <= 375
    page.get_by_label("只有月份或年份的日期").select_option(label="跳过这些行")
    expect(button(page, "导入")).to_be_enabled()


def test_chinese_headers_of_the_return_table_stay_low_on_a_phone(office):
    office.add_agent("Ana", ("reply", "manage"))
    link = office.admin.post("/api/v1/links", {"name": "Ad", "project": office.project})
    day = str(datetime.now(UTC).date() - timedelta(1))
    office.admin.post(f"/api/v1/projects/{office.project}/spend", {"items": [
        {"link": link["id"], "day": day, "amount": "120.50", "currency": "USD"}]})
    page = office.desk_of("Ana", at="#/admin/links/compare", locale="zh-CN", width=375, height=740)
    assert page.locator(".returns thead").bounding_box()["height"] < 60


def test_rates_are_not_carried_over_to_another_reporting_currency(office):
    office.admin.put(f"/api/v1/projects/{office.project}/outcome-types",
                     {"reportingCurrency": "USD", "rates": {"XTR": "0.013"}})
    page = open_page(office)
    page.get_by_role("button", name="Edit exchange rates").click()
    for currency, rate in (("RUB", ""), ("usd", "0.013")):
        page.get_by_label("Reporting currency").fill(currency)
        expect(page.get_by_label("Value of one unit")).to_have_value(rate)


def test_a_rate_whose_separator_is_ambiguous_is_refused(office):
    path = f"/api/v1/projects/{office.project}/outcome-types"
    office.admin.put(path, {"reportingCurrency": "IDR", "rates": {"USD": "1.085"}})
    page = open_page(office)
    dialog = page.get_by_role("dialog")
    for typed, stored in (("16000", "16000"), ("16.1250", "16.125")):
        page.get_by_role("button", name="Edit exchange rates").click()
        dialog.get_by_label("Value of one unit").fill("16.000")
        dialog.get_by_role("button", name="Save").click()
        expect(dialog.get_by_role("alert")).to_contain_text("Enter 16000 or 16.0000.")
        dialog.get_by_label("Value of one unit").fill(typed)
        dialog.get_by_role("button", name="Save").click()
        expect(page.get_by_text(f"1 USD = {stored} IDR")).to_be_visible()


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
