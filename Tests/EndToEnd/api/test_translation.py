"""Translation through the API: settings, stored translations, drafts, search and failures."""

import concurrent.futures
import json
import time
import urllib.parse

import pytest
from command import admin_json
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.translation import KEY, NODE_SETTINGS, FakeTranslator
from driver.waiting import wait_until

GERMAN, ENGLISH = "Wo ist meine Bestellung?", "Where is my order?"
OWN_WORDS = {"text": "Zebras are in stock", "language": "en"}
# The requests that a node sends to one service at a time.
IN_FLIGHT = 8


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    """Its day has just begun, so that the daily budget is not reset during a test."""
    cluster = module_cluster(nodes=3, telegram=standin.url, start=False, changes={
        **NODE_SETTINGS, "limits": {"evictionSeconds": 1}})
    to_one_o_clock = 3600 - time.time() % 86_400
    for node in cluster.nodes:
        node.shim.set_clock(to_one_o_clock)
    cluster.start()
    return cluster


class Shop:
    """A project with its own service. Ana has every session, and Wei cannot see hers."""

    def __init__(self, cluster, standin):
        self.desk = Desk(cluster, standin, ["Ana", "Wei"],
                         project={"reopenSeconds": 0, "mode": "onlineFirst"},
                         limits={"openLimit": 0, "newPerMinute": 0})
        self.admin, self.ana = self.desk.admin, self.desk.browser("Ana")
        self.project = f"/api/v1/projects/{self.desk.id}"
        self.settings = f"{self.project}/translation"
        self.feed = self.desk.open_console("Ana")
        standin.configure(self.desk.bot, rate_limited=False)

    def reset(self):
        """A new service and a new customer."""
        self.service, self.user = FakeTranslator(self.desk.standin), new_user()
        self.admin.put(self.settings, {**self.service.settings(), "dailyCharacters": 100_000})
        self.used_before = self.admin.get(self.settings)["usedCharacters"]

    def used(self):
        return self.admin.get(self.settings, fresh=1)["usedCharacters"] - self.used_before

    def writes(self, *texts):
        for text in texts:
            self.desk.write(self.user, text)
        summary = self.admin.get(f"{self.project}/customers/{self.user}/summary", fresh=1)
        self.session = summary["session"]
        self.path = f"/api/v1/sessions/{self.session['id']}"

    def complete(self):
        self.admin.act(self.session, "complete")

    def translate(self, *ordinals, languages=("en",), node=1, **fields):
        body = {"languages": languages, "ordinals": [str(each) for each in ordinals], **fields}
        api = self.desk.browser("Ana", node)
        return api.post(f"{self.path}/translations", body)["translations"]

    def draft(self, text=ENGLISH, api=None, **fields):
        body = {"text": text, "language": "de", **fields}
        return (api or self.ana).attempt("POST", f"{self.path}/translations/draft", body)

    def stored(self):
        history = self.ana.history(self.session["id"])
        return [item["translation"] for item in history if item["kind"] == "translation"]

    def search(self, text):
        """The items that a search finds in the session, once the index has caught up."""
        index = self.ana.seen.index
        self.desk.cluster.settle()

        def page():
            found = self.ana.get("/api/v1/search", text=text)
            return int(found["searchIndex"]) >= index and found

        return [each["item"] for each in wait_until("it is indexed", page)["items"]
                if each["session"]["id"] == self.session["id"]]


@pytest.fixture(scope="module")
def shared(cluster, standin):
    made = Shop(cluster, standin)
    yield made
    made.desk.close()


@pytest.fixture
def shop(shared):
    shared.reset()
    return shared


def problem(answer):
    return answer.status, answer.json()["code"]


def states(results):
    return [each["problem"] or each["state"] for each in results]


