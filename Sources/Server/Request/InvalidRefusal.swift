import APIModels
import Routing
import Wire

/// The problem for a `Refusal.invalid`. Its reason is a field name or a short phrase. Outcomes are
/// part of the replicated state, so the stored spelling never changes and is translated here.
enum InvalidRefusal {
    /// The problem to respond with.
    static func problem(_ reason: Text) -> Problem {
        let stored = reason.string
        if let problem = conflicts[stored] { return problem }
        if let detail = details[stored] { return .invalid(detail) }
        if let text = hinted[stored] { return .invalid(text.detail, hint: text.hint) }
        return .invalid(stored.contains(" ") ? stored : "The field \(stored) is not valid.")
    }

    /// Reasons that lie in the state of a project, link or agent.
    private static let conflicts: [String: Problem] = [
        "archived": Problem(
            409, "archived", "Project archived", detail: "This project is archived.",
            hint: "Ask an administrator to restore the project."),
        "deleted": Problem(
            409, "deleted", "Deleted",
            detail: "The request refers to a project, link or agent that was deleted.",
            hint: "Deleting cannot be undone. Create a new one instead."),
        "not archived": Problem(
            409, "not_archived", "Not archived",
            detail: "Only an archived project, link or agent can be deleted.",
            hint: "Archive it first."),
    ]

    /// Reasons that the client resolves by correcting the request.
    private static let details: [String: String] = [
        "text": "The field text is blank or too long.",
        "members": "The member list is too long or contains an agent twice.",
        "tags": "There are too many tags, or a tag is repeated or not valid.",
        "cannedReplies": "A canned reply has a blank name or a blank text.",
        "pool": "The field pool must be the ID of a pool in the link's project.",
        "rules.pool": "The field rules.pool must be the ID of a pool in the rule's project.",
        "prefer": "A link cannot have both a pool and preferred agents.",
        "only": "The field only must list at least one agent or tag.",
        "the end of the token": "The field expiresAt must be a time in the future.",
        "more entities than a message may have":
            "A message can have at most \(TextEntity.limit) entities.",
        "an entity that is not within the text": "An entity lies outside the text.",
        "an entity that can't be sent": "An entity has an unsupported type or an invalid URL.",
        "a message that it answers": "The field replyTo must refer to a message that was sent.",
        "the size of the file": "The file is empty or too large.",
        "the name or the type of the file": "The file's name or media type is empty or too long.",
        "a caption, of 1024 characters at most": "A caption can have at most 1024 characters.",
        "text of one message, 1 to 4096 characters":
            "An edited message must have 1 to 4096 characters.",
        "a text of more than 4096 bytes":
            "A canned reply or automatic message can be at most 4096 bytes long.",
        "too many tags": "A session can have at most \(DeskBook.Limits.tagsPerSession) tags.",
    ]

    /// Reasons that need a hint of their own.
    private static let hinted: [String: (detail: String, hint: String)] = [
        "handOver": (
            "The agent in the field handOver cannot take over these sessions.",
            "Choose another active agent who has the Reply permission."
        ),
        "own account": ("You cannot archive your own account.", "Ask another administrator."),
        "pools": ("The project has reached its limit of pools.", "Remove an unused pool."),
        "the number of tokens": (
            "A cluster can have at most \(RoutingState.maxAPITokens) API tokens.",
            "Revoke an unused token."
        ),
        "the last administrator": (
            "The last administrator cannot be demoted or deactivated.",
            "Make another account an administrator first."
        ),
        "a tag that the project does not have": (
            "The project does not have this tag.", "Ask a manager to add the tag to the project."
        ),
        "too many messages wait for this chat": (
            "Too many messages are queued for this customer.",
            "Try again after the queued messages are sent."
        ),
        "too many files of this node wait": (
            "Too many files are queued on this node.", "Try again in a moment, or use another node."
        ),
        "too many erasures are under way": (
            "Too many erasures are in progress.", "Try again after an erasure has finished."
        ),
        "Telegram deletes no message older than 48 hours": (
            "Telegram cannot delete a message that is older than 48 hours.",
            "Edit the message instead."
        ),
        "The key was used for another request; take a new one.": (
            "This Idempotency-Key was already used for a different request.",
            "Use a new key for each distinct request."
        ),
    ]
}
