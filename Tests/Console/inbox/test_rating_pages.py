"""Switching ratings on, a manager's notification of a poor one, and the report."""

from accessibility import check_both_themes
from driver.waiting import wait_until
from playwright.sync_api import expect

MARKUP = "<img src=x onerror=alert(1)> I waited for an hour, and nobody could find my order."


def rate(office, name, score, comment):
    """A new customer is answered by Ana, rates the session and comments."""
    user = office.customer_writes(name, "Where is my order?")
    ana, path = office.api_of("Ana"), f"/api/v1/sessions/{office.session_of(user)['id']}"
    ana.post(f"{path}/reply", {"text": "It is on its way."})
    ana.act(ana.get(path), "complete")
    bot = office.bots[office.project]
    button = office.standin.button(bot, user, f"{score} ★")
    chat = {"id": user, "type": "private"}
    office.webhook({"callback_query": {
        "id": str(next(office.numbers)), "chat_instance": "1", "data": button["data"],
        "from": {"id": user, "is_bot": False, "first_name": name},
        "message": {"message_id": button["message_id"], "date": 1, "chat": chat}}})
    prompt = wait_until("the prompt", lambda: office.standin.screen(bot, user)["force_reply"])
    office.customer_writes(
        name, comment, user, reply_to_message={"message_id": prompt, "date": 1, "chat": chat})


def test_a_manager_switches_ratings_on_and_follows_a_poor_one(office):
    office.add_agent("Ana")
    office.standin.configure(office.bots[office.project], rate_limited=False)
    page = office.desk_of_admin(at=f"#/admin/projects/{office.project}/ratings")
    report = page.get_by_role("navigation", name="Main").get_by_role("link", name="Ratings")
    page.get_by_label("Ask for ratings").check()
    expect(report).to_have_count(0)
    page.get_by_label("Ask after", exact=True).fill("0")
    page.get_by_label("Question", exact=True).fill("How was it, {customer}?")
    page.get_by_role("button", name="Save", exact=True).click()
    expect(report).to_be_visible()
    check_both_themes(page, "ratings-settings")

    rate(office, "Wei Chen", 5, "Very helpful")
    rate(office, "Marta Kowalska", 1, MARKUP)
    expect(page.get_by_text("Poor rating: Marta Kowalska")).to_be_visible()
    report.click()
    expect(page.locator(".tiles")).to_contain_text("2 of 2 answered")
    comments = page.get_by_role("region", name="Comments").locator("tbody tr")
    expect(comments).to_have_count(2)
    check_both_themes(page, "ratings-report")
    page.get_by_label("Score", exact=True).select_option("2")
    expect(comments).to_have_count(1)
    expect(comments).to_contain_text(MARKUP)

    page.evaluate("location.hash = '#/mine'")
    page.get_by_role("button", name="Mentions").click()
    page.get_by_role("dialog").get_by_role("link", name="Poor rating of Ana").click()
    log = page.locator(".log")
    for text in ("How was it, Marta Kowalska?", "Customer rated 1 out of 5", MARKUP):
        expect(log).to_contain_text(text)
    expect(page.get_by_role("button", name="Mentions")).to_have_count(0)
    check_both_themes(page, "ratings-conversation")
