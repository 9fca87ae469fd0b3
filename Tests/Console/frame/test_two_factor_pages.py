"""Two-factor sign-in and the list of sign-ins in a browser. The codes come from oathtool."""

import os
import pathlib
import re

import accessibility
from driver.authenticator import Authenticator, code_at, current_step
from playwright.sync_api import expect
from steps import open_session

# Builds the current page again, with fresh data.
REOPEN = "dispatchEvent(new HashChangeEvent('hashchange'))"


def check(page, name):
    assert accessibility.violations(page) == []
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
    if folder := os.environ.get("SCREENSHOTS"):
        page.screenshot(path=pathlib.Path(folder) / f"two-factor-{name}.png")


def press(where, name):
    where.get_by_role("button", name=name, exact=True).click()


def enrol(page, password):
    """Fills in the enrolment form. Returns the next code of the app and the recovery codes."""
    secret, step = page.locator(".security-key code").inner_text(), current_step()
    page.get_by_label("Code from the app").fill(code_at(secret, step))
    page.get_by_label("Your password").fill("not the password")
    press(page, "Turn on")
    expect(page.get_by_role("alert").filter(has_text="Incorrect password")).to_be_visible()
    page.get_by_label("Your password").fill(password)
    press(page, "Turn on")
    codes = page.get_by_role("textbox", name="Recovery codes").input_value().split()
    with page.expect_download() as download:
        press(page, "Download")
    assert download.value.path().read_text().split() == codes and len(codes) == 10
    check(page, "codes")
    press(page, "I have saved them")
    return code_at(secret, step + 1), codes


def test_an_agent_enrols_signs_in_with_codes_and_ends_a_sign_in(office):
    office.add_agent("Ana")
    login = office.agents["Ana"]
    password = f"{login}-password"
    page = office.desk_of("Ana", at="#/admin/account")
    expect(page.get_by_label("Current password")).to_be_hidden()
    press(page, "Set up two-factor sign-in")
    expect(page.get_by_role("img", name="QR code")).to_be_visible()
    check(page, "enrolment")
    code, recovery = enrol(page, password)
    expect(page.get_by_text("10 recovery codes left")).to_be_visible()

    phone = office.page(390, 800, "#/admin/account", locale="zh-CN", color_scheme="dark")
    office.sign_in(phone, login, password)
    field = phone.get_by_label("两步验证码")
    expect(field).to_be_focused()
    expect(field).to_have_attribute("autocomplete", "one-time-code")
    expect(phone.locator("#password")).to_be_hidden()
    field.fill("12345")
    field.press("Enter")
    expect(phone.locator("#said")).to_contain_text("验证码无效")
    check(phone, "sign-in")
    field.fill(code)
    field.press("Enter")
    phone.get_by_role("button", name="退出其他所有登录").scroll_into_view_if_needed()
    check(phone, "account-phone")

    page.evaluate(REOPEN)
    page.get_by_role("button", name="End all other sign-ins").scroll_into_view_if_needed()
    check(page, "account")
    page.get_by_role("button", name=re.compile("End the sign-in of Chrome on Linux")).click()
    expect(phone.locator("#said")).to_have_text(re.compile("退出"))
    office.sign_in(phone, login, password)
    press(phone, "使用恢复码")
    phone.get_by_label("恢复码").fill(recovery[0])
    phone.get_by_label("恢复码").press("Enter")
    expect(phone.get_by_text("剩余 9 个恢复码")).to_be_visible()

    page.get_by_label("Current password").fill(password)
    page.get_by_label("New password").fill("a new password")
    page.get_by_label("Repeat the password").fill("a new password")
    press(page, "Change password")
    expect(phone.locator("#login")).to_be_visible()

    # A sign-in that is older than five minutes gets this response.
    page.route("**/me/two-factor/disable", lambda route: route.fulfill(
        status=403, json={"code": "code_required"}), times=1)
    press(page, "Turn off")
    page.get_by_label("Your password").fill("a new password")
    press(page.get_by_role("dialog"), "Turn off")
    page.get_by_label("Code from your current authenticator").fill(recovery[0])
    press(page.get_by_role("dialog"), "Turn off")
    expect(page.get_by_role("dialog")).to_contain_text("Code not accepted")
    page.get_by_label("Code from your current authenticator").fill(recovery[1])
    press(page.get_by_role("dialog"), "Turn off")
    expect(page.get_by_role("button", name="Set up two-factor sign-in")).to_be_visible()


def test_an_administrator_requires_it_while_an_agent_is_writing(office):
    office.add_agent("Ana")
    ana = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(ana, "Marta Kowalska")
    reply = ana.get_by_role("textbox", name="Reply", exact=True)
    reply.fill("Half a sentence")

    admin = office.page(at="#/admin/agents")
    office.sign_in(admin, office.login, office.password)
    switch = admin.get_by_label("Require two-factor sign-in for every account")
    expect(switch).to_be_disabled()
    app = Authenticator(office.admin).enrol(office.password)
    office.sign_in(admin, office.login, office.password)
    admin.get_by_label("Two-factor code").fill(app.code())
    admin.get_by_label("Two-factor code").press("Enter")
    switch.click()
    expect(admin.get_by_role("dialog")).to_contain_text("1 account has not set it up")
    press(admin, "Require it now")

    expect(ana.get_by_role("heading", name="Set up two-factor sign-in")).to_be_visible()
    check(ana, "forced")
    code, _ = enrol(ana, f"{office.agents['Ana']}-password")
    expect(reply).to_have_js_property("value", "Half a sentence")
    expect(ana.locator(".belief")).to_have_attribute("data-seen", "receiving")

    url = office.admin.post(f"/api/v1/agents/{office.ids['Ana']}/invitation")["url"]
    ana.goto(url)
    ana.get_by_label("New password").fill("a new password")
    ana.get_by_label("Repeat the password").fill("a new password")
    ana.get_by_label("Two-factor code").fill(code)
    check(ana, "link")
    press(ana, "Set password and sign in")
    expect(ana.locator(".belief")).to_have_attribute("data-seen", "receiving")

    admin.evaluate(REOPEN)
    row = admin.get_by_role("row").filter(has_text=office.agents["Ana"])
    expect(row).to_contain_text("Two-factor")
    expect(switch).to_be_checked()
    check(admin, "agents")
    row.get_by_role("button").last.click()
    press(admin, "Reset two-factor sign-in")
    press(admin.get_by_role("dialog"), "Reset two-factor sign-in")
    expect(row).not_to_contain_text("Two-factor")
    office.sign_in(ana, office.agents["Ana"], "a new password")
    press(ana, "Sign out")
    expect(ana.locator("#login")).to_be_visible()
