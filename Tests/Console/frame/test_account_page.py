"""The account page, and preferences that are stored with the account."""

from driver.api import Api
from driver.waiting import wait_until
from playwright.sync_api import expect

PATH = "/api/v1/me/preferences"


def test_preferences_follow_the_account_and_not_the_browser(office):
    office.add_agent("Ana")
    office.add_agent("Wei")
    page = office.desk_of("Ana", at="#/admin/account")
    tab = page.context.new_page()
    tab.goto(f"{office.url}/#/admin/account")
    expect(tab.get_by_label("Theme")).to_have_value("auto")
    page.get_by_label("Theme").select_option("Dark")
    expect(tab.locator("html")).to_have_attribute("data-theme", "dark")
    expect(tab.get_by_label("Theme")).to_have_value("dark")
    tab.close()
    page.get_by_label("Send messages with").select_option("no")
    page.get_by_label("Time zone").select_option("Asia/Tokyo")
    page.get_by_label("Use single-key shortcuts").uncheck()
    page.get_by_label("Language", exact=True).select_option("简体中文")
    expect(page.get_by_role("heading", name="偏好设置")).to_be_visible()
    ana = office.api_of("Ana")
    wait_until("the account has the preferences", lambda: ana.get("/api/v1/me")["preferences"] == {
        "theme": "dark", "enterSends": "no", "zone": "Asia/Tokyo", "shortcuts": "no",
        "language": "zh"})

    other = office.desk_of("Ana", at="#/admin/account")
    expect(other.get_by_label("发送消息按键")).to_have_value("no")
    expect(other.locator("html")).to_have_attribute("data-theme", "dark")
    other.locator(".who").click()
    other.get_by_role("button", name="退出登录", exact=True).click()
    office.sign_in(other, office.agents["Wei"], f"{office.agents['Wei']}-password")
    expect(other.get_by_label("Send messages with")).to_have_value("yes")
    expect(other.locator("html")).to_have_attribute("data-theme", "auto")


def test_the_language_is_chosen_at_sign_in_and_the_password_is_changed(office):
    office.add_agent("Ana")
    login = office.agents["Ana"]
    page = office.page(at="#/admin/account")
    page.get_by_label("Language", exact=True).select_option("简体中文")
    expect(page.get_by_role("heading", name="登录 Roundhouse")).to_be_visible()
    office.sign_in(page, login, f"{login}-password")

    def change(first, second):
        page.get_by_label("新密码").fill(first)
        page.get_by_label("再次输入密码").fill(second)
        page.get_by_role("button", name="修改密码").click()

    change("short", "short")
    expect(page.locator("form .said")).to_contain_text("至少需要 8 个字符")
    change("a new password", "another password")
    expect(page.locator("form .said")).to_contain_text("不一致")
    page.route("**/api/v1/agents/*", lambda route: route.fulfill(status=503, json={
        "code": "overloaded", "title": "Overloaded", "detail": "Too much work."}), times=1)
    change("a new password", "a new password")
    expect(page.locator("form .said")).to_have_text("节点过载。 请稍后重试。")
    page.get_by_role("button", name="修改密码").click()
    expect(page.locator(".notice")).to_contain_text("密码已修改")
    ana = Api(office.url)
    ana.sign_in(login, "a new password")
    assert ana.get("/api/v1/me")["preferences"] == {"language": "zh"}
    page.reload()
    expect(page.locator(".belief")).to_have_text("在线")


def test_the_api_merges_bounds_and_keeps_preferences_without_auditing_them(office):
    def put(preferences):
        return office.admin.attempt("PUT", PATH, {"preferences": preferences})

    office.cluster.settle()
    audit = office.admin.get("/api/v1/audit")["items"]
    put({"a": "1", "b": "2"})
    assert put({"a": "", "c": "3"}).json() == {"preferences": {"b": "2", "c": "3"}}
    for bad in ({"": "x"}, {"n" * 65: "x"}, {"a": "é" * 33}, {"a": 1},
                {str(number): "x" for number in range(63)},
                {str(number): "" for number in range(65)}):
        assert put(bad).status == 422
    office.cluster[1].stop()
    office.cluster.start()
    assert office.admin.get("/api/v1/me")["preferences"] == {"b": "2", "c": "3"}
    office.cluster.settle()
    assert office.admin.get("/api/v1/audit")["items"] == audit
