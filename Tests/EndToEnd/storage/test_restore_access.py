"""`restore --until` keeps revoked access revoked, and newer credentials in force."""

import contextlib
import json
import pathlib
import signal

import pytest
from archives import Archive
from company_sign_in import SETTINGS, Browser, set_up
from driver.api import Api, ApiError, request
from driver.authenticator import Authenticator
from driver.configuration import write_secret
from driver.waiting import wait_until
from node_control import new_joiner
from openid_provider import Provider
from setup_folders import roundhouse

PASSWORD, NEW_KEY = "hunter2hunter2", "5a" * 32


@pytest.fixture
def archive(new_cluster, tmp_path):
    return Archive(new_cluster, tmp_path / "backups")


def new_account(archive, login, **more):
    made = archive.admin.post(
        "/api/v1/agents", {"login": login, "name": login, "password": PASSWORD, **more})
    return made["id"], signed_in(archive, login)


def signed_in(archive, login, password=PASSWORD):
    browser = Api(archive.node.url)
    browser.sign_in(login, password)
    return browser


def can_sign_in(archive, login, password=PASSWORD):
    body = {"login": login, "password": password}
    return Api(archive.node.url).attempt("POST", "/api/v1/sign-in", body).status == 200


def works(browser):
    return browser.without_index().attempt("GET", "/api/v1/me").status == 200


def replace_token(archive):
    token = archive.desk.token + "2"
    archive.standin.post(f"/standin/bots/{archive.desk.bot}/revoke", {"token": token})
    archive.admin.put(archive.project, {"token": token})


def rotate(archive):
    """Returns the key file and the old key."""
    file = pathlib.Path(archive.node.configuration["clusterKeyFile"])
    old = file.read_text().strip()
    write_secret(file, f"{old}\n{NEW_KEY}")
    archive.node.stop()
    archive.cluster.start()
    roundhouse("key", "rotate", "--config", archive.node.path)
    return file, old


@pytest.mark.parametrize("case", ["plain", "undo", "gap"])
def test_revoked_access_is_carried_over(archive, case):
    admin, members = archive.admin, f"{archive.project}/members"
    ids, browsers = {}, {}
    for login in ("dismissed", "demoted", "removed", "limited", "renewed", "enrolled", "returned"):
        ids[login], browsers[login] = new_account(archive, login, isAdmin=login == "demoted")
    lost_laptop = signed_in(archive, "limited")
    admin.put(members, [
        {"agent": ids[login], "permissions": ["reply", "view"]}
        for login in ("removed", "limited")])
    token = admin.post("/api/v1/tokens", {"name": "CRM", "scopes": ["read"]})
    target, kept = archive.moment(), set(archive.segments())

    for login in ("dismissed", "returned"):
        admin.post(f"/api/v1/agents/{ids[login]}/archive")
    admin.post(f"/api/v1/agents/{ids['returned']}/restore")
    admin.put(f"/api/v1/agents/{ids['demoted']}", {"isAdmin": False})
    admin.put(members, [{"agent": ids["limited"], "permissions": ["reply", "manage"]}])
    admin.put(f"/api/v1/agents/{ids['renewed']}", {"password": PASSWORD + "!"})
    Authenticator(browsers["enrolled"]).enrol(PASSWORD, archive.cluster.skipped)
    lost_laptop.post("/api/v1/sign-out")
    admin.send("DELETE", f"/api/v1/tokens/{token['id']}")
    if case == "gap":
        archive.flush()
        for segment in set(archive.segments()) - kept:
            segment.unlink()
        archive.until("a new backup", lambda: len(archive.backups()) == 2)

    is_undone = case == "undo"
    flags = {"plain": [], "undo": ["--undo-revocations"], "gap": ["--accept-gaps"]}[case]
    archive.destroy()
    listed = archive.run(target, *flags)
    for change in ('"dismissed" was deactivated', 'the API token "CRM" was revoked',
                   'the password of "renewed" was changed'):
        assert f"{change}: {'UNDONE' if is_undone else 'carried over'}" in listed
    assert '"limited" lost view in project' in listed and '"returned" was' not in listed
    archive.restore(target, *flags)
    bearer = {"Authorization": f"Bearer {token['token']}"}
    assert [is_undone] * 7 == [
        works(browsers["dismissed"]), works(lost_laptop), works(browsers["renewed"]),
        can_sign_in(archive, "dismissed"), can_sign_in(archive, "enrolled"),
        request(archive.node.url, "GET", "/api/v1/me", bearer).status == 200,
        admin.get(f"/api/v1/agents/{ids['demoted']}")["isAdmin"]]
    assert can_sign_in(archive, "renewed", PASSWORD + ("" if is_undone else "!"))
    assert works(browsers["limited"]) and works(browsers["enrolled"])
    assert can_sign_in(archive, "returned")
    permissions = [sorted(each["permissions"]) for each in admin.get(archive.project)["members"]]
    assert permissions == ([["reply", "view"]] * 2 if is_undone else [["reply"]])


