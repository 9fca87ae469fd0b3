"""Translation in the console: its settings, reading customer messages, and replying."""

import pytest
from accessibility import check_both_themes
from chatting import PHOTO, PNG, Chat, reply_box, set_rules, silent_customer
from driver.translation import KEY, NODE_SETTINGS, FakeTranslator
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session, select, send, shows

QUESTION, QUESTION_DE = "Where is my order?", "Wo ist meine Bestellung?"
REPLY, REPLY_DE = "Hello! Let me have a look.", "Hallo! Ich sehe gleich nach."
THANKS, THANKS_DE = "Glad to help!", "Gern geschehen!"
MARKUP = "<img src=x onerror=alert(1)> <b>bold</b> https://example.com/pay"


@pytest.fixture
def office(new_office):
    return new_office(**NODE_SETTINGS)


@pytest.fixture
def fake(standin):
    return FakeTranslator(standin)


def configure(office, **settings):
    office.admin.put(f"/api/v1/projects/{office.project}/translation", settings)


def german_chat(inbox, fake):
    """A customer writes in German, and Ana sees the translation."""
    configure(inbox, **fake.settings())
    chat = inbox.open_chat(QUESTION_DE)
    expect(chat.page.locator(".log .translated")).to_have_text(QUESTION)
    return chat


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def preview(page):
    return page.locator(".translation-preview textarea")


def test_an_administrator_sets_up_and_tests_a_service(office, fake):
    path = f"/api/v1/projects/{office.project}/translation"
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/translation")
    url, key = page.get_by_label("Base URL"), page.get_by_label("API key")
    page.get_by_label("Translate messages").check()
    button(page, "Save").click()
    expect(url).to_have_attribute("aria-invalid", "true")
    url.fill("https://llm.example/v1")
    page.get_by_label("Service", exact=True).select_option("DeepL")
    expect(url).to_have_value("")
    url.fill(fake.url)
    key.fill("wrong-key")
    page.get_by_label("Characters per day").fill("0")
    button(page, "Save").click()
    expect(page.get_by_label("Characters per day")).to_have_attribute("aria-invalid", "true")
    page.get_by_label("Characters per day").fill("5000")
    button(page, "Save").click()
    button(page, "Test the service").click()
    expect(page.get_by_text("The translation service failed")).to_be_visible()
    key.fill(KEY)
    expect(button(page, "Test the service")).to_be_disabled()
    button(page, "Save").click()
    button(page, "Test the service").click()
    expect(page.get_by_text(QUESTION_DE)).to_be_visible()
    expect(page.get_by_text("of 5,000 characters")).to_be_visible()
    expect(key).to_have_value("")
    check_both_themes(page, "translation-settings")

    page.get_by_label("Translate messages").uncheck()
    page.get_by_label("Remove the stored key").check()
    button(page, "Save").click()
    expect(page.get_by_label("Remove the stored key")).to_be_hidden()
    assert not office.admin.get(path)["hasApiKey"]

    office.add_agent("Mia", permissions=("reply", "manage"))
    manager = office.desk_of("Mia", at=f"#/admin/projects/{office.project}/translation")
    expect(manager.get_by_label("Base URL")).to_be_disabled()
    expect(button(manager, "Test the service")).to_have_count(0)


