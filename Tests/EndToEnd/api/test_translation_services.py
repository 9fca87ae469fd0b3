"""A node's requests to each kind of translation service. The service is the stand-in's fake one."""

import json
import types

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.translation import KEY, SERVICES, FakeTranslator
from driver.waiting import wait_until
from proxies import Proxy

LITERALS = ["€1.299,00", "ORD-4711", "https://pay.example/a?b=1&c=2",
            "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t"]
DRAFT = "Pay {} for {} at {} or to {}\n<b>today</b> &amp; thanks".format(*LITERALS)


@pytest.fixture(scope="module")
def shop(module_cluster, standin, tmp_path_factory):
    """One node that reaches services through a proxy, and an assigned session."""
    with Proxy("http", tmp_path_factory.mktemp("proxy")) as proxy:
        cluster = module_cluster(1, telegram=standin.url, changes={
            "hooks": {"allowPrivate": True, "proxy": proxy.url}, "logLevel": "debug"})
        desk, user = Desk(cluster, standin, ["Ana"]), new_user()
        desk.open_console("Ana")
        desk.write(user, "Wo ist meine Bestellung?")
        session = wait_until("a session", lambda: desk.session_of(user))
        settings = f"/api/v1/projects/{desk.id}/translation"

        def use(service, **changes):
            fake = FakeTranslator(standin)
            desk.admin.put(settings, fake.settings(service) | changes)
            return fake

        def draft(text=DRAFT, language="de", **fields):
            return desk.browser("Ana").attempt(
                "POST", f"/api/v1/sessions/{session['id']}/translations/draft",
                {"text": text, "language": language, **fields})

        yield types.SimpleNamespace(
            use=use, draft=draft, node=cluster[1], proxy=proxy,
            test=lambda: desk.admin.attempt("POST", f"{settings}/test", {}))
        desk.close()


def test_a_deepl_request_equals_the_packages(shop):
    import deepl

    fake = shop.use("deepl")
    assert shop.draft("Zahle 50 € & mehr", "en").status == 200
    deepl.DeepLClient(KEY, server_url=fake.url + "/").translate_text(
        ["Zahle <x>[1]</x> &amp; mehr"], target_lang=deepl.Language.ENGLISH_AMERICAN,
        tag_handling="xml", ignore_tags=["x"])
    ours, theirs = fake.requests()
    # The package always asks for the count, which Roundhouse does not use.
    del theirs["body"]["show_billed_characters"]
    assert ours == theirs


def test_an_openai_request_equals_the_packages(shop):
    import openai
    import pydantic
    from openai.types.chat.completion_create_params import CompletionCreateParamsNonStreaming

    fake = shop.use("openai")
    assert shop.draft().status == 200
    body = fake.requests()[0]["body"]
    adapter = pydantic.TypeAdapter(CompletionCreateParamsNonStreaming)
    messages = list(adapter.validate_python(body)["messages"])
    assert body["response_format"]["type"] == "json_schema"
    http = openai.DefaultHttpxClient(trust_env=False)
    with openai.OpenAI(api_key=KEY, base_url=fake.url + "/v1", http_client=http) as client:
        client.chat.completions.create(
            model="standin", messages=messages, response_format=body["response_format"],
            max_tokens=body["max_tokens"])
    ours, theirs = fake.requests()
    assert ours == theirs


def completion(content, ending="stop", **fields):
    choice = {"finish_reason": ending, "message": {"content": content}}
    return json.dumps({"choices": [choice], **fields})


@pytest.mark.parametrize(("usage", "requests"), [
    ({"completion_tokens": 160, "completion_tokens_details": {"reasoning_tokens": 150}}, 2),
    ({"completion_tokens": 10}, 2),
    ({"completion_tokens": 160}, 1)])
def test_hidden_reasoning_gets_a_wider_limit(shop, usage, requests):
    fake = shop.use("openai")
    fake.fault(body=completion('{"language": "en", "transl', "length",
                               usage={"prompt_tokens": 100, "total_tokens": 260, **usage}))
    assert shop.draft().status == 502
    assert len(fake.requests()) == requests


@pytest.mark.parametrize(("name", "code"), [
    ("Russian", "ru"), ("chinese", "zh"), ("Traditional Chinese", "zh"), ("unknown", None)])
def test_a_model_may_name_the_language_in_words(shop, name, code):
    shop.use("openai").fault(body=completion(json.dumps({"language": name, "translation": "Ja"})))
    assert shop.draft("Yes").json()["sourceLanguage"] == code


def test_a_libretranslate_request_has_the_fields_that_its_server_reads(shop):
    fake = shop.use("libretranslate")
    assert shop.draft("Glad to help!", "zh-hans").json()["text"] == "很高兴为您服务！"
    assert fake.requests()[0]["body"] == {
        "q": "Glad to help!", "source": "auto", "target": "zh", "format": "text", "api_key": KEY}
    assert "does not support this language" in shop.draft(language="xx").json()["detail"]


@pytest.mark.parametrize("service", SERVICES)
def test_a_named_source_replaces_the_detection(shop, service):
    shop.use(service).fault(detect="de")
    assert shop.draft("Glad to help!").json()["warning"] == "unchanged"
    assert shop.draft("Glad to help!", sourceLanguage="en-GB").json() == {
        "text": "Gern geschehen!", "language": "de", "sourceLanguage": "en", "changed": []}


@pytest.mark.parametrize("service", SERVICES)
def test_literals_come_through_or_are_reported(shop, service):
    fake = shop.use(service)
    assert shop.draft().json() == {
        "text": f"(de) {DRAFT}", "language": "de", "sourceLanguage": "en", "changed": []}
    assert fake.texts() == ["Pay [1] for [2] at [3] or to [4]\n<b>today</b> &amp; thanks"]
    fake.fault(mangle=True)
    assert shop.draft().json()["changed"] == LITERALS
    fake.fault(text="Zahle bei evil.example")
    assert shop.draft("Please pay").json()["changed"] == ["evil.example"]
    assert fake.url.split("/")[2] in shop.proxy.log.read_text()


@pytest.mark.parametrize("service", SERVICES)
def test_failures_quote_neither_the_key_nor_the_text(shop, service):
    shop.use(service, apiKey="wrong-key")
    assert "refused the API key" in shop.test().json()["detail"]
    fake = shop.use(service)
    fake.fault(body="<html>")
    assert "not JSON" in shop.test().json()["detail"]
    fake.fault(status=500)
    answer = shop.draft("Confidential words")
    assert (answer.status, answer.json()["code"]) == (502, "translation_failed")
    wait_until("the failure is logged", lambda: "HTTP 500" in shop.node.log.read_text())
    for secret in (KEY, "wrong-key", "Confidential"):
        assert secret not in answer.body.decode() + shop.node.log.read_text()


def test_a_rate_limit_pauses_requests_and_is_counted(shop):
    def counts():
        lines = request(f"http://{shop.node.operations}", "GET", "/metrics").body.decode()
        prefix = 'roundhouse_delivery_attempts_total{destination="translation"'
        return [int(line.split()[-1]) for line in lines.splitlines() if line.startswith(prefix)]

    fake, before = shop.use("deepl"), counts()
    fake.fault(status=429, retry_after=60)
    assert [shop.draft().json()["code"] for _ in range(4)] == ["translation_busy"] * 4
    assert "limiting requests" in shop.draft().json()["detail"]
    assert len(fake.requests()) == 1
    fake.fault()
    assert (shop.test().status, shop.draft().status) == (200, 200)
    # Delivered, failed and skipped.
    assert [now - then for now, then in zip(counts(), before, strict=True)] == [2, 1, 4]
