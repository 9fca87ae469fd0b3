"""`roundhouse init`, and the commands that lead from its folders to a routed customer."""

import json
import os
import shutil
import signal
import socket
import ssl
import stat
import subprocess
import types

import pytest
from clusters import shim_library
from desk import new_user
from driver.configuration import NO_TELEGRAM, write_secret
from driver.privileges import NeedsRoot
from driver.processes import binary, faked_clock
from driver.seeding import administrator
from driver.standin import StandIn
from driver.waiting import free_ports, wait_until
from setup_folders import Folders, contents, on_terminal, roundhouse, strict_trust

TOKEN, BOT = "7000001:initTokeninitTokeninitTokeninitToken", "init_support_bot"
FILES = {"node.json", "cluster.key", "ca.pem", "node.pem", "node.key", "peer.pem", "peer.key",
         "admin.password"}


def settings(directory, number):
    return json.loads((directory / f"node{number}/node.json").read_text())


def listeners(configuration):
    return [configuration[name]["listen"] for name in ("public", "peer", "operations")]


@pytest.mark.quick
def test_each_folder_is_complete_and_private(tmp_path):
    done = roundhouse("init", "--cluster", "support", "Desk.Example.com.", "10.0.0.2", "[FD00::3]",
                      cwd=tmp_path)
    assert not done.stderr and "roundhouse serve --config node3/node.json" in done.stdout
    directory = tmp_path / "roundhouse-cluster"
    files = contents(directory)
    assert set(files) == {"ca/ca.pem", "ca/ca.key"} | {
        f"node{number}/{name}" for number in (1, 2, 3) for name in FILES}
    for name in files:
        is_secret = name.endswith((".key", ".password"))
        assert stat.S_IMODE((directory / name).stat().st_mode) == (0o600 if is_secret else 0o644)
    assert files["node1/admin.password"].decode().strip() not in done.stdout
    for name, distinct in [("cluster.key", 1), ("admin.password", 1), ("node.key", 3),
                           ("peer.key", 3)]:
        assert len({files[f"node{number}/{name}"] for number in (1, 2, 3)}) == distinct

    first, third = settings(directory, 1), settings(directory, 3)
    assert [member["peer"] for member in first["members"]] == [
        "desk.example.com:7081", "10.0.0.2:7081", "[fd00::3]:7081"]
    assert listeners(first) == ["0.0.0.0:8443", "0.0.0.0:7081", "127.0.0.1:9080"]
    assert listeners(third) == ["[::]:8443", "[::]:7081", "127.0.0.1:9080"]
    assert third["public"]["url"] == "https://[fd00::3]:8443"
    assert (first["cluster"], first["dataDirectory"], first["drainSeconds"]) == (
        "support", "data", 10)
    for number, check in enumerate(
            [("-verify_hostname", "desk.example.com"), ("-verify_ip", "10.0.0.2"),
             ("-verify_ip", "fd00::3")], 1):
        subprocess.run(
            ["openssl", "verify", "-x509_strict", "-purpose", "sslserver", *check, "-CAfile",
             "ca.pem", "node.pem"], cwd=directory / f"node{number}", check=True)
        # Reads node.json as a node does, without binding its addresses.
        roundhouse("certificate", "list", "--config", directory / f"node{number}/node.json")


def test_nodes_on_one_host_get_their_own_ports_and_data(tmp_path):
    done = roundhouse("init", "--directory", "c", "--data-directory", "d", "localhost", "127.0.0.1",
                      cwd=tmp_path)
    assert "2 nodes tolerate no more failures than 1" in done.stderr
    second = settings(tmp_path / "c", 2)
    assert listeners(second) == ["127.0.0.1:8444", "127.0.0.1:7082", "127.0.0.1:9081"]
    assert second["dataDirectory"] == str(tmp_path / "d/node2")
    assert second["backup"]["directory"] == str(tmp_path / "d/backups")
    assert f"backups go to {tmp_path}/d/backups" in done.stdout


