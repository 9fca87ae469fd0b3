import Wire

/// What a response from an outside service, or the lack of one, means for a delivery.
public enum AttemptResult: Hashable, Sendable {
    /// The service accepted the delivery.
    case delivered
    /// The delivery is retried. The reason is replicated and shown to managers, so it must contain
    /// no secret and no customer data.
    case failed(reason: Text)
    /// The service wants no further deliveries. If no request was made, only this delivery is
    /// skipped.
    case gone(reason: Text)

    /// Why the attempt failed; nil if it did not.
    public var reason: Text? {
        switch self {
        case .delivered: nil
        case .failed(let reason), .gone(let reason): reason
        }
    }

    package func isSkipped(milliseconds: UInt32?) -> Bool {
        if case .gone = self { milliseconds == nil } else { false }
    }
}

/// One attempt to deliver, as the leader reports it in a command.
public struct AttemptReport: Hashable, Sendable {
    /// The delivery.
    public var sequence: Int64
    /// `RetryState.failures` before the attempt, so that a repeated report counts once.
    public var failures: UInt32
    /// How the attempt ended.
    public var result: AttemptResult
    /// The HTTP status, if there was a response. Needs level 4.
    public var status: UInt32?
    /// The duration, if a request was made. Needs level 4.
    public var milliseconds: UInt32?

    /// A report of these parts.
    public init(
        sequence: Int64, failures: UInt32, result: AttemptResult, status: UInt32? = nil,
        milliseconds: UInt32? = nil
    ) {
        self.sequence = sequence
        self.failures = failures
        self.result = result
        self.status = status
        self.milliseconds = milliseconds
    }

    /// Whether the delivery ended without a request. Needs level 4.
    public var isSkipped: Bool { result.isSkipped(milliseconds: milliseconds) }

    /// Whether a field of level 4 is set.
    package var hasExtras: Bool { !Self.extras.areDefault(in: self) }

    private static let extras = ExtraFields<AttemptReport>([
        .init(1, \.status), .init(2, \.milliseconds),
    ])
}

extension AttemptReport: Coded {
    package func encode(into writer: inout ByteWriter) {
        let hasExtras = hasExtras
        writer.put(sequence)
        writer.put(failures)
        result.encode(into: &writer, isLonger: hasExtras)
        if hasExtras { Self.extras.encode(self, into: &writer) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (sequence, failures) = (try reader.take(), try reader.take())
        let start = reader.offset
        let (tag, isLonger) = try reader.u8OrLonger()
        result = try AttemptResult(tag: tag, at: start, from: &reader)
        guard isLonger else { return }
        try Self.extras.decode(into: &self, from: &reader)
        guard hasExtras else { throw WireError(.badValue("attempt report"), offset: start) }
    }
}

extension AttemptResult: Coded {
    package func encode(into writer: inout ByteWriter) { encode(into: &writer, isLonger: false) }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        try self.init(tag: tag, at: start, from: &reader)
    }

    fileprivate func encode(into writer: inout ByteWriter, isLonger: Bool) {
        switch self {
        case .delivered: writer.u8(0, isLonger: isLonger)
        case .failed: writer.u8(1, isLonger: isLonger)
        case .gone: writer.u8(2, isLonger: isLonger)
        }
        if let reason { writer.text(reason) }
    }

    fileprivate init(tag: UInt8, at start: Int, from reader: inout ByteReader) throws(WireError) {
        switch tag {
        case 0: self = .delivered
        case 1: self = .failed(reason: try reader.take())
        case 2: self = .gone(reason: try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
    }
}
