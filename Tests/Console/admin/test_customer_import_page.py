"""The page that imports customers from a CSV file."""

import csv
import io
import json
from datetime import date

import accessibility
import pytest
from driver.waiting import wait_until
from office import Office
from playwright.sync_api import Locator, Page, Route, expect
from steps import hold
from test_every_page import ALLOW_NOTIFICATIONS

# The example of the customers guide.
SHOP = """User ID,Name,Language,Tags,City,Unsubscribed
584123456,Marta Kowalska,pl,"VIP, Workshop",Kraków,no
612009871,Daniel Osei,en,Workshop,Accra,no
700418226,Yuki Tanaka,ja,,Osaka,yes
5.84E+08,Elif Demir,tr,VIP,İzmir,no
""".encode()


def import_page(office: Office, **options: object) -> Page:
    page: Page = office.desk_of_admin(**options)
    page.goto(f"{office.url}/#/admin/customers/import?project={office.project}")
    return page


def choose(page: Page, content: bytes, name: str = "customers.csv") -> None:
    page.locator("main [type=file]").set_input_files(
        {"name": name, "mimeType": "text/csv", "buffer": content})


def button(page: Page, name: str) -> Locator:
    return page.get_by_role("button", name=name, exact=True)


def expect_counts(page: Page, *counts: int) -> None:
    expect(page.locator(".tiles dd")).to_have_text([str(count) for count in counts])


@pytest.mark.quick
def test_a_manager_imports_a_list_into_an_empty_project(office: Office) -> None:
    page = office.desk_of_admin(
        width=1440, height=1440, prepare=lambda page: page.add_init_script(ALLOW_NOTIFICATIONS))
    page.goto(f"{office.url}/#/admin/customers?project={office.project}")
    page.get_by_role("link", name="Import your customer list").click()
    choose(page, SHOP)
    expect(page.get_by_label("Import User ID as")).to_have_value("telegramId")
    page.get_by_label("Import City as").select_option(label="New field: Text")
    expect(page.get_by_text("New fields: City")).to_be_visible()
    expect(page.get_by_text("New tags: VIP and Workshop")).to_be_visible()
    expect_counts(page, 3, 0, 1, 1)
    accessibility.check_both_themes(page, "customer-import")

    button(page, "Import 3 customers").click()
    expect(page.get_by_role("heading", name="Import finished")).to_be_focused()
    expect_counts(page, 3, 0, 0, 1)
    with page.expect_download() as download:
        button(page, "Download rejected rows").click()
    _, row = csv.reader(download.value.path().read_text("utf-8-sig").splitlines())
    assert row[:3] == ["5", "User ID", "5.84E+08"] and "format the column as text" in row[3]

    button(page, "Import another file").click()
    choose(page, SHOP.replace(b"5.84E+08", b"584000111"))
    expect(page.get_by_label("Import City as")).to_have_value("fields.city")
    expect_counts(page, 1, 3, 1, 0)
    button(page, "Import 4 customers").click()
    expect_counts(page, 1, 0, 3, 0)
    page.get_by_role("link", name="Show customers").click()
    expect(page.get_by_role("row", name="Marta Kowalska")).to_contain_text("Kraków")


def test_a_file_without_a_valid_row_still_unsubscribes(office: Office) -> None:
    page = import_page(office)
    choose(page, b"User ID,Language,Unsubscribed\n584123456,?!,yes\n700418226,?!,no\n")
    expect_counts(page, 0, 0, 1, 2)
    button(page, "Import 1 opt-out").click()
    expect(page.get_by_text("only its opt-outs were imported")).to_be_visible()
    listed = office.admin.get(f"/api/v1/projects/{office.project}/customers", fresh=1)
    assert [each["unsubscribedBy"] for each in listed["items"]] == ["import"]


