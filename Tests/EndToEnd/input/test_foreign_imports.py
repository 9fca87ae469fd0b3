"""Customers and ad spend in the layouts of other programs: what is recognised, and what warns."""

import json
from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode

import pytest
from command import admin_json
from desk import Desk
from driver.api import request
from node_control import lose_leader

TODAY = datetime.now(UTC).date()
DAY, EARLIER = TODAY - timedelta(3), TODAY - timedelta(4)
IDS = ["584123456", "7012009871", "700418226"]


class Shop:
    def __init__(self, cluster):
        self.desk = Desk(cluster, None, ["Ana"], links=["ad", "mail"])
        self.admin, self.path = self.desk.admin, f"/api/v1/projects/{self.desk.id}"
        self.links = {each["name"]: each["link"]
                      for each in self.admin.get(f"{self.path}/links/report")["items"]}

    def send(self, kind, text, encoding="utf-8", **query):
        """The response, or the last line of an import's progress."""
        query = urlencode({name: json.dumps(value) if isinstance(value, dict) else value
                           for name, value in query.items()})
        answer = request(self.admin.url, "POST", f"{self.path}/{kind}/import?{query}",
                         {"Cookie": self.admin.cookie, "Content-Type": "text/csv"},
                         text.encode(encoding))
        return json.loads(answer.body.splitlines()[-1])

    def campaigns(self):
        items = self.admin.get(f"{self.path}/spend/campaigns", fresh=1)["items"]
        return {each["name"]: each["link"] for each in items}


@pytest.fixture(scope="module")
def shared(module_cluster):
    """For previews, which change nothing."""
    return Shop(module_cluster(nodes=1))


@pytest.fixture
def shop(shared):
    return Shop(shared.desk.cluster)


def customers(header, cells):
    rows = (f"{user};{cell}\n" for user, cell in zip(IDS, cells.split("|"), strict=False))
    return f"Telegram ID;{header}\n" + "".join(rows)


def codes(result):
    return [each["code"] for each in result["warnings"]]


def opted_out(preview):
    return [int(row["unsubscribed"]) for row in preview["sample"]]


@pytest.mark.quick
@pytest.mark.parametrize(("header", "cells", "expected", "warnings"), [
    ("Opted-in for Telegram", "true|false|", [0, 1, 0], []),
    ("Opted-in for SMS", "true|false", [0, 0], ["possible_opt_out"]),
    ("Status", "active|Unsubscribed|lead", [0, 1, 0], ["unknown_opt_out_value"]),
    ("Статус подписки", "Подписан|Отписан|Не подписан", [0, 1, 1], []),
    ("Status", "lead|won", [0, 0], ["possible_opt_out"]),
    ("status", "1|2", [0, 0], ["possible_opt_out"]),
    ("blocked_at", "|2026-03-01", [0, 0], ["possible_opt_out"]),
    ("Stage", "new|opted out", [0, 0], ["possible_opt_out"]),
    ("unsubscribed_at", "NaT|2026-03-01 10:00:00|0000-00-00", [0, 1, 0], []),
    ("Дата отписки", "|5 марта 2026|1772359200", [0, 1, 1], []),
    ("unsubscribed_at", "00:00:00|28 gru 2026|30.12.1899", [0, 1, 0], []),
    ("Status", "ok|Bot was blocked by the user", [0, 0], ["possible_opt_out"]),
    ("Channel status", "ok|unsubscribed", [0, 0], ["possible_opt_out"]),
    ("is_active", "true|false", [0, 0], ["possible_opt_out"]),
    ("Opted in", "x|", [0, 0], ["empty_opt_in"]),
    ("Unsubscribed", "FAŁSZ|PRAWDA|VERO", [0, 1, 1], []),
    ("Subscribed", "2026-03-01|3/14/26 9:00 AM|2026/12/28 下午3:15", [0, 0, 0], []),
    ("Subscribed", "Mar 1, 2026 at 3:04 PM|1 марта 2026 г.|2026年3月1日", [0, 0, 0], []),
    ("Subscribed", "yes 2026-01-01|no (2026-03-01)|0.0000", [0, 1, 1], []),
    ("Status", "Subscribed 1 Jan 2026|Unsubscribed 2026-03-01|opted out 3/1/26", [0, 1, 1], []),
    ("狀態", "已訂閱|已退訂", [0, 1], []),
    ("Unsubscribed", "0.0000|1.0000", [0, 1], []),
    ("unsubscribed_at", "46082.1875|1772359200.1234|1/3/26 1030", [1, 1, 1], []),
    ("unsubscribed_at", "Jan 1, 1970|0001-01-01T00:00:00Z|1/0/1900", [0, 0, 0], []),
    ("Do not contact", "|Active", [0], ["unknown_opt_out_value"]),
    ("Premium status", "Subscribed|Not subscribed", [0, 0], ["possible_opt_out"]),
    ("订单状态", "已付款|退订", [0, 0], ["possible_opt_out"]),
    ("Durum", "Aktif|Abonelikten çıktı", [0, 0], ["possible_opt_out"]),
    ("DND", "false|true", [0, 0], ["possible_opt_out"]),
    ("Newsletter unsubscribe date", "2026-03-01|2026-03-02", [0, 0], ["possible_opt_out"]),
    ("City;Country", "Oslo;NO|Accra;GH", [0, 0], []),
    ("City", "Oslo|unsubscribed", [0, 0], ["possible_opt_out"]),
    ("opted_in_at", "2026-03-01|", [0, 0], ["possible_opt_out"]),
    ("Tags", "vip|vip, unsubscribed", [0, 0], ["possible_opt_out"]),
    ("unsubscribed_at;Status", ";active|;cancelled", [0, 0], ["possible_opt_out"]),
    ("Status;Created;Mail", "active;2026-01-01;a@example.com|active;2026-01-02;", [0, 0], []),
    ("Status;unsubscribed_at", "active;|active;2026-03-01", [0, 1], ["contradicted_opt_out"]),
    ("unsubscribed_at;subscribed_at", "2025-01-01;2026-01-01|2026-03-01;2026-01-01", [0, 1],
     ["later_opt_in"]),
])
def test_opt_outs_are_recognised(shared, header, cells, expected, warnings):
    preview = shared.send("customers", customers(header, cells), preview=1)
    assert (opted_out(preview), codes(preview)) == (expected, warnings)


