import APIModels
import Base
import Jobs
import Raft
import Replica
import Storage
import Transport

/// Judges how much room a disk has, with a margin before it is well again. The reserve counts as
/// room: releasing it changes nothing.
struct RoomJudge {
    /// Bytes below which room is low.
    let mark: UInt64
    private(set) var room = Room.ok

    /// With less than this the disk counts as full.
    var fullBelow: UInt64 { mark / 2 }
    /// As much more than a bound ends what began below it.
    var margin: UInt64 { mark / 8 }
    /// How large the reserve is.
    var reserve: UInt64 { min(mark / 4, RoomJudge.maxReserve) }
    /// No reserve is larger: what must be finished is not more where the mark is high.
    static let maxReserve: UInt64 = 64 << 20

    /// A judge with this mark.
    init(mark: UInt64) { self.mark = mark }

    /// There are so many bytes now, the reserve counted.
    mutating func look(_ bytes: UInt64) {
        let isFull = bytes < fullBelow + (room == .full ? margin : 0)
        let isLow = bytes < mark + (room == .ok ? 0 : margin)
        room = isFull ? .full : isLow ? .low : .ok
    }

    /// A write found no room.
    mutating func foundNone() { room = .full }
}

extension DiskReserve {
    /// Like `fits`, but deletes superseded backups until the answer is yes. Takes its time.
    func fits(spare: UInt64, pruning pruner: BackupPruner?) -> Bool {
        while !fits(spare: spare) {
            guard let pruner, pruner.sharesDataDisk, pruner.deleteOldest() else { return false }
        }
        return true
    }
}

protocol DiskContext: StoreContext {
    /// Nil if no backup may be deleted.
    var pruner: BackupPruner? { get }
    func roomChanged(to room: Room)
}

