import Wire

/// A reason why a project's bot cannot receive or send. The leader finds it, and it is replicated
/// so that every node can show it.
public struct BotProblem: Hashable, Sendable {
    /// What is wrong.
    public enum Cause: UInt8, CaseIterable, Sendable {
        /// The token is revoked or cannot be decrypted.
        case tokenRejected = 0
        /// Somebody has called `logOut`. Needs level 8.
        case loggedOut = 18
        /// Another program calls `getUpdates`.
        case otherPoller = 1
        /// The bot's webhook belongs to another program.
        case otherWebhook = 2
        /// The bot's webhook was removed.
        case noWebhook = 3
        /// Telegram fails to deliver updates, or refuses `getUpdates` for another reason.
        case updatesFailing = 4
        /// Telegram does not respond, or responds with server errors.
        case outage = 5
        /// Telegram's rate limit holds the whole bot.
        case rateLimit = 6
        /// Telegram has frozen the bot, and refuses its messages.
        case frozen = 7
    }

    /// What is wrong.
    public let cause: Cause
    /// When a leader first noticed it.
    public let since: LogTime
    /// When a rate limit ends.
    public let until: LogTime?

    /// A problem of these parts.
    public init(_ cause: Cause, since: LogTime, until: LogTime? = nil) {
        (self.cause, self.since, self.until) = (cause, since, until)
    }
}

extension RoutingState {
    /// The problems of a project's bot, at most one for each cause.
    public func botProblems(of project: ProjectID) -> [BotProblem] {
        frontDoor.problems[project] ?? []
    }

    /// When Telegram last delivered an update of the project, within the last two days.
    public func lastUpdateTime(of project: ProjectID) -> LogTime? {
        roomSlots[project].flatMap { rooms[$0].seen.intervals.lazy.map(\.lastUse).max() }
    }

    /// Applies `SendingCommand.reportProblems`. Only an active project has problems.
    mutating func reportProblems(_ problems: [BotProblem], of id: ProjectID) -> Outcome {
        guard let project = project(id) else { return .refused(.notFound) }
        let causes = BotProblem.Cause.allCases
        let distinct = causes.compactMap { cause in problems.first { $0.cause == cause } }
        setBotProblems(project.lifecycle == .active ? distinct : [], of: id)
        return .done(id: id.rawValue)
    }

    mutating func setBotProblems(_ problems: [BotProblem], of id: ProjectID) {
        guard problems != botProblems(of: id) else { return }
        let holdBefore = hold(ofBot: id)
        frontDoor.problems[id] = problems.isEmpty ? nil : problems
        draft.applied.write(
            .botProblems, id.rawValue, as: problems.isEmpty ? nil : problems.encodedAlone())
        draft.applied.events.append(.projectChanged(id))
        if hold(ofBot: id) != holdBefore { announceHold(of: outgoing.pendingIDs(of: id)) }
    }
}

extension BotProblem: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(cause)
        writer.put(since)
        writer.put(until)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.takeCase(), since: try reader.take(), until: try reader.take())
    }
}