def test_only_administrators_change_the_settings_and_nobody_reads_the_key(shop):
    shop.writes(GERMAN)
    saved = shop.admin.get(shop.settings)
    assert saved["enabled"] and saved["hasApiKey"] and saved["resetsAt"][11:19] == "00:00:00"
    assert shop.ana.get("/api/v1/me")["projects"][0]["translation"] is True
    for method, path in [("GET", ""), ("PUT", ""), ("POST", "/test")]:
        body = None if method == "GET" else {}
        assert shop.ana.attempt(method, shop.settings + path, body).status == 403
    audit = shop.admin.get("/api/v1/audit", project=shop.desk.id)
    assert "changedTranslation" in json.dumps(audit)
    assert KEY not in json.dumps([saved, audit])

    shop.admin.put(shop.settings, {"enabled": False})
    stale = {"If-Match": f'"{saved["etag"]}"'}
    assert shop.admin.attempt("PUT", shop.settings, {"enabled": True}, stale).status == 412
    assert "translation" not in shop.ana.get("/api/v1/me")["projects"][0]
    body = {"languages": ["en"], "ordinals": ["0"]}
    for answer in (shop.ana.attempt("POST", f"{shop.path}/translations", body), shop.draft()):
        assert problem(answer) == (409, "translation_off")
    assert shop.service.requests() == []
    assert shop.admin.post(f"{shop.settings}/test")["text"] == GERMAN
    assert shop.used() == 0

    # The stored key does not follow the URL to another server.
    moved = {"url": shop.service.url.replace("http://", "https://")}
    assert shop.admin.attempt("PUT", shop.settings, {**moved, "enabled": True}).json()[
        "field"] == "apiKey"
    assert not shop.admin.put(shop.settings, moved)["hasApiKey"]


def test_bad_input_names_its_field(shop):
    shop.writes(GERMAN)
    messages, valid = f"{shop.path}/translations", {"languages": ["en"], "ordinals": ["0"]}
    for method, path, body, field in [
        ("PUT", shop.settings, {"service": "babel"}, "service"),
        ("PUT", shop.settings, {"service": "openai", "model": ""}, "model"),
        ("PUT", shop.settings, {"url": "example.invalid"}, "url"),
        ("PUT", shop.settings, {"apiKey": "two\nlines"}, "apiKey"),
        ("PUT", shop.settings, {"dailyCharacters": 0}, "dailyCharacters"),
        ("PUT", shop.settings, {"dailyCharacters": 1.5}, "dailyCharacters"),
        ("PUT", shop.settings, {"dailyCharacters": 1 << 70}, "dailyCharacters"),
        ("POST", messages, {**valid, "languages": []}, "languages"),
        ("POST", messages, {**valid, "languages": ["en", "English"]}, "languages[1]"),
        ("POST", messages, {**valid, "ordinals": ["0", "9"]}, "ordinals[1]"),
        ("POST", messages, {**valid, "ordinals": ["0"] * 21}, "ordinals"),
        ("POST", f"{messages}/draft", {"text": "", "language": "de"}, "text"),
        ("POST", f"{messages}/draft", {"text": "Hi", "language": ""}, "language"),
        ("POST", messages, {**valid, "sourceLanguage": "German"}, "sourceLanguage"),
        ("POST", f"{messages}/draft", {"text": "Hi", "language": "de", "keep": ["a"] * 201},
         "keep"),
        ("PUT", f"{messages}/language", {"language": ""}, "language"),
        ("POST", f"{shop.path}/reply", {"text": "Hi", "original": {**OWN_WORDS, "text": ""}},
         "original.text"),
    ]:
        answer = shop.admin.attempt(method, path, body)
        assert (answer.status, answer.json()["field"]) == (422, field)
    assert shop.service.requests() == []


@pytest.mark.quick("Translation")
def test_a_message_is_translated_once_per_language_and_found_in_both(shop):
    shop.writes(GERMAN, "Thank you very much", "12345 👍")
    before = shop.ana.get(shop.path)
    first = shop.translate(0, 1, 2)
    assert first[0] == {"ordinal": "0", "state": "translated", "language": "en", "text": ENGLISH,
                        "sourceLanguage": "de", "changed": [], "problem": None}
    assert states(first) == ["translated", "readable", "readable"]
    assert shop.used() == len(GERMAN + "Thank you very much")
    assert [each.get("text") for each in shop.stored()] == [ENGLISH, None]
    language = {"replyLanguage": {"detected": "de", "chosen": None}}
    after = shop.ana.get(shop.path)
    assert after.pop("updatedAt") > before.pop("updatedAt")
    assert after == before | language

    calls = len(shop.service.requests())
    assert shop.translate(0, 1, 2, node=2) == first
    assert states(shop.translate(0, 1, 3, languages=["zh", "de-AT", "en"])) == ["readable"] * 3
    assert shop.translate(0, languages=["zh", "en"])[0]["text"] == ENGLISH
    assert len(shop.service.requests()) == calls
    assert shop.translate(0, languages=["zh"])[0]["text"] == "我的订单在哪里？"

    for words, translation in [("Bestellung", None), ("order", ENGLISH)]:
        [item] = shop.search(words)
        assert (item["ordinal"], item["text"]) == ("0", GERMAN)
        assert item.get("translation", {}).get("text") == translation
    wei = shop.desk.browser("Wei")
    body = {"languages": ["en"], "ordinals": ["0"]}
    assert wei.attempt("POST", f"{shop.path}/translations", body).status == 404
    assert shop.draft(api=wei).status == 404


