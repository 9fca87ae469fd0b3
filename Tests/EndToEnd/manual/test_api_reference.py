"""Checks the table of project settings against a node, and the error codes against the source."""

import json
import re
from collections import defaultdict

import pytest
from driver.seeding import administrator, seed
from manual_pages import DOCS, ROOT, code_blocks, table_rows

SETTINGS_PAGE = DOCS / "reference" / "project-settings.md"
SETTINGS = {
    row["Setting"].strip("`"): row
    for row in table_rows(SETTINGS_PAGE, "Setting") if "Default" in row}
NOT_SETTINGS = {
    "id", "name", "botUsername", "hasToken", "hoursKnownUntil", "members", "webhookPath", "etag",
    "membersETag", "status", "openSessions"}
# The values that responses omit or show as null, as the page explains below its table.
SHOWN_AS_NULL = {
    "assignOffline": "default", "seats": 0, "hiddenGraceSeconds": -1, "firstReplySeconds": 0,
    "goneSeconds": 0, "autoCompleteSeconds": 0, "clickRetentionDays": 0,
    "sessionRetentionSeconds": 0}
# The node accepts values below these timers' ranges, and treats them like the lowest value.
TIMERS = {
    "hiddenGraceSeconds", "firstReplySeconds", "goneSeconds", "autoCompleteSeconds",
    "sessionRetentionSeconds"}


@pytest.fixture(scope="module")
def admin(module_cluster):
    cluster = module_cluster(nodes=1)
    return administrator(cluster[1].url, cluster.admin_password)


@pytest.fixture
def project(admin):
    """The path of a new project with default settings."""
    number = len(admin.get("/api/v1/projects")["items"])
    made = admin.post("/api/v1/projects", {
        "name": "Support", "botUsername": f"support{number}_bot", "webhookSecret": "secret"})
    return f"/api/v1/projects/{made['id']}"


def value_of(view, name):
    return SHOWN_AS_NULL.get(name) if view.get(name) is None else view[name]


def test_the_table_lists_every_setting(admin, project):
    declarations = (ROOT / "Sources/Routing/Projects/ProjectSettings.swift").read_text()
    assert list(SETTINGS) == re.findall(r'SettingField\(\s*"(\w+)"', declarations)
    view = admin.put(project, {"assignOffline": "never", "seats": 1})
    assert set(view) - NOT_SETTINGS == set(SETTINGS)


def test_a_new_project_has_the_listed_defaults(admin, project):
    view = admin.get(project)
    assert {name: value_of(view, name) for name in SETTINGS} == {
        name: json.loads(row["Default"].strip("`")) for name, row in SETTINGS.items()}


def test_a_new_account_has_the_stated_limits(admin):
    [agent] = seed(admin, [("ana", "Ana", "password of Ana")]).agents
    view = admin.get(f"/api/v1/agents/{agent['id']}")
    stated = re.findall(r"`(\w+)` \(default (\d+)\)", SETTINGS_PAGE.read_text())
    assert stated == [(name, str(view[name])) for name in ("openLimit", "newPerMinute")]


@pytest.mark.parametrize("name", [name for name in SETTINGS if name != "hours"])
def test_a_setting_accepts_exactly_the_listed_values(admin, project, name):
    def accepts(value):
        assert value_of(admin.put(project, {name: value}), name) == value

    def rejection(value):
        response = admin.attempt("PUT", project, {name: value})
        assert response.status == 422, value
        return response.json()

    options = re.findall(r"`([^`]+)`", SETTINGS[name]["Values"])
    assert options
    for option in options:
        if bounds := re.search(r"(-?\d+) to (\d+)", option):
            low, high = int(bounds[1]), int(bounds[2])
            below, lowest, highest, above = (
                json.loads(option.replace(bounds[0], str(number)))
                for number in (low - 1, low, high, high + 1))
            accepts(highest)
            rejection(above)
            if name in TIMERS:
                assert value_of(admin.put(project, {name: below}), name) == lowest
            else:
                rejection(below)
            accepts(lowest)
        else:
            accepts(json.loads(option))
    if words := re.fullmatch(r"Use one of: (.*)\.", rejection("unlisted")["hint"]):
        assert [json.loads(option) for option in options] == words[1].split(", ")


def test_the_example_of_business_hours_can_be_set_and_removed(admin, project):
    [example] = code_blocks(SETTINGS_PAGE)
    hours = json.loads(example.text)
    assert admin.put(project, {"hours": hours})["hours"] == hours
    removal = re.search(r'`(\{"zone": "".*?)`', SETTINGS_PAGE.read_text())[1]
    assert admin.put(project, {"hours": json.loads(removal)})["hours"] is None


def statuses_in_sources():
    """The HTTP statuses with which the source uses each error code."""
    found = defaultdict(set)
    for path in (ROOT / "Sources").rglob("*.swift"):
        pattern = r'\bProblem\(((?:[^"()]|\([^()]*\))*)"(\w+)",\s*"'
        for status, code in re.findall(pattern, path.read_text()):
            found[code] |= set(re.findall(r"\b[45]\d\d\b", status))
    errors = (ROOT / "Sources/HTTP/HTTPError.swift").read_text()
    for status, code in re.findall(r'(case [\d, ]+|default): \("(\w+)", "', errors):
        found[code] |= set(re.findall(r"\d+", status)) or {"400"}
    return dict(found)


def test_the_tables_list_every_error_code_with_its_statuses():
    rows = table_rows(DOCS / "reference" / "error-codes.md", "Code")
    listed = {row["Code"].strip("`"): set(row["Status"].split(", ")) for row in rows}
    assert len(listed) == len(rows)
    assert listed == statuses_in_sources()
