"""Two agents work a short shift on three nodes, and the leader dies in the middle."""

import pytest
from driver.waiting import wait_until
from node_control import lead
from playwright.sync_api import expect
from steps import open_note, read_session, send

MARTA, TOM = "Marta Kowalska", "Tom Okafor"


def act(page, name):
    page.get_by_role("toolbar", name="Session actions").get_by_role(
        "button", name=name, exact=True).click()


@pytest.mark.quick
def test_each_customer_gets_exactly_their_replies(new_office):
    office = new_office(3)
    leader = lead(office.cluster, office.cluster[3])
    for name in ("Ana", "Wei"):
        office.add_agent(name)
    ana, wei = office.desk_of("Ana"), office.desk_of("Wei")
    marta = office.customer_writes(MARTA, "Where is my parcel?")
    tom = office.customer_writes(TOM, "Do you ship to Portugal?")
    expected = {marta: [], tom: []}

    def received(user):
        return [each["text"] for each in office.chat(user) if each["from"] == "bot"]

    def reply(page, user, text):
        send(page, text)
        expected[user].append(text)
        wait_until("the reply arrives", lambda: text in received(user))

    read_session(ana, MARTA)
    reply(ana, marta, "Let me check.")
    open_note(ana).fill("The carrier lost it")
    ana.get_by_role("button", name="Save team note").click()
    expect(ana.locator(".remark")).to_contain_text("The carrier lost it")
    read_session(wei, TOM)

    leader.kill()
    office.cluster.wait_leader()
    office.cluster[1].wait_ready()
    office.customer_writes(TOM, "Or to Spain?", user=tom)
    expect(wei.locator(".message.theirs").last).to_contain_text("Or to Spain?")
    reply(wei, tom, "We ship to both.")

    act(ana, "Transfer")
    ana.get_by_role("dialog").get_by_role("radio", name="Wei").check()
    ana.get_by_role("dialog").get_by_role("button", name="Transfer").click()
    expect(ana.locator(".session")).to_have_count(0)
    read_session(wei, MARTA)
    expect(wei.locator(".remark")).to_contain_text("The carrier lost it")
    reply(wei, marta, "A new parcel is on its way.")
    act(wei, "Complete")
    expect(wei.locator(".session")).to_have_count(1)

    assert {user: received(user) for user in expected} == expected
    assert [office.session_of(user)["state"] for user in expected] == ["completed", "assigned"]
