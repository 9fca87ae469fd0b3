"""Editing, checking, publishing, exporting and importing a project's menu."""

import copy
import json
import subprocess

import pytest
from command import admin_json
from desk import Desk
from driver.menus import buttons, end, handover, publish, question, store_picture
from driver.processes import binary
from held_levels import outcome

SCHEMA = {"fields": [{"key": "email", "label": "Email", "type": "text"}],
          "tags": [{"name": "Lead"}]}
SMALL = {"start": "main", "steps": [
    buttons("main", "Hello", ("Hours", "hours")), end("hours", "9 to 5")]}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture
def desk(node):
    desk = Desk(node, None, [], links=["spring"])
    desk.project = f"/api/v1/projects/{desk.id}"
    return desk


def full_menu(desk):
    """A menu with every field, as the API returns it."""
    admin = desk.admin
    admin.put(f"{desk.project}/customer-schema", SCHEMA)
    admin.put(f"{desk.project}/desk", {"tags": ["sales"]})
    pool = admin.post(f"{desk.project}/pools", {"name": "Sales", "only": {"tags": ["sales"]}})
    picture = store_picture(admin, desk.id, "logo.png")
    steps = [
        buttons("main", {"default": "Hello", "zh": "你好"}, ("Buy", "buy"),
                ({"default": "Site", "de": "Seite"}, "https://example.com/"), picture=picture),
        handover("buy", poolId=pool["id"], tags=["sales"], language="pt-br", whenClosed="mail"),
        question("mail", "Email?", "email", "email", "bye", retry="Again", contactLabel="Share",
                 allowBack=True, allowSkip=True, skipLabel="Later"),
        end("bye", "Bye", name="Farewell", keywords=["bye", "再见"])]
    steps[0]["buttons"][0]["sets"] = {
        "tag": "Lead", "field": "email", "value": "-", "language": "de"}
    return {
        "start": "main", "timeoutSeconds": 60, "back": "Up",
        "commands": [{"command": "buy", "description": "Buy", "step": "buy"}],
        "links": [{"linkId": desk.seeded.links[0]["id"], "step": "mail"}],
        "steps": [{"picture": None, "name": None, **step} for step in steps]}


def test_a_draft_is_returned_as_it_was_sent_and_published_as_a_version(desk):
    admin, path, menu = desk.admin, f"{desk.project}/menu", full_menu(desk)
    empty = admin.get(path)
    assert {**empty, "etag": ""} == {
        "draft": None, "published": None, "version": 0, "enabled": False, "hasChanges": False,
        "problems": [], "etag": ""}
    saved = admin.send("PUT", f"{path}/draft", menu).json()
    assert (saved["draft"], saved["published"], saved["hasChanges"]) == (menu, None, True)
    assert [(each["code"], each["blocking"]) for each in saved["problems"]] == [("noHours", False)]
    live = admin.post(f"{path}/publish")
    assert (live["published"], live["version"], live["hasChanges"]) == (menu, 1, False)
    picture = f"{desk.project}/files/{menu['steps'][0]['picture']}"
    assert admin.attempt("DELETE", picture).status == 409
    off = admin.post(f"{path}/unpublish")
    assert (live["enabled"], off["enabled"], off["draft"]) == (True, False, menu)
    acts = [entry["act"] for entry in admin.get("/api/v1/audit", limit=3)["items"]]
    assert acts == ["unpublishedMenu", "publishedMenu", "changedMenuDraft"]


def test_a_draft_is_replaced_as_a_whole(desk):
    path, menu = f"{desk.project}/menu/draft", full_menu(desk)
    desk.admin.put(path, menu)
    del menu["steps"][0]["buttons"][0]["sets"]
    for step in menu["steps"]:
        for key in ("name", "keywords", "allowBack", "allowSkip", "skipLabel"):
            step.pop(key, None)
    assert desk.admin.put(path, menu)["draft"] == {
        **menu, "steps": [{**step, "name": None} for step in menu["steps"]]}


def with_step(**fields):
    return {"steps": [end("a", "A"), {"id": "b", "type": "buttons", **fields}]}


