"""Cases for click IDs and the file for Google Ads."""

from driver import outcomes
from driver.api import request
from driver.waiting import wait_until

from .operation import Operation, case
from .world import World, in_parallel

# Their clicks fit the detail budget of one address.
CUSTOMERS = 500
OUTCOMES = 200


@case("downloadConversions")
def download_conversions(world: World, op: Operation) -> None:
    project = world.new_project()
    path = f"/projects/{project}"
    world.call("PUT", f"{path}/outcome-types", {"types": outcomes.TYPES})
    events = [{"on": "started", "name": "s" * 100}, {"on": "reachedPerson", "name": "r" * 100},
              {"on": "outcome", "outcome": "sale", "name": "o" * 100}]
    google = world.call("POST", f"{path}/conversion-destinations",
                        {"name": "Google", "type": "google", "events": events})["id"]
    code = f"google{project}"
    link = world.call("POST", "/links", {"project": project, "code": code, "name": code})["id"]

    def start(user: int) -> None:
        response = request(world.node.url, "GET", f"/{code}?gclid={f'{user}'.ljust(2048, 'g')}",
                           {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0"})
        update = world.update(user, "/start " + response.headers["Location"].partition("=")[2])
        wait_until("it is acknowledged", lambda: world.webhook(update, project)[0] == 200, 60)

    in_parallel(start, range(1, CUSTOMERS + 1))
    sale = {"type": "sale", "amount": "19.90", "currency": "USD"}
    in_parallel(lambda _: world.call("POST", f"{path}/customers/1/outcomes", sale), range(OUTCOMES))
    wait_until("the clicks are replicated",
               lambda: world.get(f"/links/{link}")["humanClicks"] == CUSTOMERS)
    op.worst("500 starts and 200 sales with the longest click IDs", project, google)
    op.over("367 days", project, google,
            query={"from": "2025-01-01T00:00:00Z", "to": "2026-01-03T00:00:00Z"})
