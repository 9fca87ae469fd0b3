import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Raft
import Replica
import Routing
import Transport
import Wire

/// What operators may change, on the operations listener: members, who leads, the feature level,
/// and a password. Each request proves the cluster's key, see `OperatorGate`.
final class OperatorHandlers: ContextUser {
    let context: APIContext
    private let passwords: Passwords
    private var gate = OperatorGate(keys: [])

    /// How long a node that is asked for its own removal passes on clicks first, in nanoseconds,
    /// and how often it looks.
    private static let drainPatience: Int64 = 4_000_000_000
    private static let drainLook: Duration = .milliseconds(50)

    init(context: APIContext, passwords: Passwords) {
        (self.context, self.passwords) = (context, passwords)
    }

    func keysChanged() { gate.keys = secrets.listed.map(\.operatorKey) }

    /// The handler of a POST to a path; nil if there is none.
    func handler(at path: String) -> ((Exchange) throws(Problem) -> Void)? {
        switch path {
        case "/members": changeMembers
        case "/transfer": transfer
        case "/level": raiseLevel
        case "/key": rotateKey
        case "/clock": syncClock
        case "/password": resetPassword
        default: nil
        }
    }

    /// `GET /challenge`: what the next request must be proved with.
    func respondChallenge(_ exchange: Exchange) {
        var response = HTTPResponse.json(["challenge": gate.challenge(now: loop.now)])
        response.headers.append("Cache-Control", "no-store")
        exchange.respond(response)
    }

    /// A request that changes something.
    func operate(_ exchange: Exchange) {
        let request = exchange.request
        do throws(Problem) {
            guard
                gate.admits(
                    request.header(OperatorGate.header), method: "POST", path: request.path,
                    body: request.body, now: loop.now)
            else { throw Problem.notProved }
            guard let handler = handler(at: request.pathString) else { throw Problem.notFound }
            try handler(exchange)
        } catch {
            exchange.respond(error.response)
        }
    }

    private func changeMembers(_ exchange: Exchange) throws(Problem) {
        let body = try JSON.decode(MembersRequest.self, from: exchange.request.body)
        switch (body.add, body.update, body.remove) {
        case (let add?, nil, nil):
            let (id, address) = (NodeID(add.node), try API.within("add", peerAddress(of: add)))
            logChange("add node \(id) at \(address)")
            requireUnused(address, by: id, exchange) { [self] in
                recordOwnAddress { self.perform(.add(id, address: address.stored), exchange) }
            }
        case (nil, let update?, nil):
            let (id, address) = (
                NodeID(update.node), try API.within("update", peerAddress(of: update))
            )
            logChange("update node \(id) to \(address)")
            requireUnused(address, by: id, exchange) { [self] in
                perform(.update(id, address: address.stored), exchange)
            }
        case (nil, nil, let remove?):
            let id = NodeID(remove)
            logChange("remove node \(id)")
            guard id == configuration.node else { return perform(.remove(id), exchange) }
            passOnClicks(until: loop.now + Self.drainPatience) { [self] isDone in
                guard isDone else { return exchange.respond(Problem.clicksWaiting.response) }
                perform(.remove(id), exchange)
            }
        default: throw .invalid("Specify exactly one of `add`, `update` and `remove`.", .conflict)
        }
    }

    private func logChange(_ change: String) {
        log.info("membership change requested", ["change": .text(change)])
    }

    private func perform(_ change: MembershipChange, _ exchange: Exchange) {
        node.perform(.changeMembers(change)) { [self] in finish(exchange, $0) }
    }

    private func peerAddress(of member: MembersRequest.Addition) throws(Problem) -> HostPort {
        guard (1...65_535).contains(member.node) else {
            throw .invalid("The node ID must be from 1 to 65535.", .range, field: "node")
        }
        guard let address = HostPort(member.peer), address.port > 0 else {
            throw .invalid(
                "The address must be \(HostPort.expectation) such as 10.0.0.4:7081.", .format,
                field: "peer")
        }
        guard !address.isWildcard else {
            throw .invalid(
                "Other nodes cannot connect to \(address). Use the node's address.", .format,
                field: "peer")
        }
        guard configuration.peerTLS != nil || address.literal?.isLoopback != false else {
            throw .invalid(
                "Without `peer.tls`, the peer address must be a loopback address.", .format,
                field: "peer")
        }
        return address
    }

