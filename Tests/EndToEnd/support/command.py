"""The administrator's command line against a desk's cluster."""

import json
import subprocess
from typing import Any

from driver.processes import Cluster, binary


def admin_json(cluster: Cluster, *words: object) -> Any:
    """Runs a command that must succeed, and returns what it prints with --json."""
    environment = {"ROUNDHOUSE_URL": cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
                   "ROUNDHOUSE_PASSWORD": cluster.admin_password}
    done = subprocess.run(
        [binary("roundhouse"), *map(str, words), "--json"], env=environment,
        capture_output=True, text=True, timeout=90, check=False)
    assert done.returncode == 0, done
    return json.loads(done.stdout)
