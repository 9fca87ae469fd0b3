import Wire

/// The audit log as far as it is in memory: who and where, for finding lines; the lines themselves
/// are rows.
struct AuditTrail: Equatable, Sendable {
    /// What is found by.
    struct Mark: Equatable, Sendable {
        var index: Int64
        var at: LogTime
        var actor: AgentID?
        var project: ProjectID?
        var kind = Kind.direct
        var subject: Int64 = 0

        var share: Share { Share(actor: actor, kind: kind) }
    }
    /// How an actor made a change. Each kind has its own limit, so a loop of renames or a faulty
    /// integration does not evict the actor's other lines either.
    enum Kind: Hashable, Sendable {
        case direct, throughToken, ownAccount, signIn, failures, clusterMembers

        /// Lines of this kind that are kept for each actor.
        var limit: Int {
            switch self {
            case .direct, .throughToken: AuditTrail.limit
            case .ownAccount, .signIn, .failures, .clusterMembers: 1_000
            }
        }
    }
    /// From level 3 on, a new line evicts only lines of the same share.
    struct Share: Hashable, Sendable {
        var actor: AgentID?
        var kind: Kind
    }
    /// Lines that are kept: in total at level 2, per share from level 3 on.
    static let limit = 20_000
    /// How long a line is kept: 400 days.
    static let milliseconds: Int64 = 400 * 86_400_000
    /// Lines that are dropped with a new one: one more than comes, so that it ends.
    static let dropsPerLine = 2

    /// Oldest first.
    private(set) var marks: [Mark] = []
    /// The number of lines in each share that has any.
    private(set) var counts: [Share: Int] = [:]

    /// Adds a line; gives the rows of old ones that go with that.
    mutating func add(_ mark: Mark, at level: FeatureLevel) -> [Int64] {
        append(mark)
        var dropped: [Int64] = []
        while dropped.count < Self.dropsPerLine, let place = nextToDrop(after: mark, at: level) {
            let old = marks.remove(at: place)
            counts[old.share]! -= 1
            if counts[old.share] == 0 { counts[old.share] = nil }
            dropped.append(old.index)
        }
        return dropped
    }

    private mutating func append(_ mark: Mark) {
        marks.append(mark)
        counts[mark.share, default: 0] += 1
    }

    private func nextToDrop(after new: Mark, at level: FeatureLevel) -> Int? {
        if marks[0].at < new.at.adding(milliseconds: -Self.milliseconds) { return 0 }
        guard level.has(.auditShares) else { return marks.count > Self.limit ? 0 : nil }
        guard counts[new.share]! > new.kind.limit else { return nil }
        return marks.firstIndex { $0.kind == new.kind && $0.actor == new.actor }
    }

    /// Who changed what is configured in an entry, and when.
    func change(at index: Int64) -> (by: AgentID?, at: LogTime)? {
        let place = marks.partitionPoint { $0.index < index }
        guard place < marks.count, marks[place].index == index else { return nil }
        return (marks[place].actor, marks[place].at)
    }

    /// Takes back a stored line; oldest first.
    mutating func load(_ index: Int64, _ value: [UInt8]) throws(WireError) {
        append(Mark(try AuditLine(value: value), index: index))
    }
}

extension AuditTrail.Mark {
    init(_ line: AuditLine, index: Int64) {
        self.init(index: index, at: line.at, actor: line.actor, project: line.project)
        subject = line.subject
        if [.signedIn, .signedOut].contains(line.act) {
            kind = .signIn
        } else if line.act == .failedSignIns {
            kind = .failures
        } else if line.act.isAboutMembership {
            kind = .clusterMembers
        } else if line.token != nil {
            kind = .throughToken
        } else if [.changedAgent, .changedPushDevices, .changedTelegramAccount].contains(line.act)
            || line.act.isAboutSignIn,
            line.subject == line.actor?.rawValue
        {
            kind = .ownAccount
        }
    }
}

extension RoutingState {
    /// The rows of audit lines, newest first, from the end or from before one: those of one actor
    /// or of all, of the projects that `isShown` says (nil: what belongs to none).
    public func auditLines(
        in log: AuditLog = .changes, before: Int64?, actor: AgentID?, limit: Int,
        isShown: (ProjectID?) -> Bool
    ) -> [Int64] {
        var found: [Int64] = []
        for mark in self[log].marks.reversed() {
            if found.count == limit { break }
            if let before, mark.index >= before { continue }
            if let actor, mark.actor != actor { continue }
            if isShown(mark.project) { found.append(mark.index) }
        }
        return found
    }
}
