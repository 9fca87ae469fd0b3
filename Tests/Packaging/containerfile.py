"""Reads the Containerfile."""

import collections

from driver.processes import ROOT

CONTAINERS = ROOT / "cluster" / "containers"


def last_stage() -> dict[str, list[str]]:
    """The arguments of the last stage's instructions, by instruction."""
    stage = collections.defaultdict(list)
    for line in (CONTAINERS / "Containerfile").read_text().replace("\\\n", "").splitlines():
        instruction, _, arguments = line.partition(" ")
        if instruction == "FROM":
            stage.clear()
        stage[instruction].append(arguments)
    return dict(stage)
