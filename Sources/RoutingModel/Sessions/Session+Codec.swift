import Wire

extension Session {
    /// Which optional fields follow, one bit each.
    private struct Fields: OptionSet {
        let rawValue: UInt8
        static let owner = Fields(rawValue: 1)
        static let lastOwner = Fields(rawValue: 2)
        static let assignedAt = Fields(rawValue: 4)
        static let completedAt = Fields(rawValue: 8)
        static let last = Fields(rawValue: 16)
        static let decision = Fields(rawValue: 32)
        static let answered = Fields(rawValue: 64)
        static let blocked = Fields(rawValue: 128)
    }

    private var fields: Fields {
        var fields: Fields = []
        if owner != nil { fields.insert(.owner) }
        // An owner is the last owner as well, and not written twice.
        if owner == nil, lastOwner != nil { fields.insert(.lastOwner) }
        if assignedAt != nil { fields.insert(.assignedAt) }
        if completedAt != nil { fields.insert(.completedAt) }
        if case .some = last { fields.insert(.last) }
        if decisionOrdinal != nil { fields.insert(.decision) }
        if isAnswered { fields.insert(.answered) }
        if isBlocked { fields.insert(.blocked) }
        return fields
    }

    /// The row's value. Times are written as distances from the opening. A `newTime` takes the
    /// place of `changedAt`, which saves the caller a copy of the session.
    package func encoded(changedAt newTime: LogTime? = nil) -> [UInt8] {
        let texts = name.utf8.count + username.utf8.count + (last?.text.utf8.count ?? 0)
        let profileBytes = hasProfile ? packedProfile.count : 0
        var writer = ByteWriter(capacity: 72 + texts + profileBytes + 40 * touches.count)
        let fields = fields
        writer.u8(fields.rawValue)
        let more = more
        let delivery = deliveryMarks
        let rest = rest
        writer.u8(state.rawValue | latest, isLonger: !more.isEmpty)
        writer.put(project)
        writer.put(user)
        writer.text(name)
        writer.text(username)
        writer.text(language)
        writer.varint(version)
        writer.put(openedAt)
        writer.zigzag(place.milliseconds &- openedAt.milliseconds)
        writer.put(unread)
        writer.zigzag(historyCount)
        if let owner = owner ?? lastOwner { writer.put(owner) }
        if let assignedAt { writer.zigzag(assignedAt.milliseconds &- openedAt.milliseconds) }
        if let completedAt { writer.zigzag(completedAt.milliseconds &- openedAt.milliseconds) }
        if let decisionOrdinal { writer.zigzag(decisionOrdinal) }
        if let last {
            writer.put(last.from)
            writer.zigzag(last.at.milliseconds &- openedAt.milliseconds)
            writer.text(last.kind)
            writer.text(last.text)
        }
        writer.varint(UInt64(exclusions.count))
        for exclusion in exclusions {
            writer.put(exclusion.agent)
            writer.put(exclusion.until)
        }
        writer.put(touches)
        if !more.isEmpty { encode(more, into: &writer) }
        if let earlier { writer.put(earlier) }
        if let moving { writer.put(moving) }
        if asides != Flood() { writer.put(asides) }
        if delivery != 0 { writer.u8(delivery) }
        if !rest.isEmpty { encode(rest, into: &writer) }
        let extras = newTime == nil ? extras : extras.union(.changedAt)
        if !extras.isEmpty { encode(extras, into: &writer) }
        if let time = newTime ?? changedAt {
            writer.zigzag(time.milliseconds &- openedAt.milliseconds)
        }
        return writer.bytes
    }

