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
}

extension RoutingState {
    /// Whether Telegram has ever delivered an update of the project.
    public func hasReceivedUpdates(_ id: ProjectID) -> Bool {
        roomSlots[id].map { !rooms[$0].seen.intervals.isEmpty } ?? false
    }

    /// Starts a sync if the project's new settings concern Telegram. Without a token the cluster
    /// cannot register anything, so a new secret replaces the old one at once.
    mutating func noteIntakeChange(_ slot: Int, from before: ProjectSettings) {
        let settings = rooms[slot].project.settings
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
            project.intake = IntakeState(pollFailure: project.intake.pollFailure)
        case .syncFailed(let index, let failure):
            if index == project.intake.pendingSync { project.intake.syncFailure = failure }
        case .polled(let failure): project.intake.pollFailure = failure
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
        default: throw reader.unknown(tag, at: start)
        }
    }
}
