"""`roundhouse certificate`, together with cluster/certs and the openssl tool."""

import json
import os
import shutil
import ssl
import stat
import subprocess

from driver.configuration import make_certificates
from setup_folders import contents, roundhouse


def x509(file, *words):
    return subprocess.check_output(["openssl", "x509", "-noout", "-in", file, *words], text=True)


def verify(folder, name, *checks):
    for purpose in ("sslserver", "sslclient"):
        subprocess.run(
            ["openssl", "verify", "-x509_strict", "-auth_level", "2", "-purpose", purpose, *checks,
             "-CAfile", "ca.pem", f"{name}.pem"], cwd=folder, check=True)
    ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(
        folder / f"{name}.pem", folder / f"{name}.key")


def listing(*words):
    return json.loads(roundhouse("certificate", "list", "--json", *words).stdout)


def test_nodes_with_certificates_of_both_tools_form_a_cluster(new_cluster):
    cluster = new_cluster(nodes=2, tls=True, start=False)
    folder = cluster.directory / "certs"
    before = contents(folder)
    roundhouse("certificate", "renew", 2, "--days", 30, "--directory", folder)
    after = contents(folder)
    assert {name for name in after if after[name] != before.get(name)} == {"node2.pem", "node2.key"}
    verify(folder, "node2")
    cluster.start()
    _, own = listing("--config", cluster[2].path)
    assert own["name"] == "roundhouse://local/node/2" and own["daysLeft"] in (29, 30)


def test_the_script_continues_with_the_ca_of_the_binary(tmp_path):
    folder, cluster = tmp_path / "certs", "c" * 64
    roundhouse("certificate", "issue", 1, "a.example", "10.0.0.1", "fd00::1", "--cluster", cluster,
               "--directory", folder)
    before = listing("--directory", folder)
    assert before[1]["hosts"] == ["a.example", "10.0.0.1", "fd00::1"]
    for name in ("ca.key", "node1.key"):
        assert stat.S_IMODE((folder / name).stat().st_mode) == 0o600
    start, end = (ssl.cert_time_to_seconds(line.split("=")[1])
                  for line in x509(folder / "node1.pem", "-dates").splitlines())
    assert end - start == 821 * 86_400

    make_certificates(tmp_path, cluster, [1, 2], "--renew")
    verify(folder, "node1", "-verify_hostname", "a.example", "-verify_ip", "fd00::1")
    verify(folder, "node2")
    after = listing("--directory", folder)
    assert after[0]["expires"] == before[0]["expires"] and after[1]["hosts"] == before[1]["hosts"]
    assert [row["name"].split("/", 3)[3] for row in after] == [
        "authority", "node/1", "node/2", "node/1"]


def test_renewal_keeps_names_and_modes(tmp_path):
    roundhouse("init", "--directory", tmp_path, "a.example", "10.0.0.2", "::ffff:10.0.0.3")
    roundhouse("certificate", "issue", 9, "--directory", tmp_path)
    (tmp_path / "node1/node.key").chmod(0o440)
    before, names = contents(tmp_path), listing("--directory", tmp_path)
    roundhouse("certificate", "renew", "--directory", tmp_path)
    after = contents(tmp_path)
    assert {name for name in after if after[name] != before.get(name)} == {
        f"{name}.{end}" for end in ("pem", "key") for name in (
            "ca/node9", *(f"node{n}/{kind}" for n in (1, 2, 3) for kind in ("node", "peer")))}
    assert [(row["name"], row["hosts"]) for row in listing("--directory", tmp_path)] == [
        (row["name"], row["hosts"]) for row in names]
    assert stat.S_IMODE((tmp_path / "node1/node.key").stat().st_mode) == 0o440
    verify(tmp_path / "node3", "node", "-verify_ip", "10.0.0.3")


