import Wire

// Where events become deliveries, and what becomes of these. A project without hooks costs one
// look-up in an empty or small dictionary.
extension RoutingState {
    /// A session became an agent's.
    mutating func tellHooks(assigned session: Session, to agent: AgentID) {
        guard !features.hooks.ofProject.isEmpty, let ids = features.hooks.ofProject[session.project]
        else { return }
        tell(ids, .assigned(session.id, to: agent, version: session.version))
    }

    /// A session ended.
    mutating func tellHooks(completed session: Session) {
        guard !features.hooks.ofProject.isEmpty, let ids = features.hooks.ofProject[session.project]
        else { return }
        tell(
            ids,
            .completed(session.id, lastOwner: session.lastOwner, version: session.version))
    }

    /// A session missed the reply target.
    mutating func tellHooks(overdue session: Session) {
        guard let ids = features.hooks.ofProject[session.project] else { return }
        tell(ids, .overdue(session.id, owner: session.owner, version: session.version))
    }

    /// A person clicked on a link.
    mutating func tellHooks(of click: Click, on link: Link) {
        guard !features.hooks.ofProject.isEmpty,
            let ids = features.hooks.ofProject[link.settings.project]
        else {
            return
        }
        tell(ids, .clicked(link.id, click.key, at: click.at))
    }

    /// Queues an event for those of the hooks that subscribe to it.
    mutating func tell(_ ids: [HookID], _ what: HookDelivery.What, _ content: HookContent? = nil) {
        for id in ids {
            let settings = features.hooks.all[id]!.settings
            guard settings.subscribes(to: what.kind) else { continue }
            _ = tell(id, what, content?.permitted(by: settings))
        }
    }

    /// Lets an event wait for a hook; gives its number. A full queue evicts deliveries.
    /// Nil: the event itself is dropped, because its entry has no number left or because it may
    /// not displace anything in the queue.
    mutating func tell(_ id: HookID, _ what: HookDelivery.What, _ content: HookContent? = nil)
        -> Int64?
    {
        guard features.hooks.queuedCount < HookDelivery.perEntry else {
            features.hooks.all[id]!.dropped += 1
            features.hooks.changed.note(id)
            return nil
        }
        let sequence = now.index * HookDelivery.perEntry + features.hooks.queuedCount
        features.hooks.queuedCount += 1
        let delivery = HookDelivery(sequence: sequence, at: now.time, what: what)
        features.hooks.queues[id, default: HookQueue()].append(delivery)
        draft.applied.write(.hookDelivery, id.rawValue, sequence, as: delivery.encoded())
        if case .customer = what { scheduleCustomerEvents(of: id) }
        if let content {
            features.hooks.queues[id]!.contents.insert(content, for: sequence)
            draft.applied.write(.hookContent, id.rawValue, sequence, as: content.encodedAlone())
        }
        while let evicted = features.hooks.queues[id]?.excess(at: level) {
            _ = take(evicted, from: id)
            features.hooks.all[id]!.dropped += 1
            features.hooks.changed.note(id)
            if evicted == sequence { return nil }
        }
        features.hooks.woken.note(id)
        return sequence
    }

    /// Takes a delivery out of its queue; false: it does not wait any more.
    mutating func take(_ sequence: Int64, from id: HookID) -> Bool {
        let expiresNext = features.hooks.queues[id]?.oldestCustomerEvent?.sequence == sequence
        let hasFailed = (features.hooks.queues[id]?[sequence]?.retry.failures ?? 0) > 0
        guard features.hooks.queues[id]?.remove(sequence) == true else { return false }
        if hasFailed { draft.applied.events.append(.hookBackoffEnded(id, sequence: sequence)) }
        if expiresNext { scheduleCustomerEvents(of: id) }
        removeContent(of: sequence, from: id)
        if features.hooks.queues[id]!.count == 0 { features.hooks.queues[id] = nil }
        draft.applied.write(.hookDelivery, id.rawValue, sequence, as: nil)
        return true
    }

    /// Drops a delivery whose news a lost history has delivered.
    package mutating func dropDelivery(_ sequence: Int64, of id: HookID) {
        _ = take(sequence, from: id)
    }

