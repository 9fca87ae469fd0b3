import Wire

/// The latest attempts to deliver to one endpoint. It holds no request and no response body, so
/// erasure and retention have nothing to remove from it.
public struct DeliveryHistory: Hashable, Sendable {
    /// One recorded attempt.
    public struct Attempt: Hashable, Sendable {
        /// When its result was committed.
        public let at: LogTime
        /// The delivery.
        public let sequence: Int64
        /// The destination's number for the type of event.
        public let kind: UInt8
        /// 1 for the first recorded attempt of the delivery.
        public let number: UInt32
        /// How it ended.
        public let result: AttemptResult
        /// The HTTP status, if there was a response.
        public let status: UInt32?
        /// The duration, if a request was made.
        public let milliseconds: UInt32?
        /// When the delivery was due again; nil if it was not to be retried.
        public let retryAt: LogTime?

        /// Whether the delivery ended without a request.
        public var isSkipped: Bool { result.isSkipped(milliseconds: milliseconds) }
    }

    /// Bounds of a history.
    public enum Limits {
        /// Successes, skips and failures are each limited to this number, so that a burst of
        /// successes does not hide the failures before it.
        public static let attempts = 30
        /// Bytes of a failure's reason.
        public static let reason = 300
    }

    /// Oldest first.
    public private(set) var attempts: [Attempt] = []

    /// An empty history.
    public init() {}

    /// Adds an attempt, and drops the oldest success, skip or failure if there are too many.
    public mutating func record(
        _ report: AttemptReport, kind: UInt8, at now: LogTime, retryAt: LogTime?
    ) {
        let result: AttemptResult =
            switch report.result {
            case .delivered: .delivered
            case .failed(let reason): .failed(reason: reason.prefix(bytes: Limits.reason))
            case .gone(let reason): .gone(reason: reason.prefix(bytes: Limits.reason))
            }
        let earlier = attempts.last { $0.sequence == report.sequence }?.number ?? 0
        attempts.append(
            Attempt(
                at: now, sequence: report.sequence, kind: kind, number: earlier &+ 1,
                result: result, status: report.status, milliseconds: report.milliseconds,
                retryAt: retryAt))
        let isSuccess = result == .delivered
        let isAlike = { (attempt: Attempt) in
            (attempt.result == .delivered) == isSuccess && attempt.isSkipped == report.isSkipped
        }
        if attempts.count(where: isAlike) > Limits.attempts,
            let oldest = attempts.firstIndex(where: isAlike)
        {
            attempts.remove(at: oldest)
        }
    }
}

extension DeliveryHistory: Coded {
    package func encode(into writer: inout ByteWriter) { writer.put(attempts) }
    package init(from reader: inout ByteReader) throws(WireError) { attempts = try reader.take() }
}

extension DeliveryHistory.Attempt: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(at)
        writer.put(sequence)
        writer.u8(kind)
        writer.put(number)
        writer.put(result)
        writer.put(status)
        writer.put(milliseconds)
        writer.put(retryAt)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            at: try reader.take(), sequence: try reader.take(), kind: try reader.u8(),
            number: try reader.take(), result: try reader.take(), status: try reader.take(),
            milliseconds: try reader.take(), retryAt: try reader.take())
    }
}
