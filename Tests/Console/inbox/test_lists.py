"""The session lists: their counts, rows and pages, and the projects that they cover."""

import json
import re
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from accessibility import violations
from playwright.sync_api import expect
from presence import stay_online
from steps import hold, open_session, send, tell_desk

COMPLETED = re.compile(r"/sessions\?list=completed")
LATER_PAGE = re.compile(r"/sessions\?.*cursor=")
LISTS = ("mine", "waiting", "completed", "all", "alerted")
# Scrolls through the whole list, and returns each row's position and session ID.
WALK = """async (total) => {
    const scroll = document.querySelector('.list > .scroll');
    const rows = new Map();
    let most = 0;
    for (scroll.scrollTop = 0; !rows.has(total); scroll.scrollTop += scroll.clientHeight) {
        await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
        const links = scroll.querySelectorAll('.session');
        most = Math.max(most, links.length);
        for (const link of links) rows.set(Number(link.parentNode.ariaPosInSet), link.dataset.id);
    }
    return { most, ids: [...rows].sort((a, b) => a[0] - b[0]).map(([, id]) => id) };
}"""


def join(office, project, *agents):
    """These alone are in a project's list."""
    office.admin.put(f"/api/v1/projects/{project}/members", [
        {"agent": agent, "permissions": ["reply"], "inScope": True} for agent in agents])


def had(office, api, name, project=None):
    """Makes a session that an absent agent has claimed and completed."""
    user = office.customer_writes(name, "Hello", project=project)
    api.act(office.session_of(user), "claim")
    api.act(office.session_of(user), "complete")


def arrive(office, count):
    def write(user):
        office.webhook({"message": {
            "message_id": 1, "date": 1_770_000_000, "text": "Hello",
            "chat": {"id": user, "type": "private"},
            "from": {"id": user, "is_bot": False, "first_name": f"Customer {user}"}}})
    with ThreadPoolExecutor(16) as pool:
        list(pool.map(write, [next(office.numbers) for _ in range(count)]))


def tab(page, name):
    return page.locator(".list .tabs").get_by_role("link", name=name)


def test_counts_cover_exactly_the_sessions_that_the_caller_may_list(office):
    ana = office.add_agent("Ana")
    office.add_agent("Wei")
    office.add_agent("Vic", permissions=("view",))
    office.add_agent("Tia", permissions=("transfer",))
    other = office.add_project(f"Other {office.run}")
    join(office, other, ana)
    apis = {name: office.api_of(name) for name in ("Ana", "Wei", "Vic", "Tia")}
    for name in ("Ana", "Wei", "Wei"):
        had(office, apis[name], "Done Already")
        apis[name].act(office.session_of(office.customer_writes("Still Open", "Hi")), "claim")
    had(office, apis["Ana"], "Done Elsewhere", other)
    arrive(office, 4)
    found = {}
    for name, api in {**apis, "admin": office.admin}.items():
        found[name] = []
        for counts in api.get("/api/v1/session-counts")["items"]:
            found[name].append([counts[which] for which in LISTS])
            assert found[name][-1] == [
                len(api.sessions(which, project=counts["project"])) for which in LISTS]
    assert found == {
        "Ana": [[1, 4, 1, 6, 0], [0, 0, 1, 1, 0]], "Wei": [[2, 4, 2, 8, 0]],
        "Vic": [[0, 4, 3, 10, 0]], "Tia": [[0, 0, 0, 0, 0]],
        "admin": [[0, 4, 3, 10, 0], [0, 0, 1, 1, 0]]}


@pytest.mark.long
def test_3000_sessions_arrive_while_waiting_is_open(office):
    arrive(office, 300)
    page = office.desk_of_admin(at="#/waiting", height=2000)
    expect(tab(page, "Waiting").locator(".count")).to_have_text("300")
    asked = []
    page.on("request", lambda request: "session-counts" in request.url and asked.append(request))
    let_go = hold(page, LATER_PAGE)
    arrive(office, 3000)
    expect(tab(page, "Waiting").locator(".count")).to_have_text("3,300", timeout=15_000)
    expect(tab(page, "All").locator(".count")).to_have_text("3,300")
    assert len(asked) < 30
    # The new sessions are known, but they would follow 250 sessions that are not.
    page.locator(".list > .scroll").evaluate("node => { node.scrollTop = node.scrollHeight; }")
    expect(page.get_by_text("Showing 50 of 3,300")).to_be_in_viewport()
    expect(page.locator(".rows > li").last).to_have_attribute("aria-posinset", "50")
    let_go()
    walked = page.evaluate(WALK, 3300)
    assert walked["ids"] == [session["id"] for session in office.admin.sessions("waiting")]
    assert walked["most"] < 50


