"""The console turns the workbooks that real programs save into CSV, or says why it cannot."""

import csv
import io
import itertools
import re
import zipfile
from datetime import date, datetime, time, timedelta

import pytest
import xlsxwriter
from msoffcrypto.format.ooxml import OOXMLFile
from openpyxl.utils.datetime import CALENDAR_MAC_1904, CALENDAR_WINDOWS_1900
from workbooks import libreoffice, read_with, saved, workbook

SHEET = "xl/worksheets/sheet1.xml"
DAY = date(2026, 12, 14)
# A value, its format and its text.
CELLS = [
    (DAY, "yy/mm/dd", "2026-12-14"),
    (DAY, '[$-411]ggge"年"m"月"d"日"', "2026-12-14"),
    (DAY, r"[$-F800]dddd\,\ mmmm\ dd\,\ yyyy", "2026-12-14"),
    (DAY, "MMMM", "2026-12-14"),
    (date(1950, 3, 1), "dd.mm.yyyy;@", "1950-03-01"),
    (datetime(2026, 12, 31, 23, 59, 59, 900000), "d/m/yy h:mm:ss.000", "2026-12-31T23:59:59"),
    (time(9, 5), "h:mm AM/PM", "09:05:00"),
    (timedelta(hours=36, seconds=1), "[h]:mm:ss", "36:00:01"),
    (1234.5, '#,##0.00 "USD";[Red]-0.00', "1234.5"),
    (12, 'General" days"', "12"),
    (-12.5, "[$SEK-41D] 0.00", "-12.5"),
    (0.25, "0%", "0.25"),
    (0.1 + 0.7, "General", "0.8"),
    (-1.5e-7, "0.00E+00", "-0.00000015"),
    (1e21, "General", "1000000000000000000000"),
    (0, "General", "0"),
    (501, "00000", "00501"),
    (712345678901234, "0.00E+00", "712345678901234"),
    (-1001234567890, "General", "-1001234567890"),
    ("12345678901234567890", "@", "12345678901234567890"),
    (True, "General", "TRUE"),
    (False, "General", "FALSE"),
    ("#REF!", "General", "#REF!"),
    ('<b>王, "芳"</b> &amp;\n😀', "General", '<b>王, "芳"</b> &amp;\n😀'),
]

NUMBERS = [0, 1, -1, 0.15, 100 / 3, -1234.567, 999.999, -0.001, 2.5, 1234567.891, 79161234567]
NUMBER_FORMATS = [
    "General", "0", "0.00", "#,##0", "0%", "0.00 %", '0"%"', '0.00 "€"', "[$$-409]#,##0.00",
    r"#,##0.00\ [$€-407]", r"[$¥-804]#,##0.00;[Red]\-[$¥-804]#,##0.00", "#,##0.00_);(#,##0.00)",
    '0.0;-0.0;"none"', "0;;", ";;;", "#.##", ".00", "0.0#", "000000", "0,000", "+0",
    r"[<=9999999]###\-####;\(###\)\ ###\-####", '0,"K"', '0.0,,"M"', r'0\.0,"万"', '0"a;b"',
    '[<0]"minus "0;0', 'General" pcs"', '"Yes";"Yes";"No"', '"ID "@', "0.00;@",
    r'_("$"* #,##0.00_);_("$"* \(#,##0.00\);_("$"* "-"??_);_(@_)',
]
FRACTION_FORMATS = ["# ?/?", "# ??/??", "?/?", "# ?/4", '0 ?/8" in"']
MOMENTS = [DAY, datetime(2026, 1, 5, 18), datetime(2000, 2, 29, 9, 5, 7, 250000)]
DATE_FORMATS = [
    "mm-dd-yy", "d/m/yy", "DD.MM.YYYY", "mmm-yy", "mmmm yyyy", "yyyy", 'yyyy"年"m"月"', "yyyy-mm",
    "dddd, d mmm", "h:mm", "h:mm:ss AM/PM", "mm:ss.00", "m/d/yy h:mm", "[h]:mm", "[mm]:ss",
    "[$-407]d. mmmm yyyy", "[$-419]d mmmm yyyy", "[$-804]aaaa", r"[$-F800]dddd\,\ mmmm\ dd\,\ yyyy",
]


@pytest.fixture
def read(office):
    """Reads under the console's security policy, in a zone where a local date would be wrong."""
    page = office.page(timezone_id="America/Los_Angeles", locale="en-US")
    return lambda file, **options: read_with(page.evaluate, file, **options)


def rows(sheets):
    assert len(sheets) == 1, sheets
    return list(csv.reader(io.StringIO(sheets[0]["csv"])))


def repacked(file, change, method=zipfile.ZIP_DEFLATED):
    """`change` takes a part's name and text, and returns the new text or bytes."""
    result = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(file)) as old, zipfile.ZipFile(result, "w", method) as new:
        for name in old.namelist():
            new.writestr(name, change(name, old.read(name).decode()))
    return result.getvalue()


