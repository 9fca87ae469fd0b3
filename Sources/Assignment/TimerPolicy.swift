import RoutingModel

/// Says how long is too long. A customer who has waited too long for one agent moves to another.
///
/// All times are readings of one clock per project, in milliseconds. It runs while a member who
/// takes part in routing is present, and stands while the project holds its sessions.
package struct TimerPolicy {
    /// What an assigned session is timed for. It can have several timers at once.
    package enum Timer: UInt8, CaseIterable, Sendable {
        /// The customer waits, so their agent must not stay absent.
        case absence
        /// The same, since the absent agent was warned.
        case warned
        /// The customer waits for an agent whom a person chose although they were absent.
        case onHold
        /// The router chose the agent, who has not replied yet.
        case firstReply
        /// The reply target is missed.
        case overdue
        /// The agent has yet to open the session on their phone.
        case unopened
    }

    /// What happens when a timer runs out.
    package enum Action: Equatable, Sendable {
        /// The session goes to a colleague. If it cannot, managers are alerted.
        case move(HistoryItem.Neglect)
        /// Managers are alerted, and the session stays.
        case alert
        /// The agent is told that the session will move. This comes after half the time.
        case warn
        /// The agent is present but has done nothing, and is absent from now on.
        case markIdle
        /// The agent is back, so the warning or the hold ends at once.
        case resume
    }

    /// A running timer.
    package struct Countdown {
        package var action: Action
        package var start: Int64
        /// The time that the agent has.
        package var limit: Int64

        /// When the action is due.
        package var due: Int64 { start + (action == .warn ? limit / 2 : limit) }
    }

    private let firstReply: Int64?
    private let overdue: Int64?
    private let unopened: Int64?
    private let absence: Int64?
    private let movesWhenAway: Bool
    /// When the limit for absent agents was turned on.
    private let absenceStart: Int64

    /// `overdue` is the reply target if missing it moves a session.
    package init(
        _ timers: Timers, movesWhenAway: Bool, overdue: Int64?, unopened: Int64?,
        absenceStart: Int64
    ) {
        (firstReply, absence) = (timers.firstReplyMilliseconds, timers.goneMilliseconds)
        (self.overdue, self.unopened) = (overdue, unopened)
        (self.movesWhenAway, self.absenceStart) = (movesWhenAway, absenceStart)
    }

    /// The countdown of a timer that began at `start`; nil if it does not run.
    package func countdown(
        of timer: Timer, from start: Int64, _ agent: Attendance, _ engagement: Engagement
    ) -> Countdown? {
        func run(_ action: Action, _ limit: Int64?, from start: Int64) -> Countdown? {
            limit.map { Countdown(action: action, start: start, limit: $0) }
        }
        // A warning or a hold belongs to the absence during which it began.
        let isStillAbsent = agent.absentSince.map { $0 <= start } ?? false
        switch timer {
        case .firstReply: return run(.move(.unanswered), firstReply, from: start)
        case .overdue: return run(.move(.overdue), overdue, from: start)
        case .unopened: return run(.move(.unopened), unopened, from: start)
        case .absence:
            guard let away = agent.absentSince else {
                guard case .active(let last) = engagement else { return nil }
                return run(
                    movesWhenAway ? .warn : .markIdle, absence, from: max(start, last, absenceStart)
                )
            }
            if let offline = agent.offlineSince {
                let left = movesWhenAway ? away : offline
                return run(.move(.gone), absence, from: max(start, left, absenceStart))
            }
            return run(
                movesWhenAway ? .warn : .alert, absence, from: max(start, away, absenceStart))
        case .warned:
            guard movesWhenAway, let absence,
                isStillAbsent || engagement.isInactive(since: start - absence / 2)
            else { return run(.resume, 0, from: 0) }
            let reason: HistoryItem.Neglect =
                agent.offlineSince != nil ? .gone : engagement == .idle ? .idle : .away
            let action: Action = agent.absentSince == nil ? .markIdle : .move(reason)
            return run(action, absence - absence / 2, from: start)
        case .onHold:
            guard isStillAbsent else { return run(.resume, 0, from: 0) }
            return run(.alert, absence, from: max(start, absenceStart))
        }
    }

    /// Whether a limit for replies is still turned on.
    package func limitsReplies(_ reason: HistoryItem.Neglect) -> Bool {
        (reason == .overdue ? overdue : firstReply) != nil
    }
}

/// Whether a member uses their console, on the clock of `TimerPolicy`.
package enum Engagement: Equatable, Sendable {
    /// The member cannot become idle, because they are on their phone or the clock stands.
    case exempt
    /// The member last touched a console or acted at this reading, or before any present wait.
    case active(at: Int64)
    case idle

    fileprivate func isInactive(since reading: Int64) -> Bool {
        switch self {
        case .exempt: false
        case .active(let last): last <= reading
        case .idle: true
        }
    }
}

/// Since when a member has been absent from a project, on the clock of `TimerPolicy`. An agent who
/// is available on their phone is present.
package struct Attendance: Equatable, Sendable {
    /// Nil while the agent is receiving.
    package var absentSince: Int64?
    /// Nil unless the agent is offline, as opposed to away or without a working tab.
    package var offlineSince: Int64?

    /// An agent who has been offline since the clock began.
    package static let unseen = Attendance(absentSince: 0, offlineSince: 0)

    package init(absentSince: Int64? = nil, offlineSince: Int64? = nil) {
        (self.absentSince, self.offlineSince) = (absentSince, offlineSince)
    }

    /// Takes the reasons for which the agent is not receiving at a reading.
    package mutating func update(_ absence: Reasons, at reading: Int64) {
        absentSince = absence.isEmpty ? nil : absentSince ?? reading
        let isOffline = !absence.isDisjoint(with: [.offline, .neverSignedIn])
        offlineSince = isOffline ? offlineSince ?? reading : nil
    }
}

extension HistoryItem.Neglect {
    /// Whether the agent may be present, but has not replied. Such moves count towards
    /// `firstReplyMoves`, and without a free colleague the agent keeps the session.
    package var isMissedReply: Bool { cause == .unanswered }
}