def test_an_added_node_keeps_backups_beside_its_data_unless_the_operator_chose(tmp_path):
    init = ("init", "--directory", tmp_path)
    roundhouse(*init, "a")
    backup = {"directory": "backups", "keep": 4, "archive": True}
    assert settings(tmp_path, 1)["backup"] == backup
    roundhouse(*init, "--add", 2, "b", "--data-directory", "/srv/b")
    assert settings(tmp_path, 2)["backup"] == backup | {"directory": "/srv/b/backups"}
    for number, chosen in [(2, {"backup": {"directory": "/mnt/backups"}}), (3, {}),
                           (4, {"backup": {"enabled": False}})]:
        model = settings(tmp_path, number)
        model.pop("backup", None)
        (tmp_path / f"node{number}/node.json").write_text(json.dumps(model | chosen))
        done = roundhouse(*init, "--add", number + 1, "c", "--data-directory", "/srv/c")
        assert settings(tmp_path, number + 1).get("backup") == chosen.get("backup")
        assert ("makes no backups" in done.stdout) == (number == 4)


@pytest.mark.parametrize("words, reason", [
    ([], "usage"), ([""], "not a valid host"), (["a:7081"], "without a scheme or port"),
    (["https://a"], "without a scheme"), (["10.0.0.256"], "four numbers"),
    (["10.0.1"], "four numbers"), (["a,DNS.b"], "letters"), (["-a"], "letters"),
    (["a..b"], "letters"), (["bücher.example"], "letters"), (["a" * 64], "letters"),
    (["0.0.0.0"], "cannot connect"), (["::"], "cannot connect"), (["fe80::1"], "cannot connect"),
    (["224.0.0.1"], "cannot connect"), (["localhost", "a", "b"], "loopback"),
    (list("abcdefghij"), "at most 9"), (["--cluster", "a b", "a"], "--cluster"),
    (["--telegram-api", "a", "a"], "--telegram-api"), (["--add", "0", "a"], "node ID"),
    (["--replace", "a"], "usage"), (["--off-site", "", "a"], "--off-site")])
def test_bad_input_writes_nothing(tmp_path, words, reason):
    assert reason in roundhouse("init", *words, code=os.EX_USAGE, cwd=tmp_path).stderr
    assert not list(tmp_path.iterdir())


def test_nothing_is_overwritten(tmp_path):
    (tmp_path / "node3").symlink_to("nowhere")
    init = ("init", "--directory", tmp_path, "a", "b", "c")
    assert "node3 already exists" in roundhouse(*init, code=os.EX_IOERR).stderr
    assert [path.name for path in tmp_path.iterdir()] == ["node3"]
    (tmp_path / "node3").unlink()
    roundhouse(*init)
    before = contents(tmp_path)
    roundhouse(*init, code=os.EX_IOERR)
    roundhouse("init", "--directory", tmp_path, "--add", 3, "d", code=os.EX_IOERR)
    roundhouse("init", "--directory", tmp_path / "node1/node.json/c", "a", code=os.EX_CANTCREAT)
    assert contents(tmp_path) == before


def test_a_replacement_takes_the_ports_but_not_the_id_of_a_removed_node(tmp_path):
    init = ("init", "--directory", tmp_path)
    roundhouse(*init, "--data-directory", "/var/lib/roundhouse", "a", "b", "c")
    shutil.rmtree(tmp_path / "node3")
    assert "above 3" in roundhouse(*init, "--add", 3, "c", code=os.EX_USAGE).stderr
    assert "members add 4 c:7081" in roundhouse(*init, "--add", 4, "c").stdout
    added = settings(tmp_path, 4)
    assert added["join"] == ["a:7081", "b:7081"] and "members" not in added
    assert added["dataDirectory"] == "/var/lib/roundhouse/node4"


def test_replacements_keep_the_off_site_settings_and_a_shared_url(tmp_path):
    init, url = ("init", "--directory", tmp_path), "rest:https://u:it's $HOME@b/support"
    assert "roundhouse-offsite --settings" in roundhouse(*init, "--off-site", url, *"abc").stdout
    for number in (1, 2, 3):
        changed = settings(tmp_path, number)
        changed["public"]["url"] = "https://support.example.com"
        if number == 3:
            (tmp_path / "node3" / changed["backup"].pop("offSiteFile")).unlink()
        (tmp_path / f"node{number}/node.json").write_text(json.dumps(changed))
    assert "members add 5 b:7081 6 d:7081" in roundhouse(
        *init, "--add", 4, "--replace", *"abd").stdout
    added, file = settings(tmp_path, 4), tmp_path / "node4/offsite.env"
    assert (added["join"], added["public"]["url"], added["backup"]["offSiteFile"]) == (
        ["b:7081", "d:7081"], "https://support.example.com", file.name)
    assert file.read_text() == (tmp_path / "node1.replaced/offsite.env").read_text()
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert subprocess.check_output(
        ["sh", "-c", '. "$0" && printf %s "$RESTIC_REPOSITORY"', file], text=True) == url


