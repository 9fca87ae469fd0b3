"""Mentions in team notes: the picker, the notification and the list of unread ones."""

from accessibility import violations
from playwright.sync_api import expect
from reading import DIRECTIONS
from steps import open_note, open_session


def test_a_mention_reaches_a_colleague_who_may_see_the_session(inbox):
    inbox.add_agent("Mia Zoë", permissions=("view", "reply"))
    inbox.add_agent("Mia")
    ana = inbox.ana
    marta = inbox.customer_writes("Marta Kowalska", "Hello")
    open_session(ana, "Marta Kowalska")
    note = open_note(ana)
    save = ana.get_by_role("button", name="Team note")

    note.fill("@Mia, look")
    save.click()
    expect(ana.locator("#alerts")).to_contain_text("Mia cannot see this session")
    expect(note).to_have_value("@Mia, look")

    note.fill("Write to a@mia.example, ")
    note.press_sequentially("@mi")
    options = ana.get_by_role("listbox", name="Colleagues to mention").get_by_role("option")
    expect(options.filter(has_text="Mia")).to_have_text(
        ["Mia Zoë", "Mia Cannot see this session"])
    assert violations(ana) == []
    note.press_sequentially("a zoe")
    note.press("Enter")
    expect(note).to_have_value("Write to a@mia.example, @Mia Zoë ")
    save.click()
    expect(ana.locator(".log")).to_contain_text("Team note by you, mentioning Mia Zoë")

    # She was away, and more than a screenful has followed the note.
    inbox.customer_writes("Marta Kowalska", "A line\n" * 60, user=marta)
    mia = inbox.desk_of("Mia Zoë")
    mia.get_by_role("button", name="Mentions 1").click()
    entry = mia.get_by_role("dialog").get_by_role("link", name="Marta Kowalska")
    expect(entry).to_contain_text("Write to")
    assert violations(mia) == []
    entry.click()
    expect(mia.locator(".remark")).to_be_in_viewport()
    expect(mia.get_by_role("button", name="Mentions")).to_have_count(0)

    mia.get_by_role("link", name="Waiting").click()
    note.fill("＠mia zoë请看\nسلام دنیا!")
    save.click()
    expect(mia.locator(".toast")).to_contain_text("You were mentioned: Marta Kowalska")
    assert mia.evaluate(DIRECTIONS, ".toast") == ["rtl"]
    mia.get_by_role("button", name="Mentions 1").click()
    expect(entry).to_be_visible()
    assert mia.evaluate(DIRECTIONS, ".mentions .text") == ["rtl"]
    mia.get_by_role("button", name="Mark all as read").click()
    expect(mia.get_by_role("dialog")).to_have_count(0)
    assert inbox.api_of("Mia Zoë").get("/api/v1/me/mentions")["items"] == []


NAMED = """async ([texts, names, others]) => {
    const { AT, namedAt } = await import('/assets/inbox/composer/mentionnames.js');
    const colleagues = names.map((name) => ({ name }));
    return Object.fromEntries(texts.map((text) => [text, [...text.matchAll(AT)].flatMap(
        ({ index }) => namedAt(text.slice(index + 1), colleagues, others).map(({ name }) => name),
    ).join()]));
}"""
COLLEAGUES = [
    "Liam", "Jo", "Sean", "Sean O", "Sean O’Hara", "Ana", "Ana Maria Silva", "Mary-Kate", "Mary",
    "Hà", "Hạ", "Zoë", "Иван", "राम", "李", "李明", "安娜", "アン", "민수", "علی", "Νίκος",
]
MENTIONS = {
    "@Liam": "Liam", "(@liam), @Jo.": "Liam,Jo", "@Liam Please look": "Liam", "@Jo/@Ana": "Jo,Ana",
    "@Liam I'm away": "Liam", "@Liam’s order": "Liam", "@Jo - yours": "Jo", "@Jo—yours": "Jo",
    "@Liam, O'Neil called": "Liam", "@Liam\nO'Neil called": "Liam", "@zoe": "Zoë", "@Hạ": "Hạ",
    "@Sean O'Hara": "Sean O’Hara", "@sean\u00a0 oʼhara": "Sean O’Hara", "@Mary‑Kate": "Mary-Kate",
    "请＠李明看": "李明", "@Jo请看": "Jo", "@Joช่วยดู": "Jo", "@アンさん": "アン", "@민수님": "민수",
    "@राम देखो": "राम", "@ΝΙΚΟΣ": "Νίκος", "@Иван, глянь": "Иван", "https://a.example，@Jo": "Jo",
    **dict.fromkeys([
        "@Liam O'Neil", "@Liam O’Neil", "@Liam McKay", "@Liam Smith-Jones", "@Liam Walsh",
        "@Sean O'Neil", "@Ana Maria", "@jo_shop", "@jo_", "@jo2", "@Joe", "@Jo-Ann", "@Jo’Anne",
        "@jo.shop", "@jo+shop", "@jo@social.example", "a@jo", "josé@jo", "иван@jo", "a+@jo",
        "张三@jo.example", "https://video.example/@jo", "@Иванов", "@Иван_shop", "@रामा", "@李强",
        "@安娜·王", "@アンナ", "@민수정", "@علی\u200cرضا"], ""),
}


def test_a_mention_is_a_whole_name(inbox):
    assert inbox.ana.evaluate(NAMED, [list(MENTIONS), COLLEAGUES, ["Liam Walsh"]]) == MENTIONS


def test_a_longer_name_or_a_handle_notifies_nobody_else(inbox):
    for name in ("Liam", "Liam O’Neil", "Jo", "Marta"):
        inbox.add_agent(name, permissions=("view", "reply"))
    page = inbox.open_chat().page
    note = open_note(page)
    note.fill("@Liam O'Neil: @Marta Kowalska is @jo_shop")
    note.press("Control+Enter")
    expect(page.locator(".log")).to_contain_text("Team note by you, mentioning Liam O’Neil")
    for name in ("Liam", "Jo", "Marta"):
        assert inbox.api_of(name).get("/api/v1/me/mentions")["items"] == []


def test_a_picked_colleague_is_notified_whatever_word_follows(inbox):
    inbox.add_agent("Liam", permissions=("view", "reply"))
    page = inbox.open_chat().page
    note = open_note(page)
    note.press_sequentially("@Li")
    page.get_by_role("option", name="Liam").click()
    note.press_sequentially("MacBook is broken")
    note.press("Control+Enter")
    expect(page.locator(".log")).to_contain_text("mentioning Liam")
    note.press_sequentially("@Liam O'Neil called")
    note.press("Control+Enter")
    expect(page.locator(".log")).to_contain_text("O'Neil called")
    assert len(inbox.api_of("Liam").get("/api/v1/me/mentions")["items"]) == 1