def test_company_sign_in_gives_no_revoked_access_back(new_cluster, tmp_path):
    def rules(*values):
        return [{"value": value, "project": archive.desk.id, "permissions": ["reply"]}
                for value in values]

    def enters(person):
        try:
            return bool(Browser(provider, archive.node.url).enter(person))
        except ApiError:
            return False

    archive = Archive(new_cluster, tmp_path / "backups", **SETTINGS)
    with contextlib.closing(Provider()) as provider:
        admin = set_up(archive.cluster, provider, claim="groups", rules=rules("staff", "agency"))
        new_account(archive, "local")
        target = archive.moment()
        dismissed = provider.add(groups=["staff"])
        account = Browser(provider, archive.node.url).enter(dismissed)
        admin.post(f"/api/v1/agents/{account['id']}/archive")
        admin.put("/api/v1/sso", {
            "rules": rules("staff"), "passwords": False,
            "emergencyAdmins": [admin.get("/api/v1/me")["agent"]["id"]]})
        assert 'rule for "agency" lost reply' in archive.restore(target)
        assert not enters(dismissed) and not enters(provider.add(groups=["agency"]))
        assert enters(provider.add(groups=["staff"])) and not can_sign_in(archive, "local")


def test_the_last_administrator_is_not_locked_out(archive):
    first = archive.admin.get("/api/v1/me")["agent"]["id"]
    target = archive.moment()
    _, successor = new_account(archive, "successor", isAdmin=True)
    successor.post(f"/api/v1/agents/{first}/archive")
    archive.destroy()
    said = archive.restore(target).split("Verdict: ")[1]
    assert '"admin" was deactivated: UNDONE, because no administrator could' in said
    assert not works(archive.admin)
    assert signed_in(archive, "admin", archive.cluster.admin_password).get("/api/v1/agents")


@pytest.mark.parametrize("order", ["no rotation", "rotation last", "rotation first"])
def test_the_newer_bot_token_is_kept(archive, order):
    user = archive.customer()
    target = archive.moment()
    if order == "rotation first":
        file, old = rotate(archive)
    replace_token(archive)
    if order == "rotation last":
        file, old = rotate(archive)
        write_secret(file, old)
    archive.destroy()
    if order == "rotation first":
        write_secret(file, old)
        assert "lacks the later cluster key" in archive.run(target).split("Verdict: ")[1]
        write_secret(file, f"{NEW_KEY}\n{old}")
    assert "was replaced: carried over" in archive.restore(target, "--undo-revocations")
    archive.act(user, "reply", text="With the new token")
    archive.until("the reply", lambda: archive.received(user))


def test_a_node_without_the_restored_key_is_not_ready(archive, tmp_path):
    target = archive.moment()
    file, _ = rotate(archive)
    output = archive.restore(target)
    assert "give every node this node's key file" in output and "was replaced" not in output
    two = new_joiner(archive.cluster, 2, archive.node.configuration["peer"]["listen"])
    own = tmp_path / "two.key"
    write_secret(own, NEW_KEY)
    two.path.write_text(json.dumps(two.configuration | {"clusterKeyFile": str(own)}))
    two.start()
    roundhouse("members", "add", "2", two.configuration["peer"]["listen"], "--wait",
               "--config", archive.node.path)
    wait_until("it says why", lambda: "cannot decrypt" in two.status().get("reason", ""))
    assert archive.node.status()["ready"]
    write_secret(own, file.read_text().strip())
    two.signal(signal.SIGHUP)
    two.wait_ready()
    archive.desk.write(archive.customer(), "Through the second node", node=2)
