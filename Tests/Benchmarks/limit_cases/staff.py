"""The team's Telegram accounts, and the tags of a connected chat."""

import json

from .operation import Operation, case
from .world import World, in_parallel

COLLEAGUES = 500
TAGS = 100
NAMES = {"name": "n" * 512, "username": "u" * 512}


@case("ownTelegramAccount", "issueTelegramLink", "unlinkOwnTelegramAccount", is_last=True)
def own_account(world: World, op: Operation) -> None:
    for project in world.projects:
        world.call("PUT", f"/projects/{project}", {"chats": {"groups": True}})
    op.worst("20 projects of 1,000 members")


@case("unlinkTelegramAccount")
def unlink_account(world: World, op: Operation) -> None:
    op.worst("an agent of a large project", world.agents[0])


@case("listColleagues", "setColleague", "removeColleague")
def colleagues(world: World, op: Operation) -> None:
    project = world.project
    in_parallel(lambda user: world.call("PUT", f"/projects/{project}/colleagues/{user}", NAMES),
                range(1, COLLEAGUES + 1))
    if op.name == "setColleague":
        op.over("501 colleagues", project, COLLEAGUES + 1, body=NAMES)
    op.worst("500 colleagues with the longest names", project, 1, body=NAMES)


@case("getChatTags", "setChatTags", is_last=True)
def chat_tags(world: World, op: Operation) -> None:
    project = world.new_project(chats={"groups": True})
    tags = [f"{number:064}" for number in range(TAGS)]
    world.call("PUT", f"/projects/{project}/customer-schema",
               {"fields": [], "tags": [{"name": name} for name in tags]})
    message = {"message_id": 1, "date": 1, "text": "Hello",
               "from": {"id": 7, "is_bot": False, "first_name": "Ida"},
               "chat": {"id": -1_001_000_000_007, "type": "supergroup", "title": "Acme"}}
    world.webhook(json.dumps({"update_id": 1, "message": message}).encode(), project)
    chat = world.call("GET", f"/projects/{project}/chats?fresh=1")["items"][0]["id"]
    world.call("PUT", f"/projects/{project}/chats/{chat}/tags", {"tags": tags})
    op.worst("every tag of the project", project, chat, body={"tags": tags})
