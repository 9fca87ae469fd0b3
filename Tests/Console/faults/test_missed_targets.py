"""A manager is notified once of each missed reply target, also when their node dies."""

import re
import signal

from driver.api import Api
from driver.waiting import wait_until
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
    expect(page.locator(".toast")).to_contain_text("Reply overdue: Marta")

    tom = office.session_of(office.customer_writes("Tom", "Hello"))
    leader.signal(signal.SIGKILL)
    expect(page).not_to_have_url(re.compile(f"^{leader.url}/"), timeout=20_000)
    # Two misses would share the toast "2 sessions need attention".
    expect(page.locator(".toast")).to_contain_text(["Reply overdue: Tom"], timeout=20_000)
    survivor = Api(page.url.split("/#")[0])
    survivor.sign_in(office.login, office.password)
    history = survivor.get(f"/api/v1/sessions/{tom['id']}/history")["items"]
    assert [item["kind"] for item in history] == ["message", "replyTarget"]
