"""What an agent is sending or editing when the customer is erased does not return to the page."""

import pytest
from chatting import set_rules
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import give_first_answer, hold, open_note, send, shows
from test_attach import choose, paper
from test_customer_profiles import SCHEMA, control, enter, schema_path

# A request in progress or an attachment makes the page warn before it closes.
IS_NOTHING_UNSENT = """async () => {
    const { isIdle, state, talk } = await import('/assets/state/store.js');
    await new Promise(requestAnimationFrame);
    return dispatchEvent(new Event('beforeunload', { cancelable: true }))
        && isIdle(talk(state.route.id));
}"""


def erase(chat):
    office = chat.office
    office.admin.send("DELETE", f"/api/v1/projects/{office.project}/customers/{chat.user}")
    expect(chat.page.locator(".composer .closed")).to_contain_text("erased")


def assert_nothing_is_left(page):
    wait_until("nothing is unsent", lambda: page.evaluate(IS_NOTHING_UNSENT))
    assert "Kowalska" not in page.locator("body").inner_text()
    expect(page.locator(".attached li")).to_have_count(0)


@pytest.mark.quick
def test_an_upload_and_its_caption(inbox):
    chat = inbox.open_chat()
    let_go = hold(chat.page, "**/files?*")
    choose(chat.page, paper(), paper("passport.pdf"))
    with chat.page.expect_request("**/files?*"):
        send(chat.page, "Dear Marta")
    erase(chat)
    let_go()
    assert_nothing_is_left(chat.page)


def test_a_reply_whose_refusal_would_name_the_customer(inbox):
    chat = inbox.open_chat()
    let_go = hold(chat.page, "**/reply")
    with chat.page.expect_request("**/reply"):
        send(chat.page, "Dear Marta")
    erase(chat)
    let_go()
    expect(chat.page.get_by_role("alert").filter(has_text="Erased customer")).to_be_visible()
    assert_nothing_is_left(chat.page)


def test_a_reply_that_is_confirmed_afterwards(inbox):
    chat = inbox.open_chat()
    set_rules(inbox, ("price", "out", "confirm"))
    send(chat.page, "Your price")
    confirm = chat.page.get_by_role("button", name="Send anyway")
    expect(confirm).to_be_visible()
    erase(chat)
    confirm.click()
    expect(confirm).to_have_count(0)
    assert_nothing_is_left(chat.page)


def test_a_voice_recording(inbox):
    chat = inbox.open_chat()
    page = chat.page
    page.get_by_role("button", name="Record a voice message").press("Enter")
    expect(page.get_by_role("timer")).not_to_have_text("0:00")
    # The end of a recording gives the focus back to the composer.
    page.evaluate("addEventListener('compose', () => { window.isRecorded = true; }, { once: 1 })")
    erase(chat)
    page.wait_for_function("() => window.isRecorded")
    assert_nothing_is_left(page)


def test_a_profile_change_and_a_half_typed_date(inbox):
    inbox.admin.put(schema_path(inbox), SCHEMA)
    chat = inbox.open_chat()
    expect(control(chat.page, "Company")).to_be_editable()
    let_go = hold(chat.page, "**/profile")
    with chat.page.expect_request(lambda request: request.method == "PATCH"):
        enter(chat.page, "Company", "Bikes")
    control(chat.page, "Renewal").press("1")
    erase(chat)
    let_go()
    assert_nothing_is_left(chat.page)


@pytest.mark.parametrize("opener", ["Edit", "Snooze", "Block"])
def test_an_open_dialog(inbox, opener):
    chat = inbox.open_chat()
    page = chat.page
    if opener == "Snooze":
        give_first_answer(inbox, page, chat.user)
    open_note(page).fill("Ms Kowalska owes money")
    page.keyboard.press("Control+Enter")
    page.get_by_role("button", name=opener, exact=True).click()
    expect(page.get_by_role("dialog")).to_be_visible()
    page.keyboard.type("x")
    erase(chat)
    expect(page.get_by_role("dialog")).to_have_count(0)
    # The history is erased after the session.
    expect(page.get_by_role("log")).not_to_contain_text("Kowalska")
    assert_nothing_is_left(page)


def test_a_notice_goes_and_that_of_a_namesake_stays(inbox):
    page = inbox.ana
    notices = page.locator(".notice", has_text="Kowalska")
    chat = inbox.open_chat()
    page.evaluate("""async () => (await import('/assets/lib/notice.js'))
        .warn('Marta Kowalska: a namesake', '', '999999')""")
    page.get_by_role("button", name="Complete", exact=True).click()
    # A notice with the focus does not time out.
    notices.get_by_role("button", name="Undo").focus()
    erase(chat)
    expect(notices).to_have_text(["Marta Kowalska: a namesake"])


def test_an_upload_that_a_reload_interrupted(office):
    page = shows(office, "Hello")
    page.on("dialog", lambda question: question.accept())
    hold(page, "**/files?*")
    choose(page, paper())
    with page.expect_request("**/files?*"):
        send(page, "Dear Ms Kowalska")
    page.goto(f"{office.url}/readyz")
    office.admin.send("DELETE", f"/api/v1/projects/{office.project}/customers/77")
    office.cluster.settle()
    with page.expect_request_finished(lambda request: request.url.endswith("/cancel")):
        page.go_back()
    expect(page.locator(".composer .closed")).to_contain_text("erased")
    assert_nothing_is_left(page)
