"""Builds and publishes a project's menu through the REST API."""

import struct
import zlib
from typing import Any

from .api import Api, request

Json = dict[str, Any]
# A text, or its versions by language with a "default".
Localized = str | dict[str, str]


def buttons(step: str, text: Localized, *choices: tuple[Localized, str], **more: object) -> Json:
    """A step with buttons. Each choice is a label and either a step's ID or a URL."""
    return {"id": step, "type": "buttons", "text": text, **more, "buttons": [
        {"label": label, "url" if "://" in target else "step": target}
        for label, target in choices]}


def question(step: str, text: Localized, answer: str, field: str, then: str,
             **more: object) -> Json:
    """A step that stores an answer of the type `answer` in a customer field."""
    return {"id": step, "type": "question", "text": text, "answer": answer, "field": field,
            "next": then, **more}


def handover(step: str, text: Localized = "", **more: object) -> Json:
    """A step that hands the conversation to a person."""
    return {"id": step, "type": "handover", "text": text, **more}


def end(step: str, text: Localized, **more: object) -> Json:
    """A step that completes the conversation."""
    return {"id": step, "type": "end", "text": text, **more}


def publish(api: Api, project: str, menu: Json) -> Json:
    """Saves a menu as the draft and publishes it. Returns the project's menus."""
    api.put(f"/api/v1/projects/{project}/menu/draft", menu)
    state: Json = api.post(f"/api/v1/projects/{project}/menu/publish")
    return state


def store_picture(api: Api, project: str, name: str, width: int = 480, height: int = 200) -> str:
    """Stores a PNG of a colour gradient for a step's `picture`, and returns its ID."""
    def chunk(kind: bytes, data: bytes) -> bytes:
        crc = zlib.crc32(kind + data)
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", crc)

    row = b"\0" + b"".join(bytes([40 + 120 * x // width, 110, 220]) for x in range(width))
    png = b"".join([
        b"\x89PNG\r\n\x1a\n", chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)),
        chunk(b"IDAT", zlib.compress(row * height)), chunk(b"IEND", b"")])
    headers = {**api.browser_headers(), "Content-Type": "image/png"}
    answer = request(
        api.url, "POST", f"/api/v1/projects/{project}/files?name={name}", headers, png, api.tls)
    if answer.status != 201:
        raise RuntimeError(f"cannot store {name}: {answer.status} {answer.body!r}")
    file: str = answer.json()["id"]
    return file
