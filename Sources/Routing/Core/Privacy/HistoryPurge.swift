import Wire

/// Names the rows to delete for the end of a deleted session's history. It holds no text.
public struct HistoryPurge: Hashable, Sendable {
    /// The key of a private note's row.
    struct Note: Hashable, Sendable {
        var author: AgentID
        var index: Int64
    }

    let session: SessionID
    /// The items from this ordinal on are deleted.
    let from: Int64
    private(set) var notes: [Note] = []
    /// The ordinals of messages that were edited or deleted after delivery.
    private(set) var revisions: [Int64] = []

    /// `items` are the remaining items of the history from the ordinal `from` on.
    public init(_ session: SessionID, from: Int64, items: [HistoryItem]) {
        self.session = session
        self.from = from
        for item in items {
            if case .noted(let author, _) = item.what {
                notes.append(Note(author: author, index: item.index))
            }
            if case .revised(_, let ordinal, _) = item.what { revisions.append(ordinal) }
        }
    }
}

extension RoutingState {
    /// Deletes history rows of deleted sessions. The outcome counts the items.
    mutating func purgeHistories(_ purges: [HistoryPurge]) -> Outcome {
        let others = purges.reduce(0) { $0 + $1.notes.count + $1.revisions.count }
        guard max(purges.count, others) <= RetentionLimits.items else {
            return .refused(.invalid("purges"))
        }
        var count: Int64 = 0
        for purge in purges {
            guard let end = retention.tombstones[purge.session], (0..<end).contains(purge.from),
                count + end - purge.from <= RetentionLimits.items
            else { continue }
            let id = purge.session.rawValue
            for ordinal in purge.from..<end { draft.applied.write(.history, id, ordinal, as: nil) }
            for ordinal in purge.revisions { draft.applied.write(.revision, id, ordinal, as: nil) }
            for note in purge.notes {
                draft.applied.write(.note, note.author.rawValue, note.index, as: nil)
            }
            setTombstone(purge.session, items: purge.from)
            count += end - purge.from
        }
        if count > 0 { draft.applied.write(.purgeMark, 1, as: now.index.encodedAlone()) }
        return .done(id: count)
    }
}

extension HistoryPurge: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(from)
        writer.put(notes)
        writer.put(revisions)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        session = try reader.take()
        from = try reader.take()
        notes = try reader.take()
        revisions = try reader.take()
    }
}

extension HistoryPurge.Note: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(author)
        writer.put(index)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(author: try reader.take(), index: try reader.take())
    }
}
