"""Complete buries no message that the agent has not seen, and misdirects nothing that they type."""

from outages import expect_no_change, reply_box, until
from playwright.sync_api import expect
from steps import enable_program, hold, note_box, open_note, open_session, read_session, send
from test_finishing import button, stop_clock, upload_slowly
from two_sessions import TwoSessions

HISTORY = "**/history?*"


def notices(page, text):
    return page.locator(".notice", has_text=text)


def expect_open(page, name):
    expect(page.locator(".head h1")).to_have_text(name)


def writes(desk, text):
    desk.writes(text)
    expect(desk.page.locator(".message.theirs", has_text=text.split()[-1])).to_be_attached()


def test_writing_more_during_an_upload_cancels_complete(office):
    desk = TwoSessions(office)
    page = desk.page
    for is_typed_first in desk.cases(False, True):
        let_go = upload_slowly(page)
        if is_typed_first:
            send(page, "PS it")
            expect(notices(page, "still being uploaded")).to_be_visible()
        page.keyboard.press("Alt+e")
        if is_typed_first:
            expect(page.get_by_role("dialog")).to_contain_text("PS it")
            page.keyboard.press("Escape")
            let_go()
            expect(page.locator(".attached li")).to_have_count(0)
        else:
            page.keyboard.type("PS it")
            let_go()
            expect(notices(page, "not completed")).to_contain_text("written more to First One")
        page.keyboard.type(" is 12\n")
        assert desk.wait_received(2) == ["Your invoice", "PS it is 12"]
        page.keyboard.press("Alt+e")
        expect_open(page, "Second One")


def test_no_other_session_opens_while_the_agent_types(office):
    page = TwoSessions(office).page
    let_go = hold(page, "**/complete")
    with page.expect_request("**/complete"):
        page.keyboard.press("Alt+e")
    page.keyboard.type("PS")
    let_go()
    expect(notices(page, "Completed: First One")).to_be_visible()
    expect_open(page, "First One")

    let_go = hold(page, "**/reopen")
    with page.expect_request("**/reopen"):
        button(notices(page, "Completed: First One"), "Undo").click()
    open_session(page, "Second One")
    page.keyboard.type("For the ")
    with page.expect_response("**/reopen"):
        let_go()
    expect(page.locator(".session")).to_have_count(2)
    page.keyboard.type("second")
    expect_open(page, "Second One")
    expect(reply_box(page)).to_have_js_property("value", "For the second")


def test_a_late_claim_leaves_the_focus_in_a_note_or_a_search(office):
    office.add_agent("Ana", newPerMinute=0)
    page = office.desk_of("Ana")
    page.get_by_role("switch", name="Available").click()
    expect(page.locator(".belief")).not_to_have_attribute("data-seen", "receiving")
    note, search = note_box(page), page.get_by_role("searchbox")
    for verb, width, key, field in [
            ("claim", 1440, "Alt+n", note), ("reply", 1440, "Alt+n", note),
            ("claim", 1000, "Alt+n", note), ("claim", 1440, "Alt+s", search)]:
        page.set_viewport_size({"width": width, "height": 900})
        name = f"Marta {verb} {width} {key}"
        session = office.session_of(office.customer_writes(name, "Hello"))["id"]
        page.evaluate("location.hash = '#/waiting'")
        read_session(page, name)
        let_go = hold(page, f"**/{session}/{verb}")
        with page.expect_request(f"**/{verb}"):
            if verb == "reply":
                send(page, "One moment")
            else:
                page.keyboard.press("Alt+c")
        page.keyboard.press(key)
        page.keyboard.type("owes ")
        let_go()
        expect(page.locator(".backlink")).to_have_attribute("href", "#/mine")
        page.keyboard.type("money")
        expect(field).to_have_value("owes money")


def test_a_late_claim_keeps_a_note_out_of_the_reply_while_the_panel_loads(office):
    office.add_agent("Ana", newPerMinute=0)
    page = office.desk_of("Ana")
    load_panel = hold(page, "**/details/details.js*")
    page.reload()
    page.get_by_role("switch", name="Available").click()
    expect(page.locator(".belief")).not_to_have_attribute("data-seen", "receiving")
    office.customer_writes("Marta", "Hello")
    page.evaluate("location.hash = '#/waiting'")
    read_session(page, "Marta")
    let_go = hold(page, "**/claim")
    with page.expect_request("**/claim"):
        button(page.locator(".head"), "Claim").click()
    page.keyboard.press("Alt+n")
    page.keyboard.type("owes ")
    let_go()
    expect(page.locator(".backlink")).to_have_attribute("href", "#/mine")
    page.keyboard.type("money")
    note = note_box(page)
    expect(page.locator(".why-card")).to_have_count(0)
    load_panel()
    expect(page.locator(".why-card")).to_be_visible()
    expect(note).to_have_value("owes money")
    expect(note).to_be_focused()
    expect(page.locator(".composer rich-text")).to_have_js_property("value", "")


def test_no_other_session_opens_under_a_note_or_the_file_picker(office):
    desk = TwoSessions(office)
    page = desk.page
    for way in desk.cases("key", "click", "picker"):
        let_go = hold(page, "**/complete")
        with page.expect_request("**/complete"):
            page.keyboard.press("Alt+e")
        if way == "key":
            page.keyboard.press("Alt+n")
        elif way == "click":
            open_note(page)
        else:
            with page.expect_file_chooser():
                button(page, "Attach files").click()
        let_go()
        expect(notices(page, "Completed: First One")).to_be_visible()
        assert page.evaluate("location.hash") == f"#/mine/{desk.session()['id']}"


