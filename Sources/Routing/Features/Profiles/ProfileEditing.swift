import Wire

/// A change of one profile. It names tags and fields by their numbers, and leaves the rest alone.
public struct ProfileChange: Hashable, Sendable {
    /// Whether all tags are removed before `addTags` are added.
    public var replacesTags = false
    /// The tags to add.
    public var addTags: [UInt32] = []
    /// The tags to remove.
    public var removeTags: [UInt32] = []
    /// The values to set. An empty text clears its field.
    public var values: [CustomerProfile.Value] = []
    /// Nil leaves the dedicated agent as it is. Only a manager can change it (level 7).
    public var dedicatedAgent: DedicatedAgent?
    /// In the journal, whether values were set and then omitted. A replay still needs the holder
    /// session that they created.
    var hadValues = false

    /// No change.
    public init() {}
}

extension ProfileChange: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(replacesTags)
        writer.put(addTags)
        writer.put(removeTags)
        writer.put(values)
        writer.put(addition: dedicatedAgent, default: nil)
        writer.put(hadValues)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (replacesTags, addTags) = (try reader.take(), try reader.take())
        (removeTags, values) = (try reader.take(), try reader.take())
        dedicatedAgent = try reader.takeAddition(default: nil)
        hadValues = try reader.take()
    }
}

extension CustomerSchema {
    /// The refusal of a change with a tag or value that the schema does not allow.
    public static let outdated = Refusal.invalid("the customer schema")
    /// The refusal of a change that would exceed `ProfileLimits.profileBytes`.
    public static let fullProfile = Refusal.invalid("the size of the profile")

    /// Why a profile cannot take a change; nil if it can.
    public func refusal(of change: ProfileChange, to profile: CustomerProfile) -> Refusal? {
        do {
            _ = try changed(profile, by: change)
            return nil
        } catch {
            return error
        }
    }

    /// The profile after a change, without what the schema no longer has.
    func changed(
        _ profile: CustomerProfile, by change: ProfileChange
    ) throws(Refusal) -> CustomerProfile {
        let known = Set(tags.map(\.number))
        guard known.isSuperset(of: change.addTags), change.values.count <= fields.count else {
            throw Self.outdated
        }
        var new = profile
        new.tags = known.intersection(change.replacesTags ? [] : profile.tags)
            .subtracting(change.removeTags).union(change.addTags).sorted()
        new.values = []
        for (field, value) in values(of: profile) { new[field.number] = value }
        for value in change.values {
            let stored = fields.first { $0.number == value.field }?.value(of: value.text)
            guard stored != nil || value.text.isEmpty else { throw Self.outdated }
            new[value.field] = stored
        }
        guard new.values.reduce(0, { $0 + $1.text.utf8.count }) <= ProfileLimits.profileBytes else {
            throw Self.fullProfile
        }
        return new
    }
}

