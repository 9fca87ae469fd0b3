"""Outcome types, and how agents record, correct and void a customer's outcomes."""

from accessibility import check_both_themes
from playwright.sync_api import expect
from steps import open_session

MARTA = "Marta Kowalska"
MARKUP = "<img src=x onerror=alert(1)>"
TYPES = [{"key": "sale", "name": "Sale", "kind": "sale"},
         {"key": "refund", "name": MARKUP, "kind": "refund"}]
READ_AMOUNTS = """async (cases) => {
    const { readAmount } = await import('/assets/lib/money.js');
    return cases.map(([text, currency]) => readAmount(text, currency));
}"""
AMOUNTS = [
    ("19,90", "EUR", "19.90"), ("1,234.50", "USD", "1234.50"), ("1.234,50", "EUR", "1234.50"),
    ("1 500", "RUB", "1500"), ("１２。５", "CNY", "12.5"), ("1.500.000", "IDR", "1500000"),
    ("1.500", "KWD", "1.500"), (".5", "USD", "0.5"), ("0.125", "TON", "0.125"),
    ("90071992547409.93", "USD", "90071992547409.93"), ("1,500", "USD", ""), ("150.000", "IDR", ""),
    ("-5", "USD", ""), ("1e3", "USD", ""), ("1.2.3", "USD", ""), ("1,234,56", "USD", ""),
    ("12 34", "USD", ""), (".", "USD", "")]


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def stored(office, user):
    path = f"/api/v1/projects/{office.project}/customers/{user}/outcomes"
    return [(each["type"], each["amount"], each["currency"], each["voided"])
            for each in office.admin.get(path)["outcomes"]]


def test_a_manager_starts_outcomes_and_an_agent_records_corrects_and_voids_one(inbox):
    ana = inbox.ana
    user = inbox.customer_writes(MARTA, "I'll take the blue one.")
    open_session(ana, MARTA)
    expect(ana.locator(".panel-person")).to_be_visible()
    expect(ana.get_by_text("outcome").or_(button(ana, "Record outcome"))).to_have_count(0)

    path = f"/api/v1/projects/{inbox.project}"
    boss = inbox.desk_of_admin(at=f"#/admin/projects/{inbox.project}/outcomes")
    button(boss, "Start with lead, sale and refund").click()
    expect(ana.locator(".outcomes")).to_contain_text("None yet")
    button(boss, "Add type").click()
    boss.keyboard.type("Repeat order")
    boss.get_by_label("Record a payment as").select_option("Repeat order")
    boss.get_by_label("Attribution window", exact=True).fill("7")
    button(boss, "Save").click()
    expect(button(boss, "Save")).to_be_hidden()
    saved = inbox.admin.get(f"{path}/outcome-types")
    assert [each["key"] for each in saved["types"]] == ["lead", "sale", "refund", "repeat_order"]
    assert [saved[name] for name in ("attributionDays", "payment", "refund")] == [
        7, "repeat_order", "refund"]

    dialog, rows = ana.get_by_role("dialog"), ana.locator(".outcomes li")
    ana.keyboard.press("Alt+m")
    expect(dialog.get_by_label("Lead")).to_be_focused()
    for key in ("ArrowDown", "Tab", *"19,999", "Tab", *"eur", "Enter"):
        ana.keyboard.press(key)
    expect(dialog.get_by_role("alert")).to_contain_text("such as 1500")
    dialog.get_by_label("Amount").fill("1999.999")
    ana.keyboard.press("Enter")
    expect(dialog.get_by_role("alert")).to_contain_text("decimal places")
    expect(dialog.get_by_label("Amount")).to_be_focused()
    check_both_themes(ana, "outcome-dialog")
    dialog.get_by_label("Amount").fill("1999,9")
    button(dialog, "Record").dblclick()
    expect(ana.locator(".log")).to_contain_text("Outcome recorded by you: Sale, 1,999.90 EUR")
    expect(rows).to_have_count(1)
    assert ana.evaluate(READ_AMOUNTS, AMOUNTS) == [amount for *_, amount in AMOUNTS]

    rows.get_by_role("button", name="Correct").press("Enter")
    dialog.get_by_label("Amount").fill("199.90")
    ana.keyboard.press("Enter")
    expect(rows).to_contain_text("199.90 EUR")
    expect(rows.get_by_role("button", name="Correct")).to_be_focused()
    rows.get_by_role("button", name="Void").click()
    button(dialog, "Void").click()
    expect(ana.locator(".log")).to_contain_text("Outcome voided by you: Sale, 199.90 EUR")
    assert stored(inbox, user) == [("sale", "199.90", "EUR", True)]

    inbox.admin.post(f"{path}/customers/{user}/outcomes", {
        "type": "refund", "amount": "5", "currency": "USD", "transactionId": MARKUP})
    expect(rows.first).to_contain_text("Refund −5.00 USD")
    expect(rows.first).to_contain_text(MARKUP)
    expect(rows.first.get_by_role("button")).to_have_count(0)
    check_both_themes(ana, "outcome-panel")
    rows.get_by_role("button", name="Restore").click()
    button(dialog, "Restore").click()
    expect(rows.last).not_to_contain_text("Voided")

    boss.goto(f"{inbox.url}/#/admin/audit")
    expect(boss.locator("tbody tr").nth(2)).to_contain_text("sale, 1999.90 EUR → sale, 199.90 EUR")
    expect(boss.locator("tbody tr").nth(2)).to_contain_text("Corrected an outcome in session")
    inbox.admin.put(f"{path}/outcome-types", {"types": [], "payment": None, "refund": None})
    expect(ana.locator(".outcomes").or_(button(ana, "Record outcome"))).to_have_count(0)


