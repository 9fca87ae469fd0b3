import Wire

/// The result of one attempt to send a conversion.
public struct ConversionReport: Hashable, Sendable {
    /// The destination.
    public var destination: ConversionDestinationID
    /// The conversion and its result.
    public var attempt: AttemptReport

    /// A report of these parts.
    public init(_ destination: ConversionDestinationID, _ attempt: AttemptReport) {
        (self.destination, self.attempt) = (destination, attempt)
    }
}

extension ConversionReport: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(destination)
        writer.put(attempt)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), try reader.take())
    }
}

/// The commands for conversion destinations. Their secrets are encrypted.
public enum ConversionCommand: Hashable, Sendable {
    /// Adds a destination to a project. The outcome has its ID.
    case create(ProjectID, by: AgentID?, ConversionSettings, sealedSecret: [UInt8])
    /// Replaces a destination's settings, and its secret unless that is empty.
    case update(ConversionDestinationID, by: AgentID?, ConversionSettings, sealedSecret: [UInt8])
    /// Deletes a destination with its queue and history.
    case remove(ConversionDestinationID, by: AgentID?)
    /// Queues a test event. The outcome has its sequence number.
    case test(ConversionDestinationID, by: AgentID?)
    /// Records the results of attempts. Idempotent by sequence number and failure count.
    case finish([ConversionReport])
    /// Records in the audit log that the file for a range of times is downloaded.
    case recordExport(ConversionDestinationID, by: AgentID, from: Text, to: Text)
    /// Queues a conversion of the history again. The outcome has its new sequence number.
    case resend(ConversionDestinationID, sequence: Int64, by: AgentID?)
}

extension Command {
    /// A command for conversion destinations.
    public static func conversions(_ command: ConversionCommand) -> Command { Command(command) }
}

extension ConversionCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .create(_, let by, let settings, _):
            CommandTraits(settings.level, by: by, audit: (.createdDestination, .destination(nil)))
        case .update(let id, let by, let settings, _):
            CommandTraits(
                settings.level, by: by, audit: (.changedDestination, .destination(id)),
                on: .setting(Setting(.conversionDestination, of: id)))
        case .remove(let id, let by):
            CommandTraits(
                .fourth, by: by, audit: (.removedDestination, .destination(id)),
                on: .setting(Setting(.conversionDestination, of: id)))
        case .test(_, let by): CommandTraits(.fourth, by: by)
        case .finish: CommandTraits(.fourth, isIdempotent: true)
        case .recordExport(let id, let by, let from, let to):
            CommandTraits(
                .fourth, by: by, audit: (.exportedConversions, .destination(id, isChanged: false))
            )
            .adding([AuditFact(field: "from", value: from), AuditFact(field: "to", value: to)])
        case .resend(let id, let sequence, let by):
            CommandTraits(
                .fifth, by: by, audit: (.resentConversion, .destination(id, isChanged: false))
            )
            .adding([AuditFact(field: "delivery", value: Text("\(id)-\(sequence)"))])
        }
    }

    var forJournal: Command {
        switch self {
        case .create, .update, .remove, .test, .finish, .recordExport, .resend: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .resend(let id, let sequence, _) = self,
            let session = state.conversionSubject(sequence, of: id)?.session
        else { return [] }
        return [session].filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .create(let project, let by, let settings, let secret):
            state.createDestination(in: project, by: by, settings, secret)
        case .update(let id, let by, let settings, let secret):
            state.updateDestination(id, by: by, settings, secret)
        case .remove(let id, let by): state.removeDestination(id, by: by)
        case .test(let id, let by): state.testDestination(id, by: by)
        case .finish(let reports): state.finishConversions(reports)
        case .recordExport(let id, let by, _, _):
            state.conversionDestination(id).map {
                state.isManager(by, of: $0.project) ? .done(id: id.rawValue) : .refused(.forbidden)
            } ?? .refused(.notFound)
        case .resend(let id, let sequence, let by): state.resendConversion(sequence, to: id, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case create = 53
        case update = 54
        case remove = 55
        case test = 56
        case finish = 57
        case recordExport = 44
        case resend = 58
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .create(let project, let by, let settings, let secret):
            put(.create, project, by, settings, Text(secret), into: &writer)
        case .update(let id, let by, let settings, let secret):
            put(.update, id, by, settings, Text(secret), into: &writer)
        case .remove(let id, let by): put(.remove, id, by, into: &writer)
        case .test(let id, let by): put(.test, id, by, into: &writer)
        case .finish(let reports): put(.finish, reports, into: &writer)
        case .recordExport(let id, let by, let from, let to):
            put(.recordExport, id, by, from, to, into: &writer)
        case .resend(let id, let sequence, let by): put(.resend, id, sequence, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .create:
            self = .create(try r.take(), by: try r.take(), try r.take(), sealedSecret: try r.blob())
        case .update:
            self = .update(try r.take(), by: try r.take(), try r.take(), sealedSecret: try r.blob())
        case .remove: self = .remove(try r.take(), by: try r.take())
        case .test: self = .test(try r.take(), by: try r.take())
        case .finish: self = .finish(try r.take())
        case .recordExport:
            self = .recordExport(
                try r.take(), by: try r.take(), from: try r.take(), to: try r.take())
        case .resend: self = .resend(try r.take(), sequence: try r.take(), by: try r.take())
        }
    }
}

extension CommandTraits {
    fileprivate func adding(_ details: [AuditFact]) -> CommandTraits {
        var traits = self
        traits.audit?.details = details
        return traits
    }
}

extension AuditSubject {
    fileprivate static func destination(_ id: ConversionDestinationID?, isChanged: Bool = true)
        -> AuditSubject
    {
        .feature(id?.rawValue, project: { $0.conversionDestination(.init($1))?.project }) {
            state, id, facts in
            guard isChanged, let destination = state.conversionDestination(.init(id)) else {
                return
            }
            let settings = destination.settings
            let rules = settings.events.map { rule in
                guard case .outcome(let key) = rule.trigger else {
                    return "\(rule.trigger.kind.word): \(rule.name)"
                }
                return "outcome \(key): \(rule.name)"
            }
            facts.add("name", settings.name)
            facts.add("type", Text(settings.kind.word))
            facts.add("enabled", settings.isEnabled)
            facts.add("conversionEvents", Text(rules.joined(", ")))
            facts.add("sendContactDetails", settings.sendsContactDetails)
            facts.add("host", settings.host)
            facts.add("pixelId", settings.pixelID)
            facts.add("testEventCode", settings.testEventCode)
            let secret: Text = settings.kind == .meta ? "accessToken" : "url"
            facts.add(secret, secret: destination.sealedSecret)
        }
    }
}
