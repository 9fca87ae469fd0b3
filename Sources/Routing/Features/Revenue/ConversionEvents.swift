// Where events become conversions. The leader chooses their clicks when it sends them. A project
// without destinations costs one look-up in an empty or small dictionary.
extension RoutingState {
    /// Whether a project has a conversion destination, enabled or not.
    func hasDestinations(_ project: ProjectID) -> Bool {
        !features.revenue.ofProject.isEmpty && features.revenue.ofProject[project] != nil
    }

    /// A click's token came back for the first time.
    mutating func convert(start touch: Touch, in session: Session) {
        guard hasDestinations(session.project) else { return }
        convert(.started, in: session, touch: touch)
        noteAgentOrLink(of: session)
    }

    /// A session got an agent or a link. An entry can bring both in either order, so
    /// `convertReachedPersons` looks at the session afterwards.
    mutating func noteAgentOrLink(of session: Session) {
        if hasDestinations(session.project) { features.revenue.converting.note(session.id) }
    }

    /// Reports the noted sessions that have an agent, unless their click was reported before.
    mutating func convertReachedPersons() {
        guard !features.revenue.converting.isEmpty else { return }
        for id in features.revenue.converting {
            guard var session = sessions[id], session.state == .assigned,
                let touch = lastTouchInWindow(of: session), touch.via == .own,
                session.reportedClickAt.map({ $0 < touch.clickedAt }) ?? true
            else { continue }
            let window = outcomeTypes(of: session.project).attributionMilliseconds
            let since = max(
                now.time.adding(milliseconds: -window),
                session.reportedClickAt?.adding(milliseconds: 1) ?? LogTime(milliseconds: 0))
            let clicksSince = level.has(.conversionClickWindow) ? since : nil
            convert(.reachedPerson, in: session, touch: touch, clicksSince: clicksSince)
            session.reportedClickAt = touch.clickedAt
            store(session)
        }
        features.revenue.converting.removeAll(keepingCapacity: true)
    }

    /// An outcome was recorded (`old` is nil) or corrected.
    mutating func convert(from old: CustomerOutcome?, to new: CustomerOutcome, in session: Session)
    {
        guard hasDestinations(session.project), session.chatKind == .bot else { return }
        let types = outcomeTypes(of: session.project)
        let isCorrection = level.has(.correctedConversions) && old != nil
        let datedAt = isCorrection && old?.amount == nil && new.amount != nil ? now.time : nil
        let amends = level.has(.amendmentsWhileDisabled) && (old != nil || new.kind == .refund)
        for destination in sendingDestinations(of: session.project, amending: amends) {
            guard let cause = reportedOutcome(from: old, to: new, for: destination, types),
                let type = types.type(number: cause.type)
            else { continue }
            let subject = Conversion.Subject(
                trigger: .outcome(type.key), session: session.id, touch: new.namingTouch,
                outcome: new.id)
            queue(subject, in: session, for: destination) {
                ($0.isRepeat, $0.datedAt) = (isCorrection, datedAt)
            }
        }
    }

    /// A refund got its first click from its sale. The sale's own conversion has the net amounts.
    mutating func convert(creditedRefund refund: CustomerOutcome, in session: Session) {
        let types = outcomeTypes(of: session.project)
        guard session.chatKind == .bot, let type = types.type(number: refund.type) else { return }
        let subject = Conversion.Subject(
            trigger: .outcome(type.key), session: session.id, touch: refund.namingTouch,
            outcome: refund.id)
        for destination in sendingDestinations(of: session.project)
        where !destination.settings.sendsNetAmounts
            && reportedOutcome(from: nil, to: refund, for: destination, types) != nil
        {
            queue(subject, in: session, for: destination) { $0.isRepeat = true }
        }
    }

