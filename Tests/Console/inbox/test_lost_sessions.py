"""What agents are told before and after a timer takes a session from them."""

import accessibility
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session


def configure(office, **settings):
    office.admin.put(f"/api/v1/projects/{office.project}", settings)


def test_an_agent_who_is_away_is_warned_and_then_told_why_and_keeps_the_draft(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    configure(office, reassignWhenAway=True, goneSeconds=60)
    ana = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello?")
    office.desk_of("Wei")
    open_session(ana, "Marta Kowalska")
    ana.get_by_role("textbox", name="Reply", exact=True).fill("Your parcel is on its way")
    ana.goto(f"{office.url}/#/mine")
    office.api_of("Ana").put("/api/v1/me/presence", {"away": True})
    office.cluster.advance(30)
    expect(ana.locator(".toast", has_text="unless you return: Marta Kowalska")).to_be_visible()
    expect(ana.locator(".session")).to_contain_text("Will be reassigned at")

    configure(office, goneSeconds=1)
    notice = ana.locator(".notice.lasting")
    expect(notice).to_contain_text("Reassigned: Marta Kowalska")
    expect(notice).to_contain_text("while you were away")
    notice.get_by_role("button", name="Show draft").click()
    expect(ana.locator(".trouble")).to_contain_text("This session was reassigned")
    expect(ana.locator(".kept")).to_contain_text("Your parcel is on its way")
    assert accessibility.violations(ana) == []
    ana.reload()
    expect(ana.locator(".kept")).to_contain_text("Your parcel is on its way")
    expect(ana.locator(".trouble")).to_contain_text("while you were away")
    expect(notice).to_have_count(0)


def test_the_warning_shows_in_an_open_conversation_on_a_phone(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    configure(office, reassignWhenAway=True, goneSeconds=60, replyTargetSeconds=3600)
    phone = office.desk_of("Ana", width=390, height=844)
    office.customer_writes("Marta Kowalska", "Hello?")
    office.desk_of("Wei")
    open_session(phone, "Marta Kowalska")
    office.api_of("Ana").put("/api/v1/me/presence", {"away": True})
    office.cluster.advance(30)
    warning = phone.locator("strong.waits", has_text="Moves at")
    expect(warning).to_be_in_viewport(ratio=0.9)


def test_an_agent_who_was_offline_is_told_on_their_return(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    configure(office, goneSeconds=60)
    ana = office.desk_of("Ana")
    users = [office.customer_writes(f"Customer {number}", "Hello?") for number in range(3)]
    office.desk_of("Wei")
    ana.close()
    wait_until("Ana is offline", lambda: office.admin.get(
        f"/api/v1/agents/{office.ids['Ana']}")["presence"] == "offline")
    office.cluster.advance(60)
    wait_until("the moves", lambda: all(
        office.session_of(user)["owner"]["name"] == "Wei" for user in users))
    phone = office.desk_of("Ana", width=390, height=844, locale="zh-CN")
    expect(phone.locator(".notice.lasting")).to_have_text(
        "你的 3 个会话已重新分配你离线期间，客户一直在等待。")


def test_a_refused_transfer_names_the_reason_against_each_colleague(inbox):
    inbox.add_agent("Wei")
    inbox.open_chat()
    page = inbox.ana
    page.get_by_role("button", name="Transfer").click()
    expect(page.get_by_role("dialog")).to_contain_text("Wei")
    page.get_by_role("dialog").get_by_role("button", name="Transfer").click()
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("Wei: Never signed in")


def test_a_warning_covers_neither_the_header_nor_a_notice(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello?")
    open_session(page, "Marta Kowalska")
    page.evaluate("""async () => {
        const { progress, warn } = await import('/assets/lib/notice.js');
        warn('Reassigned: Tom', 'The customer got no first reply in time.');
        progress('Waiting');
    }""")
    for width in (900, 375):
        page.set_viewport_size({"width": width, "height": 667})
        head, warning, notice = (page.locator(part).bounding_box()
                                 for part in (".talk .head", ".notice.lasting", ".notice.progress"))
        assert head["y"] + head["height"] <= warning["y"] < 150
        assert warning["y"] + warning["height"] <= notice["y"]
