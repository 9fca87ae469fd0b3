"""The cluster overview and leadership transfer in the public API."""

from desk import Desk
from driver.waiting import wait_until

TRANSFER = "/api/v1/cluster/transfer"


def test_every_node_describes_the_cluster_and_a_restarted_one_learns_the_elections(
        new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk = Desk(cluster, standin, ["Mia"], permissions=("manage",))

    def overview(number):
        return desk.admin.at(cluster[number].url).get("/api/v1/cluster/overview")

    def facts(number):
        return [(n["role"], n["lag"], n["disk"], n["version"], bool(n["diskFreeBytes"]))
                for n in overview(number)["nodes"]]

    assert desk.browser("Mia").attempt("GET", "/api/v1/cluster/overview").status == 403
    assert desk.browser("Mia").attempt("POST", TRANSFER, {"to": 2}).status == 403
    for body in ({}, {"to": 9}, {"to": -1}, {"to": "2"}):
        assert desk.admin.attempt("POST", TRANSFER, body).status == 422
    for target in (2, 1, 1):
        desk.admin.post(TRANSFER, {"to": target})
        assert cluster.wait_leader().number == target
    cluster[1].wait_logged("leadership transfer requested")
    version = cluster[1].status()["version"]
    expected = [(role, 0, "ok", version, True) for role in ("leader", "follower", "follower")]
    wait_until("all nodes agree", lambda: all(facts(n) == expected for n in (1, 2, 3)))

    cluster[3].kill()
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"seats": 2})
    wait_until("node 3 is lost", lambda: not any(
        overview(n)["nodes"][2]["isReachable"] for n in (1, 2)))
    assert overview(1)["nodes"][2]["lag"] > 0
    assert facts(2)[2] == ("follower", None, None, None, False)
    wait_until("a transfer is refused", lambda: desk.admin.attempt(
        "POST", TRANSFER, {"to": 3}).status == 409, 30)

    cluster[3].start()
    cluster[3].wait_ready()
    wait_until("node 3 has the elections", lambda: (
        overview(3)["elections"] == overview(1)["elections"]))
    assert [each["leader"] for each in overview(3)["elections"]][:2] == [1, 2]
