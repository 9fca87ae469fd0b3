"""What the cluster stores about a request with an `Idempotency-Key` reveals no password."""

import hashlib
import json

import pytest
from desk import Desk, new_user
from held_levels import NEWEST, allow_newest, outcome, start_at
from test_key_rotation import key_file, new_key, reload, rotate, roundhouse

ACCOUNT = {"login": "ana", "name": "Ana", "password": "hunter2hunter2"}
KEY = {"Idempotency-Key": "once"}


def has_plain_hash(cluster, path, body):
    """Whether a node's files have the fingerprint that release 0.2.0 computes for a POST."""
    parts = [b"post", path.encode(), json.dumps(body).encode()]
    digest = hashlib.sha256(b"".join(bytes([len(part)]) + part for part in parts)).digest()[:8]
    files = [file.read_bytes() for node in cluster.nodes for file in node.data.glob("*.db*")]
    return any(digest in data or digest[::-1] in data for data in files)


@pytest.mark.parametrize("level", [3, 4])
def test_a_password_cannot_be_guessed_from_the_files(new_cluster, level):
    cluster, admin = start_at(level, new_cluster)
    admin.send("POST", "/api/v1/agents", ACCOUNT, KEY)
    cluster.stop()
    assert not has_plain_hash(cluster, "/api/v1/agents", ACCOUNT)


def test_a_retry_is_recognised_at_every_node_after_a_key_rotation(new_cluster):
    cluster, admin = start_at(NEWEST, new_cluster, nodes=3)
    first = admin.send("POST", "/api/v1/agents", ACCOUNT, KEY).json()["id"]
    old, new = key_file(cluster[1]).read_text().strip(), new_key()
    for node in cluster.nodes:
        reload(node, old, new)
    rotate(cluster[1])
    cluster.wait_level()
    for node in cluster.nodes:
        reload(node, new)
        api = admin.at(node.url)
        assert api.send("POST", "/api/v1/agents", ACCOUNT, KEY).json()["id"] == first
        assert outcome(api, "POST", "/agents", {**ACCOUNT, "password": "x" * 9}, KEY) == "invalid"


def test_a_reply_keeps_the_released_fingerprint_until_level_4(new_cluster):
    cluster, _ = start_at(3, new_cluster)
    desk, user = Desk(cluster, None, ["Ana"]), new_user()
    desk.write(user, "Hello")
    path = f"/api/v1/sessions/{desk.session_of(user)['id']}/reply"
    ana, before, after = desk.browser("Ana"), {"text": "before"}, {"text": "after"}
    ana.send("POST", path, before, KEY)
    allow_newest(cluster)
    roundhouse("level", "raise", "--config", cluster[1].path)
    ana.send("POST", path, before, KEY)
    history = json.dumps(ana.history(desk.session_of(user)["id"]))
    assert history.count('"text": "before"') == 1
    ana.send("POST", path, after, {"Idempotency-Key": "again"})
    cluster.stop()
    assert has_plain_hash(cluster, path, before) and not has_plain_hash(cluster, path, after)
