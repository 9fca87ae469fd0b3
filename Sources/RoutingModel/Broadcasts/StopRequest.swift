/// A customer's `/stop`. The ingress recognises it, because the routing journal keeps no text.
public enum StopRequest: UInt8, Hashable, Sendable, CaseIterable {
    /// The message is only the command.
    case alone = 0
    /// More text follows the command, which somebody must read.
    case withWords = 1
}

/// A `/stop` that has unsubscribed its customer and is yet to be confirmed.
package struct StopReceipt {
    package let request: StopRequest
    /// The broadcast in whose report it counts, or 0. Nil if the customer had unsubscribed before.
    package let source: BroadcastID?

    package init(_ request: StopRequest, source: BroadcastID?) {
        (self.request, self.source) = (request, source)
    }
}
