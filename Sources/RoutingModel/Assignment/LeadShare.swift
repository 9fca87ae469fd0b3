import Wire

/// How a decision counted a lead in the mode *fair share* (level 7).
public struct LeadShare: Hashable, Sendable {
    /// The weight of each candidate who earned a share of it, and 0 for the others.
    public var weights: [UInt32]
    /// How far the chosen agent was behind their fair share before, in tenths of a lead.
    public var tenthsBehind: Int64
    /// Whether the lead arrived while nobody was receiving.
    public var isBacklog: Bool

    package init(weights: [UInt32], tenthsBehind: Int64, isBacklog: Bool) {
        (self.weights, self.tenthsBehind, self.isBacklog) = (weights, tenthsBehind, isBacklog)
    }
}

extension LeadShare: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.varint(UInt64(weights.count))
        for weight in weights { writer.varint(UInt64(weight)) }
        writer.put(tenthsBehind)
        writer.put(isBacklog)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            weights: try reader.take(), tenthsBehind: try reader.take(),
            isBacklog: try reader.take())
    }
}
