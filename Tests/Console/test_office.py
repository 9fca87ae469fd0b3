"""What the other tests rely on in their support code."""

BUSY_PAGE = """() => {
    const work = () => {
        for (const end = performance.now() + 10; performance.now() < end;);
        setTimeout(work);
    };
    for (let count = 0; count < 30; count += 1) setTimeout(work);
    window.onkeydown = () => { window.fetched = fetch('/readyz').then(({ status }) => status); };
}"""


def test_a_route_catches_the_next_request_of_a_busy_page(office):
    page = office.page()
    page.locator("#login").click()
    page.evaluate(BUSY_PAGE)
    # The first requests are usually caught even if nothing waits for the route.
    for _ in range(5):
        page.route("**/readyz", lambda route: route.fulfill(status=418))
        page.keyboard.press("a")
        assert page.evaluate("window.fetched") == 418
        page.unroute("**/readyz")