@pytest.mark.parametrize("count", [25, 250])
def test_a_column_with_many_reasons_is_questioned(shared, count):
    rows = "".join(f"{584000000 + 7 * n},reason {n}\n" for n in range(count))
    preview = shared.send("customers", f"chat_id,Left because\n700418226,\n{rows}", preview=1)
    assert codes(preview) == ["possible_opt_out"]


def test_a_flag_that_fills_a_field_is_questioned_unless_another_column_marks_opt_outs(shop):
    text, mapping = customers("DND", "yes|no"), {"DND": "fields.dnd:boolean"}
    assert codes(shop.send("customers", text, preview=1, mapping=mapping)) == []
    shop.send("customers", text, mapping=mapping)
    assert codes(shop.send("customers", text, preview=1)) == ["possible_opt_out"]
    text = customers("DND;Unsubscribed", "yes;no|no;yes")
    assert codes(shop.send("customers", text, preview=1)) == []


def test_an_answer_ends_the_warning_and_a_mistyped_one_is_reported(shared):
    text = customers("Stage", "in 2026-01-01|out 2026-03-01|out 2026-03-02")
    assert codes(shared.send("customers", text, preview=1, mapping={"Stage": "ignore"})) == []
    answers = {"in (date)": False, "out (date)": True, "otu": True}
    preview = shared.send("customers", text, preview=1, optOutValues={"Stage": answers})
    assert (opted_out(preview), codes(preview)) == ([0, 1, 1], ["absent_opt_out_value"])
    assert preview["warnings"][0]["value"] == "otu"


def test_every_unknown_value_is_named_or_counted(shared):
    text = "chat_id,Stage\n" + "".join(f"{584000000 + 7 * n},s{n}\n" for n in range(250))
    preview = shared.send("customers", text, preview=1, optOutValues={"Stage": {"s249": True}})
    assert [(each.get("value"), each["count"]) for each in preview["warnings"]] == [
        *((f"s{n}", 1) for n in range(20)), (None, 229)]
    assert (len(preview["optOuts"][0]["values"]), preview["unsubscribed"]) == (202, 1)


