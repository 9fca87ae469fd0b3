import Wire

/// What a node reports about a program's `getUpdates` calls. Every report is a sign of life.
public struct PollReport: Hashable, Sendable {
    /// The program has confirmed the updates up to this ID.
    public var confirmed: Int64 = 0
    /// The program was given the updates up to this ID.
    public var taken: Int64 = 0
    /// Nil keeps the kinds of updates that it gets.
    public var allowedUpdates: AllowedUpdates?
    /// The ticket of a call that begins to wait, and ends any other; 0 for none.
    public var ticket: UInt64 = 0
    /// The ticket that it replaces. The report of an earlier call can be committed late, and must
    /// not end a newer call with a conflict.
    public var replacing: UInt64 = 0
    /// Level 5: a negative offset has confirmed the updates up to this ID without fetching them.
    public var skipped: Int64 = 0

    /// A bare sign of life.
    public init() {}
}

extension PollReport: Coded {
    private static let fields = ExtraFields<PollReport>([
        .init(1, \.confirmed, default: 0), .init(2, \.taken, default: 0),
        .init(3, \.allowedUpdates), .init(4, \.ticket, default: 0),
        .init(5, \.replacing, default: 0), .init(6, \.skipped, default: 0),
    ])

    package func encode(into writer: inout ByteWriter) { Self.fields.encode(self, into: &writer) }

    package init(from reader: inout ByteReader) throws(WireError) {
        try Self.fields.decode(into: &self, from: &reader)
    }
}

// How a program chooses between polling and a webhook, and confirms its updates.
extension RoutingState {
    /// Applies `ProgramCommand.polled`.
    mutating func notePoll(of project: ProjectID, _ report: PollReport) -> Outcome {
        guard let slot = programSlot(project) else { return .refused(.notFound) }
        guard features.programs.all[project]?.webhook == nil else { return .refused(.wrongState) }
        noteContact(slot, asking: report.allowedUpdates)
        while let id = features.programs.all[project]?.backlog.first?.id, id <= report.confirmed {
            if id <= report.skipped {
                dropUpdate(id, of: project)
            } else {
                removeUpdate(id, of: project)
            }
        }
        // The program is back, and the customer can press again.
        forgetLapsedPresses(of: project)
        let claims =
            report.ticket != 0 && features.programs.all[project]?.poller == report.replacing
        changeProgram(of: project) { program in
            program.isPolling = true
            program.takenThrough = max(program.takenThrough, min(report.taken, program.lastID))
            if claims { program.poller = report.ticket }
        }
        if claims { draft.applied.events.append(.programChanged(project, lane: nil)) }
        return .done(id: 0)
    }

    /// Applies `ProgramCommand.setWebhook`.
    mutating func setWebhook(
        of project: ProjectID, _ webhook: ProgramWebhook?, _ allowed: AllowedUpdates?,
        dropsPending: Bool
    ) -> Outcome {
        guard let slot = programSlot(project) else { return .refused(.notFound) }
        noteContact(slot, asking: allowed)
        if dropsPending {
            forgetLapsedPresses(of: project)
            for queued in program(of: project).backlog.page() { dropUpdate(queued.id, of: project) }
        }
        if webhook != features.programs.all[project]?.webhook {
            replaceWebhook(of: project, with: webhook)
        }
        return .done(id: 0)
    }

    /// Applies `ProgramCommand.finishDeliveries`.
    mutating func finishDeliveries(
        of project: ProjectID, _ delivered: [Int64], failure: Text?
    ) -> Outcome {
        guard features.programs.all[project] != nil else { return .refused(.notFound) }
        for id in delivered {
            forgetLapsedPresses(before: id, of: project)
            removeUpdate(id, of: project)
        }
        changeProgram(of: project) { [now] program in
            if let failure, program.webhook != nil {
                program.lastError = failure.prefix(bytes: DeliveryHistory.Limits.reason)
                program.lastErrorAt = now.time
                program.failingSince = program.failingSince ?? now.time
            }
            if !delivered.isEmpty { (program.lastSeenAt, program.failingSince) = (now.time, nil) }
        }
        return .done(id: 0)
    }

    /// Applies `ProgramCommand.failDeliveries`.
    mutating func failDeliveries(of project: ProjectID, _ ids: [Int64]) -> Outcome {
        guard let slot = programSlot(project) else { return .refused(.notFound) }
        guard features.programs.all[project]?.webhook != nil else { return .refused(.wrongState) }
        let timeout = rooms[slot].project.settings.botProgram.unreachableMilliseconds
        for id in ids {
            guard var queued = features.programs.all[project]?.backlog[id], !queued.isOverdue else {
                continue
            }
            if let since = queued.failingSince {
                guard since.adding(milliseconds: timeout) <= now.time else { continue }
                queued.isOverdue = true
            } else {
                queued.failingSince = now.time
            }
            store(queued, of: project)
        }
        return .done(id: 0)
    }

    private mutating func forgetLapsedPresses(of project: ProjectID) {
        for press in program(of: project).backlog.lapsed where !press.isRequest {
            removeUpdate(press.id, of: project)
        }
    }

    /// A customer no longer waits for an expired press once the program accepts a later request.
    private mutating func forgetLapsedPresses(before id: Int64, of project: ProjectID) {
        guard features.programs.all[project]?.backlog.firstLapsed != nil,
            let accepted = features.programs.all[project]?.backlog[id], accepted.awaitsAnswer
        else { return }
        for press in program(of: project).backlog.updates(in: accepted.update.lane)
        where press.isLapsed && !press.isRequest && press.id < id {
            removeUpdate(press.id, of: project)
        }
    }

    package mutating func replaceWebhook(of project: ProjectID, with webhook: ProgramWebhook?) {
        changeProgram(of: project) { program in
            program.webhook = webhook
            (program.isPolling, program.takenThrough) = (false, 0)
            (program.failingSince, program.lastErrorAt, program.lastError) = (nil, nil, "")
        }
        draft.applied.events.append(.programChanged(project, lane: nil))
        if webhook != nil { wakeLanes(of: project) }
    }

    /// An archived project still serves its program, which can then empty the backlog.
    func programSlot(_ project: ProjectID) -> Int? {
        hasProgram(project) && lifecycle(of: .project(project)) != .deleted
            ? roomSlots[project] : nil
    }

    private mutating func noteContact(_ slot: Int, asking requested: AllowedUpdates?) {
        let project = rooms[slot].project.id
        let before = program(of: project).allowedUpdates
        let allowed = requested ?? before
        // Until the first call, updates of every kind were queued.
        if features.programs.all[project]?.lastSeenAt == nil {
            removeUpdates(of: project) { !before.contains($0.kind) && !allowed.contains($0.kind) }
        }
        changeProgram(of: project) { [now] in
            ($0.lastSeenAt, $0.allowedUpdates) = (now.time, allowed)
        }
        if allowed.spelledOut(at: level) != before.spelledOut(at: level) { syncUpdateKinds(slot) }
    }
}
