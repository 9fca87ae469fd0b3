"""Turning passwords off, and how company sign-in meets the two-factor requirement and resets."""

from command import admin_json
from company import PASSWORD, is_signed_in, refusal, refused
from company_sign_in import API
from driver.authenticator import Authenticator
from driver.websocket import LiveFeed
from held_levels import outcome
from setup_folders import roundhouse


def turn_off(company):
    return company.change(passwords=False, emergencyAdmins=[company.admin.id])


def test_only_emergency_administrators_keep_their_passwords(own):
    ana, wei = own.linked(), own.local(isAdmin=True)
    by_token = own.token_of(wei, "read")
    settings = turn_off(own)
    assert (settings["linked"], settings["unlinked"]) == (1, 1)
    assert not own.browser().get(f"{API}/sign-in/methods")["passwords"]
    assert not is_signed_in(wei) and not ana.get(f"{API}/me")["sso"]["mayUsePassword"]
    problems = [refusal(own.browser().sign_in, login, PASSWORD)
                for login in (ana.login, wei.login, "nobody", "admin")]
    assert problems == [{**problems[0], "code": "sso_required"}] * 4
    assert own.try_password("admin", own.cluster.admin_password) == by_token("GET", "/me") == 200
    own.change(passwords=True)
    assert own.try_password(wei.login) == 200


def test_administrators_cannot_lock_themselves_out(own):
    ana, wei, chief = own.local(), own.employee(), own.local(isAdmin=True)
    own.admin.put(f"{API}/agents/{wei.id}", {"isAdmin": True})
    for named in ([], [ana.id], [wei.id], ["999"]):
        problem = refusal(wei.put, f"{API}/sso", {"passwords": False, "emergencyAdmins": named})
        assert problem["field"].startswith("emergencyAdmins")
    assert refusal(own.change, passwords=False, emergencyAdmins=[chief.id])["field"] == "passwords"
    wei.put(f"{API}/sso", {"passwords": False, "emergencyAdmins": [chief.id]})
    path = f"/agents/{chief.id}"
    assert {outcome(wei, "POST", f"{path}/archive"), outcome(wei, "PUT", path, {"isAdmin": False}),
            outcome(wei, "POST", f"{path}/invitation"),
            outcome(wei, "PUT", path, {"isActive": False})} == {"last_emergency_admin"}


def test_an_invitation_then_needs_the_company_account(own):
    ana, browser = own.local(), own.browser()
    link = {"token": own.invite(ana)}
    assert "ssoOnly" not in browser.post(f"{API}/sign-in/link/check", link)
    turn_off(own)
    assert browser.post(f"{API}/sign-in/link/check", link)["ssoOnly"]
    assert refused(
        browser.post, f"{API}/sign-in/link", {**link, "password": PASSWORD}) == "sso_required"
    assert browser.enter(own.provider.add(), invitation=link["token"])["id"] == ana.id


def test_a_reset_password_works_only_for_an_emergency_administrator(own, tmp_path):
    ana, file = own.employee(), tmp_path / "password"
    file.write_text(PASSWORD)
    turn_off(own)
    admin_json(own.cluster, "password", "reset", ana.person.login, "--new-password-file", file)
    assert own.try_password(ana.person.login) == "sso_required"
    assert own.employee(ana.person).id == ana.id
    own.provider.faults.is_down = True
    options = ("--new-password-file", file, "--config", own.cluster[1].path)
    assert "can use one: admin" in roundhouse("reset-password", ana.person.login, *options).stdout
    roundhouse("reset-password", "admin", *options)
    assert own.try_password("admin") == 200


def test_the_two_factor_requirement_applies_only_to_password_sign_ins(own):
    ana, wei, enrolled = own.employee(), own.local(), own.linked()
    Authenticator(enrolled).enrol(PASSWORD)
    Authenticator(own.admin).enrol(own.cluster.admin_password)
    own.admin.put(f"{API}/two-factor", {"required": True})
    own.desk.feeds["Ana"] = LiveFeed(ana)
    own.desk.feeds["Ana"].wait_for("hello", lambda event: event["type"] == "hello")
    moved = own.browser()
    ticket = ana.post(f"{API}/me/move")["ticket"]
    moved.post(f"{API}/sign-in/move", {"ticket": ticket, "from": ana.url})
    assert is_signed_in(moved)

    assert is_signed_in(own.employee(enrolled.person))
    assert own.try_password(enrolled.login) == "code_required"
    assert outcome(wei, "GET", "/me") == "enrolment_required"
    wei.link(own.provider.add(), PASSWORD)
    assert is_signed_in(wei)
    wei.sign_in(wei.login, PASSWORD)
    assert outcome(wei, "GET", "/me") == "enrolment_required"


def test_a_cookie_is_not_enough_to_set_a_password(own, tmp_path):
    for browser in (own.employee(), own.local()):
        assert outcome(browser, "PUT", f"/agents/{browser.id}",
                       {"password": "a way back in"}) == "current_password_required"
    (file := tmp_path / "password").write_text(PASSWORD)
    admin_json(own.cluster, "password", "reset", "admin", "--new-password-file", file)
    assert own.try_password("admin") == 200


def test_administrators_who_depend_on_a_password_must_have_one(own):
    wei, chief = own.employee(), own.local(isAdmin=True)
    own.admin.put(f"{API}/agents/{wei.id}", {"isAdmin": True})
    assert outcome(wei, "DELETE", "/sso") == "sso_password_needed"
    own.change(emergencyAdmins=[chief.id])
    assert refused(
        own.browser().enter, own.person(), invitation=own.invite(chief)) == "sso_password_needed"
