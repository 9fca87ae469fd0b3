"""The project list and the tabs of a project's settings."""

import re

import pytest
from accessibility import violations
from playwright.sync_api import expect


def open_tab(office, tab, **options):
    return office.desk_of_admin(at=f"#/admin/projects/{office.project}/{tab}", **options)


def go(page, tab):
    page.get_by_role("navigation", name="Project settings").get_by_role("link", name=tab).click()


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def field(page, label):
    return page.get_by_label(label, exact=True)


def save(page):
    button(page, "Save").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()


def refused(page, control, words):
    """Saves, and expects an error at a control."""
    button(page, "Save").click()
    expect(control).to_have_accessible_description(re.compile(words))
    expect(control).to_have_attribute("aria-invalid", "true")


def stored(office, part=""):
    return office.admin.without_index().get(f"/api/v1/projects/{office.project}{part}")


def drag(page, start, end):
    page.mouse.move(*start)
    page.mouse.down()
    page.mouse.move(*end, steps=3)
    page.mouse.up()


def point(element, across=0.5, down=0.5):
    box = element.bounding_box()
    return box["x"] + box["width"] * across, box["y"] + box["height"] * down


def test_the_list_leads_to_settings_that_save_only_what_was_edited(office):
    path = f"/api/v1/projects/{office.project}"
    office.admin.put(path, {"goneSeconds": 3601, "assignOffline": {"afterSeconds": 90}})
    page = office.desk_of_admin(at="#/admin/projects")
    card = page.locator(".ps-projects li")
    expect(card).to_contain_text(f"@{office.bots[office.project]}")
    expect(card).to_contain_text("Round robin")
    expect(card.get_by_role("link", name="problem")).to_have_attribute(
        "href", f"#/admin/projects/{office.project}/checkup")
    expect(page.get_by_role("link", name="New project")).to_have_attribute("href", "#/admin/setup")
    card.get_by_role("link", name=f"Desk {office.run}").click()
    sent = []
    page.on("request", lambda r: sent.append(r.post_data_json) if r.method == "PUT" else None)

    field(page, "Project name").fill("Shop")
    field(page, "Keep link clicks for: unit").select_option("days")
    refused(page, field(page, "Keep link clicks for"), "Enter a duration")
    field(page, "Keep link clicks for").fill("30")
    button(page, "Save").dblclick()
    button(page, "Save and delete").click()
    expect(page.get_by_role("heading", name="Shop", level=1)).to_be_visible()
    assert sent == [{"name": "Shop", "clickRetentionDays": 30}]
    field(page, "Bot username").fill("no")
    refused(page, field(page, "Bot username"), "such as shop_bot")
    button(page, "Discard").click()

    go(page, "Routing")
    expect(field(page, "Delay")).to_have_value("90")
    expect(field(page, "Choose among online agents")).to_be_hidden()
    field(page, "Mode").select_option("Online first")
    field(page, "Choose among online agents").select_option("At random")
    field(page, "Delay: unit").select_option("minutes")
    field(page, "Hidden tab counts as online for: unit").select_option("No time limit")
    save(page)
    field(page, "Claim only").check()
    expect(field(page, "Mode")).to_be_hidden()
    field(page, "Messages per customer per minute").fill("30")
    save(page)

    go(page, "Automation")
    expect(page.locator(".ps-setting label:visible")).to_have_text(
        ["Reassign without a first reply after", "Reassign from absent agents after"])
    expect(field(page, "Reassign without a first reply after")).to_have_value("5")
    more = page.get_by_text("More settings")
    more.click()
    expect(field(page, "Also reassign from agents who are away or idle")).to_be_checked()
    expect(field(page, "Auto-complete after")).to_have_value("24")
    expect(field(page, "Auto-complete after: unit")).to_have_value("hours")
    field(page, "Auto-complete after: unit").select_option("Never")
    field(page, "Reassign without a first reply after: unit").select_option("minutes")
    field(page, "Reassign without a first reply after").fill("1.5")
    field(page, "Maximum reassignments").fill("")
    more.click()
    expect(field(page, "Maximum reassignments")).to_be_hidden()
    refused(page, field(page, "Maximum reassignments"), "0 to 100")
    expect(page.locator(".ps-error")).to_be_visible()
    assert violations(page) == []
    field(page, "Maximum reassignments").fill("3")
    # A saved change stays saved when the account cannot be read afterwards.
    page.route("**/api/v1/me", lambda route: route.abort())
    save(page)
    expect(field(page, "Maximum reassignments")).to_be_visible()
    expected = {
        "mode": "onlineFirst", "balance": "random", "assignOffline": {"afterSeconds": 5400},
        "hiddenGraceSeconds": None, "claimOnly": True, "messagesPerMinute": 30,
        "autoCompleteSeconds": None, "firstReplySeconds": 90, "firstReplyMoves": 3,
        "goneSeconds": 3601, "clickRetentionDays": 30}
    project = stored(office)
    assert {name: project.get(name) for name in expected} == expected


