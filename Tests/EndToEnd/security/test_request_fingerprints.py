"""What the cluster stores about a request with an `Idempotency-Key` reveals no password."""

import hashlib
import json

from held_levels import outcome, start_signed_in
from test_key_rotation import key_file, new_key, reload, rotate

ACCOUNT = {"login": "ana", "name": "Ana", "password": "hunter2hunter2"}
KEY = {"Idempotency-Key": "once"}


def has_plain_hash(cluster, path, body):
    """Whether a node's files have an unkeyed hash of a POST."""
    parts = [b"post", path.encode(), json.dumps(body).encode()]
    digest = hashlib.sha256(b"".join(bytes([len(part)]) + part for part in parts)).digest()[:8]
    files = [file.read_bytes() for node in cluster.nodes for file in node.data.glob("*.db*")]
    return any(digest in data or digest[::-1] in data for data in files)


def test_a_password_cannot_be_guessed_from_the_files(new_cluster):
    cluster, admin = start_signed_in(new_cluster)
    admin.send("POST", "/api/v1/agents", ACCOUNT, KEY)
    cluster.stop()
    assert not has_plain_hash(cluster, "/api/v1/agents", ACCOUNT)


def test_a_retry_is_recognised_at_every_node_after_a_key_rotation(new_cluster):
    cluster, admin = start_signed_in(new_cluster, nodes=3)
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