def test_a_certificate_that_only_peers_see_lasts_as_long_as_the_ca(tmp_path):
    roundhouse("init", "--directory", tmp_path, "a")
    roundhouse("certificate", "issue", 8, "b", "--directory", tmp_path)
    roundhouse("certificate", "issue", 9, "--directory", tmp_path)
    authority, *rows = listing("--directory", tmp_path)
    assert {os.path.relpath(row["file"], tmp_path): row["expires"] == authority["expires"]
            for row in rows} == {
        "node1/node.pem": False, "node1/peer.pem": True, "ca/node8.pem": False,
        "ca/node8-peer.pem": True, "ca/node9.pem": True}
    assert {row["daysLeft"] for row in rows if row["hosts"]} <= {819, 820}
    verify(tmp_path / "node1", "peer")


def test_renewal_upgrades_the_folders_of_an_earlier_release(tmp_path):
    roundhouse("init", "--directory", tmp_path, "a")
    folder = tmp_path / "node1"
    wanted = (folder / "node.json").read_text()
    (folder / "node.json").write_text(wanted.replace('"peer.', '"node.'))
    for name in ("peer.pem", "peer.key"):
        (folder / name).unlink()
    (folder / "node.key").chmod(0o440)
    assert "restart the nodes" in roundhouse("certificate", "renew", "--directory", tmp_path).stdout
    assert (folder / "node.json").read_text() == wanted
    assert stat.S_IMODE((folder / "peer.key").stat().st_mode) == 0o440
    authority, peer, _ = listing("--config", folder / "node.json")
    assert peer["expires"] == authority["expires"]
    assert "restart" not in roundhouse("certificate", "renew", "--directory", tmp_path).stdout


def test_a_renamed_host_gets_a_certificate_and_new_nodes_join_through_it(tmp_path):
    roundhouse("init", "--directory", tmp_path, "old.example", "b.example")
    for words in (["--host", "a"], [1, 2, "--host", "a"], [1, "--host", "a:1"]):
        roundhouse("certificate", "renew", *words, "--directory", tmp_path, code=os.EX_USAGE)
    roundhouse("certificate", "renew", 1, "--host", "New.example", "--host", "10.0.0.9",
               "--directory", tmp_path)
    assert [row["hosts"] for row in listing("--directory", tmp_path)[1:3]] == [
        ["new.example", "10.0.0.9"], ["b.example"]]
    verify(tmp_path / "node1", "node", "-verify_hostname", "new.example")
    roundhouse("init", "--directory", tmp_path, "--add", 3, "c.example")
    assert "new.example:7081" in json.loads((tmp_path / "node3/node.json").read_text())["join"]


def test_a_refusal_changes_nothing(tmp_path):
    def refuse(code, reason, *words):
        before = contents(tmp_path)
        done = roundhouse("certificate", *words, "--directory", tmp_path, code=code)
        assert reason in done.stderr and contents(tmp_path) == before

    refuse(os.EX_NOINPUT, "cannot read a CA", "issue", 1)
    roundhouse("init", "--directory", tmp_path, "a", "b", "c")
    refuse(os.EX_IOERR, "already exists", "issue", 1)
    refuse(os.EX_IOERR, "not other", "issue", 4, "--cluster", "other")
    refuse(os.EX_NOINPUT, "node4.pem", "renew", 1, 4)
    refuse(os.EX_USAGE, "--days", "renew", "--days", 0)
    refuse(os.EX_USAGE, "did you mean renew", "renw")
    shutil.copy(tmp_path / "node2/node.pem", tmp_path / "node3")
    refuse(os.EX_IOERR, "does not have the name", "renew")
    shutil.copy(tmp_path / "node2/node.key", tmp_path / "ca/ca.key")
    refuse(os.EX_IOERR, "does not match", "renew", 1)
    (tmp_path / "ca/ca.key").unlink()
    refuse(os.EX_NOINPUT, "ca.key", "renew", 1)
    (tmp_path / "ca/ca.pem").write_text("no certificate")
    refuse(os.EX_IOERR, "no PEM certificate", "list")
