"""The reply box: links, the clipboard, drops, input methods, keys and the emoji picker."""

import pytest
from accessibility import violations
from chatting import Chat, requested_urls
from playwright.sync_api import expect
from steps import open_session, select, send, style, tell_desk

OLD, NEW = "https://old.example/a", "https://new.example/b"
PASTE = """(field, formats) => {
    const clipboardData = new DataTransfer();
    for (const [type, text] of Object.entries(formats)) clipboardData.setData(type, text);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
}"""
DRAFT = """async () => {
    const { state, unsentIn } = await import('/assets/state/store.js');
    const { text: draft, entities: draftEntities } = unsentIn(state.route.id).reply;
    return [draft, draftEntities.map(({ type, offset, length, url }) => (
        [url ?? type, draft.slice(offset, offset + length)]))];
}"""
CORNER = """(node) => {
    const range = new Range();
    range.selectNodeContents(node);
    const { left, right, top, height } = range.getBoundingClientRect();
    return { left, right, y: top + height / 2 };
}"""


def paste(field, plain="plain", html=""):
    field.evaluate(PASTE, {"text/plain": plain, "text/html": html})


def draft(page):
    """The draft's text, and each entity as (address or type, text)."""
    text, entities = page.evaluate(DRAFT)
    return text, sorted(map(tuple, entities))


def start_with_link(field, label):
    field.clear()
    paste(field, html=f'See <a href="{OLD}">{label}</a> now')


def test_a_link_never_keeps_a_stale_target(chat):
    page, field, keys = chat.page, chat.field, chat.page.keyboard
    for label, selected, words in [
            ("our page", "our page", NEW), ("our page", "our", NEW), ("our page", "r p", "new.io"),
            (OLD, OLD, NEW), (OLD, "old", "new"), (OLD, "/a", "/b"), ("our page", "our page", "x")]:
        for enter in (lambda words: paste(field, words), keys.type):
            start_with_link(field, label)
            select(field, selected)
            enter(words)
            assert draft(page) == (f"See {label} now".replace(selected, words), [])
    start_with_link(field, OLD)
    select(field, " now")
    keys.type("2")
    assert draft(page) == (f"See {OLD}2", [])
    start_with_link(field, "our page")
    select(field, "our")
    keys.type("the")
    assert draft(page) == ("See the page now", [(OLD, "the page")])
    select(field, "page")
    keys.type("site")
    assert draft(page) == ("See the site now", [(OLD, "the ")])
    select(field, "the site")
    paste(field, html=f'<a href="{NEW}">this</a>')
    assert draft(page) == ("See this now", [(NEW, "this")])
    start_with_link(field, OLD)
    style(field, "old", "Control+k")
    page.get_by_label("Address").fill(NEW)
    keys.press("Enter")
    assert draft(page) == (f"See {NEW} now", [(NEW, NEW)])


def test_the_link_dialog_refuses_what_telegram_would_and_a_misleading_label(chat):
    page, address = chat.page, chat.page.get_by_label("Address")
    chat.field.fill("shop.example")
    style(chat.field, "shop.example", "Control+k")
    for typed, message in [
            ("http://wiki/refunds", "internal names"), ("localhost:8080/a", "internal names"),
            ("shop.example:0", "Enter a web"), ("shop.example:/a", "Enter a web"),
            ("shop.example:65536", "Enter a web"), ("shop.example\\a", "Enter a web"),
            ("http://a@b@shop.example", "Enter a web"), ("shop.example.org", "different address")]:
        address.fill(typed)
        assert message in address.evaluate("input => input.validationMessage"), typed
    address.fill("ｓｈｏｐ。example/退款\u200e")
    address.press("Enter")
    assert draft(page) == ("shop.example", [("https://shop.example/退款", "shop.example")])
    page.evaluate("""async () => {
        const { state } = await import('/assets/state/store.js');
        const { restoreDraft } = await import('/assets/state/drafts.js');
        const link = { type: 'text_link', offset: 0, length: 3, url: 'http://wiki/refunds' };
        restoreDraft(state.route.id, { draft: 'old draft', draftEntities: [link] });
    }""")
    expect(chat.field).to_have_text("old draft")
    chat.field.press("Enter")
    expect(page.locator("#alerts")).to_contain_text('http://wiki/refunds on "old"')
    assert draft(page) == ("old draft", [("http://wiki/refunds", "old")])


