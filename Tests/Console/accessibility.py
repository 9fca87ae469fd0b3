"""Checks a page with axe-core."""

import importlib.resources
import os

from playwright.sync_api import expect

AXE = (importlib.resources.files("axe_playwright_python") / "axe.min.js").read_text()
# The only default rules whose result depends on the colour scheme.
COLOUR_RULES = ["color-contrast", "link-in-text-block"]
RUN = """async (options) => (await axe.run(options)).violations.flatMap(
    ({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 160)}`))"""


def violations(page, rules: list[str] | None = None) -> list[str]:
    """The violations of these rules, or of axe-core's default rules, each with its element.

    It first waits for the page to load: until then the heading is missing or content is dimmed.
    """
    # A notice that fades in has too little contrast.
    page.emulate_media(reduced_motion="reduce")
    expect(page.locator("h1").first).to_be_attached()
    # A form stays busy while its confirmation is open.
    expect(page.locator('body:not(:has(dialog[open])) [aria-busy="true"]')).to_have_count(0)
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE + ";undefined")
    # By default, axe-core also describes every element that passes.
    options = {"resultTypes": ["violations"], **({"runOnly": rules} if rules else {})}
    return page.evaluate(RUN, options)


def check_both_themes(page, name: str) -> None:
    """Fails on a violation. With SCREENSHOTS=<folder>, it also saves a picture of each theme."""
    for scheme, rules in (("light", None), ("dark", COLOUR_RULES)):
        page.emulate_media(color_scheme=scheme)
        assert violations(page, rules) == []
        if folder := os.environ.get("SCREENSHOTS"):
            page.screenshot(path=f"{folder}/{name}-{scheme}.png")
