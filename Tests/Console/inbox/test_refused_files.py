"""What cannot be attached is refused at once, with its reason."""

from playwright.sync_api import expect

PASTE_FILE = """(node) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File(['content'], 'bill.pdf', { type: 'application/pdf' }));
    node.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
}"""


def drop(place, *paths):
    """Drops real files, as a file manager does."""
    box = place.bounding_box()
    browser = place.page.context.new_cdp_session(place.page)
    for step in ("dragEnter", "dragOver", "drop"):
        browser.send("Input.dispatchDragEvent", {
            "type": step, "x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2,
            "data": {"items": [], "files": list(map(str, paths)), "dragOperationsMask": 1}})
    browser.detach()


def file_of(folder, name, size=10):
    with (folder / name).open("wb") as file:
        file.truncate(size)
    return folder / name


def attached(page):
    return page.get_by_role("list", name="Attached").get_by_role("listitem")


def test_each_refused_file_has_its_own_reason_and_the_others_are_attached(chat, tmp_path):
    (tmp_path / "photos.png").mkdir()
    drop(chat.field, *(file_of(tmp_path, f"{number}.txt") for number in range(16)),
         tmp_path / "photos.png", file_of(tmp_path, "blank.txt", 0),
         file_of(tmp_path, "film.mkv", 30 << 20), file_of(tmp_path, "near.zip", (20 << 20) + 1))
    notice = chat.page.locator("#alerts .notice")
    for reason in ("photos.png is a folder", "blank.txt is empty",
                   "film.mkv is 30 MB, and the limit is 20 MB", "near.zip is slightly too large",
                   "6 files were left out, starting with 10.txt. You can attach up to 10 files"):
        expect(notice).to_contain_text(reason)
    expect(attached(chat.page)).to_have_count(10)


def test_a_file_that_has_gone_is_not_reported_as_an_outage(chat, tmp_path):
    bill = file_of(tmp_path, "bill.pdf")
    drop(chat.field, bill)
    expect(attached(chat.page)).to_have_count(1)
    bill.unlink()
    chat.field.press("Enter")
    expect(chat.page.locator("#alerts")).to_contain_text("bill.pdf cannot be read")


def test_a_place_that_takes_no_files_says_so(inbox, tmp_path):
    chat = inbox.open_chat()
    page, bill = chat.page, file_of(tmp_path, "bill.pdf")
    refusals = page.locator("#alerts .notice", has_text="only to a new reply")
    drop(page.locator(".list"), bill)
    expect(refusals).to_have_count(1)
    chat.field.fill("Hi")
    chat.field.press("Enter")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    chat.field.press("ArrowUp")
    page.locator("dialog rich-text").evaluate(PASTE_FILE)
    expect(refusals).to_have_count(2)
    page.keyboard.press("Escape")

    session = inbox.session_of(chat.user)
    inbox.api_of("Ana").act(session, "complete")
    expect(chat.field).to_be_hidden()
    drop(page.locator(".talk .middle"), bill)
    expect(page.locator("#alerts")).to_contain_text(page.locator(".closed p").inner_text())
    expect(attached(page)).to_have_count(0)
