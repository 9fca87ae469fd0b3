"""Checks the documented project settings against a node, and the error codes against the source."""

import itertools
import json
import re
from collections import defaultdict

import pytest
from api_description import description
from command import admin_json
from driver.seeding import administrator, seed
from manual_pages import DOCS, ROOT, code_blocks, table_rows

NUMBERS = itertools.count()
SETTINGS_PAGE = DOCS / "reference" / "project-settings.md"
SETTINGS = {
    row["Setting"].strip("`"): row
    for row in table_rows(SETTINGS_PAGE, "Setting") if "Default" in row}
NOT_SETTINGS = {
    "id", "name", "botUsername", "hasToken", "hoursKnownUntil", "members", "webhookPath", "etag",
    "membersETag", "status", "openSessions"}
DECLARATIONS = dict(re.findall(
    r'(?ms)^ +SettingField\(\s*"(\w+)",(.*?)\),$',
    (ROOT / "Sources/RoutingModel/Projects/ProjectSettings.swift").read_text()))
# These have schemas of their own, which the node's error messages do not describe.
SCALARS = [name for name in DECLARATIONS
           if name not in ("assignOffline", "hours", "botProgram", "ratings", "features", "chats")]


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture(scope="module")
def admin(node):
    return administrator(node[1].url, node.admin_password)


@pytest.fixture
def project(admin):
    """The path of a new project with default settings."""
    number = next(NUMBERS)
    made = admin.post("/api/v1/projects", {
        "name": "Support", "botUsername": f"support{number}_bot", "webhookSecret": "secret"})
    return f"/api/v1/projects/{made['id']}"


@pytest.fixture(scope="module")
def schemas():
    return description()["components"]["schemas"]


class Declared:
    """What a node's responses show of the declaration of a flag, choice, text or number."""

    def __init__(self, admin, project, name):
        def rejection(value):
            return admin.attempt("PUT", project, {name: value}).json()

        default, self.is_timer = admin.get(project).get(name), False
        if isinstance(default, bool):
            self.schema, self.options, self.other = {"type": "boolean"}, [False, True], not default
        elif isinstance(default, str):
            problem = rejection("x" * 20_000)
            if words := re.fullmatch(r"Use one of: (.*)\.", problem["hint"]):
                self.options = words[1].split(", ")
                self.schema = {"type": "string", "enum": self.options}
                self.other = next(word for word in self.options if word != default)
            else:
                most = int(re.search(r"(\d+) bytes", problem["detail"])[1])
                self.schema = {"type": "string", "maxLength": most}
                self.options, self.other = [""], "x" * most
        else:
            form, most = re.search(r"(at most|to) (\d+)", rejection(1 << 50)["detail"]).groups()
            # A timer accepts every value below its range, and is then off.
            self.is_timer = form == "at most"
            least = -1 if self.is_timer and admin.put(project, {name: 0}).get(name) == 0 else 0
            self.schema = {"type": "integer", "minimum": least, "maximum": int(most)}
            self.options, self.other = [least], int(most)
        self.default = self.options[0] if default is None else default
        self.is_nullable = admin.put(project, {name: self.options[0]}).get(name, "absent") is None

    def cells(self):
        """The cells Default and Values of the setting's row in the reference."""
        values = ", ".join(f"`{json.dumps(option)}`" for option in self.options)
        if "maximum" in self.schema:
            values = "`{minimum} to {maximum}`".format(**self.schema)
        elif "maxLength" in self.schema:
            values = "Up to {maxLength} bytes".format(**self.schema)
        return [f"`{json.dumps(self.default)}`", values]


def test_the_table_lists_the_settings_in_the_declared_order(admin, project):
    assert list(SETTINGS) == list(DECLARATIONS)
    view = admin.put(project, {"assignOffline": "never", "seats": 1})
    assert set(view) - NOT_SETTINGS == set(SETTINGS)