def test_an_agent_reads_translations_and_the_original_never_waits(office, fake):
    chat = Chat(office, QUESTION_DE)
    page, last = chat.page, chat.page.locator(".log .message").last
    loaded = "performance.getEntriesByType('resource').map((each) => each.name).join()"
    expect(last).to_contain_text(QUESTION_DE)
    assert "translation.js" not in page.evaluate(loaded)

    fake.fault(hold=True)
    configure(office, **fake.settings())
    expect(page.get_by_text("Translating messages…")).to_be_visible()
    expect(last.get_by_text(QUESTION_DE)).to_be_visible()
    chat.field.fill(REPLY)
    fake.fault()
    expect(last.locator(".translated")).to_have_text(QUESTION)
    expect(page.locator("button.send")).to_have_text("Translate")
    expect(last.get_by_text(QUESTION_DE)).to_be_hidden()
    last.get_by_text("Translated from German").click()
    expect(last.get_by_text(QUESTION_DE)).to_be_visible()

    chat.send(**PHOTO, caption="Haben Sie dieses Modell in Blau?")
    expect(last.locator(".translated")).to_have_text("Do you have this model in blue?")
    fake.fault(text=MARKUP)
    chat.send(text="de: Ich habe 49,90 € bezahlt")
    expect(last.locator(".translated")).to_have_text(MARKUP)
    expect(last.locator(".translated *")).to_have_count(0)
    expect(last.locator(".translation-warning")).to_contain_text("49,90")
    fake.fault(status=500)
    chat.send(text="Ja, genau das.")
    expect(last).to_contain_text("The translation failed.")
    check_both_themes(page, "translation-reading")
    fake.fault()
    last.get_by_role("button", name="Try again").click()
    expect(last.locator(".translated")).to_have_text("Yes, that is the one.")

    chat.act("edit", message_id=chat.first, text="Es hat zu lange gedauert.")
    expect(page.locator(".change .translated")).to_have_text("It took too long.")

    # A reload and a search use the stored translations.
    calls = len(fake.requests())
    page.reload()
    expect(page.locator(".log .translated")).to_have_count(5)
    search = page.get_by_role("searchbox")
    wait_until("the index has the translation",
               lambda: office.admin.get("/api/v1/search", text="blue")["items"])
    for word, text in (("Blau", "dieses Modell"), ("blue", "this model")):
        search.fill(word)
        expect(page.locator(".result .excerpt")).to_contain_text(text)
    page.locator(".result").click()
    expect(page.locator(".log .shown")).to_contain_text("this model in blue")
    assert len(fake.requests()) == calls

    page.get_by_role("link", name="My languages").click()
    page.get_by_label("Other languages that I read").select_option("German")
    button(page, "Add").click()
    check_both_themes(page, "translation-account")
    page.go_back()
    expect(page.locator(".log").get_by_text(QUESTION_DE, exact=True)).to_be_visible()
    expect(page.locator(".log .translated")).to_have_count(0)
    expect(page.locator("button.send")).to_have_text("Send")


def test_a_summary_does_not_change_the_customers_language(inbox, fake):
    chat = german_chat(inbox, fake)
    chat.send(kind="successful_payment",
              value={"currency": "EUR", "total_amount": 100, "invoice_payload": "p"})
    expect(chat.page.locator(".log .summary")).to_contain_text("Payment")
    chat.send(text="Ja, genau das.")
    expect(chat.page.locator(".log .translated").last).to_have_text("Yes, that is the one.")
    chat.field.fill(REPLY)
    expect(chat.page.locator("button.send")).to_have_text("Translate")
    assert fake.texts() == [QUESTION_DE, "Ja, genau das."]


def test_only_messages_in_view_are_translated_and_erasure_removes_them(inbox, fake):
    inbox.admin.put(f"/api/v1/projects/{inbox.project}", {"reopenSeconds": 0})
    chat = german_chat(inbox, fake)
    page, first = chat.page, inbox.session_of(chat.user)
    page.evaluate("location.hash = '#/mine'")
    for number in range(45):
        inbox.customer_writes("Marta Kowalska", f"de: Nachricht {'x' * number}", chat.user)
    ana, path = inbox.api_of("Ana"), f"/api/v1/sessions/{first['id']}"
    ana.act(ana.get(path), "complete")
    inbox.customer_writes("Marta Kowalska", "Ja, genau das.", chat.user)
    page.evaluate(f"location.hash = '#/mine/{inbox.session_of(chat.user)['id']}'")

    def translated(number):
        return page.locator(".log").get_by_text(f"(en) de: Nachricht {'x' * number}", exact=True)

    expect(translated(44)).to_be_in_viewport()
    expect(page.get_by_text("Translating messages…")).to_be_hidden()
    expect(page.locator(".log").get_by_text("Yes, that is the one.")).to_be_in_viewport()
    assert "de: Nachricht x" not in fake.texts()
    page.locator(".log").get_by_text("de: Nachricht x", exact=True).scroll_into_view_if_needed()
    expect(translated(1)).to_be_visible()
    assert len(fake.texts()) == len(set(fake.texts()))

    erasure = f"/api/v1/projects/{inbox.project}/customers/{chat.user}"
    assert inbox.admin.attempt("DELETE", erasure).status == 202
    expect(page.locator(".log .translated")).to_have_count(0)


