"""Turns the OpenAPI description into Markdown: an overview, a page for each tag, and schemas."""

import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

# An object of the OpenAPI description.
Part = dict[str, Any]

OVERVIEW = "routes/overview.md"
METHODS = ["get", "post", "put", "patch", "delete"]
# The search shows a guide before a route with the same words.
FRONT_MATTER = "---\nsearch:\n  boost: 0.3\n---"
LIMITS = {
    "format": "format {}", "minimum": "at least {}", "maximum": "at most {}",
    "minLength": "length at least {}", "maxLength": "length at most {}",
    "minItems": "at least {} items", "maxItems": "at most {} items",
    "maxProperties": "at most {} keys", "pattern": "pattern `{}`", "default": "default `{}`"}
PAGE_NAME = re.compile(r"\bdocs/((?:concepts|guides|operating|reference)/[\w-]+\.md(?:#[\w-]+)?)")


def prose(text: str) -> str:
    """A description, with links to the pages that it names."""
    return PAGE_NAME.sub(r"[\1](../\1)", text.strip())


def table(heads: list[str], rows: Iterable[list[str]]) -> str:
    """A table that the search skips, because thousands of fields would bury the guides."""
    def cell(text: str) -> str:
        # Inside code, a bar needs no escape.
        text = re.sub(r"(`[^`]*`)|\|", lambda found: found[1] or r"\|", prose(text))
        text = re.sub(r"\n+ *- ", "<br>• ", text).replace("\n\n", "<br>")
        return " ".join(text.split())

    lines = ["| " + " | ".join(map(cell, row)) + " |" for row in rows]
    if not lines:
        return ""
    return "\n".join([
        "<div data-search-exclude markdown>\n", "| " + " | ".join(heads) + " |",
        "|---" * len(heads) + "|", *lines, "\n</div>"])


def name_in(reference: Part) -> str:
    return str(reference["$ref"]).rpartition("/")[2]


def literal(value: object) -> str:
    return value if isinstance(value, str) and value else json.dumps(value)


def type_of(schema: Part) -> str:
    if "$ref" in schema:
        return f"[{name_in(schema)}](schemas.md#{name_in(schema).lower()})"
    if values := schema.get("enum", [schema["const"]] if "const" in schema else []):
        return ", ".join(f"`{literal(value)}`" for value in values)
    for key, word in (("oneOf", " or "), ("anyOf", " or "), ("allOf", " and ")):
        if key in schema and "type" not in schema:
            return word.join(dict.fromkeys(map(type_of, schema[key])))
    kinds = schema.get("type", "object" if "properties" in schema else "any")
    names: dict[str, str] = {}
    if "items" in schema:
        names["array"] = f"array of {type_of(schema['items'])}"
    if isinstance(schema.get("additionalProperties"), dict):
        names["object"] = f"map of {type_of(schema['additionalProperties'])}"
    return " or ".join(
        names.get(kind, str(kind)) for kind in (kinds if isinstance(kinds, list) else [kinds]))


def about(schema: Part) -> str:
    """A schema's description and limits."""
    limits = ", ".join(
        text.format(literal(schema[key])) for key, text in LIMITS.items() if key in schema)
    return str(schema.get("description", "")).strip() + (f" ({limits})" if limits else "")


def fields(schema: Part, prefix: str = "") -> Iterator[list[str]]:
    """A row for each field, including those of nested objects that have no schema of their own."""
    for name, field in schema.get("properties", {}).items():
        mark = "<br>*required*" if name in schema.get("required", []) else ""
        yield [f"`{prefix}{name}`{mark}", type_of(field), about(field)]
        yield from fields(field, f"{prefix}{name}.")
    for key, step in (("items", "[]."), ("additionalProperties", ".*.")):
        if isinstance(schema.get(key), dict):
            yield from fields(schema[key], prefix.removesuffix(".") + step)
    for key in ("allOf", "oneOf", "anyOf"):
        for part in schema.get(key, []):
            yield from fields(part, prefix)


def field_table(schema: Part, head: str = "Field") -> str:
    return table([head, "Type", "Description"], fields(schema))


def content_of(body: Part) -> str:
    """The type of a request's or response's body."""
    return "<br>".join(
        type_of(each.get("schema", {})) + ("" if kind == "application/json" else f" as `{kind}`")
        for kind, each in body.get("content", {}).items())


def headers_of(response: Part) -> str:
    names = ", ".join(f"`{name}`" for name in response.get("headers", {}))
    return names and f"<br>Headers: {names}"


