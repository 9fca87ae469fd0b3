"""The desk by keyboard and on small screens."""

import re

import pytest
from accessibility import violations
from playwright.sync_api import expect
from steps import open_session, read_session


@pytest.fixture
def desk(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    page = office.desk_of("Ana")
    office.customer_writes("First One", "Hello")
    office.customer_writes("Second One", "Hello again")
    expect(page.locator(".session")).to_have_count(2)
    return page


def reply_box(page):
    return page.get_by_role("textbox", name="Reply", exact=True)


def test_typing_never_changes_a_session(desk):
    changes = []
    desk.on("request", lambda request: request.method == "POST" and changes.append(request.url))
    open_session(desk, "First One")
    expect(reply_box(desk)).to_be_focused()
    desk.keyboard.type("Yes, sure")
    desk.keyboard.press("Escape")
    expect(reply_box(desk)).not_to_be_focused()
    desk.keyboard.press("Alt+s")
    desk.keyboard.press("ArrowDown")
    expect(desk.locator(".session", has_text="First One")).to_be_focused()
    desk.keyboard.type("e, b")
    # After a click in the conversation, typing goes on in its composer.
    desk.locator(".head h1").click()
    desk.keyboard.type(", just 1 sec?")
    expect(reply_box(desk)).to_have_js_property("value", "Yes, sure, just 1 sec?")
    reply_box(desk).fill("")
    # A click on the session that is already open also leads to the composer.
    open_session(desk, "First One")
    expect(reply_box(desk)).to_be_focused()
    assert [url for url in changes if not url.endswith("/typing")] == []
    # Completing the last session leaves it open, without a reply box.
    desk.keyboard.press("Alt+e")
    expect(desk.get_by_role("heading", name="Second One", level=1)).to_be_visible()
    address = desk.url
    # Complete is ignored for a second in a session that the agent has not chosen.
    read_session(desk, "Second One")
    desk.keyboard.press("Alt+e")
    expect(desk.locator(".head")).to_contain_text("Completed")
    changes.clear()
    desk.keyboard.type("one/2 tobacco?")
    expect(desk.get_by_role("dialog")).to_have_count(0)
    assert (desk.url, changes) == (address, [])


@pytest.mark.quick
def test_a_session_is_handled_without_a_mouse(desk):
    desk.keyboard.press("ArrowDown")
    desk.keyboard.press("ArrowDown")
    expect(desk.locator(".session", has_text="Second One")).to_be_focused()
    desk.keyboard.press("ArrowUp")
    desk.keyboard.press("Enter")
    expect(desk.get_by_role("heading", name="First One", level=1)).to_be_visible()
    expect(reply_box(desk)).to_be_focused()
    desk.keyboard.press("Alt+j")
    expect(desk.get_by_role("heading", name="Second One", level=1)).to_be_visible()
    desk.keyboard.type("Typed, with j and e in it")
    desk.keyboard.press("Shift+Enter")
    desk.keyboard.type("second line")
    desk.keyboard.press("Enter")
    expect(desk.locator(".message.ours:not(.pending)")).to_contain_text("second line")
    desk.keyboard.press("Alt+t")
    expect(desk.get_by_role("dialog")).to_be_visible()
    desk.keyboard.press("Escape")
    desk.keyboard.press("Alt+e")
    expect(desk.locator(".session")).to_have_count(1)
    expect(desk.get_by_role("heading", name="First One", level=1)).to_be_visible()
    desk.go_back()
    expect(desk.locator(".head")).to_contain_text("Completed")
    desk.keyboard.press("Alt+o")
    expect(desk.locator(".session")).to_have_count(2)
    desk.keyboard.press("Alt+2")
    expect(desk).to_have_url(re.compile("#/waiting$"))


def test_single_keys_can_be_switched_off(desk):
    desk.keyboard.press("?")
    dialog = desk.get_by_role("dialog", name="Keyboard shortcuts")
    expect(dialog).to_contain_text("CompleteAlt+E")
    assert violations(desk) == []
    dialog.get_by_role("checkbox").uncheck()
    desk.keyboard.press("Escape")
    desk.keyboard.type("2j")
    expect(desk.locator(".session:focus")).to_have_count(0)
    desk.keyboard.press("Alt+j")
    expect(desk).to_have_url(re.compile(r"#/mine/\d+$"))


def test_a_key_right_behind_a_dialog_is_not_lost(desk):
    desk.keyboard.press("?")
    # In one step: the focus stays in a closed dialog until the browser paints.
    desk.get_by_role("dialog").evaluate("""(dialog) => {
        dialog.close();
        document.activeElement.dispatchEvent(
            new KeyboardEvent('keydown', { key: '2', bubbles: true }));
    }""")
    expect(desk).to_have_url(re.compile("#/waiting$"))


def test_focus_stays_in_the_list_while_it_changes(desk, office):
    row = desk.locator(".session", has_text="First One")
    row.focus()
    ana = office.api_of("Ana")
    first = ana.sessions("mine")[-1]
    ana.post(f"/api/v1/sessions/{first['id']}/reply", {"text": "One moment"})
    office.customer_writes("First One", "Still there?", int(first["customer"]["id"]))
    expect(desk.locator(".session")).to_contain_text(["Second One", "Still there?"])
    expect(row).to_be_focused()
    ana.act(first, "complete")
    expect(desk.locator(".session", has_text="Second One")).to_be_focused()


def test_a_phone_shows_one_column_and_leads_back(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=390, height=844)
    office.customer_writes("First One", "Hello")
    open_session(page, "First One")
    expect(page.locator(".list")).to_be_hidden()
    wide = "document.documentElement.scrollWidth > document.documentElement.clientWidth"
    assert page.evaluate(wide) is False
    page.get_by_role("button", name="Details").click()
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
