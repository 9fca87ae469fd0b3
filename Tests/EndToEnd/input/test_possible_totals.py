"""Rows of ad spend that may be totals: which are listed, and how the user decides them."""

import subprocess

import pytest
from command import admin_json
from driver.processes import binary
from test_foreign_imports import DAY, EARLIER, Shop, codes

BY_AD_SET = "Day,Campaign,Ad set,Cost (USD)"
# Line 4 is a real audience that equals its neighbours' sum, and line 5 is the subtotal.
PIVOT = f"{BY_AD_SET}|@,ad,Women,20|@,ad,Men,30|@,ad,All,50|@,ad,Subtotal,100"


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture
def shop(node):
    return Shop(node)


def table(text):
    return text.replace("|", "\n").replace("@", str(DAY)).replace("~", str(EARLIER))


def send(shop, text, **query):
    return shop.send("spend", table(text), **query)


def total(result):
    return float(result["totals"][0]["amount"])


def stored(shop):
    return [each["amount"] for each in shop.admin.get(f"{shop.path}/spend", fresh=1)["items"]]


@pytest.mark.quick
def test_an_import_waits_for_a_decision_about_each_row(shop):
    preview = send(shop, PIVOT, possibleTotals="ask", preview=1)
    assert preview["possibleTotals"] == [
        {"line": 4, "label": f"{DAY} · ad · All", "amount": "50"},
        {"line": 5, "label": f"{DAY} · ad · Subtotal", "amount": "100"}]
    refused = send(shop, PIVOT, possibleTotals="ask", countLines=4)
    assert (refused["field"], refused["line"], stored(shop)) == ("possibleTotals", 5, [])
    result = send(shop, PIVOT, possibleTotals="ask", countLines=4, skipLines=5)
    assert (codes(result), stored(shop)) == ([], ["100.00"])


@pytest.mark.parametrize(("query", "amount"), [
    ({"possibleTotals": "skip"}, 50), ({"possibleTotals": "count"}, 200),
    ({"possibleTotals": "skip", "countLines": 4}, 100),
    ({"possibleTotals": "count", "skipLines": "2, 5"}, 80)])
def test_lines_are_exceptions_to_the_decision_about_all(shop, query, amount):
    assert total(send(shop, PIVOT, **query)) == amount


@pytest.mark.parametrize(("query", "field"), [
    ({"skipLines": "4-5"}, "skipLines"), ({"skipLines": 4, "countLines": 4}, "countLines"),
    ({"possibleTotals": "yes"}, "possibleTotals")])
def test_a_bad_decision_is_refused(shop, query, field):
    assert send(shop, PIVOT, **query)["field"] == field


@pytest.mark.parametrize(("text", "lines", "amount"), [
    *((f"{BY_AD_SET}|@,ad,*,5|@,ad,A,2|@,ad,B,3|~,ad,*,7|~,ad,A,7".replace("*", label), [2, 5], 12)
      for label in ("", "All", "Subtotal", "Yhteensä")),
    (f"{BY_AD_SET}|@,ad,A,5|@,ad,B,5|@,ad,Total,10", [4], 10),
    *((f"{BY_AD_SET}|@,ad,A,7|@,ad,{label},7|~,ad,B,2|~,ad,{label},2", [3, 5], 9)
      for label in ("Totale", "Σύνολο")),
    (f"{BY_AD_SET}|@,ad,A,2|@,ad,All,4|@,ad,All,6|~,ad,All,3|~,ad,All,3", [4, 6], 9),
    (f"{BY_AD_SET}|@,ad,A,3.33|@,ad,B,3.33|@,ad,C,3.33|@,ad,Sum,10.00", [5], 9.99),
    (f"{BY_AD_SET}|@,ad,A,2|@,mail,A,9|@,ad,B,3|@,ad,,5", [5], 14),
    (("Day,Campaign,Ad set,Ad,Cost (USD)|@,ad,All,All,14|@,ad,A,All,5|@,ad,A,x,2|@,ad,A,y,3|"
     "@,ad,B,All,9|@,ad,B,x,9"), [2, 3, 6], 14),
    ("Campaign,Day,Cost (USD)|ad,All,12|ad,~,5|ad,@,7|mail,All,9|mail,@,9", [2, 5], 21),
    ("Campaign,Day,Cost (USD)|ad,~,5|ad,@,7|ad Result,,12|mail,@,9|mail Result,,9|All,,21",
     [4, 6, 7], 21),
    ('Day,Campaign,Ad set,Impressions,Cost (USD)|@,ad,A,900,2|@,ad,B,300,3|@,ad,X,"1,200",5',
     [4], 5),
    (f"{BY_AD_SET}|@,ad,A,2|@,ad,B,3|@,ad Result,,5|@,mail,A,9|@,mail Result,,9", [4, 6], 14),
    (f"{BY_AD_SET}|@,ad,18-24,3|@,ad,All,5|@,ad,Unknown,2", [3], 5),
    (f"{BY_AD_SET}|@,ad,A,2|@,ad,B,3|@,ad,Total,5.80", [4], 5),
    (f"{BY_AD_SET}|@,ad,Total,9|@,ad,A,2|~,ad,A,7", [2], 9),
    *(((f"Day,Campaign,Ad set,Impressions,Cost (USD)|@,ad,A,90,2|@,ad,B,3,{cost}|@,ad,C,30,3|"
        "@,ad,,123,5"), [5], 5) for cost in ("0.00", "")),
])
def test_the_subtotals_of_a_pivot_table_are_listed(shop, text, lines, amount):
    result = send(shop, text, possibleTotals="skip")
    assert ([each["line"] for each in result["possibleTotals"]], total(result)) == (lines, amount)


