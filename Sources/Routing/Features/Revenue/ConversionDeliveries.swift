// What the leader reads in order to send conversions, and how its attempts are recorded.
extension RoutingState {
    /// The number of conversions that wait for a destination.
    public func conversionCount(for id: ConversionDestinationID) -> Int {
        features.revenue.queues[id]?.all.count ?? 0
    }

    /// Whether the conversion of a report is still queued.
    package func awaitsResult(_ report: ConversionReport) -> Bool {
        features.revenue.queues[report.destination]?.all[report.attempt.sequence] != nil
    }

    /// What all destinations add up to.
    public var conversionTotals: (waiting: Int, lost: UInt64) {
        features.revenue.destinations.values.reduce((0, 0)) {
            ($0.0 + conversionCount(for: $1.id), $0.1 + $1.givenUp + $1.dropped)
        }
    }

    /// Whether a destination is enabled, has waiting conversions, and its last request failed.
    func isFailing(_ destination: ConversionDestination) -> Bool {
        guard destination.settings.isEnabled, conversionCount(for: destination.id) > 0,
            let last = history(ofDestination: destination.id).attempts.last(where: { !$0.isSkipped }
            )
        else { return false }
        return last.result != .delivered
    }

    /// The lanes that have conversions, by destination and then by age.
    public var conversionLanes: [(destination: ConversionDestinationID, lane: Int64)] {
        features.revenue.queues.keys.sorted().flatMap { id in lanes(of: id).map { (id, $0) } }
    }

    private func lanes(of id: ConversionDestinationID) -> [Int64] {
        (features.revenue.queues[id]?.lanes ?? [:]).sorted { $0.value[0] < $1.value[0] }.map(\.key)
    }

    /// The oldest conversion of a lane after a sequence number; nil if the lane must not run.
    public func nextConversion(
        for id: ConversionDestinationID, in lane: Int64, after sequence: Int64
    ) -> Conversion? {
        guard let queue = features.revenue.queues[id],
            lane == Conversion.testLane || features.revenue.destinations[id]!.settings.isEnabled
        else { return nil }
        return queue.lanes[lane]?.first { $0 > sequence }.flatMap { queue.all[$0] }
    }

    /// The conversions that wait in a lane, even if the destination is disabled.
    package func queuedConversions(for id: ConversionDestinationID, in lane: Int64) -> [Conversion]
    {
        guard let queue = features.revenue.queues[id] else { return [] }
        return queue.lanes[lane]?.compactMap { queue.all[$0] } ?? []
    }

    /// The backoff of a lane, which is that of its oldest conversion.
    public func retryState(for id: ConversionDestinationID, in lane: Int64) -> RetryState {
        nextConversion(for: id, in: lane, after: 0).map { retryState(of: $0, for: id) }
            ?? RetryState()
    }

    private func retryState(of conversion: Conversion, for id: ConversionDestinationID)
        -> RetryState
    {
        conversion.edition == features.revenue.destinations[id]?.edition
            ? conversion.retry : RetryState()
    }

    /// The latest attempts to send to a destination.
    public func history(ofDestination id: ConversionDestinationID) -> DeliveryHistory {
        features.revenue.histories[id] ?? DeliveryHistory()
    }

    /// The sessions that a project's waiting conversions read, and that are therefore not evicted.
    func sessionsWithPendingConversions(in project: ProjectID) -> Set<SessionID> {
        var ids: Set<SessionID> = []
        for destination in conversionDestinations(of: project) {
            for conversion in (features.revenue.queues[destination.id]?.all ?? [:]).values {
                guard let id = conversion.subject?.session else { continue }
                ids.insert(id)
                // The latest session has the profile.
                if destination.settings.sendsContactDetails, let chat = sessions[id]?.chat,
                    let latest = latest[chat]
                {
                    ids.insert(latest)
                }
            }
        }
        return ids
    }

    /// Applies `ConversionCommand.finish`. A repeated report changes nothing.
    mutating func finishConversions(_ reports: [ConversionReport]) -> Outcome {
        var counted: Int64 = 0
        var changed: [ConversionDestinationID] = []
        for report in reports {
            let (id, attempt) = (report.destination, report.attempt)
            guard var conversion = features.revenue.queues[id]?.all[attempt.sequence] else {
                continue
            }
            conversion.retry = retryState(of: conversion, for: id)
            conversion.edition = features.revenue.destinations[id]!.edition
            guard conversion.retry.count(attempt, at: now.time, policy: Hook.retryPolicy) else {
                continue
            }
            let isRetried = count(attempt, of: conversion, for: id)
            features.revenue.histories[id, default: DeliveryHistory()].record(
                attempt, kind: conversion.kind.rawValue, at: now.time,
                retryAt: isRetried ? conversion.retry.notBefore : nil)
            if isRetried {
                store(conversion, for: id)
            } else {
                features.revenue.queues[id]!.remove(conversion)
                if features.revenue.queues[id]!.all.isEmpty { features.revenue.queues[id] = nil }
                draft.applied.write(.conversion, id.rawValue, conversion.sequence, as: nil)
                keepRecord(of: conversion, for: id)
                if attempt.result == .delivered { markReported(conversion, to: id) }
            }
            changed.note(id)
            counted += 1
        }
        for id in changed {
            trimRecords(of: id)
            writeDestination(id)
            draft.applied.write(
                .conversionHistory, id.rawValue, as: features.revenue.histories[id]?.encodedAlone())
        }
        return .done(id: counted)
    }

    /// Adds an attempt to its destination's totals, and returns whether another one follows.
    private mutating func count(
        _ attempt: AttemptReport, of conversion: Conversion, for id: ConversionDestinationID
    ) -> Bool {
        guard conversion.kind != .test else { return false }
        switch attempt.result {
        case .delivered: features.revenue.destinations[id]!.delivered += 1
        case .gone where level.has(.conversionResending) && !attempt.isSkipped:
            features.revenue.destinations[id]!.givenUp += 1
        case .gone: features.revenue.destinations[id]!.skipped += 1
        case .failed:
            guard Hook.retryPolicy.hasExpired(queuedAt: conversion.at, now: now.time) else {
                return true
            }
            features.revenue.destinations[id]!.givenUp += 1
        }
        return false
    }

    /// Stores a new or failed conversion, and wakes its lane.
    mutating func store(_ conversion: Conversion, for id: ConversionDestinationID) {
        features.revenue.queues[id, default: ConversionQueue()].put(conversion)
        draft.applied.write(.conversion, id.rawValue, conversion.sequence, as: conversion.encoded())
        draft.applied.events.append(.conversionDue(id, lane: conversion.lane))
    }

    /// Makes all of a destination's conversions due, without rewriting their rows.
    mutating func endBackoffs(of id: ConversionDestinationID) {
        features.revenue.destinations[id]!.edition &+= 1
        writeDestination(id)
        for lane in lanes(of: id) { draft.applied.events.append(.conversionDue(id, lane: lane)) }
    }
}
