"""The stand-in's translation service, as the `deepl` and `openai` packages see it.

Tests/EndToEnd/api/test_translation_services.py compares a node's requests with theirs. The
packages are imported in the tests, because every worker collects this file.
"""

import json

import pytest
from driver.standin import StandIn
from driver.translation import KEY, FakeTranslator
from driver.waiting import free_ports

GERMAN, ENGLISH = "Wo ist meine Bestellung?", "Where is my order?"


@pytest.fixture(scope="module")
def standin(tmp_path_factory):
    with StandIn(free_ports(1)[0], tmp_path_factory.mktemp("standin") / "log") as standin:
        yield standin


@pytest.fixture
def fake(standin):
    return FakeTranslator(standin)


def test_the_deepl_package_reads_translations_and_errors(fake):
    import deepl

    def translate(key=KEY):
        client = deepl.DeepLClient(key, server_url=fake.url + "/")
        return client.translate_text(
            [GERMAN, "请付 <x>[1]</x> &amp;"], target_lang="EN-US", tag_handling="xml")

    assert [(each.text, each.detected_source_lang) for each in translate()] == [
        (ENGLISH, "DE"), ("(en) 请付 <x>[1]</x> &amp;", "ZH")]
    with pytest.raises(deepl.AuthorizationException):
        translate("wrong")
    fake.fault(quota=True)
    with pytest.raises(deepl.QuotaExceededException):
        translate()


def test_the_openai_package_reads_completions_and_errors(fake):
    import openai

    def translate(key=KEY):
        with openai.OpenAI(api_key=key, base_url=fake.url + "/v1", max_retries=0,
                           http_client=openai.DefaultHttpxClient(trust_env=False)) as client:
            return client.chat.completions.create(model="m", messages=[
                {"role": "system", "content": "English (BCP 47 tag en)"},
                {"role": "user", "content": json.dumps({"text": GERMAN})}])

    # The client accepts incomplete responses, and its model does not.
    [choice] = openai.types.chat.ChatCompletion.model_validate(translate().to_dict()).choices
    assert json.loads(choice.message.content) == {"language": "de", "translation": ENGLISH}
    with pytest.raises(openai.AuthenticationError):
        translate("wrong")
    fake.fault(quota=True)
    with pytest.raises(openai.RateLimitError) as raised:
        translate()
    assert raised.value.code == "insufficient_quota"


def test_libretranslate_detects_one_language_for_a_list(fake):
    """The shapes are those of `translate` in LibreTranslate 1.9.6's app.py."""
    import requests

    def translate(q, key=KEY):
        body = {"q": q, "source": "auto", "target": "en", "api_key": key}
        response = requests.post(fake.url + "/translate", json=body, timeout=10)
        return response.status_code, response.json()

    german = {"confidence": 90.0, "language": "de"}
    assert translate(GERMAN) == (200, {"translatedText": ENGLISH, "detectedLanguage": german})
    assert translate([GERMAN, "Где мой заказ?"])[1]["detectedLanguage"] == [german, german]
    assert translate(GERMAN, "wrong") == (403, {"error": "Invalid API key"})
