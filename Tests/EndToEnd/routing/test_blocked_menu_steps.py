"""A customer whose menu step the wallet rule blocks reaches a person."""

import pytest
from desk import Desk
from driver.menus import buttons, end, handover, publish, question
from hurrying import hurry_until
from test_menus import Customer, with_menu

TRON = "TGvpyEEaJHQAoEc22FfE6fFFF4AWDGyi5x"
SPLIT = TRON[:9] + "{customer.phone}"


@pytest.fixture(scope="module")
def cluster(module_cluster):
    return module_cluster(own_telegram=True)


@pytest.mark.parametrize("step", [
    buttons("pay", SPLIT, ("Person", "person")),
    buttons("pay", "Pay", ("Here", f"https://pay.example/{TRON}"), ("Person", "person")),
    end("pay", SPLIT),
], ids=["text", "button", "end"])
def test_the_agent_gets_the_session_with_the_blocked_step(cluster, step):
    desk = with_menu(Desk(cluster, cluster.standin, ["Ana"], project={"reopenSeconds": 0}))
    publish(desk.admin, desk.id, {"start": "ask", "steps": [
        question("ask", "Code?", "text", "phone", "pay"), step, handover("person")]})
    desk.admin.put(f"{desk.project}/moderation", {"rules": [], "wallets": {"action": "block"}})
    customer = Customer(desk)
    customer.sees("Code?")
    customer.writes(TRON[9:])
    assert customer.cause() == "undelivered"
    hurry_until(desk, "the step has failed", lambda: any(
        item.get("failureCode") == "walletBlocked" for item in customer.handed_over()[1]))
    assert customer.received() == ["Code?"]
    desk.close()
