import Dispatch
import Foundation
import Storage
import StorageFaults

/// A disk for SQLite that fails and loses power on demand. One thread at a time.
final class FaultyDisk: @unchecked Sendable {  // the tests see to one thread at a time
    private let handle: OpaquePointer
    let name: String
    private var gate: SyncGate?

    init() {
        name = "faulty-" + UUID().uuidString
        handle = rh_faults_create(name)!
    }
    deinit { rh_faults_destroy(handle) }

    /// Options that put a store on this disk.
    func options(_ base: StoreOptions) -> StoreOptions {
        var options = base
        options.vfs = name
        return options
    }
    /// Operations since the failure was armed.
    var count: Int { rh_faults_count(handle) }
    /// Whether the operation to fail has come.
    var hasFailed: Bool { rh_faults_has_failed(handle) != 0 }
    /// Which operations count.
    enum Sort: Int32 {
        case all = 0
        case changes = 1
        case writes = 2
    }
    /// Fails the n-th operation from now.
    func fail(_ n: Int, _ sort: Sort = .all, code: Int32 = 0, lasting: Bool = false) {
        rh_faults_fail(handle, n, code, lasting ? 1 : 0, sort.rawValue)
    }
    /// Gives this errno as the reason of a failure.
    func blame(_ reason: Int32) { rh_faults_blame(handle, reason) }
    func heal() { rh_faults_heal(handle) }
    /// Has every sync from now on wait at the gate.
    func holdSyncs(at gate: SyncGate) {
        self.gate = gate
        rh_faults_on_sync(
            handle, { Unmanaged<SyncGate>.fromOpaque($0!).takeUnretainedValue().pass() },
            Unmanaged.passUnretained(gate).toOpaque())
    }
    /// Leaves on the disk what a power cut might.
    func cutPower(seed: UInt64) -> Bool { rh_faults_cut_power(handle, seed) == 0 }
}

extension StorageError {
    /// Whether it is what a failed operation comes to: an open says less than the others.
    var isOfFaultyDisk: Bool { kind == .inputOutput || kind == .unavailable }
}

/// Holds up syncs until it is opened.
final class SyncGate: Sendable {
    private let arrivals = DispatchSemaphore(value: 0)
    private let opening = DispatchSemaphore(value: 0)

    /// Blocks until a sync is held up.
    func waitForSync() { arrivals.wait() }
    /// Lets all syncs go on, also later ones.
    func open() { opening.signal() }

    fileprivate func pass() {
        arrivals.signal()
        opening.wait()
        // The next one finds it open, too.
        opening.signal()
    }
}
