import Wire

/// The result of one attempt to send a notification.
public struct PushReport: Hashable, Sendable {
    /// The device.
    public var device: PushDeviceID
    /// The notification and its result.
    public var attempt: AttemptReport
    /// How long the push service asked to be left alone; 0 if it did not.
    public var retryAfterSeconds: UInt32

    /// A report of these parts.
    public init(_ device: PushDeviceID, _ attempt: AttemptReport, retryAfterSeconds: UInt32 = 0) {
        (self.device, self.attempt, self.retryAfterSeconds) = (device, attempt, retryAfterSeconds)
    }

    /// Whether the push service said that the subscription no longer exists.
    var endsDevice: Bool {
        if case .gone = attempt.result { !attempt.isSkipped } else { false }
    }

    /// Whether the attempt failed, and not because the push service rejects the request as such.
    func isWorthRetrying(at level: FeatureLevel) -> Bool {
        guard case .failed = attempt.result else { return false }
        guard let status = attempt.status else { return true }
        return status >= 500 || status == 408 || Self.isThrottling(status, at: level)
    }

    /// Whether a status asks the sender to slow down. Edge's push service uses 406 for that.
    static func isThrottling(_ status: UInt32?, at level: FeatureLevel) -> Bool {
        status == 429 || (status == 406 && level.has(.pushThrottling))
    }
}

extension PushReport: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(device)
        writer.put(attempt)
        writer.put(retryAfterSeconds)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), try reader.take(), retryAfterSeconds: try reader.take())
    }
}

/// The commands for Web Push.
public enum PushCommand: Hashable, Sendable {
    /// Stores the cluster's encrypted VAPID key, if `replacing` is the stored one (empty: none).
    case setKey(sealed: [UInt8], replacing: [UInt8])
    /// Adds or renews a device of a signed-in agent, and ends the one that it replaces. The outcome
    /// has its ID.
    case register(AgentID, tokenHash: [UInt8], PushRegistration, replacing: PushDeviceID? = nil)
    /// Ends one of the agent's devices.
    case remove(PushDeviceID, by: AgentID)
    /// Queues a test notification for one of the agent's devices.
    case test(PushDeviceID, by: AgentID)
    /// Records the results of attempts. Idempotent by sequence number and failure count.
    case finish([PushReport])
}

extension Command {
    /// A command for Web Push.
    public static func push(_ command: PushCommand) -> Command { Command(command) }
}

extension PushCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .register(let by, _, _, _), .remove(_, let by):
            CommandTraits(.fourth, by: by, audit: (.changedPushDevices, .pushDevices(of: by)))
        case .test(_, let by): CommandTraits(.fourth, by: by)
        case .setKey, .finish: CommandTraits(.fourth, isIdempotent: true)
        }
    }

    /// Routing depends on whether an agent has a device, so the journal keeps these changes.
    var forJournal: Command {
        switch self {
        case .register(let agent, let hash, let registration, let replaced):
            guard registration.isWithinLimits else { return .advance }
            return .push(
                .register(
                    agent, tokenHash: hash.maskedHash, registration.forJournal, replacing: replaced)
            )
        case .remove: return .push(self)
        case .finish(let reports):
            let gone = AttemptReport(
                sequence: 0, failures: 0, result: .gone(reason: ""), milliseconds: 0)
            let endings = reports.filter(\.endsDevice).map { PushReport($0.device, gone) }
            return endings.isEmpty ? .advance : .push(.finish(endings))
        case .setKey, .test: return .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setKey(let sealed, let old): state.setPushKey(sealed, replacing: old)
        case .register(let agent, let hash, let registration, let replaced):
            state.registerPushDevice(of: agent, Text(hash), registration, replacing: replaced)
        case .remove(let id, let by): state.removePushDevice(id, by: by)
        case .test(let id, let by): state.testPushDevice(id, by: by)
        case .finish(let reports): state.finishPushes(reports)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case setKey = 98
        case register = 99
        case remove = 100
        case test = 101
        case finish = 102
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .setKey(let sealed, let old): put(.setKey, Text(sealed), Text(old), into: &writer)
        case .register(let agent, let hash, let registration, let replaced):
            put(.register, agent, Text(hash), registration, replaced, into: &writer)
        case .remove(let id, let by): put(.remove, id, by, into: &writer)
        case .test(let id, let by): put(.test, id, by, into: &writer)
        case .finish(let reports): put(.finish, reports, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setKey: self = .setKey(sealed: try r.blob(), replacing: try r.blob())
        case .register:
            self = .register(
                try r.take(), tokenHash: try r.blob(), try r.take(), replacing: try r.take())
        case .remove: self = .remove(try r.take(), by: try r.take())
        case .test: self = .test(try r.take(), by: try r.take())
        case .finish: self = .finish(try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func pushDevices(of agent: AgentID) -> AuditSubject {
        .feature(agent.rawValue, project: { _, _ in nil }) { state, _, facts in
            let devices = state.pushDevices(of: agent)
            facts.add("pushDevices", devices.count)
            facts.add("pushDevicesWithText", devices.count(where: \.registration.showsText))
        }
    }
}
