"""The package, the tarball and `make install`, as far as an ordinary user can check them.

clean_system_checks.py installs them for real.
"""

import contextlib
import json
import os
import re
import select
import shlex
import socket
import subprocess
from pathlib import Path

import pytest
from driver.processes import ROOT, bound_to_parent
from driver.standin import StandIn
from driver.waiting import free_ports
from install_page import FIRST_SECTION, commands, output_of, route_a_customer
from manual_reader import BOT, BOT_TOKEN

UNITS = ["roundhouse.service", "roundhouse@.service"]
# How long a node may take to report that it has started.
START_SECONDS = 60
FAST_COMPRESSION = {
    "GZIP": "-1", "DPKG_DEB_COMPRESSOR_TYPE": "gzip", "DPKG_DEB_COMPRESSOR_LEVEL": "1"}


@pytest.fixture(scope="module")
def dist(tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("dist")
    (folder / "roundhouse_0.0.1_amd64.deb").touch()
    output_of(ROOT / "cluster/package/build", folder, umask=0o077,
              env=dict(os.environ, **FAST_COMPRESSION))
    return folder


@pytest.fixture(scope="module")
def package(dist) -> Path:
    [path] = dist.glob("*.deb")
    return path


@pytest.fixture(scope="module")
def usr(package, tmp_path_factory) -> Path:
    folder = tmp_path_factory.mktemp("unpacked")
    output_of("dpkg-deb", "--extract", package, folder)
    return folder / "usr"


def files_in(folder: Path) -> set[str]:
    return {str(path.relative_to(folder)) for path in folder.rglob("*") if not path.is_dir()}


def make(*arguments: str) -> subprocess.CompletedProcess:
    return subprocess.run(
        ["make", "-C", ROOT, *arguments], capture_output=True, text=True, check=False)


def test_the_package_has_the_version_and_dependencies_of_its_binary(dist, package, usr):
    output_of("sha256sum", "--check", "SHA256SUMS", cwd=dist)
    version = output_of("dpkg-deb", "--field", package, "Version")
    assert output_of(usr / "bin/roundhouse", "version") == f"roundhouse {version}"
    depends = set(re.findall(r"[\w.+-]+", output_of("dpkg-deb", "--field", package, "Depends")))
    assert {"ca-certificates", "libc6", "libsqlite3-0", "libssl3", "tzdata"} <= depends
    assert ".symtab" not in output_of("readelf", "--sections", "--wide", usr / "bin/roundhouse")


def test_lintian_has_no_errors_or_warnings_but_the_test_builds_path_to_the_toolchain(package):
    output_of("lintian", "--fail-on", "error,warning", "--suppress-tags",
              "custom-library-search-path", package)


def test_root_owns_every_file_and_dpkg_owns_no_configuration_or_data(package):
    for line in output_of("dpkg-deb", "--contents", package).splitlines():
        mode, owner, _, _, _, path = line.split()[:6]
        assert owner == "root/root" and (path == "./" or path.startswith("./usr/")), line
        regular = "-rwxr-xr-x" if path.startswith("./usr/bin/") else "-rw-r--r--"
        assert mode in ("drwxr-xr-x", "lrwxrwxrwx", regular), line


def test_the_man_page_and_the_completions_are_where_their_programs_look(usr):
    assert ".TH ROUNDHOUSE 1" in output_of("zcat", usr / "share/man/man1/roundhouse.1.gz").upper()
    assert "roundhouse" in output_of(
        "bash", "-c", "source share/bash-completion/completions/roundhouse; complete -p", cwd=usr)
    assert (usr / "share/zsh/vendor-completions/_roundhouse").read_text().startswith("#compdef")
    assert "complete" in (usr / "share/fish/vendor_completions.d/roundhouse.fish").read_text()


def test_the_manual_is_of_the_binarys_version_and_has_the_themes_notices(usr):
    manual = usr / "share/roundhouse/manual"
    version = (manual / "version.txt").read_text()
    assert output_of(usr / "bin/roundhouse", "version") == f"roundhouse {version}"
    assert {"index.html", "search/search_index.json"} <= files_in(manual)
    assert not list(manual.rglob("*.map"))
    assert "Material for MkDocs" in (usr / "share/doc/roundhouse/copyright").read_text()


def test_the_example_configuration_is_valid_and_drains(usr, tmp_path):
    example = json.loads((usr / "share/doc/roundhouse/examples/node.json").read_text())
    assert example["drainSeconds"] == 10
    assert example["dataDirectory"].startswith("/var/lib/roundhouse/")
    example["dataDirectory"] = "data"
    for listener, port in zip(("public", "operations"), free_ports(2), strict=True):
        example[listener]["listen"] = f"127.0.0.1:{port}"
    (tmp_path / "node.json").write_text(json.dumps(example))
    (tmp_path / "cluster.key").touch(0o600)
    (tmp_path / "cluster.key").write_text(output_of(usr / "bin/roundhouse", "key", "new"))
    assert "valid" in output_of(usr / "bin/roundhouse", "config", "check", tmp_path / "node.json")


def test_make_install_gives_units_that_systemd_accepts_and_rates_as_hardened(tmp_path):
    output_of("make", "-C", ROOT, "install", f"PREFIX={tmp_path}")
    for unit in UNITS:
        path = tmp_path / "lib/systemd/system" / unit
        assert f"\nExecStart={tmp_path}/bin/roundhouse serve " in path.read_text()
        # Mistakes such as unknown settings are printed, but do not change the exit code.
        findings = output_of("sh", "-c", 'systemd-analyze verify --man=no "$0" 2>&1', path)
        assert "roundhouse" not in findings
        output_of("systemd-analyze", "security", "--offline=yes", "--threshold=20", path)


def test_uninstall_removes_what_install_staged_and_nothing_else(tmp_path, monkeypatch):
    monkeypatch.delenv("PREFIX", raising=False)
    stage = tmp_path / "a stage"
    (stage / "usr/local/bin").mkdir(parents=True)
    (stage / "usr/local/bin/other").touch()
    output_of("make", "-C", ROOT, "install", f"DESTDIR={stage}")
    unit = (stage / "usr/local/lib/systemd/system/roundhouse.service").read_text()
    assert "\nExecStart=/usr/local/bin/roundhouse serve " in unit
    output_of("make", "-C", ROOT, "uninstall", f"DESTDIR={stage}")
    assert files_in(stage) == {"usr/local/bin/other"}
    assert not list(stage.rglob("*roundhouse*"))


def test_the_tarball_installs_the_files_of_the_package(dist, usr, tmp_path):
    [tarball] = dist.glob("*.tar.gz")
    output_of("tar", "-xf", tarball, cwd=tmp_path)
    output_of(f"{tarball.name.removesuffix('.tar.gz')}/install", cwd=tmp_path,
              env=dict(os.environ, PREFIX="/usr", DESTDIR="stage"))
    assert files_in(tmp_path / "stage/usr") ^ files_in(usr) == {
        "share/doc/roundhouse/changelog.gz",
        "share/zsh/site-functions/_roundhouse", "share/zsh/vendor-completions/_roundhouse"}


@pytest.mark.parametrize("arguments, complaint", [
    (["uninstall", "PREFIX=relative"], "PREFIX must be an absolute path"),
    (["uninstall", "PREFIX=/opt/a b"], "PREFIX must be an absolute path"),
    (["install", "ROUNDHOUSE_BIN=/nonexistent"], "run make build"),
])
def test_bad_arguments_install_nothing(tmp_path, arguments, complaint):
    done = make(*arguments, f"DESTDIR={tmp_path}")
    assert done.returncode != 0 and complaint in done.stderr
    assert not files_in(tmp_path)


def test_the_first_section_has_at_most_six_simple_commands():
    steps = commands(FIRST_SECTION)
    assert len(steps) <= 6
    assert not re.search(r"[;&|`]|\$\(", "".join(steps))


class Unprivileged:
    """Runs the manual's commands without root: the package is unpacked instead of installed,
    /etc/roundhouse is a temporary folder, ports are free ones, and this class acts as systemd."""

    def __init__(self, usr: Path, home: Path, telegram: StandIn, cleanup: contextlib.ExitStack):
        self.usr, self.home, self.telegram, self.cleanup = usr, home, telegram, cleanup
        self.environment = {"PATH": f"{usr}/bin:/usr/bin:/bin"}

    def run(self, command: str, text: str) -> str:
        command = self.localise(command.removeprefix("sudo "))
        if command.startswith("apt install "):
            return ""
        if units := re.fullmatch(r"systemctl enable --now (.*)", command):
            self.start(output_of("bash", "-c", f"echo {units[1]}").split())
            return ""
        if command.startswith("roundhouse init "):
            command += f" --telegram-api {self.telegram.url}"
        return output_of("bash", "-c", command, text=text, env=self.environment)

    def localise(self, text: str) -> str:
        return text.replace("/etc/roundhouse", f"{self.home}/etc").replace("/usr/", f"{self.usr}/")

    def start(self, units: list[str]) -> None:
        """Runs each unit's ExecStart, and waits until every node has sent READY=1."""
        self.use_free_ports()
        template = (self.usr / "lib/systemd/system/roundhouse@.service").read_text()
        assert "\nType=notify\n" in template
        [command] = re.findall(r"^ExecStart=(.*)$", self.localise(template), re.MULTILINE)
        listeners = []
        for unit in units:
            name, address = unit.removeprefix("roundhouse@"), f"roundhouse-{os.getpid()}-{unit}"
            listener = self.cleanup.enter_context(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
            listener.bind("\0" + address)
            listeners.append(listener)
            node = self.cleanup.enter_context(subprocess.Popen(
                bound_to_parent(shlex.split(command.replace("%i", name))),
                env=dict(self.environment, NOTIFY_SOCKET="@" + address)))
            self.cleanup.callback(node.kill)
        # A node drops its message if the queue is full, so all queues are read at the same time.
        while listeners:
            readable, _, _ = select.select(listeners, [], [], START_SECONDS)
            assert readable, "a node has not sent READY=1"
            for listener in readable:
                if b"READY=1" in listener.recv(4096):
                    listeners.remove(listener)

    def use_free_ports(self) -> None:
        ports = {}
        for path in self.home.glob("etc/*/node.json"):
            assert json.loads(path.read_text())["telegram"]["apiURL"] == self.telegram.url
            path.write_text(re.sub(
                r':(844\d|708\d|908\d)"',
                lambda found: f':{ports.setdefault(found[1], free_ports(1)[0])}"',
                path.read_text()))
        assert len(ports) == 9


def test_the_first_section_routes_a_customer_with_the_unpacked_package(usr, tmp_path):
    with (StandIn(*free_ports(1), tmp_path / "telegram.log", bots=[(BOT_TOKEN, BOT)]) as telegram,
          contextlib.ExitStack() as cleanup):
        machine = Unprivileged(usr, tmp_path, telegram, cleanup)
        route_a_customer(machine.run, telegram, commands(FIRST_SECTION))
        settings = json.loads((tmp_path / "etc/node1/node.json").read_text())
        port = settings["public"]["listen"].rpartition(":")[2]
        assert "Roundhouse manual" in output_of(
            "curl", "--silent", "--fail", "--cacert", tmp_path / "etc/ca/ca.pem",
            f"https://localhost:{port}/assets/manual/")
