"""What customers send, through the page: albums, places, contacts, quotes and edits."""

from chatting import PHOTO, set_rules
from playwright.sync_api import expect
from steps import open_session, send


def test_an_edit_quotes_the_original_and_shows_its_new_picture(chat):
    number = chat.send(**PHOTO, caption="The old words")
    chat.act("edit", message_id=number, **PHOTO, caption="The new words")
    change = chat.page.locator(".event .change")
    expect(change.locator(".quote")).to_contain_text("The old words")
    expect(change.locator(".text")).to_have_text("The new words")
    expect(change.locator("img")).to_have_js_property("naturalWidth", 1)
    expect(chat.page.locator(".log")).to_contain_text("The customer edited a message")


def test_a_rule_hides_edits_quotations_and_origins(inbox):
    set_rules(inbox, ("secret", "in", "confirm"))
    chat = inbox.open_chat()
    page = chat.page
    chat.act("edit", message_id=chat.first, text="a secret word")
    change = page.locator(".event .change")
    expect(change.get_by_text("Hidden by a moderation rule")).to_be_visible()
    expect(change.get_by_text("a secret word")).to_be_hidden()
    change.get_by_text("Show message").click()
    expect(change.get_by_text("a secret word")).to_be_visible()
    origin = {"type": "hidden_user", "date": 1_770_000_000, "sender_user_name": "Bo Lind"}
    number = chat.send(text="another secret", fields={"forward_origin": origin})
    chat.send(text="Well?", reply_to=number)
    quote = page.locator(".message.theirs").last.locator(".quote")
    expect(quote).to_have_text("In reply to: Message hidden by a moderation rule")
    expect(page.locator(".bubble.forwarded .origin")).to_contain_text("Bo Lind")
    expect(page.locator(".bubble.forwarded .origin")).to_be_hidden()


def test_a_link_used_in_the_middle_of_a_session_is_named(inbox):
    chat = inbox.open_chat()
    link = inbox.admin.post("/api/v1/links", {"name": "Spring sale", "project": inbox.project})
    chat.act("click", url=link["url"])
    bubbles = chat.page.locator(".message.theirs .bubble")
    expect(bubbles).to_have_count(2)
    expect(bubbles.last).to_contain_text("From the link Spring sale")
    expect(bubbles.first).not_to_contain_text("From the link")


def test_an_album_is_one_bubble_with_its_caption_once(chat):
    for album, caption in [("97", "Look at these"), ("97", ""), ("97", ""), ("98", "")]:
        chat.send(**PHOTO, media_group_id=album, caption=caption)
    bubbles = chat.page.locator(".message.theirs .bubble")
    expect(bubbles).to_have_count(3)
    expect(bubbles.nth(1).locator(".album img")).to_have_count(3)
    expect(bubbles.nth(1).locator(".text")).to_have_text("Look at these")
    expect(bubbles.last.locator("img")).to_have_count(1)


def test_places_contacts_and_unsupported_messages(chat):
    page = chat.page
    chat.send(kind="venue", value={
        "location": {"latitude": 52.520008, "longitude": 13.404954},
        "title": "Café", "address": "Street 1"})
    place = page.locator(".message.theirs .enclosure")
    expect(place).to_contain_text("Café")
    expect(place).to_contain_text("52.52001, 13.40495")
    link = place.get_by_role("link", name="Show on a map")
    expect(link).to_have_attribute(
        "href",
        "https://www.openstreetmap.org/?mlat=52.520008&mlon=13.404954#map=16/52.520008/13.404954")
    expect(link).to_have_attribute("rel", "noopener noreferrer")
    chat.send(kind="contact", value={
        "phone_number": "+49 30 1234", "first_name": "Zoë", "last_name": "Q"})
    expect(place.last).to_contain_text("Zoë Q")
    expect(place.last).to_contain_text("+49 30 1234")
    expect(place.last.get_by_role("button", name="Copy")).to_be_visible()
    live = {"latitude": 1, "longitude": 2, "live_period": 900}
    number = chat.send(kind="location", value=live)
    chat.act("edit", message_id=number, kind="location", value={**live, "latitude": 1.5})
    expect(page.locator(".log")).to_contain_text("The customer's live location changed")
    expect(page.locator(".event .change .enclosure")).to_contain_text("1.50000, 2.00000")
    chat.send(kind="hologram", value={"size": 1})
    expect(page.locator(".event .unsupported")).to_have_text("hologram")
    expect(page.locator(".message.theirs")).to_have_count(4)