def test_a_reply_is_checked_before_it_is_sent_and_keeps_both_texts(inbox, fake):
    chat = german_chat(inbox, fake)
    page, ours = chat.page, chat.page.locator(".message.ours:not(.pending)").last
    send(page, "A first thought")
    expect(preview(page)).to_have_value("(de) A first thought")
    chat.field.fill(REPLY)
    expect(preview(page)).to_have_count(0)
    chat.field.press("Enter")
    expect(preview(page)).to_have_value(REPLY_DE)
    preview(page).fill(f"{REPLY_DE} Moment.")
    page.reload()
    expect(preview(page)).to_have_value(f"{REPLY_DE} Moment.")
    expect(page.locator(".belief")).to_have_text("Online")
    preview(page).fill(REPLY_DE)
    chat.field.press("Enter")
    assert chat.received(1)[0]["text"] == REPLY_DE
    expect(ours.locator(".delivery")).to_have_text("Sent")
    expect(ours.locator(".translated")).to_have_text(REPLY)
    ours.get_by_text("Translated for the customer").click()
    expect(ours.get_by_text(REPLY_DE)).to_be_visible()

    # An edit starts from the agent's own words.
    chat.field.press("ArrowUp")
    dialog = page.get_by_role("dialog")
    expect(dialog.locator("rich-text")).to_have_js_property("value", REPLY)
    dialog.locator("rich-text").fill("12345")
    expect(button(dialog, "Save")).to_be_visible()
    dialog.locator("rich-text").fill(THANKS)
    button(dialog, "Translate").click()
    expect(preview(dialog)).to_have_value(THANKS_DE)
    check_both_themes(page, "translation-edit")
    button(dialog, "Save").click()
    wait_until("the edit arrives", lambda: chat.received(1)[0]["text"] == THANKS_DE)
    expect(ours.locator(".translated").first).to_have_text(THANKS)

    page.locator(".composer input[type=file]").first.set_input_files(
        {"name": "bike.png", "mimeType": "image/png", "buffer": PNG})
    send(page, REPLY)
    expect(preview(page)).to_have_value(REPLY_DE)
    button(page, "Send").click()
    assert chat.received(2)[1]["text"] == REPLY_DE
    expect(ours.locator(".translated")).to_have_text([REPLY])

    # Moderation checks the translation, and a cancelled warning loses neither text.
    set_rules(inbox, ("geschehen", "out", "confirm"))
    send(page, THANKS)
    expect(preview(page)).to_have_value(THANKS_DE)
    preview(page).press("Enter")
    button(dialog, "Cancel").click()
    expect(chat.field).to_have_js_property("value", THANKS)
    expect(preview(page)).to_have_value(THANKS_DE)

    chat.field.fill("See the manual")
    select(chat.field, "manual")
    button(page, "Link").click()
    dialog.get_by_role("textbox").last.fill("https://shop.example/manual")
    dialog.get_by_role("textbox").last.press("Enter")
    button(page.locator(".composer"), "Translate").click()
    expect(preview(page)).to_have_value("(de) See the manual (https://shop.example/manual)")

    fake.fault(mangle=True)
    send(page, "Pay $25.00 at https://shop.example/pay")
    warning = page.locator(".composer .translation-warning")
    for lost in ("25.00", "https://shop.example/pay"):
        expect(warning).to_contain_text(lost)
    check_both_themes(page, "translation-reply")
    chat.received(2)


def test_a_suggestion_is_read_and_used_in_the_agents_language(inbox, fake):
    chat = german_chat(inbox, fake)
    page, bar = chat.page, chat.page.locator(".suggestion")
    path = f"/api/v1/sessions/{inbox.session_of(chat.user)['id']}/suggestions"
    inbox.admin.post(path, {"text": "de: Es kostet 49,90 €"})
    fake.fault(status=500)
    button(bar, "Translate").click()
    expect(page.locator("#alerts")).to_contain_text("The translation service failed")
    fake.fault(mangle=True)
    button(bar, "Translate").click()
    expect(bar.locator(".translation-warning")).to_contain_text("49,90")

    fake.fault()
    inbox.admin.post(path, {"text": REPLY_DE})
    expect(bar).to_contain_text(REPLY_DE)
    fake.fault(hold=True)
    button(bar, "Translate").click()
    expect(bar.locator(".use")).to_be_disabled()
    page.keyboard.press("Alt+g")
    fake.fault()
    expect(bar).to_contain_text(REPLY)
    page.keyboard.press("Alt+g")
    expect(chat.field).to_have_js_property("value", REPLY)
    chat.field.press("Enter")
    expect(preview(page)).to_have_value(REPLY_DE)


