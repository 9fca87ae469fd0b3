"""A customer who is erased: nothing that was said is found any more, at any node, in any file."""

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from node_control import restart

# A short log that is cut behind an erasure at once.
AT_ONCE = {"limits": {"trailingEntries": 100, "erasureMinutes": 0}}
WORDS = ("hexenwort", "antwortwort", "notizwort", "anmerkungswort", "Fuchsbrowser", "wegweiser")
FILES = ("state.db", "search.db", "reports.db", "journal.db", "log.db", "spool.db")


@pytest.fixture(scope="module")
def desk(module_cluster):
    """A cluster of its own, with a project whose agent sees everything."""
    cluster = module_cluster(nodes=3, changes=AT_ONCE)
    desk = Desk(
        cluster, None, ["Ana"], permissions=("view", "reply", "transfer"), links=("poster",))
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"tags": ["vip"]})
    desk.open_console("Ana")
    yield desk
    desk.close()


def talk(desk, user):
    """A conversation with everything that can be said; gives the session."""
    answer = request(
        desk.cluster[1].url, "GET", f"/{desk.links['poster']}?utm_source=mail&who=wegweiser",
        {"User-Agent": "Fuchsbrowser/7"})
    token = answer.headers["Location"].partition("start=")[2]
    desk.write(user, f"/start {token}")
    desk.write(user, "hexenwort in a message")
    session = desk.session_of(user)["id"]
    ana = desk.browser("Ana")
    ana.post(f"/api/v1/sessions/{session}/reply", {"text": "antwortwort in a reply"})
    ana.post(f"/api/v1/sessions/{session}/notes", {"text": "notizwort in a note"})
    ana.post(f"/api/v1/sessions/{session}/remarks", {"text": "anmerkungswort in a remark"})
    ana.post(f"/api/v1/sessions/{session}/tags", {"add": ["vip"]})
    path = f"/api/v1/projects/{desk.id}/customers/{user}"
    wait_until(
        "the click has arrived",
        lambda: desk.admin.get(path, fresh=1)["sessions"][-1]["links"][0]["click"])
    return session


def erase(desk, user):
    """Begins an erasure; gives its path."""
    answer = desk.admin.attempt("DELETE", f"/api/v1/projects/{desk.id}/customers/{user}")
    assert answer.status == 202, answer.body
    return f"/api/v1/projects/{desk.id}/erasures/{answer.json()['id']}"


def wait_done(desk, path):
    """Skips time until every node says that nothing is left; gives the erasure."""
    def done():
        erasure = desk.admin.get(path, fresh=1)
        return erasure if erasure["done"] else None
    return desk.cluster.advance_until("it is erased on every node", done)


def everything(desk, node, session):
    """All that a node's API tells of the project, as text."""
    ana = desk.browser("Ana", node)
    admin = desk.admin.at(desk.cluster[node].url)
    parts = [
        ana.get("/api/v1/notes", fresh=1), ana.history(session), desk.all_sessions(node),
        [each for each in admin.export_sessions() if each["project"] == desk.id],
        [ana.get("/api/v1/search", text=word)["items"] for word in WORDS[:4]],
    ]
    links = [each for each in admin.get("/api/v1/links")["items"] if each["project"] == desk.id]
    parts += [admin.get(f"/api/v1/links/{link['id']}/clicks") for link in links]
    return str(parts)


def number_in(node, user):
    """Whether a customer's number is in a node's log."""
    rest, written = 2 * user, b""
    while rest > 127:
        written += bytes([rest & 127 | 128])
        rest >>= 7
    written += bytes([rest])
    return any(written in path.read_bytes() for path in node.data.glob("log.db*"))


def words_in(node):
    """Which of the words are in which of a node's files."""
    found = []
    for name in FILES:
        for path in sorted(node.data.glob(f"{name}*")):
            content = path.read_bytes()
            found += [(path.name, word) for word in WORDS if word.encode() in content]
    return found


@pytest.mark.quick
def test_nothing_that_was_said_is_found_at_any_node_or_in_any_file(desk):
    user, other = new_user(), new_user()
    session = talk(desk, user)
    desk.write(other, "another customer's word")
    ana = desk.browser("Ana")
    before = ana.history(session)
    desk.cluster.settle()
    assert ana.get("/api/v1/search", text="hexenwort")["items"]
    erasure = wait_done(desk, erase(desk, user))
    assert erasure["sessions"] == 1 and int(erasure["customer"]) < 0
    assert sorted(each["node"] for each in erasure["nodes"]) == ["1", "2", "3"]
    desk.cluster.wait_level()
    for node in (1, 2, 3):
        told = everything(desk, node, session)
        assert not [word for word in WORDS if word in told]
        assert str(user) not in told
        assert "another customer's word" in told
        wait_until("the files have no word of it", lambda: not words_in(desk.cluster[node]), 30)
        status = desk.cluster[node].status()
        assert status["erasedThrough"] >= int(erasure["finishedIndex"])
        assert status["base"] >= int(erasure["finishedIndex"])
    after = ana.history(session)
    assert [item["at"] for item in after][:len(before)] == [item["at"] for item in before]
    decisions = [item for item in after if item.get("decision")]
    assert decisions and decisions[0]["decision"]["chosen"]["name"] == "Ana"