def test_last_activity_can_be_a_number_but_not_tomorrow(shared):
    tomorrow = (datetime.now(UTC) + timedelta(days=1, minutes=1)).date()
    text = customers("Last seen", f"45717.5|1740830400.25|{tomorrow}")
    preview = shared.send("customers", text, preview=1)
    assert [row.get("lastActiveAt") for row in preview["sample"]] == [
        "2025-03-01T12:00:00.000Z", "2025-03-01T12:00:00.250Z", None]
    assert codes(preview) == ["unreadable_activity"]


def test_last_activity_keeps_an_offset_without_a_colon(shared):
    times = "2025-03-02 01:00:00+03|2025-03-02T03:30:00+0530|2025-03-01 14:00:00 -0800"
    preview = shared.send("customers", customers("Last seen", times), preview=1)
    assert [row["lastActiveAt"] for row in preview["sample"]] == ["2025-03-01T22:00:00.000Z"] * 3


@pytest.mark.parametrize(("kind", "text", "lines"), [
    ("customers", 'chat_id,Name\n{},"Ana\n{},Bo\n{},Cy"', [2]),
    ("customers", 'Name;chat_id\nAna;{}\n"Bo;{}\nCy";{}', [3]),
    ("customers", 'chat_id,Address\n{},"1 Main Street,\nOslo"', []),
    ("spend", f'day,link,cost (USD),note\n{DAY},ad,5,"new\n{EARLIER},ad,7,old"', [2]),
])
def test_rows_between_stray_quotation_marks_are_questioned(shared, kind, text, lines):
    warnings = shared.send(kind, text.format(*IDS), preview=1)["warnings"]
    assert [each["line"] for each in warnings if each["code"] == "merged_rows"] == lines


def test_a_status_fills_its_field_and_unsubscribes_at_the_end_of_a_long_list(shop):
    rows = "".join(f"{584000000 + 7 * n},active\n" for n in range(1500))
    text = f"chat_id,Status\n{rows}700418226,unsubscribed\n"
    only_field = shop.send("customers", text, preview=1, mapping={"Status": "fields.status"})
    assert (only_field["unsubscribed"], codes(only_field)) == (0, ["possible_opt_out"])
    shop.send("customers", customers("fields.status", "new"))
    preview = shop.send("customers", text, preview=1)
    assert codes(preview) == ["field_opts_out"]
    assert (preview["unsubscribed"], preview["sample"][0]["fields"]) == (1, {"status": "active"})


def test_the_command_takes_opt_out_values_and_only_reports_warnings(shop, tmp_path):
    file = tmp_path / "list.csv"
    file.write_text(customers("Stage", "Paused|new|odd"))
    result = admin_json(shop.desk.cluster, "customer", "import", shop.desk.id, file,
                        "--opted-out", "Stage=paused", "--opted-in", "Stage=new")
    assert [(each["line"], each["value"]) for each in result["warnings"]] == [(4, "odd")]
    listed = shop.admin.get(f"{shop.path}/customers", order="id", fresh=1)["items"]
    assert [each["unsubscribedBy"] for each in listed] == ["import", None, None]


@pytest.mark.parametrize(("text", "first", "warnings"), [
    ("ID,Name,Telegram\n1,Ana,584123456\n2,Bo,700418226", IDS[0], ["guessed_column"]),
    ("id,name,platform_id\n65f1c0ffee,Ana,584123456", IDS[0], ["guessed_column"]),
    ("ID,Name,Telegram\n584123456,Ana,@ana", IDS[0], []),
    ("ID,Name,Telegram\n918273645,Ana,584123456", "918273645", ["other_id_column"]),
    ("ID,Name,Phone\n1,Ana,584123456", "1", ["other_id_column", "implausible_id"]),
    ("ID,Name,external_id\n4512335,Ana,584123456", "4512335", ["other_id_column"]),
    ("ID,Name,ID пользователя Telegram\n4512335,Ana,584123456", "4512335", ["other_id_column"]),
    ("ID,Name,Telegram ID\n4512335,Ana,584123456", IDS[0], []),
    ("Name,ID\nAna,584123456\nBo,700418226\nTotal,1284541682", IDS[0], ["possible_total"]),
    ("ID,Name\n100001,Ana\n100002,#REF!", "100001", ["implausible_id", "formula_error"]),
    ("ID,Name\n79161234567,Ana", "79161234567", ["implausible_id"]),
])
def test_ids_are_judged_by_their_values(shared, text, first, warnings):
    preview = shared.send("customers", text, preview=1)
    row = preview["sample"][0]
    assert (row["telegramId"], row["name"], codes(preview)) == (first, "Ana", warnings)


