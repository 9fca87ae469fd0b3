"""Outcomes: types, recording by agent, API and Telegram, corrections, events and failover."""

import concurrent.futures
import json
import time

import pytest
from command import admin_json
from desk import Desk, new_update_id, new_user
from driver import outcomes, telegram
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver

SALE = {"type": "sale", "amount": "19.9", "currency": "usd"}


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=3, telegram=standin.url, changes={
        "hooks": {"allowPrivate": True}, "limits": {"evictionSeconds": 1}})


@pytest.fixture(scope="module")
def desk(cluster, standin):
    """Ana gets every session, and Wei cannot see hers."""
    desk = Desk(cluster, standin, ["Ana", "Wei"],
                project={"reopenSeconds": 0, "mode": "onlineFirst"},
                limits={"openLimit": 0, "newPerMinute": 0})
    desk.project = f"/api/v1/projects/{desk.id}"
    desk.types = f"{desk.project}/outcome-types"
    outcomes.enable(desk.admin, desk.id)
    desk.open_console("Ana")
    yield desk
    desk.close()


def path(desk, user):
    return f"{desk.project}/customers/{user}/outcomes"


def writes(desk, user):
    """Returns the session that the customer's message went to."""
    desk.write(user, "Hello")
    return desk.admin.get(f"{desk.project}/customers/{user}/summary", fresh=1)["session"]


def charge(desk, user, kind, currency, amount, node=1):
    """Telegram reports a payment or a refund of the customer's only charge."""
    person = {"id": user, "is_bot": False, "first_name": "Customer"}
    bot = {"id": 7, "is_bot": True, "first_name": "Bot"}
    message = {
        "message_id": new_update_id(), "date": int(time.time()),
        "from": bot if kind == "refunded_payment" else person,
        "chat": {"id": user, "type": "private"},
        kind: {"currency": currency, "total_amount": amount,
               "telegram_payment_charge_id": f"charge-{user}"}}
    body = telegram.update(new_update_id(), "message", message)
    assert desk.post_update(body, node).status == 200


def test_an_agent_records_and_corrects_with_history_audit_and_events(desk):
    user, receiver = new_user(), Receiver()
    hook = desk.admin.post(f"{desk.project}/hooks", {
        "url": receiver.url, "events": ["outcome.recorded", "outcome.corrected"]})
    session = writes(desk, user)["id"]
    ana, wei, target = desk.browser("Ana"), desk.browser("Wei"), f"/api/v1/sessions/{session}"
    try:
        sale = ana.post(f"{target}/outcomes", {**SALE, "transactionId": "A-1"})
        one = f"{target}/outcomes/{sale['id']}"
        euros = ana.patch(one, {"currency": "EUR"})
        wait_until("the events arrive", lambda: len(receiver.taken()) == 2)
    finally:
        desk.admin.attempt("DELETE", f"/api/v1/hooks/{hook['id']}")
        receiver.close()
    assert [sale[key] for key in ("name", "amount", "currency", "source", "agentId")] == [
        "Sale", "19.90", "USD", "agent", desk.ids["Ana"]]
    assert euros == {**sale, "currency": "EUR"}
    events = [(each.document["event"], each.document["data"]["outcome"])
              for each in receiver.taken()]
    assert events == [("outcome.recorded", sale), ("outcome.corrected", euros)]

    for method, refused in [("POST", f"{target}/outcomes"), ("PATCH", one)]:
        assert wei.attempt(method, refused, SALE).status == 404
    assert wei.attempt("GET", path(desk, user)).status == 404
    assert ana.attempt("POST", path(desk, user), SALE).status == 403
    assert ana.attempt("PUT", desk.types, {}).status == 403
    theirs = outcomes.record(desk.admin, desk.id, user, "lead")
    assert ana.attempt("PATCH", f"{target}/outcomes/{theirs['id']}", {"voided": True}).status == 403

    voided = desk.admin.patch(one, {"amount": None, "voided": True})
    assert voided == {**sale, "amount": None, "currency": None, "voided": True}
    assert ana.get(path(desk, user)) == {"outcomes": [theirs, voided], "next": None}
    items = [item["outcome"] for item in ana.history(session) if item["kind"] == "outcome"]
    assert [(item["currency"], item["corrected"]) for item in items] == [
        ("USD", False), ("EUR", True), (None, False), (None, True)]
    lines = [line for line in desk.admin.get("/api/v1/audit")["items"]
             if line["act"] == "correctedOutcome"]
    assert [line["changes"][0]["after"] for line in lines] == ["sale, voided", "sale, 19.90 EUR"]


def test_bad_input_names_its_field_and_changes_nothing(desk):
    target, before = path(desk, new_user()), desk.admin.get(desk.types)
    values = [("amount", value) for value in
              ("-1", "1,5", "0.001", "1" * 14, "", 19.9, -1, True, None, 10 ** 30)]
    values += [("currency", "dollars"), ("currency", None), ("currency", 840), ("type", "gift"),
               ("type", ""), ("transactionId", " "), ("transactionId", "t" * 256),
               ("transactionId", "a\nb")]
    cases = [("POST", target, {**SALE, field: value}, field) for field, value in values]
    cases += [("PUT", desk.types, body, field) for body, field in [
        ({"types": [{"key": "a b", "kind": "sale"}]}, "types[0].key"),
        ({"types": [{"key": "a", "kind": "gift"}]}, "types[0].kind"),
        ({"types": [{"key": "a", "name": " ", "kind": "sale"}]}, "types[0].name"),
        ({"types": outcomes.TYPES[:1] * 2}, "types[1].key"),
        ({"attributionDays": 0}, "attributionDays"),
        ({"payment": "refund"}, "payment"), ({"refund": "gift"}, "refund")]]
    for method, where, body, field in cases:
        answer = desk.admin.attempt(method, where, body)
        assert (answer.status, answer.json().get("field")) == (422, field), body
    assert desk.admin.attempt("PUT", desk.types, {}, {"If-Match": '"1"'}).status == 412
    assert (desk.admin.get(desk.types), desk.admin.get(target)["outcomes"]) == (before, [])


