"""`make package-test`: installs the contents of dist/ in a clean Debian system under systemd.

The file's name keeps it out of `make test-all`: it needs root, a mirror and several minutes.
"""

import json
import re
import shutil
from pathlib import Path

import clean_system
import pytest
from containerfile import last_stage
from driver.processes import ROOT, binary, get_status
from driver.waiting import wait_until
from install_page import (
    FIRST_SECTION,
    commands,
    output_of,
    route_a_customer,
    wait_for_the_customer,
)

pytestmark = pytest.mark.timeout(900)
NODES = [f"roundhouse@node{number}" for number in (1, 2, 3)]
INSTALL, *STEPS = commands(FIRST_SECTION)
CONFIG = "--config /etc/roundhouse/node1/node.json"
LIBRARIES = "sudo apt-get install -y ca-certificates libsqlite3-0 libssl3 tzdata"


def in_dist(pattern: str) -> Path:
    [path] = (ROOT / "dist").glob(pattern)
    return path


@pytest.fixture(scope="module")
def prepared():
    clean_system.prepare(in_dist("*.deb"), ["binutils", "make", "restic"])


@pytest.fixture
def system(prepared, tmp_path):
    with clean_system.boot_with_telegram(tmp_path) as booted:
        assert booted.run("command -v python3 swift || true") == ""
        yield booted


def test_lintian_has_no_errors_or_warnings():
    output_of("lintian", "--fail-on", "error,warning", in_dist("*.deb"))


def test_the_package_from_installation_to_purge(system):
    shutil.copy(in_dist("*.deb"), system.home)
    route_a_customer(system.run, system.telegram, [INSTALL, *STEPS])
    assert system.run(f"sudo systemd-analyze verify --man=no {NODES[0]}.service 2>&1") == ""
    check_confinement(system)
    wait_until("the backup that init scheduled", every=1, condition=lambda: (
        "backup complete" in system.run(f"sudo journalctl -u {NODES[0]}")))
    check_time_zones(system)
    check_reload_and_crash(system)

    before = [system.show(node, "MainPID") for node in NODES]
    configurations = "sudo find /etc/roundhouse -type f -exec sha256sum {} + | sort"
    configured = system.run(configurations)
    system.run(INSTALL + " --reinstall")
    assert system.run(configurations) == configured
    assert not {system.show(node, "MainPID") for node in NODES} & {*before, "0"}
    times = [
        int(system.show(node, f"Active{event}TimestampMonotonic"))
        for node in NODES for event in ("Exit", "Enter")]
    assert times == sorted(times), "an upgrade restarts one node at a time"
    wait_for_the_customer(system.run, STEPS[-1])

    system.run("sudo apt remove -y roundhouse")
    assert {system.show(node, "ActiveState") for node in NODES} == {"inactive"}
    checksums = "sudo find /etc/roundhouse /var/lib/roundhouse -type f -exec sha256sum {} + | sort"
    kept = system.run(checksums)
    assert "state.db" in kept and "ca.key" in kept
    assert "Kept /var/lib/roundhouse" in system.run("sudo apt purge -y roundhouse")
    assert system.run(checksums) == kept
    assert system.run("find /etc/systemd /usr -name '*roundhouse*'") == ""

    system.run(INSTALL)
    system.run(STEPS[1])
    wait_for_the_customer(system.run, STEPS[-1])


def check_confinement(system):
    pid = system.show(NODES[0], "MainPID")
    status = dict(re.findall(r"(\w+):\s+(\w+)", system.run(f"cat /proc/{pid}/status")))
    assert status["Uid"] == system.run("id -u roundhouse").strip() != "0"
    assert status["NoNewPrivs"] == "1" and int(status["CapEff"], 16) == 1 << 10
    as_node = f"sudo nsenter --target {pid} --mount runuser -u roundhouse --"
    system.run(f"{as_node} touch /var/backups/roundhouse/probe")
    system.run("sudo install -d -o roundhouse /srv/other")
    assert "Read-only" in system.run(f"! {as_node} touch /srv/other/probe 2>&1")
    system.run(f"! {as_node} cat /etc/roundhouse/ca/ca.key")
    system.run("! cat /etc/roundhouse/node1/cluster.key")


def check_time_zones(system):
    assert (system.root / "usr/share/zoneinfo/Asia/Kathmandu").exists()
    customer = system.run(
        f"sudo roundhouse customer show Support 5550001 --zone Asia/Kathmandu --json {CONFIG}")
    assert "+05:45" in customer


def check_reload_and_crash(system):
    node, pid = NODES[0], system.show(NODES[0], "MainPID")
    system.run(f"sudo systemctl reload {node}")
    wait_until("the node reloads", lambda: "reloaded" in system.run(f"sudo journalctl -u {node}"))
    assert system.show(node, "MainPID") == pid
    system.run(f"sudo systemctl kill --signal KILL {node}")
    wait_until("systemd restarts the node", every=0.25, condition=lambda: (
        system.show(node, "NRestarts") == "1" and system.show(node, "ActiveState") == "active"))


