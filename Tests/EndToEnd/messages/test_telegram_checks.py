"""What Telegram refuses in a text, its links or its entities is corrected or refused at once."""

import json

import pytest
from desk import Desk
from driver.api import request
from hurrying import hurry_until
from test_agent_files import attempt
from test_edits import ALL, begin, history, path, sent

REFUSED = [
    "http://wiki/refunds", "https://localhost:8080/a.b", "http://wiki?a.b", "http://a.b@wiki/",
    "http://", "https:///a.example", "http://./", "http://.\u202a/", "http://a。example",
    "http://a.example:0", "http://a.example:65536", "http://a.example:", "http://a.example:+80",
    "http://a.example:۸۰", "http://a b.example", "http://a.example\\b", "http://a|b.example",
    "http://a%2.example", "http://a@b@c.example", "http://a b@c.example", "http://[::g]/",
    "http://[1.2.3.4]/", "http://[::1", "http://[fe80::1%25eth0]/", "ftp://a.example"]
# Each address, and the form in which Telegram stores it.
ACCEPTED = {
    "HTTPS://A.example": "https://a.example/",
    "http://10.0.0.1:08080/a b": "http://10.0.0.1:8080/a%20b",
    "https://me:p%40ss@a.example#x": "https://me:p%40ss@a.example/#x",
    **{url: url for url in (
        "http://[2001:db8::1]:65535/", "https://пример.рф/путь", "http://a_b.example/100%|{}")}}
INVISIBLE = ["\u200b", "\u2800\n\u00a0", "\u200f \ufeff", "\x01", "\u3000", "\U000e0041"]


@pytest.fixture(scope="module")
def desk(module_cluster):
    cluster = module_cluster(own_telegram=True)
    return Desk(cluster, cluster.standin, ["Ana"], permissions=ALL)


def entity(kind, offset, length, **more):
    return {"type": kind, "offset": offset, "length": length, **more}


def link(url):
    return entity("text_link", 0, 4, url=url)


def reply(desk, session, **body):
    return desk.browser("Ana").attempt("POST", f"/api/v1/sessions/{session['id']}/reply", body)


def fault(answer):
    problem = answer.json()
    return answer.status, problem.get("field"), problem.get("rule")


def delivered(desk, user, count):
    def messages():
        return [each for each in desk.standin.chat(desk.bot, user) if each["from"] == "bot"]
    hurry_until(desk, f"the customer has {count} messages", lambda: len(messages()) == count)
    return messages()


def test_telegram_itself_refuses_these(desk):
    user, _ = begin(desk)
    bodies = [
        *({"text": "here", "entities": [link(url)]} for url in REFUSED if "\u202a" not in url),
        *({"text": "a😀b", "entities": [entity("bold", *at)]} for at in [(0, 2), (2, 2), (3, 2)]),
        *({"text": text} for text in INVISIBLE)]
    for body in bodies:
        answer = request(
            desk.standin.url, "POST", f"/bot{desk.token}/sendMessage",
            {"Content-Type": "application/json"}, json.dumps({"chat_id": user, **body}).encode())
        assert answer.status == 400, body
        assert "entity" in answer.json()["description"] or "empty" in answer.json()["description"]


def test_a_link_that_telegram_refuses_is_refused_in_replies_edits_and_captions(desk):
    user, session = begin(desk)
    ordinal = sent(desk, session, "abcdef", [
        entity("text_link", at, 1, url=f" {url}\n") for at, url in enumerate(ACCEPTED)])
    links = delivered(desk, user, 1)[0]["entities"]
    assert [each["url"] for each in links] == list(ACCEPTED.values())
    before = history(desk, session)
    for url in REFUSED:
        body = {"text": "here", "entities": [entity("bold", 0, 1), link(url)]}
        for answer in (
                reply(desk, session, **body),
                desk.browser("Ana").attempt("PUT", path(session, ordinal), body),
                attempt(
                    desk, session, b"x", caption="here", entities=json.dumps(body["entities"]))):
            assert fault(answer) == (422, "entities[1].url", "format"), url
            assert url in answer.json()["detail"]
    assert history(desk, session) == before


def test_an_entity_never_splits_an_emoji(desk):
    user, session = begin(desk)
    text = "a😀b😀c"
    ordinal = sent(desk, session, text, [entity("bold", 0, 2), entity("spoiler", 5, 2)])
    assert delivered(desk, user, 1)[0]["entities"] == [
        entity("bold", 0, 3), entity("spoiler", 4, 3)]
    neighbours = [entity("bold", 0, 2), entity("code", 2, 2)]
    desk.browser("Ana").put(path(session, ordinal), {"text": text, "entities": neighbours})
    corrected = [entity("bold", 0, 3), entity("code", 3, 1)]
    hurry_until(
        desk, "the edit arrives", lambda: delivered(desk, user, 1)[0]["entities"] == corrected)
    caption = {"caption": text, "entities": json.dumps(neighbours)}
    assert attempt(desk, session, b"x", **caption).status == 201
    assert delivered(desk, user, 2)[1]["entities"] == corrected
    assert reply(desk, session, text="😀" * 4100, entities=[entity("bold", 8189, 6)]).status == 201
    assert [each["entities"] for each in delivered(desk, user, 4)[2:]] == [
        [entity("bold", 8188, 4)], [entity("bold", 0, 4)]]


def test_a_message_of_invisible_characters_is_refused_wherever_it_is_written(desk):
    _, session = begin(desk)
    ordinal = sent(desk, session, "\u200bvisible")
    for text in INVISIBLE:
        for answer in (
                reply(desk, session, text=text),
                reply(desk, session, text="a" * 4095 + "\n" + text),
                desk.browser("Ana").attempt("PUT", path(session, ordinal), {"text": text})):
            assert fault(answer) == (422, "text", "length"), text
        for field, body in [
                ("welcome", {"welcome": text}), ("outOfHours", {"outOfHours": text}),
                ("cannedReplies[0].text", {"cannedReplies": [{"name": "a", "text": text}]})]:
            answer = desk.admin.attempt("PUT", f"/api/v1/projects/{desk.id}/desk", body)
            assert fault(answer) == (422, field, "length"), text
