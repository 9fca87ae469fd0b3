"""Snoozing and waking sessions in the console."""

import re
from datetime import UTC, datetime, timedelta

from accessibility import violations
from chatting import requested_urls
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import give_first_answer, open_session, read_session, send, wait_connected


def snooze_dialog(page):
    page.get_by_role("button", name="Snooze", exact=True).click()
    return page.get_by_role("dialog")


def was_snoozed(office, user):
    """Even a short snooze counts, because the connection may be lost before it is undone."""
    history = office.admin.history(office.session_of(user)["id"])
    return any(item["kind"] == "snoozed" for item in history)


def test_a_snoozed_session_is_listed_apart_until_it_wakes(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=1280, timezone_id="Asia/Tokyo")
    marta = office.customer_writes("Marta Kowalska", "Hello")
    office.customer_writes("Li Wei", "Hi")
    open_session(page, "Marta Kowalska")
    send(page, "I will ask the warehouse")
    for name in ("Transfer", "Unassign"):
        expect(page.get_by_role("button", name=name).locator("span")).to_be_visible()
    dialog = snooze_dialog(page)
    time = dialog.get_by_label("Or choose a date and time")
    time.fill("2020-01-01T09:00")
    time.press("Enter")
    expect(dialog.get_by_role("alert")).to_contain_text("Choose a time in the future")
    assert violations(page) == []
    day = (datetime.now(UTC) + timedelta(days=30)).date()
    time.fill(f"{day}T18:30")
    time.press("Enter")
    expect(page.get_by_role("heading", name="Li Wei", level=1)).to_be_visible()
    expect(page.locator(".session")).to_have_count(1)
    session = office.session_of(marta)
    assert session["snoozedUntil"].startswith(f"{day}T09:30:00")

    page.reload()
    page.get_by_role("link", name="Snoozed 1").click()
    expect(page.locator(".session")).to_contain_text("Snoozed until")
    page.get_by_role("link", name="Mine").click()
    wait_connected(page)
    soon = (datetime.now(UTC) + timedelta(seconds=15)).isoformat(timespec="milliseconds")
    office.admin.act(session, "snooze", until=soon)
    office.cluster.advance(15)
    expect(page.locator(".toast")).to_contain_text("Snooze ended: Marta Kowalska")
    expect(page.locator(".session", has_text="Marta")).to_contain_text("Snooze ended; not opened")
    expect(page.get_by_role("heading", name="Answered")).to_have_count(0)
    open_session(page, "Marta Kowalska")
    expect(page.locator(".log")).to_contain_text(re.compile("Snoozed until .+ by you"))
    expect(page.locator(".log")).to_contain_text("Snooze ended")
    expect(page.locator(".session .woke")).to_have_text("Snooze ended")
    assert "isUnopened" not in office.session_of(marta)


def test_a_reminder_on_an_unattended_screen_stays_unopened(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", prepare=lambda page: page.clock.install())
    marta = office.customer_writes("Marta Kowalska", "Hello")
    read_session(page, "Marta Kowalska")
    give_first_answer(office, page, marta)
    page.clock.set_system_time(datetime.now(UTC) + timedelta(minutes=1))
    soon = (datetime.now(UTC) + timedelta(seconds=15)).isoformat(timespec="milliseconds")
    office.api_of("Ana").act(office.session_of(marta), "snooze", until=soon)
    with requested_urls(page) as urls:
        office.cluster.advance(15)
        expect(page.locator(".session .woke")).to_have_text("Snooze ended; not opened")
        page.evaluate("async () => { await fetch('/healthz'); }")
    assert [url for url in urls if url.endswith("/opened")] == []
    page.mouse.move(700, 400)
    wait_until("it is opened", lambda: "isUnopened" not in office.session_of(marta))


def test_snooze_needs_a_first_answer_and_says_so(chat):
    page, reason = chat.page, "Answer the customer before you snooze."
    button = page.get_by_role("button", name="Snooze", exact=True)
    expect(button).to_be_disabled()
    expect(button).to_have_attribute("title", reason)
    page.keyboard.press("Alt+z")
    expect(page.locator(".notice", has_text="Session not snoozed")).to_contain_text(reason)
    send(page, "I will call you tomorrow")
    page.keyboard.press("Alt+z")
    page.get_by_role("dialog").get_by_role("button", name="Tomorrow").click()
    expect(page.locator(".head")).to_contain_text("Snoozed until")


def test_a_snooze_buries_no_message_and_ends_by_hand(inbox):
    page = inbox.ana
    marta = inbox.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    give_first_answer(inbox, page, marta)
    dialog = snooze_dialog(page)
    expect(dialog).to_be_visible()
    inbox.customer_writes("Marta Kowalska", "It is urgent", user=marta)
    dialog.get_by_role("button", name="Tomorrow").click()
    expect(page.locator(".notice")).to_contain_text("Session not snoozed")
    assert not was_snoozed(inbox, marta)
    expect(dialog).to_have_count(0)

    page.keyboard.press("Alt+z")
    expect(dialog.get_by_role("button", name="In 1 hour")).to_be_focused()
    page.keyboard.press("Enter")
    expect(page.locator(".head")).to_contain_text("Snoozed until")
    page.get_by_role("button", name="Wake").click()
    expect(page.locator(".session")).to_contain_text("Marta Kowalska")
    expect(page.get_by_role("link", name="Snoozed")).to_have_count(0)


def test_a_message_that_the_agent_has_read_does_not_prevent_a_snooze(chat):
    give_first_answer(chat.office, chat.page, chat.user)
    chat.send(text="No hurry")
    expect(chat.page.locator(".log")).to_contain_text("No hurry")
    expect(chat.page.locator(".session")).to_contain_text("No hurry")
    snooze_dialog(chat.page).get_by_role("button", name="Tomorrow").click()
    expect(chat.page.locator(".head")).to_contain_text("Snoozed until")
    expect(chat.page.locator(".notice").get_by_role("button", name="Undo")).to_be_visible()


def test_a_snooze_buries_no_edit(inbox):
    chat = inbox.open_chat("Main Street 1")
    give_first_answer(inbox, chat.page, chat.user)
    dialog = snooze_dialog(chat.page)
    expect(dialog).to_be_visible()
    chat.act("edit", message_id=chat.first, text="Main Street 7")
    expect(chat.page.locator(".session")).to_contain_text("Message edited")
    dialog.get_by_role("button", name="Tomorrow").click()
    expect(chat.page.locator(".notice")).to_contain_text("Session not snoozed")


def test_an_hour_is_counted_by_the_clock_of_the_node(office):
    office.add_agent("Ana")
    now = datetime.now(UTC)
    page = office.desk_of("Ana", prepare=lambda page: page.clock.install(time=now + timedelta(1)))
    marta = office.customer_writes("Marta Kowalska", "Hello")
    read_session(page, "Marta Kowalska")
    give_first_answer(office, page, marta)
    snooze_dialog(page).get_by_role("button", name="In 1 hour").click()
    expect(page.locator(".head")).to_contain_text("Snoozed until")
    until = datetime.fromisoformat(office.session_of(marta)["snoozedUntil"])
    assert timedelta(minutes=59) < until - now < timedelta(minutes=70)
