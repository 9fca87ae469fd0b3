"""Photos and players in Firefox and WebKitGTK."""

import base64
import io
import wave

from chatting import PHOTO


def silence(seconds):
    file = io.BytesIO()
    with wave.open(file, "wb") as sound:
        sound.setparams((1, 2, 8000, 0, "NONE", ""))
        sound.writeframes(bytes(16000 * seconds))
    return base64.urlsafe_b64encode(file.getvalue()).decode().rstrip("=")


def test_a_photo_is_shown_and_opens_large(desk):
    desk.send(**PHOTO)
    desk.open()
    desk.tab.expect(".message.theirs img", [1], of="naturalWidth")
    desk.tab.click(".message.theirs button:has(img)")
    desk.tab.expect("dialog[open] img", [1], of="naturalWidth")


def test_a_sound_plays(desk):
    desk.send(kind="audio", bytes=silence(3), mime_type="audio/wav", file_name="note.wav")
    desk.open()
    desk.tab.wait("() => document.querySelector('.message audio') !== null")
    desk.tab.evaluate("() => { document.querySelector('.message audio').play(); }")
    desk.tab.wait("() => document.querySelector('.message audio').currentTime > 0")
    desk.tab.expect(".message audio", [3], of="duration")
