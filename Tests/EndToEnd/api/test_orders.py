"""The outcomes that share a transaction ID, and payments that have none."""

import time

import pytest
from desk import new_update_id, new_user
from driver import outcomes, telegram
from driver.waiting import wait_until
from hook_receiver import Receiver

SALE = {"type": "sale", "amount": "100", "currency": "USD", "transactionId": "A-1"}


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


@pytest.fixture
def desk(new_desk):
    desk = new_desk("Ana")
    outcomes.enable(desk.admin, desk.id)
    return desk


def path(desk, user):
    return f"/api/v1/projects/{desk.id}/customers/{user}/outcomes"


def refund(amount, name, **changes):
    return {**SALE, "type": "refund", "amount": amount, "refundId": name, **changes}


@pytest.mark.quick("Revenue")
def test_an_order_has_a_lead_a_sale_and_partial_refunds(desk):
    target, receiver = path(desk, new_user()), Receiver()
    desk.admin.post(f"/api/v1/projects/{desk.id}/hooks", {
        "url": receiver.url, "events": ["outcome.recorded"]})
    bodies = [{**SALE, "type": "lead"}, refund("30", "R-1"), SALE, refund("20", "R-2")]
    try:
        recorded = [desk.admin.post(target, body) for body in bodies]
        wait_until("the events arrive", lambda: len(receiver.taken()) == 4)
    finally:
        receiver.close()
    assert [each["refundId"] for each in recorded] == [None, "R-1", None, "R-2"]
    assert [each.document["data"]["outcome"] for each in receiver.taken()] == recorded
    assert [desk.admin.post(target, body) for body in bodies] == recorded
    for body, expected in [
            (refund("31", "R-1"), (409, "transactionId", "unique")),
            (refund("5", "R-3", currency="EUR"), (422, "currency", "conflict")),
            (refund("5", "R-3", transactionId=None), (422, "transactionId", "required")),
            (refund("5", "R-3", type="sale"), (422, "refundId", "conflict")),
            (refund("5", "r" * 256), (422, "refundId", "length")),
            (refund("5", "a\nb"), (422, "refundId", "format"))]:
        answer = desk.admin.attempt("POST", target, body)
        assert (answer.status, answer.json()["field"], answer.json()["rule"]) == expected
    assert desk.admin.get(target)["outcomes"] == recorded[::-1]

    wrong_path, body = path(desk, new_user()), {**SALE, "transactionId": "A-2"}
    wrong = desk.admin.post(wrong_path, body)
    one = f"/api/v1/sessions/{wrong['sessionId']}/outcomes/{wrong['id']}"
    voided = desk.admin.patch(one, {"voided": True})
    assert not desk.admin.post(target, body)["voided"]
    assert desk.admin.post(wrong_path, body) == voided
    assert desk.admin.attempt("PATCH", one, {"voided": False}).status == 409


def test_payments_without_a_charge_id_count_once_per_update(desk):
    users = [new_user(), new_user()]
    for user in users:
        for charge in ("_", "_", "", ""):
            message = {
                "message_id": new_update_id(), "date": int(time.time()),
                "from": {"id": user, "is_bot": False, "first_name": "Customer"},
                "chat": {"id": user, "type": "private"},
                "successful_payment": {
                    "currency": "USD", "total_amount": 500, "telegram_payment_charge_id": charge}}
            update = telegram.update(new_update_id(), "message", message)
            assert [desk.post_update(update).status for _ in range(2)] == [200, 200]
        found = desk.admin.get(path(desk, user), fresh=1)["outcomes"]
        assert [(each["amount"], each["transactionId"]) for each in found] == [("5.00", None)] * 4
