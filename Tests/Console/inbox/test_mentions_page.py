"""Mentions in team notes: the picker, the notification and the list of unread ones."""

from accessibility import violations
from playwright.sync_api import expect
from reading import DIRECTIONS
from steps import open_session


def test_a_mention_reaches_a_colleague_who_may_see_the_session(inbox):
    inbox.add_agent("Mia Zoë", permissions=("view", "reply"))
    inbox.add_agent("Mia")
    ana = inbox.ana
    marta = inbox.customer_writes("Marta Kowalska", "Hello")
    open_session(ana, "Marta Kowalska")
    note = ana.get_by_role("textbox", name="About this session")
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
