import NodeRuntime
import Routing
import Telegram

/// Adds what a payment or refund message reports. The state machine decides whether to record it.
struct PaymentUpdates: UpdateFeature {
    let node: NodeHandle

    func extend(_ incoming: IncomingUpdate) {
        guard case .message(let message) = incoming.update.content, let facts = message.payment,
            message.from.id > 0
        else { return }
        // An amount that cannot be represented is still in the message's text.
        let amount = Currency(facts.currency).flatMap { try? Money(decimal: facts.amount, $0) }
        let id = facts.chargeID.prefix(bytes: OutcomeLimits.transactionBytes)
        incoming.inbound.payment =
            facts.isRefund ? .refunded(amount, chargeID: id) : .paid(amount, chargeID: id)
    }
}
