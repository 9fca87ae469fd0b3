/// Lets the caller of a backup, restore or verification watch it and cancel it.
public struct BackupProgress {
    private let report: (_ stage: String, _ done: Int64, _ total: Int64) -> Void
    private let isCancelled: () -> Bool

    /// `report` gets a `total` of 0 where the amount of work is unknown.
    public init(
        report: @escaping (_ stage: String, _ done: Int64, _ total: Int64) -> Void = { _, _, _ in },
        isCancelled: @escaping () -> Bool = { false }
    ) {
        self.report = report
        self.isCancelled = isCancelled
    }

    /// Reports progress; throws `.closed` if the work was cancelled.
    public func step(_ stage: String, _ done: Int64 = 0, of total: Int64 = 0) throws(StorageError) {
        guard !isCancelled() else { throw StorageError(.closed, file: "backup", "was cancelled") }
        report(stage, done, total)
    }
}
