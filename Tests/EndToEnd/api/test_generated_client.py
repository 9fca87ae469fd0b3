"""A client that openapi-python-client generates as docs/reference/api.md says, against a node."""

import importlib
import io
import json
import re
import subprocess
import sys
from datetime import UTC, datetime

import pytest
from api_description import METHODS, PATH, description
from desk import Desk, new_user
from driver.seeding import ALL_PERMISSIONS

PACKAGE = "roundhouse_client"
PNG = b"\x89PNG\r\n\x1a\n" + bytes(range(256))
# These reads need a browser's sign-in, a WebSocket or an identity provider.
NOT_FOR_TOKENS = {
    "listNotes", "listPersonalReplies", "listSignIns", "listTokens", "live", "ownPush",
    "ownTwoFactor", "ssoCallback"}


def documented(language):
    """The code block of this language in the manual's section on generated clients."""
    page = (PATH.parent / "reference" / "api.md").read_text()
    return re.search(rf"(?s)## Generating a client.*?```{language}\n(.*?)```", page)[1]


@pytest.fixture(scope="module")
def package(tmp_path_factory):
    """The folder of the generated package, which can be imported. Any warning is a failure."""
    folder = tmp_path_factory.mktemp("client")
    # The generator's YAML parser and its formatting hooks are slow.
    (folder / "openapi.json").write_text(json.dumps(description()))
    (folder / "client.yaml").write_text(documented("yaml") + "post_hooks: []\n")
    arguments = documented("sh").replace("openapi.yaml", "openapi.json").split()[1:]
    # Linux shares the processors among sessions first. In the busy session of the tests, the
    # generator would take ten times as long.
    run = subprocess.run(
        [sys.executable, "-m", "openapi_python_client", *arguments, "--fail-on-warning"],
        cwd=folder, capture_output=True, text=True, check=False, start_new_session=True)
    assert run.returncode == 0, run.stdout + run.stderr
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(folder)
        # httpx rejects the empty CA file that conftest.py sets.
        patch.delenv("SSL_CERT_FILE")
        yield folder / PACKAGE


@pytest.fixture(scope="module")
def models(package):
    return importlib.import_module(f"{PACKAGE}.models")


@pytest.fixture(scope="module")
def desk(module_cluster, standin):
    desk = Desk(module_cluster(nodes=1, telegram=standin.url), standin, [], links=["spring"])
    desk.admin.put(f"/api/v1/projects/{desk.id}/members", [
        {"agent": desk.admin.get("/api/v1/me")["agent"]["id"], "permissions": ALL_PERMISSIONS}])
    return desk


class Client:
    """Calls the generated operations by their IDs, with an administrator's API token."""

    def __init__(self, package, generated):
        self.generated = generated
        self.modules = {
            file.stem.replace("_", ""): f"{PACKAGE}.api.{file.parent.name}.{file.stem}"
            for file in package.glob("api/*/[!_]*.py")}

    def module(self, operation):
        return importlib.import_module(self.modules[operation.lower()])

    def attempt(self, operation, *ids, **arguments):
        return self.module(operation).sync_detailed(*ids, client=self.generated, **arguments)

    def call(self, operation, *ids, **arguments):
        response = self.attempt(operation, *ids, **arguments)
        assert response.status_code < 300, (operation, response.content)
        return response.parsed


@pytest.fixture(scope="module")
def client(package, desk):
    token = desk.admin.post(
        "/api/v1/tokens", {"name": "CRM", "scopes": ["read", "sessions", "manage"]})["token"]
    with importlib.import_module(PACKAGE).AuthenticatedClient(
            desk.cluster[1].url, token=token, raise_on_unexpected_status=True) as generated:
        yield Client(package, generated)


def upload(content):
    return importlib.import_module(f"{PACKAGE}.types").File(io.BytesIO(content))


def answered_session(client, models, desk, user):
    desk.write(user, "Hello")
    [session] = client.call("listSessions", list_=models.ListSessionsList.WAITING).items
    client.call("reply", session.id, body=models.Reply(text="Welcome"))
    return client.call("session", session.id)


def test_every_operation_has_a_module_that_loads(client):
    for item in description()["paths"].values():
        for method in item.keys() & METHODS:
            assert client.module(item[method]["operationId"]).sync_detailed


