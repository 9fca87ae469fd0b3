"""Where a conversation opens, that it stays there, and how its text and header are laid out."""

import pytest
from chatting import Chat
from driver.waiting import wait_until
from media_samples import photo, video
from playwright.sync_api import expect
from reading import DIRECTIONS, IS_AT_END, MIXED, MIXED_DIRECTIONS, SCROLL_TO, TOP_OF
from steps import hold, open_session


def write(office, first, last, user=77):
    for number in range(first, last + 1):
        office.customer_writes("Marta Kowalska", f"message {number}", user)


def message(page, number):
    return page.locator(".log").get_by_text(f"message {number}", exact=True)


def search(office, page, text):
    office.cluster.settle()
    wait_until("it is indexed", lambda: office.admin.get("/api/v1/search", text=text)["items"])
    page.locator(".finding input").fill(text)


def leave(page):
    page.evaluate("location.hash = '#/mine'")
    expect(page.locator(".talk > .blank")).to_be_visible()


def test_a_conversation_opens_at_the_first_unread_message_or_at_the_end(inbox):
    page = inbox.ana
    write(inbox, 1, 20)
    inbox.api_of("Ana").post(
        f"/api/v1/sessions/{inbox.session_of(77)['id']}/reply", {"text": "Answered"})
    write(inbox, 21, 90)
    after_divider = page.locator(".first-unread + .message .text")
    expect(page.locator(".session")).to_contain_text("message 90")
    open_session(page, "Marta Kowalska")
    expect(after_divider).to_have_text("message 21")
    expect(after_divider).to_be_in_viewport()
    leave(page)
    open_session(page, "Marta Kowalska")
    expect(message(page, 90)).to_be_in_viewport()
    expect(after_divider).to_have_count(0)
    leave(page)
    write(inbox, 91, 120)
    expect(page.locator(".session")).to_contain_text("message 120")
    open_session(page, "Marta Kowalska")
    expect(after_divider).to_have_text("message 91")
    expect(after_divider).to_be_in_viewport()


def test_changes_of_less_than_a_pixel_do_not_add_up(office):
    chat = Chat(office, "message 0")
    page = chat.page
    for text in ("message 1", "message 2", "A line\n" * 60, "message 3"):
        chat.send(text=text)
    expect(message(page, 3)).to_be_in_viewport()
    message(page, 2).evaluate("node => node.closest('li').scrollIntoView()")
    top = page.evaluate(TOP_OF, "message 2")
    assert page.evaluate("document.documentElement.scrollHeight - innerHeight") == 0
    for step in range(1, 9):
        message(page, 0).evaluate(
            "(node, size) => { node.closest('li').style.paddingBottom = size + 'px'; }", 0.4 * step)
        assert page.evaluate(TOP_OF, "message 2") == pytest.approx(top, abs=1)


def test_late_files_and_other_changes_move_nothing(office):
    chat = Chat(office, "message 0")
    page = chat.page
    let_go = hold(page, "**/file*")
    for content in (photo(300, 900), photo(900, 200), photo(512, 512, "sticker"), video(2),
                    {"kind": "photo"}):
        chat.send(**content)
    for text in ("message 1", "message 2", "A line\n" * 60, "message 3"):
        chat.send(text=text)
    expect(message(page, 3)).to_be_in_viewport()
    page.evaluate(SCROLL_TO, 300)
    top = page.evaluate(TOP_OF, "message 1")
    let_go()
    expect(page.locator(".player .length")).to_have_text("0:02")
    expect(page.locator(".log")).to_contain_text("The image could not be loaded")
    assert page.evaluate(TOP_OF, "message 1") == top

    message(page, 2).evaluate("node => node.closest('li').scrollIntoView()")
    top = page.evaluate(TOP_OF, "message 2")
    chat.send(text="message 4")
    expect(page.get_by_role("button", name="1 new message")).to_be_visible()
    chat.field.fill("line\n" * 6)
    # Like a font that arrives late.
    message(page, 0).evaluate("node => { node.style.fontSize = '90px'; }")
    page.set_viewport_size({"width": 1440, "height": 640})
    assert page.evaluate(TOP_OF, "message 2") == pytest.approx(top, abs=1)

    page.get_by_role("button", name="1 new message").click()
    chat.field.fill("line\n" * 9)
    page.set_viewport_size({"width": 1440, "height": 500})
    page.wait_for_function(IS_AT_END)
    # Safari on iOS reports its keyboard only through the visual viewport.
    page.evaluate("""() => {
        Object.defineProperty(visualViewport, 'height', { value: 420 });
        visualViewport.dispatchEvent(new Event('resize'));
    }""")
    assert page.locator(".shell").bounding_box()["height"] == 420
    page.wait_for_function(IS_AT_END)


