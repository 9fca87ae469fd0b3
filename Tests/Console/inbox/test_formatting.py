"""Formatting in the composer: toolbar, shortcuts, and entities that follow edits."""

import pytest
from accessibility import check_both_themes
from playwright.sync_api import expect
from steps import open_session, select, style


class Composer:
    """Ana's composer in an open session."""

    def __init__(self, chat):
        self.chat = chat
        self.page = self.chat.page
        self.keys = self.page.keyboard
        self.field = self.page.get_by_role("textbox", name="Reply", exact=True)
        self.styled = self.field.locator("div > :not(br)")
        self.count = 0

    def button(self, name):
        return self.page.get_by_role("toolbar", name="Formatting").get_by_role("button", name=name)

    def send(self):
        """Sends the draft; returns its text and (type, offset, length, value...) tuples."""
        self.field.press("Enter")
        self.count += 1
        expect(self.page.locator(".message.ours:not(.pending)")).to_have_count(self.count)
        item = self.chat.received(self.count)[-1]
        return item["text"], sorted(
            tuple(each[key] for key in ("type", "offset", "length", "url", "language")
                  if key in each) for each in item.get("entities") or [])


@pytest.fixture
def composer(chat):
    return Composer(chat)


def test_each_style_has_a_button_and_a_shortcut_and_shows_in_place(composer):
    for name, shortcut, kind, shown in [
            ("Bold", "Control+b", "bold", "strong"), ("Italic", "Control+i", "italic", "em"),
            ("Underline", "Control+u", "underline", "u"),
            ("Strikethrough", "Control+Shift+X", "strikethrough", "s"),
            ("Spoiler", "Control+Shift+P", "spoiler", ".covered"),
            ("Monospace", "Control+Shift+M", "code", "code")]:
        composer.field.fill("👩‍💻 a 🎉word b")
        style(composer.field, "🎉word", shortcut)
        expect(composer.button(name)).to_have_attribute("aria-pressed", "true")
        composer.button(name).click()
        expect(composer.button(name)).to_have_attribute("aria-pressed", "false")
        expect(composer.styled).to_have_count(0)
        composer.button(name).click()
        expect(composer.field.locator(shown)).to_have_text("🎉word")
        assert composer.send() == ("👩‍💻 a 🎉word b", [(kind, 8, 6)])
        expect(composer.styled).to_have_count(0)


def test_shortcuts_work_on_a_cyrillic_layout_and_leave_altgr_alone(composer):
    composer.field.fill("да")
    select(composer.field, "да")
    composer.field.dispatch_event("keydown", {"key": "и", "code": "KeyB", "ctrlKey": True})
    composer.field.dispatch_event(
        "keydown", {"key": "í", "code": "KeyI", "ctrlKey": True, "altKey": True})
    assert composer.send() == ("да", [("bold", 0, 2)])


def test_a_style_without_a_selection_applies_to_what_is_typed_next(composer):
    composer.field.focus()
    for text in ("a ", "bold", " c"):
        composer.keys.type(text)
        composer.keys.press("Control+b")
    expect(composer.button("Bold")).to_have_attribute("aria-pressed", "true")
    composer.keys.press("Home")
    expect(composer.button("Bold")).to_have_attribute("aria-pressed", "false")
    assert composer.send() == ("a bold c", [("bold", 2, 4)])


def test_formatting_follows_edits_among_equal_characters(composer):
    composer.field.fill("aaaa")
    composer.keys.press("Shift+ArrowLeft")
    composer.keys.press("Control+b")
    composer.keys.press("Home")
    composer.keys.type("aa")
    composer.keys.press("Backspace")
    composer.keys.insert_text("😀")
    composer.keys.press("Delete")
    composer.keys.press("End")
    composer.keys.type("a")
    assert composer.send() == ("a😀aaaa", [("bold", 5, 2)])


def test_a_correction_keeps_the_formatting_and_whole_characters(composer):
    composer.field.fill("x 😀 teh end")
    style(composer.field, "😀", "Control+b")
    style(composer.field, "teh", "Control+i")
    composer.keys.press("End")
    for corrected in ("x 😀 the end", "x 😁 the end"):
        composer.field.evaluate("""(field, text) => {
            field.firstChild.textContent = text;
            field.dispatchEvent(new InputEvent('input', { inputType: 'insertReplacementText' }));
        }""", corrected)
    assert composer.send() == ("x 😁 the end", [("bold", 2, 2), ("italic", 5, 3)])


