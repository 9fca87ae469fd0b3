import Wire

extension CustomerSelection: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(text)
        writer.put(isUnsubscribed)
        writer.put(filter)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        text = try reader.take()
        isUnsubscribed = try reader.take()
        filter = try reader.take()
    }
}

extension CustomerAction.Change: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(kind)
        writer.put(tag)
        if kind == .setDedicatedAgent { writer.put(agent) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.takeCase(), tag: try reader.take())
        if kind == .setDedicatedAgent { agent = try reader.take() }
    }
}

extension CustomerAction: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(project)
        writer.put(by)
        writer.put(startedAt)
        writer.put(change)
        writer.put(total)
        writer.put(selection)
        writer.put(state)
        for number in [cursor, examined, changed] { writer.put(number) }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            id: try r.take(), project: try r.take(), by: try r.take(), startedAt: try r.take(),
            change: try r.take(), total: try r.take(), selection: try r.take(),
            state: try r.takeCase(),
            cursor: try r.take(), examined: try r.take(), changed: try r.take())
    }
}

extension CustomerBatch: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(action)
        writer.put(project)
        writer.put(change)
        writer.put(users)
        writer.put(after)
        writer.put(through)
        writer.put(examined)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            action: try r.take(), project: try r.take(), change: try r.take(), users: try r.take(),
            after: try r.take(), through: try r.take(), examined: try r.take())
    }
}
