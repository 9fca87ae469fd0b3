"""The explanation of a waiting session, and its fixes."""

import datetime

import accessibility
from driver.waiting import wait_until
from playwright.sync_api import expect
from presence import stay_online


def configure(office, **settings):
    return office.admin.put(f"/api/v1/projects/{office.project}", settings)


def detail(office, session):
    return office.admin.get(f"/api/v1/sessions/{session}")


def show(office, page, session):
    page.goto(f"{office.url}/#/waiting/{session}")
    return page.locator(".panel .why")


def arrives(office, page, text="Hello"):
    """Opens a new customer's session. Returns its ID and its card."""
    session = office.session_of(office.customer_writes("Tom Okafor", text))["id"]
    return session, show(office, page, session)


def apply(card, change):
    """Clicks the button of a release, which may be behind the disclosure."""
    button = card.get_by_role("button", name=f"Apply: {change}", include_hidden=True)
    expect(button).to_be_attached()
    if not button.is_visible():
        card.get_by_text("more fix").click()
    button.click()


def test_outside_business_hours_it_says_when_the_project_opens(office):
    office.add_agent("Mia", permissions=("reply", "manage"))
    page = office.desk_of("Mia", timezone_id="UTC")
    day = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=3)
    week = [{"day": f"{day:%a}".lower(), "from": "09:00", "to": "17:00"}]
    configure(office, hours={"zone": "UTC", "outside": "hold", "week": week})
    project = f"/api/v1/projects/{office.project}"
    wait_until("the hours apply", lambda: office.admin.get(project)["hoursKnownUntil"])
    session, card = arrives(office, page)
    summary = card.locator(".why-summary p")
    expect(summary).to_contain_text([f"outside business hours. It opens on {day:%A}"])
    expect(summary).to_contain_text("09:00")
    assert accessibility.violations(page) == []

    configure(office, hours={"zone": "UTC", "outside": "hold", "week": []})
    page.reload()
    expect(summary).to_contain_text("no opening is coming up")
    expect(card.locator("[data-release=time]")).to_have_count(0)
    apply(card, "Assign sessions outside business hours.")
    expect(card).to_have_count(0)
    assert detail(office, session)["owner"]["name"] == "Mia"
    page.get_by_role("button", name="Undo").click()
    expect(page.get_by_text("Change undone")).to_be_visible()
    assert office.admin.get(project)["hours"]["outside"] == "hold"


def test_each_setting_that_holds_a_session_is_fixed_and_undone_with_one_click(office):
    ana = office.add_agent("Ana", newPerMinute=0)
    wei = office.add_agent("Wei")
    stay_online(office, "Ana")
    page = office.desk_of_admin()
    project, account = f"/api/v1/projects/{office.project}", f"/api/v1/agents/{ana}"

    def members(**changes):
        office.admin.put(f"{project}/members", [
            office.members[1], {**office.members[0], "tags": ["de"], **changes}])

    def settings():
        found = {**office.admin.get(project), "limit": office.admin.get(account)["openLimit"]}
        del found["openSessions"]
        return {name: value for name, value in found.items() if not name.lower().endswith("etag")}

    def check(change):
        before = settings()
        session, card = arrives(office, page)
        apply(card, change)
        wait_until(change, lambda: detail(office, session)["owner"])
        page.locator(".notice", has_text=change).get_by_role("button", name="Undo").click()
        wait_until("the undo", lambda: settings() == before)
        # Without the Reply permission, the session is back in the queue.
        office.admin.post(f"{project}/customers/{detail(office, session)['customer']['id']}/block",
                          {"blocked": True})

    configure(office, claimOnly=True)
    check("Turn on automatic assignment.")
    configure(office, claimOnly=False, scope="specifiedAgents")
    members(inScope=False)
    check("Add Ana to the agent scope.")
    members(permissions=["view"])
    check("Give Ana the Reply permission.")
    members()
    configure(office, seats=1)
    check("Increase the number of seats to 2.")
    configure(office, seats=0, openLimit=1)
    office.customer_writes("Marta Kowalska", "I keep Ana busy")
    check("Remove the project's limit of open sessions.")
    configure(office, openLimit=0)
    office.admin.put(account, {"openLimit": 1})
    check("Raise Ana's limit of open sessions to 2.")
    office.admin.put(account, {"openLimit": 0})
    office.api_of("Ana").put("/api/v1/me/presence", {"away": True})
    check("Assign to offline agents when nobody is online.")

    office.api_of("Ana").put("/api/v1/me/presence", {"away": False})
    pool = office.admin.post(f"{project}/pools", {"name": "VIP", "only": {"agents": [wei]}})["id"]
    link = office.admin.post(
        "/api/v1/links", {"name": "V", "project": office.project, "pool": pool})
    target = page.request.get(f"{office.url}/{link['code']}", max_redirects=0).headers["location"]
    session, card = arrives(office, page, "/start " + target.split("start=")[1])
    apply(card, "Add Ana to this session's pool.")
    wait_until("assigned from the pool", lambda: detail(office, session)["owner"])
    office.admin.put(f"/api/v1/pools/{pool}", {"name": "Renamed"})
    page.locator(".notice", has_text="pool").get_by_role("button", name="Undo").click()
    expect(page.get_by_text("The settings have been changed again since.")).to_be_visible()
    assert office.admin.get(f"/api/v1/pools/{pool}")["only"]["agents"] == [wei, ana]


