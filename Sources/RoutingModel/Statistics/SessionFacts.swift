/// Derives the facts of one session from its history, oldest item first. The facts depend neither
/// on the current time nor on the range of a report.
public struct SessionFacts: Sendable {
    private typealias Moment = HoursHistory.Moment
    /// The kinds of fact for one duration: in clock time, in business hours, and outside them.
    private typealias Kinds = (clock: Fact.Kind, open: Fact.Kind, outside: Fact.Kind)
    /// A duration in clock time and, if hours are recorded for it, in business hours.
    private struct Measured {
        var clock: Fact
        var business: Fact?

        func append(to facts: inout [Fact]) {
            facts.append(clock)
            if let business { facts.append(business) }
        }
    }
    /// A customer's message that opened or reopened the session, or a handover from the bot.
    private struct Opening {
        var start: Moment
        var at: LogTime { start.at }
        /// It arrived outside business hours and was held.
        var isHeld: Bool
        var isAssigned = false
        var lastAnswer: Moment?
        /// Dropped if an agent reopens the session.
        var resolution: Measured?
    }
    private struct Ownership {
        var agent: AgentID
        var start: Moment
        var since: LogTime { start.at }
        var isAnswered = false
    }

    private var facts: [Fact] = []
    private var opening: Opening?
    private var ownership: Ownership?
    /// The last result of each wait for a reply, by its start.
    private var targets: [LogTime: Fact] = [:]
    private var undos = UndoTracker()
    /// The state just before the latest completion, to which an undo returns.
    private var beforeCompletion: (facts: Int, opening: Opening?, ownership: Ownership?)?
    /// The start of the latest conversation with the bot, until it is handed over.
    private var botSince: LogTime?
    /// The latest Return to bot and the session's agent then, while it can be taken back.
    private var returned: (at: LogTime, owner: AgentID?)?
    /// Whether the session was ever opened for agents.
    private var wasOpened = false
    /// Whether the first item is one with which the bot's sessions begin; nil before that item.
    private(set) var beganWithBot: Bool?
    /// Whether an agent wrote to the customer.
    public private(set) var hasReply = false
    /// The questions for a rating, with their answers.
    public private(set) var ratings: [RatingRecord] = []
    /// The ordinal of the next item.
    private var ordinal: Int64 = 0
    /// The log index of the item that is being taken.
    private var index: Int64 = 0
    /// The project's business hours, which must be known up to the items that are taken next.
    public var hours = HoursHistory()

    /// Starts with an empty history.
    public init() {}

    /// Whether an agent has the session after the items taken so far.
    public var hasOwner: Bool { ownership != nil }

    /// The facts of the items taken so far.
    public var all: [Fact] {
        var all = facts + targets.keys.sorted().compactMap { targets[$0] }
        if let ownership { all.append(Fact(.began, at: ownership.since, agent: ownership.agent)) }
        if let botSince { all.append(Fact(.botAlone, at: botSince)) }
        guard let opening else { return all }
        opening.resolution?.append(to: &all)
        if !opening.isAssigned, !opening.isHeld { all.append(Fact(.waiting, at: opening.at)) }
        return all
    }

