"""Key files may be readable by their group, as in a Kubernetes mount, but not by others."""

import json
import os
import shutil

import pytest
from driver.configuration import NO_TELEGRAM
from driver.privileges import NeedsRoot
from setup_folders import Folders, roundhouse


@pytest.fixture
def node(tmp_path):
    roundhouse("init", "--directory", tmp_path, "--data-directory", tmp_path / "data",
               "--telegram-api", NO_TELEGRAM, "localhost")
    with Folders() as folders:
        yield folders.node(tmp_path / "node1")


@pytest.mark.parametrize("name", ["cluster.key", "peer.key"])
def test_modes(node, name):
    for mode, reason in [(0o400, ""), (0o440, ""), (0o640, ""), (0o644, "readable by others"),
                         (0o660, "writable by its group"), (0o602, "open to others")]:
        node.path.with_name(name).chmod(mode)
        done = roundhouse("config", "check", node.path, code=os.EX_CONFIG if reason else 0)
        assert not reason or (reason in done.stderr and name in done.stderr)


def test_a_node_runs_from_a_read_only_mount_of_symbolic_links(node, tmp_path):
    if os.geteuid() != 0:
        raise NeedsRoot("to mount a directory read-only")
    mount = tmp_path / "mount"
    version = shutil.copytree(node.path.parent, mount / "..2026_01_01")
    (mount / "..data").symlink_to(version.name)
    text = node.path.read_text()
    for file in version.iterdir():
        file.chmod(0o440)
        (mount / file.name).symlink_to(f"..data/{file.name}")
        text = text.replace(f'"{file.name}"', f'"{mount / file.name}"')
    node.path.write_text(text)
    script = 'mount --bind -o ro "$0" "$0" && ! touch "$0/x" && exec "$@"'
    node.start(prefix=["unshare", "--mount", "sh", "-c", script, str(mount)])
    node.wait_ready()
    agents = roundhouse("agent", "list", "--json", "--config", mount / "node.json").stdout
    assert [agent["login"] for agent in json.loads(agents)] == ["admin"]
