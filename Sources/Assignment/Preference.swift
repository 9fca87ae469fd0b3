import RoutingModel
import Wire

/// Ranks the members into tiers for one session.
///
/// Members whom a link or a customer tag prefers rank first. Among equally preferred members, the
/// exact language (`pt-br`) ranks above the primary language (`pt`), and that above no match. The
/// router uses the best tier that has an eligible member, so a preference never causes a wait.
package struct Preference {
    /// The eligible members of one rank.
    package struct Tier {
        /// 0 is the best.
        package var rank: UInt8
        /// Identifies the preference, because each one has its own cursors in the rotation.
        var preference: Digest64
        /// The members' positions in the team, ascending.
        var positions: [Int]
    }

    /// The members who are preferred by name, and the bits of the preferred tags.
    fileprivate var agents: Set<AgentID> = []
    fileprivate var tags: UInt64 = 0
    /// The bit of the session's own language, and the bits of all with its primary language.
    fileprivate var exactLanguage: UInt64 = 0
    fileprivate var relatedLanguages: UInt64 = 0
    fileprivate var identity = Digest64()

    fileprivate var prefersSomebody: Bool { tags != 0 || !agents.isEmpty }

    /// Whether no other member is preferred to this one, regardless of language.
    func prefers(_ member: Team.Member) -> Bool {
        !prefersSomebody || member.tags & tags != 0 || agents.contains(member.agent)
    }

    package func rank(of member: Team.Member) -> UInt8 {
        var rank: UInt8 = prefers(member) ? 0 : 3
        if relatedLanguages != 0, member.tags & exactLanguage == 0 {
            rank += member.tags & relatedLanguages != 0 ? 1 : 2
        }
        return rank
    }

    /// The best tier among these positions in the team; nil if there are none.
    package func bestTier(among positions: [Int], in team: Team) -> Tier? {
        guard let best = positions.lazy.map({ rank(of: team.members[$0]) }).min() else {
            return nil
        }
        return Tier(
            rank: best, preference: identity,
            positions: positions.filter { rank(of: team.members[$0]) == best })
    }
}

extension Team {
    /// Nil if no member is preferred and none speaks the session's language.
    package func preference(for request: AssignmentRequest) -> Preference? {
        if tags.isEmpty, request.preferred.agents.isEmpty { return nil }
        var preference = Preference()
        let named = request.preferred.agents.filter { positions[$0] != nil }
        (preference.agents, preference.tags) = (Set(named), tagMask(request.preferred.tags))
        if preference.prefersSomebody {
            for agent in named { preference.identity.absorb(UInt64(bitPattern: agent.rawValue)) }
            for tag in request.preferred.tags { preference.identity.absorb(tag.utf8) }
        }
        let language = request.language
        let (exact, related) = languageMasks(language)
        guard related != 0 else { return preference.prefersSomebody ? preference : nil }
        (preference.exactLanguage, preference.relatedLanguages) = (exact, related)
        preference.identity.absorb(exact != 0 ? 1 : 0)
        preference.identity.absorb(exact != 0 ? language.utf8 : Array(language.primarySubtag))
        return preference
    }
}
