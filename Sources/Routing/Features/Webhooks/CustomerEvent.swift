import Wire

/// A webhook event about a customer (level 6). It holds their ID, and no session's deletion removes
/// it, so it expires even while its webhook is disabled.
public struct CustomerEvent: Hashable, Sendable {
    /// Who made the change.
    public enum Cause: UInt8, CaseIterable, Sendable, Coded {
        case customer = 0
        case staff = 1
        case `import` = 2
    }

    /// The type of event.
    public let kind: HookDelivery.Kind
    /// The customer's key in the API.
    public let customer: TelegramID
    /// Nil for an erasure.
    public let cause: Cause?
}

extension CustomerEvent: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(kind)
        writer.put(customer)
        writer.put(cause)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(kind: try r.takeCase(), customer: try r.take(), cause: try r.take())
    }
}

extension RoutingState {
    /// Queues an event about a customer for its subscribers.
    mutating func tellHooks(
        _ kind: HookDelivery.Kind, of chat: Chat, by cause: CustomerEvent.Cause?
    ) {
        guard let ids = features.hooks.ofProject[chat.project] else { return }
        tell(ids, .customer(CustomerEvent(kind: kind, customer: chat.user, cause: cause)))
    }

    /// Reports that a customer has blocked or unblocked the bot. Many kinds of updates and failures
    /// reveal that, so it compares a session that is about to be stored with the stored one.
    mutating func tellHooks(ofBlockIn session: Session) {
        let kind: HookDelivery.Kind = session.isBlocked ? .customerBlocked : .customerUnblocked
        guard hasSubscriber(to: kind, in: session.project), !session.isErased,
            latest[session.chat] == session.id
        else { return }
        let before = sessions[session.id] ?? session.previous.flatMap { sessions[$0] }
        if session.isBlocked != (before?.isBlocked ?? false) {
            tellHooks(kind, of: session.chat, by: .customer)
        }
    }

    /// Replaces the queued events about a customer with that of their erasure.
    mutating func tellHooks(erased chat: Chat) {
        for id in features.hooks.ofProject[chat.project] ?? [] {
            for delivery in features.hooks.queues[id]?.customerChanges ?? [] {
                if case .customer(let event) = delivery.what, event.customer == chat.user {
                    _ = take(delivery.sequence, from: id)
                }
            }
        }
        tellHooks(.customerErased, of: chat, by: nil)
    }

    /// Sets the time at which a webhook's oldest event about a customer expires.
    mutating func scheduleCustomerEvents(of id: HookID) {
        let oldest = features.hooks.queues[id]?.oldestCustomerEvent
        expiries.set(
            .feature(.customerEvents(id)), oldest?.at.adding(milliseconds: Hook.expiryMilliseconds))
    }

    /// Gives up that event.
    mutating func expireCustomerEvent(of id: HookID) {
        guard let oldest = features.hooks.queues[id]?.oldestCustomerEvent else { return }
        _ = take(oldest.sequence, from: id)
        features.hooks.all[id]!.givenUp += 1
        features.hooks.changed.note(id)
    }

    /// Dates the events that `resetTime` left in the future with the present.
    mutating func resetCustomerEventTimes() {
        for id in waitingHooks where features.hooks.queues[id]!.oldestCustomerEvent != nil {
            var queue = HookQueue()
            queue.contents = features.hooks.queues[id]!.contents
            for var delivery in features.hooks.queues[id]!.waiting {
                if case .customer = delivery.what, delivery.at > now.time {
                    delivery = HookDelivery(
                        sequence: delivery.sequence, at: now.time, what: delivery.what)
                    draft.applied.write(
                        .hookDelivery, id.rawValue, delivery.sequence, as: delivery.encoded())
                }
                queue.append(delivery)
            }
            features.hooks.queues[id] = queue
            scheduleCustomerEvents(of: id)
        }
    }
}
