import Base
import Routing
import Storage
import Transport

/// The size and duration of a broadcast.
package struct BroadcastEstimate: Hashable, Sendable {
    /// Messages per second that a bot reaches on any connection when it has nothing else to send.
    private static let rate: Int64 = 25

    package var recipients: Int64 = 0
    /// Members of the segment who have unsubscribed, are blocked or cannot be reached.
    package var excluded: Int64 = 0

    /// Sending takes this long, unless skipping the excluded takes longer.
    package var seconds: Int64 {
        let (rate, examined) = (Self.rate, BroadcastJob.Limits.examinedPerSecond)
        return max((recipients + rate - 1) / rate, (recipients + excluded) / examined)
    }
}

/// Reads the members of segments from reports.db, off the loop and a page at a time, so that an
/// audience of any size takes the same memory. Loop's thread only.
///
/// Each read first waits for the index. It completes with nil if the index stays behind or fails.
package final class Audiences {
    /// Members that `estimate` reads at once.
    private static let estimatePage = 1_000

    private unowned let node: Node

    init(node: Node) { self.node = node }

    /// Counts the members of a resolved filter.
    package func estimate(
        _ filter: CustomerFilter, in project: ProjectID,
        completion: @escaping (BroadcastEstimate?) -> Void
    ) {
        let query = query(filter, in: project)
        func count(from first: TelegramID, _ total: BroadcastEstimate, at index: UInt64) {
            read(query, from: first, limit: Self.estimatePage, at: index) { [self] page in
                guard let page else { return completion(nil) }
                let (state, last) = (node.state, page.last?.user)
                let reached = page.count {
                    $0.isReachable && !state.isExcludedFromBroadcasts($0.user, of: project)
                        && !state.becameUnreachable(Chat(project: project, user: $0.user))
                }
                var total = total
                total.recipients += Int64(reached)
                total.excluded += Int64(page.count - reached)
                guard page.count == Self.estimatePage, let last else { return completion(total) }
                count(from: TelegramID(last.rawValue + 1), total, at: index)
            }
        }
        awaitIndex { count(from: TelegramID(1), BroadcastEstimate(), at: $0) }
    }

    /// The next members of a resolved filter, ascending from `first`.
    func members(
        _ filter: CustomerFilter, in project: ProjectID, from first: TelegramID, limit: Int,
        completion: @escaping ([TelegramID]?) -> Void
    ) {
        let query = query(filter, in: project)
        awaitIndex { [self] index in
            read(query, from: first, limit: limit, at: index) { completion($0?.map(\.user)) }
        }
    }

    /// The command that queues a batch; nil if the customers' evicted sessions cannot be read.
    func command(
        queueing users: [TelegramID], of broadcast: Broadcast,
        completion: @escaping (BroadcastCommand?) -> Void
    ) {
        SessionLoan(from: node.borrowed).borrow { [node] in
            node.state.evictedRecipients(users, of: broadcast.project)
        } completion: { [node] isRead in
            completion(isRead ? node.borrowed.state.queueCommand(for: broadcast, to: users) : nil)
        }
    }

    private func query(_ filter: CustomerFilter, in project: ProjectID) -> CustomerQuery {
        CustomerQuery(
            of: project, node.state.customerSchema(of: project), filter: filter, at: node.logTime)
    }

    private func awaitIndex(_ completion: @escaping (UInt64) -> Void) {
        node.stores.awaitReports(through: node.appliedIndex, on: node.loop) { index, _ in
            completion(index)
        }
    }

    private func read(
        _ query: CustomerQuery, from first: TelegramID, limit: Int, at index: UInt64,
        completion: @escaping ([AudienceMember]?) -> Void
    ) {
        guard !node.isRetired else { return completion(nil) }
        let store = node.stores.reports
        let started = node.workers.reports.attempt(on: node.loop) {
            () throws(StorageError) -> [AudienceMember]? in
            // A file that is being rebuilt lacks customers, who would be skipped for good.
            guard store.includes(index) else { return nil }
            let page = try query.members(in: store, from: first, limit: limit)
            // The others sort after every private chat, so a shortened page is the last.
            let members = page.filter { $0.user.isOfTelegram && !$0.user.isOfConnectedChat }
            return store.includes(index) ? members : nil
        } completion: { [self] result in
            switch result {
            case .success(let page): completion(page)
            case .failure(let error):
                node.log.warning("report index error", ["reason": .text(error.description)])
                node.stores.reportIndexer.poke()
                completion(nil)
            }
        }
        if !started { completion(nil) }
    }
}
