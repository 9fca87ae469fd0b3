"""The project page's controls for polling and the webhook, in a real browser."""

from driver.seeding import SECRET
from intake import NEEDED, Intake
from playwright.sync_api import expect


def test_a_manager_fixes_the_webhook_and_switches_to_polling(new_cluster, standin, chromium):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    bot = Intake(cluster, standin)
    bot.telegram("setWebhook", url=bot.url, secret_token=SECRET, allowed_updates=["poll"])
    with chromium.new_context() as context:
        page = context.new_page()
        page.goto(cluster[1].url)
        page.get_by_label("Login").fill("admin")
        page.get_by_label("Password").fill(cluster.admin_password)
        page.get_by_role("button", name="Sign in").click()
        page.get_by_role("link", name="Manage").click()
        page.get_by_role("link", name="Support").click()
        page.get_by_role("button", name="Register the webhook again").click()
        expect(page.locator("[data-check=webhook]")).to_have_attribute("data-verdict", "ok")
        assert set(bot.info()["allowed_updates"]) == NEEDED

        bot.telegram("setWebhook", url="http://127.0.0.1:9/other-program")
        page.get_by_role("button", name="Use polling").click()
        expect(page.get_by_role("dialog")).to_contain_text("other-program")
        assert bot.info()["url"]
        page.get_by_role("button", name="Remove webhook").click()
        expect(page.get_by_text("Roundhouse, by polling")).to_be_visible()
        settings = page.locator("form.card", has=page.get_by_role("heading", name="Settings"))
        settings.get_by_role("button", name="Save", exact=True).click()
        expect(page.get_by_text("Project saved")).to_be_visible()
    bot.write()
    bot.expect_all()
