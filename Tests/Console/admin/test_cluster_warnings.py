"""Certificate warnings, and the reasons why a node is not ready."""

import datetime
import json
import signal
import subprocess

import pytest
from accessibility import check_both_themes
from company_sign_in import SETTINGS, Browser, set_up
from driver.seeding import SECRET
from driver.waiting import free_ports, wait_until
from openid_provider import Provider
from playwright.sync_api import expect
from steps import hold, open_session

COMMAND = "roundhouse certificate renew"
CHINESE_PHONE = {"width": 390, "height": 844, "locale": "zh-CN"}
FITS = """() => [document.documentElement, ...document.querySelectorAll('.content, .banner')]
    .every((node) => node.scrollWidth <= node.clientWidth + 1)"""


def reported(office, number):
    nodes = office.admin.get("/api/v1/cluster/overview")["nodes"]
    return next(each for each in nodes if each["node"] == number)


def reissue(office, number, days):
    """Changes the lifetime of a running node's certificate. Returns the reported expiry, if any."""
    before = reported(office, number).get("certificateExpiresAt")
    folder, name = office.cluster.directory / "certs", f"node{number}"
    for options in (f"-x509toreq -in {name}.pem -key {name}.key -out request",
                    f"-req -in request -CA ca.pem -CAkey ca.key -days {days} -out new.pem"):
        subprocess.run(
            ["openssl", "x509", "-copy_extensions", "copy", *options.split()],
            cwd=folder, check=True)
    (folder / "new.pem").replace(folder / f"{name}.pem")
    office.cluster.advance_until(
        "the expiry changes",
        lambda: reported(office, number).get("certificateExpiresAt") != before)
    expiry = reported(office, number).get("certificateExpiresAt")
    return expiry and datetime.datetime.fromisoformat(expiry).astimezone()


def warning_of(page):
    return page.locator(".banner", has_text=COMMAND)


def card(page, number):
    return page.locator(".clusternode", has=page.locator("h3", has_text=str(number)))


def check(page, name):
    check_both_themes(page, name)
    assert page.evaluate(FITS)


def test_only_administrators_are_warned_at_each_sign_in_and_keep_their_focus(new_office):
    office = new_office(tls=True)
    expiry = reissue(office, 1, 30)
    office.add_agent("Ana")
    requested = []
    ana = office.desk_of("Ana", prepare=lambda page: page.on(
        "request", lambda request: requested.append(request.url)))
    office.customer_writes("Marta Kowalska", "Hello")

    page = office.page(at="#/all")
    release = hold(page, "**/cluster/overview")
    office.sign_in(page, office.login, office.password)
    open_session(page, "Marta Kowalska")
    search, warning = page.get_by_role("searchbox").first, warning_of(page)
    search.focus()
    release()
    expect(warning).to_contain_text(f"expires on {expiry.day} {expiry:%b}")
    check(page, "certificate-banner")
    warning.get_by_role("button", name="Dismiss").click()
    expect(warning).to_have_count(0)
    expect(search).to_be_focused()

    page.evaluate("location.hash = '#/admin/account'")
    page.locator("button.who").click()
    expect(warning).to_have_count(0)
    page.locator("#menu").get_by_role("button", name="Sign out").click()
    office.sign_in(page, office.login, office.password)
    warning.get_by_role("link", name="View cluster").click()
    expect(page.locator(".clustercertificates")).to_contain_text(COMMAND)
    expect(warning).to_have_count(0)

    expect(warning_of(ana)).to_have_count(0)
    assert [url for url in requested if "/cluster" in url or "certificates" in url] == []


def test_company_sign_in_shows_the_warning_until_the_certificate_is_renewed(new_office):
    office = new_office(tls=True, **SETTINGS)
    reissue(office, 1, 30)
    with Provider() as provider:
        set_up(office.cluster, provider)
        office.add_agent("Ana", isAdmin=True)
        browser = Browser(provider, office.url, office.admin.seen, office.api_of("Ana").cookie)
        browser.link(provider.add("ana"), f"{office.agents['Ana']}-password")
        page = office.blank_page(locale="en-GB")
        page.clock.install()
        page.goto(office.url)
        page.get_by_role("button", name="Sign in with Acme").click()
        page.get_by_role("button", name="ana", exact=True).click()
        expect(warning_of(page)).to_be_visible()
    assert reissue(office, 1, 61) is None
    page.clock.fast_forward("10:00")
    expect(warning_of(page)).to_have_count(0)


def test_the_cluster_page_dates_each_certificate_and_warns_of_the_earliest(new_office):
    office = new_office(3, tls=True)
    office.admin.post("/api/v1/cluster/transfer", {"to": 1})
    page = office.desk_of_admin(at="#/admin/cluster")
    expect(page.get_by_text("All nodes are healthy")).to_be_visible()
    warning = page.locator(".clustercertificates")
    expect(warning).to_be_hidden()
    soon = reissue(office, 2, 30)
    expect(card(page, 2)).to_contain_text(f"Expires {soon.day} {soon:%b}")
    expect(card(page, 1)).not_to_contain_text("Certificate")
    past = reissue(office, 3, 0)
    expect(warning).to_contain_text(f"expired on {past.day} {past:%b}")
    expect(card(page, 3)).to_contain_text("Its certificate has expired")
    check(page, "certificate-cluster")

    phone = office.desk_of_admin(**CHINESE_PHONE)
    expect(warning_of(phone)).to_contain_text(f"已于 {past.year}年{past.month}月{past.day}日过期")
    check(phone, "certificate-banner-phone")
    warning_of(phone).get_by_role("link").click()
    expect(card(phone, 3)).to_contain_text("证书已过期")
    check(phone, "certificate-cluster-phone")


