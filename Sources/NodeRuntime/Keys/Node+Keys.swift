import APIModels
import Base
import Routing
import Wire

/// Changes of the cluster keys while the node runs.
extension Node {
    /// Switches to the key that a rotation has made active.
    func followKeyRotation() {
        host.secrets.follow(state.keyRotation)
        delegate.keysChanged()
        guard state.keyRotation?.fingerprint == secrets.active.fingerprint else {
            // Expected only while a new node applies an old part of the log.
            return log.warning("the key file lacks the key of a rotation")
        }
        log.info(
            "cluster key rotated", ["fingerprint": .text(Hex.string(secrets.active.fingerprint))])
    }
}

extension NodeHost {
    /// Reads the key file again.
    func reloadKeys() throws(ConfigurationError) {
        let before = secrets.listed.map(\.fingerprint)
        try secrets.reload(file: configuration.clusterKeyFile)
        guard secrets.listed.map(\.fingerprint) != before else { return }
        node?.delegate.keysChanged()
        // The node must be able to start without the old key even if it loses state.db.
        if secrets.rotation?.fingerprint == secrets.active.fingerprint {
            try KeyEvidence.record(secrets, in: directory)
        }
    }
}
