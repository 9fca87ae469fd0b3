"""What managers are told, and a customer's sessions shown together."""

from playwright.sync_api import expect
from steps import open_session


def configure(office, **settings):
    office.admin.put(f"/api/v1/projects/{office.project}", settings)


def test_a_manager_is_told_who_gets_no_first_reply_and_finds_the_session(office):
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "manage"))
    configure(office, firstReplySeconds=1, firstReplyMoves=0)
    ana, mia = office.desk_of("Ana"), office.desk_of("Mia")
    # Most tests reduce motion. This toast must be usable after its animation too.
    mia.emulate_media(reduced_motion="no-preference")
    session = office.session_of(office.customer_writes("Marta Kowalska", "Hello?"))["id"]
    notice = mia.locator(".toast", has_text="No reply: Marta Kowalska")
    # A toast stays while the pointer is over it.
    notice.hover()
    expect(notice).to_contain_text("Hello?")
    expect(mia.locator(".tabs .alerted .count")).to_have_text("1")
    notice.get_by_role("button", name="View").click()
    expect(mia).to_have_url(f"{office.url}/#/alerted/{session}")
    expect(mia.locator(".session")).to_contain_text("No reply")
    expect(mia.locator(".head")).to_contain_text("No reply")
    expect(ana.locator(".session")).to_have_count(1)
    expect(ana.get_by_text("No reply")).to_have_count(0)
    for name, count in (("Mia", 1), ("Ana", 0)):
        assert office.api_of(name).get("/api/v1/session-counts")["items"][0]["alerted"] == count
    mia.reload()
    expect(mia.locator(".session")).to_have_count(1)


def test_a_new_session_shows_the_customers_earlier_one_above(inbox):
    configure(inbox, reopenSeconds=0)
    page = inbox.ana
    user = inbox.customer_writes("Marta Kowalska", "The first question")
    first = inbox.session_of(user)
    inbox.api_of("Ana").act(first, "complete")
    inbox.customer_writes("Marta Kowalska", "The second question", user)
    expect(page.locator(".session")).to_contain_text("The second question")
    open_session(page, "Marta Kowalska")
    expect(page.locator(".divider")).to_contain_text(first["id"])
    expect(page.locator(".message.theirs")).to_contain_text(
        ["The first question", "The second question"])
    expect(page.get_by_role("button", name="Earlier messages")).to_be_hidden()
