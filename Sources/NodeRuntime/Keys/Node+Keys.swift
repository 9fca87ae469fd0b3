import APIModels
import Base
import Routing
import Wire

/// Changes of the cluster keys while the node runs.
extension Node {
    /// Switches to the key that the latest rotation has made active.
    func followKeyRotation() {
        guard let rotation = state.keyRotation, rotation != secrets.rotation else { return }
        host.secrets.follow(rotation)
        delegate.keysChanged()
        let active = secrets.active.fingerprint
        if rotation.fingerprint == active {
            log.info("cluster key rotated", ["fingerprint": .text(Hex.string(active))])
        } else if rotation.retired.contains(where: { $0.fingerprint == active }) {
            // As leader, this node would fail every reply.
            log.error(
                "the key file has only a key that was rotated out; shutting down",
                ["file": .text(configuration.clusterKeyFile)])
            stop(code: 78)
        }
    }
}

extension NodeHost {
    /// Reads the key file again.
    func reloadKeys() throws(ConfigurationError) {
        let before = secrets.listed.map(\.fingerprint)
        try secrets.reload(file: configuration.clusterKeyFile)
        guard secrets.listed.map(\.fingerprint) != before else { return }
        node?.delegate.keysChanged()
        log.info("cluster key file changed", ["keys": .count(secrets.listed.count)])
        // The node must be able to start without the old key even if it loses state.db.
        if secrets.rotation?.fingerprint == secrets.active.fingerprint {
            try KeyEvidence.record(secrets, in: directory)
        }
    }
}
