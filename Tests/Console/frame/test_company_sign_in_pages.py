"""Company sign-in in a browser, against the mock provider."""

import os
import re

import pytest
from accessibility import violations
from company_sign_in import API, SETTINGS, Browser, register, set_up
from driver.authenticator import code_at, current_step
from driver.waiting import wait_until
from openid_provider import Provider, query_of
from playwright.sync_api import expect
from steps import open_session

BUTTON = "Sign in with Acme"
PHONE = {"width": 390, "height": 844}
FITS = """() => [document.documentElement, ...document.querySelectorAll('.content')]
    .every((node) => node.scrollWidth <= node.clientWidth + 1)"""
STORED = "JSON.stringify([sessionStorage, localStorage, navigation.entries().map((e) => e.url)])"
MOVE_WITHOUT_TICKET = """async (url) => {
    (await import('/assets/lib/node.js')).setTicket(null);
    (await import('/assets/state/move.js')).leaveFor(url);
}"""


@pytest.fixture
def provider():
    with Provider() as provider:
        yield provider


@pytest.fixture
def office(new_office):
    return new_office(**SETTINGS)


def check(page, name):
    assert violations(page) == []
    assert page.evaluate(FITS)
    if folder := os.environ.get("SCREENSHOTS"):
        page.screenshot(path=f"{folder}/company-sign-in-{name}.png")


def press(where, *names):
    for name in names:
        where.get_by_role("button", name=name, exact=True).click()


def add_linked_ana(office, provider):
    office.add_agent("Ana")
    browser = Browser(provider, office.url, office.admin.seen, office.api_of("Ana").cookie)
    browser.link(provider.add("ana"), f"{office.agents['Ana']}-password")


def write_draft(office, page):
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    box = page.get_by_role("textbox", name="Reply", exact=True)
    box.fill("Half a sentence")
    return box


def test_an_administrator_tests_the_provider_and_turns_it_on(office, provider):
    admin = register(office.cluster, provider)
    provider.add("ida", groups=["support", "support leads"])
    page = office.blank_page()
    requested = []
    page.on("request", lambda request: requested.append(request.url))
    with page.expect_response("**/sign-in/methods"):
        page.goto(office.url)
    office.sign_in(page, office.login, office.password)
    expect(page.locator(".belief")).to_be_visible()
    assert [url for url in requested if "/sso" in url] == []

    page.get_by_role("link", name="Agents").click()
    page.get_by_role("link", name="Set up company sign-in").click()
    expect(page.get_by_label("Redirect URI", exact=True)).to_have_value(provider.redirect_uris[0])
    expect(page.get_by_label("Client secret")).to_have_attribute("placeholder", "")
    page.get_by_label("Issuer URL").fill(provider.issuer)
    page.get_by_label("Client ID").fill(provider.client_id)
    page.get_by_label("Client secret").fill("mistyped")
    press(page, "Test sign-in", "ida")
    expect(page.locator(".alarm")).to_contain_text("invalid_client")
    expect(page.get_by_label("Issuer URL")).to_have_value(provider.issuer)
    expect(page.get_by_label("Client secret")).to_have_value("")
    check(page, "form")

    provider.faults.tokens = {"refresh_token": None}
    page.get_by_label("Client secret").fill(provider.client_secret)
    press(page, "Test sign-in", "ida")
    expect(page.get_by_text("support leads")).to_be_visible()
    expect(page.get_by_text("The provider issued no refresh token")).to_be_visible()
    expect(page.get_by_text("which is normal during set-up")).to_be_visible()
    expect(page.get_by_text("None. Access rules are applied only at sign-in")).to_be_visible()
    check(page, "result")
    assert admin.get(f"{API}/sso")["provider"] is None
    press(page, "Turn on", "Edit and test", "Test sign-in", "ida", "Use these settings", "Turn off")
    press(page.get_by_role("dialog"), "Turn off")
    expect(page.get_by_label("Issuer URL")).to_have_value("")


