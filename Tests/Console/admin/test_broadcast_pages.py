"""Writing, sending and following a broadcast, and what an agent sees of it."""

import os
import subprocess

import pytest
from accessibility import COLOUR_RULES, violations
from driver import menus
from driver.processes import binary
from driver.waiting import wait_until
from office import with_prompt_routes
from playwright.sync_api import expect
from steps import hold, open_session

MARTA = "Marta Kowalska"
OFFER = "Hello {customer}, <b>sale</b>!"
FITS = "node => node.scrollWidth <= node.clientWidth + 1"


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def label(scope, name):
    return scope.get_by_label(name, exact=True)


def figure(page, name):
    return page.locator(".tiles div", has=page.get_by_text(name, exact=True)).locator("dd").first


def prepare(office, names=(MARTA,)):
    """Returns the API path of the broadcasts, a segment of all customers, and their IDs."""
    project = f"/api/v1/projects/{office.project}"
    office.standin.configure(office.bots[office.project], rate_limited=False)
    users = [office.customer_writes(name, "Hello") for name in names]
    segment = office.admin.post(f"{project}/segments", {"name": "Everyone", "filter": {}})["id"]
    wait_until("the customers are listed", lambda: office.admin.get(
        f"{project}/customers", segment=segment)["total"] == len(users))
    return f"{project}/broadcasts", segment, users


def received(office, user):
    """The texts of the bot's messages with buttons."""
    return [each.get("text") or each.get("caption")
            for each in office.chat(user) if each.get("reply_markup")]


def press(office, user, text):
    """The customer presses the newest button with this label."""
    pressed = office.standin.button(office.bots[office.project], user, text)
    office.webhook({"callback_query": {
        "id": str(next(office.numbers)), "chat_instance": "1", "data": pressed["data"],
        "from": {"id": user, "is_bot": False, "first_name": "Marta", "last_name": "Kowalska"},
        "message": {"message_id": pressed["message_id"], "date": 1_770_000_000,
                    "chat": {"id": user, "type": "private"}}}})


def check_page(page, name):
    """The page fits its window, and is accessible in both colour schemes."""
    assert page.locator(".content").evaluate(FITS)
    for scheme, rules in (("dark", COLOUR_RULES), ("light", None)):
        page.emulate_media(color_scheme=scheme)
        assert violations(page, rules) == []
        if folder := os.environ.get("SCREENSHOTS"):
            page.screenshot(path=f"{folder}/broadcast-{name}-{scheme}.png")