PAGES = [
    ((f'<h2>Refunds</h2>\n<p>Read  <a href="{NEW}"><b>the</b> rules</a>.<br>Then:</p>'
     "<ol><li>ask<li><code>pay</code></ol>"),
     "Refunds\n\nRead the rules.\nThen:\n\n1. ask\n2. pay",
     [("bold", "Refunds"), ("bold", "the"), ("code", "pay"), (NEW, "the rules")]),
    # Google Docs
    (('<meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1">'
     '<p style="margin-bottom:0pt"><span style="font-weight:700;white-space:pre-wrap">a  😀</span>'
     f'</p><br><ul><li><p style="margin-bottom:0pt"><a href="{NEW}"><span style="font-weight:400;'
     'font-style:italic;text-decoration:underline">b</span></a></p></li></ul></b>'),
     "a  😀\n\n• b", [("bold", "a  😀"), (NEW, "b"), ("italic", "b")]),
    # Word
    (("<html><head><style><!-- p.MsoNormal {margin:0} --></style><link rel=File-List href=x></head>"
     "<body><p class=MsoNormal><u>one\r\ntwo</u><o:p></o:p></p><p class=MsoListParagraph>"
     "<![if !supportLists]><span style='mso-list:Ignore'>·<span>&nbsp; </span></span><![endif]>"
     "<s>three</s></p></body></html>"),
     "one two\n• three", [("strikethrough", "three"), ("underline", "one two")]),
    ("<table><tr><td><p><b>a</b></p><td><td>c<tr><td>d<td>e<td>f</table><pre>if a:\n  b</pre>",
     "a\t\tc\nd\te\tf\nif a:\n  b", [("bold", "a"), ("pre", "if a:\n  b")]),
    (('<a href="http://wiki/refunds">wiki</a> <a href="mailto:a@b.example">mail</a> '
     f'<a href="{OLD}">new.example</a> <a href="{NEW}">new.example</a>'),
     "wiki (http://wiki/refunds) mail (a@b.example) new.example new.example",
     [(NEW, "new.example")]),
    (('<script>window.ran = 1</script><img src="/pasted.png" onerror="window.ran = 1">'
      '<base href=/a>'
     '<a href="javascript:window.ran=1"><i>&lt;b&gt;</i></a><p style="display: none">hidden</p>'),
     "<b>", [("italic", "<b>")]),
    (f'<a href="{OLD}">Order at shop.example</a>, <a href="{NEW}">README.md</a>',
     f"Order at shop.example ({OLD}), README.md", [(NEW, "README.md")]),
    ("<p>nothing but text</p>", "plain", []),
]


@pytest.mark.quick
def test_pasted_html_keeps_links_and_formatting_and_runs_nothing(chat):
    page = chat.page
    with requested_urls(page) as requests:
        for html, text, entities in PAGES:
            chat.field.clear()
            paste(chat.field, html=html)
            assert draft(page) == (text, entities)
        assert page.evaluate("window.ran") is None
    assert not [url for url in requests if "pasted" in url]


def test_cut_paste_plain_paste_and_drag_keep_what_they_should(chat):
    page, field, keys = chat.page, chat.field, chat.page.keyboard
    start_with_link(field, "our 😀")
    style(field, "See", "Control+Shift+P")
    for key in ("Control+a", "Control+x", "Control+v", "Shift+Enter", "Control+Shift+V"):
        keys.press(key)
    assert draft(page) == ("See our 😀 now\nSee our 😀 now", [(OLD, "our 😀"), ("spoiler", "See")])
    select(field, "our 😀")
    source = field.get_by_role("link").evaluate(CORNER)
    target = field.locator("div").last.evaluate(CORNER)
    page.mouse.move(source["left"] + 8, source["y"])
    page.mouse.down()
    page.mouse.move(target["right"] + 20, target["y"], steps=5)
    page.mouse.up()
    expect(field).to_have_js_property("value", "See  now\nSee our 😀 nowour 😀")
    keys.press("Control+z")
    keys.press("Control+y")
    keys.press("Enter")
    assert chat.received(1)[0]["entities"][1] == {
        "type": "text_link", "offset": 23, "length": 6, "url": OLD}


