import APIModels
import Routing
import Wire

/// The problem for a `Refusal.invalid`. Its reason is a field name or a short phrase. Outcomes are
/// part of the replicated state, so the stored spelling never changes and is translated here.
enum InvalidRefusal {
    /// The problem to respond with.
    static func problem(_ reason: Text) -> Problem {
        let stored = reason.string
        if let problem = conflicts[stored] ?? invalid[stored] { return problem }
        if let obstacle = ReplyObstacle(reason: reason) { return Problem(obstacle) }
        return stored.contains(" ")
            ? .invalid(stored) : .invalidField(stored, .format, "is not valid.")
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
        MenuCommand.conflict.string: Problem(
            409, "bot_conflict", "Menu and bot program",
            detail: "A project can have a published menu or a bot program, but not both.",
            hint: "Unpublish the menu or switch the bot program off first."),
    ]

    /// Reasons that lie in the request.
    private static let invalid: [String: Problem] = [
        "text": .invalidField("text", .length, "is blank or too long."),
        "members": .invalid("The member list is too long or contains an agent twice.", .unique),
        "tags": .invalid(
            "There are too many tags, or a tag is repeated or not valid.", .format, field: "tags"),
        "cannedReplies": .invalid(
            "A canned reply has a blank name or a blank text.", .length, field: "cannedReplies"),
        "cannedReplies.files": .invalidField(
            "cannedReplies.files", .reference, "must list up to 10 stored files of this project."),
        "the project's files": .invalid(
            "A project can store at most \(StoredFile.Limits.projectFiles) files and "
                + "\(StoredFile.Limits.projectBytes >> 20) MB.", .limit,
            hint: "Remove files from canned replies and save them, then try again."),
        "the cluster's files": .invalid(
            "All projects together can store at most \(StoredFile.Limits.clusterBytes >> 20) MB.",
            .limit, hint: "Remove files from canned replies and save them, then try again."),
        "the personal replies": .invalid(
            "An account can have at most \(PersonalReply.maxCount) canned replies.", .limit,
            hint: "Delete one that you no longer use."),
        "the name of a personal reply": .invalidField(
            "name", .unique, "is that of another of your canned replies."),
        "a blank personal reply": .invalid("A canned reply needs a name and a text.", .length),
        "pool": .invalidField(
            "pool", .reference, "must be the ID of a pool in the link's project."),
        "the pool of a transfer": .invalidField(
            "pool", .reference, "must be the ID of a pool of this project that accepts transfers.",
            hint: "Ask a manager to turn on acceptsTransfers for the pool."),
        "dedicated agents": .invalid(
            "The project has no dedicated agents.", .state, field: "dedicatedAgent",
            hint: "Turn on dedicatedAgents in the project's settings."),
        "the dedicated agent": .invalid(
            "A dedicated agent must be an active member with the Reply permission.", .reference,
            field: "dedicatedAgent"),
        "rules.pool": .invalidField(
            "rules.pool", .reference, "must be the ID of a pool in the rule's project."),
        "prefer": .invalid(
            "A link cannot have both a pool and preferred agents.", .conflict, field: "prefer"),
        "tags.pool": .invalidField("tags", .reference, "must name only pools of this project."),
        "the customer schema": .invalid(
            "The project's customer fields or tags have just changed.", .state,
            hint: "Reload them and try again."),
        "the outcome type": .unknownOutcomeType,
        "too many outcomes": .invalid(
            "A session can have at most \(OutcomeLimits.perSession) outcomes.", .limit,
            hint: "Complete the session, then record the outcome by Telegram ID."),
        "the size of the profile": .invalid(
            "The values of one customer can have at most \(ProfileLimits.profileBytes) bytes "
                + "in total.", .limit, field: "fields", hint: "Shorten or clear some fields."),
        "only": .invalidField("only", .count, "must list at least one agent or tag."),
        "the end of the snooze": .invalidField(
            "until", .range, "must be in the future, and at most \(Snooze.maxDays) days from now."),
        "the end of the token": .invalidField("expiresAt", .range, "must be a time in the future."),
        "more entities than a message may have": .invalid(
            "A message can have at most \(TextEntity.limit) entities.", .count, field: "entities"),
        "an entity that is not within the text": .invalid(
            "An entity lies outside the text.", .range, field: "entities"),
        "an entity that can't be sent": .invalid(
            "An entity has an unsupported type or an invalid URL.", .format, field: "entities"),
        "a message that it answers": .invalidField(
            "replyTo", .reference, "must refer to a message that was sent."),
        "the size of the file": .invalid("The file is empty or too large.", .length),
        "the name or the type of the file": .invalid(
            "The file's name or media type is empty or too long.", .length),
        "a caption, of 1024 characters at most": .invalid(
            "A caption can have at most 1024 characters.", .length),
        "text of one message, 1 to 4096 characters": .invalid(
            "An edited message must have 1 to 4096 characters.", .length, field: "text"),
        "a text of more than 4096 bytes": .invalid(
            "A canned reply or automatic message can be at most 4096 bytes long.", .length,
            field: "cannedReplies"),
        "too many tags": .invalid(
            "A session can have at most \(DeskBook.Limits.tagsPerSession) tags.", .limit,
            field: "add"),
        "handOver": .invalid(
            "The agent in the field handOver cannot take over these sessions.", .reference,
            field: "handOver", hint: "Choose another active agent who has the Reply permission."),
        "own account": .invalid(
            "You cannot archive your own account.", .state, hint: "Ask another administrator."),
        "segments": .invalid(
            "A project can have at most \(Segment.limit) segments.", .limit,
            hint: "Delete an unused segment."),
        "broadcasts": .invalid(
            "A project can have at most \(Broadcast.Limits.perProject) broadcasts.", .limit,
            hint: "Delete a draft or a broadcast that has ended."),
        "pools": .invalid(
            "The project has reached its limit of pools.", .limit, hint: "Remove an unused pool."),
        "the number of tokens": .invalid(
            "A cluster can have at most \(RoutingState.maxAPITokens) API tokens.", .limit,
            hint: "Revoke an unused token."),
        "the last administrator": .invalid(
            "The last administrator cannot be demoted or deactivated.", .state,
            hint: "Make another account an administrator first."),
        "the last emergency administrator": Problem(
            409, "last_emergency_admin", "Last emergency administrator",
            detail: "While passwords are off, the last emergency administrator cannot be demoted, "
                + "archived or left without a password.",
            hint: "Name another one in the company sign-in settings first."),
        "emergencyAdmins": .invalidField(
            "emergencyAdmins", .reference,
            "must contain only active administrators, and at least one while passwords are off."),
        "own sign-in": .invalid(
            "You could not sign in after this change.", .state, field: "passwords",
            hint: "While passwords are off, your account must be linked to the provider or be an "
                + "emergency administrator."),
        "a tag that the project does not have": .invalid(
            "The project does not have this tag.", .reference, field: "add",
            hint: "Ask a manager to add the tag to the project."),
        "too many messages wait for this chat": .invalid(
            "Too many messages are queued for this customer.", .limit,
            hint: "Try again after the queued messages are sent."),
        "too many files of this node wait": .invalid(
            "Too many files are queued on this node.", .limit,
            hint: "Try again in a moment, or use another node."),
        "too many erasures are under way": .invalid(
            "Too many erasures are in progress.", .limit,
            hint: "Try again after an erasure has finished."),
        "Telegram deletes no message older than 48 hours": .invalid(
            "Telegram cannot delete a message that is older than 48 hours.", .state,
            hint: "Edit the message instead."),
        "The key was used for another request; take a new one.": .invalid(
            "This Idempotency-Key was already used for a different request.", .unique,
            field: "Idempotency-Key", hint: "Use a new key for each distinct request."),
    ]
}
