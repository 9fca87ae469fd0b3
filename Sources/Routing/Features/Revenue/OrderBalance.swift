import Wire

/// What a customer's order is worth after its refunds. An order is the customer's outcomes with one
/// transaction ID, or a single outcome that has none. It holds no customer data.
public struct OrderBalance: Hashable, Sendable {
    /// The same for the order's lead, sale and refunds.
    public let id: Text
    /// The sale's amount less the refunds, and never less than 0. Voided outcomes do not count.
    /// Nil if no sale or refund of the order has an amount.
    public let net: Money?
    /// Whether the order has a sale that is not voided.
    public let hasSale: Bool

    /// A balance of these parts.
    public init(id: Text, net: Money?, hasSale: Bool) {
        (self.id, self.net, self.hasSale) = (id, net, hasSale)
    }
}

extension OrderBalance: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(net)
        writer.put(hasSale)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(id: try reader.take(), net: try reader.take(), hasSale: try reader.take())
    }
}
