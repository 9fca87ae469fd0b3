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


def resolved(node):
    """What a reference points to, or the node itself."""
    while "$ref" in node:
        node = functools.reduce(dict.get, node["$ref"].split("/")[1:], description())
    return node


def _json_body(method, path):
    """The schema of an operation's JSON body; None if it takes none."""
    body = resolved(description()["paths"][path][method.lower()].get("requestBody", {}))
    return body.get("content", {}).get("application/json", {}).get("schema")


def body_fields(method, path):
    """The names of the fields at the top of an operation's body."""
    def names(schema):
        schema = resolved(schema)
        parts = [each for kind in ("allOf", "anyOf", "oneOf") for each in schema.get(kind, [])]
        return set(schema.get("properties", {})).union(*map(names, parts))

    return names(_json_body(method, path) or {})
