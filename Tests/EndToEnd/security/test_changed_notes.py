"""Who can edit and delete a note, and where its earlier text goes."""

import json

import pytest
from driver.api import Api
from driver.waiting import wait_until
from held_levels import outcome
from markers import assert_removed, new_marker
from test_customer_data import Customer, assert_stored, erase, make_desk, wait_evicted
from test_eviction import EAGER


def begin(cluster):
    customer = Customer(make_desk(cluster))
    customer.sends(text="Hello")
    return customer, customer.desk.browser("Ana"), customer.session()["id"]


def write(api, session, kind, text):
    """Adds a note, and returns its path."""
    api.post(f"/api/v1/sessions/{session}/{kind}", {"text": text})
    return f"/sessions/{session}/notes/{api.history(session)[-1]['ordinal']}"


@pytest.mark.quick
def test_earlier_texts_leave_search_at_once_and_then_every_file(new_cluster):
    cluster = new_cluster(nodes=1, changes=EAGER)
    customer, ana, session = begin(cluster)
    markers = {f"{method} {kind}": new_marker()
               for method in ("PUT", "DELETE") for kind in ("remarks", "notes")}
    paths = {name: write(ana, session, name.split()[1], text) for name, text in markers.items()}
    assert_stored(cluster, markers)
    customer.complete()
    wait_evicted(cluster, 1)

    def found(text):
        return ana.get("/api/v1/search", text=text)["items"]

    new = new_marker()
    for name, path in paths.items():
        assert len(found(markers[name])) == name.endswith("remarks")
        method = name.split()[0]
        assert outcome(ana, method, path, {"text": new} if method == "PUT" else None) == 204
        assert found(markers[name]) == []
    assert len(wait_until("the new text is found", lambda: found(new))) == 1
    assert [each["text"] for each in ana.get("/api/v1/notes")["items"]] == [new]
    assert json.dumps(customer.desk.admin.get(customer.path)).count(new) == 1
    assert_removed(cluster, markers)
    assert len(found(new)) == len(found("Hello")) == 1
    erase(customer)
    assert_removed(cluster, {"edited": new})


def test_permissions_and_the_history_after_the_leader_has_died(new_cluster):
    cluster = new_cluster(nodes=3, quick_elections=True)
    customer, ana, session = begin(cluster)
    desk, edit = customer.desk, {"text": "Edited"}
    team, private = (write(ana, session, kind, "First") for kind in ("remarks", "notes"))
    wei, manager = desk.browser("Wei"), desk.admin
    for api, method, path in [(wei, "PUT", team), (wei, "DELETE", team), (manager, "PUT", team),
                              (manager, "DELETE", private)]:
        assert outcome(api, method, path, edit if method == "PUT" else None) == "forbidden"
    assert outcome(ana, "PUT", f"/sessions/{session}/notes/0", edit) == "not_found"
    assert outcome(ana, "PUT", team, {"text": " "}) == "invalid"
    token = manager.post("/api/v1/tokens", {"name": "CRM", "scopes": ["sessions"]})["token"]
    own = write(manager, session, "notes", "Mine")
    bearer = {"Authorization": f"Bearer {token}"}
    assert Api(manager.url).attempt("DELETE", f"/api/v1{own}", None, bearer).status == 403

    assert outcome(ana, "PUT", private, edit) == 204
    for _ in range(2):
        assert outcome(manager, "DELETE", team, None, {"Idempotency-Key": "once"}) == 204
    cluster.wait_leader().kill()
    ana = desk.browser("Ana", cluster.wait_leader().number)
    assert outcome(ana, "PUT", team, edit) == "wrong_state"
    assert [(each["text"], change["action"], change["agent"] == each["agent"])
            for each in ana.history(session) if (change := each.get("noteChange"))] == [
        ("", "deleted", False), ("Edited", "edited", True)]
