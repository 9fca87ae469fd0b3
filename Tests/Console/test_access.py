"""Keyboard, names, contrast, small screens."""

import re

import pytest
from accessibility import CONTRAST, NAMES
from playwright.sync_api import expect
from steps import open_session, send


@pytest.fixture
def desk(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    page = office.desk_of("Ana")
    office.customer_writes("First One", "Hello")
    office.customer_writes("Second One", "Hello again")
    expect(page.locator(".session")).to_have_count(2)
    return page


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_text_has_enough_contrast_and_controls_have_names(desk, scheme):
    desk.emulate_media(color_scheme=scheme)
    open_session(desk, "First One")
    send(desk, "An answer")
    expect(desk.locator(".message.ours:not(.pending)")).to_have_count(1)
    assert desk.evaluate(CONTRAST) == []
    assert desk.evaluate(NAMES) == []
    desk.keyboard.press("Escape")
    desk.keyboard.press("t")
    expect(desk.get_by_role("dialog")).to_be_visible()
    assert desk.evaluate(CONTRAST) == []
    assert desk.evaluate(NAMES) == []


@pytest.mark.parametrize("part", [
    "projects", "agents", "links", "numbers", "whatif", "tokens", "audit", "cluster"])
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_managers_area_too(office, part, scheme):
    page = office.desk_of_admin(color_scheme=scheme)
    page.goto(f"{office.url}/#/admin/{part}")
    expect(page.get_by_role("heading", level=1)).to_be_visible()
    assert page.evaluate(CONTRAST) == []
    assert page.evaluate(NAMES) == []


def test_a_session_is_handled_without_a_mouse(desk):
    desk.keyboard.press("j")
    expect(desk.get_by_role("heading", name="First One", level=1)).to_be_visible()
    desk.keyboard.press("j")
    expect(desk.get_by_role("heading", name="Second One", level=1)).to_be_visible()
    desk.keyboard.press("r")
    expect(desk.get_by_role("textbox", name="Reply", exact=True)).to_be_focused()
    desk.keyboard.type("Typed, with j and e in it")
    desk.keyboard.press("Shift+Enter")
    desk.keyboard.type("second line")
    desk.keyboard.press("Enter")
    expect(desk.locator(".message.ours:not(.pending)")).to_contain_text("second line")
    desk.keyboard.press("Escape")
    desk.keyboard.press("e")
    expect(desk.locator(".head")).to_contain_text("Completed")
    desk.keyboard.press("o")
    expect(desk.locator(".head")).to_contain_text("Yours")


def test_single_keys_can_be_switched_off(desk):
    desk.keyboard.press("?")
    desk.get_by_role("checkbox", name="Single keys work").uncheck()
    desk.keyboard.press("Escape")
    desk.keyboard.press("j")
    expect(desk.get_by_text("No session chosen")).to_be_visible()


def test_a_key_right_behind_a_dialog_is_not_lost(desk):
    desk.keyboard.press("?")
    # In one step: the focus stays in a closed dialog until the browser paints.
    desk.get_by_role("dialog").evaluate("""(dialog) => {
        dialog.close();
        document.activeElement.dispatchEvent(
            new KeyboardEvent('keydown', { key: '2', bubbles: true }));
    }""")
    expect(desk).to_have_url(re.compile("#/waiting$"))


def test_focus_stays_on_the_row_while_the_list_changes(desk, office):
    row = desk.locator(".session", has_text="Second One")
    row.focus()
    office.customer_writes("Third One", "Me too")
    expect(desk.locator(".session")).to_have_count(3)
    expect(row).to_be_focused()


def test_a_phone_shows_one_column_and_leads_back(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=390, height=844)
    office.customer_writes("First One", "Hello")
    open_session(page, "First One")
    expect(page.locator(".list")).to_be_hidden()
    wide = "document.documentElement.scrollWidth > document.documentElement.clientWidth"
    assert page.evaluate(wide) is False
    page.get_by_role("button", name="Details and reasons").click()
    expect(page.locator(".panel")).to_be_visible()
    page.get_by_role("button", name="Close details").click()
    page.get_by_role("link", name="Back to the list").click()
    expect(page.locator(".talk")).to_be_hidden()
    expect(page).to_have_url(re.compile("#/mine$"))


def test_text_grows_without_loss(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=720, height=450, device_scale_factor=2)
    office.customer_writes("First One", "A word " * 80)
    open_session(page, "First One")
    wide = "document.documentElement.scrollWidth > document.documentElement.clientWidth"
    assert page.evaluate(wide) is False
    expect(page.get_by_role("textbox", name="Reply", exact=True)).to_be_in_viewport()
