import Wire

extension WebhookFeature {
    /// A hook's history is the `hookDelivery` row with this minor key, which no delivery has. It is
    /// not in the hook's own row, which every event rewrites while the queue is full.
    fileprivate static let historyKey: Int64 = 0

    /// Loads a row of the table `hookDelivery`.
    mutating func loadDelivery(of id: HookID, minor: Int64, value: [UInt8]) throws(WireError) {
        if minor == Self.historyKey {
            histories[id] = try DeliveryHistory(alone: value)
        } else {
            queues[id, default: HookQueue()].append(try HookDelivery(sequence: minor, value: value))
        }
    }
}

extension RoutingState {
    /// The latest attempts to deliver to a hook; empty below level 4.
    public func history(ofHook id: HookID) -> DeliveryHistory {
        features.hooks.histories[id] ?? DeliveryHistory()
    }

    /// Adds an attempt that has been counted to the hook's history.
    mutating func recordAttempt(_ report: HookReport, of delivery: HookDelivery) {
        let hook = features.hooks.all[report.hook]!
        let isRetried =
            hook.settings.isEnabled
            && features.hooks.queues[hook.id]?.contains(delivery.sequence) == true
        features.hooks.histories[hook.id, default: DeliveryHistory()].record(
            report.attempt, kind: delivery.what.kind.rawValue, at: now.time,
            retryAt: isRetried ? hook.notBefore : nil)
    }

    /// Writes the row of a hook's history, or deletes it if the history was removed.
    mutating func writeHistory(ofHook id: HookID) {
        draft.applied.write(
            .hookDelivery, id.rawValue, WebhookFeature.historyKey,
            as: features.hooks.histories[id]?.encodedAlone())
    }
}
