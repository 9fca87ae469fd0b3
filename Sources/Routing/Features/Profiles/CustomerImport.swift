import Wire

/// What `ProfileCommand.importCustomer` did. Its outcome is the raw value.
public enum ImportResult: Int64, Sendable {
    /// The project already had everything in the row.
    case unchanged = 0
    /// A known customer changed.
    case updated = 1
    /// The project had no session of the customer.
    case created = 2
}

// Each row of an import is a log entry of its own, because a new session takes its ID from the
// entry. Rows send no webhook events: a large list would displace those of conversations.
extension RoutingState {
    /// Whether a row would change its customer's session. An evicted one counts as changed unless
    /// it is borrowed.
    public func changesSession(_ customer: ImportedCustomer, in project: ProjectID)
        throws(Refusal) -> Bool
    {
        guard !isUnknownCustomerNumber(Chat(project: project, user: customer.user)) else {
            throw ImportedCustomer.unknownNumber
        }
        let known = latestSession(project: project, user: customer.user).flatMap { sessions[$0] }
        guard try profile(of: known, with: customer, in: project) == nil, let known else {
            return true
        }
        return known.described(by: customer) != nil || known.isLessRecent(than: customer)
    }

    /// Applies `ProfileCommand.importCustomer`.
    mutating func importCustomer(
        _ customer: ImportedCustomer, into project: ProjectID, by agent: AgentID
    ) -> Outcome {
        if let refusal = refusalOfImport(into: project, by: agent) { return .refused(refusal) }
        guard customer.isValid else { return .refused(.invalid("customer")) }
        guard !mayBeErased(customer, in: project) else { return .refused(.wrongState) }
        let (chat, slot) = (Chat(project: project, user: customer.user), roomSlots[project]!)
        guard !isUnknownCustomerNumber(chat) else {
            return .refused(ImportedCustomer.unknownNumber)
        }
        let known = latest[chat].flatMap { sessions[$0] }
        let changed: CustomerProfile?
        do {
            changed = try profile(of: known, with: customer, in: project)
        } catch {
            return .refused(error)
        }
        var session = known ?? newHolder(chat, after: nil, in: slot)
        let described = session.described(by: customer)
        if let described, session.state == .unassigned {
            redirect(&session, to: described, in: slot)
        } else if let described {
            session = described
        }
        if let changed { replaceProfile(of: &session, with: changed, in: slot) }
        let isMoreRecent = session.isLessRecent(than: customer)
        if isMoreRecent { session.importedActiveAt = customer.activeAt }
        let isChanged = known == nil || described != nil || changed != nil || isMoreRecent
        if isChanged { store(session) }
        let isChangedElsewhere = didImport(customer, as: chat)
        let result: ImportResult =
            known == nil ? .created : isChanged || isChangedElsewhere ? .updated : .unchanged
        return .done(id: result.rawValue)
    }

    /// An erasure that began and finished while the row was on its way no longer says whose it was.
    private func mayBeErased(_ customer: ImportedCustomer, in project: ProjectID) -> Bool {
        let checked = customer.checkedIndex ?? .max
        return erasures.list.contains { erasure in
            guard erasure.project == project else { return false }
            return erasure.user.map { $0 == customer.user } ?? (erasure.id.rawValue > checked)
        }
    }

    /// Why an agent cannot import customers into a project; nil if they can.
    func refusalOfImport(into project: ProjectID, by agent: AgentID) -> Refusal? {
        guard let lifecycle = self.project(project)?.lifecycle else { return .notFound }
        return isManager(agent, of: project) ? lifecycle.refusal : .forbidden
    }

    /// A session's profile with a row's tags, values and dedicated agent; nil if it has them all.
    private func profile(
        of session: Session?, with customer: ImportedCustomer, in project: ProjectID
    ) throws(Refusal) -> CustomerProfile? {
        guard !customer.tags.isEmpty || !customer.values.isEmpty || customer.dedicatedAgent != nil
        else { return nil }
        var change = ProfileChange()
        (change.addTags, change.values) = (customer.tags, customer.values)
        let (schema, old) = (customerSchema(of: project), session?.profile ?? CustomerProfile())
        var new = try schema.changed(old, by: change)
        if let choice = customer.dedicatedAgent, choice.id != old.dedicatedAgent {
            if let refusal = refusal(of: choice, in: project) { throw refusal }
            new.dedicate(to: choice.id, at: now.time)
        }
        return new == old || new == schema.purged(old) ? nil : new
    }

    /// Sends no webhook event; the caller stores the session.
    mutating func replaceProfile(
        of session: inout Session, with profile: CustomerProfile, in slot: Int
    ) {
        let old = session.profile
        revise(&session, with: profile)
        followProfile(of: &session, changedFrom: old, in: slot)
    }
}

extension Session {
    /// A row only ever moves the last activity forward.
    fileprivate func isLessRecent(than customer: ImportedCustomer) -> Bool {
        activeAt < (customer.activeAt?.milliseconds ?? 0)
    }

    /// The session with the names and language of a row; nil if that changes nothing. What Telegram
    /// has said about the customer is never replaced.
    fileprivate func described(by customer: ImportedCustomer) -> Session? {
        guard isImported || (name.isEmpty && language.isEmpty && lastUpdate == 0) else {
            return nil
        }
        var new = self
        if !customer.name.isEmpty { new.name = customer.name }
        if !customer.username.isEmpty { new.username = customer.username }
        // An export has the spoken language, in lower case.
        if !customer.language.isEmpty, customer.language.lowercased != spokenLanguage {
            new.language = customer.language
        }
        guard
            (new.name, new.username, new.language) != (name, username, language)
                || isKnownOnlyFromBot
        else { return nil }
        new.isImported = true
        return new
    }
}