def test_an_outdated_fix_never_lowers_a_limit(office):
    ana = office.add_agent("Ana", openLimit=1)
    stay_online(office, "Ana")
    page = office.desk_of_admin()
    office.customer_writes("Marta Kowalska", "I keep Ana busy")
    _, card = arrives(office, page)
    expect(card).to_contain_text("At capacity: 1 of 1 open")

    def raise_first(route):
        office.admin.put(f"/api/v1/agents/{ana}", {"openLimit": 10})
        route.continue_()

    page.route(f"**/agents/{ana}", raise_first, times=1)
    apply(card, "Raise Ana's limit of open sessions to 2.")
    expect(page.get_by_text("Not applied")).to_be_visible()
    assert office.admin.get(f"/api/v1/agents/{ana}")["openLimit"] == 10


def test_an_agent_reads_in_chinese_who_can_fix_it_and_ends_their_own_absence(office):
    office.add_agent("Ana")
    page = office.desk_of("Ana", locale="zh-CN")
    office.api_of("Ana").put("/api/v1/me/presence", {"away": True})
    office.customer_writes("Marta Kowalska", "I was first")
    session, card = arrives(office, page)
    expect(card.locator(".why-summary p")).to_have_text(
        ["目前没有客服可以接待此会话。", "前面还有 1 个会话在排队。"])
    expect(card.locator(".refused")).to_contain_text("离开")
    expect(card.locator("[data-release=assignedOffline]")).to_contain_text("主管可以执行此操作")
    card.get_by_role("button").click()
    expect(card).to_have_count(0)
    assert detail(office, session)["owner"]["name"] == "Ana"


def test_a_manager_always_has_a_fix(office):
    configure(office, claimOnly=True)
    page = office.desk_of_admin()
    session, card = arrives(office, page)
    expect(card.locator(".why-summary p")).to_contain_text(["no agents", "must claim"])
    card.get_by_role("button", name="Join as an agent and take it").click()
    expect(card).to_have_count(0)
    assert detail(office, session)["owner"]["id"] == office.admin.get("/api/v1/me")["agent"]["id"]

    office.add_agent("Ana")
    office.add_agent("Wei")
    session, card = arrives(office, page)
    card.get_by_label("Agent for this session").select_option("Wei")
    expect(card).to_contain_text("Overrides: Never signed in")
    card.get_by_role("button", name="Assign now").click()
    expect(page.locator(".panel .card", has_text="Why Wei?")).to_contain_text("chosen manually")
    assert detail(office, session)["decision"]["override"]
