"""Players, the photo viewer and document cards."""

import re

from accessibility import violations
from chatting import PNG, Chat
from media_samples import photo, video, voice
from playwright.sync_api import expect


def test_players_show_their_length_seek_and_change_speed(office):
    chat = Chat(office, height=1200)
    page = chat.page
    for content in (voice(75), video(20), video(9, "video_note")):
        chat.send(**content)
    expect(page.locator(".player .length")).to_have_text(["1:15", "0:20", "0:09"])
    assert violations(page) == []
    audio, film = page.locator(".log audio"), page.locator(".log video").first
    page.get_by_label("Playback speed of Voice").select_option("1.5")
    for media in (film, audio):
        media.evaluate("media => { media.currentTime = 10; return media.play(); }")
        assert media.evaluate("media => media.currentTime") >= 10
    expect(film).to_have_js_property("paused", True)
    # Completing the session draws every message again.
    session = office.session_of(chat.user)
    office.api_of("Ana").act(session, "complete")
    expect(page.locator(".message .tools")).to_have_count(0)
    assert audio.evaluate("media => [media.paused, media.playbackRate]") == [False, 1.5]
    page.get_by_role("button", name="Play Video note").click()
    expect(page.locator(".round video")).to_have_js_property("controls", True)


def test_a_player_that_failed_can_try_again(chat):
    chat.fail("getFile", "Bad Request: file is temporarily unavailable")
    chat.send(**voice(3))
    player = chat.page.locator(".player")
    expect(player.get_by_text("Cannot be played")).to_be_visible()
    player.get_by_role("button").click()
    expect(player.get_by_text("0:03")).to_be_visible()


def test_the_viewer_steps_through_photos_and_zooms(office):
    chat = Chat(office, has_touch=True)
    page = chat.page
    for content in (photo(1601, 1200), photo(64, 64, "sticker"), photo(1602, 1200),
                    photo(1603, 1200, caption="Last")):
        chat.send(**content)
    expect(page.locator(".thumbnail")).to_have_count(4)
    page.get_by_role("button", name="Enlarge Photo").nth(1).click()
    viewer = page.get_by_role("dialog")
    image, percent = viewer.locator("img"), viewer.locator(".percent")
    expect(viewer).to_contain_text("2 of 3")
    viewer.get_by_role("button", name="Next photo").click()
    expect(viewer).to_contain_text("Last")
    assert violations(page) == []
    for key, width in [("ArrowRight", 1603), ("ArrowLeft", 1602), ("Home", 1601)]:
        page.keyboard.press(key)
        expect(image).to_have_js_property("naturalWidth", width)
    fitted = image.bounding_box()
    page.keyboard.press("+")
    assert image.bounding_box()["width"] > 1.4 * fitted["width"]
    page.keyboard.press("0")
    page.mouse.move(700, 400)
    page.mouse.wheel(0, -300)
    expect(percent).to_have_text("200%")
    page.mouse.dblclick(700, 400)
    assert image.bounding_box() == fitted

    screen = page.context.new_cdp_session(page)

    def touch(*steps):
        for kind, places in zip(("touchStart", "touchMove", "touchEnd"), (*steps, [])):
            screen.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [
                {"id": number, "x": x, "y": 400} for number, x in enumerate(places)]})
    touch([800], [600])
    expect(image).to_have_js_property("naturalWidth", 1602)
    touch([650, 750], [550, 850])
    expect(percent).to_have_text("300%")
    left = image.bounding_box()["x"]
    touch([800], [600])
    expect(image).to_have_css("transform", re.compile(r"^matrix\(3, "))
    page.wait_for_function(
        "left => document.querySelector('.stage img').getBoundingClientRect().x < left", arg=left)
    expect(viewer).to_contain_text("2 of 3")


def test_a_document_has_a_card_with_its_type_and_size(chat):
    chat.send(kind="document", file_name="invoice.pdf", size=900)
    chat.send(kind="document", file_name="scan", mime_type="image/tiff", size=2048)
    chat.send(kind="document", file_name="film.mkv", size=30 << 20)
    page = chat.page
    expect(page.locator(".document .facts")).to_have_text(
        ["PDF · 900 bytes", "TIFF · 2.0 kB", "MKV · 30 MB"])
    expect(page.get_by_role("link", name="Save invoice.pdf (900 bytes)")).to_be_visible()
    expect(page.locator("a.document")).to_have_count(2)
    expect(page.locator(".message.theirs").last).to_contain_text("too large to download")


def test_an_agents_album_is_one_bubble_until_it_fails_or_is_deleted(chat):
    page, ours = chat.page, chat.page.locator(".message.ours")

    def send_album():
        page.get_by_label("Files to send").set_input_files([
            {"name": name, "mimeType": "image/png", "buffer": PNG} for name in ("a.png", "b.png")])
        chat.field.fill("Both")
        chat.field.press("Enter")
    send_album()
    expect(ours.locator(".album img")).to_have_count(2)
    expect(ours.locator(".text")).to_have_text("Both")
    ours.hover()
    ours.get_by_role("button", name="Delete").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(ours.filter(has=page.locator(".kind"))).to_have_count(2)
    chat.fail("sendMediaGroup", "Bad Request: group send failed")
    send_album()
    expect(ours.get_by_role("button", name="Send again")).to_have_count(2)
