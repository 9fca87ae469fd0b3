"""Session retention in the console."""

from accessibility import violations
from playwright.sync_api import expect


def test_a_shorter_period_needs_confirmation_and_open_consoles_drop_the_session(office):
    office.add_agent("Ana")
    inbox = office.desk_of("Ana")
    session = office.session_of(office.customer_writes("Zoe", "Where is my parcel?"))
    office.admin.act(session, "complete")
    inbox.evaluate(f"location.hash = '#/completed/{session['id']}'")
    expect(inbox.locator(".session")).to_have_count(1)
    expect(inbox.locator(".log")).to_contain_text("Where is my parcel?")

    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/general")
    dialog = page.get_by_role("dialog")

    def save(amount, unit):
        page.get_by_label("Keep completed sessions for: unit").select_option(unit)
        page.get_by_label("Keep completed sessions for", exact=True).fill(amount)
        page.get_by_role("button", name="Save", exact=True).click()

    def saved():
        expect(page.locator(".ps-savebar")).to_be_hidden()
        return office.admin.get(f"/api/v1/projects/{office.project}")["sessionRetentionSeconds"]

    save("30", "days")
    expect(dialog).to_contain_text("completed more than 30 days ago will be deleted")
    expect(dialog).to_contain_text("That is 0 sessions now.")
    assert violations(page) == []
    dialog.get_by_role("button", name="Cancel").click()
    page.get_by_role("button", name="Discard").click()
    assert saved() is None
    page.route("**/data-loss", lambda route: route.abort(), times=1)
    save("30", "days")
    expect(dialog).to_contain_text("cannot be counted right now")
    dialog.get_by_role("button", name="Save and delete").click()
    assert saved() == 30 * 86_400
    save("90", "days")
    assert saved() == 90 * 86_400
    office.cluster.advance(2)
    save("1", "seconds")
    expect(dialog).to_contain_text("That is 1 session now.")
    dialog.get_by_role("button", name="Save and delete").click()
    assert saved() == 1

    expect(inbox.get_by_text("This session is not available")).to_be_visible()
    expect(inbox.locator(".session")).to_have_count(0)
    expect(inbox.get_by_text("Where is my parcel?")).to_have_count(0)
