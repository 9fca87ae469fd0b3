"""A cluster that archives its log, and the restores from that archive."""

import json
import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

from clusters import LocalCluster
from desk import Desk, new_user
from driver.api import request
from driver.processes import Node
from node_control import start_nodes
from setup_folders import roundhouse


def metric(node: Node, name: str) -> int:
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    [value] = re.findall(rf"\nroundhouse_{name} (\d+)", text)
    return int(value)


def configure(node: Node, **backup: object) -> None:
    node.configuration["backup"] = (node.configuration.get("backup") or {}) | backup
    node.path.write_text(json.dumps(node.configuration))


def last_entry(segment: Path) -> int:
    return int(segment.stem.split("-")[-1])


class Archive:
    """A desk whose nodes share a backup directory, and write a segment every second."""

    def __init__(self, new_cluster: Callable[..., LocalCluster], folder: Path, nodes: int = 1,
                 **changes: Any) -> None:
        backup = {"directory": str(folder), "archive": True, "archiveIntervalSeconds": 1}
        self.folder = folder
        self.cluster = new_cluster(
            nodes=nodes, own_telegram=True,
            changes={**changes, "backup": backup | changes.get("backup", {})})
        self.node = self.cluster[1]
        self.standin: Any = self.cluster.standin
        self.until = self.cluster.advance_until
        self.until("the first backups", lambda: len(self.backups("*")) == nodes)
        self.desk = Desk(
            self.cluster, self.standin, ["Ana"], {"assignOffline": {"afterSeconds": 0}},
            limits={"openLimit": 0, "newPerMinute": 0})
        self.admin = self.desk.admin
        self.project = f"/api/v1/projects/{self.desk.id}"

    def backups(self, node: object = 1) -> list[Path]:
        return sorted(self.folder.glob(f"backup-*-node{node}-*.db"))

    def segments(self, node: int = 1) -> list[Path]:
        return sorted(self.folder.glob(f"archive-*-node{node}/*/*.segment"), key=last_entry)

    def flush(self) -> int:
        """Waits until the running nodes have archived everything, and returns the last entry."""
        index = int(self.cluster.wait_leader().status()["applied"])
        files = [f"archive-*-node{node.number}/.newest" for node in self.cluster.running()]
        self.until("the log is archived", lambda: all(
            any(last_entry(Path(file.read_text())) >= index for file in self.folder.glob(pattern))
            for pattern in files))
        return index

    def moment(self) -> str:
        """A log time between everything so far and everything that follows."""
        self.flush()
        time: str = self.admin.get("/api/v1/cluster")["logTime"]
        self.cluster.advance(0.1)
        return time

    def customer(self, text: str = "Hello") -> int:
        user: int = new_user()
        self.standin.customer_opens(self.desk.bot, user)
        self.desk.write(user, text)
        return user

    def served_customer(self) -> int:
        """A customer whose session is completed, so that a restore does not bring them back."""
        user = self.customer()
        self.act(user, "complete")
        return user

    def act(self, user: int, action: str, **body: object) -> None:
        session, ana = self.desk.session_of(user), self.desk.browser("Ana")
        if body:
            ana.post(f"/api/v1/sessions/{session['id']}/{action}", body)
        else:
            ana.act(session, action)

    def received(self, user: int) -> list[str]:
        chat = self.standin.chat(self.desk.bot, user)
        return [each["text"] for each in chat if each["from"] == "bot"]

    def destroy(self) -> None:
        self.cluster.stop()
        for node in self.cluster.nodes:
            shutil.rmtree(node.data, ignore_errors=True)

    def run(self, until: str, *words: object, code: int = 75) -> str:
        """Runs `restore` on the node's clock, and returns its output with single spaces."""
        done = roundhouse(
            "restore", self.folder, "--until", until, "--config", self.node.path, *words,
            code=code, **self.node.environment)
        return " ".join((done.stdout + done.stderr).split())

    def restore(self, until: str, *words: object) -> str:
        self.destroy()
        output = self.run(until, "--force-new-cluster", *words, code=0)
        start_nodes(self.cluster, self.node)
        return output
