import Wire

/// The address at which a bot program receives its updates.
public struct ProgramWebhook: Hashable, Sendable {
    /// The URL and the secret token, encrypted. Many programs put their bot token in the path.
    public var sealed: [UInt8]
    /// The URL without its path and query, for the audit log.
    public var origin: Text
    /// The most deliveries in flight.
    public var maxConnections: UInt32

    /// The values of `maxConnections`, as at Telegram.
    public static let connectionRange = 1...100
    /// Its value if the program gives none.
    public static let defaultConnections = 40

    /// A webhook of these parts.
    public init(sealed: [UInt8], origin: Text, maxConnections: UInt32) {
        (self.sealed, self.origin, self.maxConnections) = (sealed, origin, maxConnections)
    }
}

/// What the cluster knows about a project's bot program.
public struct Program: Equatable, Sendable {
    /// The updates that wait for it. They have rows of their own.
    public internal(set) var backlog = ProgramBacklog()
    /// The ID of the update that was queued last.
    public internal(set) var lastID: Int64 = 0
    /// The kinds of updates that it gets.
    public internal(set) var allowedUpdates = AllowedUpdates()
    /// Nil unless it has called `setWebhook`.
    public internal(set) var webhook: ProgramWebhook?
    /// Whether it has called `getUpdates` since it last had a webhook.
    public internal(set) var isPolling = false
    /// The ticket of the one `getUpdates` call that may wait, on any node.
    public internal(set) var poller: UInt64 = 0
    /// The highest ID that `getUpdates` is known to have returned.
    public internal(set) var takenThrough: Int64 = 0
    /// When the setting was last turned on; nil if the project was created with it.
    var enabledAt: LogTime?
    /// When the program last asked for updates or accepted one.
    public internal(set) var lastSeenAt: LogTime?
    /// The first failed delivery since the last successful one.
    var failingSince: LogTime?
    /// When a delivery to the current webhook last failed.
    public internal(set) var lastErrorAt: LogTime?
    /// Why it failed.
    public internal(set) var lastError: Text = ""
    /// Updates that were lost to a bound of the backlog.
    var dropped: Int64 = 0
    var lastDroppedAt: LogTime?
    /// The counters of `messagesPerMinute` (level 5).
    var rates = UpdateRates()

    /// Whether the program has fetched updates that it has not confirmed.
    public var isWorking: Bool { backlog.first.map { $0.id <= takenThrough } ?? false }

    static let fields = ExtraFields<Program>([
        .init(1, \.lastID, default: 0), .init(2, \.allowedUpdates, default: AllowedUpdates()),
        .init(3, \.webhook), .init(4, \.isPolling, default: false), .init(5, \.poller, default: 0),
        .init(6, \.takenThrough, default: 0), .init(7, \.enabledAt), .init(8, \.lastSeenAt),
        .init(9, \.failingSince), .init(10, \.lastErrorAt), .init(11, \.lastError, default: ""),
        .init(12, \.dropped, default: 0), .init(13, \.lastDroppedAt),
        .init(14, \.rates, default: UpdateRates()),
    ])
}

extension ProgramWebhook: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.blob(sealed)
        writer.put(origin)
        writer.put(maxConnections)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            sealed: try reader.blob(), origin: try reader.take(), maxConnections: try reader.take())
    }
}

extension RoutingState {
    /// A project's program. It has only default values until the setting is first used.
    public func program(of project: ProjectID) -> Program {
        features.programs.all[project] ?? Program()
    }

    /// The projects that have or had a program, ascending.
    public var programProjects: [ProjectID] { features.programs.all.keys.sorted() }

    /// Whether a project's `botProgram` setting is on.
    public func hasProgram(_ project: ProjectID) -> Bool {
        roomSlots[project].map { rooms[$0].project.settings.botProgram.enabled } ?? false
    }

    /// The kinds of updates that Telegram must send for a project's program; none without one.
    public func programUpdateKinds(of project: ProjectID) -> [Text] {
        guard hasProgram(project) else { return [] }
        return program(of: project).allowedUpdates.kinds.filter { $0 != ProgramUpdate.handoverKind }
    }

    /// Changes a program and writes its row.
    mutating func changeProgram(of project: ProjectID, _ change: (inout Program) -> Void) {
        change(&features.programs.all[project, default: Program()])
        var writer = ByteWriter()
        Program.fields.encode(program(of: project), into: &writer)
        draft.applied.write(.program, project.rawValue, as: writer.bytes)
    }

    mutating func loadProgram(of project: ProjectID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        try Program.fields.decode(
            into: &features.programs.all[project, default: Program()], from: &reader)
        try reader.expectEnd()
    }

