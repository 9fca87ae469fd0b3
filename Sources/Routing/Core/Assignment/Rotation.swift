/// Who would receive a project's next sessions, for sessions without a pool or a preference.
public struct Rotation: Sendable {
    /// How the next session would be assigned.
    public enum Rule: String, Sendable {
        /// To the next eligible agent in list order.
        case inTurn
        /// To the eligible agent with the fewest open sessions.
        case leastLoaded
        /// To any eligible agent.
        case random
        /// By the mode to agents on their phones, because nobody at a console is eligible.
        case phone
        /// In list order to agents who are not online, because nobody is.
        case offline
        /// Not at all: agents claim sessions.
        case claimOnly
        /// Not before business hours begin.
        case closed
        /// Not at all: nobody is eligible.
        case nobody
    }

    /// How the next session would be assigned.
    public var rule: Rule
    /// Every member in list order, with the reasons against them.
    public var candidates: [Candidate]
    /// The agents who can be chosen, the next one first. Empty if the rule has no order.
    public var order: [AgentID] = []
}

extension RoutingState {
    /// Asks the decision function about a session that opens now. Changes nothing.
    public func rotation(of project: ProjectID, at time: LogTime) -> Rotation? {
        guard let slot = roomSlots[project] else { return nil }
        let session = Session(
            id: SessionID(0), project: project, user: TelegramID(0), name: "", username: "",
            language: "", openedAt: time, place: time)
        let decision = decide(
            Question(session: session, cause: .new), in: slot,
            at: Moment(index: now.index, time: time))
        let settings = rooms[slot].project.settings
        let candidates = decision.candidates
        guard let chosen = decision.chosen else {
            let rule: Rotation.Rule = decision.way == .held ? .closed : .nobody
            return Rotation(rule: settings.claimOnly ? .claimOnly : rule, candidates: candidates)
        }
        let first = rooms[slot].position(of: chosen)
        let barring: Reasons = decision.way == .offline ? [.rules, .load, .neverSignedIn] : .all
        let isOnPhone = decision.way == .phone
        var positions = candidates.indices.map { ($0 + first) % candidates.count }
            .filter {
                let reasons = candidates[$0].reasons
                return isOnPhone ? reasons.isFreeOnPhone : reasons.isDisjoint(with: barring)
            }
        var rule = Rotation.Rule.offline
        if decision.way != .offline {
            switch Strategy(settings.mode, settings.balance) {
            case .inTurn: rule = .inTurn
            case .random: (rule, positions) = (.random, [])
            case .leastLoaded:
                rule = .leastLoaded
                let loads = rooms[slot].roster.enumerated().map { position, place in
                    (desks[place.desk].activeCount, desks[place.desk].load.lastIndex, position)
                }
                positions.sort { loads[$0] < loads[$1] }
            }
        }
        return Rotation(
            rule: isOnPhone ? .phone : rule, candidates: candidates,
            order: positions.map { candidates[$0].agent })
    }

    /// The oldest open sessions of an agent in one project.
    public func openSessions(of agent: AgentID, in project: ProjectID, limit: Int) -> [SessionID] {
        guard let desk = deskSlots[agent] else { return [] }
        let start = AgentDesk.OpenSession(project: project, session: SessionID(0))
        return desks[desk].open.ascending(after: start, limit: limit)
            .filter { $0.project == project }.map(\.session)
    }
}
