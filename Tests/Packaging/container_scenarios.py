"""container_scenarios.py image|compose|kubernetes FOLDER: follows the manual's container sections.

test_containers.py runs this program in new namespaces. The only additions to the files' settings
are the URL of the fake Telegram server, and limits that suit a small and busy machine.
"""

import contextlib
import json
import os
import re
import shlex
import shutil
import signal
import sys
from pathlib import Path

import yaml
from container_engine import GATEWAY, IMAGE, Container, Engine
from containerfile import CONTAINERS
from driver.api import Api
from driver.processes import binary, get_status
from driver.standin import StandIn
from driver.waiting import wait_until
from install_page import FIRST_SECTION, commands, output_of, route_a_customer, wait_for_the_customer
from manual_reader import BOT, BOT_TOKEN

TELEGRAM_URL = f"http://{GATEWAY}:8000"
ADDITIONS = {
    "ROUNDHOUSE_TELEGRAM_API_URL": TELEGRAM_URL, "ROUNDHOUSE_LIMITS_PASSWORD_COST": "10",
    "ROUNDHOUSE_LIMITS_DISK_RESERVE_MIB": "16"}
# The last two commands of the manual's first section create a project and list the sessions.
CREATE, LOOK = (
    re.sub(r"^sudo | --config \S+", "", command) for command in commands(FIRST_SECTION)[-2:])


def new_folder(path: Path) -> Path:
    path.mkdir(exist_ok=True)
    return path


def wait_for_url(container: Container, port: str) -> str:
    """Waits until the node is ready at this port."""
    address = f"{container.address}:{port}"
    wait_until(f"{container.host} is ready", lambda: get_status(address, "/readyz") == 200)
    return f"http://{address}"


def wait_for_backups(folder: Path) -> None:
    wait_until("each node's volume has a backup", lambda: len(
        {file.parent for file in folder.glob("data*/backups/*.db")}) == 3)


def client(engine: Engine, container: Container):
    """A shell in which `roundhouse` runs inside the container, as the administrator."""
    password = container.environment["ROUNDHOUSE_BOOTSTRAP_PASSWORD_FILE"]
    return lambda command, text: output_of(
        *engine.command_in(container), *shlex.split(command), "--login", "admin",
        "--password-file", password, text=text)


def image(engine: Engine, folder: Path, _: StandIn) -> None:
    """The default command runs a single node that other machines can reach."""
    volume = (new_folder(folder / "volume"), IMAGE["VOLUME"][0], False)
    node = Container("node", json.loads(IMAGE["CMD"][0]), ADDITIONS, [volume])
    engine.start(node)
    wait_until("the container is healthy", lambda: engine.is_healthy(node), every=0.25)
    wait_for_url(node, IMAGE["EXPOSE"][0].split()[0])
    # The first backup makes the first segment expire, but `.newest` still names it.
    for pattern in ("backup-*.db", "archive-*/.newest"):
        wait_until(pattern, lambda pattern=pattern: list(volume[0].rglob(pattern)))
    os.kill(node.pid, signal.SIGTERM)
    assert node.process.wait(30) == 0
    assert list(volume[0].rglob("state.db"))


def compose(engine: Engine, folder: Path, telegram: StandIn) -> None:
    services = yaml.safe_load((CONTAINERS / "compose.yaml").read_text())["services"]
    containers = {
        name: Container(name, service["command"], service.get("environment", {}) | ADDITIONS, [
            (new_folder(folder / mount["source"]) / mount.get("volume", {}).get("subpath", ""),
             mount["target"], mount.get("read_only", False))
            for mount in service["volumes"]])
        for name, service in services.items()}
    setup, up, show_password = map(shlex.split, commands("Docker Compose"))

    assert setup[:4] == ["docker", "compose", "run", "--rm"]
    engine.run(containers[setup[4]])

    assert up == ["docker", "compose", "up", "--wait"]
    nodes = [containers[name] for name, service in services.items() if "profiles" not in service]
    assert len(nodes) == 3
    for node in nodes:
        engine.start(node)
    wait_until("all are healthy", lambda: all(map(engine.is_healthy, nodes)), 60, every=0.25)

    assert show_password[:3] == ["docker", "compose", "exec"]
    password = output_of(*engine.command_in(containers[show_password[3]]), *show_password[4:])
    for node in nodes:
        published, _, port = services[node.host]["ports"][0].rpartition(":")
        assert node.environment["ROUNDHOUSE_PUBLIC_URL"] == f"http://{published}"
        Api(wait_for_url(node, port)).sign_in("admin", password.strip())
    route_a_customer(client(engine, nodes[1]), telegram, [CREATE, LOOK])
    wait_for_backups(folder)


