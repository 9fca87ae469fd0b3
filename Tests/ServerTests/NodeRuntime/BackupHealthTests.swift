import Base
import Jobs
import Replica
import Testing

@Suite struct BackupHealthTests {
    @Test func `a backup is recent until the next one is two hours late`() {
        #expect(BackupHealth(newest: 1, due: 100, hasFailed: true, now: 7_300).state == .recent)
        #expect(BackupHealth(newest: 1, due: 100, hasFailed: false, now: 7_301).state == .overdue)
    }

    @Test func `a first backup is awaited for two hours, or until it fails`() {
        #expect(BackupHealth(newest: nil, due: 0, hasFailed: false, now: 7_200).state == .pending)
        #expect(BackupHealth(newest: nil, due: 0, hasFailed: false, now: 7_201).state == .overdue)
        #expect(BackupHealth(newest: nil, due: 0, hasFailed: true, now: 1).state == .overdue)
    }

    @Test func `the backups of an unreachable peer are unknown`() {
        var status = SharedStatus(
            version: "0.6.0", room: .ok, freeBytes: nil, isReady: true, elections: [])
        status.backup = BackupHealth(.unscheduled)
        #expect(SharedStatus(status.encoded)?.backup == status.backup)
        // Release 0.6.0 lacks the last byte.
        #expect(SharedStatus(Array(status.encoded.dropLast()))?.backup == status.backup)
        let absent = BackupHealth(.unknown)
        #expect(BackupHealth(members: [status.backup, absent]).state == .unknown)
        let recent = BackupHealth(.recent, newest: 5)
        #expect(BackupHealth(members: [absent, recent]) == recent)
        #expect(BackupHealth.warning(for: []) == nil)
    }
}
