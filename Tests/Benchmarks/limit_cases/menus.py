"""Cases for menus: the most steps, buttons, commands and text, and the greatest depth."""

import functools

from driver.menus import buttons, end

from .operation import Operation, case
from .world import Json, World, in_parallel

STEPS, DEPTH, BUTTONS, COMMANDS = 100, 10, 10, 20


def name(number: int) -> str:
    """Step IDs of the greatest length that differ only at their end."""
    return f"{number}".rjust(32, "s")


def largest(steps: int = STEPS, depth: int = DEPTH, width: int = BUTTONS) -> Json:
    """A chain of `depth` steps, whose other buttons lead to further steps full of buttons."""
    others = list(range(depth, steps))

    def choices(number: int) -> list[tuple[str, str]]:
        first = number + 1 if number < depth - 1 else 0
        rest = [others[(number * (width - 1) + n) % len(others)] if number < depth - 2 else 0
                for n in range(width - 1)]
        return [("l" * 64, name(target)) for target in (first, *rest)]

    return {
        "start": name(0),
        "commands": [{"command": f"{n}".rjust(32, "c"), "description": "d" * 256, "step": name(0)}
                     for n in range(COMMANDS)],
        "steps": [end(name(n), "e" * 4096) if n == depth - 1
                  else buttons(name(n), "{customer}" * 110, *choices(n)) for n in range(steps)]}


@functools.cache
def project_with_menu(world: World) -> str:
    """A project of 1,000 members with the largest menu."""
    project = world.new_project()
    world.call("PUT", f"/projects/{project}/menu/draft", largest())
    world.call("POST", f"/projects/{project}/menu/publish")
    return project


@case("saveMenuDraft", "checkMenu")
def write_menu(world: World, op: Operation) -> None:
    project = project_with_menu(world)
    op.worst("100 steps of 10 buttons at depth 10, 250 KB", project, body=largest())
    op.over("101 steps", project, body=largest(steps=STEPS + 1))
    op.over("11 buttons", project, body=largest(steps=20, width=BUTTONS + 1))
    op.over("80,000 buttons", project,
            body={"steps": [{"id": "a", "type": "buttons", "buttons": [{}] * 80_000}]})


@case("getMenu")
def get_menu(world: World, op: Operation) -> None:
    op.worst("the largest draft and published menu", project_with_menu(world))


@case("publishMenu")
def publish_menu(world: World, op: Operation) -> None:
    project = project_with_menu(world)
    world.call("PUT", f"/projects/{project}/menu/draft", largest(depth=DEPTH + 1))
    op.over("depth 11", project)
    world.call("PUT", f"/projects/{project}/menu/draft", largest())
    op.worst("100 steps of 10 buttons at depth 10", project)
    op.measure("a conversation begins in it",
               lambda: world.webhook(world.update(next(world.numbers), "Hello"), project))


@case("getMenuReport", "unpublishMenu")
def conversations(world: World, op: Operation) -> None:
    project = project_with_menu(world)
    world.call("POST", f"/projects/{project}/menu/publish")
    updates = [world.update(next(world.numbers), "Hello") for _ in range(500)]
    in_parallel(lambda update: world.webhook(update, project), updates)
    op.worst("500 conversations in the menu", project)
