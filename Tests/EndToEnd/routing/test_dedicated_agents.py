"""Customers who keep their agent, through the API."""

import contextlib
import csv
import json

import pytest
from desk import new_user
from driver import outcomes
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver
from sales_team import act, agent_of, arrives, attempt, current, reply, sales_desk, user_of


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


@pytest.fixture
def desk(new_desk):
    """Ana and Wei are receiving, and Ana is next."""
    desk = sales_desk(new_desk, "Ana", "Wei", dedicatedAgents=True)
    desk.open_consoles()
    return desk


def name_of(agent):
    return agent and agent["name"]


def profile_path(desk, user):
    return f"{desk.project}/customers/{user}/profile"


def dedicated(desk, user):
    return name_of(desk.admin.get(profile_path(desk, user), fresh=1)["dedicatedAgent"])


def dedicate(desk, user, name):
    """A manager sets the dedicated agent, or clears it for None. Returns the customer."""
    desk.admin.patch(profile_path(desk, user), {"dedicatedAgent": desk.ids.get(name, "")})
    return user


def answered(desk):
    """The session of a new customer whom Ana has answered, and that customer."""
    session = arrives(desk)
    assert agent_of(session) == "Ana"
    reply(desk.browser("Ana"), session)
    return session, user_of(session)


def listed(desk, **conditions):
    """The dedicated agents of the customers who match a filter."""
    desk.cluster.settle()
    page = desk.admin.get(f"{desk.project}/customers", filter=json.dumps(conditions), fresh=1)
    return {int(each["id"]): name_of(each["dedicatedAgent"]) for each in page["items"]}


def upload(desk, file, query=""):
    """Imports customers. Returns the preview, or the last line of the progress."""
    headers = {**desk.admin.browser_headers(), "Content-Type": "text/csv"}
    response = request(
        desk.admin.url, "POST", f"{desk.project}/customers/import{query}", headers, file)
    assert response.status == 200, response.body
    return json.loads(response.body.splitlines()[-1])


def run(desk, **body):
    """Runs an action on many customers, and returns it when it is done."""
    desk.cluster.settle()
    path = f"{desk.project}/customer-actions"
    path += "/" + desk.admin.post(path, body)["id"]
    wait_until("the action is done", lambda: desk.admin.get(path)["state"] == "done")
    return desk.admin.get(path)


@pytest.mark.quick
def test_a_customer_returns_to_their_first_agent_after_a_colleague_has_covered(desk):
    session = arrives(desk)
    user, ana = user_of(session), desk.browser("Ana")
    assert (agent_of(session), dedicated(desk, user)) == ("Ana", None)
    reply(ana, session)
    assert dedicated(desk, user) == "Ana"
    assert current(desk, session)["profileRevision"] != session.get("profileRevision")
    act(desk, "Ana", session, "complete")

    ana.put("/api/v1/me/presence", {"away": True})
    assert agent_of(arrives(desk, user=user)) == "Wei"
    reply(desk.browser("Wei"), session)
    act(desk, "Wei", session, "complete")
    ana.put("/api/v1/me/presence", {"away": False})
    assert (agent_of(arrives(desk, user=user)), dedicated(desk, user)) == ("Ana", "Ana")
    record = desk.admin.get(f"{desk.project}/assignments", fresh=1)["items"][0]
    assert (record["method"], record["reason"]) == ("dedicatedAgent", "reopen")


def test_the_dedicated_agent_ignores_the_rate_limit_but_not_the_open_limit(desk):
    desk.admin.put(desk.project, {"newPerMinute": 1, "openLimit": 2})
    sessions = [arrives(desk, user=dedicate(desk, new_user(), "Wei")) for _ in range(3)]
    assert [(agent_of(each), current(desk, each)["decision"]["method"]) for each in sessions] == [
        ("Wei", "dedicatedAgent"), ("Wei", "dedicatedAgent"), ("Ana", "mode")]


def test_stepping_in_makes_nobody_the_dedicated_agent(desk):
    session = arrives(desk)
    reply(desk.admin, session)
    act(desk, "Ana", session, "complete")
    assert agent_of(act(desk, "Wei", session, "reopen")) == "Wei"
    reply(desk.browser("Wei"), session)
    assert dedicated(desk, user_of(session)) is None