def with_rows(xml):
    sheet = f"<worksheet><sheetData>{xml}</sheetData></worksheet>"
    return repacked(saved(workbook([])), lambda name, text: sheet if name == SHEET else text)


@pytest.mark.parametrize("epoch", [CALENDAR_WINDOWS_1900, CALENDAR_MAC_1904], ids=["1900", "1904"])
def test_values_do_not_depend_on_their_format(read, tmp_path, epoch):
    book = workbook([value] for value, _, _ in CELLS)
    book.epoch = epoch
    for cell, (_, code, _) in zip(book.active["A"], CELLS, strict=True):
        cell.number_format = code
    expected = [[text] for _, _, text in CELLS]
    assert rows(read(saved(book))) == expected
    book.save(tmp_path / "a.xlsx")
    assert rows(read(libreoffice(tmp_path / "a.xlsx", "xlsx"))) == expected
    book.iso_dates = True
    assert rows(read(saved(book))) == expected


def test_a_cell_shows_the_same_text_as_in_libreoffice(read, tmp_path):
    cells = [(value, code) for values, codes in (
        (NUMBERS, NUMBER_FORMATS), (NUMBERS[:-1], FRACTION_FORMATS), (MOMENTS, DATE_FORMATS),
        (["Ana"], ['"Dr "@', '0;0;0;"<"@">"', ";;;", "0.00"]),
    ) for code in codes for value in values]
    book = workbook([cell, repr(cell)] for cell in cells)
    book.save(tmp_path / "a.xlsx")
    text = libreoffice(tmp_path / "a.xlsx", "csv:Text - txt - csv (StarCalc):44,34,76").decode()

    def without_padding(table):
        return [(name, " ".join(shown.split())) for shown, name in table]

    expected = without_padding(csv.reader(io.StringIO(text)))
    assert without_padding(rows(read(saved(book), as_shown=True))) == expected
    book.iso_dates = True
    assert without_padding(rows(read(saved(book), as_shown=True))) == expected


def test_formats_that_depend_on_the_region_or_are_not_reproduced(office):
    cells = [(1234.5, "#,##0.00"), (DAY, "mm-dd-yy"), (DAY, "mmm-yy"), (1.005, "0.00"),
             (8613812345678, "0.00E+00"), (DAY, '[$-411]ggge"年"'), (12, "[DBNum1]0"),
             (DAY, "[$-1070000]d/m/yyyy"), (79161234567, "d/m/yy")]
    book = workbook([cells])
    book.epoch = CALENDAR_MAC_1904
    for locale, shown in (("de-DE", ["1.234,50", "14.12.2026", "Dez-26", "1,01"]),
                          ("zh-CN", ["1,234.50", "2026/12/14", "Dec-26", "1.01"])):
        sheets = read_with(office.page(locale=locale).evaluate, saved(book), as_shown=True)
        assert rows(sheets) == [shown + ["unsupported"] * 5]


@pytest.mark.parametrize(("locale", "language", "typed"), [
    ("de_DE", 1031, "14.12.2026;1.234,50 €;WAHR"),
    ("ru_RU", 1049, "14.12.26;1234,5;ИСТИНА"),
    ("ja_JP", 1041, "26/12/14;1,234.50;TRUE"),
    ("zh_CN", 2052, "2026年12月14日;1,234.50;TRUE"),
], ids=["de", "ru", "ja", "zh"])
def test_libreoffice_in_other_locales(read, tmp_path, locale, language, typed):
    (tmp_path / "a.csv").write_text(f"{typed};7123456789012\n")
    options = f"--infilter=CSV:59,34,76,1,,{language},false,true"
    file = libreoffice(tmp_path / "a.csv", "xlsx", options, locale=locale)
    assert rows(read(file)) == [["2026-12-14", "1234.5", "TRUE", "7123456789012"]]


@pytest.mark.parametrize("writer", ["openpyxl", "xlsxwriter"])
def test_a_grouped_table_from_pandas(read, writer):
    import pandas  # Too slow to import whenever tests are collected.

    table = pandas.DataFrame({
        "Day": pandas.Timestamp(DAY), "Campaign": ["ad1", "ad1", "ad2"], "Ad": list("abc"),
        "ID": [2**52 - 1, None, 7], "Spend": [1.1 * 3, 1e-5, None]})
    file = io.BytesIO()
    table.set_index(["Day", "Campaign", "Ad"]).to_excel(file, engine=writer, startrow=2)
    assert read(file.getvalue()) == [{"name": "Sheet1", "csv": (
        "\n\nDay,Campaign,Ad,ID,Spend\n2026-12-14,ad1,a,4503599627370495,3.3\n"
        "2026-12-14,ad1,b,,0.00001\n2026-12-14,ad2,c,7,\n")}]