    /// Which fields of level 4 end the row. Every message encodes and decodes its session, so these
    /// are flags: `ExtraFields` would add key paths and allocations to that path.
    private struct Extras: OptionSet {
        let rawValue: UInt64
        static let lastKey = Extras(rawValue: 1)
        static let answer = Extras(rawValue: 2)
        static let laterWaitStart = Extras(rawValue: 4)
        static let targetTimer = Extras(rawValue: 8)
        static let editedAt = Extras(rawValue: 16)
        static let toldClosedAt = Extras(rawValue: 32)
        static let snooze = Extras(rawValue: 64)
        static let wokeAt = Extras(rawValue: 128)
        static let earlierOwner = Extras(rawValue: 256)
        static let botOnly = Extras(rawValue: 512)
        static let withheldThrough = Extras(rawValue: 1024)
        static let profile = Extras(rawValue: 1 << 11)
        static let routingTag = Extras(rawValue: 1 << 12)
        static let menu = Extras(rawValue: 1 << 13)
        static let writtenIndex = Extras(rawValue: 1 << 14)
        static let rating = Extras(rawValue: 1 << 15)
        static let recentBotMessages = Extras(rawValue: 1 << 16)
        static let silentSinceHandover = Extras(rawValue: 1 << 17)
        static let messageUnseenByProgram = Extras(rawValue: 1 << 18)
        static let broadcast = Extras(rawValue: 1 << 24)
        static let previousAgent = Extras(rawValue: 1 << 20)
        static let reportedClickAt = Extras(rawValue: 1 << 23)
        static let outcomes = Extras(rawValue: 1 << 21)
        static let translated = Extras(rawValue: 1 << 26)
        static let replyLanguage = Extras(rawValue: 1 << 25)
        static let refusedCalls = Extras(rawValue: 1 << 28)
        static let deletedMessages = Extras(rawValue: 1 << 29)
        static let undelivered = Extras(rawValue: 1 << 27)
        static let imported = Extras(rawValue: 1 << 19)
        static let chosenLanguage = Extras(rawValue: 1 << 22)
        static let staleContactButton = Extras(rawValue: 1 << 30)
        static let connectedChat = Extras(rawValue: 1 << 31)
        static let noteChanged = Extras(rawValue: 1 << 32)
        static let changedAt = Extras(rawValue: 1 << 33)
        static let suggestion = Extras(rawValue: 1 << 34)
        static let fallbackTouches = Extras(rawValue: 1 << 45)
        static let awaitsColleague = Extras(rawValue: 1 << 35)
        static let agentTrail = Extras(rawValue: 1 << 36)
        static let unsharedMessages = Extras(rawValue: 1 << 41)
        static let importedActiveAt = Extras(rawValue: 1 << 38)
        static let timer = Extras(rawValue: 1 << 37)
        static let lead = Extras(rawValue: 1 << 39)
        static let wasAnswered = Extras(rawValue: 1 << 40)
    }