    /// The version of an outcome whose type triggers a conversion; nil if there is none.
    ///
    /// A net amount replaces the one before it, so every change is sent. Other events cannot be
    /// taken back, so a correction is sent only if the platform may lack its event.
    private func reportedOutcome(
        from old: CustomerOutcome?, to new: CustomerOutcome, for destination: ConversionDestination,
        _ types: OutcomeTypes
    ) -> CustomerOutcome? {
        let settings = destination.settings
        if settings.sendsNetAmounts {
            return [new, old].compactMap(\.self).first {
                settings.name(of: $0, types) != nil
                    || ($0.kind == .refund && settings.firstSaleName(types) != nil)
            }
        }
        guard !new.isVoided, let name = settings.name(of: new, types),
            !new.isReported(as: name, to: destination.id)
        else { return nil }
        // It is queued when its sale comes, and would otherwise risk being sent twice.
        if level.has(.refundsFollowSale), new.awaitsCredit { return nil }
        guard let old, old.type == new.type else { return new }
        if old.happenedAt != new.happenedAt {
            if old.neverHadTouch, !new.neverHadTouch { return new }
            // Meta may have found it too old. Below level 5, no mark says that it was accepted.
            if settings.kind == .meta, old.attributionMilliseconds != nil { return new }
        }
        guard level.has(.correctedConversions), settings.kind == .meta else { return nil }
        let gainsAmount = old.amount?.currency.isISO != true && new.amount != nil
        return old.isVoided || (name == ConversionRule.metaPurchase && gainsAmount) ? new : nil
    }

    private mutating func convert(
        _ trigger: ConversionRule.Trigger, in session: Session, touch: Touch,
        clicksSince: LogTime? = nil
    ) {
        let subject = Conversion.Subject(
            trigger: trigger, session: session.id, touch: touch, outcome: nil)
        for destination in sendingDestinations(of: session.project)
        where destination.settings.name(of: trigger) != nil {
            queue(subject, in: session, for: destination) { $0.clicksSince = clicksSince }
        }
    }

    /// A refund or correction also waits for a disabled tracker, which may have the sale.
    private func sendingDestinations(of project: ProjectID, amending: Bool = false)
        -> [ConversionDestination]
    {
        conversionDestinations(of: project).filter {
            if $0.settings.isEnabled { return $0.settings.kind != .google }
            return amending && $0.settings.kind == .postback && !$0.sealedSecret.isEmpty
        }
    }

    /// Queues a conversion, or counts it as dropped.
    private mutating func queue(
        _ subject: Conversion.Subject, in session: Session, for destination: ConversionDestination,
        _ complete: (inout Conversion) -> Void
    ) {
        let isOrdered = level.has(.orderedPostbacks) && destination.settings.kind == .postback
        let sequence = queueConversion(subject, for: destination.id) {
            $0.laneClick = isOrdered ? session.customersFirstTouch?.key : nil
            complete(&$0)
        }
        guard sequence == nil else { return }
        features.revenue.destinations[destination.id]!.dropped += 1
        features.revenue.full.note(destination.id)
    }

    /// Applies `ConversionCommand.test`.
    mutating func testDestination(_ id: ConversionDestinationID, by: AgentID?) -> Outcome {
        guard let destination = features.revenue.destinations[id] else {
            return .refused(.notFound)
        }
        guard isManager(by, of: destination.project) else { return .refused(.forbidden) }
        guard destination.settings.kind != .google, !destination.sealedSecret.isEmpty else {
            return .refused(.wrongState)
        }
        // A test that still waits answers the question too, which bounds their number.
        if let waiting = nextConversion(for: id, in: Conversion.testLane, after: 0) {
            return .done(id: waiting.sequence)
        }
        return queueConversion(nil, for: id).map { .done(id: $0) } ?? .refused(.wrongState)
    }

    /// Returns the conversion's sequence number; nil if the queue has no room for it.
    mutating func queueConversion(
        _ subject: Conversion.Subject?, for id: ConversionDestinationID,
        _ complete: (inout Conversion) -> Void = { _ in }
    ) -> Int64? {
        typealias Limits = ConversionDestination.Limits
        let limit = subject?.outcome == nil ? Limits.pendingBeforeOutcomes : Limits.pending
        guard subject == nil || conversionCount(for: id) < limit,
            features.revenue.queuedCount < HookDelivery.perEntry
        else { return nil }
        var conversion = Conversion(
            sequence: now.index * HookDelivery.perEntry + features.revenue.queuedCount,
            at: now.time,
            subject: subject)
        complete(&conversion)
        features.revenue.queuedCount += 1
        store(conversion, for: id)
        return conversion.sequence
    }

    /// Call at the end of an entry.
    mutating func writeConversionRows() {
        guard features.revenue.queuedCount > 0 || !features.revenue.full.isEmpty else { return }
        for id in features.revenue.full { writeDestination(id) }
        features.revenue.full.removeAll()
        features.revenue.queuedCount = 0
    }
}