@pytest.mark.quick
def test_a_member_with_only_the_permission_sends_and_an_agent_sees_the_answer(office):
    office.add_agent("Ana")
    office.add_agent("Bo", permissions=["broadcast"])
    path, _, (marta, tom) = prepare(office, [MARTA, "Tom Okafor"])
    office.admin.put(f"/api/v1/projects/{office.project}", {"reopenSeconds": 0})
    session = office.session_of(marta)
    office.admin.act(session, "complete")
    menus.publish(office.admin, office.project, {
        "steps": [menus.end("faq", "Ask us")],
        "commands": [{"command": "faq", "description": "FAQ", "step": "faq"}]})
    office.admin.put(f"/api/v1/projects/{office.project}/moderation", {
        "rules": [], "wallets": {"action": "block", "approved": []}})
    page = office.page()
    office.sign_in(page, office.agents["Bo"], f"{office.agents['Bo']}-password")
    expect(page.get_by_role("group", name="Team").get_by_role("link")).to_have_text(["Broadcasts"])
    page.get_by_role("link", name="New broadcast").click()
    button(page, "Send…").click()
    expect(label(page, "Name")).to_be_focused()
    page.keyboard.type("Spring")
    label(page, "Send to").select_option(label="Everyone")
    label(page, "Message").fill("{customer|you} {customer｜朋友} ｛project｝ {customer name} {a b}")
    expect(page.get_by_text("Not a placeholder")).to_have_text(
        "Not a placeholder, so customers see it as typed: "
        "{customer｜朋友} ｛project｝ {customer name}")
    label(page, "Message").fill("{customer}, pay {price} to TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t")
    expect(page.get_by_text("Not a placeholder")).to_contain_text("as typed: {price}")
    button(page, "Save draft").click()
    expect(page.locator(".ps-error")).to_contain_text("Unapproved TRON address")
    label(page, "Message").fill(OFFER)
    expect(page.get_by_text("Not a placeholder")).to_be_hidden()
    page.locator(".mn-picture input").first.set_input_files({
        "name": "a.png", "mimeType": "image/png", "buffer": page.locator(".navbrand").screenshot()})
    expect(page.locator(".mn-chat img")).to_have_js_property("naturalHeight", 48)
    for number, (text, target) in enumerate(
            [("Shop", "Open a URL"), ("Tell me more", "Count as the customer's answer"),
             ("Questions", "Open the menu step “Ask us”")], 1):
        button(page, "Add button").click()
        page.keyboard.type(text)
        label(page, f"Button {number}: target").select_option(label=target)
    button(page, "Add language").click()
    label(page, "Language").select_option(label="Chinese")
    button(page.get_by_role("dialog"), "Add language").click()
    expect(button(page, "Chinese")).to_be_focused()
    label(page, "Message").fill("好" * 1025)
    expect(page.locator(".mn-keys button")).to_have_text(
        ["Shop", "Tell me more", "Questions", "退订"])
    button(page, "Default").click()
    button(page, "Save draft").click()
    expect(button(page, "Chinese")).to_have_attribute("aria-pressed", "true")
    expect(page.locator(".ps-error")).to_contain_text("1,025 characters. Shorten it to 1,024")
    label(page, "Message").fill("特价")
    button(page, "Default").click()
    button(page, "Save draft").click()
    expect(label(page, "Button 1: URL")).to_be_focused()
    check_page(page, "editor")
    page.keyboard.type("https://shop.example.com/")

    button(page, "Trial…").click()
    label(page, "Telegram ID").fill("12")
    page.keyboard.press("Enter")
    expect(page.locator("dialog .ps-error")).to_contain_text("No customer with this ID")
    label(page, "Telegram ID").fill(str(tom))
    page.keyboard.press("Enter")
    wait_until("the trial arrives", lambda: received(office, tom))
    button(page, "Send…").dblclick()
    expect(page.get_by_role("dialog")).to_contain_text("Expected durationAbout")
    button(page, "Send to 2 customers").dblclick()
    expect(page.locator(".bc-status")).to_have_text("Done", timeout=15_000)
    expect(figure(page, "Sent")).to_have_text("2")
    expect(figure(page, "Revenue")).to_have_count(0)
    [stored] = office.admin.get(path)["items"]
    assert stored["text"] == {"default": OFFER, "zh": "特价"}
    assert [each.get("step") or each.get("url") for each in stored["buttons"]] == [
        "https://shop.example.com/", None, "faq"]
    [text] = received(office, marta)
    assert len(received(office, tom)) == 2

    inbox = office.desk_of("Ana")
    press(office, marta, "Tell me more")
    open_session(inbox, MARTA)
    expect(inbox.locator(".event", has_text="answers a broadcast · Spring")).to_contain_text(text)
    press(office, marta, "Unsubscribe")
    expect(inbox.locator(".event", has_text="unsubscribed from broadcasts")).to_be_visible()
    expect(inbox.get_by_text("Unsubscribed by the customer")).to_be_visible()
    if folder := os.environ.get("SCREENSHOTS"):
        inbox.screenshot(path=f"{folder}/broadcast-inbox.png")
    press(office, marta, "Subscribe again")
    expect(inbox.get_by_text("Unsubscribed by the customer")).to_be_hidden()
    open_session(inbox, "Tom Okafor")
    expect(inbox.locator(".sender", has_text="Spring")).to_have_text(
        ["Trial of a broadcast · Spring", "Broadcast · Spring"])
    expect(inbox.get_by_role("link", name="Broadcasts")).to_have_count(0)
    expect(figure(page, "Answered")).to_have_text("1")
    expect(figure(page, "Tell me more")).to_have_text("1")
    expect(page.locator(".tiles button")).to_have_count(0)


