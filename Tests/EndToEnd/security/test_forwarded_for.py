"""Who asks, behind reverse proxies: what clients say of themselves is not believed."""

import http.client
import json

import pytest
from clicks import BROWSER
from desk import Desk
from driver.api import request
from driver.waiting import wait_until

PROXY = "127.0.0.1"
OTHER_PROXY = "10.0.0.2"


@pytest.fixture(scope="module")
def behind(module_cluster):
    """A node that trusts this machine as a proxy, and others."""
    trusted = ["127.0.0.0/31", OTHER_PROXY, "::ffff:172.16.0.0/108", "fd00::/8"]
    return module_cluster(nodes=1, changes={"trustedProxies": trusted})[1]


@pytest.fixture(scope="module")
def open_node(module_cluster):
    """A node that trusts nobody."""
    return module_cluster(nodes=1)[1]


def address_seen(node, lines, login):
    """The address that a node sees a request come from, as its log tells of a refused sign-in."""
    earlier = node.log.read_text().count("\n")
    host, port = node.public.split(":")
    connection = http.client.HTTPConnection(host, int(port), timeout=30)
    body = json.dumps({"login": login, "password": "wrong"}).encode()
    connection.putrequest("POST", "/api/v1/sign-in")
    connection.putheader("Content-Type", "application/json")
    connection.putheader("Origin", node.url)
    connection.putheader("Content-Length", str(len(body)))
    for line in lines:
        connection.putheader("X-Forwarded-For", line)
    connection.endheaders(body)
    answer = connection.getresponse()
    answer.read()
    connection.close()
    assert answer.status == 401

    def logged():
        for line in node.log.read_text().splitlines()[earlier:]:
            fields = json.loads(line) if line.startswith("{") else {}
            if "sign-in rejected" in line and "address" in fields:
                return fields["address"]
        return None

    return wait_until("the refused sign-in is logged", logged)


@pytest.mark.parametrize("number, lines, address", [
    (1, [], PROXY),
    (2, ["203.0.113.7"], "203.0.113.7"),
    # HAProxy adds a line of its own to the client's, nginx lengthens the client's.
    (3, ["6.6.6.6", "203.0.113.8"], "203.0.113.8"),
    (4, ["6.6.6.6, 203.0.113.9"], "203.0.113.9"),
    (5, ["6.6.6.6", f"203.0.113.10, {OTHER_PROXY}"], "203.0.113.10"),
    (6, ["6.6.6.6", "[2001:db8::5]:4711"], "2001:db8::5"),
    (7, ["6.6.6.6", "unknown"], PROXY),
    (20, ["6.6.6.6, 172.32.0.0, 172.31.255.255, ::ffff:172.16.0.1, fdff::1"], "172.32.0.0"),
    (21, ["6.6.6.6, fe00::1, fd00::1"], "fe00::1"),
])
def test_the_address_is_what_the_nearest_trusted_proxy_saw(behind, number, lines, address):
    assert address_seen(behind, lines, f"nobody{number}") == address


def test_nobody_is_believed_who_is_no_trusted_proxy(open_node):
    assert address_seen(open_node, ["6.6.6.6"], "nobody") == PROXY


@pytest.mark.parametrize("changes, addresses", [
    ({}, ["203.0.113.1", "203.0.113.2"]),
    ({"trustedProxies": ["203.0.113.2"]}, ["198.51.100.6", "203.0.113.1"]),
    ({"clickProxies": [OTHER_PROXY]}, [PROXY, PROXY]),
])
def test_a_proxy_on_this_machine_is_believed_for_clicks(new_cluster, standin, changes, addresses):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=changes)
    desk = Desk(cluster, standin, ["Ana"])
    desk.add_link()
    [link] = desk.admin.get("/api/v1/links")["items"]
    for number in (1, 2):
        headers = {**BROWSER, "X-Forwarded-For": f"198.51.100.6, 203.0.113.{number}"}
        assert request(cluster[1].url, "GET", f"/{link['code']}", headers).status == 302

    def stored():
        clicks = desk.admin.get(f"/api/v1/links/{link['id']}/clicks")["items"]
        return len(clicks) == 2 and sorted(each["address"] for each in clicks)

    assert wait_until("the clicks are stored", stored) == addresses
    assert address_seen(cluster[1], ["203.0.113.1"], "nobody") == PROXY
