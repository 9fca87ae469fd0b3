"""A real Prometheus that scrapes a cluster with the shipped configuration and rules."""

import json
import re
import subprocess
import urllib.parse
from pathlib import Path
from typing import Any

import pytest
import yaml
from driver.api import request
from driver.processes import ROOT, Cluster, bound_to_parent
from driver.waiting import free_ports, wait_until

MONITORING = ROOT / "cluster" / "monitoring"
SPEEDUP = 300
# Several scrapes, so that rates exist and one slow scrape raises no alert.
MIN_SECONDS = 4


def rule_groups() -> list[dict[str, Any]]:
    groups: list[dict[str, Any]] = yaml.load(
        (MONITORING / "alerts.yaml").read_text(), yaml.CSafeLoader)["groups"]
    return groups


def rules() -> list[dict[str, Any]]:
    return [rule for group in rule_groups() for rule in group["rules"]]


def scaled(text: str) -> str:
    """Shortens the durations in an expression: `5m`, `1h`, `5 * 60` and `4 * 3600`."""
    def seconds(match: re.Match[str]) -> int:
        unit = {"m": 60, "h": 3600}.get(match[2]) or int(match[2])
        return max(MIN_SECONDS, int(match[1]) * unit // SPEEDUP)

    text = re.sub(r"\b(\d+)([mh])\b", lambda match: f"{seconds(match)}s", text)
    return re.sub(r"\b(\d+) \* (60|3600)\b", lambda match: str(seconds(match)), text)


def use_real_clock(monkeypatch: pytest.MonkeyPatch) -> None:
    """Gives new processes the kernel's wall clock, because the shim cannot move Prometheus's."""
    monkeypatch.delenv("STORM_WALL_SECONDS", raising=False)


class Prometheus:
    """Differs from the shipped files only in its targets and durations."""

    def __init__(self, directory: Path, cluster: Cluster) -> None:
        groups = rule_groups()
        for group in groups:
            for rule in group["rules"]:
                rule.update({key: scaled(rule[key]) for key in ("expr", "for") if key in rule})
        (directory / "alerts.yaml").write_text(json.dumps({"groups": groups}))
        configuration = yaml.safe_load((MONITORING / "prometheus.yaml").read_text())
        configuration["global"] = {"scrape_interval": "1s", "evaluation_interval": "1s"}
        [[targets]] = [job["static_configs"] for job in configuration["scrape_configs"]]
        targets["targets"] = [node.operations for node in cluster.nodes]
        (directory / "prometheus.yaml").write_text(json.dumps(configuration))

        [port] = free_ports(1)
        self.url = f"http://127.0.0.1:{port}"
        with (directory / "prometheus.log").open("wb") as log:
            self.process = subprocess.Popen(
                bound_to_parent([
                    "prometheus", f"--config.file={directory}/prometheus.yaml",
                    f"--storage.tsdb.path={directory}/data",
                    f"--web.listen-address=127.0.0.1:{port}"]),
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def wait_ready(self) -> None:
        wait_until(
            "Prometheus is ready", lambda: request(self.url, "GET", "/-/ready").status == 200)

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

    def get(self, path: str, **query: str) -> Any:
        response = request(self.url, "GET", f"/api/v1/{path}?{urllib.parse.urlencode(query)}")
        assert response.status == 200, (query, response.body)
        return response.json()["data"]

    def values(self, expression: str) -> list[float]:
        return [float(each["value"][1]) for each in self.get("query", query=expression)["result"]]

    def firing(self) -> list[dict[str, Any]]:
        return [alert for alert in self.get("alerts")["alerts"] if alert["state"] == "firing"]

    def fired(self) -> list[dict[str, str]]:
        """The labels of every alert that has fired so far."""
        found = self.get("query", query='max_over_time(ALERTS{alertstate="firing"}[1h])')
        return [each["metric"] for each in found["result"]]
