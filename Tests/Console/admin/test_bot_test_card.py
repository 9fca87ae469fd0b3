"""The connection test on a project's Telegram tab."""

import os
from pathlib import Path

import accessibility
import pytest
from playwright.sync_api import expect

USER = 880_123_456


def open_tab(office, **options):
    office.admin.post(f"/api/v1/projects/{office.project}/polling", {})
    return office.desk_of_admin(at=f"#/admin/projects/{office.project}/telegram", **options)


def open_link(office, page):
    code = page.locator(".bottest a").get_attribute("href").split("?start=")[1]
    office.standin.customer_writes(office.bots[office.project], USER, f"/start {code}")
    return code


def photograph(page, name):
    if folder := os.environ.get("SCREENSHOTS"):
        page.locator(".card:has(.bottest)").screenshot(path=Path(folder, f"{name}.png"))


def test_a_test_continues_after_a_reload_and_its_result_is_copied(office):
    page = open_tab(office, permissions=["clipboard-read", "clipboard-write"])
    office.standin.set_language(USER, "en")
    page.get_by_role("button", name="Start test").click()
    expect(page.get_by_role("link", name="Open in Telegram")).to_be_focused()
    assert accessibility.violations(page) == []
    photograph(page, "connection-test-link")
    code = open_link(office, page)
    page.reload()
    expect(page.get_by_text("Now press the button")).to_be_visible()
    office.standin.press(office.bots[office.project], USER, "Finish the test")
    expect(page.get_by_text("The test passed")).to_be_visible()
    expect(page.locator(".bottest-steps .pill")).to_have_text(["Passed"] * 9)
    expect(page.locator(".bottest-steps li").first).to_contain_text(" ms")
    photograph(page, "connection-test")

    page.get_by_role("button", name="Copy result").click()
    expect(page.get_by_text("Copied")).to_be_visible()
    copied = page.evaluate("navigator.clipboard.readText()")
    assert "download    passed" in copied
    assert not any(each in copied for each in (code, str(USER), office.tokens[office.project]))


@pytest.mark.parametrize("locale, start, cause", [
    ("en-GB", "Start test", "Telegram refused the request"),
    ("zh-CN", "开始测试", "Telegram 拒绝了请求"),
])
def test_a_failure_is_explained_on_a_phone(office, locale, start, cause):
    page = open_tab(office, width=375, height=800, locale=locale)
    office.standin.post(f"/standin/bots/{office.bots[office.project]}/faults", {
        "method": "sendPhoto", "effect": "fail", "code": 400, "count": 1,
        "description": "Bad Request: <b>no</b>"})
    page.get_by_role("button", name=start).click()
    open_link(office, page)
    expect(page.locator(".bottest-failed")).to_contain_text(cause)
    expect(page.locator(".bottest-failed code")).to_have_text("Bad Request: <b>no</b>")
    assert page.locator(".bottest").evaluate("node => node.scrollWidth <= node.clientWidth")
    assert accessibility.violations(page) == []
    photograph(page, f"connection-test-{locale}")
