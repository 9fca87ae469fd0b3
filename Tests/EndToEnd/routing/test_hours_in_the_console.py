"""Business hours and time zones in the console. One module, so that one browser is started."""

import pytest
from desk import Desk
from playwright.sync_api import expect
from test_hours import FULL, put
from test_time_zones import ZONE, install, start


@pytest.fixture(scope="module")
def desk(module_cluster, tmp_path_factory):
    zones = tmp_path_factory.mktemp("zones")
    install(zones, "-6:20")
    cluster, _ = start(module_cluster, zones)
    return Desk(cluster, None, [])


@pytest.fixture
def page(chromium):
    with chromium.new_context(timezone_id=ZONE) as context:
        yield context.new_page()


def sign_in(page, desk, route):
    page.goto(f"{desk.cluster[1].url}/#{route}")
    page.locator("#login").fill("admin")
    page.locator("#password").fill(desk.cluster.admin_password)
    page.get_by_role("button", name="Sign in").click()


def test_the_console_edits_spans_holidays_and_closures(desk, page):
    put(desk, FULL)
    sign_in(page, desk, f"/admin/projects/{desk.id}/hours")
    form = page.locator(".ps-form")
    form.get_by_label("Friday: closes").fill("03:00")
    form.get_by_role("button", name="Remove holiday").last.click()
    form.get_by_role("button", name="Add holiday").click()
    form.get_by_label("Holiday date").last.fill("2028-02-29")
    form.get_by_label("Every year").last.check()
    form.get_by_role("button", name="Add closure").click()
    form.get_by_label("Closed from").last.fill("2028-01-01T08:00")
    form.get_by_label("Closed until").last.fill("2028-01-03T08:30")
    form.get_by_role("button", name="Save", exact=True).click()
    expect(page.locator(".notice", has_text="Changes saved")).to_be_visible()
    assert desk.admin.get(f"/api/v1/projects/{desk.id}")["hours"] == {
        **FULL, "week": [{**FULL["week"][0], "to": "03:00"}, FULL["week"][1]],
        "holidays": [FULL["holidays"][0], {"date": "2028-02-29", "yearly": True}],
        "closures": [*FULL["closures"], {"from": "2028-01-01T08:00", "to": "2028-01-03T08:30"}]}


def test_the_console_prefers_the_nodes_data_to_the_browsers(desk, page):
    at = desk.admin.get("/api/v1/audit", zone=ZONE)["items"][0]["at"]
    sign_in(page, desk, "/admin/audit")
    expect(page.locator("time.recordtime").first).to_contain_text(at[13:19])
    with page.expect_request("**/assignments?*") as sent:
        page.goto(f"{desk.cluster[1].url}/#/admin/assignments")
    assert "T06%3A20%3A00" in sent.value.url
