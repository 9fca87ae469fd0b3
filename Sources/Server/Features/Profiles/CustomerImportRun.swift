import APIModels
import Base
import CSVImport
import Foundation
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Synchronization
import Transport

/// Commits the rows of one import, a batch at a time, and writes a line of progress after each.
///
/// Only the pending step refers to a run, so it ends when its client has gone. Nothing else records
/// it: a row can be applied again without effect, so a client resumes by sending the file again.
/// Loop's thread only.
final class CustomerImportRun: ContextUser {
    /// The opt-out of a rejected row has no line, and is not counted again.
    private typealias Row = (line: Int?, customer: ImportedCustomer)

    /// The size limits of a batch, which one iteration of the loop may apply at once.
    private static let maxBatchRows = 200
    private static let maxBatchCells = 1_500
    /// The pause before rows that the cluster did not take are submitted again.
    private static let retryPause: Duration = .milliseconds(250)
    /// How long the cluster may take no row before the import gives up.
    private static let patienceNanoseconds: Int64 = 30_000_000_000

    /// A line of the response.
    private struct Progress: Encodable, Sendable {
        var total: Int
        var processed: Int
        var created = 0
        var updated = 0
        var unchanged = 0
        var rejectedCount = 0
        /// Those that no earlier line has.
        var rejected: [API.RejectedRow] = []
        /// Only in the first line.
        var warnings: [API.ImportWarning]?
        /// For the request that resumes the import.
        var checkedIndex = ""
        var done = false
        var error: Problem?
    }

    /// The reading position, which the worker advances in place.
    private final class Cursor: Sendable {
        let rows: Mutex<CustomerFile.Rows>

        init(_ rows: CustomerFile.Rows) { self.rows = Mutex(rows) }
    }

    var context: APIContext { call.context }
    private let call: APICall
    private let project: ProjectID
    private let users: [TelegramID]
    private let batchRows: Int
    private let cursor: Cursor
    private var progress: Progress
    /// The rows of the current batch that are not finished.
    private var pending: [Row] = []
    /// The customers of rejected rows who are still to be unsubscribed. That happens before
    /// `processed` advances, so a resumed import has none, and brings back no erased customer.
    private var optOuts: [TelegramID]
    /// The applied log index up to which erasures were compared with the file.
    private var checkedErasures: Int64
    /// The loop's time of the first of the attempts that have failed in a row.
    private var failingSince: Int64?

    init(
        _ file: CustomerFile, into project: ProjectID, skipping skip: Int,
        checkedThrough index: Int64,
        _ call: APICall
    ) {
        (self.call, self.project, checkedErasures) = (call, project, index)
        users = file.users + file.rejectedOptOuts
        optOuts = skip == 0 ? file.rejectedOptOuts : []
        let columns = file.preview.columns.count { $0.target != "ignore" }
        batchRows = max(1, min(Self.maxBatchRows, Self.maxBatchCells / max(1, columns)))
        cursor = Cursor(file.rows(in: call.state.customerSchema(of: project)))
        progress = Progress(total: file.users.count, processed: skip)
        progress.warnings = file.preview.warnings
        if skip == 0 {
            progress.rejected = file.preview.rejected
            progress.rejectedCount = file.preview.rejectedCount
        }
    }

    /// Begins the response.
    func start() {
        // Otherwise nginx holds the progress back.
        call.exchange.addHeader("X-Accel-Buffering", "no")
        let (cursor, skip) = (cursor, progress.processed)
        call.offLoop(in: workers.imports) {
            for done in stride(from: 0, to: skip, by: Self.maxBatchRows) {
                _ = cursor.rows.withLock { $0.next(min(Self.maxBatchRows, skip - done)) }
            }
        } completion: { [self] in
            report(then: readBatch)
        }
    }

    private func readBatch() {
        let (cursor, count) = (cursor, batchRows)
        call.offLoop(in: workers.imports) {
            cursor.rows.withLock { $0.next(count) }
        } completion: { [self] rows in
            pending = rows.map { (line: $0.line, customer: $0.customer) }
            attempt()
        }
    }

    /// Why the import must end now; nil if it can go on.
    private func interruption() -> Problem? {
        if node.isStopping || node.isRetired { return .ending }
        do {
            _ = try context.authorizedCaller(call.exchange, scope: .manage)
            _ = try call.activeProject()
        } catch {
            return error
        }
        // The file must not bring back a customer who was erased after it was sent. A finished
        // erasure no longer says whose it was.
        let erased = state.erasureList.filter {
            $0.project == project && $0.id.rawValue > checkedErasures
        }
        if erased.contains(where: { $0.user.map(users.contains) ?? true }) { return Self.erasure }
        checkedErasures = Int64(appliedIndex.rawValue)
        return nil
    }

