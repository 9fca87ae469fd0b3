import Wire

/// A node's request for the right to translate some messages of a session into one language.
public struct TranslationRequest: Hashable, Sendable {
    /// One of the messages.
    public struct Message: Hashable, Sendable {
        /// Its place in the history.
        public var ordinal: Int64
        /// Its length in code points.
        public var characters: UInt32

        /// A message of this length.
        public init(_ ordinal: Int64, characters: UInt32) {
            (self.ordinal, self.characters) = (ordinal, characters)
        }
    }

    /// The session.
    public var session: SessionID
    /// The target language.
    public var language: Text
    /// In the order in which the budget is spent on them.
    public var messages: [Message]
    /// The session's `translatedThrough` when the node found no translation of these messages.
    public var seen: Int64
    /// A random number, with which the node can release its own claims and no others.
    public var token: UInt64

    /// A request of these parts.
    public init(
        _ session: SessionID, language: Text, _ messages: [Message], seen: Int64, token: UInt64
    ) {
        (self.session, self.language, self.messages) = (session, language, messages)
        (self.seen, self.token) = (seen, token)
    }
}

/// What became of one message of a `TranslationRequest`.
public enum TranslationGrant: Int64, Sendable {
    /// The node may call the service, and the budget is charged.
    case granted = 0
    /// Another request is translating it.
    case pending = 1
    /// The rest of the day's budget is too small.
    case overBudget = 2
    /// The project has too many claims.
    case busy = 3

    /// The grant for the message at a place. The outcome's ID has two bits for each.
    public init(at place: Int, in outcome: Int64) {
        self.init(rawValue: outcome >> (2 * place) & 3)!
    }
}

/// A translation that a node is fetching.
struct TranslationClaim: Hashable, Sendable {
    /// The log index times `TranslationLimits.messages`, plus the message's place in the request.
    let id: Int64
    let session: SessionID
    let language: Text
    let message: TranslationRequest.Message
    let token: UInt64
    let at: LogTime

    /// Whether the lease runs. A claim is dated in the future only after `resetTime`.
    func isLive(at time: LogTime) -> Bool {
        at <= time && time < at.adding(milliseconds: TranslationLimits.leaseMilliseconds)
    }

    func covers(_ ordinal: Int64, of session: SessionID, in language: Text) -> Bool {
        message.ordinal == ordinal && self.session == session && self.language == language
    }
}

// A message is translated once per language. The state machine cannot read histories, so the node
// looks there, and `seen` proves that nothing was stored since. Expired claims have no timer: the
// project's next request removes them. They stay charged, because the call may have been made.
extension RoutingState {
    /// Applies `TranslationCommand.claim`.
    mutating func claimTranslations(_ request: TranslationRequest, by agent: AgentID) -> Outcome {
        guard let session = sessions[request.session], !isForgotten(session),
            !permissions(of: agent, in: session.project).isEmpty
        else { return .refused(.notFound) }
        let project = session.project
        guard translates(project) else { return .refused(.wrongState) }
        guard request.language.isLanguage, request.messages.count <= TranslationLimits.messages,
            request.messages.allSatisfy({ (0..<session.historyCount).contains($0.ordinal) })
        else { return .refused(.invalid("ordinals")) }
        guard request.seen == session.translatedThrough else {
            return .refused(.versionConflict(owner: session.owner, version: session.version))
        }
        removeClaims(of: project) { [time = now.time] in !$0.isLive(at: time) }
        var grants: Int64 = 0
        for (place, message) in request.messages.enumerated() {
            let claim = TranslationClaim(
                id: now.index * Int64(TranslationLimits.messages) + Int64(place),
                session: session.id, language: request.language, message: message,
                token: request.token, at: now.time)
            grants |= grant(claim, in: project).rawValue << (2 * place)
        }
        return .done(id: grants)
    }

