"""Clusters that are held at a feature level, as during an upgrade."""

import json
from collections.abc import Callable

from driver.api import Api, Seen
from driver.processes import Cluster
from driver.seeding import administrator
from driver.waiting import wait_until

# The same as `FeatureLevel.newest`.
NEWEST = 7


def start_at(level: int, make: Callable[..., Cluster], nodes: int = 1) -> tuple[Cluster, Api]:
    """A started cluster at a level from 3 to `NEWEST`, and its administrator."""
    cluster = make(nodes=nodes, changes={"newestLevel": level} if level < NEWEST else {})
    return cluster, signed_in(cluster)


def signed_in(cluster: Cluster) -> Api:
    """The administrator of a new cluster, once the cluster has reached its level."""
    wait_until("the level", lambda: all(int(node.status()["level"]) >= 3 for node in cluster.nodes))
    admin: Api = administrator(cluster[1].url, cluster.admin_password)
    admin.seen = Seen()
    return admin


def allow_newest(cluster: Cluster) -> None:
    """Restarts the nodes without `newestLevel`, so that the level can be raised."""
    cluster.stop()
    for node in cluster.nodes:
        node.configuration.pop("newestLevel", None)
        node.path.write_text(json.dumps(node.configuration))
    cluster.start()


def outcome(api: Api, method: str, path: str, body: object = None,
            headers: dict[str, str] | None = None) -> int | str:
    """The status of a success, or the error code."""
    answer = api.attempt(method, f"/api/v1{path}", body, headers)
    result: int | str = answer.status if answer.status < 300 else answer.json()["code"]
    return result
