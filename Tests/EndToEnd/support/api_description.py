"""docs/openapi.yaml, parsed at most once per process."""

import functools
import re

from driver.processes import ROOT

PATH = ROOT / "docs" / "openapi.yaml"
METHODS = ("get", "post", "put", "patch", "delete")


@functools.cache
def description():
    """The parsed document. Callers share it and must not change it."""
    import yaml

    return yaml.load(PATH.read_text(), yaml.CSafeLoader)


def operation_names():
    """Each operation as "GET /path". It does not parse the YAML, so collection can call it."""
    lines = rf"^  (/\S*):$|^    ({'|'.join(METHODS)}):$"
    names, path = [], None
    for found in re.finditer(lines, PATH.read_text().partition("\ncomponents:")[0], re.MULTILINE):
        path = found[1] or path
        if found[2]:
            names.append(f"{found[2].upper()} {path}")
    return names
