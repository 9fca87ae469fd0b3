import Wire

extension Member: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(agent)
        writer.u8(permissions.rawValue, isLonger: !tags.isEmpty)
        writer.put(addition: weight, default: Self.defaultWeight)
        writer.bool(isInScope)
        if !tags.isEmpty { writer.put(tags) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let agent: AgentID = try reader.take()
        let (permissions, isLonger) = try reader.u8OrLonger()
        let weight = try reader.takeAddition(default: Self.defaultWeight)
        self.init(
            agent: agent, permissions: Permissions(rawValue: permissions),
            isInScope: try reader.bool(), weight: weight)
        guard isLonger else { return }
        let start = reader.offset
        tags = try reader.take()
        if tags.isEmpty { throw WireError(.badValue("tags"), offset: start) }
    }
}

extension AssignOffline: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .never: writer.u8(0)
        case .after(let milliseconds):
            writer.u8(1)
            writer.zigzag(milliseconds)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 0: self = .never
        case 1: self = .after(milliseconds: try reader.zigzag())
        default: throw reader.unknown(tag, at: start)
        }
    }
}

extension ProjectSettings: Coded {
    package func encode(into writer: inout ByteWriter) {
        let more = more
        writer.text(name)
        writer.text(botUsername)
        writer.blob(sealedToken)
        writer.blob(sealedSecret)
        writer.u8(mode.rawValue, isLonger: !more.isEmpty)
        writer.put(balance)
        writer.put(assignOffline)
        writer.put(scope)
        writer.put(seats)
        writer.put(claim)
        writer.bool(claimOnly)
        writer.put(openLimit)
        writer.put(newPerMinute)
        writer.put(hiddenGraceMilliseconds)
        writer.zigzag(reopenMilliseconds)
        if !more.isEmpty { encode(more, into: &writer) }
    }

    /// Which fields of the second level follow: those that are not as by default.
    private struct More: OptionSet {
        let rawValue: UInt8
        static let timers = More(rawValue: 1)
        static let hours = More(rawValue: 2)
        static let messages = More(rawValue: 4)
        /// Of the third level. No field follows.
        static let polling = More(rawValue: 8)
        static let clickRetention = More(rawValue: 16)
        /// Of the third level.
        static let sessionRetention = More(rawValue: 64)
        /// Of the fourth level: numbered fields follow, so a new setting needs no bit.
        static let extras = More(rawValue: 128)
    }

    /// What has something to say that the first level does not know.
    private var more: More {
        var more: More = []
        if timers != Timers() { more.insert(.timers) }
        if hours != nil { more.insert(.hours) }
        if messagesPerMinute > 0 { more.insert(.messages) }
        if intake == .polling { more.insert(.polling) }
        if clickRetentionDays > 0 { more.insert(.clickRetention) }
        if sessionRetentionMilliseconds != nil { more.insert(.sessionRetention) }
        if !Self.extras.areDefault(in: self) { more.insert(.extras) }
        return more
    }

    private func encode(_ more: More, into writer: inout ByteWriter) {
        writer.u8(more.rawValue)
        if more.contains(.timers) { writer.put(timers) }
        if let hours { writer.put(hours) }
        if more.contains(.messages) { writer.put(messagesPerMinute) }
        if more.contains(.clickRetention) { writer.put(clickRetentionDays) }
        if let sessionRetentionMilliseconds { writer.zigzag(sessionRetentionMilliseconds) }
        if more.contains(.extras) { Self.extras.encode(self, into: &writer) }
    }

