"""Defines outcome types and records outcomes through the REST API."""

from typing import Any

from .api import Api

Json = dict[str, Any]
TYPES: list[Json] = [
    {"key": "lead", "name": "Lead", "kind": "lead"},
    {"key": "sale", "name": "Sale", "kind": "sale"},
    {"key": "refund", "name": "Refund", "kind": "refund"}]


def enable(admin: Api, project: str, **more: object) -> None:
    """Gives a project `TYPES`, and has Telegram's payments and refunds recorded."""
    admin.put(f"/api/v1/projects/{project}/outcome-types",
              {"types": TYPES, "payment": "sale", "refund": "refund", **more})


def record(admin: Api, project: str, user: int, key: str = "sale", **fields: object) -> Json:
    """Records an outcome by Telegram ID. `fields` are `amount`, `currency` and `transactionId`."""
    outcome: Json = admin.post(
        f"/api/v1/projects/{project}/customers/{user}/outcomes", {"type": key, **fields})
    return outcome