def test_under_etc_the_service_can_read_everything_but_the_ca_key(tmp_path):
    if os.geteuid() != 0:
        raise NeedsRoot("to mount a private /etc")
    (tmp_path / "group").write_text("roundhouse:x:4321:\n")
    script = ('mount --bind "$1" /etc && "$0" init --directory /etc/roundhouse localhost && '
              '"$0" certificate renew --directory /etc/roundhouse')
    output = subprocess.check_output(
        ["unshare", "--mount", "sh", "-c", script, binary("roundhouse"), tmp_path], text=True)
    assert "systemctl enable --now roundhouse@node1" in output
    directory = tmp_path / "roundhouse"
    assert settings(directory, 1)["dataDirectory"] == "/var/lib/roundhouse/node1"
    assert settings(directory, 1)["backup"]["directory"] == "/var/lib/roundhouse/backups"
    for name, group, mode in [
            (".", 4321, 0o750), ("node1", 4321, 0o750), ("node1/node.json", 4321, 0o640),
            ("node1/node.key", 4321, 0o440), ("node1/cluster.key", 4321, 0o440),
            ("ca", 0, 0o700), ("ca/ca.key", 0, 0o600)]:
        status = (directory / name).stat()
        assert (status.st_uid, status.st_gid, stat.S_IMODE(status.st_mode)) == (0, group, mode)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """Three running nodes. Each folder was copied elsewhere, as to another machine."""
    root = tmp_path_factory.mktemp("init")
    with (StandIn(free_ports(1)[0], root / "standin.log", [(TOKEN, BOT)]) as telegram,
          Folders() as folders):
        roundhouse("init", "--directory", root / "made", "--telegram-api", telegram.url,
                   *["localhost"] * 3)

        def start(number):
            node = folders.node(shutil.copytree(root / f"made/node{number}", root / str(number)))
            node.start()
            return node

        nodes = [start(number) for number in (1, 2, 3)]
        for node in nodes:
            node.wait_ready()
        yield types.SimpleNamespace(
            made=root / "made", nodes=nodes, telegram=telegram, start=start, folders=folders,
            password=(root / "1/admin.password").read_text().strip())


def api(node, *words, **variables):
    return json.loads(roundhouse(*words, "--json", "--config", node.path, **variables).stdout)


def test_every_node_makes_a_private_backup_at_once(site):
    for node in site.nodes:
        node.wait_logged("backup complete")
        file = min((node.path.parent / "backups").glob("*.db"))
        assert stat.S_IMODE(file.stat().st_mode) == 0o600
        roundhouse("backup", "verify", file, "--config", node.path)
        assert "warning" not in roundhouse("status", "--config", node.path).stderr


def test_one_command_creates_a_project_that_routes_to_the_administrator(site, tmp_path):
    write_secret(tmp_path / "token", TOKEN)
    create = ("project", "create", "Support", BOT, "mode=onlineFirst", "--bot-token-file",
              tmp_path / "token", "--member", "admin")
    first = site.nodes[0]
    roundhouse(*create, "--member", "nobody", "--config", first.path, code=os.EX_NOINPUT)
    assert api(first, "project", "list") == []
    api(first, "agent", "create", "mia", "Mia")
    project = api(first, *create, "--member", "mia:view")
    assert [member["agent"]["name"] for member in project["members"]] == ["admin", "Mia"]
    site.telegram.customer_writes(BOT, new_user(), "Hello")
    [session] = wait_until("a session", lambda: api(site.nodes[1], "session", "list"))
    assert (session["state"], session["owner"]["name"]) == ("assigned", "admin")