    private var extras: Extras {
        var extras: Extras = []
        if lastKey != nil { extras.insert(.lastKey) }
        if answer != nil { extras.insert(.answer) }
        if laterWaitStart != nil { extras.insert(.laterWaitStart) }
        if targetTimer != nil { extras.insert(.targetTimer) }
        if editedAt != nil { extras.insert(.editedAt) }
        if toldClosedAt != nil { extras.insert(.toldClosedAt) }
        if snooze != nil { extras.insert(.snooze) }
        if wokeAt != nil { extras.insert(.wokeAt) }
        if earlierOwner != nil { extras.insert(.earlierOwner) }
        if !chosenLanguage.isEmpty { extras.insert(.chosenLanguage) }
        if isBotOnly { extras.insert(.botOnly) }
        if chatKind != .bot { extras.insert(.connectedChat) }
        if withheldThrough != 0 { extras.insert(.withheldThrough) }
        if hasProfile { extras.insert(.profile) }
        if routingTag != nil { extras.insert(.routingTag) }
        if case .some = menuProgress { extras.insert(.menu) }
        if hasStaleContactButton { extras.insert(.staleContactButton) }
        if isImported { extras.insert(.imported) }
        if importedActiveAt != nil { extras.insert(.importedActiveAt) }
        if hasRating { extras.insert(.rating) }
        if hasBroadcastMark { extras.insert(.broadcast) }
        if previousAgent != nil { extras.insert(.previousAgent) }
        if hasOutcomes { extras.insert(.outcomes) }
        if translatedThrough != 0 { extras.insert(.translated) }
        if case .some = replyLanguage { extras.insert(.replyLanguage) }
        if !$refusedCalls.isEmpty { extras.insert(.refusedCalls) }
        if !deletedMessages.isEmpty { extras.insert(.deletedMessages) }
        if !recentBotMessages.isEmpty { extras.insert(.recentBotMessages) }
        if !$packedUnshared.isEmpty { extras.insert(.unsharedMessages) }
        if isSilentSinceHandover { extras.insert(.silentSinceHandover) }
        if hasMessageUnseenByProgram { extras.insert(.messageUnseenByProgram) }
        if case .some = undelivered { extras.insert(.undelivered) }
        if writtenIndex != 0 { extras.insert(.writtenIndex) }
        if reportedClickAt != nil { extras.insert(.reportedClickAt) }
        if earlier?.fallbacks.isEmpty == false { extras.insert(.fallbackTouches) }
        if noteChangedIndex != 0 { extras.insert(.noteChanged) }
        if changedAt != nil { extras.insert(.changedAt) }
        if case .some = suggestion { extras.insert(.suggestion) }
        if awaitsColleague { extras.insert(.awaitsColleague) }
        if !$packedAgents.isEmpty { extras.insert(.agentTrail) }
        if !timer.isEmpty { extras.insert(.timer) }
        if hasLead { extras.insert(.lead) }
        if wasAnswered { extras.insert(.wasAnswered) }
        return extras
    }

    private func encode(_ extras: Extras, into writer: inout ByteWriter) {
        writer.varint(extras.rawValue)
        if let lastKey { writer.put(lastKey) }
        if let answer { writer.put(answer) }
        if let laterWaitStart { writer.put(laterWaitStart) }
        if let targetTimer { writer.put(targetTimer) }
        if let editedAt { writer.put(editedAt) }
        if let toldClosedAt { writer.put(toldClosedAt) }
        if let snooze { writer.put(snooze) }
        if let wokeAt { writer.put(wokeAt) }
        if let earlierOwner { writer.put(earlierOwner) }
        if withheldThrough != 0 { writer.put(withheldThrough) }
        if hasProfile { writer.text(Text(packedProfile)) }
        if let routingTag { writer.put(routingTag) }
        if let menuProgress { writer.put(menuProgress) }
        if hasRating { writer.put(rating) }
        if hasBroadcastMark { writer.put(broadcastMark) }
        if let previousAgent { writer.put(previousAgent) }
        if let reportedClickAt { writer.put(reportedClickAt) }
        if hasOutcomes { writer.text(Text(packedOutcomes)) }
        if translatedThrough != 0 { writer.put(translatedThrough) }
        if let replyLanguage { writer.put(replyLanguage) }
        if !$refusedCalls.isEmpty { writer.put(refusedCalls) }
        if let undelivered { writer.put(undelivered) }
        if writtenIndex != 0 { writer.put(writtenIndex) }
        if !deletedMessages.isEmpty { writer.put(deletedMessages) }
        if !recentBotMessages.isEmpty { writer.put(recentBotMessages) }
        if !$packedUnshared.isEmpty { writer.text(Text(packedUnshared)) }
        if !chosenLanguage.isEmpty { writer.text(chosenLanguage) }
        if chatKind != .bot { encodeConnectedChat(into: &writer) }
        if noteChangedIndex != 0 { writer.put(noteChangedIndex) }
        if let suggestion { writer.put(suggestion) }
        if extras.contains(.fallbackTouches), let earlier { writer.put(earlier.fallbacks) }
        if !$packedAgents.isEmpty { writer.text(Text(packedAgents)) }
        if let importedActiveAt { writer.put(importedActiveAt) }
        if extras.contains(.timer) { timer.encode(into: &writer) }
        if hasLead { writer.put(lead) }
    }

