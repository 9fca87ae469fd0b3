"""Photos, players, scrolling and text direction in Firefox and WebKitGTK."""

import pytest
from chatting import PHOTO
from media_samples import photo, video, voice
from reading import DIRECTIONS, IS_AT_END, MIXED, MIXED_DIRECTIONS, SCROLL_TO, TOP_OF


def test_the_viewer_steps_and_zooms(desk):
    desk.send(**PHOTO)
    desk.send(**photo(2000, 1500))
    desk.open()
    desk.tab.expect(".message.theirs img", [1, 2000], of="naturalWidth")
    desk.tab.click(".message.theirs button:has(img)")
    desk.tab.expect("dialog[open] img", [1], of="naturalWidth")
    desk.tab.press("ArrowRight")
    desk.tab.expect("dialog[open] img", [2000], of="naturalWidth")
    desk.tab.click('dialog [aria-label="Zoom in"]')
    desk.tab.expect("dialog .percent", ["150%"])


def test_players_show_their_length_and_seek(desk):
    desk.send(**voice(75))
    desk.send(**video(60))
    desk.open()
    desk.tab.expect(".player .length", ["1:15", "1:00"])
    for tag in ("audio", "video"):
        media = f"document.querySelector('.player {tag}')"
        desk.tab.evaluate(f"() => {{ {media}.currentTime = 45; {media}.play(); }}")
        desk.tab.wait(f"() => !{media}.seeking && {media}.currentTime > 45")


def test_the_position_stays_when_content_arrives(desk):
    tab = desk.tab
    for number in range(60):
        desk.send(text=f"message {number}")
    tab.wait("() => document.querySelector('.session')?.textContent.includes('message 59')")
    session = desk.office.session_of(desk.user)["id"]
    desk.office.api_of("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Answered"})
    desk.open()
    tab.wait(IS_AT_END)
    for _ in range(5):
        desk.send(**photo(300, 900))
    tab.wait("() => document.querySelectorAll('.thumbnail').length === 5")
    tab.wait(IS_AT_END)
    # The older page arrives after the measurement.
    top = tab.evaluate(f"""() => {{
        ({SCROLL_TO})(0);
        return [...document.querySelectorAll('.log .text')]
            .find((p) => p.textContent === 'message 15').getBoundingClientRect().top;
    }}""")
    desk.send(text="message 60")
    tab.wait("() => document.querySelectorAll('.log .text').length === 62")
    assert tab.evaluate(TOP_OF, "message 15") == pytest.approx(top, abs=1.5)
    tab.expect(".toend", ["1 new message"])


def test_each_line_has_its_own_direction(desk):
    desk.write_as("Marta", **MIXED)
    desk.open()
    assert desk.tab.evaluate(DIRECTIONS, ".log .text:has(pre)") == MIXED_DIRECTIONS
