import Assignment

/// The waiting sessions of one project.
///
/// Sessions that the same agents may be given wait in one class: whether there is a candidate is
/// then a question to a class and not to each session, and only the head of each class can be
/// next. Looking costs the number of classes, never the length of the queue.
struct WaitingQueue: Equatable, Sendable {
    /// What decides whom a waiting session may be given to, besides the project.
    struct Kind: Hashable, Comparable, Sendable {
        /// Excluded agents, ascending.
        var excluded: [AgentID] = []
        /// The pool that it is for; nil: the whole project.
        var pool: PoolID?
        /// Whether it must not go to an absent agent.
        var needsPresentAgent = false
        var terms = Terms()
        /// The unexcluded kind for the whole project comes first.
        static func < (a: Kind, b: Kind) -> Bool {
            if a.excluded != b.excluded { return a.excluded.lexicographicallyPrecedes(b.excluded) }
            if a.pool != b.pool { return (a.pool?.rawValue ?? 0) < (b.pool?.rawValue ?? 0) }
            if a.terms != b.terms { return a.terms.order < b.terms.order }
            return !a.needsPresentAgent && b.needsPresentAgent
        }
    }
    /// The part of a kind that follows from `Lead`. Sessions with the same head start and start of
    /// their pool's time reach every deadline in their order, so a class's head is always next.
    struct Terms: Hashable, Sendable {
        var headStartSeconds: UInt32 = 0
        var poolTransferTime: LogTime?
        var backlog: Int64 = 0
        var ownAgents = OwnAgents()

        init() {}

        init(of session: borrowing Session) {
            guard session.hasLead else { return }
            headStartSeconds = session.headStartSeconds
            poolTransferTime = session.poolTransferTime
            (backlog, ownAgents) = (session.lead.backlog, OwnAgents(session.lead))
            // Only a backlog's limit makes an exception for the former agent.
            if backlog == 0 { ownAgents.former = nil }
        }

        /// The default sorts first.
        fileprivate var order: (UInt32, Int64, Int64, Int64, Int64) {
            (
                headStartSeconds, poolTransferTime?.milliseconds ?? .min, backlog,
                ownAgents.dedicated?.rawValue ?? .min, ownAgents.former?.rawValue ?? .min
            )
        }
    }
    /// Sessions of the same kind.
    struct Class: Equatable, Sendable {
        /// What they have in common.
        var kind: Kind
        /// The sessions; never empty.
        var places: OrderedSet<QueuePlace>

        /// When the customer of the first session really began to wait.
        var waitingSince: LogTime { waitStart(of: places.first!) }
        /// The `Session.poolStart` of the first session.
        var poolStart: LogTime { kind.terms.poolTransferTime ?? waitingSince }

        func waitStart(of place: QueuePlace) -> LogTime {
            place.since.adding(milliseconds: 1000 * Int64(kind.terms.headStartSeconds))
        }
    }
    /// Ascending by kind.
    private(set) var classes: [Class] = []
    /// The same sessions in order of creation.
    private(set) var sessions = OrderedSet<SessionID>()

    /// How many sessions wait.
    var count: Int { sessions.count }

    /// Whether nobody waits.
    var isEmpty: Bool { count == 0 }

    /// The first session of all.
    var head: QueuePlace? { classes.compactMap(\.places.first).min() }

    /// The start of the longest real wait.
    var waitingSince: LogTime? { classes.map(\.waitingSince).min() }

    /// The first session of the kinds that an agent may be given; else the first of all.
    func head(where mayHave: (Kind) -> Bool) -> QueuePlace? {
        classes.compactMap { mayHave($0.kind) ? $0.places.first : nil }.min() ?? head
    }

    /// Lets a session wait.
    mutating func insert(_ session: Session) { insert(session.queuePlace, session.queueKind) }

    mutating func insert(_ place: QueuePlace, _ kind: Kind) {
        let index = classIndex(kind)
        if index == classes.count || classes[index].kind != kind {
            classes.insert(Class(kind: kind, places: OrderedSet()), at: index)
        }
        let isNew = classes[index].places.insert(place)
        precondition(isNew, "a session waits twice")
        sessions.insert(place.session)
    }

    /// Takes a session out.
    mutating func remove(_ session: Session) { remove(session.queuePlace, session.queueKind) }

    mutating func remove(_ place: QueuePlace, _ kind: Kind) {
        let index = classIndex(kind)
        precondition(index < classes.count && classes[index].kind == kind)
        let wasThere = classes[index].places.remove(place)
        precondition(wasThere, "a session that does not wait leaves the queue")
        if classes[index].places.isEmpty { classes.remove(at: index) }
        sessions.remove(place.session)
    }

    /// At most `limit` sessions in order, from the start or from after a place.
    func ascending(after: QueuePlace? = nil, limit: Int = .max) -> [QueuePlace] {
        if classes.count == 1 { return classes[0].places.ascending(after: after, limit: limit) }
        let heads = classes.flatMap { $0.places.ascending(after: after, limit: limit) }
        return Array(heads.sorted().prefix(limit))
    }

    private func classIndex(_ kind: Kind) -> Int {
        if kind.excluded.isEmpty, kind.pool == nil, !kind.needsPresentAgent, kind.terms == Terms() {
            return 0
        }
        return classes.partitionPoint { $0.kind < kind }
    }
}

extension Session {
    /// Whom a waiting session may be given to, for the queue.
    var queueKind: WaitingQueue.Kind {
        WaitingQueue.Kind(
            excluded: exclusions.isEmpty ? [] : exclusions.map(\.agent).sorted(), pool: pool,
            needsPresentAgent: timer.needsPresentAgent, terms: WaitingQueue.Terms(of: self))
    }
}