def test_a_click_that_led_here_keeps_its_campaign_alone(desk):
    user = new_user()
    talk(desk, user)
    wait_done(desk, erase(desk, user))
    [link] = [each for each in desk.admin.get("/api/v1/links")["items"]
              if each["project"] == desk.id]
    clicks = desk.admin.get(f"/api/v1/links/{link['id']}/clicks", fresh=1)["items"]
    assert clicks
    for click in clicks:
        assert click["utm"]["source"] == "mail" and click["query"] == "utm_source=mail"
        assert not click["address"] and not click["language"] and not click["fingerprint"]


def test_who_was_erased_and_writes_again_is_somebody_new(desk):
    user = new_user()
    first = talk(desk, user)
    path = erase(desk, user)
    desk.write(user, "hello again")
    second = desk.session_of(user)
    assert second["id"] != first
    wait_done(desk, path)
    customer = f"/api/v1/projects/{desk.id}/customers/{user}"
    for node in (1, 2, 3):
        api = desk.admin.at(desk.cluster[node].url)
        assert [each["id"] for each in api.get(customer, fresh=1)["sessions"]] == [second["id"]]
    erased = next(each for each in desk.all_sessions() if each["id"] == first)
    assert erased["state"] == "completed" and int(erased["customer"]["id"]) < 0
    assert not erased["customer"]["name"] and not erased["tags"]
    refused = desk.browser("Ana").attempt(
        "POST", f"/api/v1/sessions/{first}/reopen", {"version": erased["version"]})
    assert refused.status == 409 and refused.json()["code"] == "wrong_state"


def test_erasing_somebody_again_brings_no_number_into_the_log(desk):
    user, key = new_user(), {"Idempotency-Key": "erased once"}
    desk.write(user, "hexenwort")
    path = f"/api/v1/projects/{desk.id}/customers/{user}"
    wait_until("the log has the number", lambda: number_in(desk.cluster[1], user))
    begun = desk.admin.attempt("DELETE", path, headers=key)
    assert begun.status == 202, begun.body
    erasure = begun.json()["id"]
    wait_done(desk, f"/api/v1/projects/{desk.id}/erasures/{erasure}")

    def is_gone():
        return not any(number_in(node, user) for node in desk.cluster.nodes)

    wait_until("no log has the number", is_gone, 30)
    assert desk.admin.attempt("DELETE", path).status == 404
    # Who did not hear the answer and repeats the request hears it now.
    again = desk.admin.attempt("DELETE", path, headers=key)
    assert (again.status, again.json()["id"]) == (202, erasure)
    desk.cluster.wait_level()
    assert is_gone()


def test_a_click_that_comes_after_its_customer_was_erased_has_no_visitor_in_any_log(new_cluster):
    cluster = new_cluster(nodes=3, changes=AT_ONCE)
    desk = Desk(cluster, None, ["Ana"], permissions=("view", "reply"), links=("poster",))
    cluster.wait_level()
    # The third node is alone when it is clicked, and gone when the customer comes.
    for number in (1, 2):
        cluster[number].kill()
    answer = request(
        cluster[3].url, "GET", f"/{desk.links['poster']}?who=wegweiser",
        {"User-Agent": "Fuchsbrowser/7"})
    assert answer.status == 302
    token = answer.headers["Location"].partition("start=")[2]
    cluster[3].kill()
    restart(cluster, 1, 2)
    user = new_user()
    desk.write(user, f"/start {token}")
    path = erase(desk, user)
    cluster.advance_until("the rows are done", lambda: desk.admin.get(path)["finishedAt"])
    cluster[3].start()

    def is_counted():
        [link] = [each for each in desk.admin.get("/api/v1/links")["items"]
                  if each["project"] == desk.id]
        return link["humanClicks"] == 1

    wait_until("the click is counted", is_counted, 60)
    cluster.wait_level()
    for node in cluster.nodes:
        logs = b"".join(path.read_bytes() for path in node.data.glob("log.db*"))
        assert b"Fuchsbrowser" not in logs and b"wegweiser" not in logs
    desk.close()


def test_erasing_is_for_managers_and_the_audit_log_tells_who_did_and_not_whom(desk):
    user = new_user()
    desk.write(user, "hexenwort")
    path = f"/api/v1/projects/{desk.id}/customers"
    assert desk.browser("Ana").attempt("DELETE", f"{path}/{user}").status == 403
    assert desk.admin.attempt("DELETE", f"{path}/{new_user()}").status == 404
    erasure = wait_done(desk, erase(desk, user))
    assert desk.admin.attempt("DELETE", f"{path}/{user}").status == 404
    lines = desk.admin.get("/api/v1/audit", project=desk.id, fresh=1)["items"]
    line = next(each for each in lines if each["act"] == "erasedCustomer")
    assert line["subject"] == {
        "kind": "erasure", "id": erasure["id"], "name": f"erasure {erasure['id']}"}
    assert [each["after"] for each in line["changes"]] == [erasure["customer"]]
    assert str(user) not in str(lines)
    listed = desk.admin.get(f"/api/v1/projects/{desk.id}/erasures")["items"]
    assert erasure["id"] in [each["id"] for each in listed]
