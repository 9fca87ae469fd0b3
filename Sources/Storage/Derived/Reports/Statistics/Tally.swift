import Routing
import Wire

/// How often each kind of fact occurred.
struct FactCounts: Equatable, Sendable {
    /// Indexed by `Fact.Kind`.
    private var counts = SIMD32<Int64>.zero
    /// The moments of all `ended` facts minus those of all `began` facts. It may wrap around.
    private var balance: Int64 = 0

    subscript(kind: Fact.Kind) -> Int { Int(counts[Int(kind.rawValue)]) }

    /// Whether a reply target was met or missed.
    var hasTargets: Bool { self[.targetMet] + self[.targetMissed] > 0 }

    /// Whether a duration was measured in business hours.
    var hasBusinessTimes: Bool {
        [.businessFirstReply, .businessResolution, .firstReplyOutside, .resolutionOutside]
            .contains { self[$0] > 0 }
    }

    var bot: BotOutcomes { .init(alone: self[.botAlone], reachedPerson: self[.botReachedPerson]) }

    /// The intervals that began minus those that ended.
    var open: Int64 { Int64(self[.began] - self[.ended]) }

    /// The time within `span` that intervals cover, added up. These are the counts of `span`, and
    /// `before` intervals were open at its start.
    func covered(in span: Range<Int64>, before: Int64) -> Int64 {
        (before &+ open) &* span.upperBound &- before &* span.lowerBound &+ balance
    }

    /// Adds a fact with sign 1, or removes it with -1.
    mutating func add(_ fact: Fact, sign: Int64) {
        counts[Int(fact.kind.rawValue)] += sign * fact.count
        let moments = fact.count &* fact.at.milliseconds &+ fact.milliseconds
        if fact.kind == .began { balance &-= sign &* moments }
        if fact.kind == .ended { balance &+= sign &* moments }
    }

    mutating func add(_ other: FactCounts, sign: Int64 = 1) {
        counts &+= other.counts &* sign
        balance &+= other.balance &* sign
    }

    func encode(into writer: inout ByteWriter) {
        writer.zigzag(balance)
        for kind in counts.indices where counts[kind] != 0 {
            writer.zigzag(counts[kind] << 5 | Int64(kind))
        }
        writer.zigzag(0)
    }

    mutating func add(from reader: inout ByteReader) throws(WireError) {
        balance &+= try reader.zigzag()
        while case let entry = try reader.zigzag(), entry != 0 {
            counts[Int(entry & 31)] &+= entry >> 5
        }
    }
}

/// The stored form of a bucket's durations: the bins that are not empty, in ascending order.
enum StoredBins {
    /// `slot` is a bin plus `Durations.binLimit` times the measure.
    typealias Entry = (slot: Int, count: Int)

    /// Applies changes, in any order, to stored entries.
    static func merge(
        _ reader: inout ByteReader, _ changes: [Entry], into writer: inout ByteWriter
    ) throws(WireError) {
        var changes = changes.sorted { $0.slot < $1.slot }[...]
        var written = 0
        var current: Entry = (0, 0)
        func put(_ entry: Entry) {
            if entry.slot != current.slot {
                if current.count != 0 {
                    writer.varint(UInt64(current.slot - written))
                    writer.zigzag(Int64(current.count))
                    written = current.slot
                }
                current = (entry.slot, 0)
            }
            current.count += entry.count
        }
        try forEach(&reader) { entry in
            while let change = changes.first, change.slot < entry.slot {
                put(changes.removeFirst())
            }
            put(entry)
        }
        for change in changes { put(change) }
        put((.max, 0))
    }

    @inline(__always)
    static func forEach(_ reader: inout ByteReader, _ visit: (Entry) -> Void) throws(WireError) {
        var slot = 0
        while !reader.isAtEnd {
            slot += Int(try reader.varint())
            visit((slot, Int(try reader.zigzag())))
        }
    }
}

/// The facts of a project or an agent in a time range, added up.
final class Tally {
    private struct Measures {
        var assignment = Durations()
        var firstReply = Durations()
        var resolution = Durations()
        var businessFirstReply = Durations()
        var businessResolution = Durations()

        @inline(__always)
        mutating func with(_ slot: Int, _ change: (inout Durations) -> Void) {
            switch slot / Durations.binLimit {
            case 0: change(&assignment)
            case 1: change(&firstReply)
            case 2: change(&resolution)
            case 3: change(&businessFirstReply)
            default: change(&businessResolution)
            }
        }

        @inline(__always)
        mutating func add(_ entry: StoredBins.Entry) {
            with(entry.slot) { $0.add(entry.count, toBin: entry.slot % Durations.binLimit) }
        }

        mutating func add(from reader: inout ByteReader) throws(WireError) {
            try StoredBins.forEach(&reader) { add($0) }
        }
    }

    var counts = FactCounts()
    private var measures = Measures()

    /// Adds the duration of a fact, if it has one.
    func addDuration(of fact: Fact, isExact: Bool) {
        guard let slot = fact.slot else { return }
        guard isExact else { return measures.add((slot, Int(fact.count))) }
        measures.with(slot) { $0.add(Int(fact.count), exact: fact.milliseconds) }
    }

    /// Adds the `StoredBins` of a bucket. Large reports spend most of their time here.
    func addBins(from reader: inout ByteReader) throws(WireError) {
        try measures.add(from: &reader)
    }

    /// The figures that do not depend on the current time.
    func figures(ofAgent: Bool) -> Numbers.Figures {
        var figures = Numbers.Figures()
        figures.opened = counts[ofAgent ? .assignment : .opened]
        figures.assigned = counts[.assigned]
        figures.completed = counts[.completed]
        figures.rate = .init(inTime: counts[.inTime], judged: counts[.inTime] + counts[.late])
        figures.offline = counts[.offline]
        figures.assignment = measures.assignment.summary
        figures.firstReply = measures.firstReply.summary
        figures.resolution = measures.resolution.summary
        figures.businessFirstReply = .init(
            times: measures.businessFirstReply.summary,
            outside: counts[.firstReplyOutside] + counts[.agentFirstReplyOutside])
        figures.businessResolution = .init(
            times: measures.businessResolution.summary, outside: counts[.resolutionOutside])
        figures.handedOn = counts[.handedOn]
        figures.received = counts[.received]
        figures.bounces = counts[.bounced]
        figures.missed = counts[.missed]
        figures.targets = .init(
            inTime: counts[.targetMet], judged: counts[.targetMet] + counts[.targetMissed])
        figures.bot = counts.bot
        return figures
    }
}

extension Fact {
    var countsForProject: Bool {
        kind != .agentFirstReply && kind != .businessAgentFirstReply
            && kind != .agentFirstReplyOutside
    }

    /// The place of its duration in `StoredBins`; nil if it has none.
    var slot: Int? {
        switch kind {
        case .assignment: Durations.bin(of: milliseconds)
        case .firstReply, .agentFirstReply: Durations.binLimit + Durations.bin(of: milliseconds)
        case .resolution: 2 * Durations.binLimit + Durations.bin(of: milliseconds)
        case .businessFirstReply, .businessAgentFirstReply:
            3 * Durations.binLimit + Durations.bin(of: milliseconds)
        case .businessResolution: 4 * Durations.binLimit + Durations.bin(of: milliseconds)
        case .opened, .assigned, .completed, .offline, .inTime, .late, .waiting, .handedOn,
            .received, .bounced, .began, .ended, .targetMet, .targetMissed, .botAlone,
            .botReachedPerson, .missed, .firstReplyOutside, .agentFirstReplyOutside,
            .resolutionOutside:
            nil
        }
    }
}
