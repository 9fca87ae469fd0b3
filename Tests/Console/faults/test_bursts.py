"""A page that has fallen behind its live connection catches up without drawing every step."""

from driver.waiting import wait_until
from playwright.sync_api import expect
from two_sessions import TwoSessions

# While `window.held` is set, the node's messages collect there.
HOLD = """window.WebSocket = class extends WebSocket {
    constructor(...parameters) {
        super(...parameters);
        this.addEventListener('message', (event) => {
            if (!window.held) return;
            event.stopImmediatePropagation();
            held.push([this, event.data]);
        });
    }
}"""
RELEASE = """() => {
    window.draws = 0;
    new MutationObserver(() => { window.draws += 1; })
        .observe(document.querySelector('.log'), { childList: true });
    for (const [socket, data] of held) {
        scheduler.postTask(() => socket.dispatchEvent(new MessageEvent('message', { data })));
    }
    window.held = null;
}"""


def test_waiting_messages_are_drawn_together_and_in_order(office):
    desk = TwoSessions(office, prepare=lambda page: page.add_init_script(HOLD))
    page, texts = desk.page, [f"Message {number}." for number in range(20)]
    page.evaluate("window.held = []")
    for text in texts:
        desk.writes(text)
    wait_until("the last message is held", lambda: page.evaluate(
        "text => held.some(([, data]) => data.includes(text))", texts[-1]))
    page.evaluate(RELEASE)
    expect(page.locator(".message.theirs .text")).to_have_text(["Hello", *texts])
    assert page.evaluate("draws") < 5
