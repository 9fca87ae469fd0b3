import Wire

extension CustomerSchema {
    /// The first of a profile's tags that prefers agents or names an existing pool.
    func routingTag(of profile: CustomerProfile, in state: RoutingState) -> CustomerTag? {
        tags(of: profile).first { tag in
            tag.pool.map { state.poolRooms[$0] != nil } ?? !tag.prefer.isEmpty
        }
    }

    /// The largest head start among a profile's tags.
    fileprivate func headStartSeconds(of profile: CustomerProfile) -> UInt32 {
        tags(of: profile).map(\.headStartSeconds).max() ?? 0
    }
}

// How a customer's profile affects routing.
extension RoutingState {
    /// The name of a tag; nil once it is removed.
    public func name(of tag: RoutingTag) -> Text? {
        features.profiles.schemas[tag.project]?.tags.first { $0.number == tag.number }?.name
    }

    /// Gives a session that is in no queue the pool or preference of its customer's tags, or else
    /// of its connected chat's, unless a link or a handover has set one. The largest head start of
    /// all those tags applies in any case.
    func followTags(_ session: inout Session) {
        if session.hasLead || session.hasProfile || session.chatKind != .bot {
            session.lead.tagHeadStartSeconds = tagHeadStartSeconds(of: session)
        }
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

    private func tagHeadStartSeconds(of session: Session) -> UInt32 {
        guard let schema = features.profiles.schemas[session.project],
            schema.tags.contains(where: { $0.headStartSeconds > 0 })
        else { return 0 }
        var profile = session.profile
        if let chat = address(of: session.chat)?.chat {
            profile.tags += features.profiles.chatTags[chat] ?? []
        }
        return schema.headStartSeconds(of: profile)
    }

    /// A waiting session keeps its wait, and an assigned one its agent. The others follow their
    /// profile when they next need an agent.
    mutating func followProfile(
        of session: inout Session, changedFrom old: CustomerProfile, in slot: Int
    ) {
        guard session.state == .unassigned || session.state == .assigned else { return }
        let (schema, new) = (customerSchema(of: session.project), session.profile)
        var led = session
        if schema.routingTag(of: old, in: self) != schema.routingTag(of: new, in: self) {
            followTags(&led)
        }
        led.lead.tagHeadStartSeconds = tagHeadStartSeconds(of: led)
        guard session.state == .unassigned else { return session = led }
        if old.dedicatedAgent != new.dedicatedAgent { led.lead.dedicatedAgent = new.dedicatedAgent }
        redirect(&session, to: led, in: slot)
    }

    /// Moves the profile of a customer's previous session to their new one.
    mutating func carryProfile(from previous: Session, to session: inout Session) {
        guard previous.hasProfile else { return }
        var previous = previous
        swap(&session.packedProfile, &previous.packedProfile)
        store(previous)
    }
}
