"""What each release has left on its disks: a killed cluster, a backup and a log archive."""

import json
import pathlib
import tarfile
from typing import Any

from driver.api import Api
from driver.processes import Cluster

FOLDER = pathlib.Path(__file__).resolve().parents[2] / "Fixtures" / "releases"
NAME, PASSWORD = "fixture", "password of admin"
SESSION_FIELDS = ("user", "state", "owner", "version", "messages", "decisions")
ITEM_FIELDS = ("ordinal", "kind", "from", "text", "at")


def recording_of(release: str) -> pathlib.Path:
    return FOLDER / f"{release}.tar.xz"


def unpack(release: str, folder: pathlib.Path) -> dict[str, Any]:
    """Returns what the release itself found in the recording."""
    with tarfile.open(recording_of(release)) as recording:
        for member in recording:
            if content := recording.extractfile(member):
                (folder / member.name).parent.mkdir(parents=True, exist_ok=True)
                (folder / member.name).write_bytes(content.read())
    expected: dict[str, Any] = json.loads((folder / "expected.json").read_text())
    return expected


def restart(cluster: Cluster, leader: int) -> None:
    """Starts the former leader with one follower first, so that the longest log is elected."""
    first = [cluster[leader], cluster[leader % 3 + 1]]
    for node in first:
        node.start()
    for node in first:
        node.wait_ready()
    cluster.start()


def conversations(admin: Api) -> dict[str, Any]:
    """Every session with its decisions and history, by its ID."""
    admin.get("/api/v1/me", fresh=1)
    found = {}
    for session in admin.export_sessions():
        history = admin.get(f"/api/v1/sessions/{session['id']}/history", limit=200)["items"]
        found[session["id"]] = {
            **{name: session[name] for name in SESSION_FIELDS},
            "history": [{name: item.get(name) for name in ITEM_FIELDS} for item in history]}
    return found


def without_new_fields(found: Any, kept: Any) -> Any:
    """`found` without the JSON fields that releases have added since `kept` was recorded."""
    if isinstance(found, dict) and isinstance(kept, dict):
        return {name: without_new_fields(found[name], kept[name]) for name in kept if name in found}
    if isinstance(found, list) and isinstance(kept, list) and len(found) == len(kept):
        return list(map(without_new_fields, found, kept))
    return found
