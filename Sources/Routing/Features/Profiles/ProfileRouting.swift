import Wire

extension CustomerSchema {
    /// The first of a profile's tags that prefers agents or names an existing pool.
    func routingTag(of profile: CustomerProfile, in state: RoutingState) -> CustomerTag? {
        tags(of: profile).first { tag in
            tag.pool.map { state.poolRooms[$0] != nil } ?? !tag.prefer.isEmpty
        }
    }
}

// How a customer's tags affect routing.
extension RoutingState {
    /// The name of a tag; nil once it is removed.
    public func name(of tag: RoutingTag) -> Text? {
        features.profiles.schemas[tag.project]?.tags.first { $0.number == tag.number }?.name
    }

    /// Gives a session that is in no queue the pool or preference of its customer's tags, or else
    /// of its connected chat's, unless a link or a handover has set one.
    func followTags(_ session: inout Session) {
        if session.routingTag != nil {
            (session.pool, session.prefer, session.routingTag) = (nil, MemberRule(), nil)
        }
        guard session.hasProfile || session.chatKind != .bot, session.pool == nil,
            session.prefer.isEmpty,
            let tag = features.profiles.schemas[session.project]?.routingTag(
                of: session.profile, in: self) ?? chatRoutingTag(of: session)
        else { return }
        (session.pool, session.prefer, session.routingTag) = (tag.pool, tag.prefer, tag.number)
    }

    /// A waiting session keeps its place, and an assigned one its agent. The others follow their
    /// tags when they next need an agent.
    mutating func followChangedTags(_ session: inout Session, in slot: Int) {
        switch session.state {
        case .unassigned:
            var led = session
            followTags(&led)
            redirect(&session, to: led, in: slot)
        case .assigned: followTags(&session)
        case .bot, .completed: break
        }
    }

    /// Moves the profile of a customer's previous session to their new one.
    mutating func carryProfile(from previous: Session, to session: inout Session) {
        guard previous.hasProfile else { return }
        var previous = previous
        swap(&session.packedProfile, &previous.packedProfile)
        store(previous)
    }
}
