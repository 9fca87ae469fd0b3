import Wire

extension RoutingState {
    /// Nil until the cluster key is rotated.
    public var keyRotation: KeyRotation? { records.keyRotation }

    /// Applies `Command.rotateKey`. A repeated rotation only replaces secrets.
    mutating func rotateKey(_ rotation: KeyRotation, _ secrets: [Resealing]) -> Outcome {
        guard rotation.retired.count <= KeyRotation.maxRetired, secrets.count <= Resealing.maxCount,
            secrets.allSatisfy({ $0.new.count == $0.old.count })
        else { return .refused(.invalid("secrets")) }
        if rotation.fingerprint != keyRotation?.fingerprint {
            guard rotation.number == (keyRotation?.number ?? 0) + 1 else {
                return .refused(.invalid("rotation"))
            }
            records.keyRotation = rotation
            draft.applied.write(.keyRotation, 0, as: rotation.encodedAlone())
        }
        for secret in secrets { reseal(secret) }
        return .done(id: 0)
    }

    private mutating func reseal(_ secret: Resealing) {
        switch secret.owner {
        case .project:
            guard let slot = roomSlots[ProjectID(secret.id)] else { return }
            var project = rooms[slot].project
            project.settings.sealedToken = secret.applied(to: project.settings.sealedToken)
            project.settings.sealedSecret = secret.applied(to: project.settings.sealedSecret)
            project.intake.oldSecrets = project.intake.oldSecrets.map(secret.applied)
            rooms[slot].project = project
            draft.rooms.note(slot)
        case .agent:
            let id = AgentID(secret.id)
            guard var factor = twoFactor(of: id), factor.sealedSecret == secret.old else { return }
            factor.sealedSecret = secret.new
            store(factor, of: id)
        default: for feature in Features.all { feature.reseal(secret, in: &self) }
        }
    }
}
