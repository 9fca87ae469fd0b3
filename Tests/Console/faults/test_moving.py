"""A page whose node fails moves to another one, and no other page does."""

import base64
import json
import re
import signal
import time

import pytest
from driver.waiting import wait_until
from node_control import elect
from outages import Wire, console, expect_moved, lose, online, reply_box, stop_typing, until
from playwright.sync_api import expect
from steps import open_session, send, style

# Records the theme and the language when the page first has content.
FIRST_PAINT = """new MutationObserver((_, observer) => {
    if (!document.querySelector('main')) return;
    const { dataset, lang } = document.documentElement;
    window.firstPaint = [dataset.theme, lang];
    observer.disconnect();
}).observe(document, { childList: true, subtree: true })"""


@pytest.mark.alone
@pytest.mark.parametrize(("fault", "seconds"), [(signal.SIGKILL, 3), (signal.SIGSTOP, 5)])
def test_the_page_is_usable_on_another_node_within_seconds(new_office, fault, seconds):
    office = new_office(3, quick_elections=True)
    page = console(office, leader=1)
    reply_box(page).fill("half a sentence, “ä 猫”")
    style(reply_box(page), "猫", "Control+b")
    view = page.evaluate("location.hash")
    home, began = office.url.rsplit(":", 1)[1], time.monotonic()
    office.cluster[1].signal(fault)
    # The agent has just typed, so the page connects to another node before it is replaced.
    page.wait_for_event("websocket", lambda socket: f":{home}/" not in socket.url)
    page.wait_for_function("() => document.querySelector('.belief')?.dataset.seen === 'receiving'")
    took = time.monotonic() - began
    expect_moved(page, office)
    expect(reply_box(page)).to_have_js_property("value", "half a sentence, “ä 猫”")
    assert page.evaluate("location.hash") == view
    expect(page.locator("rich-text strong")).to_have_text("猫")
    expect(page.locator(".notice", has_text="Reconnected to")).to_contain_text(
        "Anything typed during the switch is missing")
    send(page, "And the rest")
    expect(page.locator(".message.ours:not(.pending)")).to_contain_text("And the rest")
    assert took < seconds, f"usable after {took:.1f} s"


@pytest.mark.parametrize("ending", ["time", "another page"])
def test_the_warning_about_missing_keys_covers_no_banner_and_ends(new_office, ending):
    office = new_office(3, quick_elections=True)
    page = console(office, leader=1)
    page.clock.install()
    reply_box(page).fill("half a sentence")
    office.cluster[1].kill()
    expect_moved(page, office)
    warning = page.locator(".notice", has_text="Anything typed")
    expect(warning).to_be_visible()
    if ending == "time":
        page.clock.fast_forward(30_000)
    else:
        office.cluster.kill()
        expect(page.locator(".banner", has_text="read-only")).to_be_visible()
        page.wait_for_function("""() => {
            const box = (selector) => document.querySelector(selector).getBoundingClientRect();
            return box('#alerts').top >= box('.banners').bottom;
        }""")
        page.evaluate("location.hash = '#/waiting'")
    expect(warning).to_have_count(0)


def test_read_marks_and_dismissed_warnings_move_along(new_office):
    office = new_office(3)
    project = f"/api/v1/projects/{office.project}"
    # The session that the console opens with must have no timer, so that only one is lost.
    office.admin.put(project, {"firstReplySeconds": 0})
    page = console(office)
    warning = page.locator(".notice.lasting")
    office.add_agent("Wei")
    office.admin.put(project, {"firstReplySeconds": 60})
    office.customer_writes("Lost One", "Hello")
    with online(office, "Wei"):
        office.cluster.advance(61)
        expect(warning).to_contain_text("Reassigned: Lost One")
        office.admin.put(project, {"firstReplySeconds": 0})
    warning.get_by_role("button", name="Dismiss").click()
    for name in ("Read One", "New One", "Open One"):
        office.customer_writes(name, "Hello")
    unread = page.locator(".session.fresh")
    for name, left in (("Read One", 2), ("Open One", 1)):
        open_session(page, name)
        expect(unread).to_have_count(left)
    stop_typing(page)
    office.cluster[1].kill()
    expect_moved(page, office)
    expect(unread).to_contain_text("New One")
    page.evaluate("async () => (await import('/assets/state/notifications.js'), null)")
    page.evaluate("async () => (await import('/assets/state/store.js')).changed()")
    expect(warning.filter(has_text="reassigned")).to_have_count(0)


