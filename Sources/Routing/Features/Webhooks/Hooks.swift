import Wire

// What managers do with hooks, and what the sender finds. Events are made in `HookEvents.swift`.
extension RoutingState {
    /// A project's hooks, in order of creation.
    public func hooks(of project: ProjectID) -> [Hook] {
        (features.hooks.ofProject[project] ?? []).map { features.hooks.all[$0]! }
    }
    /// A hook.
    public func hook(_ id: HookID) -> Hook? { features.hooks.all[id] }
    /// Hooks for which something waits, ascending.
    public var waitingHooks: [HookID] { features.hooks.queues.keys.sorted() }
    /// How many deliveries wait for a hook.
    public func waitingCount(for hook: HookID) -> Int { features.hooks.queues[hook]?.count ?? 0 }
    /// The oldest deliveries that wait for a hook after one; 0: from the first.
    public func deliveries(
        to hook: HookID, after sequence: Int64, limit: Int
    ) -> [HookDelivery] {
        Array(features.hooks.queues[hook]?.page(after: sequence, limit: limit) ?? [])
    }
    /// The oldest delivery that waits for a hook after one; 0: the first.
    public func delivery(to hook: HookID, after sequence: Int64) -> HookDelivery? {
        features.hooks.queues[hook]?.next(after: sequence)
    }
    /// The delivery with this number, if it waits.
    public func delivery(_ sequence: Int64, to hook: HookID) -> HookDelivery? {
        features.hooks.queues[hook]?[sequence]
    }
    /// The backoff that holds a delivery: its own, or below level 8 its hook's.
    public func backoff(of delivery: HookDelivery, to hook: HookID) -> RetryState {
        if level.has(.parallelEvents) { return delivery.retry }
        return features.hooks.all[hook]?.retry ?? RetryState()
    }
    /// What all hooks add up to: waiting, given up, dropped.
    public var hookTotals: (waiting: Int, givenUp: UInt64, dropped: UInt64) {
        features.hooks.all.values.reduce(
            (features.hooks.queues.values.reduce(0) { $0 + $1.count }, 0, 0)
        ) {
            ($0.0, $0.1 + $1.givenUp, $0.2 + $1.dropped)
        }
    }

