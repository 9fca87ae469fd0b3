import APIModels
import Base
import Raft
import Replica
import Routing
import Storage

/// A stored secret that only the right cluster key can decrypt.
package struct SealedSecret {
    var owner: Resealing.Owner
    /// The owner's ID; 0 for a secret that was found in the log.
    var id: Int64
    var purpose: Secrets.Purpose
    var bytes: [UInt8]

    /// Whether these keys decrypt it.
    func opens(with secrets: Keyring) -> Bool { secrets.open(bytes, for: purpose) != nil }

    /// For example "bot token of project 7".
    var name: String {
        if owner == .sso {
            return id == 0
                ? "\(purpose.rawValue) of company sign-in"
                : "\(purpose.rawValue) of agent \(id) (by signing in again)"
        }
        return owner == .cluster
            ? "\(purpose.rawValue) (in each agent's notification settings)"
            : "\(purpose.rawValue) of \(owner == .translation ? .project : owner) \(id)"
    }

    /// The secret encrypted with `key`; nil if it already is, or if it cannot be decrypted.
    package func resealed(with key: Secrets, _ secrets: Keyring) -> Resealing? {
        guard key.open(bytes, for: purpose) == nil, let plain = secrets.open(bytes, for: purpose)
        else { return nil }
        return Resealing(owner, id: id, old: bytes, new: key.seal(plain, for: purpose))
    }

    /// The rows of a state file or a backup that concern keys. Rows that can't be read are skipped:
    /// a start reports or repairs those.
    static func state(inFile file: String) -> RoutingState {
        var state = RoutingState()
        try? DirectoryInspection.visitRows(
            of: [
                .project, .hook, .program, .twoFactor, .keyRotation, .conversionDestination,
                .translationSettings, .pushKey, .ssoSettings,
            ],
            in: file
        ) {
            try? state.load(table: $0, major: $1, minor: $2, value: $3)
        }
        return state
    }

    /// Every stored secret.
    package static func all(in state: RoutingState) -> [SealedSecret] {
        let factors = state.sealedTwoFactorSecrets.map {
            SealedSecret(
                owner: .agent, id: $0.agent.rawValue, purpose: .twoFactorSecret, bytes: $0.bytes)
        }
        let webhooks = state.programProjects.compactMap { id in
            state.program(of: id).webhook.map {
                SealedSecret(
                    owner: .program, id: id.rawValue, purpose: .programWebhook, bytes: $0.sealed)
            }
        }
        let destinations = state.projects.flatMap { state.conversionDestinations(of: $0.id) }.map {
            SealedSecret(
                owner: .destination, id: $0.id.rawValue, purpose: .conversionSecret,
                bytes: $0.sealedSecret)
        }
        let translations = state.projects.map {
            SealedSecret(
                owner: .translation, id: $0.id.rawValue, purpose: .translationKey,
                bytes: state.translation(of: $0.id).sealedKey)
        }
        let optional = (destinations + translations + ofSSO(in: state)).filter { !$0.bytes.isEmpty }
        return factors + webhooks + ofPush(in: state) + optional
            + state.projects.flatMap { project in
                all(
                    in: project.settings, replaced: project.intake.oldSecrets,
                    of: project.id.rawValue)
                    + state.hooks(of: project.id).map {
                        SealedSecret(
                            owner: .hook, id: $0.id.rawValue, purpose: .hookSecret,
                            bytes: $0.sealedSecret)
                    }
            }
    }

    private static func ofSSO(in state: RoutingState) -> [SealedSecret] {
        let secret = state.ssoSettings.provider?.sealedSecret ?? []
        return [SealedSecret(owner: .sso, id: 0, purpose: .ssoSecret, bytes: secret)]
            + state.ssoIdentities.map {
                SealedSecret(
                    owner: .sso, id: $0.agent.rawValue, purpose: .refreshToken,
                    bytes: $0.identity.sealedToken)
            }
    }

    private static func ofPush(in state: RoutingState) -> [SealedSecret] {
        let key = SealedSecret(
            owner: .cluster, id: 0, purpose: .pushKey, bytes: state.sealedPushKey)
        return (key.bytes.isEmpty ? [] : [key])
            + state.pushDevices.map {
                SealedSecret(
                    owner: .device, id: $0.id.rawValue, purpose: .pushSubscription,
                    bytes: $0.registration.sealed)
            }
    }

    /// The projects' secrets in the log, for a node whose state file is lost or behind.
    static func all(inLogOf directory: DirectoryInspection) -> [SealedSecret] {
        var found: [SealedSecret] = []
        try? directory.visitEntries { entry in
            guard let settings = command(of: entry).flatMap(projectSettings) else { return }
            found += all(in: settings, replaced: [], of: 0)
        }
        return found
    }

    private static func projectSettings(in command: Command) -> ProjectSettings? {
        if case .through(_, let inner) = command { return projectSettings(in: inner) }
        if case .ifUnchanged(_, let inner) = command { return projectSettings(in: inner) }
        if case .createProject(_, let settings) = command { return settings }
        if case .updateProject(_, _, let settings) = command { return settings }
        return nil
    }

    private static func all(
        in settings: ProjectSettings, replaced: [[UInt8]], of id: Int64
    ) -> [SealedSecret] {
        let token = SealedSecret(
            owner: .project, id: id, purpose: .botToken, bytes: settings.sealedToken)
        let secrets = ([settings.sealedSecret] + replaced).map {
            SealedSecret(owner: .project, id: id, purpose: .webhookSecret, bytes: $0)
        }
        return ([token] + secrets).filter { !$0.bytes.isEmpty }
    }
}
