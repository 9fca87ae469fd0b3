"""Cases for company sign-in, against the mock OpenID Connect provider."""

import functools

from driver.api import Api
from driver.seeding import ALL_PERMISSIONS
from openid_provider import Person, Provider, query_of

from .operation import Operation, case
from .world import API, ESCAPED, PASSWORD, Json, World

GROUPS = [f"{number:03}".ljust(256, "g") for number in range(200)]
RETURN_TO = "#/".ljust(256, "r")


@functools.cache
def provider(world: World) -> Provider:
    made = Provider()
    made.redirect_uris = world.get("/sso")["redirectUris"]
    return made


@functools.cache
def rules(world: World) -> list[Json]:
    """The most rules, spread over 20 projects."""
    projects = [world.call("POST", "/projects", world.project_body())["id"] for _ in range(20)]
    return [{"value": group, "project": projects[place % 20], "permissions": ALL_PERMISSIONS}
            for place, group in enumerate(GROUPS)]


def begin(world: World, path: str, body: Json, person: Person) -> tuple[Api, Json]:
    """A browser that is back from the provider, and the body that finishes its attempt."""
    answer = world.admin.send("POST", API + path, body)
    cookie = f"{world.admin.cookie}; {answer.headers['Set-Cookie'].split(';')[0]}"
    returned = query_of(provider(world).approve(answer.json()["url"], person))
    return Api(world.node.url, cookie=cookie), returned


def largest_settings(world: World) -> Json:
    world.prepare("agents")
    api, returned = begin(world, "/sso/test", provider(world).settings, provider(world).add())
    proof = api.post(f"{API}/sign-in/sso/finish", returned)["test"]["proof"]
    return {"proof": proof, "name": "n" * 64, "claim": "groups", "rules": rules(world)}


def turn_on(world: World) -> None:
    world.call("PUT", "/sso", largest_settings(world))


@case("testSSO")
def try_provider(world: World, op: Operation) -> None:
    body = {**provider(world).settings, "returnTo": RETURN_TO}
    op.over("a secret of 250 KB", body={**body, "clientSecret": "s" * 250_000})
    op.worst("the longest return address", body=body)


@case("updateSSO")
def update(world: World, op: Operation) -> None:
    body = largest_settings(world)
    op.over("201 rules", body={**body, "rules": [*rules(world), {**rules(world)[0], "value": "x"}]})
    op.worst("200 rules, 1,000 accounts", body=body)


@case("startSSO", "linkSSO")
def start(world: World, op: Operation) -> None:
    turn_on(world)
    api, body = world.browser(), {"password": PASSWORD, "returnTo": RETURN_TO}
    op.over("a return address of 257 bytes", body={**body, "returnTo": f"{RETURN_TO}r"}, caller=api)
    op.worst("the longest return address", body=body, caller=api)


@case("ssoCallback")
def callback(world: World, op: Operation) -> None:
    op.ids = ()
    op.send("a query of 7.5 KB", op.ids, [303], query={"code": ESCAPED * 2500})


@case("finishSSO")
def finish(world: World, op: Operation) -> None:
    turn_on(world)
    api, returned = begin(world, "/sign-in/sso", {}, provider(world).add(groups=GROUPS))
    op.worst("a new account that matches 200 rules", body=returned, caller=api)


@case("confirmSSO")
def confirm(world: World, op: Operation) -> None:
    turn_on(world)
    url = world.admin.post(f"{API}/agents/{world.new_agent()['id']}/invitation")["url"]
    body = {"invitation": url.rpartition("/")[2], "confirm": True, "returnTo": RETURN_TO}
    api, returned = begin(world, "/sign-in/sso", body, provider(world).add(groups=GROUPS))
    proof = api.post(f"{API}/sign-in/sso/finish", returned)["link"]["proof"]
    op.worst("a person who matches 200 rules", body={"proof": proof}, caller=api)


@case("unlinkSSO")
def unlink(world: World, op: Operation) -> None:
    turn_on(world)
    api, returned = begin(world, "/sign-in/sso", {}, provider(world).add(groups=GROUPS))
    agent = api.post(f"{API}/sign-in/sso/finish", returned)["agent"]
    op.worst("a member of 20 projects", agent["id"])


@case("signInMethods", "ssoSettings", "disableSSO")
def read_or_disable(world: World, op: Operation) -> None:
    turn_on(world)
    op.worst("200 rules, 1,000 accounts")
