import Bots
import NodeRuntime
import Raft
import Replica
import Routing
import Telegram
import Wire

/// Takes the steps that must precede the commit of a Business account's or group's update, and
/// keeps each chat's updates in order meanwhile. Loop's thread only.
final class ChatIntake {
    enum Limits {
        /// The updates that wait in one chat, and in all. Telegram repeats further ones.
        static let perChat = 256
        static let total = 4_096
        /// The commands that one update can cause. It needs at most four.
        static let commands = 6
    }

    /// What becomes of an update.
    enum Resolution {
        /// It is committed with this content.
        case content(InboundUpdate.Content)
        /// It is committed without content. `isServed` tells whether agents serve its chat.
        case nothing(isServed: Bool)
        /// Telegram must deliver it again, for this reason.
        case retry(String)
    }

    private struct Lane: Hashable {
        let project: ProjectID
        let chat: Int64
    }

    private final class Entry {
        var update: PendingChatUpdate
        var commands = 0
        /// Set once the update cannot go on.
        var resolution: Resolution?
        let completion: (Resolution) -> Void

        init(_ update: PendingChatUpdate, completion: @escaping (Resolution) -> Void) {
            (self.update, self.completion) = (update, completion)
        }
    }

    private let node: NodeHandle
    private let lookups: ConnectionLookups
    private let upgrades: UpgradeLookups
    /// The first entry of each lane waits for a step.
    private var lanes: [Lane: [Entry]] = [:]
    private var count = 0

    init(node: NodeHandle, services: NodeServices) {
        (self.node, lookups, upgrades) = (node, services.connections, services.upgrades)
    }

    /// Completes a chat's updates in the order of these calls, at once if no step is needed.
    func resolve(_ update: PendingChatUpdate, completion: @escaping (Resolution) -> Void) {
        let lane = Lane(project: update.project, chat: update.content.chatID)
        let ahead = lanes[lane]?.count ?? 0
        guard ahead < Limits.perChat, count < Limits.total else {
            return completion(.retry("too many updates of this chat are waiting"))
        }
        count += 1
        lanes[lane, default: []].append(Entry(update, completion: completion))
        if ahead == 0 { proceed(in: lane) }
    }

    private func proceed(in lane: Lane) {
        while let entry = lanes[lane]?.first {
            guard let resolution = entry.resolution ?? takeStep(for: entry, in: lane) else {
                return
            }
            // The entry stays first, so an update that its completion brings only joins the lane.
            entry.completion(resolution)
            count -= 1
            lanes[lane]?.removeFirst()
        }
        lanes[lane] = nil
    }

    /// Returns nil if it has started a step, which continues the lane when it ends.
    private func takeStep(for entry: Entry, in lane: Lane) -> Resolution? {
        entry.update.followsRestore = node.appliedIndex.rawValue >= NewHistory.lowestIndex
        switch entry.update.nextStep(in: node.state, now: node.logTime) {
        case .commit(let content): return .content(content)
        case .ignore(let isServed): return .nothing(isServed: isServed)
        case .catchUp: catchUp(lane)
        case .lookUp(let connection):
            guard let token = node.secrets.botToken(of: node.state.project(lane.project)) else {
                entry.update.hasLookedUp = true
                return takeStep(for: entry, in: lane)
            }
            lookUp(connection, token: token, for: entry, in: lane)
        case .findFormerID(let groups):
            guard let token = node.secrets.botToken(of: node.state.project(lane.project)) else {
                return .retry("the group's former ID cannot be looked up without the bot's token")
            }
            findFormerID(among: groups, token: token, for: entry, in: lane)
        case .submit(let command):
            entry.commands += 1
            guard entry.commands <= Limits.commands else {
                return .retry("the chat keeps changing")
            }
            submit(command, for: entry, in: lane)
        }
        return nil
    }

    /// One read serves all the updates that arrived before it.
    private func catchUp(_ lane: Lane) {
        let entries = lanes[lane] ?? []
        node.confirmRead { [self] answer in
            for entry in entries {
                if case .readable = answer {
                    entry.update.isStateCurrent = true
                } else {
                    entry.resolution = .retry("the cluster cannot confirm the chat's status")
                }
            }
            proceed(in: lane)
        }
    }

    private func lookUp(_ connection: Text, token: Text, for entry: Entry, in lane: Lane) {
        lookups.find(connection, token: token) { [self] finding in
            entry.update.hasLookedUp = true
            switch finding {
            case .found(let found): entry.update.foundConnection = found
            case .unknown: break
            case .unavailable:
                // Without an approved account, the update cannot be a customer's.
                if node.state.connectedChat(connectionID: connection, in: lane.project) == nil,
                    node.state.connectedChatCount(.business, .approved, in: lane.project) > 0
                {
                    entry.resolution = .retry("the Business connection cannot be looked up now")
                }
            }
            proceed(in: lane)
        }
    }

    private func findFormerID(among groups: [Int64], token: Text, for entry: Entry, in lane: Lane) {
        upgrades.find(lane.chat, among: groups, token: token) { [self] finding in
            entry.update.hasLookedUp = true
            switch finding {
            case .found(let group): entry.update.foundFormerID = group
            case .unknown: break
            case .unavailable: entry.resolution = .retry("the group's former ID is not known yet")
            }
            proceed(in: lane)
        }
    }

    private func submit(_ command: ChatCommand, for entry: Entry, in lane: Lane) {
        node.submit(.chat(command)) { [self] answer in
            switch answer {
            // After a refusal, the state shows the reason to the next step.
            case .applied: entry.update.didApply(command)
            case .refused, .unknown, .readable:
                entry.resolution = .retry("the cluster has not committed the chat's details")
            }
            proceed(in: lane)
        }
    }
}