def test_the_session_stores_the_language_of_the_whole_conversation_and_a_choice(shop):
    shop.writes("Где мой заказ?", "Да, именно он.", "Можно оплатить картой?", "uk: Дайте номер")
    shop.translate(0, 1, 2)
    assert shop.translate(3)[0]["sourceLanguage"] == "uk"
    path, other = f"{shop.path}/translations/language", shop.desk.browser("Ana", 2)
    assert other.get(shop.path, fresh=1)["replyLanguage"] == other.get(path) == {
        "detected": "ru", "chosen": None}
    for choice, stored in [("pt-BR", "pt-br"), ("off", "off"), ("auto", None)]:
        assert shop.ana.put(path, {"language": choice})["replyLanguage"]["chosen"] == stored
    assert shop.desk.browser("Wei").attempt("PUT", path, {"language": "de"}).status == 404


def test_a_misjudged_message_and_a_colleagues_reply_are_translated_on_request(shop):
    shop.writes(GERMAN)
    shop.service.fault(detect="en")
    assert states(shop.translate(0)) == ["readable"]
    again = shop.translate(0, force=True, sourceLanguage="de")
    assert (again[0]["text"], shop.used()) == (ENGLISH, 2 * len(GERMAN))
    assert shop.translate(0, node=2) == again
    shop.service.fault()

    shop.ana.post(f"{shop.path}/reply", {"text": "很高兴为您服务！"})
    [reply] = [item["ordinal"] for item in shop.ana.history(shop.session["id"])
               if item.get("from") == "agent"]
    assert states(shop.translate(reply)) == ["readable"]
    assert shop.translate(reply, force=True)[0]["text"] == "Glad to help!"
    assert "text" not in shop.stored()[-1]
    assert shop.ana.get(shop.path)["replyLanguage"]["detected"] == "de"


def test_code_and_the_values_of_canned_replies_are_kept(shop):
    shop.writes(GERMAN)
    shop.admin.put(f"{shop.project}/desk",
                   {"cannedReplies": [{"name": "hi", "text": "This is {agent}."}]})
    draft = "This is Ana. Use `WELCOME` or SUMMER"
    result = shop.draft(draft, keep=["SUMMER"]).json()
    assert (result["text"], result["kept"]) == (f"(de) {draft}", ["SUMMER", "Ana"])
    shop.draft("Ana is a name")
    assert shop.service.texts() == ["This is [1]. Use [2] or [3]", "Ana is a name"]


def test_what_is_no_translation_gets_a_warning_and_fails_the_test(shop):
    shop.writes(GERMAN)
    shop.admin.put(shop.settings, shop.service.settings("openai"))
    instructions = "You translate messages of a customer service chat"
    for text, warning in [(ENGLISH, "unchanged"), ("Sure!", None), (instructions, "unrelated")]:
        shop.service.fault(text=text)
        assert shop.draft().json().get("warning") == warning
        tested = shop.admin.attempt("POST", f"{shop.settings}/test", {})
        assert problem(tested) == (502, "translation_failed")
    assert (states(shop.translate(0)), shop.stored()) == (["translation_failed"], [])


def test_captions_and_edits_are_translated_and_a_shared_word_is_found_once(shop):
    shop.writes(GERMAN)
    person = {"id": shop.user, "is_bot": False, "first_name": "Customer"}
    for kind, fields in [("message", {"caption": "de: Foto 778899", "document": {"file_id": "a"}}),
                         ("edited_message", {"text": "de: neu"})]:
        message = {"message_id": 5, "date": 1, "from": person,
                   "chat": {"id": shop.user, "type": "private"}, **fields}
        assert shop.desk.post_update(telegram.update(new_update_id(), kind, message)).status == 200
    shop.writes()
    assert [each["text"] for each in shop.translate(2, 1)] == [
        "(en) de: neu", "(en) de: Foto 778899"]
    assert [item["ordinal"] for item in shop.search("778899")] == ["1"]


