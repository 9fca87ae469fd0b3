import Wire

/// The sales less the refunds that are credited to a broadcast, in one currency.
public struct BroadcastRevenue: Hashable, Sendable {
    /// The currency.
    public let currency: Currency
    /// In minor units; negative if the refunds are larger.
    public internal(set) var units: Int128
}

extension BroadcastRevenue: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(currency)
        writer.put(Int64(truncatingIfNeeded: units >> 64))
        writer.put(UInt64(truncatingIfNeeded: units))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        currency = try reader.take()
        let (high, low): (Int64, UInt64) = (try reader.take(), try reader.take())
        units = Int128(high) << 64 | Int128(low)
    }
}

extension BroadcastReport {
    fileprivate mutating func add(_ units: Int64, _ currency: Currency?) {
        guard let currency, units != 0 else { return }
        let before = revenue.first { $0.currency == currency }?.units ?? 0
        let sum = BroadcastRevenue(currency: currency, units: before &+ Int128(units))
        revenue.removeAll { $0.currency == currency }
        guard sum.units != 0 else { return }
        revenue.insert(sum, at: revenue.firstIndex { $0.currency > currency } ?? revenue.count)
    }
}

extension RoutingState {
    /// Adds an outcome, or the difference that a correction makes, to its broadcast's revenue.
    mutating func countBroadcastRevenue(from old: CustomerOutcome?, to new: CustomerOutcome) {
        if let old, let id = old.credit.broadcast, id != new.credit.broadcast {
            changeProgress(of: id) { $0.report.add(-old.revenueUnits, old.amount?.currency) }
        }
        guard let id = new.credit.broadcast else { return }
        changeProgress(of: id) {
            if let old, old.credit.broadcast == id {
                $0.report.add(-old.revenueUnits, old.amount?.currency)
            }
            $0.report.add(new.revenueUnits, new.amount?.currency)
        }
    }

    /// The last broadcast that a customer got within a past period. A session has only its last
    /// receipt, so the others that list the customer, and a `known` one, count from their start.
    func lastBroadcast(
        to chat: Chat, within period: ClosedRange<LogTime>, receipts: [BroadcastReceipt],
        known: BroadcastID?
    ) -> BroadcastID? {
        var ids = listings(of: chat)
            .filter { $0.lists.contains(.sent) || $0.lists.contains(.uncertain) }.map { $0.0.id }
        if let known { ids.note(known) }
        var arrivals = receipts.map { (id: $0.broadcast, at: $0.at) }
        for id in ids where !receipts.contains(where: { $0.broadcast == id }) {
            if let start = broadcast(id)?.startedAt { arrivals.append((id, start)) }
        }
        return arrivals.filter { period.contains($0.at) }.max { $0.at < $1.at }?.id
    }
}
