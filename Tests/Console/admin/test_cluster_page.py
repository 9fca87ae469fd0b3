"""The Cluster page."""

import signal

import accessibility
from playwright.sync_api import expect


def test_a_follower_shows_every_node_transfers_leadership_and_notices_failures(new_office):
    office = new_office(3)
    office.admin.post("/api/v1/cluster/transfer", {"to": 2})
    page = office.desk_of_admin(at="#/admin/cluster")
    one, two, three = (page.locator(".clusternode", has_text=f"Node {n}") for n in (1, 2, 3))
    expect(page.get_by_text("All nodes are healthy")).to_be_visible()
    expect(one).to_contain_text("FollowerServes this page")
    expect(two.locator(".pill")).to_have_text(["Leader"])
    for fact in ("Follower", "Up to date", "iB free", office.cluster[3].status()["version"]):
        expect(three).to_contain_text(fact)

    three.get_by_role("button", name="Make leader").click()
    assert accessibility.violations(page) == []
    assert office.cluster.leader().number == 2
    page.get_by_role("button", name="Transfer leadership").click()
    # Around an election, a second pill can briefly say "Not ready".
    expect(three.locator(".pill")).to_have_text(["Leader"])
    expect(page.locator("tbody tr").first).to_contain_text("Node 3")
    expect(page.locator("tbody tr").nth(1)).to_contain_text("Node 2")

    office.cluster[2].kill()
    expect(two.locator(".pill")).to_have_text(["Unreachable"])
    expect(two.get_by_role("button")).to_be_hidden()
    expect(page.get_by_text("1 node is unreachable")).to_be_visible()
    office.cluster[3].kill()
    expect(page.locator(".clusterhealth")).to_contain_text("No quorum", timeout=15_000)
    expect(page.get_by_role("button", name="Make leader")).to_have_count(0)
    assert accessibility.violations(page) == []


def test_old_health_is_not_shown_as_current(new_office):
    office = new_office(3)
    page = office.desk_of_admin(at="#/admin/cluster")
    health, view = page.locator(".clusterhealth"), page.locator(".clusterview")
    expect(health).to_have_text("All nodes are healthy.")
    # A frozen node returns no error, and the page has no other node to move to.
    for number in (3, 2, 1):
        office.cluster[number].signal(signal.SIGSTOP)
    expect(health).to_contain_text("health is unknown", timeout=15_000)
    expect(page.locator(".alarm")).to_contain_text("Updates are interrupted")
    expect(view.locator(".good, [data-tone=good]")).to_have_count(0)
    expect(view.locator(".clustertitle .pill")).to_contain_text(["Last known"] * 3)
    expect(view.get_by_role("button")).to_have_count(0)
    for claim in ("3 of 3", "1 node", "Up to date", "iB free"):
        expect(view).not_to_contain_text(claim)
    assert accessibility.violations(page) == []

    for number in (1, 2, 3):
        office.cluster[number].signal(signal.SIGCONT)
    expect(health).to_have_text("All nodes are healthy.", timeout=30_000)
    expect(view).to_contain_text("3 of 3")


def test_a_leader_without_a_majority_is_not_shown_as_working(office):
    overview = office.admin.get("/api/v1/cluster/overview")
    [own] = overview["nodes"]
    overview["nodes"] += [
        {**own, "node": number, "role": "follower", "isReachable": False} for number in (2, 3)]
    page = office.desk_of_admin(at="#/admin/cluster", prepare=lambda page: page.route(
        "**/cluster/overview", lambda route: route.fulfill(json=overview)))
    expect(page.locator(".clusterhealth")).to_contain_text("No quorum")
    expect(page.locator(".clusterview .good")).to_have_count(0)
    expect(page.locator(".clusternode", has_text="Node 2")).not_to_contain_text("iB free")
