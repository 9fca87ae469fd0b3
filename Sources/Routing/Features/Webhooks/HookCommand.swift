import Wire

/// The commands for outgoing webhooks.
public enum HookCommand: Hashable, Sendable {
    /// Adds a webhook to a project. Its secret is encrypted. The outcome has its ID.
    case createHook(by: AgentID?, ProjectID, HookSettings, sealedSecret: [UInt8])
    /// Replaces a webhook's settings, and its secret unless that is empty.
    case updateHook(HookID, by: AgentID?, HookSettings, sealedSecret: [UInt8])
    /// Deletes a webhook with its pending deliveries.
    case removeHook(HookID, by: AgentID?)
    /// Queues a test delivery. The outcome has its sequence number.
    case pingHook(HookID, by: AgentID?)
    /// Skips a pending delivery.
    case passOverDelivery(Int64, of: HookID, by: AgentID?)
    /// Records the results of delivery attempts. Idempotent by sequence number and failure count.
    case finishDeliveries([HookReport])
}

extension Command {
    /// A command for outgoing webhooks.
    public static func hooks(_ command: HookCommand) -> Command { Command(command) }
}

extension HookCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .createHook(let by, _, let settings, _):
            CommandTraits(settings.level, by: by, audit: (.createdHook, .hook(nil)))
        case .updateHook(let id, let by, let settings, _):
            CommandTraits(
                settings.level, by: by, audit: (.changedHook, .hook(id)),
                on: .setting(Setting(.hook, of: id)))
        case .removeHook(let id, let by):
            CommandTraits(
                .second, by: by, audit: (.removedHook, .hook(id)),
                on: .setting(Setting(.hook, of: id)))
        case .pingHook(_, let by), .passOverDelivery(_, _, let by): CommandTraits(.second, by: by)
        case .finishDeliveries(let reports):
            CommandTraits(
                reports.contains(where: \.attempt.hasExtras) ? .fourth : .second, isIdempotent: true
            )
        }
    }

    var forJournal: Command {
        switch self {
        case .createHook, .updateHook, .removeHook, .pingHook, .passOverDelivery, .finishDeliveries:
            .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .createHook(let by, let project, let settings, let secret):
            state.createHook(by: by, project, settings, secret)
        case .updateHook(let id, let by, let settings, let secret):
            state.updateHook(id, by: by, settings, secret)
        case .removeHook(let id, let by): state.removeHook(id, by: by)
        case .pingHook(let id, let by): state.pingHook(id, by: by)
        case .passOverDelivery(let sequence, let id, let by):
            state.passOver(sequence, of: id, by: by)
        case .finishDeliveries(let reports): state.finish(reports)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case createHook = 107
        case updateHook = 108
        case removeHook = 109
        case pingHook = 110
        case passOverDelivery = 111
        case finishDeliveries = 112
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .createHook(let by, let project, let settings, let secret):
            put(.createHook, by, project, settings, Text(secret), into: &writer)
        case .updateHook(let id, let by, let settings, let secret):
            put(.updateHook, id, by, settings, Text(secret), into: &writer)
        case .removeHook(let id, let by): put(.removeHook, id, by, into: &writer)
        case .pingHook(let id, let by): put(.pingHook, id, by, into: &writer)
        case .passOverDelivery(let sequence, let id, let by):
            put(.passOverDelivery, sequence, id, by, into: &writer)
        case .finishDeliveries(let reports): put(.finishDeliveries, reports, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .createHook:
            self = .createHook(
                by: try r.take(), try r.take(), try r.take(), sealedSecret: try r.blob())
        case .updateHook:
            self = .updateHook(
                try r.take(), by: try r.take(), try r.take(), sealedSecret: try r.blob())
        case .removeHook: self = .removeHook(try r.take(), by: try r.take())
        case .pingHook: self = .pingHook(try r.take(), by: try r.take())
        case .passOverDelivery:
            self = .passOverDelivery(try r.take(), of: try r.take(), by: try r.take())
        case .finishDeliveries: self = .finishDeliveries(try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func hook(_ id: HookID?) -> AuditSubject {
        .feature(id?.rawValue, project: { $0.hook(HookID($1))?.project }) { state, id, facts in
            guard let hook = state.hook(HookID(id)) else { return }
            facts.add("project", hook.project.rawValue)
            facts.add("url", hook.settings.url)
            facts.add("events", hook.settings.events.rawValue)
            facts.add("enabled", hook.settings.isEnabled)
            // Absent while off, because the entries of levels 2 and 3 do not have it.
            if hook.settings.includesContent { facts.add("includeContent", true) }
            facts.add("secret", secret: hook.sealedSecret)
        }
    }
}