def test_a_quotation_leads_to_the_original(inbox):
    chat = inbox.open_chat("Where is my parcel?")
    chat.send(text="A line\n" * 60)
    chat.send(text="This one", reply_to=chat.first)
    asked = chat.page.locator(".message.theirs").first
    quote = chat.page.locator(".message.theirs").last.locator(".quote")
    expect(quote).to_contain_text("Where is my parcel?")
    expect(asked).not_to_be_in_viewport()
    quote.click()
    expect(asked).to_be_in_viewport()
    expect(chat.field).to_be_focused()
    quote.press("Enter")
    expect(asked).to_be_focused()


def test_an_agent_quotes_a_message_and_the_quote_stays_with_its_session(inbox):
    chat = inbox.open_chat("Red or blue?")
    page = chat.page
    inbox.customer_writes("Luis Ortega", "Hi")
    asked, bar = page.locator(".message.theirs"), page.locator(".composer .answers")
    asked.hover()
    asked.get_by_role("button", name="Reply").click()
    expect(bar).to_contain_text("In reply to: Red or blue?")
    expect(chat.field).to_be_focused()
    bar.get_by_role("button", name="Remove the quote").click()
    expect(bar).to_be_hidden()
    asked.hover()
    asked.get_by_role("button", name="Reply").click()
    open_session(page, "Luis Ortega")
    expect(bar).to_be_hidden()
    open_session(page, "Marta Kowalska")
    expect(bar).to_contain_text("Red or blue?")
    send(page, "Blue")
    expect(bar).to_be_hidden()
    expect(page.locator(".message.ours .quote")).to_contain_text("Red or blue?")
    assert chat.received(1)[0]["reply_to"] == chat.first


def test_other_peoples_words_stand_apart_from_the_customers(chat):
    channel = {"id": -100, "type": "channel", "title": "Parcel News", "username": "parcels"}
    chat.send(text="Is this true?", fields={
        "forward_origin": {"type": "hidden_user", "sender_user_name": "<b>Bo</b>"},
        "external_reply": {
            "origin": {"type": "channel", "chat": channel}, "photo": [{"file_id": "P"}]},
        "quote": {"text": "Free delivery", "position": 0}})
    bubble = chat.page.locator(".bubble.forwarded")
    expect(bubble.locator("> .origin")).to_have_text("Forwarded from <b>Bo</b>")
    expect(bubble.locator(".cited p")).to_have_text(
        ["In reply to Parcel News @parcels", "Photo", "Free delivery"])
    expect(bubble.locator(".text")).to_have_text("Is this true?")


def test_a_summary_a_reaction_and_the_time_of_writing_are_shown(inbox):
    chat = inbox.open_chat()
    page = chat.page
    number = chat.send(
        kind="successful_payment", value={"currency": "EUR", "total_amount": 1205},
        date=inbox.chat(chat.user)[0]["date"] - 3 * 86_400)
    bubble = page.locator(".bubble", has=page.locator(".summary"))
    expect(bubble).to_contain_text("Summary: Payment: 12.05 EUR")
    expect(bubble.locator("time[title^=Written]")).to_contain_text("day")
    chat.act("react", message_id=number, emoji=["👍"])
    expect(page.locator(".event", has_text="Reacted with 👍").locator(".quote")).to_contain_text(
        "Payment: 12.05 EUR")


def test_shortening_keeps_characters_whole(inbox):
    family = "👨‍👩‍👧‍👦"
    chat = inbox.open_chat(family * 100)
    chat.send(text="This one", reply_to=chat.first)
    expect(chat.page.locator(".bubble .quote")).to_have_text(f"In reply to: {family * 90}…")
    assert chat.page.evaluate("""async (family) => {
        const { face } = await import('/assets/lib/dom.js');
        const { plainName } = await import('/assets/state/upload.js');
        return [face(`🇩🇪 ${family}`).textContent, plainName(`${family.repeat(20)}.tar.gz`)];
    }""", family) == [f"🇩🇪{family}", f"{family * 9}….tar.gz"]
