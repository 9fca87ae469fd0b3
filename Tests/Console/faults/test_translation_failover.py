"""A translated reply outlives the node at which it was prepared."""

import signal

from driver.translation import NODE_SETTINGS, FakeTranslator
from driver.waiting import wait_until
from outages import console, expect_moved, reply_box, stop_typing
from playwright.sync_api import expect
from steps import send


def test_the_preview_and_the_chosen_language_move_to_another_node(new_office, standin):
    office, fake = new_office(3, **NODE_SETTINGS), FakeTranslator(standin)
    office.admin.put(f"/api/v1/projects/{office.project}/translation", fake.settings())
    page = console(office)
    [(_, user)] = office.chats
    language = page.get_by_label("Translate replies")
    preview = page.locator(".translation-preview textarea")
    language.select_option("German")
    send(page, "Glad to help!")
    expect(preview).to_have_value("Gern geschehen!")
    preview.fill("Sehr gern!")

    stop_typing(page)
    office.cluster[1].signal(signal.SIGKILL)
    expect_moved(page, office)
    expect(preview).to_have_value("Sehr gern!")
    expect(language).to_have_value("de")
    expect(page.get_by_role("button", name="Complete", exact=True)).to_be_enabled()
    reply_box(page).press("Enter")
    expect(page.locator(".message.ours:not(.pending) .text").last).to_have_text("Sehr gern!")
    expect(page.locator(".message.ours .translated")).to_have_count(0)
    wait_until("the reply arrives", lambda: office.chat(user)[-1]["text"] == "Sehr gern!")
