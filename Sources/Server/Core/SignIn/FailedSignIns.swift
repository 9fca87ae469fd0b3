import Base
import HTTPService
import Jobs
import NodeRuntime
import Routing
import Transport
import Wire

/// Counts a node's failed sign-ins, and reports bursts to the audit log. However many requests a
/// stranger sends, a node writes one line per interval, and none of their text. Loop's thread only.
final class FailedSignIns {
    /// This many failures within an interval are a burst.
    private static let burst = 5
    private static let interval: Int64 = 600_000_000_000
    /// The first report of a burst waits this long for further failures.
    private static let delay: Int64 = 2_000_000_000
    /// The most logins, and the most addresses, that a line names.
    private static let maxNames = 5

    private struct Failure {
        var at: Int64
        var login: Text?
        var address: Text
    }

    private let node: NodeHandle
    private let services: NodeServices
    /// The failures of the last interval, while they are too few for a report.
    private var recent: [Failure] = []
    private var pending: (count: UInt64, logins: Set<Text>, addresses: Set<Text>) = (0, [], [])
    private var reportedAt = Int64.min / 2

    init(node: NodeHandle, services: NodeServices) { (self.node, self.services) = (node, services) }

    /// `login` is that of an existing account. Anything else that was typed may be a password.
    func count(_ exchange: Exchange, login: Text? = nil) {
        node.metrics.count(.signInsRefused)
        let now = services.loop.now
        let failure = Failure(at: now, login: login, address: exchange.signInClient.address)
        guard pending.count == 0 else { return add(failure) }
        recent = recent.filter { now - $0.at < Self.interval } + [failure]
        guard recent.count >= Self.burst else { return }
        for failure in recent { add(failure) }
        recent = []
        let wait = max(Self.delay, reportedAt + Self.interval - now)
        _ = services.loop.schedule(after: .nanoseconds(wait)) { [weak self] in self?.report() }
    }

    private func add(_ failure: Failure) {
        pending.count += 1
        if pending.addresses.count < Self.maxNames { pending.addresses.insert(failure.address) }
        if let login = failure.login, pending.logins.count < Self.maxNames {
            pending.logins.insert(login)
        }
    }

    private func report() {
        func list(_ names: Set<Text>) -> Text {
            Text(names.map(\.string).sorted().joined(separator: ", "))
        }
        let (count, logins, addresses) = (
            pending.count, list(pending.logins), list(pending.addresses)
        )
        (pending, reportedAt) = ((0, [], []), services.loop.now)
        services.log.warning(
            "many sign-ins failed",
            [
                "failures": .count(Int(count)), "logins": .text(logins.string),
                "addresses": .text(addresses.string),
            ])
        guard !node.isRetired else { return }
        let line = SecurityCommand.recordFailures(
            node: services.configuration.node.rawValue, count: count, logins: logins,
            addresses: addresses)
        // Without a quorum, only the node's log has the burst.
        node.submit(.security(line)) { _ in }
    }
}