    mutating func createHook(
        by: AgentID?, _ project: ProjectID, _ settings: HookSettings, _ secret: [UInt8]
    ) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        if let why = settings.refusal { return .refused(.invalid(why)) }
        guard !secret.isEmpty, secret.count <= Hook.Limits.secret else {
            return .refused(.invalid("secret"))
        }
        guard (features.hooks.ofProject[project]?.count ?? 0) < Hook.Limits.perProject else {
            return .refused(Hook.Limits.tooMany)
        }
        let hook = Hook(
            id: HookID(now.index), project: project, createdAt: now.time, settings: settings,
            sealedSecret: secret)
        features.hooks.add(hook)
        features.hooks.changed.note(hook.id)
        return .done(id: hook.id.rawValue)
    }

    /// New settings, and a new secret unless it is empty. What waits is tried at once.
    mutating func updateHook(
        _ id: HookID, by: AgentID?, _ settings: HookSettings, _ secret: [UInt8]
    ) -> Outcome {
        guard let hook = features.hooks.all[id] else { return .refused(.notFound) }
        guard isManager(by, of: hook.project) else { return .refused(.forbidden) }
        if let why = settings.refusal { return .refused(.invalid(why)) }
        guard secret.count <= Hook.Limits.secret else { return .refused(.invalid("secret")) }
        features.hooks.all[id]!.settings = settings
        if !secret.isEmpty { features.hooks.all[id]!.sealedSecret = secret }
        features.hooks.all[id]!.retry = RetryState()
        endBackoffs(ofHook: id, beyond: LogTime(milliseconds: .min))
        features.hooks.changed.note(id)
        return .done(id: id.rawValue)
    }

    /// A hook is no more, nor what waited for it.
    mutating func removeHook(_ id: HookID, by: AgentID?) -> Outcome {
        guard let hook = features.hooks.all[id] else { return .refused(.notFound) }
        guard isManager(by, of: hook.project) else { return .refused(.forbidden) }
        if let queue = features.hooks.queues.removeValue(forKey: id) {
            for delivery in queue.waiting {
                draft.applied.write(.hookDelivery, id.rawValue, delivery.sequence, as: nil)
            }
            for sequence in queue.contents.all.keys.sorted() {
                draft.applied.write(.hookContent, id.rawValue, sequence, as: nil)
            }
        }
        if features.hooks.histories.removeValue(forKey: id) != nil { writeHistory(ofHook: id) }
        scheduleCustomerEvents(of: id)
        features.hooks.all[id] = nil
        features.hooks.ofProject[hook.project]!.removeAll { $0 == id }
        if features.hooks.ofProject[hook.project]!.isEmpty {
            features.hooks.ofProject[hook.project] = nil
        }
        features.hooks.changed.note(id)
        return .done(id: id.rawValue)
    }

    /// A manager tries a hook; the outcome has the delivery's number.
    mutating func pingHook(_ id: HookID, by: AgentID?) -> Outcome {
        guard let hook = features.hooks.all[id] else { return .refused(.notFound) }
        guard isManager(by, of: hook.project) else { return .refused(.forbidden) }
        guard hook.settings.isEnabled else { return .refused(.wrongState) }
        guard let sequence = tell(id, .ping) else { return .refused(.wrongState) }
        return .done(id: sequence)
    }

    /// A manager does not want a delivery to be tried any more.
    mutating func passOver(
        _ sequence: Int64, of id: HookID, by: AgentID?
    ) -> Outcome {
        guard let hook = features.hooks.all[id] else { return .refused(.notFound) }
        guard isManager(by, of: hook.project) else { return .refused(.forbidden) }
        guard take(sequence, from: id) else { return .refused(.notFound) }
        features.hooks.all[id]!.givenUp += 1
        features.hooks.all[id]!.retry = RetryState()
        features.hooks.changed.note(id)
        return .done(id: sequence)
    }

    /// Traps if the hooks, their queues and their histories disagree. For tests.
    func checkHooks() {
        precondition(
            features.hooks.changed.isEmpty && features.hooks.woken.isEmpty
                && features.hooks.queuedCount == 0)
        precondition(
            features.hooks.all.count == features.hooks.ofProject.values.reduce(0) { $0 + $1.count })
        precondition(features.hooks.histories.keys.allSatisfy { features.hooks.all[$0] != nil })
        for (id, queue) in features.hooks.queues {
            precondition(
                features.hooks.all[id] != nil && (1...Hook.Limits.pending).contains(queue.count))
            let numbers = queue.waiting.map(\.sequence)
            precondition(zip(numbers, numbers.dropFirst()).allSatisfy { $0 < $1 })
            precondition(queue.excess(at: level) == nil)
            for (sequence, content) in queue.contents.all {
                precondition(queue[sequence]?.what.session == content.session)
                precondition(isErased(content.session) == false)
            }
        }
    }

    /// Ends the backoffs that `resetTime` left in the future.
    mutating func resetHookTimes() {
        for id in waitingHooks { endBackoffs(ofHook: id, beyond: now.time) }
        resetCustomerEventTimes()
        for id in features.hooks.all.keys.sorted()
        where features.hooks.all[id]!.notBefore ?? now.time > now.time {
            features.hooks.all[id]!.retry.notBefore = nil
            features.hooks.changed.note(id)
        }
    }

    /// Removes a deleted project's hooks. Each costs 1 plus the length of its queue.
    mutating func removeHooks(of project: ProjectID, _ budget: inout Int) {
        while budget > 0, let id = features.hooks.ofProject[project]?.first {
            budget -= 1 + waitingCount(for: id)
            let outcome = removeHook(id, by: nil)
            precondition(outcome.isDone, "the cluster may remove any hook")
            noteChange(by: .hooks(.removeHook(id, by: nil)))
        }
    }
}

extension HookSettings {
    /// What can't be as it is.
    fileprivate var refusal: Text? {
        let isWeb = url.utf8.starts(with: "https://".utf8) || url.utf8.starts(with: "http://".utf8)
        guard isWeb, url.utf8.count <= Hook.Limits.url else { return "url" }
        return events.isEmpty || !HookEvents.all.isSuperset(of: events) ? "events" : nil
    }
}