def create_secrets(folder: Path) -> None:
    """Runs the manual's commands with a `kubectl` that keeps each Secret as a folder."""
    kubectl = """kubectl() {
        case $* in
        "create secret generic $4 --from-file $6") cp -R "$6" "$HOME/secret-$4" ;;
        "apply -f $3") test -f "$3" ;;
        *) false ;;
        esac
    }"""
    path = f"{Path(binary('roundhouse')).parent}:{os.environ['PATH']}"
    output_of("bash", "-ec", "\n".join([kubectl, *commands("Kubernetes")]), cwd=CONTAINERS,
              env={"HOME": str(folder), "PATH": path})


def pod(stateful_set: dict, ordinal: int, folder: Path) -> Container:
    """What the StatefulSet controller and the kubelet make of the pod template."""
    name, spec = f"{stateful_set['metadata']['name']}-{ordinal}", stateful_set["spec"]
    [container] = spec["template"]["spec"]["containers"]
    fields = {"metadata.labels['apps.kubernetes.io/pod-index']": str(ordinal)}
    environment = dict(ADDITIONS)
    for variable in container["env"]:
        value = variable.get("value") or fields[variable["valueFrom"]["fieldRef"]["fieldPath"]]
        environment[variable["name"]] = re.sub(
            r"\$\((\w+)\)", lambda found: environment[found[1]], value)
    volumes = {
        claim["metadata"]["name"]: new_folder(folder / f"{claim['metadata']['name']}-{name}")
        for claim in spec["volumeClaimTemplates"]}
    for volume in spec["template"]["spec"]["volumes"]:
        # The kubelet mounts a Secret as symbolic links into a hidden folder.
        mounted = volumes[volume["name"]] = folder / f"{volume['name']}-{name}"
        shutil.copytree(folder / f"secret-{volume['secret']['secretName']}", mounted / "..data")
        for file in (mounted / "..data").iterdir():
            file.chmod(volume["secret"]["defaultMode"])
            (mounted / file.name).symlink_to(f"..data/{file.name}")
    return Container(f"{name}.{spec['serviceName']}", container["args"], environment, [
        (volumes[mount["name"]], mount["mountPath"], mount.get("readOnly", False))
        for mount in container["volumeMounts"]])


def kubernetes(engine: Engine, folder: Path, telegram: StandIn) -> None:
    *_, stateful_set = yaml.safe_load_all((CONTAINERS / "kubernetes.yaml").read_text())
    spec = stateful_set["spec"]
    [container] = spec["template"]["spec"]["containers"]
    ports = {port["name"]: port["containerPort"] for port in container["ports"]}

    def passes(probe: str, node: Container) -> bool:
        assert node.process.poll() is None, f"{node.host} exited"
        request = container[probe]["httpGet"]
        return get_status(f"{node.address}:{ports[request['port']]}", request["path"]) == 200

    def wait_ready(node: Container) -> None:
        wait_until(f"{node.host} is ready", lambda: passes("readinessProbe", node), 60)

    create_secrets(folder)
    first = spec["ordinals"]["start"]
    nodes = [pod(stateful_set, first + place, folder) for place in range(spec["replicas"])]
    # Without a quorum, and with the other pods' names unknown, a pod is alive but not ready.
    engine.start(nodes[0])
    wait_until("the first pod starts", lambda: passes("startupProbe", nodes[0]))
    assert passes("livenessProbe", nodes[0]) and not passes("readinessProbe", nodes[0])
    for node in nodes[1:]:
        engine.start(node)
    for node in nodes:
        wait_ready(node)
    route_a_customer(client(engine, nodes[0]), telegram, [CREATE, LOOK])
    wait_for_backups(folder)

    # A deleted pod leaves the Service, but must not be restarted while it drains.
    deleted = nodes[-1]
    os.kill(deleted.pid, signal.SIGTERM)
    wait_until("the pod is not ready", lambda: not passes("readinessProbe", deleted))
    assert passes("livenessProbe", deleted)
    os.kill(deleted.pid, signal.SIGKILL)
    deleted.process.wait()
    # Its successor has a new address, and fsGroup may have changed the modes of its data.
    output_of("chmod", "-R", "g+rwX", deleted.mounts[0][0])
    engine.start(deleted)
    wait_ready(deleted)
    wait_for_the_customer(client(engine, deleted), LOOK)


def main(name: str, folder: Path) -> None:
    with contextlib.ExitStack() as cleanup:
        engine = Engine(folder, cleanup)
        telegram = StandIn(8000, folder / "telegram.log", bots=[(BOT_TOKEN, BOT)])
        telegram.command = [str(word).replace("127.0.0.1", GATEWAY) for word in telegram.command]
        telegram.url = TELEGRAM_URL
        scenario = {"image": image, "compose": compose, "kubernetes": kubernetes}[name]
        scenario(engine, folder, cleanup.enter_context(telegram))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
