"""The feature levels of this build, and clusters that are held below the newest one."""

import json
from collections.abc import Callable

from driver.api import Api, Seen
from driver.processes import Cluster, Node
from driver.seeding import administrator

# The same as `FeatureLevel.newest` and `FeatureLevel.oldestServed`.
NEWEST, OLDEST_SERVED = 8, 7


def start_signed_in(make: Callable[..., Cluster], nodes: int = 1) -> tuple[Cluster, Api]:
    """A started cluster and its administrator."""
    cluster = make(nodes=nodes)
    return cluster, signed_in(cluster)


def signed_in(cluster: Cluster) -> Api:
    admin: Api = administrator(cluster[1].url, cluster.admin_password)
    admin.seen = Seen()
    return admin


def hold_back(node: Node, newest: int | None) -> None:
    """Sets the node's `newestLevel` for its next start."""
    node.configuration["newestLevel"] = newest
    node.path.write_text(json.dumps(node.configuration))


def outcome(api: Api, method: str, path: str, body: object = None,
            headers: dict[str, str] | None = None) -> int | str:
    """The status of a success, or the error code."""
    answer = api.attempt(method, f"/api/v1{path}", body, headers)
    result: int | str = answer.status if answer.status < 300 else answer.json()["code"]
    return result
