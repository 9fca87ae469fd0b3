"""Transfers to a pool, through the API."""

import pytest
from driver.waiting import wait_until
from sales_team import act, agent_of, arrives, attempt, current, queue, reply, sales_desk, user_of
from test_rules import start_text


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url)


@pytest.fixture
def desk(new_desk):
    """Only Ana is receiving. Wei is the only member of the pool `desk.billing`."""
    desk = sales_desk(new_desk, "Ana", "Noor", "Wei")
    desk.billing = new_pool(desk, "Billing", "Wei", acceptsTransfers=True)
    desk.open_console("Ana")
    return desk


def new_pool(desk, name, member, **fields):
    pool = desk.admin.post(
        f"{desk.project}/pools", {"name": name, "only": {"agents": [desk.ids[member]]}, **fields})
    assert pool["acceptsTransfers"] is fields.get("acceptsTransfers", False)
    return pool["id"]


def transfer_item(desk, session):
    [item] = [
        each for each in desk.admin.history(session["id"]) if each["kind"] == "transferredToPool"]
    return item


@pytest.mark.quick
def test_a_free_member_gets_the_session_and_completion_ends_the_restriction(desk):
    session = arrives(desk)
    for name in ("Noor", "Wei"):
        desk.open_console(name)
    session = act(desk, "Ana", session, "transfer", pool=desk.billing, remark="A refund")
    assert (agent_of(session), session["pool"]["name"]) == ("Wei", "Billing")
    item = transfer_item(desk, session)
    assert [item[key]["name"] for key in ("agent", "pool", "to")] == ["Ana", "Billing", "Wei"]
    assert (item["remark"], item["decision"]["cause"]) == ("A refund", "transfer")
    record = desk.admin.get(f"{desk.project}/assignments", fresh=1)["items"][0]
    assert (record["reason"], record["previous"]["name"]) == ("transfer", "Ana")

    act(desk, "Wei", session, "complete")
    desk.close_console("Wei")
    session = arrives(desk, user=user_of(session))
    assert session["pool"] is None and agent_of(session) in ("Ana", "Noor")


def test_without_a_free_member_the_session_waits_at_its_old_place(desk):
    link = desk.admin.post(
        "/api/v1/links", {"name": "bills", "project": desk.id, "pool": desk.billing})
    session, later = arrives(desk), arrives(desk, start_text(desk, link["code"]))
    act(desk, "Ana", session, "transfer", to="any", pool=desk.billing)
    assert queue(desk) == [session["id"], later["id"]]
    assert "to" not in transfer_item(desk, session)
    desk.open_console("Wei")
    wait_until("Wei has it", lambda: agent_of(current(desk, session)) == "Wei")
    [record] = desk.admin.get(f"{desk.project}/assignments", fresh=1, reason="transfer")["items"]
    assert (record["session"], record["previous"]["name"]) == (session["id"], "Ana")


def test_the_time_of_the_pool_starts_at_the_transfer(desk):
    desk.admin.put(f"/api/v1/pools/{desk.billing}", {"untilSeconds": 20})
    session = arrives(desk)
    desk.open_console("Noor")
    desk.cluster.advance(25)
    act(desk, "Ana", session, "transfer", pool=desk.billing)
    desk.cluster.advance(5)
    assert queue(desk) == [session["id"]]
    desk.cluster.advance_until("the pool's time ends", lambda: not queue(desk))
    assert agent_of(current(desk, session)) == "Noor"


def test_a_transfer_to_a_pool_stops_auto_complete(desk):
    desk.admin.put(desk.project, {"autoCompleteSeconds": 20})
    session = arrives(desk)
    reply(desk.browser("Ana"), session)
    wait_until("the reply is sent", lambda: any(
        each.get("delivery") == "sent" for each in desk.admin.history(session["id"])))
    act(desk, "Ana", session, "transfer", pool=desk.billing)
    desk.cluster.advance(25)
    assert queue(desk) == [session["id"]]


def test_members_see_only_the_pools_that_accept_transfers(desk, new_desk):
    new_pool(desk, "VIP", "Noor")
    path = f"{desk.project}/transfer-pools"
    assert desk.browser("Ana").get(path)["items"] == [{"id": desk.billing, "name": "Billing"}]
    assert new_desk("Zoe").browser("Zoe").attempt("GET", path).status == 404


def test_a_refused_transfer_leaves_the_session_with_its_agent(desk):
    session, ana = arrives(desk), desk.browser("Ana")
    for body in ({"pool": new_pool(desk, "VIP", "Noor")}, {"pool": "999999999"},
                 {"pool": desk.billing, "to": desk.ids["Wei"]}):
        response = attempt(desk, ana, session, "transfer", **body)
        assert (response.status, response.json()["field"]) == (422, "pool")
    alone = new_pool(desk, "Solo", "Ana", acceptsTransfers=True)
    response = attempt(desk, ana, session, "transfer", pool=alone)
    assert (response.status, response.json()["code"]) == (409, "no_candidate")
    response = attempt(desk, desk.browser("Noor"), session, "transfer", pool=desk.billing)
    assert response.json()["code"] == "owned"
    assert agent_of(current(desk, session)) == "Ana"
