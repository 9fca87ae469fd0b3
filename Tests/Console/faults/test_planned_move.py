"""A page whose node stops stays loaded, so nothing that the agent types or attaches is lost."""

import base64
import json
import signal

from node_control import elect
from outages import console, expect_moved, reply_box, until, wired
from playwright.sync_api import expect
from steps import note_box, open_note, open_session, send

# One grey pixel.
PNG = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==")
PAPER = {"name": "bill.txt", "mimeType": "text/plain", "buffer": b"A file"}
WATCH_BANNER = """(banner) => {
    window.banners = [];
    new MutationObserver(() => banner.hidden || window.banners.push(banner.textContent))
        .observe(banner, { attributes: true, childList: true });
}"""


def received(office):
    """The kind and text of each message that the first customer has from the bot."""
    user = min(user for _, user in office.chats)
    return [(each["kind"], each.get("text")) for each in office.chat(user) if each["from"] == "bot"]


def type_through_a_stop(page, node):
    """Types without a pause from before SIGTERM until the node is gone. Returns the text."""
    typed = "refunded "
    page.keyboard.type(typed)
    node.signal(signal.SIGTERM)
    while node.child.poll() is None:
        word = f"{len(typed)} "
        page.keyboard.type(word, delay=25)
        typed += word
    assert node.child.returncode == 0
    page.keyboard.type("euros")
    return typed + "euros"


def test_nothing_is_lost_in_a_rolling_restart(new_office):
    office = new_office(3)
    # The other nodes are then another site, to which the browser sends no cookie.
    office.url = office.url.replace("127.0.0.1", "localhost")
    page = console(office, leader=1)
    office.admin = office.admin.at(office.cluster[3].url)
    office.customer_writes("Tom Okafor", "Hi")
    second = page.context.new_page()
    second.goto(office.url)
    open_session(second, "Tom Okafor")
    open_note(second).fill("a note in ")
    composer = page.context.new_cdp_session(second)
    composer.send(
        "Input.imeSetComposition", {"text": "mao", "selectionStart": 3, "selectionEnd": 3})
    page.locator(".message.theirs").hover()
    page.locator(".tools").get_by_role("button", name="Reply").click()
    page.get_by_label("Files to send").set_input_files(PAPER)
    reply_box(page).focus()

    typed = type_through_a_stop(page, office.cluster[1])
    expect(reply_box(page)).to_have_js_property("value", typed)
    expect(page.locator(".composer .answers")).to_contain_text("Hello")
    page.keyboard.press("Enter")
    until(page, "the file arrives", lambda: received(office) == [("document", typed)])
    composer.send("Input.insertText", {"text": "猫"})
    expect(note_box(second)).to_have_value("a note in 猫")
    second.get_by_role("button", name="Team note").click()
    expect(second.locator(".log")).to_contain_text("a note in 猫")
    second.close()

    # Downloads, pictures and modules still name the node that is gone.
    with page.expect_download() as download:
        page.locator(".message.ours a[download]").click()
    assert download.value.path().read_bytes() == b"A file"
    page.get_by_label("Files to send").set_input_files(
        {"name": "cat.png", "mimeType": "image/png", "buffer": PNG})
    page.get_by_role("button", name="Send", exact=True).click()
    expect(page.locator(".message.ours img")).to_have_js_property("naturalWidth", 1)
    send(page, "We refund")
    last = page.locator(".message.ours", has_text="We refund")
    expect(last.locator(".delivery")).to_have_text("Sent")
    last.hover()
    last.get_by_role("button", name="Edit").click()
    edited = page.get_by_role("dialog").get_by_label("Text")
    edited.fill("")

    with page.expect_websocket(lambda socket: "localhost" in socket.url):
        office.cluster[1].start()
    office.cluster[1].wait_ready()
    typed = type_through_a_stop(page, office.cluster[1])
    page.get_by_role("button", name="Save", exact=True).click()
    until(page, "the edit arrives", lambda: received(office)[-1] == ("text", typed))
    assert page.url.startswith(office.url)

    # Only a node's own page can sign in again.
    page.locator("button.who").click()
    page.get_by_role("button", name="Sign out").click()
    page.wait_for_url("http://127.0.0.1:*/")
    expect(page.locator("#login")).to_be_visible()


