"""Unsent text survives the page and belongs to the account."""

import pytest
from office import with_prompt_routes
from playwright.sync_api import expect
from steps import hold, note_box, open_note, open_session, send, style, wait_connected

REPLY = ".composer rich-text"
STORED = "JSON.stringify(localStorage).includes('half a thought')"


@pytest.fixture
def desk(office):
    """Ana's page with a draft."""
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "reply", "manage"))
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Where is my parcel?")
    open_session(page, "Marta Kowalska")
    page.locator(REPLY).fill("half a thought")
    return page


def sign_in(office, page, name):
    office.sign_in(page, office.agents[name], f"{office.agents[name]}-password")
    expect(page.locator(".message.theirs")).to_have_count(1)


@pytest.mark.quick
def test_a_draft_survives_a_reload_and_a_closed_tab_until_it_is_sent(desk):
    open_note(desk).fill("Likes tea")
    message = desk.locator(".message.theirs")
    message.hover()
    message.get_by_role("button", name="Reply").click()
    style(desk.locator(REPLY), "thought", "Control+b")
    desk.reload()
    expect(desk.locator(REPLY)).to_have_js_property("value", "half a thought")
    desk.locator(REPLY).press("End")
    desk.keyboard.type("!")
    page, url = desk.context.new_page(), desk.url
    with desk.expect_event("close"):
        desk.close(run_before_unload=True)
    page.goto(url)
    expect(page.locator(REPLY)).to_have_js_property("value", "half a thought!")
    expect(page.locator("rich-text strong")).to_contain_text("thought")
    expect(page.locator(".composer")).to_contain_text("In reply to: Where is my parcel?")
    expect(note_box(page)).to_have_value("Likes tea")
    send(page, "A whole thought")
    expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
    page.reload()
    expect(page.locator(".message.ours")).to_have_count(1)
    expect(page.locator(REPLY)).to_have_js_property("value", "")


def test_a_confirmed_reply_does_not_overwrite_another_tabs_new_draft(desk):
    desk.wait_for_function(f"() => {STORED}")
    tab = desk.context.new_page()
    tab.goto(desk.url)
    expect(tab.locator(REPLY)).to_have_js_property("value", "half a thought")
    # The first tab has stored an unconfirmed reply, but not yet its confirmation.
    desk.evaluate("""async () => {
        const { state, workOn } = await import('/assets/state/store.js');
        const { addReply, removeReply } = await import('/assets/state/composer/changes.js');
        const work = workOn(state.route.id);
        work.applyQuietly(addReply, { key: 'key', text: 'sent', state: 'posting' });
        dispatchEvent(new Event('pagehide'));
        work.applyQuietly(removeReply, 'key');
    }""")
    tab.wait_for_function("() => JSON.stringify(localStorage).includes('sent')")
    tab.locator(REPLY).fill("a new thought")
    expect(desk.locator(REPLY)).to_have_js_property("value", "a new thought")


def test_a_second_tab_follows_a_draft_unless_it_goes_to_another_node(desk):
    desk.wait_for_function(f"() => {STORED}")
    tab = desk.context.new_page()
    tab.goto(desk.url)
    expect(tab.locator(REPLY)).to_have_js_property("value", "half a thought")
    wait_connected(tab)
    tab.locator(REPLY).press("Enter")
    expect(desk.locator(REPLY)).to_have_js_property("value", "")

    desk.locator(REPLY).fill("half a thought")
    expect(tab.locator(REPLY)).to_have_js_property("value", "half a thought")
    tab.evaluate("""async (id) => {
        (await import('/assets/state/drafts.js')).releaseDrafts([id]);
    }""", desk.url.rsplit("/", 1)[1])
    desk.wait_for_function(f"() => !{STORED}")
    desk.locator(REPLY).press_sequentially("!")
    expect(desk.locator(REPLY)).to_have_js_property("value", "half a thought!")


def test_an_ended_sign_in_keeps_the_draft_for_its_agent_only(desk, office):
    def expire():
        desk.context.clear_cookies()
        desk.evaluate("dispatchEvent(new HashChangeEvent('hashchange'))")
        expect(desk.get_by_text("Your sign-in has ended")).to_be_visible()

    expire()
    sign_in(office, desk, "Ana")
    expect(desk.locator(REPLY)).to_have_js_property("value", "half a thought")
    expire()
    sign_in(office, desk, "Mia")
    expect(desk.locator(REPLY)).to_have_js_property("value", "")
    assert not desk.evaluate(STORED)


def test_signing_out_deletes_the_drafts_of_all_tabs(desk, office):
    desk.wait_for_function(f"() => {STORED}")
    tab = desk.context.new_page()
    tab.goto(desk.url)
    expect(tab.locator(REPLY)).to_have_js_property("value", "half a thought")
    expect(tab.locator(".belief")).to_have_text("Online")
    desk.get_by_role("button", name="settings and sign-out").click()
    desk.get_by_role("button", name="Sign out").click()
    expect(desk.get_by_text("You are signed out.")).to_be_visible()
    sign_in(office, tab, "Ana")
    expect(tab.locator(REPLY)).to_have_js_property("value", "")
    assert not tab.evaluate(STORED)


