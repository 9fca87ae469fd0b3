"""The note about the limit of new sessions per minute, wherever a team is set up."""

from accessibility import violations
from office import Office
from playwright.sync_api import expect


def test_the_invitation_and_the_setup_give_the_limit_of_a_new_account(office: Office) -> None:
    default = office.admin.get(f"/api/v1/agents/{office.add_agent('Ana')}")["newPerMinute"]
    page = office.desk_of_admin(at=f"#/admin/setup/{office.project}/team")
    note = page.locator("main .ratenote")
    expect(note).to_contain_text(f"Each agent gets at most {default} new sessions a minute")
    expect(note).to_contain_text("wait in the queue")
    expect(note).to_contain_text("Edit on the Agents page")
    page.get_by_role("button", name="Invite agent").click()
    expect(page.get_by_role("dialog")).to_contain_text(
        f"By default, an agent gets at most {default} new sessions a minute")
    assert violations(page) == []


def test_a_manager_sees_the_limits_of_the_members_who_reply(office: Office) -> None:
    office.add_agent("Ana", newPerMinute=10)
    office.add_agent("Wei", newPerMinute=0)
    office.add_agent("Mia", permissions=("manage",), newPerMinute=1)
    page = office.desk_of("Mia", at=f"#/admin/projects/{office.project}/team")
    note = page.locator(".ratenote")
    expect(note).to_contain_text("Some agents get at most 10 new sessions a minute")
    page.get_by_role("button", name="Remove Ana").click()
    expect(note).to_be_hidden()
