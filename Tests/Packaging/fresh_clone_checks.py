"""`make clone-test`: the README's first commands, in a fresh clone in a clean Debian system.

The system has only make, git and this machine's Swift toolchain with the packages that it needs.
The file's name keeps it out of `make test-all`: it needs root, a network and a build from nothing.
"""

import json
import os
import re
import shutil
import subprocess
import urllib.request
from pathlib import Path

import clean_system
import pytest
from driver.processes import ROOT
from driver.waiting import wait_until
from install_page import output_of
from manual_pages import code_blocks

pytestmark = pytest.mark.timeout(3600)
PACKAGES = [
    "make", "git", "ca-certificates",
    # The toolchain cannot start or link a program without these.
    "binutils", "libc6-dev", "libstdc++-12-dev", "libcurl4", "libncurses6", "libsqlite3-0",
    "libxml2"]
RUN, TEST, *_ = (
    line.partition("#")[0].strip() for line in code_blocks(ROOT / "README.md")[0].text.splitlines())


@pytest.fixture(scope="module")
def system(tmp_path_factory):
    """The clone is of the last commit. Its folder is on disk, and the system's are in memory."""
    clean_system.create()
    scratch = tmp_path_factory.mktemp("clone")
    home = scratch / "home"
    output_of("git", "clone", "--quiet", "--no-hardlinks", ROOT, home / "roundhouse")
    target = json.loads(output_of("swift", "-print-target-info"))
    toolchain = Path(target["paths"]["runtimeResourcePath"]).parents[1]
    with clean_system.boot(
            scratch, f"--bind={home}:{clean_system.HOME}", f"--bind-ro={toolchain}:/opt/swift/usr",
    ) as booted:
        booted.environment["PATH"] += ":/opt/swift/usr/bin"
        share_package_sources(booted)
        booted.run(f"""
            sudo chown -R {clean_system.USER}: .
            sudo apt-get update
            sudo apt-get install -y --no-install-recommends {" ".join(PACKAGES)}""")
        assert booted.run("command -v python3 node cc pkg-config || true") == ""
        yield booted
    shutil.rmtree(home)


def share_package_sources(system):
    """Lets pip reach the index that it uses on this machine, which may be a private mirror."""
    system.environment.update(
        {name: value for name, value in os.environ.items() if name.startswith("PIP_")})
    for path in [Path("/etc/pip.conf"), *Path("/usr/local/share/ca-certificates").glob("*.crt")]:
        if path.exists():
            inside = system.root / path.relative_to("/")
            inside.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(path, inside)


def test_the_demo_serves_the_console_until_ctrl_c(system, tmp_path):
    assert RUN == "make run"
    log = tmp_path / "demo.log"
    with log.open("w") as output:
        demo = subprocess.Popen(
            system.as_user(f"cd roundhouse; exec setsid sh -c 'echo $$ >../pid; exec {RUN}'"),
            env=system.environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    wait_until("the demo starts", seconds=1800, every=1, condition=lambda: (
        demo.poll() is not None or "Ctrl-C" in log.read_text()))
    print(log.read_text())
    assert demo.poll() is None
    urls = re.findall(r"http://127\.0\.0\.1:\d+", log.read_text())
    assert len(urls) == 1 and log.read_bytes().count(b"\n") <= 10
    with urllib.request.urlopen(urls[0], timeout=20) as response:
        assert b"Kill the leader" in response.read()

    system.run("kill -INT -- -$(cat pid)")
    demo.wait(60)
    assert system.run("grep -lx roundhouse /proc/[0-9]*/comm || true") == ""


def test_the_quick_tier_passes_without_a_skip(system):
    assert TEST == "make test"
    output = system.run(f"cd roundhouse; {TEST}")
    print(output)
    assert re.fullmatch(r"\d+ passed, 0 failed", output.splitlines()[-1])
    assert system.run("git -C roundhouse status --porcelain") == ""