    /// Waits until no click is in this node's spool alone: once it is removed nobody takes them.
    private func passOnClicks(until end: Int64, completion: @escaping (Bool) -> Void) {
        guard stores.spool.count > 0 else { return completion(true) }
        guard loop.now < end else { return completion(false) }
        _ = loop.schedule(after: Self.drainLook) { [weak self] in
            self?.passOnClicks(until: end, completion: completion)
        }
    }

    private func transfer(_ exchange: Exchange) throws(Problem) {
        let body = try JSON.decode(TransferRequest.self, from: exchange.request.body)
        let target = body.to.map { NodeID($0) }
        log.info(
            "leadership transfer requested",
            ["to": .text(target.map { "node \($0)" } ?? "any node")])
        node.perform(.transferLeadership(to: target)) { [self] in finish(exchange, $0) }
    }

    private func raiseLevel(_ exchange: Exchange) throws(Problem) {
        let body = try JSON.decode(LevelRequest.self, from: exchange.request.body)
        let level = body.to.map { FeatureLevel($0) } ?? configuration.newestLevel
        log.info("feature level raise requested", ["to": .text("\(level)")])
        node.perform(.raiseLevel(to: level)) { [self] answer in
            finish(exchange, answer) { index, id in
                JSON.encode(LevelAnswer(level: UInt32(clamping: id), index: index))
            }
        }
    }

    private func syncClock(_ exchange: Exchange) {
        log.info("clock sync requested", ["logTime": .text(logTime.text)])
        node.perform(.syncClock) { [self] answer in
            finish(exchange, answer) { index, time in
                JSON.encode(ClockAnswer(logTime: LogTime(milliseconds: time).text, index: index))
            }
        }
    }

    /// Gives an account another password, for when no administrator can sign in any more. The
    /// audit log has it as an operator's.
    private func resetPassword(_ exchange: Exchange) throws(Problem) {
        let body = try JSON.decode(PasswordRequest.self, from: exchange.request.body)
        guard Scrypt.isEncoded(body.passwordHash) else {
            throw .invalidField(
                "passwordHash", .format, "is not a scrypt hash in this release's format.")
        }
        guard let agent = passwords.account(typed: body.login) else { throw .unknownLogin }
        if let problem = node.outOfRoom { throw problem }
        log.info("password reset requested by an operator", ["login": .text(body.login)])
        var change = AgentChange()
        change.passwordHash = Text(body.passwordHash)
        let respond = { [self] (answer: Answer) in
            finish(exchange, answer) { index, _ in
                JSON.encode(
                    PasswordAnswer(
                        login: agent.login.string, isAdmin: agent.isAdmin,
                        hasTwoFactor: state.twoFactor(of: agent.id) != nil, index: index,
                        emergencyAdmins: state.mayUsePassword(agent.id)
                            ? nil
                            : state.ssoSettings.emergencyAdmins.compactMap {
                                state.agent($0)?.login.string
                            }))
            }
        }
        node.submit(.updateAgent(agent.id, by: nil, change)) { [self] answer in
            // The password changes first, so that the old one never suffices by itself.
            guard case .applied(_, .done) = answer, body.resetTwoFactor == true,
                state.twoFactor(of: agent.id) != nil
            else { return respond(answer) }
            node.submit(.security(.removeTwoFactor(agent.id, by: nil)), completion: respond)
        }
    }

    private func finish(
        _ exchange: Exchange, _ answer: Answer,
        _ body: (_ index: UInt64, _ id: Int64) -> [UInt8] = { index, id in
            JSON.encode(OperatorAnswer(node: UInt64(clamping: id), index: index))
        }
    ) {
        switch answer {
        case .applied(let index, .done(let id)):
            exchange.respond(
                HTTPResponse(
                    status: 200, contentType: "application/json",
                    body: body(index.rawValue, id)))
        case .refused(let why): exchange.respond(Problem(ofOperator: why).response)
        case .applied, .readable, .unknown: exchange.respond(Problem.unknownOutcome.response)
        }
    }
}

extension Problem {
    fileprivate static let notProved = Problem(
        401, "not_proved", "Operator authentication failed",
        detail: "The request is not signed with the cluster key, or its challenge has expired or "
            + "was already used.",
        hint: "Run the `roundhouse` command with a configuration whose clusterKeyFile contains "
            + "this cluster's key.")
    fileprivate static let clicksWaiting = Problem(
        409, "clicks_waiting", "Clicks not yet replicated",
        detail: "This node has clicks that are not in the replicated log yet. Removing the node "
            + "would lose them.",
        hint: "Try again in a moment. To discard the clicks, send the removal request to another "
            + "node.")
    fileprivate static let unknownLogin = Problem(
        404, "unknown_login", "Account not found", detail: "No account has this login.",
        hint: "Logins are case-sensitive. The audit log lists account names.")

