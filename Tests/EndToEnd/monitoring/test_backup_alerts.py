"""A real Prometheus notices that a node's backups fail, and that they end with the node."""

import contextlib
import json

from driver.waiting import wait_until
from prometheus_server import Prometheus, use_real_clock


def test_a_failing_command_and_a_lost_schedule_raise_alerts(new_cluster, tmp_path, monkeypatch):
    use_real_clock(monkeypatch)
    trigger = tmp_path / "fail"
    command = ["sh", "-c", 'until [ -e "$0" ]; do sleep 0.1; done; exit 1', str(trigger)]
    backup = {"directory": "backups", "command": command, "commandTimeoutSeconds": 120,
              "archive": False}
    cluster = new_cluster(nodes=1, changes={"backup": backup})
    node = cluster[1]
    with contextlib.closing(Prometheus(tmp_path, cluster)) as prometheus:
        def fired():
            return {labels["alertname"] for labels in prometheus.fired()}

        try:
            prometheus.wait_ready()
            wait_until("a scrape", lambda: prometheus.values("roundhouse_backup_failures_total"),
                       60, every=0.25)
        finally:
            trigger.touch()
        wait_until("an alert", lambda: "RoundhouseBackupFailing" in fired(), 60, every=0.25)
        assert "RoundhouseBackupsStopped" not in fired()
        node.stop()
        node.path.write_text(json.dumps({**node.configuration, "backup": {"enabled": False}}))
        node.start()
        wait_until("an alert", lambda: "RoundhouseBackupsStopped" in fired(), 60, every=0.25)


def test_a_cluster_that_never_had_backups_raises_an_alert(new_cluster, tmp_path, monkeypatch):
    use_real_clock(monkeypatch)
    with contextlib.closing(Prometheus(tmp_path, new_cluster(nodes=1))) as prometheus:
        prometheus.wait_ready()
        wait_until("an alert", lambda: "RoundhouseBackupsNotScheduled" in {
            labels["alertname"] for labels in prometheus.fired()}, 60, every=0.25)
