/// The owner of the customer data in a log entry. Erasure and retention find data only through
/// sessions and click rows, so a node compacts away an entry whose owner does not exist.
public enum CustomerTrace: Hashable, Sendable {
    /// The customer's session at the time of the entry.
    case customer(Chat)
    /// A session.
    case session(SessionID)
    /// Tags and field values, for as long as the project's schema has all of them.
    case profile(ProjectID, CustomerProfile)
    /// A click, until its project's click retention ends.
    case click(LinkID, at: LogTime)
    /// A click that was deleted or redacted. The entry that brought it precedes this one.
    case forgottenClick(LinkID, at: LogTime)
    /// The tracking of an expired click, until the attribution window ends.
    case sparedTracking(ClickKey, at: LogTime)
    /// The command deletes an agent's personal data, which earlier entries still hold.
    case removedAgentData
    /// The command replaces or deletes a note's text, which an earlier entry still holds.
    case removedNote
    /// The command does not name its session.
    case unknown
}

extension Command {
    /// The owners of the customer data in the command; empty if it has none.
    public var customerTraces: [CustomerTrace] {
        switch self {
        case .family(let command): command.base.customerTraces
        case .update(let update): update.chat.map { [.customer($0)] } ?? []
        case .bar(let user, let project, _, _, _): [.customer(Chat(project: project, user: user))]
        case .send(let message): [.session(message.session)]
        case .reply(let id, _, _), .revise(let id, _, _, _, _),
            .transfer(let id, _, _, _, _, _), .addNote(let id, _, _), .addRemark(let id, _, _),
            .setTags(let id, _, _, _):
            [.session(id)]
        case .reviseQueued: [.unknown]
        case .clicks(let clicks): clicks.map { .click($0.link, at: $0.at) }
        case .through(_, let command), .ifUnchanged(_, let command): command.customerTraces
        case .advance, .bootstrap, .createAgent, .updateAgent, .signIn, .signOut, .moveSignIn,
            .createProject, .updateProject, .setMembers, .createPool, .updatePool, .removePool,
            .createLink, .updateLink, .renewLeases, .closeConnections, .setAway, .claim, .giveBack,
            .takeOver, .resolveHours, .complete, .reopen, .beginEpoch, .startSending,
            .finishSending, .resend, .raiseLevel, .resetTime, .forceOffline, .createToken,
            .revokeToken, .setDeskBook, .forgetFiles, .makeLink, .editLink,
            .tellURL, .pointWebhook, .reportIntake:
            []
        }
    }
}

extension RoutingState {
    /// The most sessions of one customer that `keeps` examines.
    private static let maxTracedSessions = 1_000

    /// Whether the state still holds the owner of the data in the applied entry `index`.
    public func keeps(_ trace: CustomerTrace, of index: Int64, at time: LogTime) -> Bool {
        switch trace {
        case .customer(let chat): hasSession(of: chat, openedBy: index)
        case .session(let id): isErased(id) == false
        case .profile(let project, let profile): isInSchema(profile, of: project)
        case .click(let link, let at): !hasExpired(clickOn: link, at: at, now: time)
        // An expired click needs no second compaction, unless its period was extended since.
        case .forgottenClick(let link, let at): hasExpired(clickOn: link, at: at, now: time)
        case .sparedTracking(let key, let at): sparesTracking(of: key, clickedAt: at, at: time)
        case .removedAgentData, .removedNote, .unknown: false
        }
    }

    private func hasExpired(clickOn link: LinkID, at: LogTime, now: LogTime) -> Bool {
        clicksKeptSince(on: link, at: now).map { at < $0 } ?? false
    }

    /// Retention deletes a customer's sessions oldest first, so the remaining ones form a chain.
    private func hasSession(of chat: Chat, openedBy index: Int64) -> Bool {
        var next = latestSession(project: chat.project, user: chat.user)
        for _ in 0..<Self.maxTracedSessions {
            guard let id = next else { break }
            // The chain cannot be followed beyond an evicted session.
            guard let session = sessions[id] else {
                return isErased(id) == false && id.rawValue <= index
            }
            guard session.chat == chat else { break }
            if id.rawValue <= index { return true }
            next = session.previous ?? retention.predecessors[id]
        }
        return false
    }
}
