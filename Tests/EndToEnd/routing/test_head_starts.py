"""Head starts in the queue, through the API."""

import pytest
from desk import new_user
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.menus import buttons, handover, publish
from driver.waiting import wait_until
from sales_team import agent_of, arrives, current, queue, sales_desk, user_of
from test_rules import start_text


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url)


@pytest.fixture
def desk(new_desk):
    """Ana is offline, so every session waits."""
    return sales_desk(new_desk, "Ana")


def new_link(desk, seconds, **fields):
    return desk.admin.post(
        "/api/v1/links", {"name": "ad", "project": desk.id, "headStartSeconds": seconds, **fields})


def through(desk, link, query="", user=None):
    return arrives(desk, start_text(desk, link["code"], query), user)


@pytest.mark.quick
def test_a_head_start_passes_only_those_who_have_waited_less(desk):
    link = new_link(desk, 20)
    old = arrives(desk)
    desk.cluster.advance(25)
    recent, favoured = arrives(desk), through(desk, link)
    assert (favoured["headStartSeconds"], "headStartSeconds" in recent) == (20, False)
    assert queue(desk) == [old["id"], favoured["id"], recent["id"]]


def test_a_head_start_advances_no_timer_and_the_reported_wait_is_real(desk):
    desk.admin.put(desk.project, {
        "assignOffline": {"afterSeconds": 600}, "replyTargetSeconds": 600, "openLimit": 1})
    first, favoured = arrives(desk), through(desk, new_link(desk, 3600))
    desk.cluster.advance(5)
    favoured = current(desk, favoured)
    assert (agent_of(favoured), bool(favoured.get("isOverdue"))) == (None, False)
    assert favoured["waitingSince"] >= first["waitingSince"]
    board = desk.admin.get(f"{desk.project}/board", fresh=1)
    assert board["waitingSince"] == first["waitingSince"]

    desk.open_console("Ana")
    wait_until("Ana has the favoured session", lambda: queue(desk) == [first["id"]])
    desk.cluster.settle()
    wait = desk.admin.get(f"{desk.project}/numbers", fresh=1)["all"]["assignment"]
    assert wait["count"] == 1 and 0 < wait["median"] < 600


def test_a_rule_replaces_the_head_start_of_its_link(desk):
    rules = [{"name": "plan", "value": "free", "project": desk.id},
             {"name": "plan", "value": "basic", "project": desk.id, "headStartSeconds": 60},
             {"name": "plan", "value": "pro", "project": desk.id, "headStartSeconds": 86_400}]
    link = new_link(desk, 600, rules=rules)
    assert link["rules"] == rules
    assert [through(desk, link, f"?plan={plan}")["headStartSeconds"]
            for plan in ("other", "free", "basic", "pro")] == [600, 600, 60, 86_400]
    path = f"/api/v1/links/{link['id']}"
    assert desk.admin.put(path, {"name": "renamed"})["headStartSeconds"] == 600
    assert "headStartSeconds" not in desk.admin.put(path, {"headStartSeconds": 0})


def test_the_largest_head_start_of_the_tags_and_the_link_applies(desk):
    schema = f"{desk.project}/customer-schema"
    desk.admin.put(schema, {"tags": [
        {"name": "Member", "headStartSeconds": 300}, {"name": "VIP", "headStartSeconds": 900}]})
    desk.admin.put(schema, {"tags": [{"name": "Member"}, {"name": "Gold", "previousName": "VIP"}]})
    assert [tag["headStartSeconds"] for tag in desk.admin.get(schema)["tags"]] == [300, 900]

    def tag(user, *tags):
        desk.admin.patch(f"{desk.project}/customers/{user}/profile", {"tags": tags})
        return user

    link = new_link(desk, 600)
    plain = arrives(desk)
    member = through(desk, link, user=tag(new_user(), "Member"))
    gold = through(desk, link, user=tag(new_user(), "Member", "Gold"))
    assert (member["headStartSeconds"], gold["headStartSeconds"]) == (600, 900)
    assert queue(desk) == [gold["id"], member["id"], plain["id"]]
    tag(user_of(plain), "Gold")
    assert queue(desk) == [plain["id"], gold["id"], member["id"]]


def test_a_handover_step_replaces_the_head_start_of_the_link(desk):
    publish(desk.admin, desk.id, {"start": "main", "steps": [
        buttons("main", "Hello", ("Urgent", "urgent"), ("Other", "other")),
        handover("urgent", keywords=["urgent"], headStartSeconds=120),
        handover("other", keywords=["other"])]})
    link = new_link(desk, 600)
    for keyword, seconds in [("urgent", 120), ("other", 600)]:
        through(desk, link, user=(user := new_user()))
        assert arrives(desk, keyword, user)["headStartSeconds"] == seconds


def test_a_bot_program_gives_a_head_start(desk):
    desk.admin.put(desk.project, {"botProgram": {"enabled": True}})
    bot = BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)
    arrives(desk, user=(user := new_user()))
    for wrong in (-1, 86_401, "soon"):
        response = bot.attempt("requestAgent", chat_id=user, head_start=wrong)
        assert response.status == 400 and "head_start" in response.json()["description"]
    assert bot.call("requestAgent", chat_id=user, head_start=900) is True
    assert desk.session_of(user)["headStartSeconds"] == 900


@pytest.mark.parametrize("seconds", [-1, 86_401])
def test_a_head_start_out_of_range_is_refused(desk, seconds):
    wrong, link = {"headStartSeconds": seconds}, {"name": "ad", "project": desk.id}
    rule = {"name": "plan", "value": "pro", "project": desk.id}
    for method, path, body, field in [
            ("POST", "/api/v1/links", link | wrong, ""),
            ("POST", "/api/v1/links", link | {"rules": [rule | wrong]}, "rules[0]."),
            ("PUT", f"{desk.project}/customer-schema", {"tags": [{"name": "VIP"} | wrong]},
             "tags[0]."),
            ("PUT", f"{desk.project}/menu/draft", {"start": "a", "steps": [handover("a", **wrong)]},
             "steps[0].")]:
        response = desk.admin.attempt(method, path, body)
        assert (response.status, response.json()["field"]) == (422, f"{field}headStartSeconds")
