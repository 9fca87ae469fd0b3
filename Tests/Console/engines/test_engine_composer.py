"""The reply box in Firefox and WebKitGTK."""

from engine_desk import REPLY_BOX


def test_enter_sends_and_shift_enter_starts_a_line(desk):
    desk.send(text="Hello")
    desk.open()
    desk.tab.type("We refund 1250 euros")
    desk.tab.press("Shift+Enter")
    desk.tab.type("todayy")
    desk.tab.press("Backspace", "Enter")
    assert desk.received(1)[0]["text"] == "We refund 1250 euros\ntoday"


def test_a_shortcut_formats_the_selection_and_the_style_follows_edits(desk):
    desk.send(text="Hello")
    desk.open()
    desk.tab.type("pay now")
    desk.tab.press(*["Shift+ArrowLeft"] * 3, "Control+b", "Home")
    desk.tab.type("do ")
    desk.tab.press("Enter")
    [message] = desk.received(1)
    assert message["text"] == "do pay now"
    assert message["entities"] == [{"type": "bold", "offset": 7, "length": 3}]


def test_lines_growth_undo_and_a_drop(desk):
    desk.send(text="Hello")
    desk.open()
    tab = desk.tab
    height = "() => document.activeElement.offsetHeight"
    low = tab.evaluate(height)
    tab.type("a  😀")
    tab.press("Backspace", *["Shift+Enter"] * 5)
    tab.expect(REPLY_BOX, ["a  \n\n\n\n\n"], of="value")
    assert tab.evaluate(height) > low + 40
    tab.press("Backspace", "ArrowUp", "Delete")
    tab.type("سلام")
    tab.expect(f"{REPLY_BOX} > :dir(rtl)", ["سلام"])
    tab.press("Control+a", "Backspace")
    tab.expect(REPLY_BOX, [""], of="value")
    tab.press("Control+z", "Control+z")
    tab.expect(REPLY_BOX, ["a  \n\n\n"], of="value")
    tab.press("Control+Shift+Z")
    tab.evaluate("""() => {
        const line = document.activeElement.children[1];
        const { x, y } = line.getBoundingClientRect();
        const dataTransfer = new DataTransfer();
        dataTransfer.setData('text/plain', 'dropped');
        line.dispatchEvent(new DragEvent('drop', {
            dataTransfer, clientX: x + 50, clientY: y + 8, bubbles: true, cancelable: true }));
    }""")
    tab.press("Enter")
    assert desk.received(1)[0]["text"] == "a  \ndropped\n\nسلام"


def test_the_clipboard_keeps_links_and_no_link_goes_stale(desk):
    url = "https://old.example/a"
    desk.send(text="Hello")
    desk.open()
    tab = desk.tab
    tab.evaluate("""(url) => {
        const page = document.querySelector('.message.theirs .text');
        page.innerHTML = `<b>Read</b> <a href="${url}">this</a>`;
        document.activeElement.blur();
        getSelection().selectAllChildren(page);
    }""", url)
    tab.press("Control+c")
    tab.click(REPLY_BOX)
    tab.press("Control+v")
    tab.expect(f"{REPLY_BOX} strong", ["Read"])
    tab.press("Control+a", "Control+x", "Control+v", "Shift+Enter", "Control+v")
    tab.expect(f"{REPLY_BOX} .link", [url, url], of="title")
    tab.press("Shift+Enter", "Control+Shift+V")
    tab.expect(f"{REPLY_BOX} > div", ["Read this"] * 3)
    tab.expect(f"{REPLY_BOX} strong", ["Read"] * 2)
    tab.press("Control+z", "Control+z", *["Shift+ArrowLeft"] * 4)
    tab.type("new.example")
    tab.press("Enter")
    [message] = desk.received(1)
    assert message["text"] == "Read this\nRead new.example"
    assert [each["offset"] for each in message["entities"] if each["type"] == "text_link"] == [5]


def test_dialogs_and_the_emoji_picker_return_to_the_caret(desk):
    desk.send(text="Hello")
    desk.open()
    tab = desk.tab
    tab.type("see end")
    tab.press("Home", *["Shift+ArrowRight"] * 3, "Control+k")
    tab.type("a.example")
    tab.press("Enter")
    tab.expect("dialog", [])
    tab.press("ArrowRight", "Control+e")
    tab.wait("() => document.activeElement.matches('.emoji-picker input')")
    tab.type("wink")
    tab.press("Enter", "Enter")
    [message] = desk.received(1)
    assert message["text"] == "see😉 end"
    assert message["entities"] == [
        {"type": "text_link", "offset": 0, "length": 3, "url": "https://a.example/"}]
    tab.expect(".message.ours .delivery", ["Sent"])
    tab.press("ArrowUp")
    tab.wait("() => document.activeElement.matches('dialog rich-text')")
    tab.type("ing")
    tab.press("Enter")
    tab.expect(".message.ours .text", ["see😉 ending"])
