import Wire

extension IntakeFailure: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(cause)
        writer.text(reason)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        cause = try reader.takeCase()
        reason = try reader.text()
    }
}

extension IntakeState: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(pendingSync)
        writer.put(oldSecrets)
        writer.bool(keepsPolling)
        writer.put(syncFailure)
        writer.put(pollFailure)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            pendingSync: try reader.take(), oldSecrets: try reader.take(),
            keepsPolling: try reader.take(), syncFailure: try reader.take(),
            pollFailure: try reader.take())
    }
}

extension IntakeReport: Coded {
    func encode(into writer: inout ByteWriter) {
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

    init(from reader: inout ByteReader) throws(WireError) {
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
