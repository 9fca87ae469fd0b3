import Wire

/// A notification that waits for a device. It has no text: the leader writes that when it sends.
public struct PushNotice: Hashable, Sendable {
    /// Ascends within one device.
    public let sequence: Int64
    /// What happened.
    public let kind: Notice
    /// Nil for a test and for the end of the availability on a phone.
    public let session: SessionID?
    /// When it was queued.
    public fileprivate(set) var at: LogTime

    /// When it is no longer worth sending.
    public var expiresAt: LogTime { at.adding(milliseconds: PushQueue.Limits.expiryMilliseconds) }

    /// Whether a notification of this kind and session would take its place.
    func isReplaced(by kind: Notice, _ session: SessionID?) -> Bool {
        self.session == session && self.kind.isPhoneEnd == kind.isPhoneEnd
    }
}

extension Notice {
    /// Whether a waiting notification of this kind says more than a later one in its session.
    func outranks(_ later: Self) -> Bool {
        switch later {
        case .message: self == .assigned || self == .mention || self == .reassignSoon
        case .edited, .woke: self != .edited && self != .woke
        case .assigned, .mention, .overdue, .test, .ratedPoor, .phoneExpired, .phoneMissed,
            .phoneDisallowed, .phoneStopped, .undelivered, .reassignSoon:
            false
        }
    }
}

/// The waiting notifications of one device, and how sending to it went.
public struct PushQueue: Hashable, Sendable {
    /// Bounds of a queue.
    public enum Limits {
        /// Waiting notifications. A further one replaces the oldest.
        public static let notices = 20
        /// How long a notification may wait, and the longest `Retry-After` that is honoured.
        public static let expiryMilliseconds: Int64 = 3_600_000
    }

    /// How an attempt ended.
    public struct LastResult: Hashable, Sendable {
        /// When the result was committed.
        public let at: LogTime
        /// The push service's HTTP status, if it answered.
        public let status: UInt32?
        /// Why the attempt failed; nil if the service accepted the notification.
        public let failure: Text?
    }

    private static let policy = RetryPolicy(
        pausesMilliseconds: [2_000, 10_000, 30_000, 120_000, 300_000],
        expiryMilliseconds: Limits.expiryMilliseconds)

    /// Oldest first, and at most one per session.
    public private(set) var notices: [PushNotice] = []
    /// The device's backoff.
    public private(set) var retry = RetryState()
    /// The last attempt that was not skipped.
    public private(set) var lastResult: LastResult?
    private var lastSequence: Int64 = 0
    /// The last notification that needs no further attempt.
    private var finishedThrough: Int64 = 0

    /// Queues a notification in place of the session's waiting one.
    mutating func add(
        _ kind: Notice, _ session: SessionID?, at now: LogTime, level: FeatureLevel
    ) {
        notices.removeAll { $0.expiresAt <= now || $0.isReplaced(by: kind, session) }
        if notices.count == Limits.notices { notices.removeFirst() }
        if kind == .test, !PushReport.isThrottling(lastResult?.status, at: level) {
            retry.notBefore = nil
        }
        lastSequence += 1
        notices.append(PushNotice(sequence: lastSequence, kind: kind, session: session, at: now))
    }

    /// Counts an attempt. Returns false and changes nothing if it was already counted.
    mutating func count(_ report: PushReport, at now: LogTime, level: FeatureLevel) -> Bool {
        let attempt = report.attempt
        guard attempt.sequence > finishedThrough, attempt.sequence <= lastSequence else {
            return false
        }
        if !attempt.isSkipped {
            guard retry.count(attempt, at: now, policy: Self.policy) else { return false }
            lastResult = LastResult(
                at: now, status: attempt.status,
                failure: attempt.result.reason?.prefix(bytes: DeliveryHistory.Limits.reason))
            let asked = min(Int64(report.retryAfterSeconds) * 1000, Limits.expiryMilliseconds)
            retry.notBefore = retry.notBefore.map { max($0, now.adding(milliseconds: asked)) }
        }
        if !report.isWorthRetrying(at: level) { finishedThrough = attempt.sequence }
        notices.removeAll { [finishedThrough] in
            $0.sequence <= finishedThrough || $0.expiresAt <= now
        }
        return true
    }

    /// Moves times that lie in the future to the present.
    mutating func resetTimes(to now: LogTime) {
        retry.notBefore = nil
        for place in notices.indices { notices[place].at = min(notices[place].at, now) }
    }
}

extension PushNotice: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(sequence)
        writer.put(kind)
        writer.put(session)
        writer.put(at)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            sequence: try reader.take(), kind: try reader.takeCase(), session: try reader.take(),
            at: try reader.take())
    }
}

extension PushQueue.LastResult: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(at)
        writer.put(status)
        writer.put(failure)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(at: try reader.take(), status: try reader.take(), failure: try reader.take())
    }
}

extension PushQueue: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(notices)
        writer.put(retry.failures)
        writer.put(retry.notBefore)
        writer.put(lastResult)
        writer.put(lastSequence)
        writer.put(finishedThrough)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        notices = try reader.take()
        (retry.failures, retry.notBefore) = (try reader.take(), try reader.take())
        lastResult = try reader.take()
        (lastSequence, finishedThrough) = (try reader.take(), try reader.take())
    }
}