@pytest.mark.parametrize("name", SCALARS)
def test_the_reference_and_the_api_description_follow_the_declaration(
        admin, project, schemas, name):
    declared, fixes = Declared(admin, project, name), []
    if [SETTINGS.get(name, {}).get(cell) for cell in ("Default", "Values")] != declared.cells():
        cells = " | ".join([f"`{name}`", *declared.cells(), "MEANING"])
        fixes.append(f"In docs/reference/project-settings.md, write the row\n| {cells} |")
    kind = declared.schema["type"]
    wanted = {"ProjectChange": declared.schema,
              "Project": {"type": [kind, "null"] if declared.is_nullable else kind},
              "WhatIfChanges": declared.schema if "inWhatIf: true" in DECLARATIONS[name] else {}}
    for parent, schema in wanted.items():
        found = schemas[parent]["properties"].get(name, {})
        found = schemas[found["$ref"].rpartition("/")[2]] if "$ref" in found else found
        if found and declared.is_timer:
            found = {"minimum": declared.options[0], **found}
        if any(found.get(key) != value for key, value in schema.items()):
            import yaml

            line = yaml.safe_dump(schema, default_flow_style=True, sort_keys=False).strip()
            fixes.append(f"In docs/openapi.yaml, give {parent} the property\n{name}: {line}")
    if fixes:
        pytest.fail("\n".join(fixes), pytrace=False)


def test_export_and_import_carry_every_setting(node, admin, project, tmp_path):
    declared = {name: Declared(admin, project, name) for name in SCALARS}
    # Long polling would need a token and a Bot API.
    del declared["intake"]
    changed = {name: each.other for name, each in declared.items()}
    changed["features"] = ["customers", "menu"]
    admin.put(project, changed)
    (tmp_path / "export.json").write_text(json.dumps(admin_json(node, "export")))
    admin.put(project, {"features": [], **{name: each.default for name, each in declared.items()}})
    admin_json(node, "import", tmp_path / "export.json")
    view = admin.get(project)
    assert {name: view.get(name) for name in changed} == changed


def test_a_new_project_has_the_listed_offline_policy_and_hours(admin, project):
    view = admin.get(project)
    assert ("assignOffline" in view, view["hours"]) == (False, None)
    assert [SETTINGS[name]["Default"] for name in ("assignOffline", "hours")] == [
        '`"default"`', "`null`"]


def test_a_new_project_has_the_listed_bot_program_defaults(admin, project):
    listed = {row["Field"].strip("`"): json.loads(row["Default"].strip("`"))
              for row in table_rows(SETTINGS_PAGE, "Field") if "Default" in row}
    assert admin.get(project)["botProgram"] == listed


def test_the_described_features_are_stored_in_order_and_once_each(admin, project, schemas):
    names = schemas["OptionalFeature"]["enum"]
    assert admin.put(project, {"features": names[::-1] + names})["features"] == names
    assert admin.put(project, {"name": "Renamed"})["features"] == names
    problem = admin.attempt("PUT", project, {"features": ["menus"]}).json()
    assert (problem["field"], problem["hint"]) == ("features", f"Use one of: {', '.join(names)}.")


def test_a_new_account_has_the_stated_limits(admin):
    [agent] = seed(admin, [("ana", "Ana", "password of Ana")]).agents
    view = admin.get(f"/api/v1/agents/{agent['id']}")
    stated = re.findall(r"`(\w+)` \(default (\d+)\)", SETTINGS_PAGE.read_text())
    assert stated == [(name, str(view[name])) for name in ("openLimit", "newPerMinute")]


@pytest.mark.parametrize("name", [name for name in SETTINGS if "`" in SETTINGS[name]["Values"]])
def test_a_setting_accepts_exactly_the_listed_values(admin, project, name):
    options = re.findall(r"`([^`]+)`", SETTINGS[name]["Values"])

    def stored(value):
        """Responses omit the first listed value of some settings, or show it as null."""
        shown = admin.put(project, {name: value}).get(name)
        return json.loads(options[0].partition(" to ")[0]) if shown is None else shown

    def is_rejected(value):
        return admin.attempt("PUT", project, {name: value}).status == 422

    for option in options:
        if bounds := re.search(r"(-?\d+) to (\d+)", option):
            low, high = int(bounds[1]), int(bounds[2])
            below, lowest, highest, above = (
                json.loads(option.replace(bounds[0], str(number)))
                for number in (low - 1, low, high, high + 1))
            assert stored(highest) == highest
            assert is_rejected(above)
            if ".timeout(" in DECLARATIONS[name]:
                assert stored(below) == lowest
            else:
                assert is_rejected(below)
            assert stored(lowest) == lowest
        else:
            assert stored(json.loads(option)) == json.loads(option)
    assert is_rejected("unlisted")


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
        call = r'\b(?:Problem|self\.init(?=\(\s*[45]\d\d,))'
        pattern = call + r'\(((?:[^"()]|\([^()]*\))*)"(\w+)",\s*"'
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
