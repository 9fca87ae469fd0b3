"""Managers transfer, tag and complete several sessions at once."""

from datetime import UTC, datetime, timedelta

from accessibility import violations
from playwright.sync_api import expect
from steps import give_first_answer, tell_desk

NAMES = ["Ada One", "Ben Two", "Cy Three", "Di Four"]


def bar(page):
    return page.get_by_role("group", name="Selected sessions")


def results(page, title):
    """The lines of the dialog with the results, which is then closed."""
    dialog = page.get_by_role("dialog", name=title)
    expect(dialog).to_be_visible()
    lines = [" ".join(text.split()) for text in dialog.get_by_role("listitem").all_inner_texts()]
    dialog.get_by_role("button", name="Done").click()
    return lines


def test_sessions_that_changed_are_reported_and_fail_no_others(office):
    office.add_agent("Ana")
    tell_desk(office, tags=["vip"])
    users = [office.customer_writes(name, "Hello") for name in NAMES]
    page = office.desk_of_admin(at="#/waiting")
    page.get_by_role("button", name="Select sessions").click()
    page.get_by_role("checkbox", name=NAMES[0]).click()
    page.get_by_role("checkbox", name=NAMES[3]).click(modifiers=["Shift"])
    expect(bar(page)).to_contain_text("4 selected")
    assert violations(page) == []
    bar(page).get_by_role("button", name="Tag").click()
    page.get_by_role("button", name="Apply").click()
    assert len(results(page, "4 of 4 done")) == 4
    assert all(office.session_of(user)["tags"] == ["vip"] for user in users)

    page.locator(".session").first.press("Space")
    expect(bar(page)).to_contain_text("1 selected")
    page.keyboard.press("Control+a")
    expect(bar(page)).to_contain_text("4 selected")
    moved = office.session_of(users[0])
    office.admin.post(f"/api/v1/sessions/{moved['id']}/transfer",
                      {"version": moved["version"], "to": office.ids["Ana"], "confirm": True})
    office.customer_writes(NAMES[1], "Still there?", user=users[1])
    expect(page.get_by_role("checkbox", name=NAMES[1])).to_contain_text("Still there?")
    bar(page).get_by_role("button", name="Complete").click()
    page.get_by_role("dialog").get_by_role("button", name="Complete").click()
    assert results(page, "2 of 4 done") == [
        "Ada One Its agent or state changed after you selected it.",
        "Ben Two The customer wrote after you selected it.", "Cy Three Done", "Di Four Done"]
    assert [office.session_of(user)["state"] for user in users] == [
        "assigned", "unassigned", "completed", "completed"]
    expect(page.get_by_role("checkbox", name=NAMES[1])).to_be_checked()
    page.get_by_role("checkbox", name=NAMES[1]).press("Escape")
    expect(bar(page)).to_be_hidden()


def test_a_transfer_on_a_phone_needs_permission_and_confirmation(office):
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=("manage",))
    other = office.add_project("Other", claimOnly=True)
    office.admin.put(f"/api/v1/projects/{other}/members",
                     [{"agent": office.ids["Mia"], "permissions": ["view"]}])
    user = office.customer_writes(NAMES[0], "Hello")
    office.customer_writes(NAMES[1], "Hello", project=other)
    page = office.page(width=390, height=800, at="#/all", has_touch=True, is_mobile=True)
    office.sign_in(page, office.agents["Mia"], f"{office.agents['Mia']}-password")
    page.get_by_role("button", name="Select sessions").tap()
    for name in NAMES[:2]:
        page.get_by_role("checkbox", name=name).tap()

    def transfer(is_confirmed):
        bar(page).get_by_role("button", name="Transfer").tap()
        dialog = page.get_by_role("dialog")
        dialog.get_by_role("combobox").select_option(office.ids["Ana"])
        dialog.get_by_role("checkbox").set_checked(is_confirmed)
        dialog.get_by_role("button", name="Transfer").tap()

    transfer(False)
    assert results(page, "0 of 2 done")[0].startswith("Ada One The agent cannot take it")
    transfer(True)
    assert results(page, "1 of 2 done") == [
        "Ben Two You do not have permission for this session.", "Ada One Done"]
    assert office.session_of(user)["owner"]["name"] == "Ana"


def test_a_snooze_after_the_selection_is_not_ended(inbox):
    user = inbox.open_chat().user
    give_first_answer(inbox, inbox.ana, user)
    inbox.add_agent("Mia", permissions=("view", "manage"))
    page = inbox.desk_of("Mia", at="#/all")
    page.get_by_role("button", name="Select sessions").click()
    row = page.get_by_role("checkbox", name="Marta Kowalska")
    row.click()
    for hours, verb in enumerate(["Complete", "Transfer"], 1):
        session, shown = inbox.session_of(user), row.locator(".tags").text_content()
        until = f"{datetime.now(UTC) + timedelta(hours=hours):%FT%TZ}"
        inbox.admin.act(session, "snooze", until=until)
        expect(row.locator(".tags")).not_to_have_text(shown)
        bar(page).get_by_role("button", name=verb).click()
        page.get_by_role("dialog").get_by_role("button", name=verb).click()
        assert results(page, "0 of 1 done") == [
            "Marta Kowalska It was snoozed after you selected it."]
        assert "snoozedUntil" in inbox.session_of(user)
