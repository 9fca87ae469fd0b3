"""A bot that cannot receive or send is visible in every member's console."""

import pytest
from accessibility import violations
from driver.waiting import free_ports, wait_until
from playwright.sync_api import expect

CHINESE_PHONE = {"width": 390, "height": 844, "locale": "zh-CN"}


def banner(page):
    return page.locator(".banners [aria-live] .banner")


def wait_problem(office):
    office.cluster.advance_until("the leader reports", lambda: office.admin.get(
        "/api/v1/me")["projects"][0].get("botProblems"), 30)


def test_a_revoked_token_is_shown_after_a_minute_and_only_managers_get_the_cause(office):
    office.add_agent("Ana")
    office.admin.put(f"/api/v1/projects/{office.project}", {"name": "<b>Shop</b>"})
    token = office.tokens[office.project] + "x"
    office.standin.post(f"/standin/bots/{office.bots[office.project]}/revoke", {"token": token})
    wait_problem(office)
    agent = office.desk_of("Ana", locale="en-GB", prepare=lambda page: page.clock.install())
    wait_until("the banner's texts load", lambda: agent.evaluate(
        "async () => (await import('/assets/lib/i18n.js')).has('cutoff.more')"))
    expect(banner(agent)).to_have_count(0)

    office.cluster.advance(60)
    agent.clock.fast_forward(60_000)
    title = "<b>Shop</b>: customers' messages are not arriving, and replies cannot be sent."
    expect(banner(agent)).to_have_text(f"{title} Managers can see the cause.")
    phone = office.desk_of_admin(**CHINESE_PHONE)
    expect(banner(phone)).to_contain_text("Telegram 拒绝了机器人令牌")
    assert phone.evaluate("document.documentElement.scrollWidth") <= CHINESE_PHONE["width"]
    manager = office.desk_of_admin(at="#/admin/board")
    expect(banner(manager)).to_contain_text(f"{title} Telegram rejects the bot's token.")
    assert violations(manager) == []
    banner(manager).get_by_role("link", name="Open the Telegram settings").click()
    expect(manager).to_have_url(f"{office.url}/#/admin/projects/{office.project}/telegram")

    office.admin.put(f"/api/v1/projects/{office.project}", {"token": token})
    for page in (agent, phone, manager):
        expect(banner(page)).to_have_count(0)


@pytest.mark.parametrize(("fault", "reason"), [
    ("flood wait",
     "Telegram limits how fast the bot can write. This waits, and will be sent after"),
    ("outage", "Telegram is not responding. This waits")])
def test_each_held_reply_says_why(office, fault, reason):
    office.add_agent("Ana")
    page, bot = office.desk_of("Ana"), office.bots[office.project]
    user = office.customer_writes("Mia Berg", "Hello")
    session = office.session_of(user)["id"]
    page.goto(f"{office.url}/#/mine/{session}")
    if fault == "outage":
        office.standin.lose_data_centre(bot)
    else:
        office.standin.flood_wait(bot, 3600, [user])
    for text in ("One", "Two", "Three"):
        office.api_of("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": text})
    if fault == "outage":
        wait_problem(office)
    notes = page.locator(".aftermath", has_text=reason)
    expect(notes).to_have_count(2 if fault == "outage" else 3)
    if fault == "outage":
        office.standin.restore_data_centre(bot)
        office.cluster.advance_until("the replies", lambda: len(office.chat(user)) >= 3, 10)
        expect(notes).to_have_count(0)


def test_managers_see_that_polling_stands_in_for_a_broken_webhook(office):
    bot, path = office.bots[office.project], f"/api/v1/projects/{office.project}/webhook"
    office.cluster.advance(1)
    office.admin.post(path, {"url": f"http://127.0.0.1:{free_ports(1)[0]}"})
    office.standin.customer_writes(bot, 4242, "Hello")
    office.cluster.advance_until("the fallback", lambda: office.admin.get(path)["fallback"], 90)
    office.cluster.advance(45)
    manager = office.desk_of_admin(at="#/admin/board")
    expect(banner(manager)).to_contain_text("the bot's webhook is broken. Messages still arrive")
    expect(banner(manager)).to_contain_text("Last error: Connection refused")
    expect(banner(office.desk_of_admin(**CHINESE_PHONE))).to_contain_text("Webhook 出现故障")
    banner(manager).get_by_role("link", name="Open the Telegram settings").click()
    expect(manager.get_by_text("Webhook broken since")).to_be_visible()
    assert violations(manager) == []