def test_undo_and_redo_cover_text_and_formatting(composer):
    composer.field.press_sequentially("one two")
    style(composer.field, "two", "Control+b")
    composer.keys.press("Control+i")
    composer.keys.press("Backspace")
    expect(composer.styled).to_have_count(0)
    composer.keys.press("Control+z")
    expect(composer.field.locator("strong em")).to_have_text("two")
    composer.keys.press("Control+z")
    expect(composer.field.locator("em")).to_have_count(0)
    composer.keys.press("Control+z")
    expect(composer.styled).to_have_count(0)
    expect(composer.field).to_have_js_property("value", "one two")
    composer.keys.press("Control+z")
    expect(composer.field).to_have_js_property("value", "")
    for _ in range(2):
        composer.keys.press("Control+Shift+Z")
    assert composer.send() == ("one two", [("bold", 4, 3)])


def test_links_are_added_checked_edited_and_removed(composer):
    address = composer.page.get_by_label("Address")
    composer.field.fill("See here or there")
    style(composer.field, "here", "Control+k")
    address.press("Escape")
    expect(composer.field).to_have_js_property("selectionEnd", 8)
    expect(composer.page.locator("dialog")).to_have_count(0)
    composer.keys.press("Control+k")
    for bad in ("javascript:alert(1)", "ana@example.com", "two words.com"):
        address.fill(bad)
        address.press("Enter")
        expect(address).to_have_js_property(
            "validationMessage", "Enter a web address, such as example.com/help.")
    address.fill(" a.example/_x_(1) ")
    address.press("Enter")
    link = composer.field.get_by_role("link")
    expect(link).to_have_attribute("title", "https://a.example/_x_(1)")
    style(composer.field, "there", "Control+k")
    address.fill("https://b.example")
    address.press("Enter")
    style(composer.field, "the", "Control+k")
    expect(address).to_have_value("https://b.example")
    address.fill("")
    address.press("Enter")
    composer.keys.press("End")
    composer.keys.type(" ")
    composer.button("Link").click()
    address.fill("https://c.example")
    composer.page.get_by_label("Label").fill("📦 track")
    composer.keys.press("Enter")
    composer.keys.type(".")
    assert composer.send() == ("See here or there 📦 track.", [
        ("text_link", 4, 4, "https://a.example/_x_(1)"),
        ("text_link", 18, 8, "https://c.example/")])


def test_blocks_cover_whole_lines_and_monospace_replaces_other_styles(composer):
    composer.field.fill("\nYou said\nif a:\n  b\nend\n")
    style(composer.field, "said", "Control+Shift+Period")
    style(composer.field, "b\nend", "Control+b")
    style(composer.field, "a:\n ", "Control+Shift+M")
    expect(composer.button("Code block")).to_have_attribute("aria-pressed", "true")
    composer.page.get_by_role("button", name="Set language").click()
    composer.page.get_by_role("textbox", name="Language").fill("python")
    composer.keys.press("Enter")
    style(composer.field, "\ne", "Control+Backslash")
    assert composer.send() == ("You said\nif a:\n  b\nend", [
        ("blockquote", 0, 8), ("bold", 20, 2), ("pre", 9, 9, "python")])


def test_each_draft_keeps_its_formatting(composer, inbox):
    composer.field.fill("for Marta")
    style(composer.field, "Marta", "Control+b")
    inbox.customer_writes("Other One", "Hi")
    open_session(composer.page, "Other One")
    expect(composer.styled).to_have_count(0)
    open_session(composer.page, "Marta Kowalska")
    assert composer.send() == ("for Marta", [("bold", 4, 5)])


def test_too_much_formatting_is_refused_and_the_draft_is_kept(composer):
    composer.field.fill("a " * 101)
    composer.field.evaluate("""(field) => {
        for (let at = 0; at < 202; at += 2) {
            field.setSelectionRange(at, at + 1);
            document.querySelector('[aria-label=Bold]').click();
        }
    }""")
    composer.field.press("Enter")
    expect(composer.page.locator("#alerts")).to_contain_text("this one has 101")
    expect(composer.field.locator("strong")).to_have_count(101)


def test_the_toolbar_is_one_tab_stop_and_accessible(composer):
    composer.field.fill("word")
    select(composer.field, "word")
    for key in ("Tab", "ArrowLeft", "ArrowRight", "ArrowRight", "Space"):
        composer.keys.press(key)
    expect(composer.field).to_be_focused()
    composer.keys.press("Tab")
    composer.keys.press("Tab")
    expect(composer.page.get_by_role("button", name="Attach files")).to_be_focused()
    check_both_themes(composer.page, "formatting")
    assert composer.send() == ("word", [("italic", 0, 4)])
