"""The page "What if", from a new installation on."""

from driver.waiting import wait_until
from inbox.presence import stay_online
from playwright.sync_api import expect


def test_the_defaults_always_give_an_answer_and_changes_are_compared(office):
    office.add_agent("Ana")
    wei = office.add_agent("Wei")
    path = f"/api/v1/projects/{office.project}/what-if"
    page = office.desk_of_admin(at="#/admin/whatif")
    run = page.get_by_role("button", name="Run simulation")
    alert = page.locator("form.card").get_by_role("alert")
    run.click()
    expect(page.get_by_text("No sessions to replay yet")).to_be_visible()

    def replayed():
        answer = office.admin.attempt("POST", f"{path}?fit=1", {"from": "2020-01-01T00:00:00Z"})
        return answer.status == 200 and answer.json()

    stay_online(office, "Ana")
    stay_online(office, "Wei")
    wait_until("the journal has begun", replayed)
    users = [office.customer_writes(name, "Hello") for name in ("One A", "Two B")]
    first = office.session_of(users[0])
    wait_until("the journal has both", lambda: replayed()["asItWas"]["assigned"] == 2)
    assert replayed()["from"][:19] == first["openedAt"][:19]
    run.click()
    result = page.get_by_role("region", name="Result")
    expect(result).to_contain_text("Every session would have been assigned the same way.")
    expect(result).to_contain_text("The period starts later than requested")

    page.get_by_label("Routing mode", exact=True).select_option("Online first")
    page.get_by_label("Seats").fill("2")
    page.get_by_label("Assign to offline agents").select_option("After a delay")
    page.get_by_role("spinbutton", name="Delay").fill("1.5")
    page.get_by_label("Unit", exact=True).select_option("hours")
    page.get_by_label("Open sessions for Wei").fill("5")
    page.get_by_role("checkbox", name="Ana").uncheck()
    with page.expect_request("**/what-if?*") as sent:
        run.click()
    changes = sent.value.post_data_json["changes"]
    assert [each["agent"] for each in changes.pop("members")] == [wei]
    assert changes == {"mode": "onlineFirst", "seats": 2, "assignOffline": {"afterSeconds": 5400},
                       "agents": [{"agent": wei, "openLimit": 5}]}
    expect(result).to_contain_text("1 session would have been assigned differently.")
    expect(page.get_by_role("region", name="Sessions per agent").locator("tbody td")).to_have_text(
        ["Ana", "1", "0", "−1", "Wei", "1", "2", "+1"])
    expect(page.get_by_role("link", name=first["id"], exact=True)).to_have_attribute(
        "href", f"#/all/{first['id']}")

    page.get_by_label("To", exact=True).fill("2020-01-02T00:00")
    run.click()
    expect(alert).to_have_text("The start must be in the past and before the end.")
    page.get_by_label("From", exact=True).fill("2020-01-01T00:00")
    run.click()
    expect(page.get_by_text("No routing history for this period")).to_be_visible()
    expect(alert).to_have_count(0)
