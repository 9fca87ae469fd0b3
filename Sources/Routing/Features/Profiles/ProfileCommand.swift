import Wire

/// The commands of customer profiles.
public enum ProfileCommand: Hashable, Sendable {
    /// Replaces a project's fields and tags.
    case setSchema(ProjectID, by: AgentID?, CustomerSchema)
    /// Changes a customer's profile. Without an agent, the project's bot program does.
    case change(Chat, by: AgentID?, ProfileChange)
    /// Moves a profile out of a completed session, so that retention can delete that session.
    case detach(SessionID)
    /// Level 5: deletes the values of removed fields, choices and tags from these sessions.
    case purge([SessionID])
    /// Level 5: applies one row of a customer list. The outcome is an `ImportResult`.
    case importCustomer(ProjectID, by: AgentID, ImportedCustomer)
    /// Level 5: records in the audit log that an import of this many rows begins.
    case recordImport(ProjectID, by: AgentID, rows: Int64)
    /// Level 5: replaces the customer tags of a Business account or group.
    case tagChat(ConnectedChatID, by: AgentID, [UInt32])
}

extension Command {
    /// A command of customer profiles.
    public static func profile(_ command: ProfileCommand) -> Command { Command(command) }
}

extension ProfileCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .setSchema(let id, let by, let schema):
            CommandTraits(
                schema.tags.contains { $0.headStartSeconds > 0 } ? .seventh : .fourth, by: by,
                audit: (.changedCustomerSchema, .schema(of: id)),
                on: .setting(Setting(.customerSchema, of: id)))
        case .change(_, let by, let change):
            CommandTraits(change.dedicatedAgent == nil ? .fourth : .seventh, by: by)
        case .detach: CommandTraits(.fourth, isIdempotent: true)
        case .purge: CommandTraits(.fifth, isIdempotent: true)
        case .importCustomer(_, let by, let customer):
            CommandTraits(
                customer.dedicatedAgent != nil
                    ? .seventh : customer.hasExtraFields ? .sixth : .fifth,
                by: by)
        case .recordImport(let project, let by, let rows):
            Self.traits(ofImportInto: project, by: by, rows: rows)
        case .tagChat(let id, let by, _):
            CommandTraits(.fifth, by: by, audit: (.changedChatTags, .tags(of: id)))
        }
    }

    private static func traits(ofImportInto project: ProjectID, by: AgentID, rows: Int64)
        -> CommandTraits
    {
        var traits = CommandTraits(
            .fifth, by: by, audit: (.importedCustomers, .part(of: project) { _, _ in }))
        traits.audit?.details = [AuditFact(field: "importedRows", value: Text("\(rows)"))]
        return traits
    }

    var forJournal: Command {
        switch self {
        case .setSchema(let id, let by, let schema):
            guard schema.refusal == nil else { return .advance }
            return .profile(.setSchema(id, by: by, schema.forJournal))
        case .change(let chat, let by, var change):
            change.hadValues = change.hadValues || change.values.contains { !$0.text.isEmpty }
            change.values = []
            return change == ProfileChange() ? .advance : .profile(.change(chat, by: by, change))
        case .detach, .purge, .tagChat: return Command(self)
        case .importCustomer(let project, let by, var customer):
            guard customer.isValid else { return .advance }
            (customer.name, customer.username, customer.values) = ("", "", [])
            (customer.isUnsubscribed, customer.activeAt) = (false, nil)
            return .profile(.importCustomer(project, by: by, customer))
        case .recordImport: return .advance
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .change(let chat, _, let change):
            let values = change.values.filter { !$0.text.isEmpty }
            let profile = CustomerProfile(tags: change.addTags, values: values)
            return [.customer(chat), .profile(chat.project, profile)]
        case .importCustomer(let project, _, let customer):
            let profile = CustomerProfile(tags: customer.tags, values: customer.values)
            return [
                .customer(Chat(project: project, user: customer.user)), .profile(project, profile),
            ]
        case .setSchema, .detach, .purge, .recordImport, .tagChat: return []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        switch self {
        case .setSchema, .recordImport, .tagChat: []
        case .importCustomer(let project, _, let customer):
            state.sessions.evicted.latest(of: Chat(project: project, user: customer.user))
                .map { [$0] } ?? []
        case .change(let chat, _, _): state.sessions.evicted.latest(of: chat).map { [$0] } ?? []
        case .detach(let id): [id].filter(state.isEvicted)
        case .purge(let ids): ids.prefix(ProfileLimits.purgedSessions).filter(state.isEvicted)
        }
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        if case .importCustomer(let project, let by, var customer) = self {
            customer.user = replace(Chat(project: project, user: customer.user), index)
            return .importCustomer(project, by: by, customer)
        }
        guard case .change(let chat, let by, let change) = self else { return self }
        return .change(Chat(project: chat.project, user: replace(chat, index)), by: by, change)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setSchema(let id, let by, let schema): state.setCustomerSchema(id, by: by, schema)
        case .change(let chat, let by, let change): state.changeProfile(chat, by: by, change)
        case .detach(let id): state.detachProfile(from: id)
        case .purge(let ids): state.purgeProfiles(in: ids)
        case .tagChat(let id, let by, let tags): state.tagChat(id, by: by, tags)
        case .importCustomer(let project, let by, let customer):
            state.importCustomer(customer, into: project, by: by)
        case .recordImport(let project, let by, _):
            state.refusalOfImport(into: project, by: by).map(Outcome.refused) ?? .done(id: 0)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case importWithExtras = 43
        case importCustomer = 136
        case recordImport = 137
        case tagChat = 169
        case setSchema = 212
        case change = 213
        case detach = 214
        case purge = 222
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .setSchema(let id, let by, let schema): put(.setSchema, id, by, schema, into: &writer)
        case .change(let chat, let by, let change):
            put(.change, chat.project, chat.user, by, change, into: &writer)
        case .detach(let id): put(.detach, id, into: &writer)
        case .purge(let ids): put(.purge, ids, into: &writer)
        case .tagChat(let id, let by, let tags): put(.tagChat, id, by, tags, into: &writer)
        case .importCustomer(let project, let by, let customer):
            if customer.hasExtraFields {
                put(
                    .importWithExtras, project, by, customer, customer.activeAt,
                    customer.checkedIndex, into: &writer)
            } else {
                put(.importCustomer, project, by, customer, into: &writer)
            }
        case .recordImport(let project, let by, let rows):
            put(.recordImport, project, by, rows, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setSchema: self = .setSchema(try r.take(), by: try r.take(), try r.take())
        case .change:
            let chat = Chat(project: try r.take(), user: try r.take())
            self = .change(chat, by: try r.take(), try r.take())
        case .detach: self = .detach(try r.take())
        case .purge: self = .purge(try r.take())
        case .tagChat: self = .tagChat(try r.take(), by: try r.take(), try r.take())
        case .importCustomer: self = .importCustomer(try r.take(), by: try r.take(), try r.take())
        case .importWithExtras:
            let (project, by): (ProjectID, AgentID) = (try r.take(), try r.take())
            var customer: ImportedCustomer = try r.take()
            (customer.activeAt, customer.checkedIndex) = (try r.take(), try r.take())
            guard customer.hasExtraFields else {
                throw WireError(.badValue("imported customer"), offset: r.offset)
            }
            self = .importCustomer(project, by: by, customer)
        case .recordImport: self = .recordImport(try r.take(), by: try r.take(), rows: try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static func tags(of id: ConnectedChatID) -> AuditSubject {
        .feature(id.rawValue, project: { state, _ in state.connectedChat(id)?.project }) {
            state, _, facts in
            let tags = state.connectedChat(id).map(state.chatTags) ?? []
            facts.add("customerTags", Text(tags.map(\.name.string).joined(", ")))
        }
    }

    fileprivate static func schema(of project: ProjectID) -> AuditSubject {
        .part(of: project) { state, facts in
            let schema = state.customerSchema(of: project)
            facts.add("customerFields", Text(schema.fields.map(\.key.string).joined(", ")))
            for field in schema.fields {
                let words = [field.label.string, field.kind.word] + field.choices.map(\.string)
                facts.add(Text("customerField \(field.key)"), Text(words.joined(", ")))
            }
            facts.add("customerTags", Text(schema.tags.map(\.name.string).joined(", ")))
            for tag in schema.tags {
                tag.pool.map { facts.add(Text("customerTagPool \(tag.name)"), $0.rawValue) }
                facts.add(Text("customerTagPrefer \(tag.name)"), tag.prefer)
                guard tag.headStartSeconds > 0 else { continue }
                facts.add(Text("customerTagHeadStart \(tag.name)"), Int64(tag.headStartSeconds))
            }
        }
    }
}
