import APIModels
import Base
import Bots
import CSVImport
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// Imports a project's customers from a CSV file, or previews that. The file is never stored: it
/// stays in this node's memory until the request ends.
struct CustomerImportHandlers: Handlers {
    let context: APIContext
    let fileSender: FileSender
    private let imports = Quota("imports", each: 2, total: 4)

    /// How often a file is read if somebody changes the schema at the same time.
    private static let maxReadings = 3

    init(context: APIContext, fileSender: FileSender) {
        (self.context, self.fileSender) = (context, fileSender)
    }

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/projects/*/customers/import", scope: .manage, upload: admit, importFile)
    }

    private func admit(_ byteCount: Int, _ call: APICall) throws(Problem) -> UploadShare {
        _ = try call.activeProject()
        guard byteCount <= CustomerFile.maxBytes else { throw Self.tooLarge }
        guard let share = fileSender.room.share(of: byteCount, for: call.caller.agent) else {
            throw .noRoomForFiles
        }
        return share
    }

    private func importFile(_ call: APICall) throws(Problem) {
        let project = try call.activeProject().id
        guard call.exchange.request.body.count <= CustomerFile.maxBytes else { throw Self.tooLarge }
        try call.allowParameters([
            "preview", "mapping", "optOutValues", "dateOrder", "decimalMark", "skip",
            "checkedIndex",
        ])
        var options = try call.importOptions
        if let found = state.project(project), found.settings.dedicatedAgents {
            let members = found.members.map(\.agent).filter {
                state.refusal(of: .agent($0), in: project) == nil
            }
            options.agents = AgentNames(members.compactMap(state.agent))
        }
        options.today = Zone.utc.day(of: logTime.milliseconds)
        let request = Request(
            project: project, options: options,
            isPreview: try call.number("preview", default: 0, in: 0...1) == 1,
            skip: try call.number("skip", default: 0, in: 0...CustomerFile.maxRows),
            checkedIndex: try call.number(
                "checkedIndex", default: startIndex(of: call.exchange), in: 0...Int.max))
        try call.hold(imports)
        call.exchange.suspendIdleTimeout()
        read(request, call)
    }

    /// The log index at which the upload began. The client may have been ahead of this node.
    private func startIndex(of exchange: Exchange) -> Int {
        let seen = exchange.request.header(Agreed.atLeastHeader).flatMap { UInt64($0.string) }
        return Int(clamping: max(exchange.startIndex ?? appliedIndex.rawValue, seen ?? 0))
    }

    private struct Request {
        let project: ProjectID
        let options: CustomerFile.Options
        let isPreview: Bool
        let skip: Int
        /// Erasures after this log index interrupt the import.
        let checkedIndex: Int
    }

    private func read(_ request: Request, reading: Int = 1, _ call: APICall) {
        let (bytes, options) = (call.exchange.request.body, request.options)
        let schema = state.customerSchema(of: request.project)
        let version = state.version(of: Setting(.customerSchema, of: request.project)) ?? 0
        call.offLoop(in: workers.imports) {
            Result { () throws(Problem) in try CustomerFile(bytes, schema: schema, options) }
        } completion: { result throws(Problem) in
            let file = try result.get()
            if request.isPreview { return preview(file, in: request.project, call) }
            guard file.hasIDColumn else {
                throw .invalidFile(
                    "The file has no column of Telegram IDs.", .required, field: "mapping",
                    hint: "Name that column telegramId, or map it to telegramId.")
            }
            guard request.skip <= file.users.count else {
                throw .invalidParameter("skip", .range, "must not exceed the number of valid rows.")
            }
            // The person has stopped the import while the file was being read.
            guard !call.exchange.hasClientFinished else { throw .ending }
            guard file.schema != schema else { return begin(file, request, call) }
            let change = Command.profile(
                .setSchema(request.project, by: call.caller.agent, file.schema))
            commit(.ifUnchanged(since: version, change), call) {
                begin(file, request, call)
            } conflict: {
                guard reading < Self.maxReadings else { return call.respond(Problem.overloaded) }
                read(request, reading: reading + 1, call)
            }
        }
    }

    private func preview(_ file: CustomerFile, in project: ProjectID, _ call: APICall) {
        var (users, preview) = (file.users[...], file.preview)
        preview.existing = 0
        call.inSlices {
            guard let user = users.popFirst() else { return false }
            if state.latestSession(project: project, user: user) != nil { preview.existing += 1 }
            return true
        } completion: {
            call.respondLarge { [preview] in JSON.encode(preview) }
        }
    }

    private func begin(_ file: CustomerFile, _ request: Request, _ call: APICall) {
        let rows = Int64(file.users.count - request.skip)
        commit(.profile(.recordImport(request.project, by: call.caller.agent, rows: rows)), call) {
            CustomerImportRun(
                file, into: request.project, skipping: request.skip,
                checkedThrough: Int64(request.checkedIndex), call
            ).start()
        }
    }

    /// Unlike `APICall.submit`, this ignores an idempotency key, which can name only one command.
    private func commit(
        _ command: Command, _ call: APICall, done: @escaping () -> Void,
        conflict: (() -> Void)? = nil
    ) {
        context.commit(command.given(by: call.caller.token), call.exchange) { outcome in
            guard !node.isRetired else { return call.respond(Problem.ending) }
            guard case .refused(let refusal) = outcome else { return done() }
            if case .versionConflict = refusal, let conflict { return conflict() }
            call.respond(call.problem(refusal))
        }
    }

    private static let tooLarge = Problem(
        413, "too_large", "File too large",
        detail: "A file of customers can be at most \(CustomerFile.maxBytes >> 20) MiB.",
        hint: "Split it into several files, or remove the columns that are not imported.")
}

extension APICall {
    fileprivate var importOptions: CustomerFile.Options {
        get throws(Problem) {
            var options = CustomerFile.Options()
            options.dateOrder = try choice("dateOrder", of: WrittenDay.Order.allCases, \.rawValue)
            options.decimalMark = try choice(
                "decimalMark", of: WrittenAmount.Mark.allCases, \.rawValue)
            options.mapping = try object("mapping", of: "strings", \.string)
            options.optOutValues = try object("optOutValues", of: "objects of booleans") {
                $0.dictionary(\.bool)
            }
            return options
        }
    }
}
