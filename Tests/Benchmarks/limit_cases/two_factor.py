"""Cases for two-factor sign-in and an account's sign-ins."""

from driver.api import Api
from driver.authenticator import Authenticator

from .operation import Operation, case
from .world import API, PASSWORD, World

MAX_SIGN_INS = 32


def crowded(world: World) -> Api:
    """A browser of an account with the most sign-ins, each with the longest User-Agent."""
    login, api = world.new_agent()["login"], Api(world.node.url)
    for _ in range(MAX_SIGN_INS):
        answer = api.send("POST", f"{API}/sign-in", {"login": login, "password": PASSWORD},
                          {"User-Agent": '"' * 8000})
        api.cookie = answer.headers["Set-Cookie"].split(";")[0]
    return api


@case("listSignIns", "endOtherSignIns", "ownTwoFactor", "newTwoFactorSecret")
def sign_ins(world: World, op: Operation) -> None:
    op.worst("32 sign-ins", caller=crowded(world))


@case("endSignIn")
def end_sign_in(world: World, op: Operation) -> None:
    api = crowded(world)
    op.worst("one of 32 sign-ins", api.get(f"{API}/me/sign-ins")["items"][0]["id"], caller=api)


@case("listAgentSignIns")
def list_agent_sign_ins(world: World, op: Operation) -> None:
    op.worst("32 sign-ins", crowded(world).get(f"{API}/me")["agent"]["id"])


@case("endAgentSignIn")
def end_agent_sign_in(world: World, op: Operation) -> None:
    agent = crowded(world).get(f"{API}/me")["agent"]["id"]
    op.worst("one of 32 sign-ins", agent, world.get(f"/agents/{agent}/sign-ins")["items"][0]["id"])


@case("enableTwoFactor")
def enable(world: World, op: Operation) -> None:
    app = Authenticator(crowded(world))
    body = {"password": PASSWORD, "secret": app.secret, "code": app.code()}
    op.over("a code of 250 KB", status=403, body={**body, "code": "1" * 250_000}, caller=app.api)
    op.worst("ends 31 sign-ins", body=body, caller=app.api)


@case("disableTwoFactor", "newRecoveryCodes")
def confirmed(world: World, op: Operation) -> None:
    app = Authenticator(world.browser()).enrol(PASSWORD)
    op.worst("the longest password", body={"password": PASSWORD, "code": app.code()},
             caller=app.api)


@case("resetTwoFactor")
def reset(world: World, op: Operation) -> None:
    api = Authenticator(world.browser()).enrol(PASSWORD).api
    op.worst("an enrolled account", api.get(f"{API}/me")["agent"]["id"])


@case("twoFactorPolicy", "setTwoFactorPolicy")
def policy(world: World, op: Operation) -> None:
    world.prepare("agents")
    api = world.browser()
    world.admin.put(f"{API}/agents/{api.get(f'{API}/me')['agent']['id']}", {"isAdmin": True})
    Authenticator(api).enrol(PASSWORD)
    try:
        op.worst("1,000 accounts", body={"required": True}, caller=api)
    finally:
        api.put(f"{API}/two-factor", {"required": False})