def test_a_malformed_menu_is_refused_by_field_and_the_draft_stays(desk):
    path = f"{desk.project}/menu"
    before = desk.admin.put(f"{path}/draft", SMALL)
    for body, field, rule in [
        ({"step": []}, "steps", "required"),
        ({"steps": [end(f"s{n}", "") for n in range(101)]}, "steps", "count"),
        ({"steps": [], "timeoutSeconds": 0}, "timeoutSeconds", "range"),
        ({"steps": [], "commands": [{"command": "/help"}]}, "commands[0].command", "format"),
        ({"steps": [], "links": [{"linkId": "spring"}]}, "links[0].linkId", "format"),
        (with_step(id="a"), "steps[1].id", "unique"),
        (with_step(type="list"), "steps[1].type", "choice"),
        (with_step(type="question", answer="date"), "steps[1].answer", "choice"),
        (with_step(text={"default": "", "中文": "x"}), "steps[1].text", "format"),
        (with_step(buttons=[{}] * 11), "steps[1].buttons", "count"),
        (with_step(buttons=[{"label": 7}]), "steps[1].buttons[0].label", "type"),
        (with_step(buttons=[{"label": "长" * 65}]), "steps[1].buttons[0].label", "length"),
        (with_step(buttons=[{"url": "example.com"}]), "steps[1].buttons[0].url", "format"),
        (with_step(buttons=[{"url": "https://a.example", "step": "a"}]),
         "steps[1].buttons[0].url", "conflict"),
        (with_step(name="长" * 65), "steps[1].name", "length"),
        (with_step(keywords=[" "]), "steps[1].keywords[0]", "length"),
    ]:
        for method, verb in (("PUT", "draft"), ("POST", "check")):
            problem = desk.admin.attempt(method, f"{path}/{verb}", body).json()
            assert (problem["status"], problem["field"], problem["rule"]) == (422, field, rule)
    lost = desk.admin.attempt("PUT", f"{path}/draft", with_step(picture="999999")).json()
    assert (lost["field"], lost["rule"]) == ("steps[1].picture", "reference")
    foreign = desk.admin.attempt("POST", f"{path}/check", with_step(next="a")).json()
    assert (foreign["field"], foreign["rule"]) == ("steps[1].next", "unknown")
    assert desk.admin.get(path) == before


def test_an_incomplete_draft_is_saved_but_not_published(desk):
    admin, path = desk.admin, f"{desk.project}/menu"
    assert admin.attempt("POST", f"{path}/publish").json()["code"] == "menu_incomplete"
    menu = {"start": "ask", "steps": [
        question("ask", "Email?", "email", "email", "bye"), end("bye", "Bye"), end("lost", "?")]}
    problems = admin.post(f"{path}/check", menu)["problems"]
    assert {(each["code"], each["step"], each["field"]) for each in problems} == {
        ("unreachable", "lost", "steps[2]"), ("unknownField", "ask", "steps[0].field")}
    assert admin.put(f"{path}/draft", menu)["problems"] == problems
    refusal = admin.attempt("POST", f"{path}/publish").json()
    assert (refusal["code"], refusal["field"]) == ("menu_incomplete", "steps[0].field")
    assert {each["stepName"] for each in problems} == {"Email?", "?"}
    assert "“Email?”" in refusal["detail"]
    admin.put(f"{desk.project}/customer-schema", SCHEMA)
    assert admin.post(f"{path}/publish")["enabled"]


def test_a_second_tab_neither_overwrites_nor_publishes_what_it_has_not_seen(desk):
    admin, path = desk.admin, f"{desk.project}/menu"
    seen = admin.send("PUT", f"{path}/draft", SMALL).headers["ETag"]
    assert admin.attempt("GET", path, headers={"If-None-Match": seen}).status == 304
    newer = admin.send("PUT", f"{path}/draft", {**SMALL, "back": "Up"}, {"If-Match": seen})
    for method, verb, body in (
            ("PUT", "draft", SMALL), ("POST", "publish", {}), ("POST", "unpublish", {})):
        assert admin.attempt(method, f"{path}/{verb}", body, {"If-Match": seen}).status == 412
    admin.send("POST", f"{path}/publish", {}, {"If-Match": newer.headers["ETag"]})


def test_only_managers_have_access(node, desk):
    own = Desk(node, None, ["Ana"])
    for project, code in ((own.id, "forbidden"), (desk.id, "not_found")):
        for method, part in [("GET", ""), ("GET", "/report"), ("PUT", "/draft"), ("POST", "/check"),
                             ("POST", "/publish"), ("POST", "/unpublish")]:
            body = SMALL if part in ("/draft", "/check") else None
            path = f"/projects/{project}/menu{part}"
            assert outcome(own.browser("Ana"), method, path, body) == code


def test_a_project_has_a_menu_or_a_bot_program(desk):
    admin, path, program = desk.admin, f"/projects/{desk.id}", {"botProgram": {"enabled": True}}
    publish(admin, desk.id, SMALL)
    assert outcome(admin, "PUT", path, program) == "bot_conflict"
    admin.post(f"{desk.project}/menu/unpublish")
    assert outcome(admin, "PUT", path, program) == 200
    assert outcome(admin, "POST", f"{path}/menu/publish") == "bot_conflict"


def exported(cluster, bot):
    """The export, reduced to one project and its links."""
    document = admin_json(cluster, "export")
    return {"roundhouse": 1,
            "projects": [each for each in document["projects"] if each["botUsername"] == bot],
            "links": [each for each in document["links"] if each["project"] == bot]}


