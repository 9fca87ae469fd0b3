import Synchronization
import Wire

/// Whose share of a resource a request uses.
package enum Requester: Hashable {
    /// A signed-in account, including its API tokens.
    case accountNumber(Int64)
    /// A project's bot program.
    case program(project: Int64)
    /// An unauthenticated client.
    case network(ClientNetwork)

    /// An unauthenticated client. One customer commonly has a whole IPv6 /48, and a few shares
    /// fill a resource, so the /48 is one requester.
    package static func client(at address: Text) -> Requester {
        let network = ClientNetwork(address)
        return .network(network.site ?? network)
    }
}

/// A bounded resource of which one requester can hold only a part.
package final class Quota: Sendable {
    /// An amount in use. It is returned when the last reference is dropped, on any thread.
    package final class Ticket: Sendable {
        private let quota: Quota
        private let requester: Requester
        private let amount: Int

        fileprivate init(_ quota: Quota, _ requester: Requester, _ amount: Int) {
            self.quota = quota
            self.requester = requester
            self.amount = amount
        }

        deinit {
            quota.usage.withLock { usage in
                let rest = usage.each[requester, default: 0] - amount
                usage.each[requester] = rest == 0 ? nil : rest
                usage.total -= amount
            }
        }
    }

    /// What is counted, in the plural, for error messages.
    package let name: String
    /// The most that one requester can hold.
    package let each: Int
    private let total: Int
    private let usage = Mutex<(each: [Requester: Int], total: Int)>(([:], 0))

    /// Without `total`, the resource enforces its overall limit itself.
    package init(_ name: String, each: Int, total: Int = .max) {
        self.name = name
        self.each = each
        self.total = total
    }

    /// The amount that all requesters hold together.
    package var used: Int { usage.withLock { $0.total } }

    /// Takes an amount; nil if that would exceed the requester's share or the total.
    package func take(_ amount: Int = 1, for requester: Requester) -> Ticket? {
        let isTaken = usage.withLock { usage in
            let held = usage.each[requester, default: 0] + amount
            guard held <= each, usage.total + amount <= total else { return false }
            usage.each[requester] = held
            usage.total += amount
            return true
        }
        return isTaken ? Ticket(self, requester, amount) : nil
    }
}
