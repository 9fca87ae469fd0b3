import APIModels
import Base
import HTTP
import Routing
import Wire

/// What agents do with sessions: claim, transfer, snooze, complete, and block the customer.
struct SessionActionHandlers: Handlers {
    let context: APIContext

    private struct SnoozeBody: Decodable {
        var version: Int64?
        var seen: String?
        var until: String
    }

    func addRoutes(to routes: Routes) {
        change("claim", routes, isContested: true) { .claim($0, by: $1, version: $2) }
        change("take-over", routes) { .takeOver($0, by: $1, version: $2) }
        change("give-back", routes) { .giveBack($0, by: $1, version: $2) }
        change("reopen", routes) { .reopen($0, by: $1, version: $2) }
        change("wake", routes) { .snoozing(.wake($0, by: $1, version: $2)) }
        changeIfSeen("complete", routes) { .complete($0, by: $1, version: $2, seen: $3) }
        changeIfSeen("return-to-bot", routes) { .returnToBot($0, by: $1, version: $2, seen: $3) }
        routes.api(.post, "/sessions/*/snooze", scope: .sessions, snooze)
        routes.api(.post, "/sessions/*/transfer", scope: .sessions, transfer)
        routes.api(.post, "/projects/*/customers/*/block", scope: .manage, block)
    }

    /// A route of a change that only carries the version it saw.
    private func change(
        _ verb: String, _ routes: Routes, isContested: Bool = false,
        _ command: @escaping (SessionID, AgentID, UInt64) -> Command
    ) {
        routes.api(.post, "/sessions/*/\(verb)", scope: .sessions) { call throws(Problem) in
            let session = try isContested ? call.contestedSession() : call.changeableSession()
            let version = try call.version(try call.body(API.Versioned.self).version)
            call.submit(command(session, call.caller.agent, version), changing: session)
        }
    }

    /// A route of a change that may also carry the log index up to which its caller has read.
    private func changeIfSeen(
        _ verb: String, _ routes: Routes,
        _ make: @escaping (SessionID, AgentID, UInt64, Int64) -> SeenCommand
    ) {
        routes.api(.post, "/sessions/*/\(verb)", scope: .sessions) { call throws(Problem) in
            let session = try call.changeableSession()
            let body = try call.body(API.Versioned.self)
            let version = try call.version(body.version)
            let command = try command(ifSeen: body.seen) {
                make(session, call.caller.agent, version, $0)
            }
            call.submit(command, changing: session)
        }
    }

    /// The action with the condition that the field `seen` states. Without that field, the
    /// session must be answered.
    private func command(
        ifSeen field: String?, _ make: (Int64) -> SeenCommand
    ) throws(Problem) -> Command {
        if let index = try Self.index(seen: field) { return .ifSeen(make(index)) }
        let command = make(SeenCommand.nothing)
        return context.read { $0.level.has(.answerFirst) } ? .ifSeen(command) : command.action
    }

    /// The value of the field `seen`.
    static func index(seen field: String?) throws(Problem) -> Int64? {
        guard let field else { return nil }
        guard let index = Int64(field), index >= 0 else {
            throw .invalidField("seen", .format, "must be a log index.")
        }
        return index
    }

    private func snooze(_ call: APICall) throws(Problem) {
        let session = try call.changeableSession()
        let body = try call.body(SnoozeBody.self)
        guard let until = RFC3339.milliseconds(body.until) else {
            throw .invalidField(
                "until", .format,
                "must be a time such as 2026-12-31T09:00:00Z or 2026-12-31T09:00:00+01:00.")
        }
        let version = try call.version(body.version)
        let command = try command(ifSeen: body.seen) {
            .snooze(
                session, by: call.caller.agent, version: version, seen: $0,
                until: LogTime(milliseconds: until))
        }
        call.submit(command, changing: session)
    }

    private func transfer(_ call: APICall) throws(Problem) {
        let session = try call.changeableSession()
        let body = try call.body(API.Transfer.self)
        let recipient = try recipient(of: body, call)
        let (agent, version) = (call.caller.agent, try call.version(body.version))
        try API.checkLength(body.remark ?? "", "remark", most: 4096)
        let (remark, isConfirmed) = (Text(body.remark ?? ""), body.confirm ?? false)
        var target: TransferCommand.Target?
        if let pool = body.pool {
            guard recipient == nil else {
                throw .invalidField("pool", .conflict, "cannot be combined with a named agent.")
            }
            target = .pool(try API.checkedID(pool, "pool", "must be a pool ID."))
        }
        if body.passCustomer == true {
            guard let recipient else {
                throw .invalidField("passCustomer", .conflict, "needs a named agent.")
            }
            target = .dedicatedAgent(recipient, isConfirmed: isConfirmed)
        }
        let command: Command =
            target.map { .transfer(session, by: agent, to: $0, version: version, remark: remark) }
            ?? .transfer(
                session, by: agent, to: recipient, version: version, remark: remark,
                confirmed: isConfirmed)
        call.submit(command, changing: session)
    }

    /// The agent whom a transfer names; nil if routing chooses.
    private func recipient(of body: API.Transfer, _ call: APICall) throws(Problem) -> AgentID? {
        guard let name = body.to ?? body.pool.map({ _ in "any" }) else {
            throw .invalidField("to", .required, "is missing.")
        }
        guard name != "any" else { return nil }
        // Only managers see the list of accounts. For others an unknown id is refused like any
        // agent who is not a member.
        guard let number = Int64(name), number > 0,
            state.agent(AgentID(number)) != nil || !call.managesAnything
        else {
            throw .invalidField("to", .format, "must be an agent ID or \"any\".")
        }
        return AgentID(number)
    }

    private func block(_ call: APICall) throws(Problem) {
        let project = try call.visibleProject().id
        let user = try call.id(1, as: TelegramID.self)
        let body = try call.body(API.Block.self)
        let version = try body.version.map { version throws(Problem) in try call.version(version) }
        call.perform(.bar(user, of: project, by: call.caller.agent, body.blocked, version: version))
    }
}

extension APICall {
    /// Submits a command, and responds with the session, or with nothing if the caller can no
    /// longer see it.
    func submit(_ command: Command, changing id: SessionID) {
        submit(command) { _ in
            let view = context.read { state -> API.Session? in
                guard state.canSee(caller.agent, id), let session = state.session(id) else {
                    return nil
                }
                return state.view(session, for: caller.agent, at: logTime)
            }
            guard let view else { return respondNothing() }
            respond(view, version: view.version)
        }
    }
}
