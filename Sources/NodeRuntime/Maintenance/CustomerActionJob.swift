import Base
import Jobs
import Replica
import Routing
import Storage
import Transport

/// The leader's job that feeds the running actions on customers with batches from reports.db, one
/// batch at a time for the whole cluster. It keeps no state that a new leader needs. Loop's thread
/// only.
final class CustomerActionJob: Job {
    private enum Limits {
        /// The pause while no action runs.
        static let look: Duration = .milliseconds(500)
        /// The pause after a failure.
        static let retry: Duration = .seconds(1)
        /// The pause for each customer of a batch. It limits the restored sessions that wait for
        /// eviction.
        static let restPerCustomer: Duration = .milliseconds(1)
    }

    private unowned let node: any StoreContext
    /// The action that had the last turn.
    private var last = CustomerActionID(0)

    init(node: any StoreContext) { self.node = node }

    func start() { look(after: Limits.look) }

    private func look(after pause: Duration) {
        node.after(pause) { [self] in
            guard node.officeEpoch != nil, node.acceptsChanges else { return start() }
            let running = node.state.runningCustomerActions
            guard let id = (running.first { $0.id > last } ?? running.first)?.id else {
                return start()
            }
            last = id
            node.stores.awaitReports(through: node.appliedIndex, on: node.loop) {
                [weak self] index, _ in
                guard let self, !node.isStopping else { return }
                read(id, at: index)
            }
        }
    }

    private func read(_ id: CustomerActionID, at index: UInt64) {
        guard let action = node.state.customerAction(id), var selection = action.selection else {
            return start()
        }
        let (filter, mismatch) = node.state.resolve(selection.filter, in: action.project)
        let hasTag = node.state.tagName(of: action.change, in: action.project) != nil
        guard mismatch == nil, hasTag == action.change.kind.takesTag else {
            return submit(.end(id, of: action.project, by: nil), rest: .zero)
        }
        selection.filter = filter
        let store = node.stores.reports
        let query = CustomerQuery(
            selection, of: action.project, in: node.state, at: action.startedAt)
        let started = node.workers.reports.submit(on: node.loop) { () -> [CustomerRecord]? in
            // A file that is being rebuilt lacks customers. Its own thread reports its errors.
            guard store.includes(index) else { return nil }
            let page = try? query.records(
                in: store, .id(after: action.cursor), limit: CustomerAction.Limits.batch)
            return store.includes(index) ? page : nil
        } completion: { [weak self] page in
            guard let self, !node.isStopping else { return }
            guard let page else { return look(after: Limits.retry) }
            advance(action, through: page)
        }
        if !started { look(after: Limits.retry) }
    }

    private func advance(_ action: CustomerAction, through page: [CustomerRecord]) {
        guard node.officeEpoch != nil, node.state.customerAction(action.id) == action else {
            return start()
        }
        let users = page.filter { record in
            let chat = Chat(project: action.project, user: record.user)
            return node.state.needs(
                action.change, chat, tags: record.profile.tags,
                dedicatedAgent: record.dedicatedAgent)
                && !(action.change.kind.needsLatestSession && node.repair.isLost(record.session))
        }.map(\.user)
        submit(
            .advance(CustomerBatch(of: action, page: page.map(\.user), changing: users)),
            rest: Limits.restPerCustomer * users.count)
    }

    private func submit(_ command: CustomerActionCommand, rest: Duration) {
        node.submit(.customerAction(command)) { [weak self] answer in
            guard let self, !node.isStopping else { return }
            guard case .applied(_, .done) = answer else { return look(after: Limits.retry) }
            look(after: rest)
        }
    }
}
