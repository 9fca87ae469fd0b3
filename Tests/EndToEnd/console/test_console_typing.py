"""What an agent types in a real browser is what Telegram receives."""

import json
import os
import subprocess

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.processes import binary
from driver.waiting import wait_until
from playwright.sync_api import expect

LITERAL = [
    "https://example.com/d/_k3Tq-9x_/view", r"\\files\share\_new\*",
    "**a** _b_ ~~c~~ ||d|| `e` [f](https://g.example) ```h```",
    "\u3000<b>&amp;</b> 1+1%20 {customer} 👩‍💻 e\u0301\u00a0",
]
COPY = """async (texts) => {
    const canvas = new OffscreenCanvas(8, 8);
    canvas.getContext('2d');
    const item = { 'image/png': await canvas.convertToBlob() };
    for (const [type, text] of Object.entries(texts)) item[type] = new Blob([text], { type });
    await navigator.clipboard.write([new ClipboardItem(item)]);
}"""


@pytest.fixture(scope="module")
def desk(module_cluster, standin):
    return Desk(module_cluster(nodes=1, telegram=standin.url), standin, ["Ana"])


@pytest.fixture(scope="module")
def page(chromium, desk):
    context = chromium.new_context(permissions=["clipboard-read", "clipboard-write"])
    page = context.new_page()
    page.goto(desk.cluster[1].url)
    page.locator("#login").fill(desk.seeded.agents[0]["login"])
    page.locator("#password").fill("password of Ana")
    page.get_by_role("button", name="Sign in").click()
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    yield page
    context.close()


@pytest.fixture
def user(desk, page):
    """A customer named `_nika_`, whose session is open in the page."""
    user = new_user()
    update = json.loads(telegram.message_update(new_update_id(), user, f"Hello from {user}"))
    update["message"]["from"].update(first_name="_nika_", last_name="")
    assert desk.post_update(json.dumps(update).encode()).status == 200
    desk.standin.post(f"/standin/customers/{user}/send", {"bot": desk.bot, "text": "/start"})
    page.goto(f"{desk.cluster[1].url}/#/mine/{desk.session_of(user)['id']}")
    expect(page.locator(".log")).to_contain_text(f"Hello from {user}")
    return user


@pytest.fixture
def field(page, user):
    return page.get_by_role("textbox", name="Reply", exact=True)


def expect_received(desk, user, *expected):
    """Waits until the customer has exactly these (text, entities) from the bot."""
    def received():
        return [(each["text"], each.get("entities", []))
                for each in desk.standin.chat(desk.bot, user) if each["from"] == "bot"]
    wait_until(f"the customer has {expected}", lambda: received() == list(expected), 20)


def test_typed_text_arrives_unchanged(desk, user, field):
    for text in LITERAL:
        field.fill(text)
        field.press("Enter")
    expect_received(desk, user, *[(text, []) for text in LITERAL])


def test_a_canned_reply_and_its_placeholders_arrive_unchanged(desk, page, user, field):
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {
        "cannedReplies": [{"name": "greet", "text": "Hi {customer},\r\n**welcome**"}]})
    field.press("Control+b")
    field.press_sequentially("News")
    page.get_by_role("button", name="Canned").click()
    page.get_by_role("option", name="greet").click()
    field.press("Enter")
    expect_received(desk, user, (
        "News\nHi _nika_,\n**welcome**", [{"type": "bold", "offset": 0, "length": 4}]))


def test_cells_paste_as_text_and_a_screenshot_as_a_file_with_a_caption(desk, page, user, field):
    page.evaluate(COPY, {
        "text/plain": "_a_\t1\r\n*b*\t2\r\n", "text/html": "<table><tr><td>_a_</td></tr></table>"})
    field.press("Control+v")
    expect(field).to_have_js_property("value", "_a_\t1\n*b*\t2\n")
    field.press("Enter")
    # Telegram turns a tab into a space.
    cells = ("_a_ 1\n*b* 2", [])
    expect_received(desk, user, cells)
    page.evaluate(COPY, {})
    field.press("Control+v")
    expect(page.get_by_role("list", name="Attached")).to_contain_text("image.png")
    caption = " ".join(LITERAL)
    field.fill(caption)
    field.press("Control+i")
    page.keyboard.insert_text("🎉")
    field.press("Enter")
    offset = len(caption.encode("utf-16-le")) // 2
    expect_received(desk, user, cells, (
        caption + "🎉", [{"type": "italic", "offset": offset, "length": 2}]))


def test_a_caption_from_the_cli_arrives_unchanged(desk, user, tmp_path):
    file = tmp_path / "bill.txt"
    file.write_text("42")
    caption = "\n".join(LITERAL)
    subprocess.run(
        [binary("roundhouse"), "session", "send-file", desk.session_of(user)["id"], file,
         "--caption", caption],
        env={**os.environ, "ROUNDHOUSE_URL": desk.cluster[1].url,
             "ROUNDHOUSE_LOGIN": desk.seeded.agents[0]["login"],
             "ROUNDHOUSE_PASSWORD": "password of Ana"}, check=True, timeout=60)
    expect_received(desk, user, (caption, []))


def test_an_edit_keeps_the_text_and_moves_the_formatting(desk, page, user, field):
    field.fill(r"\\files\share _a_ ")
    field.press("Control+u")
    field.press_sequentially("now")
    field.press("Enter")
    message = page.locator(".message.ours")
    expect(message.locator(".delivery")).to_have_text("Sent")
    message.hover()
    message.get_by_role("button", name="Edit").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.locator("rich-text u")).to_have_text("now")
    dialog.get_by_label("Text").press("Control+Home")
    page.keyboard.insert_text("🎉 **x** ")
    dialog.get_by_role("button", name="Save").click()
    expect_received(desk, user, (
        r"🎉 **x** \\files\share _a_ now", [{"type": "underline", "offset": 27, "length": 3}]))
