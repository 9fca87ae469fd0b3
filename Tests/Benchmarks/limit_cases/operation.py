"""The registry of cases, and the object through which a case sends its inputs."""

import dataclasses
import json
import re
import urllib.parse
from collections.abc import Callable, Container
from typing import Any

import yaml
from driver.api import Api
from driver.processes import ROOT

from .meter import Meter
from .world import BODY_BYTES, HEAD_BYTES, Json, World, encode

ACCEPTED = range(200, 300)
METHODS = ("get", "put", "post", "delete", "patch")
CaseFunction = Callable[[World, "Operation"], None]


@dataclasses.dataclass
class Route:
    """An operation of docs/openapi.yaml."""

    method: str
    path: str
    takes_json: bool


@dataclasses.dataclass
class Case:
    """Prepares and sends the inputs of one operation."""

    run: CaseFunction
    is_last: bool


CASES: dict[str, Case] = {}


def case(*names: str, is_last: bool = False) -> Callable[[CaseFunction], CaseFunction]:
    """Registers a function for these operation ids; `is_last` if it disturbs other cases."""
    def register(run: CaseFunction) -> CaseFunction:
        CASES.update({name: Case(run, is_last) for name in names})
        return run
    return register


def described() -> dict[str, Route]:
    """The operations of docs/openapi.yaml by id."""
    document = yaml.load((ROOT / "docs" / "openapi.yaml").read_text(), yaml.CSafeLoader)
    routes = {}
    for path, item in document["paths"].items():
        for method in set(METHODS) & set(item):
            body = item[method].get("requestBody", {})
            takes_json = "$ref" in body or "application/json" in body.get("content", {})
            routes[item[method]["operationId"]] = Route(method.upper(), path, takes_json)
    return routes


def uncovered() -> list[str]:
    """The described operations that have no case."""
    return sorted(set(described()) - set(CASES))


class Operation:
    """Sends and measures the inputs of one operation. Positional ids fill the path."""

    def __init__(self, name: str, route: Route | None, world: World, meter: Meter) -> None:
        self.name = name
        self.route = route
        self.world = world
        self.meter = meter
        self.ids: tuple[object, ...] | None = None

    def worst(self, label: str, *ids: object, **request: Any) -> None:
        """Sends an input that must be accepted. A JSON response must be complete."""
        self.ids = ids
        body = self.send(label, ids, ACCEPTED, **request)
        if body.startswith((b"{", b"[")):
            json.loads(body)

    def over(self, label: str, *ids: object, status: int = 422, **request: Any) -> None:
        """Sends an input just past a limit, which must be refused."""
        self.send(f"over: {label}", ids, expected=[status], **request)

    def send(self, label: str, ids: tuple[object, ...], expected: Container[int],
             body: object = None, query: Json | None = None, headers: dict[str, str] | None = None,
             caller: Api | None = None, then: Callable[[], None] = lambda: None) -> bytes:
        """Sends one request, as the administrator unless there is a `caller`. `then` waits for the
        background work that the request starts, so that it is measured too."""
        route = self.route
        if route is None:
            raise RuntimeError(f"{self.name} is not an operation of docs/openapi.yaml")
        values = iter(ids)
        path = re.sub(r"\{\w+\}", lambda _: str(next(values)), route.path)
        target = f"{path}?{urllib.parse.urlencode(query)}" if query else path
        data = None if route.method == "GET" else encode({} if body is None else body)

        def action() -> tuple[int, bytes]:
            result = self.world.send(route.method, target, data, headers, caller)
            if result[0] in ACCEPTED:
                then()
            return result

        return self.measure(label, action, expected)

    def measure(self, label: str, action: Callable[[], tuple[int, bytes]],
                expected: Container[int] = ACCEPTED, may_elect: bool = False) -> bytes:
        """Measures any action that returns a status and a body."""
        return self.meter.measure(self.name, label, action, expected, may_elect)

    def finish(self) -> None:
        """Sends what is past the limits that all operations share."""
        if self.route is None:
            return
        if self.ids is None:
            raise RuntimeError(f"the case of {self.name} sent no accepted input")
        if self.route.method == "GET":
            self.over("16 KiB of headers", *self.ids, status=431,
                      headers={"X-Padding": "x" * HEAD_BYTES})
        elif self.name not in ("sendFile", "storeFile", "importCustomers", "importSpend"):
            self.over("a body of 256 KiB + 1", *self.ids, status=413, body=b" " * (BODY_BYTES + 1))
        if self.route.takes_json:
            # An operation may refuse the request for another reason before it reads the body.
            for count in (4000, 29_000):
                fields = {f"{number:x}": 0 for number in range(count)}
                self.send(f"{count:,} unknown fields", self.ids,
                          range(400, 500), fields)
