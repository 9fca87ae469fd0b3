import APIModels
import Base
import HTTPService
import NodeRuntime
import Raft
import Routing
import Transport
import Wire

/// `POST /key`: makes the new key in the nodes' key files the active one. Safe to repeat.
extension OperatorHandlers {
    /// How often and at what interval the members' keys are checked. Nodes report them each second.
    private static let keyChecks = 25
    private static let keyCheckInterval: Duration = .milliseconds(200)

    func rotateKey(_ exchange: Exchange) throws(Problem) {
        let body = try JSON.decode(KeyRotationRequest.self, from: exchange.request.body)
        if let problem = node.outOfRoom { throw problem }
        let active = secrets.active.fingerprint
        let unused = body.fingerprints.compactMap { Hex.decode($0) }.first {
            $0 != active && !secrets.isRetired($0)
        }
        guard let target = unused ?? (secrets.rotation?.fingerprint == active ? active : nil) else {
            throw .noNewKey
        }
        let answer = KeyRotationAnswer(fingerprint: Hex.string(target), wasActive: unused == nil)
        awaitMembers(exchange, whose: { $0.contains(target) }) { [self] in
            guard let key = secrets.listed.first(where: { $0.fingerprint == target }) else {
                return exchange.respond(Problem.keyMissing(on: [configuration.node]).response)
            }
            let rotation = secrets.rotation(to: key, at: logTime)
            reseal(SealedSecret.all(in: state)[...], with: key, rotation, exchange) { [self] in
                awaitMembers(exchange, whose: { $0.first == target }) {
                    exchange.respond(.json(answer))
                }
            }
        }
    }

    /// Commits the rotation, with a bounded number of secrets in each log entry.
    private func reseal(
        _ stored: ArraySlice<SealedSecret>, with key: Secrets, _ rotation: KeyRotation,
        _ exchange: Exchange, completion: @escaping () -> Void
    ) {
        let batch = stored.prefix(Resealing.maxCount).compactMap { $0.resealed(with: key, secrets) }
        let rest = stored.dropFirst(Resealing.maxCount)
        node.submit(.keys(.rotateKey(rotation, batch))) { [self] answer in
            switch answer {
            case .applied(_, .done) where rest.isEmpty: completion()
            case .applied(_, .done):
                reseal(rest, with: key, rotation, exchange, completion: completion)
            case .refused(let why): exchange.respond(Problem(ofOperator: why).response)
            case .applied, .readable, .unknown: exchange.respond(Problem.unknownOutcome.response)
            }
        }
    }

    /// Continues when every member's fingerprints meet a condition, or else fails the request.
    private func awaitMembers(
        _ exchange: Exchange, whose condition: @escaping ([[UInt8]]) -> Bool,
        checks: Int = keyChecks, completion: @escaping () -> Void
    ) {
        let missing = node.members.sorted().filter { !condition(node.keyFingerprints(of: $0)) }
        guard !missing.isEmpty else { return completion() }
        guard checks > 0 else { return exchange.respond(Problem.keyMissing(on: missing).response) }
        _ = loop.schedule(after: Self.keyCheckInterval) { [self] in
            awaitMembers(exchange, whose: condition, checks: checks - 1, completion: completion)
        }
    }
}

extension Problem {
    fileprivate static let noNewKey = Problem(
        409, "no_new_key", "No new cluster key",
        detail: "The key file contains only the active key.",
        hint: "Append the output of `roundhouse key new` to every node's key file, and reload the "
            + "nodes.")

    fileprivate static func keyMissing(on nodes: [NodeID]) -> Problem {
        Problem(
            409, "key_missing", "New cluster key not confirmed",
            detail: "These nodes are unreachable or have not loaded the new key: "
                + nodes.map { "\($0)" }.joined(separator: ", ") + ".",
            hint: "Keep both keys in every node's key file, reload or start these nodes, and "
                + "repeat the command.")
    }
}