    private mutating func takeMore(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let found = More(rawValue: try reader.u8())
        if found.contains(.timers) { timers = try reader.take() }
        if found.contains(.hours) { hours = try Hours(from: &reader) }
        if found.contains(.messages) { messagesPerMinute = try reader.take() }
        if found.contains(.polling) { intake = .polling }
        if found.contains(.clickRetention) { clickRetentionDays = try reader.take() }
        if found.contains(.sessionRetention) { sessionRetentionMilliseconds = try reader.zigzag() }
        if found.contains(.extras) { try Self.extras.decode(into: &self, from: &reader) }
        guard found == more, !found.isEmpty else {
            throw WireError(.badValue("settings"), offset: start)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            name: try reader.text(), botUsername: try reader.text(),
            sealedToken: try reader.blob(), sealedSecret: try reader.blob())
        let start = reader.offset
        let (number, isLonger) = try reader.u8OrLonger()
        guard let mode = Mode(rawValue: number) else { throw reader.unknown(number, at: start) }
        self.mode = mode
        balance = try reader.takeCase()
        assignOffline = try reader.take()
        scope = try reader.takeCase()
        seats = try reader.take()
        claim = try reader.takeCase()
        claimOnly = try reader.bool()
        openLimit = try reader.take()
        newPerMinute = try reader.take()
        hiddenGraceMilliseconds = try reader.take()
        reopenMilliseconds = try reader.zigzag()
        if isLonger { try takeMore(from: &reader) }
    }
}

extension LinkSettings: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(code)
        writer.text(name)
        writer.put(project)
        writer.bool(isEnabled)
        writer.put(expires)
        writer.u8(opensApp ? 1 : 0, isLonger: routes)
        guard routes else { return }
        writer.put(pool)
        writer.put(prefer)
        writer.text(language)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            code: try reader.text(), name: try reader.text(), project: try reader.take(),
            isEnabled: try reader.bool(), expires: try reader.take())
        let start = reader.offset
        let (way, isLonger) = try reader.u8OrLonger()
        guard way < 2 else { throw reader.unknown(way, at: start) }
        opensApp = way == 1
        guard isLonger else { return }
        pool = try reader.take()
        prefer = try reader.take()
        language = try reader.text()
        guard routes else { throw WireError(.badValue("link"), offset: start) }
    }

    /// Whether it says anything about who is given its sessions.
    package var routes: Bool { pool != nil || !prefer.isEmpty || !language.isEmpty }
}

extension ClickKey: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.u64(epoch)
        writer.varint(sequence)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(epoch: try reader.u64(), sequence: try reader.varint())
    }
}

extension Click: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(key)
        writer.put(link)
        writer.put(at)
        writer.varint(node)
        writer.u8(flag.rawValue, isLonger: tracking != nil)
        for text in [address, userAgent, referrer, language, query] { writer.text(text) }
        tracking?.encode(into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            key: try reader.take(), link: try reader.take(), at: try reader.take(),
            node: try reader.varint(), flag: .human)
        let start = reader.offset
        let (number, hasTracking) = try reader.u8OrLonger()
        guard let flag = Flag(rawValue: number) else { throw reader.unknown(number, at: start) }
        self.flag = flag
        (address, userAgent, referrer) = (try reader.text(), try reader.text(), try reader.text())
        (language, query) = (try reader.text(), try reader.text())
        if hasTracking { tracking = try ClickTracking(from: &reader) }
    }
}

extension DeliveryResult: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .sent(let messageID):
            writer.u8(1)
            writer.zigzag(messageID)
        case .failed(let reason, let unreachable):
            writer.u8(2)
            writer.text(reason)
            // The first level has 0 or 1 here.
            writer.u8(unreachable?.rawValue ?? 0)
        case .retry(let notBefore, let reason):
            writer.u8(3)
            writer.put(notBefore)
            writer.text(reason)
        case .uncertain(let reason):
            writer.u8(4)
            writer.text(reason)
        case .sentFile(let messageID, let file):
            writer.u8(5)
            writer.zigzag(messageID)
            writer.put(file)
        case .sentAlbum(let parts):
            writer.u8(6)
            writer.put(parts)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 1: self = .sent(messageID: try reader.zigzag())
        case 2: self = .failed(reason: try reader.text(), unreachable: try Self.reach(&reader))
        case 3: self = .retry(notBefore: try reader.take(), reason: try reader.text())
        case 4: self = .uncertain(reason: try reader.text())
        case 5: self = .sentFile(messageID: try reader.zigzag(), try reader.take())
        case 6: self = .sentAlbum(try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }

    private static func reach(_ reader: inout ByteReader) throws(WireError) -> Unreachable? {
        let start = reader.offset
        let number = try reader.u8()
        guard number != 0 else { return nil }
        guard let why = Unreachable(rawValue: number) else {
            throw reader.unknown(number, at: start)
        }
        return why
    }
}
