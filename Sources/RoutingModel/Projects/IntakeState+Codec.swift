import Wire

extension IntakeFailure: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(cause)
        writer.text(reason)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        cause = try reader.takeCase()
        reason = try reader.text()
    }
}

extension IntakeState: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(pendingSync)
        writer.put(oldSecrets)
        writer.bool(keepsPolling)
        writer.put(syncFailure)
        writer.put(addition: fallback, default: nil)
        writer.put(pollFailure)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            pendingSync: try reader.take(), oldSecrets: try reader.take(),
            keepsPolling: try reader.take(), syncFailure: try reader.take())
        fallback = try reader.takeAddition(default: nil)
        pollFailure = try reader.take()
    }
}
