"""The tab with a project's outgoing webhooks."""

import pytest
from accessibility import violations
from driver.waiting import wait_until
from EndToEnd.support.hook_receiver import Receiver
from playwright.sync_api import expect
from reopening import reopen

# The pause between two reads of the list and of the history, in milliseconds.
REFRESH = 3000


@pytest.fixture
def receiver():
    made = Receiver()
    yield made
    made.close()


def open_tab(office):
    return office.desk_of_admin(at=f"#/admin/projects/{office.project}/webhooks")


def click(scope, name):
    scope.get_by_role("button", name=name, exact=True).click()


def add(page, url):
    """Submits a webhook for clicks only."""
    click(page, "New webhook")
    page.get_by_label("Endpoint URL").fill(url)
    page.get_by_label("Session assigned").uncheck()
    page.get_by_label("Session completed").uncheck()
    click(page, "Create webhook")


def take_secret(page):
    shown = page.get_by_role("dialog", name="Signing secret", exact=True)
    secret = shown.get_by_role("textbox").input_value()
    click(shown, "Done")
    return secret


def test_a_webhook_is_created_tested_changed_and_deleted(new_office, receiver):
    page = open_tab(new_office(hooks={"allowPrivate": True}))
    # The secret is shown even if the list cannot be loaded afterwards.
    expect(page.get_by_text("No webhooks yet")).to_be_visible()
    page.route("**/hooks", lambda route: route.abort() if route.request.method == "GET"
               else route.continue_())
    add(page, receiver.url)
    secret = take_secret(page)
    assert secret.startswith("rhs_")
    page.unroute("**/hooks")
    reopen(page)
    card, dialog = page.locator(".ps-hook"), page.get_by_role("dialog")
    expect(card).to_contain_text("Link clicked")
    expect(card).not_to_contain_text("Session completed")
    expect(card).not_to_contain_text(secret)

    receiver.answers = [500] * 100
    click(card, "Send test event")
    expect(card.get_by_role("row", name="Test event")).to_contain_text("Retrying", timeout=10_000)
    expect(card).to_contain_text("500")
    assert violations(page) == []
    click(card, "Skip")
    click(dialog, "Skip")
    expect(card).to_contain_text("0 pending, 1 skipped")
    receiver.answers = []
    click(card, "Send test event")
    wait_until("the test event arrives", lambda: receiver.events() == ["ping"])

    click(card, "Edit")
    page.get_by_label("Session completed").check()
    expect(page.get_by_label("Handed to a person")).to_have_count(0)
    expect(page.get_by_label("Include message text and names")).not_to_be_checked()
    page.get_by_label("Message received").check()
    page.get_by_label("Include message text and names").check()
    assert violations(page) == []
    click(dialog, "Save")
    expect(card).to_contain_text("Message received")
    expect(card).to_contain_text("Included")
    expect(card).to_contain_text("Session completed")
    click(card, "Disable")
    expect(card.get_by_role("button", name="Send test event")).to_have_count(0)
    click(card, "Enable")
    expect(card).to_contain_text("Active")
    click(card, "New secret")
    click(dialog, "Replace secret")
    assert take_secret(page) != secret
    reopen(page)
    click(card, "Delete")
    click(dialog, "Delete")
    expect(page.get_by_text("No webhooks yet")).to_be_visible()


def test_the_history_follows_the_attempts(new_office, receiver):
    office = new_office(hooks={"allowPrivate": True})
    hook = office.admin.post(f"/api/v1/projects/{office.project}/hooks", {
        "url": receiver.url, "events": ["link.clicked"]})
    page = open_tab(office)
    page.clock.install()
    click(page, "Delivery history")
    dialog = page.get_by_role("dialog", name="Delivery history")
    expect(dialog).to_contain_text("No attempts yet")
    receiver.answers = [204, 503, *[500] * 100]
    attempts, ping = (f"/api/v1/hooks/{hook['id']}/{each}" for each in ("attempts", "ping"))
    office.admin.post(ping, {})
    wait_until("the first is delivered", lambda: office.admin.get(attempts)["items"])
    delivery = office.admin.post(ping, {})["delivery"]
    wait_until("the retry has failed", lambda: len(office.admin.get(attempts)["items"]) >= 3)
    page.clock.fast_forward(REFRESH)
    rows = dialog.get_by_role("listitem")
    expect(rows.last).to_contain_text("DeliveredTest event")
    failed = rows.filter(has_text="HTTP 503")
    expect(failed).to_contain_text(f"ID {delivery}")
    expect(rows.first).to_contain_text("HTTP 500")
    expect(rows.first).to_contain_text("Retry scheduled for")
    expect(failed).not_to_contain_text("Retry scheduled for")
    assert violations(page) == []

    expect(page.locator(".ps-hook")).to_contain_text("Failing")
    click(dialog, "Close")
    expect(page.get_by_role("button", name="Delivery history")).to_be_focused()

    click(page, "Delivery history")
    expect(failed).to_be_visible()
    office.admin.send("DELETE", f"/api/v1/hooks/{hook['id']}")
    page.clock.fast_forward(REFRESH)
    expect(dialog).to_contain_text("This webhook was deleted")
    expect(rows).to_have_count(0)


def test_a_refused_address_is_explained_at_its_field(office, receiver):
    page = open_tab(office)
    add(page, receiver.url)
    expect(page.locator(".ps-error")).to_contain_text("This address is private")
    expect(page.get_by_label("Endpoint URL")).to_be_focused()
    assert violations(page) == []
    page.get_by_label("Endpoint URL").fill("https://crm.invalid/hook#part")
    click(page, "Create webhook")
    expect(page.locator(".ps-error")).to_contain_text("Use an ASCII URL")