def test_the_off_site_copy_runs_in_the_units_sandbox(system):
    """The repository is a local directory, because the system has no network."""
    shutil.copy(in_dist("*.deb"), system.home)
    script = "sudo -u roundhouse roundhouse-offsite --settings /etc/roundhouse/node1/offsite.env"
    system.run(f"{INSTALL} restic")
    system.run(STEPS[0].replace(" init ", " init --off-site /var/backups/roundhouse/remote "))
    system.run(f"{script} init")
    route_a_customer(system.run, system.telegram, STEPS[1:])
    wait_until("the copy is made", seconds=90, every=1, condition=lambda: (
        "backup command complete" in system.run(f"sudo journalctl -u {NODES[0]}")))
    wait_until("the archive is copied", seconds=90, every=1, condition=(
        system.root / "var/lib/roundhouse/node1/off-site-archive.pruned").exists)
    system.run(f"{script} fetch /var/lib/roundhouse/fetched")
    files = system.run("sudo find /var/lib/roundhouse/fetched -type f").split()
    file = next(name for name in files if name.endswith(".db"))
    assert "matches" in system.run(f"sudo -u roundhouse roundhouse backup verify {file} {CONFIG}")


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    """A clone of the last commit. The binary under test stands for its `make build`.

    The wider scope prepares it before `system` leaves the network, which `make manual` needs.
    """
    folder = tmp_path_factory.mktemp("clone")
    output_of("git", "clone", "--quiet", ROOT, folder)
    (folder / ".build/release").mkdir(parents=True)
    shutil.copy(binary("roundhouse"), folder / ".build/release")
    output_of("make", "-C", folder, "manual")
    return folder


def test_make_install_from_a_clone_that_is_then_removed(clone, system):
    shutil.copytree(clone, system.home / "clone", symlinks=True)
    system.run(f"sudo chown -R {clean_system.USER}: clone")
    system.run(f"{LIBRARIES} binutils make; sudo make -C clone install")
    shutil.rmtree(system.home / "clone")
    system.run("test -s /usr/local/share/roundhouse/manual/index.html")
    route_a_customer(system.run, system.telegram, STEPS)


def test_the_tarball_with_the_example_configuration(system):
    shutil.copy(in_dist("*.tar.gz"), system.home)
    system.run(f"{LIBRARIES}; tar -xf *.tar.gz; cd roundhouse-*/; sudo ./install")
    system.run("! sudo systemctl start roundhouse")
    assert system.show("roundhouse", "ExecMainStatus") == "78"
    assert system.show("roundhouse", "SubState") == "failed", "it must not be restarting"

    system.run("echo ROUNDHOUSE_OPERATIONS_LISTEN=127.0.0.1:90 | "
               "sudo tee /etc/roundhouse/environment")
    for command in commands("A single node"):
        system.run(command.replace("/usr/share", "/usr/local/share"))
    assert get_status("127.0.0.1:8080", "/readyz") == get_status("127.0.0.1:90", "/readyz") == 200
    assert get_status("127.0.0.1:8080", "/assets/manual/") == 200
    wait_until("a welcome link", lambda: "#/welcome/" in system.run("sudo journalctl"))

    uninstall = "sudo roundhouse-*/install --uninstall"
    assert "nodes are running" in system.run(f"! {uninstall} 2>&1")
    system.run(f"sudo systemctl disable --now roundhouse; {uninstall}")
    assert system.run("find /usr/local -name '*roundhouse*'") == ""
    system.run("sudo test -s /var/lib/roundhouse/node1/state.db -a -s /etc/roundhouse/cluster.key")


def test_the_last_stage_of_the_containerfile(prepared, tmp_path):
    """Runs the stage's instructions on the clean system instead of the base image."""
    output_of(ROOT / "cluster/package/stage", tmp_path)
    stage, script = last_stage(), []
    script += stage["RUN"]
    script += [copy.replace("--from=build", "cp -R") for copy in stage["COPY"]]
    user, group = stage["USER"][0].split(":")
    as_user = f"setpriv --reuid {user} --regid {group} --clear-groups"
    script += [
        f"cd {stage['WORKDIR'][0]}", f"{as_user} touch data",
        f"{as_user} test -r /usr/local/share/roundhouse/manual/index.html",
        f"{as_user} {json.loads(stage['ENTRYPOINT'][0])[0]} init --directory /etc/roundhouse one"]
    with clean_system.container_command() as nspawn:
        output_of(*nspawn, "--console=pipe", f"--bind-ro={tmp_path}:/image",
                  "sh", "-ec", "\n".join([*script, "test -s /etc/roundhouse/node1/node.key"]))
