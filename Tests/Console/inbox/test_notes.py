"""Private notes, team notes and tags, and the page "My notes"."""

import pytest
from playwright.sync_api import expect
from steps import hold, note_box, open_note, open_session, shows, tell_desk, wait_connected


def tags(page):
    return page.locator(".panel .tagset")


@pytest.mark.quick
def test_a_private_note_is_read_by_its_author_alone(office):
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "reply", "manage"))
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    open_note(page).fill("Drinks tea, hates phones")
    page.get_by_label("Private").check()
    page.get_by_role("button", name="Save private note").click()
    expect(page.locator(".remark.private")).to_contain_text("Drinks tea, hates phones")
    expect(note_box(page)).to_have_value("")
    mia = office.desk_of("Mia")
    mia.get_by_role("link", name="All").click()
    open_session(mia, "Marta Kowalska")
    expect(mia.locator(".log")).to_contain_text("Private note by Ana")
    expect(mia.locator(".log")).not_to_contain_text("Drinks tea")
    page.reload()
    expect(page.locator(".remark.private")).to_contain_text("Drinks tea, hates phones")

    mia.goto(f"{office.url}/#/admin/notes")
    expect(mia.get_by_text("No private notes yet")).to_be_visible()
    page.goto(f"{office.url}/#/admin/notes")
    page.get_by_role("searchbox", name="Filter by text").fill("coffee")
    expect(page.get_by_text("No matching notes")).to_be_visible()
    page.get_by_role("searchbox", name="Filter by text").fill("TEA")
    page.locator(".mynotes").get_by_role("link", name="Marta Kowalska").click()
    expect(page.get_by_role("heading", name="Marta Kowalska", level=1)).to_be_visible()

    [session] = office.admin.sessions("all")
    office.admin.post(f"/api/v1/sessions/{session['id']}/transfer",
                      {"version": session["version"], "to": office.ids["Mia"], "confirm": True})
    [note] = office.api_of("Ana").get("/api/v1/notes")["items"]
    assert "customer" not in note


def test_who_writes_a_note_goes_on_when_the_session_is_tagged(inbox):
    tell_desk(inbox, tags=["refund", "vip"])
    page = inbox.ana
    user = inbox.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    note = open_note(page)
    note.press_sequentially("Likes ")
    session = inbox.session_of(user)["id"]
    inbox.admin.post(f"/api/v1/sessions/{session}/tags", {"add": ["vip"]})
    expect(tags(page).get_by_role("button", name="vip")).to_have_attribute("aria-pressed", "true")
    page.keyboard.type("tea")
    expect(note).to_have_value("Likes tea")


def test_a_note_that_a_keyboard_inserts_is_not_cut_silently(chat):
    expect(open_note(chat.page)).to_be_focused()
    chat.page.keyboard.insert_text("x" * 1001)
    expect(chat.page.get_by_text("This field takes up to")).to_be_visible()


def test_a_remark_is_read_by_all_who_see_the_session(inbox):
    inbox.add_agent("Mia", permissions=("view", "reply", "manage"))
    page, mia = inbox.ana, inbox.desk_of("Mia")
    inbox.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    mia.get_by_role("link", name="All").click()
    open_session(mia, "Marta Kowalska")
    open_note(mia).fill("Offer her a refund")
    mia.get_by_role("button", name="Save team note").click()
    expect(page.locator(".remark")).to_contain_text("Offer her a refund")
    expect(page.locator(".log")).to_contain_text("Mia")


def test_a_tag_that_a_manager_adds_is_set_and_removed_without_a_reload(inbox):
    page = inbox.ana
    inbox.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    tell_desk(inbox, tags=["refund", "vip"])
    tag = tags(page).get_by_role("button", name="vip")
    tag.click()
    expect(tag).to_have_attribute("aria-pressed", "true")
    expect(page.locator(".session")).to_contain_text("vip")
    expect(page.locator(".log")).to_contain_text("vip")
    tag.click()
    expect(tag).to_have_attribute("aria-pressed", "false")
    expect(page.locator(".session")).not_to_contain_text("vip")


@pytest.mark.quick
def test_notes_are_written_and_saved_from_the_keyboard(office):
    page = shows(office, "Hello")
    keys, note = page.keyboard, note_box(page)
    reply = page.get_by_role("textbox", name="Reply", exact=True)
    wait_connected(page)
    reply.fill("A draft")
    expect(note).to_be_hidden()
    keys.press("Alt+n")
    keys.type("For\nall @")
    keys.press("Control+Enter")
    expect(page.locator(".remark:not(.private)")).to_contain_text("For all @")
    expect(page.locator(".mention-picker")).to_be_hidden()
    keys.press("Alt+r")
    page.set_viewport_size({"width": 800, "height": 700})
    keys.press("Alt+n")
    keys.type("For me")
    keys.press("Control+Shift+Enter")
    expect(page.locator(".remark.private")).to_contain_text("For me")
    keys.press("Alt+r")
    expect(note).to_be_hidden()
    expect(reply).to_be_focused()
    expect(reply).to_have_js_property("value", "A draft")
    keys.press("Alt+/")
    expect(page.get_by_role("dialog")).to_contain_text("Write a noteAlt+N")


def test_a_note_never_starts_in_the_reply_while_the_panel_loads(office):
    office.add_agent("Ana")
    releases = []
    page = office.desk_of(
        "Ana", prepare=lambda page: releases.append(hold(page, "**/details/details.js")))
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    page.keyboard.press("Alt+n")
    page.keyboard.type("a secrets")
    page.keyboard.press("Backspace")
    releases[0]()
    expect(page.locator(".why-card")).to_be_visible()
    expect(note_box(page)).to_be_focused()
    page.keyboard.type(" note")
    expect(note_box(page)).to_have_value("a secret note")
    expect(page.locator(".composer rich-text")).to_have_js_property("value", "")


def test_an_author_edits_their_notes_and_a_manager_deletes_a_team_note(inbox):
    inbox.add_agent("Mia", permissions=("view", "manage"))
    page, mia = inbox.open_chat().page, inbox.desk_of("Mia", at="#/all")
    open_session(mia, "Marta Kowalska")
    for text, key in [("Mine", "Control+Shift+Enter"), ("Ours", "Control+Enter")]:
        open_note(page).fill(f"{text}: card 4111")
        page.keyboard.press(key)
        row = page.locator(".event", has_text=f"{text}:")
        row.get_by_role("button", name="Edit").click()
        page.get_by_role("dialog").get_by_label("Text").fill(f"{text}: <b>paid</b>")
        page.keyboard.press("Control+Enter")
        expect(row).to_contain_text("<b>paid</b>Edited")
    expect(mia.locator(".remark")).to_have_text(["Ours: <b>paid</b>"])
    expect(mia.locator(".note-tools button")).to_have_text(["Delete"])
    mia.locator(".note-tools button").click()
    mia.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(page.locator(".event").last).to_contain_text("Deleted by Mia")
    expect(page.locator(".remark")).to_have_text(["Mine: <b>paid</b>"])