def test_built_in_formats_and_rich_text(read):
    dates = [14, 15, 16, 17, 22, *range(27, 32), 34, 35, 36, *range(50, 59)]
    cases = [(number, 46370, "2026-12-14") for number in dates]
    cases += [(number, 0.75, "18:00:00") for number in (18, 21, 32, 33, 34, 35, 45, 47, 55, 56)]
    cases += [(14, 59, "1900-02-28"), (14, 61, "1900-03-01"), (14, 7123456789, "7123456789")]
    cases += [(number, 46370, "46370") for number in (3, 11, 37, 44, 49)]
    file = io.BytesIO()
    with xlsxwriter.Workbook(file) as book:
        sheet = book.add_worksheet()
        for row, (number, value, _) in enumerate(cases):
            sheet.write(row, 0, value, book.add_format({"num_format": number}))
        sheet.write_rich_string(len(cases), 0, "山田 ", book.add_format({"bold": True}), "太郎")
        sheet.write(len(cases) + 1, 0, "a\r_x0041_")

    def as_japanese_excel(_, text):
        text = re.sub("<numFmts.*</numFmts>", "", text)
        return text.replace("</si>", '<rPh sb="0" eb="2"><t>ヤマダ</t></rPh></si>')

    assert rows(read(repacked(file.getvalue(), as_japanese_excel))) == [
        *([text] for _, _, text in cases), ["山田 太郎"], ["a\r_x0041_"]]


def test_a_formula_gives_its_result_or_is_marked(read, tmp_path):
    formulas = ["=1.1*3", "=1-1", '="a"&"b"', '=""', "=1/0", "=1=1"]
    with xlsxwriter.Workbook(tmp_path / "zeros.xlsx") as book:
        book.add_worksheet().write_row(0, 0, formulas)
    workbook([formulas]).save(tmp_path / "a.xlsx")
    for name in ("zeros.xlsx", "a.xlsx"):
        assert rows(read((tmp_path / name).read_bytes())) == [["#UNCALCULATED!"] * 6]
    calculated = libreoffice(tmp_path / "a.xlsx", "xlsx")
    assert rows(read(calculated)) == [["3.3", "0", "ab", "", "#DIV/0!", "TRUE"]]


def test_only_visible_sheets_with_content_are_listed(read):
    book = workbook([[" "]])
    for state in ("hidden", "veryHidden"):
        book.create_sheet(state).append([1])
        book[state].sheet_state = state
    assert "no visible sheet" in read(saved(book))
    sparse = book.create_sheet("客户 & <b>")
    sparse["B2"], sparse["AA5"] = "a", "b"
    sparse["XFD1048576"].number_format = "0.00"
    book.create_sheet("First", 0).append([1])
    assert read(saved(book)) == [
        {"name": "First", "csv": "1\n"},
        {"name": "客户 & <b>", "csv": f"\n,a{',' * 25}\n\n\n{',' * 26}b\n"}]


def test_a_merged_cell_repeats_in_the_first_column_of_each_row(read):
    book = workbook([["Title"], ["a", "XMAS 2026", DAY, 12.5], ["b"]])
    for cells in ("A1:E1", "B2:B3", "C2:C3", "D2:E3"):
        book.active.merge_cells(cells)
    assert read(saved(book))[0]["csv"] == (
        "Title,,,\na,XMAS 2026,2026-12-14,12.5\nb,XMAS 2026,2026-12-14,12.5\n")


@pytest.mark.parametrize("cell", [
    '<c t="inlineStr"><v>584123456</v><is><t>584123456</t></is></c>',
    '<c t="inlineStr"><is><r><t>584</t></r><r><t>123456</t></r></is><v>0</v></c>',
    '<c t="inlineStr"><v>584123456</v></c>',
    '<c t="str"><f>A2</f><v>584123456</v><is><t>584123456</t></is></c>',
    "<c><v>584123456</v><is><t>584123456</t></is></c>",
    "<c><v/><is><t>584123456</t></is></c>",
    '<c t="inlineStr"><is><t>584123456</t><rPh sb="0" eb="9"><t>584123456</t></rPh></is></c>',
    '<c t="inlineStr"><is><t>584123456</t><rPh><r><t>ゴ</t></r></rPh><phoneticPr/></is></c>',
], ids=["both", "runs", "value", "formula", "number", "no-value", "phonetic", "phonetic-run"])
def test_a_cell_with_several_texts_is_read_once(read, cell):
    assert rows(read(with_rows(f"<row>{cell}</row>"))) == [["584123456"]]


