import Raft
import Routing
import Wire

/// The answers of requests that carried a `RequestKey`: replicated, and forgotten by rules that
/// depend on nothing but the entries.
///
/// Beside the `AnswerTable`, which knows the processes of the nodes and serves their repetitions:
/// this one knows clients, whose repetitions come to other nodes as other requests.
///
/// A full table evicts the oldest answer of the account that has the most, so a busy account does
/// not shorten the protection of the others. Before level 3 all answers count as one account's.
struct KeyedAnswers: Sendable, Equatable {
    /// Bounds that are part of the replicated format: the same on every node.
    struct Limits: Sendable, Equatable {
        var answers = 16_384
        /// An answer is kept for a day of log time.
        var milliseconds: Int64 = 86_400_000
    }
    enum Verdict: Equatable {
        /// Never seen: do it, then `record`.
        case new
        /// Done before, with this answer.
        case answered(Outcome)
        /// The key was used for another request.
        case mismatch
    }
    struct Name: Hashable {
        var high: UInt64
        var low: UInt64
    }
    private struct Kept: Equatable {
        var index: LogIndex
        var time: LogTime
        var request: UInt64
        var outcome: Outcome
    }
    /// The names of one account's answers by the entries that made them, oldest first. Never empty.
    private struct Share {
        var owner: AgentID?
        var order: ArraySlice<(index: LogIndex, time: LogTime, name: Name)> = []
    }

    private var kept: [Name: Kept] = [:]
    /// Ascending by owner.
    private var shares: [Share] = []
    let limits: Limits

    init(limits: Limits = Limits()) { self.limits = limits }

    static func == (a: KeyedAnswers, b: KeyedAnswers) -> Bool {
        a.kept == b.kept && a.limits == b.limits
    }

    /// How many are kept.
    var count: Int { kept.count }

    /// Looks a request up.
    func verdict(_ key: RequestKey) -> Verdict {
        guard let known = kept[Name(high: key.high, low: key.low)] else { return .new }
        let isAnswer = known.request == key.request || known.outcome == .refused(.cancelled)
        return isAnswer ? .answered(known.outcome) : .mismatch
    }

    /// The outcome that is stored under a key, for whichever request.
    func outcome(under key: RequestKey) -> Outcome? {
        kept[Name(high: key.high, low: key.low)]?.outcome
    }

    /// The fingerprint of the request that is stored under a key.
    func request(under key: RequestKey) -> UInt64? {
        kept[Name(high: key.high, low: key.low)]?.request
    }

    /// Keeps the answer of a request that was `new`, and forgets the oldest beyond the limits.
    mutating func record(
        _ key: RequestKey, _ outcome: Outcome, at index: LogIndex, time: LogTime,
        owner: AgentID? = nil, rows: inout [RowChange]
    ) {
        let name = Name(high: key.high, low: key.low)
        kept[name] = Kept(index: index, time: time, request: key.request, outcome: outcome)
        append(name, at: index, time: time, to: owner)
        var writer = ByteWriter(capacity: 32)
        writer.varint(index.rawValue)
        writer.zigzag(time.milliseconds)
        writer.u64(key.request)
        outcome.encode(into: &writer)
        if let owner { writer.zigzag(owner.rawValue) }
        rows.append(row(name, writer.bytes))
        forget(at: time, &rows)
    }

    private mutating func append(
        _ name: Name, at index: LogIndex, time: LogTime, to owner: AgentID?
    ) {
        let number = owner?.rawValue ?? .min
        let place = shares.firstIndex { ($0.owner?.rawValue ?? .min) >= number } ?? shares.count
        if place == shares.count || shares[place].owner != owner {
            shares.insert(Share(owner: owner), at: place)
        }
        shares[place].order.append((index, time, name))
    }

    private mutating func forget(at time: LogTime, _ rows: inout [RowChange]) {
        for place in shares.indices {
            while let oldest = shares[place].order.first,
                time > oldest.time.adding(milliseconds: limits.milliseconds)
            {
                forgetOldest(of: place, &rows)
            }
        }
        while kept.count > limits.answers {
            let largest = shares.indices.max { shares[$0].order.count < shares[$1].order.count }
            forgetOldest(of: largest!, &rows)
        }
        shares.removeAll { $0.order.isEmpty }
    }

    private mutating func forgetOldest(of place: Int, _ rows: inout [RowChange]) {
        let name = shares[place].order.removeFirst().name
        kept[name] = nil
        rows.append(row(name, nil))
        // A slice keeps the storage of what was removed from its front.
        if shares[place].order.startIndex > shares[place].order.count {
            shares[place].order = Array(shares[place].order)[...]
        }
    }

    private func row(_ name: Name, _ value: [UInt8]?) -> RowChange {
        RowChange(
            table: .keyedRequest, major: Int64(bitPattern: name.high),
            minor: Int64(bitPattern: name.low), value: value)
    }

    /// Takes a row of `RowTable.keyedRequest` back.
    mutating func load(major: Int64, minor: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        let index = LogIndex(try reader.varint())
        let time = LogTime(milliseconds: try reader.zigzag())
        let request = try reader.u64()
        let outcome = try Outcome(from: &reader)
        let owner = reader.isAtEnd ? nil : AgentID(try reader.zigzag())
        try reader.expectEnd()
        let name = Name(high: UInt64(bitPattern: major), low: UInt64(bitPattern: minor))
        kept[name] = Kept(index: index, time: time, request: request, outcome: outcome)
        append(name, at: index, time: time, to: owner)
    }

    /// Puts what was loaded into the order of the entries; call once after the last `load`.
    mutating func finishLoading() {
        for place in shares.indices { shares[place].order.sort { $0.index < $1.index } }
    }

    func checkInvariants() {
        precondition(kept.count <= limits.answers)
        precondition(shares.reduce(0) { $0 + $1.order.count } == kept.count)
    }
}

extension KeyedAnswers {
    /// An answer as a restore moves it from one table to another.
    struct Record {
        let name: Name
        let index: LogIndex
        let time: LogTime
        let request: UInt64
        var outcome: Outcome
        var owner: AgentID?
    }

    /// Every answer.
    var records: [Record] {
        shares.flatMap { share in share.order.compactMap { stored($0.name, of: share.owner) } }
    }

    /// The answer under this name, if it is its account's newest.
    func newest(named name: Name) -> Record? {
        shares.first { $0.order.last?.name == name }.flatMap { stored(name, of: $0.owner) }
    }

    private func stored(_ name: Name, of owner: AgentID?) -> Record? {
        kept[name].map {
            Record(
                name: name, index: $0.index, time: $0.time, request: $0.request,
                outcome: $0.outcome, owner: owner)
        }
    }

    /// Keeps another table's answer. It replaces an older one, whose key expired and was reused.
    mutating func adopt(_ answer: Record, rows: inout [RowChange]) {
        let name = answer.name
        if let known = kept[name] {
            guard known.index < answer.index else { return }
            for place in shares.indices { shares[place].order.removeAll { $0.name == name } }
        }
        record(
            RequestKey(high: name.high, low: name.low, request: answer.request), answer.outcome,
            at: answer.index, time: answer.time, owner: answer.owner, rows: &rows)
    }
}

extension Replica {
    /// The fingerprint of the request that has used this key, whichever it was.
    public func request(under key: RequestKey) -> UInt64? { state.keyedAnswers.request(under: key) }

    /// How a request with this key ended when it was applied here; nil: none was, or another one.
    public func outcome(of key: RequestKey) -> Outcome? {
        guard case .answered(let outcome) = state.keyedAnswers.verdict(key) else { return nil }
        return outcome
    }
}