def test_an_administrator_adds_a_rule_and_turns_passwords_off(office, provider):
    admin = set_up(office.cluster, provider)
    add_linked_ana(office, provider)
    office.add_agent("Wei")
    office.add_agent("Ida", isAdmin=True)
    page = office.desk_of("Ida", height=1040)
    press(page, "Find a setting")
    page.get_by_role("dialog").get_by_role("textbox").fill("sso")
    page.get_by_role("dialog").get_by_role("link", name="Company sign-in").first.click()
    press(page, "Add rule")
    page.get_by_label("Claim", exact=True).fill("groups")
    page.get_by_label("Claim value").fill("support")
    page.get_by_label("Allow sign-in with a password").uncheck()
    page.get_by_role("checkbox", name="Ida").check()
    check(page, "settings")
    press(page.get_by_role("form", name="Access rules"), "Save")
    expect(page.get_by_text("Company sign-in saved")).to_be_visible()
    assert admin.get(f"{API}/sso")["rules"] == [
        {"value": "support", "project": office.project, "permissions": ["reply", "transfer"]}]
    press(page.get_by_role("form", name="Sign-in page"), "Save")
    expect(page.get_by_role("dialog")).to_contain_text("2 accounts are not linked")
    press(page, "Turn off passwords")
    expect(page.get_by_text("2 not linked")).to_be_visible()

    page.get_by_role("link", name="Audit log").click()
    expect(page.get_by_role("listitem").filter(has_text="Emergency admin")).to_contain_text("Ida")
    expect(page.get_by_role("listitem").filter(has_text='Access rule "support"')).to_contain_text(
        f"Desk {office.run}: Reply, Transfer")


def test_an_agent_links_is_suspended_and_is_unlinked(office, provider):
    set_up(office.cluster, provider)
    agent, person = office.add_agent("Ana"), provider.add("ana")
    provider.add("tester")
    password = f"{office.agents['Ana']}-password"
    page = office.page(at="#/admin/account")
    press(page, BUTTON, "ana")
    expect(page.get_by_text("link your company account on the Account page")).to_be_visible()
    check(page, "refusal")
    press(page, "Back to sign-in")
    expect(page.get_by_role("button", name=BUTTON)).to_be_visible()
    office.sign_in(page, office.agents["Ana"], "her company password")
    expect(page.locator("#said")).to_contain_text(BUTTON)
    check(page, "both")
    office.sign_in(page, office.agents["Ana"], password)
    press(page, "Link company account")
    page.get_by_label("Your password").fill(password)
    press(page, "Continue", "tester")
    expect(page.locator("dd")).to_have_text(["Tester", "tester@acme.example", office.agents["Ana"]])
    expect(page.get_by_role("heading", name="Link this company account?")).to_be_focused()
    check(page, "confirmation")
    assert not office.admin.get(f"{API}/agents/{agent}").get("sso")
    press(page, "Use another account")
    page.get_by_label("Your password").fill(password)
    page.route("**/sign-in/sso/confirm",
               lambda route: route.fulfill(status=503, json={"code": "no_quorum"}), times=1)
    press(page, "Continue", "ana", "Link account")
    expect(page.get_by_text("Linked", exact=True)).to_be_visible()

    person.is_enabled = False
    office.cluster.advance(360)
    wait_until("Ana is suspended",
               lambda: not office.admin.get(f"{API}/agents/{agent}")["isActive"])
    expect(page.get_by_role("button", name=BUTTON)).to_be_visible()
    page = office.desk_of_admin(at="#/admin/agents?status=suspended")
    expect(page.get_by_role("row", name="Linked to ana@acme.example")).to_contain_text("Suspended")
    check(page, "agents")
    press(page, "More actions for Ana", "Unlink company account", "Unlink")
    expect(page.get_by_text("No matching agents")).to_be_visible()


def set_up_with_rule(office, provider):
    return set_up(office.cluster, provider, claim="groups", rules=[
        {"value": "support", "project": office.project, "permissions": ["reply"]}])


def test_a_link_to_a_former_provider_is_shown_and_can_be_removed(office, provider):
    set_up_with_rule(office, provider)
    Browser(provider, office.url).enter(provider.add("ana", groups=["support"]))
    with Provider("ES256") as other:
        set_up(office.cluster, other)
        page = office.desk_of_admin(at="#/admin/agents")
        row = page.get_by_role("row", name="Linked to ana@acme.example at a former provider")
        expect(row).to_contain_text("No password")
        press(page, "More actions for Ana", "Unlink company account", "Unlink")
        expect(page.get_by_text("Ana was unlinked")).to_be_visible()
        expect(row).to_have_count(0)


def expect_fresh_sign_in(page):
    expect(page).to_have_title("Acme")
    assert query_of(page.url)["prompt"] == "login"


def test_a_refusal_names_the_account_and_offers_another(office, provider):
    set_up_with_rule(office, provider)
    provider.add("busy", _claim_names={"groups": "source"})
    provider.add("ana", groups=["support"])
    page = office.page(at="#/admin/account", **PHONE)
    press(page, BUTTON, "busy")
    expect(page.get_by_text("busy@acme.example")).to_be_visible()
    expect(page.get_by_text("group overage")).to_be_visible()
    check(page, "overage")
    press(page, "Use another account")
    expect_fresh_sign_in(page)
    press(page, "ana")
    expect(page.get_by_text("Linked", exact=True)).to_be_visible()


