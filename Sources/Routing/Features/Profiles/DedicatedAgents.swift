import Wire

// How a customer gets their dedicated agent (level 7). The router reads it from the profile.
extension RoutingState {
    /// The refusal of a dedicated agent in a project without `dedicatedAgents`.
    public static let noDedicatedAgents = Refusal.invalid("dedicated agents")
    /// The refusal of a dedicated agent who is no member with the `reply` permission.
    public static let unfitDedicatedAgent = Refusal.invalid("the dedicated agent")

    /// Why a project's customers cannot be given this dedicated agent; nil if they can.
    public func refusal(of choice: DedicatedAgent, in project: ProjectID) -> Refusal? {
        guard let slot = roomSlots[project], rooms[slot].project.settings.dedicatedAgents else {
            return Self.noDedicatedAgents
        }
        return choice.id.map(rooms[slot].mayReply) ?? true ? nil : Self.unfitDedicatedAgent
    }

    /// A colleague who covers for the dedicated agent cannot give the customer away.
    func refusalToPassDedication(of session: Session, by agent: AgentID) -> Refusal? {
        if let refusal = refusal(of: .nobody, in: session.project) { return refusal }
        let isTheirs = session.profile.dedicatedAgent ?? agent == agent
        return isTheirs || isManager(agent, of: session.project) ? nil : .forbidden
    }

    /// The first assigned agent who answers a customer becomes their dedicated agent.
    mutating func dedicateOnAnswer(_ session: inout Session, by agent: AgentID) {
        guard session.owner == agent, !session.lead.isSteppedIn,
            session.profile.dedicatedAgent == nil
        else { return }
        dedicate(&session, to: agent, by: agent)
        session.lead.firstAnswer = Lead.FirstAnswer(by: agent)
    }

    /// A reply that the customer gets after all makes its agent the dedicated agent again.
    mutating func addToFirstAnswer(_ message: borrowing OutboxMessage, in session: inout Session) {
        guard var answer = session.lead.firstAnswer, answer.agent == message.agent,
            !answer.replies.contains(message.ordinal)
        else { return }
        answer.replies.append(message.ordinal)
        dedicate(&session, to: answer.agent, by: answer.agent)
        session.lead.firstAnswer = answer.replies.count < Lead.FirstAnswer.maxReplies ? answer : nil
    }

    /// An agent of whose replies the customer has none is not their dedicated agent.
    mutating func removeFromFirstAnswer(_ ordinal: Int64, in session: inout Session) {
        guard var answer = session.lead.firstAnswer, answer.replies.contains(ordinal) else {
            return
        }
        answer.replies.removeAll { $0 == ordinal }
        if answer.replies.isEmpty { dedicate(&session, to: nil, by: answer.agent) }
        session.lead.firstAnswer = answer
    }

    /// The caller stores `session`.
    mutating func dedicate(_ session: inout Session, to agent: AgentID?, by actor: AgentID) {
        var profile = session.profile
        guard profile.dedicatedAgent != agent, latest[session.chat] == session.id else { return }
        profile.dedicate(to: agent, at: now.time)
        setProfile(profile, of: &session, by: actor)
    }

    /// Changes the dedicated agent of one among many customers, so it sends no webhook event.
    /// Returns whether the profile changed.
    mutating func setDedicatedAgent(_ agent: AgentID?, of chat: Chat) -> Bool {
        guard var session = latest[chat].flatMap({ sessions[$0] }) else { return false }
        var profile = session.profile
        guard profile.dedicatedAgent != agent else { return false }
        profile.dedicate(to: agent, at: now.time)
        replaceProfile(of: &session, with: profile, in: roomSlots[chat.project]!)
        store(session)
        return true
    }
}
