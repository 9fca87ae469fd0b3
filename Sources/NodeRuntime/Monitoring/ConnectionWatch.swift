import Base
import Glibc
import HTTPService
import Transport

/// Logs why connections are refused or can't be opened. Loop's thread only.
final class ConnectionWatch {
    /// How often the listeners' counters are read.
    static let interval: Duration = .milliseconds(500)
    /// While a cause lasts, it is logged once in this many nanoseconds.
    static let repeatNanoseconds: Int64 = 60_000_000_000

    private struct Watched {
        let name: String
        let front: HTTPFront
        /// Why the listener refuses while the process still has descriptors.
        let cause: String
        var refused: UInt64 = 0
        var quietUntil: Int64 = .min
    }

    private let loop: EventLoop
    private let log: Log
    private let budget: DescriptorBudget
    private var watched: [Watched]
    private var exhaustionQuietUntil = Int64.min

    init(
        loop: EventLoop, log: Log, budget: DescriptorBudget, publicFront: HTTPFront,
        operationsFront: HTTPFront
    ) {
        self.loop = loop
        self.log = log
        self.budget = budget
        watched = [
            Watched(
                name: "public", front: publicFront,
                cause: budget.shortage
                    ?? "limits.connections (\(budget.publicConnections)) is reached, or "
                    + "limits.connectionsPerAddress for one address"),
            Watched(
                name: "operations", front: operationsFront,
                cause: "all \(budget.operations) file descriptors reserved for this listener are "
                    + "in use"
            ),
        ]
    }

    /// Begins to look.
    func start() {
        _ = loop.schedule(after: Self.interval) { [weak self] in
            self?.look()
            self?.start()
        }
    }

    private func look() {
        let exhaustion = Self.exhaustion()
        if let exhaustion, loop.now >= exhaustionQuietUntil {
            exhaustionQuietUntil = loop.now + Self.repeatNanoseconds
            log.error(
                "out of file descriptors; cannot open files or connections",
                ["reason": .text(exhaustion), "limit": .count(budget.limit)])
        }
        for (place, listener) in watched.enumerated() where loop.now >= listener.quietUntil {
            let refused = listener.front.refusedConnections
            guard refused > listener.refused else { continue }
            watched[place].refused = refused
            watched[place].quietUntil = loop.now + Self.repeatNanoseconds
            log.warning(
                "connections refused",
                [
                    "listener": .text(listener.name), "count": .count(refused - listener.refused),
                    "reason": .text(exhaustion ?? listener.cause),
                ])
        }
    }

    /// The system's words if no descriptor can be opened now.
    private static func exhaustion() -> String? {
        let descriptor = open("/dev/null", O_RDONLY | O_CLOEXEC)
        guard descriptor < 0 else {
            close(descriptor)
            return nil
        }
        return errno == EMFILE || errno == ENFILE ? String(cString: strerror(errno)) : nil
    }
}