def test_a_corrected_translation_is_shown_and_edited_as_it_was_sent(inbox, fake):
    chat = german_chat(inbox, fake)
    page, ours = chat.page, chat.page.locator(".message.ours:not(.pending)").last
    corrected = "Wir erstatten $40"
    send(page, "We refund $50")
    preview(page).fill(corrected)
    chat.field.press("Enter")
    assert chat.received(1)[0]["text"] == corrected
    expect(ours.locator(".delivery")).to_have_text("Sent")
    expect(ours.get_by_text(corrected)).to_be_visible()
    expect(ours).not_to_contain_text("$50")
    chat.field.press("ArrowUp")
    expect(page.get_by_role("dialog").locator("rich-text")).to_have_js_property("value", corrected)


def test_a_message_in_another_script_is_not_taken_for_the_agents_language(inbox, fake):
    chat = german_chat(inbox, fake)
    last, dialog = chat.page.locator(".log .message").last, chat.page.get_by_role("dialog")
    fake.fault(detect="en", text=THANKS)
    chat.send(text="Рады помочь!")
    expect(last.locator(".translated")).to_have_text(THANKS)

    fake.fault(detect="en")
    chat.send(text="Посылка до сих пор не пришла")
    expect(last).to_contain_text("The service returned the text unchanged.")
    last.hover()
    button(last, "Translate again").click()
    dialog.get_by_label("Language of the message").select_option("ru")
    button(dialog, "Translate").click()
    expect(last).to_contain_text("Translated from Russian")


def test_nothing_is_sent_untranslated_without_the_agents_choice(inbox, fake):
    chat = german_chat(inbox, fake)
    page, panel = chat.page, chat.page.locator(".translation-preview")
    fake.fault(status=500)
    send(page, REPLY)
    expect(panel).to_contain_text("The translation service failed")
    fake.fault()
    configure(inbox, dailyCharacters=1)
    chat.field.press("Enter")
    expect(panel).to_contain_text("budget is used up")
    configure(inbox, enabled=False)
    send(page, THANKS)
    expect(panel).to_contain_text("Translation is turned off")
    chat.received(0)
    button(panel, "Send untranslated").click()
    assert chat.received(1)[0]["text"] == THANKS

    # The agent's choice of a language holds in a second tab.
    configure(inbox, enabled=True, dailyCharacters=1000)
    page.get_by_label("Translate replies").select_option("Spanish")
    second = page.context.new_page()
    second.goto(page.url)
    expect(second.get_by_label("Translate replies")).to_have_value("es")
    send(second, THANKS)
    expect(preview(second)).to_have_value("¡Encantado de ayudar!")
    # Only its own page turns a draft's translation off.
    page.get_by_label("Translate replies").select_option("off")
    second.get_by_label("Translate replies").select_option("off")
    expect(preview(second)).to_have_count(0)
    expect(second.locator("button.send")).to_have_text("Send untranslated")
    reply_box(second).press("Enter")
    assert chat.received(2)[1]["text"] == THANKS

    # Telegram's language setting is English, and the service cannot tell otherwise.
    fake.fault(status=500)
    inbox.customer_writes("Jonas Weber", QUESTION_DE, silent_customer(inbox))
    open_session(page, "Jonas Weber")
    chat.field.fill(REPLY)
    expect(page.get_by_text("Language not detected")).to_be_visible()
    expect(page.locator("button.send")).to_have_text("Send untranslated")
    check_both_themes(page, "translation-undetected")


def test_the_reply_language_is_shared_and_never_changes_unseen(inbox, fake):
    chat = german_chat(inbox, fake)
    page, notice = chat.page, chat.page.locator(".language-change")
    language = page.get_by_label("Translate replies").locator("option:checked")
    chat.send(text="nl: Alles in Ordnung")
    expect(page.get_by_role("log").get_by_text("Translated from Dutch")).to_be_visible()
    expect(page.get_by_text("Translating messages…")).to_be_hidden()
    expect(language).to_have_text("German (automatic)")
    expect(notice).to_have_count(0)

    path = f"/api/v1/sessions/{inbox.session_of(chat.user)['id']}/translations/language"
    inbox.admin.put(path, {"language": "es"})
    expect(notice).to_have_text("Replies are now translated into Spanish instead of German.")
    check_both_themes(page, "translation-changed")
    button(notice, "Dismiss").click()
    chat.field.fill(THANKS)
    inbox.admin.put(path, {"language": "off"})
    chat.field.press("Enter")
    expect(preview(page)).to_have_value("¡Encantado de ayudar!")
    chat.field.press("Enter")
    assert chat.received(1)[0]["text"] == "¡Encantado de ayudar!"
    expect(notice).to_contain_text("no longer translated into Spanish")
    page.get_by_label("Translate replies").select_option("Russian")
    expect(notice).to_have_count(0)
    wait_until("it is stored", lambda: inbox.admin.get(path)["chosen"] == "ru")


