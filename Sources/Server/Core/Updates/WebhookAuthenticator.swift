import Base
import Crypto
import HTTP
import NodeRuntime
import Routing
import Wire

/// Checks the project and the secret of `POST /telegram/{project}`. Loop's thread only.
final class WebhookAuthenticator {
    static let pathPrefix = Array("/telegram/".utf8)

    private let node: NodeHandle
    private let log: Log
    /// Unsealed webhook secrets, by project.
    private var webhookSecrets: [ProjectID: Text] = [:]
    /// The `pendingSync` of projects whose new secret the cluster cannot register itself.
    private var unconfirmedSyncs: [ProjectID: UInt64] = [:]

    init(node: NodeHandle, log: Log) { (self.node, self.log) = (node, log) }

    func projectChanged(_ id: ProjectID) { webhookSecrets[id] = nil }

    func keysChanged() { webhookSecrets = [:] }

    /// The project in the path, once the secret is right.
    func project(of request: HTTPRequest) throws(UpdateOutcome) -> ProjectID {
        guard request.method == .post else { throw .wrongMethod }
        var number: Int64 = 0
        let digits = request.path.dropFirst(Self.pathPrefix.count)
        for byte in digits {
            guard byte >= 0x30, byte <= 0x39, number < 1 << 56 else { throw .unknownProject }
            number = number * 10 + Int64(byte - 0x30)
        }
        let id = ProjectID(number)
        guard let secret = webhookSecret(id) else { throw .unknownProject }
        let given = request.headers.first("X-Telegram-Bot-Api-Secret-Token") ?? []
        if !secret.isEmpty, constantTimeEqual(given, secret.utf8) {
            if !unconfirmedSyncs.isEmpty { confirmSync(of: id) }
        } else if secret.isEmpty || !isOldSecret(given, of: id) {
            // A deleted project has no secret. Telegram would retry any other status.
            throw node.state.lifecycle(of: .project(id)) == .deleted ? .ignored : .wrongSecret
        }
        return id
    }

    /// An update with the new secret proves that somebody else has registered it, so the replaced
    /// secrets can expire.
    private func confirmSync(of id: ProjectID) {
        guard let index = unconfirmedSyncs.removeValue(forKey: id) else { return }
        node.submit(.reportIntake(id, .synced(index))) { [self] _ in
            // If the report was not committed, the next update repeats it.
            webhookSecrets[id] = nil
        }
    }

    /// Whether this is a replaced secret that Telegram may send until the new one is registered.
    private func isOldSecret(_ given: [UInt8], of id: ProjectID) -> Bool {
        (node.state.project(id)?.intake.oldSecrets ?? []).contains { sealed in
            node.secrets.open(sealed, for: .webhookSecret).map { constantTimeEqual(given, $0.utf8) }
                ?? false
        }
    }

    /// The unsealed secret of a project; nil if there is no such project.
    private func webhookSecret(_ id: ProjectID) -> Text? {
        if let known = webhookSecrets[id] { return known }
        guard let project = node.state.project(id) else { return nil }
        let secret = node.secrets.open(project.settings.sealedSecret, for: .webhookSecret)
        if secret == nil, project.lifecycle != .deleted {
            log.error(
                "cannot decrypt the webhook secret with this node's cluster key",
                ["project": .count(id.rawValue)])
        }
        let intake = project.intake
        let isLeftToOperator =
            intake.syncFailure?.cause == .noURL && !intake.oldSecrets.isEmpty && !project.isPolled
        unconfirmedSyncs[id] = isLeftToOperator ? intake.pendingSync : nil
        webhookSecrets[id] = secret ?? ""
        return secret ?? ""
    }
}
