import Wire

extension AgentChange: Coded {
    package func encode(into writer: inout ByteWriter) {
        let parts: UInt8 = (name == nil ? 0 : 1) | (staying == nil ? 0 : 2)
        writer.u8(parts, isLonger: handOver != nil)
        if let name { writer.text(name) }
        writer.put(passwordHash)
        writer.put(isAdmin)
        writer.put(isActive)
        writer.put(openLimit)
        writer.put(newPerMinute)
        if let handOver { writer.put(handOver) }
        if let staying { writer.blob(staying) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        let start = reader.offset
        let (parts, isLonger) = try reader.u8OrLonger()
        guard parts < 4 else { throw reader.unknown(parts, at: start) }
        if parts & 1 != 0 { name = try reader.text() }
        passwordHash = try reader.take()
        isAdmin = try reader.take()
        isActive = try reader.take()
        openLimit = try reader.take()
        newPerMinute = try reader.take()
        if isLonger { handOver = try AgentID(from: &reader) }
        if parts & 2 != 0 { staying = try reader.blob() }
    }
}

extension Lease: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.varint(connection)
        writer.put(agent)
        writer.bool(isVisible)
        writer.bool(mayNotify)
        writer.varint(shownIndex)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            connection: try reader.varint(), agent: try reader.take(),
            isVisible: try reader.bool(), mayNotify: try reader.bool(),
            shownIndex: try reader.varint())
    }
}