    private func encodeConnectedChat(into writer: inout ByteWriter) {
        writer.u8(chatKind.rawValue)
        guard let last else { return }
        writer.put(last.authorID)
        writer.u8(last.authorBytes)
        writer.put(last.messageID)
    }

    private mutating func takeConnectedChat(from reader: inout ByteReader) throws(WireError) {
        chatKind = try reader.takeCase()
        guard var preview = last else { return }
        preview.authorID = try reader.take()
        preview.authorBytes = try reader.u8()
        preview.messageID = try reader.take()
        last = preview
    }

    private mutating func takeExtras(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let found = Extras(rawValue: try reader.varint())
        if found.contains(.lastKey) { lastKey = try reader.zigzag() }
        if found.contains(.answer) { answer = try StandingAnswer(from: &reader) }
        if found.contains(.laterWaitStart) { laterWaitStart = try LogTime(from: &reader) }
        if found.contains(.targetTimer) { targetTimer = try TargetTimer(from: &reader) }
        if found.contains(.editedAt) { editedAt = try LogTime(from: &reader) }
        if found.contains(.toldClosedAt) { toldClosedAt = try reader.zigzag() }
        if found.contains(.snooze) { snooze = try Snooze(from: &reader) }
        if found.contains(.wokeAt) { wokeAt = try LogTime(from: &reader) }
        if found.contains(.earlierOwner) { earlierOwner = try AgentID(from: &reader) }
        if found.contains(.withheldThrough) { withheldThrough = try reader.zigzag() }
        if found.contains(.profile) { packedProfile = try reader.text().utf8 }
        if found.contains(.routingTag) { routingTag = try UInt32(from: &reader) }
        if found.contains(.menu) { menuProgress = try MenuProgress(from: &reader) }
        if found.contains(.rating) { rating = try reader.take() }
        if found.contains(.broadcast) { broadcastMark = try reader.take() }
        if found.contains(.previousAgent) { previousAgent = try AgentID(from: &reader) }
        if found.contains(.reportedClickAt) { reportedClickAt = try LogTime(from: &reader) }
        if found.contains(.outcomes) { packedOutcomes = try reader.text().utf8 }
        if found.contains(.translated) { translatedThrough = try reader.zigzag() }
        if found.contains(.replyLanguage) { replyLanguage = try ReplyLanguage(from: &reader) }
        if found.contains(.refusedCalls) { refusedCalls = try reader.take() }
        if found.contains(.undelivered) { undelivered = try UndeliveredReplies(from: &reader) }
        if found.contains(.writtenIndex) { writtenIndex = try reader.zigzag() }
        if found.contains(.deletedMessages) { deletedMessages = try reader.take() }
        if found.contains(.recentBotMessages) { recentBotMessages = try reader.take() }
        if found.contains(.unsharedMessages) { packedUnshared = try reader.text().utf8 }
        if found.contains(.chosenLanguage) { chosenLanguage = try reader.text() }
        if found.contains(.connectedChat) { try takeConnectedChat(from: &reader) }
        if found.contains(.noteChanged) { noteChangedIndex = try reader.zigzag() }
        if found.contains(.suggestion) { suggestion = try Suggestion(from: &reader) }
        if found.contains(.fallbackTouches) { earlier?.fallbacks = try [Touch](from: &reader) }
        if found.contains(.agentTrail) { packedAgents = try reader.text().utf8 }
        if found.contains(.importedActiveAt) { importedActiveAt = try LogTime(from: &reader) }
        if found.contains(.timer) { timer = try ReassignmentTimer(from: &reader) }
        if found.contains(.lead) { lead = try reader.take() }
        if found.contains(.changedAt) {
            changedAt = LogTime(milliseconds: openedAt.milliseconds &+ (try reader.zigzag()))
        }
        awaitsColleague = found.contains(.awaitsColleague)
        wasAnswered = found.contains(.wasAnswered)
        isBotOnly = found.contains(.botOnly)
        isImported = found.contains(.imported)
        isSilentSinceHandover = found.contains(.silentSinceHandover)
        hasMessageUnseenByProgram = found.contains(.messageUnseenByProgram)
        hasStaleContactButton = found.contains(.staleContactButton)
        guard found == extras, !found.isEmpty else {
            throw WireError(.badValue("session"), offset: start)
        }
    }

