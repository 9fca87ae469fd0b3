"""Text that is aimed at a control other than the composer never reaches the customer."""

import pytest
from driver.waiting import wait_until
from outages import act, lose, reply_box
from playwright.sync_api import expect
from steps import hold, read_session, tell_desk
from test_finishing import button, stop_clock
from test_finishing_races import expect_open, notices
from two_sessions import TwoSessions

INTERNAL = "bad payer"
FIELDS = [
    {"key": "remark", "label": "Remark", "type": "text"},
    {"key": "plan", "label": "Plan", "type": "choice", "choices": ["Free", "Pro"]}]
PROFILES = "**/profile"


def set_fields(office, fields, **more):
    office.admin.put(
        f"/api/v1/projects/{office.project}/customer-schema", {"fields": fields, **more})


def profile_path(desk):
    return f"/api/v1/projects/{desk.office.project}/customers/{desk.first}/profile"


def wait_remark(desk, text):
    wait_until(f"the remark is {text}",
               lambda: desk.office.admin.get(profile_path(desk))["fields"].get("remark") == text)


def place_of(control):
    control.wait_for(state="attached")
    return control.evaluate("""(control) => {
        const box = control.getBoundingClientRect();
        return [box.x + box.width / 2, box.y + box.height / 2];
    }""")


def type_at(page, place):
    page.mouse.click(*place)
    page.keyboard.type(f"{INTERNAL}\n")


def expect_nothing_sent(desk):
    """Replies keep their order, so a stray one would arrive before this one."""
    expect(reply_box(desk.page)).to_have_js_property("value", "")
    desk.page.keyboard.press("Alt+r")
    desk.page.keyboard.type("Good day\n")
    assert desk.wait_received(1) == ["Good day"]


def reopen_without_profile(page):
    """Returns the function that lets the first customer's profile load."""
    read_session(page, "Second One")
    expect(page.locator(".profile")).to_have_attribute("aria-busy", "false")
    let_go = hold(page, PROFILES)
    read_session(page, "First One")
    expect(page.locator(".why-card")).to_be_visible()
    expect(reply_box(page)).to_be_focused()
    return let_go


@pytest.mark.quick
def test_a_field_that_is_loading_takes_the_text(office):
    set_fields(office, FIELDS)
    desk = TwoSessions(office)
    page = desk.page
    let_go = reopen_without_profile(page)
    type_at(page, place_of(page.get_by_label("Remark")))
    expect(page.get_by_label("Remark")).to_have_value(INTERNAL)
    let_go()
    expect(page.locator(".profile-status")).to_have_text("Saved")
    wait_remark(desk, INTERNAL)
    expect_nothing_sent(desk)


def test_early_text_replaces_an_unseen_value_only_if_the_agent_confirms(office):
    set_fields(office, FIELDS)
    desk = TwoSessions(office)
    page, remark = desk.page, desk.page.get_by_label("Remark")
    for case in desk.cases("replace", "discard", "loads before Enter", "elsewhere", "fails"):
        office.admin.patch(profile_path(desk), {"fields": {"remark": "Key account"}})
        let_go = reopen_without_profile(page)
        remark.click()
        page.keyboard.type(INTERNAL)
        if case == "loads before Enter":
            let_go()
            expect(page.locator(".profile-overtaken")).to_be_visible()
        page.keyboard.press("Enter")
        if case == "elsewhere":
            read_session(page, "Second One")
            let_go()
            expect(page.locator("#alerts")).to_contain_text("Remark of First One was not saved")
            read_session(page, "First One")
        elif case == "fails":
            expect(page.locator(".profile-status")).to_have_text("Saving…")
            page.route(PROFILES, lose)
            let_go(lose)
            expect(button(page.locator(".profile-note"), "Try again")).to_be_visible()
            page.unroute_all()
            button(page.locator(".profile-note"), "Try again").click()
        elif case != "loads before Enter":
            let_go()
        expect(page.locator(".profile-overtaken")).to_contain_text("has the value “Key account”")
        expect(remark).to_have_value(INTERNAL)
        wait_remark(desk, "Key account")
        if case == "replace":
            page.keyboard.press("Tab")
            page.keyboard.press("Enter")
        else:
            button(page, "Discard my change" if case == "discard" else "Replace it").click()
        expect(page.locator(".profile[data-unsaved]")).to_have_count(0)
        expect(remark).to_have_value("Key account" if case == "discard" else INTERNAL)
        wait_remark(desk, remark.input_value())


