"""`roundhouse restore --rehearsal`: a copy that contacts nothing outside itself."""

import contextlib
import json
import os
import shutil
import socket
import sys

import pytest
from clicks import BROWSER
from desk import Desk, new_user
from driver import outcomes
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.processes import ROOT, Cluster, Node
from driver.seeding import administrator
from driver.waiting import free_ports, wait_until
from setup_folders import roundhouse

sys.path.insert(0, str(ROOT / "Tests" / "EndToEnd" / "manual"))
from manual_pages import DOCS, code_blocks

REFUSED = "this cluster is a rehearsal"
WARNING = "this node belongs to a rehearsal"


class Outside:
    """One listener in place of every outside service and production node. It never responds."""

    def __init__(self):
        self.socket = socket.create_server(("127.0.0.1", 0), backlog=512)
        self.socket.setblocking(False)
        self.address = f"127.0.0.1:{self.socket.getsockname()[1]}"
        self.url = f"http://{self.address}"

    def connections(self):
        """The number of connections since the last call."""
        count = 0
        with contextlib.suppress(BlockingIOError):
            while True:
                self.socket.accept()[0].close()
                count += 1
        return count


@pytest.fixture
def outside():
    made = Outside()
    with made.socket:
        yield made


@pytest.fixture
def copy_of(tmp_path):
    """Makes a cluster of one unstarted node with a node's settings, but its own ports and data."""
    made = []

    def make(original, **changes):
        public, operations, peer = (f"127.0.0.1:{port}" for port in free_ports(3))
        directory = tmp_path / f"copy{len(made)}"
        directory.mkdir()
        settings = {
            **original.configuration, "dataDirectory": str(directory / "node1"),
            "public": {"listen": public, "url": f"http://{public}"},
            "operations": {"listen": operations}, "peer": {"listen": peer, "insecure": True},
            **changes}
        (directory / "node1.json").write_text(
            json.dumps({name: value for name, value in settings.items() if value is not None}))
        made.append(Cluster(directory, bound=True))
        return made[-1]

    yield make
    for cluster in made:
        cluster.kill()


def back_up(node, file):
    node.wait_settled(node.status()["applied"])
    roundhouse("backup", "--config", node.path, "--to", file)
    return file


@pytest.mark.quick
def test_a_rehearsal_calls_no_service_after_a_restart(new_cluster, outside, copy_of, tmp_path):
    production = new_cluster(nodes=1, telegram=outside.url,
                             changes={"hooks": {"allowPrivate": True}})
    desk, user = Desk(production, None, ["Ana"], links=["ad"]), new_user()
    project = f"/api/v1/projects/{desk.id}"
    desk.admin.post(f"{project}/hooks", {"url": outside.url, "events": ["customer.updated"]})
    desk.admin.put(f"{project}/customer-schema", {"tags": [{"name": "VIP"}]})
    desk.admin.put(f"{project}/outcome-types", {"types": outcomes.TYPES})
    desk.admin.post(f"{project}/conversion-destinations", {
        "name": "Tracker", "type": "postback", "url": f"{outside.url}/?event={{event}}",
        "events": [{"on": "outcome", "outcome": "lead", "name": "lead"}]})
    desk.admin.put(f"{project}/translation",
                   {"enabled": True, "service": "libretranslate", "url": outside.url})
    desk.admin.put(project, {"botProgram": {"enabled": True}})
    click = request(production[1].url, "GET", f"/{desk.links['ad']}", BROWSER)
    desk.write(user, f"/start {click.headers['Location'].split('start=')[1]}")
    wait_until("the click is stored", lambda: production[1].status()["spooledClicks"] == 0)
    desk.admin.put(project, {"intake": "polling"})
    backup = back_up(production[1], tmp_path / "backup.db")
    production.kill()
    outside.connections()

    folder, trace = tmp_path / "backups", tmp_path / "copied"
    folder.mkdir()
    copy = copy_of(production[1], members=None, bootstrap=None, join=[outside.address], backup={
        "directory": str(folder), "command": [shutil.which("touch"), str(trace)]})
    node = copy[1]
    assert "as a rehearsal" in roundhouse(
        "restore", backup, "--config", node.path, "--rehearsal").stdout
    copy.start()
    node.kill()
    copy.start()
    admin = administrator(node.url, production.admin_password)
    assert admin.get("/api/v1/me")["isRehearsal"] and node.status()["isRehearsal"]
    assert "belongs to a rehearsal" in roundhouse("status", "--config", node.path).stdout
    wait_until("both starts warn", lambda: node.log.read_text().count(WARNING) == 2)

    admin.patch(f"{project}/customers/{user}/profile", {"tags": ["VIP"]})
    admin.post(f"{project}/customers/{user}/outcomes", {"type": "lead"})
    for part in ("hooks", "conversion-destinations"):
        wait_until(f"{part} are refused",
                   lambda part=part: REFUSED in json.dumps(admin.get(f"{project}/{part}")))
    bot = BotApi(node.url + PROGRAM_PATH, desk.token)
    assert bot.attempt("sendMessage", chat_id=user, text="Hi").status >= 500
    assert REFUSED in json.dumps(admin.get(f"{project}/checkup"))
    assert REFUSED in admin.attempt("POST", f"{project}/translation/test", {}).body.decode()
    node.stop()
    assert outside.connections() == 0
    assert not list(folder.iterdir()) and not trace.exists()

    # The same backup and settings without the option, in the directory that was a rehearsal's.
    for file in node.data.glob("*.db*"):
        file.unlink()
    restore = ("restore", backup, "--config", node.path)
    assert "use --rehearsal" in roundhouse(*restore, code=os.EX_TEMPFAIL).stdout
    roundhouse(*restore, "--force-new-cluster")
    copy.start()
    assert "isRehearsal" not in node.status()
    wait_until("a normal restore calls out", lambda: trace.exists() and outside.connections())


