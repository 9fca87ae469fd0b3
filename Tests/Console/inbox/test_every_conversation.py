"""Opens every list and conversation after a random workload. WORKLOAD_SEED chooses another one.

The office fails the test on any page error, and on the report that accompanies a placeholder.
"""

import os

from driver.translation import NODE_SETTINGS
from playwright.sync_api import expect
from random_workload import Workload

LISTS = ["mine", "waiting", "completed", "all", "alerted", "snoozed", "bot", "undelivered"]
REPORTS = ["board", "customers", "assignments", "ratings", "broadcasts"]
# Opens an address, and resolves when the page's requests for it have been answered and drawn.
VISIT = """async (address) => {
    const { state } = await import('/assets/state/store.js');
    const frame = () => new Promise((done) => { requestAnimationFrame(done); });
    const [area, id] = address.split('/');
    const isLoaded = () => {
        if (area === 'admin') {
            return ![...document.querySelectorAll('.pagebody p.quiet[role=status]')]
                .some((node) => node.checkVisibility());
        }
        const one = id ? state.talks.get(id) : state.lists[area];
        return one?.problem || (one?.isLoaded && !one.isLoading && !one.isReadingBack);
    };
    history.pushState(null, '', `#/${address}`);
    dispatchEvent(new HashChangeEvent('hashchange'));
    const deadline = Date.now() + 20_000;
    do {
        await frame();
        if (Date.now() > deadline) throw new Error(`${address} does not load`);
    } while (!isLoaded());
    await frame();
    return [...document.querySelectorAll('.undrawn, .trouble')]
        .map((node) => `${address}: ${node.textContent}`);
}"""


def sessions_of(api):
    lists = [api.sessions(name) for name in ("mine", "snoozed", "waiting", "completed", "all")]
    lists += [api.get("/api/v1/sessions", state="bot", **more)["items"]
              for more in ({}, {"list": "completed"})]
    return {each["id"]: each for found in lists for each in found}


def test_every_list_and_conversation_is_drawn_after_a_random_workload(new_office):
    office = new_office(**NODE_SETTINGS)
    office.add_agent("Ana")
    office.add_agent("Mia", permissions=("view", "reply", "transfer", "manage", "broadcast"))
    workload = Workload(office, int(os.environ.get("WORKLOAD_SEED", "1")))
    # These pages follow the workload live.
    ana, mia = office.desk_of("Ana"), office.desk_of("Mia", at="#/all")
    workload.run(rounds=1)
    mia.locator(".session").first.click()
    workload.run(rounds=2)
    assert [name for name, count in workload.done.items() if not count] == []

    # Opening the conversations marks their mentions as read.
    mia.evaluate("import('/assets/inbox/mentions.js').then((module) => module.showMentions())")
    expect(mia.get_by_role("dialog")).to_be_visible()
    mia.keyboard.press("Escape")

    sessions = sessions_of(office.admin)
    assert any(each["lastMessage"] is None and each["unansweredSince"]
               for each in sessions.values())
    kinds = {item["kind"] for each in sessions for item in office.admin.history(each)}
    assert kinds >= {"broadcast", "translation", "menu", "rating", "handover", "outcome"}
    reports = [f"admin/{name}?project={each}" for name in REPORTS for each in workload.projects]
    phone = office.desk_of("Ana", width=390, height=844, locale="zh-CN")
    # A waiting session could go to Mia during the tour, and Ana would lose sight of it.
    own = [f"mine/{each['id']}" for name in ("mine", "snoozed", "completed")
           for each in workload.agents["Ana"].sessions(name)]
    tours = [(ana, LISTS[:3]), (phone, LISTS[:3] + own),
             (mia, LISTS + [f"all/{each}" for each in sessions] + reports + ["all"])]
    faults = [fault for page, addresses in tours for address in addresses
              for fault in page.evaluate(VISIT, address)]
    assert faults == []

    for words in ("Marta", "secret"):
        with mia.expect_response("**/search?*"):
            mia.locator(".finding input").fill(words)
        expect(mia.locator(".result").first).to_be_visible()