def test_the_focus_and_the_visible_rows_stay_while_a_long_list_changes(office):
    arrive(office, 120)
    page = office.desk_of_admin(at="#/all")
    scroll, focused = page.locator(".list > .scroll"), page.locator(".session:focus")
    expect(page.locator(".session").first).to_be_visible()
    page.keyboard.press("ArrowDown")
    for key in ("PageDown", "PageDown", "ArrowDown"):
        page.keyboard.press(key)
    session, place = focused.get_attribute("data-id"), focused.bounding_box()
    arrive(office, 5)
    expect(focused.locator("..")).to_have_attribute("aria-setsize", "125")
    expect(focused).to_have_attribute("data-id", session)
    assert focused.bounding_box() == place
    expect(page.locator('.session[tabindex="0"]')).to_have_count(1)
    assert violations(page) == []
    scroll.evaluate("node => { node.scrollTop = node.scrollHeight; }")
    expect(focused).not_to_be_in_viewport()
    expect(focused).to_have_attribute("data-id", session)
    page.keyboard.press("Home")
    expect(focused.locator("..")).to_have_attribute("aria-posinset", "1")
    expect(focused).to_be_in_viewport()


def test_a_page_that_failed_is_loaded_again_and_a_reload_drops_stale_rows(office):
    office.add_agent("Ana")
    arrive(office, 60)
    sockets = []

    def mute(socket):
        sockets.append(socket)
        socket.connect_to_server().on_message(
            lambda text: json.loads(text)["type"] in ("hello", "agent") and socket.send(text))

    def prepare(page):
        page.route_web_socket(re.compile("/live"), mute)
        page.route(LATER_PAGE, lambda route: route.abort())

    page = office.desk_of_admin(at="#/waiting", prepare=prepare)
    page.locator(".session").first.focus()
    page.keyboard.press("End")
    retry = page.locator(".list").get_by_role("button", name="Try again")
    expect(retry).to_be_visible()
    page.unroute(LATER_PAGE)
    retry.click()
    assert len(page.evaluate(WALK, 60)["ids"]) == 60
    first, *rest = office.admin.sessions("waiting")
    office.api_of("Ana").act(first, "claim")
    sockets[-1].send(json.dumps({"type": "refresh"}))
    expect(tab(page, "Waiting").locator(".count")).to_have_text("59")
    expect(page.locator(".rows > li").last).to_have_attribute("aria-setsize", "59")
    assert page.evaluate(WALK, 59)["ids"] == [session["id"] for session in rest]


def test_unread_marks_survive_a_reload_and_rows_show_drafts_and_tags(inbox):
    page = inbox.ana
    user = inbox.customer_writes("Marta Kowalska", "Hello")
    inbox.customer_writes("Tom Okafor", "Hello")
    marta, unread = page.locator(".session", has_text="Marta"), page.locator(".session.fresh")
    expect(unread).to_have_count(2)
    open_session(page, "Marta Kowalska")
    expect(unread).to_have_count(1)
    tab(page, "Mine").click()
    page.reload()
    expect(unread).to_contain_text("Tom Okafor")
    inbox.customer_writes("Marta Kowalska", "Anybody?", user)
    expect(marta).to_contain_text("Unread, 2 messages without a reply")
    open_session(page, "Marta Kowalska")
    send(page, "Yes")
    expect(marta.locator(".unread")).to_have_count(0)
    expect(page.locator(".rows > li")).to_contain_text(
        ["Needs a reply", "Tom Okafor", "Answered", "Marta Kowalska"])
    page.get_by_role("textbox", name="Reply", exact=True).fill("One more thing")
    open_session(page, "Tom Okafor")
    expect(marta).to_contain_text("Draft: One more thing")
    tell_desk(inbox, tags=["vip", "refund"])
    inbox.admin.post(
        f"/api/v1/sessions/{inbox.session_of(user)['id']}/tags", {"add": ["vip", "refund"]})
    expect(marta.locator(".label-tag")).to_have_count(2)