def test_a_name_that_may_mean_no_value_is_kept_with_a_warning(shared):
    preview = shared.send("customers", "ID,Name\n584123456,None", preview=1)
    assert (preview["sample"][0]["name"], codes(preview)) == ("None", ["possibly_empty"])


def test_last_activity_decides_the_filter_and_only_moves_forward(shop):
    import pandas  # The quick tier, which imports this file, does not install it.

    def inactive():
        found = shop.admin.get(f"{shop.path}/customers", filter='{"inactiveForDays":90}', fresh=1)
        return found["total"]

    times = pandas.to_datetime([DAY, TODAY - timedelta(200), None], utc=True)
    text = pandas.DataFrame({"chat_id": IDS, "last_seen": times}).to_csv()
    assert codes(shop.send("customers", text, preview=1)) == []
    assert (shop.send("customers", text)["created"], inactive()) == (3, 2)
    text = customers("Last interaction", f"{EARLIER}|{DAY:%d.%m.%Y}|{TODAY + timedelta(9)}")
    assert codes(shop.send("customers", text, preview=1)) == ["unreadable_activity"]
    assert (shop.send("customers", text)["updated"], inactive()) == (1, 1)
    exported = shop.admin.get(f"{shop.path}/customers/{IDS[0]}")
    assert exported["sessions"][0]["importedActiveAt"].startswith(str(DAY))


@pytest.mark.quick
@pytest.mark.parametrize("text", [
    "date\tSpent budget, TON\n28 Dec 2026\t12,5",
    "День,Название кампании,Потраченная сумма (USD)\n2026-12-28,Зима,12.5",
    'Клиент shop\n\nДата;Кампания;Показы;Расход (руб.)\n28.12.2026;Зима;900;"12,50"',
    "Campaign name,By Day,Cost,Currency\nW,2026-12-28,12.50,USD\nTotal of 1 results,-,12.50,USD",
    "Fecha;Gasto (EUR)\n28 de dic. de 2026;12,5", "Päivä;Cost (EUR)\n28.12.2026;12,5",
])
def test_the_reports_of_platforms_are_read(shared, text):
    result = shared.send("spend", text, preview=1, link=shared.links["ad"])
    assert [(row["day"], float(row["amount"])) for row in result["sample"]] == [
        ("2026-12-28", 12.5)]


def test_a_short_year_is_read_nearest_to_today(shared):
    day = DAY if DAY.day != DAY.year % 100 else EARLIER
    text = f"日付,link,費用 (JPY)\n{day:%y/%m/%d},ad,1200"
    for query in ({}, {"dateOrder": "ymd"}):
        result = shared.send("spend", text, preview=1, **query)
        assert (result["firstDay"], codes(result)) == (
            str(day), [] if query else ["assumed_date_order"])
    text = f"day,link,cost (EUR)\n{day:%d.%m.%y},ad,12"
    assert shared.send("spend", text, preview=1)["firstDay"] == str(day)


@pytest.mark.parametrize(("last", "rows", "warnings"), [
    ("note", ["{0},ad,12,50"], [("split_number", 2)]),
    ("note", ["{1},ad,7.25,", "{0},ad,1,234.50,"], [("split_number", 3)]),
    ("clicks", ["{1},ad,7,", "{0},ad,12,50"], [("split_number", 3)]),
    ("clicks", ["{1},ad,7,31", "{0},ad,12,50"], []),
    ("ad set", ["{0},ad,5,A", "{0},ad,7,B", "{0},ad,12,All"], [("possible_total", 4)]),
    ("ad set", ["{0},ad,5,", "{0},ad,5,A"], [("possible_total", 2)]),
    ("ad set", ["{0},ad,5,A", "{0},ad,5,B", "{1},ad,10,A"], []),
    ("ad set", ["{0},ad,10,A", "{0},ad,10,A toplam", "{0},ad,25,B", "{0},ad,25,B toplam"],
     [("possible_total", 3), ("possible_total", 5)]),
    ("ad set", ["{0},ad,5,A", "{0},ad,5,B", "{0},ad,5,C", "{0},ad,5,D"], []),
    ("note", ["{0},ad,5,", "{0},ad,5,"], [("repeated_row", 3)]),
    ("amount", ["{0},ad,5.50,9.00"], [("other_amount_column", None)]),
    ("ad set", ["{0},ad,5,A", "{0},ad,5,Total"], [("possible_total", 3)]),
    ("budget type", ["{0},ad,5,Total", "{1},ad,5,Total"], []),
    ("end date", ["{1},ad,5.50,{0}"], [("several_days", 2)]),
    ("end date", ["{0},ad,5.50,{0:%d.%m.%Y}"], []),
    ("views", ["{0},ad,5.50,20260314"], []),
    ("note", ["2014-12-26,ad,5,"], [("distant_day", 2)]),
])
def test_doubtful_spend_is_questioned(shared, last, rows, warnings):
    text = "\n".join([f"day,link,cost (USD),{last}", *rows]).format(DAY, EARLIER)
    result = shared.send("spend", text, preview=1)
    found = [(each["code"], each.get("line")) for each in result["warnings"]]
    found += [("possible_total", each["line"]) for each in result.get("possibleTotals", [])]
    assert found == warnings


