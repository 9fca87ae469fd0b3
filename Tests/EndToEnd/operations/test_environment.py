"""Settings come from flags, environment variables and the file, in that order."""

import contextlib
import copy
import json
import os
import re
import signal
import subprocess

import pytest
from driver.configuration import NO_TELEGRAM, write_secret
from driver.processes import ROOT, binary, bound_to_parent, get_json, get_status
from driver.waiting import free_ports, wait_until

EXAMPLE = json.loads((ROOT / "cluster" / "node1.example.json").read_text())
SMALL = {"ROUNDHOUSE_LIMITS_DISK_RESERVE_MIB": "16", "ROUNDHOUSE_LIMITS_PASSWORD_COST": "10",
         "ROUNDHOUSE_TELEGRAM_API_URL": NO_TELEGRAM}


def run(directory, environment, *words, code=0):
    done = subprocess.run(
        [binary("roundhouse"), *map(str, words)], cwd=directory, env=environment,
        capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == code, done
    return done.stdout + done.stderr


@contextlib.contextmanager
def running(directory, environment, *words):
    """A node's process and its log file."""
    directory.mkdir(exist_ok=True)
    log = directory / "log"
    with log.open("wb") as output:
        process = subprocess.Popen(
            bound_to_parent([binary("roundhouse"), *map(str, words)]), cwd=directory,
            env={"PATH": os.environ["PATH"], **SMALL, **environment}, stdout=output, stderr=output)
    try:
        yield process, log
    finally:
        process.kill()
        process.wait()


def addresses(count):
    return [f"127.0.0.1:{port}" for port in free_ports(count)]


def wait_ready(operations):
    wait_until(f"{operations} is ready", lambda: get_status(operations, "/readyz") == 200, 30)


def documented_settings():
    page = (ROOT / "docs/reference/node-configuration.md").read_text()
    for heading, prefix in (("Settings", ""), ("Limits", "limits.")):
        table = page.split(f"\n## {heading}\n")[1].split("\n## ")[0]
        for cell in re.findall(r"^\| (`.*?) \|", table, re.MULTILINE):
            yield from (prefix + name for name in re.findall(r"`([^`]+)`", cell))


def refusal(directory, environment, *words):
    """The configuration's error. If it has none, the command fails on its unusable address."""
    return run(directory, environment, "members", "list", "--operations", "none", *words,
               code=os.EX_CONFIG)


def test_the_variable_of_every_documented_setting_replaces_the_files_value(tmp_path):
    settings = list(documented_settings())
    assert {"node", "peer.tls.caFile", "limits.trailingMiB"} <= set(settings)
    for setting in settings:
        words = re.sub(r"(?<=[a-z])(?=[A-Z])|\.", "_", setting.replace("iB", "ib"))
        variable = f"ROUNDHOUSE_{words.upper()}"
        configuration = section = copy.deepcopy(EXAMPLE)
        *sections, key = setting.split(".")
        for name in sections:
            section = section.setdefault(name, {})
        section[key] = [[]]
        (tmp_path / "node.json").write_text(json.dumps(configuration))
        named = {"ROUNDHOUSE_CONFIG": "node.json"}
        assert f"$.{setting}" in refusal(tmp_path, named), setting
        error = refusal(tmp_path, {**named, variable: "1"})
        assert f"$.{setting}" not in error and "warning:" not in error, (variable, error)


@pytest.mark.parametrize(("environment", "flags", "expected"), [
    ({"ROUNDHOUSE_NODE": "one"}, [], "ROUNDHOUSE_NODE: must be an integer from 1 to 65535"),
    ({"ROUNDHOUSE_NODE": "one"}, ["--node", "0"], "--node: must be an integer"),
    ({"ROUNDHOUSE_HOOKS_ALLOW_PRIVATE": "maybe"}, [], "ALLOW_PRIVATE: must be true or false"),
    ({"ROUNDHOUSE_TRUSTED_PROXIES": "::1, 10.0.0.0/33"}, [],
     'PROXIES: must be an IP address or a CIDR range such as 10.0.0.0/8, not "10.0.0.0/33"'),
    ({}, ["--listen", "8080"], "--listen: must be a host name or IP address and a port"),
    ({}, ["--members", "1=127.0.0.1:1"], "ROUNDHOUSE_NODE or --node: is missing"),
    ({}, ["--node=1", "--members=127.0.0.1:1"], "--members: must be a comma-separated list of"),
    ({}, ["--node=1", "--members=1=127.0.0.1"], "--members: must be a host name"),
    ({}, ["--node=2", "--join=127.0.0.1:1"], "ROUNDHOUSE_PEER_LISTEN or --peer-listen: is missing"),
    ({"ROUNDHOUSE_PEER_TLS_CA_FILE": "ca.pem"}, ["--peer-listen=127.0.0.1:1"],
     "ROUNDHOUSE_PEER_TLS_CERTIFICATE_FILE: is missing"),
])
def test_an_error_names_the_variable_or_flag(tmp_path, environment, flags, expected):
    assert expected in run(tmp_path, environment, "config", "check", *flags, code=os.EX_CONFIG)


def test_only_near_misses_of_variables_get_a_warning(tmp_path):
    ignored = ["URL", "LOGIN", "PASSWORD", "TOKEN", "CA_FILE", "BIN", "CONSOLE_DIR", "PORT",
               "SERVICE_HOST", "PEER_PORT", "PUBLIC_PORT", "PEER_PORT_7081_TCP_ADDR", "PEER_TLS"]
    meant = {"LOGLEVEL": "LOG_LEVEL", "DATA_DIR": "DATA_DIRECTORY", "LISTEN": "PUBLIC_LISTEN",
             "NODE_ID": "NODE", "LIMITS_TRAILING_MI_B": "LIMITS_TRAILING_MIB"}
    environment = {f"ROUNDHOUSE_{name}": "x" for name in [*ignored, *meant]}
    output = refusal(tmp_path, {**environment, "ROUNDHOUSE_NODE": "1", "ROUNDHOUSE_CLUSTER": ""})
    assert "none: is not a valid address" in output
    assert dict(re.findall(r"warning: ROUNDHOUSE_(\w+) .* ROUNDHOUSE_(\w+)\?", output)) == meant


def test_flags_beat_variables_which_beat_the_file_also_after_a_reload(tmp_path):
    public, operations = addresses(2)
    file = tmp_path / "etc" / "node.json"
    file.parent.mkdir()
    file.write_text(json.dumps({
        "node": 1, "cluster": "file", "logLevel": "error", "clusterKeyFile": "cluster.key",
        "dataDirectory": "unused", "public": {"listen": public}}))
    environment = {
        "ROUNDHOUSE_CONFIG": "etc/node.json", "ROUNDHOUSE_NODE": "2", "ROUNDHOUSE_CLUSTER": "env",
        "ROUNDHOUSE_DATA_DIRECTORY": "data", "ROUNDHOUSE_OPERATIONS_LISTEN": operations}
    with running(tmp_path, environment, "serve", "--node=3", "--log-level=info") as (process, log):
        wait_ready(operations)
        status = json.loads(run(tmp_path, environment, "status", "--json"))
        assert (status["node"], status["cluster"]) == (3, "env")
        assert (tmp_path / "data/log.db").exists() and (tmp_path / "etc/cluster.key").exists()
        process.send_signal(signal.SIGHUP)
        # The file's log level would hide this message.
        wait_until("the reload is logged", lambda: "reloaded log level" in log.read_text())


def test_nodes_and_commands_need_no_file(tmp_path):
    [port], peers, (first, second, public) = free_ports(1), free_ports(2), addresses(3)
    one = {"ROUNDHOUSE_DATA_DIRECTORY": "data", "ROUNDHOUSE_PEER_INSECURE": "true",
           "ROUNDHOUSE_OPERATIONS_LISTEN": first.replace("127.0.0.1", "localhost"),
           "ROUNDHOUSE_PUBLIC_LISTEN": f"localhost:{port}",
           "ROUNDHOUSE_PEER_LISTEN": f"localhost:{peers[0]}",
           "ROUNDHOUSE_MEMBERS": f"1=localhost:{peers[0]}", "ROUNDHOUSE_NODE": "1"}
    assert "valid; node 1" in run(tmp_path, one, "config", "check")
    with running(tmp_path, one, "serve") as (_, log):
        wait_ready(first)
        wait_until("the administrator is created", lambda: "admin" in log.read_text())
        assert get_json(first, "/status")["publicURL"] == f"http://localhost:{port}"
        with running(
                tmp_path / "two", {"ROUNDHOUSE_PEER_INSECURE": "1"}, "join", "--node", 2,
                "--cluster-key-file", "../data/cluster.key", "--listen", public,
                "--operations-listen", second, "--peer-listen", f"localhost:{peers[1]}",
                f"localhost:{peers[0]}"):
            run(tmp_path, one, "members", "add", 2, f"localhost:{peers[1]}", "--wait")
            wait_ready(second)
        assert (tmp_path / "two/roundhouse-data/log.db").exists()
        wait_until("state.db is written", lambda: get_json(first, "/status")["stateWritten"])
        run(tmp_path, one, "backup", "--to", "backup.db")
    write_secret(tmp_path / "key", (tmp_path / "data/cluster.key").read_text().strip())
    restored = {**one, "ROUNDHOUSE_DATA_DIRECTORY": "new", "ROUNDHOUSE_CLUSTER_KEY_FILE": "key"}
    run(tmp_path, restored, "restore", "backup.db", "--force-new-cluster")
    assert (tmp_path / "new/log.db").exists()
