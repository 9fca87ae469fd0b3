"""Checks a page with axe-core."""

import importlib.resources

AXE = (importlib.resources.files("axe_playwright_python") / "axe.min.js").read_text()
RUN = """async () => (await axe.run()).violations.flatMap(
    ({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 160)}`))"""


def violations(page) -> list[str]:
    """The violations of axe-core's default rules, each with its element."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE + ";undefined")
    return page.evaluate(RUN)
