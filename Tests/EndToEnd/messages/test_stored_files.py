"""The files of canned replies: replication, permissions, export and backups."""

import hashlib
import json
import shutil

import pytest
from command import admin_json
from desk import Desk
from driver.api import request
from driver.waiting import wait_until
from setup_folders import roundhouse
from test_edits import begin

CONTENT = hashlib.shake_128(b"content").digest(400_000)


@pytest.fixture(scope="module")
def desk(shared_desk):
    return shared_desk("Ana")


def store(api, project, content=CONTENT, name="list.pdf", **headers):
    fields = {**api.browser_headers(), "Content-Type": "application/pdf", **headers}
    target = f"/api/v1/projects/{project}/files?name={name}"
    return request(api.url, "POST", target, fields, content)


def stored(desk, **more):
    response = store(desk.admin, desk.id, **more)
    assert response.status == 201, response.body
    return response.json()


def set_replies(desk, *replies):
    return desk.admin.attempt("PUT", f"/api/v1/projects/{desk.id}/desk", {"cannedReplies": replies})


def replies(desk):
    return desk.admin.get(f"/api/v1/projects/{desk.id}/desk")["cannedReplies"]


def test_an_agent_gets_a_canned_file_from_every_node(new_desk, three_nodes):
    desk = new_desk("Ana", on=three_nodes)
    file = stored(desk, **{"Idempotency-Key": "list"})
    assert stored(desk, **{"Idempotency-Key": "list"}) == file
    assert set_replies(desk, {"name": "prices", "text": "", "files": [file]}).status == 200
    _, session = begin(desk)
    [reply] = desk.browser("Ana").get(f"/api/v1/sessions/{session['id']}/canned")["items"]
    del file["expiresAt"]
    assert reply["files"] == [file]
    for node in (1, 2, 3):
        assert desk.browser("Ana", node).attempt("GET", file["url"]).body == CONTENT


def test_a_file_is_deleted_only_when_unused_and_is_audited(desk):
    file = stored(desk, content=b"small", name="terms.pdf")
    set_replies(desk, {"name": "terms", "text": "See", "files": [{"id": file["id"]}]})
    # A program that does not know about files leaves them alone.
    set_replies(desk, {"name": "terms", "text": "Read"})
    assert desk.admin.attempt("DELETE", file["url"]).status == 409
    set_replies(desk, {"name": "terms", "text": "Read", "files": []})
    assert desk.admin.attempt("DELETE", file["url"]).status == 204
    assert desk.admin.attempt("GET", file["url"]).status == 404
    assert set_replies(desk, {"name": "terms", "text": "Read", "files": [file]}).status == 422
    audit = desk.admin.get("/api/v1/audit", project=desk.id)["items"]
    acts = [entry["act"] for entry in audit if "terms.pdf" in json.dumps(entry["changes"])]
    assert acts == ["deletedFile", "storedFile"]


def test_files_stay_within_their_project_and_its_managers(desk, new_desk):
    file, other = stored(desk, content=b"small"), new_desk("Wei")
    ana = desk.browser("Ana")
    assert store(ana, desk.id, b"small").status == ana.attempt("DELETE", file["url"]).status == 403
    assert other.browser("Wei").attempt("GET", file["url"]).status == 404
    assert set_replies(other, {"name": "a", "text": "b", "files": [file]}).status == 422
    assert store(desk.admin, desk.id, b"").status == 422
    assert store(desk.admin, desk.id, b"", **{"Content-Length": str((10 << 20) + 1)}).status == 413


def test_a_backup_has_the_files_and_an_export_does_not(new_cluster, tmp_path):
    cluster = new_cluster(nodes=1)
    desk, node = Desk(cluster, None, []), cluster[1]
    file = stored(desk)
    set_replies(desk, {"name": "a", "text": "See", "files": [file]},
                {"name": "b", "text": "", "files": [file]})
    before = replies(desk)
    document = admin_json(cluster, "export")
    exported = document["projects"][0]["desk"]["cannedReplies"]
    assert exported == [{"name": "a", "text": "See"}, {"name": "b", "text": ""}]
    exported[0]["text"] = before[0]["text"] = "Look"
    exported.append({"name": "elsewhere", "text": ""})
    (tmp_path / "export.json").write_text(json.dumps(document))
    report = admin_json(cluster, "import", tmp_path / "export.json")["report"]
    assert replies(desk) == before and any("skipped" in line for line in report)

    cluster.stop()
    roundhouse("backup", "--config", node.path, "--to", tmp_path / "backup")
    shutil.rmtree(node.data)
    roundhouse("restore", tmp_path / "backup", "--config", node.path, "--force-new-cluster")
    cluster.start()
    wait_until("the file is back", lambda: desk.admin.attempt("GET", file["url"]).body == CONTENT)