def test_a_partial_update_keeps_the_omitted_fields(client, models, desk):
    ratings = {"enabled": True, "askComment": False, "delaySeconds": 60}
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"chats": {"business": True}, "ratings": ratings})
    exec(documented("python"), {  # noqa: S102 (the example in the manual)
        "url": desk.cluster[1].url, "token": client.generated.token, "project_id": desk.id})
    project = client.call("updateProject", desk.id, body=models.ProjectChange(
        ratings=models.RatingSettings(poor_at_most=3)))
    assert (project.chats.business, project.chats.groups) == (True, True)
    assert project.ratings.to_dict().items() >= {**ratings, "poorAtMost": 3}.items()


def test_files_are_stored_downloaded_and_sent(client, models, desk):
    stored = client.call("storeFile", desk.id, name="logo.png", body=upload(PNG))
    assert stored.mime_type == "image/png"
    assert client.call("getStoredFile", desk.id, stored.id).payload.read() == PNG
    session = answered_session(client, models, desk, new_user())
    for kind in (models.SendFileKind.DOCUMENT, models.SendFileKind.PHOTO):
        client.call("sendFile", session.id, kind=kind, name="logo.png", body=upload(PNG))
    items = client.call("history", session.id).items
    assert [item.file.size for item in items if item.file] == [len(PNG)] * 2


def test_ad_spend_is_imported(client, desk):
    today = datetime.now(UTC).date()
    rows = f"day,link,amount,currency\n{today},{desk.links['spring']},12.50,EUR\n"
    client.call("importSpend", desk.id, body=upload(rows.encode()))
    [entry] = client.call("listSpend", desk.id).items
    assert (str(entry.day), entry.currency) == (str(today), "EUR")


def test_customers_are_previewed_and_imported(client, models, desk):
    rows = f"telegramId,name\n{new_user()},Imogen\n".encode()

    def last_line(**query):
        text = client.call("importCustomers", desk.id, body=upload(rows), **query)
        return json.loads(text.splitlines()[-1])

    assert len(models.CustomerImportPreview.from_dict(last_line(preview=1)).columns) == 2
    result = models.CustomerImportProgress.from_dict(last_line())
    assert (result.done, result.created) == (True, 1)


def test_a_dry_run_takes_an_object_or_an_array(client, models, desk):
    def check(suffix, body):
        return client.attempt(
            "dryRun", method=models.DryRunMethod.PUT, path=f"/api/v1/projects/{desk.id}{suffix}",
            body=body)

    assert check("", models.DryRunBodyType0.from_dict({"name": "Sales"})).status_code == 204
    assert check("", models.DryRunBodyType0.from_dict({"name": ""})).parsed.field == "name"
    member = models.DryRunBodyType1Item.from_dict(
        {"agent": client.call("me").agent.id, "permissions": ["reply"]})
    assert check("/members", [member]).status_code == 204


def test_the_customer_context_has_earlier_sessions(client, models, desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"reopenSeconds": 0})
    user = new_user()
    first = answered_session(client, models, desk, user)
    seen = desk.admin.seen_field(first.id)
    client.call("complete", first.id, body=models.VersionedAndSeen(version=first.version, **seen))
    second = answered_session(client, models, desk, user)
    [earlier] = client.call("customerContext", second.id).earlier
    assert (earlier.id, earlier.last_message.text) == (first.id, "Welcome")


def test_sessions_with_a_bot_are_listed(client, models, desk, standin):
    other, user = Desk(desk.cluster, standin, []), new_user()
    other.admin.put(f"/api/v1/projects/{other.id}", {"botProgram": {"enabled": True}})
    other.write(user, "Two pizzas")
    [session] = client.call("listSessions", state=models.ListSessionsState.BOT).items
    assert session.customer.id == str(user)


def test_reads_with_default_arguments_are_parsed(client, models, desk):
    user = new_user()
    ids = {
        "projects": desk.id, "customers": str(user), "links": desk.seeded.links[0]["id"],
        "sessions": answered_session(client, models, desk, user).id,
        "agents": client.call("me").agent.id}
    failures = {}
    for path, item in description()["paths"].items():
        kinds = re.findall(r"([\w-]+)/\{", path)
        operation = item.get("get", {}).get("operationId")
        if operation and operation not in NOT_FOR_TOKENS and set(kinds) <= set(ids):
            response = client.attempt(operation, *(ids[kind] for kind in kinds))
            if response.status_code != 200 or response.parsed is None:
                failures[operation] = response.content
    assert not failures, "\n".join(map(str, failures.items()))