def test_no_other_session_opens_once_the_address_has_changed(office):
    page = TwoSessions(office).page
    let_go = hold(page, "**/complete")
    with page.expect_request("**/complete"):
        page.keyboard.press("Alt+e")
    # A click on a link changes the address at once, but the response can precede `hashchange`.
    page.evaluate("history.pushState(null, '', '#/waiting')")
    let_go()
    expect(notices(page, "First One")).to_contain_text("Undo")
    assert page.url.endswith("#/waiting")


def test_a_new_message_stops_the_first_press_for_a_second(office):
    desk = TwoSessions(office)
    page = desk.page
    stop_clock(page)
    for verb, age in desk.cases(("Complete", 1001), ("Complete", 900), ("Return to bot", 900)):
        if verb == "Return to bot":
            enable_program(office)
        writes(desk, "Wait!")
        page.evaluate("age => { window.now += age; }", age)
        button(page, verb).click()
        if age < 1000:
            expect(notices(page, "may not have seen")).to_contain_text("First One")
            assert desk.is_active()
            button(page, verb).click()
        expect_open(page, "Second One")


def test_a_request_for_a_person_counts_as_a_message(office):
    desk = TwoSessions(office)
    page = desk.page
    enable_program(office)
    stop_clock(page)
    office.webhook({"callback_query": {
        "id": "1", "chat_instance": "1", "data": "roundhouse:agent",
        "from": {"id": desk.first, "is_bot": False, "first_name": "First", "last_name": "One"},
        "message": {"message_id": 1, "date": 1_770_000_000, "text": "Help",
                    "chat": {"id": desk.first, "type": "private"}}}})
    expect(page.get_by_role("log")).to_contain_text("roundhouse:agent")
    page.keyboard.press("Alt+e")
    expect(notices(page, "may not have seen")).to_be_visible()
    page.keyboard.press("Alt+e")
    expect_open(page, "Second One")


def test_a_message_below_the_view_counts_once_the_agent_has_gone_to_it(office):
    desk = TwoSessions(office, width=390, height=800)
    page = desk.page
    stop_clock(page)
    for before in desk.cases("nothing", "reply", "scroll"):
        writes(desk, "line\n" * 100 + "long")
        page.locator(".talk .scroll").evaluate("(node) => { node.scrollTop = 0; }")
        expect(page.locator(".toend")).to_be_visible()
        writes(desk, "Wait!")
        page.evaluate("window.now += 5000")
        if before == "reply":
            send(page, "Goodbye")
        if before == "scroll":
            button(page, "1 new message").click()
        else:
            button(page, "Complete").click()
            expect(notices(page, "may not have seen")).to_be_visible()
            expect(page.locator(".message.theirs", has_text="Wait!")).to_be_in_viewport()
            assert desk.is_active()
        page.keyboard.press("Alt+e")
        expect_open(page, "Second One")


def test_complete_needs_the_history_and_the_second_starts_when_it_is_drawn(office):
    desk = TwoSessions(office)
    page = desk.page
    stop_clock(page)
    let_go = hold(page, HISTORY)
    page.keyboard.press("Alt+e")
    expect_open(page, "Second One")
    page.evaluate("window.now += 5000")
    for count in (1, 2):
        page.keyboard.press("Alt+e")
        expect(notices(page, "Second One has not loaded")).to_have_count(count)
    let_go()
    expect(page.locator(".message.theirs")).to_have_count(1)
    page.keyboard.press("Alt+e")
    send(page, "Still here")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    assert office.session_of(desk.second)["state"] == "assigned"
    page.evaluate("window.now += 1001")
    page.keyboard.press("Alt+e")
    expect(page.locator(".head")).to_contain_text("Completed")


def test_a_history_that_fails_to_load_stops_only_the_first_press(office):
    page = TwoSessions(office).page
    page.route(HISTORY, lambda route: route.fulfill(status=500, json={"code": "internal"}))
    open_session(page, "Second One")
    expect(page.locator(".talk .note .said")).to_be_visible()
    page.keyboard.press("Alt+e")
    expect(notices(page, "has not loaded")).to_be_visible()
    page.keyboard.press("Alt+e")
    expect_open(page, "First One")


def test_a_block_waits_for_an_upload(office):
    desk = TwoSessions(office)
    page = desk.page
    let_go = upload_slowly(page)
    with expect_no_change(page):
        button(page, "Block").click()
        button(page.get_by_role("dialog"), "Block").click()
        expect(notices(page, "Waiting until the files")).to_be_attached()
    assert desk.is_active()
    let_go()
    until(page, "it is blocked", lambda: desk.session()["state"] == "completed")
    assert any("file" in item for item in office.admin.history(desk.session()["id"]))
    expect(page.locator(".notice.bad")).to_have_count(0)


def test_late_errors_of_a_block_and_of_a_fix_name_the_customer(office):
    page = TwoSessions(office, ("reply", "manage")).page

    def fails_late(address, press, words):
        let_go = hold(page, address)
        with page.expect_request(address):
            press()
        page.keyboard.press("Escape")
        page.evaluate("location.hash = '#/mine'")
        read_session(page, "Second One")
        let_go(lambda route: route.fulfill(status=403, json={"code": "forbidden"}))
        return expect(notices(page, words))

    button(page, "Block").click()
    block = button(page.get_by_role("dialog"), "Block")
    fails_late("**/block", block.click, "Not blocked").to_contain_text("First One")

    path = f"/api/v1/projects/{office.project}"
    office.admin.put(path, {"claimOnly": True})
    session = office.session_of(office.customer_writes("Third One", "Hello"))
    page.goto(f"{office.url}/#/waiting/{session['id']}")
    fix = page.locator(".panel .why").get_by_role("button", name="Apply:").first
    expect(fix).to_be_visible()
    fails_late(f"**{path}", fix.click, "Not applied").to_contain_text("Third One")
