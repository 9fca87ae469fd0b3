"""Sounds, toasts and desktop notifications."""

import pytest
from accessibility import violations
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session

# Records the real oscillators' pitches. The headless browser has no notification centre.
SPIES = """
window.pitches = [];
const { start } = OscillatorNode.prototype;
OscillatorNode.prototype.start = function (at) {
    pitches.push(this.frequency.value);
    start.call(this, at);
};
window.shown = [];
window.Notification = class extends EventTarget {
    static permission = 'granted';
    constructor(title) { super(); shown.push(title); }
    close() {}
};
"""
LOSE_FOCUS = "document.hasFocus = () => false; dispatchEvent(new Event('blur'))"


def start_audio(page):
    """A sound is skipped if the audio output is slow to start, as it is on a busy machine."""
    wait_until("audio runs", lambda: page.evaluate(
        "async () => (await import('/assets/lib/sound.js')).canPlay()"))


def spied(office, at=""):
    page = office.desk_of("Ana", at=at, prepare=lambda page: page.context.add_init_script(SPIES))
    expect(page.locator(".belief")).to_have_text("Online")
    start_audio(page)
    return page


@pytest.mark.quick
def test_sessions_transfers_and_messages_are_announced_except_the_open_one(office):
    ana = office.add_agent("Ana", newPerMinute=0)
    page = spied(office)
    toast = page.locator(".toast")
    marta = office.customer_writes("Marta Kowalska", "Hello")
    expect(toast).to_contain_text("New session: Marta Kowalska")
    page.wait_for_function("() => pitches.length === 2")
    toast.get_by_role("button", name="View").click()
    expect(page.get_by_role("heading", name="Marta Kowalska", level=1)).to_be_visible()
    office.customer_writes("Marta Kowalska", "Still there?", user=marta)
    expect(page.locator(".message.theirs")).to_have_count(2)
    expect(toast).to_have_count(0)

    page.get_by_role("switch", name="Available").click()
    expect(page.locator(".belief")).to_have_text("Away")
    tom = office.session_of(office.customer_writes("Tom Okafor", "Hi"))
    office.admin.post(f"/api/v1/sessions/{tom['id']}/transfer", {
        "version": tom["version"], "to": ana, "confirm": True})
    expect(toast).to_contain_text("Transferred to you: Tom Okafor")
    open_session(page, "Tom Okafor")
    expect(toast).to_have_count(0)
    assert page.evaluate("shown") == []

    page.evaluate(LOSE_FOCUS)
    office.customer_writes("Marta Kowalska", "Hello?", user=marta)
    expect(toast).to_contain_text("New message: Marta Kowalska")
    assert page.evaluate("shown") == ["New message: Marta Kowalska"]


def test_a_burst_makes_one_toast_and_one_sound_in_all_tabs(office):
    office.add_agent("Ana")
    first = spied(office)
    second = first.context.new_page()
    second.goto(office.url)
    expect(second.locator(".belief")).to_have_text("Online")
    for page in (first, second):
        page.locator(".navbrand").click()
        start_audio(page)
        page.clock.set_fixed_time(1_800_000_000)
    for number in range(5):
        office.customer_writes(f"Customer {number}", "Hello")
    for page in (first, second):
        expect(page.locator(".toast")).to_contain_text(["5 sessions need attention"])
    pitches = wait_until("a sound", lambda: first.evaluate("pitches") + second.evaluate("pitches"))
    assert pitches == [659, 880]


def test_channels_can_be_tested_and_switched_off(office):
    office.add_agent("Ana")
    page = spied(office, at="#/admin/account")
    page.get_by_role("button", name="Test notifications").click()
    expect(page.locator(".toast")).to_contain_text("Test notification")
    page.wait_for_function("() => pitches.length === 2 && shown.length === 1")
    expect(page.locator(".barwarning")).to_be_hidden()
    assert violations(page) == []
    page.get_by_label("New session: Sound").uncheck()
    page.get_by_label("New session: Toast").uncheck()
    page.evaluate(LOSE_FOCUS)
    office.customer_writes("Marta Kowalska", "Hello")
    page.wait_for_function("() => shown.length === 2")
    expect(page.locator(".toast", has_text="Marta")).to_have_count(0)
    assert len(page.evaluate("pitches")) == 2


def test_a_click_just_after_loading_turns_the_sound_on(office):
    office.add_agent("Ana")
    page = office.blank_page()
    # The first attempt is blocked, and the click comes while it waits.
    page.add_init_script("""
        window.attempts = 0;
        Object.defineProperty(navigator, 'userActivation', { value: {} });
        Object.defineProperty(AudioContext.prototype, 'state', {
            get: () => (attempts > 1 ? 'running' : 'suspended') });
        AudioContext.prototype.resume = () => new Promise((resumed) => {
            if (++attempts > 1) resumed(); else setTimeout(() => document.body.click());
        });""")
    page.request.post(f"{office.url}/api/v1/sign-in", headers={"Origin": office.url}, data={
        "login": office.agents["Ana"], "password": f"{office.agents['Ana']}-password"})
    page.goto(office.url)
    page.wait_for_function("() => attempts === 2")
    expect(page.locator(".barwarning")).to_have_text("Desktop notifications are off")


def test_a_browser_that_blocks_sound_or_notifications_is_reported(office):
    office.add_agent("Ana")
    page = office.blank_page()
    # Automation counts as a user's gesture, so the browser's autoplay policy is imitated.
    page.add_init_script("""
        let isClicked = false;
        addEventListener('pointerdown', () => { isClicked = true; }, true);
        Object.defineProperty(navigator, 'userActivation', { value: {} });
        Object.defineProperty(AudioContext.prototype, 'state', {
            get: () => (isClicked ? 'running' : 'suspended') });""")
    page.request.post(f"{office.url}/api/v1/sign-in", headers={"Origin": office.url}, data={
        "login": office.agents["Ana"], "password": f"{office.agents['Ana']}-password"})
    page.goto(office.url)
    warning = page.locator(".barwarning")
    expect(warning).to_have_text("Sound and notifications are off")
    warning.click()
    expect(warning).to_have_text("Desktop notifications are off")
    expect(page.locator(".accountwarning:visible")).to_contain_text("desktop notifications")
    assert violations(page) == []
    for event in ("New session", "Transfer to me", "New message"):
        page.get_by_label(f"{event}: Desktop").uncheck()
    expect(warning).to_be_hidden()
