"""Ratings and comments, from the customer's chat to the report, the managers and a webhook."""

import json

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver
from hurrying import press, prompt

RATINGS = {"enabled": True, "delaySeconds": 0}
SETTINGS = {"hooks": {"allowPrivate": True}}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1, own_telegram=True, changes=SETTINGS)


@pytest.fixture
def standin(node):
    return node.standin


def make_desk(cluster, standin, **ratings):
    desk = Desk(cluster, standin, ["Ana"], project={
        "intake": "polling", "assignOffline": {"afterSeconds": 0},
        "ratings": {**RATINGS, **ratings}})
    standin.configure(desk.bot, rate_limited=False)
    return desk


def answered(desk):
    """A new customer whom Ana has answered, and the session."""
    user = new_user()
    desk.standin.set_language(user, "en")
    desk.standin.customer_writes(desk.bot, user, "Help")
    session = wait_until("the session opens", lambda: desk.session_of(user))
    desk.browser("Ana").post(f"/api/v1/sessions/{session['id']}/reply", {"text": "Solved"})
    return user, desk.session_of(user)


def complete(desk, session):
    desk.admin.act(session, "complete")


def steps(api, session):
    return [item["rating"] for item in api.history(session["id"]) if item["kind"] == "rating"]


@pytest.mark.quick("Ratings")
def test_a_poor_rating_reaches_the_report_the_managers_and_a_webhook(node, standin):
    desk, receiver = make_desk(node, standin), Receiver()
    path = f"/api/v1/projects/{desk.id}"
    desk.admin.post(f"{path}/hooks", {
        "url": receiver.url, "events": ["rating.received", "rating.poor"], "includeContent": True})
    (user, session), (other, unrated) = answered(desk), answered(desk)
    for each in (session, unrated):
        complete(desk, each)
    assert [press(desk, user, "2 ★") for _ in range(2)] == ["", ""]
    standin.reply(desk.bot, user, "=Too slow", to=prompt(desk, user))
    wait_until("the events arrive", lambda: len(receiver.events()) == 3)
    receiver.close()
    assert receiver.events()[:2] == ["rating.received", "rating.poor"]
    assert receiver.taken()[2].document["data"]["rating"] == {
        "step": "commented", "score": 2, "poor": True, "comment": "=Too slow"}
    assert desk.session_of(user)["state"] == "completed"
    [mention] = desk.admin.get("/api/v1/me/mentions")["items"]
    assert (mention["session"], mention["rating"]["score"]) == (session["id"], 2)

    node.settle()
    report = desk.admin.get(f"{path}/ratings")
    assert report["all"] == {"asked": 2, "rated": 1, "responseRate": 0.5, "average": 2,
                             "satisfaction": 0, "scores": [0, 1, 0, 0, 0]}
    assert [(each["agent"]["name"], each["figures"]) for each in report["agents"]] == [
        ("Ana", report["all"])]
    assert sum(each["figures"]["asked"] for each in report["periods"]) == 2
    csv = request(node[1].url, "GET", f"{path}/ratings?format=csv", {"Cookie": desk.admin.cookie})
    assert csv.body.decode().splitlines()[2].endswith(",2,1,0.5,2.0,0.0,0,1,0,0,0")
    press(desk, other, "3 ★")
    second_prompt = prompt(desk, other)
    standin.reply(desk.bot, other, "And rude")
    wait_until("the comment", lambda: len(steps(desk.admin, unrated)) == 3)
    node.settle()
    report = desk.admin.get(f"{path}/ratings")
    first = desk.admin.get(f"{path}/ratings/comments", limit=1)
    second = desk.admin.get(f"{path}/ratings/comments", limit=1, cursor=first["next"])
    assert [page["items"][0]["text"] for page in (first, second)] == ["And rude", "=Too slow"]
    assert second["next"] is None
    for part in ("ratings", "ratings/comments"):
        assert desk.browser("Ana").attempt("GET", f"{path}/{part}").status == 403
    assert "Too slow" in json.dumps(desk.admin.get(f"{path}/customers/{user}"))

    desk.admin.put(path, {"ratings": {"enabled": False}})
    assert press(desk, user, "5 ★") == "This button is out of date."
    assert desk.admin.attempt("DELETE", f"{path}/customers/{user}").status == 202
    comments = desk.admin.get(f"{path}/ratings/comments")["items"]
    assert [each["text"] for each in comments] == ["And rude"]
    assert desk.admin.get(f"{path}/ratings")["all"] == report["all"]

    standin.reply(desk.bot, other, "My refund never arrived", to=second_prompt)
    wait_until("it reaches Ana", lambda: desk.session_of(other)["state"] == "assigned")


def test_the_setting_is_checked_merged_and_imported(node, tmp_path):
    question = {"default": "Rate us", "de": "Note?"}
    desk = Desk(node, None, [], project={"ratings": {"question": question}})
    path = f"/api/v1/projects/{desk.id}"
    for field, value in [("poorAtMost", 5), ("delaySeconds", -1), ("thanks", "x" * 1001),
                         ("question", {"not a language": "x"}), ("enabled", "yes")]:
        refusal = desk.admin.attempt("PUT", path, {"ratings": {field: value}})
        assert (refusal.status, refusal.json()["field"]) == (422, f"ratings.{field}")
    wanted = desk.admin.put(path, {"ratings": {"poorAtMost": 3}})["ratings"]
    assert (wanted["question"], wanted["poorAtMost"]) == (question, 3)
    (tmp_path / "export.json").write_text(json.dumps(admin_json(node, "export")))
    desk.admin.put(path, {"ratings": {"question": {**question, "fr": "Avis ?"}}})
    admin_json(node, "import", tmp_path / "export.json")
    assert desk.admin.get(path)["ratings"] == wanted
