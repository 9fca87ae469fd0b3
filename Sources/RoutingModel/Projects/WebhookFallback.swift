import Wire

/// A webhook that has stopped delivering, from the first fallback to long polling until it delivers
/// again. It is replicated so that a new leader continues (level 8).
public struct WebhookFallback: Hashable, Sendable {
    /// How the bot's updates arrive meanwhile.
    public enum Phase: Hashable, Sendable {
        /// The leader removes the webhook, and polls until it is time to try the webhook again.
        case polling(until: LogTime)
        /// The leader registers the webhook again, and polls until Telegram has accepted it.
        case registering
        /// The webhook is registered, but has delivered nothing yet.
        case trial(since: LogTime)
    }

    /// How the bot's updates arrive meanwhile.
    public var phase: Phase
    /// When the webhook's queue stopped draining.
    public let since: LogTime
    /// How often the webhook has failed in a row.
    public let failures: UInt64
    /// The last error, without a final full stop. Empty if Telegram has reported none.
    public let reason: Text
    /// Whether the webhook had an uploaded certificate, which Telegram forgets at its removal.
    public let hasCertificate: Bool

    /// A fallback whose reason is shortened to `IntakeFailure.reasonBytes`.
    public init(
        _ phase: Phase, since: LogTime, failures: UInt64, reason: Text, hasCertificate: Bool
    ) {
        (self.phase, self.since, self.failures) = (phase, since, failures)
        self.reason = reason.prefix(bytes: IntakeFailure.reasonBytes)
        self.hasCertificate = hasCertificate
    }

    /// Whether the leader calls `getUpdates`.
    public var isPolling: Bool {
        switch phase {
        case .polling, .registering: true
        case .trial: false
        }
    }

    /// When the webhook is registered again; nil if that has begun.
    public var retryAt: LogTime? {
        if case .polling(let until) = phase { until } else { nil }
    }
}

extension WebhookFallback: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch phase {
        case .polling(let until):
            writer.u8(0)
            writer.put(until)
        case .registering: writer.u8(1)
        case .trial(let since):
            writer.u8(2)
            writer.put(since)
        }
        writer.put(since)
        writer.put(failures)
        writer.text(reason)
        writer.bool(hasCertificate)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 0: phase = .polling(until: try reader.take())
        case 1: phase = .registering
        case 2: phase = .trial(since: try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
        since = try reader.take()
        failures = try reader.take()
        reason = try reader.text()
        hasCertificate = try reader.take()
    }
}
