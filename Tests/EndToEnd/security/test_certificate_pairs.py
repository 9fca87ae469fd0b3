"""A certificate with a key that is not its own is refused at a start and on SIGHUP."""

import pathlib
import shutil
import signal
import ssl
import subprocess

import pytest
from driver.processes import binary
from driver.waiting import wait_until
from node_control import restart
from test_peer_tls import expire, says

KEY_TYPES = {
    "rsa": ["rsa:2048"], "ecdsa": ["ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"],
    "ed25519": ["ed25519"]}


def make_pair(folder, name, kind):
    """A self-signed certificate and its key."""
    certificate, key = folder / f"{name}.pem", folder / f"{name}.key"
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", *KEY_TYPES[kind], "-nodes", "-keyout", key, "-out",
         certificate, "-days", "30", "-subj", f"/CN={name}"], check=True, capture_output=True)
    return certificate, key


def shown(node):
    """The certificate of a completed handshake with the public listener."""
    host, port = node.public.split(":")
    return ssl.get_server_certificate((host, int(port)), timeout=5)


def reload(node):
    """Sends SIGHUP and returns what the node logs about it."""
    start = len(node.log.read_text())
    node.signal(signal.SIGHUP)
    wait_until("the reload is logged", lambda: any(
        end in node.log.read_text()[start:] for end in ("reloaded", "reload failed")))
    return node.log.read_text()[start:]


def assert_start_is_refused(node, key):
    started = subprocess.run(
        [binary("roundhouse"), "serve", "--config", node.path], capture_output=True, text=True,
        timeout=20, check=False)
    assert started.returncode != 0 and f"{key}: the key does not match" in started.stderr


@pytest.mark.parametrize("old, new", [("rsa", "ecdsa"), ("ecdsa", "ed25519"), ("ecdsa", "ecdsa")])
def test_the_public_listener_keeps_its_pair(new_cluster, tmp_path, old, new):
    certificate, key = make_pair(tmp_path, "used", old)
    renewed, renewed_key = make_pair(tmp_path, "renewed", new)
    node = new_cluster(nodes=1, certificate=(certificate, key))[1]
    before, old_key = shown(node), key.read_bytes()
    shutil.copy(renewed, certificate)
    logged = reload(node)
    assert "reload failed" in logged and "does not match" in logged
    assert shown(node) == before
    shutil.copy(renewed_key, key)
    assert "reload failed" not in reload(node)
    assert shown(node) == renewed.read_text()
    node.stop()
    key.write_bytes(old_key)
    assert_start_is_refused(node, key)


def test_peers_keep_their_pair(new_cluster, tmp_path):
    cluster = new_cluster(nodes=2, tls=True)
    node = cluster[1]
    key = pathlib.Path(node.configuration["peer"]["tls"]["keyFile"])
    key.write_bytes(make_pair(tmp_path, "other", "rsa")[1].read_bytes())
    logged = reload(node)
    assert "reload failed" in logged and "does not match" in logged
    # The other node needs a new handshake to become ready.
    cluster[2].kill()
    restart(cluster, 2)
    node.stop()
    assert_start_is_refused(node, key)


def test_an_expired_certificate_does_not_replace_a_valid_one(new_cluster):
    cluster = new_cluster(
        nodes=1, start=False, tls=True, certificate=("public.pem", "certs/node1.key"))
    node, folder = cluster[1], cluster.directory / "certs"
    valid = (folder / "node1.pem").read_text()
    (cluster.directory / "public.pem").write_text(valid)
    cluster.start()
    expire(folder, 1)
    shutil.copy(folder / "node1.pem", cluster.directory / "public.pem")
    (folder / "node1.pem").write_text(valid)
    assert "the certificate has expired" in reload(node)
    assert shown(node) == valid
    wait_until("the peer certificate is reloaded all the same",
               lambda: says(node, "loaded peer certificate"))