def test_typing_in_another_tab_keeps_an_unconfirmed_reply(desk):
    tab = desk.context.new_page()
    tab.goto(desk.url)
    expect(tab.locator(REPLY)).to_have_js_property("value", "half a thought")
    desk.route("**/reply", lambda route: route.abort())
    desk.locator(REPLY).press("Enter")
    expect(desk.get_by_role("button", name="Send again")).to_be_visible()
    expect(tab.locator(REPLY)).to_have_js_property("value", "")
    for text in ["a new thought", ""]:
        tab.locator(REPLY).fill(text)
        expect(desk.locator(REPLY)).to_have_js_property("value", text)
    desk.unroute("**/reply")
    desk.reload()
    wait_connected(desk)
    expect(desk.locator(".log")).to_contain_text("half a thought")
    desk.get_by_role("button", name="Send again").click()
    expect(desk.locator(".message.ours .delivery")).to_have_text("Sent")
    desk.wait_for_function(f"() => !{STORED}")


@pytest.mark.parametrize(("name", "draft"), [("Ana", "half a thought\nand more"), ("Mia", "")])
def test_a_sign_in_that_ends_during_an_upload_keeps_the_caption_for_its_agent(
        desk, office, name, draft):
    def is_upload(url):
        return "/files?" in url

    desk.locator(".composer input[type=file]").set_input_files(
        {"name": "label.pdf", "mimeType": "application/pdf", "buffer": b"%PDF"})
    expect(desk.locator(".composer")).to_contain_text("label.pdf")
    release = hold(desk, is_upload)
    with desk.expect_request(lambda request: is_upload(request.url)):
        desk.locator(REPLY).press("Enter")
    desk.locator(REPLY).fill("and more")
    office.api_of("Ana").send("DELETE", "/api/v1/me/sign-ins")
    sign_in(office, desk, name)
    expect(desk.locator(REPLY)).to_have_js_property("value", draft)

    with desk.expect_request_finished(lambda request: is_upload(request.url)):
        release(lambda route: route.fulfill(status=403, json={"code": "forbidden"}))
    desk.reload()
    expect(desk.locator(".message.theirs")).to_have_count(1)
    expect(desk.locator(REPLY)).to_have_js_property("value", draft)


def test_a_closed_tab_s_reply_is_not_kept_once_it_has_arrived(desk):
    tab = with_prompt_routes(desk.context.new_page())
    tab.goto(desk.url)
    wait_connected(tab)
    expect(tab.locator(REPLY)).to_have_js_property("value", "half a thought")
    tab.route("**/reply", lambda route: route.abort())
    with tab.expect_request("**/reply") as sent:
        tab.locator(REPLY).press("Enter")
    url, body = sent.value.url, sent.value.post_data_json
    expect(desk.locator(REPLY)).to_have_js_property("value", "")
    tab.close()
    assert desk.evaluate(STORED)
    assert desk.request.post(url, data=body, headers={"Origin": desk.evaluate("origin")}).ok
    expect(desk.locator(".message.ours .delivery")).to_have_text("Sent")
    desk.locator(REPLY).fill("a new thought")
    desk.wait_for_function("() => Object.values(localStorage).join().includes('a new thought')")
    assert "half a thought" not in desk.evaluate("Object.values(localStorage).join()")


def test_the_drafts_of_release_0_4_0_are_kept(desk, office):
    url = desk.url
    desk.goto(f"{office.url}/healthz")
    desk.evaluate("""(id) => localStorage.setItem(`draft.${id}`, JSON.stringify({
        at: Date.now(),
        draft: { draft: 'Dear M', draftEntities: [], about: 'Rude', replyTo: null, pending: [] },
    }))""", url.rsplit("/", 1)[1])
    desk.goto(url)
    expect(desk.get_by_role("textbox", name="Note")).to_have_value("Rude")
    expect(desk.locator(REPLY)).to_have_js_property("value", "Dear M")


def test_an_edit_outlasts_the_sign_in_until_it_is_cancelled(desk, office):
    def edit():
        desk.locator(".message.ours").hover()
        desk.locator(".message.ours").get_by_role("button", name="Edit").click()
        return desk.locator("dialog rich-text")

    send(desk, "On Monday")
    expect(desk.locator(".message.ours .delivery")).to_have_text("Sent")
    edit().fill("On Tuesday")
    office.api_of("Ana").send("DELETE", "/api/v1/me/sign-ins")
    sign_in(office, desk, "Ana")
    open_note(desk).fill("Another text")
    desk.keyboard.press("Control+Enter")
    desk.locator(".note-tools").get_by_role("button", name="Edit").click()
    desk.get_by_role("button", name="Cancel").click()
    expect(edit()).to_have_js_property("value", "On Tuesday")
    desk.get_by_role("button", name="Cancel").click()
    expect(edit()).to_have_js_property("value", "On Monday")