@pytest.mark.parametrize("text", [QUESTION, "12345"])
def test_a_notice_says_that_a_colleague_turned_translation_on(office, fake, text):
    configure(office, **fake.settings())
    page = shows(office, text)
    notice = page.locator(".language-change")
    expect(page.locator(".message.theirs")).to_contain_text(text)
    expect(page.get_by_label("Translate replies")).to_be_visible()
    path = f"/api/v1/sessions/{office.session_of(77)['id']}/translations/language"
    office.admin.put(path, {"language": "es"})
    expect(notice).to_have_text("Replies are now translated into Spanish.")
    office.admin.put(path, {"language": "off"})
    expect(notice).to_have_count(0)


def test_any_message_can_be_translated_again(inbox, fake):
    chat = german_chat(inbox, fake)
    page, last = chat.page, chat.page.locator(".log .message").last
    expect(button(last, "Translate again")).to_be_attached()
    fake.fault(detect="en")
    chat.send(text="Ja, genau das.")
    session = inbox.session_of(chat.user)["id"]
    wait_until("it is taken for English", lambda: any(
        item.get("translation", {}).get("sourceLanguage") == "en"
        for item in inbox.admin.history(session)))
    page.reload()
    expect(last).to_contain_text("Ja, genau das.")
    last.hover()
    button(last, "Translate").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_label("Language of the message")).to_have_value("de")
    check_both_themes(page, "translation-again")
    button(dialog, "Translate").click()
    expect(last.locator(".translated")).to_have_text("Yes, that is the one.")
    page.reload()
    expect(last.locator(".translated")).to_have_text("Yes, that is the one.")

    fake.fault()
    inbox.admin.post(f"/api/v1/sessions/{session}/reply", {"text": "很高兴为您服务！"})
    expect(last).to_contain_text("很高兴为您服务！")
    last.hover()
    button(last, "Translate").click()
    expect(last.locator(".translated")).to_have_text(THANKS)


def test_a_draft_is_translated_from_the_agents_language_and_back(inbox, fake):
    chat = german_chat(inbox, fake)
    page, panel = chat.page, chat.page.locator(".translation-preview")
    fake.fault(detect="de")
    send(page, REPLY)
    expect(preview(page)).to_have_value(REPLY_DE)
    preview(page).fill(THANKS_DE)
    button(panel, "Translate back").click()
    expect(panel.locator(".back-translation .text")).to_have_text(THANKS)
    check_both_themes(page, "translation-back")
    preview(page).fill(REPLY_DE)
    expect(panel.locator(".back-translation")).to_be_hidden()

    chat.field.fill("Use the code WELCOME")
    select(chat.field, "WELCOME")
    button(page, "Monospace").click()
    button(page.locator(".composer"), "Translate").click()
    expect(preview(page)).to_have_value("(de) Use the code WELCOME")
    assert fake.texts()[-1] == "Use the code [1]"

    # A draft in a script that none of the agent's languages has is left to the detector.
    send(page, "Рады помочь!")
    expect(panel).to_contain_text("Probably not translated into German")
    expect(panel).to_contain_text("The service returned the text unchanged.")


def test_grouped_numbers_keep_their_order_in_a_right_to_left_reply(inbox, fake):
    chat = german_chat(inbox, fake)
    lines = ["رقم <+971 50 123 4567", "مبلغ <$1 500", "><4111 2222 3333 4444 رقم",
             "رقم:<123-456-789", "מספר ל-<(03) 123 4567", "خلال 3-5", "رقم DE89 3704 0044",
             "رقم https://shop.example/رقم-123-456", "رقم 11 22"]
    marked = "\n".join(lines)
    fake.fault(text=marked.replace("<", "").replace(">", ""))
    chat.field.fill(f"Enter {lines[-1]}")
    select(chat.field, lines[-1])
    button(chat.page, "Monospace").click()
    button(chat.page.locator(".composer"), "Translate").click()
    preview(chat.page).press("Enter")
    assert chat.received(1)[0]["text"] == (
        marked.replace("<", "\u200e").replace(">", "\u200f\u2060"))


