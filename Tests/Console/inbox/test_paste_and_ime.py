"""Pasting, and the keys of an input method."""

from playwright.sync_api import expect

PASTE = """(field, [texts, name, type]) => {
    const clipboardData = new DataTransfer();
    for (const [kind, text] of Object.entries(texts)) clipboardData.setData(`text/${kind}`, text);
    clipboardData.items.add(new File(['content'], name, { type }));
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
    return field.value;
}"""

PICTURE = ("image.png", "image/png")
TEXT_PASTES = [
    {"plain": "1\t2\r\n", "html": "<table><tr><td>1<td>2</table>"},
    {"plain": "image.png", "html": "<table><tr><td>image.png</table>"},
    {"plain": "https://a.example/", "html": "<p>https://a.example/</p>"},
    {"plain": "A paragraph", "html": "<p>A paragraph<img src=x></p>"},
    {"plain": "48213"},
]
FILE_PASTES = [
    ({}, *PICTURE),
    ({"html": "<img src=x>"}, *PICTURE),
    ({"plain": "https://a.example/cat", "html": "<img src=x>"}, *PICTURE),
    ({"plain": "cat.png"}, "cat.png", "image/png"),
    ({"plain": "/media/ana/cat.png\n"}, "cat.png", "image/png"),
    ({"plain": "file:///media/ana/my%20cat.png"}, "my cat.png", "image/png"),
    ({"plain": "Invoice"}, "bill.pdf", "application/pdf"),
]


def test_text_wins_over_its_picture_and_files_over_their_names(chat):
    page = chat.page
    field = page.get_by_role("textbox", name="Reply", exact=True)
    attached = page.get_by_role("list", name="Attached").get_by_role("listitem")
    for texts in TEXT_PASTES:
        assert field.evaluate(PASTE, [texts, *PICTURE]) == texts["plain"].replace("\r", "")
        field.clear()
    expect(attached).to_have_count(0)
    for paste in FILE_PASTES:
        assert not field.evaluate(PASTE, list(paste)), paste
    expect(attached).to_have_count(len(FILE_PASTES))


# Scripted events have no default action, so the script submits a form as the browser would.
REPLAY = """(field, events) => {
    const made = events.map(([type, init]) => new (
        type.startsWith('key') ? KeyboardEvent : CompositionEvent
    )(type, { bubbles: true, cancelable: true, ...init }));
    for (const event of made) {
        const isDefault = field.dispatchEvent(event) && event.type === 'keydown';
        if (isDefault && event.key === 'Enter' && !event.isComposing && field.matches('input')) {
            field.form.requestSubmit();
        }
    }
}"""

ENTER = {"key": "Enter", "code": "Enter", "keyCode": 13}
CONSUMED = {**ENTER, "keyCode": 229}
START, END, UP = ("compositionstart", {}), ("compositionend", {}), ("keyup", ENTER)
ORDERS = {
    "Chromium": [START, ("keydown", {**CONSUMED, "isComposing": True}), END, UP],
    "Firefox": [START, ("keydown", {**CONSUMED, "key": "Process", "isComposing": True}), END, UP],
    "Safari": [START, END, ("keydown", CONSUMED), UP],
    "Korean": [START, ("keydown", {**CONSUMED, "isComposing": True}), END, ("keydown", ENTER), UP],
}


def confirm_in_every_order(field):
    """Ends a composition in each browser's order, and then presses Enter itself."""
    field.fill("日本語")
    field.evaluate("""(field) => {
        window.submits = 0;
        field.closest('form').addEventListener('submit', () => { window.submits += 1; });
    }""")
    for browser, events in ORDERS.items():
        field.evaluate(REPLAY, events)
        assert field.page.evaluate("submits") == 0, browser
    expect(field).to_have_js_property("value", "日本語")
    field.press("Enter")
    assert field.page.evaluate("submits") == 1


def test_enter_that_ends_a_composition_submits_nothing(inbox):
    page = inbox.open_chat().page
    confirm_in_every_order(page.get_by_role("textbox", name="Reply", exact=True))
    expect(page.locator(".message.ours .text")).to_have_text("日本語")
    page.get_by_role("button", name="Code block").click()
    page.keyboard.type("code")
    page.get_by_role("button", name="Set language").click()
    confirm_in_every_order(page.get_by_role("dialog").get_by_label("Language"))
    page = inbox.page()
    page.locator("#password").fill("password")
    confirm_in_every_order(page.locator("#login"))


def test_a_real_composition_keeps_its_style_and_its_escape_key(chat):
    page = chat.page
    field = page.get_by_role("textbox", name="Reply", exact=True)
    field.fill("a ")
    field.press("Control+b")
    browser = page.context.new_cdp_session(page)
    for text in ("n", "に", "にほ", "にほん"):
        browser.send("Input.imeSetComposition", {
            "text": text, "selectionStart": len(text), "selectionEnd": len(text)})
    for key in ("Escape", "Enter"):
        for kind in ("rawKeyDown", "keyUp"):
            browser.send("Input.dispatchKeyEvent", {
                "type": kind, "key": key, "code": key, "windowsVirtualKeyCode": 229})
    browser.send("Input.insertText", {"text": "日本"})
    expect(field).to_be_focused()
    expect(field).to_have_js_property("value", "a 日本")
    field.press("Enter")
    expect(page.locator(".message.ours strong")).to_have_text("日本")