extension RoutingState {
    /// Applies `ProfileCommand.change`. The API checks that the agent sees one of the customer's
    /// sessions, because those may be evicted.
    mutating func changeProfile(_ chat: Chat, by agent: AgentID?, _ change: ProfileChange)
        -> Outcome
    {
        guard let slot = roomSlots[chat.project], chat.user.rawValue > 0,
            !isUnknownCustomerNumber(chat)
        else {
            return .refused(.notFound)
        }
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        if let agent, !canReply(agent, chat.project), !isManager(agent, of: chat.project) {
            return .refused(.forbidden)
        }
        if let choice = change.dedicatedAgent {
            guard isManager(agent, of: chat.project) else { return .refused(.forbidden) }
            if let refusal = refusal(of: choice, in: chat.project) { return .refused(refusal) }
        }
        let known = latest[chat].flatMap { sessions[$0] }
        let (schema, old) = (customerSchema(of: chat.project), known?.profile ?? CustomerProfile())
        guard var new = try? schema.changed(old, by: change) else {
            return .refused(schema.refusal(of: change, to: old)!)
        }
        if let choice = change.dedicatedAgent { new.dedicate(to: choice.id, at: now.time) }
        guard new != old || (known == nil && change.hadValues) else {
            return .done(id: known?.id.rawValue ?? 0)
        }
        var session = known ?? newHolder(chat, after: nil, in: slot)
        setProfile(new, of: &session, by: agent)
        followProfile(of: &session, changedFrom: old, in: slot)
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// Adds or removes a tag of one among many customers, so it sends no webhook event. Returns
    /// whether the profile changed.
    mutating func setTag(_ tag: UInt32, of chat: Chat, isSet: Bool) -> Bool {
        guard var session = latest[chat].flatMap({ sessions[$0] }),
            session.profile.tags.contains(tag) != isSet
        else { return false }
        var change = ProfileChange()
        if isSet { change.addTags = [tag] } else { change.removeTags = [tag] }
        // The only refusal is of a tag that was removed in the meantime.
        guard let new = try? customerSchema(of: chat.project).changed(session.profile, by: change)
        else { return false }
        replaceProfile(of: &session, with: new, in: roomSlots[chat.project]!)
        store(session)
        return true
    }

    /// Stores a customer's answer in a field. `session` is their latest; the caller stores it. A
    /// long text is truncated. Returns false, and changes nothing, if the field is gone, the answer
    /// is not of its type or the profile is full. A replay has no fields, so routing must not
    /// depend on the result.
    @discardableResult
    mutating func storeAnswer(_ answer: Text, inField key: Text, of session: inout Session) -> Bool
    {
        let schema = customerSchema(of: session.project)
        guard let field = schema.field(key), !answer.isEmpty else { return false }
        let text = field.kind == .text ? answer.prefix(bytes: ProfileLimits.valueBytes) : answer
        var change = ProfileChange()
        change.values = [CustomerProfile.Value(field: field.number, text: text)]
        guard let new = try? schema.changed(session.profile, by: change) else { return false }
        if new != session.profile { setProfile(new, of: &session, by: nil) }
        return true
    }

    /// Adds a tag and sets a value that a customer has chosen, in their latest session; the caller
    /// stores it. What the schema does not have, or has no room for, is left out. A replay has no
    /// fields, so the tag must not depend on the value.
    mutating func storeChoice(
        tag name: Text, value: Text, inField key: Text, of session: inout Session
    ) {
        let schema = customerSchema(of: session.project)
        var tagging = ProfileChange()
        if let tag = schema.tag(name) { tagging.addTags = [tag.number] }
        var both = tagging
        if let field = schema.field(key), !value.isEmpty {
            both.values = [CustomerProfile.Value(field: field.number, text: value)]
        }
        for change in [both, tagging] where change != ProfileChange() {
            guard let new = try? schema.changed(session.profile, by: change) else { continue }
            if new != session.profile { setProfile(new, of: &session, by: nil) }
            return
        }
    }

    /// Sends the event `customer.updated`; the caller stores the session.
    mutating func setProfile(
        _ new: CustomerProfile, of session: inout Session, by agent: AgentID?
    ) {
        let (schema, old) = (customerSchema(of: session.project), session.profile)
        revise(&session, with: new)
        tellHooks(.customerUpdated, in: session) { event, content in
            event.agent = agent
            if old.dedicatedAgent != new.dedicatedAgent {
                event.dedicatedAgent = DedicatedAgent(new.dedicatedAgent)
                event.previousDedicatedAgent = old.dedicatedAgent
            }
            content.tagsBefore = schema.tags(of: old).map(\.name)
            content.tags = schema.tags(of: new).map(\.name)
            content.changedFields = schema.fields.filter { old[$0.number] != new[$0.number] }
                .map(\.key)
        }
    }

    /// Gives a session the next revision of its profile. Once the dedicated agent has changed, a
    /// lost reply no longer undoes anything.
    func revise(_ session: inout Session, with profile: CustomerProfile) {
        if session.hasLead, session.profile.dedicatedAgent != profile.dedicatedAgent {
            session.lead.firstAnswer = nil
        }
        var new = profile
        (new.revision, new.changedAt) = (now.index, now.time)
        session.profile = new
    }
}
