"""Compares each node's `/readyz` with what happens to the webhooks that it gets."""

import asyncio
import collections
from collections.abc import Iterator
from typing import Any

from .client import NoAnswer, NodeClient, NotSent
from .customers import Customers
from .history import Operation

SECONDS_BETWEEN_PROBES = 0.5
# A node that cannot serve must be unready within ten seconds. The rest is a margin.
LONGEST_REFUSAL_MS = 11_000
# A longer gap between two probes could hide a time in which the node was unready.
LONGEST_GAP_MS = 2000


async def probe(customers: Customers, url: str) -> None:
    """Polls one node as a load balancer does, and records its running totals of webhooks."""
    # Hanging webhooks can take all of the customers' connections.
    client = NodeClient(url)
    while not customers.stopping:
        call = customers.history.invoke("readyz", node=url)
        try:
            is_ready = (await client.request("GET", "/readyz")).status == 200
        except (NotSent, NoAnswer):
            is_ready = False
        call.ok(ready=is_ready, accepted=customers.accepted[url], refused=customers.refused[url])
        await asyncio.sleep(SECONDS_BETWEEN_PROBES)


def ready_but_refusing(probes: list[Operation], faults: list[dict[str, Any]]) -> Iterator[str]:
    """Nodes that stayed ready for too long while they refused webhooks and accepted none."""
    by_node = collections.defaultdict(list)
    for call in probes:
        if call.is_ok:
            by_node[call.what["node"]].append(call)
    for node, calls in by_node.items():
        for first, last in _idle_periods(calls, [fault["begin"] for fault in faults]):
            refused = last.answer["refused"] - first.answer["refused"]
            if refused and last.begin - first.end > LONGEST_REFUSAL_MS:
                yield (f"{node} reported ready from {first.end / 1000:.1f} s to"
                       f" {last.begin / 1000:.1f} s, but refused {refused} webhooks and"
                       " accepted none")


def _idle_periods(
    probes: list[Operation], fault_starts: list[float],
) -> Iterator[tuple[Operation, Operation]]:
    """The first and last probe of each period in which a node was ready and accepted nothing.
    A new fault starts a new period, because the node has ten seconds to notice each one."""
    first = last = probes[0]
    for call in probes[1:]:
        continues = (
            last.answer["ready"] and call.answer["ready"]
            and call.answer["accepted"] == last.answer["accepted"]
            and call.end - last.begin <= LONGEST_GAP_MS
            and not any(last.begin < start <= call.begin for start in fault_starts))
        if not continues:
            yield first, last
            first = call
        last = call
    yield first, last