def test_a_composition_is_not_redrawn_and_stays_in_its_session(inbox):
    chat = inbox.open_chat()
    page, field = chat.page, chat.field
    browser = page.context.new_cdp_session(page)

    def compose(text):
        browser.send("Input.imeSetComposition", {
            "text": text, "selectionStart": len(text), "selectionEnd": len(text)})

    field.fill("one\ntwo")
    select(field, "e\nt")
    compose("n")
    field.evaluate("() => { window.composed = getSelection().anchorNode; }")
    inbox.customer_writes("Tom Okafor", "Hi")
    expect(page.locator(".session")).to_have_count(2)
    compose("ni hao")
    assert page.evaluate("getSelection().anchorNode === composed")
    browser.send("Input.insertText", {"text": "你好"})
    assert draft(page) == ("on你好wo", [])
    field.press("Control+z")
    assert draft(page) == ("one\ntwo", [])
    field.press("Control+End")
    compose("ma")
    page.locator(".session", has_text="Tom").evaluate("row => row.click()")
    expect(field).to_have_js_property("value", "")
    page.keyboard.type("Tom")
    assert draft(page) == ("Tom", [])
    open_session(page, "Marta Kowalska")
    expect(field).to_have_js_property("value", "one\ntwoma")


def test_lines_have_their_own_direction_and_a_long_text_follows_the_caret(chat):
    field, keys = chat.field, chat.page.keyboard
    field.fill("Hello!\nسلام!\n\n")
    assert field.locator("div").evaluate_all(
        "lines => lines.map((line) => getComputedStyle(line).direction)")[:2] == ["ltr", "rtl"]
    keys.press("Backspace")
    assert draft(chat.page)[0] == "Hello!\nسلام!\n"
    paste(field, "a line of a log\n" * 2_000)
    keys.type("end")
    expect(field.locator("div").last).to_have_text("end")
    expect(field.locator("div").last).to_be_in_viewport()


def test_return_on_a_phone_is_a_new_line(office):
    chat = Chat(office, width=390, height=800, has_touch=True, is_mobile=True)
    chat.field.tap()
    chat.page.keyboard.type("one\ntwo")
    chat.page.get_by_role("button", name="Send", exact=True).tap()
    assert chat.received(1)[0]["text"] == "one\ntwo"


def test_enter_inserts_a_canned_reply_only_when_one_was_asked_for(inbox):
    tell_desk(inbox, cannedReplies=[{"name": "Help", "text": "To start, tell us more."}])
    chat = inbox.open_chat()
    keys, option = chat.page.keyboard, chat.page.locator(".canned").get_by_role("option")
    texts = ["send /help", "/start", "/elp", "yes /"]
    for text in texts:
        keys.type(text)
        option.hover()
        keys.press("Enter")
    assert [each["text"] for each in chat.received(len(texts))] == texts
    keys.type("Hi. /he")
    expect(option).to_be_visible()
    keys.press("ArrowDown")
    keys.press("Enter")
    expect(chat.field).to_have_text("Hi. To start, tell us more.")


def test_up_edits_the_last_reply_and_enter_saves_it(chat):
    page, keys = chat.page, chat.page.keyboard
    for text in ("first", "second"):
        send(page, text)
    expect(page.locator(".message.ours .delivery")).to_have_text(["Sent"] * 2)
    keys.type("a")
    keys.press("ArrowUp")
    keys.press("End")
    keys.press("Backspace")
    keys.press("ArrowUp")
    expect(page.get_by_role("dialog").get_by_role("textbox", name="Text")).to_be_focused()
    assert violations(page) == []
    keys.type(" try")
    keys.press("Control+e")
    page.get_by_role("option", name="wink").click()
    keys.press("Enter")
    expect(page.locator(".message.ours .text")).to_have_text(["first", "second try😉"])
    expect(page.locator("dialog")).to_have_count(0)
    keys.type("next")
    expect(chat.field).to_have_text("next")


def test_the_emoji_picker_searches_remembers_and_works_by_keyboard(chat):
    page, keys = chat.page, chat.page.keyboard
    search = page.get_by_role("combobox", name="Search emoji")
    page.evaluate("localStorage.removeItem('emoji.recent')")
    chat.field.fill("a-b")
    select(chat.field, "-")
    page.get_by_role("button", name="Emoji").click()
    search.fill("no such thing")
    expect(page.get_by_text("No emoji matches")).to_be_visible()
    search.fill("谢谢")
    keys.press("Enter")
    keys.press("Control+e")
    expect(page.get_by_role("group", name="Recent").get_by_role("option")).to_have_text(["🙏"])
    search.fill("Thumbs")
    assert violations(page) == []
    keys.press("ArrowRight")
    keys.press("Enter")
    keys.press("Control+e")
    search.press("Escape")
    keys.type("!\n")
    assert chat.received(1)[0]["text"] == "a🙏👎!b"