def test_the_cluster_page_says_why_a_node_is_not_ready(new_office):
    office = new_office(3, drainSeconds=600)
    office.admin.post("/api/v1/cluster/transfer", {"to": 1})
    page = office.desk_of_admin(at="#/admin/cluster", width=390, height=844)
    node, shown = office.cluster[3], card(page, 3)
    node.shim.hang_syncs(True)
    expect(shown).to_contain_text("Its disk is not completing writes", timeout=20_000)
    expect(page.get_by_text("0 nodes", exact=True)).to_be_visible()
    shown.scroll_into_view_if_needed()
    check(page, "unready-phone")
    node.shim.hang_syncs(False)
    expect(shown.locator(".clusterreason")).to_have_count(0, timeout=20_000)

    node.signal(signal.SIGTERM)
    expect(shown).to_contain_text("Reason: draining")
    shown.get_by_role("button", name="Make leader").click()
    page.get_by_role("button", name="Transfer leadership").click()
    expect(page.get_by_role("dialog")).to_contain_text("Node 3 cannot take over now")


def test_the_cluster_page_names_a_node_that_cannot_reach_telegram(new_office):
    office = new_office(3)
    office.admin.post("/api/v1/cluster/transfer", {"to": 1})
    node, [closed] = office.cluster[3], free_ports(1)
    node.kill()
    node.configuration["telegram"]["apiURL"] = f"http://127.0.0.1:{closed}"
    node.path.write_text(json.dumps(node.configuration))
    node.start()
    node.wait_ready()
    # The node notices when a call fails, such as the acknowledgement of a button press.
    user = office.customer_writes("Marta Kowalska", "Hello")
    press = {
        "id": "1", "data": "old", "chat_instance": "1",
        "from": {"id": user, "is_bot": False, "first_name": "Marta"},
        "message": {"message_id": 1, "date": 1, "chat": {"id": user, "type": "private"}}}
    office.admin.at(node.url).send(
        "POST", f"/telegram/{office.project}",
        {"update_id": next(office.numbers), "callback_query": press},
        {"X-Telegram-Bot-Api-Secret-Token": SECRET})
    office.cluster.advance_until("the fault", lambda: reported(office, 3).get("fault"))
    page = office.desk_of_admin(at="#/admin/cluster")
    expect(card(page, 3)).to_contain_text("It cannot reach Telegram, although other nodes can")
    expect(card(page, 3).get_by_role("button")).to_be_hidden()


@pytest.mark.parametrize(("locale", "text"), [
    ("en-GB", "This node cannot reach Telegram"), ("zh-CN", "此节点无法连接 Telegram")])
def test_a_file_that_the_node_cannot_send_stays_attached(office, locale, text):
    office.add_agent("Ana")
    page = office.desk_of("Ana", locale=locale)
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    page.route("**/files?*", lambda route: route.fulfill(
        status=503, json={"code": "telegram_unreachable"}), times=1)
    page.locator(".composer input[type=file]").first.set_input_files(
        {"name": "bill.txt", "mimeType": "text/plain", "buffer": b"12.50"})
    expect(page.locator(".composer")).to_contain_text("bill.txt")
    page.locator(".composer rich-text").press("Enter")
    expect(page.locator(".composer")).to_contain_text(text)
    page.locator(".composer rich-text").press("Enter")
    expect(page.locator(".message.ours")).to_contain_text("bill.txt")


def test_the_cluster_page_warns_until_a_node_has_a_backup(office, tmp_path):
    page = office.desk_of_admin(at="#/admin/cluster")
    warning = page.locator(".clusterbackups")
    expect(warning).to_contain_text("No node has a recent backup, because none is scheduled")
    check(page, "backup-warning")
    phone = office.desk_of_admin(at="#/admin/cluster", **CHINESE_PHONE)
    expect(phone.locator(".clusterbackups")).to_contain_text("尚未设置定时备份")
    check(phone, "backup-warning-phone")

    def restart(command):
        node = office.cluster[1]
        backup = {"directory": str(tmp_path), "command": command and [command], "archive": False}
        node.stop()
        node.path.write_text(json.dumps({**node.configuration, "backup": backup}))
        office.cluster.start()

    restart("false")
    expect(warning).to_contain_text("Scheduled backups are failing or late", timeout=30_000)
    restart("true")
    expect(warning).to_be_hidden(timeout=30_000)
    expect(page.locator(".clusterhealth")).to_be_visible()

    wait_until("the copy is noted", (office.cluster[1].data / "off-site").exists)
    restart(None)
    expect(warning).to_contain_text("No node has copied backups off-site since", timeout=30_000)
    expect(phone.locator(".clusterbackups")).to_contain_text("没有节点将备份复制到异地", timeout=30_000)
    check(phone, "off-site-warning-phone")


def test_the_cluster_page_says_until_when_a_rollback_works(new_office):
    office = new_office(2, newestLevel=7)

    def upgrade(node):
        node.stop()
        node.path.write_text(json.dumps(node.configuration | {"newestLevel": None}))
        office.cluster.start()

    upgrade(office.cluster[1])
    page = office.desk_of_admin(at="#/admin/cluster")
    expect(page.locator(".tiles")).to_contain_text("72 hours after the last node is upgraded")
    upgrade(office.cluster[2])
    expect(page.locator(".tiles")).to_contain_text("A rollback works until then")
    phone = office.desk_of_admin(at="#/admin/cluster", **CHINESE_PHONE)
    expect(phone.locator(".tiles")).to_contain_text("自动提升至级别 8")
    assert phone.evaluate(FITS)
