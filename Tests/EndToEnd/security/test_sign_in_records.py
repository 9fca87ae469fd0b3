"""The records of sign-ins and cluster members, and administrators' control of sign-ins."""

import pytest
from company import PASSWORD, Company, is_signed_in
from company_sign_in import API
from driver.authenticator import Authenticator
from driver.waiting import free_ports, wait_until
from driver.websocket import LiveFeed
from held_levels import outcome, start_signed_in
from node_control import lead, next_leader
from node_log import logged
from setup_folders import roundhouse

LOCAL, REMOTE = "127.0.0.1", "203.0.113.7"


@pytest.fixture
def company(new_cluster):
    with Company(new_cluster, trustedProxies=[LOCAL]) as made:
        yield made


def records(company, act):
    """The fields of the sign-in log's entries, oldest first, with the IDs `by` and `of`."""
    return [{"by": (line["actor"] or {}).get("id"), "of": line["subject"]["id"],
             **{change["field"]: change["after"] for change in line["changes"]}}
            for line in reversed(company.admin.all_items(f"{API}/audit", log="signIns"))
            if line["act"] == act]


def accept_invitation(company, browser):
    browser.post(f"{API}/sign-in/link", {"token": company.invite(browser), "password": PASSWORD})


def test_a_console_extends_only_its_own_sign_in(company):
    ana = company.local()
    assert company.try_password(ana.login) == 200

    def ends():
        return {each["current"]: each["expiresAt"] for each in ana.all_items(f"{API}/me/sign-ins")}

    before = ends()
    company.cluster.advance(660, step=660)
    feed = LiveFeed(ana)
    wait_until("its sign-in is extended", lambda: ends()[True] > before[True])
    feed.close()
    wait_until("she is offline", lambda: company.account(ana)["presence"] == "offline")
    assert ends()[False] == before[False]


def test_sign_ins_are_recorded_with_their_method_and_address(company):
    ana = company.local(isAdmin=True)
    accept_invitation(company, ana)
    ana.link(company.person(), PASSWORD)
    app = Authenticator(ana).enrol(PASSWORD)
    company.change(passwords=False, emergencyAdmins=[company.admin.id, ana.id])
    changes = company.admin.all_items(f"{API}/audit")
    ana.send("POST", f"{API}/sign-in",
             {"login": ana.login, "password": PASSWORD, "code": app.code()},
             {"X-Forwarded-For": REMOTE, "User-Agent": "Firefox"})
    [current] = [each["id"] for each in ana.all_items(f"{API}/me/sign-ins") if each["current"]]
    ana.post(f"{API}/sign-out")
    company.cluster.settle()

    expected = [("password", LOCAL), ("link", LOCAL), ("company", LOCAL), ("password", REMOTE)]
    found = [each for each in records(company, "signedIn") if each["of"] == ana.id]
    assert [(each["method"], each["address"]) for each in found] == expected
    last = {"by": ana.id, "of": ana.id, "address": REMOTE, "signIn": current}
    assert found[-1] == {**last, "method": "password", "userAgent": "Firefox", "twoFactor": "yes",
                         "emergencyAdmin": "yes"}
    assert records(company, "signedOut")[-1] == last
    assert REMOTE.encode() in company.admin.send("GET", f"{API}/audit?log=signIns&format=csv").body
    assert company.admin.all_items(f"{API}/audit") == changes
    assert logged(company.cluster[1], "signed in", "login", "method", "address")[-4:] == [
        (ana.login, *each) for each in expected]
    assert logged(company.cluster[1], "signed out", "login", "by") == [(ana.login, ana.login)]

    company.cluster.stop()
    company.cluster.start()
    assert records(company, "signedIn")[-4:] == found


def test_failures_make_one_bounded_entry_in_ten_minutes(company):
    cluster, typed = company.cluster, "a-password-as-the-login"

    def fail(logins):
        for number, login in enumerate(logins, 1):
            assert outcome(company.browser(), "POST", "/sign-in", {"login": login, "password": "x"},
                           {"X-Forwarded-For": f"203.0.113.{number}"}) == "wrong_password"
        cluster.advance(3)
        cluster.settle()

    fail(["admin", typed] * 2)
    assert records(company, "failedSignIns") == []
    fail([typed])
    [first] = wait_until("the entry", lambda: records(company, "failedSignIns"))
    assert (first["by"], first["failures"], first["logins"]) == (None, "5", "admin")
    fail([f"{typed}{number}" for number in range(40)])
    assert records(company, "failedSignIns") == [first]
    cluster.advance(600, step=600)
    [second] = wait_until("the next entry", lambda: records(company, "failedSignIns")[1:])
    assert (second["failures"], len(second["address"].split())) == ("40", 5)
    cluster.settle()
    assert logged(cluster[1], "many sign-ins failed", "failures") == [(5,), (40,)]
    assert typed not in f"{second}{cluster[1].log.read_text()}"


def test_only_an_administrator_lists_and_ends_the_sign_ins_of_others(company):
    admin, ana, manager, phone = company.admin, company.local(), company.local(), company.browser()
    admin.put(f"{API}/projects/{company.desk.id}/members", [
        {"agent": each.id, "permissions": ["manage"]} for each in (ana, manager)])
    phone.sign_in(ana.login, PASSWORD)
    path, own = f"/agents/{ana.id}/sign-ins", phone.all_items(f"{API}/me/sign-ins")
    assert admin.all_items(API + path) == [{**each, "current": False} for each in own]
    [lost] = [each["id"] for each in own if each["current"]]
    end = ("DELETE", f"{path}/{lost}")
    for request in [("GET", path), ("GET", "/audit?log=signIns"), end]:
        assert outcome(manager, *request) == "forbidden", request
    assert company.token_of(admin, "read")(*end) == "needs_scope"
    assert outcome(admin, "DELETE", f"/agents/{manager.id}/sign-ins/{lost}") == "not_found"
    assert [outcome(admin, *end) for _ in range(2)] == [204, "not_found"]
    assert is_signed_in(ana) and not is_signed_in(phone)
    assert records(company, "signedOut") == [
        {"by": admin.id, "of": ana.id, "address": LOCAL, "signIn": lost}]
    assert company.last_audit("endedSignIns")["actor"]["id"] == admin.id
    company.cluster.settle()
    assert logged(company.cluster[1], "signed out", "login", "by") == [(ana.login, "admin")]


def test_each_change_of_membership_is_recorded_once(new_cluster):
    cluster, admin = start_signed_in(new_cluster, nodes=3)

    def changes():
        return [(change["field"], change["before"], change["after"])
                for line in reversed(admin.all_items(f"{API}/audit"))
                if line["act"] == "changedClusterMembers" for change in line["changes"]]

    leader, joiner = lead(cluster, cluster[2]), cluster.join(4, free_ports(3))
    old, new = (node.configuration["peer"]["listen"] for node in (leader, joiner))
    roundhouse("members", "add", 4, new, "--wait", "--config", leader.path)
    wait_until("the promotion is recorded", lambda: len(changes()) >= 2)
    roundhouse("members", "remove", 2, "--config", cluster[1].path)
    leader.child.wait(20)
    cluster.nodes.remove(leader)
    next_leader(cluster)
    cluster.advance_until("the removal is recorded", lambda: len(changes()) >= 3)
    # After a crash, the nodes may apply the changes again.
    cluster.kill()
    cluster.start()
    cluster.advance(3)
    cluster.settle()
    assert changes() == [
        ("node 4", None, f"learner {new}"), ("node 4", f"learner {new}", f"voter {new}"),
        ("node 2", f"voter {old}", None)]
