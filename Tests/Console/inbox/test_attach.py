"""Files that agents send: chosen, dropped and pasted, with a caption, and what becomes of them."""

import pytest
from chatting import PNG, Chat, reply_box, set_rules
from playwright.sync_api import expect
from steps import open_session, send, style

TRANSFER = """(node, [type, name, bytes]) => {
    const data = new DataTransfer();
    data.items.add(new File([new Uint8Array(bytes)], name, { type: 'image/png' }));
    const more = { bubbles: true, cancelable: true };
    const event = type === 'paste' ? new ClipboardEvent(type, { ...more, clipboardData: data })
        : new DragEvent(type, { ...more, dataTransfer: data });
    node.dispatchEvent(event);
}"""


def picture(name="cat.png"):
    return {"name": name, "mimeType": "image/png", "buffer": PNG}


def paper(name="bill.pdf", size=3000):
    return {"name": name, "mimeType": "application/pdf", "buffer": bytes(size)}


def choose(page, *files):
    page.get_by_label("Files to send").set_input_files(list(files))


def strip(page):
    return page.get_by_role("list", name="Attached")


def uploads(chat, count):
    return [(each["kind"], each["text"]) for each in chat.received(count)]


@pytest.mark.quick
def test_a_picture_goes_with_the_text_as_its_caption(chat):
    page = chat.page
    expect(page.get_by_role("button", name="Attach files")).to_be_enabled()
    choose(page, picture())
    row = strip(page).get_by_role("listitem")
    expect(row).to_contain_text("cat.png")
    expect(row.locator("canvas")).to_be_visible()
    expect(page.locator("#composer-hint")).to_have_text("The text is the caption")
    reply_box(page).fill("See this")
    style(reply_box(page), "this", "Control+b")
    reply_box(page).press("Enter")
    expect(strip(page)).to_be_hidden()
    bubble = page.locator(".message.ours")
    expect(bubble.locator(".text")).to_have_text("See this")
    expect(bubble.locator(".delivery")).to_have_text("Sent")
    expect(bubble.locator("img")).to_have_js_property("naturalWidth", 1)
    expect(reply_box(page)).to_have_js_property("value", "")
    assert uploads(chat, 1) == [("photo", "See this")]
    assert chat.received(1)[0]["entities"] == [{"type": "bold", "offset": 4, "length": 4}]


def test_files_go_in_order_and_the_first_has_the_caption(chat):
    page = chat.page
    choose(page, paper(), picture(), picture("other.png"))
    page.get_by_label("Send other.png as").select_option("document")
    expect(page.get_by_label("Send bill.pdf as")).to_have_count(0)
    page.get_by_role("button", name="Remove cat.png").click()
    reply_box(page).fill("two")
    page.get_by_role("button", name="Send", exact=True).click()
    expect(strip(page)).to_be_hidden()
    expect(page.locator(".message.ours")).to_have_count(2)
    assert uploads(chat, 2) == [("document", "two"), ("document", "")]
    assert [each["file_name"] for each in chat.received(2)] == ["bill.pdf", "other.png"]
    expect(page.get_by_role("link", name="Save bill.pdf (2.9 kB)")).to_be_visible()


@pytest.mark.parametrize("kind", ["paste", "drop"])
def test_a_picture_is_pasted_or_dropped(chat, kind):
    page = chat.page
    place = reply_box(page) if kind == "paste" else page.locator(".talk .log")
    place.evaluate(TRANSFER, [kind, "shot.png", list(PNG)])
    expect(strip(page).get_by_role("listitem")).to_contain_text("shot.png")
    reply_box(page).press("Enter")
    expect(page.locator(".message.ours img")).to_be_visible()
    assert uploads(chat, 1) == [("photo", "")]


def test_what_is_too_large_is_not_taken(chat, tmp_path):
    page = chat.page
    film = tmp_path / "film.mkv"
    with film.open("wb") as file:
        file.truncate((20 << 20) + 1)
    choose(page, film)
    expect(page.get_by_role("alert")).to_contain_text("the limit is 20 MB")
    expect(strip(page)).to_be_hidden()
    assert uploads(chat, 0) == []


