"""Cases for translation. Its texts go to the stand-in's fake service."""

import functools

from driver.translation import FakeTranslator

from .operation import Operation, case
from .world import Json, World

LANGUAGES = ["de", "es", "fr", "it", "ja", "ko", "ru", "zh"]
# 4,096 characters with many parts that must be protected.
MESSAGE = ("Order 12345 costs 19.90 EUR at https://example.com/a " * 80)[:4096]


@functools.cache
def settings(world: World) -> Json:
    """The largest settings, which are also saved in the main project."""
    body = {**FakeTranslator(world.standin).settings(), "model": "m" * 200,
            "dailyCharacters": 1_000_000_000}
    world.call("PUT", f"/projects/{world.project}/translation", body)
    return body


@case("getTranslation", "updateTranslation", "testTranslation")
def configuration(world: World, op: Operation) -> None:
    body = settings(world)
    op.worst("a model of 200 bytes", world.project, body=body)
    if op.name == "updateTranslation":
        op.over("a key of 1,025 bytes", world.project, body={**body, "apiKey": "k" * 1025})


@case("translateMessages")
def messages(world: World, op: Operation) -> None:
    settings(world)
    session = world.own_session()
    for _ in range(21):
        world.deliver(world.update(int(session["customer"]["id"]), MESSAGE))
    items = world.get(f"/sessions/{session['id']}/history?fresh=1")["items"]
    ordinals = [item["ordinal"] for item in items if item.get("text") == MESSAGE]
    body = {"languages": LANGUAGES, "ordinals": ordinals[:20]}
    op.worst("20 new messages of 4,096 characters", session["id"], body=body)
    op.worst("20 stored translations", session["id"], body=body)
    op.over("21 messages", session["id"], body={**body, "ordinals": ordinals})
    op.over("9 languages", session["id"], body={**body, "languages": [*LANGUAGES, "pt"]})


@case("getReplyLanguage", "chooseReplyLanguage")
def reply_language(world: World, op: Operation) -> None:
    settings(world)
    session = world.own_session()
    if op.name == "chooseReplyLanguage":
        op.worst("a script and a region", session["id"], body={"language": "zh-Hant-HK"})
        return
    for _ in range(20):
        world.deliver(world.update(int(session["customer"]["id"]), MESSAGE))
    items = world.get(f"/sessions/{session['id']}/history?fresh=1")["items"]
    ordinals = [item["ordinal"] for item in items if item.get("text") == MESSAGE]
    world.call("POST", f"/sessions/{session['id']}/translations",
               {"languages": ["de"], "ordinals": ordinals[-20:]})
    op.worst("20 translations of 4,096 characters", session["id"])


@case("translateDraft")
def draft(world: World, op: Operation) -> None:
    settings(world)
    session, text = world.own_session()["id"], MESSAGE * 4
    op.worst("16 KiB", session, body={"text": text, "language": "de"})
    keep = [f"Order 12345 costs {number}" for number in range(201)]
    body = {"text": text, "language": "de"}
    op.worst("200 phrases to keep", session, body={**body, "keep": keep[:200]})
    op.over("201 phrases to keep", session, body={**body, "keep": keep})
    op.over("16 KiB + 1", session, body={"text": f"{text}.", "language": "de"})
