"""The conversation with a screen reader, with the keyboard alone, zoomed in and on a phone."""

import pytest
from accessibility import check_both_themes
from chatting import Chat, reply_box, set_rules
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_note, open_session, send, wait_indexed

LISTEN = """() => {
    window.spoken = [];
    new MutationObserver((changes) => {
        for (const { target, addedNodes } of changes) {
            const region = target.closest('[aria-live], [role=log]');
            if (!region || region.getAttribute('aria-live') === 'off') continue;
            spoken.push(...[...addedNodes].map((node) => node.textContent));
        }
    }).observe(document.querySelector('.talk'), { childList: true, subtree: true });
}"""


def test_only_the_name_and_new_messages_are_announced(office):
    chat = Chat(office)
    page = chat.page
    set_rules(office, ("casino", "in", "confirm"))
    page.keyboard.press("Alt+u")
    page.evaluate(LISTEN)
    open_session(page, "Marta Kowalska")
    send(page, "Good day")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    page.context.set_offline(True)
    expect(page.locator(".banner")).to_be_visible()
    chat.send(text="Still there?")
    page.context.set_offline(False)
    expect(page.locator(".message.theirs")).to_have_count(2)
    assert page.evaluate("spoken") == ["Conversation with Marta Kowalska", "Customer: Still there?"]

    chat.send(text="Visit my casino")
    wait_until("it is announced", lambda: page.evaluate("spoken.length > 2"))
    assert "Visit" not in page.evaluate("spoken.join()")


def test_the_history_is_one_tab_stop_and_arrows_reach_its_buttons(chat):
    page, keys = chat.page, chat.page.keyboard
    for text in ("Second", "Third"):
        chat.send(text=text)
    expect(page.locator(".message.theirs")).to_have_count(3)
    page.get_by_role("region", name="Messages").focus()
    keys.press("Tab")
    expect(page.get_by_role("tab", name="Reply")).to_be_focused()
    for key in ("Shift+Tab", "ArrowUp", "ArrowUp", "Tab", "Enter"):
        keys.press(key)
    expect(page.locator(".composer .answers")).to_contain_text("Second")
    expect(page.locator(".log [tabindex='0']")).to_have_count(0)


def test_a_name_and_a_message_that_were_found_both_focus_the_composer(office):
    page = Chat(office, "My parcel").page
    wait_indexed(office)
    for words in ("Marta", "parcel"):
        page.keyboard.press("Alt+s")
        page.keyboard.type(words)
        expect(page.locator(".result mark")).to_have_text(words)
        page.keyboard.press("Enter")
        expect(reply_box(page)).to_be_focused()


def test_messages_get_half_of_a_window_at_double_zoom(office):
    page = Chat(office).page
    for width, height in [(640, 360), (683, 330), (720, 450), (768, 432), (960, 540), (1280, 640)]:
        page.set_viewport_size({"width": width, "height": height})
        for key in ("Alt+r", "Alt+n"):
            page.keyboard.press(key)
            box = page.get_by_role("region", name="Messages").bounding_box()
            assert box["height"] >= height / 2, (width, key)
            for part in (".head h1", ".head > :last-child", ".composer .primary:visible"):
                expect(page.locator(part)).to_be_in_viewport(ratio=1)


@pytest.mark.parametrize("width", [1440, 360])
def test_note_mode_has_its_own_colour_label_and_button(office, width):
    page = Chat(office, width=width, height=740).page
    composer = page.locator(".composer")
    colour = composer.evaluate("(node) => getComputedStyle(node).backgroundColor")
    open_note(page).fill("Ask the carrier")
    expect(composer).not_to_have_css("background-color", colour)
    expect(composer.get_by_text("For your team")).to_be_in_viewport(ratio=1)
    expect(composer.get_by_role("button")).to_have_text(["Save team note"])
    check_both_themes(page, f"note-{width}")
