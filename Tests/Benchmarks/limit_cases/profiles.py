"""Cases for customer schemas and profiles."""

from .operation import Operation, case
from .world import Json, World

KEYS = [f"k{number:031}" for number in range(50)]
TAGS = [f"{number:064}" for number in range(100)]


def schema(world: World) -> Json:
    """The most fields and tags, with as many choices and agents as one body can have."""
    fields: list[Json] = [{"key": key, "label": "l" * 64, "type": "text"} for key in KEYS]
    for field in fields[:20]:
        field.update(type="choice", choices=TAGS)
    return {"fields": fields,
            "tags": [{"name": name, "prefer": {"agents": world.agents[:10]}} for name in TAGS]}


@case("updateCustomerSchema", "getCustomerSchema")
def customer_schema(world: World, op: Operation) -> None:
    project, body = world.projects[1], schema(world)
    if op.name == "getCustomerSchema":
        world.call("PUT", f"/projects/{project}/customer-schema", body)
    op.worst("50 fields, 2,000 choices and 100 tags", project, body=body)
    if op.name == "updateCustomerSchema":
        text = {"key": "more", "type": "text"}
        op.over("51 fields", project, body={"fields": [*body["fields"], text]})
        op.over("101 tags", project, body={"tags": [*body["tags"], {"name": "more"}]})
        op.over("101 choices", project,
                body={"fields": [{**text, "type": "choice", "choices": [*TAGS, "more"]}]})


@case("countDataLoss")
def data_loss(world: World, op: Operation) -> None:
    project, body = world.projects[1], schema(world)
    world.call("PUT", f"/projects/{project}/customer-schema", body)
    op.worst("removes 50 fields and 100 tags, and shortens both periods", project, body={
        "customerSchema": {"fields": [], "tags": []}, "sessionRetentionSeconds": 1,
        "clickRetentionDays": 1})
    op.over("101 tags", project,
            body={"customerSchema": {"tags": [*body["tags"], {"name": "more"}]}})


@case("updateProfile", "getProfile")
def profile(world: World, op: Operation) -> None:
    project, user = world.projects[1], 77_000_001
    world.call("PUT", f"/projects/{project}/customer-schema", schema(world))
    values = dict.fromkeys(KEYS[:20], TAGS[-1]) | dict.fromkeys(KEYS[20:], "v" * 230)
    body = {"tags": TAGS, "fields": values}
    if op.name == "getProfile":
        world.call("PATCH", f"/projects/{project}/customers/{user}/profile", body)
    op.worst("100 tags and 8 KiB in 50 fields", project, user, body=body)
    if op.name == "updateProfile":
        op.over("a value of 1,025 bytes", project, user, body={"fields": {KEYS[-1]: "v" * 1025}})
        op.over("8 KiB + 1 in all", project, user, body={"fields": {KEYS[-1]: "v" * 243}})