def test_text_for_a_field_that_is_disabled_or_redrawn_goes_nowhere(office):
    tell_desk(office, tags=["vip"])
    desk = TwoSessions(office)
    page = desk.page
    for case in desk.cases("disabled", "removed", "a tag instead", "replaced while pressed"):
        set_fields(office, FIELDS)
        if case == "disabled":
            let_go = reopen_without_profile(page)
            type_at(page, place_of(page.locator("#profile-plan:disabled")))
            let_go()
        elif case == "replaced while pressed":
            expect(page.get_by_label("Plan")).to_be_enabled()
            page.get_by_label("Remark").hover()
            page.mouse.down()
            set_fields(office, [{"key": "since", "label": "Since", "type": "date"}])
            expect(page.get_by_label("Remark")).to_have_count(0)
            page.mouse.up()
            page.keyboard.type(f"{INTERNAL}\n")
        else:
            expect(page.get_by_label("Plan")).to_be_enabled()
            stop_clock(page)
            place = place_of(page.get_by_label("Remark"))
            set_fields(office, [])
            expect(page.locator(".profile")).to_have_count(0)
            type_at(page, place if case == "removed" else place_of(button(page, "vip")))
        expect_nothing_sent(desk)


def test_a_click_away_from_the_fields_still_keeps_the_composer(office):
    tell_desk(office, tags=["vip"])
    set_fields(office, FIELDS)
    page = TwoSessions(office).page
    expect(page.get_by_label("Plan")).to_be_enabled()
    for target in (".panel dt", ".panel .tag:visible", ".message.theirs .text"):
        page.locator(target).first.click()
        page.keyboard.type("1")
    stop_clock(page)
    place = place_of(page.get_by_label("Remark"))
    page.keyboard.press("Alt+i")
    page.mouse.click(*place)
    page.keyboard.type("2")
    expect(reply_box(page)).to_have_js_property("value", "1112")


def test_text_for_a_dialog_that_cannot_open_goes_nowhere(office):
    desk = TwoSessions(office, is_wired=True)
    page = desk.page
    desk.allow_snooze()
    desk.wire.cut()
    for name in ("Transfer", "Snooze", "Block"):
        page.keyboard.press("Alt+r")
        expect(button(page, name)).to_be_disabled()
        type_at(page, place_of(button(page, name)))
    for shortcut in ("Alt+t", "Alt+z", "Alt+m"):
        page.keyboard.press("Alt+r")
        page.keyboard.press(shortcut)
        page.keyboard.type(f"{INTERNAL}\n")
    expect(notices(page, "Your typing was not entered")).to_be_visible()
    desk.wire.mend()
    expect_nothing_sent(desk)


def test_text_for_a_dialog_of_a_session_that_is_loading_goes_nowhere(office):
    desk = TwoSessions(office, ("view", "reply", "transfer"))
    page, session = desk.page, desk.session()["id"]
    act(office.admin, session, "complete")
    page.goto(f"{office.url}/#/mine")
    page.reload()
    hold(page, f"**/sessions/{session}")
    page.goto(f"{office.url}/#/mine/{session}")
    reply_box(page).click()
    page.keyboard.press("Alt+t")
    page.keyboard.type(INTERNAL)
    expect(reply_box(page)).to_have_js_property("value", "")


@pytest.mark.parametrize(("module", "control"), [
    ("details/profile.js", ".panel dt >> nth=0"), ("customer-schema", ".panel dt >> nth=0"),
    ("finder/finder.js", ".navfind"), ("richtext/emoji.js", ".composer [aria-label=Emoji]"),
    ("details/details.js", ".panel"), ("inbox/search.js", ".finding [aria-expanded]")])
def test_text_for_a_part_whose_code_is_loading_goes_nowhere(office, module, control):
    set_fields(office, FIELDS)
    desk = TwoSessions(office, prepare=lambda page: hold(page, f"**/{module}"))
    expect(reply_box(desk.page)).to_be_focused()
    type_at(desk.page, place_of(desk.page.locator(control)))
    expect_nothing_sent(desk)