def test_a_page_that_is_too_slow_to_leave_a_draining_node_shows_no_outage(office):
    office.add_agent("Ana")
    wire = wired(office, "Ana")
    page = wire.page
    expect(page.locator(".belief")).to_have_text("Online")
    page.locator(".banner").evaluate(WATCH_BANNER)
    # Before it leaves, the page waits for a new ticket.
    page.route("**/me/move", lambda route: None)
    with page.expect_request("**/me/move"):
        wire.ends[0].send(json.dumps({"type": "draining"}))
    wire.drop()
    until(page, "the page connects again", lambda: len(wire.urls) == 2)
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    assert page.evaluate("window.banners") == []

    # The new connection has had no warning, so its loss is an outage.
    wire.cut()


def test_an_upload_ends_at_the_draining_node_while_the_page_uses_another(new_office):
    office = new_office(3, drainSeconds=600)
    # As without HTTPS.
    page = console(office, prepare=lambda page: page.add_init_script(
        "delete Navigator.prototype.serviceWorker"))
    node, uploads = office.cluster[1], []
    # A slow connection: 32 KB per second.
    network = page.context.new_cdp_session(page)
    network.send("Network.enable")
    slow = {"offline": False, "latency": 0, "downloadThroughput": -1, "uploadThroughput": 32_768}
    network.send("Network.emulateNetworkConditions", slow)
    page.on("request", lambda request: "/files?" in request.url and uploads.append(request))
    page.get_by_label("Files to send").set_input_files({**PAPER, "buffer": bytes(2 << 20)})
    page.get_by_role("button", name="Send", exact=True).click()
    page.wait_for_function("() => document.querySelector('.attached progress')?.value > 0")

    node.signal(signal.SIGTERM)
    until(page, "the node drains", lambda: not node.is_ready())
    reply_box(page).fill("half a sentence")
    # The second signal ends the drain time, so the node asks its consoles to move.
    with page.expect_websocket():
        node.signal(signal.SIGTERM)
    network.send("Network.emulateNetworkConditions", {**slow, "uploadThroughput": -1})
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    expect(reply_box(page)).to_have_js_property("value", "half a sentence")
    assert [each.url.startswith(office.url) for each in uploads] == [True]
    assert [kind for kind, _ in received(office)] == ["document"]
    node.kill()
    reply_box(page).press("Control+e")
    expect(page.get_by_role("dialog", name="Emoji")).to_be_visible()


def test_a_forced_move_waits_for_an_attachment_or_says_that_it_is_lost(new_office):
    office = new_office(3)
    page = console(office)
    page.get_by_label("Files to send").set_input_files(PAPER)
    with page.expect_websocket(lambda socket: office.cluster[1].public not in socket.url):
        office.cluster[1].kill()
    expect(page.locator(".notice")).to_contain_text("Connected through another node")
    # With the focus on a button, the move has no lost keys to warn of.
    expect(page.get_by_role("button", name="Attach files")).to_be_enabled()
    page.get_by_role("button", name="Send", exact=True).press("Enter")
    until(page, "the file arrives", lambda: len(received(office)) == 1)
    expect_moved(page, office)

    # With one node left, the agent takes the banner's link.
    page.get_by_label("Files to send").set_input_files(PAPER)
    [used] = [node for node in office.cluster.running() if page.url.startswith(node.url)]
    used.kill()
    [last] = office.cluster.running()
    page.locator(".banner").get_by_role("link", name=last.public).click()
    office.cluster[1].start()
    elect(office.cluster)
    expect(page.locator(".notice")).to_contain_text("Unsent attachments were lost", timeout=20_000)


def test_a_page_whose_nodes_disk_hangs_sends_its_draft_through_another_node(new_office):
    office = new_office(3)
    page, hung = console(office), office.cluster[1]
    reply_box(page).fill("half a sentence")
    with page.expect_websocket(lambda socket: hung.public not in socket.url, timeout=60_000):
        office.cluster.hang_disk(hung)
        office.cluster.advance_until("the node is unready", lambda: not hung.is_ready(), within=10)
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    expect(reply_box(page)).to_have_js_property("value", "half a sentence")
    page.get_by_role("button", name="Send", exact=True).click()
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    assert received(office) == [("text", "half a sentence")]
