import Wire

/// A varint. The events of levels 2 and 3 fit in its first byte, which is all that they stored.
extension HookEvents: Coded {
    package func encode(into writer: inout ByteWriter) { writer.varint(rawValue) }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(rawValue: try reader.varint())
    }
}

extension HookSettings: Coded {
    private static let extras = ExtraFields<HookSettings>([
        .init(1, \.includesContent, default: false)
    ])

    package func encode(into writer: inout ByteWriter) {
        let hasExtras = !Self.extras.areDefault(in: self)
        writer.text(url)
        writer.put(events)
        writer.u8(isEnabled ? 1 : 0, isLonger: hasExtras)
        if hasExtras { Self.extras.encode(self, into: &writer) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(url: try reader.take(), events: try reader.take())
        let start = reader.offset
        let (flag, isLonger) = try reader.u8OrLonger()
        isEnabled = flag == 1
        if isLonger { try Self.extras.decode(into: &self, from: &reader) }
        guard flag <= 1, isLonger != Self.extras.areDefault(in: self) else {
            throw WireError(.badValue("webhook settings"), offset: start)
        }
    }
}

extension HookReport: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(hook)
        writer.put(attempt)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(hook: try reader.take(), try reader.take())
    }
}

// Rows. The key is not repeated in the value.

extension Hook {
    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 256)
        writer.put(project)
        writer.put(createdAt)
        writer.put(settings)
        writer.blob(sealedSecret)
        writer.put(failures)
        writer.put(notBefore)
        writer.put(delivered)
        writer.put(givenUp)
        writer.put(dropped)
        writer.put(lastDelivered)
        writer.put(lastFailed)
        writer.text(lastError)
        return writer.bytes
    }

    init(id: HookID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: try reader.take(), createdAt: try reader.take(),
            settings: try reader.take(), sealedSecret: try reader.blob())
        retry.failures = try reader.take()
        retry.notBefore = try reader.take()
        delivered = try reader.take()
        givenUp = try reader.take()
        dropped = try reader.take()
        lastDelivered = try reader.take()
        lastFailed = try reader.take()
        lastError = try reader.take()
        try reader.expectEnd()
    }
}

extension HookDelivery {
    /// Introduces the backoff, which comes before the event's own tag.
    private static let retryTag: UInt8 = 7

    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 32)
        writer.put(at)
        if retry.failures > 0 {
            writer.u8(Self.retryTag)
            writer.put(retry.failures)
            writer.put(retry.notBefore)
        }
        switch what {
        case .assigned(let session, let agent, let version):
            writer.u8(0)
            writer.put(session)
            writer.put(agent)
            writer.put(version)
        case .completed(let session, let lastOwner, let version):
            writer.u8(1)
            writer.put(session)
            writer.put(lastOwner)
            writer.put(version)
        case .clicked(let link, let key, let clickedAt):
            writer.u8(2)
            writer.put(link)
            writer.put(key)
            writer.put(clickedAt)
        case .ping: writer.u8(3)
        case .overdue(let session, let owner, let version):
            writer.u8(4)
            writer.put(session)
            writer.put(owner)
            writer.put(version)
        case .conversation(let event):
            writer.u8(5)
            writer.put(event)
        case .customer(let event):
            writer.u8(6)
            writer.put(event)
        }
        return writer.bytes
    }

    init(sequence: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        let at: LogTime = try reader.take()
        var start = reader.offset
        var tag = try reader.u8()
        var retry = RetryState()
        if tag == Self.retryTag {
            retry.failures = try reader.take()
            retry.notBefore = try reader.take()
            start = reader.offset
            tag = try reader.u8()
        }
        let what: What
        switch tag {
        case 0:
            what = .assigned(
                try reader.take(), to: try reader.take(), version: try reader.take())
        case 1:
            what = .completed(
                try reader.take(), lastOwner: try reader.take(), version: try reader.take())
        case 2: what = .clicked(try reader.take(), try reader.take(), at: try reader.take())
        case 3: what = .ping
        case 4:
            what = .overdue(try reader.take(), owner: try reader.take(), version: try reader.take())
        case 5: what = .conversation(try reader.take())
        case 6: what = .customer(try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
        self.init(sequence: sequence, at: at, what: what, retry: retry)
        try reader.expectEnd()
    }
}
