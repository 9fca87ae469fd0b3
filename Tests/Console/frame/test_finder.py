"""The search over settings and pages."""

import re

from accessibility import violations
from office import Office
from playwright.sync_api import Locator, Page, expect

# The settings that the catalogue has and the index lacks, and each address with its titles.
INDEX = """async () => {
    const { TAB_CONTENTS, entries } = await import('/assets/admin/finder/index.js');
    const { t } = await import('/assets/lib/i18n.js');
    const { state } = await import('/assets/state/store.js');
    const texts = await (await fetch('/assets/locales/en/projects.json')).json();
    const names = Object.values(TAB_CONTENTS)
        .flatMap(({ rows = [], further = [] }) => [...rows, ...further]);
    const places = {};
    for (const { address, title } of entries(state.me.projects[0])) {
        const [path, query = ''] = address.split('?');
        const key = new URLSearchParams(query).get('find');
        (places[path] ??= []).push({ title, label: key && t(key) });
    }
    const missing = Object.keys(texts).filter((key) => key.startsWith('projects.label.')
        && !names.includes(key.split('.')[2]));
    return { missing, places };
}"""


def find(page: Page, words: str, button: str = "Find a setting") -> Locator:
    page.get_by_role("button", name=button).click()
    page.get_by_role("dialog").get_by_role("textbox").fill(words)
    return page.get_by_role("dialog").get_by_role("link")


def test_the_index_agrees_with_the_pages(office: Office) -> None:
    page = office.desk_of_admin()
    index = page.evaluate(INDEX)
    assert index["missing"] == [], "add these settings to admin/finder/index.js"
    for address, entries in index["places"].items():
        is_tab = "/projects/" in address
        pointed = {each["label"] for each in entries if each["label"]}
        if not is_tab and not pointed:
            continue
        page.evaluate("document.querySelector('main .pagebody')?.remove()")
        page.goto(f"{office.url}/{address}")
        page.locator("main :is(.ps-panel > :not(.quiet), .card)").first.wait_for()
        labels = set(page.locator("main :is(label, h2)").all_text_contents())
        assert pointed - labels == set(), f"{address} lacks these"
        if is_tab and not address.endswith(("/menu", "/checkup")):
            shown = page.locator(".card > h2, .ps-setting > div > label[for]").all_text_contents()
            assert set(shown) - {each["title"] for each in entries} == set(), (
                f"add these of {address} to admin/finder/index.js")


def test_the_keyboard_finds_a_setting_and_lands_in_it(office: Office) -> None:
    second = office.add_project("Shop")
    page = office.desk_of_admin(at=f"#/admin/projects/{second}/team")
    expect(page.get_by_role("heading", name="Shop")).to_be_visible()
    page.keyboard.press("Control+k")
    dialog = page.get_by_role("dialog", name="Find a setting")
    expect(dialog.get_by_role("textbox")).to_be_focused()
    page.keyboard.type("auto complete")
    expect(dialog.get_by_role("link").first).to_contain_text("Auto-complete after")
    assert violations(page) == []
    page.keyboard.press("ArrowDown")
    expect(dialog.get_by_role("link").first).to_be_focused()
    page.keyboard.press("ArrowUp")
    page.keyboard.press("Enter")
    expect(page.get_by_label("Auto-complete after", exact=True)).to_be_focused()
    expect(page).to_have_url(re.compile(f"projects/{second}/automation$"))

    find(page, "choose among online").first.click()
    expect(page.get_by_text("appears when the settings that it depends on")).to_be_visible()
    expect(page.locator(".revealed")).to_contain_text("Assignment")
    expect(find(page, "<b>xylophone")).to_have_count(0)
    expect(dialog).to_contain_text("Nothing found")


def test_hidden_features_are_found_and_tasks_lead_to_their_switch(office: Office) -> None:
    page = office.desk_of_admin()
    result = find(page, "attribution window").first
    expect(result).to_contain_text("Turned off")
    result.click()
    expect(page.get_by_label("Attribution window", exact=True)).to_be_focused()

    results = find(page, "")
    expect(results.locator(".title")).to_have_text(
        ["Import customers", "Build a menu", "Send a broadcast", "Features"])
    results.first.click()
    expect(page.get_by_role("checkbox", name="Customers")).to_be_focused()
    page.keyboard.press("Space")
    expect(page.get_by_role("link", name="Import customers")).to_be_visible()
    find(page, "upload csv").first.click()
    expect(page.get_by_role("heading", name="Import customers", level=1)).to_be_visible()


def test_results_follow_permissions(office: Office) -> None:
    office.add_agent("Ana")
    office.add_agent("Wei", permissions=("reply", "manage"))
    office.add_project("Not theirs")
    for name, found, not_found in [("Ana", "password", ["seats", "cluster", "import"]),
                                   ("Wei", "seats", ["cluster", "not theirs"])]:
        page = office.desk_of(name)
        results = find(page, found)
        expect(results.first).to_contain_text(found.capitalize())
        expect(page.get_by_role("dialog").get_by_role("combobox")).to_have_count(0)
        for words in not_found:
            page.get_by_role("dialog").get_by_role("textbox").fill(words)
            expect(results.filter(has_text=re.compile(words, re.IGNORECASE))).to_have_count(0)


def test_a_phone_searches_in_chinese(office: Office) -> None:
    page = office.desk_of_admin(width=390, height=844, locale="zh-CN")
    page.locator(".navopen").click()
    results = find(page, "客户导入", "查找设置")
    expect(results.first).to_contain_text("导入客户")
    page.get_by_role("dialog").get_by_role("textbox").fill("时区")
    results.filter(has_text="账号").click()
    expect(page.get_by_label("时区")).to_be_focused()
    expect(page.get_by_label("时区")).to_be_in_viewport()