def test_summaries_and_the_names_in_them_are_not_sent(shop):
    person = {"id": shop.user, "is_bot": False, "first_name": "Customer"}
    shared = {"request_id": 1, "users": [{"user_id": 77, "first_name": "Greta"}]}
    for number, fields in enumerate([{"sticker": {"file_id": "s", "emoji": "🎲"}},
                                     {"users_shared": shared}], 1):
        message = {"message_id": number, "date": 1, "from": person,
                   "chat": {"id": shop.user, "type": "private"}, **fields}
        update = telegram.update(new_update_id(), "message", message)
        assert shop.desk.post_update(update).status == 200
    shop.writes()
    assert "Greta" in shop.ana.history(shop.session["id"])[1]["text"]
    assert states(shop.translate(0, 1)) == ["readable"] * 2
    assert (shop.service.texts(), shop.used()) == ([], 0)


def test_a_slow_service_is_called_once_and_delays_no_message(shop):
    shop.writes(GERMAN)
    shop.service.fault(hold=True)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        first = pool.submit(shop.translate, 0, node=2)
        wait_until("the service is called", shop.service.requests)
        assert states(shop.translate(0, node=3)) == ["pending"]
        shop.writes("Hallo?")
        assert shop.session["lastMessage"]["text"] == "Hallo?"
        shop.service.fault()
        assert states(first.result()) == ["translated"]
    assert shop.translate(0, node=3) == first.result()
    assert (shop.service.texts(), shop.used()) == ([GERMAN], len(GERMAN))


def test_failures_are_refunded_and_the_budget_stops_calls(shop):
    shop.writes(GERMAN, "de: ja")
    shop.service.fault(status=500)
    assert states(shop.translate(0)) == ["translation_failed"]
    assert problem(shop.draft()) == (502, "translation_failed")
    assert (shop.used(), shop.stored()) == (0, [])

    shop.service.fault()
    shop.admin.put(shop.settings, {"dailyCharacters": shop.used_before + len(GERMAN) - 1})
    assert states(shop.translate(0, 1)) == ["translation_budget", "translated"]
    refused = shop.draft()
    assert problem(refused) == (429, "translation_budget")
    assert 0 < int(refused.headers["Retry-After"]) <= 86_401
    assert shop.draft("12:30").json()["text"] == "12:30"
    assert shop.service.texts()[2:] == ["de: ja"]


@pytest.mark.quick
def test_a_reply_keeps_the_agents_words_but_sends_and_moderates_the_translation(shop):
    shop.desk.standin.customer_opens(shop.desk.bot, shop.user)
    shop.writes(GERMAN)
    assert shop.draft().json() == {
        "text": GERMAN, "language": "de", "sourceLanguage": "en", "changed": []}
    assert (shop.used(), shop.stored()) == (len(ENGLISH), [])
    shop.service.fault(mangle=True)
    assert shop.draft("See https://example.com/a").json()["changed"] == ["https://example.com/a"]

    shop.admin.put(f"{shop.project}/moderation", {"rules": [
        {"text": word, "match": "word", "direction": "out", "action": "block"}
        for word in ("Kasino", "Zebras")]})
    shop.admin.put(shop.settings, {"enabled": False})
    blocked = {"text": "Kasino", "original": {"text": "Club", "language": "en"}}
    assert problem(shop.ana.attempt("POST", f"{shop.path}/reply", blocked))[1] == "text_blocked"
    shop.ana.post(f"{shop.path}/reply", {"text": "Auf Lager", "original": OWN_WORDS})

    def sent(text):
        return wait_until("it is sent", lambda: next((
            item for item in shop.ana.history(shop.session["id"])
            if (item.get("text"), item.get("delivery")) == (text, "sent")), None))

    reply = sent("Auf Lager")
    assert reply["original"] == OWN_WORDS
    assert shop.search("zebras") == shop.search("Lager") == [reply]
    edit, words = f"{shop.path}/messages/{reply['ordinal']}", {**OWN_WORDS, "text": "Giraffes"}
    shop.ana.put(edit, {"text": "Giraffen", "original": words})
    assert sent("Giraffen")["original"] == words
    assert [item["kind"] for item in shop.search("giraffes")] == ["revised"]
    shop.ana.put(edit, {"text": "Ausverkauft"})
    assert "original" not in sent("Ausverkauft")
    assert shop.search("zebras") == shop.search("giraffes") == []

    query = urllib.parse.urlencode({
        "kind": "document", "name": "a.txt", "caption": "Liste", "original": json.dumps(OWN_WORDS)})
    headers = {**shop.ana.browser_headers(), "Content-Type": "text/plain"}
    assert request(shop.ana.url, "POST", f"{shop.path}/files?{query}", headers, b"a").status == 201
    assert sent("Liste")["original"] == OWN_WORDS
    chat = json.dumps(shop.desk.standin.screen(shop.desk.bot, shop.user))
    assert "Liste" in chat and "Zebras" not in chat