def test_unsaved_preferences_move_along_and_an_unready_node_costs_no_draft(new_office):
    office = new_office(3)
    page = console(office)
    view = page.evaluate("location.hash")
    page.evaluate("location.hash = '#/admin/account'")
    page.route("**/me/preferences", lambda route: route.fulfill(
        status=503, json={"code": "overloaded", "title": "Overloaded"}))
    page.get_by_label("Theme").select_option("Dark")
    page.get_by_label("Send messages with").select_option("no")
    with page.expect_response("**/api/v1/me/move"):
        page.get_by_label("Language", exact=True).select_option("zh")
    page.evaluate("view => { location.hash = view; }", view)
    box = page.locator(".composer rich-text")
    page.route("**/reply", lose, times=1)
    box.fill("Lost on the way")
    with page.expect_event("requestfailed", lambda request: request.url.endswith("/reply")):
        box.press("Control+Enter")
    box.fill("half a sentence")
    page.add_init_script(FIRST_PAINT)
    page.route("**/sign-in/move", lambda route: route.fulfill(
        status=503, json={"code": "no_quorum", "title": "No quorum"}))
    stop_typing(page)
    office.cluster[1].kill()
    expect(page.locator(".trouble")).to_contain_text("集群未达到法定节点数")
    assert page.evaluate("firstPaint") == ["dark", "zh-Hans"]
    page.unroute("**/sign-in/move")
    page.reload()
    expect_moved(page, office)
    expect(page.locator(".message.pending")).to_contain_text("Lost on the way")
    box.press("Enter")
    expect(box.locator("div")).to_have_count(2)
    expect(box).to_have_text("half a sentence")
    page.reload()
    expect(box).to_have_text("half a sentence")
    assert page.evaluate("firstPaint") == ["dark", "zh-Hans"]


@pytest.mark.alone
def test_an_election_a_hiccup_and_a_lost_quorum_move_no_page(new_office):
    office, wires = new_office(3, quick_elections=True), []
    page = console(office, leader=1, prepare=lambda page: wires.append(Wire(page)))
    [wire] = wires
    page.evaluate("window.isSamePage = true")
    cluster, banner = office.cluster, page.locator(".banner")

    # The connection drops and stays down, but the node responds.
    with page.expect_response(f"{office.url}/readyz"):
        wire.cut()
    wire.mend()

    # The node pauses until the others have a leader without it.
    cluster[1].signal(signal.SIGSTOP)
    until(page, "the others have a leader", lambda: "leader" in (
        cluster[2].status()["role"], cluster[3].status()["role"]))
    cluster[1].signal(signal.SIGCONT)
    cluster[1].wait_ready()

    for number in (2, 3):
        cluster[number].kill()
    until(page, "the node has no leader", lambda: not cluster[1].is_ready())
    page.evaluate("dispatchEvent(new Event('online'))")
    expect(banner).to_contain_text("This node is not ready")
    expect(page.locator(".belief")).to_have_text("Read-only")
    expect(page.get_by_role("button", name="Complete", exact=True)).to_be_disabled()
    cluster[2].start()
    expect(banner).to_be_hidden()
    expect(page.get_by_role("button", name="Complete", exact=True)).to_be_enabled()
    assert page.evaluate("window.isSamePage")


def test_no_page_moves_to_an_unready_node_but_the_banners_link_takes_the_draft(new_office):
    office = new_office(3)
    page = console(office)
    reply_box(page).fill("half a sentence")
    second, third = office.cluster[2], office.cluster[3]
    # The page must not ask node 2 before it has noticed that it is alone.
    page.route(f"{second.url}/readyz", lose)
    third.kill()
    office.cluster[1].kill()
    office.cluster.advance_until("node 2 is not ready", lambda: not second.is_ready())
    with page.expect_response(lambda each: each.url == f"{second.url}/readyz"
                              and each.status == 503):
        page.unroute(f"{second.url}/readyz")
    links = page.locator(".banner").get_by_role("link")
    links.filter(has_text=third.url.removeprefix("http://")).click()
    expect(page.locator(".notice")).to_contain_text("does not respond")
    assert page.url.startswith(office.url)
    links.filter(has_text=second.url.removeprefix("http://")).click()
    expect(page).to_have_url(re.compile(f"^{second.url}/"))
    office.cluster[1].start()
    elect(office.cluster)
    expect(reply_box(page)).to_have_js_property("value", "half a sentence")

    # The draft does not stay behind, where it would return after being sent.
    office.cluster[1].wait_ready()
    page.goto(f"{office.url}/{page.evaluate('location.hash')}")
    expect(page.locator(".message.theirs")).to_have_count(1)
    expect(reply_box(page)).to_have_js_property("value", "")


def test_a_forged_link_signs_nobody_in_and_plants_nothing(office):
    office.add_agent("Ana")
    session = office.session_of(office.customer_writes("Marta Kowalska", "Hello"))["id"]
    ticket = office.api_of("Ana").post("/api/v1/me/move", {})["ticket"]
    luggage = base64.urlsafe_b64encode(json.dumps({
        "ticket": ticket, "agent": office.ids["Ana"], "isAccepted": True,
        "choices": {"theme": "dark"}, "talks": {session: {"draft": "not mine"}},
    }).encode()).decode().rstrip("=")
    victim = office.page(at=f"#/mine/{session}?move={luggage}")
    office.sign_in(victim, office.agents["Ana"], f"{office.agents['Ana']}-password")
    expect(victim.locator(".message.theirs")).to_have_count(1)
    expect(reply_box(victim)).to_have_js_property("value", "")
    expect(victim.locator("html")).to_have_attribute("data-theme", "auto")
    assert "move" not in victim.url


def test_an_unassignment_that_could_still_be_undone_moves_along(new_office):
    office = new_office(3)
    page = console(office)
    page.get_by_role("button", name="Unassign").click()
    office.cluster[1].kill()
    expect_moved(page, office)
    admin = office.admin.at(office.cluster[2].url)
    wait_until("the session waits", lambda: admin.sessions("waiting"))
