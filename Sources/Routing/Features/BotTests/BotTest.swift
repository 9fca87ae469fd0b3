import Wire

/// A project's latest round trip through Telegram. It holds nothing about the person who tests.
public struct BotTest: Hashable, Sendable {
    /// The steps in their order.
    public enum Step: UInt8, CaseIterable, Sendable {
        case connection, start, text, picture, edit, delete, download, button, press

        /// Whether the step waits for an update. The others are calls to the Bot API.
        public var awaitsUpdate: Bool { self == .start || self == .press }

        /// How long the step may take.
        public var limitMilliseconds: Int64 {
            self == .start ? 300_000 : self == .press ? 120_000 : 30_000
        }
    }

    /// Why a step has failed.
    public enum Cause: UInt8, Sendable {
        case tokenRejected, otherBot, unreachable, rateLimited, refused, downloadFailed
        case otherPoller, otherWebhook, noWebhook, webhookFailing, missingUpdates
        case notOpened, notPressed, interrupted, frozen
    }

    /// The failure of a step.
    public struct Failure: Error, Hashable, Sendable {
        private static let detailBytes = 300

        /// What the failure means.
        public let cause: Cause
        /// Telegram's description or the network error; may be empty.
        public let detail: Text

        /// A failure whose detail is shortened. The caller removes secrets and personal data.
        public init(_ cause: Cause, _ detail: Text = "") {
            (self.cause, self.detail) = (cause, detail.prefix(bytes: Self.detailBytes))
        }
    }

    /// How a step has ended.
    public struct StepResult: Hashable, Sendable {
        /// How long it took.
        public let milliseconds: Int64
        /// Nil if it has passed.
        public let failure: Failure?

        /// A result of these parts.
        public init(milliseconds: Int64, failure: Failure? = nil) {
            (self.milliseconds, self.failure) = (milliseconds, failure)
        }
    }

    /// The log index of the entry that began the test.
    public let id: Int64
    /// When it began.
    public let startedAt: LogTime
    /// When the current step began.
    public internal(set) var stepStartedAt: LogTime
    /// One for each step that has ended. A failure ends the test.
    public internal(set) var results: [StepResult] = []
    /// The hash of the link's code, and from the step `text` on that of the button's.
    var awaitedHash: Text

    /// The step that is running; nil once the test has ended.
    public var step: Step? {
        results.last?.failure == nil ? Step(rawValue: UInt8(clamping: results.count)) : nil
    }

    /// When the running step times out.
    public var deadline: LogTime? {
        step.map { stepStartedAt.adding(milliseconds: $0.limitMilliseconds) }
    }

    /// The result of a step that has lasted until `time`.
    public func result(at time: LogTime, failure: Failure? = nil) -> StepResult {
        StepResult(
            milliseconds: max(0, time.milliseconds - stepStartedAt.milliseconds), failure: failure)
    }

    mutating func endStep(_ result: StepResult, at time: LogTime) {
        results.append(result)
        stepStartedAt = time
        if step == nil { awaitedHash = "" }
    }
}

extension BotTest.Step: Coded {}

extension BotTest.Cause: Coded {}

extension BotTest.StepResult: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(milliseconds)
        writer.put(failure?.cause)
        if let failure { writer.put(failure.detail) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        milliseconds = try reader.take()
        let cause: BotTest.Cause? = try reader.take()
        if let cause { failure = BotTest.Failure(cause, try reader.take()) } else { failure = nil }
    }
}

extension BotTest: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(startedAt)
        writer.put(stepStartedAt)
        writer.put(results)
        writer.put(awaitedHash)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            id: try reader.take(), startedAt: try reader.take(), stepStartedAt: try reader.take(),
            results: try reader.take(), awaitedHash: try reader.take())
    }
}
