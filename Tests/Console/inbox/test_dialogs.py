"""A dialog is gone as soon as it closes, although the browser reports that a frame later."""

import pytest
from playwright.sync_api import expect
from steps import hold, open_note, style

# Keeps the browser's `close` events back, as a busy machine does. Returns their delivery.
DELAY_CLOSE_EVENTS = """() => {
    const held = [];
    const hold = (event) => {
        if (!event.isTrusted) return;
        event.stopImmediatePropagation();
        held.push(event.target);
    };
    addEventListener('close', hold, true);
    return { deliver() {
        removeEventListener('close', hold, true);
        for (const dialog of held) dialog.dispatchEvent(new Event('close'));
    } };
}"""
CLOSE_AND_WATCH = """async () => {
    const { dialog } = await import('/assets/lib/dialog.js');
    const seen = [];
    const node = dialog('First');
    node.addEventListener('close', () => seen.push(`closed, in the page: ${node.isConnected}`));
    node.close();
    node.close();
    seen.push('returned');
    // Browsers deliver these events in order, so the first dialog's has come after this.
    const later = document.body.appendChild(document.createElement('dialog'));
    later.show();
    await new Promise((done) => {
        later.onclose = done;
        later.close();
    });
    later.remove();
    return seen;
}"""
WAYS_TO_CLOSE = {
    "Enter": lambda page: page.keyboard.press("Enter"),
    "Escape": lambda page: page.keyboard.press("Escape"),
    "Cancel": lambda page: page.get_by_role("button", name="Cancel").click(),
    "Close": lambda page: page.get_by_role("dialog").get_by_role("button", name="Close").click(),
}


@pytest.mark.parametrize("way", WAYS_TO_CLOSE)
def test_the_next_dialog_is_the_only_one_and_the_caret_returns(chat, way):
    page = chat.page
    events = page.evaluate_handle(DELAY_CLOSE_EVENTS)
    chat.field.fill("See here or there")
    for word in ("here", "there"):
        style(chat.field, word, "Control+k")
        assert page.get_by_label("Address").count() == 1
        page.keyboard.type("a.example")
        WAYS_TO_CLOSE[way](page)
        assert page.locator("dialog").count() == 0
    page.keyboard.type("el")
    events.evaluate("events => events.deliver()")
    page.keyboard.type("se")
    expect(chat.field).to_have_js_property("value", "See here or else")


def test_listeners_run_at_once_and_never_again(inbox):
    assert inbox.ana.evaluate(CLOSE_AND_WATCH) == ["closed, in the page: false", "returned"]


def test_a_dialog_takes_no_edit_while_it_is_saved(chat):
    page, dialog = chat.page, chat.page.get_by_role("dialog")
    open_note(page).fill("Likes tea")
    page.keyboard.press("Control+Enter")
    page.get_by_role("button", name="Edit", exact=True).click()
    field = dialog.get_by_role("textbox")
    field.fill("Likes coffee")
    let_go = hold(page, "**/notes/*")
    with page.expect_request("**/notes/*"):
        page.keyboard.press("Control+Enter")
    page.keyboard.type(" and")
    page.keyboard.insert_text(" cake")
    expect(field).to_have_value("Likes coffee")
    let_go(lambda route: route.fulfill(status=403, json={"code": "forbidden"}))
    expect(dialog.get_by_role("alert")).not_to_be_empty()
    page.keyboard.type("!")
    expect(field).to_have_value("Likes coffee!")