@pytest.mark.quick
def test_unsaved_edits_and_concurrent_changes_are_protected(office):
    page = open_tab(office, "team")
    seats = field(page, "Seats")
    seats.fill("2")
    for leave in (lambda: go(page, "Routing"), lambda: page.evaluate("location.hash = '#/mine'")):
        leave()
        page.get_by_role("dialog").get_by_role("button", name="Cancel").click()
        expect(page).to_have_url(re.compile("/team$"))
        expect(seats).to_have_value("2")
    page.once("dialog", lambda dialog: dialog.dismiss())
    with page.expect_event("dialog") as asked:
        page.evaluate("setTimeout(() => location.reload())")
    assert asked.value.type == "beforeunload"

    office.admin.put(f"/api/v1/projects/{office.project}", {"seats": 4})
    button(page, "Save").click()
    alert = page.locator(".ps-savebar").get_by_role("alert")
    expect(alert).to_contain_text("Seats: No limit → 4")
    expect(seats).to_have_value("2")
    alert.get_by_role("button").click()
    expect(seats).to_have_value("4")
    seats.fill("3")
    save(page)
    seats.fill("9")
    go(page, "Routing")
    button(page, "Discard changes").click()
    expect(field(page, "Mode")).to_be_visible()
    assert stored(office)["seats"] == 3


def test_a_manager_orders_and_tags_the_team_and_makes_a_pool(office):
    office.add_agent("Mia", permissions=("manage",))
    ana, wei = office.add_agent("Ana"), office.add_agent("Wei")
    office.admin.post("/api/v1/agents", {
        "login": "noor", "name": "Noor", "password": "noor-password", "isAdmin": False})
    page = office.desk_of("Mia", at=f"#/admin/projects/{office.project}/team", height=1300)
    rows, names = page.locator(".ps-roster > li"), page.locator(".ps-name .title")
    handle = page.get_by_role("button", name="Reorder Wei")
    drag(page, point(handle), point(rows.first, down=0.1))
    expect(names).to_have_text(["Wei", "Mia", "Ana"])
    handle.press("ArrowDown")
    expect(handle).to_be_focused()
    button(page, "Move Ana up").click()
    expect(names).to_have_text(["Mia", "Ana", "Wei"])
    button(page, "Move Wei up").click()
    field(page, "Account to add").select_option("Noor")
    button(page, "Add member").click()
    field(page, "Seats").fill("2")
    expect(rows.last).to_contain_text("No seat")
    field(page, "Agent scope").select_option("Specified agents")
    field(page, "Wei: In scope").uncheck()
    field(page, "Ana: Manage").check()
    field(page, "Ana: Skills").fill("Billing")
    for language in ("German", "French", "Brazilian Portuguese"):
        button(page, "Ana: Add language").click()
        field(page, "Language").select_option(label=language)
        button(page.get_by_role("dialog"), "Add language").click()
    button(page, "Remove French").click()
    save(page)
    project = stored(office)
    members = {each["agent"]["name"]: each for each in project["members"]}
    assert list(members) == ["Mia", "Wei", "Ana", "Noor"]
    assert (project["seats"], project["scope"]) == (2, "specifiedAgents")
    assert set(members["Ana"]["tags"]) == {"billing", "lang:de", "lang:pt-br"}
    assert "manage" in members["Ana"]["permissions"] and not members["Wei"]["inScope"]

    go(page, "Pools")
    button(page, "New pool").click()
    field(page, "Pool name").fill("Billing")
    button(page, "Create pool").click()
    expect(page.get_by_role("dialog")).to_contain_text("Choose at least one member")
    assert violations(page) == []
    page.keyboard.press("Escape")
    page.get_by_role("dialog", name="Discard unsaved").get_by_role("button", name="Cancel").click()
    button(page, "Add language").click()
    picker = page.get_by_role("dialog", name="Add language")
    picker.get_by_role("combobox").select_option(label="German")
    button(picker, "Add language").click()
    expect(page.get_by_role("dialog", name="New pool")).not_to_contain_text("Choose at least")
    field(page, "Member tags").fill("billing")
    button(page, "Create pool").click()
    expect(page.get_by_role("row", name="Billing")).to_contain_text("German")
    assert set(stored(office, "/pools")["items"][0]["only"]["tags"]) == {"billing", "lang:de"}
    expect(page.get_by_role("row", name="Billing")).to_contain_text("Ana")
    button(page, "Edit Billing").click()
    page.get_by_role("checkbox", name="Wei").check()
    field(page, "Open to the whole team after: unit").select_option("minutes")
    field(page, "Open to the whole team after").fill("5")
    button(page, "Save").click()
    expect(page.get_by_role("row", name="Billing")).to_contain_text("5 min")
    assert {each["id"] for each in stored(office, "/pools")["items"][0]["members"]} == {ana, wei}
    button(page, "Delete Billing").click()
    button(page, "Delete").click()
    expect(page.get_by_text("No pools yet")).to_be_visible()

    office.customer_writes("Marta Kowalska", "Hello")
    session = "/api/v1/sessions/" + office.admin.get("/api/v1/sessions?list=all")["items"][0]["id"]
    version = office.admin.get(session)["version"]
    office.api_of("Ana").post(f"{session}/claim", {"version": version})
    go(page, "Team")
    button(page, "Remove Ana").click()
    field(page, "Hand open sessions to").select_option("Wei")
    save(page)
    assert office.admin.get(session)["owner"]["id"] == wei


