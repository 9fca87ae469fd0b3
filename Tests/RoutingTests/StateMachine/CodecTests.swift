import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Commands and rows as bytes. The bytes below are in logs: they never change.
@Suite struct CodecTests {
    private func bytes(_ command: Command) -> [UInt8] {
        var writer = ByteWriter()
        command.encode(into: &writer)
        return writer.bytes
    }

    @Test(arguments: Samples.commands)
    func `A command comes back from its bytes, and from no part of them`(command: Command) throws {
        let bytes = bytes(command)
        var reader = ByteReader(bytes)
        #expect(try Command.decode(&reader) == command)
        try reader.expectEnd()
        for count in 0..<bytes.count {
            #expect(throws: WireError.self) {
                var reader = ByteReader(Array(bytes.prefix(count)))
                _ = try Command.decode(&reader)
                try reader.expectEnd()
            }
        }
    }

    @Test func `There is a sample of every tag, and every tag has golden bytes`() {
        let tags = Set(Samples.commands.map { bytes($0)[0] })
        #expect(tags == Set(Self.declaredTags))
        #expect(golden.count == Samples.commands.count)
    }

    private static let declaredTags =
        CommandTag.allCases.map(\.rawValue) + FamilyCommand.families.flatMap { $0.tags }

    @Test func `No two commands share a tag`() {
        let shared = Dictionary(grouping: Self.declaredTags) { $0 }.filter { $1.count > 1 }
        let free = (UInt8.min ... .max).filter { !Self.declaredTags.contains($0) }
        #expect(shared.isEmpty, "these tags are free: \(free)")
    }

    @Test func `Commands of families are equal only if their bytes are`() {
        let commands = Samples.commands.filter { if case .family = $0 { true } else { false } }
        #expect(Set(commands + commands).count == Set(commands.map(bytes)).count)
        for a in commands {
            for b in commands { #expect((a == b) == (bytes(a) == bytes(b))) }
        }
    }

    @Test func `An unknown tag is an error that names it`() {
        for tag in UInt8.min ... .max where !Self.declaredTags.contains(tag) {
            #expect(throws: WireError(.unknownTag(UInt64(tag)), offset: 0)) {
                var reader = ByteReader([tag])
                _ = try Command.decode(&reader)
            }
        }
    }

    @Test(arguments: Array(zip(Samples.commands, golden)))
    func `Golden bytes`(command: Command, hex: String) {
        #expect(
            bytes(command).map { byte in
                let digits = String(byte, radix: 16)
                return digits.count == 1 ? "0" + digits : digits
            }.joined() == hex)
    }

    @Test(arguments: seeds(1...12))
    func `Rows come back from their bytes, and from no part of them`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 700 + seed, hasBots: seed > 8)
        if seed == 4 { random.faults.translation = 400 }
        if seed == 2 { random.faults.phones = 400 }
        for _ in 0..<60 { try random.step() }
        for (key, value) in random.world.rows {
            let table = RowTable(rawValue: key.table)!
            for count in 0..<value.count
            where !isWholeAtFirst(key, value, count, random.world.state) {
                let part = Array(value.prefix(count))
                switch table {
                case .history:
                    #expect(throws: WireError.self) { try HistoryItem(value: part) }
                case .click:
                    #expect(throws: WireError.self) { try Click(value: part) }
                case .note:
                    #expect(throws: WireError.self) {
                        try PrivateNote(author: AgentID(1), index: 1, value: part)
                    }
                case .revision:
                    #expect(throws: WireError.self) { try RevisionMark(value: part) }
                case .hours:
                    #expect(throws: WireError.self) { try HoursRecord(value: part) }
                case .onlineSpan:
                    #expect(throws: WireError.self) {
                        try OnlineSpan(from: key.minor, value: part)
                    }
                default:
                    #expect(throws: WireError.self, "\(table) cut at \(count)") {
                        var state = RoutingState()
                        state.rooms = random.world.state.rooms
                        state.roomSlots = random.world.state.roomSlots
                        state.desks = random.world.state.desks
                        state.deskSlots = random.world.state.deskSlots
                        try state.load(
                            table: table, major: key.major, minor: key.minor, value: part)
                        try state.placeRows()
                    }
                }
            }
        }
    }

    /// A row of a later level whose added fields are cut off is a row of an earlier one.
    private func isWholeAtFirst(
        _ key: RowKey, _ value: [UInt8], _ count: Int, _ state: RoutingState
    ) -> Bool {
        switch RowTable(rawValue: key.table) {
        case .agent: state.agent(AgentID(key.major))!.encoded(at: .first).count == count
        case .project: state.project(ProjectID(key.major))!.withoutIntake.encoded().count == count
        case .link: state.link(LinkID(key.major))!.encoded(at: .first).count == count
        case .session: state.session(SessionID(key.major))!.withoutExtras.encoded().count == count
        case .deskBook: state.deskBook(of: ProjectID(key.major)).olderLengths.contains(count)
        case .programUpdate:
            try! QueuedUpdate(id: key.minor, value: value).withoutFailure.encoded().count == count
        // Pages are loaded without being decoded. Their rows' checksums reveal a cut.
        case .transactionIndex: true
        case .customer: count == 1
        case .click: try! Click(value: value).encodedAlone().count == count
        // Any bytes are a chunk, and a page of pairs is loaded without being decoded.
        case .fileChunk, .unsubscribed, .erasedOptOuts, .broadcastRecipients: true
        case .outbox:
            state.outbox(OutboxID(key.major))!.olderLengths.contains(count)
        default: false
        }
    }

    @Test(arguments: seeds(1...20))
    func `Noise never traps a decoder`(seed: UInt64) {
        var dice = Dice(seed: seed)
        for command in Samples.commands {
            var noise = bytes(command)
            for _ in 0..<3 { noise[dice.roll(0...noise.count - 1)] = UInt8(dice.roll(0...255)) }
            var reader = ByteReader(noise)
            guard let decoded = try? Command.decode(&reader), reader.isAtEnd else { continue }
            #expect(bytes(decoded) == noise, "one encoding for each value")
        }
    }
}