def test_an_erasure_while_a_proxy_holds_the_file_stops_the_import(office: Office) -> None:
    project = f"/api/v1/projects/{office.project}"
    office.customer_writes("Marta Kowalska", "Hello", user=584123456)
    page = import_page(office)
    choose(page, SHOP)
    let_go = hold(page, "**/customers/import?*skip=0")
    with page.expect_request("**/customers/import?*skip=0"):
        button(page, "Import 3 customers").click()
    office.admin.send("DELETE", f"{project}/customers/584123456")
    wait_until("the erasure has finished",
               lambda: office.admin.get(f"{project}/erasures")["items"][0]["finishedAt"])
    let_go()
    expect(page.get_by_role("heading", name="Import stopped")).to_be_visible()
    assert office.admin.attempt("GET", f"{project}/customers/584123456").status == 404


def test_several_columns_can_unsubscribe(office: Office) -> None:
    page = import_page(office)
    choose(page, b"ID,Left,Complained\n1,yes,no\n2,no,yes\n3,no,no\n")
    page.get_by_label("Import Left as").select_option("unsubscribed")
    expect_counts(page, 3, 0, 1, 0)
    with page.expect_request(lambda request: request.url.count("unsubscribed") == 2):
        page.get_by_label("Import Complained as").select_option("unsubscribed")
    expect_counts(page, 3, 0, 2, 0)


def test_an_opt_out_column_that_marks_nobody_does_not_answer_the_question(office: Office) -> None:
    page = import_page(office)
    choose(page, b"User ID,unsubscribed_at,Status\n584123456,,active\n700418226,,left 2026-03-01\n")
    expect(page.locator(".import-warnings")).to_contain_text('"Status"')
    button(page, "Import 2 customers").click()
    question = page.get_by_label("Which column marks an opt-out?")
    expect(question).to_be_focused()
    question.select_option(label="Status")
    page.get_by_label("Meaning of left Any date in Status").select_option(label="Opted out")
    expect_counts(page, 2, 0, 1, 0)
    expect(page.locator(".import-warnings")).to_have_count(0)


def test_a_workbook_without_a_known_opt_out_column_is_asked_about(office: Office) -> None:
    import openpyxl  # The quick tier, which imports this file, does not install it.

    book, file = openpyxl.Workbook(), io.BytesIO()
    book.worksheets[0].append(["Exported by the old bot"])
    sheet = book.create_sheet("People")
    sheet.append(["ID", "Telegram", "Stage", "Last seen"])
    sheet.append([1, 7012009871, "<b>gone", date(2026, 3, 14)])
    sheet.append([2, 584123456, "here"])
    book.save(file)
    page = import_page(office)
    choose(page, file.getvalue()[:-30])
    expect(page.locator("main .said")).to_contain_text("damaged")
    choose(page, file.getvalue())
    page.get_by_label("Sheet").select_option("People")
    expect(page.get_by_role("row", name="14 Mar 2026")).to_contain_text("7012009871")
    button(page, "Import 2 customers").click()
    question = page.get_by_label("Which column marks an opt-out?")
    expect(question).to_be_focused()
    question.select_option(label="Stage")
    page.get_by_label("Meaning of <b>gone in Stage").select_option(label="Opted out")
    page.get_by_label("Meaning of here in Stage").select_option(label="Not opted out")
    expect_counts(page, 2, 0, 1, 0)
    button(page, "Import 2 customers").click()
    expect(page.get_by_role("dialog").get_by_role("listitem")).to_contain_text('"Telegram"')
    button(page, "Import anyway").click()
    expect(page.get_by_role("heading", name="Import finished")).to_be_focused()
    listed = office.admin.get(f"/api/v1/projects/{office.project}/customers", order="id", fresh=1)
    assert [each["unsubscribedBy"] for each in listed["items"]] == [None, "import"]