    /// Takes the next item.
    public mutating func take(_ item: HistoryItem) {
        let at = item.at
        index = item.index
        defer { ordinal += 1 }
        if beganWithBot == nil, !item.isBroadcastCopy { beganWithBot = item.beginsWithBot }
        if let undo = undos.take(item), case .reopened(let agent) = item.what {
            return takeCompletionBack(undo, by: agent, at)
        }
        switch item.what {
        case .inbound(let inbound):
            returned = nil
            switch inbound.opening {
            case .none: return
            case .bot:
                if let botSince { facts.append(Fact(.botAlone, at: botSince)) }
                botSince = at
            case .opened, .reopened: open(item)
            }
        case .handover(let handover): handOver(item, by: handover.by)
        case .returnedToBot:
            returned = (at, ownership?.agent)
            complete(at, resolvedAt: moment(at))
        case .botEnded: end(at)
        case .rating(let rating): ratings.take(rating, at: at, ordinal: ordinal)
        case .outcome, .translation: return
        case .assigned: assign(item.decision, at)
        case .claimed(let agent, _): assign(to: agent, isReceiving: true, at)
        case .transferred(let from, let to, _, _): transfer(from, to, item)
        case .transferredToPool(let from, _, _, _):
            if let from { facts.append(Fact(.handedOn, at: at, agent: from)) }
            release(at)
            assign(item.decision, at)
        case .handedOver(let from, let to): transfer(from, to, item)
        case .tookOver(_, let agent), .reopened(let agent):
            opening?.resolution = nil
            assign(to: agent, isReceiving: true, at)
        case .gaveBack(let agent), .requeued(let agent), .rerouted(let agent, _):
            facts.append(Fact(.bounced, at: at, agent: agent))
            if case .rerouted = item.what { facts.append(Fact(.missed, at: at, agent: agent)) }
            release(at)
            assign(item.decision, at)
        case .outbound(let outbound): answer(outbound.agent, at)
        case .staff(let message): if message.isAnswer { answer(message.sender.agent, at) }
        case .bot, .menu, .broadcast, .messagesDeleted: return
        case .replyTarget(let result):
            targets[result.since] = Fact(
                result.isMet ? .targetMet : .targetMissed, at: result.since, agent: result.agent)
        case .completed: complete(at, resolvedAt: moment(at))
        case .autoCompleted: complete(at, resolvedAt: opening?.lastAnswer ?? moment(at))
        case .snoozed, .woke: return
        case .barred(_, true): end(at)
        case .blocked(true): if ownership == nil { end(at) }
        case .unreachable(let why): if why.isFinal, ownership == nil { end(at) }
        case .revised, .rewritten, .edited, .callback, .alerted, .barred, .flooded, .blocked,
            .noted, .remarked, .tagged, .moderated:
            return
        }
    }

    private static func duration(
        _ kind: Fact.Kind, from: LogTime, to: LogTime, _ agent: AgentID?
    ) -> Fact {
        Fact(kind, at: from, agent: agent, milliseconds: to.milliseconds - from.milliseconds)
    }

    private func moment(_ at: LogTime) -> Moment { Moment(at: at, index: index) }

    private func measure(_ kinds: Kinds, from: Moment, to: Moment, _ agent: AgentID?) -> Measured {
        let business: Fact? =
            switch hours.length(from: from, to: to) {
            case nil: nil
            case .open(let open): Fact(kinds.open, at: from.at, agent: agent, milliseconds: open)
            case .outside: Fact(kinds.outside, at: from.at, agent: agent)
            }
        return Measured(
            clock: Self.duration(kinds.clock, from: from.at, to: to.at, agent), business: business)
    }

    private mutating func open(_ item: HistoryItem) {
        end(item.at)
        wasOpened = true
        opening = Opening(start: moment(item.at), isHeld: item.decision?.way == .held)
        facts.append(Fact(.opened, at: item.at))
        assign(item.decision, item.at)
    }

    /// A handover is an opening, unless an agent takes a Return to bot back. A conversation reaches
    /// a person once, however often it is returned.
    private mutating func handOver(_ item: HistoryItem, by agent: AgentID?) {
        if let returned = returned.take(), let agent, agent == returned.owner, opening != nil,
            item.decision == nil, UndoTracker.isUndo(completedAt: returned.at, reopenedAt: item.at)
        {
            return takeCompletionBack(.withoutAssignment, by: agent, item.at)
        }
        if !wasOpened { facts.append(Fact(.botReachedPerson, at: botSince.take() ?? item.at)) }
        open(item)
    }

    private mutating func transfer(_ from: AgentID?, _ to: AgentID, _ item: HistoryItem) {
        if let from {
            facts.append(Fact(.handedOn, at: item.at, agent: from))
            facts.append(Fact(.received, at: item.at, agent: to))
        }
        assign(to: to, isReceiving: item.decision?.choseReceiving ?? true, item.at)
    }

