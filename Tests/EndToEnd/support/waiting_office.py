"""A project with untouched settings, on a node whose clock a test moves by minutes and hours."""

import contextlib
from collections.abc import Callable
from typing import Any

from desk import Desk
from driver.waiting import wait_until
from hurrying import log_time
from sales_team import SELLER, act, agent_of, arrives, current, reply, user_of

Json = dict[str, Any]

MINUTE, HOUR, DAY = 60, 3600, 86_400
# The defaults of `firstReplySeconds` and `goneSeconds`.
FIRST_REPLY, GONE = 5 * MINUTE, 15 * MINUTE
# A console's lease outlasts a step.
STEP = 20


class Office(Desk):
    """The agents in `working` keep touching their consoles. Those of the others are only open."""

    def __init__(self, cluster: Any, *names: str, limits: Json | None = None, **settings: Any):
        self.working: set[str] = set()
        self.hidden: set[str] = set()
        super().__init__(cluster, cluster.standin, names, settings, SELLER, limits)
        self.project = f"/api/v1/projects/{self.id}"
        self.standin.configure(self.bot, rate_limited=False)

    def comes(self, *names: str) -> None:
        for name in names:
            self.open_console(name)
            self.working.add(name)

    def leaves_desk(self, name: str) -> None:
        self.working.remove(name)

    def locks_screen(self, name: str) -> None:
        self.leaves_desk(name)
        self.hidden.add(name)
        self.feeds[name].show(False)

    def goes_home(self, *names: str) -> None:
        for name in names:
            self.working.discard(name)
            self.close_console(name)

    def keep_consoles_open(self) -> None:
        """Every console also shows its new sessions, so that none is stale."""
        for name, feed in self.feeds.items():
            with contextlib.suppress(OSError):
                feed.socket.send_json({
                    "type": "page", "visible": name not in self.hidden,
                    "shown": str(self.cluster[1].status()["commit"])})
                if name in self.working:
                    feed.touch()

    def passes(self, seconds: float) -> None:
        self.cluster.advance(seconds, step=STEP)

    def stays_closed(self, seconds: float) -> None:
        """Skips time in steps that no console would survive, and renews the sign-ins."""
        self.cluster.advance(seconds, step=DAY / 2)
        self.admin.sign_in("admin", self.cluster.admin_password)
        for agent in self.seeded.agents:
            self.browsers[agent["name"]].sign_in(agent["login"], agent["password"])

    def until(self, what: str, condition: Callable[[], object], within: float = MINUTE) -> Any:
        return self.cluster.advance_until(what, condition, within, step=STEP)

    def session(self, session: Json) -> Any:
        return current(self, session)

    def agent(self, session: Json) -> Any:
        return agent_of(self.session(session))

    def writes(self, session: Json | None = None, text: str = "Hello") -> Any:
        """A new customer writes, or the one of this session. Returns their session."""
        return arrives(self, text, session and user_of(session))

    def answers(self, session: Json) -> Any:
        """The session's agent replies, and Telegram accepts the reply. Returns the session."""
        reply(self.browser(self.agent(session)), session)
        wait_until("the reply is sent", lambda: all(
            each["delivery"] == "sent" for each in self.items(session, "message")
            if each["from"] == "agent"))
        return self.session(session)

    def acts(self, session: Json, verb: str, **body: Any) -> Any:
        """An action of the session's agent. Returns the session after it."""
        return act(self, self.agent(session), session, verb, **body)

    def snoozes(self, session: Json, seconds: float) -> Any:
        until = log_time(self, seconds=seconds).isoformat(timespec="milliseconds")
        return self.acts(session, "snooze", until=until)

    def items(self, session: Json, kind: str) -> list[Json]:
        return [each for each in self.admin.history(session["id"]) if each["kind"] == kind]

    def listed(self, which: str) -> list[str]:
        """The sessions in one of the administrator's lists."""
        return [each["id"] for each in self.admin.sessions(which, project=self.id, fresh=1)]