def test_parts_in_utf_16(read):
    file = saved(workbook([n, "王芳😀", DAY] for n in range(2000)))
    starts = ("\ufeff", "", "\n", '\ufeff<?xml version="1.0" encoding="UTF-16"?>',
              '<?xml version="1.0" encoding="UTF-16"?>')
    for encoding, start in itertools.product(("utf-16-le", "utf-16-be"), starts):
        def encoded(_, text, encoding=encoding, start=start):
            return (start + re.sub(r"^<\?xml.*?>\s*", "", text)).encode(encoding)

        assert read(repacked(file, encoded)) == read(file), (encoding, start)
    assert rows(read(file))[-1] == ["1999", "王芳😀", "2026-12-14"]


def test_a_workbook_without_styles_or_with_the_state_show(read):
    file = saved(workbook([[584123456, "Ana"]]))
    unstyled = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(file)) as old, zipfile.ZipFile(unstyled, "w") as new:
        for name in set(old.namelist()) - {"xl/styles.xml"}:
            new.writestr(name, old.read(name))
    shown = repacked(file, lambda _, text: text.replace('state="visible"', 'state="show"'))
    assert b'state="show"' in zipfile.ZipFile(io.BytesIO(shown)).read("xl/workbook.xml")
    for each in (unstyled.getvalue(), shown):
        assert rows(read(each)) == [["584123456", "Ana"]]


def test_other_spellings_of_the_same_workbook(read, monkeypatch):
    file = saved(workbook([n, f"王芳 & {n}", DAY] for n in range(2000)))
    expected = [[str(n), f"王芳 & {n}", "2026-12-14"] for n in range(2000)]
    for change in (
        lambda _, text: re.sub(r"<(/?)(\w+[ />])", r"<\1x:\2", text).replace("xmlns=", "xmlns:x="),
        lambda _, text: re.sub(r' r="\w+"', "", text),
        lambda _, text: "\ufeff" + text.replace('"', "'").replace("><", ">\n<!-- <c> -->\n<"),
        lambda _, text: text.replace("&amp;", "<![CDATA[&]]>").replace("王", "&#x738b;"),
    ):
        assert rows(read(repacked(file, change))) == expected
    monkeypatch.setattr(zipfile, "ZIP64_LIMIT", 0)
    assert rows(read(repacked(file, lambda _, text: text, zipfile.ZIP_STORED))) == expected
    assert rows(read(with_rows(
        '<row><c t="inlineStr"><is><r><t>山</t></r><r><t>田</t></r><rPh><t>ヤ</t></rPh></is></c>'
        "<c><v>9007199254740993</v></c><c><v>4.503599627370495E15</v></c></row>"
    ))) == [["山田", "9007199254740993", "4503599627370495"]]


def test_other_formats_are_refused_with_advice(read, office, tmp_path):
    assert [read(file) for file in (b"", b"PK,Name\n1,Ana\n")] == [None, None]
    workbook([[1]]).save(tmp_path / "a.xlsx")
    for kind in ("xls", "ods"):
        assert f"(.{kind}) cannot be imported" in read(libreoffice(tmp_path / "a.xlsx", kind))
    with zipfile.ZipFile(tmp_path / "a.zip", "w") as archive:
        archive.writestr("a.csv", "1")
    assert "unpack it first" in read((tmp_path / "a.zip").read_bytes())
    encrypted = io.BytesIO()
    OOXMLFile(io.BytesIO(saved(workbook([[1]])))).encrypt("secret", encrypted)
    assert "without a password" in read(encrypted.getvalue())
    assert "不带密码" in read_with(office.page(locale="zh-CN").evaluate, encrypted.getvalue())


def test_a_damaged_workbook_gives_no_rows(read):
    file = saved(workbook([[12345]]))
    for damaged in (
        file[:4], file[:-30], file[:100] + file[200:],
        repacked(file, lambda _, text: text, zipfile.ZIP_STORED).replace(b"12345", b"12346"),
        repacked(file, lambda _, text: text.split("</sheetData>")[0]),
        repacked(file, lambda _, text: text.replace("sheet1.xml", "missing.xml")),
        with_rows('<row><c t="s"><v>7</v></c></row>'),
        with_rows('<row r="1048577"><c><v>7</v></c></row>'),
    ):
        assert "is damaged" in read(damaged)


def test_size_limits(read, office):
    assert "up to 32 MiB" in office.page().evaluate("""async () => {
        const { readWorkbook } = await import('/assets/lib/workbook/xlsx.js');
        return readWorkbook(new Blob([new Uint8Array(2 ** 25 + 1)])).catch((each) => each.message);
    }""")
    file = bytearray(saved(workbook([[1]])))
    stated_size = file.rindex(SHEET.encode()) - 22
    for size, message in ((2**28, "too much data"), (10, "is damaged")):
        file[stated_size:stated_size + 4] = size.to_bytes(4, "little")
        assert message in read(file)
    assert "too much data" in read(saved(workbook({"XFD": 1} for _ in range(5000))))
