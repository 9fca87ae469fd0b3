import Raft
import Replica
import Routing
import Wire

/// Checks after every committed command that an event is queued once for a destination unless it is
/// resent, keeps its event ID while it waits, and is counted once when it leaves the queue.
///
/// It applies the log to a state of its own.
struct ConversionWatch {
    private struct Queued: Hashable {
        let trigger: ConversionRule.Trigger
        let eventID: String
    }

    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    /// The conversions of each destination by sequence number, without tests.
    private var queued: [ConversionDestinationID: [Int64: Queued]] = [:]
    /// The starts and first agents that must not be queued again.
    private var reported: [ConversionDestinationID: Set<Queued>] = [:]
    /// The kinds that were queued, so that tests can tell that a run exercised them.
    private(set) var kinds: Set<Conversion.Kind> = []

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        do {
            _ = try state.replay(entry, time: &time, into: &applied)
        } catch {
            throw Violation("entry \(entry.index) is unreadable: \(error)")
        }
        // Once retention has deleted its session, a start link counts again.
        for case .sessionDeleted in applied.events { reported = [:] }
        for case .conversionDue(let id, let lane) in applied.events {
            for conversion in state.routing.queuedConversions(for: id, in: lane) {
                try note(conversion, for: id, at: entry.index)
            }
        }
        for (id, conversions) in queued {
            guard let totals = state.routing.conversionDestination(id) else { continue }
            let test = state.routing.nextConversion(for: id, in: Conversion.testLane, after: 0)
            let waiting = state.routing.conversionCount(for: id) - (test == nil ? 0 : 1)
            guard
                Int(totals.delivered + totals.skipped + totals.givenUp) + waiting
                    == conversions.count
            else {
                throw Violation("at \(entry.index) destination \(id) miscounts its conversions")
            }
        }
    }

    private mutating func note(
        _ conversion: Conversion, for id: ConversionDestinationID, at index: LogIndex
    ) throws(Violation) {
        kinds.insert(conversion.kind)
        guard let trigger = conversion.subject?.trigger else { return }
        let event = Queued(trigger: trigger, eventID: conversion.eventID)
        if let known = queued[id, default: [:]].updateValue(event, forKey: conversion.sequence) {
            guard known == event else { throw Violation("at \(index) \(known.eventID) changes") }
        } else if conversion.kind != .outcome, !conversion.isRepeat,
            !reported[id, default: []].insert(event).inserted
        {
            throw Violation("at \(index) \(event.eventID) is queued a second time")
        }
    }
}
