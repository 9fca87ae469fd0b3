"""The Containerfile, the Compose file and the Kubernetes file, without a container engine."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from containerfile import CONTAINERS, last_stage
from driver.privileges import NeedsRoot
from driver.processes import ROOT, binary
from install_page import commands, output_of

# Every process in the new PID namespace ends with the scenario.
NAMESPACES = ["unshare", "--map-root-user", "--net", "--pid", "--kill-child", "--mount-proc"]
OLDEST_KUBERNETES = "1.28"


@pytest.mark.parametrize("scenario", ["image", "compose", "kubernetes"])
def test_the_commands_and_environment_work_as_plain_processes(scenario, tmp_path):
    if subprocess.run([*NAMESPACES, "true"], check=False).returncode:
        raise NeedsRoot("because this machine denies user namespaces to ordinary users")
    # Debian keeps `ip` out of an ordinary user's PATH.
    environment = dict(
        os.environ, PYTHONPATH=os.pathsep.join(sys.path), PATH=os.environ["PATH"] + ":/usr/sbin")
    done = subprocess.run(
        [*NAMESPACES, sys.executable, Path(__file__).with_name("container_scenarios.py"), scenario,
         tmp_path], env=environment, timeout=180, stderr=subprocess.PIPE, text=True, check=False)
    # A summary of failures shows only the start of the message.
    assert done.returncode == 0, "\n".join([*done.stderr.splitlines()[-1:], done.stderr])


def test_the_kubernetes_file_matches_the_schemas():
    report = output_of(sys.executable, "-m", "kubernetes_validate", "--strict",
                       "-k", OLDEST_KUBERNETES, CONTAINERS / "kubernetes.yaml")
    assert report.count("passed") == 4


def test_the_kubernetes_objects_fit_each_other_and_the_image():
    peers, public, budget, stateful_set = yaml.safe_load_all(
        (CONTAINERS / "kubernetes.yaml").read_text())
    spec, template = stateful_set["spec"], stateful_set["spec"]["template"]
    [container] = template["spec"]["containers"]
    assert spec["serviceName"] == peers["metadata"]["name"]
    assert peers["spec"]["clusterIP"] == "None" and peers["spec"]["publishNotReadyAddresses"]
    assert (template["metadata"]["labels"] == spec["selector"]["matchLabels"]
            == budget["spec"]["selector"]["matchLabels"]
            == peers["spec"]["selector"] == public["spec"]["selector"])
    assert {port["name"]: port["containerPort"] for port in container["ports"]} == {
        port["targetPort"]: port["port"]
        for service in (peers, public) for port in service["spec"]["ports"]}
    security = template["spec"]["securityContext"]
    assert last_stage()["USER"] == [f"{security['runAsUser']}:{security['fsGroup']}"]
    version = output_of(binary("roundhouse"), "version").split()[1]
    assert container["image"] == f"roundhouse:{version}"


def test_only_evictions_replace_kubernetes_pods():
    """kubernetes_checks.py shows the effect on a real control plane."""
    _, _, budget, stateful_set = yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text())
    spec = stateful_set["spec"]
    assert (spec["podManagementPolicy"], spec["updateStrategy"]["type"]) == ("Parallel", "OnDelete")
    assert spec["replicas"] - budget["spec"]["maxUnavailable"] > spec["replicas"] / 2
    shell, script = commands("Update a Kubernetes cluster")[-1].split()
    output_of(shell, "-n", CONTAINERS / script)


def test_the_image_has_the_manual_where_the_binary_looks_for_it():
    targets = dict(copy.split()[1:] for copy in last_stage()["COPY"])
    prefix = Path(targets["/image/bin/roundhouse"]).parent.parent
    assert Path(targets["/image/share/roundhouse"]) == prefix / "share/roundhouse"


def test_the_build_context_has_every_source_and_the_manual_names_the_image():
    lines = (CONTAINERS / "Containerfile.dockerignore").read_text().splitlines()
    included = {line[1:] for line in lines if line.startswith("!")}
    targets = re.findall(r'path: "(\w+)/', (ROOT / "Package.swift").read_text())
    assert {"Package.swift", "cluster", "docs", *targets} <= included
    assert all((ROOT / name).exists() for name in included)
    [build] = commands("Containers")
    *_, file, _, name, _ = build.split()
    services = yaml.safe_load((CONTAINERS / "compose.yaml").read_text())["services"]
    assert (ROOT / file).exists() and {each["image"] for each in services.values()} == {name}