def test_an_empty_page_does_not_end_a_list(office):
    office.add_agent("Ana")
    had(office, office.api_of("Ana"), "Marta Kowalska")
    page = office.desk_of("Ana")
    page.route(COMPLETED, lambda route: route.fulfill(
        json={"index": "1", "items": [], "next": str(2**62)}), times=3)
    tab(page, "Completed").click()
    expect(page.locator(".session")).to_contain_text("Marta Kowalska")


def test_counts_and_rows_follow_the_project_that_was_chosen_last(office):
    agent = office.add_agent("Ana")
    other = office.add_project(f"Other {office.run}")
    join(office, other, agent)
    ana = office.api_of("Ana")
    had(office, ana, "Marta Kowalska")
    had(office, ana, "Li Na", other)
    for project in (office.project, other):
        office.admin.put(f"/api/v1/projects/{project}", {"claimOnly": True})
    arrive(office, 51)
    office.customer_writes("Zoe Maar", "Hello", project=other)
    page = office.desk_of("Ana")
    tab(page, "Waiting").click()
    expect(page.locator(".tabs .count")).to_have_text(["52", "2"])
    page.locator("select.project").select_option(f"Other {office.run}")
    expect(page.locator(".tabs .count")).to_have_text(["1", "1"])
    expect(page.locator(".session")).to_contain_text("Zoe Maar")
    let_go = hold(page, COMPLETED)
    with page.expect_request(COMPLETED):
        tab(page, "Completed").click()
    page.locator("select.project").select_option(f"Desk {office.run}")
    let_go()
    expect(page.locator(".session")).to_contain_text("Marta Kowalska")
    expect(page.locator(".tabs .count")).to_have_text(["51", "1"])
    # The browser remembers a project that the agent is no longer a member of.
    page.evaluate("localStorage.setItem('project', '999999')")
    page.reload()
    expect(page.locator(".session")).to_have_count(2)


def test_who_joins_a_project_or_leaves_it_sees_that_without_a_reload(inbox):
    agent, page = inbox.ids["Ana"], inbox.ana
    projects = page.locator("select.project")
    expect(projects).to_be_hidden()
    other = inbox.add_project(f"Other {inbox.run}")
    join(inbox, other, agent)
    expect(projects).to_be_visible()
    expect(projects).to_contain_text(f"Other {inbox.run}")
    join(inbox, other)
    expect(projects).to_be_hidden()


RAISE_COUNT_WHEN_PRESSED = """async () => {
    const { state, listChanged } = await import('/assets/state/store.js');
    addEventListener('mousedown', () => {
        // Only drawing the tabs reads this count, and the index keeps a response from replacing it.
        const counts = { project: state.project, get all() { window.isRedrawn = true; return 7; } };
        Object.assign(state.counts, { items: [counts], index: Infinity });
        listChanged();
    }, { once: true });
}"""


def test_a_tab_whose_count_changes_while_it_is_pressed_still_opens(office):
    office.add_agent("Ana", permissions=("view", "reply"))
    page = office.desk_of("Ana")
    tab(page, "All").hover()
    page.evaluate(RAISE_COUNT_WHEN_PRESSED)
    # A press protects its element for only a second, so the page's time stands still.
    now = time.time()
    page.clock.set_fixed_time(now)
    page.clock.pause_at(now)
    page.mouse.down()
    page.clock.run_for(100)
    page.wait_for_function("() => window.isRedrawn")
    # Without the protection, a new element would show the count.
    expect(tab(page, "All").locator(".count")).to_have_count(0)
    page.mouse.up()
    page.clock.resume()
    expect(tab(page, "All")).to_have_attribute("aria-current", "page")


def test_who_leaves_a_project_keeps_none_of_its_sessions(office):
    agent = office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "reply"))
    stay_online(office, "Ana")
    page = office.desk_of("Mia")
    office.customer_writes("Marta Kowalska", "Hello")
    tab(page, "All").click()
    open_session(page, "Marta Kowalska")
    join(office, office.project, agent)
    expect(page.locator(".talk .trouble")).to_be_visible()
    expect(page.locator(".session")).to_have_count(0)