extension CommandFamily {
    fileprivate static var tags: [UInt8] { Tag.allCases.map(\.rawValue) }
}

extension Session {
    fileprivate var withoutExtras: Session {
        var session = self
        (session.lastKey, session.answer, session.laterWaitStart) = (nil, nil, nil)
        (session.targetTimer, session.editedAt, session.toldClosedAt) = (nil, nil, nil)
        (session.snooze, session.wokeAt, session.reportedClickAt) = (nil, nil, nil)
        (session.packedProfile, session.routingTag, session.previousAgent) = ([], nil, nil)
        (session.earlierOwner, session.withheldThrough, session.isBotOnly) = (nil, 0, false)
        (session.packedOutcomes, session.translatedThrough, session.replyLanguage) = ([], 0, nil)
        (session.writtenIndex, session.undelivered, session.refusedCalls) = (0, nil, [])
        (session.broadcastBox, session.hasStaleContactButton) = (.none, false)
        (session.menuProgress, session.ratingBox) = (nil, .none)
        (session.chosenLanguage, session.isImported, session.noteChangedIndex) = ("", false, 0)
        session.deletedMessages = DeletedMessages()
        (session.recentBotMessages, session.packedUnshared) = (RecentBotMessages(), [])
        (session.changedAt, session.suggestion, session.awaitsColleague) = (nil, nil, false)
        (session.packedAgents, session.importedActiveAt) = ([], nil)
        (session.timer, session.lead, session.wasAnswered) = (ReassignmentTimer(), Lead(), false)
        session.forgetHandover()
        return session
    }
}

extension QueuedUpdate {
    fileprivate var withoutFailure: QueuedUpdate {
        QueuedUpdate(id: id, at: at, awaitsAnswer: awaitsAnswer, update: update)
    }
}

extension DeskBook {
    /// The lengths of its row without the extras, and also without the out-of-hours text.
    fileprivate var olderLengths: [Int] {
        let length = encodedAlone().count
        return [length, length - outOfHours.encodedAlone().count]
    }
}

extension Project {
    fileprivate var withoutIntake: Project {
        var project = self
        project.intake = IntakeState()
        return project
    }
}

extension OutboxMessage {
    /// The lengths of its row in the older forms. An album's fields follow a quote and a topic.
    fileprivate var olderLengths: [Int] {
        var single = self
        (single.album, single.companions, single.topic) = (nil, [], 0)
        (single.keyboard, single.picture, single.feature) = (nil, nil, nil)
        (single.origin, single.isDocument, single.isPaused) = (nil, false, false)
        single.original = nil
        let plain = single.plain.encoded().count
        guard single != self || replyTo != nil else {
            return [plain, single.encoded().count]
        }
        let quote = replyTo ?? SentMessage(ordinal: 0, messageID: 0, at: at)
        single.replyTo = quote
        let quoting = single.encoded().count
        return [
            plain, quoting - quote.encodedAlone().count, quoting,
            quoting + topic.encodedAlone().count,
        ]
    }

    /// As the first level has it.
    private var plain: OutboxMessage {
        var message = self
        (message.entities, message.act, message.changedAt) = ([], .send, nil)
        return message.bare
    }

    /// As it is when it answers none.
    private var bare: OutboxMessage {
        var message = self
        message.replyTo = nil
        return message
    }
}