    /// Beside the state: `earlier`, `moving` and `asides` follow. From the second level on.
    private static let earlierBit: UInt8 = 4
    private static let movingBit: UInt8 = 8
    private static let asidesBit: UInt8 = 16

    /// Which of them follow.
    private var latest: UInt8 {
        var bits: UInt8 = 0
        if earlier != nil { bits |= Session.earlierBit }
        if moving != nil { bits |= Session.movingBit }
        if asides != Flood() { bits |= Session.asidesBit }
        if deliveryMarks != 0 { bits |= Session.deliveryBit }
        if !rest.isEmpty { bits |= Session.restBit }
        return bits
    }

    /// Beside the state: a byte follows of how messages fare. From the second level on.
    private static let deliveryBit: UInt8 = 32
    /// Beside the state: `Rest` follows. From the second level on.
    private static let restBit: UInt8 = 64
    /// In that byte, beside the number of `unreachable`: nobody has told the customer that they
    /// wait.
    private static let untoldBit: UInt8 = 0x80

    /// How messages fare, where it is more than `Fields.blocked` says.
    private var deliveryMarks: UInt8 {
        let reach = isBlocked ? 0 : unreachable?.rawValue ?? 0
        return reach | (isUntold ? Session.untoldBit : 0)
    }

    private mutating func takeDeliveryMarks(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let marks = try reader.u8()
        isUntold = marks & Session.untoldBit != 0
        let number = marks & ~Session.untoldBit
        if number != 0 {
            guard !isBlocked, let reach = Unreachable(rawValue: number), reach != .blockedBot
            else { throw reader.unknown(number, at: start) }
            unreachable = reach
        }
        guard marks != 0 else { throw WireError(.badValue("session"), offset: start) }
    }

    /// Which fields of the second level follow.
    private struct More: OptionSet {
        let rawValue: UInt8
        static let pool = More(rawValue: 1)
        static let prefer = More(rawValue: 2)
        static let language = More(rawValue: 4)
        static let replyDue = More(rawValue: 8)
        static let moves = More(rawValue: 16)
        static let alerted = More(rawValue: 32)
        static let byHand = More(rawValue: 64)
        static let flood = More(rawValue: 128)
    }

    private var more: More {
        var more: More = []
        if pool != nil { more.insert(.pool) }
        if !prefer.isEmpty { more.insert(.prefer) }
        if !fixedLanguage.isEmpty { more.insert(.language) }
        if replyDue != nil { more.insert(.replyDue) }
        if moves > 0 { more.insert(.moves) }
        if isAlerted { more.insert(.alerted) }
        if isByHand { more.insert(.byHand) }
        if flood != Flood() { more.insert(.flood) }
        return more
    }

    private func encode(_ more: More, into writer: inout ByteWriter) {
        writer.u8(more.rawValue)
        if let pool { writer.put(pool) }
        if more.contains(.prefer) { writer.put(prefer) }
        if more.contains(.language) { writer.text(fixedLanguage) }
        if let replyDue { writer.zigzag(replyDue) }
        if more.contains(.moves) { writer.put(moves) }
        if more.contains(.flood) { writer.put(flood) }
    }

