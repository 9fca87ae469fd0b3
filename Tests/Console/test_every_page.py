"""Opens every page on the demo's data, in both colour schemes, widths and languages.

With SCREENSHOTS=<folder>, it also saves a picture of each page.
"""

import os
import pathlib
import re

import pytest
from accessibility import violations
from driver import history
from driver.seeding import TOKEN
from office import Office
from playwright.sync_api import expect

ADMIN = pathlib.Path(__file__).resolve().parents[2] / "Sources/Console/Assets/admin"
PARTS = re.findall(r"^    (\w+): \{$", (ADMIN / "pages.js").read_text(), re.MULTILINE)
PROJECT_TABS = ["general", "routing", "team", "pools", "hours", "automation", "messages",
                "moderation", "telegram", "webhooks", "privacy", "checkup"]
CHATS = [
    ("Daniel Osei", ["Which child seat fits the Trail 3?"]),
    ("Elif Demir", ["The gear lever is stuck again.", "Can I bring the bike in today?"]),
    ("Yuki Tanaka", ["Is order 20388 ready for pickup?"]),
    ("Marta Kowalska", ["Hi! My rear brake has squealed since Tuesday's service.",
                        "It is the blue city bike, order 20417."])]
REPLIES = ["Sorry about that! It sounds like glazed pads. We fix those free of charge.",
           "Would 16:30 today suit you?"]
# The page itself and its scrolling area must fit the window. Tables scroll in their own boxes.
OVERFLOW = """() => [document.documentElement, ...document.querySelectorAll('.content')]
    .some((node) => node.scrollWidth > node.clientWidth + 1)"""


def start_shift(office, seeded, page):
    """Signs in as an administrator, and returns an own session and a waiting one."""
    you = seeded.agents[0]
    office.admin.put(f"/api/v1/agents/{you['id']}", {"isAdmin": True, "openLimit": len(CHATS)})
    office.standin.post("/standin/bots", {"token": TOKEN, "username": history.BOT})
    office.bots[seeded.project] = history.BOT
    office.sign_in(page, you["login"], you["password"])
    expect(page.locator(".belief")).to_have_attribute("data-seen", "receiving")
    for name, texts in CHATS:
        user = None
        for text in texts:
            user = office.customer_writes(name, text, user)
    own = office.session_of(user)["id"]
    for text in REPLIES:
        path = f"/api/v1/sessions/{own}/reply"
        assert page.request.post(
            office.url + path, data={"text": text}, headers={"Origin": office.url}).ok
    office.customer_writes(name, "16:30 is perfect. Can I wait while you work on it?", user)
    waiting = office.session_of(office.customer_writes("Noor Haddad", "Do you ship to Amman?"))
    return own, waiting["id"]


def addresses(seeded, own, waiting):
    project, link = seeded.project, seeded.links[0]["id"]
    return [
        "mine", f"mine/{own}", f"waiting/{waiting}", "completed", "all", "alerted",
        *(f"admin/{part}" for part in PARTS),
        *(f"admin/projects/{project}/{tab}" for tab in PROJECT_TABS),
        *(f"admin/setup/{project}/{step}" for step in ("connect", "team", "mode", "test")),
        "admin/links/compare",
        *(f"admin/links/{link}/{tab}" for tab in ("report", "settings", "qr", "clicks"))]


@pytest.mark.parametrize(("width", "locale"), [(1440, "en-GB"), (390, "zh-CN")])
def test_every_page_loads_fits_and_is_accessible(new_cluster, standin, chromium, width, locale):
    cluster = new_cluster(3 if width > 1000 else 1)
    seeded = history.start_with_history(cluster)
    office = Office(cluster, standin, chromium, 0, project=seeded.project)
    page = office.page(width=width, locale=locale)
    requests = set()
    page.on("request", lambda request: requests.add(request))
    for event in ("requestfinished", "requestfailed"):
        page.on(event, lambda request: requests.discard(request))
    faults = []

    def check(name):
        page.wait_for_timeout(100)
        while requests:
            page.wait_for_timeout(100)
        if page.locator(".trouble").count() or page.evaluate(OVERFLOW):
            faults.append(f"{name} shows an error or is too wide")
        for scheme in ("light", "dark"):
            page.emulate_media(color_scheme=scheme, reduced_motion="reduce")
            faults.extend(f"{name}, {scheme}: {found}" for found in violations(page))
            if folder := os.environ.get("SCREENSHOTS"):
                page.screenshot(path=f"{folder}/{width}-{scheme}-{name.replace('/', '-')}.png")

    expect(page.locator("#login")).to_be_visible()
    check("sign-in")
    for address in addresses(seeded, *start_shift(office, seeded, page)):
        page.goto(f"{office.url}/#/{address}")
        expect(page.locator("main h1").first).to_be_attached()
        check(address)
    office.close()
    assert faults == [], "\n".join(faults)
