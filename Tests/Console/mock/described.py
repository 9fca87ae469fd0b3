"""docs/openapi.yaml as the law for a client and a node: what in an exchange is not described.

A schema lets properties pass that it does not name. Here they are complaints, in requests as in
answers, since a node would pass over the one and never send the other.
"""

from __future__ import annotations

import dataclasses
import functools
import json
import pathlib
import re
import urllib.parse
from collections.abc import Mapping

import jsonschema_rs
import yaml

PATH = pathlib.Path(__file__).resolve().parents[3] / "docs" / "openapi.yaml"


@dataclasses.dataclass
class Exchange:
    """A request and its answer; the target is path and query as they were sent."""

    method: str
    target: str
    headers: Mapping[str, str]
    body: bytes
    status: int
    answer_headers: Mapping[str, str]
    answer: bytes


class Description:
    """The parsed document, and what it says of single exchanges."""

    def __init__(self, path: pathlib.Path = PATH):
        loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
        self.document = yaml.load(path.read_text(), loader)
        self.schemas = self.closed(self.document["components"]["schemas"])
        self.validators: dict[str, jsonschema_rs.Draft202012Validator] = {}
        # The more literal of two templates comes first.
        self.templates = sorted(self.document["paths"], key=lambda template: [
            each.startswith("{") for each in template.split("/")])
        parameters = self.document["components"]["parameters"].values()
        self.header_names = {each["name"] for each in parameters if each["in"] == "header"}

    def complaints(self, exchange: Exchange) -> list[str]:
        """Everything in an exchange that is not as it is described."""
        path, _, query = exchange.target.partition("?")
        template, values = self.template(path)
        item = self.document["paths"].get(template, {})
        operation = item.get(exchange.method.lower())
        if not operation:
            return [f"{exchange.method} {path} is not described"]
        parameters = [self.resolved(each) for each in
                      item.get("parameters", []) + operation.get("parameters", [])]
        named = {place: {each["name"]: each for each in parameters if each["in"] == place}
                 for place in ("path", "query", "header")}
        pairs = urllib.parse.parse_qsl(query, keep_blank_values=True)
        headers = {name: exchange.headers[name] for name in self.header_names
                   if name in exchange.headers}
        return [
            *self.wrong_values(named["path"], "path parameter", list(values.items())),
            *self.wrong_values(named["query"], "query parameter", pairs),
            *self.wrong_values(named["header"], "header", list(headers.items())),
            *self.wrong_body(operation.get("requestBody"), exchange),
            *self.wrong_answer(operation["responses"], exchange)]

    def template(self, path: str) -> tuple[str | None, dict[str, str]]:
        """The template that a path belongs to, and the values of its parameters."""
        for template in self.templates:
            if found := pattern(template).fullmatch(path):
                return template, found.groupdict()
        return None, {}

    def resolved(self, thing: dict) -> dict:
        """What a reference leads to."""
        while "$ref" in thing:
            found = self.document
            for name in thing["$ref"].removeprefix("#/").split("/"):
                found = found[name]
            thing = found
        return thing

    def closed(self, schema):
        """A schema that takes no properties but those that it names, in all parts together."""
        if isinstance(schema, list):
            return [self.closed(each) for each in schema]
        if not isinstance(schema, dict):
            return schema
        while "allOf" in schema:
            whole = dict(schema)
            for part in map(self.resolved, whole.pop("allOf")):
                both = {"properties": {}, "required": []} | part
                whole = both | whole | {
                    "properties": both["properties"] | whole.get("properties", {}),
                    "required": [*both["required"], *whole.get("required", [])]}
            schema = whole
        made = {key: self.closed(each) for key, each in schema.items()}
        if isinstance(schema.get("properties"), dict):
            made.setdefault("additionalProperties", False)
        return made

    def wrong_values(self, named: dict[str, dict], kind: str, pairs) -> list[str]:
        """Parameters that are unknown, missing or of another form."""
        found = [f"the {kind} {name} is missing" for name, each in named.items()
                 if each.get("required") and name not in dict(pairs)]
        for name, text in pairs:
            if name not in named:
                found.append(f"the {kind} {name} is not described")
                continue
            schema = named[name]["schema"]
            is_number = self.resolved(schema).get("type") == "integer"
            value = int(text) if is_number and re.fullmatch("-?[0-9]+", text) else text
            found += self.mismatches(f"the {kind} {name}", schema, value)
        return found

    def wrong_body(self, described: dict | None, exchange: Exchange) -> list[str]:
        """What is wrong with the body of a request."""
        if described:
            if not exchange.body:
                return ["the request has no body"] if described.get("required") else []
            return self.wrong_content(
                "the request", described["content"], exchange.headers, exchange.body)
        # A page sends an empty object where nothing is asked for: the node wants JSON.
        if exchange.body in (b"", b"{}", b"null"):
            return []
        return ["the request has a body, and none is described"]

    def wrong_answer(self, responses: dict, exchange: Exchange) -> list[str]:
        """What is wrong with an answer."""
        response = responses.get(str(exchange.status))
        if not response:
            return [f"the status {exchange.status} is not described"]
        response = self.resolved(response)
        found = []
        for name, header in response.get("headers", {}).items():
            if name in exchange.answer_headers:
                found += self.mismatches(f"the answer's header {name}", self.resolved(header)[
                    "schema"], exchange.answer_headers[name])
        if "content" in response:
            return found + self.wrong_content(
                "the answer", response["content"], exchange.answer_headers, exchange.answer)
        return found + (["the answer has a body, and none is described"] if exchange.answer
                        else [])

    def wrong_content(self, whose: str, content: dict, headers, body: bytes) -> list[str]:
        """A body that is of another type than those described, or not as its type has it."""
        kind = headers.get("Content-Type", "").partition(";")[0].strip().lower()
        name = next((each for each in content if re.fullmatch(
            re.escape(each).replace(r"\*", "[^/]+"), kind)), None)
        if not name:
            return [f"{whose} is {kind or 'of no type'}, described is {' or '.join(content)}"]
        if not name.endswith("json"):
            return []
        try:
            value = json.loads(body)
        except ValueError:
            return [f"{whose} is no JSON"]
        return self.mismatches(whose, content[name]["schema"], value)

    def mismatches(self, what: str, schema: dict, value) -> list[str]:
        """Where a value is not as its schema has it."""
        key = json.dumps(schema)
        if key not in self.validators:
            self.validators[key] = jsonschema_rs.Draft202012Validator(
                {**self.closed(schema), "components": {"schemas": self.schemas}},
                validate_formats=True)
        return [f"{what}: {told}" for error in self.validators[key].iter_errors(value)
                for told in reasons(error)]


def reasons(error) -> list[str]:
    """The words of an error. Of alternatives, what is wrong with those of the value's own type."""
    branches = getattr(error.kind, "context", None) or []
    found = [told for branch in branches for each in branch
             if each.instance_path != error.instance_path or "is not of type" not in each.message
             for told in reasons(each)]
    if found:
        return found
    place = "/".join(str(each) for each in error.instance_path)
    return [f"{place}: {error.message[:200]}" if place else error.message[:200]]


@functools.cache
def pattern(template: str) -> re.Pattern:
    """What the paths of a template look like."""
    parts = [f"(?P<{each[1:-1]}>[^/]+)" if each.startswith("{") else re.escape(each)
             for each in template.split("/")]
    return re.compile("/".join(parts))


@functools.cache
def description() -> Description:
    """The document, read once."""
    return Description()
