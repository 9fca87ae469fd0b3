import Bots
import Jobs
import Raft
import Replica
import Routing
import Storage
import Transport

/// What the jobs' contexts need that the node does not have already.
extension Node: BotContext, ClockContext, CompactionContext, DiskContext, ForgettingContext,
    JoiningContext
{
    var clockReport: ClockReport { replica.clockReport }
    var archiveLimit: LogIndex? { host.backups?.archive.cutLimit }
    var pruner: BackupPruner? { host.pruner }
    var lacksWriters: Bool { health.lacksWriters }
    var retentionTime: LogTime? { replica.retentionTime }
    var isMember: Bool { replica.raft.configuration.contains(configuration.node) }
    var isRehearsal: Bool { host.isRehearsal }
    var updateReceiver: any UpdateReceiver { delegate }
    var members: [NodeID] { replica.status.configuration.members }

    func hurryArchive() { host.backups?.archive.hurry() }

    func submit(_ command: Command, completion: @escaping (Answer) -> Void) {
        submit(command, key: nil, completion: completion)
    }

    func confirmRead(completion: @escaping (Answer) -> Void) {
        ask(
            within: .seconds(configuration.limits.commandSeconds),
            { $0.readRequested($1, deadline: $2) }, completion: completion)
    }

    func transferLeadership(
        to successor: NodeID, within patience: Duration, completion: @escaping (Answer) -> Void
    ) {
        ask(
            within: patience, { $0.transferRequested(to: successor, request: $1, deadline: $2) },
            completion: completion)
    }

    func read(_ file: StoredFile, completion: @escaping ([UInt8]?) -> Void) {
        let reader = stores.reader
        let isStarted = workers.queries.submit(on: loop) { () -> [UInt8]? in
            var bytes: [UInt8] = []
            for number in 0..<file.chunkCount {
                // The caller tries again, also if the chunk is not written yet.
                guard
                    let chunk = try? reader.row(.fileChunk, major: file.id.rawValue, minor: number)
                else { return nil }
                bytes += chunk
            }
            return bytes
        } completion: {
            completion($0)
        }
        if !isStarted { loop.later { completion(nil) } }
    }

    func readLastEdit(_ edit: OutboxMessage, completion: @escaping (OutboxMessage?) -> Void) {
        let (index, reader) = (appliedIndex, stores.reader)
        stores.awaitState(through: index, on: loop) { [self] _ in
            guard !isStopping, stores.state.writtenIndex >= index else { return completion(nil) }
            let isStarted = workers.queries.submit(on: loop) { () -> OutboxMessage? in
                // The caller tries again.
                try? reader.lastEdit(edit)
            } completion: {
                completion($0)
            }
            if !isStarted { completion(nil) }
        }
    }

    func sharedStatus(of peer: NodeID) -> SharedStatus? {
        readReplica { $0.status(of: peer) }.flatMap { SharedStatus($0.bytes) }
    }
}

extension StateReader {
    fileprivate func lastEdit(_ edit: OutboxMessage) throws -> OutboxMessage {
        let session = edit.session.rawValue
        guard let target = edit.act.target,
            let mark = try row(.revision, major: session, minor: target.ordinal),
            let item = try row(.history, major: session, minor: RevisionMark(value: mark).ordinal),
            case .revised(let message, _, isDeletion: false) = try HistoryItem(value: item).what
        else { return edit }
        var last = edit
        (last.text, last.entities) = (message.text, message.entities)
        return last
    }
}
