import Wire

/// What a node has learned about a project's intake.
public enum IntakeReport: Hashable, Sendable {
    /// A failed call may have left the bot with the wrong webhook, or none.
    case outOfSync
    /// Telegram matches the settings as of this `pendingSync`.
    case synced(UInt64)
    /// The attempt for this `pendingSync` failed.
    case syncFailed(UInt64, IntakeFailure)
    /// Polling fails, or works again (nil).
    case polled(IntakeFailure?)
    /// The fallback from a broken webhook begins, enters another phase, or ends (nil).
    case fallback(WebhookFallback?)

    var level: FeatureLevel {
        switch self {
        case .outOfSync, .synced, .syncFailed, .polled: .third
        case .fallback: .eighth
        }
    }
}

extension Project {
    /// Whether the webhook is the project's way in, so that it can fall back from it.
    fileprivate var mayFallBack: Bool {
        lifecycle == .active && settings.intake == .webhook && !settings.sealedToken.isEmpty
            && !intake.keepsPolling
    }
}

extension RoutingState {
    /// Whether Telegram has ever delivered an update of the project.
    public func hasReceivedUpdates(_ id: ProjectID) -> Bool {
        roomSlots[id].map { !rooms[$0].seen.intervals.isEmpty } ?? false
    }

    /// How many of the project's update IDs are remembered.
    public func seenUpdateCount(of id: ProjectID) -> Int64 {
        guard let slot = roomSlots[id] else { return 0 }
        var count: Int64 = 0
        for interval in rooms[slot].seen.intervals {
            count &+= interval.last &- interval.first &+ 1
        }
        return count
    }

    /// Starts a sync if the project's new settings concern Telegram. Without a token the cluster
    /// cannot register anything, so a new secret replaces the old one at once.
    mutating func noteIntakeChange(_ slot: Int, from before: ProjectSettings) {
        let settings = rooms[slot].project.settings
        if !rooms[slot].project.mayFallBack { rooms[slot].project.intake.fallback = nil }
        guard level.has(.replicatedWebhookSync), !settings.sealedToken.isEmpty,
            settings.needsSync(after: before)
        else { return }
        var intake = rooms[slot].project.intake
        if settings.sealedSecret != before.sealedSecret, !before.sealedSecret.isEmpty {
            // The oldest stays: during an outage it is the one that Telegram has.
            if intake.oldSecrets.count == IntakeState.maxOldSecrets {
                intake.oldSecrets.remove(at: 1)
            }
            intake.oldSecrets.append(before.sealedSecret)
        }
        intake.keepsPolling =
            settings.intake == .webhook && (before.intake == .polling || intake.keepsPolling)
        (intake.pendingSync, intake.syncFailure, intake.pollFailure) = (
            UInt64(clamping: now.index), nil, nil
        )
        rooms[slot].project.intake = intake
    }

    /// A person has registered the webhook, which gives it a fresh start.
    mutating func endFallback(_ slot: Int) {
        guard let fallback = rooms[slot].project.intake.fallback else { return }
        rooms[slot].project.intake.fallback = nil
        // The leader may have removed the webhook just after that registration.
        if fallback.isPolling {
            rooms[slot].project.intake.pendingSync = UInt64(clamping: now.index)
            rooms[slot].project.intake.syncFailure = nil
            rooms[slot].project.intake.pollFailure = nil
        }
        draft.rooms.note(slot)
    }

    /// Applies `Command.reportIntake`. A report about a superseded change is ignored.
    mutating func reportIntake(_ id: ProjectID, _ report: IntakeReport) -> Outcome {
        guard let slot = roomSlots[id] else { return .refused(.notFound) }
        var project = rooms[slot].project
        guard project.lifecycle != .deleted else { return .done(id: id.rawValue) }
        switch report {
        case .outOfSync:
            (project.intake.pendingSync, project.intake.syncFailure) = (
                UInt64(clamping: now.index), nil
            )
        case .synced(let index):
            guard index == project.intake.pendingSync else { break }
            var fallback = project.intake.fallback
            if fallback?.phase == .registering { fallback?.phase = .trial(since: now.time) }
            project.intake = IntakeState(pollFailure: project.intake.pollFailure)
            project.intake.fallback = fallback
        case .syncFailed(let index, let failure):
            if index == project.intake.pendingSync { project.intake.syncFailure = failure }
        case .polled(let failure): project.intake.pollFailure = failure
        case .fallback(let fallback):
            // Only a stalled webhook begins a fallback. A person may have ended the one meant here.
            guard project.mayFallBack, project.intake.fallback != nil || fallback?.retryAt != nil
            else { break }
            // A sync removes or registers the webhook.
            if fallback != nil {
                project.intake.pendingSync = UInt64(clamping: now.index)
                project.intake.syncFailure = nil
            }
            project.intake.fallback = fallback
        }
        if !project.isPolled { project.intake.pollFailure = nil }
        if project.intake != rooms[slot].project.intake {
            rooms[slot].project.intake = project.intake
            draft.rooms.note(slot)
        }
        return .done(id: id.rawValue)
    }
}

extension IntakeReport: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .outOfSync: writer.u8(0)
        case .synced(let index):
            writer.u8(1)
            writer.put(index)
        case .syncFailed(let index, let failure):
            writer.u8(2)
            writer.put(index)
            writer.put(failure)
        case .polled(let failure):
            writer.u8(3)
            writer.put(failure)
        case .fallback(let fallback):
            writer.u8(4)
            writer.put(fallback)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 0: self = .outOfSync
        case 1: self = .synced(try reader.take())
        case 2: self = .syncFailed(try reader.take(), try reader.take())
        case 3: self = .polled(try reader.take())
        case 4: self = .fallback(try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }
}