def test_a_node_that_joins_is_isolated_too_and_production_stays_apart(
        new_cluster, outside, copy_of, tmp_path):
    production = new_cluster(nodes=1)
    desk = Desk(production, None, ["Ana"])
    backup = back_up(production[1], tmp_path / "backup.db")
    copy = copy_of(production[1], telegram={"apiURL": outside.url})
    first = copy[1]
    roundhouse("restore", backup, "--config", first.path, "--rehearsal")
    copy.start()
    second = copy.join(2, free_ports(3))
    roundhouse("members", "add", 2, second.configuration["peer"]["listen"], "--wait",
               "--config", first.path)
    second.wait_ready()
    assert second.status()["base"] > 0, "it got a snapshot"

    # A node of production, with the same cluster name and key, is pointed at the rehearsal.
    live = production.join(3, free_ports(3))
    address = live.configuration["peer"]["listen"]
    roundhouse("members", "add", 3, address, "--wait", "--config", production[1].path)
    roundhouse("members", "add", 3, address, "--config", first.path)
    live.wait_logged("only one of the two nodes belongs to a rehearsal")
    assert "isRehearsal" not in live.status() and first.status()["reachablePeers"] == [2]

    copy.kill()
    roundhouse("recover", "--config", second.path, "--force-new-cluster")
    second.start()
    second.wait_ready()
    admin = administrator(second.url, production.admin_password)
    assert second.status()["isRehearsal"]
    assert REFUSED in json.dumps(admin.get(f"/api/v1/projects/{desk.id}/checkup"))
    assert outside.connections() == 0


def test_the_rehearsal_of_the_manual(new_cluster, tmp_path):
    production = new_cluster(nodes=1, name="support")
    back_up(production[1], tmp_path / "backup.db")
    shutil.copy(production.directory / "cluster.key", tmp_path)
    public, operations = free_ports(2)
    settings, start, check = (
        block.text.replace(":8180", f":{public}").replace(":9180", f":{operations}")
        .replace("/srv/rehearsal", str(tmp_path))
        for block in code_blocks(DOCS / "operating/backup-and-recovery.md")
        if "/srv/rehearsal" in block.text)
    (tmp_path / "node.json").write_text(settings)
    node = Node(tmp_path / "node.json", bound=True)
    restore, serve = (line.split()[1:] for line in start.splitlines())
    roundhouse(*restore)
    assert serve == ["serve", "--config", str(node.path)]
    node.start()
    try:
        node.wait_ready()
        last = roundhouse(*check.split()[1:]).stdout.splitlines()[-1]
        assert f"`{last}`" in (DOCS / "operating/backup-and-recovery.md").read_text()
        administrator(node.url, production.admin_password)
    finally:
        node.kill()