    /// Follows a change of the project's settings. The backlog stays in every case, so the program
    /// can fetch it with a new token, or once the setting is on again.
    mutating func noteProgramChange(_ slot: Int, from before: ProjectSettings) {
        let (id, settings) = (rooms[slot].project.id, rooms[slot].project.settings)
        // Whoever had the old token may have chosen the address.
        if settings.sealedToken != before.sealedToken, features.programs.all[id]?.webhook != nil {
            replaceWebhook(of: id, with: nil)
        }
        // Turning the setting off starts no sync, which could take the bot back from the program.
        guard programSlot(id) != nil, !before.botProgram.enabled else { return }
        changeProgram(of: id) { [now] in ($0.enabledAt, $0.failingSince) = (now.time, nil) }
        for lane in program(of: id).backlog.lanes {
            let chat = Chat(project: id, user: TelegramID(lane))
            if isWithPerson(chat) { withholdBacklog(chat) }
        }
        syncUpdateKinds(slot)
        wakeLanes(of: id)
    }

    /// Subscribes the programs that are on the default list to the kinds that it has gained.
    mutating func extendDefaultUpdateKinds() {
        for id in projects.map(\.id) {
            let allowed = program(of: id).allowedUpdates
            if allowed.isFormerDefaultWithHandovers {
                changeProgram(of: id) {
                    $0.allowedUpdates = AllowedUpdates([ProgramUpdate.handoverKind])
                }
            } else if !allowed.names.isEmpty {
                continue
            }
            if let slot = programSlot(id) { syncUpdateKinds(slot) }
        }
    }

    /// Has the leader tell Telegram which kinds of updates to send.
    mutating func syncUpdateKinds(_ slot: Int) {
        let project = rooms[slot].project
        guard project.lifecycle == .active, !project.settings.sealedToken.isEmpty else { return }
        rooms[slot].project.intake.pendingSync = UInt64(clamping: now.index)
        rooms[slot].project.intake.syncFailure = nil
        draft.rooms.note(slot)
    }

    /// Forgets the program of a deleted project.
    mutating func removeProgram(of project: ProjectID) {
        guard features.programs.all[project] != nil else { return }
        removeUpdates(of: project) { _ in true }
        features.programs.all[project] = nil
        draft.applied.write(.program, project.rawValue, as: nil)
    }

    /// Moves the times that lie ahead after `resetTime` to the present.
    mutating func resetProgramTimes() {
        let time = now.time
        for id in programProjects {
            let backlog = program(of: id).backlog
            for var queued in backlog.page() + backlog.lapsed
            where queued.at > time || queued.failingSince ?? time > time {
                queued.at = min(queued.at, time)
                queued.failingSince = queued.failingSince.map { min($0, time) }
                store(queued, of: id)
            }
            changeProgram(of: id) { program in
                for path in [\Program.enabledAt, \.lastSeenAt, \.failingSince, \.lastErrorAt] {
                    program[keyPath: path] = program[keyPath: path].map { min($0, time) }
                }
            }
        }
    }

    /// Traps if a backlog exceeds its bounds or has what it must withhold. For tests.
    func checkPrograms() {
        for (id, program) in features.programs.all {
            precondition(
                level.has(.botPrograms) && lifecycle(of: .project(id)) ?? .deleted != .deleted)
            precondition(program.backlog.surplus == nil)
            precondition(program.backlog.lapsed.allSatisfy(\.awaitsAnswer))
            precondition(level.has(.failingProgramUpdates) || program.backlog.failingCount == 0)
            precondition(level.has(.programAdmission) || program.rates == UpdateRates())
            for queued in program.backlog.page() {
                precondition(queued.id <= program.lastID)
                guard hasProgram(id), queued.update.isConversation else { continue }
                let chat = Chat(project: id, user: TelegramID(queued.update.lane))
                precondition(!isWithPerson(chat), "the program and a person share a conversation")
            }
        }
    }

    /// A program's old offset then confirms no new update. The backlog keeps its IDs, so the offset
    /// still confirms what the program got. Any project may have had a program in the lost history.
    mutating func skipUpdateIDs(lost: Int64) {
        guard level.has(.botPrograms) else { return }
        for room in rooms where room.project.lifecycle != .deleted {
            let seen = room.seen.intervals.last { $0.last <= Int32.max }?.last ?? 0
            changeProgram(of: room.project.id) {
                $0.lastID = NewHistory.updateID(after: max($0.lastID, seen), lost: lost)
            }
        }
    }

    /// Takes the last update ID of a lost history, before `beginNewHistory` skips further.
    package mutating func skipUpdateIDs(of project: ProjectID, through id: Int64) {
        guard level.has(.botPrograms) else { return }
        changeProgram(of: project) { $0.lastID = max($0.lastID, id) }
    }
}
