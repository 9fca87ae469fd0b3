import Base
import HTTPService
import Raft
import Replica
import Transport

/// Decides when a starting process accepts public connections and tells the service manager that it
/// has started: once it is ready, or once waiting longer is of no use. Loop's thread only.
///
/// Until then connections wait in the kernel's queue, so a proxy without health checks gets a late
/// response, or a connection timeout after which it can safely try another node, but no 503.
final class StartupWatch {
    /// Bounds of the wait.
    enum Limits {
        /// How long a node waits for a leader. The first node of a cluster has none.
        static let leaderless: Duration = .seconds(5)
        /// How long connections wait for a node that is loading or catching up.
        static let connections: Duration = .seconds(30)
        /// How long the service manager waits for such a node.
        static let serviceManager: Duration = .seconds(600)
        /// Between two checks during the start.
        static let check: Duration = .milliseconds(10)
        /// Between two reports to the service manager.
        static let report: Duration = .seconds(1)
        /// The time that each report during the start asks for.
        static let extraTime: Duration = .seconds(30)
    }

    private enum Outlook {
        /// The node is ready, or cannot become ready by itself.
        case settled
        /// The node is loading or catching up.
        case progressing
        /// The node has no quorum to work with.
        case leaderless
    }

    private unowned let host: NodeHost
    private let began = EventLoop.clock()
    private var lastProgress = EventLoop.clock()
    private var isAccepting = false
    private var hasStarted = false

    init(host: NodeHost) { self.host = host }

    /// Begins to watch.
    func start() {
        check()
        if host.serviceManager.isPresent { report() }
    }

    private var outlook: Outlook {
        switch host.stage {
        case .loading: return host.awaitsRoom ? .settled : .progressing
        case .recovering, .ended: return .settled
        case .serving(let node):
            let status = node.replica.status
            let needsOperator =
                !status.configuration.contains(host.configuration.node) || node.disk.room == .full
                || status.lacksRoom || status.isSuspended
            if needsOperator || node.whyNotReady == nil { return .settled }
            return status.leader == nil ? .leaderless : .progressing
        }
    }

    private func check() {
        guard host.shutdown == nil else { return }
        let now = EventLoop.clock()
        let elapsed = Duration.nanoseconds(now - began)
        switch outlook {
        case .settled: hasStarted = true
        case .progressing:
            lastProgress = now
            hasStarted = elapsed >= Limits.serviceManager
        case .leaderless: hasStarted = .nanoseconds(now - lastProgress) >= Limits.leaderless
        }
        if !isAccepting, hasStarted || elapsed >= Limits.connections {
            isAccepting = true
            host.publicFront.setAccepting(true)
        }
        guard hasStarted else {
            _ = host.loop.schedule(after: Limits.check) { [weak self] in self?.check() }
            return
        }
        host.node?.shareStatusNow()
        showStatus()
        host.serviceManager.started()
    }

    private func report() {
        guard host.shutdown == nil else { return }
        showStatus()
        if !hasStarted { host.serviceManager.extendTimeout(by: Limits.extraTime) }
        _ = host.loop.schedule(after: Limits.report) { [weak self] in self?.report() }
    }

    private func showStatus() {
        host.serviceManager.show(host.whyNotReady.map { "not ready: \($0)" } ?? "ready")
    }
}