    private mutating func grant(_ claim: TranslationClaim, in project: ProjectID)
        -> TranslationGrant
    {
        let isClaimed = translation(of: project).claims.contains {
            $0.covers(claim.message.ordinal, of: claim.session, in: claim.language)
        }
        guard !isClaimed else { return .pending }
        guard translation(of: project).claims.count < TranslationLimits.claims else { return .busy }
        guard charge(claim.message.characters, to: project) else { return .overBudget }
        features.translation.all[project]?.claims.append(claim)
        draft.applied.write(.translationClaim, project.rawValue, claim.id, as: claim.encoded())
        return .granted
    }

    /// Applies `TranslationCommand.store`. The first result ends the claim, whoever holds it now.
    mutating func storeTranslation(_ item: TranslationItem, in id: SessionID) -> Outcome {
        guard var session = sessions[id], !isForgotten(session) else { return .refused(.notFound) }
        guard item.isWithinLimits else { return .refused(.invalid("translation")) }
        let ended = removeClaims(of: session.project) {
            $0.covers(item.of, of: id, in: item.language)
        }
        guard !ended.isEmpty else { return .refused(.wrongState) }
        record(.translation(item), in: &session)
        session.translatedThrough = session.historyCount
        store(session)
        return .done(id: id.rawValue)
    }

    /// Applies `TranslationCommand.release`.
    mutating func releaseTranslations(_ ordinals: [Int64], in project: ProjectID, token: UInt64)
        -> Outcome
    {
        guard ordinals.count <= TranslationLimits.messages else {
            return .refused(.invalid("ordinals"))
        }
        let released = removeClaims(of: project) {
            $0.token == token && ordinals.contains($0.message.ordinal)
        }
        for claim in released {
            refund(claim.message.characters, of: TranslationUsage.day(of: claim.at), to: project)
        }
        return .done(id: Int64(released.count))
    }

    /// Makes `storeTranslation` refuse the results that are under way for some items.
    mutating func dropTranslationClaims(on ordinals: Set<Int64>, in session: Session) {
        removeClaims(of: session.project) {
            $0.session == session.id && ordinals.contains($0.message.ordinal)
        }
    }

    /// Removes and returns the matching claims of a project.
    @discardableResult
    mutating func removeClaims(of project: ProjectID, where matches: (TranslationClaim) -> Bool)
        -> [TranslationClaim]
    {
        let removed = translation(of: project).claims.filter(matches)
        features.translation.all[project]?.claims.removeAll(where: matches)
        for claim in removed {
            draft.applied.write(.translationClaim, project.rawValue, claim.id, as: nil)
        }
        return removed
    }

    /// Traps if a message has two claims, or a deleted project has settings. For tests.
    func checkTranslations() {
        precondition(level.has(.translation) || features.translation.all.isEmpty)
        for (project, stored) in features.translation.all {
            precondition(lifecycle(of: .project(project)) ?? .deleted != .deleted)
            precondition(stored.usage.characters >= 0)
            precondition(stored.claims.count <= TranslationLimits.claims)
            for (place, claim) in stored.claims.enumerated() {
                for earlier in stored.claims[..<place] {
                    precondition(earlier.id < claim.id)
                    precondition(
                        !earlier.covers(
                            claim.message.ordinal, of: claim.session, in: claim.language))
                }
            }
        }
    }
}

extension TranslationClaim {
    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 40)
        writer.put(session)
        writer.put(language)
        writer.put(message)
        writer.put(token)
        writer.put(at)
        return writer.bytes
    }

    init(id: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, session: try reader.take(), language: try reader.take(),
            message: try reader.take(), token: try reader.take(), at: try reader.take())
        try reader.expectEnd()
    }
}

extension TranslationRequest: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(language)
        writer.put(messages)
        writer.put(seen)
        writer.put(token)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.take(), language: try reader.take(), try reader.take(),
            seen: try reader.take(), token: try reader.take())
    }
}

extension TranslationRequest.Message: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(ordinal)
        writer.put(characters)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), characters: try reader.take())
    }
}
