"""The warning about magic links that lead to only one node of a cluster."""

import re
import subprocess
from collections.abc import Callable

from accessibility import violations
from driver.processes import ROOT
from office import Office
from playwright.sync_api import expect


def test_the_links_page_and_the_checkup_warn(new_office: Callable[..., Office]) -> None:
    site = subprocess.check_output([ROOT / "cluster/build-manual"], text=True).strip()
    office = new_office(3, manualDirectory=site)
    office.admin.post("/api/v1/links", {"project": office.project, "name": "Ad", "enabled": False})
    page = office.desk_of_admin(at="#/admin/links")
    enable = page.get_by_role("button", name="Enable Ad")
    expect(enable).to_be_visible()
    warning = page.get_by_role("note")
    expect(warning).to_have_count(0)
    enable.click()
    expect(warning).to_contain_text(f"stop working while the node at {office.url} is down")
    expect(warning).to_contain_text("load balancer")
    expect(warning.get_by_role("link", name="Help")).to_have_attribute(
        "href", re.compile(r"guides/checkup\.html#magic-links$"))
    assert violations(page) == []

    checkup = f"{office.url}/#/admin/projects/{office.project}/checkup"
    page.goto(checkup)
    row = page.locator("[data-check=links][data-verdict=warning]")
    expect(row).to_contain_text(f"1 link is working, but only while the node at {office.url} is up")
    expect(row.locator(".fix")).to_contain_text("load balancer")
    expect(row.get_by_role("link", name="Help")).to_be_visible()

    phone = office.desk_of_admin(at="#/admin/links", width=360, height=740, locale="zh-CN")
    expect(phone.get_by_role("note")).to_contain_text("负载均衡器")
    expect(phone.get_by_role("note")).to_be_in_viewport(ratio=1)
    phone.goto(checkup)
    expect(phone.locator("[data-check=links] .fix")).to_contain_text("负载均衡器")
