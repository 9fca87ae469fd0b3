"""What the mock's state looks like from outside: the shapes that docs/openapi.yaml has."""

from __future__ import annotations

ALL = ("view", "reply", "transfer", "manage")
# Fields of a project that are absent where they say nothing, and those that are null.
ABSENT = {"assignOffline": (None, "default"), "seats": (None, 0), "hiddenGraceSeconds": (-1,)}
NULL = ("firstReplySeconds", "goneSeconds", "autoCompleteSeconds", "clickRetentionDays")


class Views:
    """The part of the desk that shows things to agents."""

    def presence(self, agent: str) -> str:
        pages = self.pages.get(agent, {})
        if not pages:
            return "offline"
        if self.agents[agent]["away"]:
            return "away"
        return "receiving" if any(pages.values()) else "hidden"

    def agent_view(self, agent: str) -> dict:
        """An account as administrators see it."""
        hidden = ("password", "signedIn")
        view = {key: each for key, each in self.agents[agent].items() if key not in hidden}
        return view | {"presence": self.presence(agent), "openSessions": self.open_count(agent)}

    def brief(self, agent: str | None) -> dict | None:
        return agent and {"id": agent, "name": self.agents[agent]["name"]}

    def permissions(self, agent: str, project: str) -> list[str]:
        """What an agent may do in a project; administrators see and manage each."""
        own = next((member["permissions"] for member in self.projects[project]["members"]
                    if member["agent"] == agent), [])
        more = ("view", "manage") if self.agents[agent]["isAdmin"] else ()
        return [each for each in ALL if each in own or each in more]

    def project_view(self, key: str) -> dict:
        """A project as its managers see it."""
        project = {name: each for name, each in self.projects[key].items()
                   if name != "secret" and each not in ABSENT.get(name, ())}
        members = [{"inScope": True, "tags": [], "staleSince": None, **each,
                    "agent": self.brief(each["agent"])} for each in project["members"]]
        hours = project["hours"]
        return project | {name: project[name] or None for name in NULL} | {
            "members": members, "hasToken": True, "webhookPath": f"/telegram/{key}",
            "hours": hours if hours and hours["zone"] else None, "hoursKnownUntil": None}

    def me(self, agent: str) -> dict:
        """Who is signed in, and the projects that they see."""
        projects = [self.own_project(agent, key) for key in self.projects
                    if self.permissions(agent, key)]
        account = {name: self.agents[agent][name]
                   for name in ("id", "login", "name", "isAdmin", "away")}
        return {"agent": account | {"presence": self.presence(agent)}, "projects": projects,
                "nodes": self.nodes, "node": "1", "index": str(self.index)}

    def own_project(self, agent: str, key: str) -> dict:
        """A project as an agent has it who sees it."""
        project = self.projects[key]
        members = [self.brief(member["agent"]) | {"presence": self.presence(member["agent"])}
                   for member in project["members"]]
        return {"id": key, "name": project["name"], "mode": project["mode"],
                "botUsername": project["botUsername"], "members": members,
                "permissions": self.permissions(agent, key), "tags": self.books[key]["tags"]}

    def sees(self, agent: str, session: dict) -> bool:
        own = self.permissions(agent, session["project"])
        if "view" in own or "manage" in own:
            return True
        if session["state"] == "unassigned":
            return "reply" in own
        return session["owner"] == agent

    def source(self, link: str | None) -> dict | None:
        """A link that led a customer here."""
        return link and {"link": link, "name": self.links[link]["name"], "status": "click"}

    def view(self, session: dict, agent: str) -> dict:
        """A session as lists show it."""
        view = {key: each for key, each in session.items() if key != "excluded"}
        ignored = ("away", "notReceiving", "offline", "neverSignedIn", "excluded")
        blocked = [each for each in self.reasons(agent, session) if each["code"] not in ignored]
        return view | {"owner": self.brief(session["owner"]),
                       "canClaim": session["state"] == "unassigned" and not blocked}

    def detail(self, session: dict, agent: str) -> dict:
        """A session by itself, with why it is where it is."""
        view = self.view(session, agent)
        if session["id"] in self.decisions:
            view["decision"] = self.decisions[session["id"]]
        if session["state"] == "unassigned":
            view |= {"blockers": self.candidates(session), "releases": [], "triedAll": True}
        return view

    def item_view(self, item: dict, agent: str) -> dict:
        """An item as an agent sees it: a private note has words for its author alone."""
        if item["kind"] != "noted" or item["agent"]["id"] == agent:
            return item
        return {key: each for key, each in item.items() if key != "text"}
