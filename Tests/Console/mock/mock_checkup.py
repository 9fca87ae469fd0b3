"""The checkup of the mock: one check that follows the members, and nine that are good."""

from __future__ import annotations

from mock_desk import Desk, now

GOOD = [
    ("botToken", "Bot token", "The bot token belongs to @desk_bot."),
    ("webhook", "Webhook", "Telegram delivers updates to https://desk.example; 0 updates pending."),
    ("links", "Magic links", "The project has no links."),
    ("roster", "Members and pools", "1 active member with the Reply permission."),
    ("scope", "Scope and languages", "1 member can be assigned sessions."),
    ("seats", "Seats", "Seats are not limited."),
    ("stalePages", "Console tabs", "1 member with an up-to-date console tab."),
    ("notifications", "Notifications", "1 member with notifications allowed in an open tab."),
    ("completed", "Completed sessions",
     "0 completed sessions checked; no customer wrote after completion."),
    ("signIns", "Sign-ins", "1 member active in the last 7 days."),
]


def check(name: str, title: str, text: str, verdict="ok", fix=None) -> dict:
    return {"id": name, "title": title, "verdict": verdict, "fix": fix,
            "evidence": [{"verdict": verdict, "text": text}]}


def checkup(desk: Desk, project: str) -> dict:
    checks = [check(*each) for each in GOOD]
    members = desk.projects[project]["members"]
    if not any("reply" in each["permissions"] for each in members):
        checks[3] = check("roster", "Members and pools",
                          "No active member has the Reply permission.",
                          "problem", "Add an active member who has the Reply permission.")
    worst = next((each for each in checks if each["verdict"] != "ok"), checks[0])
    return {"index": str(desk.index), "project": project, "at": now(),
            "verdict": worst["verdict"], "checks": checks,
            "deliveries": check("deliveries", "Deliveries", "No failed messages."),
            "clocks": check("clocks", "Clocks", "No clock skew was detected.")}
