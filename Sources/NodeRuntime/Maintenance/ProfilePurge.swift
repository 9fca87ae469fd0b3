import Base
import Jobs
import Replica
import Routing
import Storage
import Transport

/// The leader's job that deletes the values of removed fields, choices and tags from profiles.
///
/// It asks reports.db which profiles hold such values, whenever a schema changes and after each
/// election. So it stores no progress, and also finds the values that an earlier release left.
/// Loop's thread only.
final class ProfilePurge: Job {
    private enum Limits {
        /// The pause between two looks at the schemas.
        static let look: Duration = .seconds(1)
        /// The pause after a failure.
        static let retry: Duration = .seconds(5)
        /// The pause after an entry. It limits the restored sessions that wait for eviction.
        static let rest: Duration = .milliseconds(200)
    }

    /// One pass through a project's customers, in the order of their IDs.
    private struct Pass: Sendable {
        let project: ProjectID
        let schema: CustomerSchema
        let version: UInt64?
        let office: UInt64
        /// The last customer who was found; 0 if there was none.
        var after: Int64 = 0
    }

    private unowned let node: any StoreContext
    private var office: UInt64?
    /// The version of each schema for which a pass of this term has found nothing.
    private var purged: [ProjectID: UInt64] = [:]
    /// The projects that this round has not reached. One that fails does not delay the others.
    private var round: ArraySlice<ProjectID> = []

    init(node: any StoreContext) { self.node = node }

    func start() {
        node.after(Limits.look) { [self] in
            round = node.state.projects.map(\.id)[...]
            look()
        }
    }

    private func look() {
        guard let epoch = node.officeEpoch, node.acceptsChanges else { return start() }
        if office != epoch { (office, purged) = (epoch, [:]) }
        while let project = round.popFirst() {
            let schema = node.state.customerSchema(of: project)
            let version = node.state.version(of: Setting(.customerSchema, of: project))
            guard purged[project] != version, schema.mayHaveRemovedValues else { continue }
            return find(Pass(project: project, schema: schema, version: version, office: epoch))
        }
        start()
    }

    private func find(_ pass: Pass) {
        node.stores.awaitReports(through: node.appliedIndex, on: node.loop) {
            [weak self] index, _ in
            guard let self, !node.isStopping else { return }
            read(pass, at: index)
        }
    }

    private func read(_ pass: Pass, at index: UInt64) {
        guard node.officeEpoch == pass.office else { return start() }
        let store = node.stores.reports
        let query = CustomerQuery(of: pass.project, pass.schema, at: node.logTime)
        let started = node.workers.reports.submit(on: node.loop) { () -> [CustomerRecord]? in
            // A file that is being rebuilt lacks customers. Its own thread reports its errors.
            guard store.includes(index) else { return nil }
            let found = try? query.recordsWithRemovedValues(
                in: store, after: pass.after, limit: ProfileLimits.purgedSessions)
            return store.includes(index) ? found : nil
        } completion: { [weak self] found in
            guard let self, !node.isStopping else { return }
            guard let found else { return retry() }
            purge(found, pass)
        }
        if !started { retry() }
    }

    private func purge(_ found: [CustomerRecord], _ pass: Pass) {
        guard let last = found.last else {
            // A profile can move to a new session after it was found, so the pass is repeated.
            if pass.after == 0 { purged[pass.project] = pass.version }
            return look()
        }
        var rest = pass
        rest.after = last.user.rawValue
        let ids = found.map(\.session).filter { !node.repair.isLost($0) }
        guard !ids.isEmpty else { return node.after(Limits.retry) { [self, rest] in find(rest) } }
        node.submit(.profile(.purge(ids))) { [weak self, rest] answer in
            guard let self, !node.isStopping else { return }
            guard case .applied(_, .done) = answer else { return retry() }
            node.after(Limits.rest) { [self] in find(rest) }
        }
    }

    private func retry() { node.after(Limits.retry) { [self] in look() } }
}
