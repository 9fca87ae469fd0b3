"""Cases for outcome types and outcomes."""

from .operation import Operation, case
from .world import Json, World, in_parallel

TYPES = [{"key": f"k{number:031}", "name": "n" * 64, "kind": "sale"} for number in range(50)]
PER_SESSION = 200


def outcome(world: World) -> Json:
    """The largest amount, and a new transaction ID of the greatest length."""
    return {"type": TYPES[-1]["key"], "amount": "9999999999999.99", "currency": "USD",
            "transactionId": f"{next(world.numbers)}".ljust(255, "t")}


@case("updateOutcomeTypes", "getOutcomeTypes")
def outcome_types(world: World, op: Operation) -> None:
    project, body = world.projects[1], {"types": TYPES}
    if op.name == "getOutcomeTypes":
        world.call("PUT", f"/projects/{project}/outcome-types", body)
    op.worst("50 types", project, body=body)
    if op.name == "updateOutcomeTypes":
        op.over("51 types", project, body={"types": [*TYPES, {"key": "more", "kind": "lead"}]})


@case("recordOutcome", "recordCustomerOutcome", "correctOutcome", "listOutcomes")
def outcomes(world: World, op: Operation) -> None:
    project, user = world.projects[1], next(world.numbers)
    world.call("PUT", f"/projects/{project}/outcome-types", {"types": TYPES})
    path = f"/projects/{project}/customers/{user}/outcomes"
    bodies = [outcome(world) for _ in range(PER_SESSION - 1)]
    last = in_parallel(lambda body: world.call("POST", path, body), bodies)[-1]
    session = last["sessionId"]
    if op.name == "listOutcomes":
        op.worst("199 outcomes in one session", project, user)
    elif op.name == "correctOutcome":
        op.worst("one of 199 outcomes", session, last["id"], body={"voided": True})
        op.over("an amount of 16 digits", session, last["id"], body={"amount": "10000000000000"})
    elif op.name == "recordOutcome":
        op.worst("the 200th outcome", session, body=outcome(world))
        op.over("the 201st outcome", session, body=outcome(world))
    else:
        op.worst("the 200th outcome", project, user, body=outcome(world))
        op.over("a transaction ID of 256 bytes", project, user,
                body={**outcome(world), "transactionId": "t" * 256})