def test_a_filter_needs_no_segment_and_a_count_opens_its_customers(office):
    office.add_agent("Bo", permissions=["broadcast"])
    path, _, (marta, tom) = prepare(office, [MARTA, "<b>Tom</b> Okafor"])
    project = f"/api/v1/projects/{office.project}"
    office.admin.put(f"{project}/customer-schema", {"tags": [{"name": "vip"}]})
    office.admin.patch(f"{project}/customers/{tom}/profile", {"tags": ["vip"]})
    office.admin.post("/api/v1/links", {"name": "Poster", "project": office.project})
    page = office.page(at="#/admin/broadcasts/new")
    office.sign_in(page, office.agents["Bo"], f"{office.agents['Bo']}-password")
    label(page, "Name").fill("Spring")
    label(page, "Message").fill("Sale")
    button(page, "Add button").click()
    page.keyboard.type("More")
    label(page, "Button 1: target").select_option(label="Count as the customer's answer")
    button(page, "Send…").click()
    expect(page.locator(".ps-error")).to_contain_text("Choose all customers")
    label(page, "Send to").select_option(label="Customers who match a filter")
    button(page, "Send…").click()
    expect(page.locator(".ps-error")).to_contain_text("Add a filter below")
    for name in ("Source link", "Tag"):
        button(page, "Add filter").click()
        button(page, name).click()
    page.locator(".customers-conditions select").last.select_option("vip")
    expect(page.locator(".customers-conditions select").first).to_contain_text("Poster")
    button(page, "Send…").click()
    expect(page.locator(".ps-error")).to_contain_text("unfinished filter")
    check_page(page, "filter")
    page.locator(".customers-conditions button").first.click()
    button(page, "Send…").click()
    button(page, "Send to 1 customer").click()
    expect(page.locator(".bc-status")).to_have_text("Done", timeout=15_000)
    assert (received(office, marta), received(office, tom)) == ([], ["Sale"])

    [stored] = office.admin.get(path)["items"]
    for locale, width, name in [("zh-CN", 390, "已发送：1"), ("en-US", 1280, "Sent: 1")]:
        page = office.page(width=width, locale=locale, at=f"#/admin/broadcasts/{stored['id']}")
        office.sign_in(page, office.login, office.password)
        expect(page.locator(".bc-fixed select").last).to_have_value("vip")
        check_page(page, f"report-{locale}")
        page.get_by_role("button", name=name).click()
        expect(page.get_by_role("dialog").get_by_role("link")).to_have_text(["<b>Tom</b> Okafor"])
        check_page(page, f"list-{locale}")
    page.get_by_role("dialog").get_by_role("link").click()
    expect(page.locator(".sender", has_text="Spring")).to_be_visible()

    page.goto(f'{office.url}/#/admin/customers?filter={{"withoutTags":["vip"]}}')
    page.get_by_role("link", name="Broadcast to these customers").click()
    label(page, "Name").fill("Others")
    label(page, "Message").fill("Join")
    button(page, "Save draft").click()
    expect(page.get_by_text("Draft saved")).to_be_visible()
    assert office.admin.get(path)["items"][0]["filter"] == {"withoutTags": ["vip"]}


def test_a_broadcast_gets_a_filter_that_was_typed_just_before_the_click(office):
    page = office.desk_of_admin(at='#/admin/customers?filter={"inactiveForDays":30}')
    link = page.get_by_role("link", name="Broadcast to these customers").element_handle()
    label(page, "Inactive for at least: days").evaluate("""(input, link) => {
        input.value = '90';
        input.dispatchEvent(new Event('input', { bubbles: true }));
        link.click();
    }""", link)
    expect(label(page, "Name")).to_be_visible()
    expect(label(page, "Inactive for at least: days")).to_have_value("90")