/// Watches the disk of the data directory, from a thread where a look may take its time, and keeps
/// the reserve: made while there is room, released when the disk is full. Superseded backups go
/// before the disk is judged. Loop's thread only.
final class DiskWatch: Job, @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// Between two looks.
    static let interval: Duration = .seconds(1)

    private unowned let node: any DiskContext
    private let pool: WorkerPool
    private let reserve: DiskReserve
    private var judge: RoomJudge
    private var isLooking = false
    /// Told while a look was under way.
    private var foundNone = false
    /// Whether space was refused although the file system reports enough, as under a quota. This
    /// ends when the reserve fits again.
    private var isOverQuota = false
    /// The writers that are repeating a write for lack of space.
    private var blockedWriters = 0
    /// Bytes that may still be written, without the reserve; nil while it can't be told.
    private(set) var free: UInt64?
    /// Bytes that the reserve holds.
    private(set) var held: UInt64 = 0
    private var saidNoReserve = false

    init(node: any DiskContext, pool: WorkerPool) {
        self.node = node
        self.pool = pool
        judge = RoomJudge(mark: node.configuration.limits.diskReserveBytes)
        reserve = DiskReserve(in: node.stores.directory, size: judge.reserve)
    }

    /// How much room there is.
    var room: Room { judge.room }

    /// What an operator should know; nil while there is enough room.
    var text: String? {
        guard room != .ok else { return nil }
        if isOverQuota {
            return "the disk of \(node.stores.directory.path) is full (its quota is used up); "
                + "raise the quota, or free up space until "
                + "\(((judge.reserve + judge.margin) >> 20) + 1) MiB of it are available"
        }
        let bytes = free.map { "\($0 >> 20) MiB free" } ?? "free space unknown"
        let what = room == .full ? "is full" : "is low on space"
        return "the disk of \(node.stores.directory.path) \(what) (\(bytes)); free up space until "
            + "\((judge.mark + judge.margin) >> 20) MiB are available"
    }

    /// Begins to look.
    func start() {
        look()
        node.every(DiskWatch.interval) { [self] in look() }
    }

    /// A write found no room and is tried again, or such a write has succeeded at last.
    func writerChanged(isFull: Bool) {
        blockedWriters += isFull ? 1 : -1
        guard isFull, !node.isStopping else { return }
        node.metrics.count(.writesWithoutRoom)
        foundNone = true
        look()
    }

    private struct Finding: Sendable {
        var free: UInt64?
        var held: UInt64
        var isOverQuota: Bool
    }

    private func look() {
        guard !isLooking else { return }
        isLooking = true
        let (reserve, judge, path) = (reserve, judge, node.stores.directory.path)
        let (pruner, wasRefused) = (node.pruner, foundNone || isOverQuota)
        foundNone = false
        let started = pool.submit(on: node.loop) { () -> Finding in
            // The reserve goes before anything is judged: somebody waits for room.
            if wasRefused { reserve.release() }
            if let free = DiskRoom.free(at: path), free < judge.mark { pruner?.makeRoom() }
            // On a disk that is really full, the test would take the writers' last space.
            let seemsFree = (DiskRoom.free(at: path) ?? .max) >= judge.fullBelow + judge.margin
            let isOverQuota =
                wasRefused && seemsFree && !reserve.fits(spare: judge.margin, pruning: pruner)
            return Finding(
                free: DiskRoom.free(at: path), held: reserve.held, isOverQuota: isOverQuota)
        } completion: { [weak self] found in
            self?.looked(found)
        }
        if !started { isLooking = false }
    }

    private func looked(_ found: Finding) {
        isLooking = false
        guard !node.isStopping else { return }
        (free, held, isOverQuota) = (found.free, found.held, found.isOverQuota)
        let before = room
        if let free { judge.look(free + held) }
        if isOverQuota || blockedWriters > 0 { judge.foundNone() }
        if room != before { changed() }
        switch room {
        case .full where held > 0: release()
        case .ok where held < reserve.size, .low where held < reserve.size: make()
        case .ok, .low, .full: break
        }
    }

    private func changed() {
        node.roomChanged(to: room)
        node.stores.reportIndexer.setLowOnSpace(room != .ok)
        let fields: KeyValuePairs<String, LogValue> = [
            "room": .text("\(room)"), "freeBytes": .count(free ?? 0),
            "lowBelowBytes": .count(judge.mark), "fullBelowBytes": .count(judge.fullBelow),
        ]
        switch room {
        case .ok: node.log.info("disk space recovered", fields)
        case .low: node.log.warning(text ?? "", fields)
        case .full: node.log.error(text ?? "", fields)
        }
    }

    private func release() {
        let reserve = reserve
        isLooking = true
        let started = pool.submit(on: node.loop) {
            reserve.release()
        } completion: { [weak self] in
            guard let self else { return }
            isLooking = false
            held = 0
            node.log.warning("released the disk reserve", ["bytes": .count(reserve.size)])
        }
        if !started { isLooking = false }
    }

    private func make() {
        let reserve = reserve
        isLooking = true
        let started = pool.attempt(on: node.loop) { () throws(StorageError) in
            try reserve.make()
        } completion: { [weak self] result in
            self?.made(result)
        }
        if !started { isLooking = false }
    }

    private func made(_ result: Result<Void, StorageError>) {
        isLooking = false
        guard case .failure(let error) = result else {
            held = reserve.size
            return saidNoReserve = false
        }
        if error.kind == .full { foundNone = true }
        guard !saidNoReserve else { return }
        saidNoReserve = true
        node.log.warning("failed to create the disk reserve", ["reason": .text(error.description)])
    }
}

extension Node {
    /// Whether what needs the log is refused here: this node could not write it and so would never
    /// answer it, or, as the leader, knows that no majority could.
    var isOutOfRoom: Bool {
        // Only a leader's replica knows.
        disk.room == .full || (role.role == .leader && readReplica { $0.lacksRoom })
    }

    /// What to say then.
    var outOfRoom: Problem { disk.room == .full ? .diskFull : .disksFull }
}

extension Problem {
    /// This node's own disk.
    static let diskFull = Problem(
        503, "disk_full", "Disk full",
        detail: "This node's disk is full, so the node serves only reads. Nothing was changed.",
        hint: "Use another node, and ask an operator to free up disk space on this one.")
    /// Those of a majority.
    package static let disksFull = Problem(
        503, "disks_full", "Cluster disks full",
        detail: "Too many nodes have a full disk, so no quorum can store the change. Nothing was "
            + "changed.",
        hint: "Ask an operator to free up disk space. `roundhouse status` shows the affected nodes."
    )
}