def test_marking_code_discards_the_translation(inbox, fake):
    chat = german_chat(inbox, fake)
    send(chat.page, "Use the code WELCOME")
    expect(preview(chat.page)).to_be_visible()
    select(chat.field, "WELCOME")
    button(chat.page, "Monospace").click()
    button(chat.page.locator(".composer"), "Translate").click()
    expect(preview(chat.page)).to_be_visible()
    assert fake.texts()[-1] == "Use the code [1]"


def test_code_stays_untranslated_in_an_edit(inbox, fake):
    chat = german_chat(inbox, fake)
    page, dialog = chat.page, chat.page.get_by_role("dialog")
    chat.field.fill("Use SALE for WHOLESALE")
    select(chat.field, "SALE")
    button(page, "Monospace").click()
    button(page.locator(".composer"), "Translate").click()
    preview(page).press("Enter")
    expect(page.locator(".message.ours:not(.pending) .delivery")).to_have_text("Sent")
    expect(page.locator(".message.ours code")).to_have_text(["SALE"])
    chat.field.press("ArrowUp")
    select(dialog.locator("rich-text"), "Use")
    page.keyboard.type("Enter")
    button(dialog, "Translate").click()
    button(dialog, "Save").click()
    wait_until("the edit arrives", lambda: "Enter" in chat.received(1)[0]["text"])
    assert fake.texts()[-1] == "Enter [1] for WHOLESALE"


def test_a_chinese_agent_replies_on_a_phone(office, fake):
    configure(office, **fake.settings("openai"))
    office.add_agent("Ana")
    page = office.desk_of("Ana", width=390, height=740, locale="zh-CN")
    fake.fault(hold=True)
    user = office.customer_writes("Marta Kowalska", "¿Dónde está mi pedido?")
    open_session(page, "Marta Kowalska")
    page.locator(".composer rich-text").fill("很高兴为您服务！")
    language = page.get_by_label("回复翻译").locator("option:checked")
    expect(language).to_have_text("英语（自动）")
    fake.fault()
    expect(page.locator(".log .translated")).to_have_text("我的订单在哪里？")
    expect(language).to_have_text("西班牙语（自动）")
    button(page.locator(".composer"), "翻译").click()
    expect(preview(page)).to_have_value("¡Encantado de ayudar!")
    check_both_themes(page, "translation-phone")
    # The on-screen keyboard takes half of the height.
    page.set_viewport_size({"width": 390, "height": 370})
    expect(button(page, "发送")).to_be_in_viewport(ratio=1)
    expect(preview(page)).to_be_in_viewport(ratio=1)
    button(page, "发送").click()
    wait_until("the reply", lambda: office.chat(user)[-1]["text"] == "¡Encantado de ayudar!")
    page.set_viewport_size({"width": 390, "height": 740})

    # A short draft in Latin letters is English, but is translated back into the agent's language.
    fake.fault(detect="it")
    page.locator(".composer rich-text").fill(THANKS)
    button(page.locator(".composer"), "翻译").click()
    expect(page.get_by_label("原文语言")).to_have_value("en")
    button(page, "回译").click()
    expect(page.locator(".back-translation .text")).to_have_text("很高兴为您服务！")
    page.locator(".composer rich-text").fill("")
    fake.fault()

    # A colleague who does not read Chinese sees the sent text first.
    colleague = office.desk_of_admin(at=f"#/all/{office.session_of(user)['id']}")
    ours = colleague.locator(".message.ours").last
    expect(ours.get_by_text("Translated from Chinese")).to_be_visible()
    expect(ours.get_by_text("¡Encantado de ayudar!")).to_be_visible()
    expect(ours.get_by_text("很高兴为您服务！")).to_be_hidden()

    # The customer's app is in English, but a reloaded draft follows what the customer writes.
    for text in ("这款有蓝色的吗？", "还有一件事：可以刷卡吗？"):
        office.customer_writes("Marta Kowalska", text, user)
    expect(language).to_have_text("不翻译（自动）")
    page.locator(".composer rich-text").fill("有的")
    page.reload()
    expect(page.locator(".log .translated").first).to_be_visible()
    expect(page.locator(".composer rich-text")).to_have_js_property("value", "有的")
    expect(language).to_have_text("不翻译（自动）")
