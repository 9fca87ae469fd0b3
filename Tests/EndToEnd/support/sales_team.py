"""Steps that the tests of fair share, dedicated agents, head starts and pool transfers share."""

from desk import new_update_id, new_user
from driver import telegram

UNLIMITED = {"openLimit": 0, "newPerMinute": 0}
# These agents see every session, but do not manage the project.
SELLER = ("view", "reply", "transfer")


def sales_desk(new_desk, *names, on=None, **settings):
    """A desk whose agents have no limits. `desk.project` is the path of its project."""
    desk = new_desk(*names, on=on, project=settings, permissions=SELLER, limits=UNLIMITED)
    desk.project = f"/api/v1/projects/{desk.id}"
    return desk


def members(desk, **fields):
    """The desk's member list, with further fields for the agents that are named."""
    return [{"agent": agent, "permissions": list(SELLER), **fields.get(name, {})}
            for name, agent in desk.ids.items()]


def arrives(desk, text="Hello", user=None, language="en", node=1):
    """A customer writes, by default a new one. Returns their session."""
    user = user or new_user()
    desk.standin.customer_opens(desk.bot, user)
    desk.wait_known()
    update = telegram.message_update(new_update_id(), user, text, language=language)
    assert desk.post_update(update, node).status == 200
    return desk.session_of(user, node)


def user_of(session):
    return int(session["customer"]["id"])


def agent_of(session):
    """The name of a session's agent, or None."""
    return session["owner"] and session["owner"]["name"]


def current(desk, session):
    """The session as it is now, with its decision and the reasons why it waits."""
    return desk.admin.get(f"/api/v1/sessions/{session['id']}", fresh=1)


def attempt(desk, api, session, verb, **body):
    """The response to an action on the session's present version."""
    return api.attempt("POST", f"/api/v1/sessions/{session['id']}/{verb}", {
        "version": current(desk, session)["version"], **api.seen_field(session["id"], verb),
        **body})


def act(desk, name, session, verb, **body):
    """An agent's action that must succeed. Returns the session after it."""
    response = attempt(desk, desk.browser(name), session, verb, **body)
    assert response.status in (200, 204), response.body
    return current(desk, session)


def reply(api, session):
    api.post(f"/api/v1/sessions/{session['id']}/reply", {"text": "How can I help?"})


def queue(desk):
    """The IDs of the waiting sessions, in the queue's order."""
    api = desk.browser(next(iter(desk.ids)))
    return [each["id"] for each in api.sessions("waiting", project=desk.id, fresh=1)]
