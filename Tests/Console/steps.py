"""Test steps that several test files share."""

import contextlib

from driver.waiting import wait_until
from playwright.sync_api import expect


def wait_connected(page):
    """Waits for the live connection, without which no action can be taken."""
    expect(page.locator(".belief")).not_to_have_attribute("data-seen", "unknown")


def send(page, text):
    wait_connected(page)
    # Behind a dialog that is about to close, `fill` does nothing.
    expect(page.locator("dialog[open]")).to_have_count(0)
    page.get_by_role("textbox", name="Reply", exact=True).fill(text)
    page.get_by_role("textbox", name="Reply", exact=True).press("Enter")


def give_first_answer(office, page, user):
    """Ana answers the customer whose session her page has open, which allows a snooze."""
    path = f"/api/v1/sessions/{office.session_of(user)['id']}/reply"
    office.api_of("Ana").post(path, {"text": "Let me check"})
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")


def note_box(page):
    """The note field, which is hidden in Reply mode."""
    return page.locator(".composer .box > textarea")


def open_note(page):
    """Switches the composer to Note, and returns its field."""
    page.get_by_role("tab", name="Note").click()
    return note_box(page)


@contextlib.contextmanager
def prompt_responses(page):
    """Stops the page's clock, because a response that takes over a second moves no focus."""
    # An installed fake clock has no prototype to fall back on, so its function is put back.
    running = page.evaluate_handle("() => performance.now")
    page.evaluate("() => { const now = performance.now(); performance.now = () => now; }")
    yield
    page.evaluate("(running) => { performance.now = running; }", running)


def select(field, words):
    """Selects the first occurrence of some words in a text field."""
    field.evaluate("""(field, words) => {
        const at = field.value.indexOf(words);
        field.focus();
        field.setSelectionRange(at, at + words.length);
    }""", words)


def style(field, words, shortcut):
    """Formats some words of a text field with a keyboard shortcut."""
    select(field, words)
    field.press(shortcut)


def open_session(page, name):
    page.locator(".session", has_text=name).click()
    expect(page.get_by_role("heading", name=name, level=1)).to_be_visible()


def read_session(page, name):
    """Opens a session and waits for its history, without which it cannot be completed."""
    open_session(page, name)
    expect(page.locator(".message.theirs").last).to_be_visible()


def wait_indexed(office):
    """Waits until search finds everything stored so far. The index is written in the background."""
    index = int(office.admin.get("/api/v1/me")["index"])
    wait_until("the search index is current", lambda: int(
        office.admin.get("/api/v1/search", text="a")["searchIndex"]) >= index)


def shows(office, text, **fields):
    """Sends a customer's message of any kind, and returns Ana's page with it open."""
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", text, user=77, **fields)
    open_session(page, "Marta Kowalska")
    return page


def tell_desk(office, **changes):
    """Changes the project's automatic messages, canned replies or tags."""
    office.admin.put(f"/api/v1/projects/{office.project}/desk", changes)


def enable_program(office, **settings):
    """Turns the bot program on, and waits until the node has checked the bot's webhook."""
    path = f"/api/v1/projects/{office.project}"
    office.admin.put(path, {"botProgram": {"enabled": True, **settings}})
    wait_until("the webhook is checked",
               lambda: not office.admin.get(f"{path}/webhook")["syncPending"])


def hold(page, address):
    """Keeps requests back; gives the way to let them go on, which later ones do by themselves."""
    held = []
    is_over = []
    page.route(address, lambda route: route.continue_() if is_over else held.append(route))

    def let_go(how=lambda route: route.continue_()):
        is_over.append(True)
        for route in held:
            how(route)
    return let_go
