"""From an ad click to a sale, back to the ad platform, and on to the buyers, across a failover."""

import contextlib
from urllib.parse import quote

import pytest
from ad_platform import AdPlatform
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import request
from driver.menus import buttons, handover, publish
from driver.waiting import wait_until
from node_control import next_leader

# Longer than a start value, and with characters that a URL must encode.
CLICK_ID = "a/b+c&" + "x" * 200
SALE = {"type": "sale", "amount": "19.90", "currency": "USD", "transactionId": "order-1"}
OFFER = "15% off your next order"


def configure(desk, tracker):
    """Sets up a menu, outcomes and a postback. Returns the project's API path."""
    project = f"/api/v1/projects/{desk.id}"
    desk.standin.configure(desk.bot, rate_limited=False)
    desk.admin.put(project, {"intake": "polling", "clickIdParameter": "subid"})
    desk.admin.put(f"{project}/outcome-types", {"types": [{"key": "sale", "kind": "sale"}]})
    desk.admin.post(f"{project}/conversion-destinations", {
        "name": "Tracker", "type": "postback",
        "url": tracker.url + "/?subid={click_id}&is={event}&sum={amount}{currency}&id={event_id}",
        "events": [{"on": "outcome", "outcome": "sale", "name": "purchase"}]})
    publish(desk.admin, desk.id, {"start": "main", "steps": [
        buttons("main", "Welcome", ("Buy", "team")), handover("team", "One moment")]})
    desk.wait_known()
    return project


@pytest.mark.quick
def test_an_ad_click_becomes_revenue_a_postback_and_a_broadcast(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})
    desk = Desk(cluster, standin, ["Ana"], links=["ad"])
    with contextlib.closing(AdPlatform()) as tracker, contextlib.closing(desk):
        project = configure(desk, tracker)
        leader = cluster.wait_leader()
        survivor = next(node for node in cluster.nodes if node is not leader)
        admin, ana = desk.admin.at(survivor.url), desk.browser("Ana", survivor.number)
        desk.open_console("Ana", survivor.number)
        buyer, visitor = new_user(), new_user()

        def received(user):
            return [each["text"] for each in standin.chat(desk.bot, user) if each["from"] == "bot"]

        def assigned():
            return wait_until("Ana has a session", lambda: ana.sessions("mine"))[0]

        # Two people click the ad and start the bot. One goes through the menu to an agent.
        for user, click in ((visitor, "other"), (buyer, quote(CLICK_ID, safe=""))):
            redirect = request(survivor.url, "GET",
                               f"/{desk.links['ad']}?utm_source=ads&subid={click}", BROWSER)
            start = redirect.headers["Location"].partition("start=")[2]
            standin.customer_writes(desk.bot, user, f"/start {start}")
            standin.button(desk.bot, user, "Buy")
        standin.press(desk.bot, buyer, "Buy")
        session = f"/api/v1/sessions/{assigned()['id']}"
        ana.post(f"{session}/reply", {"text": "Here is your order"})
        wait_until("the reply arrives", lambda: "Here is your order" in received(buyer))

        # The tracker is down when the sale is recorded, and the leader dies with the postback due.
        tracker.answer = lambda _: (503, {})
        sale = ana.post(f"{session}/outcomes", SALE)
        wait_until("the postback fails", lambda: [call for call in tracker.calls if call.status])
        leader.kill()
        tracker.answer = lambda _: (200, {})
        next_leader(cluster)
        assert admin.post(f"{project}/customers/{buyer}/outcomes", SALE)["id"] == sale["id"]
        cluster.advance_until(
            "the postback is accepted", lambda: tracker.calls[-1].status == 200, within=5)
        assert len({call.target for call in tracker.calls}) == 1
        postback = tracker.calls[-1].query
        assert postback.pop("id")
        assert postback == {"subid": CLICK_ID, "is": "purchase", "sum": "19.90USD"}

        def revenue():
            report = admin.get(f"{project}/links/report", by="source")["outcomes"]
            return [(row["link"]["name"], each["net"], each["currency"])
                    for row in report["links"] for each in row["figures"]["revenue"]]

        assert wait_until("the link has revenue", revenue) == [("ad", "19.90", "USD")]

        # Only the buyer gets the broadcast, answers it and buys again.
        ana.act(ana.get(session), "complete")
        segment = admin.post(
            f"{project}/segments", {"name": "Buyers", "filter": {"outcomes": ["sale"]}})["id"]
        broadcast = f"{project}/broadcasts/" + admin.post(f"{project}/broadcasts", {
            "name": "Offer", "segmentId": segment, "text": OFFER,
            "buttons": [{"label": "Tell me more"}]})["id"]
        assert admin.get(f"{broadcast}/estimate")["recipients"] == 1
        admin.post(f"{broadcast}/start")
        wait_until("the broadcast is done", lambda: admin.get(broadcast)["state"] == "done")
        standin.press(desk.bot, buyer, "Tell me more")
        answer = assigned()["id"]
        texts = [item.get("text") for item in ana.history(answer)]
        assert texts.index(OFFER) < texts.index("Tell me more")
        ana.post(f"/api/v1/sessions/{answer}/outcomes",
                 {**SALE, "amount": "5.05", "transactionId": "order-2"})
        assert admin.get(broadcast)["report"] == {
            "sent": 1, "uncertain": 0, "failed": 0, "blocked": 0, "skipped": 0, "unsubscribed": 0,
            "walletBlocked": 0, "answered": 1, "revenue": [{"currency": "USD", "amount": "5.05"}]}
        wait_until("the link has both sales", lambda: revenue() == [("ad", "24.95", "USD")])
        assert (received(buyer).count(OFFER), received(visitor)) == (1, ["Welcome"])

        leader.start()
        leader.wait_ready()
        assert len({status["digest"] for status in cluster.wait_level()}) == 1