def test_lost_responses_and_a_second_tab_neither_repeat_nor_lose_a_broadcast(office):
    path, _, [marta] = prepare(office)
    page = office.desk_of_admin(at="#/admin/broadcasts/new", timezone_id="Europe/Berlin")

    def lose(route):
        route.fetch()
        route.abort()

    label(page, "Name").fill("Spring")
    label(page, "Send to").select_option(label="Everyone")
    label(page, "Message").fill("First")
    page.route(f"**{path}", lose, times=1)
    button(page, "Save draft").click()
    expect(page.locator(".mn-toolbar .said")).to_contain_text("No connection")
    label(page, "Message").fill("Second")
    page.keyboard.press("Control+s")
    expect(page.get_by_text("Draft saved")).to_be_visible()
    assert [each["text"] for each in office.admin.get(path)["items"]] == ["Second"]

    other = with_prompt_routes(page.context.new_page())
    other.goto(page.url)
    button(page, "Send…").click()
    expect(page.get_by_role("dialog")).to_be_visible()
    label(other, "Message").fill("Third")
    label(other, "At a set time").check()
    label(other, "Date and time").fill("2020-07-01T09:00")
    button(other, "Schedule…").click()
    expect(other.locator(".ps-error")).to_have_text("Choose a time in the future.")
    label(other, "Date and time").fill("2090-07-01T09:00")
    let_go = hold(other, "**/time-zone?*")
    label(other, "Time zone").select_option("Asia/Shanghai")
    button(other, "Schedule…").click()
    expect(other.get_by_role("dialog")).to_contain_text("1 Jul 2090, 09:00:00 (Asia/Shanghai)")
    let_go()
    button(other, "Schedule").click()
    expect(other.locator(".bc-status")).to_have_text("Scheduled")
    assert office.admin.get(path)["items"][0]["startAt"].startswith("2090-07-01T01:00:00")
    button(other, "Back to draft").click()
    label(other, "Now").check()
    # The first tab has confirmed a text that is no longer the draft's.
    button(page, "Send to 1 customer").click()
    expect(label(page, "Message")).to_have_text("Third")
    label(page, "Message").fill("Fourth")

    button(other, "Send…").click()
    other.route("**/start", lose, times=1)
    button(other, "Send to 1 customer").click()
    expect(other.locator(".bc-status")).to_have_text("Done", timeout=15_000)
    button(page, "Save draft").click()
    button(page, "Save my version as a new draft").click()
    expect(page.get_by_text("Unsaved changes")).to_be_hidden()
    assert [(each["text"], each["state"]) for each in office.admin.get(path)["items"]] == [
        ("Fourth", "draft"), ("Third", "done")]
    assert received(office, marta) == ["Third"]
    button(page, "Delete").click()
    button(page.get_by_role("dialog"), "Delete").click()
    expect(page.locator("tbody tr")).to_contain_text(["Done"])

    page.goto(f"{office.url}/#/admin/audit")
    expect(page.locator("tbody tr").first).to_contain_text("Deleted the broadcast Spring")
    page.goto(f"{office.url}/#/admin/projects/{office.project}/team")
    button(page, "Add member").click()
    page.get_by_role("checkbox", name="Broadcast").check()
    button(page, "Save").click()
    wait_until("the permission is saved", lambda: [
        each for each in office.admin.get(f"/api/v1/projects/{office.project}")["members"]
        if "broadcast" in each["permissions"]])


def test_on_a_phone_a_draft_outlasts_its_node_and_is_paused_and_cancelled(new_office):
    office = new_office(3)
    path, segment, users = prepare(office, [f"Customer {number}" for number in range(150)])
    first = office.admin.post(path, {"name": "春季", "segmentId": segment, "text": "旧"})["id"]
    wait_until("the nodes know each other's URLs",
               lambda: len(office.admin.get("/api/v1/me")["nodes"]) == 3)
    page = office.page(width=390, locale="zh-CN", at=f"#/admin/broadcasts/{first}")
    with page.expect_response("**/api/v1/me/move"):
        office.sign_in(page, office.login, office.password)
    label(page, "消息").fill("春季特价")
    with page.expect_response(lambda response: not response.url.startswith(office.url)
                              and "/api/v1/sessions" in response.url, timeout=30_000):
        office.cluster[1].kill()
    admin = office.admin.at(office.cluster.wait_leader().url)
    # Slow calls keep the broadcast from ending.
    office.standin.configure(office.bots[office.project], delay_milliseconds=4000)
    button(page, "发送…").click()
    expect(page.get_by_role("dialog")).to_be_visible()
    check_page(page, "phone-confirmation")
    button(page, "发送给 150 位客户").click()
    expect(page.locator(".bc-status")).to_have_text("发送中", timeout=20_000)
    # The idle page now opens the console of the node that it uses.
    page.wait_for_url(lambda url: not url.startswith(office.url))
    button(page, "暂停").dblclick()
    expect(page.locator(".bc-status")).to_have_text("已暂停")
    check_page(page, "phone-progress")
    button(page, "继续发送").click()
    button(page, "取消群发").click()
    button(page, "停止发送").click()
    expect(page.locator(".bc-status")).to_have_text("已取消")
    [stored] = admin.get(path, fresh=1)["items"]
    assert (stored["text"], stored["state"]) == ("春季特价", "cancelled")
    arrived = wait_until("a message", lambda: sum(len(received(office, user)) for user in users))
    assert arrived < len(users)
    page.get_by_role("link", name="创建副本").click()
    expect(label(page, "消息")).to_have_text("春季特价")


