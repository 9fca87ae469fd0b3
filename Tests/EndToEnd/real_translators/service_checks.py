"""`make translation-test`: a node with LibreTranslate's own app and detector, and with llama.cpp.

Both run on loopback. The model is too small to translate, but its server is a real one.
"""

import contextlib
import subprocess
from pathlib import Path

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.processes import ROOT, bound_to_parent
from driver.translation import NODE_SETTINGS
from driver.waiting import free_ports, wait_until
from guide_assistant import running_assistant, wait_for_suggestion

HOME = ROOT.resolve() / ".build" / "real-translators"
RUSSIAN = ["Здравствуйте, где мой заказ?", "Я оплатил вчера картой", "Не могу найти номер заказа",
           "Когда будет доставка?", "Хочу вернуть товар", "А можно другой картой?",
           "Посылка так и не пришла", "Дайте номер накладной"]
REPLIES = ["Use a different card", "Please send a photo", "I am sorry", "No problem"]


@contextlib.contextmanager
def serving(command, health, folder):
    [port] = free_ports(1)
    url = f"http://127.0.0.1:{port}"
    command = [*map(str, command), "--host", "127.0.0.1", "--port", str(port)]
    with (folder / "server.log").open("w") as log:
        server = subprocess.Popen(bound_to_parent(command), cwd=folder, stdout=log, stderr=log)

    def is_ready():
        assert server.poll() is None, (folder / "server.log").read_text()
        with contextlib.suppress(OSError):
            return request(url, "GET", health).status == 200
        return False

    try:
        wait_until("the service is ready", is_ready, seconds=120)
        yield url
    finally:
        server.kill()
        server.wait()


@pytest.fixture(scope="module")
def libre(tmp_path_factory):
    command = [HOME / "venv/bin/python", Path(__file__).with_name("libre_server.py"),
               "--disable-web-ui", "--disable-files-translation"]
    with serving(command, "/languages", tmp_path_factory.mktemp("libre")) as url:
        yield {"service": "libretranslate", "url": url}


@pytest.fixture(scope="module")
def llama(tmp_path_factory):
    command = [HOME / "llama/bin/llama-server", "--model", HOME / "model.gguf", "--threads", 1,
               "--ctx-size", 2048, "--parallel", 1, "--temp", 0]
    with serving(command, "/health", tmp_path_factory.mktemp("llama")) as url:
        yield {"service": "openai", "url": f"{url}/v1", "model": "smollm"}


@pytest.fixture(scope="module")
def desk(module_cluster, standin):
    made = Desk(module_cluster(1, telegram=standin.url, changes=NODE_SETTINGS), standin, ["Ana"])
    yield made
    made.close()


class Chat:
    """A new customer of the project, which now uses `service`."""

    def __init__(self, desk, service, app="en"):
        self.desk, self.api, self.user, self.app = desk, desk.admin, new_user(), app
        self.settings = f"/api/v1/projects/{desk.id}/translation"
        self.api.put(self.settings, {"enabled": True, **service})

    def writes(self, text):
        """The customer writes, and an agent who reads English views the message."""
        number = new_update_id()
        person = {"id": self.user, "is_bot": False, "first_name": "Rose", "language_code": self.app}
        message = {"message_id": number, "date": 1, "from": person, "text": text,
                   "chat": {"id": self.user, "type": "private"}}
        assert self.desk.post_update(telegram.update(number, "message", message)).status == 200
        session = self.desk.session_of(self.user)["id"]
        self.path = f"/api/v1/sessions/{session}"
        self.ordinal = [each["ordinal"] for each in self.api.history(session)
                        if each.get("text") == text][-1]
        return self.translate()

    def translate(self, **fields):
        body = {"languages": ["en"], "ordinals": [self.ordinal], **fields}
        return self.api.post(f"{self.path}/translations", body)["translations"][0]

    def draft(self, text, language="es", **fields):
        body = {"text": text, "language": language, **fields}
        return self.api.attempt("POST", f"{self.path}/translations/draft", body)

    def language(self):
        return self.api.get(self.path)["replyLanguage"]["detected"]


def test_the_language_stays_although_the_detector_errs(desk, libre):
    chat, detected = Chat(desk, libre, app="ru"), set()
    for text in RUSSIAN:
        detected.add(chat.writes(text)["sourceLanguage"])
        assert chat.language() == "ru"
    assert detected > {"ru"}, "the detector made no mistake, so this test shows nothing"


def test_what_the_customer_writes_outweighs_an_english_app(desk, libre):
    chat = Chat(desk, libre)
    assert "where" in chat.writes("Hola, quiero saber dónde está mi pedido")["text"]
    for text in ("no", "Vale, gracias", "Es normal"):
        chat.writes(text)
        assert chat.language() == "es"


def test_a_draft_is_translated_from_the_agents_language_and_back(desk, libre):
    chat = Chat(desk, libre)
    chat.writes("Hola")
    guessed = chat.draft(REPLIES[0]).json()
    assert (guessed["sourceLanguage"] != "en", guessed["warning"]) == (True, "unchanged")
    drafts = [chat.draft(text, sourceLanguage="en").json() for text in REPLIES]
    assert [each.get("warning") for each in drafts] == [None] * len(REPLIES)
    assert "diferente" in drafts[0]["text"]
    back = chat.draft(drafts[0]["text"], "en", sourceLanguage="es").json()
    assert "different" in back["text"]


def test_a_message_that_is_taken_for_english_can_be_translated(desk, libre):
    chat = Chat(desk, libre)
    assert chat.writes("Es un error fatal")["state"] == "readable"
    again = chat.translate(force=True, sourceLanguage="es")
    assert "fatal error" in again["text"]
    assert chat.translate() == again


def test_code_and_filled_in_placeholders_are_not_translated(desk, libre):
    chat = Chat(desk, libre)
    chat.writes("Hola")
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk",
                   {"cannedReplies": [{"name": "code", "text": "Hello {customer}, use the code"}]})
    result = chat.draft("Hello Rose, use the code `WELCOME` or SUMMER", sourceLanguage="en",
                        keep=["SUMMER"]).json()
    assert all(each in result["text"] for each in ("Rose", "`WELCOME`", "SUMMER", "código"))
    assert (result["changed"], result["kept"]) == ([], ["SUMMER", "Rose"])


def test_the_service_test_fails_if_the_text_comes_back_unchanged(desk, libre):
    answer = desk.admin.attempt("POST", f"{Chat(desk, libre).settings}/test", {})
    assert (answer.status, "unchanged" in answer.json()["detail"]) == (502, True)


def test_a_model_keeps_to_the_schema_or_is_cut_off(desk, llama):
    chat = Chat(desk, llama)
    chat.writes("12345")
    answers = [chat.draft(text, sourceLanguage="en") for text in REPLIES]
    assert any(answer.status == 200 for answer in answers)
    for text, answer in zip(REPLIES, answers, strict=True):
        result = answer.json()
        print(text, result)
        if answer.status != 200:
            assert "cut off" in result["detail"]
        elif result["text"] == text or "JSON" in result["text"]:
            assert result["warning"]


def test_the_guides_assistant_suggests_a_reply(new_desk, llama):
    desk, user = new_desk("Ana"), new_user()
    for text in ("Hello", "Where is my order?"):
        desk.write(user, text)
    with running_assistant(desk, llama["url"]):
        print(wait_for_suggestion(desk, desk.session_of(user)["id"], seconds=120))
    assert desk.session_of(user)["unansweredSince"]