def test_an_outcome_is_recorded_once_through_lost_responses_and_a_failover(new_office):
    office = new_office(3)
    office.cluster.wait_level()
    leader = office.cluster.wait_leader()
    office.url = next(node for node in office.cluster.running() if node is not leader).url
    office.admin = office.admin.at(office.url)
    office.admin.put(f"/api/v1/projects/{office.project}/outcome-types", {"types": TYPES})
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=390, height=780, locale="zh-CN")
    user = office.customer_writes(MARTA, "Paid!")
    open_session(page, MARTA)
    page.locator(".head > button").last.click()
    dialog, rows = page.get_by_role("dialog"), page.locator(".outcomes li")

    def record(amount, fault):
        page.route("**/sessions/*/outcomes", fault, times=1)
        button(page.locator(".outcomes"), "记录成果").click()
        dialog.get_by_label("金额").fill(amount)
        dialog.get_by_label("币种").fill("USDT")
        button(dialog, "记录").click()

    def lose_response_and_leader(route):
        assert route.fetch().status == 201
        leader.kill()
        route.abort()

    record("1", lambda route: route.abort())
    expect(dialog.get_by_role("alert")).not_to_be_empty()
    check_both_themes(page, "outcome-dialog-phone")
    button(dialog, "记录").click()
    expect(rows).to_have_count(1)

    # The page cannot learn what became of this one, so the agent submits it again.
    page.route("**/me/requests/cancel", lambda route: route.fulfill(status=404))
    record("2", lose_response_and_leader)
    expect(dialog.get_by_role("alert")).not_to_be_empty()
    office.cluster.wait_leader()
    button(dialog, "记录").click()
    expect(dialog).to_have_count(0, timeout=20_000)
    expect(rows).to_have_count(2, timeout=20_000)
    assert stored(office, user) == [
        ("sale", "2.000000", "USDT", False), ("sale", "1.000000", "USDT", False)]
    expect(rows.first).to_contain_text("2.00 USDT")
    check_both_themes(page, "outcome-panel-phone")


def test_an_agent_states_and_corrects_when_a_sale_happened(office):
    office.admin.put(f"/api/v1/projects/{office.project}/outcome-types", {"types": TYPES})
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=390, height=780, timezone_id="Asia/Shanghai")
    user = office.customer_writes(MARTA, "I paid last year.")
    open_session(page, MARTA)
    page.locator(".head > button").last.click()
    dialog, rows = page.get_by_role("dialog"), page.locator(".outcomes li")
    time = dialog.get_by_label("When it happened")

    button(page.locator(".outcomes"), "Record outcome").click()
    time.fill("2999-12-31T23:30")
    button(dialog, "Record").click()
    expect(dialog.get_by_role("alert")).to_contain_text("until now")
    expect(time).to_be_focused()
    time.fill("2020-12-31T23:30")
    button(dialog, "Record").click()
    expect(rows.locator("time")).to_have_attribute("datetime", "2020-12-31T15:30:59.999Z")
    expect(page.locator(".log")).to_contain_text("Sale (happened")

    rows.get_by_role("button", name="Correct").click()
    expect(time).to_have_value("2020-12-31T23:30")
    time.fill("")
    button(dialog, "Save").click()
    path = f"/api/v1/projects/{office.project}/customers/{user}/outcomes"
    [sale] = office.admin.get(path)["outcomes"]
    expect(rows.locator("time")).to_have_attribute("datetime", sale["at"])