@pytest.fixture
def load(tmp_path):
    """Imports a document, and returns the report's lines about menus."""
    def run(cluster, document):
        (tmp_path / "import.json").write_text(json.dumps(document))
        report = admin_json(cluster, "import", tmp_path / "import.json")["report"]
        return [line.rpartition(": ")[2] for line in report if "menu" in line]
    return run


def test_a_menu_is_copied_to_another_cluster(node, desk, new_cluster, load):
    menu = full_menu(desk)
    publish(desk.admin, desk.id, menu)
    desk.admin.put(f"{desk.project}/menu/draft", SMALL)
    document = exported(node, desk.bot)
    portable = document["projects"][0]["menu"]["published"]
    assert portable["links"] == [{"link": desk.links["spring"], "step": "mail"}]
    assert (portable["steps"][0]["picture"], portable["steps"][1]["pool"]) == ("logo.png", "Sales")
    assert load(node, document) == []

    other = new_cluster(nodes=1)
    admin = Desk(other, None, []).admin
    lost = "the project has no stored file of that name"
    assert load(other, document) == [lost, "published", "changed"]
    assert load(other, document) == [lost]
    project = admin.get("/api/v1/projects")["items"][-1]["id"]
    store_picture(admin, project, "logo.png")
    assert load(other, document) == ["published", "changed"]
    assert exported(other, desk.bot)["projects"][0]["menu"] == document["projects"][0]["menu"]


def test_an_import_sees_a_removed_language_and_keeps_unpublished_changes(node, desk, load):
    publish(desk.admin, desk.id, full_menu(desk))
    document = exported(node, desk.bot)
    menus = document["projects"][0]["menu"]
    menus["published"]["steps"][0]["text"] = {"default": "Hello", "de": "Hallo"}
    draft = desk.admin.put(f"{desk.project}/menu/draft", SMALL)["draft"]
    assert load(node, document) == ["published", "kept"]
    state = desk.admin.get(f"{desk.project}/menu")
    assert (state["version"], state["draft"]) == (2, draft)
    assert state["published"]["steps"][0]["text"] == {"default": "Hello", "de": "Hallo"}
    for key in ("name", "keywords"):
        del menus["published"]["steps"][3][key]
    desk.admin.put(f"{desk.project}/menu/draft", state["published"])
    assert load(node, document)[0] == "published"
    assert "keywords" not in desk.admin.get(f"{desk.project}/menu")["published"]["steps"][3]
    menus["published"] = None
    assert load(node, document) == ["unpublished"]


def test_an_import_with_a_broken_menu_changes_nothing(node, desk):
    publish(desk.admin, desk.id, full_menu(desk))
    good = exported(node, desk.bot)
    environment = {"ROUNDHOUSE_URL": node[1].url, "ROUNDHOUSE_LOGIN": "admin",
                   "ROUNDHOUSE_PASSWORD": node.admin_password}
    for step, field, value in [(2, "next", "gone"), (2, "field", "emial"), (1, "pool", "Sale"),
                               (1, "tags", ["sale"]), (3, "id", "b y e"), (3, "keywords", ["/bye"]),
                               (0, "buttons", [
                                   {"label": "A", "step": "buy", "sets": {"tag": "lead"}}])]:
        document = copy.deepcopy(good)
        document["projects"][0]["name"] = "Renamed"
        document["projects"][0]["menu"]["published"]["steps"][step][field] = value
        done = subprocess.run(
            [binary("roundhouse"), "import", "-"], input=json.dumps(document), env=environment,
            capture_output=True, text=True, timeout=60, check=False)
        assert done.returncode == 65, done
        assert f"$.projects[0].menu.published.steps[{step}].{field}" in done.stderr
    assert exported(node, desk.bot) == good


def test_a_button_that_telegram_refuses_blocks_publishing_but_not_an_import(node, desk, load):
    path = f"/projects/{desk.id}/menu"
    publish(desk.admin, desk.id, SMALL)
    document = exported(node, desk.bot)
    menu = {"start": "main", "steps": [buttons("main", "Hello", ("Wiki", "http://wiki/help"))]}
    [problem] = desk.admin.put(f"/api/v1{path}/draft", menu)["problems"]
    assert (problem["code"], problem["field"]) == ("refusedUrl", "steps[0].buttons[0].url")
    assert desk.admin.post(f"/api/v1{path}/check", menu)["problems"] == [problem]
    assert outcome(desk.admin, "POST", f"{path}/publish") == "menu_incomplete"
    document["projects"][0]["menu"]["published"] = menu
    assert load(node, document)[:2] == [f"needs fixing. {problem['text']}", "published"]
    state = desk.admin.get(f"/api/v1{path}")
    assert state["published"]["steps"][0]["buttons"] == menu["steps"][0]["buttons"]
