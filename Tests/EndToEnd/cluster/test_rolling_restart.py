"""All three nodes restart behind the shipped proxy configurations, and no request fails."""

import signal

import pytest
from desk import Desk
from driver.api import request
from driver.waiting import wait_until
from load_balancers import KINDS, CaddyWithPebble
from mixed_traffic import MixedTraffic
from playwright.sync_api import expect

WATCH_BANNER = """() => {
    window.banners = [];
    setInterval(() => {
        const banner = document.querySelector('.banner');
        if (banner?.checkVisibility()) window.banners.push(banner.textContent);
    }, 20);
}"""


def open_browser(chromium, desk, session):
    """Wei's console, showing a session. It records every outage banner."""
    page = chromium.new_context(ignore_https_errors=True).new_page()
    page.goto(f"{desk.cluster[1].url}/#/all/{session}")
    page.locator("#login").fill(desk.seeded.agents[1]["login"])
    page.locator("#password").fill("password of Wei")
    page.locator("#password").press("Enter")
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    page.evaluate(WATCH_BANNER)
    return page


# nginx has no health checks, so it needs no drain time.
@pytest.mark.parametrize(("kind", "drain_seconds"), [("nginx", 0), ("haproxy", 2), ("caddy", 2)])
def test_no_request_fails(new_cluster, standin, chromium, kind, drain_seconds):
    # An unplanned election could leave a reply `uncertain`. A loopback address plays a remote
    # client, so it must not count as a proxy.
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url,
                          changes={"drainSeconds": drain_seconds, "clickProxies": []})
    balancer = CaddyWithPebble(cluster) if kind == "caddy" else KINDS[kind](cluster)
    cluster.start()
    with balancer.running():
        desk = Desk(cluster, standin, ["Ana", "Wei"], links=["ad"], tls=balancer.tls,
                    project={"mode": "onlineFirst"}, permissions=("view", "reply"),
                    limits={"newPerMinute": 0})
        traffic = MixedTraffic(desk)
        user, session = next(iter(traffic.sessions.items()))
        page = open_browser(chromium, desk, session)
        traffic.online.append("Wei")
        page.get_by_role("tab", name="Note").click()
        note, typed = page.get_by_role("textbox", name="Note"), ""
        with traffic.running():
            for node in cluster.nodes:
                before = traffic.requests["upload"]
                wait_until("more traffic", lambda n=before: traffic.requests["upload"] > n)
                node.signal(signal.SIGTERM)
                while node.child.poll() is None:
                    note.press(str(len(typed) % 10), delay=100)
                    typed += str(len(typed) % 10)
                assert node.child.returncode == 0
                node.start()
                node.wait_ready()
        traffic.upload(user, "Largest", bytes(20 << 20))
        traffic.verify()
        # No node failed verification. Caddy also logs about its own certificate.
        assert ("x509" if kind == "caddy" else "certificate") not in balancer.log.read_text()
        expect(page.locator(".message.theirs")).to_have_count(len(traffic.inbound[user]))
        expect(note).to_have_value(typed)
        assert page.evaluate("window.banners") == []
        page.context.close()

        # The node sees the client's address, not the proxy's or one that the client claims.
        answer = request(
            balancer.url, "GET", f"/{desk.links['ad']}", {"X-Forwarded-For": "203.0.113.9"},
            tls=balancer.tls, source="127.0.0.7")
        assert answer.status == 302
        clicks = f"/api/v1/links/{desk.seeded.links[0]['id']}/clicks"
        # Clicks are not listed by time, so the newest one can be on any page.
        wait_until("the address is stored", lambda: any(
            each.get("address") == "127.0.0.7" for each in desk.admin.all_items(clicks)))

        desk.close()
        logged = len(balancer.log.read_text())
        for node in cluster.nodes[1:]:
            node.kill()
        wait_until("the quorum is lost", lambda: not cluster[1].is_ready())
        if kind == "haproxy":
            wait_until("HAProxy knows", lambda: "has no server available" in (
                balancer.log.read_text()))
        if kind == "caddy":
            # Bot programs' calls and other requests have separate health checks.
            unready = f'"status_code":503,"host":"{cluster[1].public}"'
            wait_until("Caddy knows", lambda: balancer.log.read_text().count(unready, logged) > 1)
        assert request(
            balancer.url, "GET", f"/{desk.links['ad']}", tls=balancer.tls).status == 302