    private mutating func takeMore(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let found = More(rawValue: try reader.u8())
        if found.contains(.pool) { pool = try PoolID(from: &reader) }
        if found.contains(.prefer) { prefer = try reader.take() }
        if found.contains(.language) { fixedLanguage = try reader.text() }
        if found.contains(.replyDue) { replyDue = try reader.zigzag() }
        if found.contains(.moves) { moves = try reader.take() }
        if found.contains(.flood) { flood = try reader.take() }
        isAlerted = found.contains(.alerted)
        isByHand = found.contains(.byHand)
        guard found == more, !found.isEmpty else {
            throw WireError(.badValue("session"), offset: start)
        }
    }

    /// Which further fields of the second level follow, at the end.
    private struct Rest: OptionSet {
        let rawValue: UInt8
        static let previous = Rest(rawValue: 1)
        static let queuedAt = Rest(rawValue: 2)
        static let returning = Rest(rawValue: 4)
        static let replyPaused = Rest(rawValue: 8)
        static let lastUpdate = Rest(rawValue: 16)
        static let restsFrom = Rest(rawValue: 32)
        // From level 3 on.
        static let topic = Rest(rawValue: 64)
        static let lastIsForwarded = Rest(rawValue: 128)
    }

    private var rest: Rest {
        var rest: Rest = []
        if previous != nil { rest.insert(.previous) }
        if queuedAt != nil { rest.insert(.queuedAt) }
        if isReturning { rest.insert(.returning) }
        if isReplyPaused { rest.insert(.replyPaused) }
        if lastUpdate != 0 { rest.insert(.lastUpdate) }
        if restsFrom != nil { rest.insert(.restsFrom) }
        if topic != 0 { rest.insert(.topic) }
        if last?.isForwarded == true { rest.insert(.lastIsForwarded) }
        return rest
    }

    private func encode(_ rest: Rest, into writer: inout ByteWriter) {
        writer.u8(rest.rawValue)
        if let previous { writer.put(previous) }
        if let queuedAt { writer.zigzag(queuedAt.milliseconds &- openedAt.milliseconds) }
        if rest.contains(.lastUpdate) { writer.zigzag(lastUpdate) }
        if let restsFrom { writer.zigzag(restsFrom.milliseconds &- openedAt.milliseconds) }
        if rest.contains(.topic) { writer.zigzag(topic) }
    }

    private mutating func takeRest(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let found = Rest(rawValue: try reader.u8())
        if found.contains(.previous) { previous = try SessionID(from: &reader) }
        if found.contains(.queuedAt) {
            let distance = try reader.zigzag()
            queuedAt = LogTime(milliseconds: openedAt.milliseconds &+ distance)
        }
        if found.contains(.lastUpdate) { lastUpdate = try reader.zigzag() }
        if found.contains(.restsFrom) {
            let distance = try reader.zigzag()
            restsFrom = LogTime(milliseconds: openedAt.milliseconds &+ distance)
        }
        if found.contains(.topic) { topic = try reader.zigzag() }
        if found.contains(.lastIsForwarded) { last?.isForwarded = true }
        isReturning = found.contains(.returning)
        isReplyPaused = found.contains(.replyPaused)
        guard found == rest, !found.isEmpty else {
            throw WireError(.badValue("session"), offset: start)
        }
    }

    /// The state, and the bits that stand beside it.
    private static func takeState(
        from reader: inout ByteReader
    ) throws(WireError) -> (State, bits: UInt8, isLonger: Bool) {
        let start = reader.offset
        let (number, isLonger) = try reader.u8OrLonger()
        let bits = earlierBit | movingBit | asidesBit | deliveryBit | restBit
        guard let state = State(rawValue: number & ~bits) else {
            throw reader.unknown(number, at: start)
        }
        return (state, number & bits, isLonger)
    }

    /// `state` and `lastOwner` of a row.
    package static func standing(in row: [UInt8]) throws(WireError) -> (
        state: State, agent: AgentID?
    ) {
        var reader = ByteReader(row)
        let fields = Fields(rawValue: try reader.u8())
        let (state, _, _) = try takeState(from: &reader)
        if fields.isDisjoint(with: [.owner, .lastOwner]) { return (state, nil) }
        try reader.skipNumbers(2)  // Project and user.
        try reader.skipTexts(3)  // Name, username and language.
        try reader.skipNumbers(5)  // Version, opening, place, unread and the history's length.
        return (state, try AgentID(from: &reader))
    }