@pytest.mark.parametrize(("text", "amount"), [
    (("Reporting starts,Reporting ends,Campaign name,Ad set name,Amount spent (USD),Impressions|"
     "~,@,,,45,4000|@,@,ad,A,10,900|@,@,ad,B,10,800|@,@,ad,All,20,1900|~,~,ad,All,5,400"), 45),
    (("Campaign report|Day,Campaign status,Campaign,Currency code,Cost|@,Enabled,ad,USD,4|"
     "@,Enabled,mail,USD,4|@,Total: Campaigns, --,USD,8|,Total: Account, --,USD,8"), 8),
    (f"{BY_AD_SET}|@,ad,A,5|@,ad,B,5|@,ad,C,5|@,ad,D,5|@,ad,All,0|~,ad,A,20", 40),
    (f"{BY_AD_SET}|@,ad,A,5|@,ad,B,5|~,ad,A,5|~,ad,B,4", 19),
    ("Day,Campaign,Ad set,Impressions,Cost (USD)|@,ad,A,90,5|@,ad,B,80,5", 10),
])
def test_a_plain_report_raises_no_question(shop, text, amount):
    assert total(send(shop, text, possibleTotals="ask")) == amount


def test_a_request_without_a_decision_counts_nothing_twice(shop):
    text = f"{BY_AD_SET}|~,ad,A,2|~,ad,B,3|~,ad,All,5|@,ad,A,3|@,ad,B,4|@,ad,All,7|@,Total,,14"
    preview = send(shop, text, preview=1)
    assert (total(preview), codes(preview), preview["undecidedRows"]) == (12, [], 3)
    assert (send(shop, text)["field"], stored(shop)) == ("possibleTotals", [])


@pytest.mark.parametrize("name", ["Total: Fitness", "Grand"])
def test_a_campaign_named_like_a_total_can_be_counted(shop, name):
    text, ad = f"day,campaign,cost (USD)|@,{name},20", shop.links["ad"]
    assert send(shop, text, possibleTotals="ask", link=ad)["field"] == "possibleTotals"
    assert total(send(shop, text, countLines=2, link=ad)) == 20
    assert send(shop, text, countLines=2)["campaigns"][0]["name"] == name
    assert total(send(shop, text, possibleTotals="ask", campaignLinks={"#2": ad})) == 20


def test_with_one_link_a_row_that_mentions_a_total_is_not_skipped_unasked(shop):
    text, ad = f"{BY_AD_SET}|@,,Total Fitness,2|@,,Yoga,3", shop.links["ad"]
    assert send(shop, text, possibleTotals="ask", link=ad)["line"] == 2
    assert total(send(shop, text, countLines=2, link=ad)) == 5
    with_total = text + "|@,,Total: Account,5"
    assert total(send(shop, with_total, possibleTotals="count", link=ad)) == 5


@pytest.mark.parametrize(("label", "warnings"), [
    ("Fitness fans", ["unknown_link"]), ("Total Fitness fans", ["unknown_link"]),
    ("Total: Account", []), ("Итого (Аккаунт)", [])])
def test_only_a_plain_total_is_skipped_without_a_warning(shop, label, warnings):
    text = f"{BY_AD_SET}|@,ad,Women,20|@,,{label},35"
    result = send(shop, text, possibleTotals="ask", unknownLinks="skip")
    assert (total(result), codes(result)) == (20, warnings)


def test_a_skipped_first_row_still_names_its_campaign(shop):
    text = f"{BY_AD_SET}|@,Winter,All,5|@,Winter,A,2|@,Winter,B,3"
    assert total(send(shop, text, skipLines=2, campaignLinks={"#2": shop.links["ad"]})) == 5


def test_rows_beyond_the_list_are_counted_and_decided_too(shop):
    text = BY_AD_SET + "".join(f"|@,ad,{n},{n}|@,ad,{n} Total,{n}" for n in range(1000, 1501))
    preview = send(shop, text, possibleTotals="ask", preview=1)
    assert (len(preview["possibleTotals"]), preview["possibleTotalRows"]) == (500, 501)
    assert total(send(shop, text, possibleTotals="skip")) == sum(range(1000, 1501))


def test_the_command_lists_the_rows_and_takes_the_decision(shop, node, tmp_path):
    file = tmp_path / "spend.csv"
    file.write_text(table(PIVOT))
    command = ["link", "import-spend", shop.desk.id, file]
    environment = {"ROUNDHOUSE_URL": node[1].url, "ROUNDHOUSE_LOGIN": "admin",
                   "ROUNDHOUSE_PASSWORD": node.admin_password}
    asked = subprocess.run([binary("roundhouse"), *command], env=environment,
                           capture_output=True, text=True, timeout=90, check=False)
    assert (asked.returncode, f"{DAY} · ad · Subtotal" in asked.stdout) == (65, True)
    assert total(admin_json(node, *command, "--totals", "count", "--dry-run")) == 200
    assert stored(shop) == []
    admin_json(node, *command, "--count-lines", 4, "--skip-lines", 5)
    assert stored(shop) == ["100.00"]
