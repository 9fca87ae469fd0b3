"""Turns the schemas of docs/openapi.yaml into TypeScript declarations, in the namespace `API`."""

import json
from typing import Any

Schema = dict[str, Any]
SCALARS = {
    "string": "string", "integer": "number", "number": "number", "boolean": "boolean",
    "null": "null"}
NAMED = "#/components/schemas/"


def declarations(description: Schema) -> str:
    """The text of a .d.ts file for a parsed OpenAPI description."""
    lines = [
        f"    type {name} = {type_of(schema, description)};\n"
        for name, schema in description["components"]["schemas"].items()]
    return f"declare namespace API {{\n{''.join(lines)}}}\n"


def type_of(schema: Schema | bool, description: Schema) -> str:
    """A value must satisfy every keyword of its schema, so their types are intersected."""
    if isinstance(schema, bool):
        return "unknown" if schema else "never"
    parts = [type_of(each, description) for each in schema.get("allOf", [])]
    parts += [
        " | ".join(type_of(each, description) for each in schema[keyword])
        for keyword in ("oneOf", "anyOf") if keyword in schema]
    if "$ref" in schema:
        parts.append(referenced_type(schema["$ref"], description))
    if "enum" in schema or "const" in schema:
        parts.append(" | ".join(map(json.dumps, schema.get("enum") or [schema["const"]])))
    elif kinds := schema.get("type", "object" if "properties" in schema else None):
        parts.append(" | ".join(
            SCALARS.get(kind) or container_type(kind, schema, description)
            for kind in (kinds if isinstance(kinds, list) else [kinds])))
    return " & ".join(f"({part})" for part in parts) or "unknown"


def referenced_type(reference: str, description: Schema) -> str:
    if "/" not in (name := reference.removeprefix(NAMED)):
        return name
    target = description
    for key in reference.split("/")[1:]:
        target = target[key]
    return type_of(target, description)


def container_type(kind: str, schema: Schema, description: Schema) -> str:
    if kind == "array":
        return f"({type_of(schema.get('items', True), description)})[]"
    if "properties" not in schema:
        values = type_of(schema.get("additionalProperties", True), description)
        return f"{{ [key: string]: {values} }}"
    fields = [
        f"{json.dumps(name)}{'' if name in schema.get('required', []) else '?'}: "
        f"{type_of(field, description)}" for name, field in schema["properties"].items()]
    return f"{{ {', '.join(fields)} }}"