def parameter_row(parameter: Part) -> list[str]:
    schema = parameter.get("schema", {})
    mark = "<br>*required*" if parameter.get("required") else ""
    return [f"`{parameter['name']}`{mark}", parameter["in"], type_of(schema),
            f"{parameter.get('description', '')} {about(schema)}"]


def operation_blocks(description: Part, path: str, method: str) -> Iterator[str]:
    components, item = description["components"], description["paths"][path]
    operation = item[method]
    yield f"### {operation['summary']}"
    yield f"**`{method.upper()} {path}`**"
    yield prose(operation.get("description", ""))
    if operation.get("security") == []:
        yield "This route needs no sign-in."

    rows, shared = [], []
    for each in [*item.get("parameters", []), *operation.get("parameters", [])]:
        parameter = components["parameters"][name_in(each)] if "$ref" in each else each
        if "$ref" in each and parameter["in"] == "header":
            shared.append(f"[`{parameter['name']}`](overview.md#request-headers)")
        else:
            rows.append(parameter_row(parameter))
    yield table(["Parameter", "In", "Type", "Description"], rows)
    if shared:
        yield f"**Request headers:** {', '.join(shared)}"

    if body := operation.get("requestBody"):
        yield f"**Request body:** {content_of(body)}. {prose(body.get('description', ''))}"
        for each in body["content"].values():
            yield field_table(each.get("schema", {}))

    responses = operation["responses"].items()
    own = {status: response for status, response in responses if "$ref" not in response}
    yield table(["Response", "Body", "Description"], (
        [status, content_of(response), response["description"] + headers_of(response)]
        for status, response in own.items()))
    for status, response in own.items():
        for each in response.get("content", {}).values():
            yield field_table(each.get("schema", {}), f"Field of {status}")
    if links := [f"[{status}](overview.md#{name_in(response).lower()})"
                 for status, response in responses if status not in own]:
        yield f"**Common responses:** {', '.join(links)}"


def resource_of(path: str) -> str:
    """The heading of a path: its first name, and the second one for a part of a project."""
    names = [name for name in path.removeprefix("/api/v1").split("/") if name and name[0] != "{"]
    return f"`{'/…/'.join(names[:2] if names[0] == 'projects' else names[:1])}`"


def tag_blocks(description: Part, tag: Part) -> Iterator[str]:
    yield prose(tag["description"])
    resources: dict[str, list[str]] = {}
    for path, item in description["paths"].items():
        for method in METHODS:
            if method in item and tag["name"] in item[method]["tags"]:
                resources.setdefault(resource_of(path), []).extend(
                    operation_blocks(description, path, method))
    for resource, blocks in sorted(resources.items(), key=lambda each: each[0].strip("`")):
        yield f"## {resource}"
        yield from blocks


def overview_blocks(description: Part) -> Iterator[str]:
    components = description["components"]
    yield "These pages are generated from [`openapi.yaml`](../openapi.yaml)."
    yield table(["Routes", "Purpose"], (
        [f"[{tag['name'].capitalize()}]({file_of(tag)})", tag["description"]]
        for tag in description["tags"]))
    yield prose(description["info"]["description"])
    yield "## Authentication"
    yield table(["Credential", "Description"], (
        [f"`{scheme.get('name', 'Authorization: Bearer')}`", scheme["description"]]
        for scheme in components["securitySchemes"].values()))
    yield "## Request headers"
    yield table(["Parameter", "In", "Type", "Description"], (
        parameter_row(each) for each in components["parameters"].values()
        if each["in"] == "header"))
    yield "## Common responses"
    for name, response in components["responses"].items():
        yield f"### {name}"
        yield prose(response["description"])
        if "content" in response:
            yield f"**Body:** {content_of(response)}"


def schema_blocks(description: Part) -> Iterator[str]:
    for name, schema in sorted(description["components"]["schemas"].items()):
        yield f"## {name}"
        yield prose(about(schema))
        if type_of(schema) != "object":
            yield f"**Type:** {type_of(schema)}"
        yield field_table(schema)


def file_of(tag: Part) -> str:
    return f"{tag['name'].replace(' ', '-')}.md"


def pages(description: Part) -> Iterator[tuple[str, str, str]]:
    """The title, path and Markdown of each page."""
    def page(heading: str, blocks: Iterable[str]) -> str:
        return "\n\n".join([FRONT_MATTER, f"# {heading}", *filter(None, blocks)]) + "\n"

    yield "Overview", OVERVIEW, page("Route reference", overview_blocks(description))
    for tag in description["tags"]:
        yield (tag["name"].capitalize(), f"routes/{file_of(tag)}",
               page(f"Routes: {tag['name']}", tag_blocks(description, tag)))
    yield "Schemas", "routes/schemas.md", page("Schemas", schema_blocks(description))
