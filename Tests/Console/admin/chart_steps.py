"""Reads the console's charts as a user can."""

import csv

from playwright.sync_api import Locator, Page


def chart(page: Page, name: str) -> Locator:
    return page.locator(f"[data-chart={name}]")


def tile(page: Page, name: str) -> Locator:
    """The value and the remark of a key figure."""
    return page.locator(".tiles div", has=page.get_by_text(name, exact=True)).locator("dd")


def downloaded(page: Page, control: Locator) -> list[list[str]]:
    """The rows of the CSV file that a button or link downloads."""
    with page.expect_download() as download:
        control.click()
    return list(csv.reader(download.value.path().read_text("utf-8-sig").splitlines()))


def chart_csv(page: Page, name: str) -> list[list[str]]:
    return downloaded(page, chart(page, name).get_by_role("button", name="Download CSV"))