def test_a_result_that_arrives_after_an_erasure_is_dropped(shop):
    shop.writes(GERMAN)
    shop.service.fault(hold=True)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        late = pool.submit(shop.translate, 0)
        wait_until("the service is called", shop.service.requests)
        assert shop.admin.attempt("DELETE", f"{shop.project}/customers/{shop.user}").status == 202
        shop.service.fault()
        assert late.result()[0]["text"] is None
    assert shop.stored() == []


@pytest.mark.parametrize("change", ["erasure", "off"])
def test_queued_texts_are_not_sent_after_an_erasure_or_with_translation_off(shop, change):
    shop.admin.put(shop.settings, shop.service.settings("libretranslate"))
    shop.writes(*[f"{GERMAN} {letter}" for letter in "abcdefghijkl"])
    history = shop.ana.history(shop.session["id"])
    ordinals = [item["ordinal"] for item in history if GERMAN in json.dumps(item)]
    shop.service.fault(hold=True)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        late = pool.submit(shop.translate, *ordinals)
        wait_until("the service is busy", lambda: len(shop.service.requests()) == IN_FLIGHT)
        used = shop.used()
        draft = pool.submit(shop.draft)
        wait_until("the draft is charged", lambda: shop.used() > used)
        admin = shop.admin.at(shop.desk.cluster[1].url)
        if change == "erasure":
            assert admin.attempt("DELETE", f"{shop.project}/customers/{shop.user}").status == 202
        else:
            admin.put(shop.settings, {"enabled": False})
        shop.service.fault()
        assert [each["text"] for each in late.result()[IN_FLIGHT:]] == [None] * 4
        assert problem(draft.result()) == (502, "translation_failed")
    assert len(shop.service.requests()) == IN_FLIGHT


def test_export_and_import_carry_the_settings_but_not_the_key(shop, tmp_path):
    document = admin_json(shop.desk.cluster, "export")
    [project] = document["projects"]
    exported = project["translation"]
    assert exported["enabled"] and exported["url"] == shop.service.url
    assert KEY not in json.dumps(document)
    file = tmp_path / "configuration.json"

    def imported(**changes):
        file.write_text(json.dumps({**document, "projects": [
            {**project, "botUsername": "copy_bot", "translation": {**exported, **changes}}]}))
        assert admin_json(shop.desk.cluster, "import", file, "--dry-run")["dryRun"]
        admin_json(shop.desk.cluster, "import", file)
        return admin_json(shop.desk.cluster, "export")["projects"][1]["translation"]

    assert imported() == {**exported, "enabled": False, "hasApiKey": False}
    assert imported(apiKey=KEY) == exported
    assert imported(dailyCharacters=5) == {**exported, "dailyCharacters": 5}


def test_translations_and_the_budget_survive_eviction_and_a_dead_leader(shop):
    cluster = shop.desk.cluster
    shop.writes(GERMAN, "de: zwei")
    shop.translate(0)
    shop.complete()
    earlier = shop.path
    leader = cluster.wait_leader()

    def evicted():
        """The other tests leave no session that can be evicted yet."""
        metrics = request(f"http://{leader.operations}", "GET", "/metrics").body.decode()
        return int(metrics.split("\nroundhouse_sessions_evicted ")[1].split()[0])

    cluster.advance_until("the session is evicted", evicted, within=10)
    shop.writes("de: drei")
    leader.kill()
    cluster.advance_until("a leader", cluster.leader)
    api = shop.admin.at(cluster.running()[0].url)
    results = api.post(f"{earlier}/translations?from={shop.session['id']}",
                       {"languages": ["en"], "ordinals": ["0", "1"]})["translations"]
    assert [each["text"] for each in results] == [ENGLISH, "(en) de: zwei"]
    assert shop.service.texts() == [GERMAN, "de: zwei"]
    used = api.get(shop.settings)["usedCharacters"] - shop.used_before
    assert used == len(GERMAN + "de: zwei")
    leader.start()
    leader.wait_ready()