def test_hours_are_painted_and_typed_and_start_in_the_browsers_zone(office):
    page = open_tab(office, "hours", timezone_id="Europe/Vienna", height=1300)
    field(page, "Use business hours").check()
    expect(field(page, "Time zone")).to_have_value("Europe/Vienna")
    field(page, "Friday: opens").fill("21:10")
    field(page, "Friday: closes").fill("2")
    days = page.locator(".ps-track")
    drag(page, point(days.nth(5), 10.2 / 24), point(days.nth(6), 13.7 / 24))
    drag(page, point(days.nth(0), 12.2 / 24), point(days.nth(0), 12.7 / 24))
    button(page, "Add a period on Tuesday").click()
    button(page, "Add holiday").click()
    refused(page, field(page, "Tuesday: opens").last, "Enter a time")
    expect(field(page, "Holiday date")).to_have_attribute("aria-invalid", "true")
    assert violations(page) == []
    assert stored(office)["hours"] is None
    field(page, "Tuesday: opens").last.fill("1830")
    field(page, "Tuesday: closes").last.fill("24:00")
    field(page, "Holiday date").fill("2030-12-25")
    save(page)
    hours = stored(office)["hours"]
    assert hours["zone"] == "Europe/Vienna" and hours["holidays"][0]["date"] == "2030-12-25"
    assert ["{day} {from}-{to}".format(**span) for span in hours["week"]] == [
        "mon 09:00-12:00", "mon 13:00-17:00", "tue 09:00-17:00", "tue 18:30-24:00",
        "wed 09:00-17:00", "thu 09:00-17:00", "fri 21:10-02:00", "sat 10:00-14:00",
        "sun 10:00-14:00"]
    # A browser can know a zone that the server's database lacks.
    field(page, "Time zone").evaluate("(menu) => menu.add(new Option('Mars/Olympus'))")
    field(page, "Time zone").select_option("Mars/Olympus")
    refused(page, field(page, "Time zone"), "does not know this time zone")
    field(page, "Use business hours").uncheck()
    save(page)
    assert stored(office)["hours"] is None


