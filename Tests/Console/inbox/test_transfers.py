"""Slow uploads, and files above Telegram's download limit."""

from chatting import reply_box
from playwright.sync_api import expect
from steps import shows
from test_attach import choose, paper, strip

# The request never leaves the browser, so the test decides when it makes progress.
HOLD_UPLOADS = """() => {
    const { open } = XMLHttpRequest.prototype;
    XMLHttpRequest.prototype.open = function (...words) {
        window.held = this;
        open.apply(this, words);
    };
}"""
PROGRESS = "held.upload.dispatchEvent(new ProgressEvent('progress', { loaded: 1, total: 9 }))"
LARGE_FILE = """async (hasLocalFiles) => {
    const { state } = await import('/assets/state/store.js');
    const { fileOf } = await import('/assets/inbox/conversation/files.js');
    const { me } = state;
    state.me = { ...me, hasLocalFiles };
    const item = { messageKind: 'document', ordinal: 1, file: { name: 'a.zip', size: 30 << 20 } };
    const links = fileOf(item, '1').querySelectorAll('a[download]');
    state.me = me;
    return links.length;
}"""


def test_an_upload_fails_only_when_it_stalls(office):
    page = shows(office, "Hello")
    page.route("**/files?*", lambda _: None)
    page.evaluate(HOLD_UPLOADS)
    page.clock.install()
    choose(page, paper())
    with page.expect_request("**/files?*"):
        reply_box(page).press("Enter")
    for _ in range(6):
        page.clock.fast_forward(100_000)
        page.evaluate(PROGRESS)
    assert page.evaluate("[held.readyState, held.timeout]") == [1, 0]
    page.clock.fast_forward(121_000)
    expect(strip(page).get_by_role("alert")).to_be_visible()
    assert page.evaluate("held.readyState") == 0


def test_a_large_file_has_a_link_only_with_a_local_bot_api_server(chat):
    page = chat.page
    assert [page.evaluate(LARGE_FILE, is_local) for is_local in (False, True)] == [0, 1]