def test_a_weak_sign_in_is_explained(office, provider):
    admin = register(office.cluster, provider)
    result = admin.test_provider(provider.add(acr="mfa"), parameters="acr_values=mfa")
    admin.put(f"{API}/sso", {"proof": result["proof"], "name": "Acme"})
    provider.add("ana", acr="password")
    page = office.page()
    press(page, BUTTON, "ana", "Sign in again")
    expect_fresh_sign_in(page)
    page = office.desk_of_admin(at="#/admin/sso")
    press(page, "Edit and test", "Test sign-in", "ana")
    expect(page.locator(".alarm")).to_contain_text(re.compile("ana@acme.example.*acr_values"))


def test_the_test_says_who_would_be_refused_and_what_checks_can_read(office, provider):
    set_up_with_rule(office, provider)
    provider.add("busy", _claim_names={"groups": "source"})
    provider.add("ana", groups=["support"])
    page = office.desk_of_admin(at="#/admin/sso", **PHONE)
    press(page, "Edit and test", "Test sign-in", "busy")
    expect(page.get_by_text("This person would be refused")).to_be_visible()
    expect(page.get_by_text("group overage")).to_be_visible()
    check(page, "result-phone")
    press(page, "Test another account", "Test sign-in")
    expect_fresh_sign_in(page)
    press(page, "ana")
    expect(page.locator("h3:has-text('periodic checks') + *")).to_contain_text("groups")
    expect(page.get_by_text("This person would be refused")).to_have_count(0)


def test_a_check_is_audited_and_removing_a_rule_asks_first(office, provider):
    admin = set_up_with_rule(office, provider)
    person = provider.add("ana", groups=["support"])
    Browser(provider, office.url).enter(person)
    person.claims["groups"] = []
    office.cluster.advance(360)
    wait_until("the check", lambda: [
        line["act"] for line in admin.get(f"{API}/audit")["items"]
    ].count("changedSSOAccount") == 2)
    page = office.desk_of_admin(at="#/admin/audit")
    expect(page.get_by_text("Applied the access rules to Ana")).to_be_visible()

    Browser(provider, office.url).enter(provider.add("wei", groups=["support"]))
    page.goto(f"{office.url}/#/admin/sso")
    rules = page.get_by_role("form", name="Access rules")
    press(rules, "Remove rule", "Save")
    press(page.get_by_role("dialog", name="Take permissions away?"), "Cancel")
    assert len(admin.get(f"{API}/sso")["rules"]) == 1
    press(rules, "Save")
    press(page, "Save rules")
    expect(page.get_by_text("Company sign-in saved")).to_be_visible()
    assert admin.get(f"{API}/sso")["rules"] == []
    page.get_by_role("link", name="Audit log").click()
    expect(page.get_by_text(
        f"Reply in Desk {office.run}, given by a rule: removed (was Wei)")).to_be_visible()


def test_linking_replaces_a_required_enrolment(office, provider):
    admin = set_up(office.cluster, provider)
    office.add_agent("Ana")
    provider.add("ana")
    secret = admin.post(f"{API}/me/two-factor/secret", {})["secret"]
    admin.post(f"{API}/me/two-factor", {
        "secret": secret, "code": code_at(secret, current_step()), "password": office.password})
    admin.put(f"{API}/two-factor", {"required": True})
    page, password = office.page(), f"{office.agents['Ana']}-password"
    office.sign_in(page, office.agents["Ana"], password)
    press(page, "Link company account instead")
    page.get_by_role("dialog").get_by_label("Your password").fill(password)
    press(page, "Continue", "ana", "Link account")
    expect(page.locator(".belief")).to_have_text("Online")


