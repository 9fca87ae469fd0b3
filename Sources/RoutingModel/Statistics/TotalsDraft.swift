/// The totals that one step of retention adds, by quarter.
public struct TotalsDraft: Sendable {
    private var byQuarter: [Int64: KeptTotals] = [:]

    /// Nothing yet.
    public init() {}

    /// Oldest first.
    public var quarters: [KeptTotals] { byQuarter.keys.sorted().compactMap { byQuarter[$0] } }

    /// Adds a session with the facts of its history. Its clicks are added separately.
    public mutating func add(_ expiring: ExpiringSession, _ history: SessionFacts) {
        let facts = Dictionary(grouping: history.all) { KeptTotals.quarter(of: $0.at.milliseconds) }
        for quarter in facts.keys.sorted() {
            byQuarter[quarter, default: KeptTotals(quarter: quarter)].add(
                facts[quarter] ?? [], of: expiring.session.chatKind)
        }
        for rating in history.ratings {
            let quarter = KeptTotals.quarter(of: rating.askedAt.milliseconds)
            byQuarter[quarter, default: KeptTotals(quarter: quarter)].add(rating)
        }
        let session = expiring.session
        for outcome in session.outcomes {
            guard let total = OutcomeTotal(outcome) else { continue }
            let quarter = KeptTotals.quarter(of: outcome.happenedAt.milliseconds)
            byQuarter[quarter, default: KeptTotals(quarter: quarter)]
                .add(total, happenedAt: outcome.happenedAt)
        }
        let funnel = session.funnel(
            hasReply: history.hasReply, beganWithBot: history.beganWithBot ?? false)
        for token in expiring.tokens { add(funnel, token) }
        guard let first = session.firstTouch, let last = session.lastTouch else { return }
        add([.sessionsFirst] + (session.earlier == nil ? [.customersFirst] : []), first)
        add([.sessionsLast] + (expiring.hasCustomersLastTouch ? [.customersLast] : []), last)
    }

    /// Adds a click.
    public mutating func add(_ click: Click) {
        add(click.flag == .human ? .humanClicks : .otherClicks, on: click.link, at: click.at)
    }

    private mutating func add(_ measures: [LinkMeasure], _ touch: Touch) {
        for measure in measures { add(measure, on: touch.link, at: touch.clickedAt) }
    }

    private mutating func add(_ measure: LinkMeasure, on link: LinkID, at: LogTime) {
        let quarter = KeptTotals.quarter(of: at.milliseconds)
        byQuarter[quarter, default: KeptTotals(quarter: quarter)]
            .add(measure, on: link, clickedAt: at)
    }
}

extension Session {
    /// The steps of a link's funnel that the session has reached.
    public func funnel(hasReply: Bool, beganWithBot: Bool) -> [LinkMeasure] {
        if isBotOnly { return [.starts, .botAlone] }
        var steps: [LinkMeasure] = beganWithBot ? [.starts, .botReachedPerson] : [.starts]
        guard assignedAt != nil else { return steps }
        steps.append(.assigned)
        guard hasReply else { return steps }
        steps.append(.firstReplies)
        return state == .completed || state == .bot ? steps + [.completed] : steps
    }
}

/// A session that is about to be deleted, with what link reports count for it.
public struct ExpiringSession: Sendable {
    /// The session.
    public let session: Session
    /// The tokens that started it and that no remaining session has. Their clicks go with it.
    public let tokens: [Touch]
    /// Whether no later session of the customer came through a link.
    public let hasCustomersLastTouch: Bool

    package init(session: Session, tokens: [Touch], hasCustomersLastTouch: Bool) {
        (self.session, self.tokens) = (session, tokens)
        self.hasCustomersLastTouch = hasCustomersLastTouch
    }
}
