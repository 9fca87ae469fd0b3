import Wire

/// An outcome to record.
public struct OutcomeEntry: Hashable, Sendable {
    /// The key of its type.
    public var type: Text
    /// Nil if it has none.
    public var amount: Money?
    /// Empty if it has none.
    public var transactionID: Text
    /// Level 5: tells the refunds of one transaction apart. Empty if it has none.
    public var refundID: Text
    /// Level 6: nil if it happens now.
    public var happenedAt: LogTime?

    /// An entry of these parts.
    public init(_ type: Text, amount: Money? = nil, transactionID: Text = "", refundID: Text = "") {
        (self.type, self.amount, self.transactionID) = (type, amount, transactionID)
        self.refundID = refundID
    }
}

// The encoding has no `refundID` or `happenedAt`. The commands that have them write them.
extension OutcomeEntry: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(type)
        writer.put(amount)
        writer.put(transactionID)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), amount: try reader.take(), transactionID: try reader.take())
    }

    package init(withRefundID reader: inout ByteReader) throws(WireError) {
        try self.init(from: &reader)
        let start = reader.offset
        refundID = try reader.take()
        guard !refundID.isEmpty else { throw WireError(.badValue("refund ID"), offset: start) }
    }
}