    /// The project of the session in a row.
    package static func project(in row: [UInt8]) throws(WireError) -> ProjectID {
        var reader = ByteReader(row)
        _ = try reader.u8()
        _ = try takeState(from: &reader)
        return try reader.take()
    }

    /// `user`, `name` and `username` of a row.
    package static func customer(in row: [UInt8]) throws(WireError) -> (
        user: TelegramID, name: Text, username: Text
    ) {
        var reader = ByteReader(row)
        _ = try reader.u8()
        _ = try takeState(from: &reader)
        try reader.skipNumbers(1)  // The project.
        return (try reader.take(), try reader.text(), try reader.text())
    }

    /// The session of a row.
    package init(id: SessionID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        let fields = Fields(rawValue: try reader.u8())
        let (state, bits, isLonger) = try Session.takeState(from: &reader)
        let project: ProjectID = try reader.take()
        let user: TelegramID = try reader.take()
        let name = try reader.text()
        let username = try reader.text()
        let language = try reader.text()
        let version = try reader.varint()
        let openedAt: LogTime = try reader.take()
        func later(_ distance: Int64) -> LogTime {
            LogTime(milliseconds: openedAt.milliseconds &+ distance)
        }
        // Calling another initializer would copy the whole session.
        place = later(try reader.zigzag())
        (self.id, self.project, self.user, self.openedAt) = (id, project, user, openedAt)
        (self.name, self.username, self.language) = (name, username, language)
        self.state = state
        self.version = version
        unread = try reader.take()
        historyCount = try reader.zigzag()
        isAnswered = fields.contains(.answered)
        if fields.contains(.blocked) { unreachable = .blockedBot }
        if !fields.isDisjoint(with: [.owner, .lastOwner]) {
            lastOwner = try AgentID(from: &reader)
        }
        if fields.contains(.owner) { owner = lastOwner }
        if fields.contains(.assignedAt) { assignedAt = later(try reader.zigzag()) }
        if fields.contains(.completedAt) { completedAt = later(try reader.zigzag()) }
        if fields.contains(.decision) { decisionOrdinal = try reader.zigzag() }
        try takeCollections(fields, bits, isLonger: isLonger, from: &reader)
    }

    /// If the initializer replaced these fields itself, Swift would copy the session at its end.
    @inline(never) private mutating func takeCollections(
        _ fields: Fields, _ bits: UInt8, isLonger: Bool, from reader: inout ByteReader
    ) throws(WireError) {
        if fields.contains(.last) {
            let from: Side = try reader.takeCase()
            let at = LogTime(milliseconds: openedAt.milliseconds &+ (try reader.zigzag()))
            let kind = try reader.text()
            last = Preview(text: try reader.text(), kind: kind, at: at, from: from)
        }
        for _ in 0..<(try reader.count(limit: Exclusion.limit)) {
            exclusions.append(Exclusion(agent: try reader.take(), until: try reader.take()))
        }
        touches = try reader.take()
        if isLonger { try takeMore(from: &reader) }
        if bits & Session.earlierBit != 0 { earlier = try EarlierTouches(from: &reader) }
        if bits & Session.movingBit != 0 { moving = try MovingPlace(from: &reader) }
        if bits & Session.asidesBit != 0 { asides = try reader.take() }
        if bits & Session.deliveryBit != 0 { try takeDeliveryMarks(from: &reader) }
        if bits & Session.restBit != 0 { try takeRest(from: &reader) }
        if reader.remaining > 0 { try takeExtras(from: &reader) }
        try reader.expectEnd()
    }
}

extension Session.Exclusion {
    /// How many agents may be excluded at once; beyond, the earliest ends.
    package static let limit = 8
}
