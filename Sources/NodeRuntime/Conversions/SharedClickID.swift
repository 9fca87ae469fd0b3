import APIModels
import Raft
import Routing
import Storage
import Transport
import Wire

/// A tracker's click ID, which several customers have if a visitor passed the ad's URL on. A
/// tracker that keeps one amount for each click ID must get the sum of all their orders.
struct SharedClickID: Sendable {
    private static let maxCustomers = 20

    private let id: Text
    private let project: ProjectID
    private let user: TelegramID
    /// The log index that reports.db must include. Only outcomes are worth hurrying the indexer.
    /// Other events wait only for its first pass.
    private let index: UInt64

    init(_ id: Text, of conversion: Conversion, in session: Session) {
        (self.id, project, user) = (id, session.project, session.user)
        index = conversion.kind == .outcome ? conversion.logIndex : 1
    }

    /// Finds the other customers with the ID; nil if the report index cannot tell yet.
    func findOthers(
        on node: any StoreContext, _ completion: @escaping ([ConversionReading]?) -> Void
    ) {
        guard node.stores.reportIndexer.indexedThrough < index else {
            return query(node, completion)
        }
        node.stores.awaitReports(through: LogIndex(index), on: node.loop) { [weak node] _, _ in
            if let node, !node.isStopping { query(node, completion) }
        }
    }

    private func query(
        _ node: any StoreContext, _ completion: @escaping ([ConversionReading]?) -> Void
    ) {
        let store = node.stores.reports
        let started = node.workers.reports.attempt(on: node.loop) {
            () throws(StorageError) -> [TelegramID]? in
            guard store.includes(index) else { return nil }
            return try store.customers(of: project, withClickID: id, limit: Self.maxCustomers)
        } completion: { found in
            guard !node.isStopping else { return }
            guard case .success(let users?) = found else {
                node.stores.reportIndexer.poke()
                return completion(nil)
            }
            completion(
                users.filter { $0 != user }.map {
                    ConversionReading(customer: $0, of: project, in: node.state)
                })
        }
        if !started { completion(nil) }
    }
}
