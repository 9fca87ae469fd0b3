import Base
import Foundation
import Jobs
import Raft
import Storage
import Transport

/// Notices when no node copies backups off-site any more. Every node remembers when one last did,
/// so the warning does not depend on the node that has stopped. Loop's thread only.
final class OffSiteWatch: Job {
    private static let interval: Duration = .seconds(1)
    /// How far the file may lag while copies are made, in seconds.
    private static let saveSeconds: Int64 = 3_600
    /// The warning ends after this many seconds, in case the copies were ended on purpose.
    private static let memorySeconds: Int64 = 14 * 86_400

    private unowned let node: Node
    private let file: String
    /// When a node was last known to make copies, in seconds since 1970; 0 if none ever was.
    private(set) var lastSeen: Int64
    private var saved: Int64

    init(node: Node) {
        self.node = node
        file = node.configuration.dataDirectory + "/off-site"
        saved = (try? String(contentsOfFile: file, encoding: .utf8)).flatMap { Int64($0) } ?? 0
        lastSeen = saved
    }

    func start() {
        guard !node.isRehearsal else { return }
        node.every(Self.interval) { [self] in look() }
    }

    /// Since when no node makes copies; nil if one does, or none ever did.
    var stoppedAt: Int64? {
        guard !node.isRehearsal, lastSeen > now - Self.memorySeconds else { return nil }
        return statuses.contains(where: \.copiesOffSite) ? nil : lastSeen
    }

    private var now: Int64 { WallClock.now() / 1000 }

    private var statuses: [SharedStatus] {
        node.members.filter { $0 == node.configuration.node || node.peers.isUp($0) }
            .compactMap(node.clusterWatch.status(of:))
    }

    private func look() {
        let all = statuses
        let isCopying = all.contains(where: \.copiesOffSite)
        lastSeen = isCopying ? now : min(now, all.map(\.offSiteSeenAt).reduce(lastSeen, max))
        guard abs(lastSeen - saved) >= (isCopying ? Self.saveSeconds : 1) else { return }
        let (file, text) = (file, "\(lastSeen)")
        saved = lastSeen
        // Without the file, this node learns the time from its peers after a restart.
        _ = node.workers.disk.submit(on: node.loop) {
            try? DurableFile.write(text, to: file)
        } completion: { _ in
        }
    }
}