@pytest.mark.parametrize(("first", "second", "lines"), [
    ("1,200,12.50", "900,10", [2]), ("1,200,12.50,", "900,10,", [2]),
    ("1,200,12.50", "900,10,", [2]), ("1,5,12.50", "900,10,new", [2]),
    ('"1,200",12.50,', "900,10,new", []), ("900,200,0.22", "1900,10.50,0.01", []),
])
def test_cells_that_moved_into_the_amount_are_questioned(shared, first, second, lines):
    text = f"day,link,views,cost (USD),note\n{DAY},ad,{first}\n{EARLIER},ad,{second}"
    warnings = shared.send("spend", text, preview=1)["warnings"]
    assert [(each["code"], each["line"]) for each in warnings] == [
        ("unusual_row", line) for line in lines]


def test_an_empty_campaign_is_refused(shared):
    text = f"link,day,cost (USD)\nad,{EARLIER},5\n,{DAY},7\nTotal,,12"
    assert shared.send("spend", text, preview=1)["field"] == "link"


def test_replacing_an_amount_is_questioned(shop):
    def send(row, **query):
        return codes(shop.send("spend", f"day,campaign,cost (USD)\n{DAY},{row}", **query))

    chosen = {"#2": shop.links["ad"]}
    assert [send("A,100", campaignLinks=chosen), send("A,100")] == [[], []]
    assert send("B,40", campaignLinks=chosen) == send("A,100") == ["replaced_amount"]
    assert [send("mail,1"), send("mail,1"), send("mail,2")] == [[], [], ["replaced_amount"]]


@pytest.mark.parametrize(("amounts", "query", "total", "warnings"), [
    (["1.234"], {}, "1.234", ["assumed_decimal_mark"]),
    (["1.234"], {"decimalMark": "point"}, "1.234", []),
    (["1.234"], {"decimalMark": "comma"}, "1234.000", []),
    (["1.234", "0.500"], {}, "1.734", []), (["12"], {}, "12.000", [])])
def test_a_guessed_decimal_mark_of_dinars_is_questioned(shared, amounts, query, total, warnings):
    text = "day,link,cost (KWD)\n" + "".join(f"{DAY},ad,{each}\n" for each in amounts)
    result = shared.send("spend", text, preview=1, **query)
    assert (result["totals"][0]["amount"], codes(result)) == (total, warnings)


def test_a_campaign_that_is_one_links_code_and_anothers_name_is_questioned(shop):
    def create(name, code):
        body = {"name": name, "code": code, "project": shop.desk.id}
        return shop.admin.post("/api/v1/links", body)["id"]

    def send(name, **query):
        result = shop.send("spend", f"day,campaign,cost (USD)\n{DAY},{name},5", **query)
        return [each.get("link") for each in result.get("campaigns", [])], codes(result)

    coded = create("Old offer", "spring")
    assert send("Spring") == ([], [])
    named = create("Spring", "spring-2")
    create("Autumn", "autumn")
    create(coded, "number")
    assert send("Spring") == send(coded) == ([coded], ["ambiguous_link"])
    assert send("Autumn") == ([], [])
    assert shop.campaigns() == {}
    assert send("Spring", campaignLinks={"#2": named}) == ([named], [])
    assert shop.campaigns() == {"Spring": named}


@pytest.mark.parametrize(("amount", "rounded"), [
    ("9.9950 USD", "10.00"), ("33.3333 USD", "33.33"), ("12.5 JPY", "13"), ("0.004 USD", None)])