    private static let wouldLoseQuorum = Problem(
        409, "would_lose_quorum", "Removal would lose quorum",
        detail: "Too few of the remaining voters are reachable to form a quorum.",
        hint: "Restart the unreachable voters, or remove dead nodes first.")
    private static let notVoter = Problem(
        409, "not_voter", "Not a voter",
        detail: "Leadership can be transferred only to a voter.",
        hint: "Run `roundhouse members list` to see the voters.")
    private static let unreachable = Problem(
        409, "unreachable", "Transfer target unreachable",
        detail: "No voter that could take over leadership has responded recently.",
        hint: "Check that the target node is running and reachable.")
    private static let clocksDisagree = Problem(
        409, "clocks_disagree", "Clocks disagree",
        detail: "Log time can be set only when the clocks of a majority of the voters agree.",
        hint: "Run `roundhouse status` to find the wrong clocks. Correct them and start any "
            + "stopped nodes.")
    private static let lastVoter = Problem(
        409, "last_voter", "Cannot remove the last voter",
        detail: "A cluster needs at least one voter.",
        hint: "Add another member first and wait until it becomes a voter.")

    /// Why members or leader did not change, for an operator.
    init(ofOperator why: Answer.Why) {
        switch why {
        case .noLeader, .shuttingDown: self = .noQuorum
        case .overloaded: self = .overloaded
        case .damaged: self = .unreadable
        case .noRoom: self = .disksFull
        case .removed:
            self.init(
                409, "removed", "Node removed",
                detail: "The node that received this request was removed from the cluster.",
                hint: "Send the request to another node.")
        case .changeInProgress:
            self.init(
                409, "change_in_progress", "Change in progress",
                detail: "An earlier membership change or leadership transfer has not finished.",
                hint: "Wait a moment and try again.")
        case .unknownMember:
            self.init(
                404, "unknown_member", "Member not found", detail: "No member has this node ID.",
                hint: "Run `roundhouse members list` to see the members.")
        case .alreadyMember:
            self.init(
                409, "already_member", "Already a member",
                detail: "A member with this node ID already exists at another address.",
                hint: "To move that member, run `roundhouse members update`. A new machine needs a "
                    + "new node ID.")
        case .idWasUsed:
            self.init(
                409, "id_was_used", "Node ID not available",
                detail:
                    "A new member's ID must be higher than every ID that this cluster has used.",
                hint: "Choose a higher node ID.")
        case .lastVoter: self = .lastVoter
        case .tooManyMembers:
            self.init(
                409, "too_many_members", "Too many members",
                detail: "A cluster can have at most \(Configuration.maxMembers) members.",
                hint: "Remove a member first.")
        case .wouldLoseQuorum: self = .wouldLoseQuorum
        case .notVoter: self = .notVoter
        case .unreachable: self = .unreachable
        case .unfit:
            self = Problem(
                409, "target_not_ready", "Transfer target not ready",
                detail: "The node that would take over leadership has a hung disk or an expired "
                    + "certificate, or cannot reach Telegram.",
                hint: "Run `roundhouse status` to see which, and choose another node.")
        case .draining:
            self = Problem(
                409, "draining", "Transfer target draining",
                detail: "The node that would take over leadership is draining before a shutdown.",
                hint: "Choose another node, or wait until this one has restarted.")
        case .unknownLevel:
            self.init(
                409, "unknown_level", "Unknown feature level",
                detail: "The leader's release does not support this feature level.",
                hint: "Run `roundhouse level` to see the highest level that each member supports.")
        case .memberTooOld:
            self.init(
                409, "member_too_old", "Member not upgraded",
                detail: "A member is unreachable or runs a release that does not support this "
                    + "feature level.",
                hint: "Run `roundhouse level` to find the member. Restart it with the newer "
                    + "release, or remove it.")
        case .badAddress: self = .invalid("The address is empty or too long.", .length)
        case .clocksDisagree: self = .clocksDisagree
        case .needsLevel: self = .needsLevel
        case .tooLarge, .malformed, .diverged:
            self.init(
                503, "not_possible", "Request rejected by the leader",
                detail: "The leader cannot accept the request: \(why).",
                hint: "Run the same release on every node, and check the leader's log.")
        }
    }
}