def test_only_a_manager_changes_it_and_only_while_the_setting_is_on(desk):
    session, user = answered(desk)
    path, change = profile_path(desk, user), {"dedicatedAgent": desk.ids["Wei"]}
    assert desk.browser("Ana").attempt("PATCH", path, change).status == 403
    for wrong in ("Wei", desk.admin.get("/api/v1/me")["agent"]["id"]):
        response = desk.admin.attempt("PATCH", path, {"dedicatedAgent": wrong})
        assert (response.status, response.json()["field"]) == (422, "dedicatedAgent")
    assert dedicated(desk, dedicate(desk, user, None)) is None
    assert desk.admin.patch(path, change)["dedicatedAgent"] == {
        "id": desk.ids["Wei"], "name": "Wei"}
    assert agent_of(current(desk, session)) == "Ana", "an open session keeps its agent"
    act(desk, "Ana", session, "complete")

    desk.admin.put(desk.project, {"dedicatedAgents": False})
    assert "dedicatedAgent" not in desk.admin.get(path)
    response = desk.admin.attempt("PATCH", path, change)
    assert (response.status, response.json()["field"]) == (422, "dedicatedAgent")
    assert agent_of(arrives(desk, user=user)) == "Ana"
    desk.admin.put(desk.project, {"dedicatedAgents": True})
    assert dedicated(desk, user) == "Wei"


def test_a_transfer_passes_the_customer_on_only_if_their_agent_asks(desk):
    session, user = answered(desk)
    act(desk, "Ana", session, "transfer", to=desk.ids["Wei"])
    reply(desk.browser("Wei"), session)
    assert dedicated(desk, user) == "Ana"
    assert attempt(desk, desk.browser("Wei"), session, "transfer", to=desk.ids["Ana"],
                   passCustomer=True).status == 403
    act(desk, "Wei", session, "transfer", to=desk.ids["Ana"])
    response = attempt(desk, desk.browser("Ana"), session, "transfer", to="any", passCustomer=True)
    assert (response.status, response.json()["field"]) == (422, "passCustomer")
    session = act(desk, "Ana", session, "transfer", to=desk.ids["Wei"], passCustomer=True)
    assert (agent_of(session), dedicated(desk, user)) == ("Wei", "Wei")


def test_an_import_sets_clears_or_keeps_it(desk):
    for user in (14, 15):
        dedicate(desk, user, "Ana")
    cells = [desk.seeded.agents[0]["login"], "Wei", desk.ids["Wei"], "(none)", "", "Nobody"]
    rows = [f"{user},{cell}\n" for user, cell in enumerate(cells, 11)]
    file = "".join(["telegramId,dedicatedAgent\n", *rows]).encode()
    preview = upload(desk, file, "?preview=1")
    assert [row.get("dedicatedAgent") for row in preview["sample"]] == [
        "Ana", "Wei", "Wei", "(none)", None]
    assert [(row["value"], row["reason"]) for row in preview["rejected"]] == [
        ("Nobody", "unknown_agent")]
    assert upload(desk, file)["done"]
    assert listed(desk) == {11: "Ana", 12: "Wei", 13: "Wei", 14: None, 15: "Ana"}
    assert listed(desk, dedicatedAgent=desk.ids["Wei"]) == {12: "Wei", 13: "Wei"}
    assert listed(desk, dedicatedAgent="none") == {14: None}


def test_an_exported_list_restores_the_dedicated_agents(desk):
    customers = {dedicate(desk, new_user(), name): name for name in ("Ana", "Wei")}
    assert listed(desk) == customers
    file = desk.admin.send("GET", f"{desk.project}/customers?format=csv").body
    assert [row[-1] for row in csv.reader(file.decode().splitlines())] == [
        "dedicatedAgent", *(agent["login"] for agent in desk.seeded.agents)]
    assert run(desk, action="clearDedicatedAgent", filter={})["changed"] == 2
    assert listed(desk) == dict.fromkeys(customers)
    assert upload(desk, file)["updated"] == 2
    assert listed(desk) == customers