def test_an_invitation_in_chinese_while_passwords_are_off(office, provider):
    admin = set_up(office.cluster, provider)
    agent, emergency = office.add_agent("Wei"), office.add_agent("Ida", isAdmin=True)
    provider.add("wei")
    link = admin.post(f"{API}/agents/{agent}/invitation", {})["url"]
    page = office.page(at=link[link.index("#"):], locale="zh-CN", **PHONE)
    expect(page.locator("[type=password]")).to_have_count(2)
    check(page, "invitation")
    press(page, "使用 Acme 登录", "Cancel")
    expect(page.get_by_role("heading", name="登录已取消或被拒绝")).to_be_visible()
    office.api_of("Ida").put(f"{API}/sso", {"passwords": False, "emergencyAdmins": [emergency]})
    press(page, "返回邀请页面")
    expect(page.get_by_role("heading", name="Wei")).to_be_visible()
    expect(page.locator("[type=password]")).to_have_count(0)
    press(page, "使用 Acme 登录", "wei", "取消", "使用 Acme 登录", "wei", "使用其他账号", "wei")
    expect(page.get_by_text("wei@acme.example")).to_be_visible()
    check(page, "confirmation-phone")
    press(page, "确认关联")
    expect(page.locator(".belief")).to_be_visible()
    page.goto(f"{office.url}/#/admin/account")
    expect(page.get_by_text("已关联", exact=True)).to_be_visible()
    expect(page.get_by_role("heading", name=re.compile("密码|两步验证"))).to_have_count(0)

    page = office.page(**PHONE)
    expect(page.get_by_role("button", name=BUTTON)).to_be_focused()
    expect(page.locator("#password")).to_be_hidden()
    check(page, "only")
    press(page, "Emergency sign-in with a password")
    office.sign_in(page, office.agents["Ida"], f"{office.agents['Ida']}-password")
    expect(page.locator(".belief")).to_be_visible()


def test_the_phone_app_signs_in_again_through_a_restart_and_keeps_its_draft(office, provider):
    set_up(office.cluster, provider)
    add_linked_ana(office, provider)
    page = office.blank_page(is_mobile=True, has_touch=True, **PHONE)
    page.add_init_script("navigator.standalone = true")
    page.goto(office.url)
    wait_until("the worker", lambda: page.evaluate("navigator.serviceWorker.controller !== null"))
    press(page, BUTTON, "ana")
    box = write_draft(office, page)
    address = page.url

    office.admin.post(f"{API}/agents/{office.ids['Ana']}/offline", {})
    press(page, BUTTON)
    expect(page).to_have_title("Acme")
    office.cluster[1].kill()
    press(page, "ana")
    expect(page.get_by_role("heading", name="Roundhouse is unreachable")).to_be_visible()
    office.cluster[1].start()
    expect(box).to_have_text("Half a sentence", timeout=20_000)
    assert page.url == address
    stored = page.evaluate(STORED)
    assert [secret for secret in provider.issued if secret in stored] == []


def test_a_draft_from_another_node_survives_a_sign_in_during_an_election(new_office, provider):
    office = new_office(3, **SETTINGS)
    set_up(office.cluster, provider)
    add_linked_ana(office, provider)
    wait_until("the nodes' URLs", lambda: len(office.admin.get(f"{API}/me")["nodes"]) == 3)
    page = office.page()
    press(page, BUTTON, "ana")
    box = write_draft(office, page)
    address = page.url.replace(office.url, office.cluster[2].url)
    # Cookies ignore ports, but real nodes have different host names.
    page.route(f"{office.cluster[2].url}/",
               lambda route: (page.context.clear_cookies(), route.continue_()), times=1)
    page.evaluate(MOVE_WITHOUT_TICKET, office.cluster[2].url)
    page.route("**/sign-in/sso/finish",
               lambda route: route.fulfill(status=503, json={"code": "no_quorum"}), times=1)
    press(page, BUTTON, "ana")
    expect(page.get_by_text("Checking your company account")).to_be_visible()
    assert page.url == f"{office.cluster[2].url}/"
    expect(box).to_have_text("Half a sentence")
    expect(page).to_have_url(address)


def fail_as_unreachable(page, path):
    page.route(f"**{API}{path}", lambda route: route.fulfill(
        status=502, json={"code": "sso_unreachable", "detail": "Connection refused."}))


def test_another_issuer_keeps_only_edited_settings(office, provider):
    admin = register(office.cluster, provider)
    admin.put(f"{API}/sso", {"proof": admin.test_provider(parameters="prompt=login")["proof"]})
    page = office.desk_of_admin(at="#/admin/sso")
    press(page, "Edit and test")
    issuer, scopes, parameters = map(page.get_by_label, ["Issuer URL", "Scopes", "parameters"])
    issuer.fill(f"{provider.issuer}/other")
    expect(scopes).to_have_value("")
    expect(parameters).to_have_value("")
    scopes.fill("openid groups")
    issuer.fill(provider.issuer)
    expect(scopes).to_have_value("openid groups")
    expect(parameters).to_have_value("prompt=login")


def test_only_the_test_shows_why_the_provider_is_unreachable(office, provider):
    set_up(office.cluster, provider)
    page = office.desk_of_admin(at="#/admin/sso")
    fail_as_unreachable(page, "/sso/test")
    press(page, "Edit and test", "Test sign-in")
    expect(page.get_by_text("Connection refused")).to_contain_text("hooks.caFile")
    page = office.page(locale="zh-CN")
    fail_as_unreachable(page, "/sign-in/sso")
    press(page, "使用 Acme 登录")
    expect(page.locator("#said")).to_have_text(re.compile("^无法连接身份提供方。 请几分钟后重试"))


