"""Cases for the import of customers. `make bench-import` measures long imports."""

import json

from .operation import ACCEPTED, Operation, case
from .world import World

CSV = {"Content-Type": "text/csv"}
MAX_ROWS = 500_000


def identifiers(count: int) -> bytes:
    return b"telegramId\n" + b"".join(b"%d\n" % (9_000_000_000 + n) for n in range(count))


@case("importCustomers")
def import_customers(world: World, op: Operation) -> None:
    token = f"910000001:{'A' * 35}"
    world.standin.post("/standin/bots", {"token": token, "username": "imported_bot"})
    project = world.call("POST", "/projects", {"name": "Imported", "token": token})["id"]
    preview = {"preview": 1}
    op.worst("a preview of 500,000 rows", project, body=identifiers(MAX_ROWS), headers=CSV,
             query=preview)
    op.over("500,001 rows", project, body=identifiers(MAX_ROWS + 1), headers=CSV, query=preview)
    op.worst("a preview of 20,000 rejected rows", project, headers=CSV, query=preview,
             body=b"telegramId\n" + (b"x" * 100 + b"\n") * 20_000)
    header = "telegramId,tags," + ",".join(f"fields.f{number}" for number in range(50))
    cells = '"' + ", ".join(f"tag{number}" for number in range(100)) + '"' + ("," + "x" * 160) * 50
    rows = (f"{9_000_000_000 + number},{cells}" for number in range(1000))
    answer = op.send("1,000 full profiles", (project,), ACCEPTED,
                     "\n".join([header, *rows]).encode(), headers=CSV)
    if json.loads(answer.splitlines()[-1]).get("created") != 1000:
        raise RuntimeError(f"the import is incomplete: {answer[-300:]!r}")
