"""Formatting and placeholders in the editors of automatic messages and broadcasts."""

import os
from typing import Any

from accessibility import violations
from driver.waiting import wait_until
from playwright.sync_api import Page, expect
from steps import open_session
from test_broadcast_pages import MARTA, button, label, prepare

BOLD = {"type": "bold", "offset": 0, "length": 22}


def write_greeting(page: Page, name: str) -> None:
    """Writes a bold greeting with a fallback, and then a link."""
    label(page, name).click()
    page.keyboard.press("Control+b")
    page.keyboard.type("Hello ")
    button(page, "Placeholder").first.click()
    label(page, "Fallback").fill("there")
    page.keyboard.press("Enter")
    page.keyboard.press("Control+b")
    page.keyboard.type("! ")
    page.keyboard.press("Control+k")
    label(page, "Address").fill("shop.example.com/")
    label(page, "Label (optional)").fill("Shop")
    page.keyboard.press("Enter")


def check(page: Page, name: str) -> None:
    assert violations(page) == []
    if folder := os.environ.get("SCREENSHOTS"):
        page.screenshot(path=f"{folder}/formatted-{name}.png")


GREETING = {"text": "Hello {customer|there}! Shop", "entities": [
    BOLD, {"type": "text_link", "offset": 24, "length": 4, "url": "https://shop.example.com/"}]}


def test_automatic_messages_and_menus_warn_of_a_mistyped_placeholder(office: Any) -> None:
    office.admin.put(f"/api/v1/projects/{office.project}/desk", {"welcome": "Hi {customer name}"})
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/messages")
    warning = page.get_by_text("Not a placeholder")
    expect(warning).to_contain_text("as typed: {customer name}")
    label(page, "Welcome").fill("Hi {customer|there}, {minutes} min")
    expect(warning).to_have_count(0)
    button(page, "Save").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()

    page.goto(page.url.replace("/messages", "/menu"))
    page.get_by_role("button", name="FAQ with handover").click()
    label(page, "Message (Chinese)").fill("{customer｜朋友}")
    expect(warning).to_contain_text("as typed: {customer｜朋友}")
    check(page, "menu-warning")


def test_an_automatic_message_is_formatted_and_the_others_keep_theirs(office: Any) -> None:
    path = f"/api/v1/projects/{office.project}/desk"
    closed = {"de": {"text": "*Zu*", "entities": [{**BOLD, "length": 4}]}}
    office.admin.put(path, {
        "translations": {"outOfHours": {"de": "*Zu*"}}, "formatting": {"outOfHours": closed}})
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/messages")
    write_greeting(page, "Welcome")
    check(page, "messages")
    button(page, "Save").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    assert office.admin.get(path)["formatting"] == {
        "welcome": {"default": GREETING}, "outOfHours": closed}

    label(page, "Welcome").press("Control+a")
    button(page, "Clear formatting").first.click()
    button(page, "Save").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    assert office.admin.get(path)["formatting"] == {"outOfHours": closed}
    page.goto(page.url.split("#")[0] + "#/admin/audit")
    expect(page.get_by_text("Welcome message: formatting").first).to_be_visible()


def test_a_broadcast_previews_the_nameless_case_and_an_agent_sees_its_copy(office: Any) -> None:
    office.add_agent("Ana")
    path, segment, [marta] = prepare(office)
    office.admin.put(f"/api/v1/projects/{office.project}", {"reopenSeconds": 0})
    session = office.session_of(marta)
    office.admin.act(session, "complete")
    page = office.desk_of_admin(at="#/admin/broadcasts/new")
    label(page, "Name").fill("Sale")
    label(page, "Send to").select_option(label="Everyone")
    write_greeting(page, "Message")
    expect(page.locator(".mn-bubble strong")).to_have_text("Hello {customer|there}")
    expect(page.locator(".bc-nameless p")).to_have_text("Hello there! Shop")
    check(page, "broadcast")
    button(page, "Save draft").click()
    [stored] = wait_until("the draft is saved", lambda: office.admin.get(path)["items"])
    assert (stored["segmentId"], stored["formatting"]) == (segment, {"default": GREETING})

    office.admin.post(f"{path}/{stored['id']}/start")
    wait_until("it is sent", lambda: office.admin.get(f"{path}/{stored['id']}")["report"]["sent"])
    ana = office.desk_of("Ana")
    office.customer_writes(MARTA, "Tell me more", user=marta)
    open_session(ana, MARTA)
    expect(ana.locator(".remark strong")).to_have_text(f"Hello {MARTA}")
    expect(ana.locator(".remark a")).to_have_attribute("href", "https://shop.example.com/")
