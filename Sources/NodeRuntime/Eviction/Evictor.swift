import Base
import Jobs
import Raft
import Replica
import Routing
import Transport

/// The leader's job that evicts completed sessions. It keeps no state that a new leader needs.
/// Loop's thread only.
final class Evictor: Job {
    /// The longest pause between two passes through all projects.
    private static let maxInterval: Int64 = 5_000
    /// Without `limits.evictionSeconds`, a session stays at least this long after its completion,
    /// while consoles still show it and its agent may undo that.
    private static let minDelay: Int64 = 10_000
    /// A restored session stays this long, as more changes tend to follow.
    private static let restoredStay: Int64 = 60_000
    /// After a step, the job rests this many times as long as the step took.
    private static let restParts: Int64 = 2

    private unowned let node: any JobContext
    /// `limits.evictionSeconds` in milliseconds.
    private let fixedDelay: Int64?

    init(node: any JobContext) {
        self.node = node
        let seconds = node.configuration.limits.evictionSeconds
        fixedDelay = seconds > 0 ? Int64(seconds) * 1_000 : nil
    }

    func start() {
        node.after(.milliseconds(min(fixedDelay ?? .max, Self.maxInterval))) { [self] in
            step(mayEvict ? node.state.projects.map(\.id)[...] : [])
        }
    }

    private var mayEvict: Bool { node.officeEpoch != nil && node.acceptsChanges }

    /// Evicts the next sessions of the first project, and goes on until none is left.
    private func step(_ projects: ArraySlice<ProjectID>, after: SessionID? = nil) {
        guard mayEvict, let id = projects.first, let project = node.state.project(id) else {
            return start()
        }
        let (began, now) = (EventLoop.clock(), node.logTime)
        let delay = fixedDelay ?? max(project.settings.reopenMilliseconds, Self.minDelay)
        let patience = Int64(node.configuration.limits.commandSeconds) * 1_000
        let (ids, next) = node.state.evictableSessions(
            in: id, completedBefore: now.adding(milliseconds: -delay),
            restoredBefore: now.adding(milliseconds: -max(patience, min(delay, Self.restoredStay))),
            erasedThrough: node.members.map { node.state.erasedThrough(at: $0.rawValue) }.min()
                ?? 0,
            after: after)
        let proceed: () -> Void = { [self] in
            node.after(.nanoseconds((EventLoop.clock() - began) * Self.restParts)) { [self] in
                step(next == nil ? projects.dropFirst() : projects, after: next)
            }
        }
        guard !ids.isEmpty else { return proceed() }
        node.submit(.eviction(.evict(ids))) { [weak self] answer in
            if case .applied = answer { proceed() } else { self?.start() }
        }
    }
}
