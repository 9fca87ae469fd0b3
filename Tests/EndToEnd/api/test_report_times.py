"""Reports in the manager's time zone, times with offsets, and CSV that Excel can read."""

import codecs
import json
import re
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from playwright.sync_api import expect

NEPAL = ZoneInfo("Asia/Kathmandu")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}(?:Z|[+-]\d\d:\d\d)")
CSV_ROUTES = ["/audit", "/projects/{project}/numbers", "/projects/{project}/links/report",
              "/links/{link}/report"]


@pytest.fixture(scope="module")
def desk(module_cluster):
    """A project with one click and one session."""
    made = Desk(module_cluster(nodes=1), None, ["Ирина"], links=("ad",))
    made.link, made.user = made.seeded.links[0]["id"], new_user()
    request(made.cluster[1].url, "GET", f"/{made.links['ad']}", {"User-Agent": "Mozilla/5.0"})
    made.write(made.user, "Hello")
    wait_until("the click is stored", lambda: get(made, "/links/{link}/clicks").json()["items"])
    return made


def get(desk, path):
    return desk.admin.attempt(
        "GET", "/api/v1" + path.format(project=desk.id, link=desk.link, user=desk.user))


@pytest.mark.parametrize("path", [
    "/audit?", "/audit?format=csv&", "/links/{link}/clicks?",
    "/projects/{project}/customers/{user}?", "/projects/{project}/numbers?format=csv&",
    "/projects/{project}/numbers?to=2030-01-01T00:00:00Z&"])
def test_times_are_printed_in_the_zone(desk, path):
    plain = TIME.findall(get(desk, path).body.decode())
    assert plain and all(each.endswith("Z") for each in plain)
    assert TIME.findall(get(desk, path + "zone=Asia/Kathmandu").body.decode()) == [
        datetime.fromisoformat(each).astimezone(NEPAL).isoformat(timespec="milliseconds")
        for each in plain]
    answer = get(desk, path + "zone=Mars/Olympus")
    assert answer.status == 422 and "zone" in answer.json()["detail"]


@pytest.mark.parametrize("zone", ["Asia/Kathmandu", "Pacific/Kiritimati", "Etc/GMT+12"])
def test_clicks_are_grouped_by_local_hours_and_days(desk, zone):
    [click] = get(desk, "/links/{link}/clicks").json()["items"]
    local = datetime.fromisoformat(click["at"]).astimezone(ZoneInfo(zone))
    for by, value in (("day", local.date().isoformat()),
                      ("hour", local.replace(minute=0).isoformat(timespec="minutes"))):
        [item] = get(desk, f"/links/{{link}}/report?by={by}&zone={zone}").json()["items"]
        assert item["value"] == value


def test_each_time_has_the_offset_of_its_own_date(desk):
    found = get(desk, "/projects/{project}/numbers?zone=America/St_Johns"
                "&from=2026-11-01T04:29:00Z&to=2026-11-01T04:30:00Z").json()
    assert (found["from"], found["to"]) == (
        "2026-11-01T01:59:00.000-02:30", "2026-11-01T01:00:00.000-03:30")


@pytest.mark.parametrize("text", [
    "2090-01-01T05:45:00.5+05:45", "2089-12-31t16:00:00.500999999-08:00",
    "2090-01-01t00:00:00.50z"])
def test_every_time_in_a_request_may_have_an_offset(desk, text):
    utc = "2090-01-01T00:00:00.500Z"
    for sent in (text, text.replace("+", "%2B")):
        assert get(desk, f"/projects/{{project}}/numbers?to={sent}").json()["to"] == utc
        assert get(desk, f"/links/{{link}}/report?to={sent}").json()["clicks"]["total"] == 1
        assert get(desk, f"/search?q=hello&to={sent}").status == 200
    assert desk.admin.put(f"/api/v1/links/{desk.link}", {"expires": text})["expires"] == utc
    token = desk.admin.post(
        "/api/v1/tokens", {"name": text, "scopes": ["read"], "expiresAt": text})
    assert utc in json.dumps(token)


