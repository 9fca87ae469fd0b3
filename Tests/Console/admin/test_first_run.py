"""The first run, from the link that `serve` prints to the first message."""

import json
import re

import accessibility
import pytest
from driver.seeding import administrator
from driver.waiting import wait_until
from office import FAULTS, with_prompt_routes
from playwright.sync_api import expect

PASSWORD = "a chosen password"
SECRET = "AAHfiqksKZ8WmR2zSjiQ7d5ZzTjIu0WkPqY"


@pytest.fixture
def node(new_cluster):
    """A new node without a password file."""
    cluster = new_cluster()
    node = cluster[1]
    node.path.write_text(json.dumps({**node.configuration, "bootstrap": {"login": "admin"}}))
    cluster.start()
    return node


@pytest.fixture
def visit(chromium):
    """Opens an address in a fresh browser."""
    contexts, errors = [], []

    def open_page(url):
        contexts.append(chromium.new_context(viewport={"width": 1440, "height": 900}))
        page = with_prompt_routes(contexts[-1].new_page())
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.on("console", lambda message: errors.extend(
            message.text for fault in FAULTS if fault in message.text))
        page.goto(url)
        return page

    yield open_page
    for context in contexts:
        context.close()
    assert errors == []


def welcome_link(node):
    return re.search(r"\S+#/welcome/\S+", node.log.read_text())[0]


def choose_password(page, repeated=PASSWORD):
    page.get_by_label("New password").fill(PASSWORD)
    page.get_by_label("Repeat the password").fill(repeated)
    page.get_by_role("button", name="Set password and sign in").click()


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def expect_step(page, name):
    expect(page.locator("[aria-current=step]")).to_contain_text(name)


def pass_the_test(page, standin, bot, user):
    standin.set_language(user, "en")
    press(page, "Start test")
    link = page.get_by_role("link", name="Open in Telegram")
    expect(link).to_have_attribute("href", re.compile(rf"/{bot}\?start="))
    standin.customer_writes(bot, user, f"/start {link.get_attribute('href').split('=')[1]}")
    standin.press(bot, user, "Finish the test")
    expect(page.get_by_text("The test passed")).to_be_visible()


@pytest.mark.quick
def test_from_the_printed_link_to_a_message_by_polling(node, visit, standin):
    token = f"660001:{SECRET}"
    standin.post("/standin/bots", {"token": token, "username": "acme_bot", "name": "Acme"})
    standin.post(f"/bot{token}/setWebhook", {"url": f"{standin.url}/other-program"})
    page = visit(welcome_link(node))
    choose_password(page, "a typing error")
    expect(page.get_by_role("main").get_by_role("alert")).to_have_text("The two passwords differ.")
    assert accessibility.violations(page) == []
    choose_password(page)
    expect(page.get_by_role("heading", name="Set up your first project")).to_be_visible()
    admin = administrator(node.url, PASSWORD)

    page.get_by_label("Bot token").fill(token[:-1] + "Z")
    press(page, "Check token")
    expect(page.locator(".setup .said")).to_contain_text("Telegram does not accept this token")
    assert admin.get("/api/v1/projects")["items"] == []
    standin.post("/standin/bots/acme_bot/faults", {
        "method": "getMe", "effect": "fail", "code": 429, "retry_after": 120, "count": 1})
    page.get_by_label("Bot token").fill(token)
    press(page, "Check token")
    expect(page.locator(".setup .said")).to_contain_text("Try again in 2 min")
    press(page, "Check token")
    expect(page.get_by_label("Project name")).to_have_value("Acme")
    press(page, "Create project")

    expect(page.get_by_role("radio", name="Long polling Recommended")).to_be_checked()
    expect(page.locator(".setup-warning")).to_contain_text("/other-program")
    assert accessibility.violations(page) == []
    press(page, "Continue")
    press(page, "Remove webhook")

    own = page.get_by_role("checkbox", name="admin (you)")
    expect(own).to_be_checked()
    own.uncheck()
    press(page, "Continue")
    expect(page.locator(".setup .said")).to_contain_text("Choose at least one agent")
    press(page, "Invite agent")
    page.get_by_role("dialog").get_by_label("Name").fill("Ana Silva")
    press(page, "Create account")
    link = page.get_by_role("textbox", name="One-time link").input_value()
    press(page, "Done")
    expect(page.get_by_role("checkbox", name="Ana Silva")).to_be_checked()
    own.check()
    assert accessibility.violations(page) == []
    ana = visit(link)
    expect(ana.get_by_label("Login")).to_have_value("ana.silva")
    choose_password(ana)
    expect(ana.locator(".belief")).to_have_attribute("data-seen", "receiving")
    expect(page.locator(".setup-team li", has_text="Ana Silva")).to_contain_text("Online")
    press(page, "Continue")

    page.get_by_role("radio", name="Online first").check()
    expect(page.get_by_role("checkbox", name="agents who are away")).to_be_checked()
    first_reply = page.get_by_role("checkbox", name="without a first reply")
    expect(first_reply).to_be_checked()
    first_reply.uncheck()
    press(page, "Continue")
    expect_step(page, "Test")
    page.get_by_role("link", name="Back").click()
    expect_step(page, "Mode")
    page.reload()
    expect(page.get_by_role("radio", name="Online first")).to_be_checked()
    expect(first_reply).not_to_be_checked()
    press(page, "Continue")

    pass_the_test(page, standin, "acme_bot", 501)
    assert accessibility.violations(page) == []
    assert admin.sessions("all") == []
    page.get_by_role("link", name="Go to the inbox").click()
    standin.customer_writes("acme_bot", 501, "Hello there")
    expect(ana.get_by_text("Hello there").first).to_be_visible()
    assert admin.get("/api/v1/projects")["items"][0]["intake"] == "polling"

    page.goto(welcome_link(node))
    expect(page.get_by_role("heading", name="This link is no longer valid")).to_be_visible()


