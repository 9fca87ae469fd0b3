"""An erasure leaves search complete, and what-if replays keep their period."""

from desk import Desk, new_user
from driver.waiting import wait_until
from hurrying import journal_start
from markers import search, user_bytes

EAGER = {"limits": {"erasureMinutes": 0, "evictionSeconds": 1}}


def test_search_and_what_if_keep_everything_but_the_customer(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=EAGER)
    node = cluster[1]
    desk = Desk(cluster, standin, ["Ana", "Wei"], limits={"openLimit": 0, "newPerMinute": 0})
    project = f"/api/v1/projects/{desk.id}"
    erased, returning, *others = (new_user() for _ in range(5))

    def complete(user):
        session = desk.admin.get(f"{project}/customers/{user}/summary")["session"]
        desk.admin.act(session, "complete")

    def found():
        return len(desk.admin.get("/api/v1/search", text="parcel")["items"])

    def in_journal(user):
        return search(node.data.glob("journal.db*"), {"ID": user_bytes(user)})

    # A new journal has the customer in its base state, and in later entries.
    desk.write(erased, "hexenwort")
    node.stop()
    for path in node.data.glob("journal.db*"):
        path.unlink()
    node.start()
    node.wait_ready()
    desk.open_consoles()
    start = journal_start(desk.admin, desk.id)
    wait_until("the base has the ID", lambda: in_journal(erased))
    complete(erased)
    desk.write(erased, "hexenwort again")
    desk.write(returning, "hexenwort")
    for user in others:
        desk.write(user, "Where is my parcel?")
    complete(erased)
    cluster.settle()
    assert found() == len(others)

    erasures = [
        desk.admin.attempt("DELETE", f"{project}/customers/{user}").json()["id"]
        for user in (erased, returning)]
    desk.write(returning, "Hello from somebody new")

    def is_done():
        assert found() == len(others)
        return all(desk.admin.get(f"{project}/erasures/{each}")["done"] for each in erasures)

    cluster.advance_until("the erasures are confirmed", is_done)
    assert not in_journal(erased)
    assert in_journal(others[0])
    traces = {"word": b"xenwort", "ID": str(erased).encode()}
    assert not search(node.data.glob("search.db*"), traces)
    report = desk.admin.post(f"{project}/what-if", {"from": start, "changes": {}})
    assert report["record"]["compared"] >= len(others) + 3
    assert (report["record"]["different"], report["changed"]) == (0, 0)
    desk.close()
