"""What TDLib makes of a text, in the terms of the Bot API.

Only `td_execute` is used, which runs in this process. Never create a TDLib client: it would
connect to Telegram.
"""

import json
from typing import Any

from tdjson import td_execute

Json = dict[str, Any]

PARSE_MODES = {
    "HTML": {"@type": "textParseModeHTML"},
    "Markdown": {"@type": "textParseModeMarkdown", "version": 1},
    "MarkdownV2": {"@type": "textParseModeMarkdown", "version": 2}}
TYPES = {
    "bold": "Bold", "italic": "Italic", "underline": "Underline", "strikethrough": "Strikethrough",
    "spoiler": "Spoiler", "code": "Code", "pre": "Pre", "text_link": "TextUrl",
    "text_mention": "MentionName", "custom_emoji": "CustomEmoji", "date_time": "DateTime",
    "blockquote": "BlockQuote", "expandable_blockquote": "ExpandableBlockQuote"}
NAMES = {f"textEntityType{theirs}": ours for ours, theirs in TYPES.items()} | {
    "textEntityTypePreCode": "pre"}
# Offline, only `parseMarkdown` cleans a text. These characters are swapped for unused ones
# meanwhile, so that it finds no markup.
MARKUP = "*_~|`[]>"
MASKS = "".join(chr(0xE000 + place) for place in range(len(MARKUP)))


class RefusalError(Exception):
    """An error of TDLib, worded as the Bot API passes it on."""

    def __init__(self, message: str) -> None:
        super().__init__(f"Bad Request: {message[0].lower()}{message[1:]}")


def execute(method: str, **arguments: Any) -> Json:
    result: Json = json.loads(td_execute(json.dumps({"@type": method, **arguments}).encode()) or "")
    if result["@type"] == "error":
        raise RefusalError(result["message"])
    return result


execute("setLogVerbosityLevel", new_verbosity_level=1)


def stored(text: str, parse_mode: str = "", entities: list[Json] | None = None) -> Json:
    """The `text` and `entities` of the message that `sendMessage` makes, or raises RefusalError."""
    parsed: Json = {"text": text, "entities": [_for_tdlib(each) for each in entities or []]}
    if parse_mode:
        parsed = execute("parseTextEntities", text=text, parse_mode=PARSE_MODES[parse_mode])
    masked = parsed["text"].translate(str.maketrans(MARKUP, MASKS))
    clean = execute("parseMarkdown", text={"text": masked, "entities": parsed["entities"]})
    return _trimmed(
        clean["text"].translate(str.maketrans(MASKS, MARKUP)),
        [_for_bots(each) for each in clean["entities"]])


def button_url(url: str) -> str:
    """The URL of a button as it is stored. TDLib checks it with the same function as a link's."""
    link = {"offset": 0, "length": 1, "type": "text_link", "url": url}
    [entity] = stored("x", entities=[link])["entities"]
    return str(entity.get("url") or f"tg://user?id={entity['user']['id']}")


def _trimmed(text: str, entities: list[Json]) -> Json:
    """No offline call trims a text, so this step follows the source of `fix_formatted_text`."""
    text = text.rstrip(" \n")
    if not text:
        raise RefusalError("Text must be non-empty")
    end = len(text.encode("utf-16-le")) // 2
    kept = [each for each in entities if each["offset"] < end]
    dropped = min([len(text) - len(text.lstrip(" \n")), *(each["offset"] for each in kept)])
    return {"text": text[dropped:], "entities": [
        {**each, "offset": each["offset"] - dropped,
         "length": min(each["length"], end - each["offset"])} for each in kept]}


def _for_tdlib(entity: Json) -> Json:
    name = "PreCode" if entity.get("language") else TYPES[entity["type"]]
    kind = {**entity, "@type": f"textEntityType{name}", "user_id": entity.get("user", {}).get("id")}
    return {"offset": entity["offset"], "length": entity["length"], "type": kind}


def _for_bots(entity: Json) -> Json:
    fields = dict(entity["type"])
    name = NAMES[fields.pop("@type")]
    if fields.get("language") == "":
        del fields["language"]
    if name == "text_mention":
        fields = {"user": {"id": fields["user_id"]}}
    if name == "date_time":
        fields["date_time_format"] = _date_format(fields.pop("formatting_type", None))
    return {"offset": entity["offset"], "length": entity["length"], "type": name, **fields}


def _date_format(kind: Json | None) -> str:
    if not kind or kind["@type"].endswith("Relative"):
        return "r" if kind else ""
    return "w" * kind["show_day_of_week"] + "".join(
        {"None": "", "Short": letter, "Long": letter.upper()}[
            kind[field]["@type"].removeprefix("dateTimePartPrecision")]
        for field, letter in (("date_precision", "d"), ("time_precision", "t")))
