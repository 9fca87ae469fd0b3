import Base
import Foundation
import Peers
import Raft

/// With whom this node started the first time, kept beside its log: nodes that count different
/// majorities could elect two leaders. Once the log or state.db tells the members, only they count.
package enum FoundingMembers {
    private static let joining = "joining"

    /// The configuration to start with as long as the node's own files tell no newer one.
    ///
    /// At the first start the file in the data directory is made; later, as long as
    /// `isPinned`, other members than then are refused.
    package static func configuration(
        of settings: NodeConfiguration, isPinned: Bool
    ) throws(ConfigurationError) -> Configuration {
        let listed = Configuration(founding: members(of: settings), at: settings.members)
        if isPinned { try checkUnchanged(settings) }
        guard let founding = recorded(settings) else {
            let isJoining = !settings.join.isEmpty
            try DurableFile.write(
                (isJoining ? joining : text(of: settings)) + "\n", to: file(of: settings))
            return isJoining ? Configuration(voters: []) : listed
        }
        return founding == joining ? Configuration(voters: []) : listed
    }

    /// Throws when the configuration lists other members than at the node's first start.
    package static func checkUnchanged(_ settings: NodeConfiguration) throws(ConfigurationError) {
        let text = Self.text(of: settings)
        guard let founding = recorded(settings), founding != joining, founding != text else {
            return
        }
        throw ConfigurationError(
            file: file(of: settings), path: "$.members",
            detail: "this node first started with the members \(founding), but the configuration "
                + "lists \(text); use `roundhouse members` to change the membership of an existing "
                + "cluster")
    }

    private static func members(of settings: NodeConfiguration) -> [NodeID] {
        settings.members.isEmpty ? [settings.node] : settings.members.keys.sorted()
    }

    private static func text(of settings: NodeConfiguration) -> String {
        members(of: settings).map { "\($0)" }.joined(separator: " ")
    }

    private static func file(of settings: NodeConfiguration) -> String {
        settings.dataDirectory + "/members"
    }

    private static func recorded(_ settings: NodeConfiguration) -> String? {
        FileManager.default.contents(atPath: file(of: settings)).map {
            String(decoding: $0, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
        }
    }
}
