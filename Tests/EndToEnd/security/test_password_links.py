"""One-time links: the welcome link that `serve` prints, invitations and password resets."""

import base64
import hashlib
import hmac
import json
import re
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from driver.api import Api, Seen
from driver.seeding import administrator
from driver.waiting import wait_until

PASSWORD = "a chosen password"


def configure(node, bootstrap):
    configuration = {**node.configuration, "bootstrap": bootstrap}
    node.path.write_text(json.dumps({k: v for k, v in configuration.items() if v is not None}))


def printed(node):
    return re.findall(rf"^{node.url}/#/welcome/(\S+)$", node.log.read_text(), re.MULTILINE)


def check(node, token):
    return Api(node.url).attempt("POST", "/api/v1/sign-in/link/check", {"token": token})


def redeem(node, token, password=PASSWORD):
    return Api(node.url).attempt(
        "POST", "/api/v1/sign-in/link", {"token": token, "password": password})


def signs_in(node, login, password):
    body = {"login": login, "password": password}
    return Api(node.url).attempt("POST", "/api/v1/sign-in", body).status == 200


def new_agent(admin, login):
    agent = admin.post("/api/v1/agents", {"login": login, "name": "Ana", "password": "an old one"})
    return f"/api/v1/agents/{agent['id']}"


def invite(admin, agent):
    return admin.post(f"{agent}/invitation")["url"].split("/#/invite/")[1]


def test_the_welcome_link_is_printed_until_one_visitor_uses_it(new_cluster):
    cluster = new_cluster(nodes=3, start=False)
    for node in cluster.nodes:
        configure(node, {"login": "chief"})
    # The account exists before the last node starts.
    for node in cluster.nodes[:2]:
        node.start(flags=["--allow-missing-founders"])
    cluster[1].wait_ready()
    cluster.start()
    wait_until("every node prints a link", lambda: all(map(printed, cluster.nodes)))
    output = "".join(node.log.read_text() for node in cluster.nodes)
    [generated] = re.findall(r"Sign in at \S+ as chief with the password (\S+)", output)
    assert signs_in(cluster[1], "chief", generated)

    cluster[3].stop()
    cluster[3].start()
    wait_until("the link is printed again", lambda: len(printed(cluster[3])) == 2)
    token = printed(cluster[3])[1]
    assert check(cluster[1], token).json() == {"login": "chief", "name": "chief"}
    assert redeem(cluster[1], token, "short").status == 422

    visitors = list(enumerate(cluster.nodes * 2))
    with ThreadPoolExecutor(len(visitors)) as pool:
        answers = list(pool.map(lambda v: redeem(v[1], token, f"password {v[0]}"), visitors))
    statuses = [answer.status for answer in answers]
    assert sorted(statuses) == [200] + [410] * 5
    winner = statuses.index(200)
    browser = Api(cluster[2].url, cookie=answers[winner].headers["Set-Cookie"].split(";")[0])
    assert browser.get("/api/v1/me")["agent"]["isAdmin"]
    assert signs_in(cluster[2], "chief", f"password {winner}")
    assert not signs_in(cluster[2], "chief", generated)
    assert check(cluster[3], printed(cluster[1])[0]).json()["code"] == "invalid_link"

    cluster[3].stop()
    cluster[3].start()
    cluster[3].wait_ready()
    assert signs_in(cluster[3], "chief", f"password {winner}")
    cluster.settle()
    assert len(printed(cluster[3])) == 2


def test_without_bootstrap_the_link_creates_the_administrator(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    configure(cluster[1], None)
    cluster.start()
    [token] = cluster.advance_until("the link", lambda: printed(cluster[1]), within=20)
    assert redeem(cluster[1], token).json()["agent"]["name"] == "admin"
    assert redeem(cluster[1], token, "another password").status == 410
    assert signs_in(cluster[1], "admin", PASSWORD)


def test_a_follower_creates_the_administrator_of_its_bootstrap_setting(new_cluster):
    cluster = new_cluster(nodes=3, start=False)
    for node in cluster.nodes[:2]:
        configure(node, None)
        node.start(flags=["--allow-missing-founders"])
    leader = cluster.wait_leader()
    cluster.start()
    assert cluster.leader() is leader
    assert signs_in(leader, "admin", cluster.admin_password)
    cluster.settle()
    assert printed(cluster[3]) == []


@pytest.mark.quick
def test_an_invitation_works_once_and_a_new_one_replaces_it(three_nodes):
    cluster = three_nodes
    admin = administrator(cluster[1].url, cluster.admin_password)
    admin.seen = Seen()
    agent = new_agent(admin, "invited")
    browser = Api(cluster[1].url, seen=admin.seen)
    browser.sign_in("invited", "an old one")
    assert browser.attempt("POST", f"{agent}/invitation").status == 403
    own = admin.get("/api/v1/me")["agent"]["id"]
    assert admin.attempt("POST", f"/api/v1/agents/{own}/invitation").status == 422

    first, second = invite(admin, agent), invite(admin, agent)
    assert not admin.get(agent)["hasChosenPassword"]
    assert browser.attempt("GET", "/api/v1/me").status == 401
    assert not signs_in(cluster[1], "invited", "an old one")
    assert redeem(cluster[2], first).status == 410
    admin.put(agent, {"isActive": False})
    assert redeem(cluster[3], second).status == 410
    admin.put(agent, {"isActive": True, "openLimit": 3})
    assert redeem(cluster[2], second).status == 200
    assert redeem(cluster[3], second).status == 410
    assert signs_in(cluster[3], "invited", PASSWORD)
    assert admin.get(agent, fresh=1)["hasChosenPassword"]

    cluster.settle()
    records = json.dumps(admin.get("/api/v1/audit"))
    records += "".join(node.log.read_text() for node in cluster.nodes)
    assert first not in records and second not in records and "#/welcome/" not in records


def welcome_token(cluster, ends):
    """The token of a cluster without accounts, valid until `ends` (seconds since 1970)."""
    secret = bytes.fromhex((cluster.directory / "cluster.key").read_text())
    key = hmac.digest(hmac.digest(bytes(32), secret, hashlib.sha256),
                      b"roundhouse password link\1", hashlib.sha256)
    body, number = bytearray([1, 0]), int(ends * 1000) << 1
    while number > 0x7F:
        body.append(number & 0x7F | 0x80)
        number >>= 7
    body.append(number)
    token = body + hmac.digest(key, body, hashlib.sha256)[:16]
    return base64.urlsafe_b64encode(token).decode().rstrip("=")


def test_links_expire_and_guessing_is_limited(new_cluster):
    cluster = new_cluster(nodes=1, start=False, changes={"limits": {"signInsPerMinute": 5}})
    node = cluster[1]
    configure(node, None)
    cluster.start()
    valid = welcome_token(cluster, time.time() + 600)
    assert check(node, valid).status == 200
    forged = valid[:-4] + ("B" if valid[-4] == "A" else "A") + valid[-3:]
    guesses = [welcome_token(cluster, time.time() - 60), forged, "", "é" * 20, valid + "A"]
    assert [redeem(node, token).status for token in guesses] == [410] * 5
    assert redeem(node, valid).json()["code"] == "too_many_sign_ins"