def test_options_and_credentials_beat_the_configuration(site, tmp_path):
    listing = ("agent", "list", "--config", site.nodes[0].path)
    roundhouse(*listing, "--url", NO_TELEGRAM, code=os.EX_UNAVAILABLE)
    # A variable must not send a command that names one cluster to another.
    roundhouse(*listing, ROUNDHOUSE_URL=NO_TELEGRAM)
    roundhouse(*listing, code=os.EX_NOPERM, ROUNDHOUSE_TOKEN="rh_wrong")
    roundhouse(*listing, code=os.EX_NOPERM, ROUNDHOUSE_PASSWORD="wrong password")
    roundhouse(*listing, "--ca-file", tmp_path / "missing", code=os.EX_NOINPUT)
    # The administrator's password is never tried for another account.
    assert "no password for ana" in roundhouse(*listing, "--login", "ana", code=os.EX_USAGE).stderr
    roundhouse(*listing, "--login", "admin")
    roundhouse("agent", "list", "--config", tmp_path / "missing", code=os.EX_CONFIG)
    for name in ("node.json", "ca.pem"):
        shutil.copy(site.nodes[0].path.with_name(name), tmp_path)
    write_secret(tmp_path / "admin.password", "an earlier password")
    refused = roundhouse("agent", "list", "--config", tmp_path / "node.json", code=os.EX_NOPERM)
    assert "if it has been changed" in refused.stderr


def test_an_import_shows_progress_on_a_terminal_only(site, tmp_path):
    file, config = tmp_path / "export.json", ("--config", site.nodes[0].path)
    roundhouse("export", "--to", file, *config)
    output, shown = on_terminal("import", file, *config)
    assert "Checking: 0%" in shown and "Importing: 0%" in shown and shown.endswith(" \r")
    piped = roundhouse("import", file, *config)
    assert (piped.stdout, piped.stderr) == (output, "")


def test_a_renewed_certificate_is_served_after_sighup(site):
    node, trust = site.nodes[2], strict_trust(site.made / "ca/ca.pem")

    def served():
        address = ("127.0.0.1", int(node.public.split(":")[1]))
        with trust.wrap_socket(socket.create_connection(address, 5),
                               server_hostname="localhost") as connection:
            return ssl.DER_cert_to_PEM_cert(connection.getpeercert(binary_form=True))

    old = served()
    roundhouse("certificate", "renew", "--directory", site.made)
    for name in ("node.pem", "node.key", "peer.pem", "peer.key"):
        shutil.copy(site.made / "node3" / name, node.path.parent)
    node.signal(signal.SIGHUP)
    wait_until("the new certificate", lambda: served() != old)
    assert served() == (site.made / "node3/node.pem").read_text()
    wait_until("the peer certificate", lambda: "loaded peer certificate" in node.log.read_text())


@pytest.mark.parametrize(("days", "verb"), [(790, "expires"), (850, "expired")])
def test_the_cluster_outlives_its_https_certificates_and_warns_of_them(tmp_path, days, verb):
    roundhouse("init", "--directory", tmp_path, "--telegram-api", NO_TELEGRAM, *["localhost"] * 3)
    ahead = int(faked_clock().get("STORM_WALL_SECONDS", "0")) + days * 86_400
    clock = {"LD_PRELOAD": str(shim_library()), "STORM_WALL_SECONDS": str(ahead)}
    with Folders() as folders:
        nodes = [folders.node(tmp_path / f"node{number}") for number in (1, 2, 3)]
        for node in nodes:
            node.start(clock)
        for node in nodes:
            node.wait_ready()
        wait_until("the warning", lambda: f"node 1: its certificate {verb} on" in roundhouse(
            "status", "--config", nodes[0].path, **clock).stdout)


def test_an_added_node_joins(site):
    output = roundhouse("init", "--directory", site.made, "--add", 4, "localhost").stdout
    node = site.start(4)
    [command] = [line for line in output.splitlines() if "members add" in line]
    words = site.folders.localize(command).split()[1:-1]
    assert "node 4 is a voter" in roundhouse(*words, site.nodes[0].path).stdout
    node.wait_ready()
    administrator(node.url, site.password, strict_trust(site.made / "ca/ca.pem"))
