"""The console says that a cluster is a rehearsal, and how much data a change would delete."""

import shutil
import subprocess

import accessibility
from driver.api import request
from driver.processes import binary
from playwright.sync_api import expect


def test_a_rehearsal_has_a_banner_in_both_languages(office, tmp_path):
    node, backup = office.cluster[1], tmp_path / "backup.db"
    node.stop()
    subprocess.run([binary("roundhouse"), "backup", "--config", node.path, "--to", backup],
                   check=True, capture_output=True)
    shutil.rmtree(node.data)
    subprocess.run([binary("roundhouse"), "restore", backup, "--config", node.path, "--rehearsal"],
                   check=True, capture_output=True)
    office.cluster.start()
    page = office.desk_of_admin()
    expect(page.locator(".banners > .banner")).to_contain_text("Rehearsal. This is a copy")
    assert accessibility.violations(page) == []
    phone = office.page(width=390, height=800, at="#/admin/projects", locale="zh-CN")
    office.sign_in(phone, office.login, office.password)
    expect(phone.locator(".banners > .banner")).to_contain_text("恢复演练")
    expect(phone.locator(".banners > .banner")).to_be_in_viewport(ratio=1)


def test_removing_a_field_says_how_many_values_would_go(office):
    project = f"/api/v1/projects/{office.project}"
    office.admin.put(f"{project}/customer-schema", {"fields": [{"key": "plan", "type": "text"}]})
    for user in (71, 72):
        office.admin.patch(f"{project}/customers/{user}/profile", {"fields": {"plan": "Pro"}})
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/customers")
    page.get_by_label("Key", exact=True).fill("Plan")
    page.get_by_role("button", name="Save", exact=True).click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("2 stored values will be deleted permanently.")
    dialog.get_by_role("button", name="Cancel").click()
    assert office.admin.get(f"{project}/customers/71/profile")["fields"] == {"plan": "Pro"}

    page.route("**/data-loss", lambda route: route.abort())
    page.get_by_role("button", name="Save", exact=True).click()
    expect(dialog).to_contain_text("cannot be counted right now")
    dialog.get_by_role("button", name="Remove and save").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    assert office.admin.get(f"{project}/customers/71/profile")["fields"] == {}


def test_removing_a_canned_reply_with_a_file_asks_first(office):
    project = f"/api/v1/projects/{office.project}"
    headers = {**office.admin.browser_headers(), "Content-Type": "application/pdf"}
    file = request(office.url, "POST", f"{project}/files?name=a.pdf", headers, b"%PDF").json()
    office.admin.put(
        f"{project}/desk", {"cannedReplies": [{"name": "Prices", "text": "See", "files": [file]}]})
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/messages")
    page.get_by_role("button", name="Remove canned reply").click()
    page.get_by_role("button", name="Save", exact=True).click()
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("their files will be deleted: Prices.")
    dialog.get_by_role("button", name="Save and delete").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    assert office.admin.get(f"{project}/desk")["cannedReplies"] == []