@pytest.mark.parametrize("text", [
    "2026-01-01T00:00:00", "2026-01-01T00:00:00%2B24:00", "2026-01-01T00:00:00-05",
    "2026-02-29T00:00:00-05:00", "0000-01-01T00:00:00%2B01:00", "2026-01-01T00:00:00.-05:00"])
def test_other_times_are_refused(desk, text):
    assert get(desk, f"/projects/{{project}}/numbers?from={text}").status == 422


@pytest.mark.parametrize("path", CSV_ROUTES)
def test_csv_starts_with_a_byte_order_mark_on_request(desk, path):
    plain = get(desk, path + "?format=csv").body
    assert not plain.startswith(codecs.BOM_UTF8)
    assert get(desk, path + "?format=csv&bom=1").body == codecs.BOM_UTF8 + plain
    assert get(desk, path + "?bom=1").body.startswith(b"{")
    assert get(desk, path + "?format=csv&bom=2").status == 422


def test_the_command_line_passes_the_zone_on(desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"clickRetentionDays": 30, "confirm": True})

    def journalled_moment():
        moment = (datetime.now(NEPAL) - timedelta(milliseconds=200)).isoformat()
        path = f"/api/v1/projects/{desk.id}/what-if"
        return desk.admin.attempt("POST", path, {"from": moment}).status == 200 and moment

    now = wait_until("the journal has begun", journalled_moment, 30)
    for words in (["link", "report", desk.id], ["customer", "show", desk.id, desk.user],
                  ["whatif", desk.id, "--from", now]):
        times = TIME.findall(json.dumps(admin_json(desk.cluster, *words, "--zone", NEPAL.key)))
        assert times and all(each.endswith("+05:45") for each in times), words


def test_the_console_uses_the_viewers_zone_until_another_is_chosen(desk, chromium):
    [click] = get(desk, "/links/{link}/clicks").json()["items"]
    at = datetime.fromisoformat(click["at"])
    url = desk.cluster[1].url
    with chromium.new_context(timezone_id="Asia/Tokyo") as context:
        page = context.new_page()
        page.goto(f"{url}/#/admin/links/{desk.link}")
        page.get_by_label("Login").fill("admin")
        page.get_by_label("Password").fill(desk.cluster.admin_password)
        page.get_by_role("button", name="Sign in").click()
        zone = page.get_by_label("Time zone")
        expect(zone).to_have_value("Asia/Tokyo")
        for name in ("Asia/Tokyo", "Pacific/Marquesas"):
            zone.select_option(name)
            page.get_by_role("link", name="Clicks", exact=True).click()
            local = at.astimezone(ZoneInfo(name))
            expect(page.get_by_role("region", name="Clicks")).to_contain_text(f"{local:%H:%M:%S}")
            page.get_by_role("link", name="Report", exact=True).click()

        for part, heading in (("numbers", "Reports"), ("audit", "Audit log")):
            page.goto(f"{url}/#/admin/{part}")
            expect(page.get_by_role("heading", name=heading, exact=True)).to_be_visible()
            expect(zone).to_have_value("Pacific/Marquesas")
            with page.expect_download() as download:
                page.get_by_role("link", name="Download CSV").last.click()
            table = download.value.path().read_bytes().decode()
            assert table.startswith("\ufeff") and "Ирина" in table and "-09:30" in table

        page.goto(f"{url}/#/admin/whatif")
        shown = page.get_by_label("From", exact=True).input_value()
        start = datetime.fromisoformat(shown + "-09:30")
        assert abs(datetime.now(UTC) - timedelta(days=1) - start) < timedelta(minutes=5)
        with page.expect_request("**/what-if?*") as sent:
            page.locator("main form button[type=submit]").click()
        assert datetime.fromisoformat(sent.value.post_data_json["from"]) == start