def test_a_click_where_a_loading_dialog_will_be_returns_no_focus(office):
    desk = TwoSessions(office, prepare=lambda page: hold(page, "**/transfer.js"))
    button(desk.page, "Transfer").click()
    type_at(desk.page, place_of(desk.page.locator(".talk .scroll")))
    expect_nothing_sent(desk)


def test_text_for_the_edit_of_a_note_goes_nowhere_if_its_control_has_just_gone(office):
    desk = TwoSessions(office)
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    stop_clock(page)
    for case in desk.cases("button", "dialog"):
        office.api_of("Ana").post(
            f"/api/v1/sessions/{desk.session()['id']}/remarks", {"text": "Owes money"})
        edit = button(page.get_by_role("log"), "Edit")
        edit.hover()
        place = place_of(edit)
        if case == "button":
            desk.writes("Any news?")
            expect(page.get_by_role("log")).to_contain_text("Any news?")
        else:
            edit.click()
            dialog.locator("textarea").fill("Owes nothing")
            place = place_of(dialog.locator("textarea"))
            page.keyboard.press("Control+Enter")
            expect(dialog).to_have_count(0)
        type_at(page, place)
        expect_nothing_sent(desk)


def test_the_fields_keep_their_places_when_the_profile_arrives(office):
    office.admin.put(f"/api/v1/projects/{office.project}", {"dedicatedAgents": True})
    set_fields(office, FIELDS, tags=[{"name": "VIP"}])
    page = TwoSessions(office).page
    let_go = reopen_without_profile(page)
    place = place_of(page.get_by_label("Remark"))
    let_go()
    expect(button(page, "Add tag")).to_be_visible()
    assert place_of(page.get_by_label("Remark")) == place


def test_text_for_a_dialog_that_is_being_saved_goes_nowhere(office):
    desk = TwoSessions(office, ("view", "reply", "transfer"))
    page, dialog = desk.page, desk.page.get_by_role("dialog")
    desk.allow_snooze()
    stop_clock(page)
    let_go = hold(page, "**/snooze")
    page.keyboard.press("Alt+z")
    with page.expect_request("**/snooze"):
        dialog.locator("[type=submit]").click()
    page.mouse.click(*place_of(dialog.locator("input")))
    let_go()
    expect(dialog).to_have_count(0)
    page.keyboard.type(f"{INTERNAL}\n")
    expect_open(page, "First One")
    expect_nothing_sent(desk)


def test_a_click_on_a_field_keeps_a_late_result_from_taking_the_focus(office):
    set_fields(office, FIELDS)
    desk = TwoSessions(office)
    page = desk.page
    reopen_without_profile(page)
    stop_clock(page)
    let_go = hold(page, "**/complete")
    with page.expect_request("**/complete"):
        button(page, "Complete").click()
    page.mouse.click(*place_of(page.locator("#profile-plan:disabled")))
    let_go()
    expect(notices(page, "First One")).to_be_visible()
    page.keyboard.type(f"{INTERNAL}\n")
    expect_open(page, "First One")
    assert [each for each in office.chat(desk.second) if each["from"] == "bot"] == []


def test_the_text_of_a_toast_opens_its_session_but_takes_no_text_meant_for_another(office):
    desk = TwoSessions(office)
    page = desk.page
    stop_clock(page)
    for age in desk.cases(0, 1001):
        # Otherwise the toast would sum up several sessions.
        page.evaluate("{ const { now } = Date; Date.now = () => now() + 3000; }")
        office.customer_writes("Second One", "Is this in stock?", user=desk.second)
        text = page.locator(".toast").get_by_text("Is this in stock?")
        expect(text).to_be_visible()
        page.evaluate(f"window.now += {age}")
        text.click()
        expect_open(page, "Second One")
        page.keyboard.type("Yes")
        expect(reply_box(page)).to_have_js_property("value", "Yes" if age else "")


def test_a_repeated_click_on_complete_still_leads_to_the_next_reply(office):
    page = TwoSessions(office).page
    stop_clock(page)
    let_go = hold(page, "**/complete")
    place = place_of(button(page, "Complete"))
    with page.expect_request("**/complete"):
        page.mouse.click(*place)
    page.mouse.click(*place)
    let_go()
    expect_open(page, "Second One")
    expect(reply_box(page)).to_be_focused()
