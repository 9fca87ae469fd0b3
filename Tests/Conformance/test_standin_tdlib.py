"""The fake server parses and cleans texts, and checks URLs, as TDLib does."""

import contextlib
import json
import random

import pytest
import tdlib_oracle
import text_samples
from standin_process import TOKEN, StandIn

RANDOM_SAMPLES = 600
SHOWN_DIFFERENCES = 10


@pytest.fixture(scope="module")
def call():
    """Calls the fake server, and returns the result or the description of the error."""
    with StandIn() as standin, contextlib.closing(standin.connection()) as connection:
        standin.send(7, text="Hello")

        def call(method, **arguments):
            connection.request(
                "POST", f"/bot{TOKEN}/{method}", json.dumps({"chat_id": 7, **arguments}).encode(),
                {"Content-Type": "application/json"})
            answer = json.load(connection.getresponse())
            return answer.get("result") or answer["description"]

        yield call


def compare(samples, fake, tdlib):
    """Both must give each sample the same result or error. Both kinds must be common."""
    differences, refused = [], 0
    for sample in samples:
        try:
            expected = tdlib(sample)
        except tdlib_oracle.RefusalError as refusal:
            expected, refused = str(refusal), refused + 1
        if (found := fake(sample)) != expected:
            differences.append(f"{sample!r}\n   fake: {found!r}\n  TDLib: {expected!r}")
    assert not differences, "\n".join(
        [f"{len(differences)} of {len(samples)} differ", *differences[:SHOWN_DIFFERENCES]])
    assert 0.05 < refused / len(samples) < 0.9


def comparable(message):
    """Trimming can reorder entities of one range, and TDLib knows a user's ID alone."""
    if isinstance(message, str):
        return message
    entities = [
        {**each, "user": each["user"]["id"]} if "user" in each else each
        for each in message.get("entities", [])]
    return message["text"], sorted(sorted(each.items()) for each in entities)


def compare_messages(call, samples):
    compare(
        samples, lambda sample: comparable(call("sendMessage", **sample)),
        lambda sample: comparable(tdlib_oracle.stored(**sample)))


def random_markup(chance, mode, depth=3):
    pairs, strays = text_samples.MARKUP[mode]

    def piece():
        roll = chance.random()
        if roll < 0.45 and depth:
            opening, closing = chance.choice(pairs)
            return opening + random_markup(chance, mode, depth - 1) + closing
        return chance.choice(strays if roll > 0.92 else text_samples.CHARACTERS)

    return "".join(piece() for _ in range(chance.randint(1, 3)))


def random_entities(chance):
    text = "".join(chance.choices(text_samples.CHARACTERS, k=chance.randint(1, 10)))
    kinds = [
        *({"type": name} for name in (
            "bold", "bold", "italic", "italic", "underline", "strikethrough", "spoiler", "code",
            "pre", "blockquote", "expandable_blockquote")),
        {"type": "pre", "language": "c\t"}, {"type": "text_link", "url": "A.b/\r"},
        {"type": "text_mention", "user": {"id": 7}}, {"type": "date_time", "unix_time": 5},
        {"type": "custom_emoji", "custom_emoji_id": "5"}]
    # A few ranges lie beyond the text.
    limit = len(text.encode("utf-16-le")) // 2 + (2 if chance.random() < 0.1 else 0)
    ranges = [sorted(chance.choices(range(limit + 1), k=2)) for _ in range(chance.randint(0, 6))]
    return {"text": text, "entities": [
        {**chance.choice(kinds), "offset": start, "length": end - start} for start, end in ranges]}


@pytest.mark.parametrize(("mode", "table"), [
    ("HTML", text_samples.HTML), ("Markdown", text_samples.MARKDOWN),
    ("MarkdownV2", text_samples.MARKDOWN_V2)], ids=["HTML", "Markdown", "MarkdownV2"])
def test_markup_is_parsed_alike(call, mode, table):
    chance = random.Random(mode)
    texts = table + [random_markup(chance, mode) for _ in range(RANDOM_SAMPLES)]
    compare_messages(call, [{"text": text, "parse_mode": mode} for text in texts])


def test_texts_are_cleaned_and_entities_nested_alike(call):
    chance = random.Random("entities")
    compare_messages(call, [
        *({"text": text} for text in text_samples.PLAIN),
        *({"text": "ab", "entities": [{"type": "bold", "offset": offset, "length": length}]}
          for offset, length in ((-1, 1), (0, -1), (1_000_001, 1), (0, 1_000_001))),
        *(random_entities(chance) for _ in range(RANDOM_SAMPLES))])


def test_the_urls_of_links_and_buttons_are_checked_alike(call):
    def button_url(url):
        markup = {"inline_keyboard": [[{"text": "Open", "url": url}]]}
        sent = call("sendMessage", text="x", reply_markup=markup)
        if isinstance(sent, str):
            return sent.replace("inline keyboard button URL", "entity URL")
        return sent["reply_markup"]["inline_keyboard"][0][0]["url"]

    chance = random.Random("urls")
    urls = text_samples.URLS + [
        chance.choice(["", "https://", "https://a.b", "tg://"])
        + "".join(chance.choices(text_samples.URL_PIECES, k=chance.randint(1, 4)))
        for _ in range(RANDOM_SAMPLES)]
    compare(urls, button_url, tdlib_oracle.button_url)
    compare_messages(call, [
        {"text": "x", "entities": [{"type": "text_link", "offset": 0, "length": 1, "url": url}]}
        for url in text_samples.URLS])


def test_captions_and_edits_are_parsed_too(call):
    markup = {"parse_mode": "MarkdownV2"}
    expected = tdlib_oracle.stored(" *a*\r\n", **markup)
    sent = call("sendMessage", text="x")
    edited = call("editMessageText", message_id=sent["message_id"], text=" *a*\r\n", **markup)
    assert comparable(edited) == comparable(expected)
    assert "is reserved" in call("sendPhoto", photo="x", caption="a.", **markup)
    album = [{"type": "photo", "media": "x", "caption": "a.", **markup}] * 2
    assert "is reserved" in call("sendMediaGroup", media=album)
