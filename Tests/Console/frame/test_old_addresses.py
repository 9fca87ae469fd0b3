"""The addresses of released consoles, which people keep as bookmarks."""

from office import Office
from playwright.sync_api import expect

# The lists, the headings of pages and the names of a project's tabs in 0.2.0, and what 0.3.0 added.
LISTS = ["mine", "waiting", "completed", "all", "alerted"] + ["snoozed", "bot"]
PAGES = {
    "notes": "My notes", "board": "Live board", "numbers": "Reports",
    "assignments": "Assignment records", "links": "Magic links", "links/compare": "Magic links",
    "whatif": "What if", "projects": "Projects", "agents": "Agents", "tokens": "API tokens",
    "audit": "Audit log", "cluster": "Cluster", "account": "Account",
    "account/notifications": "Account", "setup": "New project", "projects/new": "New project",
} | {
    "customers": "Customers", "broadcasts": "Broadcasts", "broadcasts/new": "New broadcast",
    "ratings": "Ratings", "links/spend": "Magic links", "account/push": "Account",
    "account/translation": "Account"}
TABS = {
    "general": "General", "routing": "Routing", "team": "Team", "pools": "Pools",
    "hours": "Business hours", "automation": "Automation", "messages": "Messages",
    "moderation": "Moderation", "telegram": "Telegram", "webhooks": "Webhooks",
    "privacy": "Privacy", "checkup": "Checkup",
} | {
    "customers": "Customer profiles", "ratings": "Ratings", "translation": "Translation",
    "outcomes": "Outcomes", "conversions": "Conversions", "bot": "Bot program"}


def test_the_addresses_of_0_2_0_and_0_3_0_work_while_every_feature_is_off(office: Office) -> None:
    link = office.admin.post(
        "/api/v1/links", {"name": "Spring", "code": "spring", "project": office.project})["id"]
    page = office.desk_of_admin()

    def visit(address: str) -> None:
        page.evaluate("document.querySelector('main .pagebody')?.remove()")
        page.goto(f"{office.url}/#/{address}")

    for name in LISTS:
        visit(name)
        expect(page.locator(f"main a[href='#/{name}'][aria-current]")).to_be_visible()
    headings = PAGES | {f"links/{link}/{tab}": "Spring"
                        for tab in ("report", "settings", "qr", "telegram", "clicks")}
    headings |= {f"setup/{office.project}/{step}": "Set up"
                 for step in ("connect", "team", "mode", "test")}
    for address, heading in headings.items():
        visit(f"admin/{address}")
        expect(page.get_by_role("heading", level=1), address).to_contain_text(heading)
    for tab, name in TABS.items():
        visit(f"admin/projects/{office.project}/{tab}")
        expect(page.locator(".ps-tabs [aria-current]")).to_have_text(name)
        expect(page.locator(".ps-panel h2").first).to_be_visible()
        expect(page.locator(".trouble")).to_have_count(0)