def test_tokens_need_a_scope_that_writes(desk):
    for scope, status in [("read", 403), ("sessions", 201), ("manage", 201)]:
        token = desk.admin.post("/api/v1/tokens", {"name": scope, "scopes": [scope]})["token"]
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        body = json.dumps({**SALE, "amount": 20}).encode()
        answer = request(desk.admin.url, "POST", path(desk, new_user()), headers, body)
        assert answer.status == status, scope
    assert (answer.json()["amount"], answer.json()["source"]) == ("20.00", "api")


@pytest.mark.quick
@pytest.mark.parametrize("has_program, currency, units, amount", [
    (False, "EUR", 1250, "12.50"), (False, "JPY", 1250, "1250"), (True, "XTR", 50, "50")])
def test_telegram_payments_and_refunds_count_once(desk, has_program, currency, units, amount):
    user = new_user()
    desk.admin.put(desk.project, {"botProgram": {"enabled": has_program}})
    desk.wait_known()
    try:
        for kind in ["successful_payment"] * 2 + ["refunded_payment"] * 2:
            charge(desk, user, kind, currency, units)
    finally:
        desk.admin.put(desk.project, {"botProgram": {"enabled": False}})
        desk.wait_known()
    found = desk.admin.get(path(desk, user))["outcomes"]
    assert [each["type"] for each in found] == ["refund", "sale"]
    assert {(each["amount"], each["currency"], each["source"], each["transactionId"])
            for each in found} == {(amount, currency, "telegram", f"charge-{user}")}


def test_export_and_import_carry_the_types(desk, tmp_path):
    document = admin_json(desk.cluster, "export")
    [project] = document["projects"]
    assert project["outcomeTypes"] == {
        "types": outcomes.TYPES, "attributionDays": 30, "payment": "sale", "refund": "refund"}
    project["botUsername"] = "copy_bot"
    project["outcomeTypes"].update(attributionDays=7, refund=None)
    file = tmp_path / "configuration.json"
    file.write_text(json.dumps(document))
    assert admin_json(desk.cluster, "import", file, "--dry-run")["dryRun"]
    admin_json(desk.cluster, "import", file)
    assert admin_json(desk.cluster, "export")["projects"][1] == project
    project["outcomeTypes"].update(types=[], payment=None)
    file.write_text(json.dumps(document))
    admin_json(desk.cluster, "import", file)
    assert admin_json(desk.cluster, "export")["projects"][1] == project


def test_each_transaction_counts_once_through_eviction_and_a_dead_leader(desk):
    cluster, user = desk.cluster, new_user()
    session = writes(desk, user)
    body = {**SALE, "transactionId": f"charge-{user}"}
    first = desk.admin.post(path(desk, user), body)
    desk.admin.act(session, "complete")
    assert writes(desk, user)["id"] != session["id"]

    def all_evicted():
        metrics = request(f"http://{cluster[1].operations}", "GET", "/metrics").body.decode()
        evicted = int(metrics.split("\nroundhouse_sessions_evicted ")[1].split()[0])
        holders = desk.admin.sessions("completed", project=desk.id, state="bot")
        return evicted >= len(holders) + len(desk.admin.sessions("completed", project=desk.id))

    cluster.advance_until("the first session is evicted", all_evicted, within=10)
    assert desk.admin.get(path(desk, user))["outcomes"] == [first]
    desk.close()
    leader = cluster.wait_leader()
    others = [number for number in (1, 2, 3) if cluster[number] is not leader]

    def record(attempt):
        """Two nodes each get every transaction, and are asked until they confirm it."""
        admin = desk.admin.at(cluster[others[attempt % 2]].url)

        def confirmed():
            answer = admin.attempt(
                "POST", path(desk, user), {**SALE, "transactionId": f"{user}-{attempt // 2}"})
            assert answer.status in (201, 503, 504), answer.body
            return answer.status == 201 and answer.json()["id"]

        return wait_until("the outcome is confirmed", confirmed, 60)

    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        answers = pool.map(record, range(40))
        ids = [next(answers) for _ in range(6)]
        leader.kill()
        cluster.advance_until("a leader", cluster.leader)
        ids += answers
    assert ids[::2] == ids[1::2]
    admin = desk.admin.at(cluster[others[0]].url)
    charge(desk, user, "successful_payment", "USD", 1990, others[1])
    assert admin.post(path(desk, user), body) == first
    conflict = admin.attempt("POST", path(desk, new_user()), body)
    assert (conflict.status, conflict.json()["field"]) == (409, "transactionId")
    stored = [each["id"] for each in admin.get(path(desk, user), fresh=1)["outcomes"]]
    assert sorted(stored) == sorted([first["id"], *ids[::2]])
    cluster.start()
