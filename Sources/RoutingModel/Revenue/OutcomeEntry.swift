import Wire

/// An outcome to record.
public struct OutcomeEntry: Hashable, Sendable {
    /// The key of its type.
    public var type: Text
    /// Nil if it has none.
    public var amount: Money?
    /// Empty if it has none.
    public var transactionID: Text

    /// An entry of these parts.
    public init(_ type: Text, amount: Money? = nil, transactionID: Text = "") {
        (self.type, self.amount, self.transactionID) = (type, amount, transactionID)
    }
}

extension OutcomeEntry: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(type)
        writer.put(amount)
        writer.put(transactionID)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), amount: try reader.take(), transactionID: try reader.take())
    }
}