def test_a_search_result_shows_its_hit_far_back(office):
    office.add_agent("Ana")
    write(office, 1, 30)
    office.customer_writes("Marta Kowalska", None, 77, caption="Here it is", document={
        "file_id": "a", "file_unique_id": "a", "file_name": "Zanzibar_invoice.pdf"})
    write(office, 31, 330)
    page = office.desk_of("Ana")
    session = office.session_of(77)["id"]
    search(office, page, "zanzibar")
    result = page.locator(".result")
    expect(result.locator("mark")).to_have_text("Zanzibar")
    hit = page.locator(".message.shown", has_text="Zanzibar_invoice.pdf")
    for _ in range(2):
        result.click()
        expect(hit).to_be_in_viewport(ratio=1)
        page.get_by_role("button", name="Newest").click()
        expect(message(page, 330)).to_be_in_viewport()
    search(office, page, f"#{session}")
    expect(result.first).to_contain_text(f"Session {session}")


def test_each_line_has_its_own_direction(office):
    chat = Chat(office)
    page = chat.page
    chat.send(text="Hello!\nسلام دنیا!")
    expect(page.locator(".preview-line")).to_contain_text("Hello!")
    assert page.evaluate(DIRECTIONS, ".preview-line") == ["ltr", "rtl"]
    quoted = chat.send(text="سلام دنیا!\nZanzibar!")
    chat.send(text="This one", reply_to=quoted)
    expect(page.locator(".log .quote")).to_be_visible()
    office.chats.add((office.project, chat.user))
    office.customer_writes("Marta Kowalska", user=chat.user, **MIXED)
    expect(page.locator(".log pre")).to_be_visible()
    assert page.evaluate(DIRECTIONS, ".log .text") == MIXED_DIRECTIONS
    assert page.evaluate(DIRECTIONS, ".log .quote") == ["rtl", "ltr"]
    office.api_of("Ana").post(
        f"/api/v1/sessions/{office.session_of(chat.user)['id']}/remarks", {"text": MIXED["text"]})
    expect(page.locator(".log .remark")).to_be_visible()
    assert page.evaluate(DIRECTIONS, ".log .remark") == MIXED_DIRECTIONS
    search(office, page, "zanz")
    expect(page.locator(".result mark")).to_be_visible()
    assert page.evaluate(DIRECTIONS, ".result .excerpt") == ["rtl", "ltr"]


@pytest.mark.parametrize("locale", ["en-US", "zh-CN"])
def test_actions_keep_their_labels_and_the_decision_is_one_line(office, locale):
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=1280, height=720, locale=locale)
    write(office, 1, 1)
    open_session(page, "Marta Kowalska")
    labels = page.locator(".head .actions button span")
    assert labels.count() >= 3
    head = page.locator(".head").bounding_box()
    for label in labels.all():
        box = label.bounding_box()
        assert box["width"] > 20 and box["x"] + box["width"] < head["x"] + head["width"]
    assert page.locator(".head h1").evaluate("node => node.scrollWidth <= node.clientWidth")
    card = page.locator(".why-card")
    assert card.bounding_box()["height"] < 60
    card.locator("summary").click()
    expect(card.locator(".chosen")).to_be_visible()