def test_a_repeated_return_opens_the_console_only_if_signed_in(office, provider):
    set_up(office.cluster, provider)
    add_linked_ana(office, provider)
    page = office.page(at="#/sso?state=old&code=old")
    expect(page.get_by_role("heading", name="This attempt has expired")).to_be_visible()
    press(page, "Back to sign-in", BUTTON, "ana")
    expect(page.locator(".belief")).to_be_visible()
    page.go_back()
    press(page, "ana")
    expect(page.locator(".belief")).to_be_visible()


def test_created_and_refused_accounts_on_a_phone(office, provider):
    ida, login = office.add_agent("Ida", isAdmin=True), "roberta.kowalska@acme.example"
    set_up(office.cluster, provider, emergencyAdmins=[ida], claim="groups", rules=[
        {"value": "support", "project": office.project, "permissions": ["reply"]}])
    people = [provider.add(each, groups=["support"]) for each in ("ida", "roberta", "namesake")]
    for person in people[1:]:
        person.claims.update(name="Roberta", preferred_username=login, email=login)
    Browser(provider, office.url, office.admin.seen, office.api_of("Ida").cookie).link(
        people[0], f"{office.agents['Ida']}-password")
    Browser(provider, office.url).enter(people[1])
    page = office.page()
    press(page, BUTTON, "namesake")
    expect(page.get_by_text(re.compile("^Ask an administrator to restore your"))).to_be_visible()

    for person in people:
        person.is_enabled = False
    office.cluster.advance(360)
    wait_until("both refusals", lambda: [
        line["act"] for line in office.admin.get(f"{API}/audit")["items"]
    ].count("suspendedAgent") == 2)
    page = office.desk_of_admin(at="#/admin/agents?status=suspended", **PHONE)
    expect(page.get_by_text("Company account linked")).to_be_visible()
    assert page.get_by_text(login).bounding_box()["height"] < 25
    check(page, "agents-phone")
    page.goto(f"{office.url}/#/admin/audit")
    expect(page.get_by_text("Created an account for Roberta")).to_be_visible()
    expect(page.get_by_text("Changed company sign-in for Ida")).to_be_visible()
    expect(page.get_by_text("Suspended Roberta")).to_be_visible()
    expect(page.get_by_text("Signed out Ida")).to_contain_text("archive the account by hand")


def test_an_invited_emergency_administrator_needs_a_password(office, provider):
    ida = office.add_agent("Ida", isAdmin=True)
    admin = set_up(office.cluster, provider, emergencyAdmins=[ida])
    link = admin.post(f"{API}/agents/{ida}/invitation", {})["url"]
    page = office.desk_of_admin(at="#/admin/sso")
    press(page.get_by_role("form", name="Sign-in page"), "Save")
    expect(page.get_by_text("Ida has a pending invitation")).to_be_visible()
    page = office.blank_page()
    page.route("**/sign-in/link/check", lambda route: route.fulfill(
        json={"login": "ida", "name": "Ida", "passwordOnly": True}))
    page.goto(link)
    expect(page.locator("[type=password]")).to_have_count(2)
    expect(page.get_by_role("button", name=BUTTON)).to_have_count(0)


def test_an_invitation_asks_for_a_missing_code(office, provider):
    admin = set_up(office.cluster, provider)
    agent, ana = office.add_agent("Ana"), office.api_of("Ana")
    secret = ana.post(f"{API}/me/two-factor/secret", {})["secret"]
    ana.post(f"{API}/me/two-factor", {"secret": secret, "code": code_at(secret, current_step()),
                                      "password": f"{office.agents['Ana']}-password"})
    link = admin.post(f"{API}/agents/{agent}/invitation", {})["url"]
    page = office.page(at=link[link.index("#"):])
    press(page, BUTTON)
    expect(page.get_by_text("Two-factor code required. Enter a code from")).to_be_visible()


def test_a_rehearsal_with_passwords_off_asks_for_an_emergency_administrator(office):
    page = office.blank_page()
    page.route("**/sign-in/methods", lambda route: route.fulfill(
        json={"sso": None, "passwords": False}))
    with page.expect_response("**/sign-in/methods"):
        page.goto(office.url)
    page.locator("#login").fill("ana")
    page.locator("#password").fill("a refused password")
    press(page, "Sign in")
    expect(page.locator("#said")).to_contain_text("emergency administrator")
