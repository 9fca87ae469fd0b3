"""Hand-written conversations for the check of the auto-complete timer."""

from storm.history import Operation

PROJECT, USER, AGENT = "95", 9500, "96"
KINDS = {"unassign": "gaveBack", "claim": "claimed", "route": "assigned", "timer": "autoCompleted"}


def add_conversation(evidence, steps):
    """Adds a completed session. A step can name its call's result, as in `reply:fail`. With `lost`,
    the call is acknowledged and has no event. Notices are exported exactly like replies."""
    events = []
    for index, word in enumerate(steps.split(), 1):
        step, _, result = word.partition(":")
        fields = {"message": index} if step == "ask" else {"agent": AGENT}
        if step in ("reply", "notice"):
            fields["text"] = f"Message {index}"
        if result != "lost":
            events.append({"index": index, "kind": KINDS.get(step, "message"), **fields})
        if step not in ("route", "timer"):
            evidence.operations.append(Operation(
                len(evidence.operations) + 1, f"timer-{step}", {"user": USER, **fields}, index,
                result="ok" if result in ("", "lost") else result))
    evidence.timer_project = PROJECT
    for export in evidence.exports:
        export.append({"id": "9501", "project": PROJECT, "user": str(USER), "state": "completed",
                       "events": events})


def notice_counts_as_an_answer(evidence):
    add_conversation(evidence, "ask notice timer")
