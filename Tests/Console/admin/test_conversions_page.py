"""The tab with a project's conversion destinations. They all lead to a server of the test."""

import contextlib

import pytest
from accessibility import check_both_themes
from driver import outcomes
from driver.api import request
from EndToEnd.support.ad_platform import AdPlatform
from playwright.sync_api import expect

KEY, TOKEN = "k3ySECRET", "EAABt0kenSECRET"


@pytest.fixture
def platform():
    with contextlib.closing(AdPlatform()) as made:
        yield made


def click(scope, name):
    scope.get_by_role("button", name=name, exact=True).click()


def buy(office, link, **headers):
    """A new customer clicks the link, starts the bot and pays."""
    answer = request(office.url, "GET", f"/{link['code']}?subid=c1&gclid=g1&fbclid=f1",
                     {"User-Agent": "Mozilla/5.0 Firefox/133.0", **headers})
    token = answer.headers["Location"].partition("start=")[2]
    user = office.customer_writes("Marta Kowalska", f"/start {token}")
    outcomes.record(office.admin, office.project, user, amount="19.90", currency="USD")
    return user


def test_a_manager_sets_up_a_tracker_meta_and_google(new_office, platform):
    office = new_office(**platform.settings)
    outcomes.enable(office.admin, office.project)
    link = office.admin.post("/api/v1/links", {"project": office.project, "name": "Ad"})
    address = f"#/admin/projects/{office.project}/conversions"
    page = office.desk_of_admin(at=address)
    dialog, cards = page.get_by_role("dialog"), page.locator(".ads-destination")

    url = dialog.get_by_label("Postback URL")
    click(page, "Binom")
    assert url.input_value().endswith("={click_net_amount}&cnv_currency={click_net_currency}")
    click(dialog, "Cancel")

    click(page, "Keitaro")
    template = url.input_value().replace("https://TRACKER/KEY", f"{platform.url}/{KEY}")
    for text, error in ((f"{platform.url}/KEY/postback", "Replace the parts in capitals"),
                        (template + "&a={phone}", "Turn on “Send contact details”"),
                        (template + "&a=%7Btime%7D", "Write {time} with braces"),
                        (template + "&a={time", "brace that belongs to no placeholder")):
        url.fill(text)
        click(dialog, "Create destination")
        expect(dialog.locator(".ps-error")).to_contain_text(error)
        expect(url).to_be_focused()
    url.fill(template)
    dialog.get_by_text("Placeholders", exact=True).click()
    check_both_themes(page, "conversions-postback")
    click(dialog, "Create destination")
    expect(page.get_by_text("No click ID parameter is set")).to_be_visible()
    page.get_by_label("Click ID parameter").fill("subid")
    click(page, "Save")
    expect(page.get_by_text("No click ID parameter is set")).to_be_hidden()

    # An edit keeps the secret, which the page never gets back.
    click(cards, "Edit")
    expect(url).to_have_value("")
    dialog.get_by_label("Name sent for Sale").fill("paid")
    click(dialog, "Save")
    expect(cards).to_contain_text("Sale → paid")

    click(page, "Meta")
    dialog.get_by_label("Pixel ID").fill("1234")
    dialog.get_by_label("Access token").fill(TOKEN)
    dialog.get_by_label("Test event code").fill("TEST1")
    check_both_themes(page, "conversions-meta")
    click(dialog, "Create destination")
    click(cards.filter(has_text="Pixel ID"), "Send test event")
    expect(dialog.get_by_role("listitem")).to_contain_text("Delivered", timeout=10_000)
    assert platform.received("/v27.0/1234/events")[0].body["test_event_code"] == "TEST1"
    page.keyboard.press("Escape")
    click(page, "Google Ads")
    click(dialog, "Create destination")
    expect(cards).to_have_count(3)

    buy(office, link)
    buy(office, link, **{"Sec-GPC": "1"})
    [sale] = platform.wait(f"/{KEY}/postback", 1)
    assert [sale.query[name] for name in ("subid", "status", "payout")] == ["c1", "paid", "19.90"]
    click(page, "Download CSV")
    with page.expect_download() as download:
        click(dialog, "Download CSV")
    [row] = [line for line in download.value.path().read_text().splitlines() if "g1" in line]
    assert "Sale" in row and "19.90" in row
    check_both_themes(page, "conversions")
    assert "SECRET" not in page.content()

    phone = office.desk_of_admin(at=address, width=390, height=780, locale="zh-CN")
    click(phone.locator(".ads-destination").first, "投递记录")
    skipped = phone.get_by_role("listitem").filter(has_text="全球隐私控制")
    expect(skipped.locator(".pill")).to_have_text("已跳过", timeout=10_000)
    check_both_themes(phone, "conversions-history-phone")

    click(cards.first, "Disable")
    expect(cards.first).to_contain_text("Disabled")
    expect(cards.filter(has_text="are not sent later")).to_have_count(1)
    click(cards.first, "Delete")
    click(dialog, "Delete")
    expect(cards).to_have_count(2)
    page.goto(f"{office.url}/#/admin/audit")
    expect(page.locator("tbody tr").first).to_contain_text(
        "Deleted the conversion destination Keitaro")
    assert "SECRET" not in page.content()


def test_the_download_for_google_warns_of_sales_without_a_value(office):
    outcomes.enable(office.admin, office.project)
    link = office.admin.post("/api/v1/links", {"project": office.project, "name": "Ad"})
    office.admin.post(f"/api/v1/projects/{office.project}/conversion-destinations", {
        "name": "Google", "type": "google", "events": [
            {"on": "started", "name": "Start"},
            {"on": "outcome", "outcome": "sale", "name": '+Sale, "web"'}]})
    outcomes.record(office.admin, office.project, buy(office, link), amount="500", currency="XTR")
    office.cluster.settle()
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/conversions")
    dialog = page.get_by_role("dialog")
    click(page, "Download CSV")
    with page.expect_download():
        click(dialog, "Download CSV")
    expect(dialog.get_by_role("alert")).to_contain_text("in the downloaded file: 1.")

    outcomes.enable(office.admin, office.project, reportingCurrency="USD", rates={"XTR": "0.013"})
    with page.expect_download() as download:
        click(dialog, "Download CSV")
    assert ",6.50,USD," in download.value.path().read_text()
    expect(dialog).to_have_count(0)


def test_a_refused_event_names_its_customer_and_is_resent(new_office, platform):
    office = new_office(**platform.settings)
    outcomes.enable(office.admin, office.project)
    link = office.admin.post("/api/v1/links", {"project": office.project, "name": "Ad"})
    office.admin.post(f"/api/v1/projects/{office.project}/conversion-destinations", {
        "name": "Meta", "type": "meta", "pixelId": "1", "accessToken": TOKEN,
        "events": [{"on": "outcome", "outcome": "sale", "name": "Purchase"}]})
    platform.answer = lambda target: (400, {"error": {"code": 100, "is_transient": False}})
    buy(office, link)
    page = office.desk_of_admin(
        at=f"#/admin/projects/{office.project}/conversions", width=390, height=780)
    click(page, "Delivery history")
    rows = page.get_by_role("dialog").get_by_role("listitem")
    refused = rows.filter(has_text="Failed, not retried")
    expect(refused).to_contain_text("Marta Kowalska", timeout=10_000)
    check_both_themes(page, "conversions-resend-phone")
    platform.answer = lambda target: (200, {})
    click(refused, "Resend")
    expect(refused).to_contain_text("Resent")
    expect(rows.first).to_contain_text("Delivered", timeout=10_000)
    refused.get_by_role("link").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert "#/all/" in page.url
