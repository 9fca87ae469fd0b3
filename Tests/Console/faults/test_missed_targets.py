"""A manager is notified once of each missed reply target, also when their node dies."""

import re

from driver.api import Api
from driver.waiting import wait_until
from node_control import elect
from outages import stop_typing
from playwright.sync_api import expect


def test_a_miss_during_a_failover_is_announced_and_an_earlier_one_is_not_repeated(new_office):
    office = new_office(3)
    wait_until("the nodes know each other's URLs",
               lambda: len(office.admin.get("/api/v1/me")["nodes"]) == 3)
    office.admin.put(f"/api/v1/projects/{office.project}", {"replyTargetSeconds": 1})
    leader = office.cluster.leader()
    office.url = leader.url
    page = office.page()
    with page.expect_response("**/api/v1/me/move"):
        office.sign_in(page, office.login, office.password)
    office.customer_writes("Marta", "Hello")
    office.cluster.advance(1)
    expect(page.locator(".toast")).to_contain_text("Reply overdue: Marta")

    settings = f"/api/v1/projects/{office.project}"
    office.admin.put(settings, {"replyTargetSeconds": 3600})
    tom = office.session_of(office.customer_writes("Tom", "Hello"))
    office.cluster.advance(1)
    survivor = Api(next(node.url for node in office.cluster.nodes if node is not leader))
    survivor.sign_in(office.login, office.password)
    session = f"/api/v1/sessions/{tom['id']}"

    def miss_before_the_page_loads(route):
        wait_until("a new leader accepts the target", lambda: survivor.attempt(
            "PUT", settings, {"replyTargetSeconds": 1}).status == 200, 30)
        wait_until("Tom's reply is overdue", lambda: survivor.get(session).get("isOverdue"), 30)
        route.continue_()

    page.route(re.compile(r"^http://[^/]+/(#.*)?$"), miss_before_the_page_loads, times=1)
    stop_typing(page)
    leader.kill()
    elect(office.cluster)
    # Two misses would share the toast "2 sessions need attention".
    expect(page.locator(".toast")).to_contain_text(["Reply overdue: Tom"])
    assert not page.url.startswith(f"{leader.url}/")
    history = survivor.get(f"{session}/history")["items"]
    assert [item["kind"] for item in history] == ["message", "replyTarget"]