    /// What became of tries. The same report again, or one about what is gone, changes nothing.
    mutating func finish(_ reports: [HookReport]) -> Outcome {
        var counted: Int64 = 0
        var recorded: [HookID] = []
        for report in reports {
            let (id, attempt) = (report.hook, report.attempt)
            guard let delivery = features.hooks.queues[id]?[attempt.sequence],
                countAttempt(attempt, of: delivery, to: id)
            else { continue }
            switch attempt.result {
            case .delivered:
                _ = take(attempt.sequence, from: id)
                features.hooks.all[id]!.delivered += 1
                features.hooks.all[id]!.lastDelivered = now.time
            case .failed(let reason): failed(id, reason)
            case .gone(let reason):
                failed(id, reason)
                features.hooks.all[id]!.settings.isEnabled = false
            }
            if level.has(.deliveryHistory) {
                recordAttempt(report, of: delivery)
                recorded.note(id)
            }
            features.hooks.changed.note(id)
            counted += 1
        }
        for id in recorded { writeHistory(ofHook: id) }
        return .done(id: counted)
    }

    /// Updates the backoff. Returns false for a failure that was already counted.
    private mutating func countAttempt(
        _ attempt: AttemptReport, of delivery: HookDelivery, to id: HookID
    ) -> Bool {
        let (time, policy) = (now.time, Hook.retryPolicy)
        guard level.has(.parallelEvents), attempt.result != .delivered else {
            return features.hooks.all[id]!.retry.count(attempt, at: time, policy: policy)
        }
        var retry = delivery.retry
        guard retry.count(attempt, at: time, policy: policy) else { return false }
        setBackoff(retry, of: delivery, to: id)
        features.hooks.all[id]!.retry.failures &+= 1
        features.hooks.all[id]!.retry.notBefore = retry.notBefore
        return true
    }

    /// Lets the failed deliveries that are due after `time` be tried at once.
    mutating func endBackoffs(ofHook id: HookID, beyond time: LogTime) {
        for delivery in features.hooks.queues[id]?.waiting ?? [] {
            guard let due = delivery.retry.notBefore, due > time else { continue }
            setBackoff(RetryState(), of: delivery, to: id)
            draft.applied.events.append(.hookBackoffEnded(id, sequence: delivery.sequence))
        }
    }

    private mutating func setBackoff(_ retry: RetryState, of delivery: HookDelivery, to id: HookID)
    {
        var delivery = delivery
        delivery.retry = retry
        features.hooks.queues[id]!.replace(delivery)
        draft.applied.write(.hookDelivery, id.rawValue, delivery.sequence, as: delivery.encoded())
    }

    /// Makes the leader examine every queue again.
    mutating func wakeHooks() {
        for id in waitingHooks { draft.applied.events.append(.hookChanged(id)) }
    }

    /// Notes a failure, and gives up the deliveries that have expired.
    private mutating func failed(_ id: HookID, _ reason: Text) {
        features.hooks.all[id]!.lastFailed = now.time
        features.hooks.all[id]!.lastError = reason.prefix(bytes: Hook.Limits.reason)
        while let oldest = features.hooks.queues[id]?.next(after: 0),
            Hook.retryPolicy.hasExpired(queuedAt: oldest.at, now: now.time)
        {
            _ = take(oldest.sequence, from: id)
            features.hooks.all[id]!.givenUp += 1
        }
    }

    /// Writes the rows of hooks that were touched, and tells the sender.
    mutating func writeHookRows() {
        guard !features.hooks.changed.isEmpty || !features.hooks.woken.isEmpty else { return }
        for id in features.hooks.changed {
            draft.applied.write(.hook, id.rawValue, as: features.hooks.all[id]?.encoded())
            features.hooks.woken.note(id)
        }
        for id in features.hooks.woken { draft.applied.events.append(.hookChanged(id)) }
        features.hooks.changed.removeAll(keepingCapacity: true)
        features.hooks.woken.removeAll(keepingCapacity: true)
        features.hooks.queuedCount = 0
    }
}
