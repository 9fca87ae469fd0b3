"""The browser keeps no copy of a customer's file, and gets none after the agent's access ends."""

import pytest
from driver.waiting import wait_until
from steps import read_session

FETCH = """async (address) => {
    const response = await fetch(address);
    await response.blob();
    return response.status;
}"""
IS_CACHED = """(address) => fetch(address, {cache: 'only-if-cached', mode: 'same-origin'})
    .then((response) => response.ok, () => false)"""


@pytest.mark.parametrize("ending", ["sign-out", "erasure"])
def test_a_file_is_not_cached_and_needs_access(office, ending):
    office.add_agent("Ana")
    page = office.desk_of("Ana")
    project, user = f"/api/v1/projects/{office.project}", next(office.numbers)
    office.admin.post(f"{project}/webhook", {"url": office.url})
    office.standin.put(f"/standin/customers/{user}", {"first_name": "Marta"})
    office.standin.post(f"/standin/customers/{user}/send", {
        "bot": office.bots[office.project], "kind": "document", "size": 100})
    read_session(page, "Marta")
    file = page.locator(".message a[href*='/file']").first.get_attribute("href")
    assert [page.evaluate(FETCH, file) for _ in range(2)] == [200, 200]
    assert not page.evaluate(IS_CACHED, file)

    if ending == "erasure":
        office.admin.send("DELETE", f"{project}/customers/{user}")
        wait_until("the erasure", lambda: office.admin.attempt("GET", file).status == 404)
    else:
        page.get_by_role("button", name="settings and sign-out").click()
        page.get_by_role("button", name="Sign out").click()
        page.locator("#login").wait_for()
    assert page.evaluate(FETCH, file) == (404 if ending == "erasure" else 401)