    private mutating func assign(_ decision: Decision?, _ at: LogTime) {
        guard let decision, let agent = decision.chosen else { return }
        assign(to: agent, isReceiving: decision.choseReceiving, at)
    }

    private mutating func assign(to agent: AgentID, isReceiving: Bool, _ at: LogTime) {
        release(at)
        ownership = Ownership(agent: agent, start: moment(at))
        facts.append(Fact(.assigned, at: at, agent: agent))
        guard let opening, !opening.isAssigned else { return }
        self.opening?.isAssigned = true
        let wait = Self.duration(.assignment, from: opening.at, to: at, agent)
        facts.append(wait)
        if !isReceiving {
            facts.append(Fact(.offline, at: opening.at, agent: agent))
        } else if !opening.isHeld {
            let isInTime = wait.milliseconds <= Numbers.Limits.inTimeMilliseconds
            facts.append(Fact(isInTime ? .inTime : .late, at: opening.at, agent: agent))
        }
    }

    private mutating func answer(_ agent: AgentID?, _ at: LogTime) {
        guard agent != .automatic else { return }
        hasReply = true
        if let ownership, ownership.agent == agent, !ownership.isAnswered {
            self.ownership?.isAnswered = true
            let kinds: Kinds = (.agentFirstReply, .businessAgentFirstReply, .agentFirstReplyOutside)
            measure(kinds, from: ownership.start, to: moment(at), agent).append(to: &facts)
        }
        if let opening, opening.lastAnswer == nil {
            let kinds: Kinds = (.firstReply, .businessFirstReply, .firstReplyOutside)
            measure(kinds, from: opening.start, to: moment(at), nil).append(to: &facts)
        }
        let answer = moment(at)
        opening?.lastAnswer = answer
    }

    private mutating func complete(_ at: LogTime, resolvedAt: Moment) {
        beforeCompletion = (facts.count, opening, ownership)
        let owner = ownership?.agent
        facts.append(Fact(.completed, at: at, agent: owner))
        release(at)
        guard let opening, opening.isAssigned else { return end(resolvedAt.at) }
        let kinds: Kinds = (.resolution, .businessResolution, .resolutionOutside)
        let resolution = measure(kinds, from: opening.start, to: resolvedAt, owner)
        self.opening?.resolution = resolution
    }

    private mutating func takeCompletionBack(
        _ undo: UndoTracker.Undo, by agent: AgentID, _ at: LogTime
    ) {
        if let before = beforeCompletion.take() {
            facts.removeSubrange(before.facts...)
            (opening, ownership) = (before.opening, before.ownership)
        }
        switch undo {
        case .withAssignment: assign(to: agent, isReceiving: true, at)
        case .withoutAssignment:
            guard ownership?.agent != agent else { return }
            release(at)
            ownership = Ownership(agent: agent, start: moment(at))
        }
    }

    /// Nothing more follows from the opening.
    private mutating func end(_ at: LogTime) {
        release(at)
        guard let opening = opening.take() else { return }
        opening.resolution?.append(to: &facts)
        let isLate = at.milliseconds - opening.at.milliseconds > Numbers.Limits.inTimeMilliseconds
        if isLate, !opening.isAssigned, !opening.isHeld {
            facts.append(Fact(.late, at: opening.at))
        }
    }

    private mutating func release(_ at: LogTime) {
        guard let ownership = ownership.take(), ownership.since < at else { return }
        facts.append(Fact(.began, at: ownership.since, agent: ownership.agent))
        facts.append(Fact(.ended, at: at, agent: ownership.agent))
    }
}

extension HistoryItem {
    /// Whether a session with this first item began with the bot. A handover comes first if the
    /// customer pressed the button of an earlier session.
    public var beginsWithBot: Bool {
        if case .inbound(let inbound) = what { return inbound.opening == .bot }
        return if case .handover = what { true } else { false }
    }
}

extension Decision {
    /// Whether the chosen agent was receiving or available on their phone.
    var choseReceiving: Bool {
        guard way != .offline, let chosen else { return false }
        let reasons = candidates.first { $0.agent == chosen }?.reasons ?? []
        return reasons.isPresent
    }
}
