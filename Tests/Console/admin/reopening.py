"""Reads an admin page's data again without the cost of loading the console."""


def reopen(page):
    """Builds the admin page at the current address again. The old content goes at once."""
    page.evaluate("dispatchEvent(new HashChangeEvent('hashchange'))")
