"""The reply box in Firefox and WebKitGTK."""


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
