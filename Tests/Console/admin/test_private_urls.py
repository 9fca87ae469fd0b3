"""The console puts no text of or about a customer into a URL."""

from driver.waiting import wait_until
from office import Office
from playwright.sync_api import Page, expect
from steps import open_session

PHONE = "4915123456789"


def watch_urls(page: Page) -> list[str]:
    urls: list[str] = []
    page.on("request", lambda request: urls.append(request.url))
    page.on("framenavigated", lambda frame: urls.append(frame.url))
    return urls


def test_a_search_and_a_file_with_a_caption(office: Office) -> None:
    office.add_agent("Ana")
    desk = office.desk_of("Ana")
    office.customer_writes("Marta Kowalska", "Hello")
    open_session(desk, "Marta Kowalska")
    urls = watch_urls(desk)
    desk.get_by_label("Files to send").set_input_files(
        {"name": f"{PHONE}.pdf", "mimeType": "application/pdf", "buffer": b"%PDF"})
    desk.locator(".composer rich-text").fill(f"您好 & call {PHONE}")
    desk.get_by_role("button", name="Send", exact=True).click()
    sent = desk.locator(".message.ours")
    expect(sent.locator(".delivery")).to_have_text("Sent")
    expect(sent).to_contain_text(f"您好 & call {PHONE}")
    expect(sent).to_contain_text(f"{PHONE}.pdf")

    office.customer_writes("Third One", f"My number is {PHONE}")
    wait_until("the message is indexed",
               lambda: office.admin.get("/api/v1/search", text=f"number {PHONE}")["items"])
    with desk.expect_response("**/search?*") as found:
        desk.get_by_label("Search customers and messages").fill(f"number {PHONE}")
    assert len(found.value.json()["items"]) == 1
    assert [url for url in urls if PHONE in url] == []


def test_a_search_for_customers_and_its_download(office: Office) -> None:
    path = f"/api/v1/projects/{office.project}/customers"
    for name in ("Marta Kowalska", "Tom Okafor"):
        office.customer_writes(name, "Hello")
    wait_until("both are listed", lambda: office.admin.get(path)["total"] == 2)
    page = office.desk_of_admin(at="#/admin/customers")
    urls, names = watch_urls(page), page.locator(".customers-person a")
    page.get_by_label("Search", exact=True).fill("Kowalska")
    expect(names).to_have_text(["Marta Kowalska"])
    page.reload()
    expect(names).to_have_text(["Marta Kowalska"])
    with page.expect_download() as download:
        page.get_by_role("link", name="Download CSV").click()
    _, row = download.value.path().read_text().splitlines()
    assert "Marta Kowalska" in row
    assert [url for url in [*urls, page.url] if "Kowalska" in url] == []
