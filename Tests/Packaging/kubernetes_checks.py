"""`make kubernetes-test`: rollouts against a real API server and controller manager.

There is no kubelet, so the tests report each pod's readiness. The file's name keeps it out of
`make test-all`: it needs etcd, kube-apiserver, kube-controller-manager and kubectl on PATH.
"""

import contextlib
import json
import os
import secrets
import shutil
import subprocess

import pytest
import yaml
from containerfile import CONTAINERS
from driver.processes import bound_to_parent
from driver.waiting import free_ports, wait_until
from install_page import commands, output_of

PODS = [f"roundhouse-{number}" for number in (1, 2, 3)]


@pytest.fixture(scope="module")
def control_plane(tmp_path_factory):
    """Starts the control plane on loopback ports, and yields its kubeconfig file."""
    folder, token = tmp_path_factory.mktemp("kubernetes"), secrets.token_hex(16)
    store, peers, api = free_ports(3)
    (folder / "tokens").write_text(f"{token},admin,admin,system:masters\n")
    output_of("openssl", "genrsa", "-out", folder / "accounts.key", "2048")
    configuration = folder / "kubeconfig"
    configuration.write_text(json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "test",
        "clusters": [{"name": "test", "cluster": {
            "server": f"https://127.0.0.1:{api}", "certificate-authority": "apiserver.crt"}}],
        "users": [{"name": "test", "user": {"token": token}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}))
    with contextlib.ExitStack() as cleanup:
        def start(*command):
            assert shutil.which(command[0]), f"{command[0]} is not on PATH"
            log = cleanup.enter_context((folder / f"{command[0]}.log").open("w"))
            cleanup.callback(cleanup.enter_context(subprocess.Popen(
                bound_to_parent(list(command)), cwd=folder, stdout=log, stderr=log)).kill)

        url = f"http://127.0.0.1:{store}"
        start("etcd", f"--listen-client-urls={url}", f"--advertise-client-urls={url}",
              f"--listen-peer-urls=http://127.0.0.1:{peers}")
        start("kube-apiserver", f"--etcd-servers={url}", "--bind-address=127.0.0.1",
              "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
              f"--secure-port={api}", "--cert-dir=.", "--token-auth-file=tokens",
              "--service-account-issuer=test", "--service-account-key-file=accounts.key",
              "--service-account-signing-key-file=accounts.key",
              "--disable-admission-plugins=ServiceAccount")
        probe = ["kubectl", "--kubeconfig", configuration, "get", "--raw", "/readyz"]
        wait_until("the API server is ready", seconds=120, every=1, condition=lambda: (
            subprocess.run(probe, capture_output=True, check=False).returncode == 0))
        start("kube-controller-manager", "--kubeconfig=kubeconfig", "--secure-port=0",
              "--leader-elect=false", "--controllers=statefulset,disruption")
        yield configuration


class Namespace:
    """One installation of kubernetes.yaml."""

    def __init__(self, configuration):
        self.environment = {
            "PATH": os.environ["PATH"], "KUBECONFIG": str(configuration),
            "HOME": str(configuration.parent)}
        self.options = ["--namespace", f"test-{secrets.token_hex(4)}"]
        self.kubectl("create", "namespace", self.options[1])

    def kubectl(self, *words, text=""):
        return output_of("kubectl", *self.options, *words, text=text, env=self.environment)

    def apply(self, image, without=None):
        *others, stateful_set = yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text())
        stateful_set["spec"]["template"]["spec"]["containers"][0]["image"] = image
        stateful_set["spec"].pop(without, None)
        self.kubectl("apply", "-f", "-", text=yaml.safe_dump_all([*others, stateful_set]))
        self.wait("the controller acts", lambda: len(set(self.kubectl(
            "get", "statefulset", "roundhouse", "-o",
            "jsonpath={.metadata.generation},{.status.observedGeneration}").split(","))) == 1)

    def wait(self, what, condition):
        wait_until(what, condition, seconds=90, every=0.5)

    def images(self):
        pods = json.loads(self.kubectl("get", "pods", "-o", "json"))["items"]
        return [pod["spec"]["containers"][0]["image"] for pod in pods]

    def wait_for_images(self, *images):
        self.wait(f"the pods run {images}", lambda: self.images() == list(images))

    def report(self, pod, ready):
        # The time lies further back than minReadySeconds.
        status = {"phase": "Running", "conditions": [
            {"type": "Ready", "status": str(ready), "lastTransitionTime": "2020-01-01T00:00:00Z"}]}
        self.kubectl("patch", "pod", pod, "--subresource=status", "--type=merge",
                     "-p", json.dumps({"status": status}))

    def install(self, **options):
        """Every pod must be created while none is ready, as at the first start."""
        self.apply("old", **options)
        self.wait_for_images("old", "old", "old")
        for pod in PODS:
            self.report(pod, True)

    @contextlib.contextmanager
    def rollout(self, code=0, seconds=90):
        """Runs the manual's command during the block, and checks its exit code afterwards."""
        command = commands("Update a Kubernetes cluster")[-1].split()
        environment = {**self.environment, "ROLLOUT_TIMEOUT_SECONDS": str(seconds)}
        with subprocess.Popen([*command, *self.options], cwd=CONTAINERS, env=environment) as script:
            try:
                yield
                assert script.wait(90) == code
            finally:
                script.kill()


@pytest.fixture
def namespace(control_plane):
    return Namespace(control_plane)


def test_an_unready_pod_is_replaced_first_and_alone(namespace):
    # The file must also apply over a StatefulSet that has the default strategy.
    namespace.install(without="updateStrategy")
    namespace.report(PODS[0], False)
    namespace.apply("new")
    assert namespace.images() == ["old", "old", "old"]
    with namespace.rollout(code=1, seconds=5):
        namespace.wait_for_images("new", "old", "old")
    assert namespace.images() == ["new", "old", "old"]
    with namespace.rollout():
        namespace.report(PODS[0], True)
        namespace.wait_for_images("new", "old", "new")
        namespace.report(PODS[2], True)
        namespace.wait_for_images("new", "new", "new")
        namespace.report(PODS[1], True)


def test_a_bad_template_stops_at_one_pod_and_can_be_reverted(namespace):
    namespace.install()
    namespace.apply("bad")
    with namespace.rollout(code=1, seconds=8):
        namespace.wait_for_images("old", "old", "bad")
    assert namespace.images() == ["old", "old", "bad"]
    namespace.apply("old")
    with namespace.rollout():
        namespace.wait_for_images("old", "old", "old")
        namespace.report(PODS[2], True)


def test_without_a_quorum_nothing_is_evicted_and_all_pods_can_restart_at_once(namespace):
    namespace.install()
    for pod in PODS[:2]:
        namespace.report(pod, False)
    namespace.apply("new")
    with namespace.rollout(code=1, seconds=3):
        pass
    assert namespace.images() == ["old", "old", "old"]
    namespace.kubectl("delete", "pods", "-l", "app.kubernetes.io/name=roundhouse", "--wait=false")
    namespace.wait_for_images("new", "new", "new")