def test_a_text_gets_what_the_sheet_shows_and_a_number_keeps_its_digits(office: Office) -> None:
    from workbooks import saved, workbook  # It needs openpyxl too.

    book = workbook([
        ["Telegram ID", "Tags", "Discount", "Credit", "Phone", "Since", "Level"],
        [(584123456, "0.00E+00"), (1500, "#,##0"), (0.15, "0%"), (100 / 3, '0.00 "€"'),
         (8613812345678, "0.00E+00"), (date(2026, 12, 1), "mmm-yy"), 2026],
        [(612009871, '0,,"M"')]])
    book.worksheets[0].merge_cells("G2:G3")
    page = import_page(office)
    choose(page, saved(book))
    for name in ("Discount", "Credit", "Phone", "Since", "Level"):
        page.get_by_label(f"Import {name} as").select_option(label="New field: Text")
    first = page.get_by_role("row", name="584123456").last
    expect(first).to_contain_text("15%33.33 €8613812345678Dec-262026")
    expect(page.locator(".import-samples").nth(2)).to_have_text("15%")
    page.get_by_label("Import Credit as").select_option(label="New field: Number")
    page.get_by_label("Import Since as").select_option(label="New field: Date")
    expect(first).to_contain_text("1 Dec 2026")
    page.get_by_label("Which column marks an opt-out?").select_option("0")
    button(page, "Import 2 customers").click()
    expect(page.get_by_role("dialog").get_by_role("listitem")).to_contain_text(
        'Row 2: the cell in "Phone" is imported as "8613812345678"')
    button(page, "Import anyway").click()
    expect(page.get_by_role("heading", name="Import finished")).to_be_focused()
    listed = office.admin.get(f"/api/v1/projects/{office.project}/customers", order="id", fresh=1)
    assert {each["id"]: (each["tags"], each["fields"]) for each in listed["items"]} == {
        "584123456": (["1,500"], {
            "discount": "15%", "credit": 33.3333333333333, "phone": "8613812345678",
            "since": "2026-12-01", "level": "2026"}),
        "612009871": ([], {"level": "2026"})}


def test_unclear_files_are_explained_in_chinese_on_a_phone(office: Office) -> None:
    page = import_page(office, width=390, height=1500, locale="zh-CN")
    choose(page, "用户ID,姓名\n584123456,李雷\n".encode("gbk"))
    expect(page.locator("main .said")).to_contain_text("第 1 行含有旧编码")
    choose(page, "编号;姓名;生日\n584123456;<b>李雷</b>;1/2/1990\n584123457;韩梅梅;\n".encode())
    expect(page.locator("main .alarm")).to_contain_text("选择“Telegram ID”")
    page.get_by_label("将“编号”导入为").select_option("telegramId")
    page.get_by_label("将“生日”导入为").select_option(label="新字段：日期")
    expect(page.get_by_role("row", name="请选择日期顺序")).to_contain_text("1/2/1990")
    accessibility.check_both_themes(page, "customer-import-phone")
    assert page.evaluate("document.querySelector('.content').scrollWidth") <= 390
    page.get_by_label("日期顺序").select_option("dmy")
    expect(page.get_by_role("row", name="1990年2月1日")).to_contain_text("<b>李雷</b>")
    expect_counts(page, 2, 0, 0, 0)


def test_an_import_continues_after_a_broken_response_and_after_stop(office: Office) -> None:
    page = import_page(office)
    skips: list[str] = []

    def interrupt(route: Route) -> None:
        """Ends the first response after one customer, and leaves the second unanswered."""
        skips.append(route.request.url.rpartition("skip=")[2])
        if len(skips) == 1:
            route.fulfill(body=json.dumps({
                "total": 3, "processed": 1, "created": 1, "updated": 0, "unchanged": 0,
                "rejected": [], "rejectedCount": 0, "checkedIndex": "1", "done": False}) + "\n")
        elif len(skips) == 3:
            route.continue_()

    page.route("**/customers/import?*skip=*", interrupt)
    choose(page, SHOP.replace(b"City", b"Stage"))
    page.get_by_label("Which column marks an opt-out?").select_option(label="No other column")
    expect(page.locator(".import-warnings")).to_have_count(0)
    with page.expect_request("**/customers/import?*checkedIndex=1&skip=1"):
        button(page, "Import 3 customers").click()
    expect(page.get_by_text("1 of 3 customers")).to_be_visible()
    button(page, "Stop").click()
    expect(page.get_by_role("heading", name="Import stopped")).to_be_visible()
    button(page, "Continue").click()
    expect(page.get_by_role("heading", name="Import finished")).to_be_visible()
    expect_counts(page, 3, 0, 0, 0)
    assert skips == ["0", "1", "1"]
