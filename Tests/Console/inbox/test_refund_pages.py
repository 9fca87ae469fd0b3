"""How an agent records refunds, and learns that an outcome was recorded before."""

from accessibility import check_both_themes
from driver import outcomes
from playwright.sync_api import expect
from steps import open_session

MARTA = "Marta Kowalska"
MARKUP = "<img src=x onerror=alert(1)>"


def test_an_agent_refunds_in_parts_and_is_told_of_repetitions(inbox):
    ana = inbox.ana
    outcomes.enable(inbox.admin, inbox.project)
    user = inbox.customer_writes(MARTA, "One of them is broken.")
    path = f"/api/v1/projects/{inbox.project}/customers/{user}/outcomes"
    sale = inbox.admin.post(
        path, {"type": "sale", "amount": "100", "currency": "EUR", "transactionId": "A-1"})
    open_session(ana, MARTA)
    dialog, rows = ana.get_by_role("dialog"), ana.locator(".outcomes li")
    alert = dialog.get_by_role("alert")

    def submit(**values):
        for label, value in values.items():
            dialog.get_by_label(label.replace("_", " ")).fill(value)
        dialog.get_by_role("button", name="Record", exact=True).click()

    rows.get_by_role("button", name="Record refund").click()
    expect(dialog.get_by_label("Transaction ID")).to_have_value("A-1")
    submit(Amount="30", Currency="USD")
    expect(alert).to_contain_text("same currency")
    submit(Currency="EUR")
    expect(rows).to_have_count(2)

    rows.get_by_role("button", name="Record refund").click()
    submit(Amount="30")
    expect(alert).to_contain_text("This refund is recorded already")
    submit(Amount="20")
    expect(alert).to_contain_text("This order has that refund already")
    expect(dialog.get_by_label("Refund ID")).to_be_focused()
    check_both_themes(ana, "refund-dialog")
    submit(Refund_ID=MARKUP)
    expect(rows.first).to_contain_text("−20.00 EUR")
    expect(rows.first).to_contain_text(MARKUP)

    inbox.admin.patch(
        f"/api/v1/sessions/{sale['sessionId']}/outcomes/{sale['id']}", {"voided": True})
    expect(rows.get_by_role("button", name="Record refund")).to_have_count(0)
    ana.locator(".outcomes").get_by_role("button", name="Record outcome").click()
    dialog.get_by_role("radio", name="Sale").check()
    expect(dialog.get_by_label("Refund ID")).to_be_hidden()
    submit(Amount="100", Currency="EUR", Transaction_ID="A-1")
    expect(alert).to_contain_text("recorded before and then voided")
    submit(Amount="90")
    expect(rows.first).to_contain_text("90.00 EUR")
    assert len(inbox.admin.get(path)["outcomes"]) == 4


def test_a_refund_suggests_the_remainder_and_warns_beyond_it(inbox):
    ana = inbox.ana
    outcomes.enable(inbox.admin, inbox.project)
    user = inbox.customer_writes(MARTA, "The other is broken too.")
    for kind, amount in (("sale", "100.10"), ("refund", "30.20")):
        outcomes.record(inbox.admin, inbox.project, user, kind, amount=amount, currency="EUR",
                        transactionId="A-1")
    open_session(ana, MARTA)
    dialog, rows = ana.get_by_role("dialog"), ana.locator(".outcomes li")
    amount, warning = dialog.get_by_label("Amount"), dialog.locator(".outcome-warning")

    rows.get_by_role("button", name="Record refund").click()
    expect(amount).to_have_value("69.90")
    amount.fill("69,91")
    expect(warning).to_contain_text("more than the 69.90 EUR left")
    check_both_themes(ana, "refund-warning")
    amount.fill("69.9")
    expect(warning).to_be_hidden()
    dialog.get_by_label("Refund ID").fill("R-2")
    ana.keyboard.press("Enter")
    expect(rows).to_have_count(3)

    rows.get_by_role("button", name="Record refund").click()
    expect(warning).to_contain_text("refunded in full")
    expect(amount).to_have_value("")
    ana.keyboard.press("Escape")
    rows.first.get_by_role("button", name="Correct").click()
    amount.fill("70")
    expect(warning).to_contain_text("more than the 69.90 EUR left")