def test_a_manager_hands_over_the_customers_of_an_agent_who_has_left(desk):
    users = [dedicate(desk, new_user(), name) for name in ("Ana", "Ana", "Wei")]
    desk.admin.put(f"{desk.project}/members", [
        {"agent": desk.ids["Wei"], "permissions": ["reply"]}])
    theirs = {"dedicatedAgent": desk.ids["Ana"]}
    assert listed(desk, **theirs) == dict.fromkeys(users[:2], "Ana")
    for wrong in ({}, {"agent": desk.ids["Ana"]}):
        assert desk.admin.attempt("POST", f"{desk.project}/customer-actions", {
            "action": "setDedicatedAgent", "filter": theirs, **wrong}).status == 422
    action = run(desk, action="setDedicatedAgent", agent=desk.ids["Wei"], filter=theirs)
    assert (action["agent"]["name"], action["total"], action["changed"]) == ("Wei", 2, 2)
    assert listed(desk) == dict.fromkeys(users, "Wei")


def test_the_event_names_the_old_and_the_new_agent(desk):
    desk.admin.put(f"{desk.project}/customer-schema", {"tags": [{"name": "VIP"}]})
    with contextlib.closing(Receiver()) as receiver:
        hook = desk.admin.post(
            f"{desk.project}/hooks", {"url": receiver.url, "events": ["customer.updated"]})
        _, user = answered(desk)
        dedicate(desk, user, "Wei")
        dedicate(desk, user, None)
        desk.admin.patch(profile_path(desk, user), {"addTags": ["VIP"]})
        wait_until("the events arrive", lambda: len(receiver.taken()) == 4)
        desk.admin.send("DELETE", f"/api/v1/hooks/{hook['id']}")
    *changes, tagged = [call.document["data"] for call in receiver.taken()]
    assert [(name_of(each["previousDedicatedAgent"]), name_of(each["dedicatedAgent"]))
            for each in changes] == [(None, "Ana"), ("Ana", "Wei"), ("Wei", None)]
    assert not {"dedicatedAgent", "previousDedicatedAgent"} & set(tagged)


def test_revenue_can_credit_the_dedicated_agent_at_the_time_of_the_sale(desk):
    def sell(user, amount, **fields):
        sale = outcomes.record(desk.admin, desk.id, user, amount=amount, currency="USD", **fields)
        desk.cluster.advance(1)
        return sale

    def revenue(**query):
        report = desk.admin.get(f"{desk.project}/links/report", fresh=1, **query)["outcomes"]
        return {name_of(row["agent"]): each["net"]
                for row in report["agents"] for each in row["figures"]["revenue"]}

    outcomes.enable(desk.admin, desk.id)
    session, user = answered(desk)
    sell(user, "10")
    act(desk, "Ana", session, "transfer", to=desk.ids["Wei"])
    desk.cluster.advance(1)
    during_cover = sell(user, "20")["at"]
    dedicate(desk, user, "Wei")
    sell(user, "40")
    sell(user, "80", happenedAt=during_cover)
    sell(new_user(), "5")
    assert revenue() == revenue(agentCredit="serving") == {
        "Ana": "10.00", "Wei": "140.00", None: "5.00"}
    assert revenue(agentCredit="dedicated") == {"Ana": "110.00", "Wei": "40.00", None: "5.00"}
    assert desk.admin.attempt("GET", f"{desk.project}/links/report?agentCredit=x").status == 422


def test_it_is_exported_and_erased_with_the_profile(desk):
    _, user = answered(desk)
    path = f"{desk.project}/customers/{user}"
    for is_on in (False, True):
        desk.admin.put(desk.project, {"dedicatedAgents": is_on})
        assert desk.admin.get(path, fresh=1)["profile"]["dedicatedAgent"]["name"] == "Ana"
    assert desk.admin.attempt("DELETE", path).status == 202
    desk.cluster.advance_until("the profile is erased", lambda: (
        dedicated(desk, user) is None and not listed(desk, dedicatedAgent=desk.ids["Ana"])))
    assert agent_of(arrives(desk, user=user)) == "Wei"