def test_a_broadcast_that_a_recovery_has_held_is_resumed_only_after_a_warning(new_office):
    office = new_office(1)
    path, segment, _ = prepare(office)
    office.standin.post(f"/standin/bots/{office.bots[office.project]}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 429, "retry_after": 60})
    held = office.admin.post(path, {"name": "Sale", "segmentId": segment, "text": "Sale"})["id"]
    office.admin.post(f"{path}/{held}/start")
    wait_until("it is sending", lambda: office.admin.get(f"{path}/{held}")["state"] == "sending")
    office.cluster.stop()
    subprocess.run([binary("roundhouse"), "recover", "--config", office.cluster[1].path,
                    "--force-new-cluster"], check=True, capture_output=True)
    office.cluster.start()
    for locale, width, resume, warning in [("zh-CN", 390, "继续发送", "哪些客户已退订"),
                                           ("en-US", 1280, "Resume", "who has unsubscribed")]:
        page = office.page(width=width, locale=locale, at=f"#/admin/broadcasts/{held}")
        office.sign_in(page, office.login, office.password)
        expect(page.locator(".bc-status")).to_contain_text(warning)
        check_page(page, f"held-{locale}")
        button(page, resume).click()
        expect(page.get_by_role("dialog")).to_contain_text(warning)
        assert office.admin.get(f"{path}/{held}")["state"] == "paused"
    button(page.get_by_role("dialog"), "Resume").click()
    expect(page.locator(".bc-status")).not_to_contain_text(warning)


def test_a_segment_that_changes_during_the_confirmation_needs_a_new_one(office):
    path, segment, _ = prepare(office)
    draft = office.admin.post(path, {"name": "Sale", "segmentId": segment, "text": "Sale"})["id"]
    page = office.desk_of_admin(at=f"#/admin/broadcasts/{draft}?project={office.project}")
    button(page, "Send…").click()
    expect(button(page, "Send to 1 customer")).to_be_visible()
    office.admin.put(f"/api/v1/projects/{office.project}/segments/{segment}", {
        "name": "Everyone", "filter": {"activeWithinDays": 30}})
    button(page, "Send to 1 customer").click()
    expect(page.get_by_text("The segment has just been changed")).to_be_visible()
    assert office.admin.get(f"{path}/{draft}")["state"] == "draft"
    button(page, "Send…").click()
    button(page, "Send to 1 customer").click()
    expect(page.locator(".bc-status")).to_have_text("Done")


def test_a_filter_takes_a_tag_that_was_added_again_only_when_it_is_saved(office):
    project, wanted = f"/api/v1/projects/{office.project}", {"withoutTags": ["vip"]}
    office.admin.put(f"{project}/customer-schema", {"tags": [{"name": "vip"}]})
    segment = office.admin.post(f"{project}/segments", {"name": "Others", "filter": wanted})["id"]
    draft = office.admin.post(f"{project}/broadcasts", {
        "name": "Spring", "text": "Hi", "filter": wanted})["id"]
    for tags in ([], [{"name": "vip"}]):
        office.admin.put(f"{project}/customer-schema", {"tags": tags})
    page = office.desk_of_admin(at=f"#/admin/broadcasts/{draft}?project={office.project}")
    warning = page.get_by_text("check the filter and save the draft")
    expect(warning).to_be_visible()
    button(page, "Save draft").click()
    expect(warning).to_be_hidden()

    page = office.desk_of_admin(at=f"#/admin/customers?project={office.project}&segment={segment}")
    button(page, "Update segment").click()
    button(page.get_by_role("dialog"), "Save").click()
    expect(page.get_by_text("Segment saved")).to_be_visible()
    assert office.admin.get(f"{project}/segments/{segment}", fresh=1)["problem"] is None
