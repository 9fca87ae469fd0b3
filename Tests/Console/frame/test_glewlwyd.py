"""Company sign-in in a browser against a real provider, from the set-up to the loss of access."""

import pytest
from company import CHECK_SECONDS, RETRY_SECONDS
from company_sign_in import API, SETTINGS
from driver.waiting import wait_until
from glewlwyd import PASSWORD, running_glewlwyd
from playwright.sync_api import expect
from steps import open_session

BUTTON = "Sign in with your company account"


@pytest.fixture
def glewlwyd(tmp_path):
    with running_glewlwyd(tmp_path) as server:
        yield server


def button(where, name):
    return where.get_by_role("button", name=name, exact=True)


def sign_in_at_glewlwyd(page, login):
    # Glewlwyd resets its form whenever one of the page's first requests returns.
    page.locator("#username").wait_for()
    page.wait_for_load_state("networkidle")
    page.locator("#username").fill(login)
    page.locator("#password").fill(PASSWORD)
    page.locator("#loginbut").click()
    page.get_by_role("button", name="Continue").click()


def set_up(office, glewlwyd):
    page = office.desk_of_admin(at="#/admin/agents")
    page.get_by_role("link", name="Set up company sign-in").click()
    glewlwyd.add_client([page.get_by_label("Redirect URI", exact=True).input_value()])
    page.get_by_label("Issuer URL").fill(glewlwyd.issuer)
    page.get_by_label("Client ID").fill(glewlwyd.client_id)
    page.get_by_label("Client secret").fill(glewlwyd.client_secret)
    button(page, "Test sign-in").click()
    sign_in_at_glewlwyd(page, "ida")
    expect(page.get_by_text("it-staff")).to_be_visible()
    expect(page.get_by_text("refresh token")).to_have_count(0)
    button(page, "Turn on").click()
    button(page, "Add rule").click()
    page.get_by_label("Claim", exact=True).fill("groups")
    page.get_by_label("Claim value").fill("support")
    button(page.get_by_role("form", name="Access rules"), "Save").click()
    expect(page.get_by_text("Company sign-in saved")).to_be_visible()
    return page


def test_linking_does_not_reuse_the_session_of_the_test(new_office, glewlwyd):
    office = new_office(**SETTINGS)
    glewlwyd.add_user("ida", "it-staff")
    glewlwyd.add_user("olga", "staff")
    page = set_up(office, glewlwyd)
    page.get_by_role("link", name="Link your own account").click()
    button(page, "Link company account").click()
    page.get_by_label("Your password").fill(office.password)
    button(page, "Continue").click()
    sign_in_at_glewlwyd(page, "olga")
    expect(page.locator("dd")).to_have_text(["Olga", "olga@acme.example", office.login])
    button(page, "Link account").click()
    expect(page.get_by_text("Linked", exact=True)).to_be_visible()


def test_a_person_signs_in_by_group_and_loses_access_when_deleted(new_office, glewlwyd):
    office = new_office(**SETTINGS)
    glewlwyd.add_user("ida", "it-staff")
    glewlwyd.add_user("ana", "staff", "support")
    set_up(office, glewlwyd)

    page = office.page()
    button(page, BUTTON).click()
    sign_in_at_glewlwyd(page, "ana")
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    customer = office.customer_writes("Marta Kowalska", "Hello")
    open_session(page, "Marta Kowalska")
    account = f"{API}/agents/{office.session_of(customer)['owner']['id']}"

    def check(seconds, status, is_failing):
        office.cluster.advance(seconds + 1, step=seconds + 1)
        wait_until(f"Ana is {status}", lambda: (
            bool(office.admin.get(f"{API}/sso")["checkFailure"]) == is_failing
            and office.admin.get(account)["sso"]["status"] == status))

    # Glewlwyd refuses a disabled client's refresh exactly as it refuses a deleted user's.
    glewlwyd.change_client(enabled=False)
    check(CHECK_SECONDS, "checked", is_failing=True)
    glewlwyd.change_client(enabled=True)
    check(RETRY_SECONDS, "checked", is_failing=False)
    glewlwyd.delete_user("ana")
    check(CHECK_SECONDS, "suspended", is_failing=False)
    expect(button(page, BUTTON)).to_be_visible()
    assert office.session_of(customer)["owner"] is None