    private func attempt() {
        if let problem = interruption() { return end(problem) }
        if pending.isEmpty { takeOptOuts() }
        guard !pending.isEmpty else { return end(nil) }
        if let problem = node.refusalOfChanges { return retry(after: problem) }
        // Reading evicted sessions spares the log their restoration if nothing changes.
        let loan = node.makeLoan()
        let ids = pending.compactMap {
            state.latestSession(project: project, user: $0.customer.user)
        }
        loan.borrow {
            ids
        } completion: { [self] isRead in
            guard isRead else { return retry(after: .overloaded) }
            var (rest, changing) = (pending[...], [Row]())
            var failure: Problem?
            call.inSlices { [self] in
                guard failure == nil, let row = rest.popFirst() else { return false }
                do throws(Refusal) {
                    if try changes(row.customer) {
                        changing.append(row)
                    } else {
                        count(row, as: .unchanged)
                    }
                } catch {
                    failure = refuse(row, error)
                }
                return true
            } completion: { [self] in
                withExtendedLifetime(loan) {}
                if let failure { end(failure) } else { submit(changing) }
            }
        }
    }

    private func takeOptOuts() {
        while pending.count < Self.maxBatchRows, let user = optOuts.popLast() {
            var customer = ImportedCustomer(user: user)
            customer.isUnsubscribed = true
            pending.append((line: nil, customer: customer))
        }
    }

    private func changes(_ customer: ImportedCustomer) throws(Refusal) -> Bool {
        try state.changesSession(customer, in: project)
            || (customer.isUnsubscribed
                && state.canUnsubscribe(
                    Chat(project: project, user: customer.user), onBehalf: .import))
    }

    private func submit(_ rows: [Row]) {
        pending = []
        var (unanswered, failure, delay) = (rows.count, Problem?.none, Problem?.none)
        let proceed = { [self] in
            if let failure { return end(failure) }
            if let delay { return retry(after: delay) }
            failingSince = nil
            guard optOuts.isEmpty else { return report(then: attempt) }
            progress.processed = min(progress.processed + batchRows, progress.total)
            report(then: readBatch)
        }
        guard !rows.isEmpty else { return proceed() }
        for row in rows {
            var customer = row.customer
            customer.checkedIndex = checkedErasures
            let command = ProfileCommand.importCustomer(project, by: call.caller.agent, customer)
            node.submit(.profile(command)) { [self] answer in
                switch answer {
                case .applied(_, .done(let id)):
                    count(row, as: ImportResult(rawValue: id) ?? .unchanged)
                case .applied(_, .refused(let refusal)): failure = refuse(row, refusal) ?? failure
                case .applied, .refused, .unknown, .readable:
                    pending.append(row)
                    delay = Problem(answer)
                }
                unanswered -= 1
                if unanswered == 0 { loop.paced(proceed) }
            }
        }
    }

    private func count(_ row: Row, as result: ImportResult) {
        guard row.line != nil else { return }
        switch result {
        case .created: progress.created += 1
        case .updated: progress.updated += 1
        case .unchanged: progress.unchanged += 1
        }
    }

    /// Rejects a row, or returns the problem that ends the import.
    private func refuse(_ row: Row, _ refusal: Refusal) -> Problem? {
        if refusal == .wrongState { return Self.erasure }
        if refusal == CustomerSchema.outdated { return Self.schemaChange }
        guard let line = row.line else { return call.problem(refusal) }
        let (reason, detail): (String, String)
        if refusal == ImportedCustomer.unknownNumber {
            reason = "unknown_customer"
            detail = "The row names no Business chat or group of this project. Remove the row."
        } else if refusal == CustomerSchema.fullProfile {
            if row.customer.isUnsubscribed { optOuts.append(row.customer.user) }
            reason = "profile_full"
            detail =
                "With the values already stored, the customer's fields would exceed "
                + "\(ProfileLimits.profileBytes) bytes."
        } else {
            return call.problem(refusal)
        }
        progress.rejectedCount += 1
        progress.rejected.append(
            API.RejectedRow(line: line, column: "", value: "", reason: reason, detail: detail))
        return nil
    }

    /// Waits for an election or an overload to pass. The line keeps proxies from timing out.
    private func retry(after problem: Problem) {
        let since = failingSince ?? loop.now
        guard loop.now - since < Self.patienceNanoseconds else { return end(problem) }
        failingSince = since
        _ = loop.schedule(after: Self.retryPause) { [self] in report(then: attempt) }
    }

    private func end(_ problem: Problem?) {
        (progress.done, progress.error) = (problem == nil, problem)
        progress.error?.detail.replace("Nothing was changed.", with: Self.keptRows)
        report(then: nil)
    }

    private func report(then next: (() -> Void)?) {
        progress.checkedIndex = "\(checkedErasures)"
        let line = progress
        (progress.rejected, progress.warnings) = ([], nil)
        let send = { [call] (json: [UInt8]) in
            call.respond(
                part: json + [UInt8(ascii: "\n")], contentType: "application/x-ndjson", then: next)
        }
        guard !line.rejected.isEmpty else { return send(JSON.encode(line)) }
        call.offLoop(in: workers.imports, { JSON.encode(line) }, completion: send)
    }

    private static let keptRows = "The rows imported so far are kept."
    private static let erasure = interrupted(
        "A customer was erased during the import, and the file may list them.",
        hint: "Remove erased customers from the file, then import it again.")
    private static let schemaChange = interrupted(
        "A tag, field or choice in the file was removed from the project during the import.",
        hint: "Import the file again.")

    private static func interrupted(_ cause: String, hint: String) -> Problem {
        Problem(
            409, "import_interrupted", "Import interrupted",
            detail: "\(cause) \(keptRows)", hint: hint)
    }
}
