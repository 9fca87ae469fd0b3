import Wire

/// The characters that a project has sent to its translation service on one UTC day.
public struct TranslationUsage: Hashable, Sendable {
    private static let dayMilliseconds: Int64 = 86_400_000

    /// Days since 1970.
    var day: Int64 = 0
    var characters: Int64 = 0

    /// The characters that count against the budget at a time.
    public func characters(at time: LogTime) -> Int64 { day == Self.day(of: time) ? characters : 0 }

    /// The end of the day that contains a time.
    public static func reset(after time: LogTime) -> LogTime {
        LogTime(milliseconds: (day(of: time) + 1) * dayMilliseconds)
    }

    static func day(of time: LogTime) -> Int64 { time.milliseconds / dayMilliseconds }
}

extension TranslationUsage: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(day)
        writer.put(characters)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(day: try reader.take(), characters: try reader.take())
    }
}

// Characters are charged before the call, so that no failure lets a project exceed its budget.
extension RoutingState {
    /// Applies `TranslationCommand.charge`.
    mutating func chargeDraft(in project: ProjectID, by agent: AgentID, _ characters: UInt32)
        -> Outcome
    {
        guard mayTranslateDrafts(agent, in: project) else { return .refused(.forbidden) }
        guard translates(project) else { return .refused(.wrongState) }
        guard charge(characters, to: project) else {
            return .refused(TranslationLimits.overBudget)
        }
        return .done(id: TranslationUsage.day(of: now.time))
    }

    /// Whether an agent can write or edit replies in a project.
    public func mayTranslateDrafts(_ agent: AgentID, in project: ProjectID) -> Bool {
        canReply(agent, project) || isManager(agent, of: project)
    }

    /// Adds to today's use. Returns false, without a change, if that would exceed the budget.
    mutating func charge(_ characters: UInt32, to project: ProjectID) -> Bool {
        let stored = translation(of: project)
        let total = stored.usage.characters(at: now.time) + Int64(characters)
        guard total <= stored.settings.dailyCharacters else { return false }
        setUsage(
            TranslationUsage(day: TranslationUsage.day(of: now.time), characters: total), project)
        return true
    }

    /// Takes a charge back, unless another day's count has begun.
    mutating func refund(_ characters: UInt32, of day: Int64, to project: ProjectID) {
        guard var usage = features.translation.all[project]?.usage, usage.day == day else { return }
        usage.characters = max(0, usage.characters - Int64(characters))
        setUsage(usage, project)
    }

    private mutating func setUsage(_ usage: TranslationUsage, _ project: ProjectID) {
        features.translation.all[project]?.usage = usage
        draft.applied.write(.translationUsage, project.rawValue, as: usage.encodedAlone())
    }
}
