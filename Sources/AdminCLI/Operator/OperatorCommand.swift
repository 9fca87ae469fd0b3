import Base
import Foundation
import HTTP
import Transport
import Wire

/// `roundhouse members`, `transfer`, `level` and `reset-password`: asks one node's operations
/// listener, with the proof that only readers of the cluster's key file can give.
public struct OperatorCommand {
    /// What is asked for.
    public enum Request {
        /// A node becomes a member, a learner at first, where it is reached by the others.
        case add(node: UInt64, peer: String)
        /// A member has a new peer address.
        case update(node: UInt64, peer: String)
        /// A member goes, for good.
        case remove(node: UInt64)
        /// This member leads from now on; nil: the one that is furthest.
        case transfer(to: UInt64?)
        /// The cluster's feature level is raised; nil: to the highest that the asked node applies.
        case raiseLevel(to: UInt32?)
        /// Log time is set to the time of a majority's wall clocks.
        case syncClock
        /// The new key in the key file becomes the active one.
        case rotateKey
        /// An account has another password, of which only the hash is sent.
        case resetPassword(login: String, hash: String, resetTwoFactor: Bool)
    }
    /// Between two looks while waiting for a new member's vote, in microseconds.
    private static let look: UInt32 = 200_000

    private let client: OperationsClient
    private let configuration: NodeConfiguration
    private let host: String

    /// A command of an operator with this configuration; `operations` is another node's listener.
    public init(
        _ configuration: NodeConfiguration, operations: String?
    ) throws(ConfigurationError) {
        self.configuration = configuration
        client = try OperationsClient(
            address: operations ?? "\(configuration.operationsListen)", patience: .seconds(15))
        host = "\(client.target)"
    }

    /// Carries the request out; gives the exit code: 0 done, 69 not reached, 75 refused or not
    /// finished for now, 77 not permitted.
    public func run(_ request: Request) throws(ConfigurationError) -> Int32 {
        let keys = try ClusterKey.read(configuration.clusterKeyFile)
        let (path, body) = OperatorCommand.message(request, keys)
        do {
            var answer = try post(path, body, key: keys[0])
            // During a rotation, the node may have only the other key of the file.
            if answer.status == 401, keys.count > 1 { answer = try post(path, body, key: keys[1]) }
            return report(request, answer, keys)
        } catch let failure as OperationsClient.Failure {
            Terminal.complain("\(failure)")
            return failure.wasSent ? EX_TEMPFAIL : EX_UNAVAILABLE
        } catch {
            Terminal.complain("\(error)")
            return EX_SOFTWARE
        }
    }

    /// Waits until a member votes; gives the exit code.
    public func waitForVote(of node: UInt64, seconds: Int) -> Int32 {
        let end = EventLoop.clock() + Int64(seconds) * 1_000_000_000
        while EventLoop.clock() < end {
            if let view = try? status(), view.isMembershipCommitted,
                view.membership.contains(where: { $0.node == node && $0.isVoter })
            {
                print("node \(node) is a voter")
                return 0
            }
            usleep(OperatorCommand.look)
        }
        Terminal.complain("node \(node) is a member but not yet a voter; check its log")
        return EX_TEMPFAIL
    }

    /// Prints the members as one node sees them; gives the exit code.
    public func list(asJSON: Bool) -> Int32 {
        do {
            let view = try status()
            if asJSON {
                print(String(decoding: JSON.encode(view.membership), as: UTF8.self))
                return 0
            }
            print("NODE  VOTER  REACHABLE  LAG       ADDRESS")
            for member in view.membership {
                let lag = view.members.first { $0.id == member.node }.map { "\($0.lag)" } ?? "-"
                let cells = [
                    "\(member.node)".padding(toLength: 6, withPad: " ", startingAt: 0),
                    (member.isVoter && !member.isRejoining ? "yes" : "no").padding(
                        toLength: 7, withPad: " ", startingAt: 0),
                    (member.isReachable ? "yes" : "no").padding(
                        toLength: 11, withPad: " ", startingAt: 0),
                    lag.padding(toLength: 10, withPad: " ", startingAt: 0),
                    member.peer ?? "unknown",
                ]
                print(cells.joined())
            }
            if let next = view.nextNode {
                // Not on standard output, where scripts count rows. A failure loses only a hint.
                try? FileHandle.standardError.write(
                    contentsOf: Data("next unused node ID: \(next)\n".utf8))
            }
            for member in view.membership where member.isRejoining {
                Terminal.complain(
                    "node \(member.node) has a new or outdated data directory; it votes again "
                        + "once it has caught up with a quorum of the others")
            }
            if !view.isMembershipCommitted {
                print("the latest membership change is not committed yet")
            }
            return 0
        } catch {
            Terminal.complain("\(error)")
            return EX_UNAVAILABLE
        }
    }

    /// Prints the feature level and what each member knows, as one node sees it; gives the exit
    /// code.
    public func showLevel() -> Int32 {
        do {
            let view = try status()
            print("the cluster is at feature level \(view.level)")
            for member in view.membership {
                let newest = member.newestLevel.map { "supports levels up to \($0)" }
                print("node \(member.node): \(newest ?? "unreachable from node \(view.node)")")
            }
            StatusReport.showUpgrade([view])
            return 0
        } catch {
            Terminal.complain("\(error)")
            return EX_UNAVAILABLE
        }
    }

