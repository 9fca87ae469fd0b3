"""`config check` refuses what `serve` refuses, changes nothing, and works beside a running node."""

import json
import pathlib
import shutil
import socket
import subprocess

import pytest
from driver.configuration import make_certificates, peer_section
from driver.processes import binary
from held_levels import NEWEST

EX_CONFIG = 78


def roundhouse(*words):
    """Runs a command that must end by itself."""
    return subprocess.run(
        [binary("roundhouse"), *map(str, words)], capture_output=True, text=True, timeout=20,
        check=False)


def tree(directory):
    """Every path with its contents."""
    return {path: path.is_file() and path.read_bytes() for path in directory.rglob("*")}


def configure(node, path, value):
    *sections, name = path.split(".")
    target = node.configuration
    for section in sections:
        target = target.setdefault(section, {})
    target[name] = value
    node.path.write_text(json.dumps(node.configuration))


def assert_both_refuse(node, named):
    before = tree(node.path.parent)
    checked = roundhouse("config", "check", node.path)
    assert checked.returncode == EX_CONFIG and ": valid;" not in checked.stdout
    assert named in checked.stderr
    assert tree(node.path.parent) == before
    served = roundhouse("serve", "--config", node.path)
    assert served.returncode != 0 and named in served.stderr


@pytest.fixture(scope="module")
def peer_certificates(tmp_path_factory):
    return make_certificates(tmp_path_factory.mktemp("peer"), "local", [1])


@pytest.fixture
def node(new_cluster, certificates, peer_certificates):
    """One of three nodes that have never run, with all kinds of certificates."""
    pair = (certificates / "good.pem", certificates / "good.key")
    made = new_cluster(nodes=3, start=False, certificate=pair, telegram="https://127.0.0.1:1")[1]
    folder = shutil.copytree(peer_certificates, made.path.parent / "certs")
    configure(made, "peer", peer_section(made.configuration["peer"]["listen"], folder, 1))
    return made


@pytest.mark.parametrize("setting", [
    "clusterKeyFile", "public.certificateFile", "public.keyFile", "peer.tls.caFile",
    "peer.tls.certificateFile", "peer.tls.keyFile", "telegram.caFile", "hooks.caFile"])
def test_a_file_that_is_missing_or_unusable_is_named(node, setting):
    file = node.path.parent / "the-file"
    configure(node, setting, str(file))
    assert_both_refuse(node, str(file))
    file.write_text("abc\n")
    file.chmod(0o600)
    assert_both_refuse(node, str(file))


def test_a_key_that_others_may_read_is_refused(node):
    pathlib.Path(node.configuration["clusterKeyFile"]).chmod(0o644)
    assert_both_refuse(node, "chmod 600")


def test_a_data_directory_that_cannot_be_created_is_refused(node):
    configure(node, "dataDirectory", f"{node.path}/data")
    assert_both_refuse(node, f"{node.path}/data")


def test_addresses_that_cannot_be_used_are_refused(node):
    host, port = node.public.split(":")
    with socket.create_server((host, int(port))):
        assert_both_refuse(node, node.public)
    configure(node, "operations.listen", node.public)
    assert_both_refuse(node, node.public)


def test_data_that_does_not_fit_the_configuration_is_refused(new_cluster):
    node = new_cluster(nodes=1)[1]
    node.stop()
    configure(node, "cluster", "another")
    assert_both_refuse(node, "log.db")
    configure(node, "cluster", "local")
    configure(node, "newestLevel", NEWEST - 1)
    assert_both_refuse(node, "feature level")
    configure(node, "newestLevel", None)
    log = bytearray((node.data / "log.db").read_bytes())
    log[log.rindex(b"admin")] ^= 1
    (node.data / "log.db").write_bytes(log)
    assert_both_refuse(node, "log.db")


def test_the_first_password_is_needed_until_there_is_an_account(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    node, password = cluster[1], cluster.directory / "admin.password"
    kept = password.rename(cluster.directory / "kept")
    checked = roundhouse("config", "check", node.path)
    assert checked.returncode == EX_CONFIG and str(password) in checked.stderr
    shutil.copy(kept, password)
    cluster.start()
    node.stop()
    password.unlink()
    assert roundhouse("config", "check", node.path).returncode == 0


def test_a_good_configuration_passes_at_every_stage_and_nothing_changes(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    node = cluster[1]

    def check():
        checked = roundhouse("config", "check", node.path)
        assert checked.returncode == 0 and ": valid;" in checked.stdout, checked.stderr
        return checked.stderr

    def check_changes_nothing():
        before = tree(cluster.directory)
        notes = check()
        assert tree(cluster.directory) == before
        return notes

    (cluster.directory / "cluster.key").unlink()
    assert "the first start creates it" in check_changes_nothing()
    for end in (node.kill, node.stop):
        cluster.start()
        check()
        assert node.is_ready()
        end()
        check_changes_nothing()


def test_a_wal_that_a_crash_left_without_frames_does_not_delay_the_checks(new_cluster):
    node = new_cluster(1)[1]
    header = (node.data / "log.db-wal").read_bytes()[:32]
    index = (node.data / "log.db-shm").read_bytes()
    node.stop()
    (node.data / "log.db-wal").write_bytes(header)
    (node.data / "log.db-shm").write_bytes(index)
    assert roundhouse("config", "check", node.path).returncode == 0
    node.start()
    node.wait_ready()
