"""A row, history item or card that cannot be drawn shows a placeholder, and the rest works."""

import json
import re

from office import UNDRAWN
from outages import act, online
from playwright.sync_api import expect
from steps import enable_program, open_session, send
from two_sessions import TwoSessions


def damage(page, address, change):
    """Passes the JSON of the matching responses through `change`."""
    def handle(route):
        response = route.fetch()
        data = response.json()
        change(data)
        route.fulfill(response=response, json=data)
    page.route(re.compile(address), handle)


def take_reports(office):
    """The errors were reported, and none of them was uncaught."""
    assert office.errors and all(UNDRAWN in error for error in office.errors), office.errors
    office.errors.clear()


def test_a_session_without_a_message_is_listed(office):
    office.add_agent("Ana")
    enable_program(office)
    page = office.desk_of("Ana")
    user = office.customer_writes("Marta", "Hello")
    chat = {"id": user, "type": "private"}

    def press():
        office.webhook({"callback_query": {
            "id": str(next(office.numbers)), "chat_instance": "1", "data": "roundhouse:agent",
            "from": {"id": user, "is_bot": False, "first_name": "Marta"},
            "message": {"message_id": 1, "date": 1, "chat": chat}}})

    press()
    act(office.api_of("Ana"), office.session_of(user)["id"], "complete")
    press()
    assert office.session_of(user)["lastMessage"] is None
    expect(page.locator(".session.fresh")).to_contain_text("No message")
    page.reload()
    open_session(page, "Marta")
    send(page, "Here I am")
    expect(page.locator(".session")).to_contain_text("Here I am")


def test_a_broken_session_leaves_the_list_working_and_recovers(office):
    desk = TwoSessions(office, is_wired=True)
    page = desk.page
    for broken in desk.cases({"customer": None}, {"tags": 5}, {"unansweredSince": "soon"}):
        expect(page.locator(".panel-person")).to_be_visible()
        expect(page.locator(".session")).to_have_count(2)
        session = {**desk.session(), **broken}
        desk.wire.ends[0].send(
            json.dumps({"type": "session", "index": str(office.admin.index), "session": session}))
        expect(page.locator(".session .undrawn")).to_have_text("This item cannot be shown.")
        expect(page.locator(".log")).to_contain_text("Hello")
        open_session(page, "Second One")
        send(page, "Still working")
        expect(page.locator(".message.ours .delivery")).to_have_text("Sent")
        desk.writes("Again")
        expect(page.locator(".session", has_text="First One")).to_contain_text("Again")
        expect(page.locator(".undrawn")).to_have_count(0)
        take_reports(office)


def test_broken_rows_items_and_cards_in_responses(office):
    office.add_agent("Ana")
    with online(office, "Ana"):
        user = office.customer_writes("First One", "One")
        for text in ("Two", "Three", "Four", "Five"):
            office.customer_writes("First One", text, user)
        office.customer_writes("Second One", "Hello")
    changes = {"Two": {"at": "never"}, "Three": {"location": {}}, "Four": {"kind": "future"}}

    def break_items(data):
        for item in data["items"]:
            item.update(changes.get(item.get("text"), {}))

    def break_rows(data):
        for each in data["items"]:
            if each["customer"]["name"] == "Second One":
                each["customer"] = None

    def prepare(page):
        damage(page, r"/history\?", break_items)
        damage(page, r"/sessions\?", break_rows)
        damage(page, r"/sessions/\d+$", lambda data: data["decision"].update(
            index="999999", candidates=[{}]))

    page = office.desk_of("Ana", prepare=prepare, locale="zh-CN")
    expect(page.locator(".session .undrawn")).to_have_text("无法显示此项。")
    open_session(page, "First One")
    expect(page.locator(".log > li.undrawn")).to_have_count(2)
    for text in ("One", "Future: Four", "Five"):
        expect(page.locator(".log")).to_contain_text(text)
    expect(page.locator(".panel .undrawn")).to_have_count(1)
    expect(page.locator(".panel-person")).to_be_visible()
    office.customer_writes("First One", "Six", user)
    expect(page.locator(".log")).to_contain_text("Six")
    page.unroute_all(behavior="ignoreErrors")
    take_reports(office)


def test_broken_rows_on_the_board_and_in_a_table(office):
    for name in ("First One", "Second One"):
        office.customer_writes(name, "Hello")
    office.cluster.settle()
    page = office.desk_of_admin()
    damage(page, r"/v1/.*board\b", lambda data: data["sessions"][0].update(customer=None))
    damage(page, r"/v1/audit\?", lambda data: data["items"][0].update(at="never"))
    page.evaluate("location.hash = '#/admin/board'")
    expect(page.locator(".boardsessions > li")).to_contain_text(["cannot be shown", "Second One"])
    page.evaluate("location.hash = '#/admin/audit'")
    expect(page.locator("tbody .undrawn")).to_have_count(1)
    expect(page.locator("tbody tr").nth(1)).to_be_visible()
    page.unroute_all(behavior="ignoreErrors")
    take_reports(office)