def test_messages_their_languages_and_tags_are_edited(office):
    office.admin.put(f"/api/v1/projects/{office.project}/desk", {
        "translations": {"outOfHours": {"de": "Geschlossen"}}})
    page = open_tab(office, "messages")
    field(page, "Welcome").fill("Hello {customer}")
    for tag in ("vip", "vip"):
        button(page, "Add tag").click()
        page.keyboard.type(tag)
    button(page, "Add canned reply").click()
    page.keyboard.type("Thanks")
    refused(page, field(page, "Reply text"), "Fill in")
    expect(field(page, "Tag name").last).to_have_accessible_description(re.compile("in use"))
    field(page, "Tag name").last.fill("refund")
    field(page, "Reply text").fill("Thank you")
    save(page)
    field(page, "Privacy notice").fill("We keep your messages.")
    save(page)
    desk = stored(office, "/desk")
    assert (desk["welcome"], desk["tags"]) == ("Hello {customer}", ["vip", "refund"])
    assert desk["cannedReplies"] == [{"name": "Thanks", "text": "Thank you"}]

    button(page, "Add language").first.click()
    expect(field(page, "Language").first).to_be_focused()
    field(page, "Text in this language").first.fill("你好")
    refused(page, field(page, "Language").first, "Choose a language")
    field(page, "Language").first.select_option(label="Other…")
    field(page, "Language code").fill("Chinese")
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("Enter a language code")
    field(page, "Language code").fill("zh-Hans")
    page.keyboard.press("Enter")
    expect(field(page, "Language").first.locator(":checked")).to_have_text("Simplified Chinese")
    assert violations(page) == []
    save(page)
    assert stored(office, "/desk")["translations"] == {
        "welcome": {"zh-hans": "你好"}, "outOfHours": {"de": "Geschlossen"}}
    button(page, "Remove language").first.click()
    save(page)
    desk = stored(office, "/desk")
    assert (desk["welcome"], list(desk["translations"])) == ("Hello {customer}", ["outOfHours"])


def test_moderation_rules_and_wallet_addresses_are_checked_and_saved(office):
    page = open_tab(office, "moderation")
    button(page, "Add rule").click()
    field(page, "Words or pattern").fill("赌" * 22)
    refused(page, field(page, "Words or pattern"), "66 bytes")
    field(page, "Words or pattern").fill("casino")
    field(page, "Action").select_option("Block")
    save(page)
    assert stored(office, "/moderation")["rules"] == [
        {"text": "casino", "match": "word", "direction": "both", "action": "block"}]
    button(page, "Remove rule").click()
    save(page)
    assert stored(office, "/moderation")["rules"] == []

    address = "TRqUrxAxPuiJEAhAqoFFaR4N94kLiNV1fw"
    field(page, "Other addresses").select_option("Block")
    button(page, "Add approved address").click()
    page.keyboard.type(address[:-1] + "x")
    refused(page, field(page, "Approved address"), "typing error")
    assert violations(page) == []
    field(page, "Approved address").fill(f" {address} ")
    save(page)
    assert stored(office, "/moderation")["wallets"] == {"action": "block", "approved": [address]}

    chinese = office.page(locale="zh-CN")
    expect(chinese.locator("#login")).to_be_visible()
    assert "未批准的 TRON 地址" in chinese.evaluate("""async () => {
        const { Problem } = await import('/assets/lib/api.js');
        const moderation = { rule: 'wallet:TRON' };
        return new Problem(422, { code: 'text_blocked', detail: 'English', moderation }).detail;
    }""")


def test_a_new_token_is_checked_with_telegram_before_it_is_saved(office):
    bot = office.bots[office.project]
    token = f"{bot.split('_')[1]}:{'n' * 35}"
    page = open_tab(office, "telegram")
    expect(page.locator(".ps-facts")).to_contain_text("Delivered to")
    versions = [stored(office)["etag"]]
    field(page, "New bot token").fill(token)
    refused(page, field(page, "New bot token"), "does not accept this token")
    assert stored(office)["etag"] == versions[0]
    office.standin.post(f"/standin/bots/{bot}/revoke", {"token": token})
    save(page)
    versions.append(stored(office)["etag"])

    office.standin.post(f"/standin/bots/{bot}/faults", {
        "method": "getMe", "effect": "fail", "code": 502, "count": 100})
    token = token[:-1] + "x"
    office.standin.post(f"/standin/bots/{bot}/revoke", {"token": token})
    field(page, "New bot token").fill(token)
    button(page, "Save").click()
    button(page, "Save anyway").click()
    expect(page.locator(".ps-savebar")).to_be_hidden()
    assert len({*versions, stored(office)["etag"]}) == 3