def test_a_team_of_one_receives_a_message_by_webhook(node, visit, standin):
    token = f"660002:{SECRET}"
    standin.post("/standin/bots", {"token": token, "username": "solo_bot", "name": "Solo"})
    page = visit(welcome_link(node))
    choose_password(page)
    page.get_by_label("Bot token").fill(token)
    press(page, "Check token")
    press(page, "Create project")
    page.get_by_role("radio", name=re.compile("^Webhook")).check()
    expect(page.get_by_label("Public address", exact=True)).to_have_value(node.url)
    for step in ("Team", "Mode", "Test"):
        press(page, "Continue")
        expect_step(page, step)
    pass_the_test(page, standin, "solo_bot", 502)
    page.get_by_role("link", name="Go to the inbox").click()
    standin.customer_writes("solo_bot", 502, "Anybody there?")
    expect(page.get_by_text("Anybody there?").first).to_be_visible()
    wait_until("Telegram has the webhook", lambda: standin.post(
        f"/bot{token}/getWebhookInfo", {})["result"]["url"].startswith(f"{node.url}/telegram/"))

    page.goto(f"{node.url}/#/admin/setup")
    page.get_by_label("Bot token").fill(token)
    press(page, "Check token")
    expect(page.locator(".setup .said")).to_have_text(
        "@solo_bot already belongs to the project Solo.")


def test_a_public_address_recommends_a_webhook_and_a_missing_one_is_reported(new_office):
    office = new_office()

    def behind_a_public_name(route):
        route.fulfill(json=route.fetch().json() | {
            "entrances": [{"node": 1, "url": "https://support.example.com"}]})

    page = office.desk_of_admin()
    page.route("**/api/v1/projects/*/webhook", behind_a_public_name, times=1)
    page.goto(f"{office.url}/#/admin/setup/{office.project}/connect")
    expect(page.get_by_role("radio", name="Webhook Recommended")).to_be_checked()
    expect(page.get_by_label("Public address", exact=True)).to_have_value(
        "https://support.example.com")
    page.get_by_role("navigation", name="Steps").get_by_role("link", name="Test").click()
    press(page, "Start test")
    expect(page.locator(".bottest-failed")).to_contain_text("The bot has no webhook")
    expect(page.get_by_role("link", name="Skip the test")).to_be_visible()