def test_a_file_that_is_refused_stays_with_its_reason_and_the_text_comes_back(inbox):
    chat = inbox.open_chat()
    page = chat.page
    set_rules(inbox, ("words", "out", "block"))
    choose(page, paper("refuse.pdf"))
    reply_box(page).fill("words")
    reply_box(page).press("Enter")
    row = strip(page).get_by_role("listitem")
    expect(row.get_by_role("alert")).to_contain_text("moderation rule")
    expect(reply_box(page)).to_have_js_property("value", "words")
    expect(page.locator(".message.ours")).to_have_count(0)
    row.get_by_role("button", name="Remove refuse.pdf").click()
    expect(strip(page)).to_be_hidden()


def test_files_stay_with_their_session(inbox):
    chat = inbox.open_chat()
    page = chat.page
    inbox.customer_writes("Jan Nowak", "Hi")
    choose(page, paper())
    open_session(page, "Jan Nowak")
    expect(strip(page)).to_be_hidden()
    open_session(page, "Marta Kowalska")
    expect(strip(page).get_by_role("listitem")).to_contain_text("bill.pdf")


def test_a_text_that_is_too_long_for_a_caption_follows_the_file(chat):
    page = chat.page
    choose(page, picture())
    reply_box(page).fill("a" * 1025)
    expect(page.locator("#composer-hint")).to_contain_text("The text follows the files")
    page.get_by_role("button", name="Send", exact=True).click()
    assert uploads(chat, 2) == [("photo", ""), ("text", "a" * 1025)]


def test_ten_files_fit_a_phone_and_a_reload_asks_before_it_loses_them(office):
    page = Chat(office, width=375, height=667).page
    choose(page, *(picture(f"{number}.png") for number in range(10)))
    reply_box(page).fill("line\n" * 20)
    expect(strip(page).get_by_role("listitem")).to_have_count(10)
    expect(page.get_by_role("button", name="Send", exact=True)).to_be_in_viewport(ratio=1)
    expect(page.get_by_role("button", name="Remove 9.png")).to_be_in_viewport()
    with page.expect_event("dialog") as asked:
        page.evaluate("setTimeout(() => location.reload())")
    asked.value.dismiss()
    expect(strip(page).get_by_role("listitem")).to_have_count(10)


def test_a_file_that_did_not_arrive_says_so_as_a_text_does(chat):
    page = chat.page
    chat.fail("sendDocument", "Bad Request: file is invalid")
    choose(page, paper())
    page.get_by_role("button", name="Send", exact=True).click()
    bubble = page.locator(".message.ours")
    expect(bubble.locator(".delivery")).to_have_text("Not delivered")
    expect(bubble).to_contain_text("bill.pdf")
    expect(bubble).to_contain_text("2.9 kB")
    expect(bubble).to_contain_text("file is invalid")
    expect(bubble.get_by_role("link")).to_have_count(0)


def test_an_erasure_removes_unsent_texts_and_the_link_of_a_sent_file(chat):
    page, office = chat.page, chat.office
    choose(page, paper())
    reply_box(page).press("Enter")
    expect(page.locator(".message a[download]")).to_be_visible()
    page.route("**/reply", lambda route: route.fulfill(status=422, json={"code": "invalid"}))
    send(page, "Refused words")
    expect(page.locator(".message.pending")).to_contain_text("Refused words")
    reply_box(page).fill("Dear Marta")
    field = reply_box(page).element_handle()
    office.admin.send("DELETE", f"/api/v1/projects/{office.project}/customers/{chat.user}")
    expect(page.locator(".composer .closed")).to_contain_text("erased")
    expect(page.locator(".message a[download]")).to_have_count(0)
    expect(page.locator(".log")).not_to_contain_text("Refused words")
    assert field.evaluate("(field) => field.value") == ""