def test_amounts_are_rounded_only_on_request(shared, amount, rounded):
    text = f"day,link,cost\n{DAY},ad,{amount}"
    assert shared.send("spend", text, preview=1)["field"] == "amount"
    result = shared.send("spend", text, preview=1, roundAmounts=1)
    assert (result["sample"][0]["amount"], codes(result)) == (rounded, ["rounded_amount"])


@pytest.mark.parametrize(("header", "encoding"), [
    ("Дата;Кампания;Расход", "cp1251"), ("日期;广告系列;花费", "gbk")])
def test_a_header_in_a_legacy_encoding_is_named_as_the_cause(shared, header, encoding):
    assert shared.send("spend", f"{header}\n{DAY};ad;5", encoding)["field"] == "encoding"


def test_unknown_columns_are_listed_and_can_be_mapped(shared):
    text = f"Raportti;joulukuu\nAlku;Loppu;Nimi;Kulut (EUR)\n{EARLIER};{DAY};ad;12,5\n"
    refused = shared.send("spend", text)
    assert (refused["field"], refused["columns"][3]["samples"]) == ("header", ["12,5"])
    mapping = {"Alku": "day", "nimi": "link", "#4": "amount"}
    result = shared.send("spend", text, preview=1, mapping=mapping)
    assert result["totals"] == [{"currency": "EUR", "amount": "12.50"}]
    assert codes(result) == ["several_days"]
    for wrong in ({"Alku": "x"}, {"x": "day"}, {"#1": "day", "#2": "day"}):
        assert shared.send("spend", text, mapping=wrong)["field"] == "mapping"


def test_a_campaign_is_remembered_by_an_import_until_its_link_is_deleted(new_cluster):
    cluster = new_cluster(nodes=3)
    shop, text = Shop(cluster), f"day,campaign,cost (USD)\n{DAY},Зима | RU,5\n"
    ad, mail = shop.links["ad"], shop.links["mail"]
    chosen = {"campaignLinks": {"зима | ru": ad}}
    assert shop.send("spend", text, preview=1, **chosen)["entries"] == 1
    assert shop.send("spend", text + "never,ad,6", **chosen)["field"] == "day"
    assert shop.campaigns() == {}
    assert shop.send("spend", text, **chosen)["changed"] == 1

    shop.admin = shop.admin.at(lose_leader(cluster).url)
    assert shop.campaigns() == {"Зима | RU": ad}
    entry = shop.admin.get("/api/v1/audit", project=shop.desk.id)["items"][0]
    assert "spendCampaign Зима | RU" in [each["field"] for each in entry["changes"]]
    assert shop.send("spend", text.upper())["changed"] == 0
    assert codes(shop.send("spend", text, campaignLinks={"#2": mail})) == ["moved_campaign"]
    assert shop.campaigns() == {"Зима | RU": mail}
    shop.admin.post("/api/v1/links", {"name": "Зима | RU", "project": shop.desk.id})
    assert codes(shop.send("spend", text, preview=1)) == ["other_link"]
    shop.admin.post(f"/api/v1/links/{mail}/archive", {"confirm": True})
    shop.admin.send("DELETE", f"/api/v1/links/{mail}?confirm=true")
    assert shop.campaigns() == {}


def test_campaigns_are_exported_restricted_and_bounded(shop, shared, tmp_path):
    path, ad, file = f"{shop.path}/spend/campaigns", shop.links["ad"], tmp_path / "export.json"

    def change(names, link):
        items = [{"name": str(name), "link": link} for name in names]
        return shop.admin.attempt("POST", path, {"items": items})

    change(["Winter"], ad)
    file.write_text(json.dumps(admin_json(shop.desk.cluster, "export")))
    change(["WINTER"], "")
    admin_json(shop.desk.cluster, "import", file, "--dry-run")
    assert shop.campaigns() == {}
    admin_json(shop.desk.cluster, "import", file)
    assert shop.campaigns() == {"Winter": ad}

    assert change(["Other"], shared.links["ad"]).json()["field"] == "items[0].link"
    ana = shop.desk.browser("Ana")
    assert [ana.attempt(method, path).status for method in ("GET", "POST")] == [403, 403]
    assert [change(range(start, start + 200), ad).status for start in range(0, 1000, 200)] == [
        204, 204, 204, 204, 422]