    private func status() throws -> StatusView {
        let answer = try client.exchange(
            HTTPRequest(method: .get, target: "/status", headers: ["Host": host]))
        return try JSONDecoder().decode(StatusView.self, from: Data(answer.body))
    }

    private func post(_ path: String, _ body: [UInt8], key: Secrets) throws -> HTTPResponse {
        let challenge = try self.challenge()
        let proof = OperatorGate.proof(
            key: key.operatorKey, challenge: challenge, method: "POST", path: Array(path.utf8),
            body: body)
        return try client.exchange(
            HTTPRequest(
                method: .post, target: path,
                headers: [
                    "Host": host, "Content-Type": "application/json",
                    "Authorization": "Roundhouse \(Hex.string(challenge)) \(Hex.string(proof))",
                ], body: body))
    }

    private func challenge() throws -> [UInt8] {
        let answer = try client.exchange(
            HTTPRequest(method: .get, target: "/challenge", headers: ["Host": host]))
        let body = try? JSONDecoder().decode([String: String].self, from: Data(answer.body))
        guard answer.status == 200, let challenge = body?["challenge"].flatMap({ Hex.decode($0) })
        else {
            throw OperationsClient.Failure(
                description: "\(host) did not return a challenge; check that it is the operations "
                    + "listener of a node that runs this release",
                wasSent: false)
        }
        return challenge
    }

    private static func message(_ request: Request, _ keys: [Secrets]) -> (
        path: String, body: [UInt8]
    ) {
        switch request {
        case .add(let node, let peer):
            ("/members", JSON.encode(MembersRequest(add: .init(node: node, peer: peer))))
        case .update(let node, let peer):
            ("/members", JSON.encode(MembersRequest(update: .init(node: node, peer: peer))))
        case .remove(let node): ("/members", JSON.encode(MembersRequest(remove: node)))
        case .transfer(let node): ("/transfer", JSON.encode(TransferRequest(to: node)))
        case .raiseLevel(let level): ("/level", JSON.encode(LevelRequest(to: level)))
        case .syncClock: ("/clock", [])
        case .rotateKey:
            (
                "/key",
                JSON.encode(
                    KeyRotationRequest(fingerprints: keys.map { Hex.string($0.fingerprint) }))
            )
        case .resetPassword(let login, let hash, let resetTwoFactor):
            (
                "/password",
                JSON.encode(
                    PasswordRequest(
                        login: login, passwordHash: hash,
                        resetTwoFactor: resetTwoFactor ? true : nil))
            )
        }
    }

    /// Prints what was done. Throws, before it prints, if the body is not the request's answer.
    private func printSuccess(of request: Request, _ body: Data, _ keys: [Secrets]) throws {
        let decoder = JSONDecoder()
        func node() throws -> UInt64 { try decoder.decode(OperatorAnswer.self, from: body).node }
        switch request {
        case .add: print("node \(try node()) added; it becomes a voter when it has caught up")
        case .update(_, let peer): print("node \(try node()) now has the address \(peer)")
        case .remove: print("node \(try node()) removed; its ID cannot be reused")
        case .transfer: print("node \(try node()) is the leader")
        case .raiseLevel:
            let done = try decoder.decode(LevelAnswer.self, from: body)
            print("the cluster is at feature level \(done.level)")
        case .syncClock:
            let done = try decoder.decode(ClockAnswer.self, from: body)
            print("log time is now \(done.logTime)")
        case .rotateKey:
            let done = try decoder.decode(KeyRotationAnswer.self, from: body)
            let already = done.wasActive ? "already" : "now"
            print("every node \(already) uses the key with fingerprint \(done.fingerprint)")
            if keys.count > 1 {
                let old = Hex.string(keys[0].fingerprint) == done.fingerprint ? "second" : "first"
                print("remove the \(old) key from every node's key file, and reload the nodes")
            }
        case .resetPassword:
            let done = try decoder.decode(PasswordAnswer.self, from: body)
            let kind = done.isAdmin ? "administrator" : "agent"
            print("password of \(kind) \(done.login) changed; the account is signed out")
            if let logins = done.emergencyAdmins?.joined(separator: ", ") {
                print("passwords are off, so only emergency administrators can use one: \(logins)")
            }
            if done.hasTwoFactor {
                print("signing in still needs a two-factor code; --reset-two-factor turns that off")
            }
        }
    }

    private func report(_ request: Request, _ answer: HTTPResponse, _ keys: [Secrets]) -> Int32 {
        let body = Data(answer.body)
        if answer.status == 200, (try? printSuccess(of: request, body, keys)) != nil { return 0 }
        guard let problem = try? JSONDecoder().decode(ProblemText.self, from: body) else {
            Terminal.complain("\(host) responded with HTTP status \(answer.status)")
            return EX_SOFTWARE
        }
        Terminal.complain("\(problem.title): \(problem.detail) \(problem.hint)")
        switch answer.status {
        case 401: return EX_NOPERM
        case 404 where problem.code == "unknown_login": return EX_NOINPUT
        case 422: return EX_USAGE
        default: return EX_TEMPFAIL
        }
    }

    /// The parts of a problem that people read.
    private struct ProblemText: Decodable {
        var code: String
        var title: String
        var detail: String
        var hint: String
    }
}
