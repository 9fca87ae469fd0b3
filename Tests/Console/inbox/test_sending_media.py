"""Quoted files, albums, voice recordings and the files of canned replies."""

import re

from chatting import Chat, reply_box
from playwright.sync_api import expect
from test_attach import choose, paper, picture, strip, uploads

MP4 = {"name": "clip.mp4", "mimeType": "video/mp4", "buffer": b"\0\0\0\x18ftypisom" + bytes(99)}

# Decodes a file with the browser's own Ogg demuxer; gives its seconds and its loudest sample.
DECODE = """async (url) => {
    const bytes = await (await fetch(url)).arrayBuffer();
    const audio = await new OfflineAudioContext(1, 1, 48000).decodeAudioData(bytes);
    return [audio.duration, audio.getChannelData(0).reduce((a, b) => Math.max(a, b))];
}"""


def quote_first_message(page):
    message = page.locator(".message.theirs").first
    message.hover()
    message.get_by_role("button", name="Reply").click()


def test_a_file_has_the_quote_and_the_next_message_does_not(chat):
    quote_first_message(chat.page)
    choose(chat.page, paper("100%cashback.pdf"))
    chat.field.press("Enter")
    expect(strip(chat.page)).to_be_hidden()
    chat.field.fill("next")
    chat.field.press("Enter")
    file, text = chat.received(2)
    assert (file["file_name"], file["reply_to"]) == ("100%cashback.pdf", chat.first)
    assert "reply_to" not in text


def test_photos_and_videos_go_as_an_album_that_keeps_its_quote_through_a_refusal(chat):
    page = chat.page
    quote_first_message(page)
    choose(page, picture(), MP4, {**picture("broken.png"), "buffer": b"no picture"}, paper())
    chat.field.fill("See these")
    chat.field.press("Enter")
    expect(strip(page).get_by_role("alert")).to_be_visible()
    expect(reply_box(page)).to_have_js_property("value", "See these")
    page.get_by_role("button", name="Remove broken.png").click()
    chat.field.press("Enter")
    assert uploads(chat, 3) == [("photo", "See these"), ("video", ""), ("document", "")]
    photo, video, document = chat.received(3)
    assert photo["album"] == video["album"] and "album" not in document
    assert photo["reply_to"] == chat.first and "reply_to" not in document

    choose(page, picture(), picture())
    chat.field.fill("Two more")
    chat.field.press("Enter")
    expect(page.locator(".message.ours", has_text="Two more").locator(".delivery")).to_have_text(
        "Sent")
    chat.field.press("ArrowUp")
    expect(page.get_by_role("dialog").get_by_role("textbox")).to_have_text("Two more")


def test_a_recording_is_heard_first_and_arrives_as_a_voice_message(inbox):
    chat = inbox.open_chat()
    page = chat.page
    record = page.get_by_role("button", name="Record a voice message")
    record.click()
    page.get_by_role("button", name="Discard recording").click()
    expect(page.get_by_role("timer")).to_be_hidden()
    expect(strip(page)).to_be_hidden()
    record.click()
    expect(page.get_by_role("timer")).to_have_text(re.compile("0:(0[2-9]|[1-5].)"))
    page.get_by_role("button", name="Stop recording").click()
    page.wait_for_function("() => document.querySelector('.attached audio')?.duration > 0")
    page.get_by_role("button", name="Send", exact=True).click()
    [voice] = chat.received(1)
    assert (voice["kind"], voice["mime_type"]) == ("voice", "audio/ogg")
    assert voice["duration"] >= 2
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    session = page.url.rsplit("/", 1)[1]
    ordinal = inbox.admin.get(f"/api/v1/sessions/{session}/history")["items"][-1]["ordinal"]
    seconds, peak = page.evaluate(DECODE, f"/api/v1/sessions/{session}/messages/{ordinal}/file")
    assert 0.5 < seconds < voice["duration"] + 1 and peak > 0.01

    # Send ends a recording, and the text does not leave without it.
    chat.field.fill("Listen")
    record.click()
    expect(page.get_by_role("timer")).not_to_have_text("0:00")
    page.get_by_role("button", name="Send", exact=True).click()
    assert uploads(chat, 2)[1] == ("voice", "Listen")


def test_a_blocked_microphone_is_explained(office):
    chat = Chat(office)
    chat.page.evaluate("""() => {
        navigator.mediaDevices.getUserMedia = () =>
            Promise.reject(new DOMException('', 'NotAllowedError'));
    }""")
    record = chat.page.get_by_role("button", name="Record a voice message")
    record.click()
    expect(chat.page.get_by_text("The browser blocks the microphone")).to_be_visible()
    chat.page.evaluate("Object.defineProperty(window, 'isSecureContext', { value: false })")
    record.click()
    expect(chat.page.get_by_text("only over HTTPS")).to_be_visible()


def test_a_manager_attaches_files_to_a_canned_reply_and_an_agent_sends_some(inbox):
    chat = inbox.open_chat()
    admin = inbox.desk_of_admin(at=f"#/admin/projects/{inbox.project}/messages")
    admin.get_by_role("button", name="Add canned reply").click()
    row = admin.locator(".ps-replies > li")
    row.locator("input").first.fill("prices")
    row.locator("input[type=file]").set_input_files([paper("list.pdf", 300_000), picture()])
    expect(row.get_by_role("link")).to_have_text(["list.pdf", "cat.png"])
    admin.get_by_role("button", name="Save", exact=True).click()
    expect(admin.locator(".ps-savebar")).to_be_hidden()

    page = chat.page
    chat.field.press_sequentially("/pri")
    expect(page.get_by_role("option")).to_contain_text("list.pdf")
    chat.field.press("Tab")
    expect(strip(page).get_by_role("listitem")).to_have_count(2)
    chat.field.press_sequentially("/pri")
    expect(page.locator(".canned").get_by_role("option")).to_be_visible()
    chat.field.press("Tab")
    page.get_by_role("button", name="Remove cat.png").click()
    chat.field.fill("Our prices")
    chat.field.press("Enter")
    [message] = chat.received(1)
    assert (message["file_name"], message["text"]) == ("list.pdf", "Our prices")
    expect(page.locator(".message.ours")).to_contain_text("293 kB")
