"""Cases for ad spend."""

from datetime import date, timedelta

from .operation import Operation, case
from .world import World

DAYS = [str(date(2020, 1, 1) + timedelta(number)) for number in range(500)]
AMOUNT = "9999999999999.99"
CSV = {"Content-Type": "text/csv"}


def table(links: list[str], days: list[str]) -> bytes:
    rows = (f"{day},{link},{AMOUNT},USD\n" for link in links for day in days)
    return ("day,link,amount,currency\n" + "".join(rows)).encode()


@case("setSpend", "importSpend", "listSpend")
def spend(world: World, op: Operation) -> None:
    project = world.projects[1]
    links = [world.call("POST", "/links", {"name": "Ad", "project": project})["id"]
             for _ in range(21)]
    items = [{"link": links[0], "day": day, "amount": AMOUNT, "currency": "USD"} for day in DAYS]
    if op.name == "setSpend":
        op.worst("500 entries", project, body={"items": items})
        op.over("501 entries", project, body={"items": [*items, {**items[0], "link": links[1]}]})
    elif op.name == "importSpend":
        op.worst("10,000 entries", project, body=table(links[:20], DAYS), headers=CSV)
        op.over("10,500 entries", project, body=table(links, DAYS), headers=CSV)
        op.over("a file of 8 MiB + 1", project, status=413, body=b" " * ((8 << 20) + 1),
                headers=CSV)
    else:
        world.send("POST", f"/api/v1/projects/{project}/spend/import", table(links[:20], DAYS), CSV)
        op.worst("a page of 1,000 entries", project, query={"limit": 1000})
        op.worst("all entries as CSV", project, query={"format": "csv"})


@case("setCampaigns", "listCampaigns")
def campaigns(world: World, op: Operation) -> None:
    project = world.projects[1]
    link = world.call("POST", "/links", {"name": "Ad", "project": project})["id"]
    items = [{"name": f"{number:0400}", "link": link} for number in range(1001)]
    for start in range(0, 1000 if op.name == "listCampaigns" else 800, 200):
        world.call("POST", f"/projects/{project}/spend/campaigns",
                   {"items": items[start:start + 200]})
    if op.name == "setCampaigns":
        op.worst("the last 200 of 1,000 campaigns", project, body={"items": items[800:1000]})
        op.over("201 campaigns", project, body={"items": items[800:]})
    else:
        op.worst("1,000 campaigns", project)
